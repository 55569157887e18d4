"""Answers the calls of etcd's API."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from quorate.service.etcd.grpc import GrpcError, Status
from quorate.service.etcd.schema import Method
from quorate.service.server.etcd.calls import Caller, Stream
from quorate.service.server.handler import Handler

if TYPE_CHECKING:
    from quorate.service.server.tls import ReplicaTls


class EtcdApi:
    """An `Api` that implements no method yet."""

    version = "3.6.0"

    def __init__(self, handler: Handler, backend: Any, tls: ReplicaTls | None) -> None:
        self._backend = backend

    async def call(self, method: Method, request: Any, caller: Caller) -> Any:
        """Refuse the call."""
        raise GrpcError(Status.UNIMPLEMENTED, f"Quorate does not implement {method.path}")

    async def stream(self, method: Method, stream: Stream, caller: Caller) -> None:
        """Refuse the stream."""
        await self.call(method, None, caller)

    async def is_healthy(self) -> bool:
        """Return whether this replica knows a leader."""
        return bool(self._backend.status().leader)

    async def stop(self) -> None:
        """Do nothing."""
