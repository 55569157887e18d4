"""Guards of the store on PostgreSQL, each with a short story on simulated hosts that needs it.

See `campaigns.guard_search` for how to run this module.
"""

import asyncio
import contextlib
import math
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from functools import partial
from typing import Any

from msgspec.structs import replace

from campaigns.guard_search import Guard, main
from campaigns.postgres.seeded import GRACE_S, URL, database, fail_over
from quorate import AsyncClient, AsyncLock, OutcomeUnknown, Unavailable, WritesLost
from quorate.store.transports.native.loss_notice import LossNotice
from quorate.store.transports.postgres import epochs, follower, link, log_reader, notifications
from quorate.store.transports.postgres.connection import SILENCE_S
from quorate.store.transports.postgres.store_clock import StoreClock
from quorate.store.transports.postgres.store_copy import StoreCopy
from quorate.store.transports.postgres.target import PostgresDatabase
from support.simulator import World
from support.store.transports.postgres.model import ModelServer
from support.system.patches import nothing, replaced_by, returns
from support.system.workload.setting import Violated


class Program:
    """A client on a host of its own, which a story drives step by step."""

    def __init__(self, world: World, name: str, timeout_s: float = 10.0) -> None:
        self.host = world.host(name)
        self.client = AsyncClient(URL, timeout=timeout_s)
        self._loop = Future[asyncio.AbstractEventLoop]()
        self.host.run(self._live)

    async def _live(self) -> None:
        self._loop.set_result(asyncio.get_running_loop())
        await asyncio.Event().wait()

    def __call__(self, function: Callable[..., Awaitable[Any]], *args: Any, **kwargs: Any) -> Any:
        """Start a call on the program's host, and return the future of its result."""

        async def call() -> Any:
            return await function(*args, **kwargs)

        async def call_there() -> Any:
            loop = await asyncio.wrap_future(self._loop)
            return await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(call(), loop))

        return asyncio.create_task(call_there())

    def put(self, key: str, value: str = "", **options: Any) -> Any:
        return self(self.client.put, key, value, **options)

    def get(self, key: str) -> Any:
        return self(self.client.get, key)

    def acquire(self, ttl_s: float) -> Any:
        """The future of the lock "it" and its token."""

        async def acquire() -> tuple[AsyncLock, int]:
            lock = self.client.lock("it", ttl=ttl_s)
            await lock.acquire()
            return lock, lock.token

        return self(acquire)

    def holds(self, lock: AsyncLock) -> Any:
        async def holds() -> bool:
            return lock.held

        return self(holds)


def require(condition: object, promise: str) -> None:
    if not condition:
        raise Violated(promise, "see the story")


async def started(world: World, *names: str) -> list[Program]:
    """Programs that have each used the store."""
    programs = [Program(world, name) for name in names]
    for program in programs:
        await program(program.client.info)
    return programs


def roll_back(world: World, server: ModelServer, standby: Any) -> None:
    """Restore a snapshot of a running machine, which the database does not notice."""
    standby.head = replace(standby.head, is_intact=True)
    fail_over(world, server, standby)


async def lost_holder(world: World, ttl_s: float = GRACE_S) -> None:
    """The failover loses A's lock. A is cut off, and B asks for the lock at once."""
    with database(world) as server:
        a, b = await started(world, "a", "b")
        standby = server.tables.backup()
        for _ in range(10):  # more revisions than B uses while it waits for the grace period
            await a.put("lost")
        lock, token = await a.acquire(ttl_s)
        a.host.isolate()
        fail_over(world, server, standby)
        try:
            _, next_token = await b.acquire(ttl_s)
        except Unavailable:  # B sent the request before it noticed the failover
            _, next_token = await b.acquire(ttl_s)
        require(not await a.holds(lock), "exclusion")
        require(next_token > token, "tokens")


async def lost_renewals(world: World) -> None:
    """The standby has A's lock, but none of its renewals. A is then cut off."""
    with database(world) as server:
        a, b = await started(world, "a", "b")
        lock, _ = await a.acquire(GRACE_S)
        await asyncio.sleep(GRACE_S * 0.3)
        waiting = b.acquire(GRACE_S)
        await asyncio.sleep(0.05)
        standby = server.tables.backup()
        await asyncio.sleep(GRACE_S * 0.5)
        a.host.isolate()
        fail_over(world, server, standby)
        await waiting
        require(not await a.holds(lock), "exclusion")


async def lost_write_in_doubt(world: World) -> None:
    """B reads A's write, whose response is lost. The failover then loses the write, too."""
    with database(world) as server:
        a, b = await started(world, "a", "b")
        await a.put("session")
        standby = server.tables.backup()
        world.link("db", "a").partition(one_way=True)
        writing = a.put("order")
        await asyncio.sleep(0.1)
        require(await b.get("order"), "story")
        fail_over(world, server, standby)
        await asyncio.sleep(SILENCE_S)  # until A has closed the connection with the response
        world.heal()
        try:
            await writing
        except OutcomeUnknown as unknown:
            with contextlib.suppress(OutcomeUnknown):
                await a(a.client.resolve, unknown)
                require(False, "resolve")
        except WritesLost:  # this says that the call has had no effect
            require(False, "resolve")
        else:
            require(False, "once")


