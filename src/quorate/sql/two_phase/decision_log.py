"""The decision log: the record in the store of which transactions are committed.

The log consists of *decision counters*. Each is one key, owned by one process, and serves one
transaction at a time. A process has as many counters as it runs transactions concurrently.

    Transaction n of a counter is committed if and only if the counter reaches n.

A counter changes only in these ways, and never goes back:

                     decide (owner)
    create (owner)      +-----+      close (anyone)            delete (garbage collector)
    -------------->  open, count=n  --------------->  closed  --------------------------->  gone

`decide` commits transaction n + 1 by advancing the count. `close` aborts transaction n + 1 by
making the count final. Each is a compare-and-set that requires the counter to be open at n, and the
store applies writes one at a time, so at most one of the two succeeds. That is the single point at
which a transaction's outcome is fixed for all of its databases.

Why not one key for each transaction? An "aborted" key could never be deleted: a paused coordinator
might wake up a day later, find no key, and write "committed" for branches that were rolled back. A
decision here requires an existing, open counter, so deleting a closed one keeps late decisions out.
`tests/support/specs/key_per_transaction.py` shows the other design failing.

A transaction that began before a failover or a restore may have lost its decision. If an operator
or its own coordinator decides such a transaction, that *adoption* is recorded under a key of its
own, which is never changed or deleted. A clean restart of PostgreSQL also gives the store a new id,
but loses no decision, so recovery treats the counters of such a *complete* id like present ones.

A store has one log for each name, and users need the read and write permissions for that name.
"""

import enum
import secrets
import time
from collections import deque
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field

import msgspec

from quorate._util.decoding import decode_json
from quorate.client.blocking.client import Client
from quorate.client.operations import Condition, Key
from quorate.recipes.keys.lock_fence import detached
from quorate.recipes.keys.names import key_prefix
from quorate.sql.two_phase.ids import DEFAULT_LOG, TransactionId, log_tag
from quorate.store.api.errors import WrongStore
from quorate.store.api.items import Item, Items
from quorate.store.api.key_layout import DECISION_LOG_PREFIX
from quorate.store.api.messages import Operation
from quorate.store.api.results import WriteResult
from quorate.store.api.store_ids import lineage_of
from quorate.store.api.values import qualified_name


class Decision(enum.Enum):
    """The state of a transaction according to the store."""

    COMMITTED = "committed"
    ABORTED = "aborted"
    UNDECIDED = "undecided"
    FORGOTTEN = "forgotten"
    """The counter was deleted. Either all databases have committed, or none ever will."""
    FOREIGN = "foreign"
    """The transaction began with another store or decision log, which alone knows the decision."""


_ADOPTIONS = {b"committed": Decision.COMMITTED, b"aborted": Decision.ABORTED}
"""The values of the key that records an adoption."""


class CounterRecord(msgspec.Struct, frozen=True):
    """The value of a counter's key.

    Attributes:
        count: The number of the last committed transaction.
        closed: Whether the count is final.
        owed: For each database id, the number of the last committed transaction that wrote to that
            database. The counter must be kept until each shows the commit marker for that number.
            The last number suffices, because a counter is reused only after all branches of its
            earlier transactions have committed. A participant is listed by its identity, and must
            confirm that it has no branch of the counter left.
        written_at: The Unix time of the last write, by the writer's clock.
    """

    count: int = 0
    closed: bool = False
    owed: dict[str, int] = {}
    written_at: float = 0.0

    @classmethod
    def of(cls, item: Item) -> CounterRecord:
        """Decode the value of a counter's key."""
        record: CounterRecord = decode_json(item.value, cls)
        return record


@dataclass
class DecisionCounter:
    """The owner's copy of a counter. The key is created only when a transaction has to prepare."""

    store_id: int
    name: str
    record: CounterRecord = field(default_factory=CounterRecord)
    # The lambda looks the clock up on each call, because simulated hosts replace it.
    changed_at: float = field(default_factory=lambda: time.monotonic())

    @property
    def next_id(self) -> TransactionId:
        """The id of the only transaction that this counter can commit next."""
        return TransactionId(self.store_id, self.name, self.record.count + 1)


