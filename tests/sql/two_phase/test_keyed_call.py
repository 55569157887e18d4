"""An idempotency key belongs to one call of a retrying function."""

import asyncio
from collections import UserDict
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any
from unittest import mock
from uuid import UUID, uuid4

import pydantic
import pytest
from sqlalchemy.orm import DeclarativeBase, Mapped, MappedAsDataclass, Session, mapped_column

from quorate import InvalidType, InvalidValue
from quorate.recipes.objects.calls.argument_digest import Digest
from quorate.sql import Aborted, Coordinator
from quorate.sql.two_phase.branch import Branch, KeyLocked
from quorate.sql.two_phase.databases import Database
from quorate.sql.two_phase.ids import is_key_id, key_id
from quorate.sql.two_phase.keyed_call import KeyedCall
from support.recipes.releases import record
from support.sql.two_phase.accounts import WITHDRAW, Accounts


@pytest.fixture
def pay(accounts: Accounts, coordinator: Coordinator) -> Any:
    """Moves 1 on each call that runs. All calls have the key "7"."""

    @coordinator.retrying(backoff=0, key=lambda *_, **__: "7")
    def pay(tx: Any, price: int, session: Any = None) -> str:
        accounts.move(tx)
        return "paid"

    return pay


@pytest.mark.slow
def test_only_a_retry_is_skipped(accounts: Accounts, coordinator: Coordinator, pay: Any) -> None:
    """The refund looks the key up in MariaDB, and hides the error within its block."""

    @coordinator.retrying(key=lambda _: "7")
    def refund(tx: Any, price: int) -> None:
        with pytest.raises(InvalidValue):
            tx.enlist(accounts.connect(accounts.mariadb))

    assert [pay(20, Session()), pay(session=Session(), price=20), pay(20)] == ["paid", None, None]
    with pytest.raises(InvalidValue, match="other arguments"):
        pay(30)
    with pytest.raises(InvalidValue, match="another function than refund"):
        refund(20)
    assert accounts.moved() == (1, 1)


def test_a_key_compares_the_data_that_the_sender_chose(accounts: Accounts, pay: Any) -> None:
    """The retry's order has a new id. A refund has the same fields as an order."""
    order, refund = (record(name, price=int, id=(UUID, uuid4)) for name in ("Order", "Refund"))
    assert [pay(order(20)), pay(order(20))] == ["paid", None]
    for other in order(30), refund(20), 20:
        with pytest.raises(InvalidValue, match="other arguments"):
            pay(other)
    assert accounts.moved() == (1, 1)


class Money:
    def __init__(self, cents):
        self.cents = cents

    def __eq__(self, other):
        return self.cents == other.cents


def test_a_key_compares_a_class_that_defines_equality(accounts, pay):
    """Without the plain digests, the payment of 30 would be reported as done."""
    assert [pay(Money(20), Session()), pay(Money(20), Session())] == ["paid", None]
    with pytest.raises(InvalidValue, match="other arguments"):
        pay(Money(30))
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
            with pytest.raises(InvalidValue, match="other arguments"):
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
    with locked, pytest.raises(InvalidValue, match="other arguments"):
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
        with pytest.raises(InvalidValue, match="other arguments"):
            pay(20)
    assert accounts.moved() == (1, 0)


@pytest.mark.parametrize(("key", "error"), [(None, InvalidType), ("", InvalidValue)])
def test_a_missing_key_is_rejected(coordinator: Coordinator, key: Any, error: Any) -> None:
    with pytest.raises(error, match="key function must return"):
        coordinator.retrying(key=lambda: key)(lambda _: pytest.fail("it runs"))()
    with pytest.raises(InvalidType, match="must be a function"):
        coordinator.retrying(key=key or "")


@dataclass
class Cart:
    price: int
    session: Any = None


class Base(MappedAsDataclass, DeclarativeBase):
    pass


class Row(Base):
    __tablename__ = "rows"
    id: Mapped[int] = mapped_column(primary_key=True)


def id_of(*args: Any) -> list[str]:
    return KeyedCall.of("7", lambda tx, value: None, args, {}).ids


def test_data_is_compared_and_what_differs_between_retries_is_not() -> None:
    """The UserDict stands for a web request, which may be a Mapping."""
    assert id_of([Cart(20, Session())]) == id_of([Cart(20, Session())])
    assert id_of([Cart(20, Session())]) != id_of([Cart(30, Session())])
    assert id_of(Row(1)) == id_of(Row(2)) == id_of(UserDict(port=1))
    assert id_of(SimpleNamespace(trace=1)) == id_of(SimpleNamespace(trace=2))


