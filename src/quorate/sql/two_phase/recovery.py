"""Recovery: finishes the transactions whose coordinators have died, hung or lost their connections.

Recovery lists the prepared branches of a database, looks up the decision for each by its name, and
commits or rolls back accordingly. If there is no decision yet, it first aborts the transaction in
the store (`DecisionLog.settle`), so that the coordinator can no longer commit it.

Any number of processes may run recovery at the same time, even while the coordinator is alive,
because all of them follow the same final decision. Clocks determine only when recovery acts. If it
acts too early, it aborts a transaction that could have committed, but does so in all databases.
"""

import enum
import time
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass

from quorate._util.backoff import Backoff
from quorate.errors import InvalidType
from quorate.sql.drivers import NETWORK_TIMEOUT_S
from quorate.sql.status import IDS_MAX, InDoubtStatus
from quorate.sql.two_phase.databases import Database, Databases
from quorate.sql.two_phase.decision_log import Decision, DecisionLog
from quorate.sql.two_phase.errors import DatabaseUnsuitable
from quorate.sql.two_phase.ids import TransactionId
from quorate.sql.two_phase.participant_adapter import ParticipantAdapter
from quorate.store.api.errors import ServiceError
from quorate.store.health.problems import HealthReason
from quorate.store.health.registry import HealthRegistry

ResourceManager = Database | ParticipantAdapter
"""XA's term for whatever keeps prepared branches."""

RETRY_S = 0.02
RETRY_MAX_S = 0.2
DECIDED_DELAY_S = 0.25
"""How long a new coordinator leaves a decided branch to its owner. An owner that is alive needs
only milliseconds, and on MariaDB it loses its connection if recovery takes the branch over."""
MARKER_WAIT_S = 0.25
"""How long to look for a commit marker, in places where it is safe not to find one."""
STUCK_S = 4.0
"""How long a branch may outlast recovery's attempts to finish it, before that is reported even
without an error. Another process may be finishing the branch at the same moment."""
SWEEP_MAX_S = 5.0
"""The longest interval between sweeps, so that such a branch is reported soon."""
OWN_ABORTS_MAX = 1_000
"""How many of its latest unfinished aborts a process remembers."""


class Outcome(str, enum.Enum):  # noqa: UP042 (a StrEnum would print without its class)
    """The outcome of a transaction across databases.

    Compare it with a member, or with the member's value. Testing its truth raises `InvalidType`.

    Attributes:
        COMMITTED: All databases have committed the transaction, or will once they are reachable.
        ABORTED: No database has committed the transaction, and none ever will.
        UNKNOWN: The transaction is not decided yet, its decision has been deleted, or this store
            never had a record of it.
    """

    COMMITTED = "committed"
    ABORTED = "aborted"
    UNKNOWN = "unknown"

    def __bool__(self) -> bool:
        # Neither answer is safe for UNKNOWN: the caller would ship the goods, or charge again.
        raise InvalidType("an outcome is neither true nor false; write `is Outcome.COMMITTED`")


OUTCOMES = {Decision.COMMITTED: Outcome.COMMITTED, Decision.ABORTED: Outcome.ABORTED}
"""The decisions that can be reported to a caller. All others are reported as UNKNOWN.

In particular, FORGOTTEN does not mean ABORTED. A coordinator may lose the response to its decision
and then be paused, while recovery commits all branches and the garbage collector deletes the
counter. If its caller were told "aborted", it would make the same payment a second time.
"""
_BEFORE_CRASH = (
    "began before a crash or failover of the store's PostgreSQL server, or before the store was "
    "restored or its tokens were raised, so its decision may have been lost"
)


@dataclass(frozen=True)
class PreparedBranch:
    """The part of a transaction in one database, which is prepared and still holds its locks.

    Created by `Coordinator.in_doubt`.

    Attributes:
        database: The name of the database or participant.
        id: The id of the transaction.
        name: The name of the branch in the database.
        age: Seconds since the branch was prepared. Only PostgreSQL reports this, so elsewhere
            the age counts from when this process first saw the branch.
        outcome: The decision in the store so far.
        foreign: Whether the transaction cannot be decided here, because it began before a restore,
            before a crash or failover of a store in PostgreSQL, or with another store or log.
    """

    database: str
    id: str
    name: str
    age: float
    outcome: Outcome
    foreign: bool


