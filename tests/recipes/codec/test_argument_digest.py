"""A retry has the digest of its first call, and another request has another digest."""

import array
import dataclasses
import enum
import functools
import inspect
import io
import json
import logging
import numbers
import os
import re
import secrets
import socket
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
import zipfile
from collections import OrderedDict, UserDict, deque
from datetime import UTC, date, datetime, timedelta, timezone
from decimal import Decimal
from fractions import Fraction
from pathlib import PurePosixPath
from types import SimpleNamespace
from typing import Any, NamedTuple
from unittest import mock
from uuid import UUID, uuid4
from zoneinfo import ZoneInfo

import attrs
import msgspec
import pydantic
import pytest

import quorate
from quorate.recipes.codec.argument_digest import digest_of
from support.paths import TESTS
from support.recipes.generated_arguments import descriptions
from support.recipes.objects import on_site
from support.recipes.releases import record
from support.recipes.retries import digest, is_retry, rejection
from support.waiting import HANG_S

NOON = datetime(2027, 1, 1, 12, tzinfo=UTC)
Order = record("Order", guest=str, count=(int, 1))
LaterOrder = record("Order", guest=str, count=(int, 1), notes=(list[str], list))
Credit, Debit = (enum.Enum(name, ["CASH"]) for name in ("Credit", "Debit"))
Plan = enum.StrEnum("Plan", ["GOLD", "FREE"])
Hook = pydantic.create_model("Hook", url=pydantic.HttpUrl)
Width, Height = (NamedTuple(name, [("cm", int)]) for name in ("Width", "Height"))


class Payment:
    def __init__(self, euros, to=None):
        self.cents, self.to = round(100 * euros), to

    @functools.cached_property
    def label(self):
        return f"{self.cents} cents"

    @dataclasses.dataclass
    class Request:
        cents: int


class Refund(Payment):
    @dataclasses.dataclass
    class Request:
        cents: int


class Money:
    __slots__ = "_cents", "currency"

    def __init__(self, cents, currency=None):
        self._cents, self.currency = cents, currency


class Amount(Decimal):
    """`pickle` would lose the attributes of this class."""


class Form(dict):
    pass


def with_attributes(value, **attributes):
    vars(value).update(attributes)
    return value


def noon_in(zone):
    return NOON.replace(tzinfo=ZoneInfo(zone)).timetz()


def cst(hours):
    return timezone(timedelta(hours=hours), "CST")  # the name is used in Chicago and in China


def adder(amount):
    return lambda balance: balance + amount


@pytest.mark.parametrize(
    ("first", "retry", "other"),
    [
        (5, 5.0, "5"),
        (Decimal("1.50"), Fraction(3, 2), Decimal("1.51")),
        (Decimal("1E+999999999"), Decimal("1E+999999999"), Decimal("2E+999999999")),
        (float("inf"), Decimal("Infinity"), float("-inf")),
        (1j, 1j, 2j),
        ([1, 2], (1, 2), [2, 1]),
        (["a,b"], ["a,b"], ["a", "b"]),
        ({0, 8}, {8, 0}, {8}),
        (set(), frozenset(), {}),
        ({"a": 1, "b": 2}, {"b": 2, "a": 1}, {"a": 2, "b": 1}),
        ({"a": 1}.values(), [1], {"a": 2}.values()),
        (NOON, NOON.astimezone(ZoneInfo("Asia/Tokyo")), NOON.replace(tzinfo=None)),
        (NOON, NOON, NOON - datetime.fromtimestamp(0, UTC)),
        (timedelta(days=1), timedelta(hours=24), timedelta(hours=25)),
        (ZoneInfo("Asia/Tokyo"), ZoneInfo("Asia/Tokyo"), ZoneInfo("Europe/Paris")),
        (noon_in("Asia/Tokyo"), noon_in("Asia/Tokyo"), noon_in("Europe/Paris")),
        (cst(8), timezone(timedelta(hours=8)), cst(-6)),
        (UUID(int=1), UUID(int=1), UUID(int=2)),
        (PurePosixPath("a"), PurePosixPath("a"), "a"),
        (Order("ada"), LaterOrder("ada"), LaterOrder("ada", notes=["aisle"])),
        (Order("ada"), Order("ada"), with_attributes(Order("ada"), discount=5)),
        (SimpleNamespace(a=1, b=2), SimpleNamespace(b=2, a=1), SimpleNamespace(a=2, b=1)),
        (deque([1]), [1], deque([2])),
        (frozendict(a=1), {"a": 1}, frozendict(a=2)),
        (UserDict(a=1), UserDict(a=1), UserDict(a=2)),
        (Credit.CASH, Credit.CASH, Debit.CASH),
        (Plan.GOLD, "gold", Plan.FREE),
        (Width(5), Width(5), Height(5)),
        (Hook(url="https://a.test"), Hook(url="https://a.test/"), Hook(url="https://b.test")),
        (pydantic.SecretStr("a"), pydantic.SecretStr("a"), pydantic.SecretStr("b")),
        (b"a", bytearray(b"a"), "a"),
        (None, None, 0),
        (range(1, 3), range(1, 3), range(5, 9)),
        (array.array("i", [1]), array.array("i", [1]), array.array("i", [2])),
        (io.BytesIO(b"a"), io.BytesIO(b"a"), io.BytesIO(b"b")),
        (Payment(5), with_attributes(Payment(5), label="500 cents"), Payment(500)),
        (Payment(5, "ada"), Payment(5, "ada"), Payment(5, "grace")),
        (Payment(5), Payment(5), Refund(5)),
        (Payment.Request(5), Payment.Request(5), Refund.Request(5)),
        (Payment, Payment, Refund),
        (Payment.__init__, Payment.__init__, Money.__init__),
        (Money(5, "USD"), Money(5, "USD"), Money(5, "EUR")),
        (Amount(5), Amount("5.0"), with_attributes(Amount(5), currency="JPY")),
        (Form(a=1, b=2), Form(b=2, a=1), {"a": 1, "b": 2}),
        (ValueError("a"), ValueError("a"), ValueError("b")),
        (adder(5), adder(5), adder(500)),
        (lambda: 5, lambda: 5, lambda: 500),
        (functools.partial(max, 5), functools.partial(max, 5), functools.partial(min, 5)),
    ],
)
def test_arguments_are_compared_by_value(first, retry, other):
    """The retry may have parsed its request again, in another process or release."""
    assert is_retry(first, retry)
    assert not is_retry(first, other)


