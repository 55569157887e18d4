"""What a lock and a store cost when each user is a process of its own; a part of locks.py.

The processes are forked, because starting a hundred interpreters would take most of the time.
"""

from __future__ import annotations

import asyncio
import contextlib
import multiprocessing
import statistics
import subprocess
import sys
import time
from collections.abc import Awaitable, Callable, Iterator
from typing import Any

import psutil
import psycopg  # noqa: F401 (so that each forked process need not import it)
from lock_services import Service

import quorate

FREE_S = 2.0
ROUNDS = 21
CALLS_PER_ROUND = 48
CONTENDED_S = 4.0
PROCESSES = (4, 16)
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
NewLock = Callable[[], Callable[[], Any]]
"""Connects, and returns a function that gives a lock for `with`."""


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


def of_lock(new_lock: NewLock) -> dict[str, Any]:
    """The time to acquire and release a free lock, and the hand-overs of a contended one."""
    (took,), _ = _contend(new_lock, 1, FREE_S)
    row: dict[str, Any] = {"free_ms": round(1000 * statistics.median(took), 2)}
    for count in PROCESSES:
        times, hand_overs = _contend(new_lock, count, CONTENDED_S)
        row[f"holds_per_s_{count}"] = round(sum(map(len, times)) / CONTENDED_S)
        row[f"hand_overs_per_s_{count}"] = round(hand_overs / CONTENDED_S)
        row[f"longest_ms_{count}"] = round(1000 * max(map(max, times)))
    return row


def _contend(new_lock: NewLock, count: int, seconds: float) -> tuple[list[list[float]], int]:
    """How long each hold took in each process, and how often the lock changed its process."""
    start, results = FORK.Barrier(count), FORK.Queue()
    holder, hand_overs = FORK.RawValue("i"), FORK.RawValue("i")  # guarded by the lock under test

    def contend(me: int) -> None:
        lock, took = new_lock(), []
        with lock():  # connects
            pass
        start.wait()
        end = time.monotonic() + seconds
        while (began := time.monotonic()) < end:
            with lock():
                hand_overs.value += holder.value != me
                holder.value = me
            took.append(time.monotonic() - began)
        results.put(took)

    with processes(count, contend):
        return [results.get(timeout=60) for _ in range(count)], hand_overs.value


def of_calls(place: str) -> dict[str, Any]:
    """The times of single calls through both clients and of hand-overs, and where a blocking call
    spends its time. All take turns, and ratios are taken within a round, because the speed of many
    machines changes from minute to minute."""
    results = FORK.Queue()
    with processes(1, lambda _: results.put(_time_calls(place))):
        return {"calls": results.get(timeout=300)}


def _time_calls(place: str) -> dict[str, dict[str, float]]:
    client, async_client = quorate.Client(place), quorate.AsyncClient(place)
    value = bytes(VALUE_BYTES)

    def lock() -> None:
        with client.lock("calls"):
            pass

    async def async_lock() -> None:
        async with async_client.lock("calls"):
            pass

    calls = {
        "put": (lambda: client.put("a", value), lambda: async_client.put("a", value)),
        "get": (lambda: client.get("a"), lambda: async_client.get("a")),
        "lock": (lock, async_lock),
    }
    rounds = []
    with _contenders(lock) as time_hand_over, asyncio.Runner() as runner:
        for _ in range(ROUNDS):
            times = {}
            for name, (call, async_call) in calls.items():
                async_ms = runner.run(_time_async_call(async_call))
                own = times[name] = _time_call(call) | {"asyncio_ms": async_ms}
                own["to_asyncio"] = own["blocking_ms"] / async_ms
            for count in PROCESSES:
                times[f"hand_over_{count}"] = {"blocking_ms": time_hand_over(count)}
            for own in times.values():
                own["in_puts"] = own["blocking_ms"] / times["put"]["blocking_ms"]
            rounds.append(times)
        client.close()
    return {
        name: {key: round(statistics.median(it[name][key] for it in rounds), 3) for key in own}
        for name, own in rounds[0].items()
    }


@contextlib.contextmanager
def _contenders(hold: Callable[[], None]) -> Iterator[Callable[[int], float]]:
    """A function that lets so many processes contend, and returns the milliseconds for one hold."""
    pipes = [FORK.Pipe() for _ in range(max(PROCESSES))]

    def contend(number: int) -> None:
        _, pipe = pipes[number]
        while True:
            for _ in range(pipe.recv()):
                hold()
            pipe.send(None)

    def time_hold(count: int) -> float:
        holds = 2 * CALLS_PER_ROUND // count
        began = time.perf_counter()
        for pipe, _ in pipes[:count]:
            pipe.send(holds)
        for pipe, _ in pipes[:count]:
            pipe.recv()
        return 1000 * (time.perf_counter() - began) / (holds * count)

    with processes(len(pipes), contend):
        time_hold(len(pipes))  # connects
        yield time_hold


def _time_call(call: Callable[[], object]) -> dict[str, float]:
    """The time of one call, and the processor time of its thread and of all other threads."""
    clocks = time.perf_counter, time.thread_time, time.process_time
    before = [clock() for clock in clocks]
    for _ in range(CALLS_PER_ROUND):
        call()
    took, thread, process = (
        1000 * (clock() - began) / CALLS_PER_ROUND
        for clock, began in zip(clocks, before, strict=True)
    )
    return {"blocking_ms": took, "caller_ms": thread, "background_ms": process - thread}


async def _time_async_call(call: Callable[[], Awaitable[object]]) -> float:
    began = time.perf_counter()
    for _ in range(CALLS_PER_ROUND):
        await call()
    return 1000 * (time.perf_counter() - began) / CALLS_PER_ROUND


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
