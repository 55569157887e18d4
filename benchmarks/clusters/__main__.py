"""Runs the job of same_job.py on three replicas of Quorate, etcd, ZooKeeper, NATS and PostgreSQL.

The part `rates` measures operations per second with one blocking caller in each process, and the
part `tasks` does so with many asyncio tasks. The part `stores` compares Quorate's cluster with its
store on PostgreSQL. The part `faults` kills or freezes the leader while three processes write.

The run is aborted if a system loses a change, or applies one twice although no call has failed.
Under scripts/with-delay, every link has the delay of a network.

To run all parts: `make bench PART=clusters`. ARGS=--help lists the options.
"""

import argparse
import contextlib
import json
import multiprocessing
import os
import random
import signal
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from functools import partial
from itertools import product
from multiprocessing.synchronize import Event
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks import scoreboards
from benchmarks.clusters import async_clients, clients, servers, tasks
from benchmarks.clusters.servers import REPLICAS, Cluster, retry
from benchmarks.counters import Place
from benchmarks.delay_proxy import loopback_round_trip_ms
from benchmarks.objects import Barrier, Load, Row, System, in_processes
from benchmarks.same_job import RECORDS, Round, describe_run, lookups, rate_of, run_round
from benchmarks.scoreboards import Scoreboard, first_players

PROCESSES = {"rates": (1, 12), "stores": (1, 2, 4, 12)}
ROUNDS = {"rates": 5, "stores": 3, "tasks": 5, "faults": 10}
JVM_WARM_UP_ROUNDS = 6
WARM_UP_WRITES = 3
"""How often each process runs a mix before it is measured. The reads in between are enough
for Quorate's client to connect to the followers, so that no round includes a handshake."""
FAULTS = {"killed": signal.SIGKILL, "silent": signal.SIGSTOP}
CALLS_AFTER_FAULT = 30
STAGGER_S = 2.0
"""The time between the starts of two trials that overlap. A trial keeps the CPUs busy for about a
second, and a client with a short timeout would fail more often if they were saturated."""


class Setup(NamedTuple):
    """The servers of a system, and its client.

    After one of the `slow_faults`, the system does nothing until a timeout of at least a second has
    expired. The trials of such a fault may overlap. With `connect_async`, asyncio tasks are
    measured, and `connect` only creates and counts the points.
    """

    name: str
    serve: Callable[[Path], AbstractContextManager[Cluster]]
    connect: Callable[[Place], AbstractContextManager[Scoreboard]]
    slow_faults: tuple[str, ...] = ()
    connect_async: tasks.Connect | None = None


QUORATE = Setup("Quorate", servers.quorate, scoreboards.replicated)
ZOOKEEPER = Setup("ZooKeeper", partial(servers.zookeeper, jvm_options=()), clients.zookeeper)
SETUPS = {
    "rates": [
        QUORATE,
        Setup("etcd", servers.etcd, clients.etcd),
        ZOOKEEPER,
        Setup("NATS", servers.nats, clients.nats_bucket),
        Setup("Django", servers.postgresql, scoreboards.django_model),
        Setup("state machine", servers.quorate, scoreboards.state_machine),
        Setup("one UPDATE", servers.postgresql, partial(scoreboards.sql, in_one_statement=True)),
    ],
    "stores": [
        QUORATE._replace(name="a cluster"),
        Setup("PostgreSQL", servers.postgresql, scoreboards.replicated),
    ],
    "tasks": [
        QUORATE._replace(connect_async=async_clients.replicated),
        Setup("etcd", servers.etcd, clients.etcd, connect_async=async_clients.etcd),
        ZOOKEEPER._replace(connect_async=async_clients.zookeeper),
        Setup("NATS", servers.nats, clients.nats_bucket, connect_async=async_clients.nats_bucket),
        Setup(
            "PostgreSQL",
            servers.postgresql,
            partial(scoreboards.sql, in_one_statement=True),
            connect_async=async_clients.postgresql,
        ),
    ],
    "faults": [
        QUORATE,
        Setup("etcd", servers.etcd, partial(clients.etcd, timeout_s=1), tuple(FAULTS)),
        Setup(
            "etcd, tuned",
            partial(servers.etcd, is_tuned=True),
            partial(clients.etcd, timeout_s=clients.TUNED_TIMEOUT_S),
        ),
        Setup("ZooKeeper", servers.zookeeper, clients.zookeeper, ("silent",)),
        Setup(
            "ZooKeeper, tuned",
            partial(servers.zookeeper, is_tuned=True),
            partial(clients.zookeeper, is_tuned=True),
        ),
        Setup("NATS", servers.nats, partial(clients.nats_bucket, is_tuned=True), tuple(FAULTS)),
    ],
}


