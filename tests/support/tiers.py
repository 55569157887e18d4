"""The plugin of `pytest --tier`, which divides the tests between `make test` and `make test-rest`.

A test is quick unless it is marked `external`, or its recorded time leaves it no place there. A new
test has no time yet, and so is quick.
"""

import enum
import re
from collections.abc import Generator
from pathlib import Path

import pytest

from support import prerequisites
from support.cases import is_marked
from support.recorded_times import Times, quick_tests

MARK_OF_FILE = re.compile(r"^pytestmark = (\[\s*)?pytest\.mark\.external[,\]\n]", re.M)
MISSING_PACKAGE = """\
`make test` installs only the dependency group `test`. If a test needs another package, add
@pytest.mark.external. If its file imports that package, add: pytestmark = pytest.mark.external"""
WHAT_REMAINS = """\
These were the quick tests. `make test-all` adds the slow tests, and those that
need PostgreSQL, MariaDB, etcd, Chromium, type checkers or other tools.
docs/project/testing.md says how much time and disk space that takes."""


class Tier(enum.StrEnum):
    """A part of the tests that gate a change."""

    QUICK = "quick"
    REST = "rest"


class Tiers:
    """The tier of each test, given the recorded times.

    Attributes:
        quick_times: The times of the quick tests.
    """

    def __init__(self, times: Times) -> None:
        self.quick_times = {test: times[test] for test in quick_tests(times)}
        self._slow = times.keys() - self.quick_times.keys()

    def of(self, item: pytest.Item) -> Tier:
        """Return the tier of a test."""
        return Tier.REST if item.nodeid in self._slow or is_marked(item, "external") else Tier.QUICK


def is_file_of_rest(path: Path) -> bool:
    """Tell from its text whether a whole file is marked `external`.

    The quick tier does not import such a file, which could fail for lack of a package.
    """
    return path.match("test_*.py") and bool(MARK_OF_FILE.search(path.read_text("utf-8")))


class TierTests:
    """Runs only the tests of one tier, and says which mark a test has forgotten."""

    def __init__(self, tier: Tier, tiers: Tiers) -> None:
        self._tier = tier
        self._tiers = tiers

    def pytest_configure(self) -> None:
        # A quick test that used etcd would pass for its author, and be left out for a newcomer.
        prerequisites.allowed = prerequisites.GATE_PACKAGES if self._tier is Tier.REST else ()

    def pytest_ignore_collect(self, collection_path: Path) -> bool | None:
        if self._tier is Tier.QUICK and is_file_of_rest(collection_path):
            return True
        return None

    def pytest_collection_modifyitems(
        self, config: pytest.Config, items: list[pytest.Item]
    ) -> None:
        others = {item for item in items if self._tiers.of(item) is not self._tier}
        config.hook.pytest_deselected(items=list(others))
        items[:] = [item for item in items if item not in others]

    @pytest.hookimpl(wrapper=True)
    def pytest_make_collect_report(
        self,
    ) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
        report = yield
        self._advise(report)
        return report

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        report = yield
        self._advise(report)
        return report

    def _advise(self, report: pytest.CollectReport | pytest.TestReport) -> None:
        if self._tier is Tier.QUICK and report.failed and "No module named" in report.longreprtext:
            report.sections.append(("Is a mark missing?", MISSING_PACKAGE))

    @pytest.hookimpl(wrapper=True, tryfirst=True)  # so that these lines follow the failures
    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> Generator[None]:
        yield
        if self._tier is Tier.QUICK:
            terminalreporter.section("more tests")
            terminalreporter.line(WHAT_REMAINS)
