"""The log, health, `quorate jobs`, the doctor and the dashboard agree with what is really so.

Each situation of the table befalls a real worker with a singleton, a sharded job and a scheduled
job. Their functions leave marks in files, which tell the truth without asking the store. A second
table follows a run that has failed for good through its retries.
"""

import contextlib
import json
import re
import shutil
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from campaigns.counting import server_of
from quorate import Client, RunRecord
from quorate._util.net import process_name
from quorate.admin.dashboard import health as header
from quorate.admin.dashboard.server import DashboardServer
from quorate.cli import BAD_ARGUMENTS
from quorate.recipes.jobs.operations import diagnosis, observation
from quorate.store.transports.kinds import find_target
from quorate.store.transports.target import StoreAccess
from support.cli.runner import Quorate
from support.servers.postgres import Postgres, dump, restore
from support.servers.process import Process, ProcessFault
from support.waiting import HANG_S, StillFalse, wait_until

STABLE_S = 2.0
TTL_S = 5
JOBS = "indexer", "mailer", "report"
MARKS = "indexer-0", "indexer-1", "mailer", "report"
WORKER = f"""
import logging, pathlib, sys, time
import quorate.recipes.jobs.status

quorate.recipes.jobs.status.STABLE_S = {STABLE_S}  # before the modules that use it are loaded
logging.basicConfig(format="%(message)s")
client = quorate.Client(sys.argv[1], timeout=3)

def work(mark):
    if pathlib.Path("broken").exists():
        raise OSError("the volume is gone")
    if pathlib.Path("no connection").exists():
        time.sleep(0 if mark == "report" else {STABLE_S + 1})
        print("timed out:", mark, file=sys.stderr)
        raise OSError("couldn't get a connection after 30.00 sec")
    client.put("progress", mark)
    pathlib.Path(mark).touch()

@client.singleton("mailer", ttl={TTL_S})
def mailer(run):
    while run.sleep(0.5):
        work("mailer")

@client.sharded("indexer", shards=2, ttl={TTL_S})
def indexer(run):
    while run.sleep(0.5):
        work(f"indexer-{{run.shard}}")

client.every(1, name="report", attempts=1, ttl={TTL_S})(lambda: work("report"))
client.run()
"""


