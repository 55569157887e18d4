"""The programs of the guide to frameworks under real servers, and the hand-over between two."""

import shutil
import time
from pathlib import Path
from typing import NamedTuple

from support.frameworks import probe
from support.frameworks.processes import Project
from support.meta.source import BLOCK, ROOT
from support.servers.process import Process
from support.waiting import wait_until

GUIDE = ROOT / "docs/guides/frameworks.md"


class Server(NamedTuple):
    """A way to run one of the guide's programs."""

    program: str
    command: str
    workers: int
    """The number of its processes that run jobs."""


def gunicorn(options: str) -> Server:
    return Server("web.py", f"-m gunicorn web:app -b 127.0.0.1:0 --workers 2 {options}", 2)


SERVERS = {
    "gunicorn sync": gunicorn("-k sync"),
    "gunicorn sync --preload": gunicorn("-k sync --preload"),
    "gunicorn gthread": gunicorn("-k gthread --threads 4"),
    "gunicorn gthread --preload": gunicorn("-k gthread --threads 4 --preload"),
    "gunicorn gevent": gunicorn("-k gevent"),
    "gunicorn gevent --preload": gunicorn("-k gevent --preload"),
    "uvicorn": Server("api.py", "-m uvicorn api:app --port 0", 1),
    "celery": Server("tasks.py", "-m celery -A tasks worker --concurrency 1 --loglevel info", 1),
}


def write_programs(folder: Path) -> None:
    """Write the guide's files, and the folders of Celery's file system broker."""
    for _, name, text in BLOCK.findall(GUIDE.read_text()):
        (folder / name.strip()).write_text(text)
    (folder / "data_in").mkdir()
    (folder / "data_out").symlink_to("data_in")


class HandOver(NamedTuple):
    """Seconds until the new server runs the singleton."""

    after_signal_s: float
    after_end_s: float
    """Counted from the singleton's end in the old server."""


class Deployment:
    """A server that runs a program of the guide, and the jobs of `probe`."""

    def __init__(self, project: Project, server: Server) -> None:
        self._project = project
        self._server = server
        write_programs(project.folder)
        shutil.copy(probe.__file__, project.folder)
        with (project.folder / server.program).open("a") as program:
            program.write("import probe\nprobe.add_jobs(client)\n")
        self._active = project.start(server.command)
        self._loop_start(self._active)

    def add_server(self) -> Process:
        """Start a second server, and wait until all workers are ready."""
        process = self._project.start(self._server.command)
        for job in ("loop", "blocker"):
            self._project.wait_for_workers(job, 2 * self._server.workers)
        return process

    def hand_over(self, successor: Process) -> HandOver:
        """Stop the active server with SIGTERM, and wait until the other runs the singleton."""
        signalled = time.monotonic()
        self._active.stop()
        start = self._loop_start(successor)
        *earlier, last = probe.events(self._project.folder, "loop")
        assert last == start
        names = [event.name for event in earlier]
        assert names == ["loop started", "loop ended"] * (len(names) // 2), "two ran at once"
        self._active = successor
        return HandOver(start.at - signalled, start.at - earlier[-1].at)

    def _loop_start(self, server: Process) -> probe.Event:
        def find() -> probe.Event | None:
            starts = probe.events(self._project.folder, "loop started")
            return next((event for event in starts if event.server == server.pid), None)

        return wait_until(find)