def dataclass_with(factory, compare=True):
    own = "own", Any, dataclasses.field(default_factory=factory, compare=compare)
    return dataclasses.make_dataclass("Order", [("amount", int), own])


def attrs_with(factory, compare=True):
    own = attrs.field(factory=factory, eq=compare)
    return attrs.make_class("Order", {"amount": attrs.field(), "own": own}, slots=True)


def pydantic_dataclass_with(factory, compare=True):
    return pydantic.dataclasses.dataclass(dataclass_with(factory, compare))


def struct_with(factory):
    own = "own", Any, msgspec.field(default_factory=factory)
    return msgspec.defstruct("Order", [("amount", int), own])


def model_with(factory):
    own = Any, pydantic.Field(default_factory=factory)
    return pydantic.create_model("Order", amount=int, own=own)


@pytest.mark.parametrize(
    "define", [dataclass_with, attrs_with, pydantic_dataclass_with, struct_with]
)
def test_a_field_with_a_factory_counts_and_the_error_names_it(define):
    """These classes do not show whether the caller has set the id. `amount` has no default, so it
    is the same in a retry."""
    order = define(uuid4)
    assert is_retry(order(5, UUID(int=1)), order(5, UUID(int=1)))
    assert not is_retry(order(5, UUID(int=1)), order(5, UUID(int=2)))
    message = rejection([order(5)], [order(5)])
    assert "Order.own" in message
    assert "Order.amount" not in message


@pytest.mark.parametrize("define", [dataclass_with, attrs_with, pydantic_dataclass_with])
@pytest.mark.parametrize("factory", [uuid4, lambda: (n for n in [1])], ids=["id", "unreadable"])
def test_a_field_that_is_declared_not_to_count_may_differ(define, factory):
    order = define(factory, compare=False)
    assert is_retry({"batch": [order(5)]}, {"batch": [order(5)]})
    assert not is_retry({"batch": [order(5)]}, {"batch": [order(6)]})


@dataclasses.dataclass
class Transfer:
    amount: Decimal | None = None
    payee: UUID | None = None
    id: str = ""

    def __post_init__(self):
        self.amount, self.id = self.amount and round(self.amount, 2), self.id or uuid4().hex


def test_a_hook_exempts_no_field():
    """The hook rounds the amount, leaves the payee alone, and makes an id if it gets none."""
    first = Transfer(Decimal(5), UUID(int=1), "a")
    assert is_retry(first, Transfer(Decimal("5.001"), UUID(int=1), "a"))
    assert not is_retry(first, Transfer(Decimal(500), UUID(int=1), "a"))
    assert not is_retry(first, Transfer(Decimal(5), UUID(int=2), "a"))
    assert "Transfer.id" in rejection(Transfer(), Transfer())


