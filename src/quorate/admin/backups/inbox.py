"""Waits for the responses on a link whose responses come in order, as a backup's do."""

import asyncio
from collections import deque
from typing import Any

from quorate._util.tasks import first_of, wait_for_event
from quorate.store.api import messages
from quorate.store.transports.failure_detector import TIMEOUT_MAX_S
from quorate.store.transports.native.connection import Link


class Inbox:
    """Receives one response to each request, on the link that has carried the request."""

    def __init__(self) -> None:
        self._link: Link | None = None
        self._unanswered = 0
        self._responses = deque[Any]()
        self._has_response = asyncio.Event()

    def receive(self, link: Link, message: Any) -> None:
        """Take a message of any link. Pass this method to `Connector.connect`."""
        if link is self._link and type(message) is not messages.Busy and self._unanswered:
            self._unanswered -= 1
            self._responses.append(message)
            self._has_response.set()

    def send(self, link: Link, request: messages.Request) -> None:
        """Send a request. If the link is new, the responses of the former one are dropped."""
        if link is not self._link:
            self._link, self._unanswered = link, 0
            self._responses.clear()
        self._unanswered += 1
        link.write(request)

    async def next(self, link: Link) -> Any:
        """Return the next response, or None if the link is lost or stays silent."""
        loop = asyncio.get_running_loop()
        asked_at = loop.time()
        # A backup restarts from the beginning, so its leader gets the longest timeout. A part may
        # take any time to arrive, as long as bytes are moving.
        while not self._responses:
            left_s = max(asked_at, link.heard_at) + TIMEOUT_MAX_S - loop.time()
            if left_s <= 0 or link.lost.is_set():
                return None
            self._has_response.clear()
            await first_of(wait_for_event(self._has_response, left_s), link.lost.wait())
        return self._responses.popleft()

    async def ask(self, link: Link, request: messages.Request) -> Any:
        """Send a request while no other is in flight, and return its response like `next`."""
        self.send(link, request)
        return await self.next(link)
