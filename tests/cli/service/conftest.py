"""A real cluster for the client commands."""

import subprocess
import sys
from collections.abc import Iterator

import pytest

from quorate.admin.setup.local_cluster import LocalCluster
from quorate.client.blocking.client import Client
from support.cli.service.processes import Spawn
from support.waiting import HANG_S


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LocalCluster]:
    with LocalCluster(tmp_path_factory.mktemp("cluster"), 3, port=0) as cluster:
        yield cluster


@pytest.fixture
def endpoints(cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QUORATE", ",".join(cluster.endpoints))


@pytest.fixture
def client(cluster: LocalCluster) -> Iterator[Client]:
    with Client(cluster.endpoints, timeout=HANG_S) as client:
        yield client


@pytest.fixture
def spawn() -> Iterator[Spawn]:
    """Starts a command line in another process, which ends with the test."""
    processes = []

    def spawn(*words: str) -> subprocess.Popen[str]:
        command = [sys.executable, "-m", "quorate", *words]
        pipe = subprocess.PIPE
        processes.append(
            subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe, text=True)
        )
        return processes[-1]

    yield spawn
    for process in processes:
        process.kill()
        process.communicate()
