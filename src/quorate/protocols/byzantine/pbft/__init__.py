"""PBFT: state machine replication that tolerates Byzantine replicas and clients.

Correct replicas execute the same operations in the same order, each operation once. Read
`pbft_normal_case` first: it has the three phases alone, without view changes and checkpoints.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999; Practical Byzantine Fault
Tolerance and Proactive Recovery, TOCS 20(4) 2002, sections 4.1 to 4.6.

Differences: a quorum has ⌈(n + f + 1)/2⌉ replicas, so n need not be 3f + 1. If signatures are
enabled, only requests and view changes are signed, and view changes need no acknowledgement. A
new-view message contains the complete view changes, so each backup can verify the MACs that their
authors have added for that backup. Replicas ask for the messages that they have missed. State
transfer sends the whole state of the built-in service. A host that provides its own service must
transfer that service's state itself, and cannot use tentative execution. Tentative execution,
read-only operations and the agreed clock are off by default. The modules `reading`, `forwarding`
and `clock` describe how the last two differ from the papers. A replica remembers its votes for at
most 16 batches at each sequence number. A primary sends prepares for the batches with which its
view starts.

Parts: `replica` and `client` are the roles, and `messages` and `state` hold what they exchange.
`checkpoint_votes`, `view_changes` and `new_view` have the rules for checkpoints and view changes,
`pending` those for waiting requests, and `bounds` the limits for messages. `host` tracks the
service that executes the requests. `clock`, `delays`, `reading`, `forwarding`, `min_throughput`,
`rejoining`, `resend_limit` and `tentative` are extensions.
`shipped` is the configuration that the Quorate service runs, and `stub_host` stands in for that
service in the worlds `shipped` and `shipped_small`. The worlds `main` and `small` run the paper's
protocol.

Invariants: a correct replica votes for one batch per view and sequence number, and its votes are on
disk before they are sent. It executes a batch only after all earlier ones, and only if a quorum has
committed it or f + 1 replicas report that. A new view starts with every batch that may have been
committed. A replica discards its log only up to a checkpoint that a quorum has, and trusts a state,
a decision or a view that it cannot verify only if f + 1 replicas report the same one.
"""

from msgspec.structs import replace

from quorate.kernel import Clocks, Message, NodeId, Property, Signed, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.linearizable import History, linearizable_counter
from quorate.properties.replication import (
    exactly_once,
    one_order,
    prepared_first,
    replica_agreement,
    replica_progress,
    request_committed,
    request_validity,
    result_accepted,
    true_results,
)
from quorate.protocols import Protocol
from quorate.protocols.byzantine.pbft.client import Client
from quorate.protocols.byzantine.pbft.clock import Clock
from quorate.protocols.byzantine.pbft.messages import (
    Commit,
    Group,
    Prepare,
    PrePrepare,
    group_of,
    replica_names,
)
from quorate.protocols.byzantine.pbft.replica import Replica, TimedReplica
from quorate.protocols.byzantine.pbft.shipped import shipped_group, shipped_replica
from quorate.protocols.byzantine.pbft.state import Operation, Stamp, batch_digest
from quorate.protocols.byzantine.pbft.stub_host import (
    BoundedReplica,
    StubClient,
    StubReplica,
    applied_as_requested,
    applied_in_one_order,
)
from quorate.protocols.byzantine.pbft.tentative import TentativeReplica

__all__ = ["Client", "Replica", "group_of"]

PROPERTIES = (
    replica_agreement,
    exactly_once,
    one_order,
    request_validity,
    true_results,
    prepared_first,
    result_accepted,
    replica_progress,
)
SHIPPED_SAFETY: tuple[Property, ...] = (
    replica_agreement,
    exactly_once,
    applied_in_one_order,
    prepared_first,
)


def world(
    nodes: int = 4,
    clients: int = 2,
    operations: int = 4,
    signed: bool = False,
    interval: int = 2,
    window: int = 4,
    views: int = 0,
    resends: bool = True,
    tentative: bool = False,
    reads: bool = False,
) -> World:
    """Replicas r1… and clients c1…, each of which requests `operations`, one after the other.

    `Group` describes `signed`, `interval`, `window` and `resends`. `views` is the last view, and 0
    means no limit. With `tentative`, replicas reply before a request is committed. With `reads`,
    every second operation is read-only.
    """
    group = replace(group_of(nodes, signed, interval, window, views, resends), reads=reads)
    role = TentativeReplica if tentative else Replica
    replicas = [role(name, group) for name in group.nodes]
    requesters = [Client(f"c{i}", group, operations) for i in range(1, clients + 1)]
    bounds = (f"views 0 to {views}",) if views else ()
    return World(
        processes=(*replicas, *requesters),
        properties=(*PROPERTIES, linearizable_counter) if reads else PROPERTIES,
        observers=(History("history"),) if reads else (),
        crashable=frozenset(group.nodes),
        bounds=bounds if resends else (*bounds, "nothing is resent"),
    )


