"""The asyncio client."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import inspect
import json
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from functools import partial
from operator import index
from typing import Any, Concatenate, ParamSpec, TypeVar

from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.api.errors import Unavailable
from quorate.service.api.items import Item
from quorate.service.api.values import as_bytes, changed, prefix_end, seconds
from quorate.service.client.recipes.atomic import Transaction, Turns, atomically, key_of
from quorate.service.client.recipes.group import GROUPS, join_group
from quorate.service.client.recipes.lock import PREFIX, Lock, QueueEntry, prefix_of, queue_entries
from quorate.service.client.recipes.mirror import Mirror
from quorate.service.client.recipes.singleton import lead, log
from quorate.service.client.rpc.dispatcher import Dispatcher
from quorate.service.client.rpc.watch import Changes, Watch
from quorate.service.config import Members, Where, find_cluster, locate

P = ParamSpec("P")
R = TypeVar("R")
T = TypeVar("T")
Leader = TypeVar("Leader", bound=Callable[[Lock], Awaitable[None]])
Scheduled = TypeVar("Scheduled", bound=Callable[..., Awaitable[None]])


class AsyncClient(Dispatcher):
    """A client of a cluster: `async with AsyncClient(["host1", "host2", "host3"]) as client`.

    `AsyncClient("./folder")` needs no cluster: one process on this machine stores the data in that
    folder and serves all clients that use it. `AsyncClient()` reads the environment variable
    QUORATE, such as host1,host2,host3 or ./folder. If it is not set, the folder is ./.quorate.

    Keys and values are bytes; text is encoded as UTF-8. Keys do not expire. Each change has a
    number, called its revision. A call ends within `timeout` seconds, unless it is given a timeout
    of its own. A write that fails raises RequestFailed if it certainly did not happen, and
    OutcomeUnknown if it may have; a read that fails raises RequestFailed. The client connects when
    it is first used. It serves one event loop at a time. A forked child connects anew.
    """

    def __new__(cls, endpoints: Where | Members = None, *_: Any, **__: Any) -> Any:
        cluster = endpoints if isinstance(endpoints, Members) else find_cluster(locate(endpoints))
        if cluster is None or cluster.protocol != "pbft":
            return super().__new__(cls)
        from quorate.service.client.rpc.pbft import PbftClient  # slow to import

        return super().__new__(PbftClient)

    def __init__(self, endpoints: Any = None, timeout: float = 5.0) -> None:
        super().__init__(endpoints, timeout)
        self._jobs: dict[str, Callable[[], Coroutine[Any, Any, None]]] = {}
        self._runs, self._turns = False, Turns()
        self._clock: Any = None  # shared by all jobs

    def __reduce__(self) -> tuple[type[AsyncClient], tuple[Any, float]]:
        self._look_again()  # another process connects anew, and may run in another directory
        return type(self), (self._named, self._timeout)

    async def put(self, key: str | bytes, value: str | bytes, timeout: float | None = None) -> int:
        """Set `key` to `value`. Returns the new revision."""
        result = await self.write(messages.Put(key_of(self, key), as_bytes(value)), timeout)
        return result.revision

    async def delete(self, key: str | bytes, timeout: float | None = None) -> int:
        """Remove `key`. Returns the new revision, or 0 if there was no such key."""
        result = await self.write(messages.Delete(key_of(self, key)), timeout)
        return result.revision

    async def compare_and_set(
        self,
        key: str | bytes,
        expected: str | bytes | None,
        value: str | bytes,
        timeout: float | None = None,
    ) -> int:
        """Set `key` to `value` only if it holds `expected`, or does not exist if that is None.
        Returns the new revision, or 0 if nothing was changed."""
        held = None if expected is None else as_bytes(expected)
        change = messages.CompareAndSet(key_of(self, key), held, as_bytes(value))
        result = await self.write(change, timeout)
        return result.revision

    async def get(self, key: str | bytes, timeout: float | None = None) -> Item | None:
        """The item at `key`, or None. The read is linearizable."""
        ask = messages.Get(as_bytes(key))
        found = await self.read(ask, timeout)
        return None if found is None else Item(ask.key, *found)

    async def range(
        self,
        start: str | bytes = b"",
        end: str | bytes = b"",
        limit: int | None = 0,
        timeout: float | None = None,
    ) -> list[Item]:
        """The items from `start` up to, but not including, `end`, in key order. b"" sets no bound,
        0 or None no limit. `range("jobs/", "jobs0")` has all keys that begin with "jobs/".

        Longer results than a page (10,000 items, 1 MB) are read page by page. Each page is a
        snapshot of its own, and has `timeout` seconds to arrive.
        """
        limit = min(index(limit or 0), 1 << 60)
        if limit < 0:
            raise ValueError(f"a limit is at least 0, which means none, not {limit}")
        first, last, items = as_bytes(start), as_bytes(end), list[Item]()
        while True:
            left = limit - len(items) if limit else 0
            page, more = await self.read(messages.Range(first, last, left), timeout)
            items += [Item(key, *item) for key, item in page]
            if not more or len(items) == limit:
                return items
            first = items[-1].key + b"\0"

    def lock(self, name: str, ttl: float = 10.0, wait: float | None = None) -> Lock:
        """A lock for the whole cluster: `async with client.lock("invoices") as lock`.

        Clients get the lock in the order in which they ask for it. Its lease is renewed while the
        program runs. If the program stops or is cut off, the next client gets the lock after `ttl`
        seconds. A program that hangs for more than half of `ttl` may lose it. After `wait` seconds
        without the lock, TimeoutError is raised; 0 tries once, None waits forever.
        """
        return Lock(self, name, ttl, wait)

    def semaphore(
        self, name: str, permits: int, ttl: float = 10.0, wait: float | None = None
    ) -> Lock:
        """A lock that up to `permits` clients can hold at once; all of them must give the same
        number. It cannot be fenced, because a fence admits only the latest holder."""
        return Lock(self, name, ttl, wait, permits)

    async def locks(self, timeout: float | None = None) -> list[QueueEntry]:
        """The holders of all locks and those who wait for them, by lock, in the order of the queue.

        Each has `lock`, `token`, `holds`, and `holder`, with `host`, `pid` and `since`.
        """
        start = PREFIX.encode()
        with self.watched(start, prefix_end(start)) as watch:
            try:
                async with asyncio.timeout(self._timeout if timeout is None else seconds(timeout)):
                    items = (await watch.next()).items or ()
            except TimeoutError:
                raise Unavailable(self.late) from None
            return queue_entries(watch.store, items)

    def watch(
        self, prefix: str | bytes = b"", since: int | None = None, store: int | None = None
    ) -> Changes:
        """The changes to keys that begin with `prefix`, after revision `since`, in order. None is
        left out or repeated, even if connections break or replicas fail:

            async for change in client.watch("config/"): ...

        The first change lists the present items, unless `since` is given and recent enough. So does
        a later one if changes were missed: see Change.items. Raises Unavailable if no replica
        answers at first.

        To resume after a restart, keep `change.revision` and the `store` attribute of the returned
        object, and pass both. A store that was created anew or restored from a backup numbers its
        revisions anew: without `store`, its changes up to `since` would be skipped.
        """
        start = as_bytes(prefix)
        known = -1 if since is None else max(-1, min(index(since), 1 << 60))
        of = index(store or 0) % (1 << 63)

        def begin() -> Watch:
            watch = self.begin_watch(start, prefix_end(start), known, of)
            watch.deadline = self._time() + self._timeout
            return watch

        return Changes(begin, self.end_watch)

    async def update(
        self, key: str | bytes, function: Callable[[T], T], default: T, timeout: float | None = None
    ) -> T:
        """Replace the value at `key` by what `function` returns for it. Returns the new value.

        The value has the type of `default`, which is used if there is no such key. If another
        client changes the key meanwhile, the function is called again, and `timeout` starts anew.
        """

        async def attempt() -> tuple[T] | None:
            item = await self.get(key, timeout)
            held = None if item is None else item.value
            value, raw = changed(held, function, default)
            return (value,) if await self.compare_and_set(key, held, raw, timeout) else None

        if (made := await attempt()) is None:
            async with self._turns.turn(as_bytes(key), timeout or self._timeout):
                while made is None:
                    made = await attempt()
        return made[0]

    def atomic(
        self, function: Callable[Concatenate[Transaction, P], Awaitable[R]]
    ) -> Callable[P, Coroutine[Any, Any, R]]:
        """Let a coroutine function read and change several keys in one transaction:

            @client.atomic
            async def transfer(t: Transaction, giver: str, taker: str, amount: int) -> None:
                t.put(giver, await t.get(giver, 0) - amount)
                t.put(taker, await t.get(taker, 0) + amount)

            await transfer("alice", "bob", 5)

        Its writes take effect together when it returns. If another client has changed a key that it
        read, it is called again, so it should have no other effects. Atomic functions that it calls
        become part of its transaction.
        """

        _refuse_blocking("an atomic function", function)

        @functools.wraps(function)
        async def call(*args: P.args, **kwargs: P.kwargs) -> R:
            return await atomically(self, lambda t: function(t, *args, **kwargs))

        return call

    async def mirror(
        self, prefix: str | bytes, kind: type[T], timeout: float | None = None
    ) -> Mirror[T]:
        """A live view of the keys that begin with `prefix`:

            config = await client.mirror("config/", Settings)
            config.value.colour                     # what the key config/colour holds

        `kind` is a dataclass, msgspec.Struct or TypedDict with a field for each key, or dict[str,
        …]. Raises Unavailable if the store cannot be reached, and ValidationError or TypeError if
        its values do not fit `kind`. Later, `config.value` is always the latest known value that
        fits, and `config.age` says how many seconds ago it was certainly current.
        """
        mirror = Mirror(self, as_bytes(prefix), kind)
        try:
            async with asyncio.timeout(self._timeout if timeout is None else seconds(timeout)):
                await mirror.begin()
        except TimeoutError:
            raise Unavailable(self.late) from None
        return mirror

    def join_group(
        self, group: str, info: Any, ttl: float = 10.0
    ) -> contextlib.AbstractAsyncContextManager[None]:
        """Be a member of a group: `async with client.join_group("web", {"url": url})`.

        `members` returns `info`, which must be serializable as JSON. If the process dies or is cut
        off, it remains a member for up to `ttl` seconds.
        """
        return join_group(self, group, info, ttl)

    async def members(self, group: str, timeout: float | None = None) -> list[Any]:
        """The `info` of each member of a group, oldest member first."""
        prefix = prefix_of(GROUPS, group).encode()
        items = await self.range(prefix, prefix_end(prefix), timeout=timeout)
        return [
            json.loads(item.value) for item in sorted(items, key=lambda item: item.create_revision)
        ]

    # Functions that run in one of many processes.

    def singleton(self, name: str, ttl: float = 10.0) -> Callable[[Leader], Leader]:
        """Let a coroutine function run in only one of the processes that call `run`:

            @client.singleton("mailer")
            async def mailer(lock: Lock) -> None: ...

        Its argument is the lock `name`. If its process ends, pauses or is cut off, another process
        starts it within `ttl` seconds, and it is cancelled in the first. Both may run for a while;
        only a fence makes that harmless: see quorate.fence. If the function raises, it starts again
        after a pause, here or elsewhere. If it returns, it does not run again until the process
        that ran it ends, or is cut off for longer than `ttl`.
        """
        if callable(name):
            raise TypeError('a singleton needs a name: @client.singleton("mailer")')

        def decorate(function: Leader) -> Leader:
            new_lock, answered = partial(self.lock, name, ttl), partial(self.get, "")
            self._add(name, function, new_lock, partial(lead, name, new_lock, function, answered))
            return function

        return decorate

    def cron(
        self,
        expression: str,
        tz: str = "UTC",
        *,
        name: str = "",
        ttl: float = 10.0,
        attempts: int = 3,
        catch_up: int = 1,
    ) -> Callable[[Scheduled], Scheduled]:
        """Let a coroutine function run on a schedule, each time in only one of the processes that
        call `run`:

            @client.cron("0 3 * * mon-fri", tz="Europe/Berlin")
            async def nightly(run: JobRun) -> None: ...

        If it raises or its process ends, it is started again, up to `attempts` times in all.
        `run.id` is the same for each attempt, so it can serve as an idempotency key. If runs were
        missed, because no process was there or an earlier run took too long, the latest `catch_up`
        are made up for. `name`, by default that of the function, must be unique in the cluster.
        """
        from quorate.service.client.recipes.cron import schedule
        from quorate.service.client.recipes.jobs import Clock, Job

        if callable(expression):
            raise TypeError('a job needs a schedule: @client.cron("0 3 * * *")')
        times = schedule(expression, str(tz))  # the text of a ZoneInfo is its name
        clock = self._clock = self._clock or Clock()

        def decorate(function: Scheduled) -> Scheduled:
            known = name or getattr(function, "__name__", "")
            if not known:  # such as functools.partial
                raise TypeError(f"{function!r} has no name: give it one with cron(…, name=…)")
            job = Job(known, times, function, attempts, catch_up, clock)
            lock = f"cron/{job.name}"
            new_lock = partial(self.lock, lock, ttl)
            self._add(lock, function, new_lock, partial(job.run, self, new_lock))
            return function

        return decorate

    def _add(
        self,
        name: str,
        function: object,
        new_lock: Callable[[], Lock],
        job: Callable[[], Coroutine[Any, Any, None]],
    ) -> None:
        _refuse_blocking(repr(name), function)
        try:
            inspect.signature(function).bind(None)  # type: ignore[arg-type]
        except TypeError as error:  # fail now, not when the job is due, perhaps at night
            raise TypeError(f"{name!r} must take one argument, its lock or run: {error}") from None
        new_lock()  # raises now if the name or the ttl is wrong, not at the first run
        if self._runs:
            raise UsageError(f"{name!r} would never run: decorate it before `run` begins")
        if name in self._jobs:
            raise ValueError(f"there are two functions named {name!r}: rename one of them")
        self._jobs[name] = job

    async def run(self) -> None:
        """Run the functions decorated with `singleton` and `cron` when it is this process's turn,
        until cancelled. Raises Unavailable when the client is closed."""
        if not self._jobs:
            log.warning("nothing to run: this client's `singleton` and `cron` decorate no function")
        await self._run()

    async def _run(self) -> None:
        self._open()
        self._runs = True
        try:
            async with asyncio.TaskGroup() as group:
                running = [group.create_task(job()) for job in self._jobs.values()]
                await asyncio.wait({self._linking})
                for task in running:
                    task.cancel()
        finally:
            self._runs = False
        raise Unavailable("the client was closed", retryable=False)

    @contextlib.asynccontextmanager
    async def lifespan(self, app: object = None) -> AsyncIterator[None]:
        """`run` for as long as a FastAPI or Starlette app: `FastAPI(lifespan=client.lifespan)`."""
        async with self:
            running = asyncio.create_task(self._run())
            try:
                yield
            finally:
                running.cancel()
                await asyncio.gather(running, return_exceptions=True)


def _refuse_blocking(name: str, function: object) -> None:
    """Raise TypeError for a blocking function, which would hold up the whole event loop."""
    unwrapped = inspect.unwrap(function) if inspect.isfunction(function) else None
    if unwrapped and not inspect.iscoroutinefunction(unwrapped):
        way = "with `await asyncio.to_thread(…)` for blocking calls"
        raise TypeError(f"{name} must be `async def`, {way}")
