"""Builds the replicas, the clients and the bounds of the finite worlds."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from msgspec.structs import replace

from quorate._util.sizes import format_count
from quorate.kernel import Ballot, Flexible, Majority, Map, Network, NodeId, Property, World
from quorate.protocols.paxos.multi_paxos import Snapshot, Vote
from quorate.protocols.paxos.reconfigurable_paxos.bounded_replica import BoundedReplica
from quorate.protocols.paxos.reconfigurable_paxos.clients import (
    READERS,
    ConfirmingReader,
    Reader,
    ReadPath,
)
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity, PeerStart
from quorate.protocols.paxos.reconfigurable_paxos.election_timeout import ElectionTimeout
from quorate.protocols.paxos.reconfigurable_paxos.messages import (
    Member,
    Members,
    Timeline,
    value_of,
)
from quorate.protocols.paxos.reconfigurable_paxos.properties import SAFETY

NAMES = ("n1", "n2", "n3")
FIRST = Ballot(1, "n1")
SECOND = Ballot(2, "n2")
ORIGINAL = Timeline(store_id=1)
NO_BACKOFF = ElectionTimeout(steps_max=0)


def disk_of(name: NodeId) -> str:
    """Return the name of a member's original disk, which is also that of its first incarnation."""
    return f"disk of {name}"


def first_members(voters: Sequence[NodeId], learners: Sequence[NodeId] = ()) -> Members:
    """Return the first version of the members, each on its original disk."""
    names = (*voters, *learners)
    return Members(1, tuple(Member(name, disk_of(name), name in voters) for name in names))


THREE_VOTERS = first_members(NAMES)


def log_of(ballot: Ballot, *values: bytes) -> Map[int, Vote]:
    """Return votes at `ballot` for these values, from slot 1 on."""
    return Map((slot, Vote(ballot, value)) for slot, value in enumerate(values, 1))


def running(
    name: NodeId, members: Members = THREE_VOTERS, seen: Mapping[NodeId, str] = {}, **fields: Any
) -> BoundedReplica:
    """Build a replica that is running and has promised n1's ballot, unless `fields` say otherwise.

    A replica that has promised a ballot of its own believes that it leads. `seen` has the latest
    incarnation that the replica knows of each peer, which is by default the first one.
    """
    latest = seen or {peer: disk_of(peer) for peer in members.names}
    peers = Map((peer, PeerStart(disk_of(peer), start)) for peer, start in latest.items())
    quorum = Majority(members.voter_ids)
    replica = BoundedReplica(
        name,
        Flexible(quorum, quorum),
        promised=FIRST,
        snapshot=Snapshot(0, value_of(members)),
        disk=DiskIdentity(disk_of(name), disk_of(name), peers=peers),
        is_running=True,
    )
    return replace(replica, **fields)


def copied(name: NodeId, members: Members = THREE_VOTERS, **fields: Any) -> BoundedReplica:
    """Build a replica that starts on a copy of its disk, and whose host notices that."""
    replica = running(name, members, is_running=False, volume="another volume", **fields)
    return replace(replica, disk=replace(replica.disk, storage="a volume"))


def moved(name: NodeId, members: Members = THREE_VOTERS, **fields: Any) -> BoundedReplica:
    """Build a copy as `copied` does, in a world in which the copies may become a new store."""
    return copied(name, members, timeline=ORIGINAL, **fields)


def blank(name: NodeId, **fields: Any) -> BoundedReplica:
    """Build a replica that starts on an empty disk."""
    quorum = Majority(NAMES)
    return BoundedReplica(name, Flexible(quorum, quorum), **fields)


def client(reads: ReadPath, writes_at: NodeId, reads_at: Sequence[NodeId], **fields: Any) -> Reader:
    """Build a client that writes once, unless `writes_at` is empty, and then reads. It never
    retries."""
    writes = 1 if writes_at else 0
    return READERS[reads]("c1", (writes_at,), writes, once=True, reads_at=tuple(reads_at), **fields)


def finite_world(
    start: str,
    replicas: Sequence[BoundedReplica],
    reader: Reader,
    shows: Sequence[Property] = (),
    *,
    changes: int = 0,
    network: Network = Network.MULTISET,
) -> World:
    """Build a world without crashes, whose bounds describe its `start`, its client and its timers.

    `shows` are the properties that some run must reach. `changes` is the most changes of members in
    the log, including those that are there from the start.
    """
    writes = f"1 write at {reader.replicas[0]}" if reader.count else "no write"
    reads = reader.count + reader.reads_first if reader.reads_at else 0
    if any(each.timeline.store_id for each in replicas):
        stores = Map((each.me, each.timeline.store_id) for each in replicas)
        replicas = [replace(each, peer_stores=stores.drop([each.me])) for each in replicas]
    if isinstance(reader, ConfirmingReader):
        reader = replace(reader, cluster=tuple(each.me for each in replicas))
    return World(
        processes=(
            *(replace(each, versions_max=1 + changes, timeout=NO_BACKOFF) for each in replicas),
            reader,
        ),
        properties=(*SAFETY, *shows),
        network=network,
        crashable=frozenset(),
        bounds=(
            f"at first, {start}",
            f"{writes}, {format_count(reads, 'read')} and "
            f"{format_count(changes, 'change')} of members",
            *_timer_bounds(replicas),
        ),
    )


def _timer_bounds(replicas: Sequence[BoundedReplica]) -> list[str]:
    bounds = [f"{each.me} may start an election" for each in replicas if each.is_rival]
    bounds += [
        f"{format_count(count, f'{timer} timeout')} at {each.me}"
        for each in replicas
        for timer, count in Counter(each.timeouts).items()
    ]
    return [*bounds, "no other timer expires" if bounds else "no timer expires"]
