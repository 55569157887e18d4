"""Logical clocks of a trace: Lamport clocks and vector clocks.

A Lamport time is later than the times of all causes. Vectors show which steps can have influenced
which others.

Sources: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7) 1978;
Mattern, Virtual Time and Global States of Distributed Systems, 1989; Fidge 1988.
"""

from __future__ import annotations

from quorate.workbench.traces.diagram_model import SpaceTime

Clock = tuple[int, ...]
"""For each node of the diagram, how many of its steps can have influenced this one."""


def vector_clocks(diagram: SpaceTime) -> list[Clock]:
    """A clock for each step; a message carries the clock of the step that sent it."""
    here: list[Clock] = [(0,) * diagram.inside] * diagram.inside
    clocks: list[Clock] = []
    for step in diagram.steps:
        clock = list(here[step.node])
        if (sent := diagram.cause(step)) is not None:
            clock = list(map(max, clock, clocks[sent]))
        clock[step.node] += 1
        here[step.node] = tuple(clock)
        clocks.append(here[step.node])
    return clocks


def lamport_clocks(diagram: SpaceTime) -> list[int]:
    """A Lamport time for each step; a message carries the time of the step that sent it."""
    here = [0] * diagram.inside
    clocks = list[int]()
    for step in diagram.steps:
        sent = diagram.cause(step)
        told = 0 if sent is None else clocks[sent]
        here[step.node] = max(here[step.node], told) + 1
        clocks.append(here[step.node])
    return clocks


def precedes(diagram: SpaceTime, clocks: list[Clock], first: int, second: int) -> bool:
    """Whether step `first` happened before step `second`, in Lamport's sense."""
    node = diagram.steps[first].node
    return first != second and clocks[first][node] <= clocks[second][node]
