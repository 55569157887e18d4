"""Sends messages between nodes over TCP: one connection per pair, one frame per peer and tick.

In each pair, the node whose name comes first dials until it succeeds; after a while, the other one
dials, too. A node that does not listen, such as a client, dials all others. Messages may be lost
(the oldest ones queued for a peer that is gone), but are never invented, changed or repeated.
"""

from __future__ import annotations

import asyncio
import logging
import random
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from functools import reduce
from operator import or_
from typing import Any, cast

import msgspec

from quorate._util.net import Address, join
from quorate.errors import BadMessage, UsageError
from quorate.kernel import Message, NodeId, decode_hook, encode_hook
from quorate.runtime.event_loop import listen as listen_on
from quorate.runtime.event_loop import set_keepalive
from quorate.runtime.handshake import MAC_BYTES, Cluster, Link
from quorate.runtime.keys import key_in
from quorate.runtime.limits import Limits
from quorate.runtime.send_queue import HEAD_BYTES, ONE, Parts, Queue
from quorate.runtime.signing import Authenticator, carries_proofs

_log = logging.getLogger(__name__)

_ENCODER = msgspec.msgpack.Encoder(enc_hook=encode_hook, order="deterministic")
_ARRAY_OF_3 = b"\x93"
Item = tuple[NodeId, NodeId, Message]
"""Sending role, receiving role, message."""


