"""Draws the pictures of the README: `python scripts/figures.py [NAME…]`.

The pictures are committed, so that the README shows them anywhere. The screenshots come from
`dashboard_picture.py` and `playground_picture.py`.
"""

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

from docsite import DOCS, ROOT
from docsite.diagrams import FONT, sequence, standalone
from quorate.kernel import Header
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import build_world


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


PICTURES: dict[str, Callable[[], str]] = {
    "tickets": tickets,
    "counterexample": counterexample,
}

if __name__ == "__main__":
    for name in sys.argv[1:] or PICTURES:
        (DOCS / "assets" / f"{name}.svg").write_text(PICTURES[name]())
