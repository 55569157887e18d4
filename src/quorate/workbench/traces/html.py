"""Writes the space-time diagram as a self-contained HTML page.

The page (viewer.html) draws only the visible part, on a canvas, so 100,000 steps open and scroll as
fast as a hundred. The diagram is embedded as compressed JSON, which consists of columns of numbers
and a table that holds each distinct text once.
"""

import base64
import html as escaping
import importlib.resources
import zlib
from collections.abc import Iterator
from typing import Any

import msgspec

from quorate.kernel import Emit, Send, Start
from quorate.kernel.events import core
from quorate.kernel.process import unwrapped
from quorate.workbench.traces.diagram_model import SpaceTime, Step
from quorate.workbench.traces.handler_source import handler_source
from quorate.workbench.traces.step_descriptions import describe_effect

KINDS = ("start", "restart", "receive", "timeout", "choice", "crash")
"""The kinds of steps; the page has a symbol for each."""
DETAILED_STEPS = 1_000
"""The page has the source code and the logs for this many steps at the end of a run."""


def html(diagram: SpaceTime) -> str:
    """Return an HTML page that shows the diagram."""
    page = (
        importlib.resources.files(__package__).joinpath("viewer.html").read_text(encoding="utf-8")
    )
    packed = zlib.compress(msgspec.json.encode(_data(diagram)), 6)
    parts = {
        "TITLE": escaping.escape(f"{diagram.header.protocol}: {len(diagram.steps):,} steps"),
        "DATA": base64.b64encode(packed).decode(),
    }
    for name, text in parts.items():
        page = page.replace("{{" + name + "}}", text, 1)
    return page


class _Texts(dict[str, int]):
    """A table that assigns the next free index to each text when it is first looked up."""

    def __missing__(self, text: str) -> int:
        self[text] = len(self)
        return self[text]


def _data(diagram: SpaceTime) -> dict[str, Any]:
    texts = _Texts()
    header = {
        name: value
        for name, value in msgspec.structs.asdict(diagram.header).items()
        if value not in (None, {}, ()) and name != "format"
    }
    steps = diagram.steps
    messages = diagram.messages
    return {
        "header": {name: str(value) for name, value in _flat(header)},
        "violated": diagram.header.violated,
        "explanation": diagram.explanation,
        "details": _details(diagram, texts),
        "nodes": diagram.nodes,
        "inside": diagram.inside,
        "timed": diagram.timed,
        "notes": [[note.at_us, note.note] for note in diagram.notes],
        "kinds": KINDS,
        "at": _differences([step.at_us for step in steps]),
        "node": [step.node for step in steps],
        "kind": [_kind(step) for step in steps],
        "title": [texts[step.title] for step in steps],
        "received": [-1 if step.received is None else step.received for step in steps],
        "changes": [[texts[text] for text in (*step.changes, *step.lost)] for step in steps],
        "done": [[texts[text] for text in _other_effects(step)] for step in steps],
        "outputs": [[texts[text] for text in _outputs(step)] for step in steps],
        "sent": [-1 if m.sent is None else m.sent for m in messages],
        "arrived": [-1 if m.received is None else m.received for m in messages],
        "fates": {
            number: diagram.fate(m).value for number, m in enumerate(messages) if m.received is None
        },
        "source": [m.source for m in messages],
        "target": [m.target for m in messages],
        "again": [number for number, m in enumerate(messages) if m.again],
        "name": [texts[m.name] for m in messages],
        "text": [texts[diagram.show(m.msg)] for m in messages],
        "short": [texts[_short_label(diagram, step)] for step in steps],
        "texts": list(texts),
    }


def _details(diagram: SpaceTime, texts: _Texts) -> dict[int, Any]:
    """Return the source code and the logs of the last steps, and of those in the explanation."""
    indices = set(range(len(diagram.steps))[-DETAILED_STEPS:])
    if diagram.explanation is not None:
        indices |= diagram.explanation.fact_steps | diagram.explanation.departure_steps

    details = {}
    for index in sorted(indices):
        step = diagram.steps[index]
        source = [
            [
                source.name,
                source.file,
                source.first_line,
                texts["\n".join(source.lines)],
                source.ran,
            ]
            for source in handler_source(step.before, step.event)
        ]
        details[index] = {"source": source, "logs": diagram.logs_after(step)}
    return details


def _short_label(diagram: SpaceTime, step: Step) -> str:
    """Return the label of a step in a narrow lane: its outputs or message, without field names."""
    if step.outputs:
        return ", ".join(diagram.compact(output) for _, output in step.outputs)
    return "" if step.received is None else diagram.compact(diagram.messages[step.received].msg)


def _flat(header: dict[str, Any]) -> Iterator[tuple[str, Any]]:
    for name, value in header.items():
        if name == "settings":
            yield from value.items()
        else:
            yield name, value


def _differences(values: list[int]) -> list[int]:
    return [now - before for before, now in zip([0, *values], values, strict=False)]


def _kind(step: Step) -> int:
    event = core(step.event)
    if isinstance(event, Start):
        return KINDS.index("restart" if event.recovered else "start")
    return KINDS.index(type(event).__name__.lower())


def _outputs(step: Step) -> Iterator[str]:
    for role, output in step.outputs:
        yield step.show(output) if role == step.role else f"{role}: {step.show(output)}"


def _other_effects(step: Step) -> Iterator[str]:
    """Yield what a step did besides sends and outputs."""
    for effect in step.effects:
        if not isinstance(unwrapped(effect), Send | Emit) and (
            line := describe_effect(effect, step.show)
        ):
            yield line
