"""The decisions. A lane is a counter in the store that one transaction at a time advances.

Transaction n of a lane is committed if and only if the counter reaches n. A closed lane never
advances and a deleted one never comes back, so there are no abort records to keep or to forget.
"""

from __future__ import annotations

import enum
import secrets
import time
from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass, field

import msgspec

from quorate._util.decoding import decode_json
from quorate.service.api.errors import WrongStore
from quorate.service.api.items import Item, Items
from quorate.service.api.messages import LANES_PREFIX
from quorate.service.client.operations import Condition, Key
from quorate.service.client.sync_client import Client
from quorate.service.sql.two_phase.ids import TransactionId

PREFIX = f"{LANES_PREFIX.decode()}transactions/"
"""Users need the lock right for the name "transactions"."""


class Decision(enum.Enum):
    """The state of a transaction according to the store."""

    COMMITTED = "committed"
    ABORTED = "aborted"
    UNDECIDED = "undecided"
    FORGOTTEN = "forgotten"
    """The lane is gone: the transaction has committed in all databases, or it never can."""
    FOREIGN = "foreign"
    """The transaction began with another store, which alone could tell."""


class CounterRecord(msgspec.Struct, frozen=True):
    """The value of a lane's key.

    Attributes:
        count: The number of its last committed transaction.
        closed: Whether the count is final.
        owed: For each database, by id, the last committed transaction that wrote to it.
    """

    count: int = 0
    closed: bool = False
    owed: dict[str, int] = {}

    @classmethod
    def of(cls, item: Item) -> CounterRecord:
        """The record in a lane's item."""
        record: CounterRecord = decode_json(item.value, cls)
        return record


@dataclass
class DecisionCounter:
    """A lane as its owner knows it. It is in the store only once a transaction has prepared."""

    store_id: int
    name: str = field(default_factory=lambda: secrets.token_hex(8))
    record: CounterRecord = field(default_factory=CounterRecord)
    changed_at: float = field(default_factory=time.monotonic)

    @property
    def next_id(self) -> TransactionId:
        """The only transaction that the lane can commit next."""
        return TransactionId(self.store_id, self.name, self.record.count + 1)


class DecisionLog:
    """The lanes in a store, and those of them that this process owns and is not using.

    Args:
        client: The client of the store.
        reuse_s: Seconds for which an idle lane is used again. Later, it may have been closed.
    """

    def __init__(self, client: Client, reuse_s: float) -> None:
        self._client = client
        self._reuse_s = reuse_s
        self._idle: deque[DecisionCounter] = deque()
        self._store_id = 0

    # For the owner of a lane.

    def take(self) -> DecisionCounter:
        """An idle lane, or a new one."""
        store_id = self._store_id or self._learn_store_id()
        while True:
            try:
                counter = self._idle.pop()
            except IndexError:
                return DecisionCounter(store_id)
            if (
                counter.store_id == store_id
                and time.monotonic() - counter.changed_at < self._reuse_s
            ):
                return counter

    def release(self, counter: DecisionCounter) -> None:
        """Let a lane serve another transaction."""
        self._idle.append(counter)

    def create(self, counter: DecisionCounter) -> None:
        """Put a new lane into the store. This must precede its first PREPARE."""
        key = _key(counter.next_id)
        self._write(key.version == 0, key, counter.record, counter.store_id)

    def decide(self, counter: DecisionCounter, database_ids: Iterable[str]) -> bool:
        """Commit the lane's next transaction, unless the lane was closed or deleted."""
        id = counter.next_id
        key = _key(id)
        owed = counter.record.owed | dict.fromkeys(database_ids, id.number)
        record = CounterRecord(id.number, owed=owed)
        if not self._write(self._is_open(key, counter), key, record, counter.store_id):
            return False
        counter.record = record
        counter.changed_at = time.monotonic()
        return True

    def _is_open(self, key: Key, counter: DecisionCounter) -> Condition:
        return key.value == msgspec.json.encode(counter.record)

    # For anybody.

    def read(self, id: TransactionId) -> Decision:
        """The decision so far."""
        return self._read(id)[0]

    def settle(self, id: TransactionId) -> Decision:
        """The final decision. This aborts a transaction that is undecided."""
        while True:
            decision, item = self._read(id)
            if item is None or decision is not Decision.UNDECIDED:
                return decision
            self.close(item, id.store_id)

    def items(self) -> Items:
        """The lanes that began with the present store."""
        return self._client.range(prefix=f"{PREFIX}{self._learn_store_id():x}.")

    def close(self, item: Item, store_id: int) -> None:
        """Make the count of a lane final, unless the lane has changed since it was read."""
        key = Key(item.key)
        closed = msgspec.structs.replace(CounterRecord.of(item), closed=True)
        self._write(key.value == item.value, key, closed, store_id)

    def delete(self, item: Item, store_id: int) -> None:
        """Forget a closed lane."""
        self._client.delete(item.key, store_id=store_id)

    def _read(self, id: TransactionId) -> tuple[Decision, Item | None]:
        key = PREFIX + id.counter_name
        items = self._client.range(key, key + "\0")  # unlike `get`, this names the store
        item = items[0] if items else None
        record = CounterRecord.of(item) if item else None
        if record and record.count >= id.number:  # a restored copy may lack commits, never add any
            return Decision.COMMITTED, item
        if self._is_foreign(id, items.store_id):
            return Decision.FOREIGN, item
        if record is None:
            return Decision.FORGOTTEN, item
        return Decision.ABORTED if record.closed else Decision.UNDECIDED, item

    def _is_foreign(self, id: TransactionId, store_id: int) -> bool:
        return id.store_id != store_id

    def _write(self, condition: Condition, key: Key, record: CounterRecord, store_id: int) -> bool:
        put = key.put(msgspec.json.encode(record))
        try:
            return self._client.txn(condition, then=[put], store_id=store_id).succeeded
        except WrongStore:
            self._store_id = 0
            raise

    def _learn_store_id(self) -> int:
        # A new store gets its id with its first write.
        store_id = self._client.info().store_id
        self._store_id = store_id or self._client.txn(then=[Key(PREFIX).delete()]).store_id
        return self._store_id


def transaction_of(item: Item, number: int) -> TransactionId:
    """The transaction with this number in the lane that an item holds."""
    store, counter = item.key.decode().removeprefix(PREFIX).split(".")
    return TransactionId(int(store, 16), counter, number)


def _key(id: TransactionId) -> Key:
    return Key(PREFIX + id.counter_name)
