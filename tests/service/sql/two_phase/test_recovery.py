"""Other processes finish what a dead or paused one began, and delete only finished decisions."""

from __future__ import annotations

import contextlib
import shutil
from pathlib import Path

import psycopg
import pytest

import quorate
from quorate.cli import run
from quorate.service.api.messages import STATUS_PREFIX
from quorate.service.sql.status import decode_statuses
from quorate.service.sql.two_phase.decision_log import PREFIX
from quorate.service.sql.two_phase.garbage_collector import GarbageCollector
from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, HeuristicMixed, Outcome
from support.servers.server import Database
from support.service.sql.two_phase.accounts import Accounts, after
from support.waiting import HANG_S, wait_until


@pytest.fixture
def other_store(accounts: Accounts, folder: Path) -> quorate.Client:
    return accounts.stack.enter_context(quorate.Client(folder, timeout=HANG_S))


def collect(coordinator: Coordinator) -> None:
    """Do what the background does in two periods of retention."""
    services = coordinator._services()
    collector = GarbageCollector(services.decisions, services.databases, retention_s=0)
    collector.collect()
    collector.collect()


@pytest.mark.parametrize(
    ("step", "outcome"),
    [
        ("_prepare_branch", Outcome.ABORTED),
        ("_prepare", Outcome.ABORTED),
        ("_decide", Outcome.COMMITTED),
        ("_commit_branch", Outcome.COMMITTED),
    ],
)
def test_a_survivor_finishes_the_transaction(
    accounts: Accounts, step: str, outcome: Outcome
) -> None:
    id = accounts.leave_behind(step)
    assert accounts.prepared()
    survivor = accounts.coordinator(recover=True, recovery_delay=0.1)
    wait_until(lambda: not accounts.prepared())
    assert survivor.outcome(id) is outcome
    assert accounts.moved() == ((1, 1) if outcome is Outcome.COMMITTED else (0, 0))


