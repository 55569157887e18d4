"""Recorded times and the mark `external` decide the tier of a test."""

import os
import re
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

from quorate.protocols import names
from support.paths import ROOT, TESTS
from support.recorded_times import file_of, quick_tests, read_times, write_times
from support.tiers import is_file_of_rest

CONFTEST = """
import os
from support import tiers
def pytest_configure(config):
    times = {"test_mixed.py::test_case[long]": 60, "test_mixed.py::test_case[postgres]": 0.1}
    plugin = tiers.TierTests(tiers.Tier(os.environ["TIER"]), tiers.Tiers(times))
    config.pluginmanager.register(plugin)
"""
FILES = {
    "test_mixed.py": """
import pytest
from support.prerequisites import program
@pytest.fixture(params=["plain", pytest.param("marked", marks=pytest.mark.external)])
def browser(): ...
def test_fixture(browser): ...
@pytest.mark.external("tool")
@pytest.mark.parametrize("name", ["postgres", "long", "tool"])
def test_case(name): ...
@pytest.mark.external(except_for=["short"])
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


def test_the_quick_tier_has_the_fastest_test_of_each_file_and_then_what_fits_the_budget():
    """Of 2 s, the fastest tests of two files take 1.1 s. The third file has only a long test."""
    times = {"a::1": 0.1, "a::2": 0.3, "a::3": 0.4, "a::4": 0.5, "b::1": 1.0, "c::1": 30.0}
    assert quick_tests(times, 2.0) == {"a::1", "a::2", "a::3", "b::1"}
    assert quick_tests(times | {"d::1": 0.35}, 2.0) == {"a::1", "a::2", "b::1", "d::1"}


def test_the_quick_tier_covers_each_protocol_and_each_file_that_needs_no_other_server():
    times = read_times(TESTS / "times.json")
    quick = quick_tests(times)
    assert set(map(file_of, times)) - set(map(file_of, quick)) == set(), "add a short test to these"
    of_protocols = " ".join(test for test in quick if test.startswith("tests/protocols/"))
    assert [name for name in names() if name not in of_protocols] == []


@pytest.fixture
def suite(tmp_path):
    """Return a function that runs pytest on two workers, with our conftest.py and three files.

    The files note each import. The recorded times put `test_long` into the second tier.
    """
    folder = tmp_path / "tests"
    folder.mkdir()
    (tmp_path / "pytest.ini").touch()
    (folder / "conftest.py").write_text((TESTS / "conftest.py").read_text())
    note = "with open('imports', 'a') as file: file.write(__name__ + ' ')\n"
    for name, tests in {"a": "one long", "b": "two", "new": "three broken"}.items():
        functions = (f"def test_{it}(): assert {it != 'broken'}\n" for it in tests.split())
        (folder / f"test_{name}.py").write_text(note + "".join(functions))
    times = {"a.py::test_one": 0.1, "a.py::test_long": 60, "b.py::test_two": 0.1}
    write_times(folder / "times.json", {f"tests/test_{it}": s for it, s in times.items()})

    def run(*options):
        command = [sys.executable, "-m", "pytest", "-p", "xdist", "-n2", "-rpf", *options]
        variables = {"PYTHONPATH": str(TESTS), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        done = subprocess.run(
            command, cwd=tmp_path, env=os.environ | variables, capture_output=True, text=True
        )
        ran = re.findall(r"(?:PASSED|FAILED) \S+::test_(\w+)", done.stdout)
        return done.returncode, sorted(ran)

    return run


def test_each_file_is_imported_once_and_a_new_test_gets_its_time_when_it_passes(suite, tmp_path):
    outcome = suite("--dist=each", "--tier=quick", "--record-times=new")
    assert outcome == (1, ["broken", "one", "three", "two"])
    assert sorted((tmp_path / "imports").read_text().split()) == ["test_a", "test_b", "test_new"]
    times = read_times(tmp_path / "tests/times.json")
    assert times.pop("tests/test_new.py::test_three") > 0
    assert (len(times), times["tests/test_a.py::test_long"]) == (3, 60)


def test_a_file_on_the_command_line_runs_once_and_can_be_recorded_again(suite, tmp_path):
    outcome = suite("--dist=each", "--tier=quick", "--record-times=all", "tests/test_a.py")
    assert outcome == (0, ["long", "one"])
    times = read_times(tmp_path / "tests/times.json")
    assert times["tests/test_a.py::test_long"] != 60
    assert times["tests/test_b.py::test_two"] == 0.1
