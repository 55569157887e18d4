"""The one way into a replica: every request of a client is authorized, admitted and submitted here.

The handler knows no sockets and no framing. Each wire protocol is an adapter in front of it, which
finds out who the client is, and turns what it sends into typed requests; see `native.py`.
"""

from __future__ import annotations

from collections.abc import Callable

import msgspec

from quorate._util.tasks import TaskSet
from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.api.errors import InvalidArgument, ServiceError
from quorate.service.replication.backend import Backend, Requester


class Principal(msgspec.Struct, frozen=True):
    """Who makes a request, as far as the adapter has verified it."""

    name: str


ANONYMOUS = Principal("anonymous")
"""A client that has not been authenticated."""


def allow_all(principal: Principal, request: messages.Request) -> None:
    """The policy under which anyone who can connect may do anything."""


class Handler:
    """Handles the requests of all clients of one replica.

    Args:
        backend: Orders and executes the requests.
        report: Returns the answer to a Status request.
        authorize: Raises ServiceError if a principal may not make a request.

    Attributes:
        cluster: The name of the cluster.
        node: The name of this replica.
    """

    def __init__(
        self,
        backend: Backend,
        report: Callable[[], messages.Report],
        authorize: Callable[[Principal, messages.Request], None] = allow_all,
    ) -> None:
        self.cluster = backend.config.cluster
        self.node = backend.config.node
        self._backend = backend
        self._report = report
        self._authorize = authorize
        self._tasks = TaskSet()

    @property
    def leads(self) -> bool:
        """Whether clients should stay with this replica."""
        return self._backend.status().leader == self.node

    def leader_address(self) -> str:
        """Where clients should go instead of here; "" if this replica leads or knows no leader."""
        return self._backend.leader_address()

    def handle(
        self,
        principal: Principal,
        request: messages.Request,
        requester: Requester,
        encoded: bytes | None = None,
    ) -> None:
        """Take a request. Its answer or refusal goes to `requester`, now or later.

        Args:
            principal: Who makes the request.
            request: The request.
            requester: The way back to the client.
            encoded: The request as msgpack, if the adapter has that anyway. A write then goes into
                the log without being encoded again.
        """
        try:
            self._authorize(principal, request)
            match request:
                case messages.Write():
                    request.validate()
                    self._backend.write(
                        requester, request, encoded or messages.encode_body(request)
                    )
                case messages.Query():
                    request.validate()
                    self._backend.query(requester, request)
                case messages.Watch():
                    self._backend.watch(requester, request)
                case messages.Unwatch():
                    self._backend.unwatch(requester, request.id)
                case messages.Status():
                    if request.scrub:
                        self._backend.scrub()
                    requester.send(self._report())
                case messages.ReadSnapshot():
                    self._backend.read_snapshot(requester)
                case messages.Reconfigure():
                    self._tasks.spawn(self._reconfigure(request, requester))
        except ServiceError as error:
            self._refuse(request, requester, error)

    def disconnected(self, requester: Requester) -> None:
        """Drop the reads and watches of a client that has gone. Its writes go on."""
        self._backend.forget(requester)

    async def stop(self) -> None:
        """Stop waiting for changes of members."""
        await self._tasks.cancel()

    async def _reconfigure(self, request: messages.Reconfigure, requester: Requester) -> None:
        try:
            await self._backend.reconfigure(request)
        except ServiceError as error:
            self._refuse(request, requester, error)
        except UsageError as error:  # such as an address that cannot be parsed
            self._refuse(request, requester, InvalidArgument(str(error)))
        else:
            requester.send(messages.Done())

    def _refuse(self, request: messages.Request, requester: Requester, error: ServiceError) -> None:
        requester.send(messages.Refused.of(request, error, self.leader_address()))
