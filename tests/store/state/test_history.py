"""The history of changes: its limits, its compaction, and the recording for watches."""

import pytest

from quorate import Code
from quorate.store.api.messages import Compact, Put, Range, SetLimits
from quorate.store.state.rules import CHANGE_BYTES
from quorate.store.state.state_machine import StateMachine
from support.store.state.machines import reloaded, run, store_of


def revisions(store: StateMachine) -> list[int]:
    return [revision for _, _, revision, _ in store.keyspace.history.after(0)]


@pytest.mark.parametrize(
    "limits", [SetLimits(history_changes=8), SetLimits(history_bytes=8 * (CHANGE_BYTES + 1))]
)
def test_a_history_that_exceeds_a_limit_is_trimmed_by_an_eighth(limits: SetLimits) -> None:
    store = store_of(8)
    run(store, limits)
    assert revisions(store) == [*range(1, 9)]
    run(store, Put(b"a", b""))
    assert revisions(store) == [*range(3, 10)]
    store.check_invariants()


def test_a_lower_limit_applies_at_once() -> None:
    store = store_of(3)
    run(store, SetLimits(history_changes=1))
    assert revisions(store) == [3]


@pytest.mark.parametrize(("keep_changes", "known"), [(False, [3]), (True, [2, 3])])
def test_a_compacted_revision_stays_readable_and_may_keep_its_changes(
    keep_changes: bool, known: list[int]
) -> None:
    store = store_of(3)
    run(store, Compact(2, keep_changes))
    assert revisions(store) == revisions(reloaded(store)) == known
    found = [store.read(Range(b"", b"", revision=it)) for it in (1, 2, 3, 4)]
    assert [getattr(it, "count", it) for it in found] == [
        Code.COMPACTED,
        2,
        3,
        Code.FUTURE_REVISION,
    ]
    store.check_invariants()


def test_a_compaction_succeeds_only_the_first_time_and_not_in_the_future() -> None:
    store = store_of(2)
    assert [run(store, Compact(it)).succeeded for it in (0, 1, 1, 2)] == [True, True, False, True]
    assert run(store, Compact(3)) is Code.FUTURE_REVISION


def test_recorded_changes_are_taken_once_even_if_they_were_compacted() -> None:
    store = store_of(1)
    history = store.keyspace.history
    history.start_recording()
    run(store, Put(b"a", b""), Compact(2))
    assert [key for key, *_ in history.take_recorded()] == [b"a"]
    assert history.take_recorded() == []
    history.stop_recording()
    run(store, Put(b"b", b""))
    assert history.take_recorded() == []
