"""Users, roles and tokens, as they are stored, sent and shown to programs."""

from __future__ import annotations

import msgspec

ROOT_USER = "root"
"""The user of the token in the replicas' configuration."""
ADMIN_ROLE = "admin"
"""The built-in role that may do anything."""


class Role(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """A named set of rights. The empty prefix stands for everything.

    Created by the store; see `AsyncUsers.roles`.

    Attributes:
        name: Its name.
        read: The prefixes of the keys that may be read, compared and watched.
        write: The prefixes of the keys that may be put and deleted.
        lock: The prefixes of the names of the locks, semaphores, groups and jobs that may be used.
    """

    name: str
    read: tuple[bytes, ...] = ()
    write: tuple[bytes, ...] = ()
    lock: tuple[str, ...] = ()


class Token(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """What is known about a token. The token itself is not stored.

    Created by the store; see `AsyncUsers.tokens`.

    Attributes:
        id: Its public name, by which it is revoked.
        user: The user that it names.
        expires: When it expires, in seconds since 1970; None for never.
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
    """A user with the rights of all its roles.

    Created by the store; see `AsyncUsers.whoami`.

    Attributes:
        user: The user's name; "" if authentication is off.
        admin: Whether the user may do anything, whatever the other attributes say.
        read: As in `Role`.
        write: As in `Role`.
        lock: As in `Role`.
    """

    user: str
    admin: bool = False
    read: tuple[bytes, ...] = ()
    write: tuple[bytes, ...] = ()
    lock: tuple[str, ...] = ()


class Directory(msgspec.Struct, frozen=True, array_like=True):
    """All users, roles and tokens."""

    users: list[User]
    roles: list[Role]
    tokens: list[Token]