async def lost_write(world: World, *, is_rollback: bool = False) -> None:
    """A is idle while its write is lost, and while the log grows beyond A's slot."""
    with database(world) as server:
        (a,) = await started(world, "a")
        standby = server.tables.backup()
        await a.put("lost")
        former_id = (await a(a.client.info)).store_id
        (roll_back if is_rollback else fail_over)(world, server, standby)
        b = Program(world, "b")
        for _ in range(3):
            await b.put("kept")
        with contextlib.suppress(WritesLost):
            await a.get("lost")
            require(False, "told")
        require(await a.get("lost") is None, "history")
        require((await b(b.client.info)).store_id > former_id, "tokens")


async def clock_step(world: World) -> None:
    """The database's clock is set ahead by an hour while A holds the lock."""
    with database(world) as server:
        a, b = await started(world, "a", "b")
        lock, _ = await a.acquire(GRACE_S)
        waiting = b.acquire(GRACE_S)
        await asyncio.sleep(0.1)
        clock_ms = server.tables.clock_ms
        server.tables.clock_ms = lambda: clock_ms() + 3_600_000  # type: ignore[method-assign]
        await b.get("any")
        await asyncio.sleep(2 * GRACE_S)
        require(await a.holds(lock) and not waiting.done(), "lease")
        waiting.cancel()


async def late_append(world: World) -> None:
    """A's request is stuck at a paused database until long after its caller has stopped waiting."""
    with database(world):
        a, b = await started(world, "a", "b")
        world.host("db").pause()
        with contextlib.suppress(OutcomeUnknown):
            await a.put("late", timeout=1)
        a.host.pause()
        await asyncio.sleep(60)
        world.host("db").resume()
        await asyncio.sleep(0.1)
        require(await b.get("late") is None, "deadline")


async def deleted_range(world: World) -> None:
    """A deletes a range, so it learns only afterwards that B's key was among those changed."""
    with database(world):
        a, b = await started(world, "a", "b")
        await a.put("x/y/z")

        async def wait_for_deletion() -> None:
            async with b.client.watch("x/y/") as changes:
                await anext(changes)
                await anext(changes)

        watching = b(wait_for_deletion)
        await asyncio.sleep(0.1)
        await a(a.client.delete_range, prefix="x")
        await asyncio.sleep(0.1)
        require(watching.done(), "watch")
        await watching


async def expiry_without_writers(world: World) -> None:
    """Nobody writes after A's key has outlived its TTL."""
    with database(world):
        (a,) = await started(world, "a")
        await a.put("brief", ttl=1)
        await asyncio.sleep(1.1)
        require(await a.get("brief") is None, "lease")


async def _skip(*_: object) -> None:
    pass


def _without_grace(_: object, results: object, __: int) -> object:
    return results


def _ignores_grace(self: PostgresDatabase, _: object) -> None:
    self.renewal_validity_s = math.inf


GUARDS = {
    "a new contender waits for the end of the grace period": Guard(
        (follower, "_with_grace", replaced_by(_without_grace)), lost_holder, promise="exclusion"
    ),
    "a holder relies on a renewal for less than the grace period": Guard(
        (PostgresDatabase, "_note_terms", replaced_by(_ignores_grace)),
        partial(lost_holder, ttl_s=60.0),
        promise="exclusion",
    ),
    "an epoch change gives the store a new id": Guard(
        (StoreCopy, "_apply_epoch_change", nothing), lost_holder, promise="tokens"
    ),
    "an epoch change extends the leases": Guard(
        (epochs, "extend_leases", nothing), lost_renewals, promise="exclusion"
    ),
    "a write in doubt is not resent after an epoch change": Guard(
        (link.DatabaseConnector, "take_discontinuity", nothing), lost_write_in_doubt
    ),
    "a process notices that the log contradicts its copy": Guard(
        (StoreCopy, "is_contradicted_by", returns(False)), lost_write, promise="told"
    ),
    "a program is told of lost writes": Guard(
        (LossNotice, "note_loss", nothing), lost_write, promise="told"
    ),
    "a process that has seen lost entries declares an epoch change": Guard(
        (epochs, "is_change_due", replaced_by(lambda head, _: not head.is_intact)),
        partial(lost_write, is_rollback=True),
        promise="tokens",
    ),
    "a step of the database's clock is cut off": Guard(
        (StoreClock, "now_max_ms", replaced_by(None)), clock_step, promise="lease"
    ),
    "an append has a deadline": Guard(
        (StoreClock, "database_ms", nothing), late_append, promise="deadline"
    ),
    "unexpected changes are notified afterwards": Guard(
        (notifications, "missed_channels", returns(set())), deleted_range, promise="watch"
    ),
    "a reader lets overdue leases expire": Guard(
        (log_reader.LogReader, "expire_leases", replaced_by(_skip)),
        expiry_without_writers,
        promise="lease",
    ),
}

if __name__ == "__main__":
    main(GUARDS)
