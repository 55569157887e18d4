"""The users, roles and tokens of a store.

They are replicated like keys, but are stored separately, so no request for a range of keys can read
or change them.

Permissions are not checked here. Under Paxos, the leader checks them before it proposes a write
(`server/auth.py`). Under PBFT, each replica checks them just before it applies a write
(`replication/pbft/access.py`).
"""

import heapq
import math
from zlib import crc32

import msgspec
from msgspec.structs import replace

from quorate.store.api import framing, messages
from quorate.store.api.auth_tokens import token_id
from quorate.store.api.errors import Code, Unauthenticated
from quorate.store.api.users import ADMIN_ROLE, ROOT_USER, Directory, Identity, Role, Token, User
from quorate.store.state.cursor import in_chunks
from quorate.store.state.invariants import require


class Caller(msgspec.Struct, frozen=True, array_like=True, gc=False, forbid_unknown_fields=True):
    """The user who sent a write, and the version of that user's permissions when it was checked."""

    user: str
    version: int


REPLICA = Caller("", 0)
"""The caller of a replica's own writes. No user has this name."""
_DICTS = "roles", "role_quotas", "users", "user_versions", "tokens"


class UserTable(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    """All users, roles and tokens.

    Attributes:
        users: The users by name.
        roles: The roles by name, without the built-in admin role.
        role_quotas: The quota of each role that has one, in bytes.
        tokens: The tokens by their hashes.
        root_hashes: The hashes of the root tokens that were adopted from configuration files,
            oldest first. Each is adopted only once, so that a revoked token stays revoked although
            it is still in the file.
        version: The number of changes so far.
        user_versions: For each user, the `version` of the latest change that may have removed one
            of the user's permissions or tokens.
        digest: A checksum of all changes so far.
    """

    users: dict[str, User] = {}
    roles: dict[str, Role] = {}
    role_quotas: dict[str, int] = {}
    tokens: dict[str, Token] = {}
    root_hashes: list[str] = []
    version: int = 0
    user_versions: dict[str, int] = {}
    digest: int = 0

    def parts(self) -> list[UserTable]:
        """Return a copy of the table, in parts that each fit into a chunk of a snapshot."""
        if not self.version:
            return []
        counters = UserTable(version=self.version, digest=self.digest)
        parts = [replace(counters, root_hashes=list(self.root_hashes))]
        for name in _DICTS:
            groups = in_chunks(getattr(self, name).items())
            parts += (replace(counters, **{name: dict(group)}) for group in groups)
        return parts

    def add_part(self, part: UserTable) -> None:
        """Merge one part of another table into this table. Add parts in the order of `parts()`."""
        self.version = part.version
        self.digest = part.digest
        self.root_hashes += part.root_hashes
        for name in _DICTS:
            getattr(self, name).update(getattr(part, name))

    def check_invariants(self) -> None:
        """Raise ProtocolBug if an entry refers to a user or a role that does not exist."""
        require(
            all(token.user in self.users for token in self.tokens.values()),
            "each token belongs to an existing user",
        )
        granted = {role for user in self.users.values() for role in user.roles}
        require(granted <= {ADMIN_ROLE, *self.roles}, "each role of a user exists")
        require(self.role_quotas.keys() <= self.roles.keys(), "each quota has a role")
        require(self.user_versions.keys() == self.users.keys(), "exactly the users have versions")

    # Reads.

    def user_of(self, token_hash: str, now_s: float) -> str:
        """Return the user whom a token identifies at `now_s` (Unix time).

        Raises Unauthenticated if the token is unknown or has expired.
        """
        token = self.tokens.get(token_hash)
        if token is None:
            raise Unauthenticated(
                f"unknown token (id {token_id(token_hash)}): it is mistyped, was revoked, or "
                "belongs to another cluster"
            )
        if token.expires is not None and token.expires <= now_s:
            raise Unauthenticated(f"token {token.id} has expired: ask an administrator for another")
        return token.user

    def next_expiry(self, now_s: float) -> float:
        """Return the first time after `now_s` at which a token expires, or else infinity."""
        return next((it.expires or math.inf for it in self.next_to_expire(now_s, 1)), math.inf)

    def next_to_expire(self, now_s: float, count: int) -> list[Token]:
        """Return up to `count` tokens that expire after `now_s`, earliest first."""
        tokens = (token for token in self.tokens.values() if (token.expires or 0) > now_s)
        return heapq.nsmallest(count, tokens, key=lambda token: token.expires or 0)

    def caller(self, name: str) -> Caller:
        """Return the `Caller` to log with a write that has just been authorized for this user."""
        return Caller(name, self.user_versions.get(name, 0))

    def is_current(self, caller: Caller) -> bool:
        """Return whether the user still has the permissions and tokens that allowed a write."""
        return self.user_versions.get(caller.user, 0) == caller.version

    def is_admin(self, name: str) -> bool:
        """Return whether a user exists and has the admin role."""
        return name in self.users and ADMIN_ROLE in self.users[name].roles

    def would_lock_out(self, command: messages.UserCommand) -> bool:
        """Check whether a command would remove the last administrator, or the last admin token."""
        admins = {user.name for user in self._users_with(ADMIN_ROLE)}
        remaining = set(admins)
        revoked = None
        match command:
            case messages.SetUser(user) if ADMIN_ROLE not in user.roles:
                remaining.discard(user.name)
            case messages.RemoveUser(name):
                remaining.discard(name)
            case messages.RemoveRole(name) if name == ADMIN_ROLE:  # takes it from all users
                remaining.clear()
            case messages.RevokeToken(id):
                revoked = id
            case _:
                return False
        if admins and not remaining:
            return True
        before = [token for token in self.tokens.values() if token.user in admins]
        after = [token for token in before if token.user in remaining and token.id != revoked]
        # A token that expires cannot stand in for one that does not. If root could create a token
        # for an hour and then revoke its permanent one, it would be locked out an hour later.
        if any(token.expires is None for token in before):
            return all(token.expires is not None for token in after)
        return bool(before) and not after

    def identity(self, name: str) -> Identity:
        """Return the permissions of a user. An unknown user has none."""
        user = self.users.get(name, User(name))
        roles = [self.roles[role] for role in user.roles if role in self.roles]
        return Identity(
            name,
            admin=ADMIN_ROLE in user.roles,
            read=tuple(sorted({pattern for role in roles for pattern in role.read})),
            write=tuple(sorted({pattern for role in roles for pattern in role.write})),
            lock=tuple(sorted({pattern for role in roles for pattern in role.lock})),
        )

    def directory(self) -> Directory:
        """Return the users, roles and tokens for administrators, without the tokens' hashes."""
        return Directory(
            [self.users[name] for name in sorted(self.users)],
            [self.roles[name] for name in sorted(self.roles)],
            sorted(self.tokens.values(), key=lambda token: token.user),
        )

    # Commands.

    def apply(self, command: messages.UserCommand) -> bool | Code:
        """Apply a valid command. Returns an error code, or False if it had nothing to do."""
        self.version += 1
        self.digest = crc32(framing.encode_body(command), self.digest)
        match command:
            case messages.SetUser():
                return self._set_user(command.user)
            case messages.RemoveUser():
                return self._remove_user(command.name)
            case messages.SetRole():
                return self._set_role(command.role)
            case messages.RemoveRole():
                return self._remove_role(command.name)
            case messages.SetQuota():
                return self._set_quota(command.role, command.quota_bytes)
            case messages.AddToken():
                return self._add_token(command.hash, command.user, command.expires)
            case messages.RevokeToken():
                return self._revoke_token(command.id)
            case messages.AdoptRootToken():
                return self._adopt_root_token(command.hash)

    def _set_user(self, user: User) -> bool | Code:
        if any(role != ADMIN_ROLE and role not in self.roles for role in user.roles):
            return Code.UNKNOWN_ROLE
        self.users[user.name] = user
        self._invalidate(user.name)
        return True

    def _remove_user(self, name: str) -> bool:
        self.tokens = {hash: token for hash, token in self.tokens.items() if token.user != name}
        self.user_versions.pop(name, None)
        return self.users.pop(name, None) is not None

    def _set_role(self, role: Role) -> bool:
        self.roles[role.name] = role
        for user in self._users_with(role.name):
            self._invalidate(user.name)
        return True

    def _remove_role(self, name: str) -> bool:
        for user in self._users_with(name):
            self._set_user(User(user.name, tuple(role for role in user.roles if role != name)))
        self.role_quotas.pop(name, None)
        return self.roles.pop(name, None) is not None

    def _set_quota(self, role: str, quota_bytes: int | None) -> bool | Code:
        if role not in self.roles:
            return Code.UNKNOWN_ROLE
        if quota_bytes is None:
            self.role_quotas.pop(role, None)
        else:
            self.role_quotas[role] = quota_bytes
        return True

    def _add_token(self, hash: str, user: str, expires: float | None) -> bool | Code:
        if user not in self.users:
            return Code.UNKNOWN_USER
        self.tokens.setdefault(hash, Token(token_id(hash), user, expires))
        return True

    def _revoke_token(self, id: str) -> bool:
        hashes = [hash for hash, token in self.tokens.items() if token.id == id]
        for hash in hashes:
            self._invalidate(self.tokens.pop(hash).user)
        return bool(hashes)

    def _adopt_root_token(self, hash: str) -> bool:
        if hash in self.root_hashes:
            return False
        if self.root_hashes:  # the previous token was lost, or came with a restored backup
            self._revoke_token(token_id(self.root_hashes[-1]))
        self.root_hashes.append(hash)
        self._set_user(User(ROOT_USER, (ADMIN_ROLE,)))
        self._add_token(hash, ROOT_USER, None)
        return True

    def _users_with(self, role: str) -> list[User]:
        return [user for user in self.users.values() if role in user.roles]

    def _invalidate(self, name: str) -> None:
        """Reject the user's writes that were authorized before this change, but are logged later.

        `StateMachine.write` makes the check.
        """
        self.user_versions[name] = self.version