@pytest.mark.parametrize(
    "factory",
    [
        uuid4,
        secrets.token_hex,
        time.time_ns,
        lambda: (uuid4(), datetime.now(UTC)),
        lambda: pydantic.HttpUrl(f"https://a.test/{uuid4()}"),
        lambda: model_with(uuid4)(amount=1),
    ],
)
def test_what_pydantic_has_filled_in_does_not_count(factory):
    order = model_with(factory)
    assert is_retry([order(amount=5)], [order(amount=5)])
    assert not is_retry([order(amount=5)], [order(amount=6)])


def test_an_id_counts_if_a_model_was_given_it_and_a_saved_model_is_a_retry():
    """A handler whose call has failed puts the model into a queue, with the id that it has made."""
    order = model_with(secrets.token_hex)
    first = order(amount=5)
    saved = order.model_validate_json(first.model_dump_json())
    assert is_retry(first, saved)
    assert is_retry(saved, first)
    assert not is_retry(saved, order(amount=5, own="another id"))
    assert not is_retry(first, order(amount=5, own="another id"))


@pytest.mark.parametrize(
    ("factory", "change"),
    [
        (list, list.append),
        (lambda: Payment(5), lambda payment, to: setattr(payment, "to", to)),
        (lambda: ([],), lambda pair, item: pair[0].append(item)),
    ],
)
def test_a_filled_value_counts_if_it_can_be_changed_in_place(factory, change):
    """pydantic does not notice such a change, and still says that the field was not set."""
    tea, cake = (model_with(factory)(amount=5) for _ in range(2))
    assert is_retry(tea, cake)
    change(tea.own, "tea")
    change(cake.own, "cake")
    assert not is_retry(tea, cake)


def test_a_value_that_a_frozen_model_has_assigned_counts():
    """pydantic says that `cents` was not set, but it would have filled in nothing other than 0."""

    class Price(pydantic.BaseModel, frozen=True):
        cents: int = 0

        def __init__(self, euros):
            super().__init__()
            object.__setattr__(self, "cents", 100 * euros)

    assert is_retry(Price(5), Price(5))
    assert not is_retry(Price(5), Price(500))


@pytest.mark.parametrize("of_field", [True, None], ids=["the field", "the model"])
def test_an_id_that_pydantic_has_made_by_validating_a_default_does_not_count(of_field):
    class Order(pydantic.BaseModel, validate_default=not of_field):
        id: UUID | None = pydantic.Field(None, validate_default=of_field)
        make_id = pydantic.field_validator("id")(lambda id: id or uuid4())

    assert Order().id != Order().id
    assert is_retry(Order(), Order())


def test_the_extra_fields_and_private_attributes_of_a_model_count():
    class Form(pydantic.BaseModel, extra="allow"):
        cents: int = pydantic.Field(0, alias="Cents")
        _user: str = ""

    assert is_retry(Form(item="tea"), Form(item="tea"))
    assert not is_retry(Form(item="tea"), Form(item="cake"))
    assert not is_retry(Form(Cents=5, cents=0), Form(Cents=500, cents=0))
    other = Form()
    other._user = "ada"
    assert not is_retry(Form(), other)


class Stamped:
    def __init__(self, cents):
        self.cents, self.nonce = cents, uuid4()


class Declared(Stamped):
    def __getstate__(self):
        return {"cents": self.cents}


def test_a_plain_class_declares_what_counts_as_it_does_for_pickle():
    assert "Stamped.nonce" in rejection(Stamped(5), Stamped(5))
    assert is_retry(Declared(5), Declared(5))
    assert not is_retry(Declared(5), Declared(6))


class Manager(SimpleNamespace):
    def __enter__(self): ...

    def __exit__(self, *_): ...


def test_a_resource_holds_no_data():
    """Each retry has its own."""
    logger = logging.getLogger("shop")
    with socket.socket() as channel:
        database = sqlite3.connect(":memory:")
        database.close()
        for make in (
            lambda: channel,
            lambda: database,
            threading.Lock,
            mock.MagicMock,
            lambda: logging.LoggerAdapter(logger, {"request": uuid4()}),
            threading.RLock,
            lambda: quorate.AsyncClient("127.0.0.1:1"),
            lambda: quorate.AsyncClient("127.0.0.1:1").lock("seats"),
        ):
            assert is_retry([make(), 5], [make(), 5])
            assert is_retry([make(), 5], [None, 5])
            assert not is_retry([make(), 5], [make(), 6])


