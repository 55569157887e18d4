"""The worlds in which the checker explores every state of the replica that clusters run.

Each world begins in the state in which its situation is about to arise, and lets only a few timers
expire. The verdict of a check lists these bounds. Any message may be delayed forever, but none is
duplicated. In the larger worlds, each link delivers its messages in order.

Unless a world says otherwise, the voters are n1 to n3, and n1 leads with an empty log. In every
world, the setting `reads` selects how the client reads.
"""

from collections.abc import Mapping
from typing import Any

from msgspec.structs import replace

from quorate.kernel import Network, NodeId, Property, World, WorldMaker, sometimes
from quorate.protocols.paxos.multi_paxos import Heartbeat
from quorate.protocols.paxos.reconfigurable_paxos.bounded_replica import BoundedReplica
from quorate.protocols.paxos.reconfigurable_paxos.clients import ReadPath
from quorate.protocols.paxos.reconfigurable_paxos.messages import (
    Greet,
    Member,
    Members,
    MembersChanged,
    RemoveMember,
    Timeline,
    TransferLeadership,
    value_of,
)
from quorate.protocols.paxos.reconfigurable_paxos.properties import members_change, read_served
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
    moved,
    running,
)

INDEX = ReadPath.READ_INDEX


def _with_rival(members: Members = THREE_VOTERS) -> list[BoundedReplica]:
    return [running(name, members, is_rival=name == "n2") for name in members.names]


# Reads.


def deposed_leader(reads: ReadPath = INDEX) -> World:
    """n2 replaces n1 and acknowledges a write. n1 gets a read before that write, and one after."""
    reader = client(reads, "n2", ["n1"], reads_first=True)
    return finite_world("n1 leads", _with_rival(), reader, [read_served])


def new_leader(reads: ReadPath = INDEX) -> World:
    """n1 acknowledges a write. n2 replaces n1, and gets a read before it has decided that write."""
    return finite_world("n1 leads", _with_rival(), client(reads, "n1", ["n2"]), [read_served])


def handover(reads: ReadPath = INDEX) -> World:
    """n1 hands its leadership over to n2, which acknowledges a write. Either gets a read."""
    replicas = [running(name) for name in NAMES]
    replicas[0].in_transit = (("n1", TransferLeadership("n2")),)
    start = "n1 leads, and is asked to hand over to n2"
    return finite_world(start, replicas, client(reads, "n2", ["n1", "n2"]), [read_served])


def pre_vote(reads: ReadPath = INDEX) -> World:
    """n2 and n3 miss the leader, and n2 replaces it after a pre-vote. Either leader gets a read."""
    # After the first election timeout, the leader is only late.
    replicas = [running("n1"), *(running(n, timeouts=("election",) * 2) for n in ("n2", "n3"))]
    reader = client(reads, "n2", ["n1", "n2"])
    return finite_world("n1 leads", replicas, reader, [read_served], network=Network.FIFO)


# Changes of members.


def removed_member(
    removed: NodeId = "n3", writes_at: NodeId = "n2", reads: ReadPath = INDEX
) -> World:
    """n1 removes a member while n2 replaces n1. After a write, either of them gets a read."""
    replicas = _with_rival()
    replicas[0].in_transit = (("n1", RemoveMember(removed)),)
    return finite_world(
        f"n1 leads, and is asked to remove {removed}",
        replicas,
        client(reads, writes_at, ["n1", "n2"]),
        [read_served, members_change],
        changes=1,
        network=Network.FIFO,
    )


def promoted_learner(writes_at: NodeId = "n2", reads: ReadPath = INDEX) -> World:
    """n1 makes the learner n3 a voter while n2 replaces n1. After a write, either gets a read."""
    replicas = _with_rival(first_members(["n1", "n2"], learners=["n3"]))
    replicas[2].in_transit = (("n1", Greet(disk_of("n3"), (), disk_of("n3"), "", 1, "")),)
    return finite_world(
        "n1 leads, and the learner n3 asks for its vote",
        replicas,
        client(reads, writes_at, ["n1", "n2"]),
        [read_served, members_change],
        changes=1,
        network=Network.FIFO,
    )


def _completes(leader: NodeId, members: Members) -> Property:
    value = value_of(members)
    return sometimes(
        "the new leader completes the change",
        lambda state: any(
            node == leader and changed.members == value
            for node, changed in state.outputs(MembersChanged)
        ),
    )


