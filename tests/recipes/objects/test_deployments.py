"""Edits of a program's code are deployed after a kill, rolled back, and run beside the old release.

Each release is a module that is compiled from the source below, with or without an edit. Its
processes are simulated hosts, which are killed and never close their copies.
"""

import asyncio
import functools
import itertools
import sys
from collections.abc import Callable
from types import ModuleType
from typing import Any, NamedTuple

import pytest

import quorate
from quorate.recipes.state_machines import snapshotter
from support.simulator import World, simulate, start_service

SOURCE = """
import collections, enum, logging, re, time, typing, uuid
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from decimal import Decimal
import pydantic, quorate

FEE = 1
PATTERN = re.compile("[a-z]+")
MIGRATIONS = []

def normalized(text):
    return text.lower()

class Customer(pydantic.BaseModel):
    name: str

Size = enum.Enum("Size", "SMALL LARGE")
Extras = enum.Flag("Extras", {"BOX": 1, "BOW": 2, "ALL": 3})

@dataclass
class Cash:
    fee: int = 0

class Card(Cash): ...
class Voucher(Cash): ...

@dataclass
class Line:
    cents: int
    gift: bool = False

@dataclass
class Order:
    customer: Customer
    lines: list[Line]
    note: str = ""
    size: Size = Size.LARGE
    extras: Extras = Extras.BOX | Extras.BOW
    deposit: Cash = field(default_factory=Cash)
    payment: Cash | Card = field(default_factory=Card)

@quorate.schema_changes(migrations=MIGRATIONS)
@dataclass
class Shop:
    orders: MutableMapping[int, Order] = field(default_factory=dict)
    latest: dict[str, Line] = field(default_factory=dict)
    history: list[Line] = field(default_factory=list)
    total: int = 0
    motto: str = "hello"

    @quorate.command
    def buy(self, number: int, name: str, cents: int = 10):
        if not PATTERN.fullmatch(normalized(name)):
            raise ValueError(name)
        cents += FEE
        self.orders[number] = Order(Customer(name=normalized(name)), [Line(cents)])
        self.latest.setdefault("any", Line(0)).cents = cents
        self.history.append(Line(cents))
        self.total += cents
        return self.receipt(number)

    @quorate.command
    def touch(self):
        for order in self.orders.values():
            order.lines.append(Line(0))
        self.orders[1] = self.orders.pop(1)
        self.history.insert(0, Line(0))

    @quorate.command
    def mark(self, number: int):
        pass

    def marks(self):
        return None

    def receipt(self, number):
        order = self.orders[number]
        assert (order.size, order.extras) == (Size.LARGE, Extras.BOX | Extras.BOW)
        assert (order.deposit, order.payment) == (Cash(), Card())
        return order.customer.name, int(order.lines[0].cents)

    def audit(self):
        receipts = {number: self.receipt(number) for number in self.orders}
        history = [int(line.cents) for line in self.history if line.cents]
        return receipts, history, int(self.total), int(self.latest["any"].cents)

KIND, NAME = Shop, "Al"
def buy(shop, number):
    return shop.call(Shop.buy, number, NAME)
"""


class Edit(NamedTuple):
    """Replacements in the source. `before` makes the old release, and `after` the new one."""

    after: dict[str, str]
    before: dict[str, str] | None = None

    @property
    def has_migration(self) -> bool:
        return "MIGRATIONS = []" in self.after


def with_field(anchor: str, declaration: str, mark: str, marks: str) -> dict[str, str]:
    """Add a field, a command that changes the field, and a read of all its changed values."""
    return {
        anchor: f"{anchor}\n    {declaration}",
        "        pass": f"        {mark}",
        "return None": f"return {marks}",
    }


def with_migration(body: str) -> dict[str, str]:
    return {"MIGRATIONS = []": f"def migrate(data):\n    {body}\nMIGRATIONS = [migrate]"}


def with_declaration(arguments: str) -> dict[str, str]:
    return {"=MIGRATIONS)": f"=MIGRATIONS, {arguments})"}


def retyped(old: str, new: str) -> Edit:
    """Change the declaration of a mapping in which both releases store items."""
    mark, marks = 'self.tags[f"${number}"] = 1', 'self.tags["$2"]'
    before, after = (with_field(ROOT, f"tags: {it}", mark, marks) for it in (old, new))
    return Edit(after, before)


