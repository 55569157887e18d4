"""Clients that watch and mirror keys, and check that they get every revision whole and in order."""

import asyncio
import contextlib
import random
from collections.abc import AsyncIterator

from quorate import AsyncClient, Change, Compacted, Item, PermissionDenied, Unavailable
from support.system.workload import bank, leases
from support.system.workload.etcd_client import EtcdClient
from support.system.workload.journal import Journal, State
from support.system.workload.setting import Setting, Violated

LAST_KEY = bank.PREFIX + b"last"
"""The workload writes this key at its end, and so ends all watches."""
RESUME_S = 5.0
"""The mean time after which a new client takes over a watch."""


class _Copy:
    """A watcher's copy of the keys with a prefix, and the revision that it has reached."""

    def __init__(self, name: str, prefix: bytes, since: int | None = None) -> None:
        self.name = name
        self.prefix = prefix
        self.state: State = {}
        self.since = since
        self.has_begun = since is not None

    def apply(self, change: Change) -> None:
        """Raises Violated unless the change is the next one, and is whole."""
        if self.since is not None:
            may_skip = change.is_snapshot or self.prefix
            # After a failover of PostgreSQL, `resync` yields a snapshot even if no key has changed.
            earliest = self.since if change.is_snapshot else self.since + 1
            if change.revision < earliest or (change.revision > self.since + 1 and not may_skip):
                text = f"{self.name} got revision {change.revision} after {self.since}"
                raise Violated("watch", text)
        if change.is_snapshot:
            self.state = {}
            self.has_begun = True
        for event in change.events:
            known = self.state.pop(event.key, None)
            if event.previous != known:
                had = f"{_brief(known)}, not {_brief(event.previous)}"
                raise Violated("watch", f"before revision {change.revision}, {self.name} had {had}")
            if event.item is not None:
                self.state[event.key] = event.item
        self.since = change.revision
        accounts = (self.state[key] for key in bank.ACCOUNTS if key in self.state)
        bank.check_balances("watch", bank.balances_of(accounts))


class Watchers:
    """The clients that follow the store."""

    def __init__(self, setting: Setting, journal: Journal) -> None:
        self._setting = setting
        self._journal = journal

    async def watch_all(self, name: str) -> None:
        """Run a client that watches all keys from the start, and writes the journal."""
        await self._follow(_Copy(name, b"", since=0))

    async def watch_bank(self, name: str) -> None:
        """Run a client that watches the bank, and so skips most revisions, or all."""
        await self._follow(_Copy(name, bank.PREFIX))

    async def watch_through_etcd(self, name: str) -> None:
        """Run a client of etcd's API that watches all keys from the start, and writes the journal.
        Now and then it resumes at another replica, as it must if its own has fallen silent."""
        while not self._journal.acknowledged:  # see `Registers.work_through_etcd`
            await asyncio.sleep(self._setting.think_s)
        copy = _Copy(name, b"", since=0)
        while LAST_KEY not in copy.state:
            with contextlib.closing(EtcdClient(self._setting)) as client:
                try:
                    async with (
                        contextlib.aclosing(client.watch(copy.since)) as changes,
                        asyncio.timeout(random.uniform(0, RESUME_S)),
                    ):
                        while LAST_KEY not in copy.state:
                            self._take(copy, await anext(changes))
                            self._setting.counts["etcd watched revisions"] += 1
                except Compacted:
                    copy.since = None
                except Unavailable, TimeoutError:
                    await asyncio.sleep(self._setting.think_s)
        self._journal.read("watch", copy.state[LAST_KEY].mod_revision, b"", copy.state.values())

    async def _follow(self, copy: _Copy) -> None:
        """Now and then, a new client resumes where the last one stopped."""
        while LAST_KEY not in copy.state:
            async with self._setting.client() as client:
                resync = random.random() < 0.5
                changes = client.watch(copy.prefix, since=copy.since, previous=True, resync=resync)
                reading = asyncio.create_task(self._read(copy, changes))
                try:
                    await asyncio.wait({reading}, timeout=random.uniform(0, 2 * RESUME_S))
                    if reading.done():
                        reading.result()
                    elif changes.revision is not None:
                        copy.since = changes.revision
                except Compacted:
                    assert not resync
                    copy.since = None
                except Unavailable:
                    pass  # no replica is reachable: another client tries
                except PermissionDenied as error:
                    raise Violated("watch", f"{copy.name} was refused: {error}") from error
                finally:
                    reading.cancel()
                    await changes.aclose()
        revision = copy.state[LAST_KEY].mod_revision
        self._journal.read("watch", revision, copy.prefix, copy.state.values())

    async def _read(self, copy: _Copy, changes: AsyncIterator[Change]) -> None:
        while LAST_KEY not in copy.state:
            self._take(copy, await anext(changes))

    def _take(self, copy: _Copy, change: Change) -> None:
        if change.is_snapshot and copy.has_begun and self._setting.calm:
            raise Violated("calm", f"{copy.name} has lost its place in the history")
        copy.apply(change)
        items = {event.key: event.item for event in change.events}
        leased = [event for event in change.events if event.key.startswith(leases.PREFIX)]
        if len(leased) % len(leases.NAMES):
            raise Violated("lease", f"only some keys of one have changed at {change.revision}")
        if change.is_snapshot:
            self._journal.read("watch", change.revision, copy.prefix, copy.state.values())
        elif not copy.prefix:
            self._journal.watched(change.revision, items)
        self._setting.counts[
            "watched snapshots" if change.is_snapshot else "watched revisions"
        ] += 1

    async def mirror(self, name: str) -> None:
        """Run a client that mirrors the bank."""
        async with self._setting.client() as client:
            mirror = None
            while mirror is None:
                with contextlib.suppress(Unavailable):
                    mirror = await client.mirror(bank.PREFIX, dict[str, str])
            while True:
                values = {bank.PREFIX + key.encode(): it for key, it in mirror.value.items()}
                balances = {key: int(values[key]) for key in bank.ACCOUNTS if key in values}
                bank.check_balances("mirror", balances)
                if LAST_KEY in values:
                    break
                await asyncio.sleep(self._setting.think_s)
        async with AsyncClient(self._setting.user, timeout=self._setting.wait_max_s) as client:
            final = bank.balances_of(await client.range(prefix=bank.PREFIX))
        if balances != final:
            raise Violated("mirror", f"{name} ends with {balances}, not {final}")


def _brief(item: Item | None) -> object:
    return item and (item.key, item.mod_revision)
