"""The lasting faults on real servers. Slow flushes need strace, and the permission to attach it.

To run it: `PYTHONPATH=tests python -m campaigns.recovery.live [PATTERN]`, where the pattern chooses
among names such as "postgres: silent sockets".
"""

import asyncio
import contextlib
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any
from unittest import mock

import psutil

from campaigns.recovery.workload import (
    FLUSH_S,
    PROGRAMS,
    ROUND_TRIP_S,
    Bounds,
    LastingFault,
    Recovery,
    Workload,
)
from quorate import LocalCluster
from quorate.store.transports.native import connection
from support.servers.etcd import Etcd
from support.servers.pgbouncer import PgBouncer
from support.servers.ports import HOST
from support.servers.postgres import Postgres, Standby, role_url
from support.servers.process import ProcessFault
from support.servers.wire import Wire
from support.system.conformance.services import running

LASTS_S = 30.0
SLOW_LASTS_S = 60.0


class Site:
    """The servers of one store, behind proxies. They run until the stack is closed."""

    def __init__(self, store: str, fault: LastingFault, stack: contextlib.ExitStack) -> None:
        self._store = store
        self._fault = fault
        self._stack = stack
        self._directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self._wires: dict[int, Wire] = {}
        self._where = self._start()

    def where(self, program: str) -> str:
        """The endpoints for one of the programs."""
        return self._where

    def start_victims(self) -> subprocess.Popen[bytes]:
        """Start the process of the workers that are going to die."""
        # Under the name `__main__`, their jobs would look like those of another program.
        program = (
            "import asyncio, sys; from campaigns.recovery.fleet import run_victims; "
            "asyncio.run(run_victims(sys.argv[1]))"
        )
        process = subprocess.Popen([sys.executable, "-c", program, self.where("victims")])
        self._stack.callback(self._stack.enter_context(process).kill)
        return process

    def strike(self) -> None:
        """Cause the fault."""
        match self._fault:
            case LastingFault.SILENCE:
                self._silence()
            case LastingFault.NEW_SERVER:
                self._replace_server()
            case LastingFault.SLOW_FLUSHES:
                self._slow_flushes()
            case LastingFault.LATENCY:
                for wire in self._wires.values():
                    wire.delay_s = ROUND_TRIP_S / 2

    def _start(self) -> str:
        raise NotImplementedError

    def _replace_server(self) -> None:
        raise NotImplementedError

    def _pids(self) -> list[int]:
        return [child.pid for child in psutil.Process().children()]

    def _proxy(self, port: int) -> int:
        if port not in self._wires:
            self._wires[port] = self._stack.enter_context(Wire(port))
        return self._wires[port].port

    def _silence(self) -> None:
        for wire in list(self._wires.values()):
            wire.silence()

    def _slow_flushes(self) -> None:
        pids = self._pids()
        pids += [
            child.pid for pid in pids for child in psutil.Process(pid).children(recursive=True)
        ]
        calls = "fsync,fdatasync"
        command = ["strace", "-fqq", "-o", str(self._directory / "flushes"), f"--trace={calls}"]
        command += [
            f"--inject={calls}:delay_exit={1e6 * FLUSH_S:.0f}",
            *(f"-p{pid}" for pid in pids),
        ]
        self._stack.callback(self._stack.enter_context(subprocess.Popen(command)).kill)


class FolderSite(Site):
    """A folder has no network, so its socket is silent only if its server hangs."""

    def _start(self) -> str:
        self._backend = self._stack.enter_context(running("folder", self._directory / "store"))
        return self._backend.where

    def _pids(self) -> list[int]:
        return [self._backend.find_leader()]

    def _silence(self) -> None:
        ProcessFault.PAUSE.strike(self._backend.find_leader())

    def _replace_server(self) -> None:
        ProcessFault.KILL.strike(self._backend.find_leader())


