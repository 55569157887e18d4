"""Rejects what an environment file has left in a variable that holds one path or address.

`docker run --env-file` passes quotes and comments on, and a shell passes on the carriage returns of
a file from Windows. Each would become part of a path, and put data beside its volume. A value is
never repaired, because a replica may already have its data at that path.
"""

import os
import re

from quorate.errors import UsageError

QUOTES = "\"'\u2018\u2019\u201c\u201d"
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")
_PASSWORD = re.compile(r"(?<=://)[^/]*@|password=[^&]*[^&\s]")


def check_variable(name: str, text: str, directory: str = "") -> None:
    """Raise UsageError if a value has quotes, a control character, outer spaces or a comment.

    The error does not quote the value, which may contain a password. A relative path starts at
    `directory`, if that is given.
    """
    if stray := _stray_text(_PASSWORD.sub("", text), directory):
        raise UsageError(f"{name} must be only a path or an address, but it has {stray}")


def _stray_text(text: str, directory: str) -> str:
    if control := _CONTROL.search(text):
        advice = ", and save the file with Unix line endings" if control[0] == "\r" else ""
        return f"the control character {control[0]!r}; remove it{advice}"
    for name in re.finditer(r" #[^/\\]*", text):  # to the end of that name in a path
        if not os.path.exists(os.path.join(directory, os.path.expanduser(text[: name.end()]))):
            return "a comment after ' #'; remove it, or create the directory if that is its name"
    if text.startswith((*QUOTES,)) or text.endswith('"'):
        return "quotes around it; remove them"
    return "a space at its start or end; remove it" if text != text.strip() else ""
