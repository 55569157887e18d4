"""`quorate grow` turns a folder into a cluster."""

from __future__ import annotations

import errno
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from quorate import Client, LocalCluster
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.service.api.store_ids import lineage_of
from quorate.service.config import load_config
from quorate.service.server.replica import initial_state
from support.servers.ports import free_port
from support.service.reports import wait_for_report
from support.waiting import HANG_S

pytestmark = pytest.mark.slow


def test_a_folder_grows_into_a_cluster_with_its_data_whichever_replica_starts_first(
    folder: Path,
) -> None:
    """Two empty replicas are a majority of three, and so could lose everything."""
    port = free_port()
    with Client(folder, timeout=HANG_S) as client:
        client.put("colour", "green")
        lineage = lineage_of(client.info().store_id)
        assert quorate(["grow", str(folder), *(f"127.0.0.1:{port + i}" for i in range(3))]) == 0
        cluster = LocalCluster(folder)
        first, *others = cluster.configs
        try:
            cluster.configs[:] = others
            cluster.start(wait=False)
            for config in others:
                assert wait_for_report(cluster.addresses[config.node]).role == "joining"
            cluster.configs[:] = [first, *others]
            cluster.start(wait=False)
            assert client.get("colour")
            assert lineage_of(client.info().store_id) == lineage
            for config in others:
                wait_for_report(
                    cluster.addresses[config.node],
                    lambda report: set(report.members.values()) == {"voter"},
                )
                assert "removed" not in (folder / f"{config.node}.log").read_text()
            cluster.crash("n1")
            assert client.get("colour")
        finally:
            cluster.stop()


@pytest.mark.parametrize("has_data", [False, True])
def test_replicas_without_the_data_of_a_folder_do_not_found_a_cluster(
    folder: Path, has_data: bool
) -> None:
    """This happens if n1.toml was copied to its host, but the folder was not."""
    with Client(folder, timeout=HANG_S) as client:
        assert client.put("colour", "green") if has_data else client.get("colour") is None
    assert quorate(["grow", str(folder), "host1", "host2", "host3"]) == 0
    for path in folder.glob("n*.toml"):
        replica: Any = initial_state(load_config(path))
        assert replica.may_bootstrap is not has_data


LOOPBACKS = ["127.0.0.1", "[::1]"] if Path("/proc/net/if_inet6").exists() else ["127.0.0.1"]


@pytest.mark.parametrize("host", LOOPBACKS)
def test_a_new_folder_becomes_an_empty_cluster(folder: Path, host: str) -> None:
    (folder / "lost+found").mkdir(parents=True)  # it may be a new disk
    assert quorate(["grow", str(folder), f"{host}:{free_port()}"]) == 0
    with LocalCluster(folder) as cluster, Client(cluster.endpoints, timeout=HANG_S) as client:
        assert client.range("") == []
        client.put("colour", "green")


def test_a_folder_that_was_grown_for_the_wrong_hosts_can_be_grown_again(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with Client(folder, timeout=HANG_S) as client:
        client.put("colour", "green")
        assert quorate(["grow", str(folder), "host2", "host1"]) == 0
        assert quorate(["grow", str(folder), "host1", "host2"]) == BAD_ARGUMENTS
        out, err = capsys.readouterr()
        assert "two replicas" in out
        assert "cluster.toml" in " ".join(err.split())
        for file in folder.glob("*.toml"):
            file.unlink()
        assert quorate(["grow", str(folder), "host1", "host2"]) == 0
        assert load_config(folder / "n1.toml").clients() == {"n1": "host1:7001", "n2": "host2:7001"}


def test_a_folder_can_be_grown_elsewhere_after_the_disk_was_full(
    folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    with monkeypatch.context() as full:
        full.setattr("os.fsync", Mock(side_effect=OSError(errno.ENOSPC, "No space left")))
        assert quorate(["grow", str(folder), "a,", "b,c"]) == BAD_ARGUMENTS
    assert "No space left" in " ".join(capsys.readouterr().err.split())
    assert quorate(["grow", str(folder), f"127.0.0.1:{free_port()}"]) == 0
    with LocalCluster(folder) as cluster:
        assert wait_for_report(cluster.endpoints[0], lambda it: it.leads).members == {"n1": "voter"}


@pytest.mark.parametrize("hosts", [["h1", "h1"], ["h1:7001", "h1:7101"], ["h1:65500"], ["h1:x"]])
def test_a_folder_does_not_grow_into_a_cluster_that_cannot_run(
    folder: Path, hosts: list[str]
) -> None:
    assert quorate(["grow", str(folder), *hosts]) == BAD_ARGUMENTS
    assert not folder.exists()


def test_a_folder_with_other_contents_does_not_grow(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    folder.mkdir()
    (folder / "notes").write_text("mine")
    assert quorate(["grow", str(folder)]) == BAD_ARGUMENTS
    assert folder.name in capsys.readouterr().err
    assert [path.name for path in folder.iterdir()] == ["notes"]
