"""The type of the fixture `quorate`, and the commands that its output offers."""

import re
import shlex
from collections.abc import Callable

Quorate = Callable[..., tuple[int, str, str]]
"""Runs a command line, and returns its exit code, its stdout and its stderr."""


def offered_command(out: str, label: str) -> list[str]:
    """Return the arguments of the command after a label, as a shell would read them."""
    found = re.search(rf"{label}:\s+quorate (.*)", out.replace("\\\n", ""))
    assert found is not None, out
    return shlex.split(found[1])
