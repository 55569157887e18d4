"""Real programs in a project's folder, such as servers and workers."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Self, TypeVar

from quorate import Client

T = TypeVar("T")
PATIENCE_S = 60.0


class Process:
    """A Python program in its own session, whose output goes to a file."""

    def __init__(self, arguments: list[str], folder: Path, log: Path) -> None:
        environment = {
            **os.environ,
            "QUORATE": str(folder / ".quorate"),
            "PYTHONUNBUFFERED": "1",
            "CELERY_BROKER_URL": "filesystem://",
            "XDG_RUNTIME_DIR": str(folder),  # for gunicorn's control socket
        }
        self._log = log
        with log.open("wb") as output:
            self._popen = subprocess.Popen(
                [sys.executable, *arguments],
                cwd=folder,
                env=environment,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )
        self.pid = self._popen.pid

    @property
    def output(self) -> str:
        return self._log.read_text()

    def stop(self, how: signal.Signals = signal.SIGTERM) -> None:
        """Send a signal, and check that the program ends in order."""
        self._popen.send_signal(how)
        code = self._popen.wait(PATIENCE_S)
        assert code in (0, -how)  # uvicorn raises the signal again when it has stopped
        assert "Traceback" not in self.output

    def kill(self) -> None:
        """End the program and its children."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.pid, signal.SIGKILL)
        self._popen.wait()


class Project:
    """A folder with programs, and a client of the store that they share.

    Leaving a `with` block kills the programs and prints their output.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.client = Client(folder / ".quorate", timeout=PATIENCE_S)
        self._processes: list[Process] = []

    def __enter__(self) -> Self:
        self.client.jobs()  # starts the folder's server, outside the sessions that get killed
        return self

    def __exit__(self, *_: object) -> None:
        for process in self._processes:
            process.kill()
            print(process.output, file=sys.stderr)
        self.client.close()

    def start(self, command: str) -> Process:
        """Start `python` with these arguments."""
        log = self.folder / f"{len(self._processes)}.log"
        self._processes.append(Process(command.split(), self.folder, log))
        return self._processes[-1]

    def wait_for_workers(self, name: str, count: int) -> None:
        """Wait until this many processes offer to run a job."""
        until(lambda: any((job.name, job.workers) == (name, count) for job in self.client.jobs()))

    def holder(self, name: str) -> int | None:
        """The id of the process that runs a job."""
        holders = (job.holder for job in self.client.jobs() if job.name == name)
        return next((holder.pid for holder in holders if holder), None)


def until(condition: Callable[[], T | None]) -> T:
    """Wait until a function returns something true, however slow the machine is."""
    deadline = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        assert time.monotonic() < deadline, f"still false after {PATIENCE_S} s"
        time.sleep(0.05)
    return result


def request(port: int, method: str, path: str, body: str = "") -> str:
    """Send JSON or a form to a local server. Raises HTTPError unless the answer is a success."""
    headers = {"Content-Type": "application/json"} if body.startswith("{") else {}
    url = f"http://127.0.0.1:{port}{path}"
    message = urllib.request.Request(url, body.encode() or None, headers, method=method)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(message, timeout=PATIENCE_S) as response:
        return response.read().decode()
