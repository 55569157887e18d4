"""Measures the cost of a run on its space-time diagram, with the usual definitions."""

from collections import Counter
from collections.abc import Iterator

from quorate.kernel import By, Message, NodeId, Persist
from quorate.kernel.cost import Cost
from quorate.kernel.node_state import forces
from quorate.kernel.process import unwrapped
from quorate.workbench.traces.diagram_model import SpaceTime, Step
from quorate.workbench.traces.logical_clocks import precedes, vector_clocks


def measure(diagram: SpaceTime, counted: tuple[type[Message], ...] = ()) -> Cost:
    """Return the cost of a run. If `counted` is given, only those types of messages count.

    For each step, this computes the longest chain of messages and the longest chain of forced
    writes that lead to the step. Their lengths are Gray and Lamport's message delays and
    stable-write delays.
    """
    messages = _counted(diagram, counted)
    writes = _writes(diagram, counted)

    latest_by_node = [(0, 0)] * diagram.inside
    chains: list[tuple[int, int]] = []
    longest = 0
    for index, step in enumerate(diagram.steps):
        hops, forced = latest_by_node[step.node]
        if (sent := diagram.cause(step)) is not None:
            hops = max(hops, chains[sent][0] + (step.received in messages))
            forced = max(forced, chains[sent][1])
            longest = max(longest, hops)
        chain = latest_by_node[step.node] = hops, forced + (index in writes)
        chains.append(chain)

    # Everything that a role sends to one node in one step counts as one message.
    envelopes = {_envelope(diagram, number) for number in messages}
    return Cost(
        messages=len(envelopes),
        delays=longest,
        forced_writes=sum(writes.values()),
        write_delays=max((forced for _, forced in chains), default=0),
        counted=counted,
    )


def _counted(diagram: SpaceTime, counted: tuple[type[Message], ...]) -> set[int]:
    """Return the indices of the messages that count. Local messages and duplicates never do."""
    return {
        number
        for number, message in enumerate(diagram.messages)
        if not (message.local or message.again)
        and (not counted or isinstance(message.msg, counted))
    }


def loads(diagram: SpaceTime, counted: tuple[type[Message], ...] = ()) -> Counter[int]:
    """Return how many messages each node sent and received, by the index of the node.

    If `counted` is given, only those types of messages count.
    """
    load: Counter[int] = Counter()
    for sent, _, target in {_envelope(diagram, number) for number in _counted(diagram, counted)}:
        if sent is not None:
            load.update((diagram.steps[sent].node, target))
    return load


def _envelope(diagram: SpaceTime, number: int) -> tuple[int | None, NodeId, int]:
    """Return a key that is equal for all messages that a role sends to one node in one step."""
    message = diagram.messages[number]
    return message.sent, message.src, number if message.sent is None else message.target


def _writes(diagram: SpaceTime, counted: tuple[type[Message], ...]) -> dict[int, int]:
    """Find the steps whose forced writes add to the cost of a run.

    The result maps the index of each such step to the number of roles that wrote. A write is
    included if its node sends a message in the same step or later. If `counted` is not empty, that
    message must have one of those types, and writes that happened before the first such message, as
    in an election, are left out.
    """
    sends = [
        any(
            not counted or isinstance(diagram.messages[number].msg, counted) for number in step.sent
        )
        for step in diagram.steps
    ]
    if True not in sends:
        return {}

    clocks = vector_clocks(diagram)
    first = sends.index(True)
    waited_for = [False] * diagram.inside
    writes: dict[int, int] = {}
    for index in range(len(sends) - 1, -1, -1):
        step = diagram.steps[index]
        waited_for[step.node] |= sends[index]
        held_up = waited_for[step.node] and forces(step.effects)
        if held_up and not (counted and precedes(diagram, clocks, index, first)):
            writes[index] = len(set(_writers(step)))
    return writes


def _writers(step: Step) -> Iterator[NodeId]:
    for effect in step.effects:
        inner = unwrapped(effect)
        if isinstance(inner, Persist) and inner.forced:
            yield effect.role if isinstance(effect, By) else step.role