EMPTY = "field(default_factory=dict)"
ROOT, LINE, ORDER = 'motto: str = "hello"', "gift: bool = False", 'note: str = ""'
FIELDS = {
    "at the root": with_field(ROOT, "tag: int = 0", "self.tag = number", "self.tag"),
    "that is a MutableMapping": with_field(
        ROOT,
        "tags: MutableMapping[int, int] = field(default_factory=dict)",
        "self.tags[number] = 1",
        "list(self.tags)",
    ),
    "of a record in a MutableMapping": with_field(
        ORDER,
        "tag: int = 0",
        "self.orders[number].tag = number",
        "{it.tag for it in self.orders.values() if it.tag}",
    ),
    "of a record in a dict": with_field(
        LINE, "tag: int = 0", 'self.latest["any"].tag = number', 'self.latest["any"].tag'
    ),
    "of a record in a list": with_field(
        LINE,
        "tag: int = 0",
        "self.history[-1].tag = number",
        "[(it.cents, it.tag) for it in self.history if it.tag]",
    ),
    "of a record in a list in a mapping": with_field(
        LINE,
        "tag: int = 0",
        "self.orders[number].lines[0].tag = number",
        "{(n, it.tag) for n, order in self.orders.items() for it in order.lines if it.tag}",
    ),
    "of a pydantic model": with_field(
        "BaseModel):\n    name: str",
        "tag: int = 0",
        "self.orders[number].customer.tag = number",
        "{it.customer.tag for it in self.orders.values() if it.customer.tag}",
    ),
    "with uuid4 at the root": with_field(
        ROOT, "id: uuid.UUID = field(default_factory=uuid.uuid4)", "pass", "self.id"
    ),
}
NESTED_UUID = with_field(
    ORDER, "id: uuid.UUID = field(default_factory=uuid.uuid4)", "pass", "self.orders[1].id"
)
EDITS = {
    "add a log line": Edit({"cents += FEE": "cents += FEE; logging.debug('sold')"}),
    "change a body": Edit({"cents += FEE": "cents = 2 * cents + FEE"}),
    "use the clock": Edit({"cents += FEE": "cents += time.time_ns() % 97"}),
    "change a helper": Edit({"text.lower()": "text.lower() * 2"}),
    "rename a helper": Edit({"normalized": "canonical"}),
    "change a constant": Edit({"FEE = 1": "FEE = 5"}),
    "make a pattern stricter": Edit({"[a-z]+": "[a-z]{3,}", '"Al"': '"Alan"'}),
    "add an argument": Edit(
        {"name: str, cents": "name: str, tip: int, cents", "NAME)": "NAME, 3)", "+= FEE": "+= tip"}
    ),
    "remove an argument": Edit({", cents: int = 10": "", "cents += FEE": "cents = 20"}),
    "reorder the arguments": Edit(
        {"number: int, name: str": "name: str, number: int", "number, NAME": "NAME, number"}
    ),
    "retype an argument": Edit(
        {"cents: int = 10": "cents: str = '12'", "cents += FEE": "cents = int(cents)"}
    ),
    "change the default of an argument": Edit({"cents: int = 10": "cents: int = 30"}),
    "change the default of a field": Edit({"total: int = 0": "total: int = 1000"}),
    "rename a command": Edit({"def buy(self": "def sell(self", "Shop.buy": "Shop.sell"}),
    "rename the class": Edit({"Shop": "Store"}),
    "rename nested classes": Edit({"Line": "Position", "Order": "Sale", "Customer": "Buyer"}),
    "reorder the fields": Edit({f"total: int = 0\n    {ROOT}": f"{ROOT}\n    total: int = 0"}),
    "turn a dict into a MutableMapping": Edit({"latest: dict": "latest: MutableMapping"}),
    "turn a MutableMapping into a dict": Edit({"orders: MutableMapping": "orders: dict"}),
    "change the default of a nested field": Edit({LINE: "gift: bool = True"}),
    "rename an enum": Edit({"Size": "Format"}),
    "add a member to an enum": Edit({"SMALL LARGE": "SMALL MEDIUM LARGE"}),
    "add a member to a flag": Edit({'"ALL": 3': '"CARD": 4, "ALL": 7'}),
    "add None to a field": Edit({"total: int": "total: int | None"}),
    "add None to a record": Edit({"customer: Customer": "customer: Customer | None"}),
    "add None to the items of a mapping": Edit({"[int, Order]": "[int, Order | None]"}),
    "turn an int into a float": Edit(
        {"total: int": "total: float", "    cents: int": "    cents: float"}
    ),
    "add str to an int": Edit({"total: int": "total: int | str"}),
    "turn a str into Any": Edit({"note: str": "note: typing.Any"}),
    "turn a list into a Sequence": Edit({"lines: list": "lines: typing.Sequence"}),
    "turn a Literal into a str": Edit({}, before={"note: str": "note: typing.Literal['', 'a']"}),
    "give a dict its arguments": retyped(f"dict = {EMPTY}", f"dict[str, typing.Any] = {EMPTY}"),
    "turn a defaultdict into a MutableMapping": retyped(
        "collections.defaultdict[str, int] = "
        "field(default_factory=lambda: collections.defaultdict(int))",
        f"MutableMapping[str, int] = {EMPTY}",
    ),
    "turn a Counter into a dict": retyped(
        "collections.Counter[str] = field(default_factory=collections.Counter)",
        f"dict[str, int] = {EMPTY}",
    ),
    "turn a set into a frozenset": Edit(
        {ROOT: "tags: frozenset[int] = frozenset({1})"},
        before={ROOT: "tags: set[int] = field(default_factory=lambda: {1})"},
    ),
    "add a large constant from a factory": Edit(
        with_field(LINE, "quota: int = field(default_factory=lambda: 5 << 30)", "pass", "None")
    ),
    "replace an unused member of an enum": Edit(
        {"SMALL": "HUGE"} | with_declaration("removed_members=['Size.SMALL']")
    ),
    "replace a field": Edit(
        {ROOT: "visits: int = 0"} | with_declaration("removed_fields=['motto']")
    ),
    "declare fields as renamed": Edit(
        {"total": "revenue", "orders": "sales", "history": "past"}
        | with_declaration("renamed_fields=dict(total='revenue', orders='sales', history='past')")
    ),
    "declare a nested field as renamed": Edit(
        {
            "lines": "parts",
            "class Order": "@quorate.schema_changes(renamed_fields={'lines': 'parts'})\n"
            "class Order",
        }
    ),
    "add a class to a union": Edit({"Cash | Card": "Voucher | Cash | Card"}),
    "turn a class into a union": Edit({"deposit: Cash": "deposit: Voucher | Cash"}),
    "remove a field of records that are replaced": Edit(
        {
            "@dataclass\nclass Line": "@quorate.schema_changes(removed_fields=['tag'])\n"
            "@dataclass\nclass Line",
            'setdefault("any", Line(0)).cents = cents': "update(any=Line(cents))",
        },
        before=with_field(LINE, "tag: int = 0", 'self.latest["any"].tag = number', "None"),
    ),
    "make a validator stricter": Edit(
        {
            "BaseModel):\n    name: str": "BaseModel):\n    name: str\n"
            "    @pydantic.field_validator('name')\n"
            "    def check(cls, name):\n        assert len(name) > 2\n        return name",
            '"Al"': '"Alan"',
        }
    ),
    "make a constraint stricter": Edit(
        {
            "BaseModel):\n    name: str": "BaseModel):\n    name: pydantic.constr(min_length=3)",
            '"Al"': '"Alan"',
        }
    ),
    **{f"add a field {where}": Edit(edit) for where, edit in FIELDS.items()},
    **{f"remove a field {where}": Edit({}, before=edit) for where, edit in FIELDS.items()},
    "add a field with uuid4 in a record": Edit(NESTED_UUID | with_migration("pass")),
    "remove a field with uuid4 in a record": Edit(
        with_migration("for it in data['orders'].values(): del it['id']"), before=NESTED_UUID
    ),
    "rename a field": Edit(
        {"total": "revenue"} | with_migration("data['revenue'] = data.pop('total')")
    ),
    "rename a nested field": Edit(
        {"lines": "parts"}
        | with_migration("for it in data['orders'].values(): it['parts'] = it.pop('lines')")
    ),
    "retype a field": Edit(
        {"total: int = 0": "total: Decimal = Decimal(0)"}
        | with_migration("data['total'] = str(data['total'])")
    ),
}


