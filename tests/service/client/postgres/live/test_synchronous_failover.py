"""With a synchronous standby, a failover loses no acknowledged write, and no lock."""

from __future__ import annotations

import asyncio

import pytest

from quorate import AsyncClient, OutcomeUnknown, Unavailable
from support.servers.footprint import bounded_footprint
from support.servers.postgres import Postgres, Standby, role_url
from support.waiting import HANG_S, eventually

pytestmark = pytest.mark.slow


async def fail_over(url: str, primary: Postgres, standby: Standby, stall_s: float) -> None:
    async with (
        AsyncClient(url, timeout=HANG_S) as client,
        AsyncClient(url, timeout=stall_s) as impatient,
    ):
        holder, waiter = (client.lock("ledger", ttl=HANG_S) for _ in range(2))
        await holder.acquire()
        waiting = asyncio.create_task(waiter.acquire())

        async def is_queued() -> bool:
            return len(await client.locks()) == 2

        await eventually(is_queued)
        written = {f"key/{n:02}".encode(): await client.put(f"key/{n:02}", "") for n in range(50)}
        await asyncio.to_thread(standby.cut_off)
        with pytest.raises((OutcomeUnknown, Unavailable)):
            await impatient.put("unreplicated", "")
        await asyncio.to_thread(primary.kill)
        await asyncio.to_thread(standby.promote)

        assert {it.key: it.mod_revision for it in await client.range(prefix="key/")} == written
        assert holder.held
        assert not waiting.done()
        token = holder.token
        await holder.release()
        assert await waiting
        assert waiter.token > token
        await waiter.release()


# The long stall outlasts the time for which a client waits for one statement. PostgreSQL makes a
# commit visible if its wait for the standby is cancelled, and a retry must not then find it there.
@pytest.mark.nightly("15")
@pytest.mark.parametrize("stall_s", [1, 15])
def test_acknowledged_writes_and_held_locks_survive(stall_s: float) -> None:
    # Quorate has to override this default for its own writes.
    with Postgres(synchronous_commit="off") as primary:
        database = primary.create_role_database()
        database.sql("CHECKPOINT")
        with (
            Standby(primary, synchronous=True) as standby,
            bounded_footprint(primary, standby, processes=1),
        ):
            url = f"{role_url(database, primary.port, standby.port)}?failover_grace={HANG_S}"
            asyncio.run(fail_over(url, primary, standby, stall_s))
