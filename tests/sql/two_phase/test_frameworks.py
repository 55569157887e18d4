"""Sessions and connections of SQLAlchemy, asynchronous drivers, and Django."""

import asyncio
import contextlib
import gc
import itertools
from collections.abc import AsyncIterator, Iterator
from typing import Any

import aiomysql
import asyncpg
import psycopg
import pymysql
import pytest
import sqlalchemy as sa
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column

import quorate
import quorate.sql
from quorate.sql import Coordinator, DatabaseUnsuitable, Outcome
from support.sql.two_phase.accounts import DEPOSIT, WITHDRAW, Accounts, after
from support.waiting import HANG_S

pytestmark = pytest.mark.external


class Base(DeclarativeBase):
    id: Mapped[int] = mapped_column(primary_key=True)
    balance: Mapped[int]


class Here(Base):
    __tablename__ = "here"


class There(Base):
    __tablename__ = "there"


@pytest.fixture
def session(accounts: Accounts) -> Iterator[Session]:
    one, other = accounts.engines()
    with Session(binds={Here: one, There: other}) as session:
        yield session


def move(session: Session, account: int = 0) -> None:
    session.get_one(Here, account).balance -= 1
    session.get_one(There, account).balance += 1


def cut(accounts: Accounts) -> None:
    """End all connections to both databases."""
    accounts.postgres.sql(
        "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity"
        " WHERE datname = current_database() AND pid <> pg_backend_pid()"
    )
    others = "db = DATABASE() AND id <> CONNECTION_ID()"
    for (id,) in accounts.mariadb.sql(
        f"SELECT id FROM information_schema.processlist WHERE {others}"
    ):
        with contextlib.suppress(pymysql.Error):
            accounts.mariadb.sql(f"KILL CONNECTION {id}")


def settle(coordinator: Coordinator) -> None:
    for branch in coordinator.in_doubt():
        coordinator.resolve(branch.id)


def test_a_session_may_fail_to_flush_and_use_savepoints(
    accounts: Accounts, coordinator: Coordinator, session: Session
) -> None:
    with pytest.raises(sa.exc.IntegrityError), coordinator.transaction() as tx:
        move(tx.enlist(session))
        session.add(There(id=1, balance=0))
    with (
        pytest.raises(DatabaseUnsuitable, match=r"commit\(\)"),
        coordinator.transaction() as tx,
    ):
        move(tx.enlist(session))
        session.commit()
    with coordinator.transaction() as tx:
        move(tx.enlist(session))
        with pytest.raises(sa.exc.IntegrityError), session.begin_nested():
            session.add(There(id=1, balance=0))
    assert accounts.moved() == (1, 1)


def test_two_sessions_and_two_connections(accounts: Accounts, coordinator: Coordinator) -> None:
    one, other = accounts.engines()
    with Session(one) as orders, Session(other) as ledger, coordinator.transaction() as tx:
        tx.enlist(orders).get(Here, 0).balance -= 1
        tx.enlist(ledger).get(There, 0).balance += 1
    with one.connect() as here, other.connect() as there:
        for _ in range(2):
            with coordinator.transaction() as tx:
                tx.enlist(here).exec_driver_sql(WITHDRAW.format(0))
                tx.enlist(there).exec_driver_sql(DEPOSIT.format(0))
    assert accounts.moved() == (3, 3)


def test_a_session_that_is_closed_with_unflushed_changes_votes_no(
    accounts: Accounts, coordinator: Coordinator, session: Session
) -> None:
    with (
        pytest.raises(quorate.sql.Aborted, match="Session"),
        coordinator.transaction() as tx,
        session,
    ):
        tx.enlist(accounts.connect(accounts.postgres)).execute(WITHDRAW.format(0))
        tx.enlist(session).add(There(id=100, balance=1))
    assert accounts.moved() == (0, 0)


def test_a_before_commit_hook_is_part_of_the_transaction(
    accounts: Accounts, coordinator: Coordinator, session: Session
) -> None:
    sa.event.listen(session, "before_commit", lambda _: session.add(There(id=1, balance=0)))
    with pytest.raises(sa.exc.IntegrityError), coordinator.transaction() as tx:
        move(tx.enlist(session))
    assert accounts.moved() == (0, 0)


@pytest.mark.parametrize("step", ["_decide", "_commit_branch", "end_branches"])
def test_no_error_escapes_after_the_decision(
    accounts: Accounts, coordinator: Coordinator, session: Session, step: str
) -> None:
    with after(step, lambda: cut(accounts)), coordinator.transaction() as tx:
        move(tx.enlist(session))
    assert tx.outcome is Outcome.COMMITTED
    settle(accounts.coordinator())
    coordinator.retrying()(lambda tx: move(tx.enlist(session)))()  # the pools are stale
    assert accounts.moved() == (2, 2)


