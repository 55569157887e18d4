"""Cron and interval schedules: the times at which a job is due, as Unix timestamps."""

import heapq
import re
from collections import deque
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta, tzinfo
from functools import lru_cache
from itertools import count, takewhile
from typing import Protocol
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from cronsim import CronSim, CronSimError

from quorate._util.escaping import shortened
from quorate.errors import InvalidType, InvalidValue

DAY_S = 86_400
NICKNAMES = {
    "@hourly": "0 * * * *",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@weekly": "0 0 * * sun",
    "@monthly": "0 0 1 * *",
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
}
_FIELD_SIZES = {"minutes": 60, "hours": 24, "days": 31, "months": 12, "weekdays": 7}
_SHOWN_CHARACTERS_MAX = 100
_EPOCH = datetime.fromtimestamp(0, UTC).replace(tzinfo=None)


class Schedule(Protocol):
    """An increasing sequence of times."""

    @property
    def zone(self) -> tzinfo:
        """The time zone in which its times are shown."""

    def times_after(self, moment: float) -> Iterator[float]:
        """All times after `moment`, in order."""


class IntervalSchedule:
    """A start, and the multiples of an interval after it. Both are rounded to milliseconds."""

    zone = UTC

    def __init__(self, interval_s: float, start: float = 0.0) -> None:
        self._start_ms = round(start * 1000)
        self._interval_ms = round(interval_s * 1000)
        if self._interval_ms < 1:
            raise InvalidValue(f"interval must be at least 0.001 seconds, got {interval_s}")

    def times_after(self, moment: float) -> Iterator[float]:
        """All times after `moment`, in order."""
        first = max(int((moment * 1000 - self._start_ms) // self._interval_ms), 0)
        for number in count(first):
            time = (self._start_ms + number * self._interval_ms) / 1000
            if time > moment:
                yield time


class DelayedSchedule:
    """The times of another schedule, each later by the same number of milliseconds."""

    def __init__(self, schedule: Schedule, delay_ms: int) -> None:
        self.zone = schedule.zone
        self._schedule = schedule
        self._delay_ms = delay_ms

    def times_after(self, moment: float) -> Iterator[float]:
        """All times after `moment`, in order."""
        for time in self._schedule.times_after(moment - (self._delay_ms + 1) / 1000):
            if (delayed := (round(time * 1000) + self._delay_ms) / 1000) > moment:
                yield delayed


class CronSchedule:
    """The times of an expression such as "0 3 * * mon-fri".

    Across daylight saving time changes, a job for every hour is due whenever the clock shows one of
    its minutes. A job for certain hours is due once for each time of day: if the clock skips 02:30,
    the job is due at 03:30, and if 02:30 occurs twice, only the first occurrence counts.

    cronsim is given no time zone, because it would move all skipped times to the end of the gap,
    where they would become one run.
    """

    def __init__(self, text: str, tz: str = "UTC") -> None:
        self.zone = _time_zone(tz)
        fields = NICKNAMES.get(text.strip().lower(), text)
        if len(fields.split()) != 5:
            raise InvalidValue(
                f"cron expression must have 5 fields, as in '0 3 * * mon-fri', or be one of "
                f"{', '.join(NICKNAMES)}, got {_shown(text)}; for intervals in seconds, "
                "use every()"
            )
        self._fields = re.sub("(?i)-sun", "-7", fields)  # to cronsim, "sat-sun" is 6-0
        try:
            local_times = CronSim(self._fields, _EPOCH)
        except CronSimError as error:
            reason = str(error).lower()
            raise InvalidValue(f"invalid cron expression {_shown(text)}: {reason}") from None
        if next(local_times, None) is None:
            raise InvalidValue(f"cron expression {_shown(text)} never matches: no such day exists")
        self._is_hourly = len(local_times.hours) == 24

    def times_after(self, moment: float) -> Iterator[float]:
        """All times after `moment`, in order."""
        # Where clocks change, a later time of day may be an earlier moment. So a time is held back
        # until no later time of day can come before it.
        held_back: list[float] = []
        for local in CronSim(self._fields, self._earliest_local_time(moment)):
            readings = [local.replace(tzinfo=self.zone, fold=fold).timestamp() for fold in (0, 1)]
            while held_back and held_back[0] < min(readings):
                time = heapq.heappop(held_back)
                if time > moment:
                    moment = time
                    yield time
            for time in self._due_readings(*readings):
                heapq.heappush(held_back, time)

    def _earliest_local_time(self, moment: float) -> datetime:
        """A time of day such that neither it nor an earlier one is due after `moment`."""
        offsets = [
            datetime.fromtimestamp(moment + shift_s, self.zone).utcoffset() or timedelta()
            for shift_s in (-DAY_S, 0, DAY_S)
        ]
        return _EPOCH + timedelta(seconds=moment - 1) + min(offsets)

    def _due_readings(self, before: float, after: float) -> set[float]:
        """When a time of day is due, given its moments before and after a change of clocks."""
        if not self._is_hourly:
            return {before}
        is_skipped = before > after
        return set() if is_skipped else {before, after}


parse_cron = lru_cache(CronSchedule)
"""The schedule of an expression and a time zone, which is parsed only once."""


def checked_cron(text: str) -> str:
    """Return an expression that a program has passed. Raises InvalidValue if a step is too large.

    A step starts again with its field, so "*/90 * * * *" is due every 60 minutes. `parse_cron`
    accepts such a step, because a stored schedule may have one.
    """
    for field, (unit, size) in zip(text.split(), _FIELD_SIZES.items(), strict=False):
        for step in re.findall(r"/(\d{1,9})", field):
            if int(step) > size:
                raise InvalidValue(
                    f"a step of {unit} in a cron expression must be at most {size}, "
                    f"got {_shown(text)}; for a longer time between runs, use an interval, "
                    "as with every()"
                )
    return text


def timestamp_of(time: datetime, name: str) -> float:
    """Convert the argument with this name. Raises InvalidType or InvalidValue."""
    if not isinstance(time, datetime):
        raise InvalidType(f"{name} must be a datetime, got {type(time).__name__}")
    if time.utcoffset() is None:
        raise InvalidValue(f"{name} must have a time zone, got {time}; pass tzinfo=")
    return time.timestamp()


def start_of(start_at: datetime) -> float:
    """Convert the `start_at` of a job. Raises InvalidType or InvalidValue."""
    start = timestamp_of(start_at, "start_at")
    # With `now()`, each restart is a new schedule, so a weekly job that is deployed daily never
    # runs. Microseconds are the only sign of that which is there before the first restart.
    if start_at.microsecond:
        raise InvalidValue(
            f"start_at must be in whole seconds, got {start_at}. If that comes from now(), each "
            "restart would postpone the job: pass run_at_start=True to run it when a worker "
            "starts, or write a fixed time. Truncate a stored time with replace(microsecond=0)"
        )
    return start


def times_between(schedule: Schedule, after: float, until: float) -> Iterator[float]:
    """The times after `after` and up to `until`, in order."""
    return takewhile(lambda time: time <= until, schedule.times_after(after))


def latest_times(schedule: Schedule, limit: int, after: float, until: float) -> list[float]:
    """The last `limit` of `times_between`, without going through years of earlier ones."""
    window_s = 1.0
    while True:
        start = max(until - window_s, after)
        found = deque(times_between(schedule, start, until), limit)
        if len(found) == limit or start == after:
            return list(found)
        window_s *= 4


def _shown(expression: str) -> str:
    """Quote an expression for an error. A form or a file may have supplied megabytes of text."""
    return shortened(repr(expression), _SHOWN_CHARACTERS_MAX)


def _time_zone(name: str) -> tzinfo:
    if name == "UTC":  # it needs no time zone database
        return UTC
    try:
        return ZoneInfo(name)
    except ZoneInfoNotFoundError, ValueError, OSError:
        raise InvalidValue(
            f"unknown time zone {name!r}: use a name such as 'Europe/Berlin'; if this system has "
            "no time zones, run `pip install tzdata`"
        ) from None
