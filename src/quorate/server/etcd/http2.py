"""gRPC over HTTP/2. The library h2 keeps the protocol's state; this module adds the limits."""

import asyncio
import re
from collections import deque
from typing import Any
from urllib.parse import quote

from google.protobuf.message import DecodeError, Message
from h2 import events
from h2.config import H2Configuration
from h2.errors import ErrorCodes
from h2.exceptions import ProtocolError
from h2.settings import SettingCodes, Settings
from hpack import NeverIndexedHeaderTuple

from quorate.server.etcd.call_dispatch import (
    CALL_BYTES,
    CHEAP_BYTES_MAX,
    MESSAGE_BYTES,
    STOPPED,
    CallDispatcher,
    GrpcCall,
    not_implemented,
)
from quorate.server.etcd.connection import EtcdClientConnection
from quorate.server.etcd.protobuf_scan import check_field_count, is_small_without_values
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.goaway import STREAM_ID_MAX, DrainingH2Connection
from quorate.store.etcd.grpc import Deframer, GrpcError, StatusCode, frame
from quorate.store.etcd.schema import Method

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
STREAMS_MAX = 16_384
"""The maximum number of open calls per connection. Clients are told, and queue further calls."""
LONG_LIVED_MAX = 12_000
"""A new watch stream is rejected beyond this many long-lived calls on its connection."""
LONG_LIVED_WITH_RENEWALS_MAX = 15_000
"""A new stream of lease renewals is rejected beyond this many long-lived calls."""
UNAUTHENTICATED_CALLS_MAX = 1024
"""The maximum number of open calls on a connection that has not presented valid credentials."""
HEADER_BYTES_MAX = 16 << 10
STREAM_WINDOW_BYTES = 256 << 10
"""How far a client may run ahead of the API on one stream."""
CONNECTION_WINDOW_BYTES = 4 << 20
"""This window is always reopened, so that a stream that waits does not hold up the others."""
CHEAP_WITH_VALUES_BYTES_MAX = 256 << 10
"""Up to this size, the values in a request are not charged for, because they are only copied."""

_FRAME_HEADER_BYTES = 9
_HEADERS, _CONTINUATION = 1, 9  # types of frames
_DATA_BYTES_MAX = 16 << 10  # the size of frame that every client accepts
_METHODS = {method.path.encode(): method for method in Method}
_RESPONSE_HEADERS = [(b":status", b"200"), (b"content-type", b"application/grpc")]
_TIMEOUT = re.compile(rb"(\d{1,8})([HMSmun])")
_UNITS_S = {b"H": 3600, b"M": 60, b"S": 1, b"m": 1e-3, b"u": 1e-6, b"n": 1e-9}
_UNESCAPED = "".join(chr(code) for code in range(0x20, 0x7F) if chr(code) != "%")
_STATUS_CHARACTERS_MAX = 1000
_DRAIN_PING = b"draining"


class FrameLimiter:
    """A token bucket that distinguishes a flood of frames from a busy client.

    One rule covers floods of pings, settings, priorities, empty frames, and calls that are reset
    immediately. Each frame costs one token. Responses, payload and elapsed time refill the bucket.
    The bucket may be overdrawn in proportion to the most streams that were open at once, so that a
    client can open thousands of watches in one burst, and cancel them in another.
    """

    FRAMES_MAX = 4096
    FRAMES_PER_S = 200
    FRAMES_PER_RESPONSE = 8
    FRAMES_PER_STREAM = 4  # headers, a request, its end, and a reset
    PAYLOAD_BYTES_PER_FRAME = 256

    def __init__(self) -> None:
        self._clock = asyncio.get_running_loop().time
        self._frames: float = self.FRAMES_MAX
        self._overdraft = 0
        self._refilled_s = self._clock()

    def charge(self, frames: int) -> bool:
        """Charge frames, and return whether the client could afford them."""
        now_s = self._clock()
        earned = (now_s - self._refilled_s) * self.FRAMES_PER_S
        self._refilled_s = now_s
        self._frames = min(self._frames + earned, self.FRAMES_MAX) - frames
        return self._frames >= -self._overdraft

    def allow_streams(self, count: int) -> None:
        """Note that this many streams are open."""
        self._overdraft = max(self._overdraft, count * self.FRAMES_PER_STREAM)

    def credit(self, *, responses: int = 0, payload_bytes: int = 0) -> None:
        """Note useful traffic in either direction."""
        self._frames += responses * self.FRAMES_PER_RESPONSE
        self._frames += payload_bytes / self.PAYLOAD_BYTES_PER_FRAME


