"""Namespaces, which let several programs or stages share one store.

A namespace is a prefix that the client adds to each key that it sends, and removes from each key
that it receives. `NamespacedTransport` does that just above the transport, so recipes, stores and
the wire protocol know nothing of namespaces. A client without a namespace does not use this class.

| in the namespace `billing` | in the store |
| --- | --- |
| the key `colour` | the key `billing/colour` |
| the lock, group or job `cleanup` | the lock, group or job `billing/cleanup` |

In the keys of locks, groups and jobs, the prefix goes before the name and not before `quorate/`.
Replicas thus still recognize those keys, and the existing permissions can cover a namespace.

Source: the package `client/v3/namespace` of etcd.
"""

import asyncio
import os
import re
from collections.abc import Callable
from typing import Any
from urllib.parse import quote

import msgspec
from msgspec.structs import replace

from quorate._util.type_preparation import prepared
from quorate.errors import BadMessage, InvalidValue, UsageError
from quorate.store.api import key_layout, messages
from quorate.store.api.items import Item, KeyEvent
from quorate.store.api.results import RangeResult, WriteResult
from quorate.store.api.values import as_str, prefix_end, qualified_name
from quorate.store.transports.start_wait import StartWait
from quorate.store.transports.translated_results import translated_result
from quorate.store.transports.transport import ClientTransport
from quorate.store.transports.watch import WatchBuffer, WatchSpec

NAMESPACE_VARIABLE = "QUORATE_NAMESPACE"


def checked_namespace(namespace: str, source: str = "namespace") -> str:
    """Return a valid namespace, or "" for none. Raises InvalidValue, which names `source`."""
    # A slash is not allowed, so that no namespace contains the keys of another.
    if as_str(namespace, source) and not re.fullmatch(r"\w[\w.-]{0,63}", namespace, re.ASCII):
        raise InvalidValue(
            f"{source} must be 1 to 64 letters, digits or characters from '_.-', and must not "
            f"start with '.' or '-', got {namespace[:80]!r}"
        )
    if namespace == "quorate":
        raise InvalidValue(f"{source} must not be 'quorate', which is reserved; choose another")
    return namespace


def default_namespace() -> str:
    """Return $QUORATE_NAMESPACE, or "" if it is unset. Raises UsageError if it is invalid."""
    namespace = os.environ.get(NAMESPACE_VARIABLE)
    # An empty value usually comes from a template whose variable is missing. If it meant "none",
    # the workers of a staging system would join the jobs and locks of production.
    if namespace == "":
        raise UsageError(f"{NAMESPACE_VARIABLE} is set but empty; set it to a name, or unset it")
    return checked_namespace(namespace or "", NAMESPACE_VARIABLE)


class KeyMapping:
    """Translates between the keys of a namespace and those of the store.

    The keys fall into regions: one for each of `key_layout.NAMED_PREFIXES`, and one for all
    ordinary keys. The translation preserves the order of keys within a region.
    """

    def __init__(self, namespace: str) -> None:
        prefix = qualified_name(namespace, "")
        quoted = quote(prefix, safe="").encode()
        self._regions = {kind: kind + quoted for kind in key_layout.NAMED_PREFIXES}
        self._regions[b""] = prefix.encode()  # last, because it matches every key

    def to_store(self, key: bytes) -> bytes:
        """Return the store's key for a key or a prefix of the namespace."""
        kind = next(kind for kind in self._regions if key.startswith(kind))
        return self._regions[kind] + key[len(kind) :]

    def from_store(self, key: bytes) -> bytes:
        """Return the namespace's key for a key of the store. This is the inverse of `to_store`."""
        for kind, stored in self._regions.items():
            if key.startswith(stored):
                return kind + key[len(stored) :]
        raise BadMessage(f"the store returned a key outside the namespace: {key[:80]!r}")

    def range_to_store(self, start: bytes, end: bytes) -> tuple[bytes, bytes]:
        """Return the store's range for a range of the namespace. An `end` of b"" means no end.

        A range that is not within one of `NAMED_PREFIXES` covers only ordinary keys.
        """
        kind = next(
            kind
            for kind in self._regions
            if start.startswith(kind) and (end.startswith(kind) or end == prefix_end(kind))
        )
        stored = self._regions[kind]
        is_open = end == prefix_end(kind)
        # Skip the store's key "billing/" itself, which would appear here as the empty key.
        first = stored + (start[len(kind) :] if start else b"\0")
        return first, prefix_end(stored) if is_open else stored + end[len(kind) :]

    def request_to_store[Request](self, request: Request) -> Request:
        """Translate a command, a read, or a part of a transaction. One without keys is kept."""
        translated: Any = request
        match request:
            case messages.Range() | WatchSpec():
                start, end = self.range_to_store(request.start, request.end)
                translated = replace(request, start=start, end=end)
            case messages.Delete() | messages.Comparison() if request.end is not None:
                start, end = self.range_to_store(request.key, request.end)
                translated = replace(request, key=start, end=end)
            case messages.Put() | messages.Get() | messages.Delete() | messages.Comparison():
                # The empty key never exists, in any namespace.
                translated = replace(request, key=request.key and self.to_store(request.key))
            case messages.GetSpace() if request.prefix:
                translated = replace(request, prefix=self.to_store(request.prefix))
            case messages.Txn():
                translated = replace(
                    request,
                    compares=[self.request_to_store(compare) for compare in request.compares],
                    success=[self.request_to_store(operation) for operation in request.success],
                    failure=[self.request_to_store(operation) for operation in request.failure],
                )
        return translated  # type: ignore[no-any-return]

    def page_from_store(self, page: RangeResult) -> RangeResult:
        """Translate the result of a range."""
        return replace(page, items=tuple(map(self._item, page.items)))

    def result_from_store(self, result: WriteResult) -> WriteResult:
        """Translate the result of a command."""
        results = tuple(
            self.page_from_store(outcome)
            if isinstance(outcome, RangeResult)
            else self.result_from_store(outcome)
            for outcome in result.results
        )
        return replace(result, previous=tuple(map(self._item, result.previous)), results=results)

    def event_from_store(self, event: KeyEvent) -> KeyEvent:
        """Translate an event of a watch."""
        key, item, previous = event
        return KeyEvent(
            self.from_store(key), item and self._item(item), previous and self._item(previous)
        )

    def _item(self, item: Item) -> Item:
        return item._replace(key=self.from_store(item.key))