class Site:
    """A store with a worker, and the five views of it. Each view returns what it says as text."""

    def __init__(self, directory: Path, postgres: Postgres | None, quorate: Quorate) -> None:
        self.directory, self.postgres, self.quorate = directory, postgres, quorate
        self.cleanup = contextlib.ExitStack()
        self.where = ""

    def create_store(self, grace_s: float) -> None:
        if self.postgres is None:
            (self.directory / "volume").mkdir()
            self.where = str(self.directory / "volume" / "store")
        else:
            self.database = self.postgres.create_database()
            self.where = f"{self.database.url()}?failover_grace={grace_s}"

    def start_worker(self, program: str = WORKER) -> None:
        log = self.directory / "worker.log"
        log.write_text("")
        command = [sys.executable, "-c", program, self.where]
        self.worker = self.cleanup.enter_context(Process(command, log, cwd=self.directory))

    def open_dashboard(self) -> None:
        where = find_target(self.where).with_access(self.where, StoreAccess.WATCH)
        self._url = self.cleanup.enter_context(DashboardServer(where, timeout=2)).url

    def client(self) -> Client:
        return Client(self.where, timeout=HANG_S)

    # The truth.

    def forget_work(self) -> None:
        for mark in MARKS:
            (self.directory / mark).unlink(missing_ok=True)

    def work_done(self) -> set[str]:
        return {mark for mark in MARKS if (self.directory / mark).exists()}

    # The views. Each maps the jobs to its words about them. Under "" is what concerns all jobs.

    def log(self) -> dict[str, str]:
        # Only the records of health have a reason in brackets. Tracebacks would match any error.
        lines = [line for line in self.worker.output.splitlines() if re.search(r" \[\w+\]$", line)]
        return by_job(lines)

    def health(self) -> dict[str, str]:
        _, out, _ = self.quorate("health", "--heartbeat-timeout", 5)
        return by_job([line for line in out.splitlines() if not line.endswith(": ready")])

    def jobs(self) -> dict[str, str]:
        code, out, error = self._ask("jobs")
        if code:
            return {"": error}
        remarks = (" ".join(remark.split()).partition(": ") for remark in out.split("\n\n")[1:])
        causes = [f"job {name!r}: {text}" for name, _, text in remarks if "missed:" not in text]
        return by_job(causes)

    def doctor(self) -> dict[str, str]:
        self.doctor_code, out, error = self._ask("doctor", "--json")
        return by_job(problems_in(json.loads(out)) if out else [error])

    def dashboard(self) -> dict[str, str]:
        verdict = self._get("cluster").get("data", {"health": {"tone": "bad", "findings": []}})
        self.tone = verdict["health"]["tone"]
        rows = self._get("jobs")
        if "error" in rows:
            return {"": rows["error"]["message"]}
        notices = by_job(problems_in(verdict["health"]["findings"]))
        remarks = {row["status"]["name"]: row["summary"]["remarks"] for row in rows["data"]}
        return {job: said[0] for job, said in remarks.items() if said and job in notices}

    def states(self) -> set[str]:
        """Return the states of the jobs and of their shards."""
        code, out, _ = self._ask("jobs", "--json")
        jobs = [] if code else json.loads(out)
        return {part["state"] for job in jobs for part in (job, *job["shards"])}

    def _ask(self, *command: str) -> tuple[int, str, str]:
        return self.quorate(*command, "--endpoints", self.where, "--timeout", 2)

    def _get(self, view: str) -> Any:
        try:
            response = urllib.request.urlopen(f"{self._url}api/{view}", timeout=HANG_S)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            return json.load(response)


def problems_in(findings: list[dict[str, Any]]) -> list[str]:
    """Leave out the reminder of a failover, which the doctor gives for an hour."""
    return [finding["problem"] for finding in findings if finding["code"] != "recent_failover"]


def by_job(lines: list[str]) -> dict[str, str]:
    said: dict[str, str] = {}
    for line in lines:
        job = next((job for job in JOBS if f"job {job!r}:" in line), "")
        said[job] = f"{said.get(job, '')}{line}\n"
    return said


# Each of these brings a situation about, yields, and ends it.


def outage(site: Site) -> Iterator[None]:
    """PostgreSQL is killed. A folder's server would only be replaced, so its volume goes, too."""
    if site.postgres is not None:
        site.postgres.kill()
        yield
        site.postgres.start()
    else:
        server, volume = server_of(Path(site.where)), site.directory / "volume"
        volume.rename(site.directory / "unmounted")
        ProcessFault.KILL.strike(server)
        yield
        (site.directory / "unmounted").rename(volume)


def crash(site: Site) -> Iterator[None]:
    """The database is back only after the worker has lost its locks."""
    ending = outage(site)
    next(ending)
    time.sleep(TTL_S + 1)
    next(ending, None)
    yield


def restored(site: Site) -> Iterator[None]:
    """The backup is made while the jobs run, and no worker has been started on its copy."""
    if site.postgres is not None:
        file = dump(site.database)
        site.worker.kill()
        site.database = site.postgres.create_database()
        restore(file, site.database)
        site.where = site.database.url()
    else:
        file, copy = site.directory / "backup", site.directory / "volume" / "copy"
        assert site.quorate("backup", file, "--endpoints", site.where)[0] == 0
        site.worker.kill()
        assert site.quorate("restore", file, copy)[0] == 0
        site.where = str(copy)
    site.open_dashboard()
    assert "running" not in site.states()
    yield
    site.start_worker()


