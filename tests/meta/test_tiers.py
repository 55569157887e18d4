"""Each test runs in exactly one tier, and the quick tier uses no program of the machine."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from record_slow_tests import slow_tests
from support.paths import TESTS

FILES = {
    "conftest.py": """
import os
from support import tiers
tiers.MEASURED_AS_SLOW.update(["test_mixed.py::test_measured", "test_mixed.py::test_property"])
def pytest_configure(config):
    config.pluginmanager.register(tiers.TierTests(tiers.Tier(os.environ["TIER"])))
""",
    "test_mixed.py": """
import pytest
from hypothesis import given, strategies
from support.prerequisites import program
@pytest.fixture
def browser(): ...
def test_page(browser): ...
def test_measured(): ...
@given(strategies.none())
def test_property(value): ...
def test_unmarked(): program("git")
@pytest.mark.slow("long", "kept")
@pytest.mark.essential("kept")
@pytest.mark.external("tool")
@pytest.mark.parametrize("name", ["plain", "long", "kept", "tool", "psycopg-async"])
def test_case(name): ...
""",
    "test_unimported.py": "import os, pytest\npytestmark = pytest.mark.external\n"
    "assert os.environ['TIER'] == 'rest'\ndef test_file(): ...",
}


@pytest.mark.parametrize(
    ("tier", "passed", "failed"),
    [
        ("quick", "property case[plain] case[kept]", ["unmarked"]),
        ("rest", "page measured case[long] case[tool] case[psycopg-async] file", []),
    ],
    ids=["quick", "rest"],
)
def test_a_tier_runs_its_tests(tier: str, passed: str, failed: list[str], tmp_path: Path) -> None:
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    variables = {"TIER": tier, "PYTHONPATH": str(TESTS), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-m", "pytest", "-rA", "--color=no"]
    output = subprocess.run(
        command, cwd=tmp_path, env=os.environ | variables, capture_output=True, text=True
    ).stdout
    assert re.findall(r"PASSED \S+::test_(\S+)", output) == passed.split()
    assert re.findall(r"FAILED \S+::test_(\S+)", output) == failed
    assert ("make test-all" in output) == (tier == "quick")


def test_each_file_keeps_its_fastest_test_in_the_quick_tier(tmp_path: Path) -> None:
    times = [("a", "x", 1), ("a", "y[1]", 2), ("b", "x", 0.01), ("b", "y", 0.02)]
    cases = "".join(
        f'<testcase classname="{module}" name="{name}"><properties>'
        f'<property name="processor_s" value="{seconds}"/></properties></testcase>'
        for module, name, seconds in times
    )
    (tmp_path / "report.xml").write_text(f"<testsuite>{cases}</testsuite>")
    assert slow_tests(tmp_path / "report.xml") == {"a": {"y"}, "b": set()}
