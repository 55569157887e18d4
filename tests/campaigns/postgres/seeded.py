"""The store on a model of PostgreSQL's tables, on simulated hosts, under seeded faults.

`without_loss` runs the whole workload of the service while the database and its clients are paused,
cut off and restarted. `with_failovers` and `with_cold_copies` also lose the end of the log, and
check these promises:

exclusion     no two clients rely on the lock at once
tokens        each holder has a higher token than all earlier ones
once          no write is executed twice, even in two different histories
resolve       a write that is reported to have had no effect has had none in any history
told          a client whose acknowledged write was lost gets WritesLost
watch         after the last fault, a watcher has the keys of the store
progress      after the last fault, every client succeeds
bounded       the log and the snapshots stay small

To find failing seeds: `PYTHONPATH=tests python -m campaigns.postgres.seeded FROM TO`.
"""

import asyncio
import contextlib
import itertools
import logging
import random
import sys
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any
from unittest import mock

from campaigns.verdict import conclude, summary
from quorate import AsyncClient, AsyncLock, OutcomeUnknown, RequestFailed, WritesLost
from quorate.store.api import messages
from quorate.store.transports.postgres import snapshots
from quorate.store.transports.postgres.entries import decode_entry
from support.simulator import World, run_seed
from support.store.transports.postgres.model import FLUSH_S, ModelServer, Tables, clients_of
from support.system.workload.clients import HOLDERS, Workload
from support.system.workload.setting import Setting, Violated

GRACE_S = 2.0
URL = f"postgresql://db/shop?failover_grace={GRACE_S}"
START_S = 1.0
WAIT_MAX_S = 15.0
KINDS = (
    "pause", "isolation", "partition", "one-way partition", "delay", "connection drop",
    "connection reset",
)  # fmt: skip
WRITERS = ("writer1", "writer2")
CLIENT_OF_PART = {"registers": "writer1", "bank": "teller1", "locks": "holder1"}
SLOTS_KEPT_MAX = 6
"""How many intervals between snapshots the log may have at the end."""


@contextlib.contextmanager
def database(
    world: World, *, slots: int = 2_000, kept_ms: int = 0, **options: Any
) -> Iterator[ModelServer]:
    """Run the model on the host "db", with a snapshot after so many entries.

    By default, snapshots also delete recent entries, so that short runs have gaps in the log.
    """
    server = ModelServer(**options)
    world.host("db").restart_s = 0.1
    world.host("db").run(server.serve)
    with (
        clients_of(server),
        mock.patch.multiple(snapshots, SNAPSHOT_SLOTS=slots, KEPT_LOG_MS=kept_ms),
    ):
        yield server


def fail_over(world: World, server: ModelServer, standby: Tables) -> None:
    """Kill the primary, and promote a standby at the same address."""
    world.host("db").crash()
    server.tables = standby
    world.host("db").restart()


def restart_cleanly(world: World, server: ModelServer) -> None:
    """Shut the server down, and start it again."""
    server.tables.restart()
    fail_over(world, server, server.tables)


def _setting(world: World, faults_s: float) -> Setting:
    return Setting(
        URL,
        URL,
        lambda: world.now,
        world.counts,
        timeout_s=1.0,
        wait_max_s=WAIT_MAX_S,
        think_s=0.25,
        backup_s=0.0,
        until_s=START_S + faults_s,
    )


@contextlib.contextmanager
def _no_errors_logged() -> Iterator[None]:
    """The follower survives its own bugs and differing digests, and only logs them."""
    records: list[logging.LogRecord] = []
    handler = logging.Handler(logging.ERROR)
    handler.emit = records.append  # type: ignore[method-assign,assignment]
    logging.getLogger("quorate").addHandler(handler)
    try:
        yield
    finally:
        logging.getLogger("quorate").removeHandler(handler)
    for record in records:
        if record.module in ("follower", "store_copy"):
            raise Violated("replicas", f"{record.getMessage()} {record.exc_info}")


