"""The properties of perfect FIFO links.

Source: Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed
Programming, 2011, sections 2.4 (perfect links) and 3.9 (FIFO order).
"""

from collections import Counter

from quorate.kernel import GlobalState, NodeId, Output, always, eventually, sometimes


class Sent(Output, frozen=True):
    """This node sends `item` to the node `to`.

    `number` is the position of the item among those sent on that link.
    """

    to: NodeId
    number: int
    item: str


class Delivered(Output, frozen=True):
    """This node delivers `item`, which it received from the node `src`.

    `number` is the position of the item among those delivered on that link.
    """

    src: NodeId
    number: int
    item: str


Way = tuple[NodeId, NodeId]


def _sent(state: GlobalState) -> dict[Way, list[str]]:
    ways: dict[Way, list[str]] = {}
    for node, output in sorted(state.outputs(Sent), key=lambda emitted: emitted[1].number):
        ways.setdefault((node, output.to), []).append(output.item)
    return ways


def _delivered(state: GlobalState) -> dict[Way, list[str]]:
    ways: dict[Way, list[str]] = {}
    for node, output in sorted(state.outputs(Delivered), key=lambda emitted: emitted[1].number):
        ways.setdefault((output.src, node), []).append(output.item)
    return ways


def _created(state: GlobalState) -> bool:
    sent = _sent(state)
    return any(set(items) - set(sent.get(way, ())) for way, items in _delivered(state).items())


def _ordered(state: GlobalState) -> bool:
    sent = _sent(state)
    for way, items in _delivered(state).items():
        if Counter(items) <= Counter(sent.get(way, ())):  # otherwise another property is violated
            remaining = iter(sent[way])
            if not all(item in remaining for item in items):
                return False
    return True


def _once(state: GlobalState) -> bool:
    sent = _sent(state)
    return all(
        count == 1 or count <= sent.get(way, []).count(item)
        for way, items in _delivered(state).items()
        for item, count in Counter(items).items()
    )


def _all_delivered(state: GlobalState) -> bool:
    sent = _sent(state)
    delivered = _delivered(state)
    return bool(sent) and all(
        Counter(items) <= Counter(delivered.get(w, ())) for w, items in sent.items()
    )


no_creation = always("no creation", lambda state: not _created(state))
"""A delivered item was sent by its source."""

no_duplication = always("no duplication", _once)
"""No item is delivered more often than it was sent."""

fifo_order = always("fifo order", _ordered)
"""Items are delivered in the order of sending."""

delivery = eventually("delivery", _all_delivered)
"""Once faults have ceased, every item sent is delivered."""

link_use = sometimes("all is delivered", _all_delivered)
"""All items are delivered in some run, so that the other properties are not vacuous."""
