"""Output of commands: tables, JSON, and progress on stderr.

Colour is used only on terminals, and not if NO_COLOR is set.
"""

from __future__ import annotations

import codecs
import io
import json
import os
import platform
import shutil
import sys
import textwrap
import time
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Annotated, Any, TextIO, TypeVar

import msgspec
import typer

PROGRESS_AFTER_S = 2.0
WIDTH_MIN, WIDTH_MAX = 20, 120
ENTRY_MIN = 24  # the fewest columns for a text next to its name; otherwise it goes below
COLUMN_MIN = 8
PLAIN = dict(
    zip(
        "–—−…×·→←↔▶◀▲●○◇✗✖✓≥≤“”’─│┄┊↻",
        '---.x.><-><^*ooxxv><""\'-|-|@',
        strict=True,
    )
)
"""The replacements for characters that an encoding lacks."""
T = TypeVar("T")
COLOURS = {"holds": "32", "violated": "1;31", "unknown": "33"}

CONSENT = "--allow-byzantine"
"""The option that is required to make a replica Byzantine."""


Json = Annotated[bool, typer.Option("--json", help="Print JSON.")]


def width() -> int:
    """The number of columns: the terminal's, or 80."""
    return max(WIDTH_MIN, min(shutil.get_terminal_size((80, 24)).columns, WIDTH_MAX))


def wrapped(text: str, indent: str = "") -> str:
    """A paragraph in lines that fit. Words, and so options and paths, are never broken."""
    return textwrap.fill(
        text,
        width(),
        subsequent_indent=indent,
        break_long_words=False,
        break_on_hyphens=False,
    )


def say(text: str) -> None:
    """Print a paragraph on stdout."""
    print(wrapped(text))


def entry(name: str, text: str, column: int) -> None:
    """Print a name, with its description next to it, or below it if there is no room."""
    label = f"  {name:<{column}}  "
    room = width() - len(label)
    if room < min(ENTRY_MIN, len(text)):
        print(label.rstrip())
        print(textwrap.indent(textwrap.fill(text, width() - 6), " " * 6))
        return
    lines = textwrap.wrap(text, room, break_on_hyphens=False) or [""]
    print(label + ("\n" + " " * len(label)).join(lines))


def table(headings: Sequence[str], rows: Iterable[Sequence[str]]) -> None:
    """Print a table on stdout. If it is too wide, cells are broken into lines; if that is not
    enough, each row becomes a list. Verdicts are coloured."""
    cells = [list(map(str, row)) for row in rows]
    widths = _widths(headings, list(zip(*cells, strict=True)) or [()] * len(headings))
    if not widths:
        for row in cells:
            for heading, cell in zip(headings, row, strict=True):
                if cell:
                    print(wrapped(f"{heading}: {cell}" if heading else f"  {cell}", "  "))
            print()
        return
    for number, row in enumerate((list(headings), *cells)):
        columns = [_fold(cell, size) for cell, size in zip(row, widths, strict=True)]
        height = max(map(len, columns))
        for line in zip(*(_filled(column, height, not number) for column in columns), strict=True):
            padded = [
                _coloured(part) + " " * (size - len(part))
                for part, size in zip(line, widths, strict=True)
            ]
            print("   ".join(padded).rstrip())
        if not number:
            print("─" * min(width(), sum(widths) + 3 * (len(widths) - 1)))


def _widths(headings: Sequence[str], columns: Sequence[Sequence[str]]) -> list[int]:
    """The width of each column, or nothing if there is no room for all. Headings are broken first,
    then text between words, with the first column last, and then words."""
    inner = [max(map(len, column), default=0) for column in columns]
    words = [
        max((len(word) for cell in (heading, *column) for word in cell.split()), default=0)
        for heading, column in zip(headings, columns, strict=True)
    ]
    widths = [max(len(head), size) for head, size in zip(headings, inner, strict=True)]
    whole = [max(pair) for pair in zip(inner, words, strict=True)]
    narrow = [min(size, COLUMN_MIN) for size in words]
    room = width() - 3 * (len(widths) - 1)
    for floors in (whole, [whole[0], *words[1:]], words, narrow):
        while sum(widths) > room:
            wide = [n for n, size in enumerate(widths) if size > floors[n]]
            if not wide:
                break
            widths[max(wide, key=lambda n: widths[n])] -= 1
    return widths if sum(widths) <= room else []


