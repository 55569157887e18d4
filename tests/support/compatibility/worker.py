"""A worker that shares an object, a state machine and jobs: `python worker.py STORE`.

Two releases run this file side by side, so it uses only documented names, and the syntax of the
oldest Python that a release has supported. For each line of input, it changes the object and the
machine, and prints a report. It prints each warning, too.
"""

import dataclasses
import datetime
import decimal
import enum
import json
import logging
import pathlib
import sys
import typing
import uuid
from datetime import date

import quorate

T = typing.TypeVar("T")


class Size(enum.Enum):
    SMALL = "small"
    LARGE = "large"


class Point(typing.NamedTuple):
    x: int
    y: float = 0.5


class Address(typing.TypedDict):
    street: str
    floor: typing.NotRequired[int]


@dataclasses.dataclass
class Box(typing.Generic[T]):
    content: T


@dataclasses.dataclass
class Order:
    """Has the annotations whose form at run time depends on the version of Python."""

    due: date
    items: list[str]
    size: Size | None = None
    note: typing.Optional[str] = None
    amount: typing.Union[int, str, None] = 1
    state: typing.Literal["open", "paid"] = "open"
    price: typing.Annotated[decimal.Decimal, "euros"] = decimal.Decimal("1.10")
    id: uuid.UUID = uuid.UUID(int=7)
    path: pathlib.PurePosixPath = pathlib.PurePosixPath("a/b")
    file: pathlib.Path = pathlib.Path("c")
    wait: datetime.timedelta = datetime.timedelta(days=1)
    place: Point = Point(1)
    address: Address = dataclasses.field(default_factory=lambda: {"street": "Main"})
    box: Box[frozenset[int]] = dataclasses.field(default_factory=lambda: Box(frozenset({2, 1})))
    parts: "list[Order]" = dataclasses.field(default_factory=list)

    def date(self) -> date:
        return self.due


@dataclasses.dataclass
class Shop:
    orders: dict[str, Order] = dataclasses.field(default_factory=dict)
    names: list[str] = dataclasses.field(default_factory=list)

    @quorate.command
    def add(self, name: str, order: Order) -> int:
        self.orders[name] = order
        self.names.append(name)
        return len(self.names)

    def list(self) -> list[str]:
        return [name for name in self.names if self.orders[name] == ORDER]


class Total:
    def __init__(self):
        self.total = 0

    def apply(self, command):
        self.total += int(command)
        return b"%d" % self.total

    def snapshot(self):
        return b"%d" % self.total

    def restore(self, snapshot):
        self.total = int(snapshot)


ORDER = Order(date(2027, 1, 8), ["tea"], Size.LARGE, parts=[Order(date.min, [])])
logging.basicConfig(stream=sys.stdout, level=logging.WARNING)
store = sys.argv[1]
client = quorate.Client(store, timeout=60)
shards = set()


@client.every(1)
def tick():
    pass


@client.cron("0 3 * * *", tz="Europe/Berlin")
def nightly():
    pass


@client.singleton("leader")
def lead(run):
    while not run.should_stop:
        run.sleep(60)


@client.sharded("indexer", shards=2)
def index(run):
    shards.add(run.shard)
    while not run.should_stop:
        run.sleep(60)
    shards.discard(run.shard)


with client, client.replicated("shop", Shop) as shop, client.state_machine("sum", Total()) as total:
    client.start()
    for line in sys.stdin:
        if name := line.strip():
            shop.call_idempotent(name, Shop.add, name, ORDER)
            total.submit(b"1")
        report = {
            "names": shop.read(Shop.list),
            "total": total.read(lambda machine: machine.total),
            "shards": len(shards),
            "problems": [str(problem) for problem in client.health().problems],
        }
        print(json.dumps(report), flush=True)