def compiled(name: str, replacements: dict[str, str], patch: pytest.MonkeyPatch) -> ModuleType:
    source = SOURCE
    for old, new in replacements.items():
        assert old in source
        source = source.replace(old, new)
    module = ModuleType(name)
    patch.setitem(sys.modules, name, module)
    exec(compile(source, name, "exec", dont_inherit=True), vars(module))
    return module


class Fleet:
    """The processes of both releases, and everything that has been acknowledged to them."""

    def __init__(self, world: World) -> None:
        self.receipts: dict[int, tuple[str, int]] = {}
        self._marks: dict[ModuleType, Any] = {}
        self._world = world
        self._numbers = itertools.count(1)
        self._copies: dict[str, Any] = {}

    async def on(self, host: str, release: ModuleType, work: Callable[..., Any]) -> Any:
        """Run a function with the copy of a host, which starts the release if it has no process."""

        async def program() -> Any:
            if host not in self._copies:
                client = quorate.AsyncClient()
                self._copies[host] = client.replicated("shop", release.KIND)
            return await work(release, self._copies[host])

        return await self._world.host(host).run(program)

    def kill(self, host: str) -> None:
        self._world.host(host).restart_s = None
        self._world.host(host).crash()

    async def buy(self, release: ModuleType, shop: Any) -> None:
        for _ in range(2):
            number = next(self._numbers)
            self.receipts[number] = await release.buy(shop, number)
            await shop.call(release.KIND.touch)

    async def mark(self, release: ModuleType, shop: Any) -> None:
        await shop.call(release.KIND.mark, max(self.receipts))
        self._marks[release] = await shop.read(release.KIND.marks)

    async def verify(self, release: ModuleType, shop: Any) -> None:
        receipts, history, total, latest = await shop.read(release.KIND.audit)
        assert receipts == self.receipts
        assert sorted(history) == sorted(cents for _, cents in receipts.values())
        assert (total, latest) == (sum(history), history[-1])
        if release in self._marks:  # the other release has kept the field that it lacks
            assert await shop.read(release.KIND.marks) == self._marks[release]

    async def serve(self, release: ModuleType, shop: Any) -> None:
        if self.receipts:
            await self.verify(release, shop)
        for work in (self.buy, self.verify, self.mark):
            await work(release, shop)

    async def is_locked_out(self, release: ModuleType, shop: Any) -> None:
        for work in (self.buy, self.verify):
            with pytest.raises(quorate.IncompatibleVersion, match=r"migration migrate.*upgrade"):
                await work(release, shop)


