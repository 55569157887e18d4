"""Cron expressions: the times they allow, and what happens when clocks change."""

import math
from datetime import datetime, timedelta
from itertools import islice
from pathlib import Path
from unittest import mock
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

import quorate
from quorate.recipes.jobs.storage.schedule import (
    CronSchedule,
    IntervalSchedule,
    checked_cron,
    latest_times,
    times_between,
)


def times(text: str, start: str, count: int, tz: str = "UTC") -> list[str]:
    """The first times of a schedule after `start`, in local time."""
    schedule = CronSchedule(text, tz)
    zone = ZoneInfo(tz)
    at = datetime.fromisoformat(start).replace(tzinfo=zone).timestamp()
    found = list(islice(schedule.times_after(at), count))
    assert [next(schedule.times_after(each)) for each in found[:-1]] == found[1:]
    return [f"{datetime.fromtimestamp(each, zone):%a %d %b %H:%M}" for each in found]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("0 3 * * *", ["Fri 02 Jan 03:00", "Sat 03 Jan 03:00"]),
        ("*/20 9-10 * * *", ["Thu 01 Jan 09:00", "Thu 01 Jan 09:20"]),
        ("15,45 4/8 * * *", ["Thu 01 Jan 04:15", "Thu 01 Jan 04:45"]),
        ("0 0 * * mon-fri", ["Fri 02 Jan 00:00", "Mon 05 Jan 00:00"]),
        ("0 0 * * sat-sun", ["Sat 03 Jan 00:00", "Sun 04 Jan 00:00"]),
        ("0 0 * * sun-mon", ["Sun 04 Jan 00:00", "Mon 05 Jan 00:00"]),
        ("0 18 L * *", ["Sat 31 Jan 18:00", "Sat 28 Feb 18:00"]),
        ("0 9 * * mon#2", ["Mon 12 Jan 09:00", "Mon 09 Feb 09:00"]),
        ("0 9 * * 5L", ["Fri 30 Jan 09:00", "Fri 27 Feb 09:00"]),
        ("@daily", ["Fri 02 Jan 00:00", "Sat 03 Jan 00:00"]),
        ("@weekly", ["Sun 04 Jan 00:00", "Sun 11 Jan 00:00"]),
        ("0 0 * * 7", ["Sun 04 Jan 00:00", "Sun 11 Jan 00:00"]),
        ("0 0 29 Feb *", ["Tue 29 Feb 00:00", "Sun 29 Feb 00:00"]),
        ("0 0 13 * fri", ["Fri 02 Jan 00:00", "Fri 09 Jan 00:00"]),  # either day is enough
        (
            "0 0 */2 * fri",
            ["Fri 09 Jan 00:00", "Fri 23 Jan 00:00"],
        ),  # both, because one has a *
    ],
)
def test_an_expression_names_times(text: str, expected: list[str]) -> None:
    assert times(text, "2026-01-01 03:30", 2) == expected


@pytest.mark.parametrize(
    ("text", "part"),
    [
        ("0 3 * *", "5 fields"),
        ("@reboot", "@hourly"),
        ("* * * * * *", "every"),
        ("60 3 * * *", "minute"),
        ("0 9-7 * * *", "hour"),
        ("0 0 * * mon-", "day-of-week"),
        ("0 0 31 2,4,6 *", "day-of-month"),
        ("0 0 */20 * mon#2", "never"),
    ],
)
def test_an_invalid_expression_is_rejected(text: str, part: str) -> None:
    with pytest.raises(ValueError, match=part):
        CronSchedule(text)


@pytest.mark.parametrize("rest", ["", " 24 * * *", " 0 */20 * mon#2", " */25 * * *"])
def test_the_error_for_a_long_expression_shows_only_its_ends(rest: str) -> None:
    """The minutes take 10,000 characters. What follows them is missing, has an invalid hour, never
    matches, or has too large a step. 400 characters leave room for the advice of each error."""
    text = "17" + ",1" * 5000 + rest
    with pytest.raises(ValueError, match="'17,1,1") as caught:
        CronSchedule(checked_cron(text))
    assert f",1{rest}'" in str(caught.value)
    assert len(str(caught.value)) < 400


def test_a_time_that_the_clock_skips_comes_an_hour_later() -> None:
    start = "2026-03-28 12:00"  # on the 29th, 02:00 is followed by 03:00
    assert times("30 2 * * *", start, 2, "Europe/Berlin") == [
        "Sun 29 Mar 03:30",
        "Mon 30 Mar 02:30",
    ]
    assert times("0 2,3 * * *", start, 2, "Europe/Berlin") == [
        "Sun 29 Mar 03:00",
        "Mon 30 Mar 02:00",
    ]


def test_skipped_times_stay_apart_and_in_order() -> None:
    nuuk = times("0,2 23 * * *", "2024-03-30 12:00", 3, "America/Nuuk")  # 23:00 becomes 00:00
    assert nuuk == ["Sun 31 Mar 00:00", "Sun 31 Mar 00:02", "Sun 31 Mar 23:00"]
    island = times("20,40 2 * * *", "2026-10-03 12:00", 2, "Australia/Lord_Howe")  # half an hour
    assert island == ["Sun 04 Oct 02:40", "Sun 04 Oct 02:50"]