class Transport:
    """The connections of one node. Calls `receive(peer, items)` with the messages of each frame.

    `listen` is None if the node only dials. The address of a peer is None if that peer only dials.
    `authenticator` is needed if `messages` contain signatures or MACs. `counts` counts messages and
    frames in both directions, lost messages and rejections; `sent` counts messages by type.
    """

    def __init__(
        self,
        me: NodeId,
        cluster: Cluster,
        peers: Mapping[NodeId, Address | None],
        listen: Address | None,
        *,
        messages: tuple[type, ...],
        receive: Callable[[NodeId, list[Item]], None],
        limits: Limits | None = None,
        authenticator: Authenticator | None = None,
    ) -> None:
        proving = ", ".join(kind.__name__ for kind in carries_proofs(messages))
        if proving and authenticator is None:
            raise UsageError(f"node {me} needs keys: signatures or MACs are in its {proving}")
        self.me = me
        self.cluster = cluster
        self.limits = limits or Limits()
        self.peers = frozenset(peers) - {me}
        self.counts: Counter[str] = Counter()
        self.sent: Counter[str] = Counter()
        self._auth = authenticator
        self._addresses = dict(peers)
        self._listen = listen
        self._receive = receive
        self._queues = {peer: Queue() for peer in sorted(self.peers)}
        self._connected: dict[NodeId, _Wire] = {}
        self._dirty: set[NodeId] = set()
        self._prefixes: dict[tuple[NodeId, NodeId], bytes] = {}
        self._last: tuple[Message | None, bytes] = (None, b"")
        self._logged: set[str] = set()
        self._wires: dict[_Wire, None] = {}  # oldest first
        self._dialling: dict[NodeId, asyncio.Task[None]] = {}
        self._server: asyncio.Server | None = None
        self._decoder = _decoder(messages)

    async def start(self) -> None:
        """Listen, and start to dial. Raises UsageError if the address is not available."""
        if self._listen is not None:
            try:
                self._server = await listen_on(lambda: _Wire(self), *self._listen)
            except OSError as error:
                host, port = self._listen
                raise UsageError(f"cannot listen on {host}:{port}: {error.strerror}") from error
        for peer in sorted(self.peers - self._dialling.keys()):
            self._dial(peer)

    def _dial(self, peer: NodeId) -> None:
        if (address := self._addresses[peer]) is not None:
            task = asyncio.get_running_loop().create_task(self._keep_dialling(peer, address))
            self._dialling[peer] = task

    def set_peers(self, peers: Mapping[NodeId, Address]) -> None:
        """Replace the peers."""
        wanted = {peer: address for peer, address in peers.items() if peer != self.me}
        for peer in self.peers - wanted.keys():
            self._leave(peer)
        moved = [peer for peer, address in wanted.items() if self._addresses.get(peer) != address]
        self._addresses, self.peers = dict(wanted), frozenset(wanted)
        for peer in moved:
            self._leave(peer)
            self._queues[peer] = Queue()
            self._dial(peer)

    def _leave(self, peer: NodeId) -> None:
        if (task := self._dialling.pop(peer, None)) is not None:
            task.cancel()
        self._queues.pop(peer, None)
        self._dirty.discard(peer)
        if peer in self._connected:
            self._connected[peer].abort()

    @property
    def address(self) -> Address:
        """The address at which the node listens, with the real port even if 0 was requested."""
        assert self._server is not None
        return cast("Address", self._server.sockets[0].getsockname()[:2])

    def send(self, peer: NodeId, src: NodeId, to: NodeId, msg: Message) -> None:
        """Queue `msg` from role `src` to role `to` at `peer`, for the next `flush`."""
        queue = self._queues.get(peer)
        if queue is None:
            if self.limits.guests and key_in(peer):
                self.counts["messages to guests that are gone"] += 1
            else:
                self.reject(f"a message to {peer!r}, which is not a peer")
            return
        last, encoded = self._last
        if last is not msg:  # a broadcast is encoded once
            encoded = _ENCODER.encode(msg if self._auth is None else self._auth.mint(msg))
            self._last = (msg, encoded)
        prefix = self._prefixes.get((src, to))
        if prefix is None:
            prefix = _ARRAY_OF_3 + _ENCODER.encode(src) + _ENCODER.encode(to)
            self._prefixes[src, to] = prefix
        if len(prefix) + len(encoded) + MAC_BYTES + HEAD_BYTES > self.limits.frame_bytes:
            self.reject(f"a {type(msg).__name__} larger than a frame may be")
            return
        if lost := queue.put(prefix + encoded, self.limits.queue_bytes):
            self.counts["messages lost"] += lost
        self._dirty.add(peer)
        self.sent[type(msg).__name__] += 1

    @property
    def known(self) -> frozenset[NodeId] | None:
        """The nodes that may connect; None: all that know the secret. This applies while no peer is
        connected, because all of them may have been replaced."""
        lost = self.limits.guests and not self.peers & self._connected.keys()
        return None if lost and self.cluster.keys is None else self.peers

    @property
    def linked(self) -> frozenset[NodeId]:
        """The nodes to which there is a connection."""
        return frozenset(self._connected)

    @property
    def pending(self) -> bool:
        """Whether there is anything for `flush` to do."""
        return bool(self._dirty)

    def flush(self) -> None:
        """Send everything queued over the connections that are open and not congested."""
        self._last = (None, b"")
        dirty, self._dirty = self._dirty, set()
        for peer in sorted(dirty):
            self.flush_to(peer)

    def flush_to(self, peer: NodeId) -> None:
        """Like `flush`, for one peer."""
        queue = self._queues[peer]
        wire = self._connected.get(peer)
        while wire is not None and wire.writable:
            count, body = queue.take(self.limits.frame_bytes - MAC_BYTES)
            if not body:
                break
            self.counts["frames sent"] += 1
            self.counts["messages sent"] += count
            wire.send(body)

    async def stop(self) -> None:
        """Close every connection. Queued messages are lost."""
        self.abort()
        await asyncio.gather(*self._dialling.values(), return_exceptions=True)
        if self._server is not None:
            await self._server.wait_closed()

    def abort(self) -> None:
        """Stop at once: nothing more is sent or received."""
        for task in self._dialling.values():
            task.cancel()
        if self._server is not None:
            self._server.close()
        for wire in list(self._wires):
            wire.abort()

    def reject(self, reason: str) -> None:
        """Count something that was dropped, and log it the first time."""
        self.counts[reason] += 1
        if reason not in self._logged:
            self._logged.add(reason)
            _log.warning("%s: dropped %s (logged only once)", self.me, reason)

    def opened(self, wire: _Wire) -> None:
        """Use a connection that is now authenticated, instead of any older one to that peer."""
        self._queues.setdefault(wire.peer, Queue())
        if len(self._queues) > len(self.peers) + self.limits.guests:
            del self._queues[wire.peer]
            self.reject("a guest beyond the limit")
            return wire.abort()
        if (earlier := self._connected.get(wire.peer)) is not None:
            earlier.abort()
        self._connected[wire.peer] = wire
        self._queues[wire.peer].restart()
        self.counts["links opened"] += 1
        self.flush_to(wire.peer)

    def received(self, peer: NodeId, body: memoryview) -> None:
        """Pass on the messages of a frame. Raises BadMessage if it is invalid."""
        try:
            items = self._decoder.decode(body)
        except Exception as error:  # of any type: the bytes are to blame
            if self.cluster.keys is not None or type(error) is not msgspec.ValidationError:
                raise BadMessage("a frame that is not a list of our messages") from error
            items = list(self._known(body))
        self.counts["frames received"] += 1
        self.counts["messages received"] += len(items)
        self._receive(peer, items if self._auth is None else self._checked(items, self._auth))

    def _known(self, body: memoryview) -> Iterator[Item]:
        """The messages of a frame that are known here: the peer may have another version."""
        for item in msgspec.msgpack.decode(body, type=list[msgspec.Raw]):
            try:
                yield from self._decoder.decode(ONE + item)
            except msgspec.ValidationError as error:
                self.reject(f"a message of another version of this program: {error}")

    def _checked(self, items: list[Item], authenticator: Authenticator) -> list[Item]:
        checked = []
        for src, to, msg in items:
            try:
                checked.append((src, to, authenticator.check(msg)))
            except BadMessage as error:
                self.reject(str(error))
        for reason in authenticator.counts:
            self.reject(reason)
        authenticator.counts.clear()
        return checked

    def joined(self, wire: _Wire) -> None:
        """Add a new connection. If too many are not yet authenticated, close the oldest one of the
        address that has most of them, so that strangers cannot keep a peer out."""
        self._wires[wire] = None
        unproven = [each for each in self._wires if not each.open]
        if len(unproven) > self.limits.handshakes:
            crowd = Counter(each.host for each in unproven).most_common(1)[0][0]
            self.reject("a connection beyond the limit of unauthenticated ones")
            oldest = next(each for each in unproven if each.host == crowd)
            del self._wires[oldest]  # `left` is called only later
            oldest.abort()

    def left(self, wire: _Wire) -> None:
        """Remove a connection that has ended."""
        self._wires.pop(wire, None)
        if self._connected.get(wire.peer) is wire:
            del self._connected[wire.peer]
            if wire.peer not in self.peers:
                self._queues.pop(wire.peer, None)
                self._dirty.discard(wire.peer)
                self._prefixes.clear()

    async def _keep_dialling(self, peer: NodeId, address: Address) -> None:
        (shortest, longest), loop = self.limits.redial_s, asyncio.get_running_loop()
        pause = shortest
        while True:
            if self._listen is not None and self.me > peer:
                await asyncio.sleep(random.uniform(*self.limits.in_turn_s))
                if peer in self._connected:
                    continue
            wire, soon = _Wire(self, dial=peer), loop.time() + longest
            try:
                await join(wire, address, self.limits.dial_s)
            except (OSError, UnicodeError, RuntimeError):  # unknown host name, or no more threads
                self.counts["dials failed"] += 1
            else:
                await wire.gone
            # If a connection ends soon, the peer may not accept this node.
            pause = shortest if wire.open and loop.time() > soon else min(2 * pause, longest)
            await asyncio.sleep(pause * random.uniform(0.5, 1.5))


