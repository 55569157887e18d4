"""An etcd client joins, updates and leaves the queue of a lock, and can touch no other place."""

from __future__ import annotations

import pytest

from quorate import Code
from quorate.store.api.etcd_queue_keys import QueueKey, queue_of
from quorate.store.api.messages import Delete, Dequeue, Enqueue, Grant, Proclaim, Put, Txn
from quorate.store.state.state_machine import StateMachine
from support.store.results import unmet
from support.store.state.machines import keys, page, run, with_users

QUEUE = queue_of(b"deploy")
FIRST, SECOND = QueueKey(QUEUE, 1, 1), QueueKey(QUEUE, 2, 2)
WITH_PLAIN_KEY = Enqueue(QUEUE, 1, b"", Txn([], [Put(FIRST.plain_key, b"", 1)]))


@pytest.fixture
def store() -> StateMachine:
    """Alice has lease 1, and Bob has lease 2."""
    store = with_users()
    for user in "alice", "bob":
        run(store, Grant(1_000), user=user)
    return store


def test_a_client_gets_its_place_and_the_holder_and_keeps_that_place(store: StateMachine) -> None:
    run(store, Enqueue(QUEUE, 1, b""), user="alice")
    for _ in range(2):
        result = run(store, Enqueue(QUEUE, 2, b""), user="bob")
        assert [keys(it.items) for it in result.results] == [[SECOND.key], [FIRST.key]]
        assert store.revision == 2


def test_one_lease_has_a_place_in_each_of_several_queues(store: StateMachine) -> None:
    other = queue_of(b"other")
    run(store, Enqueue(QUEUE, 1, b""), Enqueue(other, 1, b""), user="alice")
    assert keys(page(store)) == [FIRST.key, QueueKey(other, 2, 1).key]


def test_a_client_needs_a_live_lease_of_its_own_without_a_native_lock(store: StateMachine) -> None:
    run(store, Enqueue(QUEUE, 1, b""), Put(b"quorate/locks/native/", b"", 1), user="alice")
    assert run(store, Enqueue(QUEUE, 3, b""), user="bob") is Code.LEASE_EXPIRED
    assert run(store, Enqueue(QUEUE, 1, b""), user="bob") is Code.PERMISSION_DENIED
    assert run(store, Enqueue(QUEUE, 1, b""), user="alice") is Code.RESERVED_LEASE


def test_an_error_of_the_transaction_leaves_the_client_out_of_the_queue(
    store: StateMachine,
) -> None:
    failing = Enqueue(QUEUE, 1, b"", Txn([], [Put(b"absent", b"", keep_value=True)]))
    assert run(store, failing, user="alice") is Code.KEY_NOT_FOUND
    assert page(store) == []


def test_a_plain_key_is_created_and_deleted_with_its_queue_key(store: StateMachine) -> None:
    assert run(store, WITH_PLAIN_KEY, WITH_PLAIN_KEY, user="alice").succeeded
    assert [(it.key, it.create_revision) for it in page(store)] == [
        (FIRST.plain_key, 1),
        (FIRST.key, 1),
    ]
    run(store, Delete(FIRST.plain_key), user="alice")
    assert page(store) == []
    store.check_invariants()


def test_a_plain_key_without_a_queue_key_is_deleted_like_any_other(store: StateMachine) -> None:
    assert run(store, Put(FIRST.plain_key, b"", 1), Delete(FIRST.plain_key), user="alice").deleted


@pytest.mark.parametrize(
    ("before", "then"),
    [
        pytest.param(Put(FIRST.plain_key, b"", 1), WITH_PLAIN_KEY, id="an older plain key"),
        pytest.param(Enqueue(QUEUE, 1, b""), WITH_PLAIN_KEY, id="a place without a plain key"),
        pytest.param(WITH_PLAIN_KEY, Enqueue(QUEUE, 1, b""), id="a place with a plain key"),
    ],
)
def test_a_plain_key_and_a_queue_key_never_have_different_revisions(
    store: StateMachine, before: Put | Enqueue, then: Enqueue
) -> None:
    assert run(store, before, then, user="alice") == unmet(1)


def test_a_client_updates_and_removes_only_its_own_key(store: StateMachine) -> None:
    run(store, Enqueue(QUEUE, 1, b"old"), user="alice")
    run(store, Put(SECOND.key, b"without a lease"), user="root")
    for key in FIRST.key, SECOND.key:
        for command in Proclaim(key, b"new"), Dequeue(key):
            assert run(store, command, user="bob") is Code.PERMISSION_DENIED
    assert run(store, Proclaim(FIRST.key, b"new"), user="alice").succeeded
    assert store.keyspace.get(FIRST.key) == (b"new", 1, 3, 2, 1)
    assert run(store, Dequeue(FIRST.key), user="alice").succeeded
    for command in Proclaim(FIRST.key, b"new"), Dequeue(FIRST.key):
        assert run(store, command, user="alice") == unmet(4)


def test_a_client_that_stops_waiting_stays_if_it_has_become_the_holder(store: StateMachine) -> None:
    run(store, Enqueue(QUEUE, 1, b""), user="alice")
    run(store, Enqueue(QUEUE, 2, b""), user="bob")
    run(store, Dequeue(FIRST.key, if_waiting=True), user="alice")
    run(store, Dequeue(SECOND.key, if_waiting=True), user="bob")
    assert keys(page(store)) == [FIRST.key]
