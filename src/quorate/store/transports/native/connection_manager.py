"""Keeps a client linked to the leader, and looks for another leader while that one is silent."""

import asyncio
import contextlib
from collections.abc import AsyncGenerator
from typing import Any, Protocol

from quorate._util.backoff import Backoff
from quorate._util.fork import this_process
from quorate._util.tasks import spawn_detached
from quorate.store.api import messages
from quorate.store.api.errors import RequestFailed
from quorate.store.transports.failure_detector import IDLE_S, PING_S, Action
from quorate.store.transports.native.connection import Link
from quorate.store.transports.native.connection_pool import STALE_S
from quorate.store.transports.native.connector import Connector

RETRY_S = 0.05
RETRY_MAX_S = 0.5
"""The first and the longest delay between two passes of a search, on average."""
RETRY_FACTOR = 1.05
"""The delay grows slowly, so that it is still short when a normal election ends."""


class LinkListener(Protocol):
    """Receives the events of a ConnectionManager."""

    def on_connected(self, link: Link) -> None:
        """Handle a new link."""

    def on_message(self, link: Link, message: Any) -> None:
        """Handle a message from the cluster."""

    def on_recovered(self) -> None:
        """Handle the end of a suspicion that was wrong."""

    def on_incompatible(self, error: RequestFailed) -> None:
        """Handle a lasting failure to connect, such as a leader with another protocol version."""

    def on_leaving(self, link: Link) -> None:
        """Send any final messages and close the link, because the manager is stopping."""


