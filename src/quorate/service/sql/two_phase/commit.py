"""The commit protocol: two-phase commit, whose decision is one conditional write to the store."""

from __future__ import annotations

import contextlib
import logging
import secrets
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from quorate.service.api.errors import ACCESS_ERRORS, RequestFailed, ServiceError
from quorate.service.sql.two_phase.branch import Branch, State
from quorate.service.sql.two_phase.databases import Database, Databases, in_background
from quorate.service.sql.two_phase.decision_log import Decision, DecisionLog
from quorate.service.sql.two_phase.dialects import Timeouts
from quorate.service.sql.two_phase.errors import (
    Aborted,
    DatabaseUnsuitable,
    HeuristicMixed,
    InDoubt,
)
from quorate.service.sql.two_phase.links import Link
from quorate.service.sql.two_phase.recovery import MARKER_WAIT_S, RETRY_S, Outcome, Recovery
from quorate.service.sql.two_phase.sources import NETWORK_TIMEOUT_S

log = logging.getLogger("quorate")

Offload = Callable[..., Any]
"""Calls a function that blocks, in a way that does not block the caller's event loop."""


@dataclass(frozen=True)
class Services:
    """The parts of a coordinator that its transactions use."""

    decisions: DecisionLog
    databases: Databases
    recovery: Recovery


class Repeated(Exception):
    """Skips the rest of a block whose idempotency key has been committed before."""


