"""Idempotency keys, and the decorator that retries."""

import asyncio
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

import pytest

from quorate import InvalidType, UsageError
from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, HeuristicMixed, InDoubt, Outcome
from quorate.sql.two_phase.ids import key_id
from quorate.sql.two_phase.retries import with_retries
from support.sql.two_phase.accounts import DEPOSIT, Accounts


def test_a_key_commits_once_in_whichever_order_the_databases_are_used(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    with pytest.raises(KeyError), coordinator.transaction(key="it's 7") as tx:
        accounts.move(tx)
        raise KeyError
    with coordinator.transaction(key="it's 7") as first:
        accounts.move(first)
    with coordinator.transaction(key="it's 7") as tx:
        tx.enlist(accounts.connect(accounts.mariadb)).cursor().execute(DEPOSIT.format(0))
        pytest.fail("the block goes on")
    assert (first.repeated, tx.repeated, tx.outcome) == (False, True, Outcome.COMMITTED)
    assert accounts.moved() == (1, 1)


@pytest.mark.parametrize("outer", ["atomic", "retrying"])
def test_only_a_transaction_with_a_key_may_run_in_a_function_that_is_repeated(
    accounts: Accounts, coordinator: Coordinator, outer: str
) -> None:
    """The outer function runs twice. An atomic one does so because of a rival, and not because the
    inner transaction has read and changed the decision log."""
    client, runs = accounts.client, []
    pay = coordinator.retrying(key=lambda: "order 7")(lambda tx: accounts.move(tx))

    def order(t: Any) -> None:
        runs.append(t)
        assert len(runs) <= 2
        with pytest.raises(UsageError):
            coordinator.retrying()(accounts.move)()
        if outer == "atomic":
            t.update("orders", abs, 0)
        pay()
        for name in "fee", "tax":  # the tax changes the key from which the fee's outcome was read
            with coordinator.transaction(key=f"{name} {len(runs)}") as charge:
                accounts.move(charge)
            assert coordinator.outcome(charge.id) is Outcome.COMMITTED
        if len(runs) == 1:
            if outer == "retrying":
                raise Aborted
            with ThreadPoolExecutor(1) as pool:
                pool.submit(client.put, "orders", "1").result()

    (client.atomic if outer == "atomic" else coordinator.retrying(backoff=0))(order)()
    assert (len(runs), accounts.moved()) == (2, (5, 5))  # one payment, and two charges per run


@pytest.mark.parametrize(("key", "error"), [("", ValueError), (7, TypeError)])
def test_a_key_is_a_nonempty_string(
    coordinator: Coordinator, key: Any, error: type[Exception]
) -> None:
    with pytest.raises(error, match="key"):
        coordinator.transaction(key=key)


@pytest.mark.parametrize("step", ["_prepare", "_decide"])
def test_with_a_key_in_doubt_means_call_again(accounts: Accounts, step: str) -> None:
    id = accounts.leave_behind(step, key="order 7")
    coordinator = accounts.coordinator(lock_timeout=0.05)

    def transfer(tx: Any, order: int) -> str:
        accounts.move(tx)
        return "done"

    retrying = coordinator.retrying(attempts=2, backoff=0, key=lambda order: f"order {order}")
    with pytest.raises(InDoubt):
        retrying(transfer)(7)
    coordinator.resolve(id)
    assert retrying(transfer)(7) == ("done" if step == "_prepare" else None)
    assert accounts.moved() == (1, 1)


@pytest.mark.parametrize(
    ("errors", "key", "told"),
    [
        ([Aborted(), Aborted(), Aborted()], None, Aborted),
        ([Aborted(), DatabaseUnsuitable()], None, DatabaseUnsuitable),
        ([KeyError()], None, KeyError),
        ([InDoubt("id", "")], None, InDoubt),
        ([InDoubt("id", ""), Aborted(), ConnectionError()], lambda: "key", InDoubt),
        ([InDoubt("id", ""), DatabaseUnsuitable()], lambda: "key", InDoubt),
    ],
)
def test_only_what_is_safe_is_retried_and_a_doubt_is_never_hidden(
    coordinator: Coordinator, errors: list[Exception], key: Any, told: type[Exception]
) -> None:
    left = errors[::-1]

    @coordinator.retrying(attempts=3, backoff=0, key=key)
    def fail(_: Any) -> None:
        raise left.pop()

    with pytest.raises(told):
        fail()
    assert not left


def attempt(
    error: Exception | None = None,
    *,
    key_inserted_at: Iterable[str] = (),
    is_own: bool = True,
    repeated: bool = False,
) -> Any:
    """A transaction that ends with `error`, which is that of its commit if `is_own`."""
    transaction = mock.MagicMock(repeated=repeated)
    transaction._commit = mock.Mock(
        error=error if is_own else None,
        key_inserted_at=set(key_inserted_at),
        in_doubt_at=set(key_inserted_at),
    )
    for end in transaction.__exit__, transaction.__aexit__:
        end.side_effect = error
    return transaction


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("source", ["rows", "transaction", "connection"])
def test_a_function_may_return_a_stream_that_uses_nothing_of_its_transaction(
    source: str, is_async: bool
) -> None:
    """Any other stream would write after the commit, which has marked the key as done."""
    transaction = attempt()
    transaction.__exit__.return_value = transaction.__aexit__.return_value = False
    transaction._enlisted = [connection := object()]
    sources = {"rows": ["a"], "transaction": transaction, "connection": connection}

    def lines(rows: Any) -> Iterator[str]:
        yield from rows

    def export(_: Any) -> Iterator[str]:
        return lines(sources[source])

    async def export_async(tx: Any) -> Iterator[str]:
        return export(tx)

    retrying = with_retries(
        None, export_async if is_async else export, lambda **_: transaction, 1, 0, None
    )
    run = (lambda: asyncio.run(retrying())) if is_async else retrying
    if source == "rows":
        assert list(run()) == ["a"]
    else:
        with pytest.raises(InvalidType, match="lines is a generator"):
            run()


def call(*attempts: Any, key: str | None = "key", is_async: bool = False) -> Any:
    """Make all these attempts, and return the result or the error of the call."""

    async def coroutine(_: Any) -> str:
        return "result"

    begin = mock.Mock(side_effect=attempts)
    function = coroutine if is_async else lambda _: "result"
    retrying = with_retries(None, function, begin, 3, 0, (lambda: key) if key else None)
    try:
        result = asyncio.run(retrying()) if is_async else retrying()
    except Exception as error:
        result = error
    assert begin.mock_calls == [mock.call(key=key, call=mock.ANY)] * len(attempts)
    return result


@pytest.mark.parametrize("is_async", [False, True])
def test_a_call_ends_with_its_first_commit_or_its_last_attempt(is_async: bool) -> None:
    assert call(attempt(Aborted()), attempt(), key=None, is_async=is_async) == "result"
    assert call(attempt(repeated=True), is_async=is_async) is None
    errors = [Aborted() for _ in range(3)]
    assert call(*map(attempt, errors), is_async=is_async) is errors[-1]


def test_a_doubt_without_a_key_is_raised_at_once_and_is_not_its_own_cause() -> None:
    doubt = InDoubt("id", "")
    assert call(attempt(doubt), key=None) is doubt
    assert doubt.__cause__ is None


def test_a_transaction_that_cannot_be_created_ends_the_call_and_hides_no_doubt() -> None:
    doubt, closed = InDoubt("id", ""), UsageError()
    assert call(attempt(doubt), closed) is doubt
    assert doubt.__cause__ is closed


def test_a_lost_branch_is_reported_in_preference_to_a_doubt() -> None:
    mixed = HeuristicMixed("id", "orders")
    assert call(attempt(InDoubt("id", "")), attempt(mixed)) is mixed


@pytest.mark.parametrize(
    ("second", "id"),
    [
        (attempt(InDoubt("second", ""), key_inserted_at=["ledger"]), key_id("key")),
        (attempt(InDoubt("second", ""), key_inserted_at=["orders"]), "second"),
        (attempt(Aborted(), key_inserted_at=["ledger"]), "first"),
    ],
)
def test_the_id_of_a_doubt_covers_each_attempt_that_may_commit(second: Any, id: str) -> None:
    first = attempt(InDoubt("first", ""), key_inserted_at=["orders"])
    assert call(first, second, attempt(Aborted())).id == id


def test_waiting_for_the_key_of_an_earlier_attempt_is_no_second_doubt() -> None:
    waiting = attempt(InDoubt("second", ""))
    waiting._commit.in_doubt_at = {"orders"}
    assert (
        call(attempt(InDoubt("first", ""), key_inserted_at=["orders"]), waiting, waiting).id
        == "first"
    )


def test_inserting_the_key_does_not_end_the_doubt_about_an_inner_transaction() -> None:
    inner = InDoubt("inner", "")
    later = attempt(Aborted(), key_inserted_at=["orders"])
    assert call(attempt(inner, key_inserted_at=["orders"], is_own=False), later, later) is inner
    assert call(inner) is inner
