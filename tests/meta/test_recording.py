"""Each recorded result names the commit of its run, and its page prints that commit."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest

from benchmarks.recording import RESULTS, Recording, Source
from docsite import DOCS, ROOT
from support.prerequisites import program


def commit(checkout: Path) -> str:
    """Commit all files, and return the short hash."""
    git = program("git"), "-C", str(checkout), "-c", "user.name=A", "-c", "user.email=a@example.org"
    for arguments in (["init", "-q"], ["add", "."], ["commit", "-qnm", "A", "--no-gpg-sign"]):
        subprocess.run([*git, *arguments], check=True)
    return subprocess.check_output([*git, "rev-parse", "--short=8", "HEAD"], text=True).strip()


def saved(recording: Recording) -> tuple[str, str]:
    """Save a result, and return the commit and the kind of source that its file names."""
    recording.save({"rows": []})
    origin = json.loads(recording.path.read_text())["origin"]
    return origin["commit"], origin["source"]


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    (tmp_path / RESULTS).mkdir(parents=True)
    (tmp_path / "code.py").write_text("first")
    return tmp_path


@pytest.mark.external
def test_other_results_and_rendered_pages_do_not_count_as_changes(checkout: Path) -> None:
    """Several benchmarks run in a row, and `make bench` renders the README after each of them."""
    head = commit(checkout)
    saved(Recording("first", checkout))
    (checkout / "README.md").write_text("new figures")
    assert saved(Recording("second", checkout)) == (head, Source.EXACT)


@pytest.mark.external
@pytest.mark.parametrize("name", ["code.py", "untracked.py"])
def test_a_run_with_uncommitted_source_is_marked_as_modified(checkout: Path, name: str) -> None:
    """The edit counts although it is undone before the result is saved."""
    head = commit(checkout)
    (checkout / name).write_text("edited")
    recording = Recording("result", checkout)
    (checkout / name).unlink()
    (checkout / "code.py").write_text("first")
    assert saved(recording) == (head, Source.MODIFIED)


@pytest.mark.external
def test_a_result_that_spans_two_commits_is_marked_as_modified(checkout: Path) -> None:
    """The source changes during one run, and before another run that extends an earlier result."""
    head = commit(checkout)
    running = Recording("running", checkout)
    saved(Recording("extended", checkout))
    (checkout / "code.py").write_text("second")
    commit(checkout)
    extending = Recording("extended", checkout)
    assert extending.resume() == {"rows": []}
    assert saved(running) == saved(extending) == (head, Source.MODIFIED)


def test_each_result_names_its_commit_and_the_pages_print_it() -> None:
    """Four results have no page of measurements, because only other pages quote them."""
    pages = "".join(path.read_text("utf-8") for path in (DOCS / "measurements").glob("*.md"))
    unprinted = set()
    for path in (ROOT / RESULTS).glob("*.json"):
        if f"/{path.name}) | `{json.loads(path.read_bytes())['origin']['commit']}`" not in pages:
            unprinted.add(path.stem)
    assert unprinted == {"check", "simulate", "slow-leader", "viewer"}, "run `make pages`"
