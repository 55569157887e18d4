"""Terminates a command unless the process that started it keeps extending the deadline.

`quorate lock` runs this file as a separate program, because its own process may be suspended or
killed, and could then not terminate the command. The program does not import Quorate, so that it
starts quickly. A command without a terminal joins the watchdog's process group, so that it is
covered from the moment it starts.
"""

import contextlib
import os
import queue
import signal
import struct
import sys
import threading
import time
from collections.abc import Iterator

TYPE_CHECKING = False
if TYPE_CHECKING:
    from subprocess import Popen

MESSAGE = struct.Struct("=id")
"""The process to stop, and the time on the monotonic clock at which to stop it."""
OWN_GROUP = 0
"""In place of a process: the whole process group of the watchdog."""
NEVER = float("inf")
"""In place of a time: the command has ended, so the watchdog exits."""
POLL_INTERVAL_S = 0.02


def start(deadline: float, grace_s: float) -> Popen[bytes]:
    """Start the watchdog in a process group of its own. Write each `MESSAGE` to its stdin."""
    from subprocess import DEVNULL, PIPE, Popen

    if sys.platform == "win32":
        from subprocess import CREATE_NEW_PROCESS_GROUP, CREATE_NO_WINDOW

        # With site-packages, for psutil.
        flags, group, creation = "-P", None, CREATE_NEW_PROCESS_GROUP | CREATE_NO_WINDOW
    else:
        flags, group, creation = "-IS", 0, 0
    command = [sys.executable, flags, __file__, str(deadline), str(grace_s)]
    return Popen(
        command, bufsize=0, stdin=PIPE, stdout=DEVNULL, stderr=DEVNULL, process_group=group,
        creationflags=creation,
    )  # fmt: skip


def shares_terminal() -> bool:
    """Return whether a command must stay in this process group, and cannot join the watchdog's.

    That is so if it may read from a terminal, even if stdin is something else: it may prompt for a
    password there. On Windows, no process can join another's group.
    """
    if sys.platform == "win32" or sys.stdin.isatty():
        return True
    try:
        tty = os.open("/dev/tty", os.O_RDWR)
    except OSError:
        return False
    try:
        return os.tcgetpgrp(tty) == os.getpgrp()
    finally:
        os.close(tty)


def resolve(command: list[str]) -> list[str]:
    """Find a program as the shell does. Windows itself would miss `npm`, which is `npm.cmd`."""
    if sys.platform == "win32":
        import shutil

        return [shutil.which(command[0]) or command[0], *command[1:]]
    return command


def main(deadline: float, grace_s: float) -> None:
    """Read new deadlines from stdin, and stop the command when one passes or stdin is closed."""
    if sys.platform == "win32":
        import psutil  # noqa: F401 (now, so that the import cannot delay the termination)
    messages = queue.SimpleQueue[bytes]()
    threading.Thread(target=_read, args=(messages,), daemon=True).start()
    pid = OWN_GROUP
    while (left_s := deadline - time.monotonic()) > 0:
        with contextlib.suppress(queue.Empty):
            message = messages.get(timeout=min(left_s, 3600))
            if len(message) < MESSAGE.size:
                break
            pid, deadline = MESSAGE.unpack(message)
            if deadline == NEVER:
                return
    _stop(pid, grace_s)


def _read(messages: queue.SimpleQueue[bytes]) -> None:
    """Forward stdin to a queue, because Windows cannot wait for a pipe with a timeout."""
    with open(0, "rb", buffering=0) as stdin:
        while message := stdin.read(MESSAGE.size):
            messages.put(message)
    messages.put(b"")


def _stop(pid: int, grace_s: float) -> None:
    """Send SIGTERM to the command and its descendants, and SIGKILL after `grace_s` seconds.

    Windows has only the equivalent of SIGKILL.
    """
    if sys.platform == "win32":
        import psutil

        if pid != OWN_GROUP:
            with contextlib.suppress(psutil.NoSuchProcess):
                command = psutil.Process(pid)
                for process in [command, *command.children(recursive=True)]:
                    with contextlib.suppress(psutil.Error):
                        process.kill()
        return
    processes = [OWN_GROUP] if pid == OWN_GROUP else _process_tree(pid)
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
    for pid in processes:
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.kill(pid, number)
            found = True
    return found


def _process_tree(process: int) -> list[int]:
    """Return a process and all its descendants."""
    children: dict[int, list[int]] = {}
    for child, parent in _parents():
        children.setdefault(parent, []).append(child)
    found = [process]
    for parent in found:  # the list grows during the iteration
        found += children.get(parent, [])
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
