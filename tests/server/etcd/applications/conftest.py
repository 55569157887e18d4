"""The cluster on which other people's applications run."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from campaigns.live_faults import check_logs
from quorate import LocalCluster


@pytest.fixture
def store(tmp_path: Path) -> Iterator[LocalCluster]:
    """Three replicas with TLS and users that serve etcd's API. No log may have a traceback."""
    with LocalCluster(tmp_path / "cluster", 3, 0, secure=True, etcd=True) as cluster:
        yield cluster
    check_logs(cluster.directory)


@pytest.fixture(scope="module")
def open_store(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LocalCluster]:
    """The same without TLS and users, shared by the tests of a module."""
    with LocalCluster(tmp_path_factory.mktemp("cluster"), 3, 0, etcd=True) as cluster:
        yield cluster
    check_logs(cluster.directory)
