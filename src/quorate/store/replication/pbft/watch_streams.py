"""Streams watched changes to clients.

Every replica sends each client a *feed* of its own. The client delivers a change once f + 1 feeds
agree on it, so nothing here needs to be ordered. `api.pbft.watch_messages` describes the messages.
"""

import asyncio
import time
from collections.abc import Callable, Iterable
from typing import Any

from quorate.kernel import NodeId
from quorate.runtime import Node
from quorate.store.api import messages
from quorate.store.api.errors import Code, Overloaded, RequestFailed, error_for
from quorate.store.api.pbft.watch_messages import (
    PUSH_BYTES,
    WINDOW_BYTES,
    FeedLost,
    Push,
    Received,
    Subscribe,
)
from quorate.store.replication.client_memory import Charges, ClientMemory, memory_of
from quorate.store.replication.held_changes import HeldChanges
from quorate.store.replication.watchers import Watchers
from quorate.store.state.state_machine import StateMachine

WATCHES_MAX = 100_000
"""The maximum number of watches of one client."""
EARLY_WATCHES_MAX = 1_000
"""The maximum number of early watches of one client.

A watch is early if it starts at a revision that this replica has not reached. This limit is lower
than WATCHES_MAX because all early watches are examined again after each batch.
"""
SWEEP_S = 5.0
"""The interval at which disconnected clients' feeds are dropped, and expired tokens noticed."""


class Feed:
    """The stream of frames to one client. It is the Requester of that client's watches.

    Attributes:
        id: The id that the client has chosen for the feed.
        requests: How many requests have arrived.
        sent: How many bytes were sent.
        acknowledged: How many of them the client has received.
        reported: The revision and store of the latest Progress that came with a reply.
        watches: The watches that were admitted, by id.
        early: The requests for watches that begin at a revision that this replica has yet to reach.
    """

    def __init__(self, node: Node, client: NodeId, id: int) -> None:
        self.id = id
        self.client = client
        self.requests = 0
        self.sent = 0
        self.acknowledged = 0
        self.congested = False
        self.reported = (messages.NO_REVISION, 0)
        self.watches: dict[int, messages.Watch] = {}
        self.early: dict[int, Subscribe] = {}
        self._held = HeldChanges()
        self._node = node

    @property
    def unsent_bytes(self) -> int:
        """How many bytes the client has not acknowledged."""
        return self.sent - self.acknowledged

    def send(self, message: Any) -> None:
        """Add a frame to the stream."""
        if type(message) is messages.ErrorResponse:
            self.drop(message.id)
        frame = self._held.encode_before(message)
        for start in range(0, len(frame), PUSH_BYTES):
            data = frame[start : start + PUSH_BYTES]
            self._node.tell(self.client, Push(self.id, self.sent + start, data))
        self.sent += len(frame)
        self.congested = self.unsent_bytes > WINDOW_BYTES

    def hold(self, page: messages.Changes) -> None:
        """Send a page of changes now or later, but ahead of the next message."""
        if not self._held.add(page):
            self.send(page)

    def acknowledge(self, offset: int) -> None:
        """Note that the client has received this many bytes."""
        self.acknowledged = min(max(offset, self.acknowledged), self.sent)
        self.congested = self.unsent_bytes > WINDOW_BYTES

    def drop(self, id: int) -> None:
        """Forget a watch that has ended."""
        self.watches.pop(id, None)
        self.early.pop(id, None)


