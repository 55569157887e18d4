"""Real replicas replace a leader that is stopped or killed, without their election timeout."""

from __future__ import annotations

from pathlib import Path

import pytest

from quorate import LocalCluster
from support.system.failover import wait_for_settled_leader
from support.waiting import HANG_S

pytestmark = pytest.mark.slow


@pytest.mark.essential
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
