"""What the workers of a scenario have done, as they tell it themselves."""

import logging
import math
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from support.system.promises.scenario import ITEMS

type Note = Callable[..., None]
"""Takes the name of a method of `Journal`, and its arguments, which must be plain data."""


@dataclass
class Call:
    """One call of a job's function, or one hold of the lock.

    Attributes:
        id: Identifies the call. Its fenced writes have this value.
        worker: The name of the process.
        lock: The name of the lock.
        shard, shards: Its share of the items. Without shards, these are 0 and 1.
        is_exclusive: Whether no other call may have its items.
        started: When it started.
        worked: The last time at which it, or a task that it started, saw no reason to stop.
        hangs: Whether it ignores all requests to stop.
        failed: When it has raised.
    """

    id: str
    worker: str
    lock: str
    shard: int
    shards: int
    is_exclusive: bool
    started: float
    worked: float = -math.inf
    hangs: bool = False
    failed: float = math.inf

    @property
    def items(self) -> set[int]:
        return set(ITEMS[self.shard :: self.shards])

    def excludes(self, other: Call) -> bool:
        """Return whether the two calls must not work at the same time."""
        is_shared = not (self.is_exclusive or other.is_exclusive)
        return self is not other and not is_shared and bool(self.items & other.items)


@dataclass
class Journal:
    """Collects the notes of all workers.

    Attributes:
        calls: The calls by id, in the order of their starts.
        errors: The call of each exception that a function has raised, by its unique name.
        reports: The texts that have reached the "log", "on_failure" and the "history".
        problems: The subjects of the present health problems, by worker.
        answers: How each request for a lock that the caller already held has ended.
        companions: The workers whose second job has started.
        only_logged: The errors that a worker may be unable to store, because it is exiting.
        complaints: The workers whose jobs were harmed by the way they closed, each with the harm.
    """

    calls: dict[str, Call] = field(default_factory=dict)
    errors: dict[str, Call] = field(default_factory=dict)
    reports: dict[str, set[str]] = field(default_factory=dict)
    problems: dict[str, list[str]] = field(default_factory=dict)
    answers: list[tuple[str, str, str]] = field(default_factory=list)
    companions: set[str] = field(default_factory=set)
    only_logged: set[str] = field(default_factory=set)
    complaints: list[tuple[str, str]] = field(default_factory=list)

    def note(self, what: str, *arguments: Any) -> None:
        getattr(self, what)(*arguments)

    def start(self, id: str, *fields: Any) -> None:
        self.calls[id] = Call(id, *fields)

    def work(self, id: str, at: float) -> None:
        self.calls[id].worked = max(self.calls[id].worked, at)

    def hang(self, id: str) -> None:
        self.calls[id].hangs = True

    def fail(self, id: str, name: str, at: float) -> None:
        call = self.errors[name] = self.calls[id]
        call.failed = at

    def report(self, place: str, text: str) -> None:
        self.reports.setdefault(place, set()).add(text)

    def health(self, worker: str, subjects: list[str]) -> None:
        self.problems[worker] = subjects

    def answer(self, outer: str, inner: str, outcome: str) -> None:
        self.answers.append((outer, inner, outcome))

    def accompany(self, worker: str) -> None:
        self.companions.add(worker)


class LogReports(logging.Handler):
    """Notes each exception that is logged, and the exceptions that have caused it."""

    def __init__(self, note: Note) -> None:
        super().__init__(logging.WARNING)
        self._note = note

    def emit(self, record: logging.LogRecord) -> None:
        if "failed unexpectedly" in (message := record.getMessage()) or "internal_error" in message:
            self._note("report", "bug", message)
        for name in names_in(record.exc_info[1] if record.exc_info else None):
            self._note("report", "log", name)


def names_in(error: BaseException | None) -> Iterator[str]:
    """Yield the names of the exceptions that a traceback shows."""
    while error is not None:
        yield type(error).__name__
        error = error.__context__ if error.__cause__ is None else error.__cause__
