"""The mutation tool: its scope, its injection, and which earlier results it keeps."""

import importlib
import sys
from pathlib import Path

import pytest

from campaigns.mutation.injection import SourceFile
from campaigns.mutation.journal import digest_of_definition
from campaigns.mutation.mutants import mutants_of
from campaigns.mutation.scope import (
    PARTS,
    SOURCE_ROOT,
    AcceptedSurvivors,
    files_of,
    find_tests,
    part_of,
)

TEST_FILE = """
LIMIT = 1
def helper(): return LIMIT
def fixture(): return 2
def test_first(fixture): assert helper()
def test_second(): assert 3
"""


def test_a_new_file_belongs_to_the_part_of_its_nearest_folder() -> None:
    assert part_of("store/replication/new.py") == "replication"
    assert part_of("store/replication/new/new.py") == "replication"
    assert part_of("store/replication/paxos/new.py") == "paxos"
    assert part_of("server/auth.py") == "rest"
    assert part_of("server/new.py") is None


@pytest.mark.parametrize("name", PARTS)
def test_the_sources_and_tests_of_a_part_exist(name: str) -> None:
    paths = PARTS[name].sources
    assert [path for path in paths if not (SOURCE_ROOT / path).exists()] == []
    assert find_tests(PARTS[name].tests)


@pytest.mark.parametrize("name", PARTS)
def test_each_accepted_survivor_is_still_a_mutant(name: str) -> None:
    """Otherwise a renamed function would only be noticed by the part's next nightly run."""
    sources = {file: (SOURCE_ROOT / file).read_text("utf-8") for file in files_of(name)}
    mutants = [mutant for file, text in sources.items() for mutant in mutants_of(file, text)]
    assert AcceptedSurvivors(name).stale(mutants) == []


def test_the_only_call_of_super_can_be_deleted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "mutated").mkdir()
    source = "class Stack(list):\n    def push(self, x):\n        super().append(x)\n"
    (tmp_path / "mutated/stack.py").write_text(source)
    monkeypatch.syspath_prepend(tmp_path)
    stack = importlib.import_module("mutated.stack").Stack()
    file = SourceFile("mutated", "stack.py")
    del sys.modules["mutated"], sys.modules["mutated.stack"]
    with file.with_mutant(*file.mutants):
        stack.push(1)
    stack.push(2)
    assert stack == [2]


def test_a_method_that_is_hidden_from_type_checkers_is_mutated() -> None:
    source = "class A:\n    if not TYPE_CHECKING:\n        def f(self): step()"
    assert [mutant.function for mutant in mutants_of("a.py", source)] == ["A.f"]


def test_the_version_of_a_mutant_changes_only_with_its_function() -> None:
    (original,) = mutants_of("a.py", "def f():\n    step()")
    (moved,) = mutants_of("a.py", "def g(): pass\ndef f():\n    step()  # a comment")
    (changed,) = mutants_of("a.py", "def f():\n    step()\n    return 1")
    assert moved.version == original.version != changed.version
    assert changed.key == original.key


@pytest.mark.parametrize(("code", "is_used"), [("= 1", True), ("n 2", True), ("t 3", False)])
def test_the_version_of_a_test_changes_only_with_the_code_that_it_uses(
    tmp_path: Path, code: str, is_used: bool
) -> None:
    before, after = tmp_path / "before.py", tmp_path / "after.py"
    before.write_text(TEST_FILE)
    after.write_text(TEST_FILE.replace(code, f"{code}0"))
    digests = {digest_of_definition(path, "test_first") for path in (before, after)}
    assert len(digests) == (2 if is_used else 1)
