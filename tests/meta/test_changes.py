"""`make check` runs the tests of whatever differs from `main`."""

import subprocess
from pathlib import Path

import pytest

from support.changes import ImportGraph, changed_files
from support.meta.source import PACKAGE, files, label
from support.paths import ROOT, TESTS
from support.prerequisites import program

GRAPH = ImportGraph()


def test_each_source_file_selects_tests_that_import_it() -> None:
    assert [label(file) for file in files() if not GRAPH.nearest_tests(file)] == []


@pytest.mark.parametrize(
    ("changed", "closest", "related"),
    [
        (
            PACKAGE / "protocols/paxos/paxos.py",
            "protocols/paxos/test_paxos.py",
            "workbench/studies/test_point_of_no_return.py",
        ),
        (
            PACKAGE / "store/transports/postgres/sql_table.py",
            None,
            "store/transports/postgres/test_table.py",
        ),
        (PACKAGE / "contrib/django/admin.py", None, "contrib/django/test_django_admin.py"),
        (TESTS / "support/store/results.py", None, "store/state/test_sessions.py"),
        (TESTS / "kernel/test_trace.py", "kernel/test_trace.py", None),
        (ROOT / "deploy/compose.yaml", None, "deploy/test_validators.py"),
    ],
    ids=lambda value: value.name if isinstance(value, Path) else "",
)
def test_a_change_selects_its_tests(
    changed: Path, closest: str | None, related: str | None
) -> None:
    selection = GRAPH.select([changed])
    assert closest is None or TESTS / closest in selection.closest
    assert related is None or TESTS / related in selection.related
    assert TESTS / "runtime/test_wal.py" not in selection.closest | selection.related


def git(repository: Path, *words: str) -> None:
    identity = ["-c", "user.name=A", "-c", "user.email=a@example.com", "-c", "commit.gpgsign=false"]
    command = [program("git"), *identity, *words]
    subprocess.run(command, cwd=repository, check=True, capture_output=True)


def commit(repository: Path, *names: str) -> None:
    for name in names:
        (repository / name).write_text(name)
    git(repository, "add", ".")
    git(repository, "commit", "--message", "files")


@pytest.mark.external
def test_changes_count_whether_or_not_they_are_committed(tmp_path: Path) -> None:
    git(tmp_path, "init", "--initial-branch", "main")
    commit(tmp_path, "unchanged", "edited", "deleted")
    git(tmp_path, "branch", "topic")
    commit(tmp_path, "added to main later")
    git(tmp_path, "switch", "topic")
    commit(tmp_path, "committed")
    (tmp_path / "edited").write_text("")
    (tmp_path / "deleted").unlink()
    (tmp_path / "new").touch()
    names = [file.name for file in changed_files(tmp_path)]
    assert names == ["committed", "deleted", "edited", "new"]


@pytest.mark.external
def test_a_repository_without_main_is_rejected(tmp_path: Path) -> None:
    git(tmp_path, "init", "--initial-branch", "topic")
    commit(tmp_path, "file")
    with pytest.raises(LookupError, match="git fetch"):
        changed_files(tmp_path)
