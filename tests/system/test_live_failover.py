"""Real replicas replace a leader that is stopped, killed or slow, without an election timeout."""

import asyncio
import time
from pathlib import Path

from quorate import Client, LocalCluster
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.admin.status import cluster_status
from quorate.store.transports.kinds import find_target
from support.servers.scripted_supervisor import ScriptedSupervisor
from support.system.failover import wait_for_settled_leader
from support.waiting import HANG_S, wait_until

WITH_SLOW_DISK = """
import os, runpy, sys, time
from quorate.runtime.wal import Wal

def prepare_sync(wal, prepare=Wal.prepare_sync, mark=sys.argv[3] + ".slow"):
    work = prepare(wal)
    return lambda: (time.sleep(0.11 * os.path.exists(mark)), work())

Wal.prepare_sync = prepare_sync
runpy.run_module("quorate", run_name="__main__")
"""
"""A replica whose fsyncs take 110 ms more once there is a file NODE.toml.slow."""


def test_a_stopped_leader_hands_over_and_a_killed_one_is_missed_at_once(tmp_path: Path) -> None:
    """The logs show how each leader was replaced, so the speed of the machine does not matter.
    A client holds a lock throughout, and each of its writes takes exactly one revision."""

    def log_of(node: str) -> str:
        return (tmp_path / f"{node}.log").read_text()

    with (
        LocalCluster(tmp_path, 3, 0) as cluster,
        cluster.client(timeout=HANG_S) as client,
        client.lock("invoices", ttl=HANG_S) as lock,
    ):
        first = client.put("key", "value")
        stopped = wait_for_settled_leader(cluster.connection_string)
        logged = len(log_of(stopped))
        cluster.processes[stopped].terminate()
        assert cluster.processes[stopped].wait(HANG_S) == 0
        others = cluster.processes.keys() - {stopped}
        assert any(f"{node} is the leader" in log_of(stopped)[logged:] for node in others)
        assert client.put("key", "value") == first + 1

        cluster.start()
        killed = wait_for_settled_leader(cluster.connection_string)
        cluster.crash(killed)
        assert client.put("key", "value") == first + 2
        missed = f"connection to the leader {killed}"
        assert any(missed in log_of(node) for node in cluster.processes)
        lock.check()


def test_a_leader_with_a_slow_disk_is_replaced_and_named(tmp_path: Path) -> None:
    """110 ms are too short for an election, so normally the leader itself hands over."""
    files = prepare(tmp_path, 3, 0, None, signed=False)
    supervisor = ScriptedSupervisor(tmp_path, files, WITH_SLOW_DISK)
    where = supervisor.connection.reveal()

    def is_replaced_and_named() -> bool:
        client.put("key", "value")
        time.sleep(0.2)  # saves CPU time
        table = asyncio.run(cluster_status(find_target(where)))
        leaders = [node for _, node, role, *_ in table.rows if role == "leader"]
        return leaders not in ([], [slow]) and any(
            f"disk of {slow}" in text for text in table.warnings
        )

    try:
        supervisor.spawn()
        supervisor.wait_for_leader()
        slow = wait_for_settled_leader(where)
        (tmp_path / f"{slow}.toml.slow").touch()
        with Client(where, timeout=HANG_S) as client:
            wait_until(is_replaced_and_named)
    finally:
        supervisor.stop()
