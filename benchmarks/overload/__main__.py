"""Overloads three replicas on real processes, and prints the results as JSON.

The part `costs` measures the leader's CPU time for a handshake, a frame and a command. In the part
`crowd`, the leader of many lock holders is killed or frozen. In the part `surge`, clients
offer a multiple of the capacity of Quorate or etcd; that part limits the replicas' CPU time, and
needs root. To run all parts: `make bench PART=overload`.
"""

import argparse
import contextlib
import json
import os
import signal
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from itertools import product
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple
from unittest import mock

import psutil

from benchmarks.clusters import servers
from benchmarks.clusters.servers import Cluster, retry
from benchmarks.machine import describe_machine
from benchmarks.overload import callers
from benchmarks.overload.callers import Connect, Worker, workers

ROUNDS = {"costs": 2, "crowd": 2, "surge": 2}
PROCESSES = 2
CLIENTS = 24
SETTLED_S = 15
"""The age at which all clients have connected to all replicas."""
CROWDS = (
    (400, SETTLED_S, "killed"),
    (400, SETTLED_S, "frozen"),
    (1000, SETTLED_S, "killed"),
    (400, 1, "killed"),
)
"""The number of clients, the seconds since the last of them has started, and the leader's fault."""
FAULTS = {"killed": signal.SIGKILL, "frozen": signal.SIGSTOP}
CURVES = "X25519", "P-384"
"""For the key exchange of TLS. The first is OpenSSL's default. Some systems prefer the second."""
OPENSSL_CONF = """openssl_conf = modules
[modules]
ssl_conf = contexts
[contexts]
system_default = settings
[settings]
Groups = {curve}
"""
CORES = 0.2
"""The CPU limit of the three replicas together. Without it, the clients would be the bottleneck.
Quorate's replicas need about 0.07 cores when they are idle, so a limit near that starves them."""
PERIOD_US = 20_000
MULTIPLES = 2, 6
NORMAL_MULTIPLE = 0.25
SURGE_S = 10
SETTLING_S = 4
"""The part of a surge that does not count towards its useful rate. The queues are still filling."""
AFTER_S = 10

Row = dict[str, Any]


class System(NamedTuple):
    """The servers of a system, its client, and the address at which that client finds them."""

    name: str
    serve: Callable[[Path], AbstractContextManager[Cluster]]
    connect: Connect
    address: Callable[[Cluster], str]


def _etcd_leader(cluster: Cluster) -> str:
    return cluster.addresses[retry(cluster.find_leader)]


QUORATE = System("Quorate", servers.quorate, callers.quorate_caller, lambda at: at.addresses[0])
SYSTEMS = QUORATE, System("etcd", servers.etcd, callers.grpc_caller, _etcd_leader)