def restored_with_worker(site: Site) -> Iterator[None]:
    """The grace period outlasts the test, which therefore cuts it short for the next worker."""
    ending = restored(site)
    next(ending)
    next(ending, None)

    def has_begun() -> bool:
        states = site.states()
        assert "running" not in states  # the locks of the dump have not expired
        return "grace period" in states

    wait_until(has_begun)
    yield
    site.worker.kill()
    site.database.sql("UPDATE quorate.quorate_head SET grace_ms = 1000")  # as another restore
    site.start_worker()


def frozen(site: Site) -> Iterator[None]:
    site.worker.pause()
    yield
    site.worker.resume()


def stopped(site: Site) -> Iterator[None]:
    site.worker.stop()
    yield
    site.start_worker()


def broken(site: Site) -> Iterator[None]:
    (site.directory / "broken").touch()
    yield
    (site.directory / "broken").unlink()
    end_backoff(site)


def fails_slowly(site: Site) -> Iterator[None]:
    """The singleton and the shards fail only after they have run for longer than `STABLE_S`."""

    def failures() -> int:
        return min(site.worker.output.count(f"timed out: {mark}") for mark in MARKS)

    (site.directory / "no connection").touch()
    wait_until(lambda: failures() >= 2)
    earlier = len(site.worker.output)
    yield
    enough = failures() + 1
    while failures() < enough:
        assert site.states() == {"failed"}
        assert "0 of 2 running" in " ".join(
            site.quorate("jobs", "--endpoints", site.where)[1].split()
        )
    assert "recovered" not in site.worker.output[earlier:]
    assert "pool" in site.log()["indexer"]
    (site.directory / "no connection").unlink()
    end_backoff(site)


def foreign_holder(site: Site) -> Iterator[None]:
    """The test takes the locks while the worker is being replaced."""
    site.worker.stop()
    with site.client() as client, contextlib.ExitStack() as locks:
        for job in JOBS:
            locks.enter_context(client.lock(job, ttl=HANG_S))
        site.start_worker()
        yield


def paused(site: Site) -> Iterator[None]:
    with site.client() as client:
        for job in JOBS:
            client.jobs.pause(job)
        yield
        for job in JOBS:
            client.jobs.resume(job)


def full(site: Site) -> Iterator[None]:
    """Locks and the states of jobs have a reserve, so only the functions' own writes fail."""
    with site.client() as client:
        client.set_limits(quota_bytes=1 << 20)
        for number in range(2):
            client.put(f"ballast/{number}", bytes(600_000))
        yield
        client.delete_range(prefix="ballast/")
    end_backoff(site)


def end_backoff(site: Site) -> None:
    with site.client() as client:
        for job in JOBS:
            client.jobs.trigger(job)


class Situation(NamedTuple):
    """A row of the table.

    Attributes:
        happen: Brings it about, and ends it.
        state: That of all jobs and shards; empty if the store cannot be asked.
        words: A pattern that each view must have for each job, or once if there is no state.
        doctor_code: The doctor's exit code.
        health: The pattern for health, if the worker cannot report. Its log is then silent.
        is_store_wide: Whether the log has the problem only once, and not for each job.
        grace_s: The grace period of a store in PostgreSQL.
    """

    happen: Callable[[Site], Iterator[None]]
    state: str
    words: str
    doctor_code: int = 1
    health: str = ""
    is_store_wide: bool = False
    grace_s: float = 4


