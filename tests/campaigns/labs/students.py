"""Grades correct solutions of each lab, and the mistakes that students make in them.

Usage: PYTHONPATH=tests python -m campaigns.labs.students [DESIGN | DESIGN.SOLUTION ...]

Prints the first stage that fails each solution. The exit code is 1 if a grade is wrong. The
held-out mistakes, one of which is known to pass, are graded only if they are named.
"""

import sys
import tempfile
from pathlib import Path

from campaigns.labs.grading import first_failure, repeatable_stages
from support.workbench.labs.submissions import (
    CORRECT,
    DESIGNS,
    HELD_OUT,
    lab_of,
    mistakes,
    write_submission,
)


def main(chosen: list[str]) -> int:
    wrong = 0
    for design in DESIGNS:
        for name in (CORRECT, *mistakes(design)):
            if (chosen or design in HELD_OUT) and {design, f"{design}.{name}"}.isdisjoint(chosen):
                continue
            with tempfile.TemporaryDirectory() as folder:
                file = write_submission(Path(folder), design, name)
                verdict = first_failure(repeatable_stages(lab_of(design).name), file)
            wrong += (verdict.stage is None) != (name == CORRECT)
            reason = verdict.detail.partition(":")[0]
            grade = f"fails `{verdict.stage}`: {reason}" if verdict.stage else "passes"
            print(f"{design}.{name} {grade}", flush=True)
    return int(wrong > 0)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
