"""Finds out when the entries of a log happened, even if each client wrote its own part."""

import math
import re
from bisect import bisect_left
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from decimal import Decimal
from typing import Any

from quorate.properties.history.edn import Tagged

STAMP = re.compile(
    r"\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d[\d:.,]*"
    r"|\b\d\d:\d\d:\d\d[\d.,]*"
    r"|\b1\d{9}(\.\d+|(\d{3}){0,3})\b"
)
"""Finds a date and time, a time of day, or a Unix time in seconds or a smaller unit."""
UNIX_TIME_MIN = 10**9
"""A number from here on is probably a time since 1970, in seconds or in a smaller unit."""
_DECIMAL = re.compile(r"[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d{1,3})?")
_TIME_WORD = re.compile(
    r"(?!timeout).*(time|stamp|clock|nano|micro|milli).*|ts?|[mnu]s|secs?|seconds|at|when|date|now|instant"
    r"|start(ed)?|begin|began|end(ed)?|finish(ed)?|elapsed|wall|mono(tonic)?|epoch|unix|ticks?"
)


def positions(entries: Sequence[tuple[Any, Any]]) -> Sequence[int]:
    """Return the position of each `(process, time)` entry in the order of events, counted from 1.

    Normally, this is the position in the log. If all entries have times, which are in order for
    each process but not for the whole log, the entries are ranked by time instead. Entries with
    equal times then have the same position, because their order is unknown.
    """
    times = [to_number(time) for _, time in entries]
    if None in times or why_times_are_ignored(entries) or (inorder := sorted(times)) == times:
        return range(1, len(entries) + 1)
    return [bisect_left(inorder, time) + 1 for time in times]


def why_times_are_ignored(entries: Sequence[tuple[Any, Any]]) -> str | None:
    """Explain why the times cannot be used to sort a log that may be out of order.

    Returns None if the times can be used, or if they are already in order.
    """
    times = [to_number(time) for _, time in entries]
    for at, ((_, given), time) in enumerate(zip(entries, times, strict=True), start=1):
        if time is None and given is not None:
            return f"the time of entry {at} is neither a number nor in ISO 8601: {given!r:.60}"
    known = [time for time in times if time is not None]
    if sorted(known) == known:
        return None
    latest: dict[Any, float] = {}
    for at, ((process, _), time) in enumerate(zip(entries, times, strict=True), start=1):
        if time is None:
            return f"entry {at} has none"
        if time < latest.get(process, time):
            return (
                f"entry {at} is earlier than one before it of the same process, {process}: if "
                "these are two clients, give each its own name"
            )
        latest[process] = time
    return None


def to_number(time: Any) -> Any:
    """Convert a time to a number in any unit. Return None if `time` is not a valid time."""
    if isinstance(time, Tagged):
        time = time.value  # #inst "…"
    if isinstance(time, str):
        time = time.strip()
        if _DECIMAL.fullmatch(time):  # JSON often has numbers as text, which a float would round
            return Decimal(time)
        try:
            time = datetime.fromisoformat(time)
        except ValueError:
            return None
        return time.replace(tzinfo=time.tzinfo or UTC).timestamp()
    return time if type(time) is int or (type(time) is float and math.isfinite(time)) else None


def field_with_time(fields: Mapping[str, Any]) -> str:
    """Return the name of a field that seems to hold a time, by its name or its value, or ""."""
    for name, value in fields.items():
        if isinstance(value, dict) and field_with_time(value):
            return name
        words = re.findall(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+", name)
        is_named = any(_TIME_WORD.fullmatch(word.lower()) for word in words)
        if value is not None and (is_named or is_time(value)):
            return name
    return ""


def is_time(value: Any) -> bool:
    """Return whether a value seems to be a time, even without a name that says so."""
    is_stamp = isinstance(value, str) and STAMP.match(value) is not None
    return is_stamp or (to_number(value) or 0) >= UNIX_TIME_MIN
