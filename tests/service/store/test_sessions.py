"""Sessions make each command count once, and make room for new ones."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import Code
from quorate.service.api.messages import (
    CloseSession,
    Get,
    Grant,
    NoOp,
    OpenSession,
    Put,
    Release,
    Result,
    Write,
)
from quorate.service.store import sessions
from quorate.service.store.log_entry import EntryKind
from quorate.service.store.state_machine import StateMachine
from support.service.results import DONE, applied, changed
from support.service.store.machines import ME, advance, opened, write


@given(st.data())
def test_a_command_counts_once_whatever_is_resent_in_whatever_order(
    data: st.DataObject,
) -> None:
    """Some commands are given up in between. The first to arrive under a number counts."""
    store = opened()
    first_result: dict[int, Result] = {}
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
    [(_, session)] = store.sessions.snapshot()
    assert session.results == {3: changed(2), 4: changed(4), 5: changed(3)}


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
    assert store.read(Get(b"a")) == (b"new", 1, 2, 2, 0)


def test_the_session_unused_for_longest_is_removed_when_there_are_too_many(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 2)
    store = StateMachine()
    for session in (1, 2):
        write(store, 1, OpenSession(), session=session)
    write(store, 2, Put(b"a", b""), session=1)  # now session 2 has been unused for longest
    store.now_ms += sessions.IDLE_MS
    write(store, 1, OpenSession(), session=3)
    assert write(store, 2, Put(b"a", b""), session=2) == Code.SESSION_EXPIRED
    assert write(store, 3, Put(b"a", b""), session=1) == applied(2)


def test_no_recently_used_session_is_removed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 2)
    store = StateMachine()
    advance(store, 1)
    found = [write(store, 1, OpenSession(), session=session) for session in range(21)]
    assert found == [[DONE]] * 20 + [Code.OVERLOADED]
    assert write(store, 2, Put(b"a", b""), session=0) == applied(1)


def test_short_lived_clients_do_not_keep_others_out(monkeypatch: pytest.MonkeyPatch) -> None:
    """A website that used a client for each request filled the sessions, at 200 a second."""
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 2)
    store = opened()
    advance(store, 1)
    for session in range(100, 119):
        write(store, 1, OpenSession(), session=session)
        write(store, 2, CloseSession(), session=session, floor=2)
    advance(store, 60_000, kind=EntryKind.PURGE_SESSIONS)
    assert (
        write(store, 1, OpenSession(), session=1) == Code.OVERLOADED
    )  # late commands may still arrive
    advance(store, 60_001)
    assert write(store, 1, OpenSession(), session=1) == Code.OVERLOADED  # only a purge drops them
    advance(store, 60_001, kind=EntryKind.PURGE_SESSIONS)
    assert write(store, 1, OpenSession(), session=1) == applied(0)
    assert write(store, 2, Put(b"a", b"")) == applied(1)  # the oldest session is still open


def test_only_a_release_that_the_store_cannot_reject_or_defer_is_certain() -> None:
    store = opened()
    write(store, 2, Grant(100), Grant(100), Put(b"a", b"", 1), Put(b"b", b"", 2), Put(b"c", b"", 2))
    store.write(Write(ME + 1, 1, 1, 0, [OpenSession()]), owner="another")
    last = 7 + sessions.GUARANTEED_COMMANDS - 1
    assert store.is_certain_release(Write(ME, last, 7, 0, [Release(1)]))
    for uncertain in (
        Write(ME, last + 1, 7, 0, [Release(1)]),
        Write(ME, 7, 7, 0, [Release(1), Put(b"a", b"")]),
        Write(ME, 7, 7, 0, [Release(2)]),
        Write(ME + 1, 2, 2, 0, [Release(1)]),
        Write(ME + 2, 2, 2, 0, [Release(1)]),
    ):
        assert not store.is_certain_release(uncertain)
