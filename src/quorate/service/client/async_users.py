"""The users, roles and tokens of a cluster, for asyncio programs."""

from __future__ import annotations

import builtins
import time
from collections.abc import Iterable

import msgspec

from quorate._util.redaction import Redacted
from quorate.errors import InvalidType
from quorate.service.api import messages
from quorate.service.api.auth_tokens import hash_token, new_token, token_id
from quorate.service.api.users import Directory, Identity, Role, Token, User
from quorate.service.api.values import Duration, as_bytes, seconds
from quorate.service.client.core import ClientCore


class NewToken(Redacted, msgspec.Struct, frozen=True):
    """A token that was just created. Its `repr` does not show the secret.

    Created by `AsyncUsers.create_token`.

    Attributes:
        id: Its public name, by which it is revoked.
        secret: The token itself, for a connection string. The cluster cannot show it again.
    """

    id: str
    secret: str


class AsyncUsers:
    """The users, roles and tokens of a cluster.

    Created by `AsyncClient.users`.

    All calls but `whoami` need the role `admin`, and raise `PermissionDenied` without it. Changes
    raise `Unsupported` if authentication is off, as in a folder. Each call has the client's
    timeout, and fails like any other read or write.
    """

    def __init__(self, store: ClientCore) -> None:
        self._store = store

    async def whoami(self) -> Identity:
        """Find out which user this client is.

        Returns:
            The user and its rights.
        """
        return msgspec.convert(await self._store.read(messages.WhoAmI()), Identity)

    # Roles.

    async def set_role(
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
        role = Role(
            name,
            read=tuple(map(as_bytes, _several("read", read))),
            write=tuple(map(as_bytes, _several("write", write))),
            lock=_texts("lock", lock),
        )
        await self._store.write(messages.SetRole(role))

    async def remove_role(self, name: str) -> bool:
        """Remove a role, and take it away from its users.

        Args:
            name: The name of the role.

        Returns:
            Whether it existed.
        """
        return (await self._store.write(messages.RemoveRole(name))).succeeded

    async def roles(self) -> builtins.list[Role]:
        """List the roles.

        Returns:
            The roles in the order of their names, without the built-in role `admin`.
        """
        return (await self._directory()).roles

    # Users.

    async def set(self, name: str, *, roles: Iterable[str] = ()) -> None:
        """Create a user, or replace its roles. Its tokens stay valid.

        Args:
            name: The name of the user.
            roles: The names of its roles. The built-in role `admin` may do anything.

        Raises:
            InvalidArgument: If the name is malformed, or a role does not exist.
        """
        await self._store.write(messages.SetUser(User(name, _texts("roles", roles))))

    async def remove(self, name: str) -> bool:
        """Remove a user and its tokens, and end its connections. Its leases run out.

        Args:
            name: The name of the user.

        Returns:
            Whether it existed.
        """
        return (await self._store.write(messages.RemoveUser(_text(name)))).succeeded

    async def list(self) -> builtins.list[User]:
        """List the users.

        Returns:
            The users in the order of their names.
        """
        return (await self._directory()).users

    # Tokens.

    async def create_token(self, user: str, *, ttl: Duration | None = None) -> NewToken:
        """Create another token for a user. Only its hash is sent to the cluster.

        Args:
            user: The name of the user.
            ttl: Seconds after which it expires, counted on this machine's clock. None for never.

        Returns:
            The token and its id.

        Raises:
            InvalidArgument: If the user does not exist.
        """
        secret = new_token()
        token_hash = hash_token(secret)
        expires = None if ttl is None else time.time() + seconds(ttl)
        await self._store.write(messages.AddToken(token_hash, _text(user), expires))
        return NewToken(token_id(token_hash), secret)

    async def revoke_token(self, id: str) -> bool:
        """Revoke a token, and end the connections and watches that use it.

        Args:
            id: The id of the token.

        Returns:
            Whether it existed.
        """
        return (await self._store.write(messages.RevokeToken(_text(id)))).succeeded

    async def tokens(self) -> builtins.list[Token]:
        """List the tokens, including expired ones.

        Returns:
            The tokens by user, each user's oldest first.
        """
        return (await self._directory()).tokens

    async def _directory(self) -> Directory:
        return msgspec.convert(await self._store.read(messages.ListUsers()), Directory)


def _several(argument: str, values: Iterable[str | bytes]) -> Iterable[str | bytes]:
    if isinstance(values, str | bytes):  # each of its letters would become a prefix
        raise InvalidType(f"{argument} takes a list, as in {argument}=[{values!r}]")
    return values


def _texts(argument: str, values: Iterable[str]) -> tuple[str, ...]:
    return tuple(map(_text, _several(argument, values)))


def _text(name: object) -> str:
    if not isinstance(name, str):  # a replica could not decode the frame
        raise InvalidType(f"a name is text, not {type(name).__name__}")
    return name
