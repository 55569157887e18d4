"""Quorate's store on PostgreSQL: the database orders a log, and each process applies it to a copy.

A copy is modeled as the list of the entries that it has applied. Requests may arrive very late or
twice, a process may lag for any time, and a failover may lose the end of the log.

    quorate check tests/support/specs/database_log.py
    quorate check tests/support/specs/database_log.py --mutants
    quorate check tests/support/specs/database_log.py --set rollback=true

database_flush.py shows how entries become durable, and database_failover.py adds what keeps locks
safe across a failover.
"""

from quorate.workbench.spec import Map, Spec, States, action, always, mutant, sometimes

PROCESSES = ("a", "b")
EPOCH_CHANGE = "epoch change"  # any other entry is the name of the process whose write it is
Log = tuple[str, ...]


def begins(log: Log, prefix: Log) -> bool:
    return log[: len(prefix)] == prefix


class DatabaseLog(Spec):
    """Two processes with one write each, a snapshot, and one failover."""

    entries: int = 3  # the maximum number of writes in the log, including duplicates
    rollback: bool = False  # the disk is rolled back instead, which the database cannot notice

    # The database. Its epoch is the number of epoch changes in the log.
    log: Log = ()
    snapshot: Log = ()  # the entries that it covers have been deleted
    is_intact: bool = True
    former_log: Log | None = None  # before the failover
    requests: frozenset[tuple[str, int]] = frozenset()  # appends in flight, with their epochs
    # The processes. Process "a" writes the snapshots.
    copy: Map[str, Log] = Map.fromkeys(PROCESSES, ())
    sent_in: Map[str, int | None] = Map.fromkeys(PROCESSES, None)  # the epoch of the first attempt
    upload: tuple[Log, bool] | None = None  # a snapshot, and whether all its parts are written
    has_seen_loss: bool = False
    # How often each write was executed, in any history.
    executions: Map[str, int] = Map.fromkeys(PROCESSES, 0)

    # The guards. Each has a mutant below that lacks it.

    def with_entry(self, entry: str) -> list[Log]:
        """An append holds a lock until its commit, so entries appear in the order of slots."""
        return [(*self.log, entry)]

    def after_crash(self) -> Log:
        """A process can read only the entries that have been flushed."""
        return self.log

    def accepts_writes(self) -> bool:
        return self.is_intact

    def is_current(self, epoch: int) -> bool:
        return epoch == self.log.count(EPOCH_CHANGE)

    def may_resend(self, p: str) -> bool:
        return self.sent_in[p] == self.copy[p].count(EPOCH_CHANGE)

    def is_contradicted(self, copy: Log) -> bool:
        """The chain of hashes covers all earlier entries."""
        return not begins(self.log, copy)

    def has_gap(self, copy: Log) -> bool:
        return len(copy) < len(self.snapshot)

    def witness_declares(self) -> bool:
        return EPOCH_CHANGE not in self.log

    def is_complete(self, has_all_parts: bool) -> bool:
        return has_all_parts

    def is_of_this_log(self, state: Log) -> bool:
        return begins(self.log, state)

    # Appends

    @action(p=PROCESSES)
    def send(self, p: str) -> States:
        if self.sent_in[p] is None or self.may_resend(p):
            epoch = self.copy[p].count(EPOCH_CHANGE)
            requests = self.requests | {(p, epoch)}
            return self.replace(requests=requests, sent_in=self.sent_in.put(p, epoch))

    @action(p=PROCESSES, epoch=(0, 1))
    def append(self, p: str, epoch: int) -> States:
        has_room = len(self.log) - self.log.count(EPOCH_CHANGE) < self.entries
        is_accepted = self.accepts_writes() and self.is_current(epoch)
        if (p, epoch) in self.requests and has_room and is_accepted:
            # The session recognizes a duplicate only if the first copy is in the same log.
            executions = self.executions.put(p, self.executions[p] + (p not in self.log))
            requests = self.requests - {(p, epoch)}
            for log in self.with_entry(p):
                yield self.replace(log=log, executions=executions, requests=requests)

    # Reads

    @action(p=PROCESSES)
    def read(self, p: str) -> States:
        copy = self.copy[p]
        if not self.is_intact:
            return self.replace(log=(*self.log, EPOCH_CHANGE), is_intact=True)
        if self.is_contradicted(copy):
            log = (*self.log, EPOCH_CHANGE) if self.witness_declares() else self.log
            return self.replace(copy=self.copy.put(p, self.snapshot), log=log, has_seen_loss=True)
        if self.has_gap(copy):
            return self.replace(copy=self.copy.put(p, self.snapshot))
        rows = self.log[max(len(copy), len(self.snapshot)) :]
        return self.replace(copy=self.copy.put(p, copy + rows))

    # Snapshots

    @action
    def begin_snapshot(self) -> States:
        if self.upload is None and not self.snapshot and self.copy["a"]:
            return self.replace(upload=(self.copy["a"], False))

    @action
    def write_parts(self) -> States:
        if self.upload is not None:
            return self.replace(upload=(self.upload[0], True))

    @action
    def publish(self) -> States:
        if self.upload is not None and self.is_intact:
            state, has_all_parts = self.upload
            if self.is_complete(has_all_parts) and self.is_of_this_log(state):
                snapshot = state if has_all_parts else ("missing", *state[1:])
                return self.replace(snapshot=snapshot, upload=None)

    # Faults

    @action
    def crash(self) -> States:
        return self.replace(log=self.after_crash())

    @action
    def fail_over(self) -> States:
        if self.former_log is None:
            for kept in range(len(self.snapshot), len(self.log) + 1):
                log = self.log[:kept]
                yield self.replace(log=log, former_log=self.log, is_intact=self.rollback)

    # Properties

    @always
    def each_copy_is_a_history(self) -> bool:
        histories = self.log, self.former_log or ()
        return all(any(begins(log, copy) for log in histories) for copy in self.copy.values())

    @always
    def the_snapshot_belongs_to_the_log(self) -> bool:
        return begins(self.log, self.snapshot)

    @always
    def writes_count_once(self) -> bool:
        return self.rollback or max(self.executions.values()) <= 1

    @always
    def a_loss_that_was_noticed_is_an_epoch_change(self) -> bool:
        return not self.has_seen_loss or EPOCH_CHANGE in self.log

    @sometimes
    def a_process_recovers_from_a_loss(self) -> bool:
        return self.has_seen_loss and all(copy == self.log for copy in self.copy.values())

    @sometimes
    def a_process_lags_behind_the_snapshot(self) -> bool:
        return self.has_gap(self.copy["b"])


