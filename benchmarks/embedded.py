"""Compares embedded replicas with PySyncObj: `python -m benchmarks.embedded [ROUNDS [SECONDS]]`.

Three processes on loopback play three hosts, and share one counter. Each round starts a new
cluster of each system. The medians of all rounds are printed as JSON.
"""

import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import psutil

from benchmarks.machine import describe_machine
from quorate.admin.setup.cluster_init import init_embedded
from quorate.store.config.embedded import node_name, replica_folder
from quorate.store.config.location import resolve
from support.servers.ports import free_port
from support.system.embedded import bootstrap, kill_replicas, replica_processes

SYSTEMS: dict[str, dict[str, Any] | None] = {
    "Quorate": None,
    "PySyncObj, defaults": {},
    "PySyncObj, tuned": {
        "autoTickPeriod": 0.001,
        "appendEntriesPeriod": 0.001,
        "connectionRetryTime": 0.2,
    },
}
"""The settings of PySyncObj, or None for Quorate."""


class Host:
    """A process of `embedded_host`, with its own directory."""

    def __init__(self, directory: Path, arguments: list[str], variables: dict[str, str]) -> None:
        directory.mkdir()
        self._directory = replica_folder(
            resolve(variables["QUORATE"]), node_name(variables["QUORATE_NODE"])
        )
        self.process = subprocess.Popen(
            [sys.executable, "-P", Path(__file__).with_name("embedded_host.py"), *arguments],
            cwd=directory,
            env=os.environ | variables,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )

    def memory_mib(self) -> float:
        """Return the proportional set size of the program, its replica and the supervisor."""
        processes = [psutil.Process(self.process.pid), *replica_processes(self._directory)]
        return sum(process.memory_full_info().pss for process in processes) / (1 << 20)

    def crash(self) -> None:
        """Kill all processes of the host."""
        self.process.kill()
        kill_replicas(self._directory)
        self.process.wait()


def ask(hosts: list[Host], *request: object) -> list[Any]:
    """Send a request to these hosts at the same time, and return their responses."""
    for host in hosts:
        print(json.dumps(request), file=host.process.stdin, flush=True)
    return [json.loads(host.process.stdout.readline()) for host in hosts]


def measure(settings: dict[str, Any] | None, seconds: float) -> dict[str, float]:
    """Start a cluster, load it, and crash the leader's host."""
    port = free_port()
    endpoints = [f"127.0.0.1:{port + index}" for index in range(3)]

    with tempfile.TemporaryDirectory() as home, contextlib.ExitStack() as stack:
        string = init_embedded(endpoints, directory=Path(home)).reveal()
        began = time.monotonic()
        hosts = []
        for own in endpoints:
            arguments = (
                [] if settings is None else [json.dumps(settings), own, *{*endpoints} - {own}]
            )
            hosts.append(Host(Path(home, own), arguments, {"QUORATE": string, "QUORATE_NODE": own}))
            stack.callback(hosts[-1].crash)
        if settings is None:
            bootstrap(string)
        figures = {"first_call_s": min(ask(hosts, "call")) - began}
        figures["memory_mib"] = statistics.mean(host.memory_mib() for host in hosts)

        for callers in (1, 64):
            figures[f"rate_{callers}"] = sum(ask(hosts, "rate", callers, seconds))

        leader = hosts.pop(ask(hosts, "leads").index(True))
        began = time.monotonic()
        leader.crash()
        return figures | {"pause_s": max(ask(hosts, "call")) - began}


def main(rounds: str = "3", seconds: str = "2") -> None:
    """Measure the systems in turn."""
    output = {"machine": describe_machine(), "load": round(os.getloadavg()[0], 1), "rounds": rounds}
    runs: dict[str, list[dict[str, float]]] = {name: [] for name in SYSTEMS}
    for _ in range(int(rounds)):
        for name, settings in SYSTEMS.items():
            runs[name].append(measure(settings, float(seconds)))

    medians = {
        name: {key: round(statistics.median(run[key] for run in own), 2) for key in own[0]}
        for name, own in runs.items()
    }
    print(json.dumps(output | {"systems": medians}, indent=1))


if __name__ == "__main__":
    main(*sys.argv[1:])
