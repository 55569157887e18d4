"""Old and new releases apply the same log, so whatever it may contain belongs to a format."""

import pytest

from quorate.store.api.store_format import ADDED_IN, FIRST_FORMAT, FORMAT
from support.compatibility.shapes import (
    RECORD,
    current_shape,
    differences,
    recorded_shapes,
    violations,
)


def test_a_new_command_field_or_kind_of_entry_needs_a_new_format() -> None:
    changed = differences(recorded_shapes().get(FORMAT, {}), current_shape())
    assert not changed, (
        f"format {FORMAT} was recorded without these changes: {', '.join(changed)}. If it has been "
        "released, older replicas would stop at them, so raise FORMAT and fill in ADDED_IN in "
        f"api/store_format.py. In either case, then run: {RECORD}"
    )


def test_each_format_keeps_the_previous_one_and_declares_its_additions() -> None:
    shapes = recorded_shapes()
    assert sorted(shapes) == [*range(FIRST_FORMAT, FORMAT + 1)]
    assert list(violations(shapes, ADDED_IN)) == []


@pytest.mark.parametrize(
    ("name", "description", "is_allowed"),
    [
        pytest.param("Swap", "command, tag 97", True, id="a command"),
        pytest.param("EntryKind.SWAP", "97", True, id="a kind of entry"),
        pytest.param("Header.swaps", "field 97, int", True, id="a field of a snapshot"),
        pytest.param("Put.swap", "field 97, bool", False, id="a field of a command"),
        pytest.param("Target.SWAPS", "97", False, id="an option within a command"),
        pytest.param("Put", "command, tag 97", False, id="another tag"),
    ],
)
def test_an_addition_must_be_declared_and_visible_to_the_gate(
    name: str, description: str, is_allowed: bool
) -> None:
    shapes = {1: current_shape(), 2: current_shape() | {name: description}}
    [undeclared] = violations(shapes, {})
    assert name in undeclared
    assert (not list(violations(shapes, {name: 2}))) == is_allowed
