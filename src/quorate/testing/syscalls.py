"""Replacements for system calls, which answer for the simulated host that makes the call."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import fcntl
import logging
import os
import platform
import random
import shutil
import signal
import socket
import sys
import threading
import time
import uuid
import warnings
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any, NamedTuple

from quorate.errors import UsageError
from quorate.testing.host import Host
from quorate.testing.kernel import error_of
from quorate.testing.patching import Call, imported
from quorate.testing.sockets import Socket
from quorate.testing.world import World

_PATHS = ("open", "unlink", "remove", "rename", "replace", "mkdir")
_DESCRIPTORS = ("close", "write", "pwrite", "ftruncate", "posix_fallocate", "fsync", "fdatasync")
_ON_DISK = {"remove": "unlink", "replace": "rename", "fdatasync": "fsync"}

_IN_VAIN = "a thread of a simulated host cannot wait for its event loop or another thread"


@contextlib.contextmanager
def installed(world: World) -> Iterator[None]:
    """Replace system calls: simulated for the running host, real while no host runs."""
    state = random.getstate()
    random.seed(f"{world.seed} programs")
    hooks, environment, loggers = sys.get_asyncgen_hooks(), dict(os.environ), _loggers()
    calls = [*_clocks(world), *_chance(world), *_files(world), *_process(world)]
    calls += _databases(world)
    calls += [*_threads(world), *_waits(world)]
    calls += imported(calls)
    replaced = [(module, name, getattr(module, name)) for module, name, _ in calls]
    try:
        for module, name, call in calls:
            setattr(module, name, call)
        logging.root.handlers = [_Log(world)]
        with warnings.catch_warnings():
            # A process that ends or is killed leaves connections open.
            warnings.simplefilter("ignore", ResourceWarning)
            yield
    finally:
        # Modules first imported by programs hold the simulated calls.
        for module, name, real in [*replaced, *imported(replaced)]:
            setattr(module, name, real)
        new = {"level": logging.NOTSET, "disabled": False, "propagate": True}
        for logger in _loggers():
            vars(logger).update(loggers.get(logger) or {**new, "handlers": []})
        logging.root.manager._clear_cache()  # type: ignore[attr-defined]
        os.environ.clear()
        os.environ.update(environment)
        sys.set_asyncgen_hooks(*hooks)  # each event loop sets its own
        random.setstate(state)


def _loggers() -> dict[logging.Logger, dict[str, Any]]:
    """The settings of every logger, which programs may change."""
    named = logging.root.manager.loggerDict.values()
    loggers = [logging.root, *(each for each in named if isinstance(each, logging.Logger))]
    return {
        logger: {"level": logger.level, "disabled": logger.disabled, "propagate": logger.propagate}
        | {"handlers": list(logger.handlers)}
        for logger in loggers
    }


class _Log(logging.Handler):
    """Adds what programs log to the events of the world."""

    def __init__(self, world: World) -> None:
        super().__init__()
        self._world = world

    def emit(self, record: logging.LogRecord) -> None:
        host = self._world.current
        where = "" if host is None else host.name
        try:
            text = record.getMessage()
        except Exception as error:  # logging hides such errors from programs, too
            text = f"{record.msg} ({error})"
        self._world.note(where, f"{record.levelname.lower()}: {text}")


class _Usage(NamedTuple):
    total: int
    used: int
    free: int


def _hosted(world: World, real: Callable[..., Any], simulated: Callable[..., Any]) -> Any:
    def call(*args: Any, **options: Any) -> Any:
        host = world.caller()
        return real(*args, **options) if host is None else simulated(host, *args, **options)

    return staticmethod(call)  # `class UTC(Formatter): converter = time.gmtime` needs this


def _at(tell: Callable[[float], Any], host: Host, seconds: float | None = None) -> Any:
    return tell(host.wall() if seconds is None else seconds)


def _clocks(world: World) -> Iterator[Call]:
    def nanoseconds(read: Callable[[Host], float]) -> Callable[[Host], int]:
        return lambda host: int(read(host) * 1e9)

    def monotonic(host: Host) -> float:
        return host.monotonic()

    def wall(host: Host) -> float:
        return host.wall()

    def by_number(host: Host, clock: int) -> float:
        return host.wall() if clock == time.CLOCK_REALTIME else host.monotonic()

    for name, read in (("monotonic", monotonic), ("perf_counter", monotonic), ("time", wall)):
        yield time, name, _hosted(world, getattr(time, name), read)
        in_ns = f"{name}_ns"
        yield time, in_ns, _hosted(world, getattr(time, in_ns), nanoseconds(read))
    if hasattr(time, "clock_gettime"):  # Windows has none
        yield time, "clock_gettime", _hosted(world, time.clock_gettime, by_number)
        in_ns = _hosted(world, time.clock_gettime_ns, lambda *of: int(by_number(*of) * 1e9))
        yield time, "clock_gettime_ns", in_ns
    for name in ("localtime", "gmtime", "ctime"):  # their default is the current time
        at = partial(_at, getattr(time, name))
        yield time, name, _hosted(world, getattr(time, name), at)
    local, text = time.localtime, time.strftime
    told = _hosted(world, text, lambda host, form, at=None: text(form, at or _at(local, host)))
    yield time, "strftime", told

    def sleep(host: Host, seconds: float) -> None:
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        host.spend(seconds)
        if host.in_thread and host.now > world.limit_s:  # it is polling for something
            world.fail(host.name, None, _IN_VAIN)
            raise UsageError(_IN_VAIN)

    yield time, "sleep", _hosted(world, time.sleep, sleep)


def _chance(world: World) -> Iterator[Call]:
    def urandom(host: Host, size: int) -> bytes:
        return host.entropy.randbytes(size)

    call = _hosted(world, os.urandom, urandom)
    yield os, "urandom", call
    yield random, "_urandom", call  # SystemRandom uses it, and `secrets` uses SystemRandom
    real = random.Random.seed

    def seed(generator: random.Random, a: Any = None, version: int = 2) -> None:
        host = world.caller()
        real(generator, urandom(host, 32) if a is None and host is not None else a, version)

    yield random.Random, "seed", seed
    yield random, "seed", partial(seed, random._inst)
    yield uuid, "_generate_time_safe", None  # so that uuid1 asks the clock
    for name in ("_last_timestamp", "_last_timestamp_v6", "_last_timestamp_v7"):
        if hasattr(uuid, name):  # uuid6 and uuid7 are new in Python 3.14
            yield uuid, name, None  # otherwise they continue from the last run


def _process(world: World) -> Iterator[Call]:
    def handler(host: Host, number: int) -> Any:
        return host.signal_handlers.get(number, (signal.SIG_DFL,))[0]

    def handle(host: Host, number: int, by: Any) -> Any:
        former = handler(host, number)
        host.signal_handlers[number] = by, (number, None)
        if by == signal.SIG_DFL:
            del host.signal_handlers[number]
        return former

    def leave(host: Host, code: int) -> None:
        exited = SystemExit(code)
        host.exit(exited)
        raise exited

    yield signal, "signal", _hosted(world, signal.signal, handle)
    yield signal, "getsignal", _hosted(world, signal.getsignal, handler)
    yield os, "getpid", _hosted(world, os.getpid, lambda host: host.pid)
    yield os, "kill", _hosted(world, os.kill, lambda host, *args: host.send_signal(*args))
    # Servers such as uvicorn exit by raising the signal that they caught.
    raised = _hosted(world, signal.raise_signal, lambda host, sig: host.send_signal(host.pid, sig))
    yield signal, "raise_signal", raised
    yield os, "_exit", _hosted(world, os._exit, leave)


def _threads(world: World) -> Iterator[Call]:
    """Refuse real threads, which cannot run in virtual time, and simulate those of pools."""

    def start(_: Host, *args: Any, **options: Any) -> None:
        raise UsageError(
            "a simulated host has only the threads of asyncio.to_thread and ThreadPoolExecutor"
        )

    for name in ("_start_new_thread", "_start_joinable_thread"):  # up to Python 3.12, and later
        if hasattr(threading, name):
            yield threading, name, _hosted(world, getattr(threading, name), start)
    submit = ThreadPoolExecutor.submit

    def submitted(pool: Any, /, *args: Any, **options: Any) -> Any:
        host = None if pool._shutdown else world.caller()  # the real pool refuses the call
        return (submit if host is None else host.submit)(pool, *args, **options)

    yield ThreadPoolExecutor, "submit", submitted

    anyio = sys.modules.get("anyio")  # it has its own threads, which Starlette and FastAPI use
    if anyio is not None:
        real = anyio.to_thread.run_sync

        async def run_sync(
            func: Any,
            *args: Any,
            abandon_on_cancel: bool = False,
            limiter: Any = None,
            **options: Any,
        ) -> Any:
            options |= {"abandon_on_cancel": abandon_on_cancel, "limiter": limiter}
            if world.caller() is None:
                return await real(func, *args, **options)
            async with limiter or anyio.to_thread.current_default_thread_limiter():
                with anyio.CancelScope(shield=not abandon_on_cancel):
                    return await asyncio.to_thread(func, *args)

        yield anyio.to_thread, "run_sync", run_sync


def _waits(world: World) -> Iterator[Call]:
    """Refuse to block on another thread: only one runs at a time, so the wait would never end."""
    real = threading.Condition.wait

    def refuse_waiting() -> None:
        if world.caller() is not None:
            raise UsageError(_IN_VAIN)

    def wait(condition: threading.Condition, timeout: float | None = None) -> bool:
        if timeout != 0:  # mostly on behalf of a Future, an Event or a Queue
            refuse_waiting()
        return real(condition, timeout)

    lock = threading.Lock

    class Lock:
        """A real lock that refuses to wait forever for its own thread."""

        def __init__(self) -> None:
            self._lock, self._holder = lock(), 0

        def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
            if blocking and timeout != 0 and self._holder == threading.get_ident():
                refuse_waiting()
            if taken := self._lock.acquire(blocking, timeout):
                self._holder = threading.get_ident()
            return taken

        def release(self) -> None:
            self._holder = 0
            self._lock.release()

        def __enter__(self) -> bool:
            return self.acquire()

        def __exit__(self, *_: object) -> None:
            self.release()

        def __getattr__(self, name: str) -> Any:
            return getattr(self._lock, name)

    yield threading.Condition, "wait", wait
    yield threading, "Lock", Lock


def _databases(world: World) -> Iterator[Call]:
    """Track connections to SQLite, so that a killed process leaves no lock behind."""
    try:
        import sqlite3
    except ImportError:  # some builds of Python lack it
        return

    class Connection(sqlite3.Connection):
        """A connection that supports weak references; the base class does not."""

    real = sqlite3.connect

    def connect(host: Host, *args: Any, **options: Any) -> sqlite3.Connection:
        if len(args) < 6:  # the sixth is the factory
            options.setdefault("factory", Connection)
        database: sqlite3.Connection = real(*args, **options)
        with contextlib.suppress(TypeError):  # the program's class has no weak references
            host.disk.databases.add(database)
        return database

    for module in (sqlite3, sqlite3.dbapi2):
        yield module, "connect", _hosted(world, real, connect)


def _uname(real: Any, host: Host) -> Any:
    return type(real)((real.sysname, host.name, *real[2:]))


def _socket_class(world: World) -> Any:
    """The class that programs see as `socket.socket`."""
    real = socket.socket

    def new(
        host: Host, family: int = -1, type: int = -1, proto: int = -1, fileno: int | None = None
    ) -> Socket:
        if fileno is not None:  # a real event loop makes such a pair to wake itself
            raise UsageError(
                "a simulated host has only one event loop: use quorate.AsyncClient instead of "
                "Client, and await a server instead of calling `run_app`"
            )
        if family not in (-1, socket.AF_INET) or type not in (-1, socket.SOCK_STREAM):
            raise OSError(errno.EAFNOSUPPORT, "a simulated host has TCP over IPv4 only")
        return Socket(host, world.network)

    class Kind(type):
        def __call__(cls, *args: Any, **options: Any) -> Any:
            return _hosted(world, real, new)(*args, **options)

        def __instancecheck__(cls, each: object) -> bool:
            return isinstance(each, real | Socket)

    return Kind("socket", (real,), {"__slots__": ()})


def _files(world: World) -> Iterator[Call]:
    def by_path(real: Any, name: str) -> Any:
        def call(path: Any, *args: Any, **options: Any) -> Any:
            host = world.caller()
            if host is None or not host.disk.has(path):
                return real(path, *args, **options)
            return getattr(host.disk, name)(path, *args, **options)

        return call

    def by_descriptor(real: Any, name: str) -> Any:
        def call(fd: int, *args: Any) -> Any:
            host = world.caller()
            its_own = host is not None and fd in host.disk.open_files
            if not its_own and fd in world.leftover_files:
                raise error_of(errno.EBADF)  # code of a killed process is calling
            if host is None or not (its_own or name == "fsync"):  # files of open() need fsync, too
                return real(fd, *args)
            return getattr(host.disk, name)(fd, *args)

        return call

    for name in _PATHS:
        yield os, name, by_path(getattr(os, name), _ON_DISK.get(name, name))
    for name in _DESCRIPTORS:
        yield os, name, by_descriptor(getattr(os, name), _ON_DISK.get(name, name))

    yield fcntl, "flock", _hosted(world, fcntl.flock, lambda host, *args: host.disk.flock(*args))
    yield socket, "socket", _socket_class(world)
    resolve = world.network.resolve
    names = {"getaddrinfo": world.network.addresses, "gethostbyname": resolve}
    names["gethostbyaddr"] = lambda name: (name, [], [resolve(name)])  # for socket.getfqdn
    for name, answer in names.items():
        of_host = partial(lambda answer, _, *args, **options: answer(*args, **options), answer)
        yield socket, name, _hosted(world, getattr(socket, name), of_host)
    usage = _hosted(world, shutil.disk_usage, lambda host, path: host.disk.usage())
    yield shutil, "disk_usage", lambda path: _Usage(*usage(path))
    yield socket, "gethostname", _hosted(world, socket.gethostname, lambda host: host.name)
    yield platform, "node", _hosted(world, platform.node, lambda host: host.name)
    if hasattr(os, "uname"):  # Windows has none
        yield os, "uname", _hosted(world, os.uname, partial(_uname, os.uname()))
