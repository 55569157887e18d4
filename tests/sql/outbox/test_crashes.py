"""Messages that kill the process of the relay."""

import asyncio
import sqlite3
import subprocess
import sys
from collections import Counter
from contextlib import closing
from pathlib import Path

import pytest

from quorate.sql import OutboxMessage, create_outbox
from quorate.sql.outbox.isolation import CRASHES_MAX
from quorate.sql.outbox.relay import CRASHED
from support.simulator import World
from support.sql.outbox.shop import OUTBOX, Shop, simulate
from support.waiting import HANG_S


async def run_handlers(
    world: World, shop: Shop, durations_s: dict[str, float], **options: int
) -> tuple[Counter[str], list[str], list[str]]:
    """Messages named `kills…` end the process. Return the kills, the delivered and the dead."""
    kills, delivered = Counter[str](), []
    killing = asyncio.Queue[str]()

    async def receive(message: OutboxMessage) -> None:
        await asyncio.sleep(durations_s[message.payload])
        if message.payload.startswith("kills"):
            killing.put_nowait(message.payload)
            await asyncio.Event().wait()
        delivered.append(message.payload)

    for name in durations_s:
        shop.send(name, name)
    shop.relay("a", receive, backoff=0.1, **options)
    for _ in range(3000):
        await asyncio.sleep(0.02)
        if not killing.empty():
            kills[killing.get_nowait()] += 1
            while not killing.empty():
                killing.get_nowait()
            world.host("a").crash()
            world.host("a").restart()
        if len(set(delivered)) + len(OUTBOX.dead(shop.database)) == len(durations_s):
            break
    dead = OUTBOX.dead(shop.database)
    assert all(message.error == CRASHED for message in dead)
    return kills, sorted(set(delivered)), [message.payload for message in dead]


@pytest.mark.parametrize(("concurrency", "attempts"), [(1, 2), (8, 1), (8, 3)])
def test_only_the_messages_that_kill_are_blamed(concurrency: int, attempts: int) -> None:
    durations_s = {"a": 0.3, "b": 0.01, "kills": 0.1, "c": 0.3, "kills too": 0.2, "d": 0.3}

    async def scenario(world: World, shop: Shop) -> None:
        options = {"concurrency": concurrency, "attempts": attempts}
        kills, delivered, dead = await run_handlers(world, shop, durations_s, **options)
        assert (delivered, sorted(dead)) == (list("abcd"), ["kills", "kills too"])
        assert attempts <= min(kills.values()) <= max(kills.values()) == attempts + 1

    simulate(scenario)


def test_five_deaths_make_a_message_dead_however_many_attempts_remain() -> None:
    async def scenario(world: World, shop: Shop) -> None:
        outcome = await run_handlers(world, shop, {"kills": 0.1, "other": 0.1})
        assert outcome == ({"kills": 5}, ["other"], ["kills"])

    simulate(scenario)


def test_a_message_that_kills_slowly_gets_more_time_alone() -> None:
    async def scenario(world: World, shop: Shop) -> None:
        durations_s = {"kills": 3.0, "slow": 5.0}  # the ttl is 1 s
        kills, delivered, dead = await run_handlers(
            world, shop, durations_s, concurrency=2, attempts=1
        )
        assert (kills["kills"], delivered, dead) == (4, ["slow"], ["kills"])

    simulate(scenario)


def test_a_message_that_is_never_alone_is_blamed_in_the_end() -> None:
    async def scenario(world: World, shop: Shop) -> None:
        durations_s = {"hangs": 10_000.0, "kills": 0.1}
        kills, _, dead = await run_handlers(world, shop, durations_s, concurrency=2, attempts=1)
        assert kills["kills"] == CRASHES_MAX
        assert "kills" in dead

    simulate(scenario)


@pytest.mark.parametrize("error", [SystemExit(1), asyncio.CancelledError()], ids=repr)
def test_an_exception_that_would_end_a_task_is_a_failure(error: BaseException) -> None:
    async def scenario(_: World, shop: Shop) -> None:
        calls = []

        async def receive(message: OutboxMessage) -> None:
            calls.append(message.payload)
            if message.payload == "bad":
                raise error

        shop.send("bad")
        shop.send("good")
        shop.relay("a", receive, attempts=2, backoff=1)
        await asyncio.sleep(5)
        assert calls == ["bad", "good", "bad"]
        [dead] = OUTBOX.dead(shop.database)
        assert type(error).__name__ in dead.error

    simulate(scenario)


WORKER = """
import os, signal, sys
import quorate, quorate.sql

client = quorate.Client("./store", timeout=120)

@quorate.sql.Outbox("orders").relay(client, "sqlite:///db", attempts=1, ttl=1, poll=0.02)
def receive(message):
    print(message.payload, flush=True)
    if message.payload == "bad":
        {end}
    if message.payload == "last":
        os._exit(0)

client.run()
"""


@pytest.mark.nightly("os._exit(1)")
@pytest.mark.parametrize(
    ("end", "kills"),
    [("sys.exit(1)", 0), ("signal.raise_signal(signal.SIGKILL)", 2), ("os._exit(1)", 2)],
    ids=["sys.exit(1)", "SIGKILL", "os._exit(1)"],
)
def test_a_real_process_gets_past_the_message(end: str, kills: int, tmp_path: Path) -> None:
    with closing(sqlite3.connect(tmp_path / "db")) as database:
        create_outbox(database)
        with database:
            for payload in ("first", "bad", "last"):
                OUTBOX.send(database, payload, key=payload)
        command = [sys.executable, "-c", WORKER.format(end=end)]
        ended = [
            subprocess.run(command, cwd=tmp_path, capture_output=True, timeout=HANG_S, check=False)
            for _ in range(kills + 1)
        ]
        assert [each.returncode != 0 for each in ended] == [True] * kills + [False]
        assert b"".join(each.stdout for each in ended).count(b"bad") == max(kills, 1)
        if kills:  # after sys.exit, the process may end before it has recorded the failure
            assert [message.payload for message in OUTBOX.dead(database)] == ["bad"]
