"""The cost of a delivery beside scheduled messages, and the throughput of concurrent deliveries.

    PYTHONPATH=.:tests python -m benchmarks.outbox [ROUNDS MESSAGES]

The outboxes that are compared take turns, so that other load on the machine affects them alike.
"""

import asyncio
import contextlib
import itertools
import json
import os
import sys
import tempfile
import threading
import time
import uuid
from collections.abc import Iterator
from statistics import median
from typing import Any

import quorate
import quorate.sql
from benchmarks.machine import cpu_s, describe_machine
from benchmarks.speed.distant_cluster import DelayingProxy
from quorate.sql.connection import adapt
from quorate.sql.outbox.schema import SCHEDULED
from support.servers.mariadb import MariaDB
from support.servers.postgres import Postgres
from support.servers.server import Database

ROUNDS = 3
MESSAGES = 1500
WAITING = (10, 100_000)
CALL_S = 0.1
CALLS_PER_WORKER = 30
KEYS = 200
ROUND_TRIP_S = 0.04


class Shop:
    """A database with an outbox, in which `waiting` messages are scheduled for tomorrow."""

    def __init__(self, database: Database, store: str, waiting: int) -> None:
        self.database = database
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
        url = options.pop("url", self.database.url())
        with self.database.connect() as connection:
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
            relay = self._outbox.relay(client, url, concurrency=concurrency)
            relay(coroutine if is_async else blocking)
            client.start()
            done.wait()
        (cpu_before, start), (stop, cpu_after) = marks
        return count / (stop - start), 1000 * (cpu_after - cpu_before) / count


@contextlib.contextmanager
def distant_url(database: Database) -> Iterator[str]:
    """Yield a URL at which the database is `ROUND_TRIP_S` away."""
    proxy, port = DelayingProxy(["relay", "database"], ROUND_TRIP_S / 2), database.server.port
    with contextlib.closing(asyncio.new_event_loop()) as loop:
        loop.run_until_complete(proxy.start())
        proxy.register("database", ("127.0.0.1", port))
        thread = threading.Thread(target=loop.run_forever)
        thread.start()
        try:
            yield database.url().replace(f":{port}", f":{proxy.peers('relay')['database'][1]}")
        finally:
            loop.call_soon_threadsafe(loop.stop)
            thread.join()
            loop.run_until_complete(proxy.stop())


def costs(
    shops: dict[int, Shop], repeats: int, messages: int, **options: Any
) -> list[dict[str, Any]]:
    rounds = [
        {waiting: shop.deliver(messages, **options) for waiting, shop in shops.items()}
        for _ in range(repeats)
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


def main(rounds: int = ROUNDS, messages: int = MESSAGES) -> None:
    cost_rows, speed_rows, distant_rows = [], [], []
    for name, kind in ("PostgreSQL", Postgres), ("MariaDB", MariaDB):
        with contextlib.ExitStack() as stack:
            server = stack.enter_context(kind())
            store = stack.enter_context(tempfile.TemporaryDirectory())
            shops = {each: Shop(server.create_database(), store, each) for each in WAITING}
            for sent, options in ("for now", {}), ("with a delay", {"delay": 0}):
                found = costs(shops, rounds, messages, **options)
                cost_rows += [{"database": name, "sent": sent, **row} for row in found]
                shop = shops[WAITING[0]]
                with distant_url(shop.database) as url:
                    per_s, _ = shop.deliver(messages, url=url, **options)
                distant_rows.append({"database": name, "sent": sent, "per_s": round(per_s)})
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
    sizes = {"rounds": rounds, "messages": messages, "keys": KEYS}
    tables = {"costs": cost_rows, "speeds": speed_rows, "distant": distant_rows}
    print(json.dumps({**setting, **sizes, **tables}, indent=1))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
