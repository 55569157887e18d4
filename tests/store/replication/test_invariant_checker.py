"""How often a simulated replica checks its whole store."""

from unittest import mock

import pytest

from quorate.store.replication.invariant_checker import OBJECTS_PER_ENTRY, InvariantChecker


@pytest.mark.parametrize(
    ("keys", "changes", "with_history"),
    [(1, 1, [True] * 4), (2, 1, [True] * 2), (1, 2, [False, True] * 2)],
)
def test_a_store_or_a_history_of_twice_the_size_is_checked_half_as_often(
    keys: int, changes: int, with_history: list[bool]
) -> None:
    store = mock.MagicMock()
    store.keyspace.__len__.return_value = keys * OBJECTS_PER_ENTRY
    store.keyspace.history.__len__.return_value = changes * OBJECTS_PER_ENTRY
    checker = InvariantChecker(store)
    for _ in range(4):
        checker.after_entry()
    calls = store.check_invariants.call_args_list
    assert [call.kwargs["with_history"] for call in calls] == with_history
