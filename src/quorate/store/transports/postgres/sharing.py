"""Gives all clients of a process one follower for each store, on a thread of its own.

So a process has one connection and one copy of the store, however many clients and event loops it
has. If the follower ran on the event loop of one client, a program that blocked that loop would
stop the renewals of all other clients.
"""

import asyncio
import contextlib
import functools
from collections.abc import Callable
from contextvars import Context
from typing import Any

from quorate._util.fork import PerProcess
from quorate._util.threads import native_mutex, new_thread_loop, start_native_thread
from quorate.store.transports.postgres.follower import LogFollower
from quorate.store.transports.postgres.link import FollowerHost
from quorate.store.transports.postgres.sql_table import open_table_to_follow
from quorate.store.transports.postgres.store_copy import StoreCopy
from quorate.store.transports.postgres.url import PostgresUrl

STOP_S = 2.0
"""How long a follower without clients may take to append their last writes, or a snapshot."""


class _Registry:
    """The followers of one process. A forked child never uses those of its parent, but
    `PerProcess` keeps them alive, so that no finalizer touches the parent's connections."""

    def __init__(self) -> None:
        self.mutex = native_mutex()
        self.threads: dict[PostgresUrl, FollowerThread] = {}


_registries = PerProcess[_Registry]()
_latest: dict[PostgresUrl, FollowerThread] = {}
"""The running followers of this process, or else those that an ancestor had when it forked."""


class FollowerThread(FollowerHost):
    """Runs a follower on a thread."""

    def __init__(self, url: PostgresUrl, registry: _Registry, copy: StoreCopy | None) -> None:
        opener = functools.partial(open_table_to_follow, url)
        self.follower = LogFollower(opener, str(url), url.failover_grace_s, copy, url.access)
        self._url = url
        self._registry = registry
        self._users: set[object] = set()
        self._on_stopped: list[Callable[[], object]] = []
        self._has_stopped = False
        self._loop = new_thread_loop(selector=True)
        # The caller's context variables could keep its client alive.
        self._task = self._loop.create_task(self.follower.run(), context=Context())
        start_native_thread(self._run, "quorate postgres")

    def call_soon(self, callback: Callable[..., object], *args: Any) -> None:
        with contextlib.suppress(RuntimeError):  # the follower has stopped
            self._loop.call_soon_threadsafe(callback, *args, context=Context())

    def retain(self, user: object) -> None:
        with self._registry.mutex:
            self._users.add(user)

    def release(self, user: object) -> None:
        with self._registry.mutex:
            self._users.discard(user)
            if self._users or self._registry.threads.get(self._url) is not self:
                return
            del self._registry.threads[self._url]
            del _latest[self._url]
        self.call_soon(self._stop)

    async def wait_if_stopping(self) -> None:
        stopped = asyncio.Event()
        loop = asyncio.get_running_loop()
        with self._registry.mutex:
            if self._users or self._has_stopped:
                return
            self._on_stopped.append(lambda: loop.call_soon_threadsafe(stopped.set))
        await stopped.wait()

    def _stop(self) -> None:
        self.follower.stop()
        self._loop.call_later(STOP_S if self.follower.has_work else 0, self._task.cancel)

    def _run(self) -> None:
        try:
            with contextlib.suppress(asyncio.CancelledError):
                self._loop.run_until_complete(self._task)
            self._loop.close()
        finally:
            with self._registry.mutex:
                self._has_stopped = True
            for callback in self._on_stopped:
                with contextlib.suppress(RuntimeError):  # that event loop is closed
                    callback()


def acquire(url: PostgresUrl, user: object) -> FollowerThread:
    """Return this process's follower of a store, which runs until all its users are released."""
    registry = _registries.get_or_create(_Registry)
    with registry.mutex:
        if url not in registry.threads:
            thread = FollowerThread(url, registry, _inherited_copy(url))
            registry.threads[url] = _latest[url] = thread
        registry.threads[url].retain(user)
        return registry.threads[url]


def _inherited_copy(url: PostgresUrl) -> StoreCopy | None:
    """The parent's copy of the store, whose memory a forked child has anyway."""
    copy = _latest[url].follower.reader.copy if url in _latest else None
    # A fork does not copy the follower's thread, which may be in the middle of an entry. The copy's
    # slot then counts that entry, but its keys have only some of the writes. A child that continued
    # from there would serve a state that no other process has, so it loads the store instead.
    if copy is None or not copy.is_at_rest:
        return None
    copy.machine.keyspace.history.stop_recording()  # for the parent's watches
    return copy