def inherited_change(reads: ReadPath = INDEX) -> World:
    """n2 replaces n1, and finds an undecided change of members. It gets a read and a write."""
    without_n3 = THREE_VOTERS.without("n3")
    log = log_of(FIRST, value_of(without_n3), b"a")
    return finite_world(
        "n1 has decided the removal of n3 and then a write, and n2 has only voted for both",
        [
            running("n1", votes=log, decided=2),
            running("n2", votes=log, is_rival=True),
            running("n3"),
        ],
        client(reads, "n2", ["n2"], reads_first=True, acknowledged=2),
        [read_served, _completes("n2", without_n3)],
        changes=1,
        network=Network.FIFO,
    )


def outdated_members(reads: ReadPath = INDEX) -> World:
    """n3 is elected by a majority that has been removed since. It gets a read and a write."""
    without_n3 = THREE_VOTERS.without("n3")
    changes = value_of(without_n3), value_of(without_n3.without("n2"))
    replicas = [
        running("n1", votes=log_of(FIRST, *changes, b"a"), decided=3),
        running("n2", votes=log_of(FIRST, *changes), decided=1),
        running("n3", is_rival=True),
    ]
    return finite_world(
        "n1 has removed n3 and n2, and has then decided a write alone",
        replicas,
        client(reads, "n3", ["n3", "n1"], reads_first=True, acknowledged=3),
        [read_served, _completes("n3", without_n3)],
        changes=2,
        network=Network.FIFO,
    )


def unaware_member(reads: ReadPath = INDEX) -> World:
    """n1 has removed n4, which does not know that. n2 replaces n1 and acknowledges a write.

    Either leader gets a read. n4 still has the ballot of n1, and believes that it votes.
    """
    four = first_members((*NAMES, "n4"))
    log = log_of(FIRST, value_of(four.without("n4")))
    replicas = [running(name, four, votes=log, decided=1, is_rival=name == "n2") for name in NAMES]
    return finite_world(
        "n1 leads, and has removed a fourth voter without its knowledge",
        [*replicas, running("n4", four)],
        client(reads, "n2", ["n1", "n2"]),
        [read_served],
        changes=1,
        network=Network.FIFO,
    )


# Disks and crashes.


def _beside_deposed_leader(
    fault: str, third: BoundedReplica, reads: ReadPath, *, has_voted: bool, **peer_fields: Any
) -> World:
    """Build a world in which `third` has lost the promise with which n2 has deposed n1.

    With `has_voted`, it has also lost the vote with which n2 has had a write chosen. n1 still
    believes that it leads, until a heartbeat of n2 arrives. n1 gets a write, and either leader gets
    a read. `peer_fields` are fields of n1 and n2.
    """
    log = log_of(SECOND, b"a") if has_voted else log_of(SECOND)
    replicas = [
        running("n1", is_rival=True, **peer_fields),
        running("n2", promised=SECOND, votes=log, decided=len(log), **peer_fields),
        third,
    ]
    replicas[1].in_transit = (("n1", Heartbeat(SECOND, len(log), 0)),)
    past = "have deposed n1 and chosen a write" if has_voted else "have deposed n1"
    return finite_world(
        f"n2 and n3 {past} without the knowledge of n1, and {fault}",
        replicas,
        client(reads, "n1", ["n1", "n2"], reads_first=True, acknowledged=len(log)),
        [read_served],
        network=Network.FIFO,
    )


def emptied_disk(has_voted: bool = True, reads: ReadPath = INDEX) -> World:
    """n3 starts on an empty disk, while both n1 and n2 believe that they lead and get reads."""
    fault = "n3 starts on an empty disk"
    return _beside_deposed_leader(fault, blank("n3"), reads, has_voted=has_voted)


def copied_disk(has_voted: bool = True, reads: ReadPath = INDEX) -> World:
    """As `emptied_disk`, but n3 starts on an earlier copy of its disk, which its host notices."""
    fault = "n3 starts on an earlier copy of its disk"
    return _beside_deposed_leader(fault, copied("n3"), reads, has_voted=has_voted)


def rolled_back_disk(has_voted: bool = True, reads: ReadPath = INDEX) -> World:
    """As `copied_disk`, but the host notices nothing. n1 and n2 know of a later start of n3."""
    return _beside_deposed_leader(
        "the disk of n3 is rolled back to before a start that n1 and n2 have seen",
        running("n3", is_running=False),
        reads,
        has_voted=has_voted,
        seen={"n3": "a later incarnation"},
    )