async def without_loss(world: World, faults_s: float = 6.0, parts: Sequence[str] = ()) -> int:
    """Returns how many steps of clients succeeded."""
    setting = _setting(world, faults_s)
    slots = world.draw.choice((8, 40, 2_000))
    parts = parts or world.draw.sample(("registers", "bank", "locks", "leases"), 2)

    async def strike() -> None:
        await asyncio.sleep(START_S)
        lasts_s = (0.05, 0.5, 1.5, 4.0)
        world.random_faults(["db"], faults_s, ("pause", "crash"), 2.0, lasts_s)
        struck = ("db", "watcher1", *(CLIENT_OF_PART[it] for it in parts if it in CLIENT_OF_PART))
        world.random_faults(struck, faults_s, KINDS, 0.5, lasts_s)

    with (
        database(world, slots=slots, can_listen=world.draw.random() < 0.7),
        _no_errors_logged(),
    ):
        workload = Workload(setting, world.host("last").directory, parts=parts)
        await workload.run_clients(lambda name, program: world.host(name).run(program), strike())
    return sum(map(len, setting.successes.values()))


class Failovers:
    """The clients of `with_failovers`, and what they have seen."""

    def __init__(self, world: World, server: ModelServer, setting: Setting) -> None:
        self._world = world
        self._server = server
        self._setting = setting
        self._user: AsyncLock | None = None
        self._token = 0
        self._numbers = itertools.count()
        self._executions: dict[bytes, set[int]] = {}  # the epochs in which each key was put
        self._without_effect: list[bytes] = []
        self._acknowledged: dict[str, bytes] = {}
        self._applied: set[bytes] = set()  # as far as the watcher has seen, in any history
        self.watched: set[bytes] = set()

    async def strike(self, *, is_cold: bool) -> None:
        world = self._world
        await asyncio.sleep(START_S)
        faults_s = self._setting.until_s - START_S
        world.random_faults(("db", *HOLDERS, *WRITERS), faults_s, KINDS, 0.7, (0.05, 0.5, 2.5))
        world.random_faults(["passer-by"], faults_s, ["crash"], 1.0, (0.05,))
        while True:
            standby = self._server.tables.backup()
            if is_cold:
                standby = self._server.tables.cold_copy()
                restart_cleanly(world, self._server)
            # Until it is killed, the old primary goes on serving all clients.
            await asyncio.sleep(world.draw.choice((0.0, 0.05, 0.5, 3.0)))
            if world.now > self._setting.until_s:
                return
            if is_cold and world.draw.random() < 0.5:
                world.counts["clean restarts"] += 1
            elif standby.head is not None:
                if is_cold:  # the operator lets a grace period pass, in which nothing is renewed
                    self._server.flush_s = WAIT_MAX_S
                    await asyncio.sleep(GRACE_S)
                    self._server.flush_s = FLUSH_S
                fail_over(world, self._server, standby)
                world.counts["failovers"] += 1
            await asyncio.sleep(world.draw.uniform(0.2, 5.0))

    def record_appends(self, append: Any) -> Any:
        """Wrap `Tables.append`, to note in which epochs each write was appended."""

        def recorded(tables: Tables, request: Any) -> int:
            slot: int = append(tables, request)
            for write in decode_entry(request.entry).batches if slot else ():
                for command in write.commands:
                    if isinstance(command, messages.Put) and command.key.startswith(b"once/"):
                        # Within one epoch, the session recognizes a duplicate.
                        self._executions.setdefault(command.key, set()).add(request.epoch)
            return slot

        return recorded

    async def hold(self, client: AsyncClient) -> None:
        # A client that is cut off when it ends leaves its key until the TTL is over. The longest
        # TTL must therefore stay below the time within which the others have to make progress.
        lock = client.lock("it", ttl=random.choice((1.0, GRACE_S, 5 * GRACE_S)))
        async with asyncio.timeout(WAIT_MAX_S):
            await lock.acquire()
        try:
            for use in range(random.choice((1, 5, 40))):
                if not lock.held:
                    return
                self._use(lock, is_first=use == 0)
                await asyncio.sleep(0.1)
        finally:
            await lock.release()

    def _use(self, lock: AsyncLock, *, is_first: bool) -> None:
        """Use the resource that the lock guards."""
        if not is_first and self._user is not lock:
            raise Violated("exclusion", f"{lock.token} is still held after {self._token} was")
        if is_first and lock.token <= self._token:
            raise Violated("tokens", f"{lock.token} follows {self._token}")
        self._token = lock.token
        self._user = lock
        self._world.counts["locks"] += is_first

    async def write(self, name: str, client: AsyncClient) -> None:
        key = f"once/{next(self._numbers)}".encode()
        try:
            if (latest := self._acknowledged.pop(name, None)) and not await client.get(latest):
                raise Violated("told", f"{name} has lost {latest!r} without an error")
        except WritesLost:
            self._world.counts["WritesLost"] += 1
        try:
            await client.put(key, b"")
            self._acknowledged[name] = key
        except RequestFailed:
            self._without_effect.append(key)
            raise
        except OutcomeUnknown as unknown:
            self._world.counts["OutcomeUnknown"] += 1
            if await client.resolve(unknown) is None:
                self._without_effect.append(key)

    async def watch(self) -> None:
        async with self._setting.client() as client:
            while True:
                with contextlib.suppress(RequestFailed):
                    async for change in client.watch("once/"):
                        if change.is_snapshot:
                            self.watched.clear()
                        self.watched.update(event.key for event in change.events)
                        self._applied |= self.watched

    def check(self, keys: set[bytes]) -> None:
        if twice := [key for key, epochs in self._executions.items() if len(epochs) > 1]:
            raise Violated("once", f"{twice} were executed in two histories")
        if false := self._applied.intersection(self._without_effect):
            raise Violated("resolve", f"{false} were reported to have had no effect")
        if self.watched != keys:
            raise Violated("watch", f"the watcher differs in {self.watched ^ keys}")


