"""The limits on the size and the nesting of input, which are checked before it is parsed.

An operator who passes a database dump by mistake should get an error at once. Without a limit, the
process would load the whole file, or overflow its stack in a parser that recurses.
"""

import errno
import io
import os
import re
import stat
from itertools import accumulate
from pathlib import Path
from typing import IO

from quorate._util.sizes import format_size

SETTINGS_BYTES_MAX = 4 << 20
"""For connection files, configurations, certificates, keys and scenarios."""
RECORDING_BYTES_MAX = 512 << 20
"""For histories, traces and logs."""
EXPORT_BYTES_MAX = 2 << 30
"""For the export of an object, whose indented JSON is several times as large as the object."""

HISTORY_DEPTH_MAX = 100
JSON_DEPTH_MAX = 200
"""For traces, logs and scenarios."""
EXPORT_DEPTH_MAX = 400
"""A value has up to 100 levels, and a level such as a tagged union takes several in JSON."""
TOML_DEPTH_MAX = 12
"""For brackets, and for the parts of a key. Each inline table may have such a key."""

CHUNK_BYTES = 1 << 20

# Every client imports this module and few use these patterns, so `re` compiles them on demand.
_STRING = r'"(?:[^"\\]++|\\.)*+"?'
_NEXT_BRACKET = rf'(?s)(?:[^"\[\]{{}}]++|{_STRING})*+(?:([\[{{])|[\]}}]|\Z)'
_TOML_TEXT = "(?s)" + "|".join(
    (
        r'"""(?:[^"\\]++|\\.|"(?!""))*+"{0,5}',
        r"'{3}(?:[^']++|'(?!'{2}))*+'{0,5}",
        _STRING,
        r"'[^']*+'?",
        r"#[^\n]*+",
    )
)
_LONG_KEY = rf"\.(?:[\w \t-]*+\.){{{TOML_DEPTH_MAX - 1}}}"


def read_at_most(stream: IO[bytes] | io.BufferedIOBase, bytes_max: int) -> bytes:
    """Return the rest of a stream. Raises OSError, also if that has more than `bytes_max` bytes."""
    too_large = OSError(errno.EFBIG, f"it is larger than the limit of {format_size(bytes_max)}")
    if isinstance(stream, io.BufferedReader):
        status = os.fstat(stream.fileno())
        if stat.S_ISREG(status.st_mode) and status.st_size - stream.tell() > bytes_max:
            raise too_large
    content = io.BytesIO()  # a pipe, or a compressed file, does not tell its size
    while chunk := stream.read(CHUNK_BYTES):
        if content.tell() + len(chunk) > bytes_max:
            raise too_large
        content.write(chunk)
    return content.getvalue()


def read_input(path: Path, bytes_max: int) -> bytes:
    """Return the content of a file, as `read_at_most` does."""
    with path.open("rb") as file:
        return read_at_most(file, bytes_max)


def too_deep(depth_max: int) -> ValueError:
    """Return the error for input that has more levels than this."""
    return ValueError(f"it is nested deeper than the limit of {depth_max} levels")


def check_json_depth(text: str | bytes, depth_max: int, start: int = 0) -> None:
    """Raise ValueError if the first array or object after `start` has too many levels."""
    if isinstance(text, bytes):
        if text.count(b"[") + text.count(b"{") <= depth_max:
            return
        text = text.decode("latin-1")  # brackets and quotes are the same bytes as in UTF-8
    depth = 0
    for bracket in re.compile(_NEXT_BRACKET).finditer(text, start):
        depth += 1 if bracket[1] else -1
        if depth > depth_max:
            raise too_deep(depth_max)
        if depth <= 0:
            return


def check_toml_depth(text: str) -> None:
    """Raise ValueError if a TOML document has too many levels of brackets, or parts in a key."""
    bare = re.sub(_TOML_TEXT, "x", text)  # without strings and comments
    levels = accumulate(1 if bracket in "[{" else -1 for bracket in re.findall(r"[][{}]", bare))
    # The time and the memory that tomllib needs for a key grow with the square of its parts.
    if max(levels, default=0) > TOML_DEPTH_MAX or re.search(_LONG_KEY, bare):
        raise too_deep(TOML_DEPTH_MAX)
