"""What months of use do to objects: a large migration, many rooms, and a day of idempotent calls.

To run it: `PYTHONPATH=tests python -m campaigns.objects.longevity [migration] [rooms] [day]`.
"""

import asyncio
import multiprocessing
import os
import signal
import sys
import time
import uuid
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from typing import Any
from unittest import mock

import quorate
from quorate import AsyncClient
from quorate.client.async_client import core_of
from support.recipes.objects import copy_of
from support.recipes.releases import migrated
from support.servers.postgres import Postgres, role_url
from support.system.workload.setting import Violated
from support.waiting import HANG_S

WORKERS = 3
CALL_INTERVAL_S = 0.1
CONCURRENT_ROOMS = 20
MOVES = 100
RECEIPT_BYTES = 1000
GROWTH_MAX = 1.3


@dataclass
class Account:
    owner: str
    balance: int


@dataclass
class Ledger:
    accounts: MutableMapping[int, Account] = field(default_factory=dict)

    @quorate.command
    def open(self, numbers: range) -> None:
        self.accounts.update({number: Account(f"owner {number}", 1) for number in numbers})

    @quorate.command
    def deposit(self, number: int) -> None:
        self.accounts[number].balance += 1


@dataclass
class Room:
    scores: MutableMapping[str, int] = field(default_factory=dict)

    @quorate.command
    def move(self, player: str) -> str:
        self.scores[player] = self.scores.get(player, 0) + 1
        return str(self.scores[player]).ljust(RECEIPT_BYTES)


def _migrate(where: str, is_killed: bool) -> None:
    """In a new process: migrate the ledger, or die as soon as the others have to wait."""

    def to_cents(data: dict[str, Any]) -> None:
        if is_killed and copy_of(ledger)._committer._turns.has_place:
            os.kill(os.getpid(), signal.SIGKILL)
        time.sleep(3 * CALL_INTERVAL_S)  # so that even a small migration meets a conflict
        for account in data["accounts"].values():
            account["balance"] *= 100

    async def run() -> None:
        async with client, ledger:
            await ledger.call(Ledger.open, range(0))  # the first call commits the migration

    client = AsyncClient(where)
    ledger = client.replicated("ledger", migrated(Ledger, to_cents))
    asyncio.run(run())


async def migration(where: str, records: int, *, is_killed: bool) -> dict[str, Any]:
    """Migrate beside workers of the old release, and time their longest wait for a result."""
    waits_s: list[float] = []
    failures: list[Exception] = []
    process = multiprocessing.get_context("spawn").Process(target=_migrate, args=(where, is_killed))

    async def deposit(ledger: Any, number: int) -> bool:
        while True:
            try:
                await ledger.call(Ledger.deposit, number)
            except quorate.IncompatibleVersion:
                return False
            except (quorate.Overloaded, quorate.Unavailable, quorate.OutcomeUnknown) as error:
                failures.append(error)
            else:
                return True

    async def work(number: int) -> bool:
        async with AsyncClient(where) as client, client.replicated("ledger", Ledger) as ledger:
            await are_loaded.wait()
            while True:
                began_s, has_ended = time.monotonic(), process.exitcode is not None
                is_served = await deposit(ledger, number)
                waits_s.append(time.monotonic() - began_s)
                if has_ended or not is_served:
                    return is_served
                await asyncio.sleep(CALL_INTERVAL_S)

    async with (
        AsyncClient(where, timeout=HANG_S) as client,
        client.replicated("ledger", Ledger) as ledger,
    ):
        await ledger.call(Ledger.open, range(records))
    are_loaded = asyncio.Barrier(WORKERS + 1)
    async with asyncio.TaskGroup() as tasks:
        workers = [tasks.create_task(work(number)) for number in range(WORKERS)]
        await are_loaded.wait()
        process.start()
    await asyncio.to_thread(process.join)
    served = {worker.result() for worker in workers}
    if (process.exitcode, served) != (-signal.SIGKILL if is_killed else 0, {is_killed}):
        raise Violated("migrated", f"exit code {process.exitcode}, old release served: {served}")
    return {"records": records, "wait_s": round(max(waits_s), 1), "timeouts": len(failures)}


async def rooms(client: AsyncClient, count: int, batch: int = 1) -> dict[str, int]:
    """Play a game in each room, with `batch` concurrent calls, and measure the store."""
    numbers = iter(range(count))

    async def play() -> None:
        for number in numbers:
            async with client.replicated(f"rooms/{number}", Room) as room:
                for move in range(MOVES // batch):
                    player = "ab"[move % 2]
                    await asyncio.gather(*(room.call(Room.move, player) for _ in range(batch)))

    await asyncio.gather(*(play() for _ in range(CONCURRENT_ROOMS)))
    info = await client.info()
    return {"rooms": count, "batch": batch, "bytes": info.used_bytes, "quota": info.quota_bytes}


async def day(client: AsyncClient, hours: int, calls_per_minute: int) -> list[int]:
    """Make idempotent calls while their clock runs fast. Returns each hour's peak of the store."""
    began_at, minute, peaks = time.time(), 0, [0] * hours
    kind = type(core_of(client).target)
    with mock.patch.object(kind, "known_time", side_effect=lambda: began_at + 60 * minute):
        async with client.replicated("shop", Room, idempotency_ttl=600) as shop:
            for minute in range(60 * hours):
                keys = (uuid.uuid4() for _ in range(calls_per_minute))
                await asyncio.gather(*(shop.call_idempotent(key, Room.move, "a") for key in keys))
                peaks[minute // 60] = max(peaks[minute // 60], (await client.info()).used_bytes)
                await copy_of(shop)._snapshotter.store_if_due()  # a real minute has time for that
    if max(peaks[hours // 2 :]) > GROWTH_MAX * max(peaks[: hours // 2]):
        raise Violated("bounded", str(peaks))
    return peaks


async def _check(server: Postgres, part: str) -> Any:
    def new_store() -> str:
        return role_url(server.create_role_database(), server.port)

    async def on_new_store(measure: Any, *args: int) -> Any:
        async with AsyncClient(new_store(), timeout=HANG_S) as client:
            return await measure(client, *args)

    if part == "migration":
        return [await migration(new_store(), 100_000, is_killed=kills) for kills in (False, True)]
    if part == "rooms":
        return [await on_new_store(rooms, 100, 1), await on_new_store(rooms, 5000, 10)]
    return await on_new_store(day, 24, 10)


def main(parts: list[str]) -> None:
    """Run these parts. The rooms fail with StoreFull if they do not fit the default quota."""
    with Postgres() as server:
        for part in parts or ("migration", "rooms", "day"):
            print(part, asyncio.run(_check(server, part)), flush=True)


if __name__ == "__main__":
    main(sys.argv[1:])
