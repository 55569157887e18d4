"""Lets commits, recovery and the garbage collector use a participant much like a database.

A participant has no commit markers. Its only evidence of a commit is that it had voted yes, and no
longer lists the branch.
"""

import asyncio
import contextlib
import logging
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from quorate._util.deferred_bodies import reject_generator
from quorate.errors import InvalidType, UsageError
from quorate.sql.two_phase.errors import DatabaseUnsuitable, ParticipantError
from quorate.sql.two_phase.file_directory import FileDirectory, has_begun_commit
from quorate.sql.two_phase.ids import TransactionId
from quorate.sql.two_phase.participant import AnyParticipant, AsyncParticipant, Participant

log = logging.getLogger("quorate")

ID_PREFIX = "participant:"
"""Distinguishes the identity of a participant from the id of a database in a decision counter."""


class ParticipantAdapter:
    """One of a coordinator's participants. The methods block, and raise ParticipantError."""

    def __init__(self, name: str, participant: AnyParticipant) -> None:
        if not isinstance(participant, Participant | AsyncParticipant):
            raise InvalidType(
                f"participant {name!r} must be a Participant or an AsyncParticipant, "
                f"got {type(participant).__name__}"
            )
        self.name = name
        self.participant = participant
        self._loop = None
        if isinstance(participant, AsyncParticipant):
            self._loop = asyncio._get_running_loop()
            if self._loop is None:
                raise UsageError(
                    f"participant {name!r} needs an event loop; "
                    "create the Coordinator in a coroutine"
                )

    def read_id(self) -> str:
        """Return the id under which a decision counter waits for this participant."""
        with self._named_errors("identity"):
            identity = self._invoke("identity")
            if not (isinstance(identity, str) and identity):
                raise InvalidType(f"the identity must be a non-empty str, got {identity!r}")
            return ID_PREFIX + identity

    def prepared(self) -> dict[str, tuple[TransactionId, float | None]]:
        """Return the transaction of each prepared branch of Quorate, by name. No age is known."""
        with self._named_errors("recover"):
            names = self._invoke("recover")
            return {name: (id, None) for name in names if (id := TransactionId.parse(name))}

    def has_begun_commit(self, id: TransactionId) -> bool:
        """Return whether a prepared branch is partly committed, which only a directory can tell."""
        if not isinstance(self.participant, FileDirectory):
            return False
        names = [name for name, (of, _) in self.prepared().items() if of == id]
        with self._named_errors("recover"):
            return any(has_begun_commit(self.participant, name) for name in names)

    def take_over(self, commits: Mapping[str, bool]) -> dict[str, Exception]:
        """Commit (True) or roll back (False) branches. A failure does not skip the other ones.

        Unlike a database, this raises its failures, and so returns none.
        """
        with contextlib.ExitStack() as stack:
            for name, commit in commits.items():
                stack.callback(self.call, "commit" if commit else "rollback", name)
        return {}

    def call(self, method: str, *arguments: object) -> None:
        """Call a method of the participant, and wait until the method has ended."""
        with self._named_errors(method):
            # If False counted as a yes, the other branches would commit without this one.
            if self._invoke(method, *arguments) is False and method == "prepare":
                raise ValueError("it returned False, which is a vote to abort")

    def _invoke(self, method: str, *arguments: object) -> Any:
        function = getattr(self.participant, method)
        if method != "recover":  # the only method whose result is iterated
            reject_generator(function, method)
        result = function(*arguments)
        if not asyncio.iscoroutine(result):
            return result
        try:
            # A `prepare` that was never awaited has prepared nothing, and must not count as a yes.
            if self._loop is None:
                raise UsageError("a class with coroutines must derive from AsyncParticipant")
            if self._loop is asyncio._get_running_loop():
                raise UsageError(
                    "the call would block the participant's event loop; use `async with` for a "
                    "transaction, and asyncio.to_thread for the coordinator's other methods"
                )
            future = asyncio.run_coroutine_threadsafe(result, self._loop)
        except Exception:
            result.close()
            raise
        return future.result()

    @contextlib.contextmanager
    def _named_errors(self, method: str) -> Iterator[None]:
        try:
            yield
        except Exception as error:
            # A mistake of the programmer would only be repeated by `retrying`.
            cls = DatabaseUnsuitable if isinstance(error, UsageError) else ParticipantError
            reason = str(error) or type(error).__name__
            raise cls(f"{method}() of participant {self.name!r} failed: {reason}") from error


class ParticipantBranch:
    """The part of one transaction in one participant.

    Attributes:
        changes: The result of the participant's `begin`.
        has_ended: Whether the participant has confirmed a commit or a rollback.
    """

    def __init__(self, adapter: ParticipantAdapter, xid: str, offload: Callable[..., Any]) -> None:
        self.adapter = adapter
        self.changes = adapter.participant.begin(xid)
        self.has_ended = False
        self._xid = xid
        self._offload = offload
        self._was_told = False

    def read_id(self) -> str:
        """Return the id under which the decision must wait for this branch."""
        return str(self._offload(self.adapter.read_id))

    def prepare(self) -> None:
        """Ask for the participant's vote. Returning is a yes."""
        self._offload(self.adapter.call, "prepare", self._xid, self.changes)

    def end(self, *, commit: bool) -> None:
        """Tell the participant the outcome, once. A failure leaves the branch to recovery."""
        if self._was_told:
            return
        self._was_told = True
        try:
            self._offload(self.adapter.take_over, {self._xid: commit})
        except Exception as error:
            log.warning("leaving branch %s to recovery: %s", self._xid, error)
        else:
            self.has_ended = True
