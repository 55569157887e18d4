"""Mutation testing of one part of the service: `make nightly PART=mutation-NAME`.

Fails if a mutant survives that is not in `accepted/PART.toml`, or if an entry there matches no
mutant. Earlier results are kept for as long as their test and the mutated function are unchanged.
"""

import argparse
import gc
import itertools
import re
import subprocess
import sys
from collections import Counter
from typing import Any

import pytest

from campaigns.mutation.campaign import Campaign
from campaigns.mutation.injection import SourceFile
from campaigns.mutation.journal import Journal
from campaigns.mutation.mutants import Mutant
from campaigns.mutation.scope import (
    PACKAGE,
    PARTS,
    ROOT,
    SOURCE_ROOT,
    AcceptedSurvivors,
    files_of,
    find_tests,
)

JOURNALS = ROOT / "build/mutation"


class Plugin:
    """Takes over from pytest once that has collected the tests.

    Attributes:
        problems: What fails the run.
    """

    def __init__(self, options: argparse.Namespace) -> None:
        self.problems: list[str] = []
        self._options = options
        self._accepted = AcceptedSurvivors(options.part)
        default_s = PARTS[options.part].budget_s
        self._budget_s: float = default_s if options.seconds is None else options.seconds

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtestloop(self, session: Any) -> bool:
        if session.testsfailed:
            raise session.Interrupted("some tests could not be collected")
        session.config._tmp_path_factory.getbasetemp()  # or else each worker would leave its own
        gc.unfreeze()
        files = {name: SourceFile(PACKAGE, name) for name in files_of(self._options.part)}
        gc.freeze()  # or else each worker would copy the pages of all objects
        mutants = [mutant for file in files.values() for mutant in file.mutants]
        stale = self._accepted.stale(mutants)
        self.problems += [f"accepted, but no such mutant: {entry}" for entry in stale]
        path = JOURNALS / f"{self._options.part}.jsonl"
        path.parent.mkdir(parents=True, exist_ok=True)
        if self._options.fresh:
            path.unlink(missing_ok=True)
        counts_hangs = PARTS[self._options.part].counts_hangs
        has_all_tests = not self._options.tests
        campaign = Campaign(session.items, files, Journal(path), has_all_tests, counts_hangs)
        names = self._options.only or [""]
        chosen = [m for m in mutants if any(name in f"{m.file} {m.function}" for name in names)]
        if self._options.since:
            changed = {name: _changed_lines(name, self._options.since) for name in files}
            chosen = [mutant for mutant in chosen if mutant.line in changed[mutant.file]]
        try:
            self._test(chosen, campaign)
        finally:
            campaign.close()
        return True

    def _test(self, mutants: list[Mutant], campaign: Campaign) -> None:
        if not mutants:
            self.problems.append(f"no mutant matches {self._options.only}")
        remaining = [m for m in mutants if not (self._accepted.reason(m) or campaign.is_caught(m))]
        failing = campaign.survey(self._budget_s if remaining else 0)
        self.problems += [f"fails without a mutant: {test}" for test in failing]
        if remaining and (unused := campaign.unused_tests()):
            print(f"{len(unused)} tests are not used, because they fail or exceed the budget")
        total = Counter[str]()
        for file, its_mutants in itertools.groupby(mutants, key=lambda each: each.file):
            total.update(self._test_file(file, list(its_mutants), campaign))
        print(f"{self._options.part}: {_summary(total)}")
        if total["survived"]:
            self.problems.append("each survivor needs a test, or a reason to be accepted")

    def _test_file(self, file: str, mutants: list[Mutant], campaign: Campaign) -> Counter[str]:
        required = [mutant for mutant in mutants if self._accepted.reason(mutant) is None]
        survivors = [each for each in required if not campaign.catch(each, self._budget_s)]
        counts = Counter(
            mutants=len(mutants),
            caught=len(required) - len(survivors),
            accepted=len(mutants) - len(required),
            survived=len(survivors),
        )
        print(f"{file}: {_summary(counts)}")
        for function, its_survivors in itertools.groupby(survivors, key=lambda each: each.function):
            print(f"  {function}")
            for mutant in its_survivors:
                passed, reaching = campaign.attempts(mutant)
                tests = f"{passed} of {reaching} tests tried" if reaching else "not reached"
                print(f"  {mutant.line:6}  {mutant.change}  [{tests}]")
        sys.stdout.flush()
        return counts


def _changed_lines(file: str, commit: str) -> set[int]:
    """Return the numbers of the lines of a source file that are new or changed since a commit."""
    command = ["git", "diff", "--unified=0", commit, "--", str(SOURCE_ROOT / file)]
    diff = subprocess.check_output(command, cwd=ROOT, text=True)
    hunks = re.findall(r"^@@ \S+ \+(\d+)(?:,(\d+))? @@", diff, re.MULTILINE)
    return {int(first) + offset for first, count in hunks for offset in range(int(count or 1))}


def _summary(counts: Counter[str]) -> str:
    return ", ".join(f"{count} {name}" for name, count in counts.items())


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m campaigns.mutation", description=__doc__)
    parser.add_argument("part", choices=PARTS)
    parser.add_argument(
        "only", nargs="*", help="mutate only files or functions whose name contains one of these"
    )
    parser.add_argument("--since", help="mutate only the lines that changed since this commit")
    parser.add_argument("--fresh", action="store_true", help="discard all earlier results")
    parser.add_argument(
        "--seconds",
        type=float,
        help="the time for the tests of each mutant; 0 runs nothing, and lists the survivors",
    )
    parser.add_argument(
        "--tests", nargs="+", help="use only these folders, files or patterns below tests/"
    )
    options = parser.parse_args()
    tests = find_tests(options.tests or PARTS[options.part].tests)
    plugin = Plugin(options)
    # pytest blames an exception in a finalizer or a thread on whichever test runs at that time.
    unrelated = ["-p", "no:unraisableexception", "-p", "no:threadexception"]
    frugal = ["--assert=plain", "-o", "tmp_path_retention_policy=failed"]
    status = pytest.main(
        ["-qq", "--capture=sys", *unrelated, *frugal, *map(str, tests)], plugins=[plugin]
    )
    print(*plugin.problems, sep="\n")
    return int(status or bool(plugin.problems))


if __name__ == "__main__":
    sys.exit(main())
