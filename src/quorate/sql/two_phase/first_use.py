"""Runs a coroutine before the first statement on the connection of an asynchronous driver.

`enlist` is not awaited for SQLAlchemy's `AsyncConnection`, so it cannot send BEGIN itself.
SQLAlchemy has an event for its own statements, but a program may also use `driver_connection`, for
example for COPY. Outside a branch, asyncpg would commit such a write at once, even if the
transaction then aborts. No driver has an event, so its entry points are replaced until they are
first used.
"""

import functools
from collections.abc import Awaitable, Callable
from typing import Any

from quorate.sql.drivers import packages_of

Hook = Callable[[], Awaitable[None]]

_ENTRY_POINTS = {
    "aiomysql": ("begin", "query"),  # cursors call `query`
    "asyncpg": (
        "copy_from_query",
        "copy_from_table",
        "copy_records_to_table",
        "copy_to_table",
        "execute",
        "executemany",
        "fetch",
        "fetchmany",
        "fetchrow",
        "fetchval",
        "prepare",
    ),
}
_hooks: dict[int, Hook] = {}
"""The hook for each intercepted connection, by the `id` of the connection."""


def before_first_use(connection: Any, hook: Hook) -> Callable[[], None]:
    """Make each use of a connection await `hook` first. Returns the function that ends this.

    The hook must call that function before it uses the connection itself.
    """
    packages = packages_of(connection)
    if "psycopg" in packages:
        lock = connection.lock
        connection.lock = _HookedLock(lock, hook)
        return lambda: setattr(connection, "lock", lock)
    names = next((_ENTRY_POINTS[name] for name in packages if name in _ENTRY_POINTS), ())
    if not names:  # the branch rejects this driver at the first statement
        return lambda: None
    cls = connection.__class__
    connection.__class__ = _hooked_class(cls, names)  # asyncpg's instances accept no attributes
    _hooks[id(connection)] = hook
    if "asyncpg" in packages:  # a statement that was prepared earlier bypasses the connection
        connection._protocol = _Proxy(connection._protocol, hook)

    def restore() -> None:
        connection.__class__ = cls
        del _hooks[id(connection)]
        if isinstance(protocol := getattr(connection, "_protocol", None), _Proxy):
            connection._protocol = protocol.original

    return restore


class _HookedLock:
    """Stands in for the lock that psycopg takes for each operation on a connection."""

    def __init__(self, lock: Any, hook: Hook) -> None:
        self._lock = lock
        self._hook = hook

    async def __aenter__(self) -> None:
        await self._hook()
        await self._lock.acquire()

    async def __aexit__(self, *_: object) -> None:
        self._lock.release()


class _Proxy:
    """Stands in for asyncpg's protocol, or for its transaction, which so becomes a savepoint."""

    def __init__(self, original: Any, hook: Hook) -> None:
        self.original = original
        self._hook = hook

    def __getattr__(self, name: str) -> Any:
        if name in ("bind_execute", "bind_execute_many", "start"):
            return functools.partial(self._call, name)
        return getattr(self.original, name)

    async def _call(self, name: str, *args: Any, **kwargs: Any) -> Any:
        await self._hook()
        return await getattr(self.original, name)(*args, **kwargs)

    async def __aenter__(self) -> None:
        await self._call("__aenter__")

    async def __aexit__(self, *error: object) -> None:
        await self.original.__aexit__(*error)


@functools.cache
def _hooked_class(cls: Any, names: tuple[str, ...]) -> type:
    def hooked(name: str) -> Callable[..., Awaitable[Any]]:
        async def method(connection: Any, *args: Any, **kwargs: Any) -> Any:
            if hook := _hooks.get(id(connection)):  # a bound method may outlive its hook
                await hook()
            return await getattr(cls, name)(connection, *args, **kwargs)

        return method

    def transaction(connection: Any, **options: Any) -> _Proxy:
        return _Proxy(cls.transaction(connection, **options), _hooks[id(connection)])

    members: dict[str, Any] = {name: hooked(name) for name in names}
    if hasattr(cls, "transaction"):
        members["transaction"] = transaction
    return type(cls.__name__, (cls,), {"__slots__": (), **members})
