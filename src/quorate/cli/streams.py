"""The standard streams of a command, which may be closed, full, or in any encoding."""

import codecs
import contextlib
import io
import os
import sys
import unicodedata
from collections.abc import Iterator
from typing import Any

from quorate._util.escaping import LAYOUT, EscapingStream, escaped_bytes

ASCII_FALLBACKS = dict(
    zip(
        "–—−…×·→←↔▶◀▲●○◇✗✖✓≥≤“”’─│┄┊↻◆═",
        '---.x.><-><^*ooxxv><""\'-|-|@#=',
        strict=True,
    )
)
"""The replacements for characters that an encoding lacks."""


def prepare() -> None:
    """Wrap the standard streams, so that an I/O error on them produces the right exit code."""
    _open_closed_streams()
    stdout = sys.stdout
    sys.stdout = _Stdout(
        stdout.buffer,
        stdout.encoding,
        line_buffering=bool(stdout.line_buffering),
        write_through=getattr(stdout, "write_through", False),
    )
    sys.stderr = _Stderr(sys.stderr.buffer, sys.stderr.encoding, line_buffering=True)
    use_ascii_fallbacks()


@contextlib.contextmanager
def escaping() -> Iterator[None]:
    """Escape control characters in all text written to stdout and stderr during a `with` block.

    This is done in one place, so that no command can forget to escape its output.
    """
    stdout: Any = EscapingStream(sys.stdout)
    stderr: Any = EscapingStream(sys.stderr)
    with contextlib.redirect_stdout(stdout), contextlib.redirect_stderr(stderr):
        yield


def write_bytes(data: bytes) -> None:
    """Write bytes to stdout, and flush it.

    A pipe or a file gets the bytes unchanged, and a terminal gets them escaped.
    """
    if sys.stdout.isatty():
        data = escaped_bytes(data, LAYOUT).encode()
    with _as_broken_pipe():
        sys.stdout.buffer.write(data)
        sys.stdout.flush()


def use_ascii_fallbacks() -> None:
    """Print ASCII characters in place of those that the terminal's encoding lacks."""
    codecs.register_error("ascii_fallback", _fall_back)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="ascii_fallback")


def _open_closed_streams() -> None:
    """Open the null device for each standard stream that the caller has closed.

    Otherwise the next file or socket would reuse the stream's descriptor, and receive its output.
    """
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            file = os.fdopen(os.open(os.devnull, os.O_RDWR), mode)
            setattr(sys, name, file)
            setattr(sys, f"__{name}__", file)  # this reference keeps the file open


@contextlib.contextmanager
def _as_broken_pipe() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise BrokenPipeError(*error.args) from error


class _Stdout(io.TextIOWrapper):
    """A wrapper for stdout that turns every OSError into BrokenPipeError.

    This distinguishes a failure to write the output from the command's own errors.
    """

    def write(self, text: str) -> int:
        with _as_broken_pipe():
            return super().write(text)

    def flush(self) -> None:
        with _as_broken_pipe():
            super().flush()


class _Stderr(io.TextIOWrapper):
    """A wrapper for stderr that ignores write errors, so that they do not change the exit code."""

    def write(self, text: str) -> int:
        with contextlib.suppress(OSError):
            super().write(text)
        return len(text)

    def flush(self) -> None:
        with contextlib.suppress(OSError):
            super().flush()


def _fall_back(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeEncodeError):
        raise error
    text = error.object[error.start : error.end]
    return "".join(
        ASCII_FALLBACKS.get(character) or _without_accents(character) for character in text
    ), error.end


def _without_accents(character: str) -> str:
    base = unicodedata.normalize("NFKD", character)[0]
    return base if base.isascii() else "?"
