"""The job that a seed deploys: its options, and the versions of its schedule.

Each version says by a predicate of its own which seconds are due, so that the oracle shares no code
with the schedules of the package.
"""

import math
import random
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from quorate import AsyncClient

JOB = "report"
KATHMANDU_S = (5 * 60 + 45) * 60  # ahead of UTC by an odd number of minutes
CRON_SHARE = 0.06
"""The share of seeds with cron expressions, whose minutes take long to simulate."""


@dataclass(frozen=True)
class Version:
    """A schedule: an interval in seconds, or a cron expression and its time zone."""

    schedule: int | tuple[str, str]
    is_due: Callable[[int], bool]

    def __repr__(self) -> str:
        return repr(self.schedule)


def _every(period_s: int) -> Version:
    return Version(period_s, lambda second: second % period_s == 0)


INTERVALS = [_every(period_s) for period_s in (2, 3, 5, 7)]
EXPRESSIONS = [
    Version(("* * * * *", "UTC"), lambda second: second % 60 == 0),
    Version(("*/2 * * * *", "UTC"), lambda second: second % 120 == 0),
    Version(("*/2 * * * *", "Asia/Kathmandu"), lambda second: (second + KATHMANDU_S) % 120 == 0),
]


@dataclass(frozen=True)
class Plan:
    """What a seed has decided about the job. All durations are in seconds.

    Attributes:
        versions: The schedules that may be deployed.
        unit_s: The scale of runs, deployments and faults: about a third of a period.
        grace_s: The grace period of a worker that is told to stop.
        failure_rate: The share of calls that raise.
        durations_s: Each call takes about as long as one of these.
        has_retries: Whether calls raise `GiveUp` and `RetryAfter`, and operators retry runs.
        attempts, catch_up, time_limit_s, max_delay_s: The options of the job.
    """

    versions: list[Version]
    unit_s: float
    grace_s: float
    failure_rate: float
    durations_s: tuple[float, ...]
    has_retries: bool
    attempts: int
    catch_up: int
    time_limit_s: float | None
    max_delay_s: float | None

    @classmethod
    def draw(cls, draw: random.Random, *, has_retries: bool) -> Plan:
        uses_cron = draw.random() < CRON_SHARE
        unit_s = 15.0 if uses_cron else 1.0
        durations = draw.choice(((0.01,), (0.01, 0.5, 1.5), (0.5, 1.5, 1.5, 4.0)))
        return cls(
            versions=EXPRESSIONS if uses_cron else INTERVALS,
            unit_s=unit_s,
            grace_s=draw.choice((0.0, 0.3, 2.0)) * unit_s,
            failure_rate=draw.choice((0.0, 0.2, 0.6)),
            durations_s=tuple(each * unit_s for each in durations),
            has_retries=has_retries,
            attempts=draw.choice((1, 2, 3)),
            catch_up=draw.choice((0, 1, 1, 2, 100)),
            time_limit_s=draw.choice((None, None, 2 * unit_s)),
            max_delay_s=draw.choice((None, None, 2 * unit_s)),
        )

    @property
    def ttl_s(self) -> float:
        return 1.5 * self.unit_s

    @property
    def delay_max_s(self) -> float:
        """How late a run may start. Without catching up, the default is the ttl."""
        return self.max_delay_s or (math.inf if self.catch_up else self.ttl_s)

    def decorator(self, client: AsyncClient, version: Version) -> Callable[[Any], object]:
        """The decorator with which this version of the program declares the job."""
        options: dict[str, Any] = {
            "name": JOB,
            "ttl": self.ttl_s,
            "attempts": self.attempts,
            "backoff": 0.2 * self.unit_s,
            "catch_up": self.catch_up,
            "time_limit": self.time_limit_s,
            "max_delay": self.max_delay_s,
        }
        if isinstance(version.schedule, int):
            return client.every(version.schedule, **options)
        expression, zone = version.schedule
        return client.cron(expression, tz=zone, **options)
