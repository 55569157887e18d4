"""The commands that the README gives for the lecture's systems show what it says that they do."""

from __future__ import annotations

import re
import shlex

import pytest

from support.cli.runner import Quorate
from support.paths import ROOT

POINTS = {
    "paxos": ("check paxos --mutant ignores_votes", r"│ Promise\(.*Vote\(.*v1"),
    "generals": ("lecture two-generals", r"✗─+ Letter\((number=)?4\)"),
    "views": ("check views --mutant skips_the_flush", r"too long to list.*\n\nWhat went wrong"),
    "lease": ("check lease --set drift_ppm=240000", r"drift by 25%"),
    "log": ("lecture a-log-of-decisions", r"s3  log (\[.=.\]){5}  state x=5, y=4"),
    "flp": ("lecture an-undeciding-schedule", r"undecided after 30 stages"),
    "cap": ("lecture choose-two", r"(?s)✓ AP[^✓]*merged.*✓ CA[^✓]*conflict"),
}


@pytest.mark.nightly("flp", "cap", "log")
@pytest.mark.slow
@pytest.mark.parametrize("system", POINTS)
def test_a_command_makes_its_point(quorate: Quorate, system: str) -> None:
    command, point = POINTS[system]
    assert f"quorate {command}" in (ROOT / "README.md").read_text()
    code, out, _ = quorate(*shlex.split(command))
    assert code == int(command.startswith("check"))
    assert re.search(point, out)
