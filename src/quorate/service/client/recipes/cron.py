"""Cron expressions: when a job is due in a time zone, even when clocks change there."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from functools import lru_cache
from itertools import islice
from typing import NamedTuple
from zoneinfo import ZoneInfo

MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
WEEKDAYS = ("sun", "mon", "tue", "wed", "thu", "fri", "sat", "sun")
DAYS_MAX = 366 * 8 + 1
"""The longest time without a 29 February, such as from 2096 to 2104."""


class Field(NamedTuple):
    """A field of an expression: its lowest and highest number, and the names of its numbers."""

    name: str
    low: int
    high: int
    names: tuple[str, ...] = ()

    def numbers(self, text: str) -> set[int]:
        """The numbers that `text` allows. Raises ValueError."""
        found = set[int]()
        for part in text.lower().split(","):
            span, slash, step = part.partition("/")
            first, dash, last = span.partition("-")
            start = self.low if span == "*" else self._number(first)
            if dash:
                end = self._last(last)
            elif slash or span == "*":
                end = self.high
            else:
                end = start
            if not self.low <= start <= end <= self.high:
                raise ValueError
            found.update(range(start, end + 1, int(step) if slash else 1))
        return found

    def _number(self, text: str) -> int:
        return self.names.index(text) + self.low if text in self.names else int(text)

    def _last(self, text: str) -> int:
        """The number that ends a span: Sunday is both the first and the last day."""
        return self.high - self.names[::-1].index(text) if text in self.names else int(text)


FIELDS = (
    Field("minute", 0, 59),
    Field("hour", 0, 23),
    Field("day of the month", 1, 31),
    Field("month", 1, 12, MONTHS),
    Field("day of the week", 0, 7, WEEKDAYS),
)


class Schedule:
    """The times of an expression such as "0 3 * * mon-fri", in seconds since 1970.

    A job for every hour is due whenever the clock shows one of its minutes. A job for certain hours
    is due once for each time of day, even if clocks change. If the clock skips a time such as
    02:30, the job is due at 03:30; if a time comes twice, only the first counts.
    """

    def __init__(self, text: str, tz: str = "UTC") -> None:
        self.text = text
        self.tz = UTC if tz == "UTC" else ZoneInfo(tz)  # UTC needs no time zone database
        parts = text.split()
        if len(parts) != len(FIELDS):
            raise ValueError(f"{text!r}: a cron expression has 5 fields, as in '0 3 * * mon-fri'")
        allowed = []
        for field, part in zip(FIELDS, parts, strict=True):
            try:
                allowed.append(field.numbers(part))
            except ValueError:
                raise ValueError(f"{text!r}: {part!r} is not a valid {field.name}") from None
        minutes, hours, self._days, self._months, weekdays = allowed
        self._times = [(hour, minute) for hour in sorted(hours) for minute in sorted(minutes)]
        self._every_hour = len(hours) == 24
        self._weekdays = {day % 7 for day in weekdays}
        # As in Vixie cron: if both day fields are restricted, it is enough that one matches.
        self._either_day = "*" not in (parts[2][0], parts[4][0])
        self._slots = lru_cache(4)(self._slots_of)  # a day may take some milliseconds
        self.after(0)  # raises ValueError for a day that never comes, such as 30 February

    def after(self, moment: float) -> float:
        """The first time after `moment`."""
        for day in islice(self._days_from(moment, 1), DAYS_MAX):
            for slot in self._slots(day):
                if slot > moment:
                    return slot
        raise ValueError(f"{self.text!r}: there is no such day")

    def latest(self, count: int, after: float, until: float) -> list[float]:
        """The latest `count` times after `after` and up to `until`, in order."""
        found = list[float]()
        for day in self._days_from(until, -1):
            for slot in reversed(self._slots(day)):
                if slot <= after or len(found) == count:
                    return found[::-1]
                if slot <= until:
                    found.append(slot)
        return found

    def _days_from(self, moment: float, step: int) -> Iterator[date]:
        day = datetime.fromtimestamp(moment, self.tz).date()
        while True:
            yield day
            day += timedelta(days=step)

    def _slots_of(self, day: date) -> list[float]:
        if day.month not in self._months:
            return []
        matches = day.day in self._days, day.isoweekday() % 7 in self._weekdays
        if not (any(matches) if self._either_day else all(matches)):
            return []
        found = set()
        for hour, minute in self._times:
            local = datetime(day.year, day.month, day.day, hour, minute, tzinfo=self.tz)
            if not self._every_hour:
                found.add(local.timestamp())
                continue
            for moment in (local.timestamp(), local.replace(fold=1).timestamp()):
                if datetime.fromtimestamp(moment, self.tz) == local:  # otherwise it is skipped
                    found.add(moment)
        return sorted(found)


parse_schedule = lru_cache(Schedule)
"""The Schedule of an expression, shared by all its jobs: hundreds may begin a new day together."""
