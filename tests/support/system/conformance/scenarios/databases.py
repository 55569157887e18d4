"""The fence and the outbox, in SQLite."""

import contextlib
import itertools
import json
import sqlite3

from campaigns.ledger import new_ledger
from quorate.sql import Outbox, OutboxMessage, create_outbox
from support.programs import with_descendants
from support.system.conformance import holders
from support.system.conformance.stage import Stage
from support.waiting import HANG_S, eventually


async def a_paused_holder_doubles_a_row_unless_it_is_fenced(stage: Stage) -> None:
    fenced, unfenced = stage.path("fenced"), stage.path("unfenced")
    for path in (fenced, unfenced):
        new_ledger(path).close()
    arguments = "ledgers", stage.where, stage.name, fenced, unfenced
    async with stage.process(holders.__name__, *arguments) as former:
        assert json.loads(await former.stdout.readline()) == [1, 1]
        for each in (processes := with_descendants(former.pid)):
            each.suspend()
        await stage.outage()
        async with stage.client.lock(stage.name, ttl=HANG_S) as lock:
            for path, guard in ((fenced, lock), (unfenced, None)):
                holders.post(path, guard, holders.next_number(path, guard), "successor")
            assert former.returncode is None, f"the paused holder ended with {former.returncode}"
            former.stdin.write(b"\n")
            for each in processes:
                each.resume()
            report = json.loads(await former.stdout.readline())
    assert _rows(fenced) == [(1, "successor")]
    assert _rows(unfenced) == [(1, "successor"), (1, "former")]
    assert report == {"refused": True, "held": False}


def _rows(path: str) -> list[tuple[int, str]]:
    with contextlib.closing(sqlite3.connect(path)) as ledger:
        return ledger.execute("SELECT * FROM ledger ORDER BY rowid").fetchall()


async def an_outbox_is_delivered_in_order_by_one_relay_after_another(stage: Stage) -> None:
    outbox = Outbox(stage.name)
    numbers = itertools.count()
    delivered: list[tuple[str, int]] = []

    def connect() -> sqlite3.Connection:
        connection = sqlite3.connect(stage.path("db"), timeout=HANG_S)
        connection.execute("PRAGMA synchronous = OFF")  # `send` runs on the event loop
        return connection

    def relay(me: str) -> contextlib.AbstractAsyncContextManager[None]:
        client = stage.new_client()

        @outbox.relay(client, connect, ttl=HANG_S)
        def deliver(message: OutboxMessage) -> None:
            delivered.append((me, message.payload))

        return client.lifespan()

    async def send() -> int:
        number = next(numbers)
        with database:
            outbox.send(database, number, key="order")
        return number

    async def send_and_wait() -> int:
        number = await send()
        await eventually(lambda: delivered and delivered[-1][1] == number)
        return number

    with contextlib.closing(connect()) as database:
        create_outbox(database)
        async with contextlib.AsyncExitStack() as first:
            await first.enter_async_context(relay("a"))
            await send_and_wait()
            async with relay("b"):
                await stage.outage(send)
                last = await send_and_wait()
                await first.aclose()
                await send_and_wait()
    assert delivered == [*(("a", number) for number in range(last + 1)), ("b", last + 1)]
