"""Command lines that run in other processes."""

import subprocess
from collections.abc import Callable

Spawn = Callable[..., subprocess.Popen[str]]


def first_line(process: subprocess.Popen[str]) -> str:
    assert process.stdout is not None
    return process.stdout.readline().strip()
