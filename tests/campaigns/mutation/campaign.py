"""Finds out which tests reach each mutant, and then runs those until one fails."""

from __future__ import annotations

import json
import math
from collections import defaultdict
from collections.abc import Mapping
from pathlib import Path, PurePath
from typing import Any

import pytest

from campaigns.mutation.injection import Probes, SourceFile
from campaigns.mutation.mutants import Mutant
from campaigns.mutation.worker import Outcome, Result, Worker

SURVEY_LIMIT = Result(Outcome.HUNG, cpu_s=120, idle_s=120)
SHARED_FIXTURES = {"endpoints", "postgres_server", "mariadb_server", "store", "servers"}
"""They start servers, which takes too long to repeat for each mutant."""


class Journal:
    """The results so far, in a file of JSON lines, from which a campaign can be resumed.

    Attributes:
        surveyed: The run of each test without a mutant.
        caught: The test that has caught each mutant, by the mutant's key.
        missed: The tests that have passed with each mutant.
    """

    def __init__(self, path: Path) -> None:
        self.surveyed: dict[str, Result] = {}
        self.caught: dict[str, str] = {}
        self.missed: dict[str, set[str]] = defaultdict(set)
        self._path = path
        for line in path.read_text().splitlines() if path.exists() else ():
            self._note(**json.loads(line))

    def add(self, test: str, mutant: Mutant | None, result: Result) -> None:
        """Record one run of a test."""
        entry: dict[str, Any] = result._asdict() | {"reached": sorted(result.reached)}
        entry |= {"test": test, "key": mutant and mutant.key}
        self._note(**entry)
        with self._path.open("a") as file:
            print(json.dumps(entry), file=file)

    def _note(self, test: str, key: str | None, outcome: str, reached: Any, **times: float) -> None:
        if key is None:
            self.surveyed[test] = Result(Outcome(outcome), reached=frozenset(reached), **times)
        elif outcome == Outcome.PASSED:
            self.missed[key].add(test)
        else:
            self.caught[key] = test


class Campaign:
    """Runs tests against mutants, one process at a time."""

    def __init__(
        self, items: list[pytest.Item], files: Mapping[str, SourceFile], journal: Journal
    ) -> None:
        self._items = {item.nodeid: item for item in items}
        self._journal = journal
        self._isolated = Worker(self._items, files)  # a new process for each mutant
        self._shared = Worker(self._items, files)  # keeps its servers

    def close(self) -> None:
        """End the workers."""
        self._isolated.stop()
        self._shared.stop()

    def survey(self) -> list[str]:
        """Run each test once with probes. Returns those that fail although nothing is mutated."""
        for test in self._items:
            if not self._is_usable(test):
                self._journal.add(test, None, self._shared.run(test, Probes, SURVEY_LIMIT))
        self._shared.stop()
        return [test for test in self._items if not self._is_usable(test)]

    def catch(self, mutant: Mutant, budget_s: float = math.inf) -> bool:
        """Whether a test catches a mutant. Tests that do not fit into `budget_s` are left out."""
        journal = self._journal
        for test in self._candidates(mutant):
            if mutant.key in journal.caught:
                break
            if self._cost_s(test) > budget_s:
                continue
            budget_s -= self._cost_s(test)
            if test not in journal.missed[mutant.key]:
                journal.add(test, mutant, self._run(test, mutant))
        self._isolated.stop()
        return mutant.key in journal.caught

    def _run(self, test: str, mutant: Mutant) -> Result:
        usual = self._journal.surveyed[test]
        limit = Result(Outcome.HUNG, 3 * usual.cpu_s + 1.5, 2 * usual.idle_s + 4)
        if SHARED_FIXTURES.isdisjoint(getattr(self._items[test], "fixturenames", ())):
            return self._isolated.run(test, mutant, limit)
        # An earlier mutant may have damaged the servers, say by leaving a transaction prepared.
        # That must not count against this one, so a failure needs a control without the mutant.
        if not self._shared.is_running:
            self._shared.run(test, None, SURVEY_LIMIT)  # starts the servers
        result = self._shared.run(test, mutant, limit)
        if result.outcome is not Outcome.FAILED:
            return result
        if self._shared.run(test, None, limit).outcome is not Outcome.PASSED:
            self._shared.stop()
            result = self._shared.run(test, mutant, SURVEY_LIMIT)
            self._shared.stop()
        return result

    def _candidates(self, mutant: Mutant) -> list[str]:
        """The tests that reach a mutant, beginning with the most promising for their cost."""
        journal = self._journal
        function = mutant._replace(change="").key
        proven = {test for key, test in journal.caught.items() if key.startswith(function)}
        own_file = f"test_{PurePath(mutant.file).stem}"

        def rank(test: str) -> float:
            return (
                self._cost_s(test) / (10 if test in proven else 1) / (4 if own_file in test else 1)
            )

        usable = filter(self._is_usable, self._items)
        return sorted((t for t in usable if mutant.key in journal.surveyed[t].reached), key=rank)

    def _is_usable(self, test: str) -> bool:
        result = self._journal.surveyed.get(test)
        return result is not None and result.outcome is Outcome.PASSED

    def _cost_s(self, test: str) -> float:
        result = self._journal.surveyed[test]
        return 0.02 + result.cpu_s + result.idle_s / 2