class Feeds:
    """Manages one feed, a stream of watched changes, for each client of this replica.

    Args:
        node: The node, to which clients are linked.
        machine: The store.
        admit: Returns the user of the named client. Raises RequestFailed unless that user has
            permission for the watch.
        tick: Requests a tick, so that the agreed time advances.
        memory: Charges the watches to their users.
    """

    def __init__(
        self,
        node: Node,
        machine: StateMachine,
        admit: Callable[[NodeId, messages.Watch], str],
        tick: Callable[[], None],
        memory: ClientMemory,
    ) -> None:
        self.watchers = Watchers(machine, memory)
        self._memory = memory
        self._early_charges = Charges(memory)
        self._node = node
        self._machine = machine
        self._admit = admit
        self._tick = tick
        self._feeds: dict[NodeId, Feed] = {}
        self._with_early: dict[Feed, None] = {}
        self._users_digest = machine.users.digest  # when all watches were last admitted
        self._admitted_until_ms = 0.0  # when the next token expires
        self._sweep_timer: asyncio.TimerHandle | None = None

    def on_message(self, client: NodeId, message: Subscribe | Received) -> None:
        """Handle a message from a client.

        If an earlier request of the client has not arrived, respond with FeedLost.
        """
        number = message.number if isinstance(message, Subscribe) else message.requests
        if isinstance(message, Subscribe) and number == 0:
            self._open(client, message.feed)
        feed = self._feeds.get(client)
        if feed is None or (feed.id, feed.requests) != (message.feed, number):
            self._node.tell(client, FeedLost(message.feed))
        elif isinstance(message, Subscribe):
            feed.requests += 1
            self._subscribe(feed, message)
        else:
            feed.acknowledge(message.offset)
            if feed.unsent_bytes:
                self._node.tell(client, Push(feed.id, feed.sent, b""))

    def notify(self, clients: Iterable[NodeId]) -> None:
        """Send the changes of the batch that has just been executed to the watches.

        `clients` are the clients with operations in the batch. They also get a progress report.
        """
        if not self._feeds:
            return
        # Check permissions before sending. One batch may revoke a user's token and then write a
        # secret; in the other order, the revoked user's watch would still deliver that write.
        has_expiry = self._machine.now_ms >= self._admitted_until_ms
        if has_expiry or self._users_digest != self._machine.users.digest:
            self._admit_again()
        self.watchers.notify()
        waiting = self._with_early
        self._with_early = {}
        for feed in waiting:
            for subscription in list(feed.early.values()):
                self._subscribe(feed, subscription)
        for client in clients:
            self.report_progress(client)

    def report_progress(self, client: NodeId) -> None:
        """Tell a client at once which revision its watches have reached.

        The client's reads wait for this report, and so do the changes of its paced watches.
        """
        feed = self._feeds.get(client)
        position = self._machine.revision, self._machine.store_id
        if feed is not None and feed.watches and feed.reported != position:
            feed.reported = position
            self.watchers.report_progress_to(feed)

    def _admit_again(self) -> None:
        """End the watches whose clients no longer have permission for them."""
        users = self._machine.users
        self._users_digest = users.digest
        self._admitted_until_ms = 1000 * users.next_expiry(self._machine.now_ms / 1000)
        for feed in self._feeds.values():
            for watch in list(feed.watches.values()):
                self._admit_or_reject(feed, watch)

    def reset(self) -> None:
        """End all feeds after a checkpoint was installed, so that clients open new ones."""
        # The store has jumped ahead. A feed that simply continued could skip the changes in
        # between, and report progress beyond them as if nothing had happened.
        for client, feed in list(self._feeds.items()):
            self._node.tell(client, FeedLost(feed.id))
            self._close(client)

    def stop(self) -> None:
        """End all feeds, and all timers."""
        for client in list(self._feeds):
            self._close(client)
        self.watchers.abort("")
        if self._sweep_timer is not None:
            self._sweep_timer.cancel()

    def _subscribe(self, feed: Feed, subscription: Subscribe) -> None:
        request = subscription.request
        if isinstance(request, messages.Pace):
            return self.watchers.pace(feed, request)
        feed.drop(request.id)
        self._early_charges.refund(feed, request.id)
        self.watchers.remove(feed, request.id)
        if isinstance(request, messages.Unwatch) or not self._admit_or_reject(feed, request):
            return
        is_early = self._is_early(request)
        is_full = len(feed.watches) + len(feed.early) >= WATCHES_MAX
        if is_full or (is_early and len(feed.early) >= EARLY_WATCHES_MAX):
            limit = WATCHES_MAX if is_full else EARLY_WATCHES_MAX
            error = Overloaded(f"too many watches for one client (limit {limit:,})")
            feed.send(messages.ErrorResponse.of(request, error))
        elif not self._memory.has_room(feed):
            feed.send(messages.ErrorResponse.of(request, error_for(Code.QUOTA_EXCEEDED)))
        elif is_early:
            self._early_charges.add(feed, request.id, memory_of(request))
            feed.early[request.id] = subscription
            self._with_early[feed] = None
        else:
            feed.watches[request.id] = request
            self.watchers.add(feed, request, snapshot=subscription.snapshot)

    def _is_early(self, watch: messages.Watch) -> bool:
        machine = self._machine
        is_same_store = (
            not (watch.store_id and machine.store_id) or watch.store_id == machine.store_id
        )
        return is_same_store and watch.since > machine.revision

    def _admit_or_reject(self, feed: Feed, watch: messages.Watch) -> bool:
        """Return whether a watch is permitted. If it is not, end it with an error."""
        try:
            self._memory.users[feed] = self._admit(feed.client, watch)
        except RequestFailed as error:
            self.watchers.remove(feed, watch.id)
            feed.send(messages.ErrorResponse.of(watch, error))
            return False
        return True

    def _open(self, client: NodeId, id: int) -> None:
        self._close(client)
        self._feeds[client] = Feed(self._node, client, id)
        self._schedule_sweep()

    def _close(self, client: NodeId) -> None:
        feed = self._feeds.pop(client, None)
        if feed is not None:
            self.watchers.forget(feed)
            self._with_early.pop(feed, None)
            self._early_charges.refund_client(feed)
            self._memory.users.pop(feed, None)

    def _schedule_sweep(self) -> None:
        if self._feeds and self._sweep_timer is None:
            self._sweep_timer = asyncio.get_running_loop().call_later(SWEEP_S, self._sweep)

    def _sweep(self) -> None:
        self._sweep_timer = None
        for client in sorted(self._feeds.keys() - self._node.transport.linked):
            self._close(client)
        expiry_s = self._machine.users.next_expiry(self._machine.now_ms / 1000)
        if self.watchers.count and expiry_s <= time.time():
            self._tick()  # the store's time stands still while nothing is ordered
        self._schedule_sweep()
