"""The event loop of a simulated process: asyncio's own, on simulated sockets and virtual time."""

import asyncio
import errno
import heapq
import itertools
import selectors
import socket
import sys
import threading
import weakref
from collections.abc import Callable, Mapping
from contextvars import Context
from functools import partial
from typing import Any, Protocol

from support.simulator.network import LOOKUP_TIMEOUT_S, Network
from support.simulator.sockets import Socket

CLOCK_S = 1e-6  # the resolution of a host's clock
CANNOT_SPAWN = "subprocesses are not supported on a simulated host"


class Selector(selectors.BaseSelector):
    """Tells an event loop which of its host's sockets are ready. Never waits."""

    def __init__(self, sockets: dict[int, Socket]) -> None:
        self._sockets = sockets
        self._keys: dict[int, selectors.SelectorKey] = {}
        # The descriptors that may have become ready. A dict keeps their order deterministic.
        self.changed: dict[int, None] = {}

    def register(self, fileobj: Any, events: int, data: Any = None) -> selectors.SelectorKey:
        fd = fileobj if type(fileobj) is int else fileobj.fileno()
        if fd not in self._sockets:  # a pipe, or a socket of a library in C
            raise NotImplementedError("a simulated event loop supports only simulated sockets")
        key = selectors.SelectorKey(fileobj, fd, events, data)
        self._keys[fd] = key
        self.changed[fd] = None
        return key

    def modify(self, fileobj: Any, events: int, data: Any = None) -> selectors.SelectorKey:
        return self.register(fileobj, events, data)

    def unregister(self, fileobj: Any) -> selectors.SelectorKey:
        return self._keys.pop(fileobj if type(fileobj) is int else fileobj.fileno())

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        ready = []
        for fd in self.changed:
            key = self._keys.get(fd)
            sock = self._sockets.get(fd)
            if key is not None and sock is not None and (events := sock.events() & key.events):
                ready.append((key, events))
        self.changed.clear()
        return ready

    def get_key(self, fileobj: Any) -> selectors.SelectorKey:
        return self._keys[fileobj if type(fileobj) is int else fileobj.fileno()]

    def get_map(self) -> Mapping[Any, selectors.SelectorKey]:
        return self._keys


class LoopOwner(Protocol):
    """What an event loop needs from its process."""

    sockets: dict[int, Socket]
    signal_handlers: dict[int, tuple[Callable[..., object], tuple[Any, ...]]]

    def monotonic(self) -> float:
        """Read the monotonic clock of the host."""

    def wake(self) -> None:
        """Run the process's event loop at once."""

    in_thread: bool

    def call_in_thread(
        self,
        pool: Any,
        future: asyncio.Future[Any],
        func: Callable[..., Any],
        args: tuple[Any, ...],
    ) -> None:
        """Call a function in a thread of a pool, in parallel with the event loop."""

    def call_from_thread(self, loop: Loop, callback: Callable[[], object]) -> None:
        """Schedule `callback` on the event loop, at the virtual time of the calling thread."""

    def report(self, loop: Loop, error: BaseException | None, message: str) -> None:
        """Note an error that no program handled."""


class Ordered[T](asyncio.Future[T]):
    """A future that has the same hash in every run.

    This makes the order of a set of futures, such as one that `asyncio.wait` returns, reproducible.
    """

    _number = 0

    def __hash__(self) -> int:
        if not self._number:
            self._number = next(self.get_loop().numbers)  # type: ignore[attr-defined]
        return self._number


class Task(Ordered[Any], asyncio.Task[Any]):
    """A task with the same hash in every run."""


class Future[T](Ordered[T]):
    """A plain future with the same hash in every run.

    Plain futures are numbered separately from tasks. Otherwise, using a future as a key would
    change the hashes of later tasks, and with them the order of sets of tasks.
    """

    def __hash__(self) -> int:
        if not self._number:
            self._number = next(self.get_loop().future_numbers)  # type: ignore[attr-defined]
        return self._number


