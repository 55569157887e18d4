"""Deletes old decision counters and commit markers, once no database needs them any more.

The steps for one counter must be in this order:

1. Close the counter. Otherwise its owner could commit one more transaction between steps 2 and 3,
   and we would delete a decision that the databases have yet to follow.
2. Find the commit marker in every database that the counter's transactions wrote to, and get the
   confirmation of every participant.
3. Delete the counter. From now on, recovery rolls back any prepared branch that names it.
4. Delete the markers. If they went first and we crashed, step 2 could never succeed again, and
   would report that the databases had lost their branches.
"""

import logging
import time
from collections.abc import Sequence

from quorate.errors import QuorateError
from quorate.sql.two_phase.databases import Database, Databases
from quorate.sql.two_phase.decision_log import (
    CounterRecord,
    Decision,
    DecisionLog,
    transaction_of,
)
from quorate.sql.two_phase.errors import HeuristicMixed
from quorate.sql.two_phase.ids import TransactionId
from quorate.sql.two_phase.participant_adapter import ParticipantAdapter
from quorate.store.api.items import Item

log = logging.getLogger("quorate")


class GarbageCollector:
    """Closes counters that have been idle for `retention_s`, and deletes them after twice that."""

    def __init__(
        self,
        decisions: DecisionLog,
        databases: Databases,
        retention_s: float,
        participants: Sequence[ParticipantAdapter] = (),
    ) -> None:
        self._participants = participants
        self._decisions = decisions
        self._databases = databases
        self._retention_s = retention_s
        self._unchanged_since: dict[Item, float] = {}

    def collect(self) -> None:
        """Examine each counter once."""
        items = self._decisions.items()
        now = time.monotonic()
        self._unchanged_since = {item: self._unchanged_since.get(item, now) for item in items}
        due = [item for item in items if self._idle_s(item) >= self._retention_s]
        if due:
            self._identify_databases()
        for item in due:
            if CounterRecord.of(item).closed:
                self._forget(item)
            else:
                self._decisions.close(item, transaction_of(item, 0).store_id)

    def _idle_s(self, item: Item) -> float:
        """Return for how long a counter has not changed."""
        # A process that lives for a second can know this only from the time in the record. If the
        # writer's clock was far ahead, what this process has observed itself counts instead. No
        # clock can split a transaction: closing and deleting a counter are safe at any time.
        observed_s = time.monotonic() - self._unchanged_since[item]
        return max(observed_s, time.time() - CounterRecord.of(item).written_at)

    def _identify_databases(self) -> None:
        """Read the ids of the databases that this process has not used yet."""
        for database in self._databases:
            if not database.id:
                try:
                    database.inspect()
                except Exception as error:  # maintenance reports the failure
                    log.debug("cannot read the id of database %r: %s", database.name, error)

    def _forget(self, item: Item) -> None:
        """Delete a closed counter and its markers, if all of its branches have committed."""
        owed = CounterRecord.of(item).owed
        last_commits = {
            database: transaction_of(item, owed[database.id])
            for database in self._databases
            if database.id in owed
        }
        others = owed.keys() - {database.id for database in last_commits}
        if not all(self._has_confirmed(id, transaction_of(item, owed[id])) for id in others):
            return  # leave the counter for later, or to a process that knows all of its resources
        if all(self._has_committed(database, id) for database, id in last_commits.items()):
            self._decisions.delete(item, transaction_of(item, 0).store_id)
            for database, id in last_commits.items():
                database.delete_commit_marker(id)

    def _has_confirmed(self, voter_id: str, id: TransactionId) -> bool:
        """Return whether `voter_id` is a participant of ours that has committed a transaction."""
        # The participant listed the branch before the decision, and only a commit can have ended
        # the branch since. But it must be the very resource that voted. Two machines may each have
        # a directory "uploads". If the one without the branch could confirm, the decision would be
        # deleted, and the other machine would roll its file back after a restart.
        for participant in self._participants:
            try:
                if participant.read_id() == voter_id:
                    return all(of != id for of, _ in participant.prepared().values())
            except QuorateError as error:  # recovery and maintenance report the failure
                log.debug("no confirmation of transaction %s: %s", id, error)
        return False

    def _has_committed(self, database: Database, id: TransactionId) -> bool:
        """Return whether a database has the commit marker of a transaction."""
        # It is not enough that the database lists no prepared branch. MariaDB can acknowledge
        # XA COMMIT, commit nothing, and hide the branch until its next restart (see
        # `MariaDb.detach`). If we had deleted the counter by then, recovery would roll back the
        # reappearing branch, although the other databases have committed theirs.
        is_listed = any(of == id for of, _ in database.prepared().values())
        if database.has_commit_marker(id):
            return True
        # The marker is also missing if another process has just collected this counter. But that
        # process deleted the counter first, so report a loss only if the counter still exists.
        if not is_listed and self._decisions.read(id) is Decision.COMMITTED:
            log.error("%s", HeuristicMixed(str(id), database.name))
        return False
