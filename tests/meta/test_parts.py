"""The tables of noxfile.py, and how `make nightly` and `make bench` choose from them."""

import importlib
import importlib.util
import re
import sys
from types import ModuleType
from unittest import mock

import pytest

from campaigns.mutation.scope import PARTS
from support.paths import ROOT

pytestmark = pytest.mark.external  # nox is not in the dependency group `test`


@pytest.fixture(scope="module")
def noxfile() -> ModuleType:
    return importlib.import_module("noxfile")


def test_each_part_that_a_page_names_exists(noxfile: ModuleType) -> None:
    pages = [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")]
    text = "".join(page.read_text() for page in pages)
    shown = re.findall(r'make (nightly|bench) PART=([a-z-]+\b(?<!-)(?!-)|"[a-z -]+")', text)
    assert shown
    for target, names in shown:
        assert noxfile.choose(target, names.strip('"').split(), [])


def test_mutation_stands_for_each_part_of_the_mutated_source(noxfile: ModuleType) -> None:
    chosen = noxfile.choose("nightly", ["mutation"], [])
    assert set(chosen) == {f"mutation-{name}" for name in PARTS}


def test_each_module_that_a_step_runs_exists(noxfile: ModuleType) -> None:
    """Otherwise, a renamed campaign would be noticed only at night."""
    for target in noxfile.TABLES:
        for steps in noxfile.choose(target, [], []).values():
            commands = " ".join(step.command for step in steps)
            for module in re.findall(r"-m ((?:campaigns|benchmarks)\.[\w.]+)", commands):
                assert importlib.util.find_spec(module), module


def test_a_nightly_part_records_nothing(noxfile: ModuleType) -> None:
    steps = [step for part in noxfile.NIGHTLY.values() for step in part.steps]
    assert [step for step in steps if step.result] == []


@pytest.mark.parametrize(
    ("name", "args", "message"),
    [
        ("cheker", [], "has no part 'cheker'. Did you mean `checker`?"),
        ("lecture", [], "Did you mean `make bench PART=lecture`?"),
        ("xyz", [], "has no part 'xyz'. See `make parts`"),
        ("volumes", ["5"], "the part 'volumes' takes no ARGS, got '5'"),
    ],
)
def test_a_mistake_is_explained(
    noxfile: ModuleType, name: str, args: list[str], message: str
) -> None:
    with pytest.raises(ValueError, match=re.escape(message)):
        noxfile.choose("nightly", [name], args)


def test_args_replace_the_default_and_leave_out_the_other_steps(
    noxfile: ModuleType, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The installation of etcd stays, and its applications, which take no ARGS, are left out."""
    monkeypatch.setenv("SEED", "7")
    installation, comparison = noxfile.choose("nightly", ["etcd"], ["5"])["etcd"]
    assert installation.words(["5"]) == ["bash", "scripts/peers"]
    assert comparison.words(["5"]) == [sys.executable, "-m", "campaigns.differential", "5", "7"]
    assert comparison.words([])[-2:] == ["2000", "7"]


def test_args_do_not_replace_a_recorded_result(noxfile: ModuleType) -> None:
    step = noxfile.record("name", "-m benchmarks.name [3]")
    command = ["name", sys.executable, "-m", "benchmarks.name"]
    assert step.words([])[3:] == [*command, "3"]
    assert step.words(["a b"])[3:] == ["--trial", *command, "a b"]


def test_a_part_that_fails_does_not_stop_the_next(
    noxfile: ModuleType, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The second step of `live` is not reached, but `soak` runs."""
    monkeypatch.setenv("PART", "live soak")
    session = mock.Mock(posargs=[])
    session.run.side_effect = [None, noxfile.CommandFailed(), None]  # `make setup` comes first
    noxfile.run_parts(session, "nightly")
    assert "campaigns.soak" in session.run.call_args.args
    session.error.assert_called_once_with("1 of 2 parts failed: live")