class _StateMachine(DrainingH2Connection):
    MAX_CLOSED_STREAMS = 1024  # h2 would remember megabytes of them

    def __init__(self) -> None:
        super().__init__(
            H2Configuration(
                client_side=False,
                # Checking each character takes about 6 % of a call's time, and protects proxies.
                # No header is passed on from here, and those that are used are checked.
                validate_inbound_headers=False,
                validate_outbound_headers=False,
                normalize_outbound_headers=False,
                normalize_inbound_headers=False,
            )
        )
        self.local_settings = Settings(
            client=False,
            initial_values={
                SettingCodes.MAX_CONCURRENT_STREAMS: STREAMS_MAX,
                SettingCodes.MAX_HEADER_LIST_SIZE: HEADER_BYTES_MAX,
                SettingCodes.INITIAL_WINDOW_SIZE: STREAM_WINDOW_BYTES,
            },
        )
        self.decoder.max_header_list_size = HEADER_BYTES_MAX
        self._recount_at = 0

    @property
    def open_inbound_streams(self) -> int:
        """An upper bound, which is exact at the limit.

        h2 reads this for each new stream, and then visits all streams to drop closed ones. Doing
        that only when their number has doubled keeps open watches from slowing down other calls.
        """
        if len(self.streams) < self._recount_at:
            return len(self.streams)
        count = super().open_inbound_streams
        self._recount_at = min(2 * count, STREAMS_MAX)
        return count


