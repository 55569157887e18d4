"""Sending, relaying and receiving, with each driver and database."""

import asyncio
import contextlib
import queue
import sqlite3
import threading
import time
import uuid
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from functools import partial
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, Client, HealthReason, InvalidValue, UsageError
from quorate.sql import (
    Outbox,
    OutboxMessage,
    create_inbox,
    create_outbox,
    prune_inbox,
    prune_outbox,
    record_once,
)
from quorate.sql.connection import adapt, resolve
from quorate.sql.outbox.outbox import relayed_aliases
from quorate.sql.outbox.table import NEVER, MessageTable, Reservation
from support.servers.drivers import DRIVERS
from support.servers.marks import MARKS, database_cases, driver_cases
from support.servers.server import Database
from support.sql.outbox.faulty_relay import connect, fetch
from support.sql.outbox.promises import MUTANTS, Promise, broken_promises
from support.system.patches import patched
from support.waiting import HANG_S, wait_until

OUTBOX = Outbox("orders")
AWKWARD = "100% 'quoted'? :p1 \N{SNOWMAN} \N{PILE OF POO}"
LOCK_WAITS = {
    "postgres": "SELECT 1 FROM pg_stat_activity "
    "WHERE wait_event_type = 'Lock' AND datname = current_database()",
    "mariadb": "SELECT 1 FROM information_schema.global_status "
    "WHERE variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS' AND variable_value > 0",
    "mysql": "SELECT 1 FROM performance_schema.data_lock_waits",
}


async def prepare(connection: Any) -> None:
    await resolve(create_outbox(connection))
    await resolve(create_inbox(connection))


@pytest.mark.parametrize("name", driver_cases(DRIVERS))
def test_messages_and_inbox_ids_belong_to_the_transaction(
    name: str, request: pytest.FixtureRequest
) -> None:
    async def send(connection: Any) -> str:
        return await resolve(OUTBOX.send(connection, {"note": AWKWARD}, key=AWKWARD))

    async def receive(connection: Any) -> bool:
        return await resolve(record_once(connection, AWKWARD))

    async def fail(connection: Any) -> None:
        await send(connection)
        await receive(connection)
        raise ZeroDivisionError

    async def bury_and_retry(connection: Any) -> None:
        table = MessageTable(adapt(connection), OUTBOX.name)
        [message] = await table.due(10)
        assert message[:3] == (id, AWKWARD, {"note": AWKWARD})
        await table.postpone(id, AWKWARD, NEVER)
        assert await resolve(OUTBOX.dead(connection)) == [
            message._replace(failures=1, error=AWKWARD)
        ]
        assert not await resolve(Outbox("Orders").retry(connection, id))
        assert await resolve(OUTBOX.retry(connection, id))
        assert (await table.status()).backlog == 1

    async def prune(connection: Any) -> None:
        for function in (prune_inbox, prune_outbox):
            assert await resolve(function(connection, older_than=3600)) == 0
            with pytest.raises(InvalidValue, match="older_than"):  # it would delete every row
                await resolve(function(connection, older_than=-3600))
            time.sleep(0.002)  # the times are milliseconds
            assert await resolve(function(connection, older_than=0)) == 1

    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    with pytest.raises(ZeroDivisionError):
        run(fail)
    for call in (send, receive):
        with pytest.raises(UsageError, match=r"(send|record_once)\(\)"):
            run(call, begin=False)
    id = run(send)
    assert [run(receive), run(receive)] == [True, False]
    run(bury_and_retry)
    run(prune)


def due_ids(connection: Any) -> list[str]:
    sql = adapt(connection)
    messages = sql.run(MessageTable(sql, OUTBOX.name).due(10))
    connection.commit()
    return [message.id for message in messages]


def wait_until_done_or_blocked(work: Future[Any], database: Database, kind: str) -> None:
    while not work.done() and not database.sql(LOCK_WAITS[kind]):
        with contextlib.suppress(TimeoutError):
            work.result(0.02)


def race_for_a_key(database: Database, kind: str) -> set[Promise]:
    """The sender that began first tries to commit last."""
    committed = []
    with database.connect() as slow, database.connect() as fast, ThreadPoolExecutor() as pool:
        create_outbox(slow)
        slow.commit()

        def commit(connection: Any, id: str) -> None:
            committed.append((id, "key"))
            connection.commit()

        first = OUTBOX.send(slow, 1, key="key")
        second = pool.submit(lambda: commit(fast, OUTBOX.send(fast, 2, key="key")))
        wait_until_done_or_blocked(second, database, kind)
        commit(slow, first)
        second.result()
        return broken_promises(committed, due_ids(slow))