def small(traitors: int = 1) -> World:
    """Build a world with one view and one sequence number, which the checker can fully explore.

    The client and the first `traitors` replicas, starting with the primary, are Byzantine. Those
    replicas may send any vote for either of two requests. There are no timeouts.
    """
    group = group_of(4, True, 2, 2, 1, False)
    replicas = [Replica(name, group, timer_running=True) for name in group.nodes]
    return World(
        processes=(*replicas, Client("c1", group, 1)),
        properties=(replica_agreement, exactly_once, one_order, prepared_first, request_committed),
        byzantine=_conflicting_votes(group, traitors),
        bounds=("view 0 alone", "one sequence number"),
    )


def shipped(
    nodes: int = 4,
    clients: int = 2,
    operations: int = 4,
    signed: bool = False,
    reads: bool = True,
    interval: int = 2,
    max_skew_ms: int = 10_000,
    max_delay_ms: int = 500,
) -> World:
    """The configuration that the Quorate service runs, with a counter in place of its store.

    `signed` is the cluster's setting, and `reads` is always on in a cluster. `interval`: requests
    between checkpoints. The default of `max_skew_ms` covers the clock errors that the simulator
    draws; a replica whose clock is further off counts as faulty.
    """
    require_at_least(1, interval=interval)
    group = shipped_group(
        replica_names(nodes),
        Clock(max_skew_ms, max_delay_ms),
        signed=signed,
        reads=reads,
        interval=interval,
        window=2 * interval,
    )
    replicas = [shipped_replica(name, group, role=StubReplica) for name in group.nodes]
    requesters = [StubClient(f"c{i}", group, operations) for i in range(1, clients + 1)]
    properties = (*SHIPPED_SAFETY, applied_as_requested, true_results)
    properties += (result_accepted, replica_progress)
    return World(
        processes=(*replicas, *requesters),
        properties=(*properties, linearizable_counter) if reads else properties,
        observers=(History("history"),) if reads else (),
        crashable=frozenset(group.nodes),
        clocks=Clocks(tick_ms=group.timeout_ms, ticks=2, drift_ppm=0),
    )


def shipped_small(traitors: int = 1, views: int = 0, crashes: int = 0) -> World:
    """The attack of `small` on the configuration that the Quorate service runs, with a checkpoint
    after the one batch. Clocks stand still and nothing is resent, so that the states are finite.

    `views`: the number of view changes.
    """
    clock = Clock(skew_ms=250, delay_ms=500)
    group = shipped_group(replica_names(4), clock, signed=False, reads=True, interval=1, window=1)
    group = replace(group, resends=False, views_max=views or -1)
    replicas = [shipped_replica(name, group, role=BoundedReplica) for name in group.nodes]
    return World(
        processes=(*replicas, StubClient("c1", group, 1)),
        properties=(*SHIPPED_SAFETY, request_committed),
        byzantine=_conflicting_votes(group, traitors, clock.stamp(0)),
        crashes=crashes,
        crashable=frozenset(group.nodes[traitors:]),
        clocks=Clocks(tick_ms=1, ticks=0, drift_ppm=0),
        bounds=(
            f"views 0 to {views}" if views else "view 0 alone",
            "one sequence number",
            "nothing is resent",
            "no ticks, and no minimum throughput",
        ),
    )


def _conflicting_votes(
    group: Group, traitors: int, stamp: Stamp | None = None
) -> dict[NodeId, tuple[tuple[NodeId, Message], ...]]:
    """Return the messages that the first `traitors` replicas may send.

    These are all votes for two requests of the Byzantine client c1, both at sequence number 1.
    """
    lies: dict[NodeId, list[tuple[NodeId, Message]]] = {n: [] for n in group.nodes[:traitors]}
    for to in group.nodes[1:]:
        for op in (b"a", b"b"):
            batch = (Signed("c1", Operation("c1", 1, op)),)
            digest = batch_digest(batch, stamp)
            for name, messages in lies.items():
                proposal = PrePrepare(0, 1, digest, batch, stamp)
                first = proposal if name == group.primary(0) else Prepare(0, 1, digest)
                messages += [(to, first), (to, Commit(0, 1, digest))]
    return {**{name: tuple(messages) for name, messages in lies.items()}, "c1": ()}


def cost(nodes: int) -> Cost:
    """for each request, until its client has the result"""
    return Cost(
        messages=2 * nodes**2 - nodes + 1, delays=5, forced_writes=2 * nodes, write_delays=3
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "partially synchronous, safe if asynchronous; Byzantine faults, and correct replicas "
        "crash and recover; fair-loss authenticated links; n ≥ 3f + 1 replicas"
    ),
    quorum="⌈(n + f + 1)/2⌉ replicas, which is 2f + 1 of 3f + 1; f + 1 equal replies for a client",
    roles=(
        Replica,
        TimedReplica,
        TentativeReplica,
        StubReplica,
        BoundedReplica,
        Client,
        StubClient,
    ),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "shipped": shipped, "shipped_small": shipped_small},
    simulated=("main", "shipped"),
    cost=cost,
    failure_free={"clients": 1, "operations": 1},
)
