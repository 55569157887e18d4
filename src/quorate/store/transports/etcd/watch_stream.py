"""One gRPC stream for all watches of a client.

Servers and proxies limit the streams of a connection, nginx to 128. With a stream for each watch,
that many watches would leave none for the renewal of a lock. The stream is always read, so a slow
reader delays nobody else: `WatchFeeder` cancels that one watch, and resumes it later.
"""

import asyncio
import itertools
from collections import deque
from collections.abc import Callable
from typing import Self

from quorate.store.api.errors import TlsError
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import GrpcError
from quorate.store.transports.etcd.channel import Channel
from quorate.store.transports.etcd.leases import Spawn
from quorate.store.transports.etcd.member_connection import GrpcConnection, NotSent, StreamReset

CREATIONS_MAX = 64
"""How many watches may wait for etcd's confirmation at once."""
TICK_S = 1.0
"""The unit of the limits below. Ticks are counted, so that a blocked event loop is not silence."""
HEARTBEAT_TICKS = 2
"""A stream that has been silent for this long is sent a heartbeat."""
SILENCE_TICKS = 6
"""A stream that has been silent for this long is abandoned, and its watches resume on another."""
CREATION_TICKS = 30
"""So is a busy stream that has confirmed none of the requested watches for this long."""

_HEARTBEAT = schema.WatchCreateRequest(key=b"\1", range_end=b"\1")
"""A watch of an empty range, which etcd rejects. Its proxy ignores requests for progress."""


class Subscription:
    """The responses for one watch. Leaving the `with` block cancels the watch.

    Attributes:
        request: The request that creates the watch.
        id: The server's id for the watch, once it has been created.
        is_closed: Whether the responses are no longer wanted.
    """

    def __init__(self, stream: SharedStream, request: schema.WatchCreateRequest) -> None:
        self.request = request
        self.id: int | None = None
        self.is_closed = False
        self._stream = stream
        self._responses: asyncio.Queue[schema.WatchResponse | None] = asyncio.Queue()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.is_closed = True
        self._stream.cancel(self)

    @property
    def has_failed(self) -> bool:
        """Whether the stream has ended."""
        return self._stream.has_failed

    async def receive(self) -> schema.WatchResponse:
        """Return the next response. Raises NotSent if the stream has ended."""
        response = await self._responses.get()
        if response is None:
            raise NotSent("the stream of watches has ended")
        return response

    def deliver(self, response: schema.WatchResponse | None) -> None:
        """Add a response, or None for the end of the stream."""
        self._responses.put_nowait(response)


