"""One membership of a group, from joining to exclusion: its keys, its watch and its views."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import NamedTuple

from quorate.service.api import messages
from quorate.service.api.errors import WrongStore
from quorate.service.api.items import Change, Item
from quorate.service.api.messages import Comparison, Relation, Target
from quorate.service.api.values import prefix_end
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.group import decode_infos, members_end
from quorate.service.recipes.lease import LeasedKey
from quorate.service.recipes.multicast.events import GroupMember, GroupView


class MessageBatch(NamedTuple):
    """The encoded messages of one write. Each sender numbers its batches from 1."""

    sender: GroupMember
    number: int
    encoded: bytes


class Incarnation:
    """Translates between a group's keys and its events, for as long as one lease lasts.

    Attributes:
        lease: The lease of both keys. The owner must end it, even if `join` raises.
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
        self._members: dict[bytes, GroupMember] = {}  # by key, oldest first
        self._senders: dict[bytes, bytes] = {}  # each member's key, by the key of its batches

    async def join(self, info: bytes) -> GroupView:
        """Create the member's key, and return the view that this causes. Raises RequestFailed."""
        created = await self.lease.begin(self._prefix, info)
        self._store_id = created.store_id
        self._admit(await self._read_members(created.revision))
        self.me = self._members[self.lease.key]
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
        if store_id != self._store_id:
            raise WrongStore("the store has failed over, or was restored or replaced")

    async def follow(self, deliver: Callable[[GroupView | MessageBatch], None]) -> None:
        """Deliver all that follows the first view, up to this member's removal.

        Raises RequestFailed if that is not possible without a gap.
        """
        own_keys = self.lease.key, self._batch_key(self.lease.id)
        # A snapshot has only the latest batch of each sender, so the watch must not resynchronize.
        with self._core.watching(
            self._prefix,
            prefix_end(self._prefix),
            since=self.me.id,
            store_id=self._store_id,
            resync=False,
        ) as watch:
            while True:
                change = await watch.next()
                self._require_same_store(change.store_id)
                if any(key in own_keys and item is None for key, item, _ in change.events):
                    self.has_seen_removal = True
                    return
                if view := self._next_view(change):
                    deliver(view)
                for key, item, _ in change.events:
                    if item and key in self._senders:
                        sender = self._members[self._senders[key]]
                        deliver(MessageBatch(sender, item.version, item.value))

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
        return self._prefix + messages.batch_suffix(lease)
