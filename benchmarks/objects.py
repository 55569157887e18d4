"""Measures counters in replicated objects and state machines, in Redis and in PySyncObj.

All systems are measured under one load before the next load begins, so that a slow drift of the
machine affects them alike. Each measurement checks that every call has counted exactly once.

To run it: `make bench PART=objects`. ARGS=--help lists the options.
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import itertools
import json
import multiprocessing
import os
import random
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from functools import partial
from importlib.metadata import version
from multiprocessing.connection import wait
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks import counters, lock_services
from benchmarks.counters import TIMEOUT_S, Counters, Place
from benchmarks.machine import describe_machine
from quorate import LocalCluster
from support.prerequisites import path_with

PARTS = "tasks", "redis", "pysyncobj"
STORES = "Paxos", "PostgreSQL"
LAYERS = {
    "state machine": counters.state_machine,
    "MutableMapping": partial(counters.replicated, counters.InMapping),
    "dict": partial(counters.replicated, counters.InDict),
}
TUNINGS: dict[str, dict[str, Any]] = {
    "PySyncObj without batches": {"appendEntriesUseBatch": False},
    "PySyncObj with ticks of 1 ms": {"autoTickPeriod": 0.001, "appendEntriesPeriod": 0.001},
}
FEW_ITEMS, MANY_ITEMS = 100, 50_000
TASKS = 64

Row = dict[str, Any]
Barrier = Callable[[], object]


class System(NamedTuple):
    """A way to keep shared data. `store` is empty unless the system is a layer of Quorate."""

    name: str
    store: str
    connect: Callable[[Place], AbstractContextManager[Any]]
    address: str


class Load(NamedTuple):
    """The callers. With FEW_ITEMS, all use the same item. Otherwise, each call picks one."""

    processes: int
    callers: int
    items: int
    is_blocking: bool

    def next_key(self) -> str:
        """Choose the item of a call."""
        return "0" if self.items == FEW_ITEMS else str(random.randrange(self.items))


class Report(NamedTuple):
    """What one process has seen: the calls and the duration of each round, and all results."""

    rounds: list[tuple[int, float]]
    results: list[tuple[str, int]]
    increase: int


def in_processes(system: System, load: Load, work: Callable[..., Any]) -> list[Any]:
    """Call `work(connection, place, barrier)` in each process, once the data has been filled in."""
    context = multiprocessing.get_context("fork")
    barrier = context.Barrier(load.processes, timeout=2 * TIMEOUT_S).wait

    def run(index: int, pipe: Any) -> None:
        loop = None if load.is_blocking else counters.start_loop()
        place = Place(system.address, f"{system.name} of {load.items}", index, loop)
        with system.connect(place) as connection:
            if index == 0 and load.items:
                connection.fill(load.items)
            barrier()
            result = work(connection, place, barrier)
            barrier()  # a replica of PySyncObj must stay until the others have finished
        pipe.send(result)

    results = {}
    with contextlib.ExitStack() as stack:
        pipes = []
        for index in range(load.processes):
            receiver, sender = context.Pipe(duplex=False)
            process = context.Process(target=run, args=(index, sender))
            process.start()
            sender.close()
            stack.callback(process.join)
            stack.callback(process.kill)
            pipes.append(stack.enter_context(receiver))
        while waiting := [pipe for pipe in pipes if pipe not in results]:
            ready = wait(waiting, 5 * TIMEOUT_S) or sys.exit(f"{system.name} does not respond")
            results |= {pipe: pipe.recv() for pipe in ready}  # EOFError if a process has failed
    return [results[pipe] for pipe in pipes]


class Benchmark:
    """The servers and the measurements of one run. Each part returns its rows."""

    def __init__(self, stack: contextlib.ExitStack, rounds: int, seconds: float) -> None:
        self._stack = stack
        self._rounds = rounds
        self._seconds = seconds
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix=".bench-", dir="."))
        self._directory = Path(folder).absolute()
        cluster = stack.enter_context(LocalCluster(self._directory / "cluster", port=0))
        database = stack.enter_context(lock_services.postgresql(self._directory))
        self._addresses = {"Paxos": cluster.connection_string, "PostgreSQL": database.places[0]}
        self._measured: dict[tuple[str, str, Load], Row] = {}

    def tasks(self) -> Iterator[Row]:
        """Compare the two layers and the two kinds of field, with many tasks in each process."""
        for items in MANY_ITEMS, FEW_ITEMS:
            # The callers of a large dict would only wait for each other, for many seconds.
            for system in self._quorate(has_dict=items == FEW_ITEMS):
                yield self._rate(system, Load(3, TASKS, items, is_blocking=False))

    def redis(self) -> Iterator[Row]:
        """Compare both layers with Redis, for blocking callers. Each system has one server."""
        os.environ["PATH"] = path_with("redis-server")
        port = lock_services.free_port()
        command = ["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", ""]
        command += ["--dir", str(self._directory), "--appendonly", "yes", "--appendfsync", "always"]
        self._stack.enter_context(lock_services.server(command, str(port), port))
        systems = [
            *(system for system in self._quorate() if system.store == "PostgreSQL"),
            System("Redis with fsync", "", counters.redis, str(port)),
        ]
        for items, processes, system in itertools.product(
            (MANY_ITEMS, FEW_ITEMS), (1, 3, 12), systems
        ):
            yield self._rate(system, Load(processes, 1, items, is_blocking=True))

    def pysyncobj(self) -> Iterator[Row]:
        """Compare both layers with PySyncObj, whose three replicas are the calling processes."""
        for callers in (1, TASKS):
            load = Load(3, callers, FEW_ITEMS, is_blocking=callers == 1)
            for system in self._quorate():
                yield self._rate(system, load)
            for name, settings in TUNINGS.items():
                replicas = [f"127.0.0.1:{lock_services.free_port()}" for _ in range(3)]
                connect = partial(counters.pysyncobj, settings, self._directory)
                yield self._rate(System(name, "", connect, ",".join(replicas)), load)

    def _quorate(self, *, has_dict: bool = False) -> list[System]:
        return [
            System(layer, store, connect, self._addresses[store])
            for store in STORES
            for layer, connect in LAYERS.items()
            if has_dict or layer != "dict"
        ]

    def _rate(self, system: System, load: Load) -> Row:
        """Measure the calls per second, unless another part has. Exits if Quorate miscounts."""
        key = system.name, system.store, load
        if key in self._measured:
            return self._measured[key]
        reports: list[Report] = in_processes(system, load, partial(self._call, load))
        results = [result for report in reports for result in report.results]
        increases = {report.increase for report in reports}
        counted_once = increases == {len(results)} == {len(set(results))}
        if system.store and not counted_once:
            sys.exit(f"{system.name} on {system.store} has lost or doubled a call under {load}")
        rates = [
            sum(calls for calls, _ in each) / max(seconds for _, seconds in each)
            for each in zip(*(report.rounds for report in reports), strict=True)
        ]
        calls = [sum(count for count, _ in report.rounds) for report in reports]
        self._measured[key] = {
            "system": system.name,
            "store": system.store,
            **load._asdict(),
            "calls_per_s": round(statistics.median(rates), 1),
            "rounds": [round(rate) for rate in rates],
            "fairness": round(min(calls) / max(calls), 2),
            "counted_once": counted_once,
        }
        return self._measured[key]

    def _call(self, load: Load, connection: Counters, place: Place, barrier: Barrier) -> Report:
        """Make the calls of one process."""
        results: list[tuple[str, int]] = []

        def block(end_at: float) -> None:
            while True:
                key = load.next_key()
                results.append((key, connection.add(key)))
                if time.monotonic() >= end_at:
                    return

        async def task(end_at: float) -> None:
            while True:
                key = load.next_key()
                results.append((key, await connection.add(key)))
                if time.monotonic() >= end_at:
                    return

        async def tasks(end_at: float) -> None:
            await asyncio.gather(*(task(end_at) for _ in range(load.callers)))

        before, rounds = connection.total(), []
        for seconds in (0, *[self._seconds] * self._rounds):  # the first round only warms up
            barrier()
            began_at, count = time.monotonic(), len(results)
            place.finish((block if load.is_blocking else tasks)(began_at + seconds))
            rounds.append((len(results) - count, time.monotonic() - began_at))
        barrier()
        return Report(rounds[1:], results, connection.total() - before)


def main() -> None:
    """Print the rows of the chosen parts as JSON."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--parts", nargs="+", choices=PARTS, default=PARTS)
    parser.add_argument("--rounds", type=int, default=3, help="rounds for each figure")
    parser.add_argument("--seconds", type=float, default=0.7, help="the duration of a round")
    options, began_at = parser.parse_args(), time.monotonic()
    output = {
        "machine": describe_machine(),
        "load_before": round(os.getloadavg()[0], 1),
        "rounds": options.rounds,
        "seconds": options.seconds,
        "peer": version("pysyncobj") if "pysyncobj" in options.parts else None,
    }
    with contextlib.ExitStack() as stack:
        benchmark = Benchmark(stack, options.rounds, options.seconds)
        for part in options.parts:
            output[part] = []
            for row in getattr(benchmark, part)():
                print(f"{time.monotonic() - began_at:3.0f} s", part, *row.values(), file=sys.stderr)
                output[part].append(row)
    print(json.dumps(output | {"total_s": round(time.monotonic() - began_at)}, indent=1))


if __name__ == "__main__":
    main()
