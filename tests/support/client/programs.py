"""Programs that tests of the client run in processes of their own."""

import os
import queue
import subprocess
import sys
import textwrap
import threading
from typing import Self

from support.waiting import HANG_S


class Program:
    """A running Python program, which finds the service in $QUORATE. It is killed at the end."""

    def __init__(self, endpoints: object, *parts: str) -> None:
        source = "\n".join(map(textwrap.dedent, parts))
        ignored = "-Wignore:This process:DeprecationWarning"  # threads and forks are mixed
        self.process = subprocess.Popen(
            [sys.executable, "-u", ignored, "-c", source],
            env={**os.environ, "QUORATE": str(endpoints)},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self._lines = queue.SimpleQueue[str | None]()
        threading.Thread(target=self._collect, daemon=True).start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.process.wait()
        assert self.process.stdin is not None
        self.process.stdin.close()

    def read_line(self) -> str | None:
        """The next line of its output or errors; None at their end."""
        return self._lines.get(timeout=HANG_S)

    def send_line(self) -> None:
        """Let a call of `input` return."""
        print(file=self.process.stdin, flush=True)

    def finish(self, status: int = 0) -> list[str]:
        """Wait until it exits with this status. Returns the lines that have not been read."""
        lines = list(iter(self.read_line, None))
        assert self.process.wait(HANG_S) == status, "\n".join(lines)
        return lines

    def _collect(self) -> None:
        assert self.process.stdout is not None
        with self.process.stdout as output:
            for line in output:
                if not line.startswith("quorate: created a new, empty store"):
                    self._lines.put(line.rstrip("\n"))
        self._lines.put(None)
