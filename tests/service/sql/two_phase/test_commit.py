"""The commit on connections of psycopg and PyMySQL, and what the caller is told about it."""

from __future__ import annotations

import contextlib
import os
import threading
import traceback
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

import psycopg
import pymysql
import pytest

import quorate
import quorate.sql
from quorate.service.sql.mysql_version import MySqlVersion
from quorate.service.sql.two_phase.databases import Databases
from quorate.service.sql.two_phase.decision_log import PREFIX, DecisionLog
from quorate.service.sql.two_phase.dialects import PostgreSql
from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, HeuristicMixed, InDoubt, Outcome
from support.servers.ports import HOST
from support.servers.wire import Wire
from support.service.sql.two_phase.accounts import DEPOSIT, WITHDRAW, Accounts, after
from support.waiting import HANG_S, wait_until


def fail(error: BaseException) -> Any:
    def raise_it(*_: object) -> None:
        raise error

    return raise_it


def test_each_commit_is_one_write_and_leaves_the_connections_as_they_were(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    one, other = accounts.connect(accounts.postgres), accounts.connect(accounts.mariadb)
    for _ in range(8):  # psycopg begins to prepare statements after five
        with coordinator.transaction() as tx:
            accounts.move(tx, one, other)
    assert accounts.moved() == (8, 8)
    assert tx.outcome is coordinator.outcome(tx.id) is Outcome.COMMITTED
    [counter] = accounts.client.range(prefix=PREFIX)
    assert counter.version == 1 + 8
    cursor = other.cursor()
    timeouts = (
        f"SELECT @@innodb_lock_wait_timeout, @@{MySqlVersion(other.server_version).idle_timeout}"
    )
    cursor.execute(timeouts)
    assert [cursor.fetchone()] == accounts.mariadb.sql(timeouts)
    assert not one.autocommit


@pytest.mark.parametrize(("key", "expected"), [(None, (5, 4, 9)), ("order 7", (7, 5, 11))])
def test_the_number_of_round_trips(
    accounts: Accounts,
    coordinator: Coordinator,
    monkeypatch: pytest.MonkeyPatch,
    key: str | None,
    expected: tuple[int, int, int],
) -> None:
    """In PostgreSQL, MariaDB and MySQL. One of them in each is the application's UPDATE."""
    requests: Counter[int] = Counter()
    take_cut = Wire._take_cut

    def count(wire: Wire, data: bytes) -> Any:
        requests[wire.port] += 1
        return take_cut(wire, data)

    monkeypatch.setattr(Wire, "_take_cut", count)
    postgres, mariadb = accounts.postgres, accounts.mariadb
    with (
        Wire(postgres.server.port) as first,
        Wire(mariadb.server.port) as second,
        psycopg.connect(postgres.url(), port=first.port) as one,
        pymysql.connect(
            host=HOST,
            port=second.port,
            user=mariadb.server.user,
            database=mariadb.name,
            ssl_disabled=True,
        ) as other,
    ):
        requests.clear()
        with coordinator.transaction(key=key) as tx:
            accounts.move(tx, one, other)
        assert requests[first.port] == expected[0]
        assert requests[second.port] == expected[2 if mariadb.server.scheme == "mysql" else 1]


def test_a_branch_has_the_transaction_settings_of_its_connection(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    connection = accounts.connect(accounts.postgres)
    for level, is_on in ("serializable", True), ("repeatable read", False):
        connection.isolation_level = psycopg.IsolationLevel[level.upper().replace(" ", "_")]
        connection.read_only = connection.deferrable = is_on
        with coordinator.transaction() as tx:
            tx.enlist(connection)
            settings = [
                connection.execute(f"SHOW transaction_{name}").fetchone()[0]
                for name in ("isolation", "read_only", "deferrable")
            ]
        assert settings == [level, *["on" if is_on else "off"] * 2]


@pytest.mark.parametrize("databases", ["mariadb"], indirect=True)
@pytest.mark.parametrize("statement", ["USE {}", "DO RELEASE_ALL_LOCKS()"])
def test_a_session_of_mariadb_that_has_changed_votes_no(
    accounts: Accounts, coordinator: Coordinator, statement: str
) -> None:
    other = accounts.mariadb.server.create_database()
    with pytest.raises(DatabaseUnsuitable, match="GET_LOCK"), coordinator.transaction() as tx:
        accounts.move(tx)[1].cursor().execute(statement.format(other.name))
    assert (accounts.moved(), accounts.prepared()) == ((0, 0), [])


def test_a_swallowed_deadlock_in_innodb_commits_nothing(accounts: Accounts) -> None:
    """InnoDB has rolled back the deposit, so the branch must not vote yes for what follows."""
    coordinator = accounts.coordinator(lock_timeout=HANG_S)
    rival = accounts.connect(accounts.mariadb).cursor()
    rival.execute("UPDATE there SET balance = 7 WHERE id > 1")  # the smaller transaction loses
    with ThreadPoolExecutor() as pool, pytest.raises(Aborted), coordinator.transaction() as tx:
        cursor = accounts.move(tx)[1].cursor()
        pool.submit(rival.execute, DEPOSIT.format(0))
        for account in 2, 1:
            with contextlib.suppress(pymysql.Error):
                cursor.execute(DEPOSIT.format(account))
    rival.connection.rollback()
    assert accounts.moved() == (0, 0)


def test_an_error_of_the_block_is_raised_and_commits_nothing(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    with pytest.raises(KeyError), coordinator.transaction() as tx:
        fail(KeyError())(accounts.move(tx))
    assert (tx.outcome, tx.id, accounts.moved()) == (Outcome.ABORTED, None, (0, 0))


def test_a_stray_commit_or_rollback_commits_nothing(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    for which in 0, 1:
        with pytest.raises((psycopg.Error, pymysql.Error)), coordinator.transaction() as tx:
            accounts.move(tx)[which].commit()
    with pytest.raises(Aborted) as raised, coordinator.transaction() as tx:
        accounts.move(tx)[0].rollback()
    assert raised.value.__cause__ is None  # detected by us, and not by a failing statement
    assert accounts.moved() == (0, 0)


def test_a_swallowed_error_votes_no(accounts: Accounts, coordinator: Coordinator) -> None:
    with (
        pytest.raises(Aborted),
        coordinator.transaction() as tx,
        contextlib.suppress(psycopg.Error),
    ):
        accounts.move(tx)[0].execute("SELECT 1 / 0")
    assert accounts.moved() == (0, 0)


def test_a_no_vote_keeps_its_reason_and_connection_and_retires_the_counter(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    accounts.postgres.sql("CREATE TABLE late (x INT UNIQUE DEFERRABLE INITIALLY DEFERRED)")
    one, other = accounts.connect(accounts.postgres), accounts.connect(accounts.mariadb)
    with pytest.raises(Aborted, match="late_x_key"), coordinator.transaction() as aborted:
        aborted.enlist(other).cursor().execute(DEPOSIT.format(0))
        aborted.enlist(one).execute("INSERT INTO late VALUES (1), (1)")
    with pytest.raises(Aborted, match="late_x_key"), coordinator.transaction() as tx:
        tx.enlist(one).execute("INSERT INTO late VALUES (1), (1)")  # in one phase
    with coordinator.transaction() as tx:
        accounts.move(tx, one, other)
    assert accounts.moved() == (1, 1)
    assert coordinator.outcome(aborted.id) is Outcome.ABORTED


def test_a_single_writer_leaves_the_store_alone(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    with coordinator.transaction() as single:
        single.enlist(accounts.connect(accounts.postgres)).execute("SELECT * FROM here")
        single.enlist(accounts.connect(accounts.mariadb)).cursor().execute(DEPOSIT.format(0))
    assert accounts.moved() == (0, 1)
    assert not accounts.client.range(prefix=PREFIX)
    assert coordinator.outcome(single.id) is Outcome.UNKNOWN


def test_a_lost_response_in_one_phase_is_in_doubt_unless_there_is_a_key(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.service.sql.two_phase.commit.MARKER_WAIT_S", 60)

    def withdraw(key: str | None) -> quorate.sql.GlobalTransaction:
        lose_answer = after("end_unprepared", fail(psycopg.OperationalError()), PostgreSql)
        with lose_answer, coordinator.transaction(key=key) as tx:
            tx.enlist(accounts.connect(accounts.postgres)).execute(WITHDRAW.format(0))
        return tx

    with pytest.raises(InDoubt) as doubt:
        withdraw(None)
    assert coordinator.outcome(doubt.value.id) is Outcome.UNKNOWN
    assert coordinator.outcome(withdraw("order 7").id) is Outcome.COMMITTED
    assert accounts.moved() == (2, 0)
    assert not accounts.client.range(prefix=PREFIX)


def test_a_lost_response_is_in_doubt_if_the_key_cannot_be_looked_up(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Databases, "any_confirms", fail(RuntimeError("can't start new thread")))
    with (
        after("end_unprepared", fail(psycopg.OperationalError()), PostgreSql),
        pytest.raises(InDoubt) as doubt,
        coordinator.transaction(key="order 7") as tx,
    ):
        tx.enlist(accounts.connect(accounts.postgres)).execute(WITHDRAW.format(0))
    assert (doubt.value.id, accounts.moved()) == (tx.id, (1, 0))


def test_an_unacknowledged_decision_is_read_back(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch
) -> None:
    lost = fail(quorate.OutcomeUnknown("lost"))
    with after("decide", lost, DecisionLog), coordinator.transaction() as tx:
        accounts.move(tx)
    monkeypatch.setattr(DecisionLog, "decide", lost)
    with pytest.raises(Aborted), coordinator.transaction() as tx:
        accounts.move(tx)
    assert accounts.moved() == (1, 1)


@pytest.mark.slow
def test_a_store_that_is_silent_at_the_decision_leaves_it_in_doubt(
    accounts: Accounts, store: quorate.LocalCluster
) -> None:
    client = accounts.stack.enter_context(quorate.Client(store.endpoints, timeout=1))
    with_short_lock_timeout = accounts.coordinator(client)
    with (
        contextlib.ExitStack() as paused,
        after("_prepare", lambda: paused.enter_context(store.pause("n1"))),
        pytest.raises(InDoubt) as doubt,
        with_short_lock_timeout.transaction() as tx,
    ):
        accounts.move(tx)
    assert (tx.outcome, len(accounts.prepared())) == (Outcome.UNKNOWN, 2)
    survivor = accounts.coordinator(recover=True, recovery_delay=0.1)
    wait_until(lambda: not accounts.prepared())
    expected = {Outcome.COMMITTED: (1, 1), Outcome.ABORTED: (0, 0)}
    assert accounts.moved() == expected[survivor.outcome(doubt.value.id)]


@pytest.mark.slow
def test_a_branch_that_was_rolled_back_by_hand_is_reported(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    def meddle() -> None:
        accounts.postgres.sql(f"ROLLBACK PREPARED '{accounts.prepared()[0]}'")

    with (
        after("_decide", meddle),
        pytest.raises(HeuristicMixed) as damage,
        coordinator.transaction() as tx,
    ):
        accounts.move(tx)
    assert (damage.value.database, damage.value.id) == ("orders", tx.id)
    assert accounts.moved() == (0, 1)


def test_serializable_transactions_do_not_collide_on_commit_markers(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    def transfer(account: int) -> None:
        connection = accounts.connect(accounts.postgres)
        connection.isolation_level = psycopg.IsolationLevel.SERIALIZABLE
        with coordinator.transaction() as tx:
            # An UPDATE would read the table, and could collide for that reason.
            tx.enlist(connection).execute(f"INSERT INTO here VALUES ({account}, -1)")
            ledger = tx.enlist(accounts.connect(accounts.mariadb))
            ledger.cursor().execute(DEPOSIT.format(account % 100))

    for account in range(100, 106, 2):
        with after("_prepare", partial(transfer, account + 1)):
            transfer(account)
    assert accounts.moved() == (6, 6)


@pytest.mark.slow
def test_a_deadlock_across_databases_ends_by_a_timeout_and_is_retried(accounts: Accounts) -> None:
    coordinator = accounts.coordinator(lock_timeout=0.5)
    calls = []

    @coordinator.retrying(attempts=50)
    def transfer(tx: Any, steps: list[Any], first: threading.Barrier) -> None:
        calls.append(tx)
        for database, statement in steps:
            tx.enlist(accounts.connect(database)).cursor().execute(statement.format(0))
            with contextlib.suppress(threading.BrokenBarrierError):
                first.wait()

    steps = [(accounts.postgres, WITHDRAW), (accounts.mariadb, DEPOSIT)]
    barrier: threading.Barrier = threading.Barrier(2, action=fail(threading.BrokenBarrierError()))
    with ThreadPoolExecutor() as pool:
        list(pool.map(transfer, [steps, steps[::-1]], [barrier, barrier]))
    assert len(calls) > 2
    assert accounts.moved() == (2, 2)


def test_a_swallowed_deadlock_in_mariadb_votes_no(accounts: Accounts) -> None:
    rival = accounts.connect(accounts.mariadb).cursor()
    rival.execute("UPDATE there SET balance = 9 WHERE id BETWEEN 20 AND 80")  # the heavier survives
    coordinator = accounts.coordinator(lock_timeout=60)
    with ThreadPoolExecutor() as pool, pytest.raises(Aborted), coordinator.transaction() as tx:
        cursor = accounts.move(tx)[1].cursor()
        pool.submit(rival.execute, DEPOSIT.format(0))
        with pytest.raises(pymysql.Error, match="1213"):
            cursor.execute(DEPOSIT.format(50))
        with contextlib.suppress(pymysql.Error):
            cursor.execute(DEPOSIT.format(99))
    rival.connection.rollback()
    assert accounts.moved() == (0, 0)


def test_a_block_that_pauses_loses_its_locks(accounts: Accounts) -> None:
    with pytest.raises(Aborted), accounts.coordinator(idle_timeout=1).transaction() as tx:
        accounts.move(tx)
        accounts.postgres.sql(WITHDRAW.format(0))
        accounts.mariadb.sql(DEPOSIT.format(0))
    assert accounts.moved() == (1, 1)


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
def test_a_forked_child_has_its_own_counter(accounts: Accounts, coordinator: Coordinator) -> None:
    def transfer() -> None:
        with coordinator.transaction() as tx:
            accounts.move(tx)

    transfer()
    if not (child := os.fork()):
        try:
            transfer()
            os._exit(0)
        except BaseException:
            traceback.print_exc()
        finally:
            os._exit(1)
    assert os.waitpid(child, 0)[1] == 0
    transfer()
    assert accounts.moved() == (3, 3)
    assert len(accounts.client.range(prefix=PREFIX)) == 2
