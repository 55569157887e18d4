"""Frames are found wherever the stream is split, and refused by their length if too long."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import InvalidArgument
from quorate.errors import BadMessage
from quorate.store.api import framing, key_layout, messages


@given(st.lists(st.binary(max_size=20), max_size=6), st.data())
def test_frames_come_out_as_they_went_in(bodies: list[bytes], data: st.DataObject) -> None:
    stream = b"".join(len(body).to_bytes(framing.LENGTH_BYTES, "big") + body for body in bodies)
    frames, found = framing.FrameReader(), []
    at = 0
    while at < len(stream):
        size = data.draw(st.integers(1, len(stream) - at))
        found += frames.feed(stream[at : at + size])
        at += size
    assert found == bodies


def test_a_frame_beyond_the_limit_is_rejected_before_or_after_its_body_arrives() -> None:
    with pytest.raises(BadMessage, match=r"4194304 .* 4294967295"):
        framing.FrameReader().feed(b"\xff\xff\xff\xff")
    with pytest.raises(BadMessage, match="at most 2 bytes, got 3"):
        framing.FrameReader(2).feed(b"\0\0\0\3abc")


@pytest.mark.parametrize(
    ("command", "problem"),
    [
        (messages.Put(b"", b""), "key .* 4096 .* 0"),
        (messages.Delete(b"k" * 4097), "key .* 4096 .* 4097"),
        (messages.Put(b"k", b"v" * 1_572_865), "value .* 1572864 .* 1572865"),
    ],
)
def test_an_invalid_command_is_rejected_with_the_reason(
    command: messages.Command, problem: str
) -> None:
    with pytest.raises(InvalidArgument, match=f"^{problem}$"):
        messages.validate(command)


def test_valid_commands_pass() -> None:
    messages.validate(messages.Put(b"k", b"v"))
    messages.validate(messages.OpenSession())


def test_the_parts_of_a_transaction_include_both_branches_at_any_depth() -> None:
    exists = messages.Comparison(b"k", messages.Target.VERSION, messages.Relation.GREATER, 0)
    put, delete = messages.Put(b"k", b"v"), messages.Delete(b"k")
    inner = messages.Txn([exists], [put])
    outer = messages.Txn([], [delete], [inner])
    assert messages.parts_of(outer) == [outer, delete, inner, exists, put]


@pytest.mark.parametrize("key", [b"a/writer", b"quorate/proposals/a/writer"])
@pytest.mark.parametrize("reserve", [messages.Reserve.SHRINKING, messages.Reserve.COMPACTION])
def test_only_the_keys_of_objects_may_use_a_reserve(key: bytes, reserve: messages.Reserve) -> None:
    messages.validate(messages.Put(key_layout.OBJECTS_PREFIX + key, b"", reserve=reserve))
    with pytest.raises(InvalidArgument, match="a/writer"):
        messages.validate(messages.Txn([], [messages.Put(key, b"", reserve=reserve)]))