class ClusterSite(Site):
    """Replicas tell clients their own addresses, so the client's connections are rerouted."""

    def _start(self) -> str:
        connect_tcp = connection.connect_tcp

        def through_proxy(protocol: Any, address: tuple[str, int], timeout_s: float) -> Any:
            return connect_tcp(protocol, (HOST, self._proxy(address[1])), timeout_s)

        protocol = "pbft" if self._store == "pbft" else "multi_paxos"
        cluster = LocalCluster(self._directory / "store", port=0, protocol=protocol)
        self._cluster = self._stack.enter_context(cluster)
        self._stack.enter_context(mock.patch.object(connection, "connect_tcp", through_proxy))
        return str(cluster.cluster_file) if self._store == "pbft" else cluster.connection_string

    def _replace_server(self) -> None:
        leader = self._cluster.leader()
        self._silence()
        self._cluster.crash(leader)
        self._cluster.start(wait=False)


class EtcdSite(Site):
    def _start(self) -> str:
        # etcd requires an election timeout above the time of a flush.
        timeout_ms = 5_000 if self._fault is LastingFault.SLOW_FLUSHES else 1_000
        self._etcd = self._stack.enter_context(
            Etcd(3, heartbeat_interval=100, election_timeout=timeout_ms)
        )
        return re.sub(r"(?<=:)\d+", lambda port: str(self._proxy(int(port[0]))), self._etcd.url)

    def _replace_server(self) -> None:
        leader = self._etcd.leader()
        self._silence()
        leader.restart()


class PostgresSite(Site):
    def where(self, program: str) -> str:
        # Different URLs get different connections, as different processes do.
        return f"{self._where}?application_name={program}"

    def _start(self) -> str:
        self._primary = self._stack.enter_context(Postgres())
        database = self._primary.create_role_database()
        if self._fault is LastingFault.NEW_SERVER:
            self._standby = self._stack.enter_context(Standby(self._primary, synchronous=True))
        return role_url(database, self._proxy(self._entrance(self._primary)))

    def _entrance(self, server: Postgres) -> int:
        if self._store == "pgbouncer":
            return self._stack.enter_context(PgBouncer(server, default_pool_size=10)).port
        return server.port

    def _replace_server(self) -> None:
        (wire,) = self._wires.values()
        port = self._entrance(self._standby)
        self._standby.cut_off()
        time.sleep(4)  # until the process that flushes has abandoned its first session
        wire.silence()
        self._primary.kill()
        self._standby.promote()
        wire.server_port = port


SITES = {
    "folder": FolderSite,
    "postgres": PostgresSite,
    "pgbouncer": PostgresSite,
    "paxos": ClusterSite,
    "pbft": ClusterSite,
    "etcd": EtcdSite,
}


async def _observe(site: Site, store: str, fault: LastingFault) -> Recovery:
    workload = Workload(store, fault)
    lasts_s = LASTS_S
    if fault is LastingFault.SLOW_FLUSHES:  # in a shorter time, the lock could not expire
        lasts_s = max(SLOW_LASTS_S, 4 / 3 * Bounds.of(store, fault).ttl_s)
    async with asyncio.TaskGroup() as tasks:
        programs = [tasks.create_task(workload.run(name, site.where(name))) for name in PROGRAMS]
        if fault is LastingFault.DEAD_WORKERS:
            victims = site.start_victims()
            recovery = await workload.measure_takeover(site.where("survivor"), victims.kill)
        else:
            recovery = await workload.measure(lambda: asyncio.to_thread(site.strike), lasts_s)
        for program in programs:
            program.cancel()
    if fault is LastingFault.SLOW_FLUSHES:
        assert recovery.calls_s >= FLUSH_S, "strace has not delayed the flushes"
    return recovery


def main(pattern: str = "") -> None:
    """Run each fault on each kind of store, and then check all results."""
    results = {}
    for store, kind in SITES.items():
        for fault in LastingFault:
            applies = (store, fault) != ("folder", LastingFault.LATENCY)
            if applies and re.search(pattern, f"{store}: {fault}"):
                with contextlib.ExitStack() as stack:
                    results[store, fault] = asyncio.run(
                        _observe(kind(store, fault, stack), store, fault)
                    )
                print(f"{store}: {fault}: {results[store, fault]}", file=sys.stderr)
    if not results:
        sys.exit(f"{pattern!r} matches no case, such as 'postgres: silent sockets'")
    for (store, fault), recovery in results.items():
        recovery.check(store, fault)


if __name__ == "__main__":
    main(*sys.argv[1:])
