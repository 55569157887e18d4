"""Compares the events that the replicas report for one watch, and keeps those on which f + 1 agree.

Correct replicas report the same events in the same order, but at different times and in different
pages. So events are compared one by one, each at its place in that order.
"""

from collections import deque
from collections.abc import Iterable
from typing import NamedTuple

from msgspec.structs import replace

from quorate.kernel import NodeId
from quorate.store.api import messages
from quorate.store.transports.watch import EVENT_BYTES

Place = tuple[int, int]
"""The revision of an event or of its snapshot, and how many events of that revision precede it."""


class ReportedEvent(NamedTuple):
    """An event, as one replica reported it."""

    place: Place
    event: messages.WatchEvent
    size_bytes: int


class ReplicaEvents:
    """What one replica has reported for a watch, beyond what is already agreed.

    Attributes:
        events: The events that too few other replicas have confirmed so far.
        size_bytes: The approximate memory of those events.
        store_id: The store that the replica's latest page named.
        is_in_sync: Whether the replica's Progress messages apply to the watch.
        has_failed: Whether the replica has ended the watch with an error.
        is_over_quota: Whether it has done so because of the user's quota.
    """

    def __init__(self) -> None:
        self.events: deque[ReportedEvent] = deque()
        self.size_bytes = 0
        self.store_id = 0
        self.is_in_sync = False
        self.has_failed = False
        self.is_over_quota = False
        self._complete = messages.NO_REVISION
        self._last: Place = (messages.NO_REVISION, 0)

    @property
    def revision(self) -> int:
        """The revision up to which, according to this replica, all its events have been agreed."""
        return self.events[0].place[0] - 1 if self.events else self._complete

    def add(self, page: messages.Changes) -> int:
        """Add a page, and return by how much `size_bytes` has grown."""
        before = self.size_bytes
        for event in page.events:
            key, item, revision, previous = event
            revision = page.revision if page.is_snapshot else revision
            self._last = revision, self._last[1] + 1 if revision == self._last[0] else 0
            size = EVENT_BYTES + len(key)
            size += (len(item[0]) if item else 0) + (len(previous[0]) if previous else 0)
            self.events.append(ReportedEvent(self._last, event, size))
            self.size_bytes += size
        self._complete = page.revision - 1 if page.is_snapshot and page.more else page.revision
        self.is_in_sync = not page.more
        self.store_id = page.store_id
        return self.size_bytes - before

    def advance(self, progress: messages.Progress) -> None:
        """Record the replica's report that there are no further events up to a revision."""
        if self.is_in_sync:
            self._complete = progress.revision
            self.store_id = progress.store_id

    def drop_through(self, place: Place) -> None:
        """Forget the events up to and including a place."""
        while self.events and self.events[0].place <= place:
            self.size_bytes -= self.events.popleft().size_bytes


class WatchQuorum:
    """The reports of all replicas for one watch, and how far they agree.

    Args:
        request: The watch, as the client requested it.
        start: The revision and the store at which the replicas admitted the watch.
        replicas: The names of the replicas.
        faults: How many of them may be faulty.

    Attributes:
        revision: All events up to this revision are agreed.
        store_id: The store to which `revision` refers.
        target: The revision that the watch must reach to have caught up.
        is_in_sync: Whether the watch has caught up.
        is_paced: Whether the replicas were asked to pace the watch.
    """

    def __init__(
        self,
        request: messages.Watch,
        start: messages.Changes,
        replicas: Iterable[NodeId],
        faults: int,
    ) -> None:
        self.request = request
        self.by_replica = {replica: ReplicaEvents() for replica in replicas}
        has_snapshot = request.since == messages.NO_REVISION
        self.revision = start.revision - 1 if has_snapshot else request.since
        self.target = start.revision
        self.is_paced = False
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
        """Return a request, with this id, for everything that is not agreed yet."""
        since = self.revision if self._snapshot_at is None else self._snapshot_at
        return replace(self.request, id=id, since=since, store_id=self.store_id)

    def is_agreed(self, replicas: int) -> bool:
        """Whether a report by this many replicas is true, because at least one is correct."""
        return replicas > self._faults

    def agreed_revision(self, reported: list[int]) -> int:
        """Return the highest revision that f + 1 replicas say that they have reached."""
        # If we took the maximum, faulty n4 could report that nothing happened up to revision 100,
        # and the watch would skip a put at revision 50. If we took the minimum, n4 could stall the
        # watch by staying silent. The (f + 1)-th highest report lies within the correct ones.
        return sorted(reported, reverse=True)[self._faults]

    def is_behind(self, message: messages.ReadResponse | messages.Progress) -> bool:
        """Whether a message refers to a later state than the watch has reached."""
        return self.revision < message.revision or self.store_id < message.store_id

    def count(self) -> list[messages.Changes]:
        """Return pages with everything that has been agreed since the last call."""
        agreed = []
        while (reported := self._next_agreed()) is not None:
            self._place = reported.place
            agreed.append(reported)
        before = self.revision, self.store_id, self.is_in_sync
        revisions = [source.revision for source in self.by_replica.values()]
        self.revision = max(self.revision, self.agreed_revision(revisions))
        self.is_in_sync = self.is_in_sync or self.revision >= self.target
        stores = [source.store_id for source in self.by_replica.values()]
        confirmed = (store for store in stores if self.is_agreed(stores.count(store)))
        self.store_id = max(self.store_id, max(confirmed, default=0))  # ids only rise
        if not agreed and before == (self.revision, self.store_id, self.is_in_sync):
            return []
        return self._pages(agreed)

    def _next_agreed(self) -> ReportedEvent | None:
        heads = []
        for source in self.by_replica.values():
            source.drop_through(self._place)
            if source.events:
                heads.append(source.events[0])
        return next((reported for reported in heads if self.is_agreed(heads.count(reported))), None)

    def _pages(self, agreed: list[ReportedEvent]) -> list[messages.Changes]:
        id = self.request.id
        pages = []
        if (at := self._snapshot_at) is not None:
            items = [reported.event for reported in agreed if reported.place[0] == at]
            agreed = agreed[len(items) :]
            pages.append(messages.Changes(id, at, True, items, self.revision < at, self.store_id))
            if self.revision < at:
                return pages
            self._snapshot_at = None
        events = [reported.event for reported in agreed]
        more = not self.is_in_sync
        return [*pages, messages.Changes(id, self.revision, False, events, more, self.store_id)]
