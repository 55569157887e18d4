"""Users, roles and tokens, as they are stored, sent and shown to programs."""

import msgspec

ROOT_USER = "root"
"""The user of the token in the replicas' configuration."""
ADMIN_ROLE = "admin"
"""The built-in role that has all permissions."""


class Role(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """A named set of permissions. Each is a name such as `shop`, or a prefix such as `shop/*`.

    Created by the store; see `AsyncUsers.roles`.

    Attributes:
        name: The name of the role.
        read: The keys, objects, proposals and decision logs that may be read and watched.
        write: The keys, objects, proposals and decision logs that may be changed and deleted.
        lock: The locks, semaphores, groups and jobs that may be used.
    """

    name: str
    read: tuple[bytes, ...] = ()
    write: tuple[bytes, ...] = ()
    lock: tuple[str, ...] = ()


class Token(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """The metadata of an authentication token. The token itself is not stored.

    Created by the store; see `AsyncUsers.tokens`.

    Attributes:
        id: The public identifier by which the token is listed and revoked.
        user: The user whom the token authenticates.
        expires: When the token expires, as a Unix timestamp in seconds; None if it never does.
    """

    id: str
    user: str
    expires: float | None = None


class User(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """A person or a program that may use the cluster.

    Created by the store; see `AsyncUsers.list`.

    Attributes:
        name: The user's name, which is also the common name in the user's certificates.
        roles: The names of the user's roles.
    """

    name: str
    roles: tuple[str, ...] = ()


class Identity(msgspec.Struct, frozen=True, array_like=True):
    """A user with the combined permissions of all the user's roles.

    Created by the store; see `AsyncUsers.whoami`.

    Attributes:
        user: The user's name; "" if authentication is disabled.
        admin: Whether the user has all permissions, regardless of the other attributes.
        read: The names and prefixes that the user may read, as in `Role`.
        write: The names and prefixes that the user may write.
        lock: The names and prefixes of the locks, groups and jobs that the user may use.
    """

    user: str
    admin: bool = False
    read: tuple[bytes, ...] = ()
    write: tuple[bytes, ...] = ()
    lock: tuple[str, ...] = ()


class Usage(msgspec.Struct, frozen=True, array_like=True):
    """The memory that each replica keeps for one user.

    Created by the store; see `AsyncUsers.usage`.

    Attributes:
        user: The user's name; "" for everything that belongs to no user.
        used_bytes: The memory that counts towards the quota. It covers keys, leases and sessions,
            except for the first 2 MiB of sessions.
        quota_bytes: The user's quota. None if only the store's quota applies, as for
            administrators and for users who have been removed.
        key_bytes: The memory for the keys that the user was the last to write.
        lease_bytes: The memory for the user's leases.
        session_bytes: The memory for the user's sessions and their results.
        is_removed: Whether the user has been removed, and has left keys or leases behind.
    """

    user: str
    used_bytes: int
    quota_bytes: int | None
    key_bytes: int
    lease_bytes: int
    session_bytes: int
    is_removed: bool = False


class LeaseInfo(msgspec.Struct, frozen=True, array_like=True):
    """A lease, as administrators see it.

    Created by the store; see `AsyncUsers.leases`.

    Attributes:
        id: The id of the lease.
        user: The user who was granted the lease; "" if authentication is disabled.
        ttl: How long the lease lasts after each renewal, in seconds.
        remaining: The seconds until the lease expires, as of the store's latest write or clock
            tick.
        keys: The number of keys that are attached to the lease.
        first_key: The first of those keys, cut off after 200 bytes; b"" if there is none.
        is_reserved: Whether the lease belongs to a lock, a group or a job.
    """

    id: int
    user: str
    ttl: float
    remaining: float
    keys: int
    first_key: bytes
    is_reserved: bool


class Directory(msgspec.Struct, frozen=True, array_like=True):
    """All users, roles and tokens."""

    users: list[User]
    roles: list[Role]
    tokens: list[Token]