class GrpcSession:
    """The calls on one HTTP/2 connection. Created once the client's preface has arrived.

    Attributes:
        connection: The underlying connection.
        h2: The HTTP/2 protocol state.
        frame_limiter: Limits the rate of the client's frames.
    """

    def __init__(self, connection: EtcdClientConnection, dispatcher: CallDispatcher) -> None:
        self.connection = connection
        self.h2 = _StateMachine()
        self.frame_limiter = FrameLimiter()
        self._dispatcher = dispatcher
        self._streams: dict[int, _Stream] = {}
        self._blocked: dict[_Stream, None] = {}  # those with output, the longest waiting first
        self._undelivered: deque[tuple[_Stream, bytes | None]] = deque()  # None ends the requests
        self._long_lived: set[_Stream] = set()
        self._header_bytes = 0
        self._is_draining = False
        self._last_stream_id: int | None = None  # once the client has been told the last one
        self.h2.initiate_connection()
        self.h2.receive_data(PREFACE)
        self._reopen_window()
        self.flush()

    def __del__(self) -> None:
        # The state machine of h2 refers to itself, so its buffers and header tables would otherwise
        # wait for the garbage collector, long after an unauthenticated client has disconnected.
        vars(self.h2).clear()

    @property
    def buffered_bytes(self) -> int:
        """The memory used by the session's calls, in bytes."""
        return sum(stream.buffered_bytes for stream in self._streams.values())

    def step(self, received: bytearray) -> bool:
        """Pass one request to its call, or else one frame to h2."""
        if self._undelivered:
            stream, request = self._undelivered.popleft()
            stream.deliver(request)
            return True
        if len(received) < _FRAME_HEADER_BYTES:
            return False

        # h2 checks sizes only after it has buffered a frame, and decompressed a block of headers.
        length = int.from_bytes(received[:3])
        kind = received[3]
        header_bytes = length + (self._header_bytes if kind == _CONTINUATION else 0)
        if length > self.h2.max_inbound_frame_size:
            return self._reject(ErrorCodes.FRAME_SIZE_ERROR, "sent an oversized frame")
        if kind in (_HEADERS, _CONTINUATION) and header_bytes > HEADER_BYTES_MAX:
            return self._reject(ErrorCodes.ENHANCE_YOUR_CALM, "sent too many headers")
        end = _FRAME_HEADER_BYTES + length
        if len(received) < end:
            return False
        self._header_bytes = header_bytes

        if not self.frame_limiter.charge(1):
            return self._reject(ErrorCodes.ENHANCE_YOUR_CALM, "sent a flood of frames")
        data = bytes(received[:end])
        del received[:end]
        self._on_frame(data)
        return True

    def on_writable(self) -> None:
        """Send the output that has been waiting, as far as the client has room."""
        for stream in list(self._blocked):
            if self.connection.congested or self.h2.outbound_flow_control_window <= 0:
                break
            self.pump(stream)

    def begin_drain(self) -> None:
        """End the long-lived calls, and ask the client to send new calls elsewhere."""
        # Calls that the client has sent before it reads the GOAWAY are still served. They all
        # precede its response to the ping, and only then does a second GOAWAY name the last one.
        self._is_draining = True
        self.h2.send_goaway(STREAM_ID_MAX)
        self.h2.ping(_DRAIN_PING)
        self._fail_calls(long_lived_only=True)
        self.flush()

    def stop(self) -> None:
        """End all calls with an error, and send GOAWAY."""
        self._fail_calls(long_lived_only=False)
        self.h2.close_connection(last_stream_id=self._last_stream_id)
        self.flush()

    def _fail_calls(self, *, long_lived_only: bool) -> None:
        for stream in list(self._streams.values()):
            if stream in self._long_lived or not long_lived_only:
                stream.fail(STOPPED)

    def on_lost(self) -> None:
        """Cancel all calls."""
        self._undelivered.clear()
        for stream in list(self._streams.values()):
            self._drop(stream)

    def _on_frame(self, data: bytes) -> None:
        try:
            happened = self.h2.receive_data(data)
        except ProtocolError, UnicodeDecodeError:  # h2 has queued a GOAWAY that names the error
            self.flush()
            self.connection.reject("sent invalid HTTP/2")
            return
        for event in happened:
            self._on_event(event)
        self.flush()

    def _on_event(self, event: events.Event) -> None:
        stream = self._streams.get(getattr(event, "stream_id", 0))
        match event:
            case events.RequestReceived():
                self._open(event.stream_id, dict(event.headers), event.stream_ended is not None)
            case events.DataReceived():
                self.frame_limiter.credit(payload_bytes=len(event.data))
                self._reopen_window()
                if stream is not None:
                    requests = stream.on_data(event.data, event.stream_ended is not None)
                    self._undelivered.extend((stream, request) for request in requests)
            case events.StreamEnded() if stream is not None:
                stream.has_ended = True
                self._undelivered.append((stream, None))
            case events.StreamReset() if stream is not None:
                self._drop(stream)
            case events.WindowUpdated() if stream is not None:
                self.pump(stream)
            case events.WindowUpdated(stream_id=0) | events.RemoteSettingsChanged():
                self.on_writable()
            case events.PingAckReceived() if self._is_draining and self._last_stream_id is None:
                self._last_stream_id = self.h2.highest_inbound_stream_id
                self.h2.send_goaway(self._last_stream_id)
            # Without an error, the client only promises to start no more calls. It waits for the
            # responses to the open ones, and then closes the connection itself.
            case events.ConnectionTerminated() if event.error_code != ErrorCodes.NO_ERROR:
                self.connection.hang_up()

    def _open(self, stream_id: int, headers: dict[bytes, bytes], has_ended: bool) -> None:
        # The final GOAWAY has promised that this call is not executed, so the client retries it on
        # another replica. If it were served here as well, a put would be applied twice.
        if self._last_stream_id is not None:
            self.h2.reset_stream(stream_id, ErrorCodes.REFUSED_STREAM)
            return
        stream = self._streams[stream_id] = _Stream(self, stream_id, has_ended)
        self.connection.count(CALL_BYTES)
        meter = self.connection.meter
        try:
            method = _method_of(headers)
            timeout_s = _timeout_s(headers)
            caller = self.connection.identify(headers)
            if meter.is_authenticated:
                self.frame_limiter.allow_streams(len(self._streams))
            elif len(self._streams) > UNAUTHENTICATED_CALLS_MAX:
                raise EtcdError.TOO_MANY_REQUESTS.error()
            if method.is_stream:
                self._add_long_lived(stream, method)
        except GrpcError as error:
            stream.finish(error)
        else:
            stream.begin(GrpcCall(self._dispatcher, stream, meter, method, caller, timeout_s))

    def _add_long_lived(self, stream: _Stream, method: Method) -> None:
        if self._is_draining:
            raise GrpcError(STOPPED.status, STOPPED.message)
        # At STREAMS_MAX, a client silently queues its calls until a stream ends. Suppose that the
        # holder of a lock shares a connection with waiters whose watches have taken all streams.
        # The delete that releases the lock would wait for a watch to end, and the watches for the
        # delete. So calls that may never end are rejected well before that limit, and the renewals
        # that keep locks alive last of all.
        limit = LONG_LIVED_MAX
        if method is Method.LEASE_KEEP_ALIVE:
            limit = LONG_LIVED_WITH_RENEWALS_MAX
        if len(self._long_lived) >= limit:
            raise EtcdError.TOO_MANY_STREAMS.error()
        self._long_lived.add(stream)

    def _reopen_window(self) -> None:
        used = CONNECTION_WINDOW_BYTES - self.h2.inbound_flow_control_window
        if used > CONNECTION_WINDOW_BYTES // 2:
            self.h2.increment_flow_control_window(used)

    def _reject(self, code: ErrorCodes, violation: str) -> bool:
        self.h2.close_connection(code, f"the client {violation}".encode())
        self.flush()
        self.connection.reject(violation)
        return False

    def _drop(self, stream: _Stream) -> None:
        self._streams.pop(stream.id, None)
        self._blocked.pop(stream, None)
        self._long_lived.discard(stream)
        stream.close()

    # For the streams.

    def pump(self, stream: _Stream) -> None:
        """Send as much of a stream's output as the client has room for."""
        if stream.id not in self._streams:
            return
        if stream.send_data():
            self._blocked.pop(stream, None)  # it goes to the back of the queue
        if stream.has_output:
            self._blocked[stream] = None
        elif stream.send_status():
            self._drop(stream)
        self.flush()

    def flush(self) -> None:
        """Pass h2's output to the connection."""
        if data := self.h2.data_to_send():
            self.connection.write(data)


