"""The points at which a teller can be held. They are added from outside, by wrapping methods."""

import enum
from collections.abc import Callable, Sequence
from typing import Any

from sqlalchemy import Connection

from quorate.sql.two_phase.commit import Commit
from quorate.sql.two_phase.decision_log import DecisionLog
from quorate.sql.two_phase.garbage_collector import GarbageCollector
from quorate.sql.two_phase.recovery import Recovery


class Step(enum.StrEnum):
    """A point in a commit, or in recovery."""

    WORKED = "before any PREPARE"
    PREPARED_ONE = "one prepared"
    PREPARED_BOTH = "both prepared"
    DECIDED = "decided"
    COMMITTED_ONE = "one committed"
    COMMITTED_BOTH = "both committed"
    UNANSWERED = "the decision got no answer"
    UNCONFIRMED = "a commit in one phase got no answer"
    SWEEPING = "recovery is about to list branches"
    CLOSING = "a counter is about to be closed"
    COLLECTED = "the collector has tried to delete a counter"


COMMIT_STEPS = tuple(Step)[:6]
PREPARED = (Step.PREPARED_ONE, Step.PREPARED_BOTH)
COMMITTED = (Step.COMMITTED_ONE, Step.COMMITTED_BOTH)


class Tracer:
    """Calls `reach` at each step in this process, which runs one transfer at a time."""

    def __init__(self, reach: Callable[[Step], None]) -> None:
        self._reach = reach
        self._calls: dict[str, int] = {}

    def begin_transfer(self) -> None:
        """Count branches from the first again."""
        self._calls.clear()

    def trace_coordinator(self) -> None:
        """Wrap the methods of Quorate."""
        self._wrap(Commit, "_prepare_branch", before=[Step.WORKED], after=PREPARED[:1])
        self._wrap(Commit, "_prepare", before=[], after=PREPARED[1:])
        self._wrap(Commit, "_commit_branch", before=[Step.DECIDED], after=COMMITTED[:1])
        self._wrap(Commit, "_commit", before=[], after=COMMITTED[1:])
        self._wrap(Commit, "_resolve_unconfirmed_decision", before=[Step.UNANSWERED])
        self._wrap(Commit, "_has_committed_key", before=[Step.UNCONFIRMED])
        self._wrap_always(Recovery, "sweep", before=Step.SWEEPING)
        self._wrap_always(DecisionLog, "close", before=Step.CLOSING)
        self._wrap_always(GarbageCollector, "_forget", after=Step.COLLECTED)

    def trace_sqlalchemy(self) -> None:
        """Wrap the methods of `Session(twophase=True)`."""
        self._wrap(Connection, "_prepare_twophase_impl", before=[Step.WORKED], after=PREPARED)
        self._wrap(Connection, "_commit_twophase_impl", before=[Step.DECIDED], after=COMMITTED)

    def _wrap(
        self, owner: type, name: str, *, before: Sequence[Step], after: Sequence[Step] = ()
    ) -> None:
        """The nth call in a transfer reaches the nth step of `before` and of `after`."""
        method = getattr(owner, name)

        def traced(*arguments: Any) -> Any:
            call = self._calls.get(name, 0)
            self._calls[name] = call + 1
            for step in before[call : call + 1]:
                self._reach(step)
            result = method(*arguments)
            for step in after[call : call + 1]:
                self._reach(step)
            return result

        setattr(owner, name, traced)

    def _wrap_always(
        self, owner: type, name: str, *, before: Step | None = None, after: Step | None = None
    ) -> None:
        method = getattr(owner, name)

        def traced(*arguments: Any) -> Any:
            if before:
                self._reach(before)
            try:
                return method(*arguments)
            finally:
                if after:
                    self._reach(after)

        setattr(owner, name, traced)