class DecisionLog:
    """Reads and writes the counters in the store, and pools the idle ones of this process.

    Args:
        client: The client of the store.
        reuse_s: Seconds after its last change for which a counter is reused. The garbage collector
            closes idle counters, and a transaction that used a closed one would be aborted.
        name: The name of the log, within the client's namespace.
        complete_ids: Returns the former ids of the store under which it has lost no write.
    """

    def __init__(
        self,
        client: Client,
        reuse_s: float,
        name: str = DEFAULT_LOG,
        complete_ids: Callable[[], Collection[int]] = frozenset,
    ) -> None:
        self._client = client
        self._complete_ids = complete_ids
        self._prefix = log_prefix(name)
        self._tag = log_tag(qualified_name(client.namespace, name))
        self._reuse_s = reuse_s
        self._idle: deque[DecisionCounter] = deque()
        self._store_id = 0
        self._read_from_id = 0  # of the store, at the latest read

    # For the process that owns a counter.

    def take(self) -> DecisionCounter:
        """Return an idle counter or a new one, for the exclusive use of one transaction."""
        is_current = self._store_id and self._store_id not in self._complete_ids()
        store_id = self._store_id if is_current else self._learn_store_id()
        while True:
            try:
                counter = self._idle.pop()
            except IndexError:
                return DecisionCounter(store_id, secrets.token_hex(8) + self._tag)
            if (
                counter.store_id == store_id
                and time.monotonic() - counter.changed_at < self._reuse_s
            ):
                return counter

    def release(self, counter: DecisionCounter) -> None:
        """Return a counter to the pool. See `Commit.release_counter` for when that is safe."""
        self._idle.append(counter)

    def create(self, counter: DecisionCounter) -> None:
        """Write a new counter to the store. This must complete before its first PREPARE is sent."""
        # Recovery takes a missing counter for a deleted one, and rolls its branches back. If a
        # branch could prepare first, recovery might do that while the coordinator was paused. The
        # coordinator would then create the counter, decide to commit, and commit the other branch.
        key = self._key(counter.next_id)
        counter.record = msgspec.structs.replace(counter.record, written_at=time.time())
        self._write(key.version == 0, key, counter.record, counter.store_id)

    def decide(self, counter: DecisionCounter, voter_ids: Iterable[str]) -> bool:
        """Commit the counter's next transaction. Return False if the counter is closed or gone."""
        id = counter.next_id
        key = self._key(id)
        owed = counter.record.owed | dict.fromkeys(voter_ids, id.number)
        record = CounterRecord(id.number, owed=owed, written_at=time.time())
        if not self._write(self._is_open(key, counter), key, record, counter.store_id):
            return False
        counter.record = record
        counter.changed_at = time.monotonic()
        return True

    def _is_open(self, key: Key, counter: DecisionCounter) -> Condition:
        """Return the condition that the counter is exactly as its owner last wrote it."""
        # The coordinator prepares branches in A and B, and is paused for 5 s. After 1 s, recovery
        # closes the counter and rolls back the branch in A. When the coordinator resumes, its
        # decision must fail, or it would commit in B alone. Comparing the whole value rejects the
        # decision if the counter is closed, and also if it has been deleted since.
        return key.value == msgspec.json.encode(counter.record)

    # For any process.

    def has_tag_of(self, id: TransactionId) -> bool:
        """Check whether a transaction began with a log of this name, in any store."""
        return id.log_tag == self._tag

    def began_before_copy(self, id: TransactionId) -> bool:
        """Check whether a transaction that was read as foreign began in this store's own past."""
        is_related = lineage_of(id.store_id) == lineage_of(self._read_from_id)
        return is_related and id.store_id < self._read_from_id and self.has_tag_of(id)

    def read(self, id: TransactionId) -> Decision:
        """Return the decision so far. UNDECIDED may still become COMMITTED, so never act on it."""
        return self._read(id)[0]

    def settle(self, id: TransactionId) -> Decision:
        """Return the final decision. An undecided transaction is aborted by closing its counter."""
        while True:
            decision, item = self._read(id)
            if item is None or decision is not Decision.UNDECIDED:
                return decision
            # The coordinator's decision may be in flight right now, and may win. So do not assume
            # that closing succeeded: read again, and report whichever write came first.
            self.close(item, id.store_id)

    def was_aborted_before_copy(self, id: TransactionId) -> bool:
        """Check whether this store has inherited the abort of a foreign transaction."""
        _, item = self._read(id)
        record = CounterRecord.of(item) if item else CounterRecord()
        return record.closed and record.count < id.number

    def adopt(self, id: TransactionId, decision: Decision) -> Decision:
        """Record a decision for a foreign transaction, and return the first one recorded."""
        # An operator's command may be killed after it has rolled back one of two branches. Without
        # this record, or if a second command could replace it, the other branch might be committed.
        key = Key(self._adoption_key(id))
        self._txn(key.version == 0, then=[key.put(decision.value)])
        return self.read(id)

    def items(self) -> list[Item]:
        """Return the counters that were created in this store, and not before a restore."""
        ids = self._learn_store_id(), *self._complete_ids()
        prefixes = tuple(f"{self._prefix}{id:x}.".encode() for id in ids)
        return [it for it in self._range(prefix=self._prefix) if it.key.startswith(prefixes)]

    def close(self, item: Item, store_id: int) -> None:
        """Make a counter's count final, unless the counter has changed since `item` was read."""
        # Recovery reads count 4. The coordinator then advances the count to 5, and commits its
        # branch in A. An unconditional write of "closed at 4" would now erase that decision, and
        # recovery would roll back the branch in B. With the condition, this write fails instead.
        key = Key(item.key)
        closed = msgspec.structs.replace(
            CounterRecord.of(item), closed=True, written_at=time.time()
        )
        self._write(key.value == item.value, key, closed, self._successor(store_id))

    def delete(self, item: Item, store_id: int) -> None:
        """Delete a closed counter. See `GarbageCollector` for when that is safe."""
        detached(self._client.delete, item.key, store_id=self._successor(store_id))

    def _read(self, id: TransactionId) -> tuple[Decision, Item | None]:
        key = self._prefix + id.counter_name
        # This read must be linearizable. A stale one could miss the counter, and recovery would
        # then roll back a branch of a committed transaction.
        items = self._range(key, key + "\0")  # unlike `get`, this returns the store id
        self._read_from_id = items.store_id
        item = items[0] if items else None
        record = CounterRecord.of(item) if item else None
        # The order of these tests matters. A store that was restored from a backup has a new id,
        # and lacks whatever was decided after the backup. A commit that it does show is real. But
        # an open or missing counter there proves nothing: the original store may have committed the
        # transaction later, and some databases may have followed.
        if record and record.count >= id.number:
            return Decision.COMMITTED, item
        if self._is_foreign(id, items.store_id):
            return self._read_adoption(id), item
        if record is None:
            return Decision.FORGOTTEN, item
        return Decision.ABORTED if record.closed else Decision.UNDECIDED, item

    def _read_adoption(self, id: TransactionId) -> Decision:
        key = self._adoption_key(id)
        items = self._range(key, key + "\0")
        return _ADOPTIONS.get(items[0].value if items else b"", Decision.FOREIGN)

    def _adoption_key(self, id: TransactionId) -> str:
        return f"{self._prefix}adopted/{id}"

    def _is_foreign(self, id: TransactionId, store_id: int) -> bool:
        # Suppose that billing and search share a database server, and billing crashes after it has
        # decided to commit. The recovery of search finds one of the branches, but no counter in
        # its own log. If that counted as FORGOTTEN, search would roll the committed branch back.
        is_own = id.store_id == store_id or id.store_id in self._complete_ids()
        return not (is_own and self.has_tag_of(id))

    def _successor(self, store_id: int) -> int:
        """Return the id that a write must name which concerns a counter of this id."""
        # Read the present id first. If the store is then replaced by one that lacks writes of the
        # counter, the write is rejected.
        if store_id not in self._complete_ids():
            return store_id
        present_id = self._learn_store_id()
        return present_id if store_id in self._complete_ids() else store_id

    def _key(self, id: TransactionId) -> Key:
        return Key(self._prefix + id.counter_name)

    def _write(self, condition: Condition, key: Key, record: CounterRecord, store_id: int) -> bool:
        # Each write names the store that it is meant for. Suppose a backup is taken while a counter
        # is open, recovery then closes the counter and rolls back, and the backup is restored. The
        # counter is open again, so without the id a paused coordinator's decision would succeed.
        #
        # The put names it too, because the transaction's own id also passes after a clean restart.
        # A decision made then would be missing from a copy of the stopped server, whose recovery
        # takes the former id for complete, and would roll back a committed transaction.
        put = msgspec.structs.replace(key.put(msgspec.json.encode(record)), store_id=store_id)
        try:
            return self._txn(condition, then=[put], store_id=store_id).succeeded
        except WrongStore:
            self._store_id = 0
            raise

    def _range(self, *bounds: str, prefix: str | None = None) -> Items:
        # An atomic function around a keyed transaction would conflict with its changes of the log.
        return detached(self._client.range, *bounds, prefix=prefix)

    def _txn(
        self, *conditions: Condition, then: list[Operation], store_id: int | None = None
    ) -> WriteResult:
        # The caller may be in a block of `lock.fenced()`. If that rejected a decision, and then the
        # closing of its counter, the branches would stay prepared and would keep their row locks.
        return detached(self._client.txn, *conditions, then=then, store_id=store_id)

    def _learn_store_id(self) -> int:
        # A new store gets its id with its first write.
        store_id = self._client.info().store_id
        self._store_id = store_id or self._txn(then=[Key(self._prefix).delete()]).store_id
        return self._store_id


def transaction_of(item: Item, number: int) -> TransactionId:
    """Return the id of the transaction with this number in the counter that `item` holds."""
    store, counter = item.key.decode().rpartition("/")[2].split(".")
    return TransactionId(int(store, 16), counter, number)


def log_prefix(name: str = DEFAULT_LOG) -> str:
    """Return the prefix of the counters of a decision log. Raises UsageError for a bad name."""
    return key_prefix(DECISION_LOG_PREFIX, name).decode()
