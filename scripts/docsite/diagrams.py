"""Draws runs of protocols as SVG.

Text and lines use `currentColor`, and the accents are readable on white and on black, so one
picture serves light and dark pages.
"""

import math
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator
from html import escape
from itertools import cycle, groupby
from typing import NamedTuple

from quorate.kernel import Choice, Crash, Start, Timeout
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.workbench.traces.diagram_model import Fate, Sent, SpaceTime, Step
from quorate.workbench.traces.text_diagram import FACT_MARK, FATE_MARKS, step_marks

ACCENTS = ("#3b82f6", "#d97706", "#a855f7", "#0d9488", "#ec4899", "#8a8f1a", "#64748b")
GREEN = "#16a34a"
RED = "#ef4444"
AMBER = "#d97706"
GUTTER = 44
"""The width of the column with the numbers of steps, in pixels."""
FONT = "ui-monospace, SFMono-Regular, Menlo, Consolas, 'DejaVu Sans Mono', monospace"
LETTER = 7.3
"""The width of a letter of FONT at 12 px."""
HALO = "paint-order:stroke;stroke:var(--md-default-bg-color,#fff);stroke-width:4px"
"""Keeps text readable where it crosses a line."""
THEME = (
    "<style>svg{color:#1f2328;background:#fff;--md-default-bg-color:#fff}"
    "@media(prefers-color-scheme:dark)"
    "{svg{color:#e6edf3;background:#0d1117;--md-default-bg-color:#0d1117}}</style>"
)
"""The colours that an inline diagram would inherit from its page."""
DELAY_US = 1_000
"""The time that a message takes in a failure-free run."""


def standalone(svg: str) -> str:
    """Give a diagram its own light and dark colours, which it needs in a file of its own."""
    return svg.replace(">", f">{THEME}", 1) + "\n"


def inline(svg: str) -> str:
    """Embed a diagram, so that it takes the colours of the page and scrolls on narrow screens."""
    return f'<div class="diagram" data-search-exclude>{svg.replace(THEME, "").strip()}</div>'


def timeline(run: SpaceTime, instants_max: int = 9) -> str:
    """A failure-free run as papers draw it: a line for each node, and time from left to right."""
    flights = [
        (run.steps[message.sent].at_us, message)
        for message in run.messages
        if message.sent is not None and not message.local
    ]
    instants = sorted(
        {at_us + delay for at_us, _ in flights for delay in (0, DELAY_US)}
        | {step.at_us for step in run.steps if step.outputs}
    )
    shown = _most_varied(run, instants, instants_max)
    flights = [(at, message) for at, message in flights if at in shown and at + DELAY_US in shown]
    colours = _colours(message for _, message in flights)
    kinds: dict[int, dict[str, None]] = defaultdict(dict)
    for at_us, message in flights:
        kinds[at_us][message.name] = None
    emitting = [step for step in run.steps if step.outputs and step.at_us in shown]
    outputs: dict[int, dict[str, None]] = defaultdict(dict)
    for step in emitting:
        outputs[step.at_us] |= {type(output).__name__: None for _, output in step.outputs}

    longest = max(len(name) for names in (*kinds.values(), *outputs.values()) for name in names)
    column = max(longest * LETTER + 12, min(150, 560 / max(1, len(shown) - 1)))
    left = max(map(len, run.nodes)) * LETTER + 52
    top = 16 * max(map(len, kinds.values()), default=0) + 24
    x = {at_us: left + number * column for number, at_us in enumerate(shown)}
    y = [top + 48 * lane for lane in range(len(run.nodes))]
    right = max(x.values(), default=left) + 56

    shapes = []
    for name, lane_y in zip(run.nodes, y, strict=True):
        shapes.append(_line(left - 40, lane_y, right, lane_y, opacity=0.35))
        shapes.append(svg_text(2, lane_y + 4, name, anchor="start"))
    for at_us, column_x in x.items():
        shapes.append(_line(column_x, top - 14, column_x, y[-1] + 14, opacity=0.1))
        shapes.append(svg_text(column_x, y[-1] + 32, f"{at_us // 1000} ms"))
        for row, name in enumerate(kinds[at_us]):
            shapes.append(svg_text(column_x + column / 2, 14 + 16 * row, name, colours[name]))
        for row, name in enumerate(outputs[at_us]):
            shapes.append(svg_text(column_x, y[-1] + 50 + 16 * row, name, GREEN))
    for at_us, message in flights:
        ends = (x[at_us], y[message.source], x[at_us + DELAY_US], y[message.target])
        shapes.append(_arrow(*ends, colours[message.name], brief(message.msg)))
    for step in emitting:
        centre = f'cx="{x[step.at_us]:.0f}" cy="{y[step.node]}"'
        shapes.append(f'<circle {centre} r="4" fill="{GREEN}"/>')
    if shown[0] != instants[0]:
        shapes.append(svg_text(left - 40, y[-1] + 32, "…"))
    if shown[-1] != instants[-1]:
        shapes.append(svg_text(right - 8, y[-1] + 32, "…"))
    height = y[-1] + 42 + 16 * max(map(len, outputs.values()))
    return svg_picture(right + 4, height, "Messages between the nodes, over time", shapes)