NO_WORKER = "has no worker, so it does not run"
GRACE = r"cannot start during the grace period .*, which ends in \d+ s"
HOLDER = f"cannot start while {process_name()} holds the lock"
ON_BOTH = {
    "frozen": Situation(frozen, "no worker", NO_WORKER, health="stalled"),
    "stopped": Situation(stopped, "no worker", NO_WORKER, health="no worker"),
    "broken": Situation(broken, "failed", "failed with OSError: the volume is gone"),
    "fails slowly": Situation(fails_slowly, "failed", "failed with OSError: couldn't get a conn"),
    "foreign holder": Situation(foreign_holder, "locked out", HOLDER),
    "paused": Situation(paused, "paused", "paused by an operator", 0),
    "full": Situation(full, "failed", "failed with StoreFull", is_store_wide=True),
}
TABLE = {
    "folder": ON_BOTH
    | {  # a folder has no grace period, because it loses no lock that it has granted
        "outage": Situation(outage, "", "volume/store", BAD_ARGUMENTS, is_store_wide=True),
        "restored": Situation(restored, "no worker", NO_WORKER, health="process_died"),
    },
    "postgres": ON_BOTH
    | {
        "outage": Situation(outage, "", "Connection refused", is_store_wide=True),
        "restored": Situation(restored, "no worker", "no worker since", health="process_died"),
        "grace after a crash": Situation(
            crash, "grace period", GRACE, 0, is_store_wide=True, grace_s=45
        ),
        "grace after a restore": Situation(
            restored_with_worker, "grace period", GRACE, 0, is_store_wide=True, grace_s=10 * HANG_S
        ),
    },
}
IN_SECOND_TIER = {"folder-broken", "folder-foreign holder", "postgres-grace after a restore"}


def rows() -> Iterator[Any]:
    for store, situations in TABLE.items():
        for name, situation in situations.items():
            marks = [pytest.mark.external] * (store == "postgres")
            marks += [pytest.mark.nightly] * (f"{store}-{name}" not in IN_SECOND_TIER)
            yield pytest.param(store, situation, id=f"{store}-{name}", marks=marks)


@pytest.fixture
def site(
    store: str, tmp_path: Path, quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Site]:
    monkeypatch.setenv("QUORATE_HEALTH_DIR", str(tmp_path / "health"))
    monkeypatch.setattr(header, "INTERVAL_S", 0.5)
    for module in diagnosis, observation:
        monkeypatch.setattr(module, "STABLE_S", STABLE_S)
    with Postgres() if store == "postgres" else contextlib.nullcontext() as postgres:
        site = Site(tmp_path, postgres, quorate)
        with site.cleanup:
            yield site
    shutil.rmtree(tmp_path)  # which ends the server of a folder


def await_view(view: Callable[[], Any], is_right: Callable[[Any], object]) -> None:
    """Wait until a view is right. If it never is, the failure shows what it has said instead."""
    said = []
    try:
        wait_until(lambda: said.append(view()) or is_right(said[-1]))
    except StillFalse:
        pytest.fail(f"{view.__name__}: {said[-1]}")


@pytest.mark.parametrize(("store", "situation"), list(rows()))
def test_all_views_say_what_is_so_during_a_situation_and_after_it(
    site: Site, situation: Situation
) -> None:
    def names_the_cause(said: dict[str, str], *, once: bool = not situation.state) -> bool:
        found = [re.search(situation.words, said.get(job, "")) for job in (*JOBS, "")]
        return any(found) if once else all(found[:-1])

    site.create_store(situation.grace_s)
    site.start_worker()
    wait_until(lambda: site.work_done() == set(MARKS))
    site.open_dashboard()

    happening = situation.happen(site)
    next(happening)
    await_view(site.states, lambda states: states == {situation.state} - {""})
    earlier = len(site.worker.output)
    if situation.health:
        await_view(site.health, lambda said: situation.health in said.get("", ""))
    else:
        await_view(site.health, names_the_cause)
        await_view(site.log, lambda said: names_the_cause(said, once=situation.is_store_wide))
    site.forget_work()
    await_view(site.jobs, names_the_cause)
    code = situation.doctor_code
    await_view(site.doctor, lambda said: names_the_cause(said) and site.doctor_code == code)
    is_green = situation.state == "paused"
    await_view(
        site.dashboard, lambda said: names_the_cause(said) and (site.tone == "good") == is_green
    )
    assert site.work_done() == set()
    assert not re.search(r"job '\w+': recovered", site.worker.output[earlier:])
    if situation.state != "locked out":
        assert "lock_held" not in site.worker.output

    next(happening, None)
    wait_until(lambda: site.work_done() == set(MARKS))
    await_view(site.states, lambda states: states and states <= {"running", "idle"})
    for view in site.health, site.jobs, site.doctor:
        await_view(view, lambda said: not said)
    await_view(site.dashboard, lambda said: not said and site.tone == "good")
    if not situation.health and situation.happen is not restored_with_worker:  # the same worker
        await_view(site.log, lambda said: "recovered" in "".join(said.values()))


