"""A handler says what its failure means, with `GiveUp` and `RetryAfter`."""

import asyncio
import runpy
import time
from datetime import UTC, datetime
from email.utils import formatdate
from pathlib import Path
from typing import Any

import pytest

from quorate import GiveUp, RetryAfter
from quorate.sql import OutboxMessage, create_outbox
from quorate.sql.connection import adapt
from quorate.sql.outbox.schema import now_ms
from quorate.sql.outbox.table import REQUESTED_WAIT, MessageTable
from support.meta.source import BLOCK, ROOT
from support.servers.drivers import DRIVERS
from support.servers.marks import driver_cases
from support.simulator import World
from support.sql.outbox.shop import OUTBOX, Shop, simulate


def test_a_handler_gives_up_or_waits_and_holds_back_only_its_key() -> None:
    """The backoff of up to 2 s is longer than the request of "brief", and shorter than the others.

    "always" asks for a wait each time, and so uses up its three attempts."""

    async def scenario(_: World, shop: Shop) -> None:
        calls: dict[str, list[float]] = {}

        async def receive(message: OutboxMessage) -> None:
            calls.setdefault(message.payload, []).append(time.time())
            if message.payload == "gone":
                raise GiveUp("410")
            if message.payload == "always":
                raise RetryAfter(5)
            if message.payload in ("busy", "brief") and not message.failures:
                raise RetryAfter(10 if message.payload == "busy" else 0)

        for key in "gone", "busy", "brief", "always":
            shop.send(key, key)
            shop.send(f"after {key}", key)
        shop.relay("a", receive, attempts=3, backoff=2)
        await asyncio.sleep(16)
        dead = [(it.payload, it.failures) for it in OUTBOX.dead(shop.database)]
        assert dead == [("gone", 1), ("always", 3)]
        assert calls.keys() == {"gone", "busy", "brief", "always", "after busy", "after brief"}
        assert 10 <= calls["busy"][1] - calls["busy"][0] < 11
        assert calls["after busy"][0] >= calls["busy"][1]
        assert 1 <= calls["brief"][1] - calls["brief"][0] < 3

    simulate(scenario)


@pytest.mark.parametrize("key", ["tenant", None])
def test_a_requested_wait_does_not_count_towards_the_age_of_the_backlog(key: str | None) -> None:
    """The alert for late messages reads this age. The receiver asks for 40 s, the relay is replaced
    in the meantime, and each delivery then takes 3 s. A message that simply fails does count."""

    async def scenario(world: World, shop: Shop) -> None:
        delivered = []

        async def receive(message: OutboxMessage) -> None:
            if message.payload == "broken":
                raise ConnectionError
            if message.payload == "first" and not message.failures:
                raise RetryAfter(40)
            await asyncio.sleep(3)
            delivered.append(message.payload)

        async def age_s() -> float:
            [status] = await shop.statuses()
            return time.time() - (status.oldest or time.time())

        shop.send("first", key)
        shop.send("second", key)
        shop.relay("a", receive)
        await asyncio.sleep(10)
        world.host("a").crash()
        shop.relay("b", receive)
        while len(delivered) < 2:
            assert await age_s() < 10
            await asyncio.sleep(2)
        shop.send("first", key)
        shop.send("broken", "another key")
        await asyncio.sleep(20)
        assert await age_s() == pytest.approx(20, abs=1)

    simulate(scenario)


def test_a_wait_that_has_ended_between_two_relays_does_not_count_either() -> None:
    """The wait ends after 20 s, and the next relay starts after 22 s. Its delivery is slow."""

    async def scenario(world: World, shop: Shop) -> None:
        async def receive(message: OutboxMessage) -> None:
            if not message.failures:
                raise RetryAfter(20)
            await asyncio.sleep(30)

        shop.send("first", "tenant")
        sent_s = time.time()
        shop.relay("a", receive)
        await asyncio.sleep(3)
        world.host("a").crash()
        await asyncio.sleep(19)
        shop.relay("b", receive)
        await asyncio.sleep(4)
        [status] = await shop.statuses()
        assert status.oldest - sent_s == pytest.approx(20, abs=1.5)

    simulate(scenario)


@pytest.mark.parametrize("name", driver_cases(["psycopg-cursor", "pymysql", "pymysql-mysql"]))
def test_each_server_leaves_a_waiting_key_out_of_the_age(
    name: str, request: pytest.FixtureRequest
) -> None:
    async def body(db: Any) -> None:
        create_outbox(db)
        table = MessageTable(adapt(db), OUTBOX.name)
        first, _ = (OUTBOX.send(db, {}, key="busy") for _ in range(2))
        await table.postpone(first, f"{REQUESTED_WAIT}429", now_ms() + 3_600_000)
        assert (await table.status()).oldest is None
        OUTBOX.send(db, {}, key="other")
        status = await table.status()
        assert (status.backlog, status.oldest) == (3, OUTBOX.waiting(db)[2].created.timestamp())

    DRIVERS[name].run(DRIVERS[name].new_database(request), body)


@pytest.mark.external
def test_the_webhook_of_the_guide(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """It caps a requested wait at an hour, and leaves an unreadable one to the backoff."""
    import httpx2

    blocks = BLOCK.finditer((ROOT / "docs/guides/outbox.md").read_text())
    [program] = [block[3] for block in blocks if block[2].split() == ["webhooks.py"]]
    monkeypatch.chdir(tmp_path)
    Path("webhooks.py").write_text(program)
    guide = runpy.run_path("webhooks.py")

    def deliver(status: int, retry_after: str | None = None) -> None:
        headers = {} if retry_after is None else {"Retry-After": retry_after}
        transport = httpx2.MockTransport(lambda _: httpx2.Response(status, headers=headers))
        payload = {"url": "https://receiver.example/", "event": {}}
        with httpx2.Client(transport=transport) as receiver:
            monkeypatch.setattr(httpx2, "post", receiver.post)
            guide["deliver"](OutboxMessage("id", "a", payload, datetime.now(UTC), 0, None, "hooks"))

    with guide["client"]:
        deliver(200)
        deliver(410)
        for status, error in (401, GiveUp), (500, httpx2.HTTPStatusError):
            with pytest.raises(error):
                deliver(status)
        tomorrow = formatdate(time.time() + 86_400, usegmt=True)
        for header, wait_s in {"120": 120, "9" * 20: 3600, tomorrow: 3600, "?": 0, None: 0}.items():
            with pytest.raises(RetryAfter) as caught:
                deliver(429, header)
            assert caught.value.seconds == wait_s
