"""The options of puts and deletes, the size of results, and the work that a command is charged.

`test_model.py` checks what transactions do to keys.
"""

import pytest

from quorate import Code, Item
from quorate.store.api import limits, messages
from quorate.store.api.messages import (
    Comparison,
    Delete,
    Grant,
    Put,
    Range,
    Relation,
    Target,
    Txn,
)
from quorate.store.state import transaction
from quorate.store.state.rules import BYTES_PER_UNIT, CHANGES_PER_UNIT, RESULT_ITEM_BYTES
from quorate.store.state.state_machine import StateMachine
from quorate.store.state.transaction import TxnExecution
from support.store.state.machines import keys, page, run, store_of, with_users


@pytest.mark.parametrize("store_id", [0, 5, 6])
def test_a_command_for_another_store_is_rejected(store_id: int) -> None:
    store = StateMachine()
    store.store_id = 5
    for command in (
        Put(b"a", b"", store_id=store_id),
        Delete(b"a", store_id=store_id),
        Txn([], [Range(b"", b"")], store_id=store_id),
    ):
        assert (run(store, command) is Code.WRONG_STORE) == (store_id == 6)


def test_a_put_keeps_only_what_it_is_told_to_keep() -> None:
    store = StateMachine()
    run(store, Grant(100), Put(b"a", b"old", 1), Put(b"b", b"old", 1))
    run(store, Put(b"a", b"new", keep_value=True), Put(b"b", b"new", keep_lease=True))
    assert [(item.value, item.lease) for item in page(store)] == [(b"old", 0), (b"new", 1)]
    for put in Put(b"c", b"", keep_value=True), Put(b"c", b"", keep_lease=True):
        assert run(store, put) is Code.KEY_NOT_FOUND


def test_sequential_keys_are_in_the_order_of_their_creation_and_know_their_position() -> None:
    store = StateMachine()
    run(store, Put(b"p", b""))
    assert [run(store, Put(b"q/", b"", sequential=True)).position for _ in range(2)] == [0, 1]
    assert keys(page(store, b"q")) == [messages.sequential_key(b"q/", it) for it in (2, 3)]


@pytest.mark.parametrize("removal", [Delete(b"a"), Put(b"a", b""), Put(b"a", b"", previous=True)])
def test_the_lease_of_a_time_to_live_is_returned_and_ends_with_its_key(
    removal: Put | Delete,
) -> None:
    store = StateMachine()
    result = run(store, Txn([], [Put(b"a", b"", ttl_ms=100)]))
    assert result.lease == result.results[0].lease == page(store)[0].lease == 1
    run(store, removal)
    assert len(store.leases) == 0


def test_a_key_cannot_be_attached_to_the_lease_of_another_user() -> None:
    store = with_users()
    run(store, Grant(100), user="alice")
    assert run(store, Put(b"a", b"", 1), user="bob") is Code.PERMISSION_DENIED
    assert run(store, Put(b"a", b"", 1), user="root").succeeded


def test_each_key_that_a_lease_gains_counts_towards_its_limit(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(transaction, "KEYS_MAX", 2)
    store = StateMachine()
    run(store, Grant(100), Put(b"a", b"", 1), Put(b"plain", b""))
    assert run(store, Txn([], [Put(b"b", b"", 1), Put(b"c", b"", 1)])) is Code.TOO_MANY_KEYS
    assert run(store, Put(b"b", b"", 1), Put(b"a", b"", 1)).revision == 4
    for put in Put(b"plain", b"", 1), Put(b"a", b"", 1, sequential=True):
        assert run(store, put) is Code.TOO_MANY_KEYS


def test_previous_items_are_returned_only_on_request() -> None:
    store = store_of(1)
    assert run(store, Put(b"0", b"a", ttl_ms=100)).previous == ()
    assert run(store, Put(b"0", b"b", previous=True)).previous == (Item(b"0", b"a", 1, 2, 2, 1),)
    assert run(store, Delete(b"0")).previous == ()
    assert run(store, Put(b"0", b"", previous=True)).previous == ()


@pytest.mark.parametrize("first", [Range(b"0", b"2"), Delete(b"0", b"2", previous=True)])
def test_a_result_says_when_it_had_no_room_for_items(
    first: Range | Delete, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "PAGE_BYTES", 2 * (RESULT_ITEM_BYTES + 1 + 100))
    assert not run(store_of(4), Txn([], [first])).truncated
    reading = run(store_of(4), Txn([], [first, Range(b"2", b"", limit=1)]))
    assert (reading.truncated, reading.results[1].items) == (True, ())
    deleting = run(store_of(4), Txn([], [first, Delete(b"2", b"", previous=True)]))
    assert (deleting.truncated, deleting.results[1].previous) == (True, ())


def test_a_range_that_ends_at_its_limit_is_not_truncated() -> None:
    result = run(store_of(3), Txn([], [Range(b"", b"", limit=1)]))
    assert (result.truncated, result.results[0].more) == (False, True)


def compare(operand: bytes | int) -> Comparison:
    target = Target.VALUE if isinstance(operand, bytes) else Target.VERSION
    return Comparison(b"0", target, Relation.NOT_EQUAL, operand, end=b"10")


@pytest.mark.parametrize(
    ("command", "work"),
    [
        (Txn([], []), 1),
        (Txn([compare(0)], []), 2),
        (Txn([compare(bytes(BYTES_PER_UNIT))], []), 4),
        (Put(b"a", bytes(BYTES_PER_UNIT)), 1),
        (Txn([], [Put(b"0", bytes(BYTES_PER_UNIT)), Put(b"0", b"", keep_value=True)]), 1 + 2 + 1),
        (Delete(b"0", b"10"), 2),
        (Txn([], [Range(b"0", b"1")]), 1 + 1 + 1),  # the last for the item in the result
        (Txn([], [Range(b"a", b"", revision=0)]), 1 + 1 + 1),
        (Txn([], [Range(b"a", b"", revision=0, counted=True)]), 1 + 1 + 2),
    ],
)
def test_work_is_charged_for_each_step_key_and_scanned_change(command: Txn, work: int) -> None:
    execution = TxnExecution(store_of(CHANGES_PER_UNIT))
    execution.run(command)
    assert execution.work == work


def test_no_comparison_holds_for_the_value_of_an_absent_key() -> None:
    """As in etcd. Otherwise an absent key would pass for one with an empty value."""
    is_empty = Comparison(b"a", Target.VALUE, Relation.EQUAL, b"")
    assert not run(StateMachine(), Txn([is_empty], [])).succeeded


def test_a_range_at_a_future_revision_rejects_its_whole_transaction() -> None:
    store = store_of(1)
    assert (
        run(store, Txn([], [Put(b"a", b""), Range(b"", b"", revision=9)])) is Code.FUTURE_REVISION
    )
    assert keys(page(store)) == [b"0"]
