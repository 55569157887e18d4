"""A line of JSON keeps its infinities, and is encoded twice only if it may have one."""

import math

import msgspec
import pytest

from quorate.kernel.jsonl import lines, value_of


class Reading(msgspec.Struct):
    cause: int | None = None
    value: object = 0.0


class ShortReading(Reading, omit_defaults=True):
    pass


@pytest.mark.parametrize("kind", [Reading, ShortReading])
def test_infinity_survives_beside_a_field_that_is_none(kind: type[Reading]) -> None:
    """ShortReading omits its None, so its only null is the infinity."""
    assert value_of(lines(msgspec.json.Encoder(), kind(value=math.inf)))["value"] == math.inf


def test_a_field_that_is_none_does_not_cost_a_second_encoding() -> None:
    """Most records of a trace have no cause. The hook runs once in each encoding."""
    encoded: list[object] = []
    encoder = msgspec.json.Encoder(enc_hook=lambda value: encoded.append(value) or "custom")
    assert lines(encoder, Reading(value=object())) == b'{"cause":null,"value":"custom"}\n'
    assert len(encoded) == 1
