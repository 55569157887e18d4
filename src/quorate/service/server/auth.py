"""Authentication: which user a credential names, and for how long a connection stays trusted.

The replicated users are the only source, and each request is checked against them. So an adapter
keeps nothing but a `Principal`, which it may build for each connection or for each request.
"""

from __future__ import annotations

import asyncio
import hmac
import logging
import secrets
import time
from collections.abc import Callable
from typing import Any, NamedTuple, Protocol

import msgspec

from quorate.service.api import messages
from quorate.service.api.auth_tokens import hash_token
from quorate.service.api.errors import Code, ServiceError, Unauthenticated, error_for
from quorate.service.api.pbft.signatures import require_cryptography
from quorate.service.api.users import ROOT_USER, Identity
from quorate.service.config import Auth
from quorate.service.replication.replicator import Replicator, Requester
from quorate.service.store.permissions import Permissions
from quorate.service.store.users import REPLICA, Caller

log = logging.getLogger(__name__)

EXPIRY_CHECK_S = 1.0
"""How long a connection may outlive its token."""


class Principal(msgspec.Struct, frozen=True):
    """The credentials of a client. If it has both kinds, only the token counts.

    Attributes:
        token_hash: The hash of the token that it has presented.
        common_name: The common name in its certificate, which the adapter has verified.
        address: Where it connects from, for the log.
    """

    token_hash: str = ""
    common_name: str = ""
    address: str = ""

    @staticmethod
    def of(*, token: str = "", common_name: str = "", address: str = "") -> Principal:
        """The principal with these credentials. It does not keep the token."""
        return Principal(token and hash_token(token), common_name, address)

    def voucher(self, secret: str) -> messages.ForwardedIdentity:
        """The voucher with which a replica, which has the cluster's secret, acts for it."""
        claim = messages.encode_body(("voucher", self.token_hash, self.common_name))
        proof = hmac.digest(secret.encode(), claim, "sha256")
        return messages.ForwardedIdentity(self.token_hash, self.common_name, proof)

    @staticmethod
    def vouched_for(voucher: messages.ForwardedIdentity, secret: str, address: str) -> Principal:
        """The principal that a voucher names. If no replica has made it, one without rights."""
        principal = Principal(voucher.token_hash, voucher.common_name, address)
        if secret and hmac.compare_digest(principal.voucher(secret).proof, voucher.proof):
            return principal
        return Principal(address=address)


ANONYMOUS = Principal()
"""A client without credentials."""


class DisconnectableRequester(Requester, Protocol):
    """The way back to a client, which can be cut."""

    def close(self) -> None:
        """End the connection, because the client's rights have changed."""


class Access(NamedTuple):
    """What a user may do, and the caller under which its writes go into the log."""

    rights: Permissions
    caller: Caller


