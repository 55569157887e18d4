"""PBFT: state machine replication that tolerates Byzantine replicas and clients.

Correct replicas execute the same operations in the same order, each operation once.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999; Practical Byzantine Fault
Tolerance and Proactive Recovery, TOCS 20(4) 2002, sections 4.1 to 4.6.

Differences: quorums of ⌈(n + f + 1)/2⌉ for every n; with signatures, view changes need no
acknowledgement, and only requests and view changes are signed; a view change may be shown to others
by the MAC meant for them; replicas ask for messages that they miss; state transfer sends whole
states of the built-in service, and leaves the state of a host's service to the host; tentative
execution works for the built-in service only. It is off by default, as are read-only operations and
the agreed clock, which differ as `reading`, `forwarding` and `clock` say.
"""

from __future__ import annotations

import msgspec

from quorate.kernel import Message, NodeId, Signed, World
from quorate.kernel.cost import Cost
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
from quorate.protocols.pbft.client import Client
from quorate.protocols.pbft.messages import Commit, Prepare, PrePrepare, group_of
from quorate.protocols.pbft.replica import Replica, TimedReplica
from quorate.protocols.pbft.state import Operation, batch_digest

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
    paced: bool = False,
) -> World:
    """Replicas r1… and clients c1…, each of which requests `operations`, one after the other.

    `signed`: signatures in place of MACs; `interval`: requests between checkpoints; `window`: the
    length of the log; `views`: the maximum; 0: unlimited. `tentative`: replicas reply before a
    request is committed; `reads`: every second operation is read-only; `paced`: a slow primary is
    replaced.
    """
    group = msgspec.structs.replace(
        group_of(nodes, signed, interval, window, views, resends),
        tentative=tentative,
        reads=reads,
        forwards=reads,
        paced=paced,
    )
    replicas = [Replica(name, group) for name in group.nodes]
    requesters = [Client(f"c{i}", group, operations) for i in range(1, clients + 1)]
    bounds = (f"views 0 to {views}",) if views else ()
    return World(
        processes=(*replicas, *requesters),
        properties=(*PROPERTIES, linearizable_counter) if reads else PROPERTIES,
        observers=(History("history"),) if reads else (),
        crashable=frozenset(group.nodes),
        bounds=bounds if resends else (*bounds, "nothing is said again"),
    )


def small(traitors: int = 1) -> World:
    """One view and one sequence number, with a Byzantine primary and client, and more Byzantine
    replicas if `traitors` says so: they send any vote for two requests. There are no timeouts, so
    that the checker can explore all states."""
    group = group_of(4, True, 2, 2, 1, False)
    replicas = [Replica(name, group, timer_running=True) for name in group.nodes]
    lies: dict[NodeId, list[tuple[NodeId, Message]]] = {n: [] for n in group.nodes[:traitors]}
    for to in group.nodes[1:]:
        for op in (b"a", b"b"):
            batch = (Signed("c1", Operation("c1", 1, op)),)
            for name, messages in lies.items():
                vote = Prepare(0, 1, batch_digest(batch))
                first = (
                    PrePrepare(0, 1, batch_digest(batch), batch) if name == group.nodes[0] else vote
                )
                messages += [(to, first), (to, Commit(0, 1, batch_digest(batch)))]
    return World(
        processes=(*replicas, Client("c1", group, 1)),
        properties=(replica_agreement, exactly_once, one_order, prepared_first, request_committed),
        byzantine={**{name: tuple(messages) for name, messages in lies.items()}, "c1": ()},
        bounds=("view 0 alone", "one sequence number"),
    )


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
    roles=(Replica, TimedReplica, Client),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"clients": 1, "operations": 1},
)
