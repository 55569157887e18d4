"""How long each test takes, and the rule by which those times choose the quick tier."""

import json
from collections import defaultdict
from collections.abc import Iterable, Mapping
from pathlib import Path

import pytest

BUDGET_S = 300.0
"""The recorded time of all quick tests together. On two cores, three workers share it."""
LONGEST_S = 10.0
"""No test that takes longer is quick."""
OUTGROWN_S = 3 * LONGEST_S
"""A quick test that takes this long has changed. A crowded machine alone does not explain that."""

type Times = Mapping[str, float]
"""The seconds of each test, by its id."""


def file_of(test: str) -> str:
    """Return the path in the id of a test."""
    return test.partition("::")[0]


def quick_tests(times: Times, budget_s: float = BUDGET_S) -> set[str]:
    """Return the fastest test of each file, and as many of the next fastest as fit the budget."""
    candidates = sorted(
        (it for it in times if times[it] <= LONGEST_S), key=lambda it: (times[it], it)
    )
    chosen = set({file_of(test): test for test in reversed(candidates)}.values())
    left_s = budget_s - sum(times[test] for test in sorted(chosen))
    for test in candidates:
        if test not in chosen and times[test] <= left_s:
            chosen.add(test)
            left_s -= times[test]
    return chosen


def read_times(file: Path) -> dict[str, float]:
    """Return the times in a file, which has milliseconds, grouped by the file of the tests."""
    recorded = json.loads(file.read_text("utf-8"))
    return {
        f"{path}::{name}": ms / 1000 for path in recorded for name, ms in recorded[path].items()
    }


def write_times(file: Path, times: Times) -> None:
    """Write one test on each line, in a fixed order, so that git can merge two recordings."""
    recorded = defaultdict[str, dict[str, int]](dict)
    for test, seconds in times.items():
        path, _, name = test.partition("::")
        recorded[path][name] = max(1, round(seconds * 1000))
    file.write_text(json.dumps(recorded, indent=0, sort_keys=True) + "\n", "utf-8")


class TimeRecorder:
    """The plugin of `pytest --record-times`, in the process that gets the reports of all workers.

    Args:
        file: The recorded times.
        replaces: Whether to replace the times of each file whose tests have run. Otherwise, only
            the tests that are new or have outgrown the quick tier are recorded.
    """

    def __init__(self, file: Path, *, replaces: bool) -> None:
        self._file = file
        self._replaces = replaces
        self._measured = defaultdict[str, float](float)
        self._failed: set[str] = set()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._measured[report.nodeid] += report.duration
        if not report.passed:
            self._failed.add(report.nodeid)

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        times = read_times(self._file)
        # A failed test gets no time. One that has hung would leave the quick tier, and the next
        # `make test` would pass without it.
        passed = {test: s for test, s in self._measured.items() if test not in self._failed}
        if self._replaces:
            times = self._without(times, map(file_of, self._measured))
        news = {test: s for test, s in passed.items() if test not in times or s > OUTGROWN_S}
        if news:
            write_times(self._file, times | news)
            terminalreporter.line(f"Recorded the times of {len(news)} tests. Commit {self._file}.")

    def _without(self, times: Times, files: Iterable[str]) -> dict[str, float]:
        """Leave out the tests of these files, and those of the files that no longer exist."""
        root = self._file.parents[1]
        kept = {path for path in set(map(file_of, times)) - set(files) if (root / path).exists()}
        return {test: seconds for test, seconds in times.items() if file_of(test) in kept}
