"""Compares what the replicas tell about one watch, and keeps what f + 1 of them agree on.

Correct replicas tell the same events in the same order, but at different times and in different
pages. So events are compared one by one, each at its place in that order.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable
from typing import NamedTuple

from msgspec.structs import replace

from quorate.kernel import NodeId
from quorate.service.api import messages
from quorate.service.client.rpc.watch import EVENT_BYTES

Place = tuple[int, int]
"""The revision of an event or of its snapshot, and how many events of that revision precede it."""


class Told(NamedTuple):
    """An event, as one replica has told it."""

    place: Place
    event: messages.WatchEvent
    size_bytes: int


class Account:
    """What one replica has told about a watch, beyond what is agreed.

    Attributes:
        events: The events that too few others have told so far.
        size_bytes: About the memory that they take.
        store_id: The store that its latest page has named.
        is_in_sync: Whether its Progress applies to the watch.
        is_refused: Whether it has ended the watch.
    """

    def __init__(self) -> None:
        self.events: deque[Told] = deque()
        self.size_bytes = 0
        self.store_id = 0
        self.is_in_sync = False
        self.is_refused = False
        self._complete = messages.NO_REVISION
        self._last: Place = (messages.NO_REVISION, 0)

    @property
    def revision(self) -> int:
        """The revision up to which, if this replica is right, no event is missing."""
        return self.events[0].place[0] - 1 if self.events else self._complete

    def add(self, page: messages.Changes) -> int:
        """Take a page, and return by how much `size_bytes` has grown."""
        before = self.size_bytes
        for event in page.events:
            key, item, revision, previous = event
            revision = page.revision if page.is_snapshot else revision
            self._last = revision, self._last[1] + 1 if revision == self._last[0] else 0
            size = EVENT_BYTES + len(key)
            size += (len(item[0]) if item else 0) + (len(previous[0]) if previous else 0)
            self.events.append(Told(self._last, event, size))
            self.size_bytes += size
        self._complete = page.revision - 1 if page.is_snapshot and page.more else page.revision
        self.is_in_sync = not page.more
        self.store_id = page.store_id
        return self.size_bytes - before

    def advance(self, progress: messages.Progress) -> None:
        """Take the news that nothing else has happened up to a revision."""
        if self.is_in_sync:
            self._complete = progress.revision
            self.store_id = progress.store_id

    def drop_through(self, place: Place) -> None:
        """Forget the events up to and including a place."""
        while self.events and self.events[0].place <= place:
            self.size_bytes -= self.events.popleft().size_bytes


class WatchQuorum:
    """The accounts that the replicas give of one watch, and how far they agree.

    Args:
        request: The watch, as the client has asked for it.
        start: The revision and the store at which the replicas have admitted it.
        replicas: The names of the replicas.
        faults: How many of them may lie.

    Attributes:
        revision: All events up to this revision are agreed.
        store_id: The store to which it refers.
        target: The watch is catching up until it has reached this revision.
        is_in_sync: Whether it has.
    """

    def __init__(
        self,
        request: messages.Watch,
        start: messages.Changes,
        replicas: Iterable[NodeId],
        faults: int,
    ) -> None:
        self.request = request
        self.accounts = {replica: Account() for replica in replicas}
        has_snapshot = request.since == messages.NO_REVISION
        self.revision = start.revision - 1 if has_snapshot else request.since
        self.target = start.revision
        self.is_in_sync = False
        self._snapshot_at = start.revision if has_snapshot else None  # until it is complete
        self.store_id = start.store_id
        self._faults = faults
        self._place: Place = (self.revision + 1, -1)  # of the latest agreed event

    @property
    def needs_snapshot(self) -> bool:
        """Whether the snapshot with which the watch begins is still incomplete."""
        return self._snapshot_at is not None

    def remainder(self, id: int) -> messages.Watch:
        """The request, with this id, for all that is not agreed yet."""
        since = self.revision if self._snapshot_at is None else self._snapshot_at
        return replace(self.request, id=id, since=since, store_id=self.store_id)

    def is_agreed(self, replicas: int) -> bool:
        """Whether an event is true if this many replicas tell it: one of them is correct."""
        return replicas > self._faults

    def agreed_revision(self, claims: list[int]) -> int:
        """The highest revision that f + 1 replicas claim. Liars can neither raise it beyond all
        correct replicas, nor keep it below them."""
        return sorted(claims, reverse=True)[self._faults]

    def is_behind(self, news: messages.ReadResponse | messages.Progress) -> bool:
        """Whether a message tells of a later state than the watch has reached."""
        return self.revision < news.revision or self.store_id < news.store_id

    def count(self) -> list[messages.Changes]:
        """The pages with all that has been agreed since the last call."""
        agreed = []
        while (told := self._next_agreed()) is not None:
            self._place = told.place
            agreed.append(told)
        before = self.revision, self.store_id, self.is_in_sync
        claims = [account.revision for account in self.accounts.values()]
        self.revision = max(self.revision, self.agreed_revision(claims))
        self.is_in_sync = self.is_in_sync or self.revision >= self.target
        stores = [account.store_id for account in self.accounts.values()]
        confirmed = (store for store in stores if self.is_agreed(stores.count(store)))
        self.store_id = max(self.store_id, max(confirmed, default=0))  # ids only rise
        if not agreed and before == (self.revision, self.store_id, self.is_in_sync):
            return []
        return self._pages(agreed)

    def _next_agreed(self) -> Told | None:
        heads = []
        for account in self.accounts.values():
            account.drop_through(self._place)
            if account.events:
                heads.append(account.events[0])
        return next((told for told in heads if self.is_agreed(heads.count(told))), None)

    def _pages(self, agreed: list[Told]) -> list[messages.Changes]:
        id = self.request.id
        pages = []
        if (at := self._snapshot_at) is not None:
            items = [told.event for told in agreed if told.place[0] == at]
            agreed = agreed[len(items) :]
            pages.append(messages.Changes(id, at, True, items, self.revision < at, self.store_id))
            if self.revision < at:
                return pages
            self._snapshot_at = None
        events = [told.event for told in agreed]
        more = not self.is_in_sync
        return [*pages, messages.Changes(id, self.revision, False, events, more, self.store_id)]
