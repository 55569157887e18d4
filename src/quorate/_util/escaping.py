"""Escapes untrusted text for terminals and logs.

Names, values and error messages come from other users, from servers and from files. Printed as they
are, their control characters could clear an administrator's screen, set the clipboard, or forge
lines of a log. So every character that is not printable is shown as in a Python literal.
"""

import json
import logging
import re
from typing import Any, TextIO

LAYOUT = "\n\t"
"""The control characters that text of several lines may keep."""

_NOT_PLAIN_ASCII = re.compile(r"[^ -~]")
_NOT_PLAIN_LINES = re.compile(r"[^ -~\n]")


def escaped(text: str, keep: str = "") -> str:
    """Return text with an escape for each unprintable character that is not in `keep`."""
    if text.isprintable():
        return text
    return (_NOT_PLAIN_LINES if "\n" in keep else _NOT_PLAIN_ASCII).sub(
        lambda match: (
            match[0] if match[0].isprintable() or match[0] in keep else ascii(match[0])[1:-1]
        ),
        text,
    )


def shortened(text: str, characters_max: int) -> str:
    """Return text of a limited length. The middle is left out, because advice comes at the end."""
    if len(text) <= characters_max:
        return text
    kept = (characters_max - 3) // 2
    return f"{text[:kept]}...{text[-kept:]}"


def escaped_bytes(raw: bytes, keep: str = "") -> str:
    """Like `escaped`, for bytes that need not be UTF-8."""
    return escaped(raw.decode(errors="backslashreplace"), keep)


def escaped_json(document: str) -> str:
    """Return equivalent JSON that is printable. JSON itself allows DEL and the C1 controls."""
    return _NOT_PLAIN_LINES.sub(
        lambda match: match[0] if match[0].isprintable() else json.dumps(match[0])[1:-1], document
    )


class EscapingStream:
    """A text stream that escapes everything written to it, except for line breaks and tabs."""

    def __init__(self, stream: TextIO) -> None:
        self.unescaped = unescaped(stream)

    def write(self, text: str) -> int:
        """Write text, and return its length."""
        self.unescaped.write(escaped(text, LAYOUT))
        return len(text)

    def __getattr__(self, name: str) -> Any:
        return getattr(self.unescaped, name)


def unescaped(stream: TextIO | EscapingStream) -> TextIO:
    """Return the stream behind an `EscapingStream`, for our own colours and progress bars."""
    return stream.unescaped if isinstance(stream, EscapingStream) else stream


class EscapingFormatter(logging.Formatter):
    """Formats log records so that no message can control a terminal or pass for another record."""

    def format(self, record: logging.LogRecord) -> str:
        """Return the escaped record. Its further lines, as of a traceback, are indented."""
        return escaped(super().format(record), LAYOUT).replace("\n", "\n  ")


def stderr_handler(line_format: str) -> logging.Handler:
    """Return a handler that writes escaped records to stderr."""
    handler = logging.StreamHandler()
    handler.setFormatter(EscapingFormatter(line_format))
    return handler
