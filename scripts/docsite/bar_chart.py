"""Draws a grid of small bar charts as SVG, for light and dark pages."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from docsite.diagrams import ACCENTS, standalone, svg_picture, svg_text

Panel = Mapping[str, float]
"""The rounded value of each bar, by its label."""

# All sizes are in pixels.
MARGIN = 12
LABELS_WIDTH = 180
PANEL_WIDTH = 190
BAR_WIDTH_MAX = 120
LINE_HEIGHT = 18


def bar_chart(title: str, rows: Mapping[str, Mapping[str, Panel]], highlighted: str) -> str:
    """Draw rows of named panels. The panels of a row share their labels, but not their scale."""
    lefts = [LABELS_WIDTH + index * PANEL_WIDTH for index in range(max(map(len, rows.values())))]
    y = MARGIN + LINE_HEIGHT
    shapes = [svg_text(MARGIN, y, title, anchor="start")]
    for heading, panels in rows.items():
        y += 2 * LINE_HEIGHT
        shapes.append(svg_text(MARGIN, y, heading, anchor="start", bold=True))

        y += LINE_HEIGHT
        for left, (column, panel) in zip(lefts, panels.items(), strict=True):
            shapes.append(svg_text(left, y, column, anchor="start"))
            shapes += _bars(left, y, panel, highlighted)
        for label in next(iter(panels.values())):
            y += LINE_HEIGHT
            shapes.append(svg_text(LABELS_WIDTH - MARGIN, y, label, anchor="end"))
    return standalone(svg_picture(lefts[-1] + PANEL_WIDTH, y + LINE_HEIGHT, title, shapes))


def _bars(left: int, top: int, panel: Panel, highlighted: str) -> Iterator[str]:
    for line, (label, value) in enumerate(panel.items(), 1):
        y = top + line * LINE_HEIGHT
        width = BAR_WIDTH_MAX * value / max(panel.values())
        colour = ACCENTS[0] if label == highlighted else "#9ca3af"
        yield f'<rect x="{left}" y="{y - 10}" width="{width:.1f}" height="12" fill="{colour}"/>'
        yield svg_text(left + width + 5, y, f"{value:,}", anchor="start", bold=label == highlighted)
