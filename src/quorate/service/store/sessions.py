"""Client sessions, which make each command count once however often it is sent.

Source: Ongaro, Consensus (thesis) 2014, section 6.3.
"""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Callable, Iterable
from typing import TypeVar

import msgspec

from quorate.service.api.errors import Code, Overloaded, error_for
from quorate.service.api.messages import CloseSession, Command, OpenSession, Result, Write
from quorate.service.api.results import WriteResult

SESSIONS_MAX = 10_000
"""From this many sessions on, a new one replaces one that is idle."""
OVERFLOW_FACTOR = 10
"""How many times more sessions there may be while none is idle."""
IDLE_MS = 600_000
"""How long a session must be unused to count as idle."""
CLOSED_MS = 60_000
"""How long a closed session is kept at least, so that a late request cannot reopen it."""
RESULTS_MAX = 1 << 14
"""With this many results that its client may still ask for, a session takes no later commands."""
DETAILS_BYTES_MAX = 8 << 20
"""The most that all sessions together keep of results with items or nested results. Beyond that,
the oldest ones are truncated: they still say whether and when the command was applied."""

Details = tuple[int, int, WriteResult]
"""A session, the number of a command, and its whole result."""
KeyT = TypeVar("KeyT")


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

    def __init__(
        self, sessions: Iterable[tuple[int, Session]] = (), details: Iterable[Details] = ()
    ) -> None:
        self._sessions = dict(sessions)  # the least recently used first
        # The whole results, with their sizes, behind those that a session has as truncated.
        self._details = OrderedDict[tuple[int, int], tuple[WriteResult, int]]()
        self._details_bytes = 0
        # What has changed, the most recent last; None while nobody tracks changes.
        self._changed_sessions: dict[int, None] | None = None
        self._changed_details: dict[tuple[int, int], None] | None = None
        for id, number, result in details:
            self._keep_details(id, number, result)

    @property
    def is_full(self) -> bool:
        """Whether new sessions replace idle ones."""
        return len(self._sessions) >= SESSIONS_MAX

    def execute_once(
        self, batch: Write, owner: str, now_ms: int, execute: Callable[[Command], Result]
    ) -> list[Result]:
        """Execute the commands of a batch that were not executed before. Returns all results.

        Raises:
            RequestFailed: If the session is unknown, is another owner's, cannot begin, or has too
                many results.
        """
        session = self._use(batch, owner, now_ms)
        known = session.results
        if batch.floor > session.floor:
            self._raise_floor(batch.session, session, batch.floor)
        if len(known) >= RESULTS_MAX and batch.first > session.floor:
            raise Overloaded("too many commands of this session are unanswered")
        results = []
        for number, command in enumerate(batch.commands, batch.first):
            result: Result
            if number in known:
                result = known[number]
                if type(result) is WriteResult and result.truncated:
                    result, _ = self._details.get((batch.session, number), (result, 0))
            elif number < session.floor:
                result = Code.ABANDONED
            else:
                result = execute(command)
                if type(result) is WriteResult and (result.results or result.previous):
                    known[number] = _without_details(result)
                    self._keep_details(batch.session, number, result)
                elif result is not Code.OVERLOADED:  # otherwise it will be sent again
                    known[number] = result
            results.append(result)
        if type(batch.commands[-1]) is CloseSession:
            # The session stays in the table: otherwise a late request could reopen it.
            self._raise_floor(batch.session, session, batch.first + len(batch.commands))
        return results

    def _raise_floor(self, id: int, session: Session, floor: int) -> None:
        """Drop the results below `floor`."""
        known = session.results
        numbers: Iterable[int] = range(session.floor, floor)
        if floor - session.floor > len(known):
            numbers = [number for number in known if number < floor]
        for number in numbers:
            known.pop(number, None)
            if self._details and (details := self._details.pop((id, number), None)):
                self._details_bytes -= details[1]
                _note(self._changed_details, (id, number))
        session.floor = max(session.floor, floor)

    def _keep_details(self, id: int, number: int, result: WriteResult) -> None:
        size = len(msgspec.msgpack.encode(result))
        _, replaced = self._details.pop((id, number), (None, 0))  # of a session that was dropped
        self._details[id, number] = result, size
        self._details_bytes += size - replaced
        _note(self._changed_details, (id, number))
        while self._details_bytes > DETAILS_BYTES_MAX:
            oldest, (_, dropped) = self._details.popitem(last=False)
            self._details_bytes -= dropped
            _note(self._changed_details, oldest)

    def _use(self, batch: Write, owner: str, now_ms: int) -> Session:
        """Find or open the session of a batch, and make it the most recently used."""
        session = self._sessions.pop(batch.session, None)
        if session is None:
            if batch.first != 1 or type(batch.commands[0]) is not OpenSession:
                raise error_for(Code.SESSION_EXPIRED, "there is no such session")
            self._make_room(now_ms)
            session = Session(now_ms, owner=owner)
        self._sessions[batch.session] = session
        _note(self._changed_sessions, batch.session)
        if session.owner != owner:
            raise error_for(Code.SESSION_EXPIRED, "there is no such session")
        session.used_ms = now_ms
        return session

    def _make_room(self, now_ms: int) -> None:
        """Drop the least recently used session if a new one needs its place. Raises Overloaded."""
        if not self.is_full:
            return
        oldest = next(iter(self._sessions))
        if self._sessions[oldest].used_ms + IDLE_MS > now_ms:
            if len(self._sessions) < OVERFLOW_FACTOR * SESSIONS_MAX:
                return
            raise Overloaded("there are too many sessions")
        del self._sessions[oldest]
        _note(self._changed_sessions, oldest)

    def purge_closed(self, now_ms: int) -> None:
        """Drop the sessions that their clients closed at least CLOSED_MS ago."""
        for id, session in list(self._sessions.items()):
            if not session.results and session.used_ms <= now_ms - CLOSED_MS:
                del self._sessions[id]
                _note(self._changed_sessions, id)

    def track_changes(self) -> None:
        """Note from now on what `take_changed_sessions` and `take_changed_details` return."""
        self._changed_sessions = {}
        self._changed_details = {}

    def take_changed_sessions(self) -> dict[int, tuple[int, Session] | None]:
        """The entries of `snapshot` that have changed since the last call; None if one is gone.
        Those that remain are its last ones, in the same order."""
        ids = self._changed_sessions or {}
        changed = {
            id: (id, _copy(self._sessions[id])) if id in self._sessions else None for id in ids
        }
        ids.clear()
        return changed

    def take_changed_details(self) -> dict[tuple[int, int], Details | None]:
        """The same for `snapshot_details`."""
        keys = self._changed_details or {}
        changed = {
            key: (*key, self._details[key][0]) if key in self._details else None for key in keys
        }
        keys.clear()
        return changed

    def snapshot(self) -> list[tuple[int, Session]]:
        """A copy of all sessions, which later commands do not change."""
        return [(id, _copy(session)) for id, session in self._sessions.items()]

    def snapshot_details(self) -> list[Details]:
        """The whole results that are kept, oldest first."""
        return [(id, number, result) for (id, number), (result, _) in self._details.items()]


def _note(changed: dict[KeyT, None] | None, key: KeyT) -> None:
    if changed is not None:
        changed.pop(key, None)
        changed[key] = None


def _copy(session: Session) -> Session:
    return msgspec.structs.replace(session, results=dict(session.results))


def _without_details(result: WriteResult) -> WriteResult:
    return msgspec.structs.replace(result, previous=(), results=(), truncated=True)