@pytest.mark.parametrize("kind", database_cases(LOCK_WAITS))
def test_concurrent_senders_of_a_key_are_ordered_by_their_commits(
    kind: str, request: pytest.FixtureRequest
) -> None:
    server = request.getfixturevalue(f"{kind}_server")
    assert race_for_a_key(server.create_database(), kind) == set()
    with patched(MUTANTS["no-lock-on-keys"].patch):
        assert race_for_a_key(server.create_database(), kind) == {Promise.IN_ORDER}


@pytest.mark.parametrize("kind", database_cases(LOCK_WAITS))
@pytest.mark.parametrize(("end", "is_new"), [("commit", False), ("rollback", True)])
def test_a_second_receiver_waits_for_the_outcome_of_the_first(
    kind: str, end: str, is_new: bool, request: pytest.FixtureRequest
) -> None:
    database = request.getfixturevalue(kind)
    with database.connect() as one, database.connect() as other, ThreadPoolExecutor() as pool:
        create_inbox(one)
        one.commit()
        assert record_once(one, "id")
        second = pool.submit(record_once, other, "id")
        wait_until_done_or_blocked(second, database, kind)
        getattr(one, end)()
        assert second.result() is is_new


@pytest.mark.parametrize("kind", database_cases(LOCK_WAITS))
def test_a_slow_transaction_is_not_skipped_and_delays_no_other_key(
    kind: str, endpoints: str, request: pytest.FixtureRequest
) -> None:
    database = request.getfixturevalue(kind)
    outbox = Outbox(uuid.uuid4().hex)
    received = queue.Queue[OutboxMessage]()
    with Client(endpoints) as client, database.connect() as slow, database.connect() as fast:
        create_outbox(slow)
        slow.commit()
        late = outbox.send(slow, "late", key="a")
        outbox.relay(client, database.connect, poll=0.01)(lambda message: received.put(message))
        client.start()
        for _ in range(2):  # the second arrives only after the first has been deleted
            early = outbox.send(fast, "early", key="b")
            fast.commit()
            assert received.get(timeout=HANG_S).id == early
        slow.commit()
        assert received.get(timeout=HANG_S).id == late