class ClientAuthenticator:
    """Finds the users of principals, and disconnects the clients whose rights change.

    Such a client connects again and repeats its watches, which are then checked like any request.
    """

    def __init__(self, backend: Replicator, auth: Auth) -> None:
        require_cryptography()  # now, and not with the first token
        self._backend = backend
        self._machine = backend.machine
        self._root_hash = auth.root_token_hash
        self._cache: dict[str, Access] = {}  # by user
        self._clients: dict[DisconnectableRequester, tuple[Principal, Identity]] = {}
        self._expiry_check: asyncio.TimerHandle | None = None
        backend.on_users_changed = self._on_users_changed

    def authenticate(self, principal: Principal) -> Access:
        """The rights of a principal, as far as this replica knows. Raises Unauthenticated."""
        users = self._machine.users
        if principal.token_hash:
            name = users.user_of(principal.token_hash, time.time())
        elif principal.common_name:
            name = principal.common_name
            if name not in users.users:
                raise Unauthenticated(f"the certificate is for {name!r}, but there is no such user")
        else:
            raise Unauthenticated(
                "this cluster needs a token or a client certificate: set QUORATE to a connection "
                "string that has one"
            )
        if name not in self._cache:
            self._cache[name] = Access(Permissions(users.identity(name)), users.caller(name))
        return self._cache[name]

    def is_new_root(self, principal: Principal) -> bool:
        """Whether a principal has the token of the configuration, which the store has not seen, or
        root's certificate in a store that has had no users yet."""
        if not principal.token_hash:
            return principal.common_name == ROOT_USER and not self._machine.users.root_hashes
        is_configured = principal.token_hash == self._root_hash
        return is_configured and self._root_hash not in self._machine.users.root_hashes

    # Refusals.

    def confirm(
        self, principal: Principal, error: ServiceError, refuse: Callable[[ServiceError], None]
    ) -> None:
        """Call `refuse` with `error` once it is certain that the users here were up to date.

        A replica that lags, or has lost the lead without knowing it, may not have heard of a new
        token or right. Then `refuse` gets an error on which clients look for the leader and ask
        again. The same happens to the first use of root's token, which puts it into the store.
        """
        version = self._machine.users.version

        def on_answer(answer: Any) -> None:
            if isinstance(answer, messages.ReadResponse) and self._machine.users.version == version:
                self.log_refusal(principal, error)
                refuse(error)
            else:
                refuse(error_for(Code.NOT_LEADER, "the users have changed: ask again"))

        try:
            if self.is_new_root(principal):
                self._adopt_root_token(_Callback(on_answer))
            else:
                self._backend.query(_Callback(on_answer), messages.Query(0, [messages.Get(b"")]))
        except ServiceError as failure:
            refuse(failure)

    def _adopt_root_token(self, requester: Requester) -> None:
        log.info("the token in this replica's configuration now names the user %s", ROOT_USER)
        commands: list[messages.Command] = [
            messages.OpenSession(),
            messages.AdoptRootToken(self._root_hash),
            messages.CloseSession(),
        ]
        write = messages.Write(secrets.randbits(62) + 1, 1, 1, 0, commands)
        self._backend.write(requester, write, messages.encode_body(write), REPLICA)

    def log_refusal(self, principal: Principal, error: ServiceError) -> None:
        """Log a refused login. A user who only lacks a right is not logged."""
        if isinstance(error, Unauthenticated):
            text = f"refused a login from {principal.address or 'a client'}: {error}"
            self._backend.events.warn(messages.EventKind.LOGIN, text)

    # Open connections.

    def track(self, client: DisconnectableRequester, principal: Principal, access: Access) -> None:
        """Disconnect a client once its principal no longer has this access."""
        if client not in self._clients:
            self._clients[client] = principal, access.rights.identity
            self._schedule_expiry_check()

    def forget(self, client: DisconnectableRequester) -> None:
        """Note that a client has gone."""
        self._clients.pop(client, None)

    def stop(self) -> None:
        """Stop checking for expired tokens."""
        if self._expiry_check is not None:
            self._expiry_check.cancel()

    def _on_users_changed(self) -> None:
        self._cache.clear()
        self._disconnect_outdated()

    def _schedule_expiry_check(self) -> None:
        if self._clients and self._expiry_check is None:
            loop = asyncio.get_running_loop()
            self._expiry_check = loop.call_later(EXPIRY_CHECK_S, self._check_expiry)

    def _check_expiry(self) -> None:
        self._expiry_check = None
        self._disconnect_outdated()
        self._schedule_expiry_check()

    def _disconnect_outdated(self) -> None:
        for client, (principal, identity) in list(self._clients.items()):
            if not self._still_has(principal, identity):
                self.forget(client)
                self._backend.forget(client)  # at once: it must not see the next change
                client.close()

    def _still_has(self, principal: Principal, identity: Identity) -> bool:
        try:
            return self.authenticate(principal).rights.identity == identity
        except Unauthenticated:
            return False


class _Callback:
    """The requester of a replica's own request."""

    congested = False
    unsent_bytes = 0

    def __init__(self, on_answer: Callable[[Any], None]) -> None:
        self._on_answer = on_answer

    def send(self, message: Any) -> None:
        self._on_answer(message)