def foreign_volume(reads: ReadPath = INDEX) -> World:
    """As `emptied_disk`, but n3's address leads to a voter of another store, with n1's ballot."""
    third = running("n3", timeline=Timeline(store_id=2))
    return _beside_deposed_leader("n3 votes in another store", third, reads, has_voted=True)


def replaced_machine(reads: ReadPath = INDEX) -> World:
    """n3's address leads to a replaced machine that still votes. n1 gets a write and a read.

    n2 has deposed n1 with the promise of the new machine, which is cut off from then on.
    """
    successor = Member("n3", "new disk of n3", votes=False, admitted_in=2)
    learning = THREE_VOTERS.with_member(successor)
    changes = value_of(learning), value_of(learning.with_member(replace(successor, votes=True)))
    replicas = [
        running("n1", votes=log_of(FIRST, *changes), decided=2, is_rival=True),
        running("n2", promised=SECOND, votes=log_of(SECOND, *changes, b"a"), decided=3),
        running("n3"),
    ]
    replicas[1].in_transit = (("n1", Heartbeat(SECOND, 3, 0)),)
    return finite_world(
        "n2 and a new disk of n3 have chosen a write without the knowledge of n1",
        replicas,
        client(reads, "n1", ["n1"], reads_first=True, acknowledged=3),
        [read_served],
        changes=2,
        network=Network.FIFO,
    )


def readmitted_disk(reads: ReadPath = INDEX) -> World:
    """The emptied disk of n3 is admitted as a learner, while n2 replaces n1 and gets a read.

    n2 has not heard of the write that n1 and n3 had chosen. `promoted_learner` shows how n3 then
    gets its vote back.
    """
    replicas = [
        running("n1", votes=log_of(FIRST, b"a"), decided=1),
        running("n2", is_rival=True),
        blank("n3", timeouts=("greet",)),
    ]
    return finite_world(
        "n1 and n3 have chosen a write without n2, and n3 starts on an empty disk",
        replicas,
        client(reads, "", ["n2"], reads_first=True, acknowledged=1),
        [read_served, members_change],
        changes=1,
        network=Network.FIFO,
    )


def moved_cluster(reads: ReadPath = INDEX) -> World:
    """All replicas start on copies, and become a new store. n2 is elected, and gets a read.

    The copies first exchange their decisions. The read must see a write that no copy has decided.
    """
    log = log_of(FIRST, b"a", b"b")
    replicas = [
        moved("n1", votes=log),
        moved("n2", votes=log.drop([2]), decided=1, is_rival=True),
        moved("n3", votes=log, decided=1),
    ]
    return finite_world(
        "all disks are copies, n1 lacks the decision of one write, and n2 lacks another write",
        replicas,
        client(reads, "", ["n2"], reads_first=True, acknowledged=2),
        [read_served],
        network=Network.FIFO,
    )


def crash(node: NodeId = "n3", writes_at: NodeId = "n2", reads: ReadPath = INDEX) -> World:
    """n2 replaces n1, and a replica crashes and restarts. After a write, n1 or n2 gets a read."""
    world = finite_world(
        "n1 leads",
        _with_rival(),
        client(reads, writes_at, ["n1", "n2"]),
        [read_served],
        network=Network.FIFO,
    )
    return replace(
        world,
        crashes=1,
        crashable=frozenset({node}),
        bounds=(*world.bounds, f"1 crash, of {node}"),
    )


WORLDS: Mapping[str, WorldMaker] = {
    "deposed_leader": deposed_leader,
    "new_leader": new_leader,
    "handover": handover,
    "pre_vote": pre_vote,
    "small": removed_member,  # `quorate check` explores this world unless it is told another
    "promoted_learner": promoted_learner,
    "inherited_change": inherited_change,
    "outdated_members": outdated_members,
    "unaware_member": unaware_member,
    "emptied_disk": emptied_disk,
    "copied_disk": copied_disk,
    "rolled_back_disk": rolled_back_disk,
    "foreign_volume": foreign_volume,
    "replaced_machine": replaced_machine,
    "readmitted_disk": readmitted_disk,
    "moved_cluster": moved_cluster,
    "crash": crash,
}
