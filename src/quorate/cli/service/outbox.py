"""`quorate outbox`: list, retry and discard the messages of an outbox, directly in its database."""

import enum
from collections.abc import Awaitable, Callable
from datetime import datetime
from typing import Annotated, Any, NamedTuple

from click.exceptions import Exit

from quorate._util import terminal
from quorate._util.escaping import escaped, shortened
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.service.databases import exit_on_database_error, read_source
from quorate.cli.service.failures import NOT_FOUND, UNKNOWN, fail
from quorate.errors import UsageError
from quorate.sql.connection import run_blocking
from quorate.sql.outbox.message import OutboxMessage, as_datetime
from quorate.sql.outbox.relay_connection import RelayConnection
from quorate.sql.outbox.scheduled import ScheduledTable
from quorate.sql.outbox.schema import SCHEDULED, explaining_missing_tables
from quorate.sql.outbox.table import NEVER, MessageTable
from quorate.sql.sources import connector

TEXT_MAX = 200
IDLE_S = 60

Name = Annotated[str, Argument(metavar="OUTBOX", help="The name of the outbox.")]
Database = Annotated[
    str | None,
    Option(
        envvar="QUORATE_OUTBOX_DATABASE",
        metavar="URL",
        help="The database of the outbox. env:VARIABLE reads the URL from the environment, "
        "which keeps the password out of the process list. With `manage.py quorate`, you "
        "can pass a Django database alias. The alias `default` is used if you pass "
        "nothing.",
    ),
]
AllDead = Annotated[bool, Option("--dead", help="Select all dead messages.")]


class MessageState(enum.StrEnum):
    """The delivery state of a message in an outbox."""

    DEAD = "dead"
    WAITING = "waiting"
    SCHEDULED = "scheduled"
    REPEATING = "repeating"


class _Listed(NamedTuple):
    state: MessageState
    message: OutboxMessage
    due: datetime | None = None
    repeat: str | None = None


class _Change(NamedTuple):
    """The result for one message. If `is_done` is false, `result` says why nothing was changed."""

    id: str
    is_done: bool
    result: str


def list_command(
    outbox: Name,
    state: Annotated[
        MessageState | None, Option(help="List only the messages in this state.")
    ] = None,
    limit: Annotated[
        int,
        Option(min=1, metavar="N", help="The maximum number of messages to list for each state."),
    ] = 20,
    database: Database = None,
    json: Json = False,
) -> None:
    """List the messages of an outbox. This only reads the database, and needs no relay or store.

    A waiting message is being delivered, is next in line, or awaits a retry. A scheduled or
    repeating message waits until it is due. A dead message has used up its attempts, and blocks
    later messages with the same key. Times are in UTC. With --json, the payloads and headers are
    included.
    """
    states = [state] if state else list(MessageState)

    async def read(messages: MessageTable, scheduled: ScheduledTable) -> list[list[_Listed]]:
        return [
            await _read(listed_state, messages, scheduled, limit + 1) for listed_state in states
        ]

    groups = _in_transaction(database, outbox, read, is_write=False)
    listed = [message for group in groups for message in group[:limit]]
    if json:
        terminal.print_json([_data(message) for message in listed])
    elif listed:
        for message in listed:
            _print(message)
    else:
        kind = f"{state} messages" if state else "messages"
        terminal.say(f"This database has no {kind} for the outbox {outbox!r}.")
    for group in groups:
        if len(group) > limit:
            terminal.warn(f"There are more {group[0].state} messages; raise --limit to see them.")


def retry_command(
    outbox: Name,
    ids: Annotated[list[str] | None, Argument(metavar="ID…", help="The ids of messages.")] = None,
    dead: AllDead = False,
    database: Database = None,
    json: Json = False,
) -> int:
    """Retry messages immediately.

    Each message keeps its id, and its position among the messages with the same key.

    For a dead message, the count of attempts is reset. For a message that is waiting for a retry,
    the remaining delay is skipped. If an id belongs to neither kind of message, the command still
    retries the other messages, and exits with 1.
    """

    async def retry(id: str, messages: MessageTable, scheduled: ScheduledTable) -> _Change:
        row = await messages.find(id)
        if row is None:
            return _Change(id, False, f"is not the id of a failed message in outbox {outbox!r}")
        if await scheduled.is_cancelled(row.message):
            return _Change(id, False, "is a time of a cancelled message, and can only be discarded")
        if await messages.requeue(id) or await messages.end_backoff(id):
            return _Change(id, True, "will be retried")
        return _Change(id, False, "is already due, or waits for an earlier message of its key")

    return _change(database, outbox, ids, retry, dead=dead, json=json)


