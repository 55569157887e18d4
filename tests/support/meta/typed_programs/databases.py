"""A program that uses the fence, the outbox and atomic commit, with several drivers."""

import sqlite3
from datetime import timedelta
from typing import Any, assert_type

import aiosqlite
import psycopg
from sqlalchemy import Connection, create_engine
from sqlalchemy.ext.asyncio import AsyncConnection, AsyncSession
from sqlalchemy.orm import Session

import quorate
import quorate.sql

client = quorate.Client()
engine = create_engine("postgresql+psycopg://db1/orders")
outbox = quorate.sql.Outbox("orders")
coordinator = quorate.sql.Coordinator(
    client, {"orders": engine, "ledger": "mariadb://db2/ledger"}, idle_timeout=30
)


def blocking(
    database: sqlite3.Connection | psycopg.Connection | Session | Connection, run: quorate.JobRun
) -> None:
    quorate.create_fence(database)
    quorate.sql.create_outbox(database)
    quorate.sql.create_inbox(database)
    quorate.fence(database, run)
    assert_type(quorate.sql.record_once(database, run.id), bool)
    id = assert_type(outbox.send(database, {"state": "paid"}, key="order-7"), str)
    assert_type(outbox.send(database, {}, repeat=timedelta(hours=1), name="sync-7"), str)
    assert_type(outbox.cancel(database, "sync-7"), bool)
    assert_type(outbox.scheduled(database), list[quorate.sql.OutboxMessage])
    assert_type(outbox.waiting(database), list[quorate.sql.OutboxMessage])
    assert_type(outbox.dead(database), list[quorate.sql.OutboxMessage])
    assert_type(outbox.retry(database, id) or outbox.discard(database, id), bool)
    assert_type(quorate.sql.prune_inbox(database, older_than=timedelta(days=30)), int)
    assert_type(quorate.sql.prune_outbox(database, older_than=3600), int)


async def asynchronous(
    database: aiosqlite.Connection | psycopg.AsyncConnection | AsyncSession | AsyncConnection,
    lock: quorate.AsyncLock,
) -> None:
    await quorate.create_fence(database)
    await quorate.sql.create_outbox(database)
    await quorate.sql.create_inbox(database)
    await quorate.fence(database, lock)
    assert_type(await quorate.sql.record_once(database, "order-7"), bool)
    id = assert_type(await outbox.send(database, {"state": "paid"}), str)
    assert_type(await outbox.send(database, {}, delay=60, headers={"tenant": "a"}), str)
    assert_type(await outbox.cancel(database, "sync-7"), bool)
    assert_type(await outbox.scheduled(database), list[quorate.sql.OutboxMessage])
    assert_type(await outbox.dead(database, limit=10), list[quorate.sql.OutboxMessage])
    assert_type(await outbox.retry(database, id) or await outbox.discard(database, id), bool)
    assert_type(await quorate.sql.prune_inbox(database, older_than=3600), int)
    assert_type(await quorate.sql.prune_outbox(database, older_than=3600), int)


async def others(
    cursor: psycopg.Cursor, async_cursor: psycopg.AsyncCursor, untyped: Any, lock: quorate.Lock
) -> None:
    quorate.fence(cursor, lock)
    await quorate.fence(async_cursor, lock)
    quorate.fence(untyped, lock)
    await quorate.fence(untyped, lock)


@outbox.relay(client, engine, attempts=5)
def deliver(message: quorate.sql.OutboxMessage) -> str | None:
    return message.key


@coordinator.retrying(attempts=3)
def move(tx: quorate.sql.GlobalTransaction, session: Session, amount: int) -> int:
    assert_type(tx.enlist(session), Session)
    tx.enlist("ledger")
    return amount


@coordinator.retrying()
async def move_async(tx: quorate.sql.GlobalTransaction, connection: psycopg.AsyncConnection) -> int:
    assert_type(await tx.enlist(connection), psycopg.AsyncConnection)
    return 1


def upload(
    tx: quorate.sql.GlobalTransaction, seats: quorate.sql.AsyncParticipant[list[str]]
) -> None:
    uploads: quorate.sql.Participant[quorate.sql.StagedFiles] = quorate.sql.FileDirectory("uploads")
    quorate.sql.Coordinator(client, participants={"uploads": uploads, "seats": seats})
    assert_type(tx.enlist(uploads), quorate.sql.StagedFiles).write("cat.txt", b"meow")
    assert_type(tx.enlist(seats), list[str])


def order_key(order: int) -> str:
    return f"order {order}"


@coordinator.retrying(key=order_key)
def pay(tx: quorate.sql.GlobalTransaction, order: int) -> int:
    return order


@coordinator.retrying(key=order_key)
async def pay_async(tx: quorate.sql.GlobalTransaction, order: int) -> int:
    return order


async def commit(session: AsyncSession, connection: psycopg.AsyncConnection) -> None:
    assert_type(move(Session(engine), 5), int)
    assert_type(await move_async(connection), int)
    assert_type(pay(7), int | None)
    assert_type(await pay_async(7), int | None)
    try:
        async with coordinator.transaction(key="order 7") as tx:
            assert_type(tx.enlist(session), AsyncSession)
    except quorate.sql.InDoubt as doubt:
        assert_type(coordinator.outcome(doubt.id), quorate.sql.Outcome)
    for branch in assert_type(coordinator.in_doubt(), list[quorate.sql.PreparedBranch]):
        coordinator.resolve(branch.id, adopt=branch.foreign)


async def mistakes(
    tx: quorate.sql.GlobalTransaction,
    session: AsyncSession,
    connection: psycopg.AsyncConnection,
    lock: quorate.AsyncLock,
) -> None:
    quorate.fence(session, lock)  # rejected
    outbox.send(connection, "paid")  # rejected
    tx.enlist(connection)  # rejected
    await quorate.sql.record_once(Session(engine), "order-7")  # rejected
    await quorate.fence(session, "export")  # rejected
    move(Session(engine), "5")  # rejected
    pay(tx, 7)  # rejected
