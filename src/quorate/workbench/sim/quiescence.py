"""Tests whether a run has come to rest, that is, whether any pending event can change a node.

Nodes at rest may still repeat themselves, for example by asking the same question again and again.
"""

from collections.abc import Collection, Iterable, Mapping
from typing import Any, Protocol

from quorate.kernel import (
    Actor,
    CancelTimer,
    Emit,
    Event,
    Ignore,
    NodeId,
    Output,
    Receive,
    Send,
    SetTimer,
    Timeout,
    Timer,
)
from quorate.kernel.events import core
from quorate.kernel.node_state import by_role
from quorate.kernel.process import address, reads_clock
from quorate.workbench.traces.step_descriptions import role_of

MESSAGES_MAX = 1_000  # if more distinct messages than this follow, the run is not at rest
Envelope = tuple[NodeId, NodeId, Any]
"""A sender, a receiver and a message."""


class Node(Protocol):
    """What these functions need to know about a node."""

    initial: Actor
    actor: Actor
    timers: dict[tuple[NodeId, Timer], Any]
    up: bool


def arrival[N: Node](hosts: Mapping[NodeId, N], envelope: Envelope) -> tuple[N, Event]:
    """Return the node that receives a message, and the event of the message's arrival.

    `hosts` maps each role to the node that runs it.
    """
    src, to, msg = envelope
    return hosts[to], address(hosts[to].initial, to, Receive(src, msg))


def changes_nothing(
    ahead: Iterable[tuple[Node, Event]],
    nodes: Iterable[Node],
    hosts: Mapping[NodeId, Node],
    emitted: Collection[tuple[NodeId, Output]],
) -> bool:
    """Return whether no pending event, nor any message that follows from one, changes anything.

    The pending events are those in `ahead`, and the timers of `nodes`.
    """
    todo = [*ahead]
    seen = set[Envelope]()
    for node in nodes:
        todo += [(node, address(node.initial, role, Timeout(t))) for role, t in node.timers]
    while todo and len(seen) <= MESSAGES_MAX:
        node, event = todo.pop()
        if not node.up:
            continue
        repeated = _repeated_messages(node, event, hosts, emitted)
        if repeated is None:
            return False
        todo += [arrival(hosts, envelope) for envelope in repeated - seen]
        seen |= repeated
    return not todo


def _repeated_messages(
    node: Node,
    event: Event,
    hosts: Mapping[NodeId, Node],
    emitted: Collection[tuple[NodeId, Output]],
) -> set[Envelope] | None:
    """Return the messages that a node would send for `event`, or None if it would do more."""
    if reads_clock(node.actor):
        return None
    try:
        after, effects = node.actor.step(event)
    except Exception:  # a handler that would raise an exception is not at rest
        return None
    inner = core(event)
    here = role_of(event, node.initial.me)

    expired = {(here, inner.timer)} if isinstance(inner, Timeout) else set()
    repeated: set[Envelope] = set()
    for role, effect in by_role(node.initial.me, effects):
        match effect:
            case Send(to, msg):
                repeated |= {(role, to, msg)} if to in hosts else set()
            case SetTimer(timer) if (role, timer) in node.timers:
                expired.discard((role, timer))
            case CancelTimer(timer) if (role, timer) not in node.timers:
                pass
            case Emit(output) if (role, output) in emitted:
                pass
            case Ignore():
                pass
            case _:
                return None
    return None if expired or after != node.actor else repeated
