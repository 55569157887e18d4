"""Makes calls with idempotency keys, in an object and in SQL. Each release can run this program.

`python -m support.compatibility.keyed_calls STORE DATABASE PREFIX` makes each request with a key
that has this prefix, and prints the outcomes. A further argument names a file, in which the program
records what it has stored. Each version since 0.2.0 has such a `keys.json`.
"""

import json
import sys
from collections import deque
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from uuid import UUID, uuid4

import psycopg
import pydantic

import quorate
import quorate.sql
from support.compatibility.recipes import TEA

CENTURY_S = 100 * 365 * 86_400


@dataclass
class Order:
    item: str
    id: UUID = field(default_factory=uuid4, compare=False)


class Model(pydantic.BaseModel):
    item: str
    id: UUID = pydantic.Field(default_factory=uuid4)


@pydantic.dataclasses.dataclass
class Checked:
    item: str
    count: int = pydantic.Field(default=1)


@dataclass
class Deposit:
    amount: int


def requests() -> dict[str, Any]:
    """Return the arguments of all calls. Each time, the models make new ids for themselves."""
    return {
        "number": 20,
        "records": {"entries": [Deposit(5), Deposit(6)]},
        "each type": TEA,
        "deque": deque([1]),
        "other object": SimpleNamespace(user="ada"),
        "pydantic dataclass": Checked("tea"),
        "given id": Model(item="tea", id=UUID(int=1)),
        "own id of a model": Model(item="tea"),
        "own id of a dataclass": Order("tea"),
    }


@dataclass
class Till:
    sales: int = 0

    @quorate.command
    def sell(self, request: Any) -> int:
        self.sales += 1
        return self.sales


def call_object(client: quorate.Client, prefix: str, arguments: dict[str, Any]) -> dict[str, str]:
    """Return for each request whether it ran, was taken for a retry, or was rejected."""
    outcomes = {}
    with client.replicated("till", Till, idempotency_ttl=CENTURY_S) as till:
        for name, request in arguments.items():
            before = till.read(lambda state: state.sales)
            try:
                sales = till.call_idempotent(prefix + name, Till.sell, request)
                outcomes[name] = "ran" if sales > before else "repeated"
            except quorate.InvalidValue:
                outcomes[name] = "rejected"
    return outcomes


def call_sql(
    client: quorate.Client, database: str, prefix: str, arguments: dict[str, Any]
) -> dict[str, str]:
    """Do the same with atomic commit."""
    outcomes = {}
    coordinator = quorate.sql.Coordinator(client, {"orders": database}, recover=False)
    with coordinator, psycopg.connect(database) as connection:
        coordinator.install()

        @coordinator.retrying(key=lambda name, _: prefix + name)
        def sell(tx: Any, name: str, request: Any) -> str:
            tx.enlist(connection)
            return "ran"

        for name, request in arguments.items():
            try:
                outcomes[name] = sell(name, request) or "repeated"
            except quorate.InvalidValue:
                outcomes[name] = "rejected"
    return outcomes


def main(store: str, database: str, prefix: str, recording: str = "") -> None:
    with quorate.Client(store, timeout=60) as client:
        outcomes = [
            call_object(client, prefix, requests()),
            call_sql(client, database, prefix, requests()),
        ]
        items = {
            item.key.decode(): item.value.hex() for item in client.range(prefix="quorate/objects/")
        }
    print(json.dumps(outcomes))
    if recording:
        with psycopg.connect(database) as connection:
            rows = [id for (id,) in connection.execute("SELECT id FROM quorate_keys ORDER BY id")]
        Path(recording).write_text(json.dumps({"object": items, "rows": rows}, indent=0) + "\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
