"""The tests of a program, on real processes."""

from pathlib import Path
from typing import assert_type

import quorate
from quorate.testing import FaultyCluster


def test_on_processes(tmp_path: Path) -> None:
    with FaultyCluster(tmp_path) as cluster, cluster.client(timeout=30) as client:
        with cluster.partition(cluster.leader()), cluster.pause("n1"):
            assert_type(client, quorate.Client)
        cluster.crash("leader")


def mistakes(cluster: FaultyCluster) -> None:
    cluster.crash(1)  # rejected
