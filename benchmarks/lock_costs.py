"""What a lock and a store cost when each user is a process of its own; a part of locks.py.

The processes are forked, because starting a hundred interpreters would take most of the time.
"""

import asyncio
import contextlib
import multiprocessing
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

import psutil
import psycopg  # noqa: F401 (so that each forked process need not import it)
from lock_services import Service

import quorate

FREE_ROUNDS = 9
FREE_S = 0.12
APART_S = 0.004
"""The pause between two holds, in which the processes fall asleep and their caches go cold."""
ROUNDS = 21
CONTENDED_ROUNDS = 3
CONTENDED_S = 0.8
PROCESSES = (4, 16)
HELD_LOCKS = 10_000
HELD_S = 20 / 3
"""Two periods of the renewals, with the default ttl."""
IDLE_WORKERS = 100
START_S = 1.0
"""The time between the starts of two groups of ten workers."""
SETTLE_S = 5.0
IDLE_S = 20.0
KEYS = 10_000
VALUE_BYTES = 100
READER = """
import os, sys, time, quorate
with quorate.Client(sys.argv[1]) as client:
    began = time.monotonic()
    assert client.get("key/0")
    took_s = time.monotonic() - began
    print(took_s, int(open("/proc/self/statm").read().split()[1]) * os.sysconf("SC_PAGE_SIZE"))
"""

FORK = multiprocessing.get_context("fork")
NewLock = Callable[[int], Callable[[], Any]]
"""Connects the process with a number, and returns a function that gives a lock for `with`."""


@contextlib.contextmanager
def processes(count: int, function: Callable[[int], None]) -> Iterator[list[Any]]:
    """Run a function with the numbers from 0 in so many processes, and kill them afterwards."""
    started = [FORK.Process(target=function, args=(number,)) for number in range(count)]
    try:
        for process in started:
            process.start()
        yield started
    finally:
        for process in started:
            process.kill()
            process.join()


class Contenders:
    """Processes that take a lock again and again when they are told to. See `contenders`."""

    def __init__(self) -> None:
        self._pipes = [FORK.Pipe() for _ in range(max(PROCESSES))]
        self._holder = FORK.RawValue("i")  # both are guarded by the lock under test
        self._hand_overs = FORK.RawValue("i")

    def serve(self, new_lock: NewLock, me: int) -> None:
        """Be the process with this number."""
        lock, (_, pipe) = new_lock(me), self._pipes[me]
        while True:
            end, pause_s = pipe.recv()
            took: list[float] = []
            while (began := time.monotonic()) < end or not took:
                with lock():
                    self._hand_overs.value += self._holder.value != me
                    self._holder.value = me
                took.append(time.monotonic() - began)
                if pause_s:
                    time.sleep(pause_s)
            pipe.send(took)

    def run(self, count: int, seconds: float, pause_s: float = 0.0) -> dict[str, float]:
        """Let so many processes take the lock, with a pause after each hold."""
        self._hand_overs.value = 0
        began = time.monotonic()
        for pipe, _ in self._pipes[:count]:
            pipe.send((began + seconds, pause_s))
        took = [each for pipe, _ in self._pipes[:count] for each in pipe.recv()]
        elapsed_s = time.monotonic() - began
        return {
            "median_ms": 1000 * statistics.median(took),
            "mean_ms": 1000 * statistics.mean(took),
            "longest_ms": 1000 * max(took),
            "holds_per_s": len(took) / elapsed_s,
            "hand_overs_per_s": self._hand_overs.value / elapsed_s,
        }


@contextlib.contextmanager
def contenders(new_lock: NewLock, count: int = max(PROCESSES)) -> Iterator[Contenders]:
    """Start the processes, and let each connect."""
    pool = Contenders()
    with processes(count, partial(pool.serve, new_lock)):
        pool.run(1, 0)  # the first may have to create the store
        pool.run(count, 0)
        yield pool


def _in_turns(
    pools: dict[str, Contenders], rounds: int, *arguments: Any
) -> dict[str, dict[str, float]]:
    """For each system, the medians of what `Contenders.run` returns. The systems take turns,
    because the speed of many machines changes from minute to minute."""
    runs = [{name: pool.run(*arguments) for name, pool in pools.items()} for _ in range(rounds)]
    return {
        name: {key: round(statistics.median(it[name][key] for it in runs), 2) for key in first}
        for name, first in runs[0].items()
    }


