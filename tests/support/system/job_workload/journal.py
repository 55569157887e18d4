"""The true course of a run, as the test saw it. Times are in seconds since 1970."""

import enum
import math
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from support.system.job_workload.plan import Version

SKEW_S = 0.25  # between the clocks of any two hosts


@dataclass
class Span:
    """A stretch of time. It has no end until one is known."""

    start: float
    end: float = math.inf

    def overlaps(self, start: float, end: float) -> bool:
        return self.start <= end and start <= self.end

    def covers(self, start: float, end: float) -> bool:
        return self.start <= start and end <= self.end


def any_overlap(spans: Iterable[Span], start: float, end: float) -> bool:
    return any(span.overlaps(start, end) for span in spans)


@dataclass(kw_only=True)
class Stint(Span):
    """A version on a host, from its start until it is told to stop, with any crashes in between."""

    version: Version


class Ending(enum.Enum):
    """How a call of the job's function has ended."""

    KILLED = enum.auto()
    COMPLETED = enum.auto()
    RAISED = enum.auto()
    INTERRUPTED = enum.auto()


@dataclass(kw_only=True)
class Call(Span):
    """A call of the job's function.

    Attributes:
        last_success: What the run has said; 0 if there was none.
        gives_up: Whether it has raised `GiveUp`.
        wait_s: The wait that it has asked for with `RetryAfter`.
    """

    id: str
    scheduled: float
    attempt: int
    token: int
    last_success: float
    stint: Stint = field(repr=False)
    ending: Ending = Ending.KILLED
    gives_up: bool = False
    wait_s: float = 0.0


@dataclass(kw_only=True)
class Retry(Span):
    """The calls of `jobs.retry` that some operators have made at the same moment.

    Attributes:
        id: The run; None if they have named none, and no response has said which it was.
        operators: How many they were.
        is_accepted: Whether any of the calls has returned.
    """

    id: str | None
    operators: int
    is_accepted: bool = False


@dataclass
class Journal:
    """All that happened to the job.

    Attributes:
        now: Reads the true time.
        stints: The workers.
        calls: The calls of the function, in the order of their starts.
        faults: Each fault, with the time that it takes to recover from it.
        pauses: From the request to pause the job until it was known to be resumed.
        certain_pauses: From when it was known to be paused until the request to resume it.
        triggers: The requests for a run. One whose answer never came has no end.
        retries: The requests to repeat a run.
    """

    now: Callable[[], float]
    stints: list[Stint] = field(default_factory=list)
    calls: list[Call] = field(default_factory=list)
    faults: list[Span] = field(default_factory=list)
    pauses: list[Span] = field(default_factory=list)
    certain_pauses: list[Span] = field(default_factory=list)
    triggers: list[Span] = field(default_factory=list)
    retries: list[Retry] = field(default_factory=list)

    def is_calm(self, start: float, end: float) -> bool:
        """Whether no fault can explain anything between these times."""
        return not any_overlap(self.faults, start, end)

    def could_run(self, start: float, end: float) -> bool:
        """Whether a worker was there all the time, without a fault, and the job was not paused."""
        return (
            self.is_calm(start, end)
            and not any_overlap(self.pauses, start, end)
            and any(stint.covers(start, end) for stint in self.stints)
        )
