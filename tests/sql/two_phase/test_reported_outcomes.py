"""What a caller with an idempotency key is told, and what a broken connection does to its pool."""

import asyncio
import contextlib
import gc
import itertools
import logging
import secrets
from collections.abc import Iterator
from typing import Any

import psycopg
import pytest
from sqlalchemy.ext.asyncio import AsyncSession

from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, InDoubt, Outcome
from quorate.sql.connection import SqlConnection
from quorate.sql.two_phase.branch import Branch
from quorate.sql.two_phase.commit import Commit
from quorate.sql.two_phase.databases import Databases
from quorate.sql.two_phase.decision_log import DecisionLog
from sql.two_phase.test_commit import fail
from sql.two_phase.test_frameworks import (
    Here,
    There,
    aliases,
    async_engines,
    cut,
    move,
    settle,
)
from support.servers.server import Database
from support.sql.two_phase.accounts import DEPOSIT, WITHDRAW, Accounts, after
from support.waiting import wait_until

pytestmark = pytest.mark.external

__all__ = ["aliases"]

LOST = ConnectionResetError()
each_database = pytest.mark.parametrize("first", [0, 1], ids=["postgres", "mariadb"])


def writes(accounts: Accounts, first: int) -> list[tuple[Database, str]]:
    """Each database with a statement that writes to it, beginning with the one at `first`."""
    both = [(accounts.postgres, WITHDRAW.format(0)), (accounts.mariadb, DEPOSIT.format(0))]
    return both[first:] + both[:first]


def write(accounts: Accounts, tx: Any, where: tuple[Database, str]) -> None:
    tx.enlist(accounts.connect(where[0])).cursor().execute(where[1])


@contextlib.contextmanager
def commit_is_lost(*, arrives: bool, meanwhile: Any = lambda: None) -> Iterator[None]:
    """The next COMMIT gets no response."""

    def commit(branch: Branch) -> None:
        patch.undo()
        branch.commit() if arrives else branch.abandon()
        meanwhile()
        raise LOST

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Branch, "commit", commit)
        yield


@each_database
@pytest.mark.parametrize("error", [Aborted(), DatabaseUnsuitable(), KeyError()], ids=repr)
def test_only_a_key_inserted_in_the_same_database_ends_a_doubt(
    accounts: Accounts,
    coordinator: Coordinator,
    monkeypatch: pytest.MonkeyPatch,
    first: int,
    error: Exception,
) -> None:
    monkeypatch.setattr(Databases, "any_confirms", lambda *_: False)
    one, other = writes(accounts, first)

    @coordinator.retrying(attempts=2, backoff=0, key=lambda key, _: key)
    def pay(tx: Any, _key: str, attempts: list[Any]) -> None:
        write(accounts, tx, attempts.pop(0))
        if not attempts:
            raise error

    with commit_is_lost(arrives=False), pytest.raises(type(error)):
        pay("rolled back", [one, one])
    with commit_is_lost(arrives=True), pytest.raises(InDoubt):
        pay("committed", [one, other])
    assert sum(accounts.moved()) == 1


def test_a_doubt_outlasts_the_coordinator(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Databases, "any_confirms", lambda *_: False)
    retrying = coordinator.retrying(backoff=0, key=lambda: "order 7")
    with commit_is_lost(arrives=True, meanwhile=coordinator.close), pytest.raises(InDoubt):
        retrying(lambda tx: write(accounts, tx, writes(accounts, 0)[0]))()


def test_the_doubt_names_the_attempt_that_holds_the_key(accounts: Accounts) -> None:
    coordinator = accounts.coordinator(lock_timeout=0.05)
    transfer = coordinator.retrying(attempts=2, backoff=0, key=lambda: "order 7")(accounts.move)
    with pytest.MonkeyPatch.context() as patch, pytest.raises(InDoubt) as doubt:
        patch.setattr(DecisionLog, "decide", fail(LOST))
        patch.setattr(Commit, "_resolve_unconfirmed_decision", lambda _: Outcome.UNKNOWN)
        transfer()
    assert coordinator.resolve(doubt.value.id) is Outcome.ABORTED


def test_the_doubt_about_a_concurrent_call_ends_when_that_rolls_back(accounts: Accounts) -> None:
    coordinator = accounts.coordinator(lock_timeout=0.05)
    postgres = writes(accounts, 0)[0]
    attempts = []

    @coordinator.retrying(attempts=2, backoff=0, key=lambda: "order 7")
    def pay(tx: Any) -> None:
        attempts.append(tx)
        if len(attempts) == 2:
            rival.rollback()
        write(accounts, tx, postgres)
        raise KeyError

    with pytest.raises(Aborted), coordinator.transaction(key="order 7") as tx:
        rival = tx.enlist(accounts.connect(accounts.postgres))
        with pytest.raises(KeyError):
            pay()
    assert [each.outcome for each in attempts] == [Outcome.UNKNOWN, Outcome.ABORTED]


