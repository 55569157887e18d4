"""The backend for `django.tasks`, with real workers.

Django 6 needs Python 3.12. On an older one, these tests use `django-tasks`, the backport from which
Django took the framework. `make nightly PART=package` also runs them on Django 6.
"""

from __future__ import annotations

import contextlib
import json
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from quorate.service.sql.outbox.schema import MESSAGES
from support.contrib.django_project import manage, write_project
from support.waiting import HANG_S, wait_until

SETTINGS = """
import django, importlib, sys
if django.VERSION < (6,):
    for part in "", ".base", ".backends", ".backends.base", ".signals", ".exceptions":
        sys.modules["django.tasks" + part] = importlib.import_module("django_tasks" + part)

DATABASES["default"]["OPTIONS"] = {"timeout": 60}
TASKS = {
    "default": {
        "BACKEND": "quorate.contrib.django.task_backend.TaskBackend",
        "QUEUES": ["default", "mail"],
        "OPTIONS": {"TTL": 2, "BACKOFF": 0.01, "POLL": 0.05},
    }
}
"""
TASKS = """
import json, os, signal, time
from django.tasks import signals, task

def note(*what):
    with open("calls", "a") as file:
        print(json.dumps(what), file=file)

@task(queue_name="mail")
async def greet(name, *, polite):
    note("greet", name, polite)

@task
def stamp():
    note("stamp", time.time())

@task(takes_context=True)
def flaky(context):
    note("flaky", context.attempt, context.task_result.id)
    assert context.attempt > 1

@task(takes_context=True)
def fatal(context):
    is_first = not os.path.exists("killed")
    note("fatal", context.task_result.id)
    if is_first:
        open("killed", "w").close()
        os.kill(os.getpid(), signal.SIGKILL)

@task
def wrapped():
    return greet.func("never", polite=False)

def note_end(task_result, **_):
    note("finished", task_result.task.name, task_result.status.value)
    raise ValueError("a receiver's error is not the task's")

signals.task_finished.connect(note_end)
"""
SEND = """
import contextlib, datetime, json
from django.db import connection, transaction
from django.tasks import default_task_backend as backend
from django.tasks import exceptions
from django.utils import timezone
from shop.tasks import flaky, greet, stamp

def rejects(error, call):
    with contextlib.suppress(error):
        call()
        raise SystemExit(f"no {error}")

with contextlib.suppress(KeyError), transaction.atomic():
    greet.enqueue("rolled back", polite=False)
    raise KeyError
rejects(TypeError, lambda: greet.enqueue(object(), polite=False))
invalid = getattr(exceptions, "InvalidTask", None) or exceptions.InvalidTaskError
rejects(invalid, lambda: greet.using(priority=1))
with transaction.atomic():
    for path in "shop.tasks.added_later", "shop.tasks.note":
        backend.outboxes["mail"].send(connection, {"task": path, "args": ["forged"], "kwargs": {}})
greet.enqueue("Ada", polite=True)
due = timezone.now() + datetime.timedelta(seconds=3)
stamp.using(run_after=due).enqueue()
result = flaky.enqueue()
rejects(NotImplementedError, result.refresh)
print(json.dumps([due.timestamp(), result.id]))
"""


@pytest.fixture
def project(tmp_path: Path) -> Path:
    write_project(tmp_path, SETTINGS, tasks=TASKS)
    (tmp_path / "calls").touch()
    manage(tmp_path, "migrate")
    return tmp_path


@contextlib.contextmanager
def worker(project: Path) -> Iterator[subprocess.Popen[bytes]]:
    command = [sys.executable, "manage.py", "quorate_worker"]
    with (
        (project / "log").open("a") as log,
        subprocess.Popen(command, cwd=project, stderr=log) as it,
    ):
        try:
            yield it
        finally:
            it.terminate()
            it.wait(HANG_S)


def calls(project: Path, name: str) -> list[list[Any]]:
    lines = (project / "calls").read_text().split("\n")[:-1]
    return [call[1:] for call in map(json.loads, lines) if call[0] == name]


def failures_of_unknown_tasks(project: Path) -> list[tuple[int]]:
    with contextlib.closing(sqlite3.connect(project / "db", timeout=HANG_S)) as database:
        query = f"SELECT failures FROM {MESSAGES} WHERE error LIKE '%has no task%'"
        return database.execute(query).fetchall()


@pytest.mark.slow
def test_workers_call_the_tasks_that_were_committed(project: Path) -> None:
    due, id = json.loads(manage(project, "shell", "-c", SEND).splitlines()[-1])
    with worker(project):
        wait_until(lambda: len(calls(project, "finished")) == 4)
        wait_until(lambda: failures_of_unknown_tasks(project) == [(0,), (0,)])
        wait_until(lambda: "this worker has no task" in (project / "log").read_text())
    assert calls(project, "greet") == [["Ada", True]]
    assert calls(project, "flaky") == [[1, id], [2, id]]
    [[stamped]] = calls(project, "stamp")
    assert stamped >= due - 0.001  # the table has milliseconds
    assert [it[1] for it in calls(project, "finished") if it[0] == "flaky"] == [
        "FAILED",
        "SUCCESSFUL",
    ]
    assert calls(project, "forged") == []


@pytest.mark.slow
def test_a_task_whose_worker_is_killed_is_called_again(project: Path) -> None:
    send = "from shop.tasks import fatal; print(fatal.enqueue().id)"
    id = manage(project, "shell", "-c", send).splitlines()[-1]
    with worker(project) as one, worker(project) as other:
        wait_until(lambda: calls(project, "finished"))
        assert {one.poll(), other.poll()} == {None, -9}
    assert calls(project, "fatal") == [[id], [id]]


@pytest.mark.parametrize(
    ("mistake", "message"),
    [('["OPTIONS"]["RETRIES"] = 3', "unknown option 'RETRIES'"), ('["QUEUES"] = []', "its QUEUES")],
)
def test_a_mistake_in_the_setting_is_named(tmp_path: Path, mistake: str, message: str) -> None:
    write_project(tmp_path, f'{SETTINGS}TASKS["default"]{mistake}\n')
    with pytest.raises(AssertionError, match=message):
        manage(tmp_path, "check")


def test_a_plain_task_that_returns_a_coroutine_fails(project: Path) -> None:
    manage(project, "shell", "-c", "from shop.tasks import wrapped; wrapped.enqueue()")
    with worker(project):
        wait_until(lambda: calls(project, "finished"))
    assert calls(project, "finished")[0] == ["wrapped", "FAILED"]
