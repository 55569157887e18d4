"""The outbox, as programs use it."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeVar, overload

import msgspec

from quorate.errors import UsageError
from quorate.service.api.values import Duration, seconds
from quorate.service.sql.connection import (
    Asynchronous,
    Awaited,
    Blocking,
    SqlConnection,
    adapt,
    resolve,
)
from quorate.service.sql.fence import create_fence
from quorate.service.sql.outbox.schema import KEYS, MESSAGES, create_table, now_ms
from quorate.service.sql.outbox.table import MessageTable, OutboxMessage

if TYPE_CHECKING:
    from quorate.service.client.async_client import AsyncClient
    from quorate.service.client.jobs.context import SingletonRun
    from quorate.service.client.sync_client import Client

Handler = TypeVar("Handler", bound=Callable[[OutboxMessage], object])


class Outbox:
    """Messages that are sent in a database transaction, and delivered only if that commits.

    A database can hold several outboxes, in the tables that `create_outbox` creates. The methods
    take any connection that `fence` accepts, and never commit. If the connection is asynchronous,
    they return a coroutine, which must be awaited for the result.

    Args:
        name: The name of the outbox, and of the singleton that relays it. Outboxes in different
            databases need different names.

    Attributes:
        name: Its name.

    Raises:
        TypeError: If the name is not text, or is empty.

    Example:
        >>> import sqlite3, quorate.sql
        >>> database = sqlite3.connect("shop.db")
        >>> quorate.sql.create_outbox(database)
        >>> outbox = quorate.sql.Outbox("orders")
        >>> with database:
        ...     id = outbox.send(database, {"state": "paid"}, key="order-7")
        >>> database.close()
    """

    def __init__(self, name: str) -> None:
        if not isinstance(name, str) or not name:
            raise TypeError(f'an outbox needs a name, as in Outbox("orders"), not {name!r}')
        self.name = name

    @overload
    def send(self, connection: Blocking, payload: Any, *, key: str | None = None) -> str: ...
    @overload
    def send(
        self, connection: Asynchronous, payload: Any, *, key: str | None = None
    ) -> Awaited[str]: ...
    @overload
    def send(self, connection: Any, payload: Any, *, key: str | None = None) -> Any: ...
    def send(self, connection: Any, payload: Any, *, key: str | None = None) -> Any:
        """Add a message to the current transaction. This does not need Quorate to be reachable.

        The messages of one key are ordered as their transactions commit, and within a transaction
        as they are sent. For that, the call locks the key until the transaction ends, like an
        update of a row.

        Args:
            connection: The connection or session of the transaction.
            payload: Any value that can be encoded as JSON. Dataclasses, dates, UUIDs and decimals
                can, and arrive as dictionaries and text.
            key: The name of whatever the message is about. None: it is not ordered at all.

        Returns:
            The id of the message.

        Raises:
            UsageError: If the connection is not in a transaction. Nothing was sent.
            TypeError: If the payload cannot be encoded, the key is not text, or the driver is not
                supported.
        """
        if not isinstance(key, str | None):
            raise TypeError(f"a key is text, not {type(key).__name__}: convert it with str()")
        encoded = msgspec.json.encode(payload).decode()
        sql = adapt(connection)
        return sql.run(MessageTable(sql, self.name).insert(encoded, key))

    def relay(
        self,
        client: Client | AsyncClient,
        database: Any,
        *,
        attempts: int = 20,
        backoff: Duration = 1.0,
        poll: Duration = 0.2,
        ttl: Duration = 10.0,
    ) -> Callable[[Handler], Handler]:
        """Decorate a function so that one of many processes calls it with each `OutboxMessage`.

        The relay is a singleton of the client, and runs with its other jobs. A message counts as
        delivered when the function returns. It is passed to the function at least once, and only
        after all earlier messages of its key were delivered or discarded. After a crash or a pause
        it may come again, even after later ones; `record_once` makes that harmless.

        Args:
            client: The client whose `run`, `start` or `lifespan` runs the relay.
            database: An engine of SQLAlchemy, the alias of a Django database, or a function that
                returns a new connection. It must be asynchronous for an `async def`, and blocking
                for a plain `def`, which runs in a thread.
            attempts: After so many errors a message is dead. It then stays in the outbox and holds
                back the later messages of its key, until `requeue` or `discard` is called.
            backoff: The most seconds before the second attempt. The pause doubles, up to five
                minutes.
            poll: Seconds between two looks at an outbox in which nothing is due.
            ttl: Seconds after which another process takes over if this one stops responding.

        Returns:
            A decorator that registers the function and returns it unchanged.

        Raises:
            TypeError: If `database` is of another kind, or the function does not take a message.
            ValueError: If the client already has a job with the name of the outbox.
            UsageError: If an option is out of range, or the client's jobs are already running.
        """
        # Imported here, so that programs that only send start faster.
        from quorate.service.client.async_client import runner_of, store_of
        from quorate.service.client.jobs.invocation import accepts
        from quorate.service.client.sync_client import async_client_of
        from quorate.service.sql.outbox.connection import connect_function
        from quorate.service.sql.outbox.relay import Relay, RelaySpec

        connect = connect_function(database)
        if attempts < 1 or seconds(backoff) < 0 or seconds(poll) <= 0:
            raise UsageError("a relay needs attempts >= 1, backoff >= 0 and poll > 0")
        owner = async_client_of(client)

        def decorate(function: Handler) -> Handler:
            if not accepts(function, 1):
                raise TypeError(f"{function!r} must take one argument, the message")
            spec = RelaySpec(
                name=self.name,
                connect=connect,
                function=function,
                attempts=attempts,
                backoff_s=seconds(backoff),
                poll_s=seconds(poll),
                ttl_s=seconds(ttl),
            )

            @owner.singleton(self.name, ttl=ttl)
            async def relay(run: SingletonRun) -> None:
                await Relay(spec, run, runner_of(owner).wrappers).serve(store_of(owner))

            return function

        return decorate

    @overload
    def dead(self, connection: Blocking, *, limit: int = 1000) -> list[OutboxMessage]: ...
    @overload
    def dead(
        self, connection: Asynchronous, *, limit: int = 1000
    ) -> Awaited[list[OutboxMessage]]: ...
    @overload
    def dead(self, connection: Any, *, limit: int = 1000) -> Any: ...
    def dead(self, connection: Any, *, limit: int = 1000) -> Any:
        """List the messages that the relay has given up on.

        Args:
            connection: A connection to the database of the outbox.
            limit: The most messages to return.

        Returns:
            A list of `OutboxMessage`, oldest first.

        Raises:
            TypeError: If the driver or the database is not supported.
        """
        sql = adapt(connection)
        return sql.run(MessageTable(sql, self.name).dead(limit))

    @overload
    def requeue(self, connection: Blocking, id: str) -> bool: ...
    @overload
    def requeue(self, connection: Asynchronous, id: str) -> Awaited[bool]: ...
    @overload
    def requeue(self, connection: Any, id: str) -> Any: ...
    def requeue(self, connection: Any, id: str) -> Any:
        """Give a dead message all its attempts again. It keeps its id and its place in the order.

        Args:
            connection: A connection to the database of the outbox. Commit afterwards.
            id: The id of the message.

        Returns:
            Whether there was a dead message with this id.

        Raises:
            TypeError: If the driver or the database is not supported.
        """
        sql = adapt(connection)
        return sql.run(MessageTable(sql, self.name).requeue(id))

    @overload
    def discard(self, connection: Blocking, id: str) -> bool: ...
    @overload
    def discard(self, connection: Asynchronous, id: str) -> Awaited[bool]: ...
    @overload
    def discard(self, connection: Any, id: str) -> Any: ...
    def discard(self, connection: Any, id: str) -> Any:
        """Delete a dead message, so that the later ones of its key are delivered without it.

        Args:
            connection: A connection to the database of the outbox. Commit afterwards.
            id: The id of the message.

        Returns:
            Whether there was a dead message with this id.

        Raises:
            TypeError: If the driver or the database is not supported.
        """
        sql = adapt(connection)
        return sql.run(MessageTable(sql, self.name).discard(id))


@overload
def create_outbox(connection: Blocking) -> None: ...
@overload
def create_outbox(connection: Asynchronous) -> Awaited[None]: ...
@overload
def create_outbox(connection: Any) -> Any: ...
def create_outbox(connection: Any) -> Any:
    """Create the tables that all outboxes of a database share, and the fence's. Commit afterwards.

    Args:
        connection: Any connection that `fence` accepts.

    Returns:
        None; or, if the connection is asynchronous, a coroutine that must be awaited.

    Raises:
        TypeError: If the driver or the database is not supported.
    """
    sql = adapt(connection)
    return sql.run(_create_tables(sql, connection))


@overload
def prune_outbox(connection: Blocking, *, older_than: Duration) -> int: ...
@overload
def prune_outbox(connection: Asynchronous, *, older_than: Duration) -> Awaited[int]: ...
@overload
def prune_outbox(connection: Any, *, older_than: Duration) -> Any: ...
def prune_outbox(connection: Any, *, older_than: Duration) -> Any:
    """Delete the rows by which senders lock keys that are no longer used. Commit afterwards.

    This is always safe, and deletes no messages. A key that is used again gets a new row.

    Args:
        connection: Any connection that `fence` accepts.
        older_than: Seconds for which the row of an unused key is kept.

    Returns:
        The number of rows that were deleted; or, if the connection is asynchronous, a coroutine
        that must be awaited for that.

    Raises:
        TypeError: If the driver or the database is not supported.
    """
    limit = now_ms() - int(seconds(older_than) * 1000)
    sql = adapt(connection)
    return sql.run(sql.execute(f"DELETE FROM {KEYS} WHERE used < ?", limit))


async def _create_tables(sql: SqlConnection, connection: Any) -> None:
    await resolve(create_fence(connection))
    await create_table(sql, MESSAGES)
    await create_table(sql, KEYS)