class _Wire(asyncio.Protocol):
    """A connection, which moves bytes between a socket and a Link."""

    def __init__(self, owner: Transport, dial: NodeId | None = None) -> None:
        self._owner = owner
        self._link = Link(
            owner.me,
            owner.cluster,
            owner.known,
            dial=dial,
            frame_bytes_max=owner.limits.frame_bytes,
            guest_bytes_max=owner.limits.guest_bytes if owner.limits.guests else 0,
        )
        self._congested = self._announced = False
        self._parts = Parts()
        self.gone: asyncio.Future[None] = asyncio.get_running_loop().create_future()

    @property
    def peer(self) -> NodeId:
        return self._link.peer

    @property
    def open(self) -> bool:
        return self._link.open

    @property
    def host(self) -> str:
        name = self._socket.get_extra_info("peername")
        return str(name[0]) if name else ""

    @property
    def writable(self) -> bool:
        return self._link.open and not self._congested and not self._socket.is_closing()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._socket = cast("asyncio.Transport", transport)  # uvloop's only has the methods
        self._patience = asyncio.get_running_loop().call_later(
            self._owner.limits.handshake_s, self._refuse, "a connection not authenticated in time"
        )
        self._owner.joined(self)
        set_keepalive(self._socket.get_extra_info("socket"), self._owner.limits.silence_ms)
        self._socket.write(self._link.take_reply())

    def data_received(self, data: bytes) -> None:
        try:
            for body in self._link.receive(data):
                self._announce()
                whole = self._parts.join(body, self._link.frame_bytes_max)
                if whole is not None:
                    self._owner.received(self.peer, whole)
            self._announce()
        except BadMessage as error:
            self._refuse(str(error))

    def send(self, body: list[bytes]) -> None:
        """Send one frame."""
        self._socket.write(self._link.seal(body))

    def abort(self) -> None:
        """Close the connection at once."""
        self._socket.abort()

    def pause_writing(self) -> None:
        self._congested = True

    def resume_writing(self) -> None:
        self._congested = False
        if self._link.open:
            self._owner.flush_to(self.peer)

    def connection_lost(self, exc: Exception | None) -> None:
        self._patience.cancel()
        self._owner.left(self)
        if not self.gone.done():
            self.gone.set_result(None)

    def _announce(self) -> None:
        """Continue the handshake, and tell the owner when it is complete."""
        if self._announced:
            return
        if reply := self._link.take_reply():
            self._socket.write(reply)
        if self._link.open:
            self._announced = True
            self._patience.cancel()
            self._owner.opened(self)

    def _refuse(self, reason: str) -> None:
        self._owner.reject(reason)
        self._socket.abort()


def size_of(message: Message) -> int:
    """The size of an encoded message in bytes."""
    return len(_ENCODER.encode(message))


def _decoder(messages: tuple[type, ...]) -> msgspec.msgpack.Decoder[list[Item]]:
    kinds: Any = reduce(or_, messages) if messages else Message
    try:
        item: Any = tuple.__class_getitem__((NodeId, NodeId, kinds))
        return msgspec.msgpack.Decoder(list.__class_getitem__(item), dec_hook=decode_hook)
    except TypeError as error:
        raise UsageError(f"these messages cannot share a link: {error}") from error
