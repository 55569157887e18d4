"""Hypothesis strategies that damage valid input. Random bytes alone rarely pass the first check."""

from typing import Any

import msgspec
from hypothesis import strategies as st

FRAGMENTS = [
    *(bytes([byte]) for byte in b"\0\1\xff\xc0\xc1\x80\x90\xa1\"'[]{}=@/:?&%.,~\n"),
    *("²".encode(), b"%00", b"~%00", b"1e999", b"9" * 5000, b"[" * 5000, b"\x91" * 5000),
    *(b"\xdd\xff\xff\xff\xff", b"\xdf\xff\xff\xff\xff", b"\xc6\xff\xff\xff\xff"),
]
"""Bytes that mean something in one of the formats: delimiters, deep nesting, and huge sizes."""
SCALARS = st.sampled_from([None, True, 0, -1, 2**63, 2**64 - 1, -(2**63), 1.5, "", "x", [], {}])
VALUES = SCALARS | st.lists(SCALARS, max_size=3) | st.text(max_size=5)


def damaged(samples: list[bytes]) -> st.SearchStrategy[bytes]:
    """One of the samples with other bytes in places or, if it is msgpack or JSON, another value."""
    return st.sampled_from(samples).flatmap(lambda it: _with_bytes(it) | _with_value(it))


@st.composite
def _with_bytes(draw: st.DrawFn, sample: bytes) -> bytes:
    for _ in range(draw(st.integers(1, 3))):
        at = draw(st.integers(0, len(sample)))
        new = draw(st.sampled_from(FRAGMENTS) | st.binary(max_size=4))
        removed = draw(st.sampled_from([len(new), 0, 1, len(sample)]))
        sample = sample[:at] + new + sample[at + removed :]
    return sample


@st.composite
def _with_value(draw: st.DrawFn, sample: bytes) -> bytes:
    codec: Any = msgspec.json if sample.startswith(b"{") else msgspec.msgpack
    try:
        root = [codec.decode(sample)]
    except ValueError:
        return draw(_with_bytes(sample))
    container, key = draw(st.sampled_from(_places(root)))
    container[key] = draw(VALUES)
    return bytes(codec.encode(root[0]))


def _places(value: Any) -> list[tuple[Any, Any]]:
    """Each list or dict within a value, with each of its indexes."""
    if not isinstance(value, list | dict):
        return []
    keys = range(len(value)) if isinstance(value, list) else value
    return [place for key in keys for place in ((value, key), *_places(value[key]))]
