"""The cost of a delivery beside scheduled messages, and the throughput of concurrent deliveries.

    PYTHONPATH=.:tests python -m benchmarks.outbox > benchmarks/results/outbox.json

The outboxes that are compared take turns, so that other load on the machine affects them alike.
"""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import json
import os
import tempfile
import threading
import time
import uuid
from statistics import median
from typing import Any

import quorate
import quorate.sql
from benchmarks.commit import cpu_s
from benchmarks.machine import describe_machine
from quorate.service.sql.connection import adapt
from quorate.service.sql.outbox.schema import SCHEDULED
from support.servers.mariadb import MariaDB
from support.servers.postgres import Postgres
from support.servers.server import Database

ROUNDS = 3
MESSAGES = 1500
WAITING = (10, 100_000)
CALL_S = 0.1
CALLS_PER_WORKER = 30
KEYS = 200


class Shop:
    """A database with an outbox, in which `waiting` messages are scheduled for tomorrow."""

    def __init__(self, database: Database, store: str, waiting: int) -> None:
        self._database = database
        self._store = store
        self._outbox = quorate.sql.Outbox(uuid.uuid4().hex)
        with database.connect() as connection:
            quorate.sql.create_outbox(connection)
            for _ in range(10):
                self._outbox.send(connection, {"customer": 7}, delay=86_400)
            self._multiply(connection, waiting)
            connection.commit()

    def _multiply(self, connection: Any, waiting: int) -> None:
        """Copy the rows in the database, which is much faster than sending them."""
        sql = adapt(connection)
        columns = "id, outbox, payload, created, scheduled, due"
        count = 10
        while count < waiting:
            copies = f"SELECT md5(concat(slot, '{count}')), {columns} FROM {SCHEDULED}"
            insert = f"INSERT INTO {SCHEDULED} (slot, {columns}) {copies} LIMIT {waiting - count}"
            count += sql.run(sql.execute(insert))

    def deliver(
        self, count: int, call_s: float = 0, *, is_async: bool = False, **options: Any
    ) -> tuple[float, float]:
        """Return the deliveries per second, and the processor time of each in milliseconds."""
        concurrency = options.pop("concurrency", 1)
        with self._database.connect() as connection:
            for number in range(count):
                self._outbox.send(connection, number, key=str(number % KEYS), **options)
            connection.commit()
        begun, ended = itertools.count(1), itertools.count(1)
        marks: list[tuple[float, float]] = []
        done = threading.Event()

        def begin() -> None:
            if next(begun) == 1:
                marks.append((cpu_s(os.getpid()), time.monotonic()))

        def end() -> None:
            if next(ended) == count:
                marks.append((time.monotonic(), cpu_s(os.getpid())))
                done.set()

        def blocking(_: object) -> None:
            begin()
            if call_s:
                time.sleep(call_s)
            end()

        async def coroutine(_: object) -> None:
            begin()
            await asyncio.sleep(call_s)
            end()

        with quorate.Client(self._store, timeout=60) as client:
            relay = self._outbox.relay(client, self._database.url(), concurrency=concurrency)
            relay(coroutine if is_async else blocking)
            client.start()
            done.wait()
        (cpu_before, start), (stop, cpu_after) = marks
        return count / (stop - start), 1000 * (cpu_after - cpu_before) / count


def costs(shops: dict[int, Shop], **options: Any) -> list[dict[str, Any]]:
    rounds = [
        {waiting: shop.deliver(MESSAGES, **options) for waiting, shop in shops.items()}
        for _ in range(ROUNDS)
    ]
    return [
        {
            "waiting": waiting,
            "per_s": round(median(each[waiting][0] for each in rounds)),
            "cpu_ms": round(median(each[waiting][1] for each in rounds), 3),
            "ratio": round(median(each[waiting][1] / each[WAITING[0]][1] for each in rounds), 2),
        }
        for waiting in shops
    ]


def main() -> None:
    cost_rows, speed_rows = [], []
    for name, kind in ("PostgreSQL", Postgres), ("MariaDB", MariaDB):
        with contextlib.ExitStack() as stack:
            server = stack.enter_context(kind())
            store = stack.enter_context(tempfile.TemporaryDirectory())
            shops = {each: Shop(server.create_database(), store, each) for each in WAITING}
            for sent, options in ("for now", {}), ("with a delay", {"delay": 0}):
                found = costs(shops, **options)
                cost_rows += [{"database": name, "sent": sent, **row} for row in found]
            for concurrency, is_async in (1, False), (32, False), (32, True):
                per_s, _ = shops[WAITING[0]].deliver(
                    concurrency * CALLS_PER_WORKER,
                    CALL_S,
                    is_async=is_async,
                    concurrency=concurrency,
                )
                handler = "async def" if is_async else "def"
                row = {"database": name, "handler": handler, "concurrency": concurrency}
                speed_rows.append({**row, "per_s": round(per_s, 1)})
    setting = {"machine": describe_machine(), "load": round(os.getloadavg()[0], 1)}
    sizes = {"rounds": ROUNDS, "messages": MESSAGES, "keys": KEYS}
    print(json.dumps({**setting, **sizes, "costs": cost_rows, "speeds": speed_rows}, indent=1))


if __name__ == "__main__":
    main()
