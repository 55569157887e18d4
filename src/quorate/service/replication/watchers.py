"""Sends changes of keys from the leader to the clients that watch them."""

from __future__ import annotations

import asyncio
from bisect import bisect_left
from collections.abc import Generator, Iterable, Iterator
from itertools import islice
from operator import itemgetter

from quorate.service.api import messages
from quorate.service.replication.answer_queue import TimeSlice
from quorate.service.replication.backend import Requester, not_leader
from quorate.service.store.cursor import StoredItem
from quorate.service.store.history import Change
from quorate.service.store.state_machine import StateMachine

PAGES_PER_TURN = 4
"""The most pages that one client is sent before others have their turn."""
FROM_SCRATCH = -1
"""In place of a revision: the client needs all items, not changes."""

_Key = tuple[Requester, int]
"""A client, and its id for a watch."""
_Event = tuple[bytes, StoredItem | None, int]
_Pages = Generator[messages.Changes, None, None]


class Watchers:
    """The watches of this replica's clients.

    A watch is either in sync, and gets each change as it happens, or it lags: it is new, or its
    client has stopped reading. A lagging watch catches up from the store when its client reads
    again, so nothing piles up here meanwhile.
    """

    def __init__(self, machine: StateMachine) -> None:
        self._machine = machine
        self._slice = TimeSlice()
        self._watches: dict[_Key, messages.Watch] = {}
        self._ids: dict[Requester, set[int]] = {}  # the watches of each client
        self._notified = 0  # the revision of the watches that are in sync
        self._lagging: dict[_Key, int] = {}  # the revision of each of the others
        self._backlogs: dict[_Key, _Pages] = {}  # pages that lead up to that revision
        self._timer: asyncio.TimerHandle | None = None

    def add(self, requester: Requester, watch: messages.Watch) -> None:
        """Send the changes since `watch.since`, then new ones as they happen. Send all items first
        if the old changes are compacted, or that revision is of another store."""
        machine = self._machine
        if not self._watches:
            self._notified = machine.revision
        key = requester, watch.id
        self._watches[key] = watch
        self._ids.setdefault(requester, set()).add(watch.id)
        self._backlogs.pop(key, None)  # a client may begin the same watch again
        resumable = watch.store_id in (0, machine.store_id) and watch.since <= machine.revision
        self._lagging[key] = watch.since if resumable else FROM_SCRATCH
        if not (requester.congested or self._slice.is_over()):
            self._send_backlog(key)
        self._schedule()

    def remove(self, requester: Requester, id: int) -> None:
        """End a watch."""
        key = requester, id
        if self._watches.pop(key, None) is None:
            return
        self._lagging.pop(key, None)
        if (backlog := self._backlogs.pop(key, None)) is not None:
            backlog.close()
        self._ids[requester].remove(id)
        if not self._ids[requester]:
            del self._ids[requester]

    def forget(self, requester: Requester) -> None:
        """End all watches of a client."""
        for id in list(self._ids.get(requester, ())):
            self.remove(requester, id)

    def abort(self, leader: str) -> None:
        """End all watches, and refer their clients to the address `leader`."""
        for (requester, id), watch in list(self._watches.items()):
            requester.send(messages.Refused.of(watch, not_leader(), leader))
            self.remove(requester, id)
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None

    def notify(self) -> None:
        """Send the changes since the last call to the watches that are in sync."""
        machine = self._machine
        previous = self._notified
        self._notified = machine.keyspace.revision
        if not self._watches or previous == self._notified:
            return
        changes = machine.keyspace.changes(b"", b"", previous)
        if changes is None:  # there were more than the history holds
            for key in self._watches:
                if key not in self._lagging:
                    self._fall_behind(key, previous)
        else:
            self._distribute(changes, previous)
        self._schedule()

    def _distribute(self, changes: list[Change], previous: int) -> None:
        # There may be thousands of watches and of changes, so each watch bisects the sorted keys.
        changes.sort(key=itemgetter(0))
        changed_keys = [change[0] for change in changes]
        store_id = self._machine.store_id
        for key, watch in self._watches.items():
            first = bisect_left(changed_keys, watch.start)
            end = bisect_left(changed_keys, watch.end) if watch.end else None
            events = [change[:3] for change in changes[first:end]]
            if not events or key in self._lagging:
                continue
            requester, id = key
            if requester.congested:
                self._fall_behind(key, previous)
            else:
                events.sort(key=itemgetter(2))  # back into the order of revisions
                requester.send(messages.Changes(id, self._notified, False, events, False, store_id))

    def _fall_behind(self, key: _Key, revision: int) -> None:
        """Let a watch lag at `revision`, and announce that more is to come. Otherwise a client that
        gets the answer to a read first would think that it knows all changes."""
        self._lagging[key] = revision
        requester, id = key
        requester.send(messages.Changes(id, revision, False, [], True, self._machine.store_id))

    def _schedule(self) -> None:
        if self._lagging and self._timer is None:
            self._timer = self._slice.resume_later(self._catch_up)

    def _catch_up(self) -> None:
        """Continue with the lagging watches whose clients read again."""
        self._timer = None
        for key in list(self._lagging):
            if self._slice.is_over():
                break
            requester, _ = key
            if not requester.congested:
                self._send_backlog(key)
        self._schedule()

    def _send_backlog(self, key: _Key) -> None:
        """Send the next pages of a lagging watch, until its client stops reading."""
        requester, _ = key
        revision = self._lagging.pop(key)
        if key not in self._backlogs:
            self._backlogs[key] = self._backlog(self._watches[key], revision)
            revision = self._machine.revision
        self._lagging[key] = revision  # next time, the others come first
        for page in islice(self._backlogs[key], PAGES_PER_TURN):
            requester.send(page)
            if not page.more:
                del self._backlogs[key]
                del self._lagging[key]
                if revision != self._notified:  # the store has changed meanwhile
                    self._fall_behind(key, revision)
                return
            if requester.congested or self._slice.is_over():
                return

    def _backlog(self, watch: messages.Watch, since: int) -> _Pages:
        """The changes after `since`, or all items if those are compacted. The items come from one
        snapshot, however long it takes to send them."""
        keyspace = self._machine.keyspace
        changes = keyspace.changes(watch.start, watch.end, since)
        if changes is not None:
            yield from self._paginate(watch.id, (change[:3] for change in changes), reset=False)
            return
        with keyspace.cursor(watch.start, watch.end) as chunks:
            items = ((key, item, item[2]) for chunk in chunks for key, item in chunk)
            yield from self._paginate(watch.id, items, reset=True)

    def _paginate(
        self, id: int, changes: Iterable[_Event], *, reset: bool
    ) -> Iterator[messages.Changes]:
        revision = self._machine.revision
        store_id = self._machine.store_id
        events: list[_Event] = []
        size = 0
        for change in changes:
            if size > messages.PAGE_BYTES or len(events) == messages.PAGE_MAX:
                # The page may end within a revision, which is then not reached yet.
                reached = revision if reset else min(events[-1][2], change[2] - 1)
                yield messages.Changes(id, reached, reset, events, True, store_id)
                events = []
                size = 0
            events.append(change)
            key, item, _ = change
            size += len(key) + (len(item[0]) if item else 0)
        yield messages.Changes(id, revision, reset, events, False, store_id)