class Commit:
    """The branches of one transaction, from their beginning to their end.

    Attributes:
        id: The id by which the outcome can be asked for; None until the commit needs one.
        outcome: ABORTED until a step is taken that may commit; then UNKNOWN until it is answered.
        error: The error for the caller. It takes precedence over any that a framework raises later.
        repeated: Whether the idempotency key has been committed before.
        owns_key: Whether the idempotency key is known not to have been committed before.
        pending: The names of the databases that have yet to follow the decision to commit.
    """

    def __init__(
        self, services: Services, timeouts: Timeouts, key_id: str | None, offload: Offload
    ) -> None:
        self.id: str | None = None
        self.outcome = Outcome.ABORTED
        self.error: Exception | None = None
        self.repeated = False
        self.owns_key = False
        self.pending: list[str] = []
        self._decisions = services.decisions
        self._databases = services.databases
        self._recovery = services.recovery
        self._timeouts = timeouts
        self._key_id = key_id
        self._offload = offload
        self._branches: list[Branch] = []
        self._has_prepared = False
        try:
            self._counter = offload(self._decisions.take)
        except ServiceError as error:
            raise aborted_by(error) from error
        self._transaction = self._counter.next_id

    # While the block runs.

    def add(self, link: Link) -> Branch:
        """Add a connection. The transaction cannot commit without it."""
        branch = Branch(link, self._transaction.branch_name(len(self._branches)))
        self._branches.append(branch)
        return branch

    def begin(self, branch: Branch) -> None:
        """Begin a branch. Raises Repeated if its database has committed the idempotency key."""
        try:
            branch.begin(self._timeouts)
        except DatabaseUnsuitable:
            raise
        except Exception as error:  # most often a pooled connection that has broken
            raise aborted_by(error) from error
        if self._key_id is not None:
            self._claim(branch, self._key_id)

    def _claim(self, branch: Branch, key_id: str) -> None:
        try:
            is_first = branch.claim(key_id)
        except DatabaseUnsuitable:
            raise
        except Exception as error:
            self.error = InDoubt(key_id, f"another call with its key may be under way: {error}")
            raise self.error from error
        if not is_first:
            self.repeated = True
            raise Repeated
        self.owns_key = True

    # When the block ends.

    def run(self) -> None:
        """Commit in all databases or in none, and end all branches."""
        try:
            if self.error is not None:
                raise self.error
            if self.repeated:
                raise Repeated
            self._commit()
        except Exception as error:
            states_outcome = isinstance(error, Aborted | InDoubt | HeuristicMixed | Repeated)
            if states_outcome or self.outcome is not Outcome.ABORTED:
                self.error = error
                raise
            self.error = aborted_by(error)
            raise self.error from error
        finally:
            self.end_branches()

    def _commit(self) -> None:
        writers = self._writers()
        if len(writers) < 2:
            self._commit_in_one_phase(list(writers))
            return
        self._prepare(list(writers))
        self._decide(list(writers.values()))
        unconfirmed = [branch for branch in writers if not self._commit_branch(branch)]
        for branch in unconfirmed:
            self._offload(self._commit_elsewhere, branch, writers[branch])

    def _writers(self) -> dict[Branch, Database]:
        writers: dict[Branch, Database] = {}
        for branch in self._branches:
            id, has_written = branch.examine()
            database = self._databases.known(id) or self._offload(self._databases.find, id)
            if not has_written:
                continue
            if database in writers.values():
                raise DatabaseUnsuitable(
                    f"two connections write to {database.name}, or to copies of it: use only one"
                )
            writers[branch] = database
        return writers

    def _prepare(self, writers: list[Branch]) -> None:
        self._has_prepared = True
        if self._transaction.number == 1:
            self._offload(self._decisions.create, self._counter)
        self.id = str(self._transaction)
        for branch in writers:
            self._prepare_branch(branch)

    def _prepare_branch(self, branch: Branch) -> None:
        branch.prepare(self._transaction)

    def _decide(self, databases: list[Database]) -> None:
        self.outcome = Outcome.UNKNOWN  # from here on, only the store's answer allows a rollback
        try:
            is_committed = self._offload(
                self._decisions.decide, self._counter, [d.id for d in databases]
            )
        except RequestFailed:
            self.outcome = Outcome.ABORTED
            raise
        except Exception:
            self.outcome = self._resolve_unconfirmed_decision()
        else:
            self.outcome = Outcome.COMMITTED if is_committed else Outcome.ABORTED
        if self.outcome is Outcome.UNKNOWN:
            raise InDoubt(str(self._transaction), "the store has not confirmed the decision")
        if self.outcome is Outcome.ABORTED:
            raise Aborted("nothing was committed: the decision came too late")

    def _resolve_unconfirmed_decision(self) -> Outcome:
        """The write may have arrived, or may still arrive: close the lane, and then read it."""
        try:
            outcome: Outcome = self._offload(self._recovery.outcome, self._transaction)
        except Exception:
            return Outcome.UNKNOWN
        return outcome

    def _commit_branch(self, branch: Branch) -> bool:
        try:
            branch.commit()
        except Exception as error:
            log.info("committing %s on its own connection failed: %s", branch.name, error)
            return False
        return True

    def _commit_elsewhere(self, branch: Branch, database: Database) -> None:
        """Use the coordinator's connection, but do not wait long for a database that is down."""
        attempt = in_background(self._take_over, branch, database)
        try:
            if attempt.result(self._recovery.delay_s + NETWORK_TIMEOUT_S / 2):
                return
        except HeuristicMixed:
            raise
        except Exception as error:
            log.info("%s is left to recovery: %s", branch.name, error)
        self.pending.append(database.name)

    def _take_over(self, branch: Branch, database: Database) -> bool:
        deadline = time.monotonic() + self._recovery.delay_s
        while True:
            is_listed = branch.name in database.prepared()
            if database.has_commit_marker(self._transaction):
                return True
            if time.monotonic() > deadline:
                break
            if is_listed:
                database.take_over({branch.name: True})
            time.sleep(RETRY_S)
        if is_listed:
            return False
        if self._is_remembered():
            raise HeuristicMixed(str(self._transaction), database.name)
        return True

    def _is_remembered(self) -> bool:
        """Whether the lane still exists. It is deleted only after every database has committed,
        and their receipts are deleted with it."""
        return self._decisions.read(self._transaction) is not Decision.FORGOTTEN

    def _commit_in_one_phase(self, writers: list[Branch]) -> None:
        """Let the only database that was written to decide. If its answer is lost, only an
        idempotency key can tell the outcome."""
        self.outcome = Outcome.UNKNOWN
        self.id = self._key_id or f"one-phase.{secrets.token_hex(8)}"
        for branch in writers:
            try:
                branch.commit()
            except Exception as error:
                if branch.dialect.has_rolled_back(error):
                    self.outcome = Outcome.ABORTED
                    self.id = None  # another call may yet commit the key
                    raise
                if not self._is_key_committed():
                    raise InDoubt(self.id, f"the commit was not answered: {error}") from error
        self.outcome = Outcome.COMMITTED

    def _is_key_committed(self) -> bool:
        key_id = self._key_id
        try:
            return key_id is not None and self._offload(
                self._databases.any_confirms, lambda each: each.has_key(key_id), MARKER_WAIT_S
            )
        except Exception:  # any error but InDoubt would tell the caller that nothing is committed
            return False

    def end_branches(self) -> None:
        """End the branches that are left, as far as the outcome is known."""
        with contextlib.ExitStack() as stack:  # a cancellation in one does not skip the others
            for branch in reversed(self._branches):
                stack.callback(self._end_branch, branch)

    def _end_branch(self, branch: Branch) -> None:
        if self.outcome is Outcome.COMMITTED:
            if branch.state in (State.ACTIVE, State.PREPARED):
                self._commit_branch(branch)
        elif self.outcome is Outcome.UNKNOWN and branch.state is State.PREPARED:
            branch.abandon()
        else:
            branch.roll_back()

    def release_counter(self) -> None:
        """Let the lane serve another transaction if that is safe. Otherwise it is collected."""
        if (
            all(branch.state is State.ENDED for branch in self._branches)
            and self._is_counter_reusable()
        ):
            self._decisions.release(self._counter)

    def _is_counter_reusable(self) -> bool:
        """Whether no branch of an aborted transaction can be prepared. Such a PREPARE may still be
        on its way, and the lane's next decision would commit it."""
        return not self._has_prepared or self._counter.record.count == self._transaction.number


def aborted_by(error: BaseException) -> Aborted:
    """The error for a transaction that another error has aborted."""
    kind = DatabaseUnsuitable if isinstance(error, ACCESS_ERRORS) else Aborted
    return kind(f"nothing was committed: {error}")
