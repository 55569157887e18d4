"""Measures counters in a replicated object and a state machine on PostgreSQL, and in Redis.

All systems are measured under one load before the next load begins, so that a slow drift of the
machine affects them alike. Each measurement checks that every call has counted exactly once.

To run it: `make bench PART=objects-counters`. ARGS=--help lists the options.
"""

import argparse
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
from multiprocessing.connection import wait
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks import counters, lock_services
from benchmarks.counters import TIMEOUT_S, Counters, Place
from benchmarks.machine import describe_machine
from support.prerequisites import path_with

LAYERS = {"state machine": counters.state_machine, "MutableMapping": counters.replicated}
PROCESSES = 1, 3, 12
FEW_ITEMS, MANY_ITEMS = 100, 50_000

Row = dict[str, Any]
Barrier = Callable[[], object]


class System(NamedTuple):
    """A way to keep shared data. `store` is empty unless the system is a layer of Quorate."""

    name: str
    store: str
    connect: Callable[[Place], AbstractContextManager[Any]]
    address: str


class Load(NamedTuple):
    """Blocking callers. With FEW_ITEMS, all use the same item. Otherwise, each call picks one."""

    processes: int
    items: int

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
        place = Place(system.address, f"{system.name} of {load.items}", index)
        with system.connect(place) as connection:
            if index == 0 and load.items:
                connection.fill(load.items)
            barrier()
            result = work(connection, place, barrier)
            barrier()  # closing a connection must not slow down a process that is still measuring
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


@contextlib.contextmanager
def started_systems() -> Iterator[list[System]]:
    """Run one server of PostgreSQL and one of Redis, both of which flush each write."""
    os.environ["PATH"] = path_with("redis-server")
    with tempfile.TemporaryDirectory(prefix=".bench-", dir=".") as folder:
        directory, port = Path(folder).absolute(), lock_services.free_port()
        command = ["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", ""]
        command += ["--dir", str(directory), "--appendonly", "yes", "--appendfsync", "always"]
        with (
            lock_services.server(command, str(port), port),
            lock_services.postgresql(directory) as database,
        ):
            ours = (
                System(name, "PostgreSQL", it, database.places[0]) for name, it in LAYERS.items()
            )
            yield [*ours, System("Redis with fsync", "", counters.redis, str(port))]


def measure(system: System, load: Load, rounds: int, seconds: float) -> Row:
    """Measure the calls per second. Exits if the system miscounts."""

    def make_calls(connection: Counters, _: Place, barrier: Barrier) -> Report:
        before, timed, results = connection.total(), [], []
        for duration_s in (0, *[seconds] * rounds):  # the first round only warms up
            barrier()
            began_at, count = time.monotonic(), len(results)
            while len(results) == count or time.monotonic() < began_at + duration_s:
                key = load.next_key()
                results.append((key, connection.add(key)))
            timed.append((len(results) - count, time.monotonic() - began_at))
        barrier()
        return Report(timed[1:], results, connection.total() - before)

    reports: list[Report] = in_processes(system, load, make_calls)
    results = [result for report in reports for result in report.results]
    if not {report.increase for report in reports} == {len(results)} == {len(set(results))}:
        sys.exit(f"{system.name} has lost or doubled a call under {load}")
    rates = [
        sum(calls for calls, _ in each) / max(duration_s for _, duration_s in each)
        for each in zip(*(report.rounds for report in reports), strict=True)
    ]
    return {
        "system": system.name,
        "store": system.store,
        **load._asdict(),
        "calls_per_s": round(statistics.median(rates), 1),
        "rounds": [round(rate) for rate in rates],
    }


def main() -> None:
    """Print a row for each load and system as JSON."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=3, help="rounds for each figure")
    parser.add_argument("--seconds", type=float, default=0.7, help="the duration of a round")
    options = parser.parse_args()
    output = {"machine": describe_machine(), "load_before": round(os.getloadavg()[0], 1)}
    rows = []
    with started_systems() as systems:
        for items, count, system in itertools.product((MANY_ITEMS, FEW_ITEMS), PROCESSES, systems):
            rows.append(measure(system, Load(count, items), options.rounds, options.seconds))
            print(*rows[-1].values(), file=sys.stderr)
    print(json.dumps(output | vars(options) | {"rows": rows}, indent=1))


if __name__ == "__main__":
    main()
