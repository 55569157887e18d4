"""The state machine: the results of commands, and snapshots."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import Code, InvalidArgument
from quorate.service.api.messages import (
    Command,
    Delete,
    Get,
    Grant,
    KeepAlive,
    OpenSession,
    Put,
    Revoke,
    Write,
    compare_and_set,
)
from quorate.service.api.store_ids import RANDOM_BITS, TOKEN_MARGIN, fencing_token
from quorate.service.store import cursor, state_machine
from quorate.service.store.log_entry import EntryKind
from quorate.service.store.state_machine import StateMachine
from support.service.results import changed, deleted, unmet
from support.service.store.machines import ME, advance, encoded, keys, opened, page, reloaded, write

# Commands.


def test_each_change_has_the_next_revision() -> None:
    store = opened()
    asked = (Put(b"a", b"1"), Put(b"a", b"2"), Delete(b"b"), Delete(b"a"))
    assert write(store, 2, *asked) == [changed(1), changed(2), unmet(2), deleted(3)]
    assert store.read(Get(b"a")) is None


def test_an_item_tells_when_it_was_made_and_changed() -> None:
    store = opened()
    write(store, 2, Put(b"x", b"0"), Put(b"a", b"1"), Put(b"a", b"2"))
    assert store.read(Get(b"a")) == (b"2", 2, 3, 2, 0)


def test_compare_and_set_writes_only_over_the_expected_value() -> None:
    store = opened()
    asked = (
        compare_and_set(b"k", None, b"1"),
        compare_and_set(b"k", None, b"2"),
        compare_and_set(b"k", b"0", b"2"),
        compare_and_set(b"k", b"1", b"2"),
    )
    found = [(result.succeeded, result.revision) for result in write(store, 2, *asked)]
    assert found == [(True, 1), (False, 1), (False, 1), (True, 2)]
    assert store.read(Get(b"k")) == (b"2", 1, 2, 2, 0)


def test_a_full_store_takes_only_deletions(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(state_machine, "STORE_BYTES_MAX", 10)
    store = opened()
    asked = (Put(b"a", bytes(10)), Put(b"b", b""), compare_and_set(b"b", None, b""), Delete(b"a"))
    assert write(store, 2, *asked, Put(b"b", b"")) == [
        changed(1),
        Code.STORE_FULL,
        Code.STORE_FULL,
        deleted(2),
        changed(3),
    ]


def test_locks_work_while_the_store_is_full(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(state_machine, "STORE_BYTES_MAX", 10)
    store = opened()
    lease = write(store, 2, Put(b"a", bytes(10)), Grant(1000))[1].lease
    lock, job = Put(b"quorate/locks/a/1", b"", lease), b"quorate/jobs/clear/state"
    *own, other = write(store, 4, lock, compare_and_set(job, None, b"{}"), Put(b"b", b""))
    assert [result.revision for result in own] == [2, 3]
    assert other is Code.STORE_FULL


@pytest.mark.parametrize(
    "batch",
    [
        Write(ME, 1, 1, 0, []),
        Write(ME, 2**64 - 1, 1, 0, [Delete(b"a"), Delete(b"a")]),  # no snapshot can hold 2**64
        Write(ME, 1, 1, 0, [Grant(2**64 - 1)]),
        Write(ME, 1, 1, 0, [Grant(-1)]),  # the lease would never end
        Write(ME, 1, 1, 0, [Grant(0)]),
    ],
)
def test_a_batch_that_would_break_the_store_is_refused(batch: Write) -> None:
    """Once in the log, it would break every replica, again at each start."""
    with pytest.raises(InvalidArgument):
        batch.validate()


def test_a_store_that_was_copied_has_a_later_number_also_if_the_clock_was_set_back() -> None:
    store = StateMachine()
    advance(store, 1, 5 << RANDOM_BITS)
    assert write(store, 1, OpenSession(), Grant(1000))[1].lease == (5 << RANDOM_BITS) + 1
    advance(store, 1, 4 << RANDOM_BITS, EntryKind.RESTORED)
    assert fencing_token(store.store_id, 0) == fencing_token(5 << RANDOM_BITS, TOKEN_MARGIN)
    assert write(store, 3, Grant(1000))[0].lease == store.store_id + 1


# Snapshots.

KEYS = st.sampled_from([b"a", b"b", b"c", b"d", b"e", b"f"])
VALUES = st.binary(max_size=3)
LEASES = st.integers(1, 3)
PLAIN = st.one_of(
    st.builds(Put, KEYS, VALUES),
    st.builds(Delete, KEYS),
    st.builds(compare_and_set, KEYS, st.one_of(st.none(), VALUES), VALUES),
)
LEASED = st.one_of(
    st.builds(Grant, st.integers(1, 9)),
    st.builds(KeepAlive, LEASES),
    st.builds(Revoke, LEASES),
    st.builds(Put, KEYS, VALUES, LEASES),
)
COMMANDS = st.lists(st.one_of(PLAIN, LEASED), max_size=10)


@pytest.mark.slow
@given(COMMANDS, st.lists(COMMANDS, max_size=8))
def test_a_snapshot_is_the_state_at_its_beginning_whatever_is_written_between_chunks(
    before: list[Command], between: list[list[Command]]
) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(cursor, "CHUNK_ITEMS", 2)
        patch.setattr(cursor, "CHUNK_BYTES", 3)
        store, number = opened(), 2
        write(store, number, OpenSession(), *before)
        expected, copied = encoded(store), []
        with store.snapshot() as (header, chunks):
            for chunk in chunks:
                copied.append(chunk)
                number += 100
                advance(store, store.now_ms + 1)
                write(store, number, OpenSession(), *(between.pop() if between else []))
        assert encoded(StateMachine.restored(header, copied)) == expected


@given(COMMANDS, COMMANDS)
def test_a_restored_store_goes_on_as_the_old_one_would(
    before: list[Command], after: list[Command]
) -> None:
    old = opened()
    write(old, 2, OpenSession(), *before)
    new = reloaded(old)
    for store in (old, new):
        advance(store, 5)
        write(store, 2, OpenSession(), *before, *after)
    assert encoded(new) == encoded(old)
    assert (new.keyspace.size_bytes, new.keyspace.digest) == (
        old.keyspace.size_bytes,
        old.keyspace.digest,
    )


@given(COMMANDS)
def test_the_size_is_that_of_the_items(commands: list[Command]) -> None:
    store = opened()
    write(store, 2, OpenSession(), *commands)
    assert store.keyspace.size_bytes == sum(len(item.key) + len(item.value) for item in page(store))
    write(store, 100, OpenSession(), *(Delete(key) for key in keys(page(store))))
    assert store.keyspace.size_bytes == 0
