"""What a fleet of workers costs, idle and busy, with DBOS beside it on PostgreSQL.

    PYTHONPATH=.:tests python -m benchmarks.workers [STORE...]

Each worker is a process. The idle fleet has jobs that are never due and, with Quorate, a singleton
for every ten of them. The busy fleet has jobs that do nothing, about twice a second in all.
"""

import asyncio
import contextlib
import ctypes
import gc
import importlib
import json
import multiprocessing
import os
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from datetime import datetime
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

import psutil

import quorate
from benchmarks.machine import describe_machine
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.messages import KeepAlive
from support.servers.postgres import Postgres

FLEETS = 3, 30, 100
JOBS = 1000
PERIOD_S = 600
WAVE = 3  # the workers that start at once, because all share this machine
SETTLE_S = 4.0
IDLE_S = 10.0  # three renewals of a lease
BUSY_S = 20.0
PR_SET_CHILD_SUBREAPER = 36
PROCESSES = multiprocessing.get_context("fork")


class Plan(NamedTuple):
    """What a worker runs. It appends a line to `log` for each run, write and start."""

    store: str
    jobs: int
    is_idle: bool
    log: Path

    def cron(self, job: int) -> str:
        """An expression with seconds, which spreads the jobs over the period."""
        minute, second = divmod(job * PERIOD_S // self.jobs, 60)
        return f"{second} {minute}/10 * * * *"

    def note(self, what: str, value: float = 0.0) -> None:
        with self.log.open("a") as file:
            print(json.dumps([what, time.time(), value]), file=file)

    def noted(self, what: str, since: float = 0.0, until: float = float("inf")) -> list[float]:
        lines = map(json.loads, self.log.read_text().split("\n")[:-1])
        return [value for kind, at, value in lines if kind == what and since <= at < until]


def quorate_worker(plan: Plan) -> None:
    async def job(run: quorate.JobRun) -> None:
        plan.note("run", time.time() - run.scheduled.timestamp())

    async def singleton() -> None:
        await asyncio.Event().wait()

    async def serve() -> None:
        client = quorate.AsyncClient(plan.store, timeout=60)
        period_s = 10**9 if plan.is_idle else PERIOD_S
        for number in range(plan.jobs):
            client.every(period_s, name=f"job-{number}", jitter=PERIOD_S)(job)
        for number in range(plan.jobs // 10 * plan.is_idle):
            client.singleton(f"singleton-{number}")(singleton)
        began = time.monotonic()
        async with client:
            running = asyncio.create_task(client.run())
            await asyncio.sleep(0.01)
            while any(it.reason == "starting" for it in client.health().problems):
                await asyncio.sleep(0.01)
            plan.note("serves", time.monotonic() - began)
            await running

    _count_writes(plan)
    asyncio.run(serve())


def _count_writes(plan: Plan) -> None:
    """Note each command but renewals, and each write: what is sent in one turn of the loop."""
    is_open: list[bool] = []

    def counting(send: Callable[..., Any]) -> Callable[..., Any]:
        def count(*arguments: Any, **options: Any) -> Any:
            if not is_open:
                is_open.append(True)
                asyncio.get_running_loop().call_soon(is_open.clear)
                plan.note("write")
            if not isinstance(arguments[1], KeepAlive):
                plan.note("command")
            return send(*arguments, **options)

        return count

    for method in "write", "enqueue":
        setattr(ClientCore, method, counting(getattr(ClientCore, method)))


def dbos_worker(plan: Plan) -> None:
    dbos = sys.modules["dbos"].DBOS

    def job(scheduled: datetime, context: object) -> None:
        plan.note("run", time.time() - scheduled.timestamp())

    workflow = dbos.workflow()(job)
    schedules = [
        {
            "schedule_name": f"job-{number}",
            "workflow_fn": workflow,
            "schedule": "0 0 1 1 *" if plan.is_idle else plan.cron(number),
        }
        for number in range(plan.jobs)
    ]
    began = time.monotonic()
    dbos(config={"name": "bench", "system_database_url": plan.store, "log_level": "ERROR"})
    dbos.launch()
    if not plan.noted("serves"):  # as in Quorate, only the first worker stores the definitions
        dbos.apply_schedules(schedules)
    plan.note("serves", time.monotonic() - began)
    time.sleep(3600)


@contextlib.contextmanager
def fleet(worker: Callable[[Plan], None], plan: Plan, count: int) -> Iterator[None]:
    """Run more workers, from when all of them serve."""
    before = len(plan.noted("serves"))
    processes: list[Any] = []
    try:
        while len(processes) < count:
            for _ in range(min(WAVE, count - len(processes))):
                processes.append(PROCESSES.Process(target=worker, args=(plan,)))
                processes[-1].start()
            while len(plan.noted("serves")) < before + len(processes):
                assert all(process.is_alive() for process in processes)
                time.sleep(0.1)
        yield
    finally:
        for process in processes:
            process.kill()
        for process in processes:
            process.join()


def processor_s() -> float:
    """The processor time of all workers and servers."""
    total = 0.0
    for process in psutil.Process().children(recursive=True):
        with contextlib.suppress(psutil.NoSuchProcess):
            total += sum(process.cpu_times()[:4])
    return total


class Window(NamedTuple):
    percent: float
    writes_per_s: float
    commands_per_s: float
    lateness: list[float]


def observe(plan: Plan, seconds: float, transactions: Callable[[], int] | None) -> Window:
    time.sleep(SETTLE_S)
    first = transactions() if transactions else 0
    began, used_s = time.time(), processor_s()
    time.sleep(seconds)
    ended, used_s = time.time(), processor_s() - used_s
    writes = transactions() - first if transactions else len(plan.noted("write", began, ended))
    commands = writes if transactions else len(plan.noted("command", began, ended))
    rates = (each / (ended - began) for each in (100 * used_s, writes, commands))
    return Window(*rates, lateness=plan.noted("run", began, ended))  # type: ignore[misc]


@contextlib.contextmanager
def new_store(kind: str) -> Iterator[tuple[str, Callable[[], int] | None]]:
    """An empty store. For DBOS, also a count of the transactions that have written."""
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        if kind == "folder":
            yield folder + "/store", None
        elif kind == "cluster":
            yield stack.enter_context(quorate.LocalCluster(folder, port=0)).connection_string, None
        else:
            server = Postgres(shared_buffers="128MB", max_connections=800)
            database = stack.enter_context(server).create_database()

            def transactions() -> int:
                return int(database.sql("SELECT txid_snapshot_xmax(txid_current_snapshot())")[0][0])

            yield database.url(), transactions if kind == "DBOS" else None


def measure(kind: str, workers: int, jobs: int) -> dict[str, Any]:
    worker = dbos_worker if kind == "DBOS" else quorate_worker
    sys.path.append(str(Path(__file__).parent / "peers" / "dbos"))
    importlib.import_module("dbos" if kind == "DBOS" else "quorate.recipes.jobs.running.singleton")
    gc.freeze()  # or else each forked worker would copy the pages of all objects
    windows = []
    for is_idle in True, False:
        with new_store(kind) as (store, transactions), tempfile.NamedTemporaryFile() as log:
            plan = Plan(store, jobs, is_idle, Path(log.name))
            if kind == "DBOS":  # a worker finds the schedules that exist when it starts
                with fleet(worker, plan, 1):
                    pass
            with fleet(worker, plan, workers):
                windows.append(observe(plan, IDLE_S if is_idle else BUSY_S, transactions))
                with fleet(worker, plan, 1):
                    start_s = plan.noted("serves")[-1]
    idle, busy = windows
    row = {
        "store": kind,
        "workers": workers,
        "jobs": jobs,
        "idle_percent": round(idle.percent, 1),
        "idle_writes_per_s": round(idle.writes_per_s, 1),
        "busy_percent": round(busy.percent, 1),
        "runs": len(busy.lateness),
        "writes_per_run": round(
            (busy.commands_per_s - idle.commands_per_s) * BUSY_S / len(busy.lateness), 1
        ),
        "late_median_s": round(median(busy.lateness), 3),
        "late_max_s": round(max(busy.lateness), 3),
        "start_s": round(start_s, 2),
        "load": round(os.getloadavg()[0], 1),
    }
    print(row, file=sys.stderr, flush=True)
    return row


def main() -> None:
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)  # so that a folder's server is a descendant
    kinds = sys.argv[1:] or ["folder", "PostgreSQL", "cluster", "DBOS"]
    rows = [measure(kind, workers, JOBS) for kind in kinds for workers in FLEETS]
    print(json.dumps({"machine": describe_machine(), "rows": rows}, indent=1))


if __name__ == "__main__":
    main()
