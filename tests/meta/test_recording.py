"""Only a complete run replaces a recorded result, and each result is on a page."""

import json
import sys
from datetime import date
from pathlib import Path

import pytest

from benchmarks import recording
from support.meta.source import ROOT

OLD = '{"per_s": 1}'
PRINT = """print('{"per_s": 2}')"""


@pytest.fixture
def result(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An earlier result of the benchmark `speed`, in an otherwise empty checkout."""
    monkeypatch.setattr(recording, "ROOT", tmp_path)
    path = tmp_path / "benchmarks/results/speed.json"
    path.parent.mkdir(parents=True)
    path.write_text(OLD)
    return path


def record(program: str, *options: str) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys, "argv", ["recording", *options, "speed", sys.executable, "-c", program])
        recording.main()


def test_a_run_replaces_the_result_and_adds_its_date(result: Path) -> None:
    record(PRINT)
    found = json.loads(result.read_text())
    assert date.fromisoformat(found.pop("date"))
    assert found == {"per_s": 2}


def test_a_trial_keeps_the_result(result: Path, tmp_path: Path) -> None:
    record(PRINT, "--trial")
    assert result.read_text() == OLD
    assert json.loads((tmp_path / "build/speed.json").read_text()) == {"per_s": 2}


def test_a_run_that_fails_keeps_the_result(result: Path) -> None:
    """The benchmark has printed its figures, but one of its checks fails afterwards."""
    with pytest.raises(SystemExit, match="3"):
        record(f"{PRINT}; raise SystemExit(3)")
    assert result.read_text() == OLD


def test_a_page_names_the_command_of_each_result() -> None:
    """A result that no page shows should be deleted, together with its benchmark."""
    pages = "".join(path.read_text("utf-8") for path in ROOT.glob("docs/measurements/*.md"))
    for name in (path.stem for path in ROOT.glob("benchmarks/results/*.json")):
        assert f"PART={name}`" in pages or f"benchmarks/{name}.py`" in pages, name
