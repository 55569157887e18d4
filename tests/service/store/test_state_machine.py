"""The store: revisions, sessions in which each command counts once, pages and snapshots."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import Code, InvalidArgument, RequestFailed
from quorate.service.api.messages import (
    PAGE_BYTES,
    PAGE_MAX,
    STORE_ID_RANDOM_BITS,
    CloseSession,
    Command,
    CompareAndSet,
    Delete,
    Get,
    Grant,
    KeepAlive,
    NoOp,
    OpenSession,
    Put,
    PutLeased,
    Range,
    Result,
    Revoke,
    Write,
)
from quorate.service.store import cursor, state_machine
from quorate.service.store.cursor import Piece
from quorate.service.store.log_entry import ANEW, CLOSED
from quorate.service.store.state_machine import StateMachine
from service.results import DONE, UNMET, applied, changed, granted

ME = 7
"""The session that `opened` starts."""


def opened() -> StateMachine:
    store = StateMachine()
    assert write(store, 1, OpenSession()) == applied(0)
    return store


def write(
    store: StateMachine,
    first: int,
    *commands: Command,
    session: int = ME,
    floor: int = 1,
    owner: str = "",
) -> Any:
    """The results of a batch, or the code with which all of it is refused."""
    try:
        return store.write(Write(session, first, floor, 0, list(commands)), owner)
    except RequestFailed as error:
        return error.code


def paged(store: StateMachine, *where: Any) -> tuple[Piece, bool]:
    """A page of a range, and whether more pages follow."""
    found: Any = store.read(Range(*where))
    return found  # type: ignore[no-any-return]


def page(store: StateMachine, start: bytes = b"", end: bytes = b"", limit: int = 0) -> Piece:
    """The first page of a range."""
    return paged(store, start, end, limit)[0]


def keys(items: Piece) -> list[bytes]:
    return [key for key, _ in items]


# Commands.


def test_each_change_has_the_next_revision() -> None:
    store = opened()
    asked = (Put(b"a", b"1"), Put(b"a", b"2"), Delete(b"b"), Delete(b"a"))
    assert write(store, 2, *asked) == [changed(1), changed(2), UNMET, changed(3)]
    assert store.read(Get(b"a")) is None


def test_an_item_tells_when_it_was_made_and_changed() -> None:
    store = opened()
    write(store, 2, Put(b"x", b"0"), Put(b"a", b"1"), Put(b"a", b"2"))
    assert store.read(Get(b"a")) == (b"2", 2, 3, 2)


def test_compare_and_set_writes_only_over_the_expected_value() -> None:
    store = opened()
    asked = (
        CompareAndSet(b"k", None, b"1"),
        CompareAndSet(b"k", None, b"2"),
        CompareAndSet(b"k", b"0", b"2"),
        CompareAndSet(b"k", b"1", b"2"),
    )
    assert write(store, 2, *asked) == [changed(1), UNMET, UNMET, changed(2)]
    assert store.read(Get(b"k")) == (b"2", 1, 2, 2)


def test_a_full_store_takes_only_deletions(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(state_machine, "STORE_BYTES_MAX", 10)
    store = opened()
    asked = (Put(b"a", bytes(10)), Put(b"b", b""), CompareAndSet(b"b", None, b""), Delete(b"a"))
    assert write(store, 2, *asked, Put(b"b", b"")) == [
        changed(1),
        Code.STORE_FULL,
        Code.STORE_FULL,
        changed(2),
        changed(3),
    ]


def test_locks_work_while_the_store_is_full(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(state_machine, "STORE_BYTES_MAX", 10)
    store = opened()
    lease = write(store, 2, Put(b"a", bytes(10)), Grant(1000))[1].lease
    lock, job = PutLeased(b"quorate/locks/a/1", b"", lease), b"quorate/cron/clear"
    assert write(store, 4, lock, CompareAndSet(job, None, b"{}"), Put(b"b", b"")) == [
        changed(2),
        changed(3),
        Code.STORE_FULL,
    ]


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


# Sessions.


@given(st.data())
def test_a_command_counts_once_whatever_is_sent_again_in_whatever_order(
    data: st.DataObject,
) -> None:
    """Some commands are given up in between. The first to arrive under a number counts."""
    store, first_result = opened(), dict[int, Result]()
    for _ in range(data.draw(st.integers(0, 8))):
        first = data.draw(st.integers(2, 9))
        given_up = data.draw(st.lists(st.booleans(), min_size=1, max_size=4))
        commands = [NoOp() if gone else Put(b"key", b"") for gone in given_up]
        before = store.revision
        results = write(store, first, *commands)
        for number, (gone, result) in enumerate(zip(given_up, results, strict=True), first):
            if number not in first_result:
                before += not gone
                first_result[number] = Code.ABANDONED if gone else changed(before)
            assert result == first_result[number]
        assert store.revision == before


def test_commands_below_the_floor_have_no_effect() -> None:
    store = opened()
    assert write(store, 2, Put(b"a", b""), Put(b"b", b"")) == applied(1, 2)
    assert write(store, 5, Put(b"c", b""), floor=3) == applied(3)
    assert write(store, 2, Put(b"a", b""), Put(b"b", b""), Put(b"d", b"")) == [
        Code.ABANDONED,
        changed(2),
        changed(4),
    ]
    with store.snapshot() as (head, _):
        assert head.sessions[0][1].results == {3: changed(2), 4: changed(4), 5: changed(3)}


def test_only_its_first_command_opens_a_session() -> None:
    store = StateMachine()
    assert write(store, 2, Put(b"a", b"")) == Code.SESSION_EXPIRED
    assert write(store, 1, Put(b"a", b"")) == Code.SESSION_EXPIRED
    assert write(store, 2, OpenSession()) == Code.SESSION_EXPIRED
    assert write(store, 1, OpenSession(), Put(b"a", b"")) == applied(0, 1)


def test_a_session_is_for_its_owner_only() -> None:
    store = StateMachine()
    assert write(store, 1, OpenSession(), owner="alice") == applied(0)
    assert write(store, 2, Put(b"a", b""), owner="bob") == Code.SESSION_EXPIRED
    assert write(store, 2, Put(b"a", b""), owner="alice") == applied(1)


def test_a_late_command_does_not_reopen_a_closed_session() -> None:
    """A paused leader may find the command in a socket, and lead again."""
    store = opened()
    late = (OpenSession(), Put(b"a", b"old"))
    write(store, 1, *late)
    write(store, 3, CloseSession(), floor=3)
    write(store, 1, OpenSession(), Put(b"a", b"new"), session=ME + 1)
    write(store, 1, *late)
    assert store.read(Get(b"a")) == (b"new", 1, 2, 2)


def test_the_session_unused_for_longest_is_removed_when_there_are_too_many(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(state_machine, "SESSIONS_MAX", 2)
    store = StateMachine()
    for session in (1, 2):
        write(store, 1, OpenSession(), session=session)
    write(store, 2, Put(b"a", b""), session=1)  # now session 2 has been unused for longest
    store.now_ms += state_machine.SESSION_MS
    write(store, 1, OpenSession(), session=3)
    assert write(store, 2, Put(b"a", b""), session=2) == Code.SESSION_EXPIRED
    assert write(store, 3, Put(b"a", b""), session=1) == applied(2)


def test_no_recently_used_session_is_removed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(state_machine, "SESSIONS_MAX", 2)
    store = StateMachine()
    store.advance(1)
    found = [write(store, 1, OpenSession(), session=session) for session in range(21)]
    assert found == [[DONE]] * 20 + [Code.OVERLOADED]
    assert write(store, 2, Put(b"a", b""), session=0) == applied(1)


def test_short_lived_clients_do_not_keep_others_out(monkeypatch: pytest.MonkeyPatch) -> None:
    """A website that used a client for each request filled the sessions, at 200 a second."""
    monkeypatch.setattr(state_machine, "SESSIONS_MAX", 2)
    store = opened()
    store.advance(1)
    for session in range(100, 119):
        write(store, 1, OpenSession(), session=session)
        write(store, 2, CloseSession(), session=session, floor=2)
    store.advance(60_000, number=CLOSED)
    assert (
        write(store, 1, OpenSession(), session=1) == Code.OVERLOADED
    )  # late commands may still arrive
    store.advance(60_001)
    assert write(store, 1, OpenSession(), session=1) == Code.OVERLOADED  # as earlier versions say
    store.advance(60_001, number=CLOSED)
    assert write(store, 1, OpenSession(), session=1) == applied(0)
    assert write(store, 2, Put(b"a", b"")) == applied(1)  # the oldest session is still open


def test_a_store_that_was_copied_has_a_later_number_also_if_the_clock_was_set_back() -> None:
    store = StateMachine()
    store.advance(1, 5 << STORE_ID_RANDOM_BITS)
    assert write(store, 1, OpenSession(), Grant(1000)) == [
        DONE,
        granted((5 << STORE_ID_RANDOM_BITS) + 1),
    ]
    store.advance(1, 4 << STORE_ID_RANDOM_BITS, ANEW)
    assert store.store == (6 << STORE_ID_RANDOM_BITS) + 1
    assert write(store, 3, Grant(1000)) == [granted(store.store + 1)]


def test_there_is_always_room_for_a_session_if_no_time_passes(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """No time passes with PBFT. Otherwise, no new client could ever write again."""
    monkeypatch.setattr(state_machine, "SESSIONS_MAX", 2)
    store = StateMachine()
    found = [write(store, 1, OpenSession(), session=session) for session in range(30)]
    assert found == [[DONE]] * 30
    assert write(store, 2, Put(b"a", b""), session=0) == Code.SESSION_EXPIRED


# Leases.


def test_keys_end_with_their_lease_and_a_lease_with_its_timeout() -> None:
    store = opened()
    asked = (Grant(100), Grant(100), PutLeased(b"a", b"", 1), PutLeased(b"b", b"", 2))
    assert write(store, 2, *asked) == [granted(1), granted(2), changed(1), changed(2)]
    store.advance(60)
    assert write(store, 6, KeepAlive(2)) == [DONE]
    store.advance(100)
    assert keys(page(store)) == [b"b"]
    assert write(store, 7, KeepAlive(1), PutLeased(b"a", b"", 1), Revoke(1)) == [UNMET] * 3
    store.advance(159)
    assert keys(page(store)) == [b"b"]
    assert write(store, 10, Revoke(2), Grant(100)) == [changed(4), granted(3)]
    assert page(store) == []
    assert store.revision == 4  # each removal has a revision


def test_a_lease_with_many_keys_ends_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every replica removes the keys at the same time. If that took long, no replica would lead."""

    class Keys(list[bytes]):
        def remove(self, key: bytes) -> None:
            raise AssertionError("searched a list of keys")

    store = opened()
    write(store, 2, Grant(100), *(PutLeased(bytes([n]), b"", 1) for n in range(9)), Put(b"x", b""))
    store._leases[1].keys = Keys(store._leases[1].keys)
    store.advance(100)
    assert keys(page(store)) == [b"x"]


