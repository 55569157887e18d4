"""A connection to one member of etcd, which carries gRPC calls as HTTP/2 streams."""

import asyncio
import contextlib
import math
import ssl
from collections import deque
from typing import Any, Self, cast
from urllib.parse import unquote

import h2.config
import h2.errors
import h2.events
import h2.exceptions
import h2.settings

from quorate._util import name_cache, tls
from quorate._util.net import connect_tcp
from quorate.store.api.errors import TlsError
from quorate.store.config.addresses import address
from quorate.store.etcd.goaway import DrainingH2Connection
from quorate.store.etcd.grpc import Deframer, GrpcError, StatusCode, frame
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.errors import ConnectionEnded
from quorate.store.transports.etcd.url import EtcdUrl
from quorate.store.transports.failure_detector import FailureDetector
from quorate.store.transports.native.tls_verification import load_certificates

WINDOW_BYTES = 8 << 20
"""The HTTP/2 flow-control window: how much a member may send without an acknowledgement."""
RETIRED_MAX_S = 15.0
"""For how long a retired connection may be silent, while its pending writes await responses."""
URGENT_STREAMS_MAX = 32
"""A quarter of the server's limit on streams, but at most this many, is kept for urgent calls."""

_STATUSES = {b"%d" % status: status for status in StatusCode}


class NotSent(Exception):
    """A call had no effect: it was not started, or the server reported that it ignored the call."""


class StreamReset(GrpcError):
    """The server ended one call without a status, as a proxy does when the call times out."""


class ResponseStream:
    """The responses to one call. Leaving the `with` block ends the call.

    Attributes:
        method: The method that is called.
        is_repeatable: Whether the call can be retried on another connection.
        unsent: The part of the requests that flow control has held back so far.
        half_closes: Whether the server is told that no request follows the first.
        received_bytes: The size of the responses so far.
    """

    def __init__(
        self, connection: GrpcConnection, id: int, method: Method, request: Any, is_repeatable: bool
    ) -> None:
        self.id = id
        self.method = method
        self.is_repeatable = is_repeatable
        self.unsent = memoryview(frame(request))
        self.half_closes = method is not Method.WATCH
        self.received_bytes = 0
        self._connection = connection
        self._deframer = Deframer()
        self._responses: deque[bytes] = deque()
        self._error: Exception | None = None
        self._wakeup = asyncio.Event()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._connection.end(self)

    @property
    def has_failed(self) -> bool:
        """Whether no further responses will arrive."""
        return self._error is not None

    def send(self, request: Any) -> None:
        """Send a further request, unless the call has failed."""
        if not self.has_failed:
            self.unsent = memoryview(bytes(self.unsent) + frame(request))
            self._connection.upload(self)

    async def receive(self) -> Any:
        """Return the next response. Raises GrpcError, NotSent or TlsError if there will be none."""
        while not self._responses:
            if self._error is not None:
                raise self._error
            self._wakeup.clear()
            await self._wakeup.wait()
        return self.method.response.FromString(self._responses.popleft())

    def on_data(self, data: bytes) -> None:
        """Handle the payload of a DATA frame."""
        if self.has_failed:  # for example, the body of a proxy's error page
            return
        self.received_bytes += len(data)
        self._responses += self._deframer.feed(data)
        self._wakeup.set()

    def on_headers(self, headers: dict[bytes, bytes]) -> None:
        """Handle the headers or the trailers."""
        if (status := headers.get(b"grpc-status")) is not None:
            message = unquote(headers.get(b"grpc-message", b"").decode(errors="replace"))
            self.fail(
                GrpcError(
                    _STATUSES.get(status, StatusCode.UNKNOWN),
                    message or "call ended without a message",
                )
            )
        elif (http_status := headers.get(b":status", b"")) == b"413":
            why = "the request is too large for the proxy; in nginx, raise client_max_body_size"
            self.fail(GrpcError(StatusCode.RESOURCE_EXHAUSTED, why))
        elif not headers.get(b"content-type", b"").startswith(b"application/grpc"):
            why = f"the response is not gRPC (HTTP status {http_status.decode(errors='replace')})"
            self.fail(GrpcError(StatusCode.UNAVAILABLE, why))

    def fail(self, error: Exception) -> None:
        """Make `receive` raise `error` once all buffered responses have been read."""
        self._error = self._error or error
        self._wakeup.set()


