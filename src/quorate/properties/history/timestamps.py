"""Finds out when the entries of a log happened, even if each client wrote its own part."""

from bisect import bisect_left
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

from quorate.properties.history.edn import Tagged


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
    """Explain why the times cannot be used to sort a log that is out of order.

    Returns None if the times can be used, or if they are already in order.
    """
    times = [to_number(time) for _, time in entries]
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
        if time.isdecimal():  # JSON often has 64-bit numbers as text
            return int(time)
        try:
            time = datetime.fromisoformat(time)
        except ValueError:
            return None
        return time.replace(tzinfo=time.tzinfo or UTC).timestamp()
    return time if type(time) in (int, float) else None
