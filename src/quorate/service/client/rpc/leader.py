"""The search for the leader: which replica a client asks next."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from typing import Any

from quorate.errors import UsageError
from quorate.service.client.rpc.connection import Connection, connect, other_version, problem_of
from quorate.service.client.rpc.linking import receiver
from quorate.service.config import Address, client_address

CONNECT_S = 0.5, 1.5
"""The first and the longest timeout for connecting. It doubles after each timeout; otherwise, none
of a crowd of clients might ever get through."""
RETRY_S = 0.05
AVOIDED_S, REFUSED_S = 1.0, 10.0
"""How long a silent replica is tried last; and how long others are asked to relay to a leader that
refused the connection."""


class LeaderSearch:
    """What one client knows of the replicas.

    `hint` is the reported address of the leader, `where` that of the replica that was asked last,
    and `problem` the text to add to an error message if no leader was reached.
    """

    def __init__(self, endpoints: Sequence[Address], named: str | list[str]) -> None:
        self._endpoints, self._named = endpoints, named
        self.hint: Address | None = None
        self.where, self.problem = endpoints[0], ""
        self._connect_s = CONNECT_S[0]
        self._asked: dict[Address, float] = {}  # when; a time in the future means: avoid until then
        self._unreached: dict[Address, float] = {}  # until when others are asked to relay to it

    def avoid(self) -> None:
        """Ask other replicas first for a while, because the last one is silent."""
        until = asyncio.get_running_loop().time() + AVOIDED_S
        self._asked[self.where] = self._unreached[self.where] = until

    async def ask_next(self, client: Any) -> Connection | None:
        """Ask the next replica for `client`. Returns a connection to the leader if that replica
        leads or relays to the leader. Raises OtherVersion if client and leader are incompatible."""
        clock = asyncio.get_running_loop().time
        now, hint, self.hint = clock(), self.hint, None
        if hint is not None and self._asked.get(hint, now) > now:
            hint = None
        where = hint or min(self._endpoints, key=lambda each: self._asked.get(each, 0.0))
        hangs = self._asked.get(where, now) > now
        self.where, self._asked[where] = where, now
        try:
            link = await connect(receiver(client), where, self._connect_s, hangs, self._named)
        except TimeoutError:
            self._connect_s = min(2 * self._connect_s, CONNECT_S[1])
            self.avoid()
            return None
        except (
            OSError,
            UsageError,
            UnicodeError,
            RuntimeError,
        ) as error:  # see quorate._util.net.join
            self._unreached[where] = clock() + (REFUSED_S if hint else 0.0)
            self.problem = problem_of(error, where) or self.problem
            return None
        leader = client_address(link.hello.leader) if link.hello.leader else where
        unreached = self._unreached.get(leader, 0.0) > now
        leads = link.hello.leads or (unreached and await link.relayed(self._connect_s))
        other = other_version(link.hello, where) if leads or unreached else None
        self.problem = f": {other}" if other else ""
        if leads and other is None:
            self._connect_s = CONNECT_S[0]
            return link
        if self._asked.get(leader, 0.0) + RETRY_S < now:  # neither avoided nor just asked
            self.hint = leader
        link.abort()
        if leads and other is not None:
            raise other
        return None
