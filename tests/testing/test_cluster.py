"""The cluster of `quorate_cluster`: its replicas can be paused, killed and cut off."""

import contextlib
import os
import signal
import time
import warnings
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorate import Unavailable
from quorate.errors import UsageError
from quorate.testing import FaultyCluster


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FaultyCluster]:
    with FaultyCluster(tmp_path_factory.mktemp("cluster")) as cluster:
        yield cluster


def test_a_leader_that_is_cut_off_is_replaced(cluster: FaultyCluster) -> None:
    former = cluster.leader()
    with cluster.client(timeout=60) as client:
        with cluster.partition(former):
            assert cluster.leader() != former  # the former leader has not noticed yet
            client.put("colour", "green")
            latter = cluster.leader()
            assert latter != former
        client.put("colour", "red")


def test_the_leader_is_known_while_no_client_reaches_it(
    cluster: FaultyCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    with cluster.partition("clients"):
        former = cluster.leader()
        with cluster.pause(former):
            monkeypatch.setattr(time, "monotonic", lambda: 0.0)  # as freezegun does
            assert cluster.leader() != former


def test_a_replica_that_was_killed_cannot_be_paused_or_killed(cluster: FaultyCluster) -> None:
    cluster.crash("n1")
    with pytest.raises(UsageError, match="n1"), cluster.pause("n1"):
        pass
    with pytest.raises(UsageError, match="n1"):
        cluster.crash("n1")
    cluster.start()


def test_a_fault_outside_a_with_block_is_reported(cluster: FaultyCluster) -> None:
    with pytest.warns(RuntimeWarning, match=r"`pause`.*`with`"):
        cluster.pause("n1")
    with warnings.catch_warnings(action="error"), cluster.partition("n1"):
        pass


def test_a_link_is_cut_one_way(cluster: FaultyCluster) -> None:
    with (
        cluster.partition("clients", one_way=True),
        cluster.client(timeout=0.5) as client,
        pytest.raises(Unavailable),
    ):
        client.get("colour")
    with cluster.client(timeout=60) as client:
        client.put("colour", "green")


def test_clients_that_cannot_reach_the_leader_go_through_other_replicas(
    cluster: FaultyCluster,
) -> None:
    with (
        cluster.client(timeout=60) as client,
        cluster.partition("clients", former := cluster.leader()),
    ):
        client.put("colour", "green")
        assert cluster.leader() == former
        with cluster.partition("clients"), pytest.raises(Unavailable):
            client.get("colour", timeout=0.5)


def test_a_fault_of_an_unknown_replica_is_rejected(cluster: FaultyCluster) -> None:
    for fault in (cluster.partition, cluster.pause):
        with pytest.raises(UsageError, match="'n9'"), fault("n9"):
            pass


def test_cuts_add_up(cluster: FaultyCluster) -> None:
    with (
        cluster.client(timeout=60) as client,
        cluster.partition("n1", "n2"),
        cluster.partition("n1", "n3"),
    ):
        with cluster.partition("n2", "n3", one_way=True):
            pass
        client.put("colour", "green")
        assert cluster.leader() != "n1"


def test_a_cluster_that_was_stopped_can_be_started_again(cluster: FaultyCluster) -> None:
    """Its clients find it at the same addresses."""
    with cluster.client(timeout=60) as client:
        client.put("key", "value")
        with cluster.partition("leader"):
            client.put("key", "other")
        cluster.stop()
        cluster.start()
        with cluster.partition("leader"):
            item = client.get("key")
        assert item is not None
        assert item.value == b"other"


def test_a_test_finds_no_key_of_an_earlier_test(cluster: FaultyCluster) -> None:
    with cluster.client(timeout=60) as client:
        client.put("colour", "green")
        with client.lock("invoices"):
            cluster.clear()
            assert client.range() == []


def test_keys_are_removed_while_a_test_has_frozen_the_clock(
    cluster: FaultyCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(time, "monotonic", lambda: 0.0)
    cluster.crash("leader")
    cluster.clear()
    cluster.start()


def test_a_fork_does_not_disturb_the_links_of_a_cluster(tmp_path: Path) -> None:
    cluster = FaultyCluster(tmp_path, 1)
    assert cluster.endpoints
    if not (child := os.fork()):
        signal.alarm(60)  # ends the fork if it waits for something that only its parent has
        with contextlib.suppress(UsageError), cluster.partition("n1"):
            os._exit(1)
        cluster.stop()  # as at the end of the parent's `with` block
        os._exit(0)
    assert os.waitpid(child, 0)[1] == 0
    cluster.stop()
