"""How the writers of Quorate's store on PostgreSQL share a flush.

An entry is appended by a commit that waits for neither the disk nor the synchronous standby. A
second transaction then *flushes* the log: it moves the head to the latest entry, and its commit
waits for both. Processes read only up to the head. The release of a lock is acknowledged without a
flush, so each request first flushes what has been appended before it.

    quorate check tests/support/specs/database_flush.py
    quorate check tests/support/specs/database_flush.py --mutants

database_log.py builds on this: its log is the entries up to the head.
"""

from typing import NamedTuple

from quorate.workbench.spec import Map, Spec, States, action, always, mutant, sometimes

PROCESSES = ("a", "b")
Log = tuple[tuple[str, bool], ...]  # the author of each entry, and whether it followed the fault


class Request(NamedTuple):
    """The slot that a request waits to be flushed, and the latest release when it began."""

    awaited: int
    released: int


class DatabaseFlush(Spec):
    """Two processes, a primary, a synchronous standby, and one crash or promotion."""

    entries: int = 3

    log: Log = ()
    head: int = 0
    on_disk: int = 0  # how many entries the primary's disk has
    on_standby: int = 0
    flushing: int | None = None  # the new head of the one flush that has not committed yet
    has_failed: bool = False
    request: Map[str, Request | None] = Map.fromkeys(PROCESSES, None)
    released: int = 0  # the slot of the latest acknowledged release since the fault
    applied: Log = ()  # the most that any process has read
    has_missed_release: bool = False
    has_lost_release: bool = False

    # The guards. Each has a mutant below that lacks it.

    def readable(self) -> Log:
        return self.log[: self.head]

    def is_durable(self, slot: int) -> bool:
        """A synchronous commit becomes visible once all that precedes it is on both servers."""
        return slot <= min(self.on_disk, self.on_standby)

    def awaited_by_read(self) -> int:
        return len(self.log)

    # The processes

    def with_entry(self, p: str) -> Log:
        return (*self.log, (p, self.has_failed))

    @action(p=PROCESSES)
    def write(self, p: str) -> States:
        if self.request[p] is None and len(self.log) < self.entries:
            request = Request(len(self.log) + 1, self.released)
            return self.replace(log=self.with_entry(p), request=self.request.put(p, request))

    @action(p=PROCESSES)
    def release(self, p: str) -> States:
        if self.request[p] is None and len(self.log) < self.entries:
            return self.replace(log=self.with_entry(p), released=len(self.log) + 1)

    @action(p=PROCESSES)
    def read(self, p: str) -> States:
        if self.request[p] is None:
            request = Request(self.awaited_by_read(), self.released)
            return self.replace(request=self.request.put(p, request))

    @action(p=PROCESSES)
    def begin_flush(self, p: str) -> States:
        request = self.request[p]
        if request is not None and request.awaited > self.head and self.flushing is None:
            return self.replace(flushing=len(self.log))

    @action
    def commit_flush(self) -> States:
        if self.flushing is not None and self.is_durable(self.flushing):
            return self.replace(head=self.flushing, flushing=None)

    @action(p=PROCESSES)
    def respond(self, p: str) -> States:
        request = self.request[p]
        if request is not None and request.awaited <= self.head:
            return self.replace(
                request=self.request.put(p, None),
                applied=max(self.applied, self.readable(), key=len),
                has_missed_release=len(self.readable()) < request.released,
            )

    # The servers

    @action
    def write_to_disk(self) -> States:
        return self.replace(on_disk=min(self.on_disk + 1, len(self.log)))

    @action
    def replicate(self) -> States:
        return self.replace(on_standby=self.on_disk)

    @action
    def crash(self) -> States:
        return self.after_fault(self.on_disk)

    @action
    def promote(self) -> States:
        return self.after_fault(self.on_standby)

    def after_fault(self, kept: int) -> States:
        if not self.has_failed:
            return self.replace(
                log=self.log[:kept],
                head=min(self.head, kept),
                on_disk=kept,
                flushing=None,
                has_failed=True,
                request=Map.fromkeys(PROCESSES, None),
                released=0,
                has_lost_release=kept < self.released,
            )

    # Properties

    @always
    def no_applied_entry_is_lost(self) -> bool:
        return self.log[: len(self.applied)] == self.applied

    @always
    def a_later_request_sees_a_release(self) -> bool:
        return not self.has_missed_release

    @sometimes
    def writers_share_a_flush(self) -> bool:
        awaited = {request.awaited for request in self.request.values() if request}
        return self.head == 0 and self.flushing == 2 and awaited == {1, 2}

    @sometimes
    def a_fault_loses_a_release(self) -> bool:
        return self.has_lost_release


@mutant(breaks="no_applied_entry_is_lost")
class ReadsBeyondHead(DatabaseFlush):
    """A process reads all entries that have been appended."""

    def readable(self) -> Log:
        return self.log


@mutant(breaks="no_applied_entry_is_lost")
class AsynchronousFlush(DatabaseFlush):
    """The transaction that moves the head commits like an append."""

    def is_durable(self, slot: int) -> bool:
        return True


@mutant(breaks="no_applied_entry_is_lost")
class LocalFlush(DatabaseFlush):
    """A flush waits for the disk, but not for the standby."""

    def is_durable(self, slot: int) -> bool:
        return slot <= self.on_disk


@mutant(breaks="a_later_request_sees_a_release")
class OnlyWritersFlush(DatabaseFlush):
    """A read returns the entries up to the head as it finds it."""

    def awaited_by_read(self) -> int:
        return 0