class SharedStream:
    """A stream that carries watches, from the first until none is left. Raises NotSent.

    Attributes:
        connection: The connection of the stream, which may be draining.
        first: The subscription for `request`.
    """

    def __init__(
        self, channel: Channel, connection: GrpcConnection, request: schema.WatchCreateRequest
    ) -> None:
        self.connection = connection
        self.first = Subscription(self, request)
        self._channel = channel
        self._token = channel.token
        self._stream = channel.begin_watches(
            connection, schema.WatchRequest(create_request=request)
        )
        self._subscriptions = {self.first}
        self._unsent: deque[Subscription] = deque()
        self._unconfirmed = deque([self.first])
        self._by_id: dict[int, Subscription] = {}
        self._ids = itertools.count(1)
        self._has_rejected = False
        self._received_bytes = 0
        self._silent_ticks = 0
        self._creation_ticks = 0

    @property
    def has_failed(self) -> bool:
        """Whether the stream has ended."""
        return self._stream.has_failed

    @property
    def needs_new_token(self) -> bool:
        """Whether etcd rejects new watches, and the stream's auth token has been replaced."""
        return self._has_rejected and self._token != self._channel.token

    def subscribe(self, request: schema.WatchCreateRequest) -> Subscription:
        """Create a further watch."""
        subscription = Subscription(self, request)
        self._subscriptions.add(subscription)
        self._unsent.append(subscription)
        self._send_creations()
        return subscription

    def cancel(self, subscription: Subscription) -> None:
        """Cancel a watch. One that has not been confirmed yet is cancelled when it is."""
        self._subscriptions.discard(subscription)
        if not self._subscriptions:
            self._stream.fail(NotSent("no watch is left"))
        elif subscription.id is not None:
            self._by_id.pop(subscription.id, None)
            request = schema.WatchCancelRequest(watch_id=subscription.id)
            self._stream.send(schema.WatchRequest(cancel_request=request))

    async def run(self) -> None:
        """Pass each response to its watch, until the stream ends."""
        self._timer = asyncio.get_running_loop().call_later(TICK_S, self._tick)
        try:
            with self._stream:
                while True:
                    self._dispatch(await self._stream.receive())
        except NotSent, StreamReset, TlsError:
            pass  # only this stream has ended, so other calls can stay on the connection
        except GrpcError as error:
            self._channel.report(self.connection, error)
        finally:
            self._timer.cancel()
            self._stream.fail(NotSent("the stream of watches has ended"))
            for subscription in self._subscriptions:
                subscription.deliver(None)

    def _send_creations(self) -> None:
        # Confirmations are matched with requests by their order. `etcd grpc-proxy` ignores an id
        # that the client chooses, and confirms in any order. With two requests in flight, a watch
        # of "a/" could be given the id, and so the events, of a watch of "b/".
        limit = 1 if self._channel.has_grpc_proxy else CREATIONS_MAX
        while self._unsent and len(self._unconfirmed) < limit:
            subscription = self._unsent.popleft()
            if not subscription.is_closed:
                self._create(subscription)

    def _create(self, subscription: Subscription) -> None:
        # When etcd 3.4.16 denies a watch, it cancels the id in the request. The default is 0, which
        # the stream's first watch has, and that watch would silently get no more events.
        request = schema.WatchRequest(create_request=subscription.request)
        request.create_request.watch_id = next(self._ids)
        self._unconfirmed.append(subscription)
        self._stream.send(request)

    def _dispatch(self, response: schema.WatchResponse) -> None:
        if response.created and self._unconfirmed:
            self._confirm(self._unconfirmed.popleft(), response)
        elif subscription := self._by_id.get(response.watch_id):
            subscription.deliver(response)

    def _confirm(self, subscription: Subscription, response: schema.WatchResponse) -> None:
        self._creation_ticks = 0
        if not response.canceled:
            subscription.id = response.watch_id
            self._by_id[response.watch_id] = subscription
        if subscription.is_closed:
            self.cancel(subscription)
        else:
            self._has_rejected |= response.canceled
            subscription.deliver(response)
        self._send_creations()

    def _tick(self) -> None:
        # The channel's probe says nothing about this stream if a proxy sends each call to another
        # member, or if the stream has stayed on a draining connection. Without a heartbeat, watches
        # at a paused member would then wait forever, and nginx would end any idle stream.
        is_silent = self._stream.received_bytes == self._received_bytes
        self._received_bytes = self._stream.received_bytes
        self._silent_ticks = self._silent_ticks + 1 if is_silent else 0
        self._creation_ticks += bool(self._unconfirmed)
        if self._silent_ticks >= SILENCE_TICKS or self._creation_ticks >= CREATION_TICKS:
            self._stream.fail(NotSent("timed out"))
        elif self._silent_ticks + 1 >= HEARTBEAT_TICKS and not self._unconfirmed:
            heartbeat = Subscription(self, _HEARTBEAT)
            heartbeat.is_closed = True
            self._create(heartbeat)
        self._timer = asyncio.get_running_loop().call_later(TICK_S, self._tick)


class WatchMultiplexer:
    """Puts each new watch on the client's stream, and opens a stream if there is none.

    The stream stays on a connection that is draining. If its watches moved, an idle one would
    resume from a revision that may have been compacted, and fail although nothing is wrong.
    """

    def __init__(self, channel: Channel, spawn: Spawn) -> None:
        self._channel = channel
        self._spawn = spawn
        self._stream: SharedStream | None = None

    async def subscribe(
        self, request: Callable[[], schema.WatchCreateRequest], deadline: float
    ) -> Subscription:
        """Create a watch; `request` is called once connected. Raises NotSent and RequestFailed."""
        if self._stream is not None and self._stream.needs_new_token:
            # A stream keeps the token that it was opened with. Its watches continue, and the next
            # stream gets another connection, so that old streams cannot use up the limit.
            self._stream.connection.drain()
            self._stream = None
        connection = await self._channel.connect(deadline)
        if self._stream is not None and not self._stream.has_failed:
            return self._stream.subscribe(request())
        self._stream = SharedStream(self._channel, connection, request())
        self._spawn(self._stream.run())
        return self._stream.first