class _Stream:
    """An HTTP/2 stream, which is the `Carrier` of one call.

    Attributes:
        has_ended: Whether the client has ended its side.
    """

    def __init__(self, session: GrpcSession, stream_id: int, has_ended: bool) -> None:
        self.id = stream_id
        self.has_ended = has_ended
        self.call: GrpcCall | None = None
        self._session = session
        self._h2 = session.h2
        self._deframer = Deframer()
        self._output = bytearray()
        self._drained = asyncio.Event()
        self._has_sent_headers = False
        self._trailers: list[tuple[bytes, bytes]] = []

    # For the session.

    def begin(self, call: GrpcCall) -> None:
        self.call = call
        self._deframer = Deframer(call.request_bytes_max)

    @property
    def buffered_bytes(self) -> int:
        of_call = CALL_BYTES if self.call is None else self.call.buffered_bytes
        return of_call + self._deframer.buffered + len(self._output)

    @property
    def has_output(self) -> bool:
        return bool(self._output)

    def on_data(self, data: bytes, is_last: bool) -> list[bytes]:
        """Return the requests that `data` completes."""
        self.has_ended = is_last
        if self.call is None:
            return []
        try:
            requests = self._deframer.feed(data)
        except GrpcError as error:
            self.fail(error)
            return []
        self._session.connection.count(MESSAGE_BYTES * len(requests))
        if not self.call.is_behind:
            self.on_caught_up()
        return requests

    def deliver(self, request: bytes | None) -> None:
        if self.call is None:
            return
        if request is not None:
            self.call.deliver(request)
        elif self._deframer.buffered:
            self.fail(GrpcError(StatusCode.INTERNAL, "grpc: the stream ends within a message"))
        else:
            self.call.end()

    def fail(self, error: GrpcError) -> None:
        if self.call is not None:
            self.call.fail(error)

    def send_data(self) -> bool:
        """Send output while there is room, and return whether there was any."""
        size_before = len(self._output)
        while self._output and not self._session.connection.congested:
            room = min(self._h2.local_flow_control_window(self.id), _DATA_BYTES_MAX)
            if room <= 0:
                break
            self._h2.send_data(self.id, bytes(self._output[:room]))
            del self._output[:room]
            self._session.flush()
        if not self._output:
            self._drained.set()
        sent_bytes = size_before - len(self._output)
        self._session.frame_limiter.credit(payload_bytes=sent_bytes)
        return sent_bytes > 0

    def send_status(self) -> bool:
        """End the stream if the call is over, and return whether it is."""
        if not self._trailers:
            return False
        headers = [] if self._has_sent_headers else _RESPONSE_HEADERS
        self._h2.send_headers(self.id, headers + self._trailers, end_stream=True)
        if not self.has_ended:
            self._h2.reset_stream(self.id, ErrorCodes.NO_ERROR)
        return True

    def close(self) -> None:
        if self.call is not None:
            self.call.cancel()
            self.call = None
        self._output.clear()
        self._drained.set()

    # For the call.

    def is_cheap(self, raw: bytes, cls: type[Message]) -> bool:
        return len(raw) <= CHEAP_WITH_VALUES_BYTES_MAX and is_small_without_values(
            raw, cls.DESCRIPTOR, CHEAP_BYTES_MAX
        )

    def decode(self, raw: bytes, cls: type[Message]) -> Message:
        try:
            check_field_count(raw, cls.DESCRIPTOR)
            return cls.FromString(raw)
        except (DecodeError, UnicodeDecodeError) as error:
            raise GrpcError(
                StatusCode.INTERNAL, f"grpc: error unmarshalling request: {error}"
            ) from None

    def on_caught_up(self) -> None:
        if self.has_ended:
            return
        used = STREAM_WINDOW_BYTES - self._h2.remote_flow_control_window(self.id)
        if used > STREAM_WINDOW_BYTES // 2:
            self._h2.increment_flow_control_window(used, self.id)
            self._session.flush()

    async def reply(self, response: Any) -> None:
        self._queue(response)  # `finish` follows at once, and sends it with the status

    def write(self, response: Any) -> None:
        size_bytes = self._queue(response)
        self._session.pump(self)
        self._session.connection.count(min(size_bytes, len(self._output)))

    def _queue(self, response: Any) -> int:
        if not self._has_sent_headers:
            self._has_sent_headers = True
            self._h2.send_headers(self.id, _RESPONSE_HEADERS)
        data = frame(response)
        self._output += data
        self._drained.clear()
        self._session.frame_limiter.credit(responses=1)
        return len(data)

    async def drain(self) -> None:
        await self._drained.wait()

    def finish(self, error: GrpcError | None) -> None:
        self.call = None
        status = StatusCode.OK if error is None else error.status
        self._trailers = [(b"grpc-status", b"%d" % status)]
        if error is not None:
            text = quote(error.message[:_STATUS_CHARACTERS_MAX], _UNESCAPED, errors="replace")
            # The client chooses the size of the table of indexed headers.
            self._trailers.append(NeverIndexedHeaderTuple(b"grpc-message", text.encode()))
        self._session.frame_limiter.credit(responses=1)
        self._session.pump(self)
        if self._output:
            self._session.connection.count(len(self._output))


def _method_of(headers: dict[bytes, bytes]) -> Method:
    is_grpc = headers.get(b"content-type", b"").startswith(b"application/grpc")
    if headers.get(b":method") != b"POST" or not is_grpc:
        raise GrpcError(StatusCode.INVALID_ARGUMENT, "HTTP/2 is for gRPC: send JSON over HTTP/1.1")
    path = headers.get(b":path", b"")
    if path not in _METHODS:
        raise not_implemented(path.decode("latin-1"))
    return _METHODS[path]


def _timeout_s(headers: dict[bytes, bytes]) -> float | None:
    if (text := headers.get(b"grpc-timeout")) is None:
        return None
    if (match := _TIMEOUT.fullmatch(text)) is None:
        raise GrpcError(StatusCode.INTERNAL, "malformed grpc-timeout")
    return int(match[1]) * _UNITS_S[match[2]]