def test_data_counts_beside_a_resource_and_in_a_context_manager():
    """Neither a lock nor `__enter__` shows that an object holds no data, nor do both together."""
    for make in (
        lambda cents: Payment(cents, threading.Lock()),
        lambda cents: Manager(cents=cents),
        lambda cents: Manager(cents=cents, lock=threading.Lock()),
    ):
        assert is_retry(make(5), make(5))
        assert not is_retry(make(5), make(500))


def test_data_counts_although_a_unit_of_work_refers_to_it_too():
    """The unit of work has the payment before its lock, and the payment refers to itself."""

    def arguments(euros):
        payment = Payment(euros)
        payment.to = payment
        return [Manager(pending=payment, release=threading.Lock()), payment]

    assert is_retry(arguments(5), arguments(5))
    assert not is_retry(arguments(5), arguments(500))


def test_data_that_cannot_be_read_is_never_taken_for_a_retry(tmp_path):
    """The digest must not consume the generator or the file, which the first call will read."""
    lines = (line for line in ["tea"])
    assert "generator" in rejection(Payment(5, lines), Payment(5, lines))
    assert list(lines) == ["tea"]
    (tmp_path / "order").write_text("tea")
    with (tmp_path / "order").open() as file:
        assert not is_retry(file, file)
        assert file.read() == "tea"
    with tempfile.NamedTemporaryFile(dir=tmp_path) as wrapper:
        assert not is_retry(wrapper, wrapper)


@dataclasses.dataclass
class Card:
    number: str


class MaskedCard(Card):
    number = property(
        lambda self: vars(self)["number"][-4:], lambda self, text: vars(self).update(number=text)
    )


class Query(dict):
    def items(self):
        return [(key, values[-1]) for key, values in super().items()]


@numbers.Integral.register
class Count(Declared):
    """Claims to be a number, but cannot be converted to one."""


class Share(Declared):
    """Can be converted like a number, but does not claim to be one."""

    def as_integer_ratio(self):
        return self.cents, 100


@pytest.mark.parametrize(
    "make",
    [lambda n: MaskedCard(f"{n}0000"), lambda n: Query(cents=[n, 0]), Count, Share],
    ids=["a masked field", "a dict that hides values", "no conversion", "no number"],
)
def test_the_stored_data_counts_whatever_the_methods_of_a_class_show(make):
    assert is_retry(make(5), make(5))
    assert not is_retry(make(5), make(6))


def later_width(*args):
    class Width(NamedTuple):
        cm: int
        is_exact: bool = False

    return Width(*args)


@pytest.mark.parametrize(
    ("first", "retry", "other"),
    [
        (Payment.Request, Payment.Request, Refund.Request),
        (json, json, os),
        (time.monotonic, time.monotonic, time.monotonic_ns),
        (re.compile("a"), re.compile("a"), re.compile("b")),
        (Width(5), later_width(5), later_width(5, True)),
        (NOON.replace(tzinfo=None), NOON.replace(tzinfo=None), NOON.replace(hour=1, tzinfo=None)),
        (
            NOON.time().replace(tzinfo=cst(8)),
            NOON.time().replace(tzinfo=timezone(timedelta(hours=8))),
            NOON.time().replace(tzinfo=cst(-6)),
        ),
        (Decimal("0E+999"), 0, Decimal("1E+999")),
        (Decimal("1E+400"), 10**400, Decimal("1E+401")),
    ],
    ids=[
        "nested class", "module", "built-in function", "pattern", "named tuple with a new field",
        "naive datetime", "time with an offset", "zero with an exponent", "largest exact exponent",
    ],
)  # fmt: skip
def test_unusual_arguments_are_compared_by_value(first, retry, other):
    assert is_retry(first, retry)
    assert not is_retry(first, other)


def test_the_order_of_an_ordered_dict_counts():
    """These are two routes, and Python calls them unequal too."""
    stops = [("Oslo", 1), ("Rome", 2)]
    assert is_retry(OrderedDict(stops), OrderedDict(stops))
    assert not is_retry(OrderedDict(stops), OrderedDict(stops[::-1]))


def test_an_archive_is_no_resource():
    """It is a context manager that `pickle` cannot save, like a connection, but it holds data."""
    with zipfile.ZipFile(io.BytesIO(), "w") as one, zipfile.ZipFile(io.BytesIO(), "w") as other:
        one.writestr("refund", "5")
        other.writestr("refund", "500")
        assert not is_retry(one, other)


