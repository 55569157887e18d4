"""Authentication: maps credentials to users, and disconnects clients whose permissions change.

The replicated user table is the only source of truth, and each request is checked against it. An
adapter therefore keeps nothing but a `Principal`, which it may build per connection or per request.
"""

import asyncio
import hmac
import logging
import secrets
import time
from collections.abc import Callable
from typing import Any, NamedTuple, Protocol

import msgspec

from quorate.store.api import framing, messages
from quorate.store.api.auth_tokens import hash_token, token_id
from quorate.store.api.errors import Code, ServiceError, Unauthenticated, error_for
from quorate.store.api.pbft.signatures import require_cryptography
from quorate.store.api.users import ROOT_USER, Identity
from quorate.store.replication.audit_log import LoginPort, Origin
from quorate.store.replication.replicator import Replicator, RequestServer
from quorate.store.replication.requester import Requester
from quorate.store.state.permissions import Permissions
from quorate.store.state.users import REPLICA, Caller

log = logging.getLogger(__name__)

EXPIRY_CHECK_S = 1.0
"""The longest time that a connection stays open after its token has expired."""


class Principal(msgspec.Struct, frozen=True):
    """The credentials of a client. If it presents both kinds, only the token is used.

    Attributes:
        token_hash: The hash of the client's token.
        common_name: The common name in the client's certificate, which the adapter has verified.
        address: The client's network address, for log messages.
    """

    token_hash: str = ""
    common_name: str = ""
    address: str = ""

    @staticmethod
    def of(*, token: str = "", common_name: str = "", address: str = "") -> Principal:
        """Build a principal from credentials. Only the hash of the token is kept."""
        return Principal(token and hash_token(token), common_name, address)

    @property
    def account(self) -> str:
        """The name under which all connections with these credentials share the event loop."""
        return self.token_hash or self.common_name

    def origin(self, user: str = "") -> Origin:
        """How the audit log names this client, which has been authenticated as `user`."""
        return Origin(user, self.token_hash and token_id(self.token_hash), self.address)

    def to_forwarded(self, secret: str) -> messages.ForwardedIdentity:
        """The identity that a follower presents to the leader when it proxies for this client.

        It is authenticated with the cluster's secret. Otherwise any client could connect to the
        leader and claim to be forwarding the requests of root.
        """
        signed = framing.encode_body(("forwarded identity", self.token_hash, self.common_name))
        proof = hmac.digest(secret.encode(), signed, "sha256")
        return messages.ForwardedIdentity(self.token_hash, self.common_name, proof)

    @staticmethod
    def from_forwarded(
        identity: messages.ForwardedIdentity, secret: str, address: str
    ) -> Principal:
        """The principal in a forwarded identity, or an anonymous one if the proof is wrong."""
        principal = Principal(identity.token_hash, identity.common_name, address)
        if secret and hmac.compare_digest(principal.to_forwarded(secret).proof, identity.proof):
            return principal
        return Principal(address=address)


ANONYMOUS = Principal()
"""A client without credentials."""


class DisconnectableRequester(Requester, Protocol):
    """A client connection that the replica can close."""

    def close(self) -> None:
        """Close the connection, because the client's permissions have changed."""


class Access(NamedTuple):
    """A user's permissions, and the caller that is stored in the log with the user's writes."""

    permissions: Permissions
    caller: Caller


