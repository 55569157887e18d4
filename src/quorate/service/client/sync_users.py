"""The users, roles and tokens of a cluster, for blocking code."""

from __future__ import annotations

import builtins
from collections.abc import Iterable

from quorate.service.api.users import Identity, Role, Token, User
from quorate.service.api.values import Duration
from quorate.service.client.async_users import AsyncUsers, NewToken
from quorate.service.client.loop_thread import LoopThread


class Users:
    """The users, roles and tokens of a cluster.

    Created by `Client.users`.

    All calls but `whoami` need the role `admin`, and raise `PermissionDenied` without it. Changes
    raise `Unsupported` if authentication is off, as in a folder. Each call has the client's
    timeout, and fails like any other read or write.
    """

    def __init__(self, loop: LoopThread, users: AsyncUsers) -> None:
        self._loop = loop
        self._users = users

    def whoami(self) -> Identity:
        """Find out which user this client is.

        Returns:
            The user and its rights.
        """
        return self._loop.call(self._users.whoami())

    # Roles.

    def set_role(
        self,
        name: str,
        *,
        read: Iterable[str | bytes] = (),
        write: Iterable[str | bytes] = (),
        lock: Iterable[str] = (),
    ) -> None:
        """Create a role, or replace all its rights. The empty prefix stands for everything.

        Args:
            name: The name of the role.
            read: The prefixes of the keys that its users may read, compare and watch.
            write: The prefixes of the keys that they may put and delete.
            lock: The prefixes of the names of the locks, semaphores, groups and jobs that they may
                use.

        Raises:
            InvalidArgument: If the name is malformed or is `admin`, or a prefix in `write` is
                reserved for locks.
        """
        self._loop.call(self._users.set_role(name, read=read, write=write, lock=lock))

    def remove_role(self, name: str) -> bool:
        """Remove a role, and take it away from its users.

        Args:
            name: The name of the role.

        Returns:
            Whether it existed.
        """
        return self._loop.call(self._users.remove_role(name))

    def roles(self) -> builtins.list[Role]:
        """List the roles.

        Returns:
            The roles in the order of their names, without the built-in role `admin`.
        """
        return self._loop.call(self._users.roles())

    # Users.

    def set(self, name: str, *, roles: Iterable[str] = ()) -> None:
        """Create a user, or replace its roles. Its tokens stay valid.

        Args:
            name: The name of the user.
            roles: The names of its roles. The built-in role `admin` may do anything.

        Raises:
            InvalidArgument: If the name is malformed, or a role does not exist.
        """
        self._loop.call(self._users.set(name, roles=roles))

    def remove(self, name: str) -> bool:
        """Remove a user and its tokens, and end its connections. Its leases run out.

        Args:
            name: The name of the user.

        Returns:
            Whether it existed.
        """
        return self._loop.call(self._users.remove(name))

    def list(self) -> builtins.list[User]:
        """List the users.

        Returns:
            The users in the order of their names.
        """
        return self._loop.call(self._users.list())

    # Tokens.

    def create_token(self, user: str, *, ttl: Duration | None = None) -> NewToken:
        """Create another token for a user. Only its hash is sent to the cluster.

        Args:
            user: The name of the user.
            ttl: Seconds after which it expires, counted on this machine's clock. None for never.

        Returns:
            The token and its id.

        Raises:
            InvalidArgument: If the user does not exist.
        """
        return self._loop.call(self._users.create_token(user, ttl=ttl))

    def revoke_token(self, id: str) -> bool:
        """Revoke a token, and end the connections and watches that use it.

        Args:
            id: The id of the token.

        Returns:
            Whether it existed.
        """
        return self._loop.call(self._users.revoke_token(id))

    def tokens(self) -> builtins.list[Token]:
        """List the tokens, including expired ones.

        Returns:
            The tokens by user, each user's oldest first.
        """
        return self._loop.call(self._users.tokens())
