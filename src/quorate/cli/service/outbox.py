"""`quorate outbox`: list, retry and discard the messages of an outbox, directly in its database."""

import enum
import functools
import itertools
from collections.abc import Awaitable, Callable, Iterator, Sequence
from datetime import UTC, datetime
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
BATCH_MAX = 1000
"""How many messages of a key are discarded in one transaction."""
DISCARDED = "discarded"
MAY_BE_DELIVERED = "discarded, but a relay had taken it up and may deliver it"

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
    later messages with the same key. Due times are in UTC. With --json, the payloads and headers
    are included.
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
    if bool(ids) == dead:
        raise UsageError("pass either the ids of messages or --dead; see `quorate outbox list`")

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
    key: Annotated[
        str | None,
        Option(
            metavar="KEY",
            help="Select all messages with this key, including scheduled and repeating ones.",
        ),
    ] = None,
    database: Database = None,
    json: Json = False,
) -> int:
    """Delete messages in any state. Later messages with the same keys can then be delivered.

    This cannot be undone. To cancel a repeating message, pass its name instead of an id. An id
    identifies only one occurrence. Once that occurrence is due, discarding its id does not cancel
    the later occurrences.

    If a message is not found, the command still discards the other messages, and exits with 1.

    With --key, the messages are deleted in batches, each in its own transaction. If the command is
    interrupted, run it again. Messages that are sent in the meantime may stay.
    """
    if sum([bool(ids), dead, key is not None]) != 1:
        raise UsageError(
            "pass either the ids of messages, or --dead, or --key; see `quorate outbox list`"
        )
    if key is not None:
        return _discard_key(database, outbox, key, json=json)

    async def discard(id: str, messages: MessageTable, scheduled: ScheduledTable) -> _Change:
        # Try the states in the order in which a message passes through them. Otherwise, a message
        # that changes its state concurrently could be missed.
        if await scheduled.drop(id) or await scheduled.cancel(id):
            return _Change(id, True, DISCARDED)
        if await messages.drop(id, is_reserved=False):
            return _Change(id, True, DISCARDED)
        if await messages.drop(id, is_reserved=True):
            return _Change(id, True, MAY_BE_DELIVERED)
        return _Change(id, False, f"is not the id or name of a message in outbox {outbox!r}")

    return _change(database, outbox, ids, discard, dead=dead, json=json)


def _discard_key(database: str | None, outbox: str, key: str, *, json: bool) -> int:
    changes: list[_Change] = []
    try:
        for batch in _discard_in_batches(database, outbox, key):
            changes += batch
    except Exit:
        if changes:
            terminal.warn(f"{len(changes):,} message(s) were discarded; run the command again.")
        raise
    if json:
        terminal.print_json([change._asdict() for change in changes])
    elif changes:
        for id, _, result in changes:
            if result != DISCARDED:
                print(f"{_shown(id)}: {result}")
        print(f"Discarded {len(changes):,} message(s) with the key {key!r}.")
    else:
        terminal.say(f"The outbox {outbox!r} has no messages with the key {key!r}.")
    return 0


def _discard_in_batches(database: str | None, outbox: str, key: str) -> Iterator[list[_Change]]:
    """Delete the messages of a key, and yield the changes of each transaction."""
    read = functools.partial(_in_transaction, database, outbox, is_write=False)
    write = functools.partial(_in_transaction, database, outbox, is_write=True)

    async def drop_scheduled(
        slots: Sequence[str], _: MessageTable, scheduled: ScheduledTable
    ) -> list[_Change]:
        return [_Change(id, True, DISCARDED) for id in await scheduled.drop_of_key(key, slots)]

    async def drop(ids: Sequence[str], messages: MessageTable, _: ScheduledTable) -> list[_Change]:
        return [
            _Change(id, True, MAY_BE_DELIVERED if is_reserved else DISCARDED)
            for id, is_reserved in (await messages.drop_all(ids)).items()
        ]

    # The scheduled messages go first, because the relay may move them to the other table.
    slots = read(lambda _, scheduled: scheduled.slots_of_key(key))
    for batch in itertools.batched(slots, BATCH_MAX, strict=False):
        yield write(functools.partial(drop_scheduled, batch))
    # The newest go first. If the first batch removed the dead message that blocks the key, the
    # relay would begin to deliver the rest.
    ids = read(lambda messages, _: messages.ids_of_key(key))
    for batch in itertools.batched(ids, BATCH_MAX, strict=False):
        yield write(functools.partial(drop, batch))


async def _read(
    state: MessageState, messages: MessageTable, scheduled: ScheduledTable, limit: int
) -> list[_Listed]:
    if state is MessageState.DEAD:
        return [_Listed(state, it) for it in await scheduled.localized(await messages.dead(limit))]
    if state is MessageState.WAITING:
        rows = await messages.waiting(limit)
        waiting = await scheduled.localized([row.message for row in rows])
        return [
            _Listed(state, message, as_datetime(row.due) if row.due > 0 else None)
            for message, row in zip(waiting, rows, strict=True)
        ]
    entries = await scheduled.entries(limit, repeating=state is MessageState.REPEATING)
    return [
        _Listed(
            state,
            message,
            message.scheduled and message.scheduled.astimezone(UTC),
            None if repetition is None else str(repetition),
        )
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