class NamespacedTransport(ClientTransport):
    """A `ClientTransport` that confines the requests of another one to a namespace."""

    def __init__(self, transport: ClientTransport, namespace: str) -> None:
        self._transport = transport
        self._keys = KeyMapping(namespace)
        self.loop = transport.loop
        self.process = transport.process

    @property
    def store_id(self) -> int:
        return self._transport.store_id

    @property
    def is_connected(self) -> bool:
        return self._transport.is_connected

    @property
    def is_suspected(self) -> bool:
        return self._transport.is_suspected

    def may_connect(self, waited_s: float) -> bool:
        return self._transport.may_connect(waited_s)

    @property
    def timeout_message(self) -> str:
        return self._transport.timeout_message

    def start_deadline(self, wait: StartWait) -> float:
        return self._transport.start_deadline(wait)

    def has_kept_writes(self, store_id: int) -> bool:
        return self._transport.has_kept_writes(store_id)

    def present_id(self, store_id: int) -> int:
        return self._transport.present_id(store_id)

    def when_closed(self) -> asyncio.Future[None]:
        return self._transport.when_closed()

    def on_each_connection(self, callback: Callable[[], None]) -> None:
        self._transport.on_each_connection(callback)

    def stop(self, why: str) -> None:
        self._transport.stop(why)

    async def close(self) -> None:
        await self._transport.close()

    def write(self, command: messages.Command, timeout_s: float) -> asyncio.Future[WriteResult]:
        translated = self._keys.request_to_store(command)
        if translated is command:  # no keys, as in the renewal of a lease
            return self._transport.write(command, timeout_s)
        messages.validate(translated)  # the prefix counts towards the limits
        return translated_result(
            self._transport.write(translated, timeout_s), self._keys.result_from_store
        )

    def read(self, request: messages.Read, timeout_s: float) -> asyncio.Future[Any]:
        request = self._keys.request_to_store(request)
        if isinstance(request, messages.Range):
            messages.validate(request)
            return translated_result(self._transport.read(request, timeout_s), self._page)
        if isinstance(request, messages.Get):
            messages.validate_bound(len(request.key))
        return self._transport.read(request, timeout_s)

    def _page(self, response: Any) -> RangeResult:
        return self._keys.page_from_store(msgspec.convert(response, prepared(RangeResult)))

    def enqueue(
        self, put: messages.Put, timeout_s: float, also: messages.Txn | None = None
    ) -> asyncio.Future[WriteResult]:
        put = self._keys.request_to_store(put)
        messages.validate(put)
        return self._transport.enqueue(put, timeout_s, also and self._keys.request_to_store(also))

    def queue_key(self, prefix: bytes, queued: WriteResult) -> bytes:
        return self._keys.from_store(self._transport.queue_key(self._keys.to_store(prefix), queued))

    async def read_queue(
        self, prefix: bytes, count: int, back_from: int | None, timeout_s: float
    ) -> RangeResult:
        prefix = self._keys.to_store(prefix)
        page = await self._transport.read_queue(prefix, count, back_from, timeout_s)
        return self._keys.page_from_store(page)

    async def shortest_ttl_ms(self, timeout_s: float) -> int:
        return await self._transport.shortest_ttl_ms(timeout_s)

    async def readable_below(self, prefix: bytes, timeout_s: float) -> list[bytes]:
        prefixes = await self._transport.readable_below(self._keys.to_store(prefix), timeout_s)
        return [self._keys.from_store(stored) for stored in prefixes]

    def begin_watch(self, spec: WatchSpec) -> WatchBuffer:
        spec = self._keys.request_to_store(spec)
        messages.validate_bound(max(len(spec.start), len(spec.end)))
        watch = self._transport.begin_watch(spec)
        watch.translate = self._keys.event_from_store
        return watch

    def end_watch(self, watch: WatchBuffer) -> None:
        self._transport.end_watch(watch)

    def pace_watch(self, watch: WatchBuffer, *, is_paced: bool) -> None:
        self._transport.pace_watch(watch, is_paced=is_paced)

    async def catch_up(self, watch: WatchBuffer, timeout_s: float) -> None:
        await self._transport.catch_up(watch, timeout_s)
