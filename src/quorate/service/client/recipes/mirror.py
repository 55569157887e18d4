"""A live view of the keys with a common prefix, which knows how old its value may be."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Callable, Coroutine
from typing import Any, Generic, TypeVar, get_args, get_origin, get_type_hints, is_typeddict

from quorate._util.clock import now
from quorate._util.fork import process
from quorate.service.api import messages
from quorate.service.api.errors import RequestFailed, ServiceError
from quorate.service.api.items import Change
from quorate.service.api.values import decode, prefix_end
from quorate.service.client.recipes.singleton import log
from quorate.service.client.rpc.dispatcher import Dispatcher

T = TypeVar("T")
CHECK_S, LATE_S = 1.0, 5.0


class Mirror(Generic[T]):
    """A live view of some keys, as `await client.mirror("config/", Settings)` returns it. It
    follows the store until it or its client is closed."""

    owner: Callable[[Coroutine[Any, Any, None]], None] | None = None
    """The method with which a blocking client runs a coroutine, even in a forked child. This
    reference keeps that client alive while the mirror is used."""

    def __init__(self, client: Dispatcher, prefix: bytes, kind: type[T]) -> None:
        self._client, self._prefix, self._kind = client, prefix, kind
        mapping = (get_origin(kind) or kind) is dict
        self._hints = _fields(kind) if isinstance(kind, type) and not mapping else {}
        if not (mapping or self._hints):
            raise TypeError(f"a mirror needs a type with fields, or dict[str, …], not {kind}")
        self._others = (*get_args(kind), str, str)[1] if mapping else None
        self._raw: dict[str, bytes] = {}
        self._values: dict[str, Any] = {}  # decoded, for a dict
        self._news: dict[str, None] = {}  # keys that have changed since
        self._tasks: list[asyncio.Task[None]] = []
        self._pid = process()

    async def begin(self) -> None:
        """Read the first value, and follow the store from then on."""
        self._current_at = now()
        self._watch_keys()
        try:
            self._take(await self._watch.next())
            await self._check()
            self._value = self._decoded()
        except BaseException:
            self._client.end_watch(self._watch)
            raise
        self._go_on()

    def _watch_keys(self) -> None:
        self._loop = asyncio.get_running_loop()
        self._watch = self._client.begin_watch(self._prefix, prefix_end(self._prefix))

    def _go_on(self) -> None:
        for work in (self._follow(), self._keep_checking()):
            self._tasks.append(self._loop.create_task(_until_closed(work)))

    async def _begin_again(self) -> None:
        """Follow the store anew in a forked child, which has no tasks or connections."""
        self._tasks.clear()
        self._watch_keys()
        self._go_on()
        await self._check()

    def _look_after_fork(self) -> None:
        if self._tasks and self._pid != process() and self.owner is not None:
            self._pid = process()
            with contextlib.suppress(ServiceError):  # keep the old value; `age` shows its age
                self.owner(self._begin_again())

    @property
    def value(self) -> T:
        """The latest value that fits the type."""
        self._look_after_fork()
        ended = self._tasks and self._tasks[0].cancelled()
        if ended and now() > self._current_at + LATE_S:  # a program may read it once, soon after
            self._tasks.clear()  # warn only once
            log.warning(
                "the mirror of %r is no longer updated, because its event loop has ended: "
                "mirrors of quorate.Client need no event loop",
                self._prefix.decode(errors="replace"),
            )
        return self._value

    def close(self) -> None:
        """Stop following the store. Any thread may call this."""
        with contextlib.suppress(RuntimeError):  # the event loop has ended
            self._loop.call_soon_threadsafe(self._end)

    def _end(self) -> None:
        if self._tasks:
            self._client.end_watch(self._watch)
        while self._tasks:
            self._tasks.pop().cancel()

    @property
    def age(self) -> float:
        """How many seconds ago the value was certainly current: little more than 1 at most, while
        the store can be reached."""
        self._look_after_fork()
        return now() - self._current_at

    async def _follow(self) -> None:
        while True:
            self._take(await self._watch.next())
            await self._take_all()

    async def _keep_checking(self) -> None:
        following = self._tasks[0]
        while not following.done():
            await asyncio.sleep(CHECK_S)
            with contextlib.suppress(RequestFailed):
                await self._check()

    async def _check(self) -> None:
        """Make sure that the value is current: the answer to a linearizable read comes after all
        earlier changes, over the same connection."""
        asked_at = now()
        await self._client.read(messages.Get(self._prefix))
        if self._watch.changes:
            await self._take_all()
        if not self._watch.resumes:
            self._current_at = asked_at

    async def _take_all(self) -> None:
        """Apply all changes that have arrived, and only then decode the value."""
        while self._watch.changes:
            self._take(await self._watch.next())
        self._refresh()

    def _take(self, change: Change) -> None:
        if change.items is not None:
            former = self._raw
            self._raw = {self._name(item.key): item.value for item in change.items}
            names = (*self._raw, *former)
            self._news |= dict.fromkeys(n for n in names if former.get(n) != self._raw.get(n))
            return
        name = self._name(change.key)
        self._news[name] = None
        if change.item is None:
            self._raw.pop(name, None)
        else:
            self._raw[name] = change.item.value

    def _name(self, key: bytes) -> str:
        return key.removeprefix(self._prefix).decode(errors="replace")

    def _refresh(self) -> None:
        try:
            self._value = self._decoded()
        except Exception as error:  # the type may raise anything
            log.error("%s does not fit its type: %s", self._prefix.decode(errors="replace"), error)

    def _decoded(self) -> T:
        if self._others is None:  # decode everything: the type may change its arguments
            self._news.clear()
            hints = ((name, hint) for name, hint in self._hints.items() if name in self._raw)
            return self._kind(**{name: decode(self._raw[name], hint) for name, hint in hints})
        for name in list(self._news):  # only the keys that have changed: there may be thousands
            if name in self._raw:
                self._values[name] = decode(self._raw[name], self._others)
            else:
                self._values.pop(name, None)
            del self._news[name]
        return self._kind(self._values)  # type: ignore[call-arg]


def _fields(kind: type) -> dict[str, Any]:
    """The type of each field, with constraints such as `Annotated[int, Meta(ge=1)]`."""
    return get_type_hints(kind, include_extras=not is_typeddict(kind))  # without `NotRequired`


async def _until_closed(work: Coroutine[Any, Any, None]) -> None:
    with contextlib.suppress(ServiceError):
        await work
