"""The one workload for the service under faults, simulated or live.

It raises Violated, which names the broken promise:

durability    every acknowledged write is in the history, at its revision, with nothing else
history       reads and writes of single keys are linearizable, and so are unknown outcomes once
              they are resolved
snapshot      a range of several pages, and a read of the past, is the state at one revision
watch         a watch gets every revision whole, once and in order
mirror        a mirror never shows a part of a transaction, and catches up with the last write
backup        a restored backup is the state at its revision, and has all earlier writes
lease         a lease ends neither early nor after the bound, and with all its keys at once
exclusion     each user of a lock has a higher token than all earlier users
order         a lock goes to the client that has waited longest
calm          without faults, no lock is lost, and no watch has to begin again
progress      after the last fault, every client succeeds
replicas      in the end, all members are up and in the same state
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Coroutine, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from quorate import AsyncClient, ServiceError
from quorate.store.api.status_report import Report
from support.system.workload import bank, replicas
from support.system.workload.backups import Backups
from support.system.workload.journal import Journal
from support.system.workload.leases import Leases
from support.system.workload.locks import Locks
from support.system.workload.registers import Registers
from support.system.workload.remote_client import RemoteClient
from support.system.workload.setting import Setting, Violated
from support.system.workload.watchers import LAST_KEY, Watchers

Client = Callable[[str], Coroutine[Any, Any, None]]
"""Runs the client with a name."""
Spawn = Callable[[str, Callable[[], Coroutine[Any, Any, Any]]], "asyncio.Future[Any]"]
"""Starts a client with a name, which is that of its host in a simulation."""

PARTS = ("registers", "bank", "locks", "leases", "backups")
WRITERS = ("writer1", "writer2", "writer3")
ETCD_WRITERS = ("etcd-writer1", "etcd-writer2")
TELLERS = ("teller1", "teller2")
HOLDERS = ("holder1", "holder2", "holder3")


class Workload:
    """All clients, and the checks at their end.

    Args:
        setting: The cluster, and how it is used.
        backup_file: Where the client "archivist" may write.
        has_folders: Whether it can restore a backup as a folder. Simulated hosts cannot.
        parts: Which of PARTS to use. Two clients watch in any case. Clients of etcd's API, if the
            setting has them, use the registers, and watch.
        others: Further clients, by name.
        remote: Clients in other processes, by name, which use the registers too.
        without: The names of clients that are left out.
    """

    def __init__(
        self,
        setting: Setting,
        backup_file: Path,
        *,
        has_folders: bool = False,
        parts: Collection[str] = PARTS,
        others: Mapping[str, Client] | None = None,
        remote: Mapping[str, RemoteClient] | None = None,
        without: Collection[str] = (),
    ) -> None:
        self._setting = setting
        self._journal = Journal(setting.counts)
        self._registers = Registers(setting, self._journal)
        watchers = Watchers(setting, self._journal)
        self._workers = dict(others or {})
        self._followers: dict[str, Client] = {
            "watcher1": watchers.watch_all,
            "watcher2": watchers.watch_bank,
        }
        if setting.etcd is not None:
            self._workers |= dict.fromkeys(ETCD_WRITERS, self._registers.work_through_etcd)
            self._followers["etcd-watcher"] = watchers.watch_through_etcd
        if "registers" in parts or setting.etcd is not None:
            self._workers |= dict.fromkeys(WRITERS, self._registers.work)
        for name, client in (remote or {}).items():
            self._workers[name] = partial(self._registers.work_through, client)
        if "bank" in parts:
            accounts = bank.Bank(setting, self._journal)
            self._workers |= dict.fromkeys(TELLERS, accounts.transfer)
            self._workers["auditor"] = accounts.audit
            self._followers["mirror"] = watchers.mirror
        if "locks" in parts:
            locks = Locks(setting)
            self._workers |= dict.fromkeys(HOLDERS, locks.work)
        if "leases" in parts:
            # Alone, it makes a quiet cluster, in which leases outlast several leaders.
            ttls_s = (4.0,) if len(parts) == 1 else (0.3, 1.0, 2.0)
            self._workers["tenant"] = Leases(setting, ttls_s).work
        if "backups" in parts:
            backups = Backups(setting, self._journal, backup_file, has_folders)
            self._workers["archivist"] = backups.work
        for name in without:
            self._workers.pop(name, None)
            self._followers.pop(name, None)

    async def run(self, spawn: Spawn, faults: Awaitable[object]) -> list[Report]:
        """Run the clients until the faults are over. Returns the final status of the members."""
        await self.run_clients(spawn, faults)
        return await spawn("last", partial(replicas.converged, self._setting))

    async def run_clients(self, spawn: Spawn, faults: Awaitable[object]) -> None:
        """Run the clients until the faults are over, and check what they have seen."""
        following = asyncio.gather(
            *(spawn(name, partial(follow, name)) for name, follow in self._followers.items())
        )
        working = asyncio.gather(
            faults, *(spawn(name, partial(work, name)) for name, work in self._workers.items())
        )
        await next(asyncio.as_completed((following, working)))  # followers end early only by errors
        self._registers.check()
        await spawn("last", self._finish)
        try:
            async with asyncio.timeout(self._setting.wait_max_s):
                await following
        except TimeoutError:
            raise Violated("watch", "a watch has not got the last write") from None
        self._journal.check()

    async def _finish(self) -> None:
        """Write the last key, and read everything. This must succeed: all faults are over."""
        setting = self._setting
        latest_read = self._journal.latest_read
        async with AsyncClient(setting.user, timeout=2 * setting.wait_max_s) as client:
            try:
                revision = await client.put(LAST_KEY, "")
                items = await client.range(revision=revision)
            except ServiceError as error:
                raise Violated("progress", f"a new client fails: {error}") from error
        if revision <= latest_read:
            raise Violated(
                "snapshot", f"revision {latest_read} was read before {revision} was made"
            )
        self._journal.read("durability", revision, b"", items)