def test_a_key_that_is_overwritten_stays_when_the_lease_ends() -> None:
    store = opened()
    leased = (PutLeased(key, b"", 1) for key in (b"a", b"b", b"c"))
    write(store, 2, Grant(100), Grant(500), *leased, Put(b"a", b""), PutLeased(b"b", b"", 2))
    store.advance(100)
    assert keys(page(store)) == [b"a", b"b"]
    store.advance(500)
    assert keys(page(store)) == [b"a"]


# Changes for watches.


def test_changes_are_reported_in_order_from_any_remembered_revision(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(state_machine, "HISTORY_MAX", 3)
    store = opened()
    write(store, 2, Put(b"a", b"1"), Put(b"b", b"2"), Delete(b"a"))
    assert store.changes(b"", b"", 0) == [
        (b"a", (b"1", 1, 1, 1), 1),
        (b"b", (b"2", 2, 2, 1), 2),
        (b"a", None, 3),
    ]
    assert store.changes(b"a", b"b", 1) == [(b"a", None, 3)]
    write(store, 5, Put(b"c", b""))
    assert store.changes(b"c", b"", 0) is None
    assert store.changes(b"c", b"", 1) == [(b"c", (b"", 4, 4, 1), 4)]
    assert StateMachine.from_bytes(store.to_bytes()).changes(b"", b"", 3) is None


def test_changes_are_forgotten_when_they_take_too_much_memory(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(state_machine, "HISTORY_BYTES_MAX", 10)
    store = opened()
    write(store, 2, Put(b"a", bytes(8)), Put(b"b", bytes(8)), Delete(b"b"))
    assert store.changes(b"", b"", 0) is None
    assert store.changes(b"", b"", 1) == [(b"b", (bytes(8), 2, 2, 1), 2), (b"b", None, 3)]


# Ranges.


def test_a_range_is_in_key_order_and_excludes_its_end() -> None:
    store = opened()
    write(store, 2, *(Put(key, key) for key in (b"b", b"d", b"a", b"c")))
    assert keys(page(store)) == [b"a", b"b", b"c", b"d"]
    assert keys(page(store, b"b", b"d")) == [b"b", b"c"]
    assert keys(page(store, b"b", limit=2)) == [b"b", b"c"]
    assert page(store, b"d", b"b") == []


@pytest.mark.parametrize(("value", "most"), [(b"", PAGE_MAX), (bytes(PAGE_BYTES // 4), 4)])
def test_a_long_range_comes_in_pages(value: bytes, most: int) -> None:
    store = opened()
    every = [b"%05d" % number for number in range(most + 1)]
    write(store, 2, *(Put(key, value) for key in every))
    first, more = paged(store, b"", b"", 0)
    assert (keys(first), more) == (every[:most], True)
    rest, more = paged(store, every[most], b"", 0)
    assert (keys(rest), more) == (every[most:], False)
    assert paged(store, b"", every[most], 0) == (first, False)


# Snapshots.

KEYS = st.sampled_from([b"a", b"b", b"c", b"d", b"e", b"f"])
VALUES = st.binary(max_size=3)
LEASES = st.integers(1, 3)
PLAIN = st.one_of(
    st.builds(Put, KEYS, VALUES),
    st.builds(Delete, KEYS),
    st.builds(CompareAndSet, KEYS, st.one_of(st.none(), VALUES), VALUES),
)
LEASED = st.one_of(
    st.builds(Grant, st.integers(1, 9)),
    st.builds(KeepAlive, LEASES),
    st.builds(Revoke, LEASES),
    st.builds(PutLeased, KEYS, VALUES, LEASES),
)
COMMANDS = st.lists(st.one_of(PLAIN, LEASED), max_size=10)


@pytest.mark.slow
@given(COMMANDS, st.lists(COMMANDS, max_size=8))
def test_a_snapshot_is_the_state_at_its_beginning_whatever_is_written_between_pieces(
    before: list[Command], between: list[list[Command]]
) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(cursor, "PIECE_ITEMS", 2)
        patch.setattr(cursor, "PIECE_BYTES", 3)
        store, number = opened(), 2
        write(store, number, OpenSession(), *before)
        expected, copied = store.to_bytes(), []
        with store.snapshot() as (head, pieces):
            for piece in pieces:
                copied.append(piece)
                number += 100
                store.advance(store.now_ms + 1)
                write(store, number, OpenSession(), *(between.pop() if between else []))
        assert StateMachine.restored(head, copied).to_bytes() == expected


@given(COMMANDS, COMMANDS)
def test_a_restored_store_goes_on_as_the_old_one_would(
    before: list[Command], after: list[Command]
) -> None:
    old = opened()
    write(old, 2, OpenSession(), *before)
    new = StateMachine.from_bytes(old.to_bytes())
    for store in (old, new):
        store.advance(5)
        write(store, 2, OpenSession(), *before, *after)
    assert new.to_bytes() == old.to_bytes()
    assert (new.bytes, new.digest) == (old.bytes, old.digest)


@given(COMMANDS)
def test_size_and_digest_are_those_of_the_items(commands: list[Command]) -> None:
    store = opened()
    write(store, 2, OpenSession(), *commands)
    assert store.bytes == sum(len(key) + len(item[0]) for key, item in page(store))
    write(store, 100, OpenSession(), *(Delete(key) for key in keys(page(store))))
    assert (store.bytes, store.digest) == (0, 0)


def test_stores_that_differ_in_a_value_or_a_key_have_different_digests() -> None:
    digests = set()
    for command in (Put(b"a", b"1"), Put(b"a", b"2"), Put(b"b", b"1"), Put(b"a1", b"")):
        store = opened()
        write(store, 2, command)
        digests.add(store.digest)
    assert len(digests) == 4


@given(st.lists(PLAIN, max_size=30))
def test_the_store_is_a_dictionary(commands: list[Put | Delete | CompareAndSet]) -> None:
    store = opened()
    plain: dict[bytes, bytes] = {}
    for number, command in enumerate(commands, 2):
        held = plain.get(command.key)
        if isinstance(command, Delete):
            plain.pop(command.key, None)
        elif not isinstance(command, CompareAndSet) or command.expected == held:
            plain[command.key] = command.value
        write(store, number, command)
    assert [(key, item[0]) for key, item in page(store)] == sorted(plain.items())
