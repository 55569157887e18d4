"""The one way into a replica: every request of a client is authorized, admitted and submitted here.

The handler knows no sockets and no framing. Each wire protocol is an adapter in front of it, which
collects the client's credentials, and turns what it sends into typed requests; see `native.py`.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from functools import partial

from msgspec.structs import replace

from quorate._util.tasks import TaskSet
from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.api.errors import (
    ACCESS_ERRORS,
    InvalidArgument,
    ServiceError,
    Unauthenticated,
)
from quorate.service.replication.replicator import Replicator, Requester, not_leader
from quorate.service.server.auth import ClientAuthenticator, DisconnectableRequester, Principal


class Handler:
    """Handles the requests of all clients of one replica.

    Args:
        backend: Orders and executes the requests.
        report: Returns the answer to a Status request, given whether an administrator asks.

    Attributes:
        cluster: The name of the cluster.
        node: The name of this replica.
        has_users: Whether credentials matter.
    """

    def __init__(self, backend: Replicator, report: Callable[[bool], messages.Report]) -> None:
        self.cluster = backend.config.cluster
        self.node = backend.config.node
        self._backend = backend
        self._statistics = backend.statistics
        self._report = report
        self._is_byzantine = backend.config.protocol == "pbft"  # clients ask several replicas
        auth = backend.config.auth
        self.has_users = auth is not None
        self._auth = None if auth is None else ClientAuthenticator(backend, auth)
        self._tasks = TaskSet()

    @property
    def leads(self) -> bool:
        """Whether clients should stay with this replica."""
        return self._backend.status().leader == self.node

    def leader_address(self) -> str:
        """Where clients should go instead of here; "" if this replica leads or knows no leader."""
        return self._backend.leader_address()

    def knows(self, principal: Principal) -> bool:
        """Whether credentials are valid, as far as this replica can tell, or none are needed."""
        if self._auth is None or self._auth.is_new_root(principal):
            return True
        try:
            self._auth.authenticate(principal)
        except Unauthenticated:
            return False
        return True

    def vouched_for(self, voucher: messages.ForwardedIdentity, address: str) -> Principal:
        """The principal for which another replica acts, if it is a replica that says so."""
        return Principal.vouched_for(voucher, self._backend.config.secret, address)

    def connected(self, principal: Principal, client: DisconnectableRequester) -> None:
        """Note a client's credentials, so that it is disconnected when they end, even if it is
        idle. Invalid ones are refused with its requests."""
        if self._auth is not None:
            with contextlib.suppress(Unauthenticated):
                self._auth.track(client, principal, self._auth.authenticate(principal))

    def handle(
        self,
        principal: Principal,
        request: messages.Request,
        requester: DisconnectableRequester,
        encoded: bytes | None = None,
    ) -> None:
        """Take a request. Its answer or refusal goes to `requester`, now or later.

        Args:
            principal: The client's credentials. They are the same for all requests of `requester`.
            request: The request.
            requester: The way back to the client.
            encoded: The request as msgpack, if the adapter has that anyway. A write then goes into
                the log without being encoded again.
        """
        try:
            access = None
            if self._auth is not None:
                access = self._auth.authenticate(principal)
                self._auth.track(requester, principal, access)
            if type(request) is messages.Write or type(request) is messages.Query:
                request.validate()
            if access is not None:
                access.rights.check(request)
            match request:
                case messages.Write():
                    encoded = encoded or messages.encode_body(request)
                    caller = None if access is None else access.caller
                    self._backend.write(requester, request, encoded, caller)
                    self._statistics.writes += len(request.commands)
                case messages.Query():
                    if access is not None:
                        request = access.rights.personalize(request)
                    self._backend.query(requester, request)
                    self._statistics.reads += len(request.reads)
                case messages.Watch():
                    self._backend.watch(requester, request)
                case messages.Unwatch():
                    self._backend.unwatch(requester, request.id)
                case messages.Status():
                    if request.scrub:
                        self._backend.scrub()
                    requester.send(self._report(access is None or access.rights.identity.admin))
                case messages.ReadSnapshot():
                    if access is not None and not (self.leads or self._is_byzantine):
                        raise not_leader()  # it may have missed a revocation
                    self._backend.read_snapshot(requester)
                case messages.Reconfigure():
                    self._tasks.spawn(self._reconfigure(request, requester))
        except ACCESS_ERRORS as error:
            self._deny(principal, request, requester, error)
        except ServiceError as error:
            self._refuse(request, requester, error)

    def disconnected(self, requester: DisconnectableRequester) -> None:
        """Drop the reads and watches of a client that has gone. Its writes go on."""
        self._backend.forget(requester)
        if self._auth is not None:
            self._auth.forget(requester)

    async def stop(self) -> None:
        """Stop waiting for changes of members, and for tokens to expire."""
        if self._auth is not None:
            self._auth.stop()
        await self._tasks.cancel()

    def _deny(
        self,
        principal: Principal,
        request: messages.Request,
        client: DisconnectableRequester,
        error: ServiceError,
    ) -> None:
        """Refuse a request for lack of rights. Under Paxos, first confirm who the users are."""
        assert self._auth is not None
        if not isinstance(request, messages.Status) and not self._is_byzantine:
            # While that is confirmed, keep only the refusal: the request may be large.
            refusal = messages.ErrorResponse.of(request, error)
            self._auth.confirm(principal, error, partial(self._send_refusal, refusal, client))
        elif isinstance(request, messages.Status) and self._auth.is_new_root(principal):
            client.send(self._report(True))  # a new cluster may not have a leader yet
        else:  # each replica answers for itself, by what it knows
            self._auth.log_refusal(principal, error)
            self._refuse(request, client, error)

    def _send_refusal(
        self, refusal: messages.ErrorResponse, client: DisconnectableRequester, error: ServiceError
    ) -> None:
        leader = self.leader_address()
        client.send(replace(refusal, code=error.code, message=str(error), leader=leader))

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
        requester.send(messages.ErrorResponse.of(request, error, self.leader_address()))
