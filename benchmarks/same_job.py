"""Runs the same job on a replicated object, on PostgreSQL, on SQLite and on ZODB.

The job is a scoreboard of 5,000 records. In the part `lookups`, each operation uses one record. In
the part `searches`, operations look at all records. The part `network` repeats `lookups` through a
proxy that delays all data. Each process has one blocking caller. The run is aborted unless the
points have grown by exactly the number of changes.

To run a part: `make bench PART=objects-lookups`. ARGS=--help lists the options.
"""

import argparse
import contextlib
import json
import os
import random
import sqlite3
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from importlib.metadata import version
from itertools import product
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

import psutil

from benchmarks import lock_services, scoreboards
from benchmarks.counters import Place
from benchmarks.delay_proxy import DelayedNetwork
from benchmarks.machine import describe_machine
from benchmarks.objects import Barrier, Load, Row, System, in_processes
from benchmarks.scoreboards import Scoreboard

RECORDS = 5000
READS_PER_WRITE = 19
PEERS = "psycopg", "Django", "ZODB", "ZEO"


class Mix(NamedTuple):
    """What a caller repeats: one write, and then READS_PER_WRITE reads, if there is a read."""

    write: Callable[[], object]
    read: Callable[[], object] | None = None


class Round(NamedTuple):
    """What one process has done in one round."""

    writes: int
    reads: int
    seconds: float


def on_any_record(operation: Callable[[int], object]) -> Callable[[], object]:
    """Return a function that applies an operation to a random record."""
    return lambda: operation(random.randrange(RECORDS))


def lookups(board: Scoreboard) -> dict[str, Mix]:
    """Return the mixes whose operations use one record each."""
    write = on_any_record(board.award)
    mixes = {
        "change any record": Mix(write),
        "change the same record": Mix(partial(board.award, 0)),
        "95 % up-to-date reads": Mix(write, on_any_record(board.current.points_of)),
    }
    if board.local is not None:
        mixes["95 % local reads"] = Mix(write, on_any_record(board.local.points_of))
    return mixes


def searches(board: Scoreboard) -> dict[str, Mix]:
    """Return the mixes that look at all records."""
    write = on_any_record(board.award)
    mixes = {
        "search and change": Mix(board.award_last),
        "95 % up-to-date reads": Mix(write, board.current.best_ten),
    }
    if board.local is not None:
        mixes["95 % local reads"] = Mix(write, board.local.best_ten)
    return mixes


class Part(NamedTuple):
    """The mixes of a part, and its numbers of processes.

    A part without `round_trip_ms` connects to the servers directly.
    """

    mixes: Callable[[Scoreboard], dict[str, Mix]]
    processes: list[int]
    round_trip_ms: float = 0


PARTS = {
    "lookups": Part(lookups, [1, 12]),
    "searches": Part(searches, [1]),
    "network": Part(lookups, [1, 12], round_trip_ms=1),
}


@contextlib.contextmanager
def running_systems(network: DelayedNetwork | None) -> Iterator[list[System]]:
    """Start the servers, perhaps behind proxies, and yield the systems that use them."""
    with contextlib.ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="same-job-")))
        url = stack.enter_context(lock_services.postgresql(directory)).places[0]
        port = stack.enter_context(scoreboards.zeo_server(directory / "data.fs"))
        local = [
            System("Quorate", "a folder", scoreboards.replicated, str(directory / "store")),
            System("SQLite", "", scoreboards.sqlite, str(directory / "board.db")),
        ]
        if network is not None:
            local = []  # these serve only their own machine
            direct = urlsplit(url).port
            url = url.replace(f":{direct}/", f":{stack.enter_context(network.proxy(direct))}/")
            port = str(stack.enter_context(network.proxy(int(port))))

        yield [
            *local,
            System("Quorate", "PostgreSQL", scoreboards.replicated, url),
            System("one UPDATE", "", partial(scoreboards.sql, in_one_statement=True), url),
            System("a transaction", "", partial(scoreboards.sql, in_one_statement=False), url),
            System("Django", "", scoreboards.django_model, url),
            System("ZODB", "", scoreboards.zodb, port),
        ]


