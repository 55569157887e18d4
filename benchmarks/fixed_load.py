"""Measures what one change costs when more and more workers share the same load.

As behind a web server, each call goes to a random worker, and the total rate does not depend on the
number of workers. The largest number of workers also runs at full load, with the records in
many objects, and in a store that is low on space. The job and the systems are those of same_job.py.

To run it: `make bench PART=fixed-load`. ARGS=--help lists the options.
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import enum
import json
import multiprocessing
import random
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import NamedTuple

import psutil

import quorate
from benchmarks import lock_services, scoreboards
from benchmarks.counters import TIMEOUT_S, Place
from benchmarks.objects import Barrier, Load, Row, System, in_processes
from benchmarks.same_job import RECORDS, Round, describe_run, lookups, rate_of, run_round
from benchmarks.scoreboards import Scoreboard

WARM_UP_S = 0.6
"""How long the load runs before it is measured. Copies may apply changes late, so they must be as
far behind at the start of the measurement as at its end."""
START_S = 0.1
"""The time that all workers get to leave a barrier."""
OBJECTS = 100
USED_SHARE = 0.6
PAGES = 600
PAGE_BYTES = 12_000


class Shape(enum.StrEnum):
    """How Quorate's store differs from an empty one with one object. Django's table never does."""

    SPREAD = f"in {OBJECTS} objects"
    LOW_SPACE = f"at {100 * USED_SHARE:.0f} % of the quota"


@dataclass
class Page:
    """An object that only takes space."""

    text: str = ""

    @quorate.command
    def write(self) -> None:
        """Fill the page."""
        self.text = random.randbytes(PAGE_BYTES // 2).hex()


class Sample(NamedTuple):
    """What one worker has measured in one mix. The first worker adds the server's CPU time."""

    latencies_s: list[float]
    cpu_s: float
    full_load: Round | None = None


class FixedLoad:
    """The measurement of one system with one number of workers."""

    def __init__(
        self,
        system: System,
        find_servers: Callable[[], list[psutil.Process]],
        workers: int,
        options: argparse.Namespace,
        shape: Shape | None = None,
    ) -> None:
        self._shape = shape
        self._system = system
        self._find_servers = find_servers
        self._workers = workers
        self._rate = options.rate
        self._seconds = options.seconds
        self._has_full_load = shape is None and workers == max(options.workers)
        self._warm_up_calls = round(WARM_UP_S * self._rate)
        calls = self._warm_up_calls + round(self._seconds * self._rate)
        self._callers = random.Random(0).choices(range(workers), k=calls)
        self._starts_at = multiprocessing.RawValue("d")

    def rows(self) -> Iterator[Row]:
        """Yield a row for each mix. Exits if the system has miscounted."""
        load = Load(self._workers, 1, RECORDS, is_blocking=True)
        reports, increases = zip(*in_processes(self._system, load, self._work), strict=True)
        rounds = [each.full_load for report in reports for each in report.values()]
        writes = len(reports[0]) * len(self._callers) + sum(each.writes for each in rounds if each)
        if increases[0] != writes:
            sys.exit(f"{self._system.name} has lost or doubled a change under {load}")

        for mix in reports[0]:
            samples = [report[mix] for report in reports]
            latencies_s = [each for sample in samples for each in sample.latencies_s]
            full_load = [sample.full_load for sample in samples if sample.full_load]
            yield {
                "system": self._system.name,
                "store": self._system.store,
                "processes": self._workers,
                "mix": mix,
                "cpu_ms": round(1000 * sum(each.cpu_s for each in samples) / len(latencies_s), 2),
                "median_ms": round(1000 * statistics.median(latencies_s), 2),
                "full_load_per_s": round(rate_of(full_load), 1) if full_load else None,
            }

    def _work(
        self, board: Scoreboard, place: Place, barrier: Barrier
    ) -> tuple[dict[str, Sample], int]:
        """Run one worker. Returns its samples and, in the first one, the growth of the points."""
        mixes = {name: mix for name, mix in lookups(board).items() if mix.read is None}
        if self._shape is not None:
            mixes = {f"change any record, {self._shape}": mixes["change any record"]}
        total = board.total if place.index == 0 else lambda: 0
        board.current.points_of(0)
        board.award(place.index)  # the first call of a process is slower
        barrier()
        before = total()

        samples = {name: self._call(mix.write, place, barrier) for name, mix in mixes.items()}
        for name, mix in mixes.items() if self._has_full_load else ():
            barrier()
            samples[name] = samples[name]._replace(full_load=run_round(mix, self._seconds))
        barrier()
        return samples, total() - before

    def _call(self, write: Callable[[], object], place: Place, barrier: Barrier) -> Sample:
        """Make this worker's share of the calls, each at the time at which it is due."""
        servers = []
        if place.index == 0:
            servers = self._find_servers() or sys.exit("the server's processes were not found")
            self._starts_at.value = time.monotonic() + START_S
        barrier()

        latencies_s: list[float] = []
        for number, caller in enumerate(self._callers):
            due_at = self._starts_at.value + number / self._rate
            if number == self._warm_up_calls:
                time.sleep(max(due_at - time.monotonic(), 0))
                latencies_s.clear()
                servers_before, own_before_s = _cpu_times(servers), time.process_time()
            if caller == place.index:
                time.sleep(max(due_at - time.monotonic(), 0))
                write()
                # A call that had to wait for the previous one counts from when it was due.
                latencies_s.append(time.monotonic() - due_at)
        barrier()

        cpu_s = time.process_time() - own_before_s
        cpu_s += sum(after - servers_before[pid] for pid, after in _cpu_times(servers).items())
        return Sample(latencies_s, cpu_s)


