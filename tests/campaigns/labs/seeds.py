"""Counts with how many of ten seeds the stage `waves` alone finds each mistake of a student.

Usage: PYTHONPATH=tests python -m campaigns.labs.seeds [DESIGN | DESIGN.MISTAKE ...]

A seed takes a twentieth of the stage's walks, and none of those that the grader takes. Prints
the count and the mean CPU time of a seed, which ends at its first violation.
"""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

import pytest

from campaigns.labs.grading import abridged, first_failure
from quorate.workbench.labs import Waves
from support.workbench.labs.known_walks import begin_with_walk
from support.workbench.labs.submissions import DESIGNS, lab_of, mistakes, write_submission

SEEDS = 10
SHARE = 0.05
WALKS_PER_SEED = 50_000
LIVENESS_ONLY = "GivesUp"
"""Walks judge only invariants, so they cannot find this mistake."""


def measure(stage: Waves, file: str) -> str:
    """Grade a file with each seed, and describe the results."""
    verdicts = []
    for seed in range(1, SEEDS + 1):
        with pytest.MonkeyPatch.context() as monkeypatch:
            begin_with_walk(seed * WALKS_PER_SEED, monkeypatch)
            verdicts.append(first_failure([abridged(stage, SHARE)], file))
    found = sum(verdict.stage is not None for verdict in verdicts)
    return f"{found} | {sum(verdict.cpu_s for verdict in verdicts) / SEEDS:.2f} s"


def main(chosen: list[str]) -> None:
    for design in DESIGNS:
        stages = [stage for stage in lab_of(design).stages if isinstance(stage, Waves)]
        for name in mistakes(design):
            is_chosen = not chosen or design in chosen or f"{design}.{name}" in chosen
            if stages and is_chosen and name != LIVENESS_ONLY:
                with tempfile.TemporaryDirectory() as folder:
                    file = write_submission(Path(folder), design, name)
                    print(f"| `{design}.{name}` | {measure(stages[0], file)} |", flush=True)


if __name__ == "__main__":
    main(sys.argv[1:])
