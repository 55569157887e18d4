"""Atomic commit, with its decisions in a store in one of the databases that take part."""

import contextlib
from collections.abc import Iterator
from pathlib import Path
from unittest import mock

import psycopg
import pytest

from quorate import Client, WritesLost
from quorate.cli import run
from quorate.sql import Coordinator, FileDirectory, InDoubt, Outcome
from quorate.sql.two_phase.decision_log import DecisionLog
from support.servers.postgres import Postgres, Standby, dump, restore, role_url
from support.servers.server import Database
from support.sql.two_phase.accounts import Accounts
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external


@pytest.fixture
def stack() -> Iterator[contextlib.ExitStack]:
    with contextlib.ExitStack() as stack:
        yield stack


def accounts_with(
    store: Database, orders: Database, ledger: Database, stack: contextlib.ExitStack
) -> Accounts:
    client = stack.enter_context(Client(role_url(store), timeout=HANG_S))
    return Accounts(orders, ledger, client, stack)


def test_transactions_commit_and_a_survivor_finishes_those_of_dead_processes(
    postgres_server: Postgres, mariadb: Database, stack: contextlib.ExitStack
) -> None:
    database = postgres_server.create_role_database()
    accounts = accounts_with(database, database, mariadb, stack)
    with accounts.coordinator().transaction() as tx:
        accounts.move(tx)
    assert (tx.outcome, accounts.moved()) == (Outcome.COMMITTED, (1, 1))

    for step, outcome in ("_prepare", Outcome.ABORTED), ("_decide", Outcome.COMMITTED):
        id = accounts.leave_behind(step)
        assert accounts.prepared()
        with accounts.coordinator(recover=True, recovery_delay=0.1) as survivor:
            wait_until(lambda: not accounts.prepared())
            assert survivor.outcome(id) is outcome
    assert accounts.moved() == (2, 2)


def test_a_transaction_whose_decision_was_lost_is_not_aborted(
    postgres_server: Postgres, postgres: Database, mariadb: Database, stack: contextlib.ExitStack
) -> None:
    store = postgres_server.create_role_database()
    accounts = accounts_with(store, postgres, mariadb, stack)
    accounts.client.put("created", "")
    file = dump(store)
    id = accounts.leave_behind("_commit_branch")
    [name] = accounts.prepared()
    stack.callback(mariadb.sql, f"XA COMMIT '{name}'")  # other tests share the server
    restore(file, store)
    with contextlib.suppress(WritesLost):
        accounts.client.put("noticed", "")

    listed = [(it.id, it.outcome, it.foreign) for it in accounts.coordinator().in_doubt()]
    assert listed == [(id, Outcome.UNKNOWN, True)]


def write_row_and_file(coordinator: Coordinator, url: str, files: FileDirectory, name: str) -> None:
    with contextlib.closing(psycopg.connect(url)) as connection, coordinator.transaction() as tx:
        tx.enlist(connection).execute("INSERT INTO choices VALUES (%s)", [name])
        tx.enlist(files).write(name, b"")


def test_after_a_promotion_an_operator_decides_transactions_with_a_participant(
    stack: contextlib.ExitStack, tmp_path: Path
) -> None:
    primary = stack.enter_context(Postgres())
    database = primary.create_role_database()
    standby = stack.enter_context(Standby(primary))
    url, files, ids = role_url(database), FileDirectory(tmp_path), {}
    with (
        Client(url, timeout=HANG_S) as client,
        Coordinator(
            client, {"shop": url}, participants={"files": files}, idle_timeout=HANG_S, recover=False
        ) as coordinator,
        mock.patch.object(DecisionLog, "decide", side_effect=TimeoutError),
        mock.patch.object(DecisionLog, "settle", side_effect=TimeoutError),
    ):
        coordinator.install()
        with psycopg.connect(url) as connection:
            connection.execute("CREATE TABLE choices (name TEXT)")
        for choice in "commit", "rollback":
            with pytest.raises(InDoubt) as doubt:
                write_row_and_file(coordinator, url, files, choice)
            ids[choice] = doubt.value.id
    standby.catch_up()
    primary.kill()
    standby.promote()

    url = role_url(database, standby.port)
    options = [f"--endpoints={url}", f"--database=shop={url}", f"--directory=files={tmp_path}"]
    with Client(url, timeout=HANG_S) as client:
        client.put("written", "after the promotion")
    for choice, opposite in ("commit", "rollback"), ("rollback", "commit"):
        resolve = ["tx", "resolve", ids[choice], f"--timeout={HANG_S}", *options]
        flags = "--adopt", f"--{choice}", f"--{opposite}"
        assert [run([*resolve, flag]) for flag in flags] == [1, 0, 1]
    with psycopg.connect(url) as connection:
        assert connection.execute("SELECT * FROM choices").fetchall() == [("commit",)]
        assert connection.execute("SELECT * FROM pg_prepared_xacts").fetchall() == []
    assert [choice for choice in ids if (tmp_path / choice).exists()] == ["commit"]
