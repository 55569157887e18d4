"""Watches on etcd: their snapshots, their positions, and how they resume."""

import asyncio
import math
import secrets
from typing import Any

from msgspec.structs import replace

from quorate._util.backoff import Backoff
from quorate.store.api import limits, messages
from quorate.store.api.errors import Code, Compacted, ServiceError, Unavailable, error_for
from quorate.store.api.messages import NO_REVISION, Relation, Target
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.transports.etcd import translation
from quorate.store.transports.etcd.channel import BACKOFF_FIRST_S, BACKOFF_MAX_S, until
from quorate.store.transports.etcd.kv import EtcdKeys
from quorate.store.transports.etcd.member_connection import NotSent
from quorate.store.transports.etcd.watch_stream import Subscription, WatchMultiplexer
from quorate.store.transports.watch import Position, WatchBuffer


class _Cancelled(Exception):
    """etcd cancelled a watch for a reason other than compaction."""


class WatchFeeder:
    """Feeds one watch from etcd, and resumes from its position when the stream ends."""

    def __init__(self, keys: EtcdKeys, streams: WatchMultiplexer, watch: WatchBuffer) -> None:
        self._keys = keys
        self._streams = streams
        self._watch = watch
        self._may_widen = True  # False if the user may read only the exact range
        self._range = messages.Range(watch.spec.start, watch.spec.end)
        self._needs_snapshot = watch.spec.since == NO_REVISION
        self._key_count = 0  # at the watch's position, if it has begun with a snapshot
        self._advanced = asyncio.Event()
        self._backoff = Backoff(BACKOFF_FIRST_S, BACKOFF_MAX_S)

    async def run(self) -> None:
        """Follow the keys until the watch fails."""
        try:
            while True:
                try:
                    await self._follow()
                except Compacted:
                    if not (self._needs_snapshot or self._watch.spec.resync):
                        raise
                    self._needs_snapshot = True
                self._watch.interrupt()
                await self._wait_for_reader()
                await self._backoff.wait()
        except ServiceError as error:
            self._watch.fail(error)

    @property
    def _deadline(self) -> float:
        return math.inf if self._watch.is_established else self._watch.deadline

    async def _wait_for_reader(self) -> None:
        watch = self._watch
        if watch.is_full:
            has_read_all = asyncio.Event()
            watch.resume = lambda _: has_read_all.set()
            await has_read_all.wait()
            watch.resume = None

    async def _follow(self) -> None:
        """Follow the keys for as long as one stream lasts, and the reader keeps up."""
        if not self._needs_snapshot:
            await self._check_position()
        try:
            with await self._streams.subscribe(self._request, self._deadline) as stream:
                await self._start(stream)
                while not self._watch.is_full:
                    response = await self._receive(stream)
                    self._take(response)
        except NotSent:
            pass
        except _Cancelled:
            # etcd's reason is vague. A read renews the token, or raises PermissionDenied.
            await self._keys.page(replace(self._range, limit=1), self._deadline)

    async def _check_position(self) -> None:
        """Raise Compacted if the watch cannot resume from its position."""
        page = await self._keys.page(replace(self._range, limit=1), self._deadline)
        revision, store_id = self._watch.position
        if store_id not in (0, page.store_id) or revision > page.revision:
            raise Compacted(f"revision {revision} belongs to a store that was replaced or restored")

    def _request(self) -> schema.WatchCreateRequest:
        spec = self._watch.spec
        end = spec.end
        # `etcd grpc-proxy` serves all watches of one range from one watch of its own, and loses
        # events when it merges them. Suppose that the store is at revision 5000, and we resume from
        # revision 1. etcd sends the first 1000 revisions, with 5000 in the header. The proxy takes
        # that to mean that we are up to date, and moves us to another client's watch, so that we
        # never see revisions 1001 to 5000. It does not merge ranges whose ends differ.
        if self._keys.channel.has_grpc_proxy and (self._may_widen or not end.endswith(b"\0")):
            end = _unique_end(end)
        # Begin at the position, and not after it: older versions of etcd silently omit a deletion
        # at the very revision to which they have compacted.
        start = 0 if self._needs_snapshot else max(self._watch.position.revision, 1)
        return schema.WatchCreateRequest(
            **translation.span(spec.start, end),
            start_revision=start,
            prev_kv=spec.previous,
            progress_notify=True,
        )

    async def _start(self, stream: Subscription) -> None:
        """Wait until etcd has created the watch, and then read the snapshot if one is needed."""
        # The order matters. If we read the snapshot at revision 10 first and the watch then began
        # at revision 12, the change at revision 11 would be in neither.
        store_id = self._keys.identity.store_id
        await self._receive(stream)
        if self._needs_snapshot:
            await self._take_snapshot()
        elif self._watch.position.store_id in (0, store_id):
            self._deliver(Position(self._watch.position.revision, store_id), [])
        else:
            raise Compacted("the store was replaced or restored")
        if stream.has_failed:  # the snapshot may come from another store than the stream
            raise NotSent("connection is closed")
        self._backoff.reset()

    async def _receive(self, stream: Subscription) -> schema.WatchResponse:
        response = await stream.receive()
        if response.compact_revision:
            raise error_for(Code.COMPACTED)
        if response.canceled:
            if EtcdError.PERMISSION_DENIED.text in response.cancel_reason:
                self._may_widen = False
            raise _Cancelled
        return response

    async def _take_snapshot(self) -> None:
        first = page = await self._keys.page(self._range, self._deadline)
        items = list(page.items)
        while page.more:
            rest = replace(self._range.after(items[-1].key), revision=first.revision)
            page = await self._keys.page(rest, self._deadline)
            if page.store_id != first.store_id:
                raise Compacted("the store was replaced or restored")
            items += page.items
        events = [(item.key, item[1:], item.mod_revision, None) for item in items]
        self._key_count = len(items)
        self._deliver(Position(first.revision, first.store_id), events, is_snapshot=True)
        self._needs_snapshot = False

    def _take(self, response: schema.WatchResponse) -> None:
        """Deliver the revisions after the position. A response contains only whole revisions."""
        revision, store_id = self._watch.position
        # A response without events is etcd's periodic notice that the watch is up to date.
        last = response.events[-1].kv if response.events else None
        reached = response.header.revision if last is None else last.mod_revision
        if reached <= revision:
            return
        self._keys.identity.observe(response.header)
        end = self._range.end  # the range that etcd watches may be wider
        events = [
            event
            for event in response.events
            if event.kv.mod_revision > revision and (not end or event.kv.key < end)
        ]
        for event in events:
            is_deleted = event.type == schema.EventType.DELETE
            self._key_count += -1 if is_deleted else event.kv.version == 1
        self._deliver(Position(reached, store_id), list(map(_event, events)))

    def _deliver(
        self, position: Position, events: list[messages.WatchEvent], *, is_snapshot: bool = False
    ) -> None:
        revision, store_id = position
        self._watch.take(messages.Changes(0, revision, is_snapshot, events, False, store_id))
        self._advanced.set()
        self._advanced = asyncio.Event()

    async def catch_up(self, deadline: float) -> None:
        """Wait until a watch that began with a snapshot has at least the current state of its keys.

        etcd's responses to progress requests can overtake events. So this instead checks whether
        any key is newer than the watch's position, and counts the keys to detect deletions.
        """
        keys = self._keys
        count = translation.range_request(replace(self._range, count_only=True))
        steps = [schema.RequestOp(request_range=count)]
        goal = math.inf
        while True:
            advanced = self._advanced
            revision, store_id = self._watch.position
            key_count = self._key_count
            if revision >= goal and store_id == keys.identity.store_id:
                return
            start, end = self._range.start, self._range.end
            is_old = messages.Comparison(
                start, Target.MOD_REVISION, Relation.LESS, revision + 1, end
            )
            txn = schema.TxnRequest(compare=[translation.comparison(is_old)], success=steps)
            found = await keys.transact(txn, 0, deadline)
            goal = min(goal, found.header.revision)
            is_same = found.succeeded and found.responses[0].response_range.count == key_count
            if is_same and store_id == keys.identity.store_id:
                return
            try:
                async with until(deadline):
                    await advanced.wait()
            except TimeoutError:
                raise Unavailable(keys.channel.timeout_message) from None


def _unique_end(end: bytes) -> bytes:
    """Return an end for a range that no other watch uses, and that loses no valid key.

    The new end is just below `end` if possible, so that the range needs no further permission. Only
    keys longer than KEY_BYTES_MAX lie in between. But if `end` is a key followed by a zero byte,
    there is nothing between the two, and the range is widened.
    """
    if end.endswith(b"\0"):
        return end + b"\0" * 8 + secrets.token_bytes(8)
    below = end[:-1] + bytes([end[-1] - 1]) if end else b""
    return below + b"\xff" * limits.KEY_BYTES_MAX + secrets.token_bytes(8)


def _event(event: schema.Event) -> messages.WatchEvent:
    new: Any = None if event.type == schema.EventType.DELETE else translation.item(event.kv)[1:]
    old = translation.item(event.prev_kv)[1:] if event.HasField("prev_kv") else None
    return event.kv.key, new, event.kv.mod_revision, old