class Recovery:
    """Finds prepared branches, and commits or rolls back each as the store has decided.

    Attributes:
        delay_s: Seconds for which a prepared branch is left to its own coordinator.
        statuses: For each resource, the overdue branches that the last sweep found.
        swept_at: For each resource, the Unix time of that sweep.
    """

    def __init__(
        self,
        decisions: DecisionLog,
        databases: Databases,
        delay_s: float,
        health: HealthRegistry,
        participants: Sequence[ParticipantAdapter] = (),
    ) -> None:
        self.delay_s = delay_s
        self.statuses: dict[str, InDoubtStatus] = {}
        self.swept_at: dict[str, float] = {}
        self._decisions = decisions
        self._databases = databases
        self._participants = participants
        self._resources: list[ResourceManager] = [*databases, *participants]
        self._first_seen: dict[str, dict[str, float]] = {
            resource.name: {} for resource in self._resources
        }
        # For each resource, the branches that its first sweep has found, and the delay for each.
        self._found_at_start: dict[str, dict[str, float]] = {}
        self._foreign = {
            resource.name: health.indicator(f"recovery of {resource.name}")
            for resource in self._resources
        }
        self._stuck = {name: health.indicator(f"recovery of {name}") for name in self._foreign}
        # For each resource, when a sweep first tried to finish each branch that is still prepared.
        self._first_tried: dict[str, dict[str, float]] = {}
        self._own_aborts = deque[TransactionId](maxlen=OWN_ABORTS_MAX)

    def note_abort(self, id: TransactionId) -> None:
        """Remember that this process has aborted a transaction, of which a branch may be left."""
        # A crash of the database interrupts a commit, and also gives the store a new id. Recovery
        # could then not decide the transaction, and its rows would stay locked until an operator
        # does, although this process knows that it was never committed.
        self._own_aborts.append(id)

    def close(self) -> None:
        """End the problems that sweeps have reported."""
        for indicator in *self._foreign.values(), *self._stuck.values():
            indicator.close()

    def sweep(self, resource: ResourceManager) -> bool:
        """Finish the branches in a resource that have been prepared for at least `delay_s`.

        The delay is shorter for the branches that were already decided at the first sweep.

        Returns:
            Whether a branch that the first sweep has found is still left to its own coordinator.
        """
        branches = self._prepared(resource)
        delays_s = self._found_at_start.get(resource.name, {})
        overdue = {
            name: (id, age)
            for name, (id, age) in branches.items()
            if age >= delays_s.get(name, self.delay_s)
        }
        self._update_status(resource, list(overdue.values()))
        commits = {}
        foreign = []
        for name, (id, _) in overdue.items():
            decision = self.settle(id)
            if decision is Decision.FOREIGN:
                # A program with another store or decision log shares this database, or our store
                # has been restored. The other may have decided to commit, so never roll back.
                foreign.append(id)
            else:
                # A FORGOTTEN branch is rolled back, too. A counter is deleted only once all of its
                # committed transactions have finished everywhere, so a branch that is still
                # prepared belongs to an aborted one, whose PREPARE may have arrived very late.
                commits[name] = decision is Decision.COMMITTED
        self._report_foreign(resource, foreign)
        self._take_over(resource, commits)
        recent = {name: id for name, (id, _) in branches.items() if name not in overdue}
        if resource.name not in self._found_at_start:
            delays_s = {name: self._delay_at_start_s(id) for name, id in recent.items()}
            self._found_at_start[resource.name] = delays_s
        return any(name in delays_s for name in recent)

    def _take_over(self, resource: ResourceManager, commits: dict[str, bool]) -> None:
        """Try to finish branches, and report one that fails or keeps being listed."""
        now, before = time.monotonic(), self._first_tried.get(resource.name, {})
        tried = self._first_tried[resource.name] = {name: before.get(name, now) for name in commits}
        failures = resource.take_over(commits) if commits else {}
        stuck = [name for name in commits if name in failures or now - tried[name] >= STUCK_S]
        if not stuck:
            return self._stuck[resource.name].recover()
        name = stuck[0]
        self._stuck[resource.name].report(
            HealthReason.RECOVERY_FAILING,
            f"cannot {'commit' if commits[name] else 'roll back'} branch {name}, which keeps its "
            f"locks: {failures.get(name, 'it is still prepared after each attempt')}",
            _remedy(resource),
        )

    def _delay_at_start_s(self, id: TransactionId) -> float:
        if self._decisions.read(id) in (Decision.UNDECIDED, Decision.FOREIGN):
            return self.delay_s
        return min(self.delay_s, DECIDED_DELAY_S)

    def settle(self, id: TransactionId) -> Decision:
        """Return the final decision, aborting the transaction if it is undecided.

        A commit marker in any database proves that the decision was to commit. So it counts even
        if the store is unreachable, or has been restored from an older backup.
        """
        try:
            decision = self._decisions.settle(id)
        except ServiceError:
            if self._has_commit_marker(id):
                return Decision.COMMITTED
            raise
        if decision is not Decision.COMMITTED and self._has_commit_marker(id):
            return Decision.COMMITTED
        if decision is Decision.FOREIGN and id in self._own_aborts.copy():
            return self._decisions.adopt(id, Decision.ABORTED)
        return decision

    def outcome(self, id: TransactionId) -> Outcome:
        """Run `settle`, but return only what may be reported to a caller."""
        return OUTCOMES.get(self.settle(id), Outcome.UNKNOWN)

    def in_doubt(self) -> list[PreparedBranch]:
        """Return all prepared branches, oldest first, without deciding or finishing any."""
        found: dict[str, PreparedBranch] = {}
        for resource in self._resources:
            for name, (id, age) in self._prepared(resource).items():
                decision = self._decisions.read(id)
                outcome = OUTCOMES.get(decision, Outcome.UNKNOWN)
                foreign = decision is Decision.FOREIGN
                branch = PreparedBranch(resource.name, str(id), name, age, outcome, foreign)
                found.setdefault(name, branch)  # XA RECOVER lists a whole server's branches
        return sorted(found.values(), key=lambda branch: -branch.age)

    def resolve(self, id: TransactionId, *, adopt: bool, outcome: Outcome | None = None) -> Outcome:
        """Finish the branches of one transaction now. See `Coordinator.resolve`."""
        if not self._decisions.has_tag_of(id):  # its log may have a decision, so never adopt it
            raise DatabaseUnsuitable(
                f"transaction {id} belongs to another decision log; use the namespace and the "
                "decision_log (--decision-log on the command line) of the program that began it"
            )
        if outcome is Outcome.COMMITTED and self._decisions.read(id) is Decision.UNDECIDED:
            raise DatabaseUnsuitable(
                f"transaction {id} is undecided in this store, so only its own coordinator can "
                "commit it; resolve it without an outcome to abort it"
            )
        decision = self.settle(id)
        if decision is Decision.FOREIGN:
            if not adopt and outcome is None and self._decisions.began_before_copy(id):
                raise DatabaseUnsuitable(
                    f"transaction {id} {_BEFORE_CRASH}. Stop the program that began it, and pass "
                    "adopt=True (--adopt on the command line)"
                )
            if not adopt and outcome is None:
                raise DatabaseUnsuitable(
                    f"transaction {id} belongs to another store, and must be resolved by a "
                    "program that uses that store. If that store is permanently lost, stop all of "
                    "its programs and pass adopt=True (--adopt on the command line)"
                )
            decision = self._adopt(id, outcome)
        _require_agreement(id, decision, outcome)
        is_committed = decision is Decision.COMMITTED
        had_branches = [self._finish(resource, id, is_committed) for resource in self._resources]
        if any(had_branches) and not is_committed:
            return Outcome.ABORTED
        return OUTCOMES.get(decision, Outcome.UNKNOWN)

    def _adopt(self, id: TransactionId, outcome: Outcome | None) -> Decision:
        """Decide a foreign transaction by the evidence or, if there is none, as `outcome` says."""
        # Rolling back is safe only if no database has committed, so an unreachable database must
        # raise here, and not count as one that has no commit marker.
        if any(database.has_commit_marker(id) for database in self._databases):
            decision = Decision.COMMITTED
        elif any(participant.has_begun_commit(id) for participant in self._participants):
            if outcome is Outcome.ABORTED:
                raise DatabaseUnsuitable(
                    f"transaction {id} cannot be rolled back, because some of its files may have "
                    "appeared already; commit it (--commit on the command line)"
                )
            decision = Decision.COMMITTED
        elif self._decisions.was_aborted_before_copy(id):
            decision = Decision.ABORTED
        elif not any(self._branches_of(resource, id) for resource in self._resources):
            return Decision.FORGOTTEN  # the id may be mistyped, so record nothing
        elif outcome is None and self._participants:
            # A participant keeps no commit marker. The file may have been committed just before
            # the coordinator died, and a rollback would leave the file without its row.
            raise DatabaseUnsuitable(
                f"no database has committed transaction {id}, but a participant may have. "
                "Inspect the participants, and then pass outcome= (--commit or --rollback on the "
                "command line)"
            )
        else:
            decision = Decision.COMMITTED if outcome is Outcome.COMMITTED else Decision.ABORTED
        _require_agreement(id, decision, outcome)
        return self._decisions.adopt(id, decision)

    def _branches_of(self, resource: ResourceManager, id: TransactionId) -> list[str]:
        return [name for name, (of, _) in resource.prepared().items() if of == id]

    def _finish(self, resource: ResourceManager, id: TransactionId, commit: bool) -> bool:
        deadline = time.monotonic() + NETWORK_TIMEOUT_S
        had_branches = False
        backoff = Backoff(RETRY_S, RETRY_MAX_S)
        while names := self._branches_of(resource, id):
            if time.monotonic() > deadline:
                raise DatabaseUnsuitable(
                    f"could not finish transaction {id} in {resource.name!r} within "
                    f"{NETWORK_TIMEOUT_S} s; {_remedy(resource)}"
                )
            had_branches = True
            resource.take_over(dict.fromkeys(names, commit))
            time.sleep(backoff.next_delay_s())
        return had_branches

    def _prepared(self, resource: ResourceManager) -> dict[str, tuple[TransactionId, float]]:
        branches = resource.prepared()
        now = time.monotonic()
        before = self._first_seen[resource.name]
        seen = {name: before.get(name, now - (age or 0)) for name, (_, age) in branches.items()}
        self._first_seen[resource.name] = seen
        return {name: (id, now - seen[name]) for name, (id, _) in branches.items()}

    def _update_status(
        self, resource: ResourceManager, overdue: list[tuple[TransactionId, float]]
    ) -> None:
        overdue.sort(key=lambda branch: -branch[1])
        ids = tuple(str(id) for id, _ in overdue[:IDS_MAX])
        self.swept_at[resource.name] = time.time()
        before = self.statuses.get(resource.name)
        if before is None or (before.count, before.ids) != (len(overdue), ids):
            oldest = time.time() - overdue[0][1] if overdue else None
            self.statuses[resource.name] = InDoubtStatus(resource.name, len(overdue), oldest, ids)

    def _has_commit_marker(self, id: TransactionId) -> bool:
        return self._databases.any_confirms(
            lambda database: database.has_commit_marker(id), MARKER_WAIT_S
        )

    def _report_foreign(self, resource: ResourceManager, ids: list[TransactionId]) -> None:
        if not ids:
            return self._foreign[resource.name].recover()
        cause = "began with another store or decision log, so it cannot be recovered here"
        if self._decisions.began_before_copy(ids[0]):
            cause = _BEFORE_CRASH
        self._foreign[resource.name].report(
            HealthReason.WRONG_STORE,
            f"transaction {ids[0]} holds locks, but {cause}",
            "see `quorate tx resolve --help`",
        )


def _remedy(resource: ResourceManager) -> str:
    """Return what to do about a branch that cannot be finished."""
    if isinstance(resource, ParticipantAdapter):
        return "recover() must not list a branch that has ended"
    return "connect as the database user and role that prepared it, or as an administrator"


def _require_agreement(id: TransactionId, decision: Decision, outcome: Outcome | None) -> None:
    """Raise DatabaseUnsuitable if the outcome that an operator asks for contradicts a decision."""
    if outcome is None or (outcome is Outcome.COMMITTED) == (decision is Decision.COMMITTED):
        return
    if decision is Decision.FORGOTTEN:
        raise DatabaseUnsuitable(
            f"transaction {id} cannot be committed, because it has already ended or was aborted; "
            "check the id, and resolve it without an outcome"
        )
    raise DatabaseUnsuitable(
        f"transaction {id} is recorded as {decision.value}, so it cannot be {outcome.value}; "
        "resolve it without an outcome (without --commit and --rollback on the command line)"
    )
