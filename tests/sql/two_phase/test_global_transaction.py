"""What a `with` block raises and reports, for each result of its commit, which is a mock here."""

import asyncio
import contextlib
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest
from psycopg.errors import DeadlockDetected

from quorate.sql import (
    Aborted,
    DatabaseUnsuitable,
    GlobalTransaction,
    HeuristicMixed,
    InDoubt,
    Outcome,
)
from quorate.sql.two_phase import global_transaction
from quorate.sql.two_phase.enlistment import DriverConnection

MIXED = HeuristicMixed("id", "orders")
DOUBT = InDoubt("id", "no response")


@pytest.fixture
def commit() -> Iterator[Any]:
    commit = mock.Mock(
        id="id", outcome=Outcome.ABORTED, error=None, repeated=False, pending=["orders"]
    )
    commit.run.side_effect = lambda: setattr(commit, "outcome", Outcome.COMMITTED)
    with (
        mock.patch.object(global_transaction, "Commit", return_value=commit),
        mock.patch.object(global_transaction, "resource_for", lambda _, target: target.resource),
    ):
        yield commit


@pytest.fixture
def tx(commit: Any) -> GlobalTransaction:
    return GlobalTransaction(mock.Mock(databases=[]), mock.Mock(), None)


def target(kind: type | None = None, *, is_async: bool = False) -> Any:
    """Something to enlist, with the `resource` that stands for it."""
    resource = mock.Mock(kind, around_commit=lambda commit: commit())
    return mock.Mock(resource=resource, commit=mock.AsyncMock() if is_async else mock.Mock())


def test_the_outcome_is_unknown_until_the_block_has_ended(
    tx: GlobalTransaction, commit: Any
) -> None:
    assert (tx.outcome, tx.id, tx.pending) == (Outcome.UNKNOWN, None, [])
    assert tx.repeated is False
    with tx:
        assert tx.outcome is Outcome.UNKNOWN
    assert (tx.outcome, tx.id, tx.pending) == (Outcome.COMMITTED, "id", ["orders"])
    assert commit.method_calls[-2:] == [mock.call.end_branches(), mock.call.release_counter()]


def test_a_resource_is_enlisted_once_and_only_within_the_block(tx: GlobalTransaction) -> None:
    connection = target(DriverConnection)
    with pytest.raises(DatabaseUnsuitable, match=r"enlist\(\)"):
        tx.enlist(connection)
    with tx:
        assert tx.enlist(connection) is tx.enlist(connection) is connection
    with pytest.raises(DatabaseUnsuitable, match=r"enlist\(\)"):
        tx.enlist(connection)
    assert connection.resource.method_calls == [mock.call.join(), mock.call.leave(committed=True)]


def test_no_commit_runs_unless_each_resource_has_flushed(
    tx: GlobalTransaction, commit: Any
) -> None:
    failing = target()
    failing.resource.around_commit = mock.Mock(side_effect=KeyError)
    with pytest.raises(KeyError), tx:
        tx.enlist(target())
        tx.enlist(failing)
    commit.run.assert_not_called()


def test_only_the_enlistment_of_an_asynchronous_driver_is_awaited(tx: GlobalTransaction) -> None:
    connection, session = target(DriverConnection, is_async=True), target(is_async=True)

    async def main() -> None:
        async with tx:
            for _ in range(2):
                assert await tx.enlist(connection) is connection
                assert tx.enlist(session) is session
            with pytest.raises(DatabaseUnsuitable, match="async with"):
                tx.enlist(target())

    asyncio.run(main())
    assert (connection.resource.join.call_count, session.resource.join.call_count) == (1, 1)


@pytest.mark.parametrize(
    ("state", "failure", "raised", "outcome"),
    [
        ({}, KeyError(), KeyError, Outcome.ABORTED),
        ({}, DeadlockDetected(), Aborted, Outcome.ABORTED),
        ({"error": DOUBT}, KeyError(), InDoubt, Outcome.UNKNOWN),
        ({"repeated": True}, KeyError(), None, Outcome.COMMITTED),
        ({"outcome": Outcome.COMMITTED}, KeyError(), None, Outcome.COMMITTED),
        ({"outcome": Outcome.COMMITTED, "error": OSError()}, OSError(), None, Outcome.COMMITTED),
        ({"outcome": Outcome.COMMITTED, "error": MIXED}, MIXED, HeuristicMixed, Outcome.COMMITTED),
        ({"outcome": Outcome.COMMITTED}, KeyboardInterrupt(), KeyboardInterrupt, Outcome.COMMITTED),
        ({"outcome": Outcome.UNKNOWN}, KeyError(), InDoubt, Outcome.UNKNOWN),
    ],
)
def test_the_exception_of_a_block_tells_the_outcome(
    tx: GlobalTransaction,
    commit: Any,
    state: dict[str, object],
    failure: BaseException,
    raised: type[BaseException] | None,
    outcome: Outcome,
) -> None:
    commit.configure_mock(**state)
    with pytest.raises(raised) if raised else contextlib.nullcontext(), tx:
        raise failure
    assert tx.outcome is outcome
    commit.run.assert_not_called()


@pytest.mark.parametrize("outcome", [Outcome.ABORTED, Outcome.UNKNOWN])
def test_an_error_that_is_replaced_is_the_cause(
    tx: GlobalTransaction, commit: Any, outcome: Outcome
) -> None:
    commit.outcome = outcome
    commit.run.side_effect = DeadlockDetected
    with pytest.raises((Aborted, InDoubt)) as caught, tx:
        pass
    assert isinstance(caught.value.__cause__, DeadlockDetected)


def test_the_doubt_of_the_commit_is_raised_as_it_is(tx: GlobalTransaction, commit: Any) -> None:
    commit.configure_mock(outcome=Outcome.UNKNOWN, error=DOUBT)
    commit.run.side_effect = DOUBT
    with pytest.raises(InDoubt) as caught, tx:
        pass
    assert caught.value is DOUBT


@pytest.mark.parametrize("commits", [False, True])
def test_an_error_in_a_framework_s_cleanup_is_a_warning_only_after_a_commit(
    tx: GlobalTransaction, caplog: pytest.LogCaptureFixture, commits: bool
) -> None:
    session = target()
    session.resource.leave.side_effect = OSError
    with contextlib.suppress(KeyError), tx:
        tx.enlist(session)
        if not commits:
            raise KeyError
    assert [record.levelname for record in caplog.records] == ["WARNING"] * commits
