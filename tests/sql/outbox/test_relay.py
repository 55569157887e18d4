"""The relay on simulated hosts, in virtual time."""

import asyncio
import time
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate import fence
from quorate.sql import OutboxMessage, record_once
from quorate.sql.outbox.relay import Relay
from quorate.sql.outbox.schema import now_ms
from quorate.sql.status import OutboxStatus
from support.simulator import World
from support.sql.outbox.promises import (
    MUTANTS,
    REPEATING,
    Call,
    Promise,
    always,
    broken_promises,
    broken_schedules,
)
from support.sql.outbox.shop import OUTBOX, Shop, simulate
from support.system.patches import patched


async def under_faults(world: World, shop: Shop) -> set[Promise]:
    effects = []
    calls = []

    async def receive(message: OutboxMessage) -> None:
        await asyncio.sleep(0.02)
        if world.draw.random() < 0.1:
            raise ConnectionError("the request was lost")
        with shop.database:
            if message.scheduled is not None:
                scheduled = round(message.scheduled.timestamp() * 1000)
                calls.append(Call(message.id, message.key, scheduled, now_ms()))
            elif record_once(shop.database, message.id):
                effects.append(message.id)
        await asyncio.sleep(0.02)
        if world.draw.random() < 0.1:
            raise TimeoutError("the answer was lost")

    concurrency = world.draw.choice([1, 4])
    for host in "ab":
        # The processes that share a SQLite file are on one machine, and have one clock.
        clocks = world.host(host).clocks
        clocks.jump(time.time() - clocks.wall())
        shop.relay(host, receive, backoff=0.2, concurrency=concurrency)
    world.random_faults(["a", "b", "n1"], for_s=10, kinds=["crash", "pause", "isolation"])
    shop.send({}, REPEATING, repeat=0.5, catch_up=1000, name="tick")
    sent, delayed = [], {}
    for number in range(100):
        key = world.draw.choice("xyz")
        sent.append((shop.send({}, key), key))
        if world.draw.random() < 0.05:
            shop.drop_connections()
        if number % 3 == 0:
            delay_ms = world.draw.randrange(3000)
            delayed[shop.send({}, key, delay=delay_ms / 1000)] = now_ms() + delay_ms
        await asyncio.sleep(0.1)
    await asyncio.sleep(3)
    end_ms = now_ms()
    for _ in range(600):
        if any(call.key == REPEATING and call.scheduled > end_ms for call in calls):
            with shop.database:
                OUTBOX.cancel(shop.database, "tick")
            if not shop.database.execute("SELECT 1 FROM quorate_outbox").fetchall():
                break
        await asyncio.sleep(0.5)
    return broken_promises(sent, effects) | broken_schedules(delayed, 500, calls)


def test_the_promises_hold_under_faults_of_relays_and_store(seeds: Any) -> None:
    for seed in range(seeds(3)):
        assert simulate(under_faults, seed) == set(), seed


@pytest.mark.parametrize("name", [name for name in MUTANTS if name != "no-lock-on-keys"])
def test_seeds_detect_a_missing_guard(name: str) -> None:
    """SQLite has one writer at a time, so test_outbox.py has the mutant without the lock."""
    with patched(MUTANTS[name].patch):
        assert any(MUTANTS[name].breaks in simulate(under_faults, seed) for seed in range(5))


@pytest.mark.parametrize(
    ("mend", "then"), [(OUTBOX.retry, ["bad", "next"]), (OUTBOX.discard, ["next"])]
)
def test_a_failing_message_backs_off_dies_and_holds_back_only_its_key(
    mend: Any, then: list[str]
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


def test_the_status_shows_a_message_on_which_the_function_hangs() -> None:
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


def test_a_former_relay_cannot_abandon_a_message() -> None:
    assert simulate(count_dead_after_takeover) == 0
    with mock.patch.object(Relay, "_fence", always):
        assert simulate(count_dead_after_takeover) == 1


def test_keys_are_delivered_concurrently_and_each_in_order() -> None:
    async def scenario(_: World, shop: Shop) -> None:
        running, peaks, delivered = set(), [], []

        async def receive(message: OutboxMessage) -> None:
            assert message.key not in running
            running.add(message.key)
            peaks.append(len(running))
            await asyncio.sleep(3600 if message.key == "hangs" else 0.1)
            running.remove(message.key)
            delivered.append((message.key, message.payload))

        for number in range(150):  # more than a batch, ahead of all others
            shop.send(number, "hangs")
        sent = [(str(key), number) for key in range(20) for number in range(5)]
        for key, number in sent:
            shop.send(number, key)
        shop.relay("a", receive, concurrency=8, attempts=1)
        await asyncio.sleep(5)  # one at a time would take 10 s
        assert sorted(delivered, key=lambda each: int(each[0])) == sent
        assert max(peaks) == 8

    simulate(scenario)


def test_a_relay_that_stops_gracefully_leaves_no_reservation_and_no_duplicate() -> None:
    async def scenario(_: World, shop: Shop) -> None:
        delivered = []

        async def receive(message: OutboxMessage) -> None:
            await asyncio.sleep(0.05)
            delivered.append(message.payload)

        for number in range(200):
            shop.send(number, str(number % 5))
        async with shop.client(receive, concurrency=3).lifespan():
            while len(delivered) < 50:
                await asyncio.sleep(0.01)
        left = shop.database.execute("SELECT payload, due FROM quorate_outbox").fetchall()
        assert {due for _, due in left} == {0}
        assert sorted([*delivered, *(int(payload) for payload, _ in left)]) == list(range(200))

    simulate(scenario)