def test_a_session_is_not_rolled_back_when_its_last_connection_breaks_after_the_decision(
    accounts: Accounts, coordinator: Coordinator, session: Session, recwarn: pytest.WarningsRecorder
) -> None:
    commits = itertools.count(1)
    rollbacks: list[Session] = []

    def break_second(connection: sa.Connection) -> None:
        if next(commits) == 2:
            connection.invalidate()

    for table in Here, There:
        sa.event.listen(session.get_bind(table), "commit", break_second)
    sa.event.listen(session, "after_soft_rollback", lambda session, _: rollbacks.append(session))
    with coordinator.transaction() as tx:
        move(tx.enlist(session))
        session.add(opened := Here(id=100, balance=0))
    assert [str(each.message) for each in recwarn if each.category is sa.exc.SAWarning] == []
    assert (rollbacks, opened in session) == ([], True)
    with coordinator.transaction() as tx:
        move(tx.enlist(session))
    assert accounts.moved() == (2, 2)


def test_a_session_skips_a_repeated_key(
    accounts: Accounts, coordinator: Coordinator, session: Session
) -> None:
    for key in "a", "a", "b":
        with coordinator.transaction(key=key) as tx:
            move(tx.enlist(session))
    assert accounts.moved() == (2, 2)


@contextlib.asynccontextmanager
async def async_engines(accounts: Accounts, driver: str) -> AsyncIterator[tuple[Any, Any]]:
    one = create_async_engine(accounts.postgres.url(driver))
    other = create_async_engine(accounts.mariadb.url("aiomysql"))
    try:
        yield one, other
    finally:
        await one.dispose()
        await other.dispose()


@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_async_sessions_and_connections(
    accounts: Accounts, coordinator: Coordinator, store: quorate.LocalCluster, driver: str
) -> None:
    async def main() -> None:
        async with async_engines(accounts, driver) as (one, other):
            client = quorate.AsyncClient(store.endpoints, timeout=60)
            async with Coordinator(client, {"a": one, "b": other}, recover=False) as own:

                @own.retrying()
                async def transfer(tx: Any, session: AsyncSession, account: int) -> None:
                    await tx.enlist(session).run_sync(move, account)

                sessions = [AsyncSession(binds={Here: one, There: other}) for _ in range(3)]
                await asyncio.gather(*map(transfer, sessions, range(3), strict=False))
            async with one.connect() as here, other.connect() as there:
                for key in "a", "a", "b":
                    async with coordinator.transaction(key=key) as tx:
                        await tx.enlist(here).exec_driver_sql(WITHDRAW.format(0))
                        await tx.enlist(there).exec_driver_sql(DEPOSIT.format(0))

    asyncio.run(main())
    assert accounts.moved() == (5, 5)


async def write_raw(driver: Any, statement: str, *, is_nested: bool) -> None:
    """Execute a statement on the connection of asyncpg, psycopg or aiomysql."""
    if hasattr(driver, "query"):
        return await (await driver.cursor()).execute(statement)
    async with driver.transaction() if is_nested else contextlib.nullcontext():
        await driver.execute(statement)


@pytest.mark.parametrize("is_nested", [False, True])
@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_a_first_write_through_the_driver_is_part_of_the_transaction(
    accounts: Accounts, coordinator: Coordinator, driver: str, is_nested: bool
) -> None:
    """SQLAlchemy sees no statement here. Of the four transfers, the first is aborted, and the third
    repeats a key. The driver's own `transaction()` must become a savepoint."""

    async def transfer(connections: list[Any], key: str, *, fails: bool = False) -> None:
        drivers = [(await each.get_raw_connection()).driver_connection for each in connections]
        async with coordinator.transaction(key=key) as tx:
            for connection in connections:
                tx.enlist(connection)
            for raw, statement in zip(drivers, (WITHDRAW, DEPOSIT), strict=True):
                await write_raw(raw, statement.format(0), is_nested=is_nested)
            if fails:
                raise LookupError

    async def main() -> None:
        async with (
            async_engines(accounts, driver) as (one, other),
            one.connect() as here,
            other.connect() as there,
        ):
            with pytest.raises(LookupError):
                await transfer([here, there], "a", fails=True)
            assert accounts.moved() == (0, 0)
            for key in "a", "a", "b":
                await transfer([here, there], key)
            async with coordinator.transaction() as tx:
                tx.enlist(here)  # and is not used, but is an ordinary connection afterwards
            await here.exec_driver_sql(WITHDRAW.format(0))
            await here.commit()

    asyncio.run(main())
    assert accounts.moved() == (3, 2)


