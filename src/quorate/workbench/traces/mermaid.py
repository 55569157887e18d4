"""Writes Mermaid sequence diagrams, which Markdown pages can show.

A message is drawn where it arrives. If no step receives it, it is drawn where it was sent: with a
cross if it was lost, and otherwise with an open arrow and its fate in words.
Source: mermaid.js.org/syntax/sequenceDiagram.
"""

from collections.abc import Iterator

from quorate.kernel import Crash, Start, Timeout
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.workbench.traces.diagram_model import Fate, Sent, SpaceTime, Step

_SPECIAL = {"#": "#35;", ";": "#59;", "%": "#37;", "<": "#lt;", ">": "#gt;"}


def mermaid(diagram: SpaceTime) -> str:
    """Return the diagram in Mermaid's syntax."""
    lines = ["sequenceDiagram"]
    lines += [f"  participant N{i} as {_text(name)}" for i, name in enumerate(diagram.nodes)]
    notes = list(diagram.notes) if diagram.timed else []
    ends = f"N0,N{len(diagram.nodes) - 1}" if len(diagram.nodes) > 1 else "N0"
    for number, step in enumerate(diagram.steps, start=1):
        while notes and notes[0].at_us <= step.at_us:
            lines.append(f"  note over {ends}: {_text(notes.pop(0).note)}")
        lines += _step(diagram, step)
        lines += (f"  note over {ends}: {_text(text)}" for text in diagram.remarks(number))
    return "\n".join(lines) + "\n"


def _step(diagram: SpaceTime, step: Step) -> Iterator[str]:
    received = None if step.received is None else diagram.messages[step.received]
    if received is not None and not received.local:
        yield _arrow(received, "-->>" if received.again else "->>")

    event = core(step.event)
    if isinstance(event, Crash):
        yield _note(step, step.title)
    elif isinstance(event, Start) and event.recovered:
        yield _note(step, "restart")
    elif isinstance(event, Timeout):
        yield _note(step, f"timeout {brief(event.timer)}")
    for role, output in step.outputs:
        yield _note(step, brief(output) if role == step.role else f"{role}: {brief(output)}")

    for number in step.sent:
        message = diagram.messages[number]
        if message.received is None and not message.local:
            fate = diagram.fate(message)
            yield (
                _arrow(message, "-x")
                if fate is Fate.LOST
                else f"{_arrow(message, '--)')} ({fate.value})"
            )


def _arrow(message: Sent, stroke: str) -> str:
    return f"  N{message.source}{stroke}N{message.target}: {_text(brief(message.msg))}"


def _note(step: Step, text: str) -> str:
    return f"  note over N{step.node}: {_text(text)}"


def _text(text: str) -> str:
    """Escape a text, so that nothing in it ends the line or begins a comment."""
    return "".join(_SPECIAL.get(letter, letter) for letter in " ".join(text.split()))
