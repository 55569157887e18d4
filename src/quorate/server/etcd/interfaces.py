"""The interfaces between the transports of etcd's API and the code that serves its calls."""

from typing import Any, Protocol

import msgspec

from quorate._util.redaction import Redacted
from quorate.store.etcd.schema import Method


class CallCredentials(Redacted, msgspec.Struct, frozen=True):
    """The sender of a call, as far as the transport knows it.

    Attributes:
        token: The token from ``Authenticate`` that came with the call, or "".
        common_name: The name in the client's verified certificate, or "".
        requires_leader: Whether the call should fail instead of waiting if there is no leader.
        address: The client's IP address, for the log.
        is_known: Whether the credentials were valid on this replica when the call began.
    """

    token: str = ""
    common_name: str = ""
    requires_leader: bool = False
    address: str = ""
    is_known: bool = True


class Stream(Protocol):
    """A call in which both sides send any number of messages."""

    async def receive(self) -> Any | None:
        """Return the next request, or None once the client has ended its side."""

    async def send(self, response: Any) -> None:
        """Send a response, waiting while the client is not reading. Any task may call this."""


class Api(Protocol):
    """Serves calls. A call or stream is cancelled when its client resets it or disconnects.

    The transport handles ``Method.HEALTH_CHECK`` itself, using `is_healthy`.
    """

    @property
    def version(self) -> str:
        """The etcd version that is reported to clients, such as "3.6.0"."""

    async def admit(self, caller: CallCredentials) -> None:
        """Raise `GrpcError` unless a caller's credentials are valid, or become valid shortly."""

    async def call(self, method: Method, request: Any, caller: CallCredentials) -> Any:
        """Return the response to a request, or raise `GrpcError`."""

    async def stream(self, method: Method, stream: Stream, caller: CallCredentials) -> None:
        """Serve a stream. Returning ends it with ``OK``, and raising `GrpcError` with an error."""

    async def is_healthy(self) -> bool:
        """Return whether this replica can serve calls now."""

    async def stop(self) -> None:
        """Release all resources. Called after the last call has ended."""
