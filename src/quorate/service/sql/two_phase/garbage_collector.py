"""Forgets old decisions, once every database has shown that it no longer needs them."""

from __future__ import annotations

import logging
import time

from quorate.service.api.items import Item
from quorate.service.sql.two_phase.databases import Database, Databases
from quorate.service.sql.two_phase.decision_log import (
    CounterRecord,
    Decision,
    DecisionLog,
    transaction_of,
)
from quorate.service.sql.two_phase.errors import HeuristicMixed
from quorate.service.sql.two_phase.ids import TransactionId

log = logging.getLogger("quorate")


class GarbageCollector:
    """Closes lanes that have been idle for `retention_s`, and deletes them after twice that."""

    def __init__(self, decisions: DecisionLog, databases: Databases, retention_s: float) -> None:
        self._decisions = decisions
        self._databases = databases
        self._retention_s = retention_s
        self._unchanged_since: dict[Item, float] = {}

    def collect(self) -> None:
        """Look at each lane once."""
        items = self._decisions.items()
        now = time.monotonic()
        self._unchanged_since = {item: self._unchanged_since.get(item, now) for item in items}
        for item, since in self._unchanged_since.items():
            if now - since < self._retention_s:
                continue
            if CounterRecord.of(item).closed:
                self._forget(item)
            else:
                self._decisions.close(item, transaction_of(item, 0).store_id)

    def _forget(self, item: Item) -> None:
        owed = CounterRecord.of(item).owed
        debts = {
            database: transaction_of(item, owed[database.id])
            for database in self._databases
            if database.id in owed
        }
        if {database.id for database in debts} != owed.keys():
            return  # it is left to a process that knows all of its databases
        if all(self._has_committed(database, id) for database, id in debts.items()):
            self._decisions.delete(item, transaction_of(item, 0).store_id)
            for database, id in debts.items():
                database.delete_commit_marker(id)

    def _has_committed(self, database: Database, id: TransactionId) -> bool:
        """Whether a database has the receipt of a transaction. It is not enough that it lists no
        prepared branch: one may be hidden, and come back."""
        is_listed = any(of == id for of, _ in database.prepared().values())
        if database.has_commit_marker(id):
            return True
        # Another collector may have deleted the receipt; then it has deleted the lane before.
        if not is_listed and self._decisions.read(id) is Decision.COMMITTED:
            log.error("%s", HeuristicMixed(str(id), database.name))
        return False
