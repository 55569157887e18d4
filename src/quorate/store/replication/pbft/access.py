"""Authenticates the clients of a Byzantine cluster, and checks their permissions.

A client's name includes a ticket, which proves that the client acts for a token (see
`client_name`). The check of an operation therefore depends only on that operation, on the store,
and on the hash of root's token that is recorded in the operation's batch. Every correct replica
reaches the same result, even when it replays its log under other settings.
"""

import functools

from quorate.kernel import NodeId
from quorate.store.api import messages
from quorate.store.api.errors import Unauthenticated
from quorate.store.api.pbft.credentials import token_hash_in
from quorate.store.state.permissions import Permissions
from quorate.store.state.state_machine import StateMachine
from quorate.store.state.users import Caller

CACHED_TICKETS_MAX = 4096
"""The number of verified tickets that are cached. The cache never changes a result."""


class AccessControl:
    """Checks the requests of clients against the users in a store.

    `root_hash` is the setting `root_token_hash`; "" if the cluster has no [auth].
    """

    def __init__(self, cluster: str, root_hash: str, machine: StateMachine) -> None:
        self._cluster = cluster
        self._root_hash = root_hash
        self._machine = machine
        self.token_hash = functools.lru_cache(CACHED_TICKETS_MAX)(self.verify_ticket)
        self._permissions: dict[str, Permissions] = {}  # by user
        self._permissions_version = 0

    def under(self, root_hash: str) -> AccessControl:
        """Return the access control for a batch whose stamp names this `root_token_hash`."""
        # The operator replaces root's token, and restarts n1, which replays its log. If n1 used
        # its new setting, it would deny root's earlier writes that n2 and n3 have applied, and its
        # store would diverge from theirs.
        if root_hash == self._root_hash:
            return self
        return AccessControl(self._cluster, root_hash, self._machine)

    def verify_ticket(self, client: NodeId) -> str:
        """Return the hash of the token for which a client acts, or "" if it has no valid ticket."""
        return token_hash_in(client, self._cluster)

    def is_new_root(self, client: NodeId) -> bool:
        """Return whether a client has the configured root token, and the store still lacks it."""
        if not self._root_hash or self._root_hash in self._machine.users.root_hashes:
            return False
        return self.token_hash(client) == self._root_hash

    def adopt_root(self, client: NodeId) -> messages.AdoptRootToken | None:
        """Add root's token to the store on its first use, and return that change.

        Call this only for ordered operations.
        """
        if not self.is_new_root(client):
            return None
        command = messages.AdoptRootToken(self.token_hash(client))
        self._machine.users.apply(command)
        return command

    def is_unauthenticated(self, client: NodeId) -> bool:
        """Return whether a client needs a valid token and has none, as far as this store shows."""
        if not self._root_hash or self.is_new_root(client):
            return False
        try:
            self._user_of(client, self._machine.now_ms / 1000)
        except Unauthenticated:
            return True
        return False

    def authorize[RequestT: messages.Request](
        self, client: NodeId, request: RequestT, now_s: float
    ) -> tuple[RequestT, Caller | None]:
        """Check the permissions for a validated request.

        Return the request in the form in which it is to be executed, together with its caller. The
        caller is None if authentication is disabled.

        Args:
            client: The name of the client, which the protocol has authenticated.
            request: The request.
            now_s: The time against which tokens expire, in seconds since the epoch.

        Raises:
            Unauthenticated: If the client has no valid token.
            PermissionDenied: If the client's user lacks a permission.
        """
        if not self._root_hash:
            return request, None
        user = self._user_of(client, now_s)
        permissions = self._permissions_of(user)
        permissions.check(request)
        return permissions.personalize(request), self._machine.users.caller(user)

    def _user_of(self, client: NodeId, now_s: float) -> str:
        token_hash = self.token_hash(client)
        if not token_hash:
            raise Unauthenticated(
                "this cluster requires a token; set QUORATE to a connection string that has one"
            )
        return self._machine.users.user_of(token_hash, now_s)

    def _permissions_of(self, user: str) -> Permissions:
        users = self._machine.users
        # The cache must not outlive a change of users or roles. Otherwise a revoked permission
        # would still work here, but not on a replica that has restarted since.
        if users.version != self._permissions_version:
            self._permissions.clear()
            self._permissions_version = users.version
        if user not in self._permissions:
            self._permissions[user] = Permissions(users.identity(user))
        return self._permissions[user]