@contextlib.contextmanager
def with_clients(system: System, clients: int) -> Iterator[tuple[Cluster, Callable[..., Any]]]:
    """Start a cluster, and clients that hold locks. Yields the cluster, and see `workers`."""
    with (
        tempfile.TemporaryDirectory(prefix="overload-") as directory,
        system.serve(Path(directory)) as cluster,
        workers(processes := min(clients, PROCESSES)) as ask,
    ):
        ask(Worker.join, system.connect, system.address(cluster), clients // processes)
        yield cluster, ask


@contextlib.contextmanager
def key_exchange(curve: str) -> Iterator[None]:
    """Let the processes that are started in the block use this curve in their TLS handshakes."""
    with tempfile.TemporaryDirectory(prefix="overload-") as directory:
        file = Path(directory, "openssl.cnf")
        file.write_text(OPENSSL_CONF.format(curve=curve))
        with mock.patch.dict(os.environ, OPENSSL_CONF=str(file)):
            yield


@contextlib.contextmanager
def cpu_limit(pids: list[int], cores: float) -> Iterator[None]:
    """Limit the CPU time of some processes together, as in a container."""
    root, quota_us = Path("/sys/fs/cgroup"), int(cores * PERIOD_US)
    settings = {"cpu.max": f"{quota_us} {PERIOD_US}"}
    if not (root / "cgroup.controllers").exists():  # version 1
        root /= "cpu"
        settings = {"cpu.cfs_period_us": str(PERIOD_US), "cpu.cfs_quota_us": str(quota_us)}
    group = root / f"overload-{os.getpid()}"
    group.mkdir()
    try:
        for name, value in settings.items():
            (group / name).write_text(value)
        for pid in pids:
            (group / "cgroup.procs").write_text(str(pid))
        yield
    finally:
        for member in (group / "cgroup.procs").read_text().split():
            (root / "cgroup.procs").write_text(member)
        group.rmdir()


def measure_costs(rounds: int, curve: str) -> Iterator[Row]:
    """Yield the leader's CPU time for each kind of work, and that of all replicas at rest."""

    def idle_percent() -> float:
        replicas = [psutil.Process(pid) for pid in cluster.pids]
        for replica in replicas:
            replica.cpu_percent()
        time.sleep(3)
        return sum(replica.cpu_percent() for replica in replicas)

    def cost_us(work: Callable[[], int]) -> float:
        before_s = sum(leader.cpu_times()[:2])
        count = work()
        return 1e6 * (sum(leader.cpu_times()[:2]) - before_s) / count

    with key_exchange(curve), with_clients(QUORATE, CLIENTS) as (cluster, ask):
        index = cluster.find_leader()
        leader = psutil.Process(cluster.pids[index])
        for _ in range(rounds):
            command_us = cost_us(lambda: sum(ask(Worker.saturate, 64, 2)))
            handshake_us = cost_us(lambda: sum(ask(Worker.log_in, cluster.addresses[0], index)))
            yield {
                "curve": curve,
                "handshake_us": round(handshake_us),
                "frame_us": round(cost_us(lambda: sum(ask(Worker.saturate, 1, 2))) - command_us),
                "command_us": round(command_us),
                "idle_percent": round(idle_percent()),
            }


def measure_crowd(rounds: int) -> Iterator[Row]:
    """Let the leader fail, and let all clients write at that moment. TLS uses the slower curve."""
    for _, (clients, age_s, fault) in product(range(rounds), CROWDS):
        with key_exchange("P-384"), with_clients(QUORATE, clients) as (cluster, ask):
            time.sleep(age_s)
            leader = cluster.pids[cluster.find_leader()]
            failed_at = time.monotonic()
            os.kill(leader, FAULTS[fault])
            waits_s = [at - failed_at for times in ask(Worker.write_once) for at in times]
            # By then, each lock has either been renewed through the new leader, or has expired.
            time.sleep(max(failed_at + callers.TTL_S - time.monotonic(), 0))
            yield {
                "clients": clients,
                "age_s": age_s,
                "fault": fault,
                "median_s": round(median(waits_s), 2),
                "longest_s": round(max(waits_s), 2),
                "locks_lost": sum(ask(Worker.count_lost_locks)),
            }
            with contextlib.suppress(ProcessLookupError):
                os.kill(leader, signal.SIGKILL)  # a frozen replica would ignore a request to stop


def measure_capacity(system: System) -> float:
    """Return the writes per second of clients that each keep one write in flight."""
    with with_clients(system, CLIENTS) as (cluster, ask), cpu_limit(cluster.pids, CORES):
        return median(sum(ask(Worker.saturate, 1, 3)) / 3 for _ in range(3))


def run_surge(system: System, capacity: float, multiple: float) -> Row:
    """Offer a normal load, then a surge, and then the normal load again."""

    def run(multiple: float, seconds: float) -> Counter[str]:
        """Offer a load for some time. Returns the counts, and the workers' CPU time, per second."""
        rate = multiple * capacity / PROCESSES
        began_at, before = time.monotonic(), ask(Worker.offer, rate)
        time.sleep(seconds)
        counts = sum(map(Counter, ask(Worker.offer, rate)), Counter[str]())
        counts["cpu_s"] -= sum(report["cpu_s"] for report in before)
        elapsed_s = time.monotonic() - began_at
        return Counter({name: count / elapsed_s for name, count in counts.items()})

    with with_clients(system, CLIENTS) as (cluster, ask), cpu_limit(cluster.pids, CORES):
        run(NORMAL_MULTIPLE, 2)
        run(multiple, SETTLING_S)
        surge = run(multiple, SURGE_S - SETTLING_S)
        after = [run(NORMAL_MULTIPLE, 1) for _ in range(AFTER_S)]
        locks_lost = sum(ask(Worker.count_lost_locks))
    counted = "offered", "useful", "cpu_s"
    troubled = [second for second, counts in enumerate(after, 1) if counts.keys() - counted]
    return {
        "system": system.name,
        "capacity": round(capacity),
        "multiple": multiple,
        "offered": round(surge["offered"]),
        "useful": round(surge["useful"]),
        "errors": {name: round(rate) for name, rate in surge.items() if name not in counted},
        "client_cores": round(surge["cpu_s"], 2),
        "locks_lost": locks_lost,
        "last_error_s": max(troubled, default=0),
    }


def measure_surges(rounds: int, systems: list[System], multiples: list[float]) -> Iterator[Row]:
    """Yield a row for each round, multiple of the capacity and system."""
    for _ in range(rounds):
        capacities = {system: measure_capacity(system) for system in systems}
        for multiple, system in product(multiples, systems):
            yield run_surge(system, capacities[system], multiple)


def main() -> None:
    """Print the rows of one part as JSON."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=ROUNDS)
    parser.add_argument("--rounds", type=int, help="rounds for each figure")
    parser.add_argument("--system", default="", help="only systems whose names end with this")
    parser.add_argument("--multiples", type=float, nargs="+", default=MULTIPLES)
    options = parser.parse_args()
    options.rounds = options.rounds or ROUNDS[options.part]
    output: Row = {"machine": describe_machine(), "rounds": options.rounds, "rows": []}
    if options.part == "costs":
        rows = (row for curve in CURVES for row in measure_costs(options.rounds, curve))
    elif options.part == "crowd":
        rows = measure_crowd(options.rounds)
    else:
        version = servers.version_of([servers.ETCD, "--version"])
        output |= {"clients": CLIENTS, "cores": CORES, "etcd": version, "after_s": AFTER_S}
        systems = [system for system in SYSTEMS if system.name.endswith(options.system)]
        rows = measure_surges(options.rounds, systems, options.multiples)
    for row in rows:
        print(*row.values(), file=sys.stderr)
        output["rows"].append(row)
    print(json.dumps(output, indent=1))


if __name__ == "__main__":
    main()
