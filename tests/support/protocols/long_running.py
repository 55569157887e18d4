"""The long-running protocols as a program uses them: how each is built, fed and observed."""

import sys
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from quorate.kernel import Actor, Majority, Message, NodeId, Process, Threshold
from quorate.protocols.detectors import failure_detector, heartbeat, phi_accrual, swim
from quorate.protocols.groups import (
    abcast_by_consensus,
    abcast_by_sequencer,
    abcast_by_timestamps,
    abcast_by_token,
    causal_multicast,
    views,
)
from quorate.protocols.links import reliable_link
from quorate.protocols.replication import bayou, read_one_write_all

NODES = ("n1", "n2", "n3")
TEXTS = ("+1", "+1", "thank you")
CLIENTS = 8
"""On each node, because a client has only one operation in flight."""


@dataclass(frozen=True)
class Subject:
    """A protocol under test.

    Attributes:
        build: Makes the actor of a node.
        input: The n-th input of a node, with the role that gets it. A detector has none.
        backlog: How many inputs or messages a node still works on.
        counts: The inputs that have taken effect at a node, by the link or file that they went to.
        summary: What must become equal at all nodes.
        is_durable: Whether the counts survive a restart of all nodes.
    """

    build: Callable[[NodeId], Actor]
    input: Callable[[NodeId, int], tuple[NodeId, Message]] | None = None
    backlog: Callable[[Any], int] = lambda actor: 0
    counts: Callable[[Any], dict[str, int]] = lambda actor: {}
    summary: Callable[[Any], object] = lambda actor: None
    is_durable: bool = True


def text(number: int) -> str:
    return TEXTS[number % len(TEXTS)]


def client(me: NodeId, number: int) -> NodeId:
    return f"{me}-{number % CLIENTS}"


def detector(role: Any, **settings: Any) -> Subject:
    def trusted(node: Any) -> object:
        others = {
            other: node.knows(other) for other in node.monitored() if not node.suspects(other)
        }
        return others | {node.me: node.incarnation}

    grows = failure_detector.Patience.GROWS
    return Subject(
        lambda me: role(me, Threshold(NODES, 1), grows, 300, **settings), summary=trusted
    )


def multicast(role: Any, *, is_total: bool) -> Subject:
    def backlog(member: Any) -> int:
        if member.obstacle or member.is_wedged:
            return sys.maxsize
        return len(member.held_of(member.me).messages) + len(getattr(member, "waiting", ()))

    return Subject(
        build=lambda me: role(me, views.Group.of(NODES)),
        input=lambda me, number: (me, views.Say(f"{me}: {text(number)}")),
        backlog=backlog,
        counts=lambda member: {"group": member.omitted + len(member.log)},
        summary=lambda member: (
            member.view,
            member.omitted,
            member.log if is_total else sorted(member.passed.items()),
        ),
        is_durable=False,
    )


def link_ends(me: NodeId) -> Actor:
    sender = reliable_link.DurableSender(client(me, 0), NODES[NODES.index(me) - 1])
    return Process(me, (reliable_link.DurableReceiver(me), sender))


def bayou_site(me: NodeId) -> Actor:
    replica = bayou.Replica(me, tuple(node for node in NODES if node != me), me == NODES[0])
    return Process(me, (replica, *(bayou.Session(client(me, i), (me,)) for i in range(CLIENTS))))


def bayou_write(me: NodeId, number: int) -> tuple[NodeId, Message]:
    key = f"key {number % 10}"
    return client(me, number), bayou.Task(key, (bayou.Change(key, text(number)),))


def voting_site(me: NodeId) -> Actor:
    clients = (read_one_write_all.Client(client(me, i), Majority(NODES)) for i in range(CLIENTS))
    return Process(me, (read_one_write_all.Replica(me), *clients))


def open_calls(site: Any) -> int:
    return sum(len(caller.calls) + (not caller.is_idle) for caller in site.actors[1:])


SUBJECTS = {
    "reliable_link": Subject(
        build=link_ends,
        input=lambda me, number: (client(me, 0), reliable_link.Give(text(number))),
        backlog=lambda site: len(site.actors[1].unacknowledged),
        counts=lambda site: dict(site.actors[0].delivered.items()),
    ),
    "failure_detector": detector(failure_detector.Node),
    "heartbeat": detector(heartbeat.Node),
    "phi_accrual": detector(phi_accrual.Node, deviation_min_ms=100.0),
    "swim": detector(swim.Node, period_ms=3, ask_ms=2),
    "views": multicast(views.Talker, is_total=False),
    "causal_multicast": multicast(causal_multicast.Member, is_total=False),
    "abcast_by_sequencer": multicast(abcast_by_sequencer.Member, is_total=True),
    "abcast_by_token": multicast(abcast_by_token.Passer, is_total=True),
    "abcast_by_timestamps": multicast(abcast_by_timestamps.Member, is_total=True),
    "abcast_by_consensus": Subject(
        build=lambda me: abcast_by_consensus.Orderer(me, NODES),
        input=lambda me, number: (me, views.Say(text(number))),
        backlog=lambda orderer: len(orderer.outbox),
        counts=lambda orderer: {"group": orderer.delivered},
        summary=lambda orderer: (orderer.slot, orderer.counts),
    ),
    "bayou": Subject(
        build=bayou_site,
        input=bayou_write,
        backlog=lambda site: (
            open_calls(site) + (site.actors[0].now.count - site.actors[0].log.csn + 9) // 10
        ),
        counts=lambda site: {"committed": site.actors[0].log.csn},
        summary=lambda site: site.actors[0].now,
    ),
    "read_one_write_all": Subject(
        build=voting_site,
        input=lambda me, n: (client(me, n), read_one_write_all.Call(client(me, n), text(n))),
        backlog=open_calls,
        counts=lambda site: {file: copy.stamp[0] for file, copy in site.actors[0].copies.items()},
    ),
}
HOSTS = {client(me, number): me for me in NODES for number in range(CLIENTS)}