# A run that has failed for good. Its job has no next run that would fail again, or make up for it.

YEARLY_WORKER = """
import logging, pathlib, sys
import quorate

logging.basicConfig(format="%(message)s")
client = quorate.Client(sys.argv[1], timeout=3)

@client.cron("0 0 29 2 *", attempts=2, backoff=0)
def report(run):
    while pathlib.Path("slow").exists() and run.sleep(0.05):
        pass
    if pathlib.Path("broken").exists():
        raise OSError("the volume is gone")

client.run()
"""


class Step(NamedTuple):
    """A row of the table of a failed run. Each row begins where the one above it has ended.

    Attributes:
        marks: The files that make the function fail, or wait.
        command: What an operator runs after `quorate jobs`. FIRST is the id of the first run.
        outcomes: The history afterwards, oldest first.
        has_failed: Whether each view must then report the failure.
    """

    marks: str
    command: str
    outcomes: str
    has_failed: bool = True


FAILED_RUN = {
    "a run has failed for good": Step("broken", "trigger report", "failed"),
    "its retry has failed": Step("broken", "retry report", "failed failed"),
    "a later run has failed": Step("broken", "trigger report", "failed failed failed"),
    "only the first is done": Step("", "retry report FIRST", "failed failed failed done"),
    "the last retry is running": Step("slow", "retry report", "failed failed failed done"),
    "that retry is done": Step("", "show report", "failed failed failed done done", False),
}


@pytest.mark.parametrize(
    "store",
    [
        "folder",
        pytest.param("postgres", marks=[pytest.mark.external, pytest.mark.nightly]),
    ],
)
def test_all_views_report_a_failed_run_until_its_retry_has_succeeded(site: Site) -> None:
    def agrees(said: dict[str, str]) -> bool:
        return "failed with OSError" in said.get("report", "") if step.has_failed else not said

    site.create_store(grace_s=4)
    site.start_worker(YEARLY_WORKER)
    await_view(site.states, lambda states: states == {"idle"})
    site.open_dashboard()
    client = site.cleanup.enter_context(site.client())
    runs: list[RunRecord] = []
    for name, step in FAILED_RUN.items():
        for mark in "broken", "slow":
            (site.directory / mark).unlink(missing_ok=True)
        for mark in step.marks.split():
            (site.directory / mark).touch()
        command = [runs[0].id if word == "FIRST" else word for word in step.command.split()]
        assert site.quorate("jobs", *command, "--endpoints", site.where)[0] == 0, name
        wait_until(lambda: len(client.jobs.runs("report")) == len(step.outcomes.split()))  # noqa: B023
        runs = client.jobs.runs("report")[::-1]
        assert [run.outcome for run in runs] == step.outcomes.split(), name

        await_view(site.states, lambda it: it == {"failed" if step.has_failed else "idle"})  # noqa: B023
        for view in site.health, site.jobs, site.doctor, site.dashboard:
            await_view(view, agrees)
        assert (site.doctor_code, site.tone == "good") == (step.has_failed, not step.has_failed)
        if step.has_failed:
            assert agrees(site.log()), name
            assert "recovered" not in site.worker.output, name
            [job] = client.jobs.list()
            assert "quorate jobs retry report" in job.remedy
            assert job.remedy in site.worker.output
    await_view(site.log, lambda said: "recovered" in said["report"])
