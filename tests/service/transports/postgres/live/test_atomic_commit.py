"""Atomic commit, with its decisions in a store in one of the databases that take part."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator

import pytest

from quorate import Client, WritesLost
from quorate.sql import Outcome
from support.servers.postgres import Postgres, dump, restore, role_url
from support.servers.server import Database
from support.service.sql.two_phase.accounts import Accounts
from support.waiting import HANG_S, wait_until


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
