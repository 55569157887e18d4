"""The conversion of values between programs and the store."""

import datetime
import enum
import math
import re
from collections import Counter
from dataclasses import dataclass
from decimal import Decimal
from ipaddress import IPv6Address
from pathlib import PurePosixPath
from typing import Any
from zoneinfo import ZoneInfo

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.store.api.values import apply_update, decode, encode


class Level(enum.Enum):
    WARNING = "warning"


@dataclass
class Price:
    amount: Decimal


VALUES = st.one_of(
    st.text(),
    st.binary(),
    st.integers(-(2**60), 2**60),
    st.booleans(),
    st.floats(allow_nan=False, allow_infinity=False),
    st.lists(st.integers(0, 9)),
    st.dictionaries(st.text(), st.text()),
    st.datetimes(timezones=st.just(datetime.UTC)),
    st.builds(Counter, st.text()),
)


@given(VALUES)
def test_a_value_is_read_as_it_was_written(value: Any) -> None:
    assert decode(encode(value), type(value)) == value


@pytest.mark.parametrize("kind", [bytes | None, bytearray, memoryview])
def test_bytes_are_never_decoded_as_base64(kind: Any) -> None:
    assert decode(b"abcd", kind) == b"abcd"
    assert encode(bytearray(b"abcd")) == encode(memoryview(b"abcd")) == b"abcd"


def test_text_can_be_converted_to_types_made_from_text() -> None:
    """Such types are used in settings, which people write without JSON's quotes."""
    assert decode(b"/srv/data", PurePosixPath) == PurePosixPath("/srv/data")
    assert decode(b"::1", IPv6Address | None) == IPv6Address("::1")  # type: ignore[arg-type]
    with pytest.raises(msgspec.ValidationError, match=r"b'abc'.*Counter"):
        decode(b"abc", Counter)


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("22:00", datetime.time(22)),
        ("2026-12-24T22:00", datetime.datetime(2026, 12, 24, 22)),  # as browsers send it
        ("2026-12-24\n", datetime.date(2026, 12, 24)),  # as `echo … | quorate put day -` does
        ("warning\r\n", Level.WARNING),
    ],
)
def test_a_value_may_be_written_informally(text: str, value: Any) -> None:
    assert decode(text.encode(), type(value) | None) == value


def test_a_value_of_another_type_is_rejected() -> None:
    with pytest.raises(msgspec.ValidationError, match=r"b'green'.*int"):
        decode(b"green", int)


@pytest.mark.parametrize(
    ("function", "default"),
    [(lambda jobs: jobs.append("a"), ["b"]), (lambda n: n + 0.5, 1), (lambda text: None, "a")],
)
def test_an_update_that_returns_nothing_does_not_destroy_the_previous_value(
    function: Any, default: Any
) -> None:
    """Otherwise, the value would become `null`, and could no longer be read."""
    with pytest.raises(TypeError, match=type(default).__name__):
        apply_update(encode(default), function, default)


@pytest.mark.parametrize("key", [5, datetime.date(2026, 12, 24)])
def test_a_key_that_would_not_be_found_again_is_rejected(key: Any) -> None:
    """5 becomes "5" in JSON, so each vote would seem to be the first."""
    none: dict[Any, int] = {}
    with pytest.raises(TypeError, match=re.escape(repr(key))):
        apply_update(b"{}", lambda votes: {**votes, key: votes.get(key, 0) + 1}, none)
    with pytest.raises(TypeError, match=re.escape(repr(key))):
        encode([{"votes": {key: 1}}])


@pytest.mark.parametrize("value", [math.inf, {"limits": [1.0, math.nan]}, Price(-math.inf)])
def test_a_float_that_would_become_null_is_rejected(value: Any) -> None:
    with pytest.raises(ValueError, match="must be finite"):
        encode(value)
    assert encode({"limits": [1.0, None]}) == b'{"limits":[1.0,null]}'


def test_a_value_that_contains_itself_is_rejected() -> None:
    cycle: list[Any] = []
    cycle.append(cycle)
    with pytest.raises(ValueError, match="not JSON serializable"):
        encode(cycle)


def test_an_update_does_not_change_the_default_for_the_next_key() -> None:
    default: list[int] = []
    for _ in range(2):
        assert apply_update(None, _appended, default) == ([1], b"[1]")


def _appended(held: list[int]) -> list[int]:
    held.append(1)
    return held


@pytest.mark.parametrize(
    "part",
    [Decimal("1.50"), (1, 2), {1}, b"a", math.inf, datetime.date.min, Level.WARNING, Price(1)],
    ids=repr,
)
def test_an_update_rejects_a_part_that_would_come_back_changed(part: Any) -> None:
    with pytest.raises(TypeError, match=r"value\['tea'\]\[0\] must come back the same.*dataclass"):
        apply_update(None, lambda _: {"tea": [part]}, {})


def test_an_update_keeps_the_types_that_its_default_declares() -> None:
    price = Price(Decimal("1.50"))
    assert apply_update(None, lambda _: price, Price(Decimal(0))) == (price, b'{"amount":"1.50"}')
    assert apply_update(None, lambda _: 1, 0.5) == (1, b"1")
    with pytest.raises(TypeError, match=r"value\.amount"):
        apply_update(None, lambda _: Price(1.5), price)


def test_an_update_rejects_a_time_that_would_lose_its_zone() -> None:
    noon = datetime.datetime(2026, 1, 1, 12, tzinfo=ZoneInfo("Europe/Berlin"))
    with pytest.raises(TypeError, match="Berlin"):
        apply_update(None, lambda time: time, noon)