@mutant(breaks="each_copy_is_a_history")
class SlotsFromSequence(DatabaseLog):
    """Slots come from a sequence, so an entry may commit after one with a higher slot."""

    def with_entry(self, entry: str) -> list[Log]:
        return [(*self.log, entry), (*self.log[:-1], entry, *self.log[-1:])]


@mutant(breaks="each_copy_is_a_history")
class AsynchronousCommit(DatabaseLog):
    """An entry is visible before it is durable."""

    def after_crash(self) -> Log:
        return self.log[:-1]


@mutant(breaks="writes_count_once")
class AppendsToMovedLog(DatabaseLog):
    """The database does not compare its identity with that in the head row."""

    def accepts_writes(self) -> bool:
        return True


@mutant(breaks="writes_count_once")
class AppendsInAnyEpoch(DatabaseLog):
    """A request from before an epoch change is still accepted after it."""

    def is_current(self, epoch: int) -> bool:
        return True


@mutant(breaks="writes_count_once")
class ResendsAcrossEpochs(DatabaseLog):
    """A write whose outcome is unknown is sent again in the new epoch."""

    def may_resend(self, p: str) -> bool:
        return True


@mutant(breaks="each_copy_is_a_history")
class ComparesOnlySlots(DatabaseLog):
    """Entries are not chained, so a process notices only a log that is shorter than its copy."""

    def is_contradicted(self, copy: Log) -> bool:
        return len(self.log) < len(copy)


@mutant(breaks="each_copy_is_a_history")
class SkipsDeletedEntries(DatabaseLog):
    """A process that lags continues with the entries that remain."""

    def has_gap(self, copy: Log) -> bool:
        return False


@mutant(breaks="a_loss_that_was_noticed_is_an_epoch_change")
class DoesNotReportLostEntries(DatabaseLog):
    """A process that has seen lost entries relies on the database to notice the loss."""

    rollback = True

    def witness_declares(self) -> bool:
        return False


@mutant(breaks="the_snapshot_belongs_to_the_log")
class PublishesIncompleteSnapshot(DatabaseLog):
    """A snapshot counts before all of its parts are written."""

    def is_complete(self, has_all_parts: bool) -> bool:
        return True


@mutant(breaks="the_snapshot_belongs_to_the_log")
class PublishesLostState(DatabaseLog):
    """A snapshot from before a failover is published after it."""

    def is_of_this_log(self, state: Log) -> bool:
        return True