def run_callers(setup: Setup, addresses: list[str], work: Callable[..., Any]) -> list[Any]:
    """Call `work(board, place, barrier)` in one process for each address, on the existing data."""

    def connect(place: Place) -> AbstractContextManager[Scoreboard]:
        return setup.connect(place._replace(address=addresses[place.index]))

    load = Load(len(addresses), items=0)
    return in_processes(System(setup.name, "", connect, ""), load, work)


def at_leader(cluster: Cluster) -> list[str]:
    """Return the address for one caller that connects to the leader."""
    return [cluster.address_from(retry(cluster.find_leader))]


@contextlib.contextmanager
def filled_cluster(setup: Setup, records: int) -> Iterator[Cluster]:
    """Start a new cluster, and create the players."""
    with (
        tempfile.TemporaryDirectory(prefix="clusters-") as directory,
        setup.serve(Path(directory)) as cluster,
    ):
        run_callers(
            setup, at_leader(cluster), lambda board, *_: retry(partial(board.fill, records))
        )
        yield cluster


def awarded_points(records: int, board: Scoreboard, *_: object) -> int:
    """Return by how much the points have grown since the players were created."""
    return retry(board.total) - sum(points for *_, points in first_players(records))


def run_mixes(
    seconds: float, board: Scoreboard, _: Place, barrier: Barrier
) -> tuple[int, dict[str, Round]]:
    """Run each mix in step with the other processes. Returns all writes, and the rounds."""
    if board.local is not None:
        board.total()  # fills the cache of this process
    writes, rounds = 0, {}
    for name, mix in lookups(board).items():
        writes += sum(run_round(mix, 0).writes for _ in range(WARM_UP_WRITES))
        barrier()
        rounds[name] = run_round(mix, seconds)
        writes += rounds[name].writes
        barrier()
    return writes, rounds


def measure_rates(
    setups: list[Setup], shapes: dict[str, tuple[int, int]], rounds: int, seconds: float
) -> Iterator[Row]:
    """Yield a row for each round, shape, system and mix.

    `shapes` has the number of processes, and of the callers in each, by their label.
    """

    def run(setup: Setup, processes: int, callers: int) -> dict[str, float]:
        addresses = at_leader(clusters[setup]) * processes
        if setup.connect_async is None:
            reports = run_callers(setup, addresses, partial(run_mixes, seconds))
        else:
            unconnected = setup._replace(connect=lambda it: contextlib.nullcontext(it.address))
            work = partial(tasks.run_mixes, setup.connect_async, callers, seconds)
            reports = run_callers(unconnected, addresses, work)
        counts, by_process = zip(*reports, strict=True)
        writes[setup] += sum(counts)
        return {mix: rate_of([each[mix] for each in by_process]) for mix in by_process[0]}

    with contextlib.ExitStack() as stack:
        clusters = {setup: stack.enter_context(filled_cluster(setup, RECORDS)) for setup in setups}
        writes = dict.fromkeys(setups, 0)
        for setup, _ in product(setups, range(JVM_WARM_UP_ROUNDS)):
            if setup.name == ZOOKEEPER.name:
                run(setup, len(REPLICAS), min(callers for _, callers in shapes.values()))

        for _, (label, shape), setup in product(range(rounds), shapes.items(), setups):
            for mix, rate in run(setup, *shape).items():
                yield {"system": setup.name, "load": f"{label} × {mix}", "per_s": round(rate, 1)}

        for setup, cluster in clusters.items():
            (awarded,) = run_callers(setup, at_leader(cluster), partial(awarded_points, RECORDS))
            if awarded != writes[setup]:
                sys.exit(f"{setup.name} has applied {awarded} of {writes[setup]} changes")


class FaultReport(NamedTuple):
    """What one process has seen: the duration of each change, its errors, and all new points."""

    durations_s: list[float]
    errors: list[str]
    awarded: int


def write_through_fault(
    inject: Callable[[], None], has_failed: Event, board: Scoreboard, place: Place, barrier: Barrier
) -> FaultReport:
    """Change this process's own record until the cluster has recovered from the fault."""

    def change() -> None:
        began_at = time.monotonic()
        retry(partial(board.award, place.index), errors)
        durations_s.append(time.monotonic() - began_at)

    durations_s: list[float] = []
    errors: list[str] = []
    if place.index == 0:
        threading.Timer(random.uniform(0.4, 0.9), inject).start()
    while not has_failed.is_set():
        change()
    for _ in range(CALLS_AFTER_FAULT):
        change()
    barrier()
    return FaultReport(durations_s, errors, awarded_points(len(REPLICAS), board))


