"""A crash, or a failover to a synchronous standby, loses no acknowledged write, and no lock.

Each control is a store on the same server whose flush does not wait, and must lose a write.
"""

import asyncio
import contextlib
import time
from collections import Counter
from pathlib import Path

import pytest

from quorate import AsyncClient, Client, OutcomeUnknown, Unavailable
from support.servers.footprint import bounded_footprint
from support.servers.postgres import (
    LAZY_WAL,
    Postgres,
    Standby,
    SynchronousPair,
    role_url,
    weaken_flush,
)
from support.servers.process import ProcessFault
from support.servers.server import Database
from support.system.workload.clients import Workload
from support.system.workload.setting import Setting
from support.waiting import HANG_S, eventually, wait_until

pytestmark = pytest.mark.external


def put(url: str, key: str) -> None:
    with Client(url, timeout=HANG_S) as client:
        client.put(key, "")


def has(url: str, key: str) -> bool:
    with Client(url, timeout=HANG_S) as client:
        return client.get(key) is not None


def control_on(server: Postgres, synchronous_commit: str) -> Database:
    database = server.create_role_database()
    put(role_url(database), "created")
    weaken_flush(database, synchronous_commit)
    return database


async def fail_over(
    url: str, control: str, primary: Postgres, standby: Standby, stall_s: float
) -> None:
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
        await asyncio.to_thread(put, control, "unreplicated")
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
    assert not await asyncio.to_thread(has, control, "unreplicated")


# The long stall outlasts the time for which a client waits for one statement. PostgreSQL makes a
# commit visible if its wait for the standby is cancelled, and a retry must not then find it there.
@pytest.mark.nightly("15")
@pytest.mark.parametrize("stall_s", [1, 15])
def test_acknowledged_writes_and_held_locks_survive(stall_s: float) -> None:
    # Quorate has to override this default for its own writes.
    with Postgres(synchronous_commit="off") as primary:
        database = primary.create_role_database()
        control = control_on(primary, "local")
        database.sql("CHECKPOINT")
        with (
            Standby(primary, synchronous=True) as standby,
            bounded_footprint(primary, standby, processes=2),
        ):
            ports = primary.port, standby.port
            url = f"{role_url(database, *ports)}?failover_grace={HANG_S}"
            asyncio.run(fail_over(url, role_url(control, *ports), primary, standby, stall_s))


def test_a_crash_loses_a_write_only_without_the_flush() -> None:
    with Postgres(autovacuum="off", bgwriter_lru_maxpages=0) as server:
        database, control = server.create_role_database(), control_on(server, "off")
        query = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'"
        for store in database, control:
            [(pid,)] = wait_until(lambda: database.sql(query))
            ProcessFault.PAUSE.strike(pid)  # it would flush in the background
            put(role_url(store), "last")
            server.restart()
            assert has(role_url(store), "last") == (store is database)


def test_the_history_is_linearizable_across_a_crash_and_a_promotion(tmp_path: Path) -> None:
    """The short form of `campaigns.postgres.faults` with a standby."""

    async def strike(pair: SynchronousPair, setting: Setting) -> None:
        for fault in pair.primary.restart, pair.fail_over:
            goal = setting.counts["native changes of registers"] + 20

            async def has_progressed(goal: int = goal) -> bool:
                return setting.counts["native changes of registers"] >= goal

            await eventually(has_progressed)
            await asyncio.to_thread(fault)
        setting.until_s = setting.now()

    async def main(pair: SynchronousPair, url: str) -> Counter[str]:
        setting = Setting(url, url, time.monotonic, Counter(), 2.0, HANG_S, 0.02, 0.0)
        workload = Workload(setting, tmp_path, parts=("registers", "bank"))
        await workload.run_clients(lambda _, it: asyncio.create_task(it()), strike(pair, setting))
        return setting.counts

    with contextlib.ExitStack() as stack:
        primary = stack.enter_context(Postgres(wal_retrieve_retry_interval=100, **LAZY_WAL))
        database = primary.create_role_database()
        pair = SynchronousPair(primary, stack)
        counts = asyncio.run(main(pair, role_url(database, *pair.ports)))
    assert counts["history holds"] > 0
    assert counts["checked"] >= 40
