"""An idempotency key belongs to one call of a retrying function."""

import asyncio
from typing import Any
from unittest import mock
from uuid import UUID, uuid4

import pydantic
import pytest
from sqlalchemy.orm import Session

from quorate import InvalidType, InvalidValue, KeyReused
from quorate.sql import Aborted, Coordinator
from quorate.sql.two_phase.branch import Branch, KeyLocked
from quorate.sql.two_phase.databases import Database
from quorate.sql.two_phase.ids import is_key_id, key_id
from quorate.sql.two_phase.keyed_call import KeyedCall
from support.sql.two_phase.accounts import WITHDRAW, Accounts


@pytest.fixture
def pay(accounts: Accounts, coordinator: Coordinator) -> Any:
    """Moves 1 on each call that runs. All calls have the key "7"."""

    @coordinator.retrying(backoff=0, key=lambda *_, **__: "7")
    def pay(tx: Any, price: int, session: Any = None) -> str:
        accounts.move(tx)
        return "paid"

    return pay


def test_only_a_retry_is_skipped(accounts: Accounts, coordinator: Coordinator, pay: Any) -> None:
    """The refund looks the key up in MariaDB, and hides the error within its block."""

    @coordinator.retrying(key=lambda _: "7")
    def refund(tx: Any, price: int) -> None:
        with pytest.raises(KeyReused):
            tx.enlist(accounts.connect(accounts.mariadb))

    assert [pay(20, Session()), pay(session=Session(), price=20), pay(20)] == ["paid", None, None]
    with pytest.raises(KeyReused, match="other arguments"):
        pay(30)
    with pytest.raises(KeyReused, match="another function than refund"):
        refund(20)
    assert accounts.moved() == (1, 1)


def test_a_key_keeps_the_time_of_the_coordinator_that_has_stored_it(accounts, pay):
    """Two programs share their databases. A minute later, each deletes what has expired. The key
    with seven days must survive the program with one second, whose own key must not."""
    brief = accounts.coordinator(idempotency_ttl=1)
    pay(20)
    with brief.transaction(key="brief") as tx:
        accounts.move(tx)
    for database in accounts.postgres, accounts.mariadb:
        database.sql("UPDATE quorate_keys SET created = created - 60")
    for database in brief._services().databases:
        assert [database.delete_old_keys(age_s) for age_s in (604_800, 1)] == [True, False]
    with brief.transaction(key="brief") as tx:
        accounts.move(tx)
    assert (pay(20), accounts.moved()) == (None, (3, 3))


def test_a_key_compares_all_data_but_what_pydantic_has_filled_in(accounts, pay):
    """One retry has a new id, and one has the saved order. A refund has the same fields."""
    own_id = UUID, pydantic.Field(default_factory=uuid4)
    order, refund = (pydantic.create_model(it, price=int, id=own_id) for it in ("Order", "Refund"))
    first = order(price=20)
    assert pay(first) == "paid"
    assert [pay(order(price=20)), pay(order(**first.model_dump()))] == [None, None]
    for other in order(price=30), refund(price=20), 20:
        with pytest.raises(KeyReused, match="other arguments"):
            pay(other)
    assert accounts.moved() == (1, 1)


def test_a_coroutine_is_checked_too(accounts: Accounts, coordinator: Coordinator) -> None:
    import psycopg

    @coordinator.retrying(key=lambda _: "7")
    async def pay(tx: Any, price: int) -> str:
        await (await tx.enlist(connection)).execute(WITHDRAW.format(0))
        return "paid"

    async def main() -> None:
        nonlocal connection
        async with await psycopg.AsyncConnection.connect(accounts.postgres.url()) as connection:
            assert [await pay(20), await pay(20)] == ["paid", None]
            with pytest.raises(KeyReused, match="other arguments"):
                await pay(30)

    connection: Any = None
    asyncio.run(main())


def test_a_key_without_a_call_matches_every_call(
    accounts: Accounts, coordinator: Coordinator, pay: Any
) -> None:
    """0.1.0 stores only the key, as a `with` block does, and it finds the key of a later call."""
    accounts.postgres.sql(f"INSERT INTO quorate_keys VALUES ('{key_id('7')}', 0)")
    assert pay(20) is None
    accounts.postgres.sql("DELETE FROM quorate_keys")
    assert pay(20) == "paid"
    with coordinator.transaction(key="7") as tx:
        accounts.move(tx)
    assert tx.repeated


def test_a_rejection_ends_the_doubt_about_a_locked_key(pay: Any) -> None:
    """The first attempt waits in vain for the other request, and the second finds it committed."""
    pay(20)
    locked = mock.patch.object(Branch, "insert_key", side_effect=[KeyLocked(), False])
    with locked, pytest.raises(KeyReused, match="other arguments"):
        pay(30)


def test_a_failed_comparison_is_not_taken_for_a_retry(pay: Any) -> None:
    pay(20)
    with mock.patch.object(Database, "keys_between", side_effect=OSError), pytest.raises(Aborted):
        pay(30)


def test_a_lost_commit_is_not_taken_for_a_repeat_of_another_request(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    """The COMMIT of the price 20 is lost, and the price 30 commits the key in the meantime."""

    @coordinator.retrying(key=lambda _: "7")
    def pay(tx: Any, price: int) -> None:
        tx.enlist(accounts.connect(accounts.postgres)).execute(WITHDRAW.format(0))

    def lose(branch: Branch) -> None:
        patch.undo()
        branch.abandon()
        pay(30)
        raise ConnectionResetError

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Branch, "commit", lose)
        with pytest.raises(KeyReused, match="other arguments"):
            pay(20)
    assert accounts.moved() == (1, 0)


@pytest.mark.parametrize(("key", "error"), [(None, InvalidType), ("", InvalidValue)])
def test_a_missing_key_is_rejected(coordinator: Coordinator, key: Any, error: Any) -> None:
    with pytest.raises(error, match="key function must return"):
        coordinator.retrying(key=lambda: key)(lambda _: pytest.fail("it runs"))()
    with pytest.raises(InvalidType, match="must be a function"):
        coordinator.retrying(key=key or "")


def test_the_stored_ids_never_change_and_are_collected_like_a_key() -> None:
    """The first row names the function, and the second has the digest of the arguments."""
    ids = KeyedCall.of("7", lambda tx, value: None, (20,), {}).ids
    assert ids == [
        "k1.59f7338dafe38a62a73658832480000000000000",
        "k1.59f7338dafe38a62a73658832501087122572334",
    ]
    assert all(map(is_key_id, ids))


def test_the_key_of_an_earlier_release_matches_all_calls_of_its_function() -> None:
    """These are the rows that 0.3.0 stores for `Money(20)`, in a function named `<lambda>`."""
    digests = "80403716201753", "81503227829529", "82776242312470", "90577219056918"
    rows = [f"k1.59f7338dafe38a62a736588324{it}" for it in digests]
    call = KeyedCall.of("7", lambda tx, value: None, (30,), {})
    call.require_retry_of(rows)
    with pytest.raises(KeyReused, match="refund"):
        call._replace(name="refund").require_retry_of(rows)