def fail_leader(setup: Setup, fault: str, cluster: Cluster) -> Row:
    """Let the leader of a new cluster fail, while one caller for each replica writes."""

    def inject() -> None:
        # A new cluster may change its leader while the callers start. If the leader were looked up
        # before that, the fault would hit a follower, and the run would report almost no pause.
        leader.value = cluster.pids[retry(cluster.find_leader)]
        os.kill(leader.value, FAULTS[fault])
        has_failed.set()

    context = multiprocessing.get_context("fork")
    has_failed, leader = context.Event(), context.Value("i")
    addresses = list(map(cluster.address_from, REPLICAS))
    reports = run_callers(setup, addresses, partial(write_through_fault, inject, has_failed))
    with contextlib.suppress(ProcessLookupError):
        os.kill(leader.value, signal.SIGKILL)  # a frozen replica would ignore a request to stop

    durations_s = [duration for report in reports for duration in report.durations_s]
    errors = [error for report in reports for error in report.errors]
    doubled = reports[0].awarded - len(durations_s)
    if not 0 <= doubled <= len(errors):
        sys.exit(f"{setup.name} has applied {reports[0].awarded} of {len(durations_s)} changes")
    return {
        "system": setup.name,
        "fault": fault,
        "pause_s": round(max(durations_s), 2),
        "errors": len(errors),
        "error_types": sorted(set(errors)),
        "doubled": doubled,
    }


def overlapping_trials(setup: Setup, fault: str, count: int) -> list[Row]:
    """Start several clusters, and then let their leaders fail one after another."""

    def work(cluster: Cluster, place: Place, _: Barrier) -> Row:
        time.sleep(place.index * STAGGER_S)
        return fail_leader(setup, fault, cluster)

    # Starting and stopping a cluster takes much CPU time, which would lengthen the pauses of the
    # others. `in_processes` lets no trial begin before all clusters are up, and stops none of the
    # clusters before all trials have ended.
    system = System(setup.name, "", lambda _: filled_cluster(setup, len(REPLICAS)), "")
    return in_processes(system, Load(count, items=0), work)


def measure_faults(setups: list[Setup], rounds: int, overlap: int) -> Iterator[Row]:
    """Yield a row for each round, fault and system. A trial with a short pause runs alone."""
    for _, fault, setup in product(range(rounds), FAULTS, setups):
        if fault not in setup.slow_faults:
            with filled_cluster(setup, len(REPLICAS)) as cluster:
                yield fail_leader(setup, fault, cluster)

    for setup in setups:
        for fault, done in product(setup.slow_faults, range(0, rounds, overlap)):
            yield from overlapping_trials(setup, fault, min(overlap, rounds - done))


def main() -> None:
    """Print the rows of one part as JSON."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=SETUPS)
    parser.add_argument("--system", default="", help="only systems whose names begin with this")
    parser.add_argument("--rounds", type=int, help="rounds for each figure")
    parser.add_argument("--overlap", type=int, default=10, help="the most slow trials at once")
    parser.add_argument("--seconds", type=float, default=1.0, help="the duration of each mix")
    options, began_at = parser.parse_args(), time.monotonic()
    rounds = options.rounds or ROUNDS[options.part]
    setups = [setup for setup in SETUPS[options.part] if setup.name.startswith(options.system)]
    output = describe_run(
        "grpcio", "kazoo", "nats-py", "asyncpg" if options.part == "tasks" else "Django"
    )
    output |= {"round_trip_ms": round(loopback_round_trip_ms(), 2), "servers": servers.versions()}
    output |= {"systems": [setup.name for setup in setups], "rounds": rounds, "rows": []}
    scoreboards.preload()

    if options.part != "faults":
        if options.part == "tasks":
            shapes = {"{} × {}".format(*shape): shape for shape in tasks.SHAPES}
        else:
            shapes = {str(processes): (processes, 1) for processes in PROCESSES[options.part]}
        output |= {"seconds": options.seconds, "jvm_warm_up_rounds": JVM_WARM_UP_ROUNDS}
        rows = measure_rates(setups, shapes, rounds, options.seconds)
    else:
        output |= {"records": len(REPLICAS), "silence_s": clients.SILENCE_S}
        rows = measure_faults(setups, rounds, options.overlap)
    for row in rows:
        print(f"{time.monotonic() - began_at:3.0f} s", *row.values(), file=sys.stderr)
        output["rows"].append(row)
    print(json.dumps(output | {"total_s": round(time.monotonic() - began_at)}, indent=1))


if __name__ == "__main__":
    main()
