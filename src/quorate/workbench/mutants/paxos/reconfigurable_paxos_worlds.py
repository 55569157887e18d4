"""Worlds in which the checker tests single rules of Reconfigurable Multi-Paxos.

Each world shows what goes wrong without one rule. With the rule in place, most of them only wait.
The protocol's own `finite_worlds` are those in which a cluster also serves its client.
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from quorate.kernel import Ballot, Flexible, GlobalState, Majority, Network, NodeId, World, always
from quorate.protocols.paxos.multi_paxos import (
    Accept,
    Accepted,
    CatchUp,
    HeartbeatAck,
    InFlight,
    Learn,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    Greet,
    Member,
    MembersChanged,
    OriginalSeen,
    RemoveMember,
    value_of,
)
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission
from quorate.protocols.paxos.reconfigurable_paxos.bounded_replica import BoundedReplica
from quorate.protocols.paxos.reconfigurable_paxos.clients import Reader, ReadPath
from quorate.protocols.paxos.reconfigurable_paxos.properties import members_change
from quorate.protocols.paxos.reconfigurable_paxos.world_builder import (
    FIRST,
    NAMES,
    SECOND,
    THREE_VOTERS,
    blank,
    client,
    copied,
    disk_of,
    finite_world,
    first_members,
    log_of,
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
    replicas = [
        running("n1", promised=Ballot(2, "n1")),
        running("n2", promised=third, votes=log, decided=1),
        running("n3", promised=third, votes=log, in_transit=(("n1", Accepted(FIRST, 1)),)),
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
    replicas = [
        running("n1", promised=Ballot(2, "n1")),
        running("n2", promised=third, votes=log, decided=1),
        running("n3", promised=third, votes=log, in_transit=(("n1", HeartbeatAck(FIRST, 1)),)),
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


def _greeted_copy(name: NodeId, **fields: Any) -> BoundedReplica:
    """Build a copy that knows the current incarnations of the others, which saves greetings."""
    current = {peer: f"{disk_of(peer)}+" for peer in NAMES}
    return copied(name, seen=current, is_rival=name == "n2", **fields)


def copies_of_different_ages() -> World:
    """All replicas start on copies, and only that of n1 has the last write. n2 may be elected."""
    replicas = [_greeted_copy("n1", votes=WRITTEN, decided=1), *map(_greeted_copy, ("n2", "n3"))]
    return finite_world("all disks are copies", replicas, _reads_at("n2"), network=Network.FIFO)


def copy_without_delayed_vote() -> World:
    """n3 starts on a copy that lacks a vote which is still on its way to n1. n2 may be elected."""
    replicas = [
        running("n1", votes=WRITTEN, in_flight=(InFlight(b"a", "", frozenset({"n1"})),)),
        running("n2", is_rival=True),
        copied("n3", in_transit=(("n1", Accepted(FIRST, 1)),)),
    ]
    start = "n1 and n3 have voted for a write, and n3 starts on an earlier copy of its disk"
    writer = client(ReadPath.READ_INDEX, "n2", [])
    return finite_world(start, replicas, writer, network=Network.FIFO)


def copies_beside_original(was_blank: bool = False) -> World:
    """n2 and n3 start on copies, and only the original disk of n1 has the last write.

    With `was_blank`, n1 has confirmed the copies from a blank disk, before its original returned.
    Their hosts report the original before the copies confirm each other. To get this order, each
    report travels on the link from the other copy.
    """
    copies = [_greeted_copy("n2"), _greeted_copy("n3")]
    if was_blank:
        for copy, other in zip(copies, ("n3", "n2"), strict=True):
            copy.admission = Admission(confirmed=frozenset({"n1"}))
            copy.in_transit = ((other, OriginalSeen("n1")),)
    replicas = [running("n1", votes=WRITTEN, decided=1), *copies]
    return finite_world("only n1 has its original", replicas, _reads_at("n2"), network=Network.FIFO)


def copy_of_sole_voter(learners: bool = False) -> World:
    """n1 starts on a copy from when it was the only voter. n2 has become a voter since.

    With `learners`, the copy knows n2 and n3 as learners. Otherwise only its configuration names
    them.
    """
    members = first_members(["n1"], ["n2", "n3"] if learners else [])
    promotion = value_of(members.with_member(Member("n2", disk_of("n2"))))
    replicas = [
        copied("n1", members, admission=Admission(frozenset(() if learners else NAMES))),
        running("n2", members, votes=log_of(FIRST, promotion, b"a"), decided=2),
        running("n3", members),
    ]
    return finite_world("n1 starts on an early copy of its disk", replicas, WRITES_AT_N1, changes=1)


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
