"""The workload on PostgreSQL, while the server, its pooler and clients are killed and paused.

Besides the clients of the workload, which run in this process, there are two kinds in processes of
their own: some use the workload's registers, and others keep a ledger under a lock. Of each kind,
one connects through PgBouncer.

To run it: `PYTHONPATH=tests python -m campaigns.postgres.faults SECONDS [SEED]`. The seed
decides the faults, but not their timing. In the second half of the time, the server has a
synchronous standby, and is also restarted and failed over.
"""

import asyncio
import contextlib
import logging
import random
import signal
import time
from collections import Counter
from collections.abc import AsyncIterator
from pathlib import Path

from campaigns.live_faults import OVERLAP, WAIT_MAX_S, check_logs, logging_to, main
from campaigns.postgres.ledger import Damage, Ledger
from support.servers.footprint import bounded_footprint
from support.servers.pgbouncer import PgBouncer
from support.servers.postgres import LAZY_WAL, ROLE, Postgres, SynchronousPair, role_url
from support.servers.process import Process, ProcessFault
from support.servers.server import Database
from support.system.workload.clients import PARTS, Workload
from support.system.workload.remote_client import RemoteClient
from support.system.workload.setting import Setting, Violated
from support.waiting import eventually

log = logging.getLogger(__name__)

TIMEOUT_S = 2.0
THINK_S = 0.1
PAUSE_S = 1.5
"""The mean pause between two faults."""
LASTS_S = (0.1, 0.1, 0.7, 0.7, 2.0, 4.0, 12.0)
GRACE_S = 3
SIZES = (0,) * 80 + (1_000,) * 18 + (50_000,) * 2


class Site:
    """The servers, and the clients that have processes of their own."""

    def __init__(self, directory: Path, stack: contextlib.ExitStack, *, has_standby: bool) -> None:
        self._first = stack.enter_context(Postgres(wal_retrieve_retry_interval=100, **LAZY_WAL))
        self._database = self._first.create_role_database()
        self.pair = SynchronousPair(self._first, stack) if has_standby else None
        servers = [self._first, self.pair.standby] if self.pair else [self._first]
        self._poolers = {it.port: stack.enter_context(PgBouncer(it)) for it in servers}
        # This process, two holders and two writers have a session each, and so does a backup.
        self.footprint = stack.enter_context(bounded_footprint(*servers, processes=6))
        options = f"?failover_grace={GRACE_S}" if has_standby else ""
        self.url = role_url(self._database, *self._poolers) + options
        pooled = role_url(self._database, *(it.port for it in self._poolers.values())) + options
        urls = {"direct": self.url, "pooled": pooled}
        self.ledger = stack.enter_context(contextlib.closing(Ledger(directory / "ledger.db")))
        self.holders = {
            name: stack.enter_context(self.ledger.process(url, name, TIMEOUT_S))
            for name, url in urls.items()
        }
        self.writers = {
            f"{name}-writer": RemoteClient(url, TIMEOUT_S, directory / f"{name}-writer.log")
            for name, url in urls.items()
        }

    @property
    def server(self) -> Postgres:
        """The primary."""
        return self.pair.primary if self.pair else self._first

    @property
    def pooler(self) -> PgBouncer:
        """The primary's pooler."""
        return self._poolers[self.server.port]

    @property
    def database(self) -> Database:
        """The store's database in the primary."""
        return Database(self.server, self._database.name)


