"""Worlds in which the checker tests single rules of Reconfigurable Multi-Paxos.

Each world shows what goes wrong without one rule. With the rule in place, most of them only wait.
The protocol's own `finite_worlds` are those in which a cluster also serves its client.
"""

from msgspec.structs import replace

from quorate.kernel import Ballot, Flexible, GlobalState, Majority, Network, NodeId, World, always
from quorate.protocols.paxos.multi_paxos import (
    Accept,
    Accepted,
    CatchUp,
    HeartbeatAck,
    InstallSnapshot,
    Leading,
    Learn,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    Greet,
    Member,
    MembersChanged,
    RemoveMember,
    SwitchTimeline,
    Timeline,
    TimelineChanged,
    value_of,
)
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission
from quorate.protocols.paxos.reconfigurable_paxos.clients import Reader, ReadPath
from quorate.protocols.paxos.reconfigurable_paxos.properties import members_change
from quorate.protocols.paxos.reconfigurable_paxos.world_builder import (
    FIRST,
    NAMES,
    ORIGINAL,
    SECOND,
    THREE_VOTERS,
    blank,
    client,
    disk_of,
    finite_world,
    first_members,
    log_of,
    moved,
    running,
)

NO_CLIENT = client(ReadPath.READ_INDEX, "", [])
WRITES_AT_N1 = client(ReadPath.READ_INDEX, "n1", [])
WRITTEN = log_of(FIRST, b"a")


def delayed_accept() -> World:
    """n3 may learn a value of n2, get an Accept that n1 sent before it was deposed, and lead."""
    log = log_of(SECOND, b"b")
    from_n1 = ("n3", Accept(FIRST, 1, b"a", 0)), ("n3", CatchUp(0))
    replicas = [
        running("n1", promised=SECOND, votes=log, in_transit=from_n1),
        running("n2", promised=SECOND, votes=log, decided=1),
        running("n3", is_rival=True, in_transit=(("n2", CatchUp(0)),)),
    ]
    start = "n1 and n2 have chosen a write, of which n3 has not heard"
    return finite_world(start, replicas, NO_CLIENT, network=Network.FIFO)


def older_vote_reported_last() -> World:
    """n3 has voted for a chosen write, and may be elected by n1, which has an older vote."""
    log = log_of(SECOND, b"b")
    replicas = [
        running("n1", votes=WRITTEN),
        running("n2", promised=SECOND, votes=log, decided=1),
        running("n3", promised=SECOND, votes=log, is_rival=True),
    ]
    start = "n2 and n3 have chosen a write, and n1 has voted for another"
    return finite_world(start, replicas, NO_CLIENT, network=Network.FIFO)


def accepted_from_earlier_ballot() -> World:
    """The deposed n1 gets a write, and n3's vote for an earlier ballot of n1 is delayed."""
    third = Ballot(3, "n2")
    log = log_of(third, b"a")
    late_vote = Accepted(FIRST, 1, "n3")
    replicas = [
        running("n1", promised=Ballot(2, "n1")),
        running("n2", promised=third, votes=log, decided=1),
        running("n3", promised=third, votes=log, in_transit=(("n1", late_vote),)),
    ]
    start = "n1 has been elected again and deposed again, and n2 has decided a write"
    return finite_world(start, replicas, WRITES_AT_N1, network=Network.FIFO)


def leader_learns_from_successor() -> World:
    """The deposed n1 learns the first of two writes of n2, and gets a write."""
    log = log_of(SECOND, b"a", b"b")
    first_write = ("n1", Learn(SECOND, ((1, b"a"),), 1))
    replicas = [
        running("n1"),
        running("n2", promised=SECOND, votes=log, decided=2, in_transit=(first_write,)),
        running("n3", promised=SECOND, votes=log),
    ]
    start = "n2 and n3 have chosen two writes without the knowledge of n1"
    return finite_world(start, replicas, WRITES_AT_N1, network=Network.FIFO)


def leader_installs_snapshot() -> World:
    """Of five replicas, the deposed n1 gets a snapshot. n2 has voted for another value of n1."""
    five = first_members((*NAMES, "n4", "n5"))
    later = Ballot(2, "n3")
    snapshot = ("n1", InstallSnapshot(1, value_of(five)))
    replicas = [
        running("n1", five, votes=WRITTEN, timeouts=("heartbeat",)),
        running("n2", five, votes=WRITTEN),
        running("n3", five, promised=later, votes=log_of(later, b"b"), decided=1),
    ]
    replicas[2].in_transit = (snapshot,)
    replicas += [running(name, five, promised=later) for name in ("n4", "n5")]
    start = "n3, n4 and n5 have chosen a write without the knowledge of n1 and n2"
    return finite_world(start, replicas, NO_CLIENT, network=Network.FIFO)


