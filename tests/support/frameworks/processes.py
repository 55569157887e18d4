"""Real programs in a project's folder, such as servers and workers."""

import os
import signal
import sys
import urllib.request
from pathlib import Path
from typing import Self

from quorate import Client
from support.servers.process import Process
from support.waiting import HANG_S, wait_until


class Program(Process):
    """A Python program in its own session, which uses the store of its folder."""

    def __init__(self, arguments: list[str], folder: Path, log: Path) -> None:
        environment = {
            **os.environ,
            "QUORATE": str(folder / ".quorate"),
            "PYTHONUNBUFFERED": "1",
            "CELERY_BROKER_URL": "filesystem://",
            "XDG_RUNTIME_DIR": str(folder),  # for gunicorn's control socket
        }
        command = [sys.executable, *arguments]
        super().__init__(command, log, cwd=folder, env=environment, start_new_session=True)

    def stop(self, how: signal.Signals = signal.SIGTERM) -> int:
        """Send a signal, and check that the program ends in order."""
        code = super().stop(how)
        assert code in (0, -how)  # uvicorn raises the signal again when it has stopped
        assert "Traceback" not in self.output
        return code


class Project:
    """A folder with programs, and a client of the store that they share.

    Leaving a `with` block kills the programs and prints their output.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.client = Client(folder / ".quorate", timeout=HANG_S)
        self._processes: list[Process] = []

    def __enter__(self) -> Self:
        self.client.jobs.list()  # starts the folder's server, outside the sessions that get killed
        return self

    def __exit__(self, *_: object) -> None:
        for process in self._processes:
            process.kill()
            print(process.output, file=sys.stderr)
        self.client.close()

    def start(self, command: str) -> Process:
        """Start `python` with these arguments."""
        log = self.folder / f"{len(self._processes)}.log"
        self._processes.append(Program(command.split(), self.folder, log))
        self._processes[-1].start()
        return self._processes[-1]

    def wait_for_workers(self, name: str, count: int) -> None:
        """Wait until this many processes offer to run a job."""
        wait_until(
            lambda: any((job.name, job.workers) == (name, count) for job in self.client.jobs.list())
        )

    def holder(self, name: str) -> int | None:
        """The id of the process that runs a job."""
        holders = (job.holder for job in self.client.jobs.list() if job.name == name)
        return next((holder.pid for holder in holders if holder), None)


def request(
    port: int, method: str, path: str, body: str = "", headers: dict[str, str] | None = None
) -> str:
    """Send JSON or a form to a local server. Raises HTTPError unless the answer is a success."""
    headers = dict(headers or {})
    if body.startswith("{"):
        headers["Content-Type"] = "application/json"
    url = f"http://127.0.0.1:{port}{path}"
    message = urllib.request.Request(url, body.encode() or None, headers, method=method)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(message, timeout=HANG_S) as response:
        return response.read().decode()
