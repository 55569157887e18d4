"""Client sessions, which make each command count once however often it is sent.

Source: Ongaro, Consensus (thesis) 2014, section 6.3.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

import msgspec

from quorate.service.api.errors import Code, Overloaded, error_for
from quorate.service.api.messages import CloseSession, Command, OpenSession, Result, Write

SESSIONS_MAX = 10_000
"""From this many sessions on, a new one replaces one that is idle."""
OVERFLOW_FACTOR = 10
"""How many times more sessions there may be while none is idle."""
IDLE_MS = 600_000
"""How long a session must be unused to count as idle."""
CLOSED_MS = 60_000
"""How long a closed session is kept at least, so that a late request cannot reopen it."""


class Session(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    """What the store remembers of one client.

    Attributes:
        used_ms: The store's time at the latest write.
        floor: The client no longer needs the results of commands below this number.
        results: The results that it may still ask for, by command number. Empty once it is closed.
        owner: If clients are authenticated, the only one that can use the session.
    """

    used_ms: int
    floor: int = 1
    results: dict[int, Result] = msgspec.field(default_factory=dict)
    owner: str = ""


class Sessions:
    """The sessions by id."""

    def __init__(self, sessions: Iterable[tuple[int, Session]] = ()) -> None:
        self._sessions = dict(sessions)  # the least recently used first

    def execute_once(
        self, batch: Write, owner: str, now_ms: int, execute: Callable[[Command], Result]
    ) -> list[Result]:
        """Execute the commands of a batch that were not executed before. Returns all results.

        Raises:
            RequestFailed: If the session is unknown, is another owner's, or cannot begin.
        """
        session = self._use(batch, owner, now_ms)
        known = session.results
        if batch.floor > session.floor:
            session.floor = batch.floor
            for number in [number for number in known if number < batch.floor]:
                del known[number]
        results = []
        for number, command in enumerate(batch.commands, batch.first):
            if number in known:
                result = known[number]
            elif number < session.floor:
                result = Code.ABANDONED
            else:
                result = known[number] = execute(command)
            results.append(result)
        if type(batch.commands[-1]) is CloseSession:
            # The session stays in the table: otherwise a late request could reopen it.
            session.floor = batch.first + len(batch.commands)
            session.results = {}
        return results

    def _use(self, batch: Write, owner: str, now_ms: int) -> Session:
        """Find or open the session of a batch, and make it the most recently used."""
        session = self._sessions.pop(batch.session, None)
        if session is None:
            if batch.first != 1 or type(batch.commands[0]) is not OpenSession:
                raise error_for(Code.SESSION_EXPIRED, "there is no such session")
            self._make_room(now_ms)
            session = Session(now_ms, owner=owner)
        self._sessions[batch.session] = session
        if session.owner != owner:
            raise error_for(Code.SESSION_EXPIRED, "there is no such session")
        session.used_ms = now_ms
        return session

    def _make_room(self, now_ms: int) -> None:
        """Drop the least recently used session if a new one needs its place. Raises Overloaded."""
        if len(self._sessions) < SESSIONS_MAX:
            return
        oldest = next(iter(self._sessions))
        if self._sessions[oldest].used_ms + IDLE_MS > now_ms:
            if len(self._sessions) < OVERFLOW_FACTOR * SESSIONS_MAX:
                return
            # Under PBFT the time stays 0 and no session ever becomes idle, so the oldest must go.
            if now_ms:
                raise Overloaded("there are too many sessions")
        del self._sessions[oldest]

    def purge_closed(self, now_ms: int) -> None:
        """Drop the sessions that their clients closed at least CLOSED_MS ago."""
        self._sessions = {
            id: session
            for id, session in self._sessions.items()
            if session.results or session.used_ms > now_ms - CLOSED_MS
        }

    def snapshot(self) -> list[tuple[int, Session]]:
        """A copy of all sessions, which later commands do not change."""
        return [
            (id, msgspec.structs.replace(session, results=dict(session.results)))
            for id, session in self._sessions.items()
        ]