@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_the_isolation_level_of_an_asynchronous_connection_can_be_set_after_enlist(
    accounts: Accounts, coordinator: Coordinator, driver: str
) -> None:
    """Setting it must not begin the branch, and the write that follows still must."""

    async def main() -> None:
        async with async_engines(accounts, driver) as (one, _), one.connect() as here:
            raw = (await here.get_raw_connection()).driver_connection
            with contextlib.suppress(LookupError):
                async with coordinator.transaction() as tx:
                    await tx.enlist(here).execution_options(isolation_level="SERIALIZABLE")
                    await raw.execute(WITHDRAW.format(0))
                    level = await here.scalar(sa.text("SHOW transaction_isolation"))
                    raise LookupError
            assert level == "serializable"

    asyncio.run(main())
    assert accounts.moved() == (0, 0)


def test_an_abort_undoes_a_statement_that_asyncpg_has_prepared_before_the_block(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    async def main() -> None:
        async with async_engines(accounts, "asyncpg") as (one, _), one.connect() as here:
            raw = (await here.get_raw_connection()).driver_connection
            withdraw = await raw.prepare(WITHDRAW.format("$1"))
            for execute in lambda: withdraw.fetch(0), lambda: withdraw.executemany([(0,), (1,)]):
                with contextlib.suppress(LookupError):
                    async with coordinator.transaction() as tx:
                        tx.enlist(here)
                        await execute()
                        raise LookupError
            assert accounts.moved() == (0, 0)
            await withdraw.fetch(0)  # outside a block, asyncpg commits at once

    asyncio.run(main())
    assert accounts.moved() == (1, 0)


@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_a_connection_that_returns_to_its_pool_unused_leaves_the_transaction(
    accounts: Accounts, coordinator: Coordinator, driver: str
) -> None:
    """The pool hands the same connection out again, for work outside the transaction."""

    async def main() -> None:
        async with async_engines(accounts, driver) as (one, _), coordinator.transaction() as tx:
            async with one.connect() as unused:
                tx.enlist(unused)
            async with one.begin() as other:
                await other.exec_driver_sql(WITHDRAW.format(0))
            assert accounts.moved() == (1, 0)
        assert tx.outcome is Outcome.COMMITTED

    asyncio.run(main())


def test_a_plain_asyncpg_connection_is_told_to_use_sqlalchemy(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    async def main() -> None:
        connection = await asyncpg.connect(accounts.postgres.url())
        with pytest.raises(DatabaseUnsuitable, match=r"asyncpg.*SQLAlchemy"):
            async with coordinator.transaction() as tx:
                await tx.enlist(connection)
        await connection.close()

    asyncio.run(main())


def test_a_rollback_that_fails_is_retried_on_the_coordinators_connection(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch
) -> None:
    """All connections break after both votes, and the store rejects the decision, as after a
    failover. No recovery is running, and yet no branch may stay prepared."""

    def fail_over(*_: object) -> None:
        cut(accounts)
        raise quorate.Unavailable("the store has failed over")

    monkeypatch.setattr("quorate.sql.two_phase.commit.ROLLBACK_S", HANG_S)
    monkeypatch.setattr("quorate.sql.two_phase.decision_log.DecisionLog.decide", fail_over)
    with pytest.raises(quorate.sql.Aborted), coordinator.transaction() as tx:
        accounts.move(tx)
    assert (accounts.prepared(), accounts.moved()) == ([], (0, 0))


def test_connections_of_asynchronous_drivers(accounts: Accounts, coordinator: Coordinator) -> None:
    async def main() -> None:
        server = accounts.mariadb.server
        other = await aiomysql.connect(
            host="127.0.0.1", port=server.port, user=server.user, db=accounts.mariadb.name
        )
        async with await psycopg.AsyncConnection.connect(accounts.postgres.url()) as one, other:
            async with coordinator.transaction() as tx:
                await (await tx.enlist(one)).execute(WITHDRAW.format(0))
                await (await tx.enlist(other)).query(DEPOSIT.format(0))
                assert await tx.enlist(one) is one
            with (
                pytest.raises(DatabaseUnsuitable, match="async with"),
                coordinator.transaction() as tx,
            ):
                tx.enlist(one)
            with pytest.raises(DatabaseUnsuitable, match="await"):
                async with coordinator.transaction() as tx:
                    tx.enlist(other).close()  # never awaited
                    await other.query(DEPOSIT.format(0))

    asyncio.run(main())
    assert accounts.moved() == (1, 1)


@pytest.mark.nightly
@pytest.mark.filterwarnings("ignore")  # drivers complain about what a cancellation leaves half done
@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_a_task_may_be_cancelled_anywhere(
    accounts: Accounts, coordinator: Coordinator, driver: str
) -> None:
    transactions = []
    outcomes = []

    async def transfer(engines: tuple[Any, Any], account: int) -> None:
        transactions.append(coordinator.transaction())
        binds = dict(zip((Here, There), engines, strict=True))
        async with AsyncSession(binds=binds) as session, transactions[-1] as tx:
            await tx.enlist(session).run_sync(move, account)

    async def main() -> None:
        async with async_engines(accounts, driver) as engines:
            await transfer(engines, 99)
            for account in itertools.count():
                with contextlib.suppress(TimeoutError):
                    await asyncio.wait_for(transfer(engines, account), 0.001 * 1.12**account)
                if [tx.outcome for tx in transactions[1:]].count(Outcome.COMMITTED) == 5:
                    break
            settle(coordinator)
            accounts.postgres.sql("SET lock_timeout = '20s'", "SELECT * FROM here FOR UPDATE")
            accounts.mariadb.sql("SELECT * FROM there FOR UPDATE")  # waits for at most 50 s
            outcomes.extend(
                coordinator.outcome(tx.id) if tx.id else tx.outcome for tx in transactions
            )
        transactions.clear()
        gc.collect()  # while the event loop can still close connections that a pool has lost

    asyncio.run(main())
    gc.collect()
    assert Outcome.ABORTED in outcomes
    assert accounts.moved() == (outcomes.count(Outcome.COMMITTED),) * 2


@pytest.fixture
def aliases(accounts: Accounts) -> Iterator[Any]:
    import django
    from django.conf import settings
    from django.db import connections
    from django.db.utils import ConnectionHandler

    pymysql.install_as_MySQLdb()
    if not settings.configured:
        settings.configure()
        django.setup()
    for alias, engine, database in (
        ("orders", "postgresql", accounts.postgres),
        ("ledger", "mysql", accounts.mariadb),
    ):
        server = database.server
        options = {"ENGINE": f"django.db.backends.{engine}", "NAME": database.name}
        options |= {"HOST": "127.0.0.1", "PORT": server.port, "USER": server.user}
        connections[alias] = ConnectionHandler({"default": {}, alias: options})[alias]
    yield connections
    for alias in "orders", "ledger":
        connections[alias].close()
        del connections[alias]


def test_django_aliases(accounts: Accounts, coordinator: Coordinator, aliases: Any) -> None:
    from django.db import transaction

    seen = []

    def transfer(tx: Any) -> None:
        aliases[tx.enlist("orders")].cursor().execute(WITHDRAW.format(0))
        with transaction.atomic(tx.enlist("ledger")):
            aliases["ledger"].cursor().execute(DEPOSIT.format(0))
        transaction.on_commit(lambda: seen.append(accounts.moved()), "orders")
        transaction.on_commit(lambda: 1 / 0, "orders")

    with pytest.raises(quorate.sql.Aborted, match="'ledger'"), coordinator.transaction() as tx:
        transfer(tx)
        transaction.set_rollback(True, "ledger")
    with (
        pytest.raises(DatabaseUnsuitable, match="ATOMIC_REQUESTS"),
        transaction.atomic("ledger"),
        coordinator.transaction() as tx,
    ):
        transfer(tx)
    for _ in range(2):
        with coordinator.transaction(key="once") as tx:
            transfer(tx)
    assert seen == [(1, 1)]
    with after("_decide", lambda: cut(accounts)), coordinator.transaction() as tx:
        transfer(tx)
    settle(accounts.coordinator())
    with coordinator.transaction() as tx:
        transfer(tx)
    assert accounts.moved() == (3, 3)


def test_a_write_to_a_django_alias_that_is_not_enlisted_is_rejected(
    accounts: Accounts, aliases: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Used like `atomic`, the block would let the write commit at once, whatever its outcome."""
    from django.db import transaction

    for alias in "orders", "ledger":
        monkeypatch.setitem(aliases.settings, alias, aliases[alias].settings_dict)

    def deposit() -> None:
        aliases["ledger"].cursor().execute(DEPOSIT.format(0))

    with Coordinator(accounts.client, {"orders": "orders", "ledger": "ledger"}) as coordinator:
        coordinator.install()
        with (
            pytest.raises(DatabaseUnsuitable, match=r"enlist\('ledger'\)"),
            coordinator.transaction() as tx,
        ):
            aliases[tx.enlist("orders")].cursor().execute(WITHDRAW.format(0))
            deposit()
        assert accounts.moved() == (0, 0)

        # A read needs no enlisting, and a hook runs after the transaction.
        with coordinator.transaction() as tx:
            aliases["ledger"].cursor().execute("SELECT 1")
            aliases[tx.enlist("orders")].cursor().execute(WITHDRAW.format(0))
            transaction.on_commit(deposit, "orders")
        # The outer transaction accepts what an inner one has enlisted.
        with coordinator.transaction() as outer, coordinator.transaction() as inner:
            aliases[outer.enlist("orders")].cursor().execute(WITHDRAW.format(0))
            inner.enlist("ledger")
            deposit()
    assert accounts.moved() == (2, 2)
