"""`quorate health`: a probe for the worker processes of one container."""

from pathlib import Path
from typing import Annotated

import msgspec

from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.cli.units import time_option
from quorate.errors import UsageError
from quorate.store.health.heartbeat import DIRECTORY_VARIABLE, WorkerReport, read_reports

UNHEALTHY = 1
"""The only failure code that Docker's HEALTHCHECK allows."""


def health_command(
    directory: Annotated[
        Path | None,
        Option("--dir", envvar=DIRECTORY_VARIABLE, help="The directory of the heartbeat files."),
    ] = None,
    live: Annotated[
        bool, Option("--live", help="Fail only for problems that a restart may fix.")
    ] = False,
    heartbeat_timeout: Annotated[
        float, time_option("How long a worker may write no heartbeat before it counts as hung.")
    ] = 15.0,
    json: Json = False,
) -> int:
    """Check the health of the worker processes in this container.

    Use this command as a liveness or readiness probe. It exits with 0 if all workers are healthy,
    and with 1 otherwise.

    If QUORATE_HEALTH_DIR is set, each process that runs jobs writes a heartbeat file there every
    second. This command reads only those files, and does not connect to the store.

    The check fails if there is no worker, or if a worker is hung, has died or has stopped its jobs.
    Without --live, the check also fails if a worker reports an error, such as an unreachable store.
    """
    if directory is None:
        raise UsageError(
            f"{DIRECTORY_VARIABLE} is not set; set it to a private directory, such as "
            "/dev/shm/quorate, for both the worker and this command"
        )
    try:
        reports = read_reports(directory, heartbeat_timeout)
    except OSError as error:
        raise UsageError(f"cannot read the heartbeat files: {error}") from None

    is_healthy = bool(reports) and all(report.live if live else report.ready for report in reports)
    if json:
        terminal.print_json({"ok": is_healthy, "workers": msgspec.to_builtins(reports)})
    elif not reports:
        print(f"no worker has a heartbeat in {directory}; is {DIRECTORY_VARIABLE} set for it?")
    else:
        for report in reports:
            _print(report)
    return 0 if is_healthy else UNHEALTHY


def _print(report: WorkerReport) -> None:
    state = "ready" if report.ready else "live, but not ready" if report.live else "not live"
    print(f"worker {report.pid}: {state}")
    for problem in report.problems:
        level = "warning" if problem.is_warning else "error"
        print(f"  {level} since {problem.since:%Y-%m-%d %H:%M:%S} UTC: {problem}")
