"""What the panels of the dashboard read from the store, and what their buttons do.

A new panel needs an entry in `VIEWS`, a section with that id in static/index.html, and a subclass
of `Panel` (static/panel.js) in the list of static/main.js.
"""

from collections.abc import Awaitable, Callable, Mapping
from itertools import groupby
from typing import Any

from msgspec.structs import asdict

from quorate._util.escaping import escaped_json, shortened
from quorate._util.sizes import format_size
from quorate.admin.dashboard.key_pages import home_of, keys
from quorate.admin.doctor.objects import diagnose_objects, read_usages
from quorate.client.async_client import AsyncClient, core_of
from quorate.client.async_jobs import AsyncJobs
from quorate.errors import UsageError
from quorate.recipes.jobs.operations.control import JobControl
from quorate.recipes.jobs.operations.summary import summarize
from quorate.recipes.jobs.status import JobStatus, RunRecord
from quorate.recipes.jobs.storage.history import open_failures, retryable
from quorate.recipes.locks.queue_entries import QueueEntry
from quorate.recipes.objects.maintenance.control import state_preview
from quorate.recipes.objects.maintenance.examination import REPLAY_BUDGET, ExaminationAborted
from quorate.recipes.state_machines.inspection import MESSAGE_CHARACTERS_SHOWN, ObjectSummary
from quorate.recipes.state_machines.log import MachineLog
from quorate.sql.status import OutboxStatus, read_timed_statuses
from quorate.store.api.errors import IncompatibleVersion
from quorate.store.api.name_patterns import NamePattern
from quorate.store.api.values import qualified_name

RUNS_SHOWN = 20
STATE_BYTES_SHOWN = 20_000
OBJECT_BYTES_MAX = 8 << 20
"""The state of a larger object is not shown, because each refresh would download all of it."""

Query = Mapping[str, str]
View = Callable[[AsyncClient, Query], Awaitable[object]]
"""Returns what a panel shows, as anything that msgspec can encode."""


async def user(client: AsyncClient, query: Query) -> dict[str, Any]:
    """Return the client's user, and the prefix at which it begins to browse the keys."""
    me = await client.users.whoami()
    home = home_of(me, client.namespace)
    return {"name": me.user, "admin": me.admin, "home": home, "namespace": client.namespace}


async def jobs(client: AsyncClient, query: Query) -> list[dict[str, Any]]:
    """Return the jobs with their latest runs.

    `may_control` only greys out buttons: replicas decide.
    """
    me = await client.users.whoami()
    histories = await JobControl(core_of(client), None).histories(RUNS_SHOWN)

    def may_control(job: str) -> bool:
        name = qualified_name(client.namespace, job)
        return me.admin or any(NamePattern.parse(pattern).matches(name) for pattern in me.lock)

    return [
        {
            "status": status,
            "summary": summarize(status),
            "runs": runs,
            "may_control": may_control(status.name),
            **_retries(status, runs),
        }
        for status, runs in histories
    ]


async def locks(client: AsyncClient, query: Query) -> list[dict[str, Any]]:
    """Return the locks that are held, with their holders and waiters."""
    queues = groupby(await client.locks(), key=lambda entry: entry.lock)
    return [_lock(name, list(entries)) for name, entries in queues]


async def objects(client: AsyncClient, query: Query) -> list[dict[str, Any]]:
    """Return the objects and state machines, and the state of the one that `open` names."""
    return [
        {
            "summary": usage.summary,
            "findings": list(diagnose_objects([usage])),
            "state": await _state(client, usage.summary)
            if usage.summary.name == query.get("open")
            else None,
        }
        for usage in await read_usages(client, verifies=False)
    ]


async def transactions(client: AsyncClient, query: Query) -> list[dict[str, Any]]:
    """Return the latest reports of outboxes, and of the databases of two-phase commits.

    Only a relay counts the messages of its outbox, so each report says whether one is running.
    """
    statuses = await read_timed_statuses(core_of(client))
    has_outboxes = any(isinstance(status, OutboxStatus) for status, _ in statuses)
    jobs = await client.jobs.list() if has_outboxes else []
    running = {job.name for job in jobs if job.running_since and not job.paused}
    return [
        asdict(status)
        | {"type": status.__struct_config__.tag, "time": time}
        | ({"has_relay": status.name in running} if isinstance(status, OutboxStatus) else {})
        for status, time in statuses
    ]


VIEWS: dict[str, View] = {
    "user": user,
    "jobs": jobs,
    "locks": locks,
    "objects": objects,
    "transactions": transactions,
    "keys": keys,
}
JOB_ACTIONS: dict[str, Callable[[AsyncJobs, str], Awaitable[None]]] = {
    "trigger-job": AsyncJobs.trigger,
    "pause-job": AsyncJobs.pause,
    "resume-job": AsyncJobs.resume,
}


async def _state(client: AsyncClient, summary: ObjectSummary) -> dict[str, str]:
    """Return the beginning of an object's state as `text`, and what is left out as `note`."""
    advice = "`quorate objects show NAME --state` prints the whole state."
    if summary.damage:
        return {}
    if summary.size_bytes > OBJECT_BYTES_MAX:
        return {"note": f"The object has more than {format_size(OBJECT_BYTES_MAX)}. {advice}"}
    try:
        log = MachineLog(core_of(client), summary.name, None)
        text, is_truncated = await state_preview(log, STATE_BYTES_SHOWN, REPLAY_BUDGET)
    except ExaminationAborted as error:
        return {"note": f"The state is not shown, because {error}. {advice}"}
    except (UsageError, IncompatibleVersion) as error:
        return {"note": shortened(str(error), MESSAGE_CHARACTERS_SHOWN)}
    note = f"This is only the beginning. {advice}" if is_truncated else ""
    return {"text": escaped_json(text), "note": note}


def _retries(job: JobStatus, runs: list[RunRecord]) -> dict[str, Any]:
    """Return the positions of the runs that can be retried, and the id of the open failure."""
    unfinished = retryable(job.kind, runs)
    failures = [run for run in open_failures(runs) if run in unfinished]
    return {
        "retryable": [runs.index(run) for run in unfinished],
        "failed_run": failures[-1].id if failures else None,
    }


def _lock(name: str, entries: list[QueueEntry]) -> dict[str, Any]:
    holders: list[object] = []
    waiters: list[object] = []
    for entry in entries:
        # JavaScript would round a token of 64 bits.
        contender = {"process": entry.holder, "token": str(entry.token or ""), "holds": entry.holds}
        (holders if entry.holds else waiters).append(contender)
    return {"name": name, "holders": holders, "waiters": waiters}
