"""Marks alone decide the tier of a test, and a test that lacks one is told which."""

import os
import re
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

from support.paths import ROOT, TESTS
from support.tiers import is_file_of_rest

CONFTEST = """
import os
from support import tiers
def pytest_configure(config):
    config.pluginmanager.register(tiers.TierTests(tiers.Tier(os.environ["TIER"])))
"""
FILES = {
    "test_mixed.py": """
import pytest
from support.prerequisites import program
@pytest.fixture(params=["plain", pytest.param("marked", marks=pytest.mark.external)])
def browser(): ...
def test_fixture(browser): ...
@pytest.mark.slow("long")
@pytest.mark.external("tool")
@pytest.mark.parametrize("name", ["postgres", "long", "tool"])
def test_case(name): ...
@pytest.mark.slow(except_for=["short"])
@pytest.mark.parametrize("name", ["short", "long"])
def test_exception(name): ...
def test_unmarked_program(): program("git")
def test_unmarked_package(): import not_installed
def test_wrong(): assert False
@pytest.mark.external
def test_unmarked_mysql(): program("mysqld")
""",
    "test_unimported.py": "import os, pytest\npytestmark = pytest.mark.external\n"
    "assert os.environ['TIER'] == 'rest'\ndef test_file(): ...",
    "test_unmarked_file.py": "import os\nif os.environ['TIER'] == 'quick': import not_installed",
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tier", "passed", "advised"),
    [
        (
            "quick",
            "fixture[plain] case[postgres] exception[short]",
            {
                "unmarked_file": "external",
                "unmarked_program": "external",
                "unmarked_package": "external",
                "wrong": None,
            },
        ),
        (
            "rest",
            "fixture[marked] case[long] case[tool] exception[long] file",
            {"unmarked_mysql": "nightly"},
        ),
    ],
    ids=["quick", "rest"],
)
def test_a_tier_runs_its_tests_and_names_forgotten_marks(
    tier: str, passed: str, advised: dict[str, str | None], tmp_path: Path
) -> None:
    """Names such as `browser` and `postgres` move no test. `advised` has the tests that must fail,
    each with the mark that its failure must name."""
    for name, text in {"conftest.py": CONFTEST, **FILES}.items():
        (tmp_path / name).write_text(text)
    variables = {"TIER": tier, "PYTHONPATH": str(TESTS), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    options = ["-rp", "--color=no", "--tb=short", "--continue-on-collection-errors"]
    output = subprocess.run(
        [sys.executable, "-m", "pytest", *options],
        cwd=tmp_path,
        env=os.environ | variables,
        capture_output=True,
        text=True,
    ).stdout
    assert re.findall(r"PASSED \S+::test_(\S+)", output) == passed.split()
    _, *parts = re.split(r"^_+ (?:ERROR collecting )?test_(\w+)\S* _+$", output, flags=re.M)
    marks = [
        next(iter(re.findall(r"add\s@pytest\.mark\.(\w+)", text)), None) for text in parts[1::2]
    ]
    assert dict(zip(parts[::2], marks, strict=True)) == advised
    assert ("make test-all" in output) == (tier == "quick")


def test_a_file_that_imports_a_package_of_the_second_tier_is_marked() -> None:
    """Such a file would pass for its author, who has all packages, and fail in a fresh clone."""
    groups = tomllib.loads((ROOT / "pyproject.toml").read_text())["dependency-groups"]
    listed = (each for group in groups.values() for each in group if isinstance(each, str))
    installed = re.findall(r"^[\w-]+", (ROOT / "requirements/test.lock").read_text(), re.M)
    others = {re.split(r"[^\w-]", each)[0] for each in listed} - set(installed)
    assert "playwright" in others
    imports = re.compile(rf"\n(from|import) ({'|'.join(others).replace('-', '_')})\b")
    unmarked = [
        file
        for file in TESTS.rglob("test_*.py")
        if imports.search(file.read_text("utf-8")) and not is_file_of_rest(file)
    ]
    assert not unmarked, "add to these files: pytestmark = pytest.mark.external"
