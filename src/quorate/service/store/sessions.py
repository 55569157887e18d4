"""Client sessions, which make each command take effect at most once, however often it is retried.

A client whose request times out cannot know whether the command was applied. Suppose that the
leader decides "increment the counter" and crashes before it responds. The client retries at the new
leader, so the log contains the command twice. To apply it only once, each client numbers its
commands within a session, and the store remembers the result for each number. A duplicate gets the
remembered result and is not executed.

Each batch also carries a floor: the lowest number whose result the client still needs. The store
discards the results below the floor, and never executes a command below it.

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
from quorate.service.store.invariants import require

SESSIONS_MAX = 10_000
"""Once there are this many sessions, a new session evicts an idle one."""
OVERFLOW_FACTOR = 10
"""If no session is idle, the table may grow to this multiple of SESSIONS_MAX."""
IDLE_MS = 600_000
"""How long a session must be unused to count as idle."""
CLOSED_MS = 60_000
"""The minimum time that a closed session is kept, so that a delayed request cannot reopen it."""
RESULTS_MAX = 1 << 14
"""A session with this many unacknowledged results accepts no further commands."""
DETAILS_BYTES_MAX = 8 << 20
"""The total size, over all sessions, of the remembered results that contain items or nested
results. Beyond it, the oldest are truncated: they still say whether and when the command was
applied."""

Details = tuple[int, int, WriteResult]
"""A session id, the number of a command, and the command's complete result."""
KeyT = TypeVar("KeyT")

_UNKNOWN_SESSION = "the session has expired or does not exist"


