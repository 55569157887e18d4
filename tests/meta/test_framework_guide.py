"""The programs of the guide for Celery, APScheduler and Django, in several processes."""

from __future__ import annotations

import contextlib
import os
import signal
import sqlite3
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import msgspec
import pytest

from meta.source import ROOT
from meta.test_guides import BLOCK
from quorate import Client, JobKind
from quorate.service.client.recipes.jobs.state import Definition, JobState

GUIDE = ROOT / "docs/guides/celery-apscheduler-django.md"
DAY_S = 24 * 3600
BILLING = {
    "settings.py": """
SECRET_KEY = "of a test"
INSTALLED_APPS = ["billing"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "db"}}
DEFAULT_AUTO_FIELD = "django.db.models.AutoField"
""",
    "billing/models.py": """
from django.db import models

class Invoice(models.Model):
    number = models.IntegerField(null=True)
""",
    "billing/migrations/__init__.py": "",
    "billing/migrations/0001_initial.py": """
from django.db import migrations, models

class Migration(migrations.Migration):
    operations = [migrations.CreateModel("Invoice", [
        ("id", models.AutoField(primary_key=True)), ("number", models.IntegerField(null=True)),
    ])]
""",
}

pytestmark = pytest.mark.slow


@pytest.fixture
def programs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The programs of the guide, in a folder of their own."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", os.pathsep.join([str(ROOT / "src"), str(tmp_path)]))
    monkeypatch.setenv("PYTHONUNBUFFERED", "1")
    monkeypatch.delenv("QUORATE", raising=False)
    for _, name, text in BLOCK.findall(GUIDE.read_text()):
        write(name.strip(), text)


def write(name: str, text: str) -> None:
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text)


@contextlib.contextmanager
def running(count: int, *words: str) -> Iterator[dict[int, Path]]:
    """Run this many processes of `python -m …`; yields the output file of each."""
    signal.signal(signal.SIGINT, signal.default_int_handler)  # nohup ignores it
    outputs = [Path(f"{number}.log") for number in range(count)]
    with contextlib.ExitStack() as stack:
        started = {}
        for output in outputs:
            file = stack.enter_context(output.open("wb"))
            command = [sys.executable, "-m", *words]
            process = stack.enter_context(subprocess.Popen(command, stdout=file, stderr=file))
            stack.callback(process.kill)
            started[process.pid] = output
        yield started


def until(true: Callable[[], object]) -> None:
    """Wait until a condition is true, however slow the machine is."""
    end = time.monotonic() + 60
    while not true():
        assert time.monotonic() < end
        time.sleep(0.05)


def holder(lock: str) -> int:
    """The process that holds a lock."""
    with Client() as client:
        return next((entry.holder.pid for entry in client.locks() if entry.lock == lock), 0)


@pytest.mark.usefixtures("programs")
def test_one_of_the_celery_workers_sends_the_task(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CELERY_BROKER_URL", "filesystem://")
    Path("data_in").mkdir()
    Path("data_out").symlink_to("data_in")
    with Client() as client:  # so that tonight's report is due
        yesterday = time.time() - DAY_S
        nightly = Definition(JobKind.SCHEDULE, "0 3 * * *", "Europe/Berlin")
        state = JobState("nightly", nightly, 1, cursor=yesterday, streak_start=yesterday)
        client.put("quorate/jobs/nightly/state", msgspec.json.encode(state))
    words = "celery", "-A", "shop", "worker", "--pool", "solo", "--loglevel", "info"
    with running(2, *words) as workers:

        def logged(text: str) -> int:
            return sum(output.read_text().count(text) for output in workers.values())

        until(lambda: logged(" ready.") == len(workers) and logged(" succeeded"))
        assert logged("Task shop.report[nightly/") == 2 * logged(" succeeded") == 2


@pytest.mark.usefixtures("programs")
def test_one_process_of_four_runs_the_jobs_of_apscheduler() -> None:
    text, nightly = Path("jobs.py").read_text(), '"cron", hour=3'
    assert nightly in text
    Path("jobs.py").write_text(text.replace(nightly, '"interval", seconds=0.05'))
    with running(4, "jobs") as processes:

        def active() -> list[int]:
            return [pid for pid, output in processes.items() if "the report" in output.read_text()]

        until(active)
        (first,) = active()
        assert first == holder("scheduler")
        os.kill(first, signal.SIGINT)
        until(lambda: len(active()) == 2)
        assert holder("scheduler") in active()


@pytest.mark.usefixtures("programs")
def test_one_command_of_django_numbers_the_invoices(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("DJANGO_SETTINGS_MODULE", "settings")
    for name, text in BILLING.items():
        write(name, text)
    subprocess.run([sys.executable, "-m", "django", "migrate", "-v", "0"], check=True)
    with (
        contextlib.closing(sqlite3.connect("db", timeout=60)) as db,
        running(2, "django", "number_invoices") as commands,
    ):

        def numbers() -> list[int | None]:
            query = "SELECT number FROM billing_invoice ORDER BY number"
            return [number for (number,) in db.execute(query)]

        def add_five() -> None:
            insert = "INSERT INTO billing_invoice (number) VALUES (?)"
            db.executemany(insert, [(None,)] * 5)

        with db:
            add_five()
        until(lambda: numbers() == [1, 2, 3, 4, 5])
        first = holder("invoices")
        with db:
            add_five()  # it holds the database now, so that the other one does not hang there
            os.kill(first, signal.SIGSTOP)
        until(lambda: numbers() == list(range(1, 11)))
        os.kill(first, signal.SIGCONT)
        until(lambda: "LockLost" in commands[first].read_text())
