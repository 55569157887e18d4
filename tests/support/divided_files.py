"""The plugin that gives each worker of `pytest --dist each` its own files.

In the other modes of pytest-xdist, every worker imports every file. For the quick tier, that takes
a quarter of the CPU time.
"""

import zlib
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from support.recorded_times import Times, file_of

IMPORT_S = 0.05
"""The average time to import a file of tests."""


def divide(times: Times, workers: int) -> dict[str, int]:
    """Return a worker for each file, so that all workers need about the same time."""
    seconds = Counter[str]()
    for test in sorted(times):
        seconds[file_of(test)] += times[test]
    loads, owners = [0.0] * workers, {}
    for file, total_s in seconds.most_common():
        owners[file] = loads.index(min(loads))
        loads[owners[file]] += total_s + IMPORT_S
    return owners


class FilesOfWorker:
    """Leaves out the files of the other workers."""

    def __init__(self, config: pytest.Config, times: Times) -> None:
        self._root = config.rootpath
        self._number = int(config.workerinput["workerid"].removeprefix("gw"))
        self._workers = config.workerinput["workercount"]
        self._owners = divide(times, self._workers)

    def _is_mine(self, path: Path) -> bool:
        file = path.relative_to(self._root).as_posix()
        return self._owners.get(file, zlib.crc32(file.encode()) % self._workers) == self._number

    def pytest_ignore_collect(self, collection_path: Path) -> bool | None:
        is_foreign = collection_path.match("test_*.py") and not self._is_mine(collection_path)
        return is_foreign or None

    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        """pytest ignores no file that is named on the command line."""
        mine = set(filter(self._is_mine, {item.path for item in items}))
        items[:] = [item for item in items if item.path in mine]


class DividedFiles:
    """Tells the workers to divide the files, and adds up the tests that they have collected."""

    def __init__(self, config: pytest.Config) -> None:
        # A new worker would have another number, and so other files than the one that has crashed.
        config.option.maxworkerrestart = "0"
        self._collected = 0

    def pytest_sessionstart(self, session: pytest.Session) -> None:
        self._session = session

    def pytest_configure_node(self, node: Any) -> None:
        node.workerinput["divides_files"] = True

    def pytest_xdist_node_collection_finished(self, ids: list[str]) -> None:
        self._collected += len(ids)

    def pytest_runtest_logstart(self) -> None:
        self._session.testscollected = self._collected