async def _pass_by(setting: Setting) -> None:
    """Write now and then from a process that crashes, perhaps while it writes a snapshot."""
    async with setting.client() as client:
        while True:
            with contextlib.suppress(RequestFailed, OutcomeUnknown):
                await client.put("other", b"")
            await asyncio.sleep(random.uniform(0, 0.5))


async def _read_keys() -> set[bytes]:
    async with AsyncClient(URL, timeout=WAIT_MAX_S) as client:
        return {item.key for item in await client.range(prefix="once/")}


async def with_failovers(world: World, faults_s: float = 12.0, *, is_cold: bool = False) -> int:
    """Returns how many steps of clients succeeded."""
    setting = _setting(world, faults_s)
    slots = world.draw.choice((8, 40, 2_000))
    with (
        database(world, slots=slots, can_listen=world.draw.random() < 0.7) as server,
        _no_errors_logged(),
    ):
        clients = Failovers(world, server, setting)
        steps = dict.fromkeys(HOLDERS, clients.hold)
        steps |= {name: partial(clients.write, name) for name in WRITERS}
        with mock.patch.object(Tables, "append", clients.record_appends(Tables.append)):
            world.host("watcher").run(clients.watch)
            world.host("passer-by").restart_s = 0.1
            world.host("passer-by").run(_pass_by, setting)
            await asyncio.gather(
                clients.strike(is_cold=is_cold),
                *(world.host(it).run(setting.repeat, it, step, 0.2) for it, step in steps.items()),
            )
            keys = await world.host("last").run(_read_keys)
            await asyncio.sleep(WAIT_MAX_S * (clients.watched != keys))
        clients.check(keys)
        if len(server.tables.log) > SLOTS_KEPT_MAX * slots:
            raise Violated("bounded", f"the log has {len(server.tables.log)} entries")
    return sum(map(len, setting.successes.values()))


async def with_cold_copies(world: World, faults_s: float = 12.0) -> int:
    """Like `with_failovers`, with clean restarts, and starts from the files of a stopped server."""
    return await with_failovers(world, faults_s, is_cold=True)


def campaign(first: int, end: int) -> dict[str, Any]:
    """Run these seeds, with each scenario in turn, and return the results."""
    scenarios = without_loss, with_failovers, with_cold_copies
    return summary(run_seed(scenarios[seed % 3], seed) for seed in range(first, end))


if __name__ == "__main__":
    conclude(campaign(*map(int, sys.argv[1:3])))
