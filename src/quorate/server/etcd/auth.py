"""Authenticates etcd clients, by client certificate or by one of Quorate's tokens."""

import asyncio

import msgspec

from quorate._util.type_preparation import prepared
from quorate.server.auth import ANONYMOUS, Principal
from quorate.server.etcd.interfaces import CallCredentials
from quorate.server.etcd.proxy_sessions import ProxySessions
from quorate.server.handler import Handler
from quorate.store.api import messages
from quorate.store.api.errors import Unauthenticated
from quorate.store.api.users import Identity
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.grpc import GrpcError
from quorate.store.replication.audit_log import LoginPort
from quorate.store.replication.replicator import Replicator

CATCH_UP_S = 0.5
"""How long to wait for a newly created credential to be replicated to this replica."""


class Logins:
    """Checks credentials locally, so that unauthenticated callers put no load on the leader.

    This replica's copy of the users may be stale, so the leader still checks each request.
    """

    def __init__(self, handler: Handler, replicator: Replicator, sessions: ProxySessions) -> None:
        self._handler = handler
        self._replicator = replicator
        self._sessions = sessions

    async def principal_of(self, caller: CallCredentials) -> Principal:
        """Return the caller's principal. Raises GrpcError if the credentials are invalid."""
        if self._replicator.config.auth is None:
            return ANONYMOUS
        if not (caller.token or caller.common_name):
            raise self._reject(ANONYMOUS, caller, EtcdError.NO_USER, "no credentials")
        if caller.token:
            return await self._admit(
                Principal.of(token=caller.token), caller, EtcdError.INVALID_TOKEN
            )
        principal = Principal.of(common_name=caller.common_name)
        return await self._admit(principal, caller, EtcdError.PERMISSION_DENIED)

    async def authenticate(
        self, request: schema.AuthenticateRequest, caller: CallCredentials
    ) -> schema.AuthenticateResponse:
        """Handle Authenticate.

        The password is one of the user's tokens. The same token is returned for later calls, so it
        is valid on every replica until it expires or is revoked.
        """
        if self._replicator.config.auth is None:
            raise EtcdError.AUTHENTICATION_OFF.error()
        principal = await self._admit(
            Principal.of(token=request.password), caller, EtcdError.LOGIN_FAILED
        )
        with self._sessions.of(principal) as session:
            try:
                identity = msgspec.convert(
                    await session.read(messages.WhoAmI()), prepared(Identity)
                )
            except Unauthenticated:
                raise EtcdError.LOGIN_FAILED.error() from None
        if identity.user != request.name:
            raise self._reject(
                principal, caller, EtcdError.LOGIN_FAILED, "the token belongs to another user"
            )
        response = schema.AuthenticateResponse(token=request.password)
        response.header.revision = self._replicator.machine.revision
        return response

    async def _admit(
        self, principal: Principal, caller: CallCredentials, rejection: EtcdError
    ) -> Principal:
        if not self._handler.knows(principal):
            try:
                await asyncio.sleep(CATCH_UP_S)
            except asyncio.CancelledError:
                # The delay already tells the caller that its guess was wrong. If it could then
                # cancel the call without a trace, no guess would ever be logged.
                self._reject(principal, caller, rejection)
                raise
            if not self._handler.knows(principal):
                if self._replicator.unready_reason() is not None:
                    raise EtcdError.NO_LEADER.error()
                raise self._reject(principal, caller, rejection)
        return principal

    def _reject(
        self, principal: Principal, caller: CallCredentials, rejection: EtcdError, reason: str = ""
    ) -> GrpcError:
        """Log a failed login, and return the error for its caller."""
        if not reason and principal.token_hash:
            reason = f"unknown or expired token (id {principal.origin().token_id})"
        elif not reason:
            reason = f"the client certificate names an unknown user: {principal.common_name!r}"
        principal = msgspec.structs.replace(principal, address=caller.address)
        self._replicator.log_failed_login(LoginPort.ETCD, principal.origin(), reason)
        return rejection.error()
