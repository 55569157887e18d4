"""Finishes the transactions that others have begun. Any number of processes may do so at once.

Clocks only decide when recovery acts. With any timing, the outcome is the same in all databases.
"""

from __future__ import annotations

import enum
import logging
import time
from dataclasses import dataclass

from quorate.service.api.errors import ServiceError
from quorate.service.sql.status import IDS_MAX, InDoubtStatus
from quorate.service.sql.two_phase.databases import Database, Databases
from quorate.service.sql.two_phase.decision_log import Decision, DecisionLog
from quorate.service.sql.two_phase.errors import DatabaseUnsuitable
from quorate.service.sql.two_phase.ids import TransactionId
from quorate.service.sql.two_phase.sources import NETWORK_TIMEOUT_S

log = logging.getLogger("quorate")

RETRY_S = 0.02
MARKER_WAIT_S = 0.25
"""How long to look for a receipt, where the answer is safe even without one."""


class Outcome(enum.Enum):
    """What has become of a transaction across databases.

    Attributes:
        COMMITTED: All databases have committed it, or will when they can be reached.
        ABORTED: No database has committed it, or ever will.
        UNKNOWN: It is not decided yet, was forgotten, or left no record in this store.
    """

    COMMITTED = "committed"
    ABORTED = "aborted"
    UNKNOWN = "unknown"


OUTCOMES = {Decision.COMMITTED: Outcome.COMMITTED, Decision.ABORTED: Outcome.ABORTED}
"""The decisions that a caller may rely on. A forgotten transaction may have had either outcome."""


@dataclass(frozen=True)
class PreparedBranch:
    """A transaction's part in one database, which holds its locks and waits for the outcome.

    Created by `Coordinator.in_doubt`.

    Attributes:
        database: The name of the database.
        id: The id of the transaction.
        name: The name of the branch in the database.
        age: Seconds since it was prepared. MariaDB does not tell, so there it counts from when this
            process first saw the branch.
        outcome: The decision in the store so far.
        foreign: Whether it began with another store, so that this one cannot decide it.
    """

    database: str
    id: str
    name: str
    age: float
    outcome: Outcome
    foreign: bool


class Recovery:
    """Finds prepared branches, and ends them as the store has decided.

    Attributes:
        recovery_delay_s: Seconds for which a prepared branch is left to its own coordinator.
        statuses: For each database, the overdue branches that the last sweep has found.
    """

    def __init__(self, decisions: DecisionLog, databases: Databases, delay_s: float) -> None:
        self.delay_s = delay_s
        self.statuses: dict[str, InDoubtStatus] = {}
        self._decisions = decisions
        self._databases = databases
        self._first_seen: dict[str, dict[str, float]] = {each.name: {} for each in databases}
        self._reported: set[str] = set()

    def sweep(self, database: Database) -> None:
        """Finish the branches that have been prepared for too long."""
        branches = self._prepared(database)
        overdue = {name: (id, age) for name, (id, age) in branches.items() if age >= self.delay_s}
        self._note(database, list(overdue.values()))
        commits = {}
        for name, (id, _) in overdue.items():
            decision = self.settle(id)
            if decision is Decision.FOREIGN:
                self._report_foreign(database, id)
            else:
                commits[name] = decision is Decision.COMMITTED
        if commits:
            database.take_over(commits)

    def settle(self, id: TransactionId) -> Decision:
        """The final decision. A receipt proves a commit, whatever has happened to the store."""
        try:
            decision = self._decisions.settle(id)
        except ServiceError:
            if self._has_commit_marker(id):
                return Decision.COMMITTED
            raise
        if decision is not Decision.COMMITTED and self._has_commit_marker(id):
            return Decision.COMMITTED
        return decision

    def outcome(self, id: TransactionId) -> Outcome:
        """The final decision, as a caller may be told it."""
        return OUTCOMES.get(self.settle(id), Outcome.UNKNOWN)

    def in_doubt(self) -> list[PreparedBranch]:
        """All prepared branches, the oldest first. This decides nothing."""
        found: dict[str, PreparedBranch] = {}
        for database in self._databases:
            for name, (id, age) in self._prepared(database).items():
                decision = self._decisions.read(id)
                outcome = OUTCOMES.get(decision, Outcome.UNKNOWN)
                foreign = decision is Decision.FOREIGN
                branch = PreparedBranch(database.name, str(id), name, age, outcome, foreign)
                found.setdefault(name, branch)  # databases of one MariaDB list the same branches
        return sorted(found.values(), key=lambda branch: -branch.age)

    def resolve(self, id: TransactionId, *, adopt: bool) -> Outcome:
        """Finish the branches of one transaction now."""
        decision = self.settle(id)
        if decision is Decision.FOREIGN:
            if not adopt:
                raise DatabaseUnsuitable(
                    f"{id} began with another store: let a program of that store finish it; or, if "
                    "the store is lost for good, stop all of its programs and adopt the transaction"
                )
            # Without the store, only receipts tell. So every database must answer.
            is_committed = any(each.has_commit_marker(id) for each in self._databases)
            decision = Decision.COMMITTED if is_committed else Decision.FORGOTTEN
        is_committed = decision is Decision.COMMITTED
        had_branches = [self._finish(each, id, is_committed) for each in self._databases]
        if any(had_branches) and not is_committed:
            return Outcome.ABORTED
        return OUTCOMES.get(decision, Outcome.UNKNOWN)

    def _finish(self, database: Database, id: TransactionId, commit: bool) -> bool:
        deadline = time.monotonic() + NETWORK_TIMEOUT_S
        had_branches = False
        while names := [name for name, (of, _) in database.prepared().items() if of == id]:
            if time.monotonic() > deadline:
                raise DatabaseUnsuitable(
                    f"{database.name} does not let this user finish {id}: connect as the user that "
                    "prepared it"
                )
            had_branches = True
            database.take_over(dict.fromkeys(names, commit))
            time.sleep(RETRY_S)
        return had_branches

    def _prepared(self, database: Database) -> dict[str, tuple[TransactionId, float]]:
        branches = database.prepared()
        now = time.monotonic()
        before = self._first_seen[database.name]
        seen = {name: before.get(name, now - (age or 0)) for name, (_, age) in branches.items()}
        self._first_seen[database.name] = seen
        return {name: (id, now - seen[name]) for name, (id, _) in branches.items()}

    def _note(self, database: Database, overdue: list[tuple[TransactionId, float]]) -> None:
        overdue.sort(key=lambda branch: -branch[1])
        ids = tuple(str(id) for id, _ in overdue[:IDS_MAX])
        before = self.statuses.get(database.name)
        if before is None or (before.count, before.ids) != (len(overdue), ids):
            oldest = time.time() - overdue[0][1] if overdue else None
            self.statuses[database.name] = InDoubtStatus(database.name, len(overdue), oldest, ids)

    def _has_commit_marker(self, id: TransactionId) -> bool:
        return self._databases.any_confirms(lambda each: each.has_commit_marker(id), MARKER_WAIT_S)

    def _report_foreign(self, database: Database, id: TransactionId) -> None:
        if str(id) not in self._reported:
            self._reported.add(str(id))
            log.error(
                "transaction %s holds locks in %s, and began with another store: see `quorate tx`",
                id,
                database.name,
            )
