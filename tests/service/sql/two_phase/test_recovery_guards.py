"""Recovery follows the decision, and the garbage collector forgets it only when that is safe.

The databases and the store are mocks here; test_recovery.py has real ones.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate import Item, Unavailable
from quorate.service.health.registry import HealthRegistry
from quorate.service.sql.two_phase import recovery as recovery_module
from quorate.service.sql.two_phase.decision_log import PREFIX, CounterRecord, Decision
from quorate.service.sql.two_phase.errors import DatabaseUnsuitable
from quorate.service.sql.two_phase.garbage_collector import GarbageCollector
from quorate.service.sql.two_phase.ids import TransactionId
from quorate.service.sql.two_phase.recovery import Outcome, Recovery

ID, OTHER = TransactionId(1, "a", 1), TransactionId(1, "b", 1)
DELAY_S = 1_000.0


@pytest.fixture(autouse=True)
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

    def take_over(self, commits: dict[str, bool]) -> None:
        self.ended |= commits

    def has_commit_marker(self, id: TransactionId) -> bool:
        return self.has_marker

    def delete_commit_marker(self, id: TransactionId) -> None:
        self.has_marker = False


def recovery_of(decision: Decision | Exception, **options: Any) -> tuple[Recovery, Any]:
    database: Any = FakeDatabase(**options)
    decisions = mock.Mock()
    decisions.settle.side_effect = decisions.read.side_effect = [decision] * 2
    return Recovery(decisions, database, DELAY_S, HealthRegistry()), database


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


def test_a_sweep_without_store_or_marker_ends_nothing() -> None:
    recovery, database = recovery_of(Unavailable("no leader"))
    with pytest.raises(Unavailable):
        recovery.sweep(database)
    assert database.ended == {}


def test_a_branch_is_left_to_its_coordinator_until_it_has_been_seen_for_the_delay() -> None:
    recovery, database = recovery_of(Decision.ABORTED, age_s=None)
    recovery.sweep(database)
    assert database.ended == {}
    with mock.patch.object(time, "monotonic", return_value=time.monotonic() + DELAY_S + 1):
        recovery.sweep(database)
    assert database.ended == {"branch": False}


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


def test_resolve_abandons_a_branch_that_it_may_not_end() -> None:
    recovery, database = recovery_of(Decision.ABORTED)
    database.take_over = mock.Mock(side_effect=[None])
    with (
        mock.patch.object(time, "monotonic", side_effect=[0, 0, 1e6]),
        pytest.raises(DatabaseUnsuitable),
    ):
        recovery.resolve(ID, adopt=False)


def collector_of(record: CounterRecord, database: Any) -> tuple[GarbageCollector, Any]:
    item = Item(f"{PREFIX}{ID.counter_name}".encode(), msgspec.json.encode(record), 1, 1, 1)
    decisions = mock.Mock(items=lambda: [item])
    return GarbageCollector(decisions, database, DELAY_S), decisions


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


def test_operators_are_shown_overdue_branches_and_whether_they_are_foreign() -> None:
    recovery, database = recovery_of(Decision.ABORTED)
    assert [branch.foreign for branch in recovery.in_doubt()] == [False]
    recovery.sweep(database)
    assert recovery.statuses["orders"].ids == (str(ID),)
