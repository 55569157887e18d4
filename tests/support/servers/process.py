"""Programs that run beside a test, and the faults that a test can cause in real processes.

Replicas of Quorate are run by `LocalCluster` instead, or by `FaultyCluster` if links are to fail.
"""

import contextlib
import enum
import os
import signal
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Self

import psutil

from support.waiting import HANG_S, seconds_until, wait_until


class Process:
    """A program whose output goes to a file. It runs in a `with` block, or after `start`.

    Args:
        command: The program and its arguments.
        log: The file, to which each start appends.
        options: Further arguments of `subprocess.Popen`. Faults reach the process and its children
            or, with `start_new_session`, its whole group.
    """

    start_max_s = HANG_S
    _process: subprocess.Popen[bytes]

    def __init__(self, command: Sequence[str], log: Path, **options: Any) -> None:
        self.command = command
        self._log = log
        self._stdin = options.pop("stdin", subprocess.DEVNULL)
        self._options = options
        self._is_paused = False

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    @property
    def pid(self) -> int:
        """The id of its main process."""
        return self._process.pid

    @property
    def output(self) -> str:
        """All that it has printed."""
        return self._log.read_text(errors="replace")

    @property
    def is_running(self) -> bool:
        """Whether it is neither killed nor paused."""
        return self._process.poll() is None and not self._is_paused

    def is_ready(self) -> bool:
        """Whether it serves. A subclass that can tell overrides this."""
        return True

    def start(self) -> None:
        """Start the program, and wait until it is ready."""
        with self._log.open("a") as log:
            self._process = subprocess.Popen(
                self.command, stdin=self._stdin, stdout=log, stderr=log, **self._options
            )
        waited_s = seconds_until(lambda: not self.is_running or self.is_ready(), self.start_max_s)
        if waited_s is None or not self.is_running:
            self.kill()
            raise RuntimeError(f"{self.command[0]} did not start:\n{self.output[-10_000:]}")

    def stop(self, how: signal.Signals = signal.SIGTERM) -> int:
        """Ask the main process to end, and return its exit code."""
        self._process.send_signal(how)
        return self.wait()

    def wait(self) -> int:
        """Wait until the main process has ended, and return its exit code."""
        return self._process.wait(HANG_S)

    def kill(self) -> None:
        """Kill all its processes. Its data stays."""
        pids = self._signal(signal.SIGKILL)
        self._process.wait()
        self._is_paused = False
        wait_until(lambda: not any(map(is_alive, pids)))  # they would keep it from starting again

    def restart(self) -> None:
        """Kill it, and let it recover."""
        self.kill()
        self.start()

    def pause(self) -> None:
        """Stop all its processes. Its connections stay open."""
        self._signal(signal.SIGSTOP)
        self._is_paused = True

    def resume(self) -> None:
        """Let it continue after a pause."""
        self._signal(signal.SIGCONT)
        self._is_paused = False

    def _signal(self, number: signal.Signals) -> list[int]:
        """Send a signal to all its processes, and return the ids of those that are known."""
        main = self.pid
        if self._options.get("start_new_session"):
            with contextlib.suppress(ProcessLookupError):
                os.killpg(main, number)
            return []
        if self._process.poll() is not None:
            return []
        os.kill(main, signal.SIGSTOP)  # so that it forks no more
        pids = [*(child.pid for child in psutil.Process(main).children()), main]
        for pid in pids:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)
        return pids


class ProcessFault(enum.StrEnum):
    """A fault of a process that another program has started, such as a leader or a worker."""

    KILL = "kill"
    PAUSE = "pause"
    """It stays silent, with its connections open, while the others carry on."""
    BLINK = "blink"
    """It is paused briefly, and wakes up about when it is replaced."""

    @property
    def signal(self) -> signal.Signals:
        """The signal that begins the fault."""
        return signal.SIGKILL if self is ProcessFault.KILL else signal.SIGSTOP

    def strike(self, pid: int) -> None:
        """Begin the fault."""
        assert pid > 0
        os.kill(pid, self.signal)

    def end(self, pid: int) -> None:
        """Let a paused process continue. A folder's server may have been killed for its silence."""
        if self is not ProcessFault.KILL:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGCONT)


def is_alive(pid: int) -> bool:
    """Whether a process exists and has not ended."""
    try:
        return psutil.Process(pid).status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False
