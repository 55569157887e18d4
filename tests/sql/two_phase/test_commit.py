"""The commit on connections of psycopg and PyMySQL, and what the caller is told about it."""

import contextlib
import os
import threading
import traceback
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any
from unittest import mock

import psycopg
import pymysql
import pytest

import quorate
import quorate.sql
from quorate import PermissionDenied, Unavailable
from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, HeuristicMixed, InDoubt, Outcome
from quorate.sql.mysql_version import MySqlVersion
from quorate.sql.two_phase import branch as branch_module
from quorate.sql.two_phase import commit as commit_module
from quorate.sql.two_phase.branch import Branch, KeyLocked, State
from quorate.sql.two_phase.commit import Commit, Repeated, Services
from quorate.sql.two_phase.databases import Databases
from quorate.sql.two_phase.decision_log import (
    CounterRecord,
    Decision,
    DecisionCounter,
    DecisionLog,
    log_prefix,
)
from quorate.sql.two_phase.dialects import PostgreSql
from support.servers.ports import HOST
from support.servers.wire import Wire
from support.sql.two_phase.accounts import DEPOSIT, WITHDRAW, Accounts, after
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
    [counter] = accounts.client.range(prefix=log_prefix())
    assert counter.version == 1 + 8
    cursor = other.cursor()
    timeouts = (
        f"SELECT @@innodb_lock_wait_timeout, @@{MySqlVersion(other.server_version).idle_timeout}"
    )
    cursor.execute(timeouts)
    assert [cursor.fetchone()] == accounts.mariadb.sql(timeouts)
    assert not one.autocommit


@pytest.mark.parametrize(("key", "expected"), [(None, (5, 4, 9)), ("order 7", (5, 4, 11))])
def test_the_number_of_round_trips(
    accounts: Accounts,
    coordinator: Coordinator,
    monkeypatch: pytest.MonkeyPatch,
    key: str | None,
    expected: tuple[int, int, int],
) -> None:
    """The numbers are for PostgreSQL, MariaDB and MySQL.

    A branch begins, runs the application's UPDATE, prepares and commits. PostgreSQL is also asked
    whether the branch has written. The key is sent with the first request, except to MySQL, which
    takes one statement at a time.
    """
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


@pytest.mark.external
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
    assert not accounts.client.range(prefix=log_prefix())
    assert coordinator.outcome(single.id) is Outcome.UNKNOWN