def discard_command(
    outbox: Name,
    ids: Annotated[
        list[str] | None,
        Argument(metavar="ID…", help="The ids of messages, or the names of scheduled messages."),
    ] = None,
    dead: AllDead = False,
    database: Database = None,
    json: Json = False,
) -> int:
    """Delete messages in any state. Later messages with the same keys can then be delivered.

    This cannot be undone. To cancel a repeating message, pass its name instead of an id. An id
    identifies only one occurrence. Once that occurrence is due, discarding its id does not cancel
    the later occurrences.

    If a message is not found, the command still discards the other messages, and exits with 1.
    """

    async def discard(id: str, messages: MessageTable, scheduled: ScheduledTable) -> _Change:
        # Try the states in the order in which a message passes through them. Otherwise, a message
        # that changes its state concurrently could be missed.
        if await scheduled.drop(id) or await scheduled.cancel(id):
            return _Change(id, True, "discarded")
        if await messages.drop(id, is_reserved=False):
            return _Change(id, True, "discarded")
        if await messages.drop(id, is_reserved=True):
            return _Change(id, True, "discarded, but a relay had taken it up and may deliver it")
        return _Change(id, False, f"is not the id or name of a message in outbox {outbox!r}")

    return _change(database, outbox, ids, discard, dead=dead, json=json)


async def _read(
    state: MessageState, messages: MessageTable, scheduled: ScheduledTable, limit: int
) -> list[_Listed]:
    if state is MessageState.DEAD:
        return [_Listed(state, message) for message in await messages.dead(limit)]
    if state is MessageState.WAITING:
        return [
            _Listed(state, entry.message, as_datetime(entry.due) if entry.due > 0 else None)
            for entry in await messages.waiting(limit)
        ]
    entries = await scheduled.entries(limit, repeating=state is MessageState.REPEATING)
    return [
        _Listed(state, message, message.scheduled, None if repetition is None else str(repetition))
        for message, repetition in entries
    ]


def _change(
    database: str | None,
    outbox: str,
    ids: list[str] | None,
    change: Callable[[str, MessageTable, ScheduledTable], Awaitable[_Change]],
    *,
    dead: bool,
    json: bool,
) -> int:
    if bool(ids) == dead:
        raise UsageError("pass either the ids of messages or --dead; see `quorate outbox list`")

    async def change_all(messages: MessageTable, scheduled: ScheduledTable) -> list[_Change]:
        selected = ids or [message.id for message in await messages.dead(NEVER)]
        return [await change(id, messages, scheduled) for id in selected]

    changes = _in_transaction(database, outbox, change_all, is_write=True)
    if json:
        terminal.print_json([outcome._asdict() for outcome in changes])
    elif not changes:
        terminal.say(f"This database has no dead messages for the outbox {outbox!r}.")
    for id, is_done, result in changes:
        if not is_done:
            fail(f"{_shown(id)} {result}", NOT_FOUND)
        elif not json:
            print(f"{_shown(id)}: {result}")
    return 0 if all(outcome.is_done for outcome in changes) else NOT_FOUND


def _in_transaction[T](
    database: str | None,
    outbox: str,
    work: Callable[[MessageTable, ScheduledTable], Awaitable[T]],
    *,
    is_write: bool,
) -> T:
    if not database:
        raise UsageError("no database given; pass --database URL, or set QUORATE_OUTBOX_DATABASE")
    source = read_source(database)
    results: list[T] = []

    async def transact() -> None:
        connect = connector(source, wrapped=True)
        opening = RelayConnection.open(connect, is_async=False, idle_s=IDLE_S)
        async with opening as connection, connection.transaction():
            sql = connection.sql
            with explaining_missing_tables():
                # A transaction that will write must begin with a write, because SQLite does not
                # wait for the write lock once a transaction has read.
                await sql.execute(
                    f"{'DELETE' if is_write else 'SELECT 1'} FROM {SCHEDULED} WHERE 0 = 1"
                )
                results.append(await work(MessageTable(sql, outbox), ScheduledTable(sql, outbox)))

    try:
        with exit_on_database_error([source]):
            run_blocking(transact())
    except Exit:
        if results and is_write:  # it was the commit that failed
            raise Exit(fail("the change may have been applied", UNKNOWN)) from None
        raise
    return results[0]


def _print(listed: _Listed) -> None:
    """Print an outbox message with one line for each field.

    A table is not used, because the text of an error would not fit into a column.
    """
    message = listed.message
    details = {
        "name": message.name,
        "key": message.key,
        "repeat": listed.repeat,
        "due": listed.due and f"{listed.due:%Y-%m-%d %H:%M:%S}",
        "failures": message.failures or None,
        "error": message.error,
    }
    print(f"{_shown(message.id)}  {listed.state}")
    terminal.entries({label: _shown(str(it)) if it else None for label, it in details.items()})


def _data(listed: _Listed) -> dict[str, Any]:
    extra = {"state": listed.state, "due": listed.due, "repeat": listed.repeat}
    return listed.message._asdict() | extra


def _shown(text: str) -> str:
    """Escape stored text. Keys and errors often quote what an application's users have typed."""
    return escaped(shortened(text, TEXT_MAX))
