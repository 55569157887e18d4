"""Grades two correct designs of each lab, and all their automatic mutants.

Usage: PYTHONPATH=tests python -m campaigns.labs [LAB...]

Prints the results as JSON. The exit code is 1 if a correct design fails, if a mutant passes without
a reason in correct.toml, or if one fails despite its reason. A mutant with a reason runs only the
beginning of each stage, because the reason shows that it is correct.
"""

import json
import multiprocessing
import sys
from collections.abc import Mapping
from typing import Any

from campaigns.labs.designs import CATALOGUE, SECOND_DESIGNS, Module
from campaigns.labs.grading import ABRIDGED, Verdict, grade


def row_of(module: Module, original: Verdict, verdicts: list[Verdict]) -> dict[str, Any]:
    """The published results of a module, from the verdicts of its mutants in their order."""
    return {
        "lab": module.lab,
        "module": module.name,
        "is_of_catalogue": module.is_of_catalogue,
        "fails_at": original.stage,
        "grading_s": round(original.cpu_s, 1),
        "mutants": [
            {
                "mutant": f"{mutant.place} | {mutant.change}",
                "fails_at": verdict.stage,
                "reason": module.reason(mutant),
            }
            for mutant, verdict in zip(module.mutants(), verdicts, strict=True)
        ],
    }


def problems_of(row: Mapping[str, Any]) -> list[str]:
    """The verdicts of a module that are not as they should be."""
    problems = [f"{row['module']} fails at {row['fails_at']}"] if row["fails_at"] else []
    for each in row["mutants"]:
        name = f"{row['module']} | {each['mutant']}"
        should_pass = bool(each["reason"])
        if bool(each["fails_at"]) == should_pass:
            verdict = (
                "fails, but is listed as passing" if should_pass else "passes without a reason"
            )
            problems.append(f"{name}: {verdict}")
    return problems


def main(labs: list[str]) -> int:
    modules = [each for each in (*SECOND_DESIGNS, *CATALOGUE) if not labs or each.lab in labs]
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(["campaigns.labs.grading", "quorate.workbench.modelcheck"])
    rows = []
    with context.Pool(maxtasksperchild=1) as pool:
        for module in modules:
            work = [
                (module, mutant, (ABRIDGED,) if module.reason(mutant) else (ABRIDGED, 1.0))
                for mutant in module.mutants()
            ]
            original, *verdicts = pool.starmap(grade, [(module, None, (1.0,)), *work], chunksize=1)
            rows.append(row_of(module, original, verdicts))
    problems = [problem for row in rows for problem in problems_of(row)]
    problems += [f"{name}: no such mutant" for each in modules for name in each.stale_reasons()]
    print(json.dumps({"rows": rows, "problems": problems}, indent=1))
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
