"""The scanner agrees with msgspec about where a value ends, and stops at its limit."""

from typing import Any

import msgspec
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from quorate._util.msgpack_scan import TooManyElements, containers_at_most, scan
from quorate.errors import BadMessage

EXTENSIONS = [msgspec.msgpack.Ext(1, bytes(size)) for size in (1, 2, 3, 4, 8, 16, 300, 70_000)]
LONG = [kind * size for kind in ("a", b"a") for size in (31, 32, 255, 256, 70_000)]
NUMBERS = [sign * 2**bits for sign in (1, -1) for bits in (4, 7, 8, 15, 16, 31, 32, 63)]
VALUES = st.recursive(
    st.none() | st.booleans() | st.floats() | st.binary(),
    lambda inner: st.lists(inner) | st.dictionaries(st.binary(), inner),
    max_leaves=10,
)


def elements_of(value: Any) -> int:
    if isinstance(value, dict):
        return elements_of([*value, *value.values()])
    return 1 + (sum(map(elements_of, value)) if isinstance(value, list) else 0)


def containers_of(value: Any) -> int:
    inner = value.values() if isinstance(value, dict) else value
    return 1 + sum(map(containers_of, inner)) if isinstance(value, list | dict) else 0


@settings(max_examples=settings().max_examples // 4)
@given(VALUES)
@example([*EXTENSIONS, *LONG, [0] * 16, *NUMBERS, dict.fromkeys(range(16))])
def test_a_value_is_measured_exactly(value: Any) -> None:
    encoded = msgspec.msgpack.encode(value)
    elements = elements_of(value)
    extent = scan(b"?" + encoded + b"?", elements, 1)
    assert extent == (1 + len(encoded), elements, containers_of(value))
    assert extent.containers <= containers_at_most(encoded)
    with pytest.raises(TooManyElements):
        scan(encoded, elements - 1)
    with pytest.raises(BadMessage):
        scan(encoded[:-1], elements)


def test_a_long_array_is_rejected_by_its_header_alone() -> None:
    with pytest.raises(TooManyElements):
        scan(b"\xdd\xff\xff\xff\xff", 1000)
