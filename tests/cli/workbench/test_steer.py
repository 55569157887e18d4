"""`quorate simulate --steer`."""

from __future__ import annotations

import json
import shlex
from pathlib import Path

import pytest

from cli.runner import Quorate
from workbench.sim.test_steering import COMBINATION_LOCK


def test_the_printed_command_repeats_a_steered_failure(quorate: Quorate, tmp_path: Path) -> None:
    (tmp_path / "lock.py").write_text(COMBINATION_LOCK)
    words = ("simulate", tmp_path / "lock.py", "--steer", "--no-shrink", "--json")
    code, out, _ = quorate(*words)
    (failure,) = json.loads(out)["failures"]
    assert code == 1
    assert "--branches" in failure["command"]
    code, out, _ = quorate(*shlex.split(failure["command"])[1:], "--json")
    assert code == 1
    assert json.loads(out)["steps"] == failure["steps"]


@pytest.mark.parametrize(
    ("words", "named"),
    [
        ("--steer --calm", "--calm"),
        ("--branches 0:1", "--seed"),
        ("--seed 1 --branches 0", "'0'"),
    ],
)
def test_options_that_do_not_fit_are_rejected(quorate: Quorate, words: str, named: str) -> None:
    code, _, err = quorate("simulate", "paxos", *words.split())
    assert code == 254
    assert named in err