def test_a_default_that_cannot_be_read_does_not_reject_a_retry():
    signature = inspect.signature(lambda lines=(line for line in ""): None)
    for args in (), (["tea"],), (signature.parameters["lines"].default,):
        assert digest_of(signature, args, {}) == digest_of(signature, args, {})


def test_objects_that_refer_to_each_other_are_compared():
    """Each of 30 guests knows all others, so there are more than 29! paths through them."""

    def party(last_name):
        guests = [SimpleNamespace(name=name) for name in [*range(29), last_name]]
        for guest in guests:
            guest.friends = list(guests)
        return guests[0]

    assert is_retry(party("ada"), party("ada"))
    assert not is_retry(party("ada"), party("grace"))


def test_it_does_not_matter_whether_equal_parts_are_one_object():
    seat = Payment(5, [1])
    assert is_retry([seat, seat], [Payment(5, [1]), Payment(5, [1])])


def test_the_arguments_of_a_decorator_with_other_parameters_are_compared():
    signature = inspect.signature(lambda amount: None)
    first, retry, other = (digest_of(signature, (5, user), {}) for user in ("ada", "ada", "grace"))
    assert first == retry != other


def test_a_release_may_rename_a_parameter_or_add_one_with_a_default():
    def later(*args, **kwargs):
        signature = inspect.signature(lambda amount, note="", *, is_urgent=False: None)
        return digest_of(signature, args, kwargs)

    assert digest(5) == later(amount=5) == later(5, "") == later(5, is_urgent=False)
    assert later(5, "rent") != digest(5) != later(5, is_urgent=True)


def test_a_keyword_only_parameter_counts_by_its_name():
    """The later release has added a parameter in front of it."""
    releases = (lambda *, cents: None), (lambda *, note="", cents: None), (lambda *, euros: None)
    earlier, later, other = map(inspect.signature, releases)
    first = digest_of(earlier, (), {"cents": 5})
    assert digest_of(later, (), {"cents": 5}) == first != digest_of(other, (), {"euros": 5})


def test_two_calls_have_one_digest_exactly_if_their_data_is_equal_in_any_process(seeds):
    """Two processes with different hashes of strings build different values from each description.

    So the digest must depend on nothing but the description, and no two descriptions may share one.
    A model has a second digest with its random id, which must match no other call either.
    """
    count = 3000

    def digests_in_a_process(seed, variant):
        program = "support.recipes.generated_arguments"
        output = subprocess.check_output(
            [sys.executable, "-m", program, *map(str, (seed, count, variant))],
            env=os.environ | {"PYTHONPATH": str(TESTS), "PYTHONHASHSEED": str(variant)},
            timeout=HANG_S,
        )
        return json.loads(output)

    for seed in range(min(seeds(1), 10)):
        data, owners = descriptions(seed, count), {}
        assert len(set(data)) > count / 2
        one, other = (digests_in_a_process(seed, variant) for variant in (1, 2))
        for description, first, retry in zip(data, one, other, strict=True):
            assert first[0] == retry[0], description
            for value in first + retry:
                assert owners.setdefault(value, description) == description
        assert len({first[0] for first in one}) == len(set(data))


def test_digests_never_change():
    """Later releases, and later versions of Python, compare their digests with stored ones."""
    values = [1.5, b"a", NOON, date(2027, 1, 1), UUID(int=1), {Credit.CASH}, {"a": Order("ada", 2)}]
    pinned = [(162_459_677_103,), (105_123_283_353,), (529_750_278_738,), (244_900_139_950,)]
    assert [digest(it).values for it in (5, values, Payment(5), Money(5))] == pinned
    model = pydantic.create_model("Order", count=int)(count=2)
    pinned = [(166_022_186_069,), (839_385_288_916,)]
    assert [digest(it).values for it in (model, NOON.time())] == pinned


@dataclasses.dataclass
class Account:
    entries: int = 0

    @quorate.command
    def book(self, entry: Any) -> int:
        self.entries += 1
        return self.entries


@on_site
async def test_an_object_stores_both_digests_with_the_key(site):
    """One retry parses the request again, and the other loads the model that was saved."""
    order = model_with(uuid4)
    one, other = await site.open(Account), await site.open(Account)
    first = order(amount=5)
    assert await one.call_idempotent("17", Account.book, first) == 1
    for retry in order(amount=5), order(**first.model_dump()):
        assert await other.call_idempotent("17", Account.book, retry) == 1
    for request in order(amount=6), 5:
        with pytest.raises(quorate.KeyReused):
            await other.call_idempotent("17", Account.book, request)