def gap_beyond_change() -> World:
    """As `outdated_members`, but n1 has decided two writes, and n2 reports only the second."""
    without_n3 = THREE_VOTERS.without("n3")
    log = log_of(FIRST, value_of(without_n3), value_of(without_n3.without("n2")), b"a", b"b")
    replicas = [
        running("n1", votes=log, decided=4),
        running("n2", votes=log.drop([3]), decided=1, in_transit=(("n1", CatchUp(1)),)),
        running("n3", is_rival=True),
    ]
    start = "n1 has removed n3 and n2, and has then decided two writes alone"
    return finite_world(start, replicas, NO_CLIENT, changes=2, network=Network.FIFO)


def two_removals() -> World:
    """n1 is asked to remove n2, and to remove n3."""
    replicas = [
        running("n1"),
        running("n2", in_transit=(("n1", RemoveMember("n3")),)),
        running("n3", in_transit=(("n1", RemoveMember("n2")),)),
    ]
    properties = [members_change, always("each change takes effect", _each_change_takes_effect)]
    return finite_world(
        "n1 leads", replicas, NO_CLIENT, properties, changes=2, network=Network.FIFO
    )


def _each_change_takes_effect(state: GlobalState) -> bool:
    changes = {change for _, change in state.outputs(MembersChanged)}
    return len({change.members for change in changes}) == len(changes)


def rival_changes() -> World:
    """n2 may be elected, and finds a change that a decided change has superseded."""
    log = log_of(FIRST, *(value_of(THREE_VOTERS.without(name)) for name in ("n3", "n1")))
    replicas = [running(name, votes=log, decided=1, is_rival=name == "n2") for name in NAMES]
    start = "two leaders have proposed different changes, and the first is decided"
    return finite_world(start, replicas, NO_CLIENT, changes=2, network=Network.FIFO)


# Reads at a leader that has been deposed.


def _reads_at(name: NodeId, acknowledged: int = 1) -> Reader:
    return client(ReadPath.READ_INDEX, "", [name], reads_first=True, acknowledged=acknowledged)


def ack_from_before_restart() -> World:
    """n1 has restarted, so it numbers its probes from 1 again. An old response of n3 is delayed."""
    third = Ballot(3, "n2")
    log = log_of(third, b"a")
    late_ack = HeartbeatAck(FIRST, 1, "n3")
    replicas = [
        running("n1", promised=Ballot(2, "n1")),
        running("n2", promised=third, votes=log, decided=1),
        running("n3", promised=third, votes=log, in_transit=(("n1", late_ack),)),
    ]
    start = "n1 has been elected again and deposed again, and n2 has decided a write"
    return finite_world(start, replicas, _reads_at("n1"), network=Network.FIFO)


def reelected_with_read() -> World:
    """As `outdated_members`, but n3 led before n1, and gets a read while it still believes that."""
    without_n3 = THREE_VOTERS.without("n3")
    changes = value_of(without_n3), value_of(without_n3.without("n2"))
    second = Ballot(2, "n1")
    replicas = [
        running("n1", promised=second, votes=log_of(second, *changes, b"a"), decided=3),
        running("n2", promised=second, votes=log_of(second, *changes), decided=1),
        running("n3", promised=Ballot(1, "n3"), is_rival=True),
    ]
    start = "n1 has deposed and removed n3, has removed n2, and has then decided a write alone"
    return finite_world(start, replicas, _reads_at("n3", 3), changes=2, network=Network.FIFO)


def grown_from_one() -> World:
    """n1 was configured alone, and the others joined later. They have deposed n1."""
    alone = Majority(("n1",))
    log = log_of(SECOND, b"a")
    others = [running(name, promised=SECOND, votes=log, decided=1) for name in ("n2", "n3")]
    replicas = [running("n1", quorums=Flexible(alone, alone)), *others]
    start = "n2 and n3 have chosen a write without the knowledge of n1"
    return finite_world(start, replicas, _reads_at("n1"), network=Network.FIFO)


def grown_in_log() -> World:
    """As `grown_from_one`, but n1 finds the other voters only in the decided slots of its log."""
    alone = first_members(["n1"])
    two = alone.with_member(Member("n2", disk_of("n2")))
    changes = value_of(two), value_of(two.with_member(Member("n3", disk_of("n3"))))
    log = log_of(SECOND, *changes, b"a")
    others = [running(name, alone, promised=SECOND, votes=log, decided=3) for name in ("n2", "n3")]
    replicas = [running("n1", alone, votes=log_of(FIRST, *changes), decided=2), *others]
    start = "n1 has added n2 and n3, which have then chosen a write without its knowledge"
    return finite_world(start, replicas, _reads_at("n1", 3), changes=2, network=Network.FIFO)


# Copies of disks.


