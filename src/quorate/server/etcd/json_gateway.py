"""etcd's JSON gateway over HTTP/1.1, with /version and /health. The library h11 parses HTTP."""

import asyncio
import contextlib
from collections import deque
from http import HTTPStatus
from typing import Any

import h11
import msgspec
from google.protobuf.message import Message

from quorate.server.etcd import json_messages
from quorate.server.etcd.call_dispatch import (
    REQUEST_S,
    STOPPED,
    CallDispatcher,
    GrpcCall,
    not_implemented,
)
from quorate.server.etcd.connection import EtcdClientConnection
from quorate.store.etcd.grpc import GrpcError, StatusCode
from quorate.store.etcd.schema import HealthCheckResponse, Method, ServingStatus

HEAD_BYTES_MAX = 16 << 10
"""The maximum size of the request line and the headers together."""

_READ_BYTES = 4 << 10  # in one step
_METHODS = {
    path.replace("/v3/", prefix, 1): method
    for method in Method
    for path in method.json_paths
    for prefix in ("/v3/", "/v3beta/")
}
_HTTP_STATUSES = {
    StatusCode.CANCELLED: HTTPStatus.REQUEST_TIMEOUT,
    StatusCode.INVALID_ARGUMENT: HTTPStatus.BAD_REQUEST,
    StatusCode.DEADLINE_EXCEEDED: HTTPStatus.GATEWAY_TIMEOUT,
    StatusCode.NOT_FOUND: HTTPStatus.NOT_FOUND,
    StatusCode.ALREADY_EXISTS: HTTPStatus.CONFLICT,
    StatusCode.PERMISSION_DENIED: HTTPStatus.FORBIDDEN,
    StatusCode.RESOURCE_EXHAUSTED: HTTPStatus.TOO_MANY_REQUESTS,
    StatusCode.FAILED_PRECONDITION: HTTPStatus.BAD_REQUEST,
    StatusCode.ABORTED: HTTPStatus.CONFLICT,
    StatusCode.OUT_OF_RANGE: HTTPStatus.BAD_REQUEST,
    StatusCode.UNIMPLEMENTED: HTTPStatus.NOT_IMPLEMENTED,
    StatusCode.UNAVAILABLE: HTTPStatus.SERVICE_UNAVAILABLE,
    StatusCode.UNAUTHENTICATED: HTTPStatus.UNAUTHORIZED,
}


