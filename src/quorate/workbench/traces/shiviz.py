"""Writes ShiViz logs: one line for each step, with its vector clock.

Source: Beschastnikh et al., Visualizing Distributed System Executions, TOSEM 29(2) 2020; the rules
are those of ShiViz's parser (github.com/DistributedClocks/shiviz, js/model/parser.js). ShiViz
draws arrows from clocks alone: each node's own entries count 1, 2, 3, …, and every node named in a
clock must log its own steps. So a message's text is part of the steps that send and receive it.
"""

import msgspec

from quorate.kernel.events import core
from quorate.workbench.traces.diagram_model import SpaceTime
from quorate.workbench.traces.logical_clocks import vector_clocks

REGEX = r"(?<host>\S+) (?<clock>\{[^}]*\}) t=(?<time>\S+) kind=(?<kind>\S+) (?<event>.*)"
"""The first line of the file, which tells ShiViz how to parse the others."""


def shiviz(diagram: SpaceTime) -> str:
    """Return the diagram as a ShiViz log.

    The second line of the log is empty, which means that the file holds one execution.
    """
    hosts = ["_".join(name.split()) for name in diagram.nodes]
    lines = [REGEX, ""]
    for step, clock in zip(diagram.steps, vector_clocks(diagram), strict=True):
        entries = {hosts[node]: count for node, count in enumerate(clock) if count}
        kind = type(core(step.event)).__name__.lower()
        time = f"{step.at_us / 1000:.3f}" if diagram.timed else str(step.at_us)
        text = " ".join(step.line.split())
        shown = msgspec.json.encode(entries).decode()
        lines.append(f"{hosts[step.node]} {shown} t={time} kind={kind} {text}")
    return "\n".join(lines) + "\n"
