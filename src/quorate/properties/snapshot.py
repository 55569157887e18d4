"""The properties of a global snapshot, in a system whose nodes transfer money.

Source: Chandy and Lamport, Distributed Snapshots, TOCS 3(1) 1985; Mattern, Virtual Time and Global
States of Distributed Systems, 1989 (consistent cuts).
"""

from quorate.kernel import GlobalState, NodeId, Output, always, eventually, sometimes


class Opened(Output, frozen=True):
    """The initial balance of this node."""

    balance: int


class Moved(Output, frozen=True):
    """This node sends `amount` to the node `to`.

    A node must never send the same amount to the same receiver twice, because the amount identifies
    the transfer.
    """

    to: NodeId
    amount: int


class Arrived(Output, frozen=True):
    """This node has received money from `src`."""

    src: NodeId
    amount: int


class Recorded(Output, frozen=True):
    """This node records its state: its earlier steps are in the cut."""

    balance: int


class Channel(Output, frozen=True):
    """This node records the state of the channel from `src`: the amounts in transit, in order."""

    src: NodeId
    amounts: tuple[int, ...]


Outputs = dict[NodeId, list[Output]]


def _by_node(state: GlobalState) -> Outputs:
    """The outputs of each node, in order."""
    nodes: Outputs = {}
    for node, output in state.emitted:
        nodes.setdefault(node, []).append(output)
    return nodes


def _within(outputs: list[Output]) -> list[Output]:
    """The outputs in the cut: those before the node recorded its state, or all of them."""
    ends = (index for index, output in enumerate(outputs) if isinstance(output, Recorded))
    return outputs[: next(ends, len(outputs))]


def _is_consistent(state: GlobalState) -> bool:
    cut = {node: _within(outputs) for node, outputs in _by_node(state).items()}
    return all(
        Moved(node, output.amount) in cut[output.src]
        for node, outputs in cut.items()
        for output in outputs
        if isinstance(output, Arrived)
    )


def _channels_are_exact(state: GlobalState) -> bool:
    cut = {node: _within(outputs) for node, outputs in _by_node(state).items()}
    for node, output in state.outputs(Channel):
        sent = [f.amount for f in cut[output.src] if isinstance(f, Moved) and f.to == node]
        here = {f.amount for f in cut[node] if isinstance(f, Arrived) and f.src == output.src}
        if output.amounts != tuple(amount for amount in sent if amount not in here):
            return False
    return True


def _is_complete(state: GlobalState) -> bool:
    nodes = {node for node, _ in state.outputs(Opened)}
    channels = {(output.src, node) for node, output in state.outputs(Channel)}
    return {node for node, _ in state.outputs(Recorded)} == nodes and channels == {
        (src, node) for src in nodes for node in nodes if src != node
    }


def _is_conserved(state: GlobalState) -> bool:
    if not _is_complete(state):
        return True
    held = sum(output.balance for _, output in state.outputs(Recorded))
    moving = sum(sum(output.amounts) for _, output in state.outputs(Channel))
    return held + moving == sum(output.balance for _, output in state.outputs(Opened))


consistent_cut = always("consistent cut", _is_consistent)
"""A message received in the cut was sent in the cut."""

exact_channels = always("exact channels", _channels_are_exact)
"""The recorded state of a channel consists of exactly the messages that were sent in the cut but
not received in the cut."""

conservation = always("conservation of money", _is_conserved)
"""In a complete snapshot, the balances and the money in transit add up to the initial total."""

money_under_way = sometimes(
    "money is recorded in transit",
    lambda state: any(output.amounts for _, output in state.outputs(Channel)),
)
"""Money is recorded in transit in some run, so that the other properties are not vacuous."""

snapshot_ends = eventually("the snapshot ends", _is_complete)
"""Eventually, the states of all nodes and channels are recorded."""
