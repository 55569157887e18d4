"""Waits for the responses on a link that carries one request at a time, as a backup's link does."""

import asyncio
from typing import Any

from quorate.store.api import messages
from quorate.store.transports.failure_detector import TIMEOUT_MAX_S
from quorate.store.transports.native.connection import Link


class Inbox:
    """Receives the first response to each request, on the link that has carried the request."""

    def __init__(self) -> None:
        self._response: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
        self._link: Link | None = None

    def receive(self, link: Link, message: Any) -> None:
        """Take a message of any link. Pass this method to `Connector.connect`."""
        if link is self._link and type(message) is not messages.Busy and not self._response.done():
            self._response.set_result(message)

    async def ask(self, link: Link, request: messages.Request) -> Any:
        """Send a request. Returns the response, or None if the link is lost or stays silent."""
        loop = asyncio.get_running_loop()
        self._link, self._response = link, loop.create_future()
        link.write(request)
        asked_at = loop.time()
        lost = asyncio.ensure_future(link.lost.wait())
        try:
            # A backup restarts from the beginning, so its leader gets the longest timeout. A part
            # may take any time to arrive, as long as bytes are moving.
            while not (self._response.done() or lost.done()):
                left_s = max(asked_at, link.heard_at) + TIMEOUT_MAX_S - loop.time()
                if left_s <= 0:
                    break
                await asyncio.wait(
                    (self._response, lost), timeout=left_s, return_when=asyncio.FIRST_COMPLETED
                )
        finally:
            lost.cancel()
        return self._response.result() if self._response.done() else None
