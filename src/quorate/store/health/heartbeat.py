"""The files through which `quorate health` sees the worker processes of its own container.

A probe cannot ask the store: the store may be the problem, and it would respond even if this
container's worker had died. So a process that runs jobs rewrites a small file every second, from
the event loop that runs them. A stale file means that the process is hung or dead.
"""

import contextlib
import itertools
import os
import time
from datetime import UTC, datetime
from pathlib import Path

import msgspec

from quorate._platform.files import create_directories, open_descriptor
from quorate._platform.process_info import start_time
from quorate._util.decoding import decode_json
from quorate._util.frozen_time import encode_frozen
from quorate._util.variables import check_variable
from quorate.errors import BadMessage
from quorate.store.health.problems import Health, HealthProblem, HealthReason

DIRECTORY_VARIABLE = "QUORATE_HEALTH_DIR"
PATTERN = "worker-*.json"

_numbers = itertools.count(1)  # one process may have several clients


class Heartbeat(msgspec.Struct, frozen=True):
    """The contents of one file.

    Attributes:
        pid: The id of the process.
        started: The start time of the process, which tells it from a later one with the same id.
        written_at: When the file was written, by `time.monotonic`. That clock stops while the
            machine is asleep, so a probe just after waking does not take the worker for hung.
        health: The client's problems at that time.
        has_stopped: Whether an error has stopped the jobs, although the process may live on.
    """

    pid: int
    started: str
    written_at: float
    health: Health
    has_stopped: bool = False

    @property
    def has_died(self) -> bool:
        """Whether the process no longer exists."""
        return start_time(self.pid) != self.started


class WorkerReport(msgspec.Struct, frozen=True):
    """What a probe concludes from one file.

    Attributes:
        pid: The id of the process.
        live: False if the process is hung or dead, or has stopped its jobs, so it needs a restart.
        ready: Whether the process is live and has no problems other than warnings.
        problems: The errors and warnings.
    """

    pid: int
    live: bool
    ready: bool
    problems: tuple[HealthProblem, ...]


def check_heartbeat_directory() -> None:
    """Raise UsageError if the variable has more than the path of a directory."""
    check_variable(DIRECTORY_VARIABLE, os.environ.get(DIRECTORY_VARIABLE, ""))


class HeartbeatFile:
    """The file of one client in this process."""

    def __init__(self, directory: Path) -> None:
        self._pid = os.getpid()
        self._started = start_time(self._pid) or ""
        self._path = directory.absolute() / f"worker-{self._pid}-{next(_numbers)}.json"
        self._is_first_write = True

    def write(self, health: Health, *, has_stopped: bool = False) -> None:
        """Replace the file atomically. Raises OSError."""
        create_directories(self._path.parent)
        heartbeat = Heartbeat(self._pid, self._started, time.monotonic(), health, has_stopped)
        temporary = self._path.with_suffix(".tmp")
        with open(temporary, "wb", opener=open_descriptor) as file:
            file.write(msgspec.json.encode(heartbeat, enc_hook=encode_frozen))
        temporary.replace(self._path)
        if self._is_first_write:
            self._is_first_write = False
            self._remove_predecessors()

    def remove(self) -> None:
        """Delete the file, because the jobs were stopped on purpose."""
        with contextlib.suppress(OSError):
            self._path.unlink()

    def _remove_predecessors(self) -> None:
        # When gunicorn replaces a worker that was killed, or Docker restarts the container, the old
        # file remains. If the new worker left it there, the probe would fail forever.
        for path, heartbeat in _read(self._path.parent).items():
            was_restarted = heartbeat.has_stopped and heartbeat.pid == self._pid
            if path != self._path and (heartbeat.has_died or was_restarted):
                path.unlink(missing_ok=True)


def read_reports(directory: Path, max_age_s: float) -> list[WorkerReport]:
    """Return a report for each file. A process counts as hung after `max_age_s` of silence."""
    return [_report(heartbeat, max_age_s) for heartbeat in _read(directory).values()]


def _report(heartbeat: Heartbeat, max_age_s: float) -> WorkerReport:
    pid, health = heartbeat.pid, heartbeat.health
    age_s = max(time.monotonic() - heartbeat.written_at, 0)
    if heartbeat.has_stopped:
        return WorkerReport(pid, live=False, ready=False, problems=health.problems)
    if heartbeat.has_died:
        reason = HealthReason.PROCESS_DIED
        cause = f"died about {age_s:.0f} s ago, without shutting its jobs down"
        remedy = "restart it, and look for the cause in its log"
    elif age_s > max_age_s:
        reason = HealthReason.STALLED
        cause = f"has written no heartbeat for {age_s:.0f} s"
        remedy = "restart it; if this recurs, look for code that blocks its event loop"
    else:
        return WorkerReport(pid, live=True, ready=health.ok, problems=health.problems)
    since = datetime.fromtimestamp(time.time() - age_s, UTC)
    problem = HealthProblem("the process", reason, cause, remedy, since)
    return WorkerReport(pid, live=False, ready=False, problems=(problem,))


def _read(directory: Path) -> dict[Path, Heartbeat]:
    heartbeats = {}
    for path in sorted(directory.glob(PATTERN)):
        # A file may be removed concurrently, or be empty after a power failure.
        with contextlib.suppress(FileNotFoundError, BadMessage):
            heartbeats[path] = decode_json(path.read_bytes(), Heartbeat)
    return heartbeats
