"""The properties of ordered multicast: FIFO, causal and total order, agreement, and uniformity.

Causality is derived from the outputs alone, not from the protocol's clocks: a message depends on
all messages that its sender delivered or multicast before it.

Source: Hadzilacos and Toueg, A Modular Approach to Fault-Tolerant Broadcasts and Related Problems,
TR 94-1425, Cornell 1994 (orders, uniformity); Birman, Schiper and Stephenson, Lightweight Causal
and Atomic Group Multicast, TOCS 9(3) 1991 (virtual synchrony).
"""

from collections import Counter
from collections.abc import Callable, Iterator
from itertools import pairwise

import msgspec

from quorate.kernel import GlobalState, NodeId, Output, Request, always, eventually, sometimes
from quorate.kernel.process import runner_of


class Multicast(Request, frozen=True):
    """This node multicasts `message` to its group, including itself.

    If the node multicasts the same message several times, `number` distinguishes the repetitions.
    """

    message: str
    number: int = 1


class Rejected(Output, frozen=True):
    """This node has not sent `message` and never will, so no member delivers the message."""

    message: str
    reason: str


class Unconfirmed(Output, frozen=True):
    """This node was excluded from the group after it had sent `message`.

    It does not know whether the remaining members deliver the message.
    """

    message: str


class Delivered(Output, frozen=True):
    """This member delivers a message.

    Attributes:
        view: The number of the view in which the message is delivered.
        number: The position of the message among all that this member has delivered, counted from
            1. The count includes the messages that it received by state transfer.
        message: The content of the message.
        sender: The node that multicast the message, or "" if the protocol does not report it.
    """

    view: int
    number: int
    message: str
    sender: NodeId = ""


class Entered(Output, frozen=True):
    """This member has entered a view.

    The members of the first view do not need to emit this output for that view.

    Attributes:
        view: The number of the view. Later views have higher numbers.
        history: The messages that the member delivered before this view, in order.
        joined: Whether the member has just joined the group. If so, it received `history` by state
            transfer, and that history replaces whatever it had delivered before.
        omitted: The number of earlier messages that are left out at the start of `history`.
    """

    view: int
    history: tuple[str, ...]
    joined: bool = False
    omitted: int = 0


class Incarnation(msgspec.Struct):
    """The record of one incarnation of a member. Each join starts a new incarnation.

    Attributes:
        node: The name of the member.
        log: The messages that it has delivered or received by state transfer, in order.
        numbers: The position that it reported for each message in `log`, counted from 0.
        causes: For each message that it multicast, the messages that it had delivered or multicast
            before.
        sent: Its `Multicast` outputs.
    """

    node: NodeId
    log: list[str]
    numbers: list[int]
    causes: dict[str, frozenset[str]]
    sent: set[Multicast] = set()  # not shared: msgspec copies defaults


def _incarnations(state: GlobalState) -> list[Incarnation]:
    """Return the incarnations of all nodes. A node's current incarnation is its last one."""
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
    """Return the current incarnation of each running node.

    Roles that run as instances inside another role are left out.
    """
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
    """Make a predicate that checks that each message is delivered only after its `causes`."""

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
    """Yield pairs of histories with which two members entered the same view."""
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
"""Dynamic uniformity: if any node delivers a message, then all members of later views deliver it
too, even if that node fails afterwards."""

uniform_total_order = always("uniform total order", _compatible)
"""For any two nodes, including nodes that fail, the sequence of messages that one has delivered is
a prefix of the other's sequence."""

same_delivery = eventually("all deliver the same", _same_in_the_end, reads_actors=True)
"""Once faults have ceased, all nodes have delivered the same messages."""

uniform_delivery = eventually(
    "all deliver what any delivered", _everything_anyone_delivered, reads_actors=True
)
"""Once faults have ceased, all running nodes have delivered every message that any node delivered,
even if that node has failed."""

delivery = eventually("delivery", _all_delivered, reads_actors=True)
"""Once faults have ceased, every message that a running node has multicast since it last joined is
delivered by all running nodes."""

delivered = sometimes(
    "all is delivered",
    lambda state: bool(_asked(state)) and _all_delivered(state),
    reads_actors=True,
)
"""All messages are delivered in some run, so that the other properties are not vacuous."""
