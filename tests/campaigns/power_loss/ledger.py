"""What a program has done until the power failed, and what a store may therefore contain."""

import enum
import math
from collections.abc import Iterable, Iterator

import msgspec


class Step(enum.StrEnum):
    """The beginning or the end of a call. Acquiring a lock is a write, too."""

    WRITING = enum.auto()
    WRITTEN = enum.auto()
    ACQUIRING = enum.auto()
    ACQUIRED = enum.auto()
    RELEASING = enum.auto()
    RELEASED = enum.auto()


class Event(msgspec.Struct, array_like=True):
    """A step of one task, on a key with the version of its value, or on a lock with its token."""

    step: Step
    task: int
    name: str
    number: int = 0


class Contents(msgspec.Struct):
    """The version of each key (-1 if its value is corrupt), and the token of each lock's holder."""

    versions: dict[str, int] = {}
    tokens: dict[str, int] = {}


class Ledger:
    """The events of one run of the program, which began with `before` and without any locks.

    `waits_for_releases` is true of a cluster. A folder may lose a release that has returned, but
    only if no write has both begun after it and returned; see docs/explanation/guarantees.md.

    `in_doubt` has the writes that an earlier cut has interrupted. Such a write may still take
    effect after the restart, as when PBFT orders a batch again that it had only prepared.
    """

    def __init__(
        self,
        before: Contents,
        events: Iterable[Event],
        *,
        waits_for_releases: bool,
        in_doubt: dict[str, int] | None = None,
    ) -> None:
        self.writes = 0
        self.tokens: list[int] = []
        self._written = dict(before.versions)
        self._attempted = before.versions | (in_doubt or {})
        self._holds: dict[str, list[int]] = {}  # the tokens of each lock, in order
        self._releasing: set[int] = set()
        self._released_at: dict[int, int] = {}  # the position of the event, by token
        self._durable_before = math.inf if waits_for_releases else 0
        began_at: dict[int, int] = {}
        for position, event in enumerate(events):
            if event.step in (Step.WRITING, Step.ACQUIRING):
                began_at[event.task] = position
            elif event.step in (Step.WRITTEN, Step.ACQUIRED):
                self._durable_before = max(self._durable_before, began_at[event.task])
            self._record(event, position)

    def _record(self, event: Event, position: int) -> None:
        match event.step:
            case Step.WRITING:
                self._attempted[event.name] = event.number
            case Step.WRITTEN:
                self._written[event.name] = event.number
                self.writes += 1
            case Step.ACQUIRED:
                self._holds.setdefault(event.name, []).append(event.number)
                self.tokens.append(event.number)
            case Step.RELEASING:
                self._releasing.add(event.number)
            case Step.RELEASED:
                self._released_at[event.number] = position

    def in_doubt(self, after: Contents) -> dict[str, int]:
        """Return the version of each write that was begun, and has not taken effect so far."""
        attempts = self._attempted.items()
        return {key: version for key, version in attempts if version > after.versions.get(key, 0)}

    def violations(self, after: Contents) -> Iterator[str]:
        """Describe each difference that no guarantee allows."""
        for key in sorted(self._attempted.keys() | after.versions.keys()):
            written, found = self._written.get(key, 0), after.versions.get(key, 0)
            if found not in (written, self._attempted.get(key, 0)):
                yield f"{key} has version {found}, but version {written} was acknowledged"
        for lock, tokens in sorted(self._holds.items()):
            last, found = tokens[-1], after.tokens.get(lock)
            if tokens != sorted(set(tokens)):
                yield f"the tokens of {lock} do not increase"
            if found != last and last not in self._releasing:
                yield f"{lock} was taken from its holder {last}"
            elif found is not None and found < last:
                yield f"{lock} has returned to its former holder {found}"
            elif (
                found is not None and self._released_at.get(found, math.inf) < self._durable_before
            ):
                yield f"{lock} is held by {found}, whose release had to be durable"
