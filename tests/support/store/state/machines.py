"""Shorthands for writing to a state machine and reading from it."""

from typing import Any

from quorate import Item, RequestFailed
from quorate.store.api.limits import PAGE_BYTES
from quorate.store.api.messages import Command, OpenSession, Put, Range, SetUser, Write
from quorate.store.api.users import User
from quorate.store.replication.backup_streams import snapshot_parts
from quorate.store.state.log_entry import Entry, EntryKind, Stamp
from quorate.store.state.state_machine import StateMachine, decode_chunk, decode_header
from support.store.results import DONE

ME = 7
"""The session that `opened` starts."""


def opened() -> StateMachine:
    store = StateMachine()
    assert write(store, 1, OpenSession()) == [DONE]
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


def run(store: StateMachine, *commands: Command, user: str = "", on_change: Any = None) -> Any:
    """The result of the last of some commands, which a user sends in a new session."""
    batch = Write(1_000 + len(store.sessions), 1, 1, 0, [OpenSession(), *commands])
    caller = store.users.caller(user) if user else None
    return store.write(batch, caller=caller, on_change=on_change)[-1]


def with_users() -> StateMachine:
    """A store with the administrator root, and the users alice and bob, who have no roles."""
    store = StateMachine()
    for user in User("root", ("admin",)), User("alice"), User("bob"):
        store.users.apply(SetUser(user))
    return store


def advance(
    store: StateMachine, now_ms: int, origin: int = 0, kind: EntryKind = EntryKind.TICK
) -> None:
    """Apply an entry without writes."""
    store.apply(Entry(origin, 0, now_ms, [], kind, Stamp(store.slot)))


def paged(store: StateMachine, *where: Any) -> tuple[list[Item], bool]:
    """A page of a range, and whether more pages follow."""
    return store.keyspace.page(Range(*where), PAGE_BYTES)


def page(store: StateMachine, start: bytes = b"", end: bytes = b"", limit: int = 0) -> list[Item]:
    """The first page of a range."""
    return paged(store, start, end, limit)[0]


def keys(items: list[Item]) -> list[bytes]:
    return [item.key for item in items]


def store_of(count: int) -> StateMachine:
    """A store with this many keys: b"0", b"1" and so on, written in session 1."""
    store = StateMachine()
    puts = [Put(b"%d" % number, b"x" * 100) for number in range(count)]
    write(store, 1, OpenSession(), *puts, session=1)
    return store


def encoded(store: StateMachine) -> list[bytes]:
    """The records of a snapshot of a store. Stores with the same state have the same ones."""
    return [part.body for part in snapshot_parts(store) if part.body]


def reloaded(store: StateMachine) -> StateMachine:
    """The store that is loaded from a snapshot of this one."""
    header, *chunks = encoded(store)
    return StateMachine.restored(decode_header(header), map(decode_chunk, chunks))
