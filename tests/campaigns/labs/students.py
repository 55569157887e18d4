"""Grades the textbook's solution of each lab, and the mistakes that students make in it.

Usage: PYTHONPATH=tests python -m campaigns.labs.students [LAB | LAB.SOLUTION ...]

Prints the rows of docs/measurements/labs.md. The exit code is 1 if a grade is wrong.
"""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from campaigns.labs.grading import first_failure, repeatable_stages
from quorate.workbench.labs import NAMES
from support.workbench.labs.submissions import TEXTBOOK, mistakes, write_submission


def main(chosen: list[str]) -> int:
    wrong = 0
    for lab in NAMES:
        descriptions = {name: mistake.__doc__ for name, mistake in mistakes(lab).items()}
        for name, description in {TEXTBOOK: "None.", **descriptions}.items():
            if chosen and {lab, f"{lab}.{name}"}.isdisjoint(chosen):
                continue
            with tempfile.TemporaryDirectory() as folder:
                file = write_submission(Path(folder), lab, name)
                verdict = first_failure(repeatable_stages(lab), file)
            wrong += (verdict.stage is None) != (name == TEXTBOOK)
            reason = verdict.detail.partition(":")[0]
            grade = f"fails `{verdict.stage}`: {reason}" if verdict.stage else "passes"
            row = (f"`{lab}.{name}`", description, grade, f"{verdict.cpu_s:.1f} s")
            print("|", *(f"{cell} |" for cell in row), flush=True)
    return int(wrong > 0)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
