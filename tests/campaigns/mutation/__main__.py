"""Mutation testing of the files that decide safety: `make nightly-mutation`.

Fails if a mutant survives that is not in `accepted.toml`, or if an entry there matches no mutant.
"""

from __future__ import annotations

import argparse
import gc
import math
import sys
from pathlib import Path

import pytest

from campaigns.mutation.campaign import Campaign, Journal
from campaigns.mutation.injection import SourceFile
from campaigns.mutation.scope import FILES, PACKAGE, TESTS, AcceptedSurvivors

ROOT = Path(__file__).parents[3]
TESTS_ROOT = ROOT / "tests/service"
JOURNAL = ROOT / "build/mutation.jsonl"


class Plugin:
    """Takes over from pytest once that has collected the tests.

    Attributes:
        problems: What fails the run.
    """

    def __init__(self, options: argparse.Namespace) -> None:
        self.problems: list[str] = []
        self._options = options

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            raise session.Interrupted("some tests could not be collected")
        files = {name: SourceFile(PACKAGE, name) for name in FILES}
        gc.freeze()  # or else each worker would copy the pages of all objects
        accepted = AcceptedSurvivors()
        mutants = [mutant for file in files.values() for mutant in file.mutants]
        self.problems += [f"accepted, but no such mutant: {key}" for key in accepted.stale(mutants)]
        campaign = Campaign(session.items, files, Journal(JOURNAL))
        try:
            self.problems += [f"fails without a mutant: {test}" for test in campaign.survey()]
            for name, file in files.items():
                if any(part in name for part in self._options.files or [""]):
                    self._test_file(name, file, campaign, accepted)
        finally:
            campaign.close()
        return True

    def _test_file(
        self, name: str, file: SourceFile, campaign: Campaign, accepted: AcceptedSurvivors
    ) -> None:
        required = [mutant for mutant in file.mutants if accepted.reason(mutant) is None]
        survivors = [each for each in required if not campaign.catch(each, self._options.seconds)]
        self.problems += [f"survived (line {each.line}): {each.key}" for each in survivors]
        print(
            f"{name}: {len(file.mutants)} mutants, {len(required) - len(survivors)} caught, "
            f"{len(file.mutants) - len(required)} accepted, {len(survivors)} survived",
            flush=True,
        )


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m campaigns.mutation", description=__doc__)
    parser.add_argument(
        "files", nargs="*", help="mutate only files whose path contains one of these"
    )
    parser.add_argument(
        "--resume",
        action="store_true",
        help="keep the results of the last run, and try only new tests and remaining mutants",
    )
    parser.add_argument(
        "--seconds",
        type=float,
        default=math.inf,
        help="limit the tests of each mutant to this time",
    )
    parser.add_argument(
        "--tests", nargs="+", default=TESTS, help="use these files; patterns below tests/service"
    )
    options = parser.parse_args()
    JOURNAL.parent.mkdir(exist_ok=True)
    if not options.resume:
        JOURNAL.unlink(missing_ok=True)
    tests = [str(path) for each in options.tests for path in sorted(TESTS_ROOT.glob(each))]
    plugin = Plugin(options)
    # pytest blames an exception in a finalizer or a thread on whichever test runs at that time.
    unrelated = ["-p", "no:unraisableexception", "-p", "no:threadexception"]
    status = pytest.main(
        ["-qq", "--tb=short", "--capture=sys", *unrelated, *tests], plugins=[plugin]
    )
    print(*plugin.problems, sep="\n")
    return int(status or bool(plugin.problems))


if __name__ == "__main__":
    sys.exit(main())