class Invocation:
    def __init__(self, deadline_ms):
        self._deadline_ms = deadline_ms


def test_a_context_that_holds_only_data_is_not_compared():
    """Like the context of AWS Lambda, it has a new deadline in each retry, and no `==`."""
    assert id_of([Invocation(1), Money(5)]) == id_of([Invocation(2), Money(5)])
    assert id_of([Invocation(1), Money(5)]) != id_of([Invocation(1), Money(6)])


def is_retry(first, second):
    try:
        KeyedCall.of("7", lambda tx, value: None, (second,), {}).require_retry_of(id_of(first))
    except InvalidValue:
        return False
    return True


class Comparable:
    def __eq__(self, other):
        return vars(self) == vars(other)


class Delivery(Comparable):
    def __init__(self, tag=None, redelivered=False):
        self.tag, self.redelivered = tag, redelivered


class Price:
    def __init__(self, cents=0):
        self.cents = cents

    def __eq__(self, other):
        return self.cents == other.cents

    def __hash__(self):
        return hash(self.cents)


def test_a_redelivered_message_is_a_retry_although_its_context_defines_equality():
    """`Delivery` is like `Basic.Deliver` of pika, and `Price` is like `Money` of py-moneyed."""
    first = [Delivery(1), Price(5)]
    assert is_retry(first, [Delivery(2, redelivered=True), Price(5)])
    assert is_retry(first, [None, Price(5)])
    assert not is_retry(first, [Delivery(1), Price(6)])


class Tip:
    def __init__(self, cents=0):
        self.cents = cents

    def __eq__(self, other):
        return self.cents == other.cents


class Fee(Comparable):
    def __init__(self, cents):
        self.cents = cents


class Discount(Price):
    pass


@pytest.mark.parametrize("cls", [Tip, Fee, Discount], ids=["own", "required", "hashable"])
def test_a_value_has_its_own_equality_or_a_required_parameter_or_a_hash(cls):
    assert is_retry(cls(5), cls(5))
    assert not is_retry(cls(5), cls(6))


def test_a_value_may_hold_a_record_whose_fields_are_all_optional():
    options = pydantic.create_model("Options", is_express=(bool, False))
    assert not is_retry(Money([5, options()]), Money([6, options()]))


def test_a_proxy_is_not_read():
    """A proxy for a context's variable is callable, and raises if it is read outside a request."""

    class Proxy(Delivery):
        def __call__(self): ...

        @property
        def __dict__(self):
            pytest.fail("the proxy is read")

    assert is_retry(Proxy(), Money(Proxy()))


def test_a_release_without_negative_digests_shares_its_rows_with_this_one():
    """It stores and sees only ids with the function's own number. It compares a delivery too."""
    function = "k1.59f7338dafe38a62a7365883248"
    shared = [function + it for it in ("0403716201753", "1503227829529", "2776242312470")]
    call = KeyedCall.of("7", lambda tx, value: None, (Money(20),), {})
    call.require_retry_of(shared)
    assert [id for id in call.ids if id.startswith(function)] == shared
    with pytest.raises(InvalidValue, match="other arguments"):
        KeyedCall.of("7", lambda tx, value: None, (Money(30),), {}).require_retry_of(shared)
    assert id_of(Delivery(1))[2] != id_of(Delivery(2))[2]


def test_the_stored_id_never_changes_and_is_collected_like_a_key() -> None:
    assert id_of(20) == [
        "k1.59f7338dafe38a62a73658832481087122572335",
        "k1.59f7338dafe38a62a73658832482186634200111",
    ]
    assert [id[-13:] for id in id_of(Money(20))] == [
        "0403716201753",
        "1503227829529",
        "2776242312470",
        "0577219056918",
    ]
    assert all(map(is_key_id, id_of(20) + id_of(Money(20))))


def test_arguments_that_cannot_be_compared_match_all_others() -> None:
    unknown, known = KeyedCall("7", "pay", Digest()), KeyedCall("7", "pay", Digest(5, (6,)))
    unknown.require_retry_of(known.ids)
    known.require_retry_of(unknown.ids)
    with pytest.raises(InvalidValue, match="another function"):
        unknown._replace(name="refund").require_retry_of([known.id])