def of_locks(locks: dict[str, NewLock]) -> dict[str, dict[str, float]]:
    """The time to acquire and release a free lock, and the hand-overs of a contended one."""
    with contextlib.ExitStack() as stack:
        pools = {name: stack.enter_context(contenders(lock)) for name, lock in locks.items()}
        looped = _in_turns(pools, FREE_ROUNDS, 1, FREE_S)
        spaced = _in_turns(pools, FREE_ROUNDS, 1, FREE_S, APART_S)
        rows = {
            name: {"free_ms": looped[name]["mean_ms"], "spaced_ms": spaced[name]["median_ms"]}
            for name in locks
        }
        for count in PROCESSES:
            for name, found in _in_turns(pools, CONTENDED_ROUNDS, count, CONTENDED_S).items():
                for key in "holds_per_s", "hand_overs_per_s", "longest_ms":
                    rows[name][f"{key}_{count}"] = round(found[key])
    return rows


def of_spaced_calls(calls: dict[str, NewLock]) -> dict[str, float]:
    """The median milliseconds of a call by a single process, with a pause after each."""
    with contextlib.ExitStack() as stack:
        pools = {name: stack.enter_context(contenders(call, 1)) for name, call in calls.items()}
        found = _in_turns(pools, ROUNDS, 1, FREE_S, APART_S)
    return {name: row["median_ms"] for name, row in found.items()}


def of_own_locks(locks: dict[str, NewLock]) -> dict[str, int]:
    """The holds per second of processes that each have a lock of their own."""
    with contextlib.ExitStack() as stack:
        pools = {name: stack.enter_context(contenders(lock)) for name, lock in locks.items()}
        found = _in_turns(pools, CONTENDED_ROUNDS, max(PROCESSES), CONTENDED_S)
    return {name: round(row["holds_per_s"]) for name, row in found.items()}


def of_held_locks(new_client: Callable[[], quorate.AsyncClient]) -> dict[str, float]:
    """The percent of one core that a client needs for HELD_LOCKS locks, and how many it kept."""

    async def hold() -> dict[str, float]:
        client = new_client()
        locks = [client.lock(f"held/{number}") for number in range(HELD_LOCKS)]
        for first in range(0, HELD_LOCKS, 500):
            await asyncio.gather(*(lock.acquire() for lock in locks[first : first + 500]))
        await asyncio.sleep(1)  # until each holder watches its key
        began, used_s = time.monotonic(), time.process_time()
        await asyncio.sleep(HELD_S)
        percent = 100 * (time.process_time() - used_s) / (time.monotonic() - began)
        return {"held_percent": round(percent, 1), "held": sum(lock.held for lock in locks)}

    results = FORK.Queue()
    with processes(1, lambda _: results.put(asyncio.new_event_loop().run_until_complete(hold()))):
        found: dict[str, float] = results.get(timeout=300)
    return found


def of_store(service: Service) -> dict[str, Any]:
    """The load of idle workers on a database, and the cost of a store to a new process."""
    place, row = service.places[0], {}
    if service.pid is not None:
        row["idle_workers"] = IDLE_WORKERS
        row["idle_database_percent"], row["idle_worker_percent"] = _idle(place, service.pid)

    def fill(_: int) -> None:
        with quorate.Client(place) as client:
            for first in range(0, KEYS, 100):
                keys = (quorate.Key(f"key/{first + number}") for number in range(100))
                client.txn(then=[key.put("x" * VALUE_BYTES) for key in keys])

    with processes(1, fill) as (filler,):
        filler.join()
    took_s, size = subprocess.check_output([sys.executable, "-c", READER, place]).split()
    memory = {"keys": KEYS, "memory_mb": round(int(size) / 1e6)}
    return row | memory | {"first_read_ms": round(1000 * float(took_s))}


def _idle(place: str, database_pid: int) -> tuple[float, float]:
    """The percent of one core that the database, and each worker, needs while no job is due."""
    ready = FORK.Semaphore(0)

    def work(number: int) -> None:
        time.sleep(number // 10 * START_S)
        client = quorate.Client(place, timeout=60)

        @client.singleton("listener")
        def listen(run: quorate.SingletonRun) -> None:
            run.sleep(3600)

        @client.cron("0 0 29 2 *", name="report")
        def report() -> None:
            pass

        client.start()
        client.get("ready")
        ready.release()
        time.sleep(3600)

    with processes(IDLE_WORKERS, work) as workers:
        assert all(ready.acquire(timeout=60) for _ in workers)
        time.sleep(SETTLE_S)
        groups = [database_pid], [worker.pid for worker in workers]
        before = list(map(_processor_s, groups))
        time.sleep(IDLE_S)
        database_s, workers_s = (_processor_s(it) - s for it, s in zip(groups, before, strict=True))
    return round(100 * database_s / IDLE_S, 1), round(100 * workers_s / IDLE_S / IDLE_WORKERS, 2)


def _processor_s(pids: list[int]) -> float:
    """The processor time of processes and their children, also of those that have ended."""
    total_s = 0.0
    for parent in map(psutil.Process, pids):
        for process in (parent, *parent.children()):
            with contextlib.suppress(psutil.NoSuchProcess):
                total_s += sum(process.cpu_times()[:4])
    return total_s
