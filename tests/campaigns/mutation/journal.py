"""The results of earlier runs, and which of them still hold.

A result is stored under the versions of its test and of its mutant. A version includes a digest of
the code, so a result is no longer found once that code has changed. Changes to other code, such as
a helper in another module, are not noticed. The nightly run therefore begins without a journal.
"""

import ast
import functools
import json
from collections import defaultdict
from pathlib import Path
from typing import Any

import pytest

from campaigns.mutation.mutants import digest
from campaigns.mutation.worker import Outcome, Result


class Journal:
    """A file of JSON lines, with one line for each run of a test.

    Attributes:
        surveyed: The run of each test without a mutant.
        caught: The tests that have failed or hung with each mutant.
        missed: The tests that have passed with each mutant.
    """

    def __init__(self, path: Path) -> None:
        self.surveyed: dict[str, Result] = {}
        self.caught: dict[str, set[str]] = defaultdict(set)
        self.missed: dict[str, set[str]] = defaultdict(set)
        self._path = path
        self._lines = 0
        self._first_line_of_test: dict[str, int] = {}
        self._last_line_of_mutant: dict[str, int] = {}
        for line in path.read_text().splitlines() if path.exists() else ():
            self._note(**json.loads(line))

    def add(self, test: str, mutant: str | None, result: Result) -> None:
        """Record one run of a test."""
        entry: dict[str, Any] = result._asdict() | {"reached": sorted(result.reached)}
        entry |= {"test": test, "mutant": mutant}
        self._note(**entry)
        with self._path.open("a") as file:
            print(json.dumps(entry), file=file)

    def is_newer(self, test: str, mutant: str) -> bool:
        """Whether a test was written or changed after the last attempt to catch a mutant."""
        return self._first_line_of_test[test] > self._last_line_of_mutant.get(mutant, self._lines)

    def _note(
        self, test: str, mutant: str | None, outcome: str, reached: Any, **times: float
    ) -> None:
        self._lines += 1
        if mutant is None:
            self.surveyed[test] = Result(Outcome(outcome), reached=frozenset(reached), **times)
            self._first_line_of_test.setdefault(test, self._lines)
        else:
            (self.missed if outcome == Outcome.PASSED else self.caught)[mutant].add(test)
            self._last_line_of_mutant[mutant] = self._lines


def version_of(item: pytest.Item) -> str:
    """The name of a test, with a digest of the code of its file that it uses."""
    name = item.nodeid.partition("::")[2]
    definition = name.partition("[")[0].partition("::")[0]
    return f"{item.path.name}::{name} @{digest_of_definition(item.path, definition)}"


@functools.cache
def digest_of_definition(path: Path, name: str) -> str:
    """A digest of a top-level definition, and of those that it names, directly or indirectly."""
    definitions = _definitions(path)
    used, pending = set[str](), {name}
    while pending := (pending & definitions.keys()) - used:
        used |= pending
        pending = {other for each in pending for other in definitions[each][1]}
    return digest("".join(definitions[each][0] for each in sorted(used)))


@functools.cache
def _definitions(path: Path) -> dict[str, tuple[str, set[str]]]:
    """The code of each top-level definition in a file, and the names that occur in that code."""
    source = path.read_text()
    lines = source.splitlines()
    definitions = {}
    for statement in ast.parse(source).body:
        nodes = list(ast.walk(statement))
        variables = [node for node in nodes if isinstance(node, ast.Name)]
        fixtures = {node.arg for node in nodes if isinstance(node, ast.arg)}
        first_line = min(node.lineno for node in nodes if hasattr(node, "lineno"))
        code = "\n".join(lines[first_line - 1 : statement.end_lineno])
        assigned = [node.id for node in variables if isinstance(node.ctx, ast.Store)]
        for name in [statement.name] if hasattr(statement, "name") else assigned:
            definitions[name] = code, {node.id for node in variables} | fixtures
    return definitions
