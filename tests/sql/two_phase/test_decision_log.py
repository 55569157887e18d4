"""A decision in the store is final."""

import time
from collections.abc import Iterator
from typing import Any
from unittest import mock

import msgspec
import pytest

import quorate
from quorate.sql.two_phase.decision_log import (
    CounterRecord,
    Decision,
    DecisionLog,
    log_prefix,
)
from quorate.sql.two_phase.ids import DEFAULT_LOG, TransactionId, log_tag
from quorate.store.api.errors import WrongStore
from quorate.store.api.items import Item, Items
from quorate.store.api.store_ids import EPOCH_MS, new_id
from support.waiting import HANG_S


@pytest.fixture
def decisions(store: quorate.LocalCluster) -> Iterator[DecisionLog]:
    with store.client(timeout=HANG_S) as client:
        client.delete_range(prefix="quorate/")
        yield DecisionLog(client, HANG_S)


def test_closing_a_counter_does_not_undo_a_commit_since_it_was_read(decisions: DecisionLog) -> None:
    counter = decisions.take()
    id = counter.next_id
    decisions.create(counter)
    (undecided,) = decisions.items()
    assert decisions.decide(counter, ["orders"])
    decisions.close(undecided, id.store_id)
    assert decisions.read(id) is Decision.COMMITTED


def test_a_counter_that_is_closed_or_deleted_rejects_a_late_decision(
    decisions: DecisionLog,
) -> None:
    counter = decisions.take()
    id = counter.next_id
    decisions.create(counter)
    assert decisions.settle(id) is Decision.ABORTED
    assert not decisions.decide(counter, ["orders"])
    (closed,) = decisions.items()
    decisions.delete(closed, id.store_id)
    assert not decisions.decide(counter, ["orders"])
    assert decisions.read(id) is Decision.FORGOTTEN


def test_a_restored_store_rejects_a_decision_although_its_counter_is_open(
    decisions: DecisionLog, store: quorate.LocalCluster
) -> None:
    counter = decisions.take()
    counter.store_id -= 1  # that of the original, whose backup has the counter
    id = counter.next_id
    with store.client(timeout=HANG_S) as client:
        client.put(log_prefix() + id.counter_name, msgspec.json.encode(counter.record))
    with pytest.raises(WrongStore):
        decisions.decide(counter, ["orders"])
    assert decisions.read(id) is Decision.FOREIGN


REUSE_S = 1_000.0


def on_a_mock() -> tuple[DecisionLog, Any]:
    client = mock.Mock(namespace="")
    client.info.return_value.store_id = 1
    return DecisionLog(client, REUSE_S), client


def stored(record: CounterRecord | None, store_id: int = 1) -> Items:
    items = [Item(b"counter", msgspec.json.encode(record), 1, 1, 1)] if record else []
    return Items(items, store_id=store_id)


@pytest.mark.parametrize(
    ("record", "store_id", "decision"),
    [
        (CounterRecord(2), 1, Decision.COMMITTED),
        (CounterRecord(3, closed=True), 9, Decision.COMMITTED),
        (CounterRecord(1), 1, Decision.UNDECIDED),
        (CounterRecord(1, closed=True), 1, Decision.ABORTED),
        (CounterRecord(1, closed=True), 9, Decision.FOREIGN),
        (None, 1, Decision.FORGOTTEN),
        (None, 9, Decision.FOREIGN),
    ],
)
def test_another_store_can_confirm_a_commit_but_never_an_abort(
    record: CounterRecord | None, store_id: int, decision: Decision
) -> None:
    decisions, client = on_a_mock()
    client.range.return_value = stored(record, store_id)
    assert decisions.read(TransactionId(1, "a", 2)) is decision


@pytest.mark.parametrize(
    ("time_ms", "lineage", "log", "is_earlier"),
    [
        (4, 1, DEFAULT_LOG, True),
        (5, 1, DEFAULT_LOG, False),
        (6, 1, DEFAULT_LOG, False),
        (4, 2, DEFAULT_LOG, False),
        (4, 1, "another log", False),
    ],
)
def test_only_an_older_id_of_the_same_store_and_log_began_before_a_copy(
    time_ms: int, lineage: int, log: str, is_earlier: bool
) -> None:
    """The store has lineage 1, and got its id at 5 ms. An operator is advised to adopt its past."""
    decisions, client = on_a_mock()
    client.range.return_value = stored(None, new_id(EPOCH_MS + 5, 1))
    id = TransactionId(new_id(EPOCH_MS + time_ms, lineage), "0" * 16 + log_tag(log), 1)
    decisions.read(id)
    assert decisions.began_before_copy(id) is is_earlier


def test_settling_closes_the_counter_and_reports_whichever_write_came_first() -> None:
    decisions, client = on_a_mock()
    client.range.side_effect = [stored(CounterRecord(0)), stored(CounterRecord(1))]
    assert decisions.settle(TransactionId(1, "a", 1)) is Decision.COMMITTED
    client.txn.assert_called_once()


def test_a_counter_is_reused_only_soon_after_its_last_commit() -> None:
    decisions, _ = on_a_mock()
    counter = decisions.take()
    later = time.monotonic() + REUSE_S + 1
    with mock.patch.object(time, "monotonic", return_value=later):
        decisions.release(counter)
        assert decisions.take() is not counter
        assert decisions.decide(counter, [])
        decisions.release(counter)
        assert decisions.take() is counter
    assert counter.next_id.number == 2


def test_the_counters_of_a_store_that_was_replaced_are_not_reused() -> None:
    decisions, client = on_a_mock()
    idle, busy = decisions.take(), decisions.take()
    decisions.release(idle)
    client.info.return_value.store_id = 9
    client.txn.side_effect = WrongStore("replaced")
    with pytest.raises(WrongStore):
        decisions.decide(busy, [])
    assert decisions.take().store_id == 9


def test_a_decision_whose_condition_fails_commits_nothing() -> None:
    decisions, client = on_a_mock()
    client.txn.return_value.succeeded = False
    counter = decisions.take()
    assert not decisions.decide(counter, ["orders"])
    assert counter.next_id.number == 1


def test_a_counter_is_deleted_only_in_its_own_store() -> None:
    decisions, client = on_a_mock()
    decisions.delete(stored(CounterRecord(1, closed=True))[0], 9)
    client.delete.assert_called_once_with(b"counter", store_id=9)
