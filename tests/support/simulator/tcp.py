"""The two streams of a TCP connection, over links that may be cut.

Data counts against the sender's buffer until the receiving host has acknowledged it. Neither end is
notified when a link is cut. The data is retransmitted with backoff, until an attempt succeeds
because the link has healed, or the connection times out (after TCP_USER_TIMEOUT, keepalive, or
about 15 minutes).
"""

import enum
import errno
import zlib
from collections import deque

from support.simulator.event_queue import EventQueue
from support.simulator.host_os import Machine

BUFFER_BYTES = 128 << 10
GIVE_UP_S = 924.6  # Linux, with tcp_retries2 = 15
LOOPBACK_S = 0.000_02
RETRANSMIT_S = 0.2
RETRANSMIT_MAX_S = 120.0
SEGMENT_BYTES = 1460
SEGMENT_S = 0.02
"""A link with a limited bandwidth delivers a long send piece by piece, as a real one does. To save
events, a fast link combines as many segments as it carries in this time."""


class Segment(enum.Enum):
    """The TCP control segments, which close or reset a connection and carry no data."""

    FIN = "the sender has finished"
    RST = "there is no such connection"


class End:
    """One end of a connection, as the network sees it."""

    host: Machine
    name: str
    received: bytearray
    closed = False
    ended = False  # the other end has finished sending

    @property
    def timeout_s(self) -> float:
        """How long unacknowledged data is retransmitted before the connection times out."""
        return GIVE_UP_S

    @property
    def keepalive_s(self) -> float:
        """How long this end takes to notice that an idle connection is dead."""
        return float("inf")

    def touch(self) -> None:
        """Tell the host that the socket may have become ready."""

    def fail(self, code: int) -> None:
        """Fail the connection with an error number."""


class Wire:
    """One direction of the link between two hosts."""

    def __init__(
        self, queue: EventQueue, src: Machine, dst: Machine, delay_s: tuple[float, float]
    ) -> None:
        self.queue = queue
        self.src = src
        self.dst = dst
        self.open = True
        self.range_s = (LOOPBACK_S, LOOPBACK_S) if src is dst else delay_s
        self.loss = 0.0
        self.bytes_per_s = float("inf")
        self.drops_full_segments = False  # as with a wrong MTU, whose ICMP messages are filtered
        self.streams: dict[Stream, None] = {}

    def delay_s(self, fraction: float) -> float:
        """Return the delay of one segment; `fraction` is a random number from [0, 1)."""
        low, high = self.range_s
        if self.loss:
            if fraction < self.loss:
                return high + RETRANSMIT_S
            fraction = (fraction - self.loss) / (1 - self.loss)
        return low + (high - low) * fraction