@each_database
def test_a_call_returns_only_the_result_of_an_attempt_that_committed(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch, first: int
) -> None:
    monkeypatch.setattr("quorate.sql.two_phase.commit.MARKER_WAIT_S", 60)

    orders = iter(range(1, 5))  # each attempt takes the next number, as from a sequence

    @coordinator.retrying(attempts=1, key=lambda key: key)
    def buy(tx: Any, _key: str) -> int:
        order = next(orders)
        write(accounts, tx, writes(accounts, first)[0])
        return order

    with commit_is_lost(arrives=False, meanwhile=lambda: buy("cart 7")):
        assert buy("cart 7") is None
    with commit_is_lost(arrives=True, meanwhile=lambda: buy("cart 8")):
        assert buy("cart 8") == 3
    assert sum(accounts.moved()) == 2


def test_an_unforeseen_error_during_the_decision_is_a_doubt(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Commit, "_resolve_unconfirmed_decision", fail(TimeoutError()))
    with (
        after("decide", fail(LOST), DecisionLog),
        pytest.raises(InDoubt) as doubt,
        coordinator.transaction() as tx,
    ):
        accounts.move(tx)
    assert coordinator.resolve(doubt.value.id) is Outcome.COMMITTED


@each_database
def test_a_key_that_cannot_be_inserted_is_no_doubt(
    accounts: Accounts, coordinator: Coordinator, first: int
) -> None:
    database = writes(accounts, first)[0][0]
    read_only, broken = accounts.connect(database), accounts.connect(database)
    if first:
        read_only.cursor().execute("SET SESSION TRANSACTION READ ONLY")
    else:
        read_only.read_only = True
    with pytest.raises(DatabaseUnsuitable), coordinator.transaction(key="order 7") as tx:
        tx.enlist(read_only)
    with (
        after("key_insertion", broken.close, Branch),
        pytest.raises(Aborted),
        coordinator.transaction(key="order 7") as tx,
    ):
        tx.enlist(broken)
    assert tx.outcome is Outcome.ABORTED


@pytest.mark.parametrize("table", ["quorate_database", "quorate_keys", "quorate_markers"])
def test_a_missing_grant_is_unsuitable(
    accounts: Accounts, coordinator: Coordinator, table: str
) -> None:
    role = f"{accounts.postgres.name}_without_{table}"
    accounts.postgres.sql(
        f"CREATE ROLE {role} LOGIN",
        f"GRANT ALL ON ALL TABLES IN SCHEMA public TO {role}",
        f"REVOKE ALL ON {table} FROM {role}",
    )
    with (
        psycopg.connect(accounts.postgres.url(), user=role) as connection,
        pytest.raises(DatabaseUnsuitable, match=table),
        coordinator.transaction(key="order 7") as tx,
    ):
        accounts.move(tx, connection)


