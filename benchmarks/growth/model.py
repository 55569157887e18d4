"""The classes of the replicated objects. Commands and scripts import them too."""

import dataclasses
from collections.abc import MutableMapping
from typing import Any

import quorate


@dataclasses.dataclass
class Order:
    customer: str
    cents: int
    tags: list[str]


@dataclasses.dataclass
class Shop:
    orders: MutableMapping[str, Order] = dataclasses.field(default_factory=dict)

    @quorate.command
    def add(self, key: str) -> None:
        self.orders[key] = Order(key, 1, [])

    @quorate.command
    def take_oldest(self) -> None:
        del self.orders[next(iter(self.orders))]

    def total(self) -> int:
        return sum(order.cents for order in self.orders.values())


def double(data: dict[str, Any]) -> None:
    for order in data["orders"].values():
        order["cents"] *= 2


@quorate.schema_changes(migrations=[double], former_names=["Shop"])
@dataclasses.dataclass
class MigratedShop:
    orders: MutableMapping[str, Order] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass
class Tally:
    count: int = 0

    @quorate.command
    def add(self) -> None:
        self.count += 1

    @quorate.command
    def add_all(self, orders: list[Order]) -> None:
        self.count += len(orders)
