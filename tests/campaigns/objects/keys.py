"""Makes keyed calls at a steady rate on PostgreSQL with default settings, on a simulated clock.

Each hour, it retries one call of each of the last 24 hours, and none of them may run again. At the
first rejection, health must have warned for an hour, a lock and a put must still work, and a
shorter `idempotency_ttl` must end the rejections.

    python -m campaigns.objects.keys --rate 2 --hours 168
    python -m campaigns.objects.keys --rate 40 --hours 24 --exceeds
"""

import argparse
import asyncio
import math
import resource
import time
import uuid
from dataclasses import dataclass
from unittest import mock

import quorate
from quorate.store.transports.postgres.target import PostgresDatabase
from support.servers.postgres import Postgres
from support.waiting import HANG_S

BATCH_CALLS = 600


@dataclass
class Bank:
    balance: int = 0

    @quorate.command
    def deposit(self) -> str:
        """Return a receipt of 100 bytes."""
        self.balance += 1
        return str(self.balance).ljust(100)


class Clock:
    """The time of day on the host and in the store, which the campaign advances."""

    def __init__(self) -> None:
        self.elapsed_s, self._start = 0.0, time.time()

    def __call__(self) -> float:
        return self._start + self.elapsed_s


async def retry(bank, key: str, receipt: str) -> bool:
    """Repeat a call, which must not run again. Returns whether it still has its result."""
    try:
        assert await bank.call_idempotent(key, Bank.deposit) == receipt, "a retry ran again"
    except quorate.ResultDiscarded:
        return False
    return True


async def run(url: str, clock: Clock, rate: float, hours: int) -> bool:
    """Make the calls, and print a line for each hour. Returns whether any was rejected."""
    firsts: list[tuple[float, str, str]] = []
    warned_at = math.inf
    async with quorate.AsyncClient(url, timeout=HANG_S) as client:
        bank = client.replicated("bank", Bank)
        while clock.elapsed_s < 3600 * hours:
            keys = [str(uuid.uuid4()) for _ in range(BATCH_CALLS)]
            calls = [asyncio.create_task(bank.call_idempotent(key, Bank.deposit)) for key in keys]
            try:
                receipts = await asyncio.gather(*calls)
            except quorate.StoreFull as error:
                for call in calls:
                    call.cancel()
                print(f"{clock.elapsed_s / 3600:.1f} h: {error}")
                assert clock.elapsed_s - warned_at >= 3600
                print(f"health has warned since {warned_at / 3600:.1f} h")
                await bank.close()
                await check_remedy(client)
                return True
            await client.put("other", "data")
            has_warning = bool(client.health().problems)
            warned_at = min(warned_at, clock.elapsed_s) if has_warning else math.inf
            if clock.elapsed_s >= 3600 * len(firsts):
                firsts.append((clock.elapsed_s, keys[0], receipts[0]))
                recent = [it for it in firsts if clock.elapsed_s - it[0] <= 86_400]
                results = sum([await retry(bank, key, receipt) for _, key, receipt in recent])
                used_mib = (await client.info()).used_bytes >> 20
                peak_mib = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss >> 10
                print(
                    f"{len(firsts) - 1} h: {len(recent)} retries stopped, {results} with a result; "
                    f"store {used_mib} MiB; process at most {peak_mib} MiB; "
                    f"{'warning' if has_warning else 'no warning'}",
                    flush=True,
                )
            clock.elapsed_s += BATCH_CALLS / rate
    return False


async def check_remedy(client: quorate.AsyncClient) -> None:
    await client.put("large", bytes(500_000))
    async with client.lock("lock"), client.replicated("bank", Bank, idempotency_ttl=600) as bank:
        await bank.call(Bank.deposit)
        keys = (uuid.uuid4() for _ in range(BATCH_CALLS))
        await asyncio.gather(*(bank.call_idempotent(key, Bank.deposit) for key in keys))
    assert not client.health().problems
    print("a lock, a put and a plain call work, and a shorter idempotency_ttl ends the rejections")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rate", type=float, default=2, help="keyed calls per second")
    parser.add_argument("--hours", type=int, default=168)
    parser.add_argument("--exceeds", action="store_true", help="expect a rejection")
    options, clock = parser.parse_args(), Clock()
    with Postgres() as server:
        url = server.create_database().url()
        with (
            mock.patch("time.time", clock),
            mock.patch.object(PostgresDatabase, "known_time", clock),
        ):
            is_rejected = asyncio.run(run(url, clock, options.rate, options.hours))
    assert is_rejected == options.exceeds


if __name__ == "__main__":
    main()