class Loop(asyncio.SelectorEventLoop):
    """The event loop of one process. The simulation runs it one iteration at a time."""

    # Attributes of the base classes that typeshed does not know.
    _ready: Any
    _scheduled: Any
    _default_executor: Any
    _process_events: Callable[[Any], None]
    _asyncgen_firstiter_hook: Callable[[Any], None]
    _asyncgen_finalizer_hook: Callable[[Any], None]

    def __init__(self, host: LoopOwner, network: Network) -> None:
        self._host = host
        self._network = network
        self.selector = Selector(host.sockets)
        super().__init__(self.selector)
        self._hooks = self._asyncgen_firstiter_hook, self._asyncgen_finalizer_hook
        self._thread_id: int | None = threading.get_ident()  # "running" until its process ends
        self._tasks: weakref.WeakKeyDictionary[asyncio.Task[Any], None]
        self._tasks = weakref.WeakKeyDictionary()  # ordered, so that runs are deterministic
        self._calls: weakref.WeakKeyDictionary[asyncio.Future[Any], None]
        self._calls = weakref.WeakKeyDictionary()  # the calls that run in threads
        self.numbers = itertools.count(1)
        self.future_numbers = itertools.count(1)
        self.leaving = False

    def time(self) -> float:
        return self._host.monotonic()

    def run_once(self) -> float:
        """Run every callback that is due, as one iteration of asyncio does, but without waiting.

        Returns the time on the host's clock at which the next callback is due. That is 0 if a
        callback is ready now, and infinity if none is scheduled.
        """
        ready = self._ready
        scheduled = self._scheduled
        if self.selector.changed:
            self._process_events(self.selector.select())

        now = self._host.monotonic() + CLOCK_S
        while scheduled and scheduled[0]._when < now:
            handle = heapq.heappop(scheduled)
            handle._scheduled = False
            ready.append(handle)

        asyncio._set_running_loop(self)
        sys.set_asyncgen_hooks(*self._hooks)
        try:
            for _ in range(len(ready)):
                handle = ready.popleft()
                if not handle._cancelled:
                    handle._run()
        finally:
            asyncio._set_running_loop(None)

        if ready or self.selector.changed:
            return 0.0
        while scheduled and scheduled[0]._cancelled:
            heapq.heappop(scheduled)._scheduled = False
        return scheduled[0]._when if scheduled else float("inf")

    def create_future(self) -> asyncio.Future[Any]:
        return Future(loop=self)

    def create_task(self, *args: Any, **options: Any) -> asyncio.Task[Any]:
        make = partial(Task, loop=self) if self.get_task_factory() is None else super().create_task
        task = make(*args, **options)
        self._tasks[task] = None
        return task

    async def wind_up(self) -> None:
        """Clean up the event loop, as `asyncio.run` does before it returns.

        This cancels and awaits all other tasks, closes asynchronous generators, and waits for
        threads.
        """
        current = asyncio.current_task()
        others = [task for task in self._tasks if task is not current and not task.done()]
        for task in others:
            task.cancel()
        if others:
            await asyncio.gather(*others, return_exceptions=True)
        await self.shutdown_asyncgens()
        await self.shutdown_default_executor()

    def leave(self, end: Callable[[], None]) -> None:
        """Cancel all tasks, as asyncio.run does before a process exits, then call `end`."""
        if self.leaving:
            return
        self.leaving = True
        if all(task.done() for task in self._tasks):
            end()
        else:
            self.create_task(self.wind_up()).add_done_callback(lambda _: end())

    def discard(self) -> None:
        """Free the resources of a process that could not clean up."""
        for transport in list(self._transports.values()):  # type: ignore[attr-defined]
            transport._sock = None
            transport._closing = True  # avoids a warning
        self.close()

    def run_in_executor(  # type: ignore[override]
        self, executor: Any, func: Any, *args: Any
    ) -> asyncio.Future[Any]:
        if getattr(executor, "_shutdown", False):
            executor.submit(func)  # raises the usual error
        future = Ordered[Any](loop=self)
        self._calls[future] = None
        self._host.call_in_thread(executor or self._default_executor, future, func, args)
        return future

    async def shutdown_default_executor(self, timeout: float | None = None) -> None:
        """Wait for the calls that are running in simulated threads."""
        if calls := [call for call in self._calls if not call.done()]:
            await asyncio.wait(calls, timeout=timeout)

    def call_soon_threadsafe(  # type: ignore[override]
        self, callback: Callable[..., object], *args: Any, context: Context | None = None
    ) -> asyncio.Handle:
        if not self._host.in_thread:
            return super().call_soon_threadsafe(callback, *args, context=context)
        handle = asyncio.Handle(callback, args, self, context)
        self._host.call_from_thread(self, lambda: self._ready.append(handle))
        return handle

    async def create_server(self, *args: Any, **options: Any) -> asyncio.Server:
        server: asyncio.Server = await super().create_server(*args, **options)
        if not server.sockets:  # asyncio skips addresses of unsupported families
            raise OSError(errno.EAFNOSUPPORT, "a simulated host supports only TCP over IPv4")
        return server

    def _start_serving(self, factory: Any, sock: Socket, *args: Any, **options: Any) -> None:
        # After EMFILE, asyncio listens again a second later, even if the server has been closed in
        # the meantime. A real event loop only logs the resulting error, so it must not end the run.
        if not sock.closed:
            super()._start_serving(factory, sock, *args, **options)  # type: ignore[misc]

    async def _make_subprocess_transport(self, *_: Any, **__: Any) -> Any:
        raise NotImplementedError(CANNOT_SPAWN)

    async def getaddrinfo(self, host: Any, port: Any, **_: Any) -> Any:
        if not self._network.has_name_servers and host in self._network.hosts:
            await asyncio.sleep(LOOKUP_TIMEOUT_S)
            raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")
        return self._network.addresses(host, port)

    def add_signal_handler(  # type: ignore[override]
        self, sig: int, callback: Callable[..., object], *args: Any
    ) -> None:
        self._host.signal_handlers[sig] = (callback, args)

    def remove_signal_handler(self, sig: int) -> bool:
        return self._host.signal_handlers.pop(sig, None) is not None

    def default_exception_handler(self, context: dict[str, Any]) -> None:
        self._host.report(self, context.get("exception"), context["message"])

    # These replace the pipe with which threads wake an event loop.

    def _make_self_pipe(self) -> None:
        pass

    def _close_self_pipe(self) -> None:
        pass

    def _write_to_self(self) -> None:
        self._host.wake()
