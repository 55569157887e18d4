"""Draws a grid of small bar charts as SVG, for light and dark pages."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from statistics import median
from typing import NamedTuple

from docsite.diagrams import ACCENTS, standalone, svg_picture, svg_text

# All sizes are in pixels.
MARGIN = 12
CHARACTER_WIDTH = 7.3
BAR_WIDTH_MAX = 110
LINE_HEIGHT = 18


class Bar(NamedTuple):
    """The values of all rounds, and the number of decimals with which they are printed."""

    values: Sequence[float]
    decimals: int = 0

    def __str__(self) -> str:
        """Write the median, followed by the range if there are several rounds."""
        middle, low, high = (f"{of(self.values):,.{self.decimals}f}" for of in (median, min, max))
        return f"{middle} ({low}–{high})" if len(self.values) > 1 else middle


Panel = Mapping[str, Bar]
"""The bars of one chart, by their labels."""


def bar_chart(
    title: str, rows: Mapping[str, Mapping[str, Panel]], highlighted: str, notes: Sequence[str] = ()
) -> str:
    """Draw rows of named panels, and notes. A row's panels share their labels, but no scale."""
    bars = [bar for panels in rows.values() for panel in panels.values() for bar in panel.items()]
    labels_width = 2 * MARGIN + CHARACTER_WIDTH * max(len(label) for label, _ in bars)
    panel_width = BAR_WIDTH_MAX + MARGIN + CHARACTER_WIDTH * max(len(str(bar)) for _, bar in bars)
    lefts = [labels_width + index * panel_width for index in range(max(map(len, rows.values())))]
    y = MARGIN + LINE_HEIGHT
    shapes = [svg_text(MARGIN, y, title, anchor="start")]
    for heading, panels in rows.items():
        y += 2 * LINE_HEIGHT
        shapes.append(svg_text(MARGIN, y, heading, anchor="start", bold=True))

        y += LINE_HEIGHT
        for left, (column, panel) in zip(lefts, panels.items(), strict=False):
            shapes.append(svg_text(left, y, column, anchor="start"))
            shapes += _bars(left, y, panel, highlighted)
        for label in next(iter(panels.values())):
            y += LINE_HEIGHT
            shapes.append(svg_text(labels_width - MARGIN, y, label, anchor="end"))
    for note in ("", *notes) if notes else ():
        y += LINE_HEIGHT
        shapes.append(svg_text(MARGIN, y, note, anchor="start"))
    return standalone(svg_picture(lefts[-1] + panel_width, y + LINE_HEIGHT, title, shapes))


def _bars(left: float, top: int, panel: Panel, highlighted: str) -> Iterator[str]:
    """Draw a bar for each median, and a line across each range."""
    scale = BAR_WIDTH_MAX / max(max(bar.values) for bar in panel.values())
    for line, (label, bar) in enumerate(panel.items(), 1):
        y = top + line * LINE_HEIGHT
        width, low, high = (scale * of(bar.values) for of in (median, min, max))
        colour = ACCENTS[0] if label == highlighted else "#9ca3af"
        yield f'<rect x="{left:.1f}" y="{y - 10}" width="{width:.1f}" height="12" fill="{colour}"/>'
        if len(bar.values) > 1:
            path = f"M{left + low:.1f} {y - 7}v6m0 -3H{left + high:.1f}m0 -3v6"
            yield f'<path d="{path}" fill="none" stroke="currentColor"/>'
        yield svg_text(left + high + 5, y, str(bar), anchor="start", bold=label == highlighted)