@pytest.mark.external
def test_a_thread_that_hangs_is_called_once_despite_a_lost_connection(
    endpoints: str, postgres: Database
) -> None:
    outbox, calls, resume = Outbox(uuid.uuid4().hex), [], threading.Event()

    def receive(message: OutboxMessage) -> None:
        calls.append(message.payload)
        if message.payload == "a1":
            resume.wait(HANG_S)

    def send(*payloads: str) -> None:
        with postgres.connect() as connection:
            create_outbox(connection)
            for payload in payloads:
                outbox.send(connection, payload, key=payload[0])

    send("a1", "a2", "b1")
    with Client(endpoints) as client:
        outbox.relay(client, postgres.url(), time_limit=0.1, poll=0.02, ttl=HANG_S)(receive)
        client.start()
        wait_until(lambda: "b1" in calls)
        others = "datname = current_database() AND pid <> pg_backend_pid()"
        postgres.sql(f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE {others}")
        send("b2")
        wait_until(lambda: "b2" in calls)
        assert HealthReason.RUN_OVERDUE in {problem.reason for problem in client.health().problems}
        resume.set()
        wait_until(lambda: not postgres.sql("SELECT 1 FROM quorate_outbox"))
    assert (sorted(calls), calls[-1]) == (["a1", "a2", "b1", "b2"], "a2")


def engine(driver: str, url: str, *, is_async: bool = False) -> Any:
    from sqlalchemy import NullPool, create_engine
    from sqlalchemy.ext.asyncio import create_async_engine

    create = create_async_engine if is_async else create_engine
    return create(url.replace(":", f"+{driver}:", 1), poolclass=NullPool)


def asyncpg_function(url: str) -> Any:
    import asyncpg

    return partial(asyncpg.connect, url, ssl=False)


def autocommit_function(url: str) -> Any:
    import psycopg

    return partial(psycopg.connect, url, autocommit=True)


def as_url(url_or_path: str) -> str:
    return url_or_path if "://" in url_or_path else f"sqlite:///{url_or_path}"


SOURCES: dict[str, tuple[str, bool, Callable[[str], Any]]] = {
    "autocommit": ("psycopg", False, autocommit_function),
    "URL-psycopg": ("psycopg", False, as_url),
    "URL-pymysql": ("pymysql", False, as_url),
    "URL-sqlite3": ("sqlite3", False, as_url),
    "URL-psycopg-async": ("psycopg", True, as_url),
    "URL-aiomysql": ("pymysql", True, as_url),
    "URL-aiosqlite": ("sqlite3", True, as_url),
    "Engine-psycopg": ("psycopg", False, partial(engine, "psycopg")),
    "Engine-pymysql": ("pymysql", False, partial(engine, "pymysql")),
    "Engine-sqlite3": ("sqlite3", False, partial(engine, "pysqlite")),
    "asyncpg": ("psycopg", True, asyncpg_function),
    "AsyncEngine-asyncpg": ("psycopg", True, partial(engine, "asyncpg", is_async=True)),
    "AsyncEngine-aiomysql": ("pymysql", True, partial(engine, "aiomysql", is_async=True)),
    "URL-pymysql-mysql": ("pymysql-mysql", False, as_url),
    "URL-aiomysql-mysql": ("pymysql-mysql", True, as_url),
    "Engine-pymysql-mysql": ("pymysql-mysql", False, partial(engine, "pymysql")),
    "AsyncEngine-aiomysql-mysql": (
        "pymysql-mysql",
        True,
        partial(engine, "aiomysql", is_async=True),
    ),
    "AsyncEngine-aiosqlite": ("sqlite3", True, partial(engine, "aiosqlite", is_async=True)),
}


@pytest.mark.parametrize(
    "name",
    [
        pytest.param(name, marks=MARKS[DRIVERS[driver].database])
        for name, (driver, *_) in SOURCES.items()
    ],
)
def test_a_relay_delivers_and_deletes_with_each_kind_of_database(
    name: str, endpoints: str, request: pytest.FixtureRequest
) -> None:
    driver, is_async, source = SOURCES[name]
    url = DRIVERS[driver].new_database(request)
    outbox = Outbox(name)
    received = []

    def receive(message: OutboxMessage) -> None:
        received.append((message.payload, message.failures))
        if len(received) == 1:
            raise ConnectionError

    async def receive_async(message: OutboxMessage) -> None:
        receive(message)

    async def relay_all(database: Any) -> None:
        async with AsyncClient(endpoints) as client, asyncio.timeout(HANG_S):
            relay = outbox.relay(client, source(url), backoff=0, poll=0.01)
            relay(receive_async if is_async else receive)
            async with client.lifespan():
                while fetch(database, "SELECT id FROM quorate_outbox"):
                    database.rollback()
                    await asyncio.sleep(0.02)

    with closing(connect(url)) as database:
        create_outbox(database)
        for number in (1, 2):
            outbox.send(database, number, key="key")
        database.commit()
        asyncio.run(relay_all(database))
    assert received == [(1, 0), (1, 1), (2, 0)]


def test_mistakes_are_explained() -> None:
    client = AsyncClient("localhost:1")
    with closing(sqlite3.connect(":memory:")) as database:
        with pytest.raises(TypeError, match=r"database.*Connection"):
            OUTBOX.relay(client, database)
        with pytest.raises(TypeError, match=r"key.*int"):
            OUTBOX.send(database, {}, key=7)
        with pytest.raises(TypeError, match=r"id.*NoneType"):
            record_once(database, None)
    with pytest.raises(ValueError, match=r"concurrency.*0"):
        OUTBOX.relay(client, "default", concurrency=0)
    with pytest.raises(ValueError, match=r"attempts.*0"):
        OUTBOX.relay(client, "default", attempts=0)
    with pytest.raises(ValueError, match=r"time_limit.*0"):
        OUTBOX.relay(client, "default", time_limit=0)
    with pytest.raises(TypeError, match="<lambda>"):
        OUTBOX.relay(client, "default")(lambda: None)


def test_django_learns_of_the_relays_that_use_its_aliases() -> None:
    client = AsyncClient("localhost:1")
    with mock.patch.dict(relayed_aliases, clear=True):
        for name, database in ("mail", "default"), ("search", "sqlite:///shop.db"):
            Outbox(name).relay(client, database)(lambda _: None)
        assert relayed_aliases == {"mail": "default"}


def test_an_effect_without_a_committed_message_is_detected() -> None:
    assert broken_promises([], ["rolled back"]) == {Promise.NOTHING_INVENTED}


def test_a_reserved_message_holds_back_only_its_own_key() -> None:
    with closing(sqlite3.connect(":memory:")) as connection:
        create_outbox(connection)
        connection.execute("BEGIN")
        first, _, other = (OUTBOX.send(connection, {}, key=key) for key in "aab")
        sql = adapt(connection)
        sql.run(MessageTable(sql, OUTBOX.name).reserve([first], Reservation.SHARED))
        assert due_ids(connection) == [other]
