"""The correct solutions of each lab pass, and each mistake fails where grades.toml says."""

import random
import tomllib
from pathlib import Path

import pytest
from msgspec.structs import replace

from campaigns.labs.grading import abridged, first_failure, repeatable_stages
from quorate.workbench.labs import NAMES
from quorate.workbench.labs.stages import Case, Mark, Stage, world_for
from quorate.workbench.sim.walk import Allowance, Walk
from support.paths import ROOT
from support.workbench.labs.known_walks import begin_with_walk
from support.workbench.labs.submissions import (
    CORRECT,
    DESIGNS,
    HELD_OUT,
    lab_of,
    mistakes,
    write_submission,
)

GRADES = {
    f"{design}.{mistake}": stage
    for design, stages in tomllib.loads(Path(__file__).with_name("grades.toml").read_text()).items()
    for mistake, stage in stages.items()
}
FAILS_AT = {mistake: stage for mistake, stage in GRADES.items() if stage != "passes"}
CHEAP = [
    "reliable_link.GivesUp",
    "reliable_link.DeduplicatesByContent",
    "causal_multicast.GivesUp",
    "causal_multicast.DeduplicatesByContent",
    "failure_detector.CapsTheTimeout",
    "failure_detector.ResetsTheTimeout",
    "two_phase_commit.AbortsInDoubt",
    "paxos.GivesUp",
    "lease.GivesUp",
    "generals.LetsTheCommanderRelay",
    "pbft.TrustsTheDigest",
]


def stage_of(lab: str, name: str) -> Stage:
    return next(stage for stage in repeatable_stages(lab) if stage.name == name)


def edited(folder: Path, lab: str, *edits: tuple[str, str]) -> str:
    """Write the textbook's solution with some changes, and return its path."""
    source = (ROOT / f"tests/support/workbench/labs/students/{lab}.py").read_text()
    for old, new in edits:
        assert old in source
        source = source.replace(old, new)
    (folder / "solution.py").write_text(source)
    return str(folder / "solution.py")


def test_each_mistake_has_an_expected_grade() -> None:
    assert {len(mistakes(lab)) for lab in NAMES} == {5}
    known = {f"{design}.{name}" for design in DESIGNS for name in mistakes(design)}
    assert set(GRADES) == known


@pytest.mark.parametrize(
    ("output", "violated"),
    [
        ("pass", "every append is decided"),
        ("ctx.output(Decided(self.committed, b'entry'))", "every append is decided"),
        ("ctx.output(Decided(self.committed, repr(entry).encode()))", None),
    ],
)
def test_a_replicated_log_must_output_its_decisions(
    output: str, violated: str | None, tmp_path: Path
) -> None:
    original = "ctx.output(Decided(self.committed, repr(request).encode()))"
    file = edited(tmp_path, "replicated_store", (original, output))
    assert stage_of("replicated_store", "no-faults").grade(file).violated == violated


def test_the_mistake_that_passes_is_unsafe(tmp_path: Path) -> None:
    """The grants for c1 arrive after 150 and 300 ms, and c2 gets the lease in between."""
    file = write_submission(tmp_path, "later_lease", "ExtendsAtEachGrant")
    walk = Walk(world_for(file, Case("ticking")), random.Random(0), Allowance(0), 100)
    walk.deliver_all(walk.links_from("c1"))
    first, second, _ = walk.sent_to(["c1"])
    walk.tick(3)
    walk.deliver(first)
    walk.tick(3)
    walk.sent.clear()
    walk.time_out("c2")
    walk.deliver_all(list(walk.sent))
    walk.deliver_all(walk.sent_to(["c2"]))
    walk.deliver(second)
    assert walk.violated == "no two holders"


@pytest.mark.nightly(except_for=CHEAP)
@pytest.mark.parametrize("mistake", FAILS_AT)
def test_a_mistake_fails(mistake: str, tmp_path: Path) -> None:
    design, name = mistake.split(".")
    stage = stage_of(lab_of(design).name, FAILS_AT[mistake])
    grade = stage.grade(write_submission(tmp_path, design, name))
    assert (grade.mark, bool(grade.violated)) == (Mark.FAILED, True)


@pytest.mark.parametrize(
    ("mistake", "walk", "violated"),
    [
        ("replicated_store.ReadsLocally", 0, "linearizable"),
        ("replicated_store.CommitsEarlierTerms", 70, "log agreement"),
        ("batched_raft.CommitsEarlierTerms", 13, "log agreement"),
        ("batched_raft.CountsAPreVote", 21, "log agreement"),
        ("batched_raft.DiscardsItsLogAtASnapshot", 15, "log agreement"),
        ("released_lease.WaitsAShortTermAfterARestart", 0, "no two holders"),
    ],
)
def test_waves_fail_a_deep_mistake(
    mistake: str, walk: int, violated: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    begin_with_walk(walk, monkeypatch)
    design, name = mistake.split(".")
    file = write_submission(tmp_path, design, name)
    assert stage_of(lab_of(design).name, "waves").grade(file).violated == violated


@pytest.mark.nightly
@pytest.mark.parametrize("design", [design for design in DESIGNS if design not in HELD_OUT])
def test_a_correct_solution_passes(design: str, tmp_path: Path) -> None:
    stages = repeatable_stages(lab_of(design).name)
    verdict = first_failure(stages, write_submission(tmp_path, design, CORRECT))
    assert (verdict.stage, verdict.detail) == (None, "")


@pytest.mark.parametrize("stage", ["stalls", "jitter", "slow-network"])
def test_a_detector_may_learn_one_millisecond_at_a_time(stage: str, tmp_path: Path) -> None:
    file = edited(tmp_path, "failure_detector", ("50 * mistakes", "mistakes"))
    assert abridged(stage_of("failure_detector", stage), 0.5).grade(file).mark is Mark.PASSED


def test_a_detector_that_never_suspects_earns_no_credit_for_stalls(tmp_path: Path) -> None:
    file = edited(tmp_path, "failure_detector", ("ctx.output(Suspect(timer[1]))", "pass"))
    assert stage_of("failure_detector", "stalls").grade(file).violated == "strong completeness"


@pytest.mark.parametrize("stage", ["stalls", "slow-network"])
def test_a_suspicion_must_end(stage: str, tmp_path: Path) -> None:
    edits = ("ctx.output(Trust(src))", "pass"), ('ctx.set_timer("beat", 100)', "pass")
    grade = stage_of("failure_detector", stage).grade(edited(tmp_path, "failure_detector", *edits))
    assert grade.violated == "eventual strong accuracy"


def test_a_sender_may_back_off_without_a_limit(tmp_path: Path) -> None:
    field = "    sent: int = 0\n", "    sent: int = 0\n    wait_ms: int = 1\n"
    doubles = (
        'ctx.set_timer("resend", 100)',
        'self.wait_ms *= 2; ctx.set_timer("resend", self.wait_ms)',
    )
    file = edited(tmp_path, "reliable_link", field, doubles)
    assert stage_of("reliable_link", "outages").grade(file).mark is Mark.PASSED


def test_the_checker_fails_a_link_that_gives_up(tmp_path: Path) -> None:
    file = edited(tmp_path, "reliable_link", ("if self.unacked:", "if False:"))
    stage = stage_of("reliable_link", "model-check")
    one_item = replace(stage.cases[0], settings={"items": 1})
    assert replace(stage, cases=(one_item,)).grade(file).violated == "delivery"
