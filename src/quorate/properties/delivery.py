"""The properties of ordered multicast: FIFO, causal and total order, agreement, and uniformity.

Causality is derived from the outputs alone, not from the protocol's clocks: a message depends on
all messages that its sender delivered or multicast before it.

Source: Hadzilacos and Toueg, A Modular Approach to Fault-Tolerant Broadcasts and Related Problems,
TR 94-1425, Cornell 1994 (orders, uniformity); Birman, Schiper and Stephenson, Lightweight Causal
and Atomic Group Multicast, TOCS 9(3) 1991 (virtual synchrony).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from itertools import pairwise

import msgspec

from quorate.kernel import (
    GlobalState,
    NodeId,
    Output,
    Request,
    always,
    eventually,
    runner_of,
    sometimes,
)


class Multicast(Request, frozen=True):
    """This node multicasts `message` to its group, itself included. `number` tells equal
    messages of one node apart."""

    message: str
    number: int = 1


class Rejected(Output, frozen=True):
    """This node has not sent `message`, and will not: no member delivers it."""

    message: str
    reason: str


class Unconfirmed(Output, frozen=True):
    """This node was excluded after it had sent `message`. Whether the group has it is unknown."""

    message: str


class Delivered(Output, frozen=True):
    """This member delivers `message` in a view. `number`: its position among all messages
    delivered, those in the state transferred to this member included."""

    view: int
    number: int
    message: str
    sender: NodeId = ""


class Entered(Output, frozen=True):
    """This member has entered a view. `history`: the messages delivered before; if it has `joined`,
    those in the state transferred to it, which replaces its own. Later views have higher numbers.
    Members of the first view need not emit this. `omitted`: how many messages precede `history`."""

    view: int
    history: tuple[str, ...]
    joined: bool = False
    omitted: int = 0


class Incarnation(msgspec.Struct):
    """One incarnation of a member: the messages it delivered, with their numbers, and the causes of
    those that it multicast."""

    node: NodeId
    log: list[str]
    numbers: list[int]
    causes: dict[str, frozenset[str]]
    sent: set[Multicast] = set()  # not shared: msgspec copies defaults


def _incarnations(state: GlobalState) -> list[Incarnation]:
    """The incarnations of all nodes; the last one of each is the current one."""
    incarnations: list[Incarnation] = []
    now: dict[NodeId, Incarnation] = {}
    for node, output in state.emitted:
        if isinstance(output, Entered) and output.joined:
            now[node] = Incarnation(node, [*output.history], [*range(len(output.history))], {})
            incarnations.append(now[node])
        elif isinstance(output, Multicast | Delivered | Entered) and node not in now:
            now[node] = Incarnation(node, [], [], {})
            incarnations.append(now[node])
        if isinstance(output, Multicast):
            incarnation = now[node]
            incarnation.sent.add(output)
            incarnation.causes[output.message] = (
                frozenset(incarnation.log) | incarnation.causes.keys()
            )
        elif isinstance(output, Delivered):
            now[node].log.append(output.message)
            now[node].numbers.append(output.number - 1)
    return incarnations


def _present(state: GlobalState) -> list[Incarnation]:
    """The current incarnation of each running node, except for the instances within a node."""
    nodes = [node for node in state.actors if runner_of(node) not in state.actors]
    incarnations = {incarnation.node: incarnation for incarnation in _incarnations(state)}
    return [incarnations.get(node) or Incarnation(node, [], [], {}) for node in nodes]


def _times_sent(state: GlobalState) -> Counter[str]:
    return Counter(output.message for _, output in set(state.outputs(Multicast)))


def _once(state: GlobalState) -> bool:
    sent = _times_sent(state)
    return all(
        all(count <= max(sent[text], 1) for text, count in Counter(incarnation.log).items())
        and incarnation.numbers == [*range(len(incarnation.log))]
        for incarnation in _incarnations(state)
    )


def _known(state: GlobalState) -> bool:
    asked = {output.message for _, output in state.outputs(Multicast)}
    told = {output.message for _, output in state.outputs(Delivered)}
    told.update(*(output.history for _, output in state.outputs(Entered)))
    return told <= asked


def _after(causes: Callable[[Incarnation, str], frozenset[str]]) -> Callable[[GlobalState], bool]:
    """Check that the causes of every delivered message were delivered before it."""

    def holds(state: GlobalState) -> bool:
        incarnations = _incarnations(state)
        sent = _times_sent(state)
        needed = {
            message: causes(incarnation, message)
            for incarnation in incarnations
            for message in incarnation.causes
            if sent[message] == 1  # equal messages cannot be told apart, so they are only counted
        }
        for incarnation in incarnations:
            had: set[str] = set()
            for message in incarnation.log:
                if not needed.get(message, frozenset()) <= had:
                    return False
                had.add(message)
        return True

    return holds


def _histories(state: GlobalState) -> Iterator[tuple[tuple[str, ...], tuple[str, ...]]]:
    """Pairs of histories with which members entered the same view."""
    entered: dict[int, list[tuple[str, ...]]] = {}
    for _, output in state.outputs(Entered):
        entered.setdefault(output.view, []).append(output.history)
    for histories in entered.values():
        yield from pairwise(histories)


def _remembered(state: GlobalState) -> bool:
    """Return whether messages delivered in a view are in the histories of all later views."""
    told = [(output.view, output.message) for _, output in state.outputs(Delivered)]
    return all(
        message in output.history
        for _, output in state.outputs(Entered)
        for number, message in told
        if number < output.view
    )


def _compatible(state: GlobalState) -> bool:
    """Return whether, of any two logs, one is a prefix of the other."""
    logs = sorted({tuple(incarnation.log) for incarnation in _incarnations(state)}, key=len)
    return all(longer[: len(shorter)] == shorter for shorter, longer in pairwise(logs))


def _asked(state: GlobalState) -> Counter[str]:
    return Counter(sent.message for incarnation in _present(state) for sent in incarnation.sent)


def _all_delivered(state: GlobalState) -> bool:
    asked = _asked(state)
    return bool(state.outputs(Multicast)) and all(
        asked <= Counter(incarnation.log) for incarnation in _present(state)
    )


def _same_in_the_end(state: GlobalState) -> bool:
    return len({frozenset(incarnation.log) for incarnation in _present(state)}) <= 1


def _everything_anyone_delivered(state: GlobalState) -> bool:
    told = {output.message for _, output in state.outputs(Delivered)}
    return all(told <= set(incarnation.log) for incarnation in _present(state))


no_duplication = always("no duplication", _once)
"""No member delivers a message more often than it was multicast."""

no_creation = always("no creation", _known)
"""A delivered message was multicast by some node."""

fifo_order = always(
    "fifo order",
    _after(lambda incarnation, message: incarnation.causes[message] & incarnation.causes.keys()),
)
"""A message is delivered after all messages that its sender multicast before it."""

causal_order = always(
    "causal order", _after(lambda incarnation, message: incarnation.causes[message])
)
"""A message is delivered after all messages that its sender delivered or multicast before it."""

agreement = always(
    "virtual synchrony",
    lambda state: all(sorted(one) == sorted(other) for one, other in _histories(state)),
)
"""Virtual synchrony: members that enter a view together have delivered the same messages before it.
Messages delivered only by members that failed do not count."""

total_order = always(
    "total order", lambda state: all(one == other for one, other in _histories(state))
)
"""Members that enter a view together have delivered the same messages in the same order."""

uniform_agreement = always("uniform agreement", _remembered)
"""Dynamic uniformity: a message delivered by any node, even one that fails then, is delivered by
all members of later views."""

uniform_total_order = always("uniform total order", _compatible)
"""Of the messages delivered by any two nodes, even if they fail, one sequence is a prefix of the
other."""

same_delivery = eventually("all deliver the same", _same_in_the_end, reads_actors=True)
"""Once faults have ceased, all nodes have delivered the same messages."""

uniform_delivery = eventually(
    "all deliver what any delivered", _everything_anyone_delivered, reads_actors=True
)
"""Once faults have ceased, all nodes have delivered every message that any node delivered, failed
ones included."""

delivery = eventually("delivery", _all_delivered, reads_actors=True)
"""Once faults have ceased, all running nodes have delivered every message that one of them
multicast since it last joined."""

delivered = sometimes(
    "all is delivered",
    lambda state: bool(_asked(state)) and _all_delivered(state),
    reads_actors=True,
)
"""All messages are delivered in some run, so that the other properties are not vacuous."""