class Session(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    """The state that the store keeps for one client.

    Attributes:
        used_ms: The store's time at the latest write.
        floor: The client no longer needs the results of commands below this number.
        results: The results that the client may still request, by command number. Empty once the
            session is closed.
        owner: The only user who can use the session; "" if authentication is disabled.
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
        # The complete results, with their sizes. The sessions themselves hold truncated copies.
        self._details = OrderedDict[tuple[int, int], tuple[WriteResult, int]]()
        self._details_bytes = 0
        # The changed entries, most recent last; None unless `track_changes` was called.
        self._changed_sessions: dict[int, None] | None = None
        self._changed_details: dict[tuple[int, int], None] | None = None
        for id, number, result in details:
            self._keep_details(id, number, result)

    def __len__(self) -> int:
        return len(self._sessions)

    @property
    def is_full(self) -> bool:
        """Whether new sessions evict idle ones."""
        return len(self._sessions) >= SESSIONS_MAX

    def execute_once(
        self, batch: Write, owner: str, now_ms: int, execute: Callable[[Command], Result]
    ) -> list[Result]:
        """Execute the commands of a batch that have not been executed yet, and return all results.

        Raises:
            RequestFailed: If the session is unknown, belongs to another user, cannot be opened, or
                has too many unacknowledged results.
        """
        session = self._use(batch, owner, now_ms)
        known = session.results
        if batch.floor > session.floor:
            self._raise_floor(batch.session, session, batch.floor)
        if len(known) >= RESULTS_MAX and batch.first > session.floor:
            raise Overloaded(f"too many unacknowledged commands in session (limit {RESULTS_MAX})")
        results = []
        for number, command in enumerate(batch.commands, batch.first):
            result: Result
            if number in known:
                result = known[number]
                if type(result) is WriteResult and result.truncated:
                    result, _ = self._details.get((batch.session, number), (result, 0))
            elif number < session.floor:
                # This is a delayed copy of a command whose result has been discarded. The client
                # may have sent put(k, 1) twice, received a response, and gone on to put(k, 2).
                # Executing the copy that was stuck at an old leader would set k back to 1.
                result = Code.ABANDONED
            else:
                result = execute(command)
                if type(result) is WriteResult and (result.results or result.previous):
                    known[number] = _without_details(result)
                    self._keep_details(batch.session, number, result)
                elif result is not Code.OVERLOADED:  # not executed: the client will retry it
                    known[number] = result
            results.append(result)
        if type(batch.commands[-1]) is CloseSession:
            # Keep the session, with a floor above all its commands. If we removed it now, a delayed
            # copy of its first batch would open it again, and execute that batch a second time.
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
        _, replaced = self._details.pop((id, number), (None, 0))  # left by an evicted session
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
            # Only a session's first batch may open it. If the session was evicted, its results are
            # lost, and we cannot tell a retry from a new command. Opening it again for a retry
            # would execute the command twice, so the client must be told instead.
            if batch.first != 1 or type(batch.commands[0]) is not OpenSession:
                raise error_for(Code.SESSION_EXPIRED, _UNKNOWN_SESSION)
            self._make_room(now_ms)
            session = Session(now_ms, owner=owner)
        self._sessions[batch.session] = session
        _note(self._changed_sessions, batch.session)
        if session.owner != owner:  # the remembered results may contain another user's values
            raise error_for(Code.SESSION_EXPIRED, _UNKNOWN_SESSION)
        session.used_ms = now_ms
        return session

    def _make_room(self, now_ms: int) -> None:
        """Evict the least recently used session if the table is full. Raises Overloaded."""
        if not self.is_full:
            return
        oldest = next(iter(self._sessions))
        if self._sessions[oldest].used_ms + IDLE_MS > now_ms:
            if len(self._sessions) < OVERFLOW_FACTOR * SESSIONS_MAX:
                return
            raise Overloaded(f"too many sessions (limit {OVERFLOW_FACTOR * SESSIONS_MAX})")
        del self._sessions[oldest]
        _note(self._changed_sessions, oldest)

    def purge_closed(self, now_ms: int) -> None:
        """Drop the sessions that their clients closed at least CLOSED_MS ago."""
        for id, session in list(self._sessions.items()):
            if not session.results and session.used_ms <= now_ms - CLOSED_MS:
                del self._sessions[id]
                _note(self._changed_sessions, id)

    def check_invariants(self, now_ms: int) -> None:
        """Raise ProtocolBug unless the sessions are consistent at the store's time `now_ms`."""
        for session in self._sessions.values():
            require(session.used_ms <= now_ms, "no session was used in the future")
            require(
                min(session.results, default=session.floor) >= session.floor,
                "a session keeps no result below its floor",
            )
            require(
                Code.OVERLOADED not in session.results.values(),
                "a command that must be retried has no result",
            )
        details_bytes = sum(size for _, size in self._details.values())
        require(self._details_bytes == details_bytes, "the size of the results equals a recount")

    def track_changes(self) -> None:
        """Start recording changes for `take_changed_sessions` and `take_changed_details`."""
        self._changed_sessions = {}
        self._changed_details = {}

    def take_changed_sessions(self) -> dict[int, tuple[int, Session] | None]:
        """The entries of `snapshot` that have changed since the last call, with None for those
        that were removed. The others are the last entries of `snapshot`, in the same order."""
        ids = self._changed_sessions or {}
        changed = {
            id: (id, _copy(self._sessions[id])) if id in self._sessions else None for id in ids
        }
        ids.clear()
        return changed

    def take_changed_details(self) -> dict[tuple[int, int], Details | None]:
        """Like `take_changed_sessions`, for the entries of `snapshot_details`."""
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
        """The complete results that are remembered, oldest first."""
        return [(id, number, result) for (id, number), (result, _) in self._details.items()]


def _note(changed: dict[KeyT, None] | None, key: KeyT) -> None:
    if changed is not None:
        changed.pop(key, None)
        changed[key] = None


def _copy(session: Session) -> Session:
    return msgspec.structs.replace(session, results=dict(session.results))


def _without_details(result: WriteResult) -> WriteResult:
    return msgspec.structs.replace(result, previous=(), results=(), truncated=True)