def test_a_lost_response_in_one_phase_is_in_doubt_unless_there_is_a_key(
    accounts: Accounts, coordinator: Coordinator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.sql.two_phase.commit.MARKER_WAIT_S", 60)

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
    assert not accounts.client.range(prefix=log_prefix())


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
    assert len(accounts.client.range(prefix=log_prefix())) == 2


# Whatever step of a commit fails, the caller is told the truth and no branch contradicts it. The
# databases and the store are mocks here, so that each combination of failures is cheap to set up.


LOST = ConnectionResetError()


@pytest.fixture
def _mock_dialects() -> Iterator[None]:
    with (
        mock.patch.object(branch_module, "dialect_of", lambda link: link.dialect),
        mock.patch.object(branch_module, "is_closed", return_value=False),
        mock.patch.object(commit_module, "RETRY_S", 0),
    ):
        yield


class Transaction:
    """A commit in which each step succeeds, until the test changes a mock.

    Attributes:
        database: Any database, as seen through the coordinator's own connection.
        links: The connections of the branches.
    """

    def __init__(self, *writes: bool, key: str | None = None, committed_before: int = 0) -> None:
        self.counter = DecisionCounter(1, "a", record=CounterRecord(committed_before))
        self.decisions = mock.Mock(take=lambda: self.counter)
        self.decisions.decide.side_effect = self._decide
        self.recovery = mock.Mock(delay_s=0)
        self.database = mock.Mock()
        self.databases = mock.Mock(known=self._known)
        services = Services(self.decisions, self.databases, self.recovery, 3600)
        self.commit = Commit(services, mock.Mock(), key, lambda call, *args: call(*args))
        self.links: list[Any] = [mock.Mock() for _ in writes]
        for index, (link, has_written) in enumerate(zip(self.links, writes, strict=True)):
            link.dialect.examine.return_value = f"db{index}", has_written
            link.dialect.database_id.return_value = f"db{index}"
            link.dialect.has_rolled_back.return_value = False
        self.branches: list[Branch] = [self.commit.add(link) for link in self.links]

    def _known(self, id: str) -> Any:
        database = mock.Mock(wraps=self.database, id=id)
        database.name = id
        return database

    def _decide(self, *_: object) -> bool:
        self.counter.record = CounterRecord(self.counter.record.count + 1)
        return True

    def run(self) -> None:
        try:
            for branch in self.branches:
                self.commit.begin(branch)
            self.commit.run()
        finally:
            self.commit.release_counter()

    def fails_with(self, kind: type[Exception]) -> None:
        with pytest.raises(kind) as caught:
            self.run()
        assert type(caught.value) is kind

    @property
    def ends(self) -> list[list[bool]]:
        """What the connection of each branch was told: True for a commit, False for a rollback."""
        return [
            [options["commit"] for name, _, options in link.dialect.method_calls if "end_" in name]
            for link in self.links
        ]


@pytest.mark.usefixtures("_mock_dialects")
@pytest.mark.parametrize("committed_before", [0, 1])
def test_a_commit_ends_each_branch_once_and_frees_its_counter(committed_before: int) -> None:
    tx = Transaction(True, True, False, committed_before=committed_before)
    id = str(tx.counter.next_id)
    tx.run()
    assert (tx.commit.outcome, tx.commit.id, tx.commit.pending) == (Outcome.COMMITTED, id, [])
    assert tx.ends == [[True]] * 3
    assert [link.dialect.prepare.call_count for link in tx.links] == [1, 1, 0]
    assert tx.decisions.create.call_count == (committed_before == 0)
    tx.decisions.release.assert_called_once()
    tx.database.prepared.assert_not_called()


@pytest.mark.usefixtures("_mock_dialects")
def test_a_no_vote_rolls_back_and_retires_the_counter() -> None:
    tx = Transaction(True, True)
    tx.links[1].dialect.prepare.side_effect = LOST
    tx.links[1].dialect.has_rolled_back.return_value = True
    tx.fails_with(Aborted)
    assert isinstance(tx.commit.error, Aborted)
    assert tx.ends == [[False]] * 2
    tx.decisions.decide.assert_not_called()
    tx.decisions.release.assert_not_called()


@pytest.mark.usefixtures("_mock_dialects")
def test_a_vote_that_is_lost_prevents_the_decision() -> None:
    tx = Transaction(True, True)
    tx.links[0].dialect.wait_for_response.side_effect = LOST
    tx.fails_with(Aborted)
    assert (tx.ends, tx.branches[0].state) == ([[], [False]], State.ABANDONED)
    tx.decisions.decide.assert_not_called()


@pytest.mark.usefixtures("_mock_dialects")
def test_branches_prepare_and_commit_at_the_same_time() -> None:
    tx = Transaction(True, True)
    tx.links[0].dialect.overlaps = False
    calls = mock.Mock()
    for name, link in zip(("blocking", "overlapping"), tx.links, strict=True):
        for step in "prepare", "end_prepared", "wait_for_response":
            setattr(link.dialect, step, getattr(calls, f"{name} {step}"))
    tx.run()
    assert [name for name, _, _ in calls.mock_calls] == [
        f"{name} {step}"
        for step in ("prepare", "wait_for_response", "end_prepared", "wait_for_response")
        for name in ("overlapping", "blocking")
    ]


@pytest.mark.usefixtures("_mock_dialects")
def test_a_commit_whose_response_is_lost_is_not_taken_for_confirmed() -> None:
    tx = Transaction(True, True)
    tx.links[0].dialect.wait_for_response.side_effect = [None, LOST]
    tx.database.prepared.side_effect = LOST
    tx.run()
    assert tx.commit.pending == ["db0"]
    tx.decisions.release.assert_not_called()


@pytest.mark.usefixtures("_mock_dialects")
def test_an_interrupt_between_two_commits_still_commits_both() -> None:
    tx = Transaction(True, True, True)
    tx.links[1].dialect.end_prepared.side_effect = KeyboardInterrupt
    with pytest.raises(KeyboardInterrupt):
        tx.run()
    assert (tx.ends, tx.commit.pending) == ([[True]] * 3, ["db1"])


@pytest.mark.usefixtures("_mock_dialects")
def test_a_connection_that_broke_before_a_one_phase_commit_is_no_doubt() -> None:
    tx = Transaction(True)
    tx.links[0].dialect.verify.side_effect = LOST
    tx.fails_with(Aborted)


@pytest.mark.usefixtures("_mock_dialects")
@pytest.mark.parametrize(
    ("response", "read_back", "error", "ends"),
    [
        (False, None, Aborted, [False]),
        (Unavailable("not sent"), None, Aborted, [False]),
        (PermissionDenied("revoked"), None, DatabaseUnsuitable, [False]),
        (LOST, Outcome.ABORTED, Aborted, [False]),
        (LOST, Outcome.UNKNOWN, InDoubt, []),
        (LOST, LOST, InDoubt, []),
    ],
)
def test_only_a_certain_abort_rolls_prepared_branches_back(
    response: object, read_back: object, error: type[Exception], ends: list[bool]
) -> None:
    tx = Transaction(True, True, False)
    tx.decisions.decide.side_effect = [response]
    tx.recovery.outcome.side_effect = [read_back]
    tx.fails_with(error)
    assert type(tx.commit.error) is error
    assert tx.ends == [ends, ends, [False]]
    assert tx.branches[0].state is (State.ENDED if ends else State.ABANDONED)
    tx.decisions.release.assert_not_called()


@pytest.mark.usefixtures("_mock_dialects")
def test_an_interrupt_during_the_decision_leaves_the_branches_to_recovery() -> None:
    tx = Transaction(True, True)
    tx.decisions.decide.side_effect = KeyboardInterrupt
    with pytest.raises(KeyboardInterrupt):
        tx.run()
    assert (tx.commit.outcome, tx.ends) == (Outcome.UNKNOWN, [[], []])


@pytest.mark.usefixtures("_mock_dialects")
def test_an_error_after_the_decision_is_not_reported_as_an_abort() -> None:
    tx = Transaction(True, True)
    tx.links[0].dialect.end_prepared.side_effect = LOST
    with mock.patch.object(commit_module, "in_background", side_effect=RuntimeError):
        tx.fails_with(RuntimeError)
    assert tx.commit.pending == ["db0"]


def after_a_failed_commit_of_one_branch(*, is_listed: bool) -> Transaction:
    tx = Transaction(True, True)
    tx.links[0].dialect.end_prepared.side_effect = LOST
    tx.database.prepared.return_value = {tx.branches[0].name: None} if is_listed else {}
    tx.database.has_commit_marker.return_value = False
    return tx


@pytest.mark.usefixtures("_mock_dialects")
def test_a_branch_whose_connection_fails_is_committed_on_another() -> None:
    tx = after_a_failed_commit_of_one_branch(is_listed=True)
    tx.recovery.delay_s = 60
    tx.database.has_commit_marker.side_effect = [False, True]
    tx.run()
    tx.database.take_over.assert_called_once_with({tx.branches[0].name: True})
    assert (tx.commit.pending, tx.ends) == ([], [[True], [True]])
    tx.decisions.release.assert_not_called()


@pytest.mark.usefixtures("_mock_dialects")
@pytest.mark.parametrize("is_reachable", [True, False])
def test_a_branch_that_stays_prepared_is_reported_as_pending(is_reachable: bool) -> None:
    tx = after_a_failed_commit_of_one_branch(is_listed=True)
    tx.database.prepared.side_effect = None if is_reachable else LOST
    tx.run()
    assert tx.commit.pending == ["db0"]


@pytest.mark.usefixtures("_mock_dialects")
def test_a_branch_that_has_vanished_is_an_alarm_unless_the_commit_was_forgotten() -> None:
    tx = after_a_failed_commit_of_one_branch(is_listed=False)
    tx.decisions.read.return_value = Decision.COMMITTED
    tx.fails_with(HeuristicMixed)
    assert tx.commit.pending == []
    tx = after_a_failed_commit_of_one_branch(is_listed=False)
    tx.decisions.read.return_value = Decision.FORGOTTEN
    tx.run()
    assert tx.commit.pending == []


@pytest.mark.usefixtures("_mock_dialects")
def test_one_writer_commits_without_the_store() -> None:
    tx = Transaction(True, False)
    tx.run()
    assert (tx.commit.outcome, tx.ends) == (Outcome.COMMITTED, [[True], [True]])
    tx.decisions.decide.assert_not_called()
    tx.decisions.release.assert_called_once()


@pytest.mark.usefixtures("_mock_dialects")
def test_a_rejected_one_phase_commit_is_aborted_and_has_no_id() -> None:
    tx = Transaction(True, key="k1")
    tx.links[0].dialect.end_unprepared.side_effect = [LOST, None]
    tx.links[0].dialect.has_rolled_back.return_value = True
    tx.fails_with(Aborted)
    assert (tx.commit.outcome, tx.commit.id) == (Outcome.ABORTED, None)


@pytest.mark.usefixtures("_mock_dialects")
@pytest.mark.parametrize(("key", "lookup"), [(None, True), ("k1", False), ("k1", LOST)])
def test_a_lost_one_phase_commit_is_in_doubt_unless_its_key_is_found(
    key: str | None, lookup: object
) -> None:
    tx = Transaction(True, key=key)
    tx.links[0].dialect.end_unprepared.side_effect = LOST
    tx.databases.any_confirms.side_effect = [lookup, lookup]
    tx.fails_with(InDoubt)
    assert tx.commit.outcome is Outcome.UNKNOWN


@pytest.mark.usefixtures("_mock_dialects")
@pytest.mark.parametrize(
    ("insert_key", "error"),
    [
        (False, Repeated),
        (KeyLocked(), InDoubt),
        (LOST, Aborted),
        (DatabaseUnsuitable("no"), DatabaseUnsuitable),
    ],
)
def test_a_block_that_swallows_the_failure_to_insert_its_key_commits_nothing(
    insert_key: object, error: type[Exception]
) -> None:
    tx = Transaction(True, key="k1")
    with mock.patch.object(Branch, "insert_key", side_effect=[insert_key]), pytest.raises(error):
        tx.commit.begin(tx.branches[0])
    with pytest.raises(error):
        tx.commit.run()
    assert (tx.ends, tx.commit.key_inserted_at) == ([[False]], set())


@pytest.mark.usefixtures("_mock_dialects")
def test_a_call_owns_its_key_once_it_has_inserted_it() -> None:
    tx = Transaction(True, key="k1")
    tx.run()
    assert tx.commit.key_inserted_at == {"db0"}


@pytest.mark.usefixtures("_mock_dialects")
def test_a_failure_to_begin_is_raised() -> None:
    for failure, error in (LOST, Aborted), (DatabaseUnsuitable("no"), DatabaseUnsuitable):
        tx = Transaction(True)
        tx.links[0].dialect.begin.side_effect = failure
        with pytest.raises(error):
            tx.commit.begin(tx.branches[0])
    tx = Transaction(True, key="k1")
    unsuitable = mock.patch.object(Branch, "insert_key", side_effect=DatabaseUnsuitable("no table"))
    with unsuitable, pytest.raises(DatabaseUnsuitable):
        tx.commit.begin(tx.branches[0])


@pytest.mark.usefixtures("_mock_dialects")
def test_two_writers_in_one_database_are_rejected() -> None:
    tx = Transaction(True, True)
    tx.databases.known = lambda _: tx.database
    tx.fails_with(DatabaseUnsuitable)


@pytest.mark.usefixtures("_mock_dialects")
def test_a_lost_one_phase_commit_whose_key_is_found_has_committed() -> None:
    tx = Transaction(True, key="k1")
    tx.links[0].dialect.end_unprepared.side_effect = LOST
    tx.databases.any_confirms.return_value = True
    tx.run()
    assert (tx.commit.outcome, tx.commit.id) == (Outcome.COMMITTED, "k1")


@pytest.mark.usefixtures("_mock_dialects")
def test_a_lost_one_phase_commit_is_repeated_if_only_the_shared_key_is_found() -> None:
    tx = Transaction(True, key="k1")
    tx.links[0].dialect.end_unprepared.side_effect = LOST
    tx.databases.known = lambda _: tx.database
    tx.databases.any_confirms = lambda query, _: query(tx.database)
    tx.database.has_key = lambda id: id == "k1"
    tx.fails_with(Repeated)
    assert (tx.commit.outcome, tx.commit.repeated) == (Outcome.ABORTED, True)


@pytest.mark.usefixtures("_mock_dialects")
def test_a_one_phase_commit_that_arrives_between_two_lookups_is_not_taken_for_another() -> None:
    for lookups_before in 1, 2:
        tx = Transaction(True, key="k1")
        tx.links[0].dialect.end_unprepared.side_effect = LOST
        tx.databases.known = lambda _, tx=tx: tx.database
        tx.databases.any_confirms = lambda query, _, tx=tx: query(tx.database)
        tx.database.has_key.side_effect = [False] * lookups_before + [True] * 2
        tx.fails_with(InDoubt)


@pytest.mark.usefixtures("_mock_dialects")
def test_a_transaction_without_a_key_owns_none() -> None:
    tx = Transaction(True)
    tx.run()
    assert not tx.commit.key_inserted_at


@pytest.mark.usefixtures("_mock_dialects")
def test_a_branch_that_is_not_listed_is_waited_for_but_not_taken_over() -> None:
    """Its own connection may still be committing it."""
    tx = after_a_failed_commit_of_one_branch(is_listed=False)
    tx.recovery.delay_s = 60
    tx.database.has_commit_marker.side_effect = [False, True]
    tx.run()
    assert (tx.commit.pending, tx.database.take_over.called) == ([], False)


@pytest.mark.usefixtures("_mock_dialects")
def test_a_locked_key_is_in_doubt_in_the_database_that_holds_it() -> None:
    tx = Transaction(True, True, key="k1")
    with mock.patch.object(Branch, "insert_key", side_effect=[True, KeyLocked()]):
        tx.fails_with(InDoubt)
    assert (tx.commit.key_inserted_at, tx.commit.in_doubt_at) == ({"db0"}, {"db1"})


@pytest.mark.usefixtures("_mock_dialects")
@pytest.mark.parametrize(("key", "count"), [(None, 0), ("k1", 2)])
def test_a_one_phase_commit_with_a_key_also_inserts_a_unique_one(
    key: str | None, count: int
) -> None:
    with mock.patch.object(Branch, "insert_key") as insert_key:
        Transaction(True, key=key).run()
    assert len({call.args for call in insert_key.call_args_list}) == count
