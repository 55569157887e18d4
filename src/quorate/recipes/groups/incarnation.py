"""One membership of a group, from joining to exclusion: its keys, its watch and its views."""

import asyncio
import logging
from collections.abc import Callable, Iterable
from typing import NamedTuple

from quorate._util.backoff import Backoff
from quorate.recipes.groups.events import GroupMember, GroupView
from quorate.recipes.groups.membership import decode_infos, members_end, rewrite_view_marker
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.lease import LeasedKey
from quorate.store.api import key_layout, messages
from quorate.store.api.errors import Compacted, ServiceError, WrongStore
from quorate.store.api.items import Change, Item
from quorate.store.api.messages import Comparison, Relation, Target
from quorate.store.api.values import prefix_end

log = logging.getLogger("quorate")


class MessageBatch(NamedTuple):
    """The encoded messages of one write. Each sender numbers its batches from 1."""

    sender: GroupMember
    number: int
    encoded: bytes


class Incarnation:
    """Translates between a group's keys and its events, for as long as one lease lasts.

    Attributes:
        lease: The lease of the member's keys. The owner must end it, even if `join` raises.
        me: This member, after `join`.
        has_seen_removal: Whether `follow` has delivered all that precedes this member's removal.
    """

    me: GroupMember

    def __init__(self, core: ClientCore, prefix: bytes, lease: LeasedKey) -> None:
        self.lease = lease
        self.has_seen_removal = False
        self._core = core
        self._prefix = prefix
        self._store_id = 0
        self._revision = 0  # up to which all changes of the group's keys have been seen
        self._view_marker = prefix + key_layout.VIEW_MARKER
        self._may_lack_view_marker = asyncio.Event()
        self._members: dict[bytes, GroupMember] = {}  # by key, oldest first
        self._senders: dict[bytes, bytes] = {}  # each member's key, by the key of its batches

    async def join(self, info: bytes) -> GroupView:
        """Create the member's key, and return the view that this causes. Raises RequestFailed."""
        created = await self.lease.begin(self._prefix, info, rewrite_view_marker(self._prefix))
        self._store_id, self._revision = created.store_id, created.revision
        self._admit(await self._read_members(created.revision))
        self.me = self._members[self.lease.key]
        if await self._create_view_marker() == created.revision + 1:
            self._revision += 1  # nothing has happened in between, so the watch need not show it
        return GroupView(tuple(self._members.values()), (self.me,), (), created.revision)

    async def _read_members(self, revision: int) -> list[Item]:
        # The others count this member from the revision that created its key. If the member began
        # with the current keys instead, it would miss what was sent in a view that includes it.
        request = messages.Range(self._prefix, members_end(self._prefix), revision=revision)
        items: list[Item] = []
        while True:
            page = await self._core.page(request)
            self._require_same_store(page.store_id)
            items += page.items
            if not page.more:
                return sorted(items, key=lambda item: item.create_revision)
            request = request.after(items[-1].key)

    def _require_same_store(self, store_id: int) -> None:
        # After a failover that lost writes, revisions are used again for other writes. A member
        # that carried on would have delivered messages that a slower member never gets.
        if not self._core.is_same_store(store_id, self._store_id):
            raise WrongStore("the store has failed over, or was restored or replaced")

    async def follow(self, deliver: Callable[[GroupView | MessageBatch], None]) -> None:
        """Deliver all that follows the first view, up to this member's removal.

        Raises RequestFailed if that is not possible without a gap.
        """
        own_keys = self.lease.key, self._batch_key(self.lease.id)
        with self._core.watching(
            self._prefix, prefix_end(self._prefix), since=self._revision, store_id=self._store_id
        ) as watch:
            while True:
                change = await watch.next()
                self._require_same_store(change.store_id)
                if change.is_snapshot:
                    self._require_no_gap(change)
                    continue
                self._revision = change.revision
                if any(key in own_keys and item is None for key, item, _ in change.events):
                    self.has_seen_removal = True
                    return
                if view := self._next_view(change):
                    deliver(view)
                for key, item, _ in change.events:
                    if key == self._view_marker and item is None:
                        self._may_lack_view_marker.set()
                    elif item and key in self._senders:
                        sender = self._members[self._senders[key]]
                        deliver(MessageBatch(sender, item.version, item.value))

    def _require_no_gap(self, snapshot: Change) -> None:
        """Raise Compacted unless a snapshot proves that the group has not changed."""
        # The watch continues from a snapshot if the store has compacted the changes that it needs,
        # which other programs can cause with writes to unrelated keys. A snapshot has only the
        # latest batch of each sender, so it cannot replace events. It can show that there were
        # none: a send leaves a newer key, and a member that has left lacks its key.
        #
        # But a process may have joined, sent a message and left, and all of its keys are gone.
        # Its join has rewritten the view marker, so an old marker excludes that case. A missing
        # marker proves nothing.
        items = {key: item for key, item, _ in snapshot.events if item}
        is_unchanged = (
            snapshot.revision >= self._revision  # otherwise the watch would repeat changes
            and all(item.mod_revision <= self._revision for item in items.values())
            and all(key in items for key in self._members)
            and self._view_marker in items
        )
        if not is_unchanged:
            raise Compacted("the group has changed, and the store has compacted those changes")

    async def maintain_view_marker(self) -> None:
        """Create the view marker again whenever the member that had it on its lease has left."""
        backoff = Backoff(0.1, 2.0)
        while True:
            await self._may_lack_view_marker.wait()
            self._may_lack_view_marker.clear()
            await self._create_view_marker()
            if self._may_lack_view_marker.is_set():
                await backoff.wait()
            else:
                backoff.reset()

    async def _create_view_marker(self) -> int | None:
        """Create the view marker unless it exists. Returns its revision if this call created it."""
        is_missing = Comparison(self._view_marker, Target.VERSION, Relation.EQUAL, 0)
        put = messages.Put(self._view_marker, b"", self.lease.id)
        txn = messages.Txn([self._is_member(), is_missing], [put], [], self._store_id)
        try:
            result = await self._core.write(txn)
        except ServiceError as error:  # the lease and the watch report a lasting failure
            log.debug("cannot create the key %r, and will retry: %s", self._view_marker, error)
            self._may_lack_view_marker.set()
            return None
        return result.revision if result.succeeded else None

    def _next_view(self, change: Change) -> GroupView | None:
        """Apply a change to the members. Returns the new view, if there is one."""
        members, end = self._members, members_end(self._prefix)
        events = [event for event in change.events if event.key < end]
        left = [members.pop(key) for key, item, _ in events if item is None and key in members]
        if left:
            self._senders = {batch: key for batch, key in self._senders.items() if key in members}
        joined = self._admit(item for key, item, _ in events if item and key not in members)
        if not (joined or left):
            return None
        return GroupView(tuple(members.values()), tuple(joined), tuple(left), change.revision)

    def _admit(self, items: Iterable[Item]) -> list[GroupMember]:
        """Add and return the members with these keys. Like `members`, skip a malformed one."""
        joined = []
        for item in items:
            for info in decode_infos([item]):
                joined.append(GroupMember(item.create_revision, info))
                self._members[item.key] = joined[-1]
                self._senders[self._batch_key(item.lease)] = item.key
        return joined

    async def write(self, number: int, encoded: bytes) -> bool:
        """Write a batch. Returns False if it was written before, or this member was removed."""
        put = messages.Put(self._batch_key(self.lease.id), encoded, self.lease.id)
        txn = messages.Txn([self._is_member(), self._is_next(number)], [put], [], self._store_id)
        return (await self._core.write(txn)).succeeded

    def _is_member(self) -> Comparison:
        # The lease can outlive a member's key that an operator has deleted. The store would then
        # acknowledge a batch that all members ignore, because its sender is not in their view.
        return Comparison(self.lease.key, Target.CREATE_REVISION, Relation.EQUAL, self.me.id)

    def _is_next(self, number: int) -> Comparison:
        # A write without a response is retried, and the original may arrive before the retry, or
        # on etcd even after later batches. Without this condition, both would be delivered.
        return Comparison(
            self._batch_key(self.lease.id), Target.VERSION, Relation.EQUAL, number - 1
        )

    def _batch_key(self, lease: int) -> bytes:
        return self._prefix + key_layout.batch_suffix(lease)
