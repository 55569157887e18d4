"""The commands that demonstrate the lecture's main points show those points in their output."""

import re
import shlex

import pytest

from support.cli.runner import Quorate

POINTS = {
    "paxos": ("check paxos --mutant ignores_votes", r"│ Promise\(.*Vote\(.*v1"),
    "generals": ("lecture two-generals-cannot-be-certain", r"✗─+ Letter\((number=)?4\)"),
    "views": (
        "check views --mutant skips_the_flush",
        r"(?s)^The checker has found.*\n\nWhat went wrong",
    ),
    "lease": (
        "check lease --set drift_ppm=240000",
        r"assumes a drift of at most 24%.* actually\sdrift by 25%",
    ),
    "log": ("lecture consensus-replicates-state-machines", r"s3  log (\[.=.\]){5}  state x=5, y=4"),
    "flp": (
        "lecture flp-delays-can-prevent-a-decision",
        r"(?s)after 30 stages.*══ still possible: v1 or v2",
    ),
    "consensus": (
        "lecture consensus-decides-a-proposed-value",
        r"n1  proposes v1  fails\n +n2  proposes v2  decides v1",
    ),
    "point": (
        "lecture majority-acceptance-is-the-point-of-no-return",
        r"Accepted.*\n +══ the point of no return",
    ),
    "traitor": (
        "lecture four-generals-tolerate-one-traitor",
        r"(?s)2:1:v ─+◆.*◆ received by a traitor",
    ),
    "commit": (
        "lecture 3pc-breaks-when-partitioned",
        r"Paxos Commit, rm1 cut off permanently\n  rm2 has committed, and rm1 waits\n",
    ),
    "cap": (
        "lecture partitions-cost-consistency-or-availability",
        r"(?s)✓ AP[^✓]*merged.*✓ CA[^✓]*conflict",
    ),
}


@pytest.mark.nightly("flp", "cap", "log")
@pytest.mark.parametrize("system", POINTS)
def test_a_command_makes_its_point(quorate: Quorate, system: str) -> None:
    command, point = POINTS[system]
    code, out, _ = quorate(*shlex.split(command))
    assert code == int(command.startswith("check"))
    assert re.search(point, out)
    assert max(map(len, out.splitlines())) <= 80


@pytest.mark.parametrize(
    "claim", ["flp-delays-can-prevent-a-decision", "pbft-prepares-commits-and-replies"]
)
def test_a_run_that_loses_nothing_shows_no_loss(quorate: Quorate, claim: str) -> None:
    _, out, _ = quorate("lecture", claim)
    assert "○ still in transit" in out
    assert "✗" not in out


def test_undecided_properties_share_a_line_after_a_violation(quorate: Quorate) -> None:
    _, out, _ = quorate("check", "two_phase_commit", "--mutant", "aborts_while_prepared")
    assert "unknown" not in out
    assert "tm start" not in out  # the diagram is not repeated as a list
    assert re.search(r"Undecided at the first violation: AC2 stability, AC3 unanimity", out)


@pytest.fixture(autouse=True)
def _eighty_columns(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "80")
