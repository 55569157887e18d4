"""What objects, state machines, proposals, groups and `FileDirectory` store."""

import contextlib
import enum
import sqlite3
from collections import Counter, OrderedDict, deque
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any, NamedTuple
from unittest import mock
from uuid import UUID
from zoneinfo import ZoneInfo

import quorate
from quorate.recipes.objects.offline.journal import DATABASE_FILE
from quorate.recipes.state_machines import snapshotter
from quorate.sql import FileDirectory
from quorate.store.api import key_layout
from support.recipes.bank import Counter as Visits

UNREACHABLE = "127.0.0.1:1"
BRANCH = "a-branch"
FEE = 2


class Size(enum.Enum):
    SMALL = 1
    LARGE = 2


class Place(NamedTuple):
    shelf: str
    row: int


@dataclass
class Article:
    name: str
    size: Size = Size.SMALL
    place: Place | None = None
    details: Any = None


@dataclass
class Coupon:
    name: str


TEA = Article(
    "tea",
    Size.LARGE,
    Place("A", 1),
    details=[
        (None, True, -1, 1 << 70, 0.5, "ü", b"\xff", Decimal("1.50"), UUID(int=7)),
        ({3, 1, 2}, frozenset({4}), deque([5], 9), Counter("aab"), OrderedDict(b=1), {"b": 1}),
        (date(2020, 1, 2), time(3, 4, 5), timedelta(1, 2, 3), datetime(2020, 1, 2, tzinfo=UTC)),
        datetime(2020, 10, 25, 2, 30, fold=1, tzinfo=ZoneInfo("Europe/Paris")),
    ],
)
"""Has a value of each kind that the codec knows."""


@quorate.schema_changes(renamed_fields={"orders": "sales"}, removed_fields=["rent"])
@dataclass
class Shop:
    articles: MutableMapping[str, Article] = field(default_factory=lambda: {"tea": TEA})
    sales: list[tuple[str, int]] = field(default_factory=list)
    owner: str = "ada"
    offer: Article | Coupon = field(default_factory=lambda: Coupon("spring"))

    @quorate.command
    def stock(self, article: Article) -> None:
        self.articles[article.name] = article

    @quorate.command
    def sell(self, name: str, *, price: int = 5) -> int:
        if name not in self.articles:
            raise LookupError(name)
        self.sales.append((name, self._total(price)))
        return len(self.sales)

    def _total(self, price: int) -> int:
        return price + FEE

    def summary(self) -> str:
        """The state, in a text that is the same with each version of Python."""
        return repr(
            ([*self.articles], self.articles["tea"] == TEA, self.sales, self.owner, self.offer)
        )


def snapshot_before_next_command() -> contextlib.AbstractContextManager[object]:
    """Let a copy that has not written yet store a snapshot, although none is due."""
    owner = snapshotter.Snapshotter
    return mock.patch.object(owner, "store_if_due", owner._store)


def record_object(client: quorate.Client, directory: Path) -> dict[str, Any]:
    """Leave a proposal, a snapshot and a log in each layer, and a pending tentative call."""
    client.propose("special offer", TEA)
    with client.replicated("shop", Shop, offline_directory=directory) as shop:
        shop.call(Shop.stock, Article("$5 rice"))  # its key is escaped
        shop.call_tentative(Shop.sell, "$5 rice")
    with client.state_machine("visits", Visits()) as visits:
        visits.submit(b"5")
    with client.state_machine("visits", Visits()) as visits, snapshot_before_next_command():
        visits.submit(b"2")
    with (
        client.replicated("shop", Shop, offline_directory=directory) as shop,
        snapshot_before_next_command(),
    ):
        shop.call(Shop.stock, TEA)
        shop.call(Shop.sell, "tea", price=9)
        shop.wait_committed(shop.call_tentative(Shop.sell, "salt").number)
        committed = shop.read(Shop.summary)
    with (
        quorate.Client(UNREACHABLE) as offline,
        offline.replicated("shop", Shop, offline_directory=directory) as shop,
    ):
        shop.call_tentative(Shop.sell, "tea")
        tentative = shop.read_tentative(Shop.summary)
    items = [item for prefix in key_layout.DATA_PREFIXES for item in client.range(prefix=prefix)]
    items.sort(key=lambda item: item.mod_revision)
    with contextlib.closing(sqlite3.connect(directory / DATABASE_FILE)) as database:
        return {
            "keys": {item.key.decode(): item.value.hex() for item in items},
            "directory": {DATABASE_FILE: "\n".join(database.iterdump())},
            "committed state": committed,
            "tentative state": tentative,
        }


def group_keys(client: quorate.Client) -> dict[str, str]:
    """The keys and values of a member that has sent one batch, without the numbers in the keys."""
    with client.join_group("market", {"name": "ada"}, messages=Article | str) as group:
        group.send(TEA, "closed")
        return {
            item.key.decode()
            .replace(f"{item.create_revision:016x}", "REVISION")
            .replace(f"{item.lease:x}", "LEASE"): item.value.hex()
            for item in client.range(prefix=key_layout.GROUPS_PREFIX)
        }


def record_prepared_file(root: Path) -> dict[str, str | None]:
    """The text of each file of a `FileDirectory` with a prepared branch; None for a directory."""
    uploads = FileDirectory(root)
    uploads.install()
    changes = uploads.begin(BRANCH)
    changes.write("2020/cat.txt", b"meow")
    uploads.prepare(BRANCH, changes)
    return {
        path.relative_to(root).as_posix(): path.read_text() if path.is_file() else None
        for path in sorted(root.rglob("*"))
    }