def _cpu_times(processes: list[psutil.Process]) -> dict[int, float]:
    """Return the CPU seconds of those processes that still exist, by their ids."""
    times = {}
    for process in processes:
        with contextlib.suppress(psutil.NoSuchProcess):
            used = process.cpu_times()
            times[process.pid] = used.user + used.system
    return times


def _use_space(address: str) -> None:
    """Add objects without garbage, and set the quota so that USED_SHARE of it is used."""

    async def add_pages(client: quorate.AsyncClient, numbers: Iterator[int]) -> None:
        for number in numbers:
            async with client.replicated(f"pages/{number}", Page) as page:
                await page.call(Page.write)

    async def run() -> None:
        async with quorate.AsyncClient(address, timeout=TIMEOUT_S) as client:
            await asyncio.gather(*(client.delete_object(f"boards/{n}") for n in range(OBJECTS)))
            numbers = iter(range(PAGES))
            await asyncio.gather(*(add_pages(client, numbers) for _ in range(50)))
            await client.set_limits(quota_bytes=int((await client.info()).used_bytes / USED_SHARE))

    asyncio.run(run())


def _in_shape(system: System, shape: Shape) -> System:
    """Prepare the store for a shape, and return the system to measure."""
    if system.connect is not scoreboards.replicated:
        return system
    if shape is Shape.SPREAD:
        return system._replace(connect=partial(scoreboards.spread, objects=OBJECTS))
    with ProcessPoolExecutor(1) as pool:  # the workers must not inherit a copy of the store
        pool.submit(_use_space, system.address).result()
    return system


def measure(options: argparse.Namespace) -> Iterator[Row]:
    """Start the servers, and yield the rows of all systems."""

    def folder_daemon() -> list[psutil.Process]:
        processes = psutil.process_iter(["cmdline"])
        return [each for each in processes if folder in (each.info["cmdline"] or ())]

    def postgres() -> list[psutil.Process]:
        return psutil.Process(database.pid).children(recursive=True)

    with (
        tempfile.TemporaryDirectory(prefix="fixed-load-") as directory,
        lock_services.postgresql(Path(directory)) as database,
    ):
        folder, url = str(Path(directory, "store").resolve()), database.places[0]
        systems = {
            System("Quorate", "a folder", scoreboards.replicated, folder): folder_daemon,
            System("Quorate", "PostgreSQL", scoreboards.replicated, url): postgres,
            System("Django", "", scoreboards.django_model, url): postgres,
        }
        for workers in options.workers:
            for system, find_servers in systems.items():
                yield from FixedLoad(system, find_servers, workers, options).rows()
        for shape in Shape:
            for system, find_servers in systems.items():
                shaped, workers = _in_shape(system, shape), max(options.workers)
                yield from FixedLoad(shaped, find_servers, workers, options, shape).rows()


def main() -> None:
    """Print the rows as JSON."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--workers", type=int, nargs="+", default=[1, 8, 32])
    parser.add_argument("--rate", type=int, default=50, help="calls per second of all workers")
    parser.add_argument("--seconds", type=float, default=4.0, help="the duration for each figure")
    options, began_at = parser.parse_args(), time.monotonic()
    output = describe_run("Django") | {"rate": options.rate, "seconds": options.seconds}
    scoreboards.preload()

    rows = []
    for row in measure(options):
        print(f"{time.monotonic() - began_at:3.0f} s", *row.values(), file=sys.stderr)
        rows.append(row)
    output |= {"rows": rows, "total_s": round(time.monotonic() - began_at)}
    print(json.dumps(output, indent=1))


if __name__ == "__main__":
    main()
