"""The bounded buffer of a group's unread events. A batch stays encoded until it is read."""

import asyncio
from collections import deque
from typing import Any

import msgspec

from quorate.errors import BadMessage, InvalidType
from quorate.recipes.codec import Codec
from quorate.recipes.groups.events import Excluded, GroupMember, GroupMessage, GroupView
from quorate.recipes.groups.incarnation import MessageBatch
from quorate.store.api.errors import Overloaded, ServiceError
from quorate.store.health.problems import HealthReason
from quorate.store.health.registry import HealthIndicator

UNREAD_BYTES_MAX = 32 << 20
WARNING_FRACTION = 1 / 4
"""The fill level at which health warns. The warning ends at half of that level."""
ENTRY_BYTES = 200
"""The approximate memory of a batch without its messages, or of a member in a view."""

GroupEvent = GroupMessage[Any] | GroupView | Excluded
_Unread = MessageBatch | GroupView | Excluded


class Inbox:
    """A reader alternates `wait`, on the event loop, and `take`, in any thread.

    So an interrupted wait loses no event, and a thread wakes the event loop only once for a batch.

    Attributes:
        view: The latest view that the reader has reached.
        me: The member that this process is in that view.
        has_read_exclusion: Clear from an exclusion until the reader has reached it.
    """

    def __init__(self, codec: Codec, first: GroupView, health: HealthIndicator) -> None:
        self.view = first
        self.me = first.joined[0]
        self.has_read_exclusion = asyncio.Event()
        self.has_read_exclusion.set()
        self._codec = codec
        self._health = health
        self._unread = deque[tuple[_Unread, int]]()  # each with its size
        self._unread_bytes = 0
        self._decoded = deque[GroupEvent | InvalidType]([first])
        self._is_rejoining = False
        self._changed = asyncio.Event()
        self._error: Exception | None = None

    def add(self, entry: MessageBatch | GroupView) -> None:
        """Append a batch or a view. Raises Overloaded if the buffer is full."""
        if self._unread_bytes > UNREAD_BYTES_MAX:
            raise Overloaded(f"the program has left over {UNREAD_BYTES_MAX >> 20} MiB unread")
        self._append(entry)
        if self._unread_bytes > WARNING_FRACTION * UNREAD_BYTES_MAX:
            self._health.report(
                HealthReason.GROUP_BACKLOG,
                f"the program has left {self._unread_bytes / (1 << 20):.0f} MiB of events unread, "
                f"and this process is excluded above {UNREAD_BYTES_MAX >> 20} MiB",
                "read the group's events faster; a member that only sends must read, too",
            )

    def add_exclusion(self, cause: ServiceError) -> None:
        """Append an exclusion, for which there is always room."""
        self._health.close()  # the exclusion replaces the warning
        self.has_read_exclusion.clear()
        self._append(Excluded(cause))

    def _append(self, entry: _Unread) -> None:
        size_bytes = _size_bytes(entry)
        self._unread.append((entry, size_bytes))
        self._unread_bytes += size_bytes
        self._changed.set()

    def fail(self, error: Exception) -> None:
        """Make `wait` raise `error` once all events have been read."""
        self._error = error
        self._changed.set()

    def take(self) -> GroupEvent | None:
        """Return the next decoded event, if there is one. Raises InvalidType in its place."""
        try:
            event = self._decoded.popleft()
        except IndexError:
            return None
        if isinstance(event, InvalidType):
            raise event
        return event

    async def wait(self, wait_s: float | None) -> None:
        """Wait until `take` has an event. Raises TimeoutError."""
        if self._unread:
            await asyncio.sleep(0)  # the lease must be renewed while a backlog is being read
        async with asyncio.timeout(wait_s):
            while not self._decoded:
                if self._unread:
                    self._advance()
                elif self._error is not None:
                    raise self._error.with_traceback(None)
                else:
                    self._changed.clear()
                    await self._changed.wait()

    def _advance(self) -> None:
        entry, size_bytes = self._unread.popleft()
        self._unread_bytes -= size_bytes
        if self._unread_bytes < WARNING_FRACTION / 2 * UNREAD_BYTES_MAX:
            self._health.recover()
        match entry:
            case MessageBatch():
                self._decoded += self._decode(entry)
                return
            case GroupView():
                self.view = entry
                if self._is_rejoining:
                    self.me, self._is_rejoining = entry.joined[0], False
            case Excluded():
                self._is_rejoining = True
                self.has_read_exclusion.set()
        self._decoded.append(entry)

    def _decode(self, batch: MessageBatch) -> list[GroupEvent | InvalidType]:
        try:
            bodies = msgspec.json.decode(batch.encoded, type=list[msgspec.Raw])
        except (msgspec.DecodeError, ValueError, TypeError, RecursionError) as error:
            return [_undecodable(batch.sender, error)]
        events: list[GroupEvent | InvalidType] = []
        for body in bodies:
            try:
                events.append(GroupMessage(batch.sender, self._codec.decode(body)))
            except BadMessage as error:
                events.append(_undecodable(batch.sender, error))
        return events


def _undecodable(sender: GroupMember, error: Exception) -> InvalidType:
    return InvalidType(
        f"cannot read a message from {sender.info!r:.60}: {error}; pass the sender's type as "
        "messages=, or catch this error and read on"
    )


def _size_bytes(entry: _Unread) -> int:
    if isinstance(entry, MessageBatch):
        return ENTRY_BYTES + len(entry.encoded)
    if isinstance(entry, Excluded):
        return 0
    # All views share a member's `info`, so it counts only for the view in which the member joins.
    infos = msgspec.json.encode([member.info for member in entry.joined])
    return ENTRY_BYTES * len(entry.members) + len(infos)