def _most_varied(run: SpaceTime, instants: list[int], count: int) -> list[int]:
    """The consecutive instants with the most kinds of outputs, and then of messages."""

    def variety(window: list[int]) -> tuple[int, int]:
        steps = [step for step in run.steps if step.at_us in window]
        sent = [number for step in steps if step.at_us < window[-1] for number in step.sent]
        outputs = {type(output) for step in steps for _, output in step.outputs}
        return len(outputs), len({run.messages[number].name for number in sent})

    starts = range(max(1, len(instants) - count + 1))
    return max((instants[start : start + count] for start in starts), key=variety)


class _Mark(NamedTuple):
    """An event on one node."""

    lane: int
    text: str
    colour: str = "currentColor"


def sequence(run: SpaceTime, rows_max: int = 40, column: int = 150, *, lost: bool = True) -> str:
    """A run as a sequence diagram, with a row for each event. A long run loses its middle.

    `lost` says whether to draw the messages that never arrive. If the run has an explanation,
    its steps are numbered, and those that the explanation refers to are highlighted.
    """
    marks = step_marks(run)
    numbered: list[tuple[int | None, Sent | _Mark]] = [
        (index, row)
        for index, step in enumerate(run.steps)
        for row in (*_rows(run, step),) or ((_Mark(step.node, step.title),) * (index in marks))
        if lost or isinstance(row, _Mark) or row.received is not None
    ]
    middle_lane = len(run.nodes) // 2
    numbered += [(None, _Mark(middle_lane, text, RED)) for text in run.remarks(len(run.steps))]
    fates = {run.fate(row) for _, row in numbered if isinstance(row, Sent)}
    if legend := [f"{mark} {fate.value}" for fate, mark in FATE_MARKS.items() if fate in fates]:
        numbered.append((None, _Mark(middle_lane, ", ".join(legend))))
    gutter = GUTTER if run.explanation else 10
    x = [column // 2 + gutter + column * lane for lane in range(len(run.nodes))]
    width = column * len(x) + gutter + 10
    numbered = _without_middle(numbered, rows_max, marks, len(x) // 2)
    rows = [row for _, row in numbered]
    colours = _colours(row for row in rows if isinstance(row, Sent))
    height = 24 * len(rows) + 44

    shapes = []
    for name, lane_x in zip(run.nodes, x, strict=True):
        shapes.append(_line(lane_x, 24, lane_x, height, opacity=0.35))
        shapes.append(svg_text(lane_x, 15, name, bold=True))
    for number, (index, row) in enumerate(numbered):
        y = 52 + 24 * number
        if index in marks:
            colour = RED if marks[index] == FACT_MARK else AMBER
            band = f'y="{y - 18}" width="{width}" height="24"'
            shapes.insert(0, f'<rect {band} fill="{colour}" opacity="0.13"/>')
        if (
            run.explanation
            and index is not None
            and (not number or numbered[number - 1][0] != index)
        ):
            step = f"{index + 1}{marks.get(index, '')}"
            shapes.append(svg_text(4, y - 2, step, anchor="start", bold=index in marks))
        if isinstance(row, _Mark):
            text = _shorten(row.text, width)
            half = len(text) * LETTER / 2
            middle = min(max(x[row.lane], half), width - half)
            shapes.append(svg_text(middle, y, text, row.colour, bold=row.colour != "currentColor"))
            continue
        start, end = x[row.source], x[row.target]
        label, compact = run.labels(row)
        fits = len(label) * LETTER <= abs(end - start)
        shapes.append(
            svg_text(
                (start + end) / 2, y - 5, label if fits else _shorten(compact, abs(end - start))
            )
        )
        if row.received is None:
            end += 16 if end < start else -16
            shapes.append(_line(start, y, end, y, colours[row.name], dashed=True))
            fate = run.fate(row)
            colour = RED if fate is Fate.LOST else colours[row.name]
            shapes.append(svg_text(end, y + 4, FATE_MARKS[fate], colour))
        else:
            shapes.append(_arrow(start, y, end, y, colours[row.name], label))
    return svg_picture(width, height, "The events of a run, from top to bottom", shapes)


def _without_middle(
    rows: list[tuple[int | None, Sent | _Mark]], rows_max: int, marked: Container[int], lane: int
) -> list[tuple[int | None, Sent | _Mark]]:
    """Omit rows from the middle of a long run, except for those of marked steps."""
    if len(rows) <= rows_max:
        return rows
    kept = rows[:4]
    for is_marked, group in groupby(rows[4 : 4 - rows_max], key=lambda row: row[0] in marked):
        some = list(group)
        kept += some if is_marked else [(None, _Mark(lane, f"… {len(some):,} events omitted …"))]
    return kept + rows[4 - rows_max :]


def _rows(run: SpaceTime, step: Step) -> Iterator[Sent | _Mark]:
    """A message is drawn where it arrives or, if it never does, where it was sent."""
    if step.received is not None and not run.messages[step.received].local:
        yield run.messages[step.received]
    match core(step.event):
        case Crash():
            yield _Mark(step.node, "✖ crash", RED)
        case Start(recovered=True):
            yield _Mark(step.node, "▲ restart")
        case Timeout(timer=timer) if not step.is_byzantine:
            yield _Mark(step.node, f"timeout: {brief(timer)}")
        case Choice(key=key, value=value):
            yield _Mark(step.node, f"{key}={brief(value)}")
    for _, output in step.outputs:
        yield _Mark(step.node, f"● {step.show(output)}", GREEN)
    for message in (run.messages[number] for number in step.sent):
        if message.received is None and not message.local:
            yield message


def _colours(messages: Iterable[Sent]) -> dict[str, str]:
    return dict(zip(dict.fromkeys(message.name for message in messages), cycle(ACCENTS)))


def _shorten(text: str, width: float) -> str:
    letters = int(width / LETTER)
    return text if len(text) <= letters else text[: letters - 1] + "…"


def svg_picture(width: float, height: float, label: str, shapes: list[str]) -> str:
    """Join shapes into a picture, which `label` describes for screen readers."""
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" role="img" aria-label="{label}" '
        f'width="{width:.0f}" height="{height:.0f}" viewBox="0 0 {width:.0f} {height:.0f}" '
        f'font-family="{FONT}" font-size="12">{"".join(shapes)}</svg>'
    )


def svg_text(
    x: float,
    y: float,
    text: str,
    colour: str = "currentColor",
    *,
    anchor: str = "middle",
    bold: bool = False,
) -> str:
    """Draw one line of text, whose baseline is at `y`."""
    return (
        f'<text x="{x:.0f}" y="{y:.0f}" fill="{colour}" text-anchor="{anchor}" '
        f'font-weight="{700 if bold else 400}" style="{HALO}">{escape(text)}</text>'
    )


def _line(
    x1: float,
    y1: float,
    x2: float,
    y2: float,
    colour: str = "currentColor",
    *,
    opacity: float = 1,
    dashed: bool = False,
) -> str:
    return (
        f'<path d="M{x1:.0f} {y1:.0f}L{x2:.0f} {y2:.0f}" stroke="{colour}" stroke-width="1.3" '
        f'opacity="{opacity}" stroke-dasharray="{"3 3" if dashed else "none"}"/>'
    )


def _arrow(x1: float, y1: float, x2: float, y2: float, colour: str, tooltip: str) -> str:
    # The head is not a <marker>, whose id would have to be unique among the pictures of a page.
    angle = math.degrees(math.atan2(y2 - y1, x2 - x1))
    head = (
        f'<path d="M0 0l-9 -3.5v7z" fill="{colour}" '
        f'transform="translate({x2:.0f} {y2:.0f}) rotate({angle:.0f})"/>'
    )
    return f"<g><title>{escape(tooltip)}</title>{_line(x1, y1, x2, y2, colour)}{head}</g>"
