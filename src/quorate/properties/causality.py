"""Happened-before, and the conditions on logical clocks. Lamport's event is called a step here.

Source: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7) 1978;
Mattern, Virtual Time and Global States of Distributed Systems, 1989; Fidge 1988.
"""

import msgspec

from quorate.kernel import Map, NodeId, Observer, Output, always, eventually, sometimes

Vector = tuple[int, ...]
"""A vector timestamp, which has one entry for each node, in the order of the nodes."""


class Step(msgspec.Struct, frozen=True, order=True, cache_hash=True):
    """Identifies a step by its node and its `number`. Each node counts its steps from 1."""

    node: NodeId
    number: int


class Happened(Output, frozen=True):
    """This node has taken a step.

    Attributes:
        number: The position of the step among this node's steps, counted from 1.
        time: The Lamport timestamp of the step.
        vector: The vector timestamp of the step.
        cause: The step that sent the message, if this step receives one; otherwise None.
    """

    number: int
    time: int
    vector: Vector
    cause: Step | None = None


class Known(msgspec.Struct, frozen=True, cache_hash=True):
    """The record of one step: the steps that happened before it, and its two timestamps."""

    past: frozenset[Step]
    time: int
    vector: Vector


class Past(Observer, frozen=True):
    """An observer that compares the timestamps of steps with the happened-before relation.

    It derives the relation from the order of the steps at each node and from the messages, and
    records any violation of the clock conditions.
    """

    nodes: tuple[NodeId, ...]
    steps: Map[Step, Known] = Map()
    disordered: bool = False
    inexact: bool = False
    arbitrary: bool = False

    def see(self, node: NodeId, output: Output) -> Past:
        if not isinstance(output, Happened) or Step(node, output.number) in self.steps:
            return self
        here = Step(node, output.number)
        before = Step(node, output.number - 1)
        direct = {step for step in (before, output.cause) if step is not None} & {*self.steps}
        past = frozenset(direct).union(*(self.steps[step].past for step in direct))
        disordered = self.disordered
        inexact = self.inexact
        arbitrary = self.arbitrary
        for step, known in self.steps.items():  # a step observed later did not happen before these
            caused = step in past
            told = less(known.vector, output.vector)
            disordered |= caused and known.time >= output.time
            inexact |= told != caused or less(output.vector, known.vector)
            arbitrary |= not caused and known.time != output.time
        steps = self.steps.put(here, Known(past, output.time, output.vector))
        return Past(self.me, self.nodes, steps, disordered, inexact, arbitrary)

    def common(self) -> bool:
        """Return whether some step happened before, or at, a step of every node."""
        known = {node: set[Step]() for node in self.nodes}
        for step, outputs in self.steps.items():
            known[step.node] |= outputs.past | {step}
        return bool(set.intersection(*known.values()))


def less(one: Vector, other: Vector) -> bool:
    """Return whether the vector `one` is less than `other`.

    That is the case if the vectors differ, and no entry of `one` is greater than the corresponding
    entry of `other`.
    """
    return one != other and all(map(int.__le__, one, other, strict=False))


clock_condition = always(
    "clock condition",
    lambda state: not any(past.disordered for past in state.roles(Past)),
    reads_actors=True,
)
"""If step a happened before step b, then a has a lower Lamport timestamp than b."""

exact_vectors = always(
    "exact vectors",
    lambda state: not any(past.inexact for past in state.roles(Past)),
    reads_actors=True,
)
"""Step a happened before step b if, and only if, a has a lower vector timestamp than b."""

heard_by_all = eventually(
    "all have heard of one step",
    lambda state: all(past.common() for past in state.roles(Past)),
    reads_actors=True,
)
"""Once faults have ceased, some step happened before a step of every other node."""

needless_order = sometimes(
    "concurrent steps are ordered",
    lambda state: any(past.arbitrary for past in state.roles(Past)),
    reads_actors=True,
)
"""The converse of the clock condition is false: concurrent steps have different Lamport timestamps
in some run."""
