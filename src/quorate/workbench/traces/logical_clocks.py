"""Logical clocks of a trace: Lamport clocks and vector clocks.

The Lamport time of a step is greater than the times of all its causes. Vector clocks also show
which steps can have influenced which others.

Sources: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7) 1978;
Mattern, Virtual Time and Global States of Distributed Systems, 1989; Fidge 1988.
"""

from quorate.workbench.traces.diagram_model import SpaceTime

Clock = tuple[int, ...]
"""The vector clock of a step: for each node, how many of its steps can have influenced the step."""


def vector_clocks(diagram: SpaceTime) -> list[Clock]:
    """Return the vector clock of each step.

    A message carries the clock of the step that sent it.
    """
    latest_by_node: list[Clock] = [(0,) * diagram.inside] * diagram.inside
    clocks: list[Clock] = []
    for step in diagram.steps:
        clock = list(latest_by_node[step.node])
        if (sent := diagram.cause(step)) is not None:
            clock = list(map(max, clock, clocks[sent], strict=False))
        clock[step.node] += 1
        latest_by_node[step.node] = tuple(clock)
        clocks.append(latest_by_node[step.node])
    return clocks


def lamport_clocks(diagram: SpaceTime) -> list[int]:
    """Return the Lamport time of each step. A message carries the time of the step that sent it."""
    latest_by_node = [0] * diagram.inside
    clocks = list[int]()
    for step in diagram.steps:
        sent = diagram.cause(step)
        message_time = 0 if sent is None else clocks[sent]
        latest_by_node[step.node] = max(latest_by_node[step.node], message_time) + 1
        clocks.append(latest_by_node[step.node])
    return clocks


def precedes(diagram: SpaceTime, clocks: list[Clock], first: int, second: int) -> bool:
    """Return whether step `first` happened before step `second`, in Lamport's sense."""
    node = diagram.steps[first].node
    return first != second and clocks[first][node] <= clocks[second][node]