def copies_of_different_ages() -> World:
    """All replicas start on copies, and only that of n3 has the last write. n2 may be elected."""
    replicas = [moved("n1"), moved("n2", is_rival=True), moved("n3", votes=WRITTEN, decided=1)]
    return finite_world("all disks are copies", replicas, _reads_at("n2"), network=Network.FIFO)


def copies_without_last_write(is_mounted: bool = True) -> World:
    """n1 and n2 start on copies, and only the original disk of n3 has the last write.

    Unless that disk `is_mounted`, n3 starts on a blank one.
    """
    third = running("n3", timeline=ORIGINAL, votes=WRITTEN, decided=1)
    if not is_mounted:
        third = blank("n3", timeline=ORIGINAL)
    replicas = [moved("n1"), moved("n2", is_rival=True), third]
    return finite_world("n3 has no copy", replicas, _reads_at("n2"), network=Network.FIFO)


def copy_of_sole_voter(learners: bool = False) -> World:
    """n1 starts on a copy from when it was the only voter. n2 has become a voter since.

    With `learners`, the copy knows n2 and n3 as learners. Otherwise only its configuration names
    them.
    """
    members = first_members(["n1"], ["n2", "n3"] if learners else [])
    promotion = value_of(members.with_member(Member("n2", disk_of("n2"))))
    replicas = [
        moved("n1", members, admission=Admission(frozenset(() if learners else NAMES))),
        running("n2", members, timeline=ORIGINAL, votes=log_of(FIRST, promotion, b"a"), decided=2),
        running("n3", members, timeline=ORIGINAL),
    ]
    start = "n1 starts on an early copy of its disk"
    return finite_world(start, replicas, WRITES_AT_N1, changes=1, network=Network.FIFO)


def copies_with_old_vote() -> World:
    """n1 and n2 follow n3, whose copy alone has a vote for a late ballot. n1 may be elected."""
    late = Ballot(5, "n4")
    listed = tuple((f"{disk_of(name)}+", "another volume") for name in NAMES)
    timeline = Timeline(2, ORIGINAL.store_id, promised=late, copies=listed)
    label = SwitchTimeline(timeline)
    replicas = [
        moved("n1", is_rival=True),
        moved("n2"),
        running("n3", timeline=timeline, promised=late, votes=log_of(late, b"a")),
    ]
    replicas[2].in_transit = (("n1", label), ("n2", label))

    def is_latest(state: GlobalState) -> bool:
        return all(leading.ballot > late for _, leading in state.outputs(Leading))

    overrides = always("new ballots exceed the votes of all copies", is_latest, nodes=False)
    start = "all disks are copies, and n3 has joined their store"
    return finite_world(start, replicas, NO_CLIENT, [overrides], network=Network.FIFO)


def copy_with_later_change() -> World:
    """The copy of n1 has a vote for the second of two removals. No copy knows of the first."""
    alone = THREE_VOTERS.without("n3").without("n2")
    votes = log_of(FIRST, b"a", value_of(alone)).drop([1])
    replicas = [moved("n1", votes=votes, is_rival=True), moved("n2"), moved("n3")]
    return finite_world("all disks are copies", replicas, NO_CLIENT, network=Network.FIFO)


def copy_beside_other_copies(has_reported: bool = False) -> World:
    """n1 starts on a copy, and meets a store of copies to which it must not belong.

    That store has begun with other copies, as in a rehearsal. With `has_reported`, it lists the
    copy of n1, which has then learned a further write of the original store.
    """
    listed = f"{disk_of('n1')}+" if has_reported else "the rehearsal of n1"
    timeline = Timeline(2, ORIGINAL.store_id, copies=((listed, "another volume"),))
    replicas = [
        moved("n1", votes=WRITTEN, decided=1) if has_reported else moved("n1"),
        running("n2", timeline=timeline, in_transit=(("n1", SwitchTimeline(timeline)),)),
        running("n3", timeline=timeline),
    ]
    world = finite_world("n2 and n3 have a new store", replicas, NO_CLIENT, network=Network.FIFO)
    apart = always("stores never mix", lambda state: not state.outputs(TimelineChanged))
    return replace(world, properties=(apart,))


# Bootstrap.


def two_emptied_disks() -> World:
    """n1 and n2 start on empty disks. A report that n3 sent for the first bootstrap is delayed."""
    report = Greet(disk_of("n3"), (), disk_of("n3"), "", 0, disk_of("n1"))
    replicas = [blank("n1"), blank("n2"), running("n3", in_transit=(("n1", report),))]
    return finite_world("only n3 has its disk", replicas, NO_CLIENT)


def missing_volumes() -> World:
    """All replicas of a served cluster start without their volumes, and no operator intervenes."""
    replicas = [blank(name, served=True) for name in NAMES]
    world = finite_world("all disks are empty", replicas, NO_CLIENT)
    unasked = always(
        "no cluster without a request", lambda state: not state.outputs(MembersChanged)
    )
    return replace(world, properties=(unasked,))