def run_round(mix: Mix, seconds: float) -> Round:
    """Repeat a mix for some time, and at least once."""
    began_at = time.monotonic()
    writes = reads = 0
    while not writes or time.monotonic() < began_at + seconds:
        mix.write()
        writes += 1
        if mix.read is not None:
            for _ in range(READS_PER_WRITE):
                mix.read()
            reads += READS_PER_WRITE
    return Round(writes, reads, time.monotonic() - began_at)


def rate_of(together: Sequence[Round]) -> float:
    """Return the operations per second of all processes in one round."""
    operations = sum(each.writes + each.reads for each in together)
    return operations / max(each.seconds for each in together)


class Report(NamedTuple):
    """One process's rounds by mix, all its writes, and the growth of the points."""

    rounds: dict[str, list[Round]]
    writes: int
    increase: int | None


def run_rounds(
    part: Part,
    rounds: int,
    seconds: float,
    network: DelayedNetwork | None,
    board: Scoreboard,
    place: Place,
    barrier: Barrier,
) -> Report:
    """Run the mixes in turn, in step with the other processes."""
    mixes = part.mixes(board)
    before = board.total()  # this also fills the cache of each process
    barrier()
    writes = sum(run_round(mix, 0).writes for mix in mixes.values())  # warms up

    if network is not None:
        network.add_delay()
    measured: dict[str, list[Round]] = {}
    for _, name in product(range(rounds), mixes):
        barrier()
        done = run_round(mixes[name], seconds)
        measured.setdefault(name, []).append(done)
        writes += done.writes
    barrier()
    if network is not None:
        network.remove_delay()  # the check and the start of the next system are not measured
    return Report(measured, writes, board.total() - before if place.index == 0 else None)


def measure(system: System, processes: int, work: Callable[..., Report]) -> Iterator[Row]:
    """Yield a row for each mix. Exits if the system has miscounted."""
    load = Load(processes, RECORDS)
    reports: list[Report] = in_processes(system, load, work)
    if reports[0].increase != sum(report.writes for report in reports):
        sys.exit(f"{system.name} has lost or doubled a change under {load}")

    for mix in reports[0].rounds:
        by_process = (report.rounds[mix] for report in reports)
        rates = list(map(rate_of, zip(*by_process, strict=True)))
        yield {
            "system": system.name,
            "store": system.store,
            "processes": processes,
            "mix": mix,
            "per_s": round(statistics.mean(rates), 1),
            "rounds": [round(rate, 1) for rate in rates],
        }


def describe_run(*peers: str) -> Row:
    """Return the machine, how busy it is, and the versions of some packages."""
    return {
        "machine": describe_machine(),
        "load_before": round(os.getloadavg()[0], 1),
        # The load average still includes a benchmark that has just ended, and this figure does not.
        "busy_percent_before": round(psutil.cpu_percent(interval=1)),
        "records": RECORDS,
        "peers": {name: version(name) for name in peers},
    }


def main() -> None:
    """Print the rows of one part as JSON."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=PARTS)
    parser.add_argument("--processes", type=int, nargs="+", help="the numbers of processes")
    parser.add_argument("--rounds", type=int, default=3, help="rounds for each figure")
    parser.add_argument("--seconds", type=float, default=2.0, help="the duration of a round")
    options, began_at = parser.parse_args(), time.monotonic()
    part = PARTS[options.part]
    output = describe_run(*PEERS) | {"rounds": options.rounds, "seconds": options.seconds}
    output["peers"]["SQLite"] = sqlite3.sqlite_version
    scoreboards.preload()

    network = None
    if part.round_trip_ms:
        network = DelayedNetwork()
        output["round_trip_ms"] = round(network.calibrate(part.round_trip_ms), 2)
        network.remove_delay()

    rows = []
    work = partial(run_rounds, part, options.rounds, options.seconds, network)
    with running_systems(network) as systems:
        for processes in options.processes or part.processes:
            for system in systems:
                for row in measure(system, processes, work):
                    print(f"{time.monotonic() - began_at:3.0f} s", *row.values(), file=sys.stderr)
                    rows.append(row)
    output |= {"rows": rows, "total_s": round(time.monotonic() - began_at)}
    print(json.dumps(output, indent=1))


if __name__ == "__main__":
    main()