class ClientAuthenticator:
    """Maps principals to users, and disconnects the clients whose permissions change.

    Such a client reconnects and restarts its watches, which are then authorized like any request.

    Args:
        replicator: Holds the user table, and reports changes to it.
        drop_requests: Drops the pending reads and the watches of a client.
    """

    def __init__(self, replicator: Replicator, drop_requests: Callable[[Requester], None]) -> None:
        require_cryptography()  # fail at startup, and not when the first token arrives
        self._machine = replicator.machine
        self._replicator = replicator
        self._drop_requests = drop_requests
        self._cache: dict[str, Access] = {}  # by user
        self._clients: dict[DisconnectableRequester, tuple[Principal, Identity]] = {}
        self._expiry_check: asyncio.TimerHandle | None = None
        replicator.on_users_changed = self._on_users_changed

    @property
    def _root_hash(self) -> str:
        auth = self._replicator.config.auth  # it may have been reloaded
        return "" if auth is None else auth.root_token_hash

    def authenticate(self, principal: Principal) -> Access:
        """Look up a principal in the local user table. Raises Unauthenticated if it is unknown."""
        users = self._machine.users
        if principal.token_hash:
            name = users.user_of(principal.token_hash, time.time())
        elif principal.common_name:
            name = principal.common_name
            if name not in users.users:
                raise Unauthenticated(f"the client certificate names an unknown user: {name!r}")
        else:
            raise Unauthenticated(
                "this cluster requires a token or a client certificate: set QUORATE to a "
                "connection string that includes one"
            )
        if name not in self._cache:
            self._cache[name] = Access(Permissions(users.identity(name)), users.caller(name))
        return self._cache[name]

    def is_new_root(self, principal: Principal) -> bool:
        """Whether a principal is root logging in for the first time: with the configured root
        token that the store has not adopted yet, or with root's certificate in a new store."""
        if not principal.token_hash:
            return principal.common_name == ROOT_USER and not self._machine.users.root_hashes
        is_configured = principal.token_hash == self._root_hash
        return is_configured and self._root_hash not in self._machine.users.root_hashes

    # Denials.

    def confirm_denial(
        self,
        server: RequestServer,
        principal: Principal,
        error: ServiceError,
        deny: Callable[[ServiceError], None],
    ) -> None:
        """Call `deny` with `error` once a linearizable read has shown the user table to be current.

        Clients do not retry a denied request, so a denial must not rest on stale data. Suppose that
        an administrator creates a token at the leader, and a client presents it a moment later to
        a follower, or to a deposed leader, that has not applied the change. That replica would
        reject a valid token. Instead, `deny` gets a NOT_LEADER error, on which the client finds the
        leader and retries. So does the first use of root's token, which adds it to the store.
        """
        version = self._machine.users.version

        def on_response(response: Any) -> None:
            is_confirmed = isinstance(response, messages.ReadResponse)
            if is_confirmed and self._machine.users.version == version:
                self.log_denial(principal, error)
                deny(error)
            else:
                deny(error_for(Code.NOT_LEADER, "the users may have changed: retry the request"))

        try:
            if self.is_new_root(principal):
                self._adopt_root_token(server, _Callback(on_response))
            else:
                server.query(_Callback(on_response), messages.Query(0, [messages.Get(b"")]))
        except ServiceError as failure:
            deny(failure)

    def _adopt_root_token(self, server: RequestServer, requester: Requester) -> None:
        log.info("adding the token in this replica's configuration for user %s", ROOT_USER)
        commands: list[messages.Command] = [
            messages.OpenSession(),
            messages.AdoptRootToken(self._root_hash),
            messages.CloseSession(),
        ]
        write = messages.Write(secrets.randbits(62) + 1, 1, 1, 0, commands)
        server.write(requester, write, framing.encode_body(write), REPLICA)

    def log_denial(self, principal: Principal, error: ServiceError) -> None:
        """Log a failed login. A known user who merely lacks a permission is not logged."""
        if isinstance(error, Unauthenticated):
            self._replicator.log_failed_login(LoginPort.CLIENT, principal.origin(), str(error))

    # Open connections.

    def track(self, client: DisconnectableRequester, principal: Principal, access: Access) -> None:
        """Register a client, to disconnect it once its principal no longer has this access."""
        if client not in self._clients:
            self._clients[client] = principal, access.permissions.identity
            self._schedule_expiry_check()

    def forget(self, client: DisconnectableRequester) -> None:
        """Unregister a client that has disconnected."""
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
                # A watch is authorized only when it starts, and closing a connection takes effect
                # in a later iteration of the event loop. By then the replica may have applied the
                # next entry, and sent a new secret to a watcher whose token was just revoked. So
                # drop the watches now.
                self._drop_requests(client)
                client.close()

    def _still_has(self, principal: Principal, identity: Identity) -> bool:
        try:
            return self.authenticate(principal).permissions.identity == identity
        except Unauthenticated:
            return False


class _Callback:
    """A requester that passes the response to a function, for the replica's own requests."""

    congested = False
    unsent_bytes = 0

    def __init__(self, on_response: Callable[[Any], None]) -> None:
        self._on_response = on_response

    def send(self, message: Any) -> None:
        self._on_response(message)
