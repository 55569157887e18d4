"""`quorate lab`: listing, starting and grading, also of solutions that misbehave."""

import json
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

from quorate._platform.process_info import Activity
from quorate.cli.workbench import lab_worker
from quorate.kernel.process import messages_of
from quorate.workbench.labs import NAMES
from quorate.workbench.playground.trace_import import run_of
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.reader import read_header, read_trace
from support.cli.runner import Quorate

SOLUTION = Path("reliable_link/solution.py")
SENDS = "pass  # Send m.item to self.receiver."
DELIVERS = "pass  # Deliver an item with ctx.output(Deliver(src, item))."


@pytest.fixture(autouse=True)
def started(quorate: Quorate, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "80")
    assert quorate("lab", "start", "reliable_link")[0] == 0


def edit(old: str, new: str) -> None:
    assert old in SOLUTION.read_text()
    SOLUTION.write_text(SOLUTION.read_text().replace(old, new))


def grade(quorate: Quorate, *options: str) -> dict[str, Any]:
    code, out, _ = quorate("lab", "grade", "reliable_link", "--json", *options)
    report: dict[str, Any] = json.loads(out)
    assert code == (0 if report["passed"] else 1)
    return report


def test_the_list_has_each_lab_with_its_chapter(quorate: Quorate) -> None:
    labs = json.loads(quorate("lab", "--json")[1])
    assert [lab["name"] for lab in labs] == list(NAMES)
    assert labs[4]["chapter"] == "Paxos"


def test_a_lab_can_be_named_by_its_abbreviation(quorate: Quorate) -> None:
    assert quorate("lab", "start", "2pc")[0] == 0
    assert Path("two_phase_commit", SOLUTION.name).exists()


def test_starting_again_overwrites_nothing(quorate: Quorate) -> None:
    SOLUTION.write_text("my work")
    SOLUTION.with_name("README.md").unlink()
    code, _, err = quorate("lab", "start", "reliable_link")
    assert (code, SOLUTION.read_text()) == (254, "my work")
    assert "--dir" in err


@pytest.mark.parametrize(
    ("words", "advice"),
    [
        (("start", "paxso"), "paxos"),
        (("grade",), "quorate lab grade reliable_link"),
        (("grade", "reliable_link", "--stage", "los"), "loss"),
    ],
)
def test_a_typo_gets_advice(quorate: Quorate, words: tuple[str, ...], advice: str) -> None:
    code, _, err = quorate("lab", *words)
    assert code == 254
    assert advice in " ".join(err.split())


def test_a_failure_is_shrunk_saved_for_the_playground_and_reported(quorate: Quorate) -> None:
    edit(SENDS, "print('debug'); ctx.send(self.receiver, Data(m.item))")
    edit(DELIVERS, "ctx.output(Deliver(src, m.item))")
    report = grade(quorate, "--junit", "grades.xml", "--stage", "model-check")
    (stage,) = report["stages"]
    assert (stage["mark"], stage["violated"], report["score"]) == ("failed", "no duplication", 0)
    path = Path(stage["trace"])
    trace = read_trace(path, messages_of(world_of(read_header(path)).processes))
    assert len(run_of(trace).moves) >= len(trace.records) == 5
    failure = ElementTree.parse("grades.xml").find("testsuite/testcase/failure")
    assert failure is not None
    assert "Data(s1-1)" in str(failure.text)


def test_stages_after_a_failure_are_skipped_and_earn_nothing(quorate: Quorate) -> None:
    report = grade(quorate, "--junit", "grades.xml")
    assert [stage["mark"] for stage in report["stages"]] == ["failed", *["skipped"] * 7]
    assert (report["score"], report["max_score"]) == (0, 8)
    suite = ElementTree.parse("grades.xml").getroot()[0]
    assert [suite.get(count) for count in ("tests", "failures", "skipped")] == ["8", "1", "7"]


@pytest.mark.parametrize(
    ("code", "shown"),
    [
        ("if m.item", "SyntaxError"),
        ("raise KeyError('\\x00oops')", "KeyError"),
        ("raise SystemExit(0)", "SystemExit"),
        ("import os; os._exit(7)", "7"),
    ],
)
def test_a_broken_solution_fails_a_stage(quorate: Quorate, code: str, shown: str) -> None:
    edit(SENDS, code)
    first = grade(quorate, "--junit", "grades.xml")["stages"][0]
    assert first["mark"] == "failed"
    assert shown in first["detail"]
    assert ElementTree.parse("grades.xml").find("testsuite/testcase/failure") is not None


def test_waiting_for_a_core_does_not_count_towards_the_timeout(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    starved = [Activity(7.0, is_sleeping=False)] * 3
    samples = iter([*starved, *[Activity(7.25, is_sleeping=True)] * 2])
    monkeypatch.setattr(lab_worker, "activity", lambda pid: next(samples))
    stopwatch = lab_worker.Stopwatch(pid=1)
    assert [stopwatch.sample() for _ in range(4)] == [0, 0, 0.25, 0.25 + lab_worker.POLL_S]


@pytest.mark.parametrize("body", ["__import__('time').sleep(1)", "pass"], ids=["sleeps", "spins"])
def test_an_endless_loop_fails_a_stage(quorate: Quorate, body: str) -> None:
    edit(SENDS, f"while True: {body}")
    first = grade(quorate, "--timeout", "2")["stages"][0]
    assert first["mark"] == "failed"
    assert "2 s" in first["detail"]


def test_a_solution_of_another_lab_fails_every_stage(quorate: Quorate) -> None:
    report = grade(quorate, "--lab", "paxos", "--keep-going")
    assert (report["lab"], report["max_score"]) == ("paxos", 10)
    assert all("reliable_link" in stage["detail"] for stage in report["stages"])
    assert {stage["mark"] for stage in report["stages"]} == {"failed"}