def test_a_time_that_occurs_twice_counts_once_unless_every_hour_does() -> None:
    start = "2026-10-24 12:00"  # on the 25th, 03:00 is followed by 02:00
    assert times("30 2 * * *", start, 2, "Europe/Berlin") == [
        "Sun 25 Oct 02:30",
        "Mon 26 Oct 02:30",
    ]
    assert times("30 * * * *", "2026-10-25 00:45", 4, "Europe/Berlin") == [
        "Sun 25 Oct 01:30",
        "Sun 25 Oct 02:30",
        "Sun 25 Oct 02:30",
        "Sun 25 Oct 03:30",
    ]


def part_of(low: int, high: int) -> st.SearchStrategy[str]:
    numbers = st.integers(low, high)
    spans = st.tuples(numbers, numbers).map(lambda pair: f"{min(pair)}-{max(pair)}")
    steps = st.integers(1, 9).map(lambda step: f"*/{step}")
    return st.one_of(st.just("*"), steps, spans, numbers.map(str))


def field_allows(text: str, number: int, low: int) -> bool:
    """An independent interpretation of the parts that `part_of` creates."""
    if text.startswith("*"):
        return (number - low) % int(text[2:] or 1) == 0
    first, _, last = text.partition("-")
    return int(first) <= number <= int(last or first)


@settings(max_examples=30, deadline=None)
@given(
    st.tuples(part_of(0, 59), st.just("*"), part_of(1, 31)),
    st.sampled_from(["UTC", "Europe/Berlin", "America/New_York", "Australia/Lord_Howe"]),
    st.sampled_from(["2026-03-08", "2026-03-29", "2026-04-05", "2026-10-04", "2026-10-25"]),
)
def test_what_is_due_every_hour_is_due_whenever_the_clock_says_so(
    parts: tuple[str, str, str], tz: str, day: str
) -> None:
    zone = ZoneInfo(tz)
    start = datetime.fromisoformat(day).replace(tzinfo=ZoneInfo("UTC")) - timedelta(hours=12)
    minutes = [start + timedelta(minutes=n) for n in range(48 * 60)]
    minute, _, of_month = parts
    expected = [
        moment.timestamp()
        for moment in minutes
        if field_allows(minute, moment.astimezone(zone).minute, 0)
        and field_allows(of_month, moment.astimezone(zone).day, 1)
    ]
    text = " ".join([*parts, "*", "*"])
    if of_month in ("30-31", "31"):
        return
    schedule = CronSchedule(text, tz)
    first = start.timestamp() - 1
    last = minutes[-1].timestamp()
    assert list(times_between(schedule, first, last)) == expected
    assert latest_times(schedule, 3, first, last) == expected[-3:]


def test_a_schedule_in_utc_needs_no_time_zone_database() -> None:
    """Windows has none, and neither do small containers."""
    missing = ZoneInfoNotFoundError("No time zone found")
    with mock.patch("quorate.recipes.jobs.storage.schedule.ZoneInfo", side_effect=missing):
        assert next(CronSchedule("0 3 * * *").times_after(0)) == 3 * 3600
        with pytest.raises(ValueError, match="pip install tzdata"):
            CronSchedule("0 3 * * *", "Europe/Berlin")


def test_an_interval_is_aligned_to_the_epoch() -> None:
    assert list(times_between(IntervalSchedule(300), 1000, 1800)) == [1200, 1500, 1800]
    assert list(times_between(IntervalSchedule(0.1), 0.3, 0.5)) == [0.4, 0.5]


def test_a_job_for_every_hour_is_not_due_at_a_time_that_the_clock_skips() -> None:
    island = times("15 * * * *", "2026-10-04 01:00", 2, "Australia/Lord_Howe")  # 02:00 is 02:30
    assert island == ["Sun 04 Oct 01:15", "Sun 04 Oct 03:15"]


def test_the_latest_times_are_found_without_going_through_the_earlier_ones() -> None:
    schedule = mock.Mock(wraps=IntervalSchedule(1))
    assert latest_times(schedule, 2, 0, 1000) == [999, 1000]
    assert all(call.args[0] > 900 for call in schedule.times_after.call_args_list)


@pytest.mark.parametrize("interval", [1e9 + 1, 1e12, math.inf, timedelta(days=20_000)])
def test_an_interval_is_rejected_rather_than_shortened(
    interval: float | timedelta, tmp_path: Path
) -> None:
    """Durations end at 10**9 seconds. With that interval in place of a longer one, a job would be
    due in May 2033, which is twice that time after 1970."""
    with quorate.Client(tmp_path) as client:
        client.every(10**9)
        with pytest.raises(quorate.InvalidValue, match=r"interval.*1000000000"):
            client.every(interval)
