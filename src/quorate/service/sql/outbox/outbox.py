"""`Outbox`: the public API for sending messages, relaying them, and handling dead ones."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeVar, overload

import msgspec

from quorate.errors import InvalidType, InvalidValue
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
from quorate.service.sql.sources import Source, check_source, connector

if TYPE_CHECKING:
    from quorate.service.client.async_client import AsyncClient
    from quorate.service.client.jobs.context import SingletonRun
    from quorate.service.client.sync_client import Client

Handler = TypeVar("Handler", bound=Callable[[OutboxMessage], object])


class Outbox:
    """A queue of messages that are sent in a database transaction and delivered if it commits.

    One database can hold several outboxes, which share the tables that `create_outbox` creates. The
    methods accept any connection that `fence` accepts, and never commit. If the connection is
    asynchronous, they return a coroutine, which must be awaited for the result.

    Args:
        name: The name of the outbox, and of the singleton job that relays it. Outboxes in different
            databases need different names.

    Attributes:
        name: The name of the outbox.

    Raises:
        InvalidType: If `name` is not a string.
        InvalidValue: If `name` is empty.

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
        if not isinstance(name, str):
            raise InvalidType(f"name must be str, got {type(name).__name__}")
        if not name:
            raise InvalidValue("name must not be empty")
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
        """Add a message to the current transaction. This works even if the store is unreachable.

        Messages with the same key are delivered in the order in which their transactions commit,
        and within a transaction in the order in which they were sent. To ensure this, the call
        locks the key until the transaction ends, as an update locks a row.

        Args:
            connection: The connection or session of the transaction.
            payload: Any value that can be encoded as JSON. This includes dataclasses, dates, UUIDs
                and decimals, which arrive as dictionaries and strings.
            key: The ordering key, such as the id of the order that the message is about. A message
                without a key may be delivered in any order.

        Returns:
            The id of the message.

        Raises:
            UsageError: If the connection is not in a transaction. Nothing was sent.
            InvalidType: If `key` is not a string or None, or the driver is not supported.
            TypeError: If the payload cannot be encoded.
        """
        if not isinstance(key, str | None):
            raise InvalidType(f"key must be str or None, got {type(key).__name__}")
        encoded = msgspec.json.encode(payload).decode()
        sql = adapt(connection)
        return sql.run(MessageTable(sql, self.name).insert(encoded, key))

    def relay(
        self,
        client: Client | AsyncClient,
        database: Source,
        *,
        attempts: int = 20,
        backoff: Duration = 1.0,
        poll: Duration = 0.2,
        ttl: Duration = 10.0,
    ) -> Callable[[Handler], Handler]:
        """Decorate the handler to which the outbox's messages are delivered.

        The relay is a singleton job of the client, so it runs in one process at a time. A message
        counts as delivered when the handler returns. Each message is passed to the handler at least
        once, and only after all earlier messages with its key were delivered or discarded. After a
        crash or a pause, a message may be delivered again, even after later ones; use `record_once`
        to skip such duplicates.

        Args:
            client: The client whose `run`, `start` or `lifespan` runs the relay.
            database: A URL, a Django alias, a SQLAlchemy engine, or a function that returns a new
                connection. An `async def` handler needs a URL, or an asynchronous engine or
                function. A plain `def` handler runs in a thread, and needs a blocking one.
            attempts: The number of exceptions from the handler after which a message is dead. A
                dead message stays in the outbox, and blocks later messages with its key, until you
                call `requeue` or `discard`.
            backoff: The maximum delay in seconds before the first retry. The delay then doubles, up
                to five minutes.
            poll: The polling interval in seconds while no message is due.
            ttl: Seconds after which another process takes over if this one stops responding.

        Returns:
            A decorator that registers the handler and returns it unchanged.

        Raises:
            InvalidType: If `database` is none of these, or the handler does not accept a message.
            InvalidValue: If an option is out of range, or the URL is not supported.
            ValueError: If the client already has a job with the name of the outbox.
            UsageError: If the client's jobs are already running, or the URL's driver is missing.
        """
        # Imported here, so that programs that only send start faster.
        from quorate.service.client.async_client import runner_of, store_of
        from quorate.service.client.jobs.name_clash import module_of
        from quorate.service.client.jobs.signature import accepts
        from quorate.service.client.sync_client import async_client_of
        from quorate.service.sql.outbox.relay import Relay, RelaySpec

        check_source(database)
        if attempts < 1:
            raise InvalidValue(f"attempts must be at least 1, got {attempts}")
        if seconds(backoff) < 0:
            raise InvalidValue(f"backoff must not be negative, got {backoff}")
        if seconds(poll) <= 0:
            raise InvalidValue(f"poll must be positive, got {poll}")
        owner = async_client_of(client)

        def decorate(function: Handler) -> Handler:
            if not accepts(function, 1):
                raise InvalidType(f"handler must take one argument, the message; got {function!r}")
            is_async = inspect.iscoroutinefunction(function)
            spec = RelaySpec(
                name=self.name,
                connect=connector(database, is_async=is_async, use_pool=True),
                is_async=is_async,
                function=function,
                attempts=attempts,
                backoff_s=seconds(backoff),
                poll_s=seconds(poll),
                ttl_s=seconds(ttl),
            )

            async def relay(run: SingletonRun) -> None:
                await Relay(spec, run, runner_of(owner).hooks).serve(store_of(owner))

            relay.__module__ = module_of(function)  # so that two programs' relays can be told apart
            owner.singleton(self.name, ttl=ttl)(relay)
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
        """List the dead messages: those that have used up their delivery attempts.

        Args:
            connection: A connection to the database of the outbox.
            limit: The maximum number of messages to return.

        Returns:
            A list of `OutboxMessage`, oldest first.

        Raises:
            InvalidType: If the driver or the database is not supported.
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
        """Retry a dead message with a fresh count of attempts. It keeps its id and its order.

        Args:
            connection: A connection to the database of the outbox. You must commit afterwards.
            id: The id of the message.

        Returns:
            Whether there was a dead message with this id.

        Raises:
            InvalidType: If the driver or the database is not supported.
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
        """Delete a dead message, so that later messages with its key can be delivered.

        Args:
            connection: A connection to the database of the outbox. You must commit afterwards.
            id: The id of the message.

        Returns:
            Whether there was a dead message with this id.

        Raises:
            InvalidType: If the driver or the database is not supported.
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
    """Create the tables for outboxes and for `fence`, if missing. You must commit afterwards.

    Args:
        connection: Any connection that `fence` accepts.

    Returns:
        None; or, if the connection is asynchronous, a coroutine that must be awaited.

    Raises:
        InvalidType: If the driver or the database is not supported.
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
    """Delete the rows that senders lock for keys that are no longer in use.

    This is always safe, and deletes no messages. A key that is used again gets a new row. You must
    commit afterwards.

    Args:
        connection: Any connection that `fence` accepts.
        older_than: Seconds for which the row of an unused key is kept.

    Returns:
        The number of rows that were deleted; or, if the connection is asynchronous, a coroutine
        that must be awaited for that.

    Raises:
        InvalidType: If the driver or the database is not supported.
    """
    limit = now_ms() - int(seconds(older_than) * 1000)
    sql = adapt(connection)
    return sql.run(sql.execute(f"DELETE FROM {KEYS} WHERE used < ?", limit))


async def _create_tables(sql: SqlConnection, connection: Any) -> None:
    await resolve(create_fence(connection))
    await create_table(sql, MESSAGES)
    await create_table(sql, KEYS)
