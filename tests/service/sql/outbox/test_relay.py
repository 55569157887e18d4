"""The relay on simulated hosts, in virtual time."""

from __future__ import annotations

import asyncio
import contextlib
import sqlite3
import time
import uuid
from collections.abc import Awaitable, Callable, Iterator
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, fence
from quorate.service.client.async_client import store_of
from quorate.service.sql.outbox.relay import Relay
from quorate.service.sql.status import OutboxStatus, read_statuses
from quorate.sql import Outbox, OutboxMessage, create_inbox, create_outbox, record_once
from quorate.testing import World, run_seed, start_service
from service.mistakes.table import Immediate
from service.patches import patched
from service.sql.outbox.promises import MUTANTS, Promise, always, broken_promises

pytestmark = pytest.mark.slow

OUTBOX = Outbox("orders")
Handler = Callable[[OutboxMessage], Awaitable[None]]


class Shop:
    """A database in memory, a store, and hosts that relay."""

    def __init__(self, world: World, uri: str, database: sqlite3.Connection) -> None:
        self._world = world
        self._uri = uri
        self.database = database
        self.endpoints = start_service(world, ["n1"])

    def send(self, payload: object, key: str | None = None) -> str:
        with self.database:
            return OUTBOX.send(self.database, payload, key=key)

    def relay(self, host: str, handler: Handler, **options: Any) -> None:
        async def connect() -> sqlite3.Connection:
            return sqlite3.connect(self._uri, uri=True, factory=Immediate)

        async def program() -> None:
            client = AsyncClient(self.endpoints)
            OUTBOX.relay(client, connect, ttl=1, **options)(handler)
            await client.run()

        self._world.host(host).run(program)

    async def statuses(self) -> Any:
        async with AsyncClient(self.endpoints) as client:
            return await read_statuses(store_of(client))


@contextlib.contextmanager
def open_shop(world: World, uri: str) -> Iterator[Shop]:
    with contextlib.closing(sqlite3.connect(uri, uri=True)) as database:
        create_outbox(database)
        create_inbox(database)
        yield Shop(world, uri, database)


@pytest.fixture
def simulate() -> Any:
    def run(scenario: Any, seed: int = 0) -> Any:
        uri = f"file:{uuid.uuid4()}?mode=memory&cache=shared"

        async def in_shop(world: World) -> Any:
            with open_shop(world, uri) as shop:
                return await scenario(world, shop)

        result = run_seed(in_shop, seed)
        assert result.error is None, result.error
        return result.result

    return run


async def under_faults(world: World, shop: Shop) -> set[Promise]:
    effects = []

    async def receive(message: OutboxMessage) -> None:
        await asyncio.sleep(0.02)
        if world.draw.random() < 0.1:
            raise ConnectionError("the request was lost")
        with shop.database:
            if record_once(shop.database, message.id):
                effects.append(message.id)
        await asyncio.sleep(0.02)
        if world.draw.random() < 0.1:
            raise TimeoutError("the answer was lost")

    for host in "ab":
        shop.relay(host, receive, backoff=0.2)
    world.random_faults(["a", "b", "n1"], for_s=10, kinds=["crash", "pause", "isolation"])
    sent = []
    for _ in range(100):
        key = world.draw.choice("xyz")
        sent.append((shop.send({}, key), key))
        await asyncio.sleep(0.1)
    for _ in range(600):
        if not shop.database.execute("SELECT 1 FROM quorate_outbox").fetchall():
            break
        await asyncio.sleep(0.5)
    return broken_promises(sent, effects)


def test_the_promises_hold_under_faults_of_relays_and_store(simulate: Any, seeds: Any) -> None:
    for seed in range(seeds(3)):
        assert simulate(under_faults, seed) == set(), seed


@pytest.mark.parametrize("name", [name for name in MUTANTS if name != "no-lock-on-keys"])
def test_seeds_detect_a_missing_guard(name: str, simulate: Any) -> None:
    """SQLite has one writer at a time, so test_outbox.py has the mutant without the lock."""
    with patched(MUTANTS[name].patch):
        assert any(MUTANTS[name].breaks in simulate(under_faults, seed) for seed in range(5))


@pytest.mark.parametrize(
    ("mend", "then"), [(OUTBOX.requeue, ["bad", "next"]), (OUTBOX.discard, ["next"])]
)
def test_a_failing_message_backs_off_dies_and_holds_back_only_its_key(
    mend: Any, then: list[str], simulate: Any
) -> None:
    async def scenario(_: World, shop: Shop) -> None:
        failures: list[float] = []
        delivered = []

        async def receive(message: OutboxMessage) -> None:
            if message.payload == "bad" and len(failures) < 4:
                failures.append(time.time())
                raise ValueError("no such\0 address")
            delivered.append(message.payload)

        bad = shop.send("bad", "x")
        waiting = shop.send("next", "x")
        sent_at = time.time()
        shop.send("other", "y")
        shop.send("unordered")
        shop.relay("a", receive, attempts=4, backoff=2, poll=0.1)
        await asyncio.sleep(30)
        for number in range(3):
            assert (
                2**number <= failures[number + 1] - failures[number] + 0.01 <= 2 * 2**number + 0.2
            )
        assert delivered == ["other", "unordered"]
        [dead] = OUTBOX.dead(shop.database)
        assert (dead.id, dead.failures, dead.error) == (bad, 4, "ValueError: no such address")
        oldest = pytest.approx(sent_at, abs=0.01)
        assert await shop.statuses() == [OutboxStatus("orders", 1, oldest, 1)]

        with shop.database:
            assert not mend(shop.database, waiting)
            assert mend(shop.database, bad)
        await asyncio.sleep(3)
        assert delivered[2:] == then
        assert await shop.statuses() == [OutboxStatus("orders")]

    simulate(scenario)


def test_the_status_shows_a_message_on_which_the_function_hangs(simulate: Any) -> None:
    async def scenario(_: World, shop: Shop) -> None:
        async def hang(_: OutboxMessage) -> None:
            await asyncio.Event().wait()

        shop.relay("a", hang)
        await asyncio.sleep(5)
        shop.send("stuck")
        await asyncio.sleep(3)
        assert [status.backlog for status in await shop.statuses()] == [1]

    simulate(scenario)


async def count_dead_after_takeover(_: World, shop: Shop) -> int:
    async def fail_after_takeover(_: OutboxMessage) -> None:
        with shop.database:
            fence(shop.database, SimpleNamespace(name=OUTBOX.name, token=2**62))
        raise TimeoutError

    shop.send("order")
    shop.relay("a", fail_after_takeover, attempts=1)
    await asyncio.sleep(5)
    return len(OUTBOX.dead(shop.database))


def test_a_former_relay_cannot_give_up_on_a_message(simulate: Any) -> None:
    assert simulate(count_dead_after_takeover) == 0
    with mock.patch.object(Relay, "_fence", always):
        assert simulate(count_dead_after_takeover) == 1
