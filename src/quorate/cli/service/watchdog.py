"""Stops a command unless the process that started it keeps extending its time.

`quorate lock` runs this file as a separate program, because its own process may be paused or
killed, and could not stop the command then. The program does not import Quorate, so that it starts
at once. The command is in its process group, so that it never runs without a guard.
"""

from __future__ import annotations

import contextlib
import os
import select
import signal
import struct
import sys
import time
from collections.abc import Iterator

ORDER = struct.Struct("=id")
"""The process to stop, or 0 for the group of this process, and the time on the monotonic clock at
which to stop it, unless another order comes before. Infinity: never, because the command ended."""
NEVER = float("inf")
LOOK_S = 0.02


def main(until: float, grace_s: float) -> None:
    """Follow the orders on stdin. When the time is up, or stdin ends, stop the command: send
    SIGTERM, and SIGKILL `grace_s` seconds later."""
    process = 0
    while (left_s := until - time.monotonic()) > 0:
        if select.select([0], [], [], min(left_s, 3600))[0]:
            order = os.read(0, ORDER.size)
            if len(order) < ORDER.size:
                break
            process, until = ORDER.unpack(order)
            if until == NEVER:
                return
    begun = _family(process) if process else [0]
    _send(begun, signal.SIGTERM)  # this process blocks the signal
    _send(begun, signal.SIGCONT)  # a stopped process could not end
    end = time.monotonic() + grace_s
    while _send(begun, 0) and time.monotonic() < end:
        time.sleep(LOOK_S)
    _send(begun, signal.SIGKILL)


def _send(processes: list[int], number: int) -> bool:
    """Send a signal to the processes that still exist. Processes of other users, such as sudo, are
    skipped. Returns whether any was found."""
    found = False
    for each in processes:
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.kill(each, number)
            found = True
    return found


def _family(process: int) -> list[int]:
    """A process and all its descendants."""
    children: dict[int, list[int]] = {}
    for child, parent in _parents():
        children.setdefault(parent, []).append(child)
    found = [process]
    for each in found:  # the list grows meanwhile
        found += children.get(each, [])
    return found


def _parents() -> Iterator[tuple[int, int]]:
    """Each process id with that of its parent."""
    if not os.path.exists("/proc/self/stat"):  # as on macOS
        for line in os.popen("ps -A -o pid=,ppid="):
            child, parent = line.split()
            yield int(child), int(parent)
        return
    for name in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError), open(f"/proc/{name}/stat", "rb") as file:
            yield int(name), int(file.read().rpartition(b")")[2].split()[1])


if __name__ == "__main__":
    main(*map(float, sys.argv[1:]))
