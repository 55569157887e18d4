"""The plugin of `pytest --tier`, which divides the tests between `make test` and `make test-rest`.

One function, `tier_of`, assigns each test to exactly one tier, so no test can fall between them.
"""

from __future__ import annotations

import enum
import functools
import re
import tomllib
from collections.abc import Generator
from pathlib import Path

import pytest

from support import prerequisites
from support.cases import case_of, is_marked
from support.paths import TESTS

MEASURED_AS_SLOW = {
    f"{file}::{name}"
    for file, names in tomllib.loads((TESTS / "slow.toml").read_text()).items()
    for name in names
}
"""This record may be out of date. A new or renamed test then simply runs in the quick tier."""
EXTERNAL_FIXTURES = {"postgres_server", "mariadb_server", "shared_etcd", "browser"}
EXTERNAL_CASES = {"postgres", "pgbouncer", "psycopg", "asyncpg", "mariadb", "pymysql", "aiomysql"}
"""A case that is named after a database or its driver needs a server that no fixture shows."""
EXTERNAL_FILE = re.compile(r"^(from playwright\.|pytestmark = pytest\.mark\.external$)", re.M)
SLOW_FILE = re.compile(r"^pytestmark = (\[\s*)?pytest\.mark\.slow[,\n]", re.M)
WHAT_REMAINS = """\
These were the quick tests. `make test-all` adds the slow tests, and those that
need PostgreSQL, MariaDB, etcd, Chromium, type checkers or other tools.
docs/project/testing.md says how much time and disk space that takes."""


class Tier(enum.StrEnum):
    """A part of the tests that gate a change."""

    QUICK = "quick"
    REST = "rest"


def tier_of(item: pytest.Item) -> Tier:
    """Assign a test to the quick tier, unless it is slow or needs more than that tier installs."""
    is_external = (
        is_marked(item, "external")
        or not EXTERNAL_FIXTURES.isdisjoint(getattr(item, "fixturenames", ()))
        or not EXTERNAL_CASES.isdisjoint(case_of(item).split("-"))
    )
    if is_external or _is_file_of_rest(item.path):
        return Tier.REST
    is_slow = is_marked(item, "slow") or _is_measured_as_slow(item)
    if is_slow and not is_marked(item, "essential"):
        return Tier.REST
    return Tier.QUICK


def _is_measured_as_slow(item: pytest.Item) -> bool:
    # The limit of CPU time is for one case. A property test runs about a hundred examples as one
    # case, so nearly all of them exceed that limit. Only a mark moves such a test.
    is_property_test = getattr(getattr(item, "obj", None), "is_hypothesis_test", False)
    return not is_property_test and item.nodeid.partition("[")[0] in MEASURED_AS_SLOW


class TierTests:
    """Runs only the tests of one tier."""

    def __init__(self, tier: Tier) -> None:
        self._tier = tier

    def pytest_configure(self) -> None:
        # A quick test that used etcd would pass for its author, and be left out for a newcomer.
        prerequisites.allows_programs = self._tier is Tier.REST

    def pytest_ignore_collect(self, collection_path: Path) -> bool | None:
        if self._tier is Tier.QUICK and _is_file_of_rest(collection_path):
            return True
        return None

    def pytest_collection_modifyitems(
        self, config: pytest.Config, items: list[pytest.Item]
    ) -> None:
        others = {item for item in items if tier_of(item) is not self._tier}
        config.hook.pytest_deselected(items=list(others))
        items[:] = [item for item in items if item not in others]

    @pytest.hookimpl(wrapper=True, tryfirst=True)  # so that these lines follow the failures
    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> Generator[None]:
        yield
        if self._tier is Tier.QUICK:
            terminalreporter.section("more tests")
            terminalreporter.line(WHAT_REMAINS)


@functools.cache
def _is_file_of_rest(path: Path) -> bool:
    """Tell from its text whether a file has no quick test.

    Importing such a file would waste time in each worker, or fail for lack of a package.
    """
    if not path.match("test_*.py"):
        return False
    text = path.read_text("utf-8")
    is_slow = SLOW_FILE.search(text) and "mark.essential" not in text
    return bool(is_slow or EXTERNAL_FILE.search(text))