def _filled(lines: list[str], height: int, above: bool) -> list[str]:
    """Add blank lines up to `height`: above headings, and below cells."""
    blank = [""] * (height - len(lines))
    return blank + lines if above else lines + blank


def _fold(cell: str, size: int) -> list[str]:
    lines = [textwrap.wrap(line, size, break_on_hyphens=False) for line in cell.splitlines()]
    return [part for line in lines for part in line] or [""]


def _coloured(cell: str) -> str:
    if cell not in COLOURS or not sys.stdout.isatty() or os.environ.get("NO_COLOR"):
        return cell
    return f"\x1b[{COLOURS[cell]}m{cell}\x1b[0m"


def warn(text: str) -> None:
    """Print a paragraph on stderr."""
    print(wrapped(text), file=sys.stderr)


def print_json(data: Any) -> None:
    """Print data on stdout as JSON; in ASCII if stdout cannot encode a character, as with a path
    that is not valid text."""
    try:
        text = msgspec.json.format(msgspec.json.encode(data)).decode()
        text.encode(getattr(sys.stdout, "encoding", None) or "utf-8")
    except UnicodeEncodeError:
        text = json.dumps(msgspec.to_builtins(data, str_keys=True), indent=2)
    print(text)


def have_standard_files() -> None:
    """Replace stdin, stdout and stderr by the null device if the caller has closed them. Otherwise,
    the next file or connection would get their number, and their output."""
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            file = os.fdopen(os.open(os.devnull, os.O_RDWR), mode)
            setattr(sys, name, file)
            setattr(sys, f"__{name}__", file)  # this keeps it open


class Unheard(io.TextIOWrapper):
    """A stderr that may be closed or full: errors are ignored, so the exit code stays right."""

    def write(self, text: str) -> int:
        with suppress(OSError):
            super().write(text)
        return len(text)

    def flush(self) -> None:
        with suppress(OSError):
            super().flush()


@contextmanager
def to_stdout() -> Iterator[None]:
    """Raise BrokenPipeError if writing to stdout fails, for example because a disk is full."""
    try:
        yield
    except OSError as error:
        raise BrokenPipeError(*error.args) from error


class Output(io.TextIOWrapper):
    """A stdout that may be on a full disk."""

    def write(self, text: str) -> int:
        with to_stdout():
            return super().write(text)

    def flush(self) -> None:
        with to_stdout():
            super().flush()


def print_in_any_encoding() -> None:
    """Print plain characters in place of those that the terminal's encoding lacks."""
    codecs.register_error("plain", _plain)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="plain")


def _plain(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeEncodeError):
        raise error
    text = error.object[error.start : error.end]
    return "".join(PLAIN.get(each) or _letter(each) for each in text), error.end


def _letter(character: str) -> str:
    """The letter without its accents, or a question mark."""
    first = unicodedata.normalize("NFKD", character)[0]
    return first if first.isascii() else "?"


class Ticker:
    """Shows the progress of a long run, in one line on stderr, and only after a while."""

    def __init__(self, out: TextIO) -> None:
        self._out = out
        self._began = time.monotonic()
        self._shown = False

    def show(self, text: str) -> None:
        """Replace the text of the line."""
        if self._shown or time.monotonic() - self._began > PROGRESS_AFTER_S:
            self._shown = True
            self._out.write(f"\r\x1b[K{text[: width() - 1]}")
            self._out.flush()

    def close(self) -> None:
        """Erase the line."""
        if self._shown:
            self._out.write("\r\x1b[K")
            self._out.flush()


@contextmanager
def ticker() -> Iterator[Ticker | None]:
    """A Ticker, or None if stderr is not a terminal."""
    if not sys.stderr.isatty():
        yield None
        return
    shown = Ticker(sys.stderr)
    try:
        yield shown
    finally:
        shown.close()


def progress(found: Iterable[T], label: Callable[[T], str]) -> Iterator[T]:
    """Pass results on as they come, and show the label of the latest one on stderr."""
    with ticker() as tick:
        for each in found:
            if tick:
                tick.show(label(each))
            yield each


def machine() -> str:
    """A description of this machine, for figures that depend on it."""
    lines = Path("/proc/cpuinfo").read_text().splitlines() if platform.system() == "Linux" else []
    models = [line.partition(":")[2].strip() for line in lines if line.startswith("model name")]
    name = models[0] if models else platform.processor()
    return f"{len(models)} × {name}, Python {platform.python_version()}, {platform.system()}"