class ConnectionManager:
    """Connects whenever a link is wanted, and there is none or its replica is suspected.

    Attributes:
        link: The only link that may carry requests, or None.
        is_suspected: Whether that link has been silent for too long.
        wanted: Set by the listener while it has requests.
        task: The task that connects.
    """

    def __init__(self, connector: Connector, listener: LinkListener) -> None:
        self.link: Link | None = None
        self.is_suspected = False
        self.wanted = asyncio.Event()
        self._connector = connector
        self._listener = listener
        self._time = asyncio.get_running_loop().time
        self._process = this_process()
        self._backoff = Backoff(RETRY_S, RETRY_MAX_S, factor=RETRY_FACTOR, jitter=(0.5, 1.5))
        self._search: asyncio.Task[None] | None = None  # for a successor of `link`
        self._suspected_at = 0.0
        self._successor: Link | None = None  # which that search has found
        self._finalizer: AsyncGenerator[None] | None = None
        connector.on_announcement = self._on_announcement
        self.task = spawn_detached(self._run())

    def revive(self) -> None:
        """Restart the task if the program has cancelled all tasks but still uses its client."""
        if self.task.done() and (self.link is None or self.link.lost.is_set()):
            self.link = None
            self.task = spawn_detached(self._run())

    def stop(self) -> None:
        """Close the link, and open no other."""
        self.task.cancel()
        if self._search is not None:
            self._search.cancel()
        if self._successor is not None:
            self._successor.abort()
        if self.link is not None:
            self._listener.on_leaving(self.link)

    async def wait_stopped(self) -> None:
        """After `stop`, wait until nothing is left on the event loop."""
        await asyncio.gather(*filter(None, (self.task, self._search)), return_exceptions=True)
        if self._finalizer is not None:
            await self._finalizer.aclose()

    # The link in use.

    def check_silence(self, now: float, waiting_since: float, *, is_idle: bool) -> float:
        """Ping a silent replica, or search for its successor. Returns when to check again."""
        if (link := self.link) is None or link.lost.is_set():
            return now + (IDLE_S / 2 if is_idle else PING_S)
        silent_since = max(waiting_since, link.heard_at)
        action, check_at = self._connector.detector.check(now, silent_since, is_idle=is_idle)
        if action is Action.PING:
            link.write(messages.Ping())
            if not is_idle:
                delay_s = self._connector.detector.timeout_s(now) - STALE_S
                asyncio.get_running_loop().call_later(delay_s, self._prepare_search, link, now)
        elif link.heard_at > self._suspected_at:  # perhaps only a part of a large message
            self.on_heard()
        if action is Action.SUSPECT and not (self.is_suspected and self._is_searching):
            self._cancel_search()
            self.is_suspected, self._suspected_at = True, now
            self._connector.suspect()
            self._search = spawn_detached(self._replace(link))
        return check_at

    def _prepare_search(self, link: Link, pinged_at: float) -> None:
        """Test the other connections early, so that one that has died does not delay the search."""
        if link is self.link and link.heard_at <= pinged_at:
            self._connector.prepare_search()

    def on_heard(self) -> None:
        """End the suspicion, if there is one, because the replica has responded."""
        if self.is_suspected and self._successor is None:
            self._cancel_search()
            self._connector.end_search()
            self._connector.detector.back_off(self._time())
            self._listener.on_recovered()

    @property
    def _is_searching(self) -> bool:
        return self._search is not None and not self._search.done()

    def _cancel_search(self) -> None:
        """Stop making passes. The attempts of the connector go on until `end_search`."""
        if self._search is not None:
            self._search.cancel()
        self._search, self.is_suspected = None, False

    def _on_announcement(self) -> bool:
        """Leave the link for the announced leader. Returns whether the client asks that one now."""
        if (link := self.link) is not None and not link.lost.is_set():
            if not self.wanted.is_set():
                # An idle client leaves the search to its next call. If the client took a new link
                # now, a firewall could drop that link unnoticed. The next call would then wait for
                # a suspicion, and a write with a short timeout would have an unknown outcome.
                link.abort()
            elif not self._is_searching:
                self._search = spawn_detached(self._follow_announcement(link))
        return self.wanted.is_set()

    async def _follow_announcement(self, link: Link) -> None:
        """Make one pass. An announcement is only a hint, so the link is not suspected."""
        with contextlib.suppress(RequestFailed):
            if (successor := await self._connector.connect(self._listener.on_message)) is not None:
                return self._switch_link(link, successor)
        self._connector.end_search()

    async def _replace(self, link: Link) -> None:
        """Search for a leader, and close the suspected link only once there is one."""
        self._backoff.reset()
        successor = await self._find_leader()
        same = (link.hello.node, link.hello.store_id)
        if (successor.hello.node, successor.hello.store_id) == same:
            # The leader is alive. Either the old connection is broken, or the leader has stalled
            # and its responses are about to arrive. Closing the link would lose those responses.
            try:
                await asyncio.sleep(PING_S)
            except asyncio.CancelledError:
                successor.abort()
                raise
            if link.heard_at > self._suspected_at or successor.lost.is_set():
                successor.abort()
                return self.on_heard()
            self._connector.detector.back_off(self._time())
        self._switch_link(link, successor)

    def _switch_link(self, link: Link, successor: Link) -> None:
        # The old link must be closed before the new one resends anything. An ErrorResponse names
        # numbers, but not which copy it rejects. If a late one from the old link were counted for
        # the new copy, a write that is still in flight would be reported as having had no effect.
        self._successor, self._search = successor, None
        link.abort()

    # The task.

    async def _stop_with_loop(self) -> AsyncGenerator[None]:
        """Stop when the event loop ends.

        An event loop closes asynchronous generators only after its tasks have ended. So cancelled
        tasks can still use the link to release their locks.
        """
        try:
            yield
        finally:
            self.stop()

    async def _run(self) -> None:
        if self._finalizer is None:
            self._finalizer = self._stop_with_loop()
            await anext(self._finalizer)
        try:
            while True:
                await self._use_next_link()
        except asyncio.CancelledError:
            if self._process.is_current:  # a forked child leaves its parent's connections alone
                await self._connector.close()
            raise

    async def _use_next_link(self) -> None:
        self._cancel_search()
        link = self.link = self._successor or await self._find_leader()
        self._successor = None
        connected_at = self._time()
        self._connector.on_link_in_use(link)
        self._connector.detector.pinged_at = None
        self._listener.on_connected(link)
        await link.lost.wait()
        self.link = None
        if not (self._successor or self._connector.is_redirected):
            self._connector.prepare_search()
        # A link that closes soon counts as a failed attempt: the replica may have too many clients.
        if self._successor or self._time() > connected_at + 2 * RETRY_MAX_S:
            self._backoff.reset()
        elif not self._connector.is_redirected:
            await self._backoff.wait()

    async def _find_leader(self) -> Link:
        while True:
            await self.wanted.wait()
            try:
                if (link := await self._connector.connect(self._listener.on_message)) is not None:
                    return link
            except RequestFailed as error:
                self._listener.on_incompatible(error)
            await self._connector.pause(self._backoff.next_delay_s())