def test_listing_decides_nothing_and_resolve_does(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    id = accounts.leave_behind("_prepare")
    listed = {(it.database, it.id, it.outcome, it.foreign) for it in coordinator.in_doubt()}
    assert listed == {(name, id, Outcome.UNKNOWN, False) for name in ("orders", "ledger")}
    assert coordinator.resolve(id) is Outcome.ABORTED


def test_a_paused_coordinator_cannot_commit_what_was_aborted_and_forgotten(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    survivor = accounts.coordinator()

    def pause() -> None:
        survivor.resolve(tx.id)
        collect(survivor)
        assert not accounts.client.range(prefix=PREFIX)

    with (
        after("_prepare", pause),
        pytest.raises(Aborted, match="recovery_delay"),
        coordinator.transaction() as tx,
    ):
        accounts.move(tx)
    assert accounts.moved() == (0, 0)


def test_a_paused_coordinator_raises_no_alarm_about_what_was_committed_and_forgotten(
    accounts: Accounts,
) -> None:
    survivor = accounts.coordinator()

    def pause() -> None:
        survivor.resolve(tx.id)
        collect(survivor)

    with after("_decide", pause), accounts.coordinator(recovery_delay=0.1).transaction() as tx:
        accounts.move(tx)
    assert accounts.moved() == (1, 1)
    assert survivor.outcome(tx.id) is Outcome.UNKNOWN
    assert accounts.postgres.sql("SELECT * FROM quorate_markers") == []


def test_a_decision_is_kept_until_all_databases_show_their_commit_markers(
    accounts: Accounts, coordinator: Coordinator, caplog: pytest.LogCaptureFixture
) -> None:
    id = accounts.leave_behind("_commit_branch")
    with Coordinator(
        accounts.client, {"orders": accounts.postgres.url()}, recover=False
    ) as partial:
        partial.install()
        collect(partial)
    collect(coordinator)
    assert coordinator.resolve(id) is Outcome.COMMITTED
    assert not caplog.records

    accounts.mariadb.sql("DELETE FROM quorate_markers")  # as if the branch were hidden
    collect(coordinator)
    reported = [record.args[0] for record in caplog.records if record.levelname == "ERROR"]
    assert {(type(each), each.database) for each in reported} == {(HeuristicMixed, "ledger")}
    assert accounts.client.range(prefix=PREFIX)


def test_the_background_forgets_counters_and_keys(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    for key in "old", "new":
        accounts.postgres.sql("UPDATE quorate_keys SET created = 0")
        with coordinator.transaction(key=key) as tx:
            accounts.move(tx)
    accounts.coordinator(recover=True, retention=0.1)
    wait_until(lambda: not accounts.client.range(prefix=PREFIX))
    wait_until(lambda: accounts.postgres.sql("SELECT count(*) FROM quorate_keys") == [(1,)])


@pytest.mark.slow
def test_branches_of_other_programs_and_other_stores_are_left_alone(
    accounts: Accounts, other_store: quorate.Client, postgres: Database
) -> None:
    postgres.sql("BEGIN", "PREPARE TRANSACTION 'q1.1.2.3.0'")  # in another database
    accounts.postgres.sql("BEGIN", "PREPARE TRANSACTION '_sa_1'")
    id = accounts.leave_behind("_decide", client=other_store)
    survivor = accounts.coordinator(recover=True, recovery_delay=0.1)

    def published() -> list[tuple[str, ...]]:
        items = accounts.client.range(prefix=STATUS_PREFIX)
        return [status.ids for status in decode_statuses(item[:2] for item in items)]

    def problems() -> list[quorate.HealthReason]:
        return [problem.reason for problem in accounts.client.health().problems]

    wait_until(lambda: published() == [(id,), (id,)])
    assert [branch.foreign for branch in survivor.in_doubt()] == [True, True]
    wait_until(lambda: problems() == [quorate.HealthReason.WRONG_STORE] * 2)
    assert survivor.outcome(id) is Outcome.UNKNOWN
    with pytest.raises(DatabaseUnsuitable, match="adopt=True"):
        survivor.resolve(id)
    assert len(accounts.prepared()) == 3

    assert survivor.resolve(id, adopt=True) is Outcome.ABORTED
    wait_until(lambda: published() == [(), ()] and not problems())
    assert accounts.moved() == (0, 0)
    postgres.sql("ROLLBACK PREPARED 'q1.1.2.3.0'")
    accounts.postgres.sql("ROLLBACK PREPARED '_sa_1'")


@pytest.mark.nightly
@pytest.mark.parametrize("step", ["_decide", "_commit_branch"])
def test_an_older_copy_of_the_store_follows_a_commit_marker_and_does_not_guess(
    accounts: Accounts, folder: Path, step: str
) -> None:
    with quorate.Client(folder, timeout=HANG_S) as original:
        original.put("a", "b")
        skip = shutil.ignore_patterns(*(it.name for it in folder.rglob("*") if it.is_socket()))
        shutil.copytree(folder, folder.with_name("copy"), ignore=skip)
        id = accounts.leave_behind(step, client=original)
    with quorate.Client(folder.with_name("copy"), timeout=HANG_S) as copy:
        survivor = accounts.coordinator(copy, recover=True, recovery_delay=0.1)
        if step == "_decide":
            assert survivor.outcome(id) is Outcome.UNKNOWN
            assert survivor.resolve(id, adopt=True) is Outcome.ABORTED
        wait_until(lambda: not accounts.prepared())
    assert accounts.moved() == ((0, 0) if step == "_decide" else (1, 1))


@pytest.mark.nightly
def test_a_store_that_is_replaced_before_the_decision_commits_nothing(
    accounts: Accounts, coordinator: Coordinator, store: quorate.LocalCluster
) -> None:
    def replace() -> None:
        assert run(["raise-tokens", "--above", str(2**52), "--endpoints", store.endpoints[0]]) == 0

    with after("_prepare", replace), pytest.raises(Aborted), coordinator.transaction() as tx:
        accounts.move(tx)
    with coordinator.transaction() as tx:
        accounts.move(tx)
    assert accounts.moved() == (1, 1)


@pytest.mark.nightly
def test_a_database_that_hangs_delays_no_other(accounts: Accounts) -> None:
    accounts.leave_behind("_prepare")
    sources = {"ledger": accounts.mariadb.connect, "orders": accounts.postgres.url()}
    with contextlib.ExitStack() as paused:
        accounts.mariadb.server.pause()
        paused.callback(accounts.mariadb.server.resume)
        accounts.stack.enter_context(Coordinator(accounts.client, sources, recovery_delay=0.1))
        query = "SELECT 1 FROM pg_prepared_xacts WHERE database = current_database()"
        wait_until(lambda: not accounts.postgres.sql(query))
    wait_until(lambda: not accounts.prepared())


def test_an_ordinary_user_of_postgresql_can_recover(accounts: Accounts) -> None:
    role = f"app_{accounts.postgres.name}"  # the databases of a server share its roles
    accounts.postgres.sql(
        f"CREATE ROLE {role} LOGIN", f"GRANT ALL ON ALL TABLES IN SCHEMA public TO {role}"
    )
    url = accounts.postgres.url().replace("postgres@", f"{role}@")
    sources = {"orders": url, "ledger": accounts.mariadb.url() + "?ssl_disabled=true"}
    with (
        Coordinator(accounts.client, sources, recover=False) as coordinator,
        psycopg.connect(url) as connection,
        after("_decide", lambda: coordinator.resolve(tx.id)),
        coordinator.transaction() as tx,
    ):
        accounts.move(tx, connection)
    assert (accounts.moved(), tx.pending) == ((1, 1), [])
