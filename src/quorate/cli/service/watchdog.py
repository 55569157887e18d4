"""Terminates a command unless the process that started it keeps extending the deadline.

`quorate lock` runs this file as a separate program, because its own process may be suspended or
killed, and could then not terminate the command. The program does not import Quorate, so that it
starts quickly. A command without a terminal joins the watchdog's process group, so that it is
covered from the moment it starts.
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

MESSAGE = struct.Struct("=id")
"""The process to stop, and the time on the monotonic clock at which to stop it."""
OWN_GROUP = 0
"""In place of a process: the whole process group of the watchdog."""
NEVER = float("inf")
"""In place of a time: the command has ended, so the watchdog exits."""
POLL_INTERVAL_S = 0.02


def main(deadline: float, grace_s: float) -> None:
    """Read new deadlines from stdin, and stop the command when one passes or stdin is closed."""
    pid = OWN_GROUP
    while (left_s := deadline - time.monotonic()) > 0:
        if select.select([0], [], [], min(left_s, 3600))[0]:
            message = os.read(0, MESSAGE.size)
            if len(message) < MESSAGE.size:
                break
            pid, deadline = MESSAGE.unpack(message)
            if deadline == NEVER:
                return
    _stop([OWN_GROUP] if pid == OWN_GROUP else _process_tree(pid), grace_s)


def _stop(processes: list[int], grace_s: float) -> None:
    """Send SIGTERM, and SIGKILL to those that are left after `grace_s` seconds."""
    _send(processes, signal.SIGTERM)  # this process blocks the signal
    _send(processes, signal.SIGCONT)  # a stopped process could not exit
    deadline = time.monotonic() + grace_s
    while _send(processes, 0) and time.monotonic() < deadline:
        time.sleep(POLL_INTERVAL_S)
    _send(processes, signal.SIGKILL)


def _send(processes: list[int], number: int) -> bool:
    """Send a signal to the processes, and return whether any of them received it.

    Processes that have exited or belong to another user, such as sudo, are skipped.
    """
    found = False
    for each in processes:
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.kill(each, number)
            found = True
    return found


def _process_tree(process: int) -> list[int]:
    """Return a process and all its descendants."""
    children: dict[int, list[int]] = {}
    for child, parent in _parents():
        children.setdefault(parent, []).append(child)
    found = [process]
    for each in found:  # the list grows during the iteration
        found += children.get(each, [])
    return found


def _parents() -> Iterator[tuple[int, int]]:
    """Yield (pid, parent pid) for every process."""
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
