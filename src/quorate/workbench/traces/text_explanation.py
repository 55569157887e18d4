"""Writes the explanation of a violation, and the details of a step, as text for a terminal."""

import textwrap
from collections.abc import Iterable, Iterator

from quorate.workbench.traces.diagram_model import SpaceTime
from quorate.workbench.traces.explanation import Fact
from quorate.workbench.traces.handler_source import Listing, handler_source
from quorate.workbench.traces.notation import Slots
from quorate.workbench.traces.text_diagram import DEPARTURE_MARK, FACT_MARK

RAN_MARK = ">"
METHODS_SHOWN = 2


def explanation_text(diagram: SpaceTime, width: int, with_source: bool = True) -> str:
    """Return the explanation of a diagram in lines of `width` columns, or "" if it has none.

    For a mutant, the text ends with the lines that the mutant changes. Otherwise, if `with_source`
    is true, it ends with the handler of the last step that violates the property.
    """
    why = diagram.explanation
    if why is None:
        return ""

    lines = _wrap(f"What went wrong: {why.name}", width, "  ")
    lines += _wrap(f"  Required: {why.statement}", width, "    ")
    if why.byzantine:
        lines += _wrap(f"  Byzantine: {', '.join(why.byzantine)}", width, "    ")
    lines += _facts(why.facts, FACT_MARK, width)
    if why.context:
        lines += ["  The property also sees:" if why.facts else "  The property sees:"]
        lines += _facts(why.context, " ", width)
    if why.logs:
        lines += ["", *_logs(why.logs, width)]

    if why.mutation is not None:
        lines += ["", *_wrap(f"Mutant {why.mutation.name}: {why.mutation.summary}", width, "  ")]
        lines += _facts(why.mutation.departures, DEPARTURE_MARK, width)
        if why.mutation.diff:
            lines.append("")
        for line in why.mutation.diff:
            lines += _code(f"  {line[0]}", line[1:], width)
    elif with_source and why.fact_steps:
        index = max(why.fact_steps)
        step = diagram.steps[index]
        listings = handler_source(step.before, step.event)
        # Code in other files, such as the harness of a lab, is left to `replay --step`.
        own = [listing for listing in listings if listing.file == listings[0].file]
        lines += _source(own[:METHODS_SHOWN], index, width)
    return "\n".join(lines)


def step_text(diagram: SpaceTime, index: int, width: int) -> str:
    """Return what a step did, the logs of its node after it, and the source of its handler."""
    step = diagram.steps[index]
    lines = _wrap(f"Step {index + 1}: {step.title}", width, "    ")
    for text in (*step.changes, *step.done, *step.lost):
        lines += _wrap(f"  {text}", width, "    ")
    if logs := diagram.logs_after(step):
        lines += ["", *_logs(logs, width)]
    return "\n".join((*lines, *_source(handler_source(step.before, step.event), index, width)))


def _wrap(text: str, width: int, indent: str) -> list[str]:
    return textwrap.wrap(text, width, subsequent_indent=indent, break_on_hyphens=False)


def _facts(facts: Iterable[Fact], mark: str, width: int) -> Iterator[str]:
    for fact in facts:
        where = "" if fact.step is None else f"step {fact.step + 1}: "
        yield from _wrap(f"  {mark} {where}{fact.text}", width, " " * 6)


def _logs(rows: Iterable[Slots], width: int) -> Iterator[str]:
    """Draw each log as `r1 prepared  [1: a][2: b]`. A line break never splits a slot that fits."""
    labelled = [(f"  {row.role} {row.field}", row) for row in rows]
    column = max(len(label) for label, _ in labelled) + 2
    for label, row in labelled:
        line = label.ljust(column) + ("… " if row.omitted else "")
        for number, text in row.cells:
            cell = f"[{number}: {text or ' '}]"
            if len(line) + len(cell) > width and len(line) > column:
                yield line
                line = " " * column
            line += cell
            if len(line) > width:
                line = line[: width - 2] + "…]"
        yield line


def _source(listings: Iterable[Listing], index: int, width: int) -> Iterator[str]:
    for place, listing in enumerate(listings):
        yield ""
        what = f"Step {index + 1} ran the lines marked {RAN_MARK} of" if place == 0 else "and of"
        yield from _wrap(f"{what} {listing.name} in {listing.file}:", width, "  ")
        for offset, line in enumerate(listing.lines):
            mark = RAN_MARK if offset in listing.ran else " "
            yield from _code(f"{listing.first_line + offset:5} {mark} ", line, width)


def _code(margin: str, line: str, width: int) -> list[str]:
    """Wrap a line of code, and indent its continuation below the start of the line."""
    indent = min(len(margin) + len(line) - len(line.lstrip()) + 4, width // 2)
    return _wrap(margin + line, width, " " * indent)
