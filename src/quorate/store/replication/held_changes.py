"""The changes of paced watches that a connection has not sent yet."""

from typing import Any

from quorate.store.api import framing, messages
from quorate.store.state.cursor import VALUE

HELD_BYTES_MAX = 64 << 10
"""The limit for one client. Applying this much costs far more than waking the client does."""
EVENT_BYTES = 100
"""The approximate memory of an event, besides its key and its values."""


class HeldChanges:
    """Merges the pages of each paced watch into one page, until another message is sent.

    Attributes:
        size_bytes: The approximate memory of the events that are held.
    """

    def __init__(self) -> None:
        self.size_bytes = 0
        self._events: dict[int, list[messages.WatchEvent]] = {}  # by the id of the watch
        self._latest: dict[int, messages.Changes] = {}

    def add(self, page: messages.Changes) -> bool:
        """Hold a page of whole revisions. Returns False if the page must be sent instead."""
        size = self.size_bytes
        for key, item, _, previous in page.events:
            size += EVENT_BYTES + len(key)
            size += (len(item[VALUE]) if item else 0) + (len(previous[VALUE]) if previous else 0)
        if size > HELD_BYTES_MAX or self._latest.get(page.id, page).store_id != page.store_id:
            return False

        self.size_bytes = size
        self._events.setdefault(page.id, []).extend(page.events)
        self._latest[page.id] = page
        return True

    def encode_before(self, message: Any) -> bytes:
        """Remove the held changes, and return their frames, followed by the frame of a message."""
        # No message may overtake the held changes. Suppose that revision 11 is held, and the client
        # receives Progress(12). If its connection then broke, the watch would resume after
        # revision 12, and the change at revision 11 would be lost.
        if not self._latest:
            return framing.encode(message)
        pages = [
            messages.Changes(
                id, latest.revision, False, self._events.pop(id), False, latest.store_id
            )
            for id, latest in self._latest.items()
        ]
        self._latest.clear()
        self.size_bytes = 0
        return b"".join(map(framing.encode, [*pages, message]))