def test_a_key_does_not_fix_the_snapshot_in_mariadb(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    with coordinator.transaction(key="order 7") as tx:
        cursor = tx.enlist(accounts.connect(accounts.mariadb)).cursor()
        accounts.mariadb.sql(DEPOSIT.format(0))
        cursor.execute("SELECT balance FROM there WHERE id = 0")
        assert cursor.fetchone() == (1,)


@each_database
def test_a_closed_connection_is_worth_a_retry(
    accounts: Accounts, coordinator: Coordinator, first: int
) -> None:
    connection = accounts.connect(writes(accounts, first)[0][0])
    connection.close()
    with pytest.raises(Aborted) as raised, coordinator.transaction() as tx:
        tx.enlist(connection)
    assert type(raised.value) is Aborted


async def transfer(coordinator: Coordinator, engines: Any, account: int = 0) -> None:
    async with (
        AsyncSession(binds={Here: engines[0], There: engines[1]}) as session,
        coordinator.transaction(key=secrets.token_hex()) as tx,
    ):
        await tx.enlist(session).run_sync(move, account)
        await session.flush()


@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_a_connection_that_breaks_in_a_transaction_leaves_its_pool(
    accounts: Accounts, coordinator: Coordinator, driver: str
) -> None:
    """The connections are cut before the key is sent, before the vote, and before PREPARE."""
    # psycopg sends the key together with BEGIN.
    before_key = "key_insertion" if driver == "psycopg" else "database_id"

    async def main() -> None:
        async with async_engines(accounts, driver) as engines:
            await transfer(coordinator, engines)
            for owner, step in (Branch, before_key), (Branch, "examine"), (Commit, "_writers"):
                with after(step, lambda: cut(accounts), owner), pytest.raises(Aborted):
                    await transfer(coordinator, engines)
                if step == before_key:  # the connection to MariaDB was idle in its pool
                    with pytest.raises(Aborted):
                        await transfer(coordinator, engines)
                await transfer(coordinator, engines)
            with pytest.raises(Aborted):
                async with AsyncSession(engines[0]) as session, coordinator.transaction() as tx:
                    await tx.enlist(session).get(Here, 0)
                    cut(accounts)
            async with AsyncSession(engines[0]) as session:  # outside of any transaction() block
                await session.get(Here, 0)

    asyncio.run(main())
    assert accounts.moved() == (4, 4)


@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_after_a_restart_each_pool_fails_only_once(
    accounts: Accounts, coordinator: Coordinator, driver: str
) -> None:
    async def main() -> None:
        async with async_engines(accounts, driver) as engines:
            await asyncio.gather(*(transfer(coordinator, engines, each) for each in range(3)))
            cut(accounts)
            for _ in engines:
                with pytest.raises(Aborted) as raised:
                    await transfer(coordinator, engines)
                assert type(raised.value) is Aborted
            for _ in range(3):
                await transfer(coordinator, engines)

    asyncio.run(main())
    assert accounts.moved() == (6, 6)


@pytest.mark.parametrize("statement", ["quorate_database", "quorate_keys"])
def test_a_connection_is_closed_if_one_of_our_statements_is_interrupted(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch, statement: str
) -> None:
    execute = SqlConnection.execute_raw

    def interrupted(sql: SqlConnection, text: str) -> Any:
        if statement in text:
            raise asyncio.CancelledError
        return execute(sql, text)

    connection = accounts.connect(accounts.postgres)
    monkeypatch.setattr(SqlConnection, "execute_raw", interrupted)
    with pytest.raises(asyncio.CancelledError), coordinator.transaction(key="order 7") as tx:
        tx.enlist(connection)
    assert connection.closed


def test_django_reconnects_for_a_retry(
    accounts: Accounts, coordinator: Coordinator, aliases: Any
) -> None:
    @coordinator.retrying(attempts=3, backoff=0)
    def pay(tx: Any) -> None:
        aliases[tx.enlist("orders")].cursor().execute(WITHDRAW.format(0))
        aliases[tx.enlist("ledger")].cursor().execute(DEPOSIT.format(0))

    pay()
    cut(accounts)
    pay()
    assert accounts.moved() == (2, 2)


@pytest.mark.nightly
@pytest.mark.filterwarnings("ignore")  # drivers complain about what a cancellation leaves half done
@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_a_cancellation_at_any_await_leaves_the_pools_usable(
    accounts: Accounts, coordinator: Coordinator, request: pytest.FixtureRequest, driver: str
) -> None:
    # The traceback in a captured log record would keep a connection alive, and so checked out.
    logging.disable()
    request.addfinalizer(lambda: logging.disable(logging.NOTSET))

    class CancelledAt:
        """Cancels the current task the nth time that a coroutine suspends."""

        def __init__(self, coroutine: Any, n: int) -> None:
            self.steps, self.left = coroutine.__await__(), n

        def __await__(self) -> Any:
            return self

        def __next__(self) -> Any:
            future = next(self.steps)
            self.left -= 1
            if self.left == 0:
                asyncio.current_task().cancel()
            return future

        def throw(self, *error: Any) -> Any:
            return self.steps.throw(*error)

    async def cancelled_transfer(engines: Any, n: int) -> None:
        await CancelledAt(transfer(coordinator, engines, n % 99 + 1), n)

    async def main() -> None:
        async with async_engines(accounts, driver) as engines:
            for n in itertools.count(1):
                await transfer(coordinator, engines)
                task = asyncio.create_task(cancelled_transfer(engines, n))
                await asyncio.wait([task])
                await asyncio.to_thread(settle, coordinator)
                if not task.cancelled():
                    task.result()
                    break
                del task
                gc.collect()
            assert n > 10
            # If a Session is cancelled while it closes one connection, SQLAlchemy leaves its other
            # connections to the garbage collector.
            gc.collect()
            assert [engine.pool.checkedout() for engine in engines] == [0, 0]

    asyncio.run(main())
    wait_until(lambda: settle(coordinator) or len(set(accounts.moved())) == 1)
