"""Other processes finish what a dead or paused one began, and delete only finished decisions."""

import contextlib
import shutil
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import psycopg
import pytest

import quorate
from quorate import HealthReason, Item, Unavailable
from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, HeuristicMixed, Outcome
from quorate.sql.status import decode_statuses
from quorate.sql.two_phase import background_threads
from quorate.sql.two_phase import recovery as recovery_module
from quorate.sql.two_phase.decision_log import CounterRecord, Decision, log_prefix
from quorate.sql.two_phase.garbage_collector import GarbageCollector
from quorate.sql.two_phase.ids import TransactionId
from quorate.sql.two_phase.recovery import STUCK_S, Recovery
from quorate.store.api.key_layout import STATUS_PREFIX
from quorate.store.health.registry import HealthRegistry
from support.servers.server import Database
from support.sql.two_phase.accounts import Accounts, after
from support.sql.two_phase.store_ids import change_store_id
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
        assert not accounts.client.range(prefix=log_prefix())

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
    assert accounts.client.range(prefix=log_prefix())


def test_the_background_forgets_counters_and_keys(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    for key in "old", "new":
        accounts.postgres.sql("UPDATE quorate_keys SET created = 0")
        with coordinator.transaction(key=key) as tx:
            accounts.move(tx)
    accounts.coordinator(recover=True, retention=0.1)
    wait_until(lambda: not accounts.client.range(prefix=log_prefix()))
    wait_until(lambda: accounts.postgres.sql("SELECT count(*) FROM quorate_keys") == [(1,)])


def test_a_long_recovery_delay_does_not_let_the_reports_grow_old(
    accounts: Accounts, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The reports are deleted, and return long before the hour is over."""
    for module in "quorate.sql.status", "quorate.sql.two_phase.coordinator":
        monkeypatch.setattr(f"{module}.RECHECK_S", 0.1)
    accounts.coordinator(recover=True, recovery_delay=3600)
    for _ in range(2):
        wait_until(lambda: len(accounts.client.range(prefix=STATUS_PREFIX)) == 2)
        for item in accounts.client.range(prefix=STATUS_PREFIX):
            accounts.client.delete(item.key)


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
    with pytest.raises(DatabaseUnsuitable, match=r"another store.*adopt=True"):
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
        change_store_id(store)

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


# Recovery follows the decision, and the garbage collector forgets it only when that is safe. The
# databases and the store are mocks here; test_recovery.py has real ones.


ID, OTHER = TransactionId(1, "a", 1), TransactionId(1, "b", 1)
DELAY_S = 1_000.0


@pytest.fixture
def _no_delay_between_retries() -> Iterator[None]:
    with mock.patch.object(recovery_module, "RETRY_S", 0):
        yield


class FakeDatabase:
    """One database, which also stands for the coordinator's collection of databases."""

    name = id = "orders"

    def __init__(self, *, has_marker: bool = False, age_s: float | None = 2 * DELAY_S) -> None:
        self.branches = {"branch": (ID, age_s)}
        self.has_marker = has_marker
        self.ended: dict[str, bool] = {}

    def __iter__(self) -> Iterator[FakeDatabase]:
        yield self

    def any_confirms(self, question: Any, timeout_s: float) -> Any:
        return question(self)

    def prepared(self) -> dict[str, tuple[TransactionId, float | None]]:
        return {name: it for name, it in self.branches.items() if name not in self.ended}

    def take_over(self, commits: dict[str, bool]) -> dict[str, Exception]:
        self.ended |= commits
        return {}

    def has_commit_marker(self, id: TransactionId) -> bool:
        return self.has_marker

    def delete_commit_marker(self, id: TransactionId) -> None:
        self.has_marker = False


def recovery_of(decision: Decision | Exception, **options: Any) -> tuple[Recovery, Any]:
    database: Any = FakeDatabase(**options)
    decisions = mock.Mock()
    decisions.settle.side_effect = decisions.read.side_effect = [decision] * 2
    decisions.was_aborted_before_copy.return_value = False
    decisions.adopt.side_effect = lambda _, adopted: adopted
    return Recovery(decisions, database, DELAY_S, HealthRegistry()), database


@pytest.mark.usefixtures("_no_delay_between_retries")
@pytest.mark.parametrize(
    ("decision", "has_marker", "ended"),
    [
        (Decision.COMMITTED, False, {"branch": True}),
        (Decision.ABORTED, False, {"branch": False}),
        (Decision.FORGOTTEN, False, {"branch": False}),
        (Decision.FOREIGN, False, {}),
        (Decision.FOREIGN, True, {"branch": True}),
        (Decision.FORGOTTEN, True, {"branch": True}),
        (Unavailable("no leader"), True, {"branch": True}),
    ],
)
def test_a_sweep_follows_a_commit_marker_and_otherwise_the_store(
    decision: Decision | Exception, has_marker: bool, ended: dict[str, bool]
) -> None:
    recovery, database = recovery_of(decision, has_marker=has_marker)
    recovery.sweep(database)
    assert database.ended == ended


@pytest.mark.usefixtures("_no_delay_between_retries")
def test_a_sweep_without_store_or_marker_ends_nothing() -> None:
    recovery, database = recovery_of(Unavailable("no leader"))
    with pytest.raises(Unavailable):
        recovery.sweep(database)
    assert database.ended == {}


@pytest.mark.usefixtures("_no_delay_between_retries")
def test_a_branch_is_left_to_its_coordinator_until_it_has_been_seen_for_the_delay() -> None:
    recovery, database = recovery_of(Decision.ABORTED, age_s=None)
    recovery._decisions.read.side_effect = [Decision.UNDECIDED]
    assert recovery.sweep(database)
    with mock.patch.object(time, "monotonic", return_value=time.monotonic() + DELAY_S / 2):
        assert recovery.sweep(database)
    recovery.sweep(database)
    assert database.ended == {}
    with mock.patch.object(time, "monotonic", return_value=time.monotonic() + DELAY_S + 1):
        recovery.sweep(database)
    assert database.ended == {"branch": False}


@pytest.mark.usefixtures("_no_delay_between_retries")
@pytest.mark.parametrize(
    ("decision", "is_prepared", "outcome", "ended"),
    [
        (Decision.COMMITTED, True, Outcome.COMMITTED, {"branch": True}),
        (Decision.FORGOTTEN, True, Outcome.ABORTED, {"branch": False}),
        (Decision.FORGOTTEN, False, Outcome.UNKNOWN, {}),
    ],
)
def test_resolve_ends_the_branches_of_one_transaction_only(
    decision: Decision, is_prepared: bool, outcome: Outcome, ended: dict[str, bool]
) -> None:
    recovery, database = recovery_of(decision)
    database.branches = (database.branches if is_prepared else {}) | {"other": (OTHER, 0)}
    assert recovery.resolve(ID, adopt=False) is outcome
    assert database.ended == ended


@pytest.mark.usefixtures("_no_delay_between_retries")
@pytest.mark.parametrize("has_marker", [True, False])
def test_a_foreign_transaction_must_be_adopted_and_then_follows_the_markers(
    has_marker: bool,
) -> None:
    recovery, database = recovery_of(Decision.FOREIGN, has_marker=has_marker)
    database.any_confirms = lambda *_: False  # too slow for the quick lookup
    assert [branch.foreign for branch in recovery.in_doubt()] == [True]
    with pytest.raises(DatabaseUnsuitable):
        recovery.resolve(ID, adopt=False)
    assert database.ended == {}
    recovery, database = recovery_of(Decision.FOREIGN, has_marker=has_marker)
    database.any_confirms = lambda *_: False
    recovery.resolve(ID, adopt=True)
    assert database.ended == {"branch": has_marker}


@pytest.mark.usefixtures("_no_delay_between_retries")
def test_resolve_abandons_a_branch_that_it_may_not_end() -> None:
    recovery, database = recovery_of(Decision.ABORTED)
    database.take_over = mock.Mock(side_effect=[None])
    with (
        mock.patch.object(time, "monotonic", side_effect=[0, 0, 1e6]),
        pytest.raises(DatabaseUnsuitable),
    ):
        recovery.resolve(ID, adopt=False)


@pytest.mark.usefixtures("_no_delay_between_retries")
def test_a_branch_that_outlasts_recovery_without_an_error_is_reported() -> None:
    """MariaDB skips a branch whose connection belongs to another user, and raises nothing. At
    first, that looks like a branch that another process is just finishing."""
    database: Any = FakeDatabase()
    database.take_over = lambda _: {}
    decisions = mock.Mock(settle=lambda _: Decision.COMMITTED)
    recovery = Recovery(decisions, database, DELAY_S, health := HealthRegistry())
    for elapsed_s, is_reported in (0, False), (STUCK_S / 2, False), (STUCK_S, True):
        with mock.patch.object(time, "monotonic", return_value=1000 + elapsed_s):
            recovery.sweep(database)
        assert bool(health.snapshot().problems) == is_reported
    database.branches.clear()
    recovery.sweep(database)
    assert not health.snapshot().problems


def collector_of(record: CounterRecord, database: Any) -> tuple[GarbageCollector, Any]:
    record = msgspec.structs.replace(record, written_at=time.time())
    item = Item(f"{log_prefix()}{ID.counter_name}".encode(), msgspec.json.encode(record), 1, 1, 1)
    decisions = mock.Mock(items=lambda: [item])
    return GarbageCollector(decisions, database, DELAY_S), decisions


@pytest.mark.usefixtures("_no_delay_between_retries")
@pytest.mark.parametrize(
    ("record", "has_marker", "action"),
    [
        (CounterRecord(1, False, {"orders": 1}), True, ["close"]),
        (CounterRecord(1, True, {"orders": 1}), True, ["delete"]),
        (CounterRecord(1, True, {"orders": 1}), False, []),
        (CounterRecord(1, True, {"orders": 1, "unknown": 1}), True, []),
        (CounterRecord(1, True, {"unknown": 1}), True, []),
    ],
)
def test_a_counter_is_deleted_only_when_idle_closed_and_followed_by_all_databases(
    record: CounterRecord, has_marker: bool, action: list[str]
) -> None:
    database = FakeDatabase(has_marker=has_marker)
    collector, decisions = collector_of(record, database)
    collector.collect()
    assert decisions.method_calls == []
    with mock.patch.object(time, "monotonic", return_value=time.monotonic() + DELAY_S + 1):
        collector.collect()
    assert [name for name, _, _ in decisions.method_calls] == action
    assert database.has_marker == (has_marker and action != ["delete"])


@pytest.mark.usefixtures("_no_delay_between_retries")
def test_operators_are_shown_overdue_branches_and_whether_they_are_foreign() -> None:
    recovery, database = recovery_of(Decision.ABORTED)
    assert [branch.foreign for branch in recovery.in_doubt()] == [False]
    recovery.sweep(database)
    assert recovery.statuses["orders"].ids == (str(ID),)


@pytest.mark.parametrize("is_found_at_start", [True, False])
def test_only_at_the_start_is_a_decided_branch_finished_before_the_delay(
    is_found_at_start: bool,
) -> None:
    recovery, database = recovery_of(Decision.COMMITTED, age_s=None)
    if not is_found_at_start:
        with mock.patch.object(database, "branches", {}):
            assert not recovery.sweep(database)
    assert recovery.sweep(database) == is_found_at_start
    assert database.ended == {}  # its owner may be alive, and about to commit it
    with mock.patch.object(time, "monotonic", return_value=time.monotonic() + 1):
        assert not recovery.sweep(database)
    assert database.ended == ({"branch": True} if is_found_at_start else {})


@pytest.mark.parametrize("is_quickly_found", [True, False])
def test_an_operator_cannot_roll_back_what_a_database_has_committed(is_quickly_found: bool) -> None:
    recovery, database = recovery_of(Decision.FOREIGN, has_marker=True)
    database.any_confirms = lambda *_: is_quickly_found
    with pytest.raises(DatabaseUnsuitable, match="recorded as committed"):
        recovery.resolve(ID, adopt=False, outcome=Outcome.ABORTED)
    assert database.ended == {}


def test_coordinators_that_close_at_once_delete_old_decisions_and_markers(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    with coordinator.transaction() as tx:
        accounts.move(tx)
    now, counters = time.time(), []
    for hours in 0.5, 1.1, 1.6, 2.2:
        with (
            mock.patch.object(time, "time", return_value=now + hours * 3600),
            mock.patch.object(background_threads, "START_WAIT_S", HANG_S),
            mock.patch.object(Coordinator, "_maintain"),  # it might read the ids first
        ):
            sources = {"orders": accounts.postgres.url(), "ledger": accounts.mariadb.connect}
            Coordinator(accounts.client, sources).close()
        counters.append(accounts.client.count(prefix=log_prefix()))
    assert counters == [1, 1, 1, 0]
    name = TransactionId.parse(tx.id).counter_name
    assert not accounts.postgres.sql(f"SELECT 1 FROM quorate_markers WHERE counter = '{name}'")


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_foreign_branch_is_a_problem_until_it_ends_or_recovery_is_closed(is_closed: bool) -> None:
    health = HealthRegistry()
    database: Any = FakeDatabase()
    recovery = Recovery(mock.Mock(), database, DELAY_S, health)
    with mock.patch.object(recovery, "settle", return_value=Decision.FOREIGN):
        recovery.sweep(database)
    assert [problem.reason for problem in health.snapshot().problems] == [HealthReason.WRONG_STORE]
    if is_closed:
        recovery.close()
    else:
        database.branches.clear()
        recovery.sweep(database)
    assert not health.snapshot().problems


@pytest.mark.parametrize("began_before_copy", [False, True])
def test_only_a_transaction_from_the_stores_own_past_is_blamed_on_a_crash(
    began_before_copy: bool,
) -> None:
    """An operator would otherwise look for another store in vain, or adopt what that one owns."""
    health = HealthRegistry()
    database: Any = FakeDatabase()
    decisions = mock.Mock(**{"began_before_copy.return_value": began_before_copy})
    recovery = Recovery(decisions, database, DELAY_S, health)
    with mock.patch.object(recovery, "settle", return_value=Decision.FOREIGN):
        recovery.sweep(database)
        with pytest.raises(DatabaseUnsuitable) as caught:
            recovery.resolve(ID, adopt=False)
    [problem] = health.snapshot().problems
    for text in problem.cause, str(caught.value):
        assert (recovery_module._BEFORE_CRASH in text) is began_before_copy
