"""The outbox, the fence and atomic commit, on real databases and in Django."""

import contextlib
import logging
import sqlite3
from collections.abc import Callable
from functools import partial
from typing import Any
from unittest import mock

import quorate
import quorate.sql
from benchmarks.growth.bench import BOTH, TIMEOUT_S, Bench, Interface, scenario
from benchmarks.growth.coordination import HOLD_S
from quorate.recipes.locks.fencing.tokens import storage_name
from quorate.sql.connection import adapt, resolve
from quorate.sql.outbox.batches import RowBatches
from quorate.sql.outbox.schema import now_ms

FAILED = 120
BACKOFF_MS = 3_600_000


async def start_servers(bench: Bench) -> dict[str, Any]:
    """Return a `Database` in PostgreSQL, and one in MariaDB."""
    from support.servers.mariadb import MariaDB
    from support.servers.postgres import Postgres

    databases = {}
    for name, kind in ("PostgreSQL", Postgres), ("MariaDB", MariaDB):
        server = await bench.enter(kind())
        databases[name] = server.create_database()
        server.port = bench.watch(server.pid, server.port)
    return databases


@scenario(10, *BOTH)
async def fenced_transactions(bench: Bench, n: int) -> None:
    """transactions with a fence and no other statement"""
    from support.servers.drivers import DRIVERS

    urls = {name: database.url() for name, database in (await start_servers(bench)).items()}
    urls["SQLite"] = "sqlite:///fence.db"
    drivers = ["psycopg", "pymysql", "sqlite3"]
    if bench.interface is Interface.ASYNC:
        drivers = ["psycopg-async", "aiomysql", "aiosqlite"]
    client = await bench.client()

    async def commit_fence(db: Any, lock: Any) -> None:
        await resolve(quorate.fence(db, lock))
        await resolve(db.commit())

    for (name, url), driver in zip(urls.items(), drivers, strict=True):
        db = await bench.enter(DRIVERS[driver].connect(url, True))
        await resolve(quorate.create_fence(db))
        await resolve(db.commit())
        lock = await bench.enter(client.lock(name, ttl=TIMEOUT_S))
        await commit_fence(db, lock)  # loads the modules
        with bench.row(f"one holder on {name}"):
            for _ in range(n):
                await commit_fence(db, lock)
        with bench.row(f"a new holder each time on {name}"):
            for _ in range(n):
                async with contextlib.AsyncExitStack() as stack:
                    lock = await bench.enter(client.lock("brief", ttl=TIMEOUT_S), stack)
                    await commit_fence(db, lock)


@scenario(50, *BOTH)
async def outbox(bench: Bench, n: int) -> None:
    """messages, each with a key of its own"""
    logging.disable()
    connects = {"SQLite": partial(sqlite3.connect, "outbox.db")}
    if bench.interface is Interface.CLIENT:
        connects |= {name: it.connect for name, it in (await start_servers(bench)).items()}
    for name, connect in connects.items():
        await relay_after_outage(bench, n, name, connect)


async def relay_after_outage(bench: Bench, n: int, name: str, connect: Callable[[], Any]) -> None:
    box, db, client = quorate.sql.Outbox(name), connect(), await bench.client()
    calls, is_down = [], True

    def receive(message: Any) -> None:
        calls.append(message.id)
        if is_down:
            raise ConnectionError("the receiver is down")

    def count(condition: str) -> int:
        cursor = db.cursor()
        cursor.execute(f"SELECT count(*) FROM quorate_outbox WHERE {condition}")
        [(found,)] = cursor.fetchall()
        db.commit()
        return int(found)

    quorate.sql.create_outbox(db)
    with bench.row(f"send on {name}"):
        for number in range(n):
            box.send(db, number, key=f"order {number}")
        db.commit()
    box.relay(client, connect, ttl=TIMEOUT_S, attempts=1, poll=0.2)(receive)
    with bench.row(f"all fail on {name}"):
        stop = await bench.start(client)
        await bench.until(lambda: len(calls) == n and not count("due <= 0"))
    is_down = False
    add_failed(db, name, FAILED * n)
    with bench.row(f"5 messages beside {FAILED}n failed ones on {name}"):
        for number in range(5):
            box.send(db, number, key=f"new order {number}")
            db.commit()
            await bench.until(lambda: len(calls) > n + number)  # noqa: B023
    # The relay's clock is set forward. After an UPDATE of all due times, the row would mostly
    # measure how the database purges the old versions, which no real retry causes.
    with mock.patch("quorate.sql.outbox.table.now_ms", return_value=now_ms() + 2 * BACKOFF_MS):
        with bench.row(f"20n retries while all are due on {name}"):
            await bench.until(lambda: len(calls) > 21 * n)
        await resolve(stop())