class GrpcConnection(tls.ProgressProtocol):
    """Carries any number of calls to one member.

    Attributes:
        endpoint: The member's address.
        ip: The IP address that the connection has reached.
        heard_at: When the member last sent something, on the event loop's clock.
        downloading_at: When a part of a response last arrived, but not its end.
        detector: The time that the member takes for idempotent calls.
        accepts_calls: False once the connection is draining, retired or closed.
        is_suspected: Whether a probe has timed out, and nothing has arrived since.
        login_lock: Held during a login on this connection. A silent member delays no other login.
    """

    def __init__(self, endpoint: str, uses_tls: bool) -> None:
        self.endpoint = endpoint
        self.accepts_calls = True
        self.is_suspected = False
        self.login_lock = asyncio.Lock()
        self._loop = asyncio.get_running_loop()
        self.heard_at = self.downloading_at = self._loop.time()
        self.detector = FailureDetector()
        self._scheme = "https" if uses_tls else "http"
        config = h2.config.H2Configuration(
            validate_outbound_headers=False, normalize_outbound_headers=False
        )
        self._http = DrainingH2Connection(config)
        self._streams: dict[int, ResponseStream] = {}
        self._uploads: dict[int, ResponseStream] = {}
        self._has_responded = False
        self._abort_timer: asyncio.TimerHandle | None = None

    @classmethod
    async def open(cls, url: EtcdUrl, endpoint: str) -> GrpcConnection:
        """Connect to a member. Raises one of CONNECT_ERRORS, or TlsError."""
        connection = cls(endpoint, url.uses_tls)
        host, port = address(endpoint)
        protocol: asyncio.Protocol = connection
        if url.uses_tls:
            protocol = tls.TlsLayer(connection, tls_context(url), host, on_error=connection._on_tls)
        await connect_tcp(protocol, (host, port))
        return connection

    @property
    def is_closed(self) -> bool:
        """Whether the connection is closed."""
        return self._transport.is_closing()

    @property
    def has_pending_calls(self) -> bool:
        """Whether a call other than a watch is pending."""
        return any(stream.method is not Method.WATCH for stream in self._streams.values())

    @property
    def is_idle(self) -> bool:
        """Whether no call or watch is pending."""
        return not self._streams

    def begin(
        self,
        method: Method,
        request: Any,
        token: str,
        *,
        is_repeatable: bool,
        is_urgent: bool = False,
        stays_open: bool = False,
    ) -> ResponseStream:
        """Send a request. Raises NotSent.

        Args:
            method: The gRPC method.
            request: The request message.
            token: The auth token, or "".
            is_repeatable: Whether the call can be retried on another connection.
            is_urgent: Whether the call may use the streams that other calls must leave free.
            stays_open: Whether to leave the server waiting for further requests, as a watch does.
        """
        if not self.accepts_calls:
            raise NotSent("connection is closed")
        limit = self._http.remote_settings.max_concurrent_streams
        if not is_urgent and len(self._streams) >= limit - min(limit // 4, URGENT_STREAMS_MAX):
            raise NotSent("too many concurrent calls")
        headers = [
            (":method", "POST"),
            (":scheme", self._scheme),
            (":path", method.path),
            (":authority", self.endpoint),
            ("content-type", "application/grpc"),
            ("te", "trailers"),
        ]
        if method is not Method.STATUS:
            headers.append(("hasleader", "true"))  # a member without a leader then fails at once
        if token:
            headers.append(("token", token))
        try:
            id = self._http.get_next_available_stream_id()
            stream = ResponseStream(self, id, method, request, is_repeatable)
            self._http.send_headers(id, headers)
        except h2.exceptions.TooManyStreamsError:
            raise NotSent("too many concurrent calls") from None
        except h2.exceptions.NoAvailableStreamIDError:
            self.drain()
            raise NotSent("the connection has run out of stream ids") from None
        stream.half_closes &= not stays_open
        self._streams[id] = stream
        self.upload(stream)
        return stream

    def upload(self, stream: ResponseStream) -> None:
        """Send a stream's unsent requests, as soon as flow control allows."""
        self._uploads[stream.id] = stream
        self._flush()

    def end(self, stream: ResponseStream) -> None:
        """Forget a call, and cancel it unless it is complete."""
        self._uploads.pop(stream.id, None)
        if self._streams.pop(stream.id, None) is None:
            return
        with contextlib.suppress(h2.exceptions.ProtocolError):  # it is complete
            self._http.reset_stream(stream.id, h2.errors.ErrorCodes.CANCEL)
        self._flush()
        if not self.accepts_calls and self.is_idle:
            self.abort("connection is closed")

    def drain(self) -> None:
        """Accept no new calls, and close the connection when the last open one has ended."""
        self.accepts_calls = False
        if self.is_idle:
            self.abort("connection is closed")

    def retire(self, why: str) -> None:
        """Accept no new calls, and fail the idempotent ones so that they are retried elsewhere.

        Other calls keep waiting: if the member was merely slow, their outcome still arrives.
        """
        if self._abort_timer is not None or self.is_closed:
            return
        self.accepts_calls = False
        self._abort_if_silent(why, -math.inf)
        for stream in self._streams.values():
            if stream.is_repeatable:
                stream.fail(ConnectionEnded(StatusCode.UNAVAILABLE, why))
        if self.is_idle:
            self.abort(why)

    def _abort_if_silent(self, why: str, since: float) -> None:
        if self.heard_at <= since:
            return self.abort(why)
        self._abort_timer = self._loop.call_later(
            RETIRED_MAX_S, self._abort_if_silent, why, self.heard_at
        )

    def abort(self, why: str) -> None:
        """Close the connection, and fail all calls."""
        self.accepts_calls = False
        if self._abort_timer is not None:
            self._abort_timer.cancel()
        for stream in self._streams.values():
            stream.fail(ConnectionEnded(StatusCode.UNAVAILABLE, why))
        self._streams.clear()
        self._uploads.clear()
        self._transport.abort()

    # Events of the transport.

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        self.ip = (transport.get_extra_info("peername") or ("",))[0]
        self._http.initiate_connection()
        self._http.update_settings({h2.settings.SettingCodes.INITIAL_WINDOW_SIZE: WINDOW_BYTES})
        self._http.increment_flow_control_window(WINDOW_BYTES)
        self._flush()

    def connection_lost(self, error: Exception | None) -> None:
        why = "the member closed the connection"
        if not self._has_responded and self._scheme == "https":
            why += " (if etcd does not use TLS, remove ca, cert and tls from the URL)"
        elif not self._has_responded:
            why += " (if etcd uses TLS, append ?ca=FILE or ?tls to the URL)"
        self.abort(why)

    def partial_record_received(self) -> None:
        self.heard_at = self.downloading_at = self._loop.time()
        self.is_suspected = False

    def data_received(self, data: bytes) -> None:
        self.heard_at = self._loop.time()
        self.is_suspected = False
        self._has_responded = True
        try:
            if not (events := self._http.receive_data(data)):
                self.downloading_at = self.heard_at
            for event in events:
                self._on_event(event)
        except h2.exceptions.ProtocolError, GrpcError:
            self.abort("the response is not gRPC")
        self._flush()

    def _on_tls(self, error: ssl.SSLError) -> None:
        # TlsError is a RequestFailed, which promises that the call had no effect. That is certain
        # only during the handshake. A TLS error after a put was sent must leave its outcome
        # unknown, so it is handled like any other lost connection.
        if self._has_responded:
            return
        why = f"the TLS handshake with etcd at {self.endpoint} failed: {tls.describe(error)}"
        host, _ = address(self.endpoint)
        # While DNS is down, the client dials the last known address, which may have a new owner.
        is_lasting = name_cache.is_confirmed(host, self.ip)
        for stream in self._streams.values():
            stream.fail(TlsError(why) if is_lasting else NotSent(why))

    def _on_event(self, event: h2.events.Event) -> None:
        if isinstance(event, h2.events.ConnectionTerminated):
            return self._on_goaway(event)
        if isinstance(event, h2.events.DataReceived):
            self._http.acknowledge_received_data(event.flow_controlled_length, event.stream_id)
        stream = self._streams.get(getattr(event, "stream_id", 0))
        if stream is None:
            return
        match event:
            case h2.events.DataReceived():
                stream.on_data(event.data)
            case h2.events.ResponseReceived() | h2.events.TrailersReceived():
                stream.on_headers(dict(event.headers))
            case h2.events.StreamReset(error_code=h2.errors.ErrorCodes.REFUSED_STREAM):
                self._on_ignored(stream)
            case h2.events.StreamEnded() | h2.events.StreamReset():
                self._uploads.pop(stream.id, None)
                stream.fail(StreamReset(StatusCode.UNAVAILABLE, "stream was closed by the server"))

    def _on_goaway(self, event: h2.events.ConnectionTerminated) -> None:
        # GOAWAY names the last stream that the server may process (RFC 9113, section 6.8). nginx
        # sends it with every thousandth call, and then responds to that call. Closing the socket
        # here would leave the outcome of that write unknown, although nothing has failed.
        for stream in self._streams.values():
            if event.last_stream_id is not None and stream.id > event.last_stream_id:
                self._on_ignored(stream)
        if event.error_code == h2.errors.ErrorCodes.NO_ERROR:
            self.drain()
        else:
            self.abort("the member closed the connection")

    def _on_ignored(self, stream: ResponseStream) -> None:
        """Fail a call that the server will never process, so that even a write can be retried."""
        self._uploads.pop(stream.id, None)
        stream.fail(NotSent("the server did not accept the call"))

    def _flush(self) -> None:
        for stream in list(self._uploads.values()):
            self._upload(stream)
        if (data := self._http.data_to_send()) and not self.is_closed:
            self._transport.write(data)

    def _upload(self, stream: ResponseStream) -> None:
        """Send as much of a request as flow control allows."""
        http = self._http
        while stream.unsent:
            size = min(http.local_flow_control_window(stream.id), http.max_outbound_frame_size)
            if size <= 0:
                return
            part = bytes(stream.unsent[:size])
            stream.unsent = stream.unsent[size:]
            is_last = not stream.unsent and stream.half_closes
            http.send_data(stream.id, part, end_stream=is_last)
        del self._uploads[stream.id]


def tls_context(url: EtcdUrl) -> ssl.SSLContext:
    """Create a context for one connection, so that renewed files take effect. Raises TlsError."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version = ssl.TLSVersion.TLSv1_2  # etcd 3.4 has nothing newer
    context.set_alpn_protocols(["h2"])
    if not url.ca:
        context.load_default_certs()
    load_certificates(context, url.ca, url.cert, url.key)
    return context
