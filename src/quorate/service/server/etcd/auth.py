"""The users behind etcd's clients: a certificate names one, and so does one of Quorate's tokens."""

from __future__ import annotations

import asyncio

import msgspec

from quorate.service.api import messages
from quorate.service.api.errors import Unauthenticated
from quorate.service.api.users import Identity
from quorate.service.etcd import schema
from quorate.service.etcd.errors import EtcdError
from quorate.service.etcd.grpc import GrpcError
from quorate.service.replication.replicator import Replicator
from quorate.service.server.auth import ANONYMOUS, Principal
from quorate.service.server.etcd.calls import CallCredentials
from quorate.service.server.etcd.sessions import ProxySessions
from quorate.service.server.handler import Handler

CATCH_UP_S = 0.5
"""How long this replica is given to learn of a credential that was made a moment ago."""


class Logins:
    """Admits callers whose credentials this replica knows, so that others cost the leader nothing.
    The leader's handler still checks each request."""

    def __init__(self, handler: Handler, backend: Replicator, sessions: ProxySessions) -> None:
        self._handler = handler
        self._backend = backend
        self._sessions = sessions

    async def principal_of(self, caller: CallCredentials) -> Principal:
        """The principal of a caller. Raises GrpcError if its credentials are not valid."""
        if self._backend.config.auth is None:
            return ANONYMOUS
        if not (caller.token or caller.common_name):
            raise EtcdError.NO_USER.error()
        if caller.token:
            return await self._admit(Principal.of(token=caller.token), EtcdError.INVALID_TOKEN)
        principal = Principal.of(common_name=caller.common_name)
        return await self._admit(principal, EtcdError.PERMISSION_DENIED)

    async def authenticate(
        self, request: schema.AuthenticateRequest
    ) -> schema.AuthenticateResponse:
        """Answer Authenticate. The password is a token of the user, and is also the token for later
        calls, so that it is valid on every replica and until it is revoked."""
        if self._backend.config.auth is None:
            raise EtcdError.AUTHENTICATION_OFF.error()
        principal = await self._admit(Principal.of(token=request.password), EtcdError.LOGIN_FAILED)
        with self._sessions.of(principal) as session:
            try:
                identity = msgspec.convert(await session.read(messages.WhoAmI()), Identity)
            except Unauthenticated:
                raise EtcdError.LOGIN_FAILED.error() from None
        if identity.user != request.name:
            raise self._refused(EtcdError.LOGIN_FAILED)
        response = schema.AuthenticateResponse(token=request.password)
        response.header.revision = self._backend.machine.revision
        return response

    async def _admit(self, principal: Principal, refusal: EtcdError) -> Principal:
        if not self._handler.knows(principal):
            await asyncio.sleep(CATCH_UP_S)
            if not self._handler.knows(principal):
                is_current = self._backend.unready_reason() is None
                raise self._refused(refusal) if is_current else EtcdError.NO_LEADER.error()
        return principal

    def _refused(self, refusal: EtcdError) -> GrpcError:
        text = "rejected a login from a client of etcd's API: its credentials are not valid"
        self._backend.events.warn(messages.EventKind.LOGIN, text)
        return refusal.error()
