"""Writes Chrome's trace event format, which Perfetto and chrome://tracing open.

Source: Google, Trace Event Format. A node is a process with one thread; a step is a complete event
(X); a message is a flow (s, f) whose ends lie within the two steps; outputs and crashes are
instants.
"""

from collections.abc import Iterator
from typing import Any

import msgspec

from quorate.kernel import Crash
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.workbench.traces.diagram_model import SpaceTime, Step
from quorate.workbench.traces.logical_clocks import lamport_clocks, vector_clocks

STEP_US = 1
"""Steps take no time, so each is drawn with a length of one unit of the clock."""


def chrome(diagram: SpaceTime) -> str:
    """Return a diagram as JSON in Chrome's trace event format, with each step's logical clocks.

    Steps that share a microsecond on a node are drawn one after the other.
    """
    header = {name: str(value) for name, value in msgspec.structs.asdict(diagram.header).items()}
    data = {"displayTimeUnit": "ms", "otherData": header, "traceEvents": [*_events(diagram)]}
    return msgspec.json.encode(data).decode() + "\n"


def _events(diagram: SpaceTime) -> Iterator[dict[str, Any]]:
    for node, name in enumerate(diagram.nodes[: diagram.inside]):
        for key, args in (
            ("process_name", {"name": name}),
            ("process_sort_index", {"sort_index": node}),
        ):
            yield {"ph": "M", "name": key, "pid": node + 1, "args": args}

    starts = _start_times(diagram)
    stamps = zip(lamport_clocks(diagram), vector_clocks(diagram), strict=True)
    for step, start, (time, vector) in zip(diagram.steps, starts, stamps, strict=True):
        clocks = {"lamport": time, "vector": dict(zip(diagram.nodes, vector, strict=False))}
        yield from _step_events(diagram, step, start, clocks)

    for number, message in enumerate(diagram.messages):
        if message.sent is None or message.received is None or message.local:
            continue
        ends: list[tuple[str, int, dict[str, str]]]
        ends = [("s", message.sent, {}), ("f", message.received, {"bp": "e"})]
        for phase, index, more in ends:
            yield {
                "ph": phase,
                "id": number + 1,
                "cat": "message",
                "name": message.name,
                "pid": diagram.steps[index].node + 1,
                "tid": 1,
                "ts": starts[index],
                **more,
            }

    for note in diagram.notes:
        place = {"pid": 1, "tid": 1, "ts": note.at_us}
        yield {"ph": "i", "s": "g", "name": note.note, "cat": "fault", **place}


def _start_times(diagram: SpaceTime) -> list[int]:
    """Return the start of each step, in µs.

    A step starts after the previous one on its node, and after the step that sent its message,
    because some viewers reject flows that go back in time.
    """
    scale = 1 if diagram.timed else 1000
    free_at = [0] * diagram.inside
    starts: list[int] = []
    for step in diagram.steps:
        start = max(step.at_us * scale, free_at[step.node])
        if (sent := diagram.cause(step)) is not None:
            start = max(start, starts[sent] + STEP_US)
        starts.append(start)
        free_at[step.node] = start + STEP_US
    return starts


def _step_events(
    diagram: SpaceTime, step: Step, start: int, clocks: dict[str, Any]
) -> Iterator[dict[str, Any]]:
    place = {"pid": step.node + 1, "tid": 1, "ts": start}
    args = {"changes": list(step.changes), "does": list(step.done), **clocks}
    yield {"ph": "X", "dur": STEP_US, "cat": "step", "name": step.title, "args": args, **place}
    if isinstance(core(step.event), Crash):
        yield {"ph": "i", "s": "p", "cat": "fault", "name": "crash", **place}
    for role, output in step.outputs:
        yield {"ph": "i", "s": "t", "cat": "output", "name": f"{role}: {brief(output)}", **place}
    for number in step.sent:
        message = diagram.messages[number]
        if message.received is None and message.target < diagram.inside and not message.local:
            fate = diagram.fate(message)
            name = f"{message.name} to {message.to}: {fate.value}"
            yield {"ph": "i", "s": "t", "cat": fate.name.lower(), "name": name, **place}