class Stream:
    """One direction of a connection."""

    def __init__(self, wire: Wire, src: End, dst: End) -> None:
        self.wire = wire
        self.src = src
        self.dst = dst
        self.back: Stream
        self.unacknowledged = 0
        self._delivered = 0  # bytes that have arrived, but whose acknowledgement has not
        self._waiting: deque[bytes | Segment] = deque()
        self._unread: deque[bytes] = deque()  # beyond the receiver's buffer
        self._last = 0.0
        self._stalled_since = -1.0  # negative: not stalled
        self._full_since = -1.0  # negative: the receiver has room
        self._deadline = float("inf")
        self.lost = False  # a firewall on the way forgot the connection
        name = f"{wire.queue.seed} {src.name} {dst.name}"
        self._random = zlib.crc32(name.encode())

    @property
    def room(self) -> int:
        """How many bytes fit into the send buffer."""
        return BUFFER_BYTES - self.unacknowledged

    @property
    def carries(self) -> bool:
        """Whether a segment sent now would arrive."""
        return self.wire.open and not self.lost and self.dst.host.powered

    def send(self, data: bytes | Segment) -> None:
        """Send a TCP segment, or queue it if the link is down or earlier segments are queued."""
        if type(data) is bytes:
            self.unacknowledged += len(data)
            self.wire.queue.add_to_digest(data)
            # Each retransmission is lost too, and TCP delivers nothing that follows the segment.
            self.lost |= self.wire.drops_full_segments and len(data) >= SEGMENT_BYTES
        if self.carries and not self._waiting:
            self._transmit(data)
        else:
            if not self._waiting and not self._delivered:
                self._stalled_since = -1.0  # nothing has been waiting until now
            self._waiting.append(data)
            self.stall(self.src.timeout_s)

    def reset(self) -> None:
        """Reset the connection, and discard the data that is waiting to be sent."""
        self._waiting.clear()
        self._delivered = 0
        self.send(Segment.RST)

    def _transmit(self, data: bytes | Segment) -> None:
        if type(data) is not bytes or len(data) <= self.wire.bytes_per_s * SEGMENT_S:
            return self._transmit_segment(data)
        size = max(SEGMENT_BYTES, int(self.wire.bytes_per_s * SEGMENT_S))
        for start in range(0, len(data), size):
            self._transmit_segment(data[start : start + size])

    def _transmit_segment(self, data: bytes | Segment) -> None:
        # Each stream has its own random numbers: the order in which a program sends to several
        # peers at one moment may depend on memory addresses, and must not change the run.
        self._random = (self._random * 1_103_515_245 + 12_345) & 0x7FFF_FFFF
        now = max(self.src.host.now, self.wire.queue.now)  # the process may be asleep or gone
        sent = now + self.wire.delay_s(self._random / 0x8000_0000)
        size = len(data) if type(data) is bytes else 0
        self._last = max(self._last, sent) + size / self.wire.bytes_per_s
        self.wire.queue.at(self._last, self._arrive, data)

    def _arrive(self, data: bytes | Segment) -> None:
        if not self.dst.host.powered or self.lost:
            self._waiting.append(data)
            return self.stall(self.src.timeout_s)

        if type(data) is not bytes:
            self.wire.streams.pop(self, None)
        if data is Segment.RST:
            return self.dst.fail(errno.ECONNRESET)
        if self.dst.closed:
            if data is not Segment.FIN:
                self.back.reset()
            return

        if type(data) is not bytes:
            self.dst.ended = True
        elif self._unread or len(self.dst.received) >= BUFFER_BYTES:
            self._unread.append(data)
            return self._on_receiver_full()
        else:
            self.dst.received += data
            self._acknowledge(len(data))
        self.dst.touch()

    def read(self) -> None:
        """Move waiting data into the receiver's buffer, after the receiver has made room in it."""
        while self._unread and len(self.dst.received) < BUFFER_BYTES:
            data = self._unread.popleft()
            self.dst.received += data
            self._acknowledge(len(data))
            self._full_since = -1.0

    def _on_receiver_full(self) -> None:
        """Start the sender's TCP_USER_TIMEOUT, if any, because the receive buffer is full."""
        now = self.wire.queue.now
        if self._full_since < 0 and self.src.timeout_s < GIVE_UP_S:
            self._full_since = now
            self.wire.queue.at(now + self.src.timeout_s, self._give_up_full, now)

    def _give_up_full(self, since: float) -> None:
        if self._full_since == since:
            self.src.fail(errno.ETIMEDOUT)

    def _acknowledge(self, size: int) -> None:
        if not self.back.carries:
            self._delivered += size
            return self.stall(self.src.timeout_s)
        full = self.room <= 0
        self.unacknowledged -= size
        if full:
            self.src.touch()

    def stall(self, timeout_s: float) -> None:
        """Time out the sender after `timeout_s`, unless the link carries data again by then."""
        now = self.wire.queue.now
        if self._stalled_since < 0:
            self._stalled_since = now
            self._deadline = float("inf")
        if now + timeout_s < self._deadline:
            self._deadline = now + timeout_s
            self.wire.queue.at(self._deadline, self._give_up, self._deadline)

    def _give_up(self, deadline: float) -> None:
        if self._stalled_since >= 0 and self._deadline == deadline:
            self.src.fail(errno.ETIMEDOUT)

    def resume(self) -> None:
        """Schedule the next retransmission, if the link carries data again."""
        if self._stalled_since < 0 or not self.carries or not self.back.carries:
            return
        if not self._waiting and not self._delivered:
            self._stalled_since = -1.0
            return

        now = self.wire.queue.now
        since = self._stalled_since
        wait = RETRANSMIT_S
        again = since + RETRANSMIT_S
        while again < now:
            wait = min(2 * wait, RETRANSMIT_MAX_S)
            again += wait
        self.wire.queue.at(again, self._retransmit, since)

    def _retransmit(self, since: float) -> None:
        if self._stalled_since != since or not self.carries or not self.back.carries:
            return
        self._stalled_since = -1.0
        delivered = self._delivered
        self._delivered = 0
        self._acknowledge(delivered)
        while self._waiting:
            self._transmit(self._waiting.popleft())
