"""Sends changes of keys from the leader to the clients that watch them."""

from __future__ import annotations

import asyncio
from bisect import bisect_left
from collections.abc import Generator, Iterable, Iterator
from functools import partial
from itertools import islice
from operator import itemgetter

import msgspec

from quorate.service.api import messages
from quorate.service.api.errors import Code
from quorate.service.api.messages import RequestKind
from quorate.service.replication.backend import Requester
from quorate.service.replication.turns import Turn
from quorate.service.store.state_machine import Change, StateMachine

AT_ONCE = 4
"""The most pages that one client is sent before others have their turn."""
Frames = Generator[messages.Changes, None, None]


class Watchers:
    """The watches of this replica's clients, and the revision up to which each has been told.

    A client that does not read is sent nothing more until it does, to limit the memory used here.
    """

    def __init__(self) -> None:
        self._turn = Turn()
        self._watches: dict[tuple[Requester, int], messages.Watch] = {}
        self._ids: dict[Requester, set[int]] = {}  # of the watches of each client
        self._told = 0  # the revision up to which all others have been told
        self._behind: dict[tuple[Requester, int], int] = {}  # that of watches that lag behind
        self._frames: dict[tuple[Requester, int], Frames] = {}  # what these are yet to be sent
        self._again: asyncio.TimerHandle | None = None

    def add(self, requester: Requester, watch: messages.Watch, machine: StateMachine) -> None:
        """Send the changes since `watch.since`, then new ones as they happen. Send all items first
        if the old changes are forgotten, or that revision is of another store."""
        if not self._watches:
            self._told = machine.revision
        key = requester, watch.id
        self._watches[key] = watch
        self._ids.setdefault(requester, set()).add(watch.id)
        self._frames.pop(key, None)  # the watch starts again
        known = watch.store_id in (0, machine.store) and watch.since <= machine.revision
        self._behind[key] = watch.since if known else -1
        if not (requester.full or self._turn.is_over):
            self._go_on(key, machine)
        self._look_again(machine)

    def _go_on(self, key: tuple[Requester, int], machine: StateMachine) -> None:
        """Send a client the next frames, until it stops reading."""
        since = self._behind.pop(key)
        if key not in self._frames:
            watch = msgspec.structs.replace(self._watches[key], since=since, store_id=machine.store)
            self._frames[key], since = _frames(watch, machine), machine.revision
        self._behind[key] = since  # next time, the others come first
        for frame in islice(self._frames[key], AT_ONCE):
            key[0].send(frame)
            if not frame.more:
                del self._frames[key]
                if self._behind.pop(key) != self._told:
                    self._tell_later(key, since, machine)
                return
            if key[0].full or self._turn.is_over:
                return

    def remove(self, requester: Requester, id: int | None) -> None:
        """End one watch of a client, or all of them."""
        ids = self._ids.get(requester, set())
        for each in ids.copy() if id is None else ids & {id}:
            ids.remove(each)
            key = requester, each
            del self._watches[key]
            self._behind.pop(key, None)
            if (frames := self._frames.pop(key, None)) is not None:
                frames.close()
        if not ids:
            self._ids.pop(requester, None)

    def tell(self, machine: StateMachine) -> None:
        """Send the changes since the last call to the clients that watch these keys."""
        told, self._told = self._told, machine.revision
        if not self._watches or told == machine.revision:
            return
        news = machine.changes(b"", b"", told)
        if news is None:  # there were more changes than the history holds
            for key in self._watches:
                if key not in self._behind:
                    self._tell_later(key, told, machine)
            return self._look_again(machine)
        news.sort(key=itemgetter(0))  # there may be thousands of watches and of changes
        keys = [change[0] for change in news]
        for key, watch in self._watches.items():
            first = bisect_left(keys, watch.start)
            mine = news[first : bisect_left(keys, watch.end) if watch.end else None]
            if not mine or key in self._behind:
                continue
            mine.sort(key=itemgetter(2))
            requester, id = key
            if requester.full:
                self._tell_later(key, told, machine)
            else:
                requester.send(
                    messages.Changes(id, machine.revision, False, mine, False, machine.store)
                )
        self._look_again(machine)

    def _tell_later(self, key: tuple[Requester, int], told: int, machine: StateMachine) -> None:
        """Announce changes after revision `told`, which will be sent later: otherwise a client that
        gets the answer to a read before them would think that it knows all changes."""
        self._behind[key] = told
        key[0].send(messages.Changes(key[1], told, False, [], True, machine.store))

    def _look_again(self, machine: StateMachine) -> None:
        if self._behind and self._again is None:
            self._again = self._turn.go_on(partial(self._catch_up, machine))

    def _catch_up(self, machine: StateMachine) -> None:
        """Continue with the clients that read again."""
        self._again = None
        for key in list(self._behind):
            if self._turn.is_over:
                break
            if not key[0].full:
                self._go_on(key, machine)
        self._look_again(machine)

    def end(self, leader: str) -> None:
        """End all watches, and refer the clients to the new leader."""
        for requester, id in self._watches:
            requester.send(
                messages.Refused(RequestKind.WATCH, id, Code.NOT_LEADER, "not leader", leader)
            )
        for frames in self._frames.values():
            frames.close()
        self._watches.clear()
        self._ids.clear()
        self._behind.clear()
        self._frames.clear()
        if self._again is not None:
            self._again.cancel()
            self._again = None


def _frames(watch: messages.Watch, machine: StateMachine) -> Frames:
    """The changes since `watch.since`; or all items if those changes are forgotten or it is of
    another store. All items come from one snapshot, however long it takes to send them."""
    revision, store, changes = machine.revision, machine.store, None
    if watch.store_id in (0, store):
        changes = machine.changes(watch.start, watch.end, watch.since)
    if changes is not None:
        yield from _paged(watch.id, revision, False, changes, store)
        return
    with machine.copied(watch.start, watch.end) as pieces:
        items = ((key, item, item[2]) for piece in pieces for key, item in piece)
        yield from _paged(watch.id, revision, True, items, store)


def _paged(
    id: int, revision: int, reset: bool, news: Iterable[Change], store: int
) -> Iterator[messages.Changes]:
    events, size = list[Change](), 0
    for change in news:
        if size > messages.PAGE_BYTES or len(events) == messages.PAGE_MAX:
            until = revision if reset else events[-1][2]
            yield messages.Changes(id, until, reset, events, True, store)
            events, size = [], 0
        events.append(change)
        size += len(change[0]) + (len(change[1][0]) if change[1] else 0)
    yield messages.Changes(id, revision, reset, events, False, store)
