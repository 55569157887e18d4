"""The fixture `quorate_cluster`, which pytest finds when Quorate is installed.

pytest imports this module at each start, so all else is imported only when a test needs it.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from quorate.testing.cluster import FaultyCluster


@pytest.fixture(scope="session")
def _quorate_processes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FaultyCluster]:
    from quorate.testing.cluster import FaultyCluster

    with FaultyCluster(tmp_path_factory.mktemp("quorate")) as cluster:
        yield cluster


@pytest.fixture
def quorate_cluster(_quorate_processes: FaultyCluster) -> FaultyCluster:
    """A cluster of three processes on this machine, without any data; see `FaultyCluster`.

    Tests share the processes. Any that an earlier test has killed are restarted. With
    pytest-xdist, each worker has its own cluster.
    """
    _quorate_processes.start()
    _quorate_processes.clear()
    return _quorate_processes