def add_failed(db: Any, name: str, count: int) -> None:
    """Insert messages that await a retry. Every hundredth has a further message behind it."""
    sql, stored, due = adapt(db), storage_name(name), now_ms() + BACKOFF_MS
    rows = [(f"failed {i}", stored, f"{stored}/{i}", "0", 0, due + i, 1) for i in range(count)]
    rows += [(f"next {i}", stored, f"{stored}/{i}", "0", 0, 0, 0) for i in range(0, count, 100)]
    batches = RowBatches(sql, "quorate_outbox", "id", index="id")
    sql.run(batches.insert("id, outbox, key_name, payload, created, due, failures", rows))
    db.commit()
    sql.run(sql.execute(f"ANALYZE {'TABLE' * (name == 'MariaDB')} quorate_outbox"))
    db.commit()


@scenario(10, Interface.CLIENT)
async def atomic_commit(bench: Bench, n: int) -> None:
    """transactions across PostgreSQL and MariaDB, or files in one transaction"""
    from benchmarks import commit

    connects = {name: it.connect for name, it in (await start_servers(bench)).items()}
    client = await bench.client()
    customer = commit.Customer(0, *(connect() for connect in connects.values()))
    for db in customer[1:]:
        db.cursor().execute("CREATE TABLE accounts (id INT PRIMARY KEY, balance INT)")
        db.cursor().execute("INSERT INTO accounts VALUES (0, 0)")
        db.commit()
    files = quorate.sql.FileDirectory("files")
    coordinator = quorate.sql.Coordinator(
        client, connects, participants={"files": files}, recovery_delay=TIMEOUT_S
    )
    (await bench.enter(coordinator)).install()
    for peer, transfer in (
        ("XA, no log", commit.two_phase_commit),
        ("", partial(commit.atomic_commit, coordinator)),
    ):
        with bench.row("transfers", peer=peer):
            for _ in range(n):
                transfer(customer)
    with bench.row("transfers with a key"):
        for number in range(n):
            with coordinator.transaction(key=f"transfer {number}") as transaction:
                transaction.enlist(customer.postgres)
                transaction.enlist(customer.mariadb)
                customer.move_money()
    with bench.row("10n files and a row"), coordinator.transaction() as transaction:
        staged = transaction.enlist(files)
        for number in range(10 * n):
            staged.write(f"file {number}", b"content")
        transaction.enlist(customer.postgres).execute("UPDATE accounts SET balance = 0")


@scenario(30, Interface.DJANGO)
async def django(bench: Bench, n: int) -> None:
    """locks or messages, on SQLite"""
    import django
    from django.conf import settings

    settings.configure(
        INSTALLED_APPS=["quorate.contrib.django"],
        QUORATE={"ENDPOINTS": bench.endpoints, "TIMEOUT": TIMEOUT_S},
        DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "django.db"}},
    )
    django.setup()
    from django.core.management import call_command
    from django.db import connection, transaction

    from quorate.contrib.django import client

    call_command("migrate", verbosity=0)
    with bench.row("transactions with a lock and a fence"):
        for _ in range(n):
            with transaction.atomic(), client.lock("lock", ttl=TIMEOUT_S) as held:
                quorate.fence(connection, held)
    with bench.row("locks in one transaction"), transaction.atomic():
        for number in range(n):
            with client.lock(f"lock {number}", ttl=TIMEOUT_S):
                pass
        await bench.sleep(HOLD_S)
    with bench.row("messages in one transaction"), transaction.atomic():
        for number in range(n):
            quorate.sql.Outbox("orders").send(connection, number, key=str(number))
