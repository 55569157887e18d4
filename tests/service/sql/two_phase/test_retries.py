"""Idempotency keys, and the decorator that retries."""

from __future__ import annotations

from typing import Any

import pytest

from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, InDoubt, Outcome
from support.service.sql.two_phase.accounts import DEPOSIT, Accounts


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
