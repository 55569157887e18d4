"""Finds out which tests reach each mutant, and then runs those until one fails."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from pathlib import PurePath
from typing import Any

import pytest

from campaigns.mutation.injection import Probes, SourceFile
from campaigns.mutation.journal import Journal, version_of
from campaigns.mutation.mutants import Mutant
from campaigns.mutation.worker import Outcome, Result, Worker

SETUP_LIMIT = Result(Outcome.HUNG, cpu_s=120, idle_s=120)
"""For a run that may have to start servers."""


class Campaign:
    """Runs tests against mutants, one process at a time.

    Args:
        items: The tests.
        files: The source files, by their paths.
        journal: The earlier results, to which new ones are added.
        has_all_tests: Whether `items` are all tests of the part. If not, a mutant still counts as
            caught if a test of another file has caught it earlier.
        counts_hangs: Whether a test that exceeds its time limit has caught its mutant.
    """

    def __init__(
        self,
        items: list[pytest.Item],
        files: Mapping[str, SourceFile],
        journal: Journal,
        has_all_tests: bool = True,
        counts_hangs: bool = True,
    ) -> None:
        self._counts_hangs = counts_hangs
        self._items = {version_of(item): item for item in items}
        self._test_files = {item.path.name for item in items}
        self._has_all_tests = has_all_tests
        self._mutants = {mutant.version for file in files.values() for mutant in file.mutants}
        self._journal = journal
        self._reaching: dict[str, list[str]] = defaultdict(list)  # the tests, by mutant
        self._proven: dict[str, set[str]] = defaultdict(set)  # tests with a catch, by function
        self._passes_alone: dict[str, bool] = {}
        self._isolated = Worker(self._items, files)  # a new process for each mutant
        self._shared = Worker(self._items, files)  # keeps its servers

    def close(self) -> None:
        """End the workers."""
        self._isolated.stop()
        self._shared.stop()

    def survey(self, budget_s: float) -> list[str]:
        """Run each test with probes, unless the journal already tells what the test reaches.

        A test that exceeds `budget_s` cannot be used for any mutant, so it is stopped early.

        Returns:
            The tests that fail although nothing is mutated.
        """
        limit = Result(Outcome.HUNG, cpu_s=budget_s, idle_s=2 * budget_s)
        failing = []
        self._reaching.clear()
        for test, item in self._items.items():
            if budget_s and self._needs_survey(test, budget_s):
                # Stopping a test early also stops its servers, and their start is not its cost.
                result = self._shared.run(test, Probes, SETUP_LIMIT if _shares(item) else limit)
                self._journal.add(test, None, result)
                # A test that counts function calls may fail only because it counts the probes.
                if result.outcome is Outcome.FAILED and (
                    self._shared.run(test, None, SETUP_LIMIT).outcome is not Outcome.PASSED
                ):
                    failing.append(item.nodeid)
            if self._is_usable(test):
                for mutant in self._journal.surveyed[test].reached:
                    self._reaching[mutant].append(test)
        self._shared.stop()
        return failing

    def unused_tests(self) -> list[str]:
        """The tests that have not passed the survey, so that nobody knows what they reach."""
        return [test for test in self._items if not self._is_usable(test)]

    def is_caught(self, mutant: Mutant) -> bool:
        """Whether the journal has a test that has caught a mutant, and has not changed since."""
        return any(
            test in self._items
            or not (self._has_all_tests or test.partition("::")[0] in self._test_files)
            for test in self._journal.caught[mutant.version]
        )

    def catch(self, mutant: Mutant, budget_s: float) -> bool:
        """Whether a test catches a mutant. Tests that do not fit into `budget_s` are left out."""
        for test in () if self.is_caught(mutant) else self._candidates(mutant):
            if self._cost_s(test) > budget_s:
                continue
            budget_s -= self._cost_s(test)
            if test not in self._journal.missed[mutant.version]:
                if result := self._run(test, mutant):
                    self._journal.add(test, mutant.version, result)
                    if not self._counts_hangs:  # a mutant that hangs may do so in every test
                        budget_s -= max(result.cpu_s - self._cost_s(test), 0)
                if self.is_caught(mutant):
                    break
        self._isolated.stop()
        self._proven[mutant.function] |= self._journal.caught[mutant.version]
        return self.is_caught(mutant)

    def attempts(self, mutant: Mutant) -> tuple[int, int]:
        """How many tests have passed with a mutant, and how many reach it."""
        reaching = self._reaching[mutant.version]
        return len(self._journal.missed[mutant.version].intersection(reaching)), len(reaching)

    def _is_usable(self, test: str) -> bool:
        result = self._journal.surveyed.get(test)
        return result is not None and result.outcome is Outcome.PASSED

    def _needs_survey(self, test: str, budget_s: float) -> bool:
        result = self._journal.surveyed.get(test)
        if result is None or result.outcome is Outcome.FAILED:
            return True
        if result.outcome is Outcome.HUNG:
            return self._cost_s(test) < budget_s
        return not result.reached <= self._mutants  # a function that it has reached has changed

    def _run(self, test: str, mutant: Mutant) -> Result | None:
        """Run a test with a mutant. Returns None if the test also fails without the mutant."""
        usual = self._journal.surveyed[test]
        limit = Result(Outcome.HUNG, 3 * usual.cpu_s + 1.5, 2 * usual.idle_s + 4)
        if _shares(self._items[test]):
            return self._run_with_servers(test, mutant, limit)
        result = self._isolated.run(test, mutant, limit)
        if result.outcome is Outcome.HUNG and not self._counts_hangs:
            result = result._replace(outcome=Outcome.PASSED)
        if result.outcome is Outcome.PASSED:
            return result
        # The survey ran this test after others. If it depends on one of them, or exceeds its limit
        # in a new process, then it would seem to catch every mutant that it reaches.
        self._isolated.stop()
        if test not in self._passes_alone:
            control = self._isolated.run(test, None, limit)
            self._passes_alone[test] = control.outcome is Outcome.PASSED
        return result if self._passes_alone[test] else None

    def _run_with_servers(self, test: str, mutant: Mutant, limit: Result) -> Result:
        # An earlier mutant may have damaged the servers, say by leaving a transaction prepared.
        # That must not count against this one, so a failure needs a control without the mutant.
        if not self._shared.is_running:
            self._shared.run(test, None, SETUP_LIMIT)  # starts the servers
        result = self._shared.run(test, mutant, limit)
        if result.outcome is not Outcome.FAILED:
            return result
        if self._shared.run(test, None, limit).outcome is not Outcome.PASSED:
            self._shared.stop()
            result = self._shared.run(test, mutant, SETUP_LIMIT)
            self._shared.stop()
        return result

    def _candidates(self, mutant: Mutant) -> list[str]:
        """The tests that reach a mutant: new ones first, then the most promising for their cost."""
        proven = self._proven[mutant.function]
        own_file = f"test_{PurePath(mutant.file).stem}"
        ranks: dict[str, tuple[bool, float]] = {}
        cases = Counter[str]()
        for test in sorted(self._reaching[mutant.version], key=self._cost_s):
            # The cases of one parametrized test tend to miss the same mutants. If each were as
            # promising as the first, a hundred cheap cases would use up the budget.
            function = test.partition("[")[0]
            cases[function] += 1
            promise = 10 if test in proven else 1 / cases[function]
            if own_file in test:
                promise *= 4
            is_new = self._journal.is_newer(test, mutant.version)
            ranks[test] = not is_new, self._cost_s(test) / promise
        return sorted(ranks, key=ranks.__getitem__)

    def _cost_s(self, test: str) -> float:
        result = self._journal.surveyed[test]
        return 0.02 + result.cpu_s + result.idle_s / 2


def _shares(item: Any) -> bool:
    """Whether a test uses a fixture that outlives it, such as a server that is slow to start."""
    fixtures = item._fixtureinfo
    automatic = set(fixtures.initialnames) - set(fixtures.argnames)
    return any(
        definitions[-1].scope != "function"
        for name, definitions in fixtures.name2fixturedefs.items()
        if name not in automatic and name != "tmp_path_factory"
    )
