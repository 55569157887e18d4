"""An outbox and its relays on simulated hosts."""

import contextlib
import functools
import sqlite3
import uuid
from collections.abc import Awaitable, Callable, Iterator
from typing import Any

from quorate import AsyncClient
from quorate.client.async_client import core_of
from quorate.recipes.locks.fencing.tokens import storage_name
from quorate.sql import Outbox, OutboxMessage, create_inbox, create_outbox
from quorate.sql.connection import adapt
from quorate.sql.outbox.batches import RowBatches
from quorate.sql.outbox.schema import MESSAGES
from quorate.sql.status import read_statuses
from support.simulator import World, run_seed, start_service
from support.system.mistakes.table import Immediate

OUTBOX = Outbox("orders")
Handler = Callable[[OutboxMessage], Awaitable[None]]


class Shop:
    """A database in memory, a store, and hosts that relay."""

    def __init__(self, world: World, uri: str, database: sqlite3.Connection) -> None:
        self._world = world
        self._uri = uri
        self._connections: list[sqlite3.Connection] = []
        self.database = database
        self.endpoints = start_service(world, ["n1"])

    def send(self, payload: object, key: str | None = None, **options: Any) -> str:
        with self.database:
            return OUTBOX.send(self.database, payload, key=key, **options)

    def drop_connections(self) -> None:
        while self._connections:
            self._connections.pop().close()

    def client(self, handler: Handler, **options: Any) -> AsyncClient:
        async def connect() -> sqlite3.Connection:
            self._connections.append(sqlite3.connect(self._uri, uri=True, factory=Immediate))
            return self._connections[-1]

        client = AsyncClient(self.endpoints)
        OUTBOX.relay(client, connect, ttl=1, **options)(handler)
        return client

    def relay(self, host: str, handler: Handler, **options: Any) -> None:
        async def program() -> None:
            await self.client(handler, **options).run()

        self._world.host(host).run(program)

    async def statuses(self) -> Any:
        async with AsyncClient(self.endpoints) as client:
            return await read_statuses(core_of(client))


@contextlib.contextmanager
def open_shop(world: World, uri: str) -> Iterator[Shop]:
    with contextlib.closing(sqlite3.connect(uri, uri=True)) as database:
        create_outbox(database)
        create_inbox(database)
        yield Shop(world, uri, database)


def simulate(scenario: Callable[[World, Shop], Awaitable[Any]], seed: int = 0) -> Any:
    uri = f"file:{uuid.uuid4()}?mode=memory&cache=shared"

    async def in_shop(world: World) -> Any:
        with open_shop(world, uri) as shop:
            return await scenario(world, shop)

    result = run_seed(in_shop, seed)
    assert result.error is None, result.error
    return result.result


def in_virtual_time(test: Callable[..., Awaitable[None]]) -> Callable[..., None]:
    """Turn a coroutine function that needs no hosts and no faults into a test."""

    @functools.wraps(test)
    def run(**fixtures: Any) -> None:
        if error := run_seed(lambda _: test(**fixtures), 0).error:
            raise error

    return run


def add_failed_messages(connection: Any, count: int, due: int) -> None:
    """Insert messages of `OUTBOX` with a key each, which have failed and are due at a time."""
    sql, outbox = adapt(connection), storage_name(OUTBOX.name)
    rows = [(f"failed {n}", outbox, f"{outbox}/{n}", str(n), "0", 0, due, 1) for n in range(count)]
    columns = "id, outbox, key_name, message_key, payload, created, due, failures"
    sql.run(RowBatches(sql, MESSAGES, "id", index="id").insert(columns, rows))