class JsonSession:
    """Serves the requests of one HTTP/1.1 connection in sequence, as their `Carrier`."""

    def __init__(self, connection: EtcdClientConnection, dispatcher: CallDispatcher) -> None:
        self._connection = connection
        self._dispatcher = dispatcher
        self._h11 = h11.Connection(h11.SERVER, max_incomplete_event_size=HEAD_BYTES_MAX)
        self._writable = asyncio.Event()
        self._head_timeout: asyncio.TimerHandle | None = None
        # Of the current request. Without a call, the rest of its body is discarded.
        self._call: GrpcCall | None = None
        self._splitter = json_messages.Splitter()
        self._undelivered: deque[bytes] = deque()
        self._has_request = False
        self._wants_body = True
        self._is_draining = False

    @property
    def buffered_bytes(self) -> int:
        """The memory used by the current call, in bytes."""
        return 0 if self._call is None else self._call.buffered_bytes + self._splitter.buffered

    def step(self, received: bytearray) -> bool:
        """Pass one request to the call, or handle one event of h11, or give it more input."""
        if self._call is not None and self._call.is_behind:
            return False
        if self._call is not None and self._undelivered:
            self._call.deliver(self._undelivered.popleft())
            return True
        try:
            event = self._h11.next_event()
        except h11.RemoteProtocolError as error:
            self._reject(HTTPStatus(error.error_status_hint), "sent invalid HTTP")
            return False
        match event:
            case h11.Request():
                self._on_head(event)
            case h11.Data():
                self._on_data(event.data)
            case h11.EndOfMessage():
                self._on_end()
            case h11.NEED_DATA if received:
                self._read(received)
            case _:
                return False
        return True

    def on_writable(self) -> None:
        """Resume a stream that is waiting for the client to read."""
        self._writable.set()

    def begin_drain(self) -> None:
        """Close the connection after the current response, which a long-lived call gets now."""
        self._is_draining = True
        if self._call is None:
            self._connection.hang_up()
        elif self._call.method.is_stream:
            self._call.fail(STOPPED)

    def stop(self) -> None:
        """End the call with an error."""
        if self._call is not None:
            self._call.fail(STOPPED)

    def on_lost(self) -> None:
        """Cancel the call."""
        self._cancel_head_timeout()
        self._writable.set()
        if self._call is not None:
            self._call.cancel()
            self._forget_call()

    # Requests.

    def _read(self, received: bytearray) -> None:
        if self._h11.their_state is h11.IDLE and self._head_timeout is None:
            self._head_timeout = asyncio.get_running_loop().call_later(
                REQUEST_S, self._reject, HTTPStatus.REQUEST_TIMEOUT, "sent its headers too slowly"
            )
        self._h11.receive_data(bytes(received[:_READ_BYTES]))
        del received[:_READ_BYTES]

    def _cancel_head_timeout(self) -> None:
        if self._head_timeout is not None:
            self._head_timeout.cancel()
            self._head_timeout = None

    def _on_head(self, request: h11.Request) -> None:
        self._cancel_head_timeout()
        self._wants_body = request.method != b"HEAD"
        path = request.target.partition(b"?")[0].decode("latin-1")
        headers = {name.removeprefix(b"grpc-metadata-"): value for name, value in request.headers}
        is_get = request.method in (b"GET", b"HEAD")
        # Any web page can make a browser POST to a loopback address, and so could write keys to a
        # local cluster that has no authentication. Browsers send Origin; etcd clients do not.
        if b"origin" in headers:
            self._respond_with_error(
                GrpcError(StatusCode.PERMISSION_DENIED, "browser requests are not allowed")
            )
        elif path == "/version" and is_get:
            version = self._dispatcher.api.version
            cluster = f"{version.rpartition('.')[0]}.0"
            self._respond(HTTPStatus.OK, {"etcdserver": version, "etcdcluster": cluster})
        elif path == "/health" and is_get:
            self._start(Method.HEALTH_CHECK, headers)
        elif path in _METHODS and request.method == b"POST":
            self._start(_METHODS[path], headers)
        elif path in _METHODS:
            error = GrpcError(StatusCode.UNIMPLEMENTED, "Method Not Allowed")
            self._respond_with_error(error, HTTPStatus.METHOD_NOT_ALLOWED)
        elif path.startswith(("/v3/", "/v3beta/")):
            self._respond_with_error(not_implemented(path))
        else:
            self._respond_with_error(GrpcError(StatusCode.NOT_FOUND, "Not Found"))

    def _start(self, method: Method, headers: dict[bytes, bytes]) -> None:
        self._has_request = False
        caller = self._connection.identify(headers)
        self._call = GrpcCall(self._dispatcher, self, self._connection.meter, method, caller)
        self._splitter = json_messages.Splitter(self._call.request_bytes_max)
        if self._h11.they_are_waiting_for_100_continue:
            self._send(h11.InformationalResponse(status_code=HTTPStatus.CONTINUE, headers=[]))

    def _on_data(self, data: bytes) -> None:
        if self._call is None:
            return
        try:
            self._undelivered.extend(self._splitter.feed(data))
        except GrpcError as error:
            self._call.fail(error)
        self._has_request |= bool(self._undelivered)

    def _on_end(self) -> None:
        if (call := self._call) is None:
            self._proceed()
        elif self._splitter.buffered:
            call.fail(
                GrpcError(
                    StatusCode.INVALID_ARGUMENT, "request body ends with an incomplete JSON object"
                )
            )
        else:
            if not self._has_request and not call.method.is_stream:
                call.deliver(b"{}")
            call.end()

    def _forget_call(self) -> None:
        self._call = None
        self._splitter = json_messages.Splitter()
        self._undelivered.clear()

    def _proceed(self) -> None:
        """Proceed to the next request, once both sides have finished the current one."""
        if self._h11.our_state is h11.MUST_CLOSE and self._h11.their_state is not h11.SEND_BODY:
            self._connection.hang_up()
        elif self._h11.our_state is h11.DONE and self._h11.their_state is h11.DONE:
            self._h11.start_next_cycle()
            self._wants_body = True
            if self._h11.trailing_data[0]:  # the client did not wait for the response
                self._connection.wake()
        elif self._h11.their_state is h11.SEND_BODY:
            self._connection.wake()

    # Responses.

    def _send(self, event: h11.Event) -> None:
        self._connection.write(self._h11.send(event) or b"")

    def _send_head(self, status: HTTPStatus, *headers: tuple[str, str]) -> None:
        fields = [("Content-Type", "application/json"), *headers]
        if self._is_draining:
            fields.append(("Connection", "close"))
        self._send(h11.Response(status_code=status, reason=status.phrase, headers=fields))

    def _send_whole(self, status: HTTPStatus, fields: dict[str, Any]) -> None:
        body = msgspec.json.encode(fields)
        self._send_head(status, ("Content-Length", str(len(body))))
        if self._wants_body:
            self._send(h11.Data(body))

    def _send_chunk(self, status: HTTPStatus, fields: dict[str, Any]) -> None:
        """Send one object of a stream. Clients rely on finding each in a chunk of its own."""
        if self._h11.our_state is h11.SEND_RESPONSE:
            self._send_head(status)
        self._send(h11.Data(msgspec.json.encode(fields) + b"\n"))

    def _end_response(self) -> None:
        self._send(h11.EndOfMessage())
        if self._is_draining:
            self._connection.hang_up()
        else:
            self._proceed()

    def _respond(self, status: HTTPStatus, fields: dict[str, Any]) -> None:
        self._send_whole(status, fields)
        self._end_response()

    def _respond_with_error(self, error: GrpcError, status: HTTPStatus | None = None) -> None:
        self._respond(status or _http_status(error), _fields_of(error))

    def _reject(self, status: HTTPStatus, violation: str) -> None:
        error = GrpcError(StatusCode.INVALID_ARGUMENT, f"the client {violation}")
        with contextlib.suppress(h11.LocalProtocolError):  # a response has already begun
            self._send_whole(status, _fields_of(error))
        self._connection.reject(violation)

    # For the call.

    def is_cheap(self, raw: bytes, cls: type[Message]) -> bool:
        """Whether a request has few elements, and none of them is very long."""
        return json_messages.is_cheap(raw)

    def decode(self, raw: bytes, cls: type[Message]) -> Message:
        """Return the request in `raw`, or raise `GrpcError`."""
        return json_messages.decode(raw, cls)

    def on_caught_up(self) -> None:
        """Resume reading the body."""
        self._connection.wake()

    async def reply(self, response: Any) -> None:
        """Send the only response."""
        if not isinstance(response, HealthCheckResponse):
            self._send_whole(HTTPStatus.OK, await json_messages.fields_in_slices(response))
        elif response.status == ServingStatus.SERVING:
            self._send_whole(HTTPStatus.OK, {"health": "true", "reason": ""})
        else:
            fields = {"health": "false", "reason": "RAFT NO LEADER"}
            self._send_whole(HTTPStatus.SERVICE_UNAVAILABLE, fields)

    def write(self, response: Any) -> None:
        """Send a response of a stream."""
        self._send_chunk(HTTPStatus.OK, {"result": json_messages.fields_of(response)})

    async def drain(self) -> None:
        """Wait until the client reads."""
        if self._connection.congested:
            self._writable.clear()
            await self._writable.wait()

    def finish(self, error: GrpcError | None) -> None:
        """End the response."""
        assert self._call is not None
        is_stream = self._call.method.is_stream
        self._forget_call()
        if error is not None and is_stream:
            fields = {"code": error.status, "message": error.message}
            self._send_chunk(_http_status(error), {"error": fields})
        elif error is not None:
            self._send_whole(_http_status(error), _fields_of(error))
        elif self._h11.our_state is h11.SEND_RESPONSE:  # a stream without responses
            self._send_head(HTTPStatus.OK)
        self._end_response()


def _http_status(error: GrpcError) -> HTTPStatus:
    return _HTTP_STATUSES.get(error.status, HTTPStatus.INTERNAL_SERVER_ERROR)


def _fields_of(error: GrpcError) -> dict[str, Any]:
    """Clients of etcd 3.5 and older read "error", and newer ones "message"."""
    return {"error": error.message, "code": error.status, "message": error.message}
