"""Draws the pictures of the README: `python scripts/figures.py [NAME…]`.

The pictures are committed, so that the README shows them anywhere. The screenshots come from
`dashboard_picture.py` and `playground_picture.py`.
"""

from __future__ import annotations

import io
import os
import re
import select
import subprocess
import sys
import tempfile
from collections.abc import Callable
from html import escape
from pathlib import Path
from typing import Any, NamedTuple

import matplotlib.pyplot as plt
from matplotlib.axes import Axes

from docsite import DOCS, ROOT
from docsite.diagrams import FONT, sequence, standalone
from docsite.results import load_result
from quorate.kernel import Header
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import build_world

BLUE = "#4f6bed"
GREY = "#7d8590"
"""Readable on white and on black."""


class Line(NamedTuple):
    """A line that appeared in one of two terminals."""

    terminal: int
    text: str


def record_tickets() -> list[Line]:
    """Run the README's first program twice, and kill and restart the first process."""
    readme = (ROOT / "README.md").read_text()
    program = re.findall(r"^```python\n(.*?)^```$", readme, re.MULTILINE | re.DOTALL)[0]
    os.environ.pop("QUORATE", None)
    workers: list[subprocess.Popen[bytes]] = []
    lines: list[Line] = []

    def start() -> None:
        lines.append(Line(len(workers) % 2, "$ python tickets.py"))
        command = [sys.executable, "tickets.py"]
        workers.append(subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, bufsize=0))

    def read(count: int) -> None:
        terminals: dict[Any, int] = {
            worker.stdout: number % 2
            for number, worker in enumerate(workers)
            if not worker.returncode
        }
        for _ in range(count):
            pipe = select.select(terminals, [], [], 60)[0][0]
            lines.append(Line(terminals[pipe], pipe.readline().decode().strip()))

    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        Path(folder, "tickets.py").write_text(program)
        try:
            start()
            read(1)
            start()
            read(2)
            while lines[-1].terminal != 1:
                read(1)
            workers[0].kill()
            lines.append(Line(0, "# kill -9"))
            workers[0].wait()
            read(2)
            start()
            read(1)
            while lines[-1].terminal != 0:
                read(1)
        finally:
            for worker in workers:
                worker.kill()
                worker.communicate()
    numbers = [line.text for line in lines if line.text.startswith("sold")]
    assert len(set(numbers)) == len(numbers), lines
    return lines


def tickets() -> str:
    """Two terminals side by side, whose lines appear from top to bottom."""
    lines = record_tickets()
    width = 400
    left = (0, width + 16)
    colours = {"$": "#79c0ff", "#": "#ff7b72"}

    def text(terminal: int, top: float, words: str, colour: str) -> str:
        position = f'x="{left[terminal] + 18}" y="{top:.0f}"'
        return f'<text {position} fill="{colour}">{escape(words)}</text>'

    height = 58 + 21 * len(lines)
    shapes = []
    for x in left:
        shapes.append(f'<rect x="{x}" width="{width}" height="{height}" rx="9" fill="#1c2128"/>')
        for number, colour in enumerate(("#ff5f57", "#febc2e", "#28c840")):
            shapes.append(f'<circle cx="{x + 22 + 18 * number}" cy="20" r="5.5" fill="{colour}"/>')
    for row, (terminal, words) in enumerate(lines):
        shapes.append(text(terminal, 58 + 21 * row, words, colours.get(words[0], "#e6edf3")))
    size = f'width="{left[1] + width}" height="{height}" viewBox="0 0 {left[1] + width} {height}"'
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" {size} font-family="{FONT}" font-size="15">\n'
        + "\n".join(shapes)
        + "\n</svg>\n"
    )


def counterexample() -> str:
    """The shortest run in which Paxos decides two values if proposers ignore earlier votes."""
    world = build_world("paxos", mutant="ignores_votes")
    header = Header(protocol="paxos", mutant="ignores_votes", executor="check")
    trace = next(each.trace for each in check(world, header=header).verdicts if each.trace)
    return standalone(sequence(explained_diagram(trace), column=126, lost=False))


def benchmark() -> str:
    """Throughput beside etcd, and the time that a lock takes beside other lock services."""
    style = dict.fromkeys(("text.color", "axes.labelcolor", "xtick.color", "ytick.color"), GREY)
    with plt.rc_context({**style, "axes.edgecolor": GREY, "font.size": 9, "svg.hashsalt": "0"}):
        picture, (writes, reads, locks) = plt.subplots(1, 3, figsize=(9.6, 2.6), layout="tight")
        _plot_throughput(writes, "put", "Durable writes per second")
        _plot_throughput(reads, "get", "Linearizable reads per second")
        _plot_lock_latency(locks)
        for axes in picture.axes:
            axes.spines[["top", "right", "bottom"]].set_visible(False)
            axes.set_xticks([])
            axes.tick_params(length=0)
            axes.invert_yaxis()
            axes.margins(x=0.4)
        writes.legend(frameon=False, loc="upper right")
        svg = io.StringIO()
        picture.savefig(svg, format="svg", transparent=True, metadata={"Date": None})
    return svg.getvalue()


def _plot_throughput(axes: Axes, operation: str, title: str) -> None:
    """Each caller has its own connection, which is the case that favours Quorate least."""
    for label, colour, shift in (("Quorate", BLUE, -0.2), ("etcd", GREY, 0.2)):
        rates = {
            row["clients"]: row["per_second"]
            for row in load_result("service")["rows"]
            if (row["system"], row["operation"]) == (label.lower(), operation)
            and row["connections"] == row["clients"]
        }
        positions = [number + shift for number in range(len(rates))]
        bars = axes.barh(positions, list(rates.values()), 0.38, color=colour, label=label)
        axes.bar_label(bars, fmt="{:,.0f}", padding=3, fontsize=8)
    axes.set_yticks(range(len(rates)), [f"{n} callers" if n > 1 else "1 caller" for n in rates])
    axes.set_title(f"{title}\n(more is better)", fontsize=10)


def _plot_lock_latency(axes: Axes) -> None:
    names = {
        "filelock": "filelock",
        "redis_py": "Redis",
        "postgresql": "advisory lock",
        "lock_table": "lock table",
        "quorate_folder": "Quorate, folder",
        "quorate_postgres": "Quorate, PostgreSQL",
        "quorate": "Quorate, cluster",
    }
    rows = load_result("lock-costs")["rows"]
    medians = {row["system"]: row["free_ms"] for row in rows if row["system"] in names}
    colours = [BLUE if system.startswith("quorate") else GREY for system in names]
    bars = axes.barh(list(names.values()), [medians[each] for each in names], 0.65, color=colours)
    axes.bar_label(bars, fmt="{:.2f} ms", padding=3, fontsize=8)
    axes.set_title("Acquire and release a lock\n(less is better)", fontsize=10)


PICTURES: dict[str, Callable[[], str]] = {
    "tickets": tickets,
    "benchmark": benchmark,
    "counterexample": counterexample,
}

if __name__ == "__main__":
    for name in sys.argv[1:] or PICTURES:
        (DOCS / "assets" / f"{name}.svg").write_text(PICTURES[name]())