async def deploy_and_roll_back(fleet: Fleet, edit: Edit, old: ModuleType, new: ModuleType) -> None:
    rolled_back = fleet.is_locked_out if edit.has_migration else fleet.serve
    for host, release, work in (
        ("first", old, fleet.serve),
        ("deployed", new, fleet.serve),
        ("rolled-back", old, rolled_back),
        ("deployed-again", new, fleet.serve),
    ):
        await fleet.on(host, release, work)
        fleet.kill(host)


async def run_side_by_side(fleet: Fleet, edit: Edit, old: ModuleType, new: ModuleType) -> None:
    on_old = functools.partial(fleet.on, "old", old)
    on_new = functools.partial(fleet.on, "new", new)
    await on_old(fleet.serve)
    await on_new(fleet.serve)
    if edit.has_migration:
        await asyncio.gather(on_old(fleet.is_locked_out), on_new(fleet.buy))
    else:
        await asyncio.gather(on_old(fleet.buy), on_new(fleet.buy))
        await on_old(fleet.serve)
    await on_new(fleet.serve)


@pytest.mark.parametrize("course", [deploy_and_roll_back, run_side_by_side])
@pytest.mark.parametrize("name", EDITS)
def test_no_acknowledged_result_changes(
    name: str, course: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    edit = EDITS[name]
    old = compiled("old_release", edit.before or {}, monkeypatch)
    new = compiled("new_release", edit.after, monkeypatch)
    for limit in ("LOG_BYTES_MIN", "BUSY_LOG_BYTES_MIN"):  # so that both releases store snapshots
        monkeypatch.setattr(snapshotter, limit, 2000)

    async def scenario(world: World) -> None:
        start_service(world, ["n1"])
        await course(Fleet(world), edit, old, new)

    simulate(scenario, seeds=1)