class Nemesis:
    """Causes faults. Each kind is a context that lasts as long as the fault."""

    def __init__(self, site: Site, setting: Setting, seed: int) -> None:
        self._site = site
        self._setting = setting
        self._draw = random.Random(seed)
        # Each of these changes the epoch, which the checks of locks and leases do not allow for.
        starts = self.server_kill, self.server_restart, self.promotion, self.promotion
        self._of_servers = (
            *(self.server_crash, self.server_pause),
            *(self.sessions_ended, self.pooler_kill, self.pooler_pause),
            *((*starts, self.standby_kill) if site.pair else ()),
        )
        self._of_clients = (
            self.writer_kill,
            self.writer_pause,
            self.holder_kill,
            self.holder_pause,
        )

    async def strike(self, seconds: float) -> None:
        """Cause faults for so many seconds, and at least until each kind has occurred."""
        setting, draw = self._setting, self._draw
        end_s = setting.now() + seconds
        kinds = (*self._of_servers, *self._of_clients)
        while setting.now() < end_s:
            for kind in draw.sample(kinds, len(kinds)):
                await self._await_progress()
                await asyncio.sleep(draw.uniform(0, 2 * PAUSE_S))
                faults = [kind]
                if kind in self._of_clients and draw.random() < 2 * OVERLAP:
                    faults.append(draw.choice(self._of_servers))
                async with contextlib.AsyncExitStack() as stack:
                    for fault in faults:
                        log.warning("%s", fault.__name__)
                        setting.counts[fault.__name__.replace("_", " ")] += 1
                        await stack.enter_async_context(fault())
                    await asyncio.sleep(draw.choice(LASTS_S))
        await self._await_progress()
        setting.until_s = setting.now()

    async def _await_progress(self) -> None:
        """Wait until each client in another process has recovered from the last fault."""
        site, successes, since_s = self._site, self._setting.successes, self._setting.now()

        def stuck() -> set[str]:
            holders = site.holders.keys() - site.ledger.writers_since(since_s)
            return holders | {it for it in site.writers if successes.get(it, [])[-1:] < [since_s]}

        try:
            await eventually(lambda: not stuck(), WAIT_MAX_S)
        except TimeoutError:
            raise Violated("progress", f"{stuck()} are stuck, although there is no fault") from None

    @contextlib.asynccontextmanager
    async def server_crash(self) -> AsyncIterator[None]:
        await asyncio.to_thread(self._site.server.crash_in_place)
        yield

    def server_kill(self) -> contextlib.AbstractAsyncContextManager[None]:
        return _killed(self._site.server)

    def server_pause(self) -> contextlib.AbstractAsyncContextManager[None]:
        return _paused(self._site.server)

    @contextlib.asynccontextmanager
    async def server_restart(self) -> AsyncIterator[None]:
        await asyncio.to_thread(self._site.server.stop, signal.SIGINT)
        yield
        await asyncio.to_thread(self._site.server.start)

    @contextlib.asynccontextmanager
    async def promotion(self) -> AsyncIterator[None]:
        """Half of the time, the standby is cut off first, so that it lacks the latest commits."""
        assert self._site.pair is not None
        if self._draw.random() < 0.5:
            await asyncio.to_thread(self._site.pair.standby.cut_off)
            await asyncio.sleep(self._draw.choice(LASTS_S[:-1]))
        await asyncio.to_thread(self._site.pair.fail_over)
        yield

    def standby_kill(self) -> contextlib.AbstractAsyncContextManager[None]:
        assert self._site.pair is not None
        return _killed(self._site.pair.standby)

    @contextlib.asynccontextmanager
    async def sessions_ended(self) -> AsyncIterator[None]:
        query = f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{ROLE}'"
        await asyncio.to_thread(self._site.database.sql, query)
        yield

    def pooler_kill(self) -> contextlib.AbstractAsyncContextManager[None]:
        return _killed(self._site.pooler)

    def pooler_pause(self) -> contextlib.AbstractAsyncContextManager[None]:
        return _paused(self._site.pooler)

    def holder_kill(self) -> contextlib.AbstractAsyncContextManager[None]:
        return _killed(self._draw.choice([*self._site.holders.values()]))

    def holder_pause(self) -> contextlib.AbstractAsyncContextManager[None]:
        return _paused(self._draw.choice([*self._site.holders.values()]))

    def writer_kill(self) -> contextlib.AbstractAsyncContextManager[None]:
        return self._in_a_call(ProcessFault.KILL)

    def writer_pause(self) -> contextlib.AbstractAsyncContextManager[None]:
        return self._in_a_call(ProcessFault.PAUSE)

    @contextlib.asynccontextmanager
    async def _in_a_call(self, fault: ProcessFault) -> AsyncIterator[None]:
        writer = self._draw.choice([*self._site.writers.values()])
        await writer.is_busy.wait()
        await asyncio.sleep(self._draw.uniform(0, 0.002))
        pid = writer.process.pid
        fault.strike(pid)
        yield
        fault.end(pid)


@contextlib.asynccontextmanager
async def _killed(process: Process) -> AsyncIterator[None]:
    await asyncio.to_thread(process.kill)
    yield
    await asyncio.to_thread(process.start)


@contextlib.asynccontextmanager
async def _paused(process: Process) -> AsyncIterator[None]:
    process.pause()
    yield
    process.resume()


async def _run(site: Site, directory: Path, seconds: float, seed: int) -> Counter[str]:
    setting = Setting(
        site.url,
        site.url,
        time.monotonic,
        Counter(),
        timeout_s=TIMEOUT_S,
        wait_max_s=WAIT_MAX_S,
        think_s=THINK_S,
        backup_s=30.0,
        sizes=SIZES,
        ballast_bytes=10_000,
    )
    # The checks of locks and leases allow for no grace period. The ledger's holders remain.
    parts = ("registers", "bank", "backups") if site.pair else PARTS
    backup = directory / "backup"
    workload = Workload(setting, backup, has_folders=True, parts=parts, remote=site.writers)
    try:
        async with asyncio.TaskGroup() as tasks:
            faults = tasks.create_task(Nemesis(site, setting, seed).strike(seconds))
            await workload.run_clients(lambda _, program: tasks.create_task(program()), faults)
    except ExceptionGroup as errors:
        raise errors.exceptions[0] from None
    finally:
        for writer in site.writers.values():
            await writer.close()
    return setting.counts


def run(directory: Path, seconds: float, seed: int, *, has_standby: bool = False) -> Counter[str]:
    """Run the test on a new server. Returns how often each thing has happened."""
    with logging_to(directory / "clients.log"), contextlib.ExitStack() as stack:
        site = Site(directory, stack, has_standby=has_standby)
        counts = asyncio.run(_run(site, directory, seconds, seed))
        counts["holds of the ledger"] = len(site.ledger.holds())
        counts["most sessions"] = site.footprint.sessions
        counts["different statements"] = max(map(len, site.footprint.statements.values()))
        if (damage := site.ledger.damage()) != Damage():
            raise Violated("exclusion", f"the ledger has {damage}")
    check_logs(directory)
    return counts


def run_both(directory: Path, seconds: float, seed: int) -> Counter[str]:
    """Run the test without a standby, and then with one."""
    counts = Counter[str]()
    for has_standby in False, True:
        (folder := directory / f"standby-{has_standby}").mkdir()
        counts |= run(folder, seconds / 2, seed, has_standby=has_standby)
    return counts


if __name__ == "__main__":
    main(run_both)
