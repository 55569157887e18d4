"""Executes the operations on which the replicas of PBFT have agreed.

An operation is a list of requests. Each replica validates the requests when it executes them, all
in the same way.
"""

from __future__ import annotations

from collections.abc import Callable

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate.kernel import NodeId
from quorate.protocols.pbft.clock import TICK
from quorate.protocols.pbft.messages import Ordered
from quorate.protocols.pbft.state import Operation, Stamp, digest
from quorate.service.api import messages, store_ids
from quorate.service.api.errors import (
    Code,
    Compacted,
    InvalidArgument,
    Overloaded,
    RequestFailed,
    error_for,
)
from quorate.service.api.messages import ErrorResponse, encode_body
from quorate.service.api.pbft.credentials import Requests
from quorate.service.replication.pbft.access import AccessControl
from quorate.service.replication.statistics import Statistics
from quorate.service.replication.watchers import knows_revision
from quorate.service.store.sessions import IDLE_MS
from quorate.service.store.state_machine import StateMachine
from quorate.service.store.users import Caller
from quorate.service.store.work_limit import CHANGES_PER_UNIT, ENTRY_WORK, WorkLimit

ANSWER_BYTES_MAX = 1 << 20
"""The most that the answers to one operation may have together, apart from the items that writes
return. The budget of the operation limits those."""
PAGE_BYTES = ANSWER_BYTES_MAX // 4
"""The target size of a page. A page can exceed it by one item, and by a few bytes for each item."""
RESULT_BYTES_MAX = 32
"""The most that the result of a command needs in an answer, unless it has items."""

_NO_ROOM = "the answers to earlier requests have left no room"
_requests_decoder = msgspec.msgpack.Decoder(Requests)


class Executor:
    """Applies operations to a store, with the same answers on every correct replica.

    `offer_backup` lets a client fetch the store as it is now, and returns its digest.
    """

    def __init__(
        self,
        machine: StateMachine,
        access: AccessControl,
        offer_backup: Callable[[NodeId], messages.SnapshotPart],
        statistics: Statistics,
    ) -> None:
        self.machine = machine
        self.access = access
        self._agreed_access = access  # that of the latest batch
        self._offer_backup = offer_backup
        self._statistics = statistics

    def execute_batch(self, batch: Ordered) -> tuple[bytes, ...]:
        """Execute operations at the time that was agreed for them, and return their results."""
        if batch.stamp is not None:
            self.machine.store_id = self.machine.store_id or _first_store_id(batch, batch.stamp)
            self._agreed_access = self.access.under(batch.stamp.settings)
            self.advance_time(batch.stamp)
        return tuple([b"" if it.op == TICK else self.execute(it) for it in batch.operations])

    def advance_time(self, stamp: Stamp) -> None:
        """Move the store's time forward to a stamp, and end the leases that are certainly over."""
        self.machine.now_ms = max(self.machine.now_ms, stamp.time_ms)
        self.machine.expire_leases(stamp.margin_ms)

    def execute(self, operation: Operation) -> bytes:
        """Execute the requests in an operation, and return their encoded answers."""
        requests = _decode_requests(operation.op)
        if requests is None:
            return encode_body([ErrorResponse.of_frame(InvalidArgument("not a list of requests"))])
        self._agreed_access.adopt_root(operation.client)
        answers = []
        room = ANSWER_BYTES_MAX
        budget = WorkLimit()
        for request in requests:
            commands = len(request.commands) if isinstance(request, messages.Write) else 0
            # This is checked first, because a write must not be refused once it is executed.
            if room <= RESULT_BYTES_MAX * (1 + commands) or budget.is_spent:
                answer = encode_body(ErrorResponse.of(request, Overloaded(_NO_ROOM)))
            else:
                answer = encode_body(self._answer(operation.client, request, budget))
                if not commands and len(answer) > ANSWER_BYTES_MAX:
                    error = InvalidArgument("the answer is too long: ask for less, with a limit")
                    answer = encode_body(ErrorResponse.of(request, error))
                    room -= ANSWER_BYTES_MAX // 16  # limits how many of these one operation has
                elif not commands and len(answer) > room:  # it will fit into another operation
                    answer = encode_body(ErrorResponse.of(request, Overloaded(_NO_ROOM)))
                    room = 0
            room -= len(answer)
            answers.append(msgspec.Raw(answer))
        return encode_body(answers)

    def may_be_replayed(self, write: messages.Write) -> bool:
        """Whether a write is so old, by its client's clock, that its session may have been dropped.

        A faulty primary can order an old request again, and only the session recognizes it. For the
        same reason, closed sessions are never purged here.
        """
        is_old = 0 < write.expires_ms < self.machine.now_ms - IDLE_MS // 2
        return is_old and self.machine.sessions.is_full

    def admit_watch(self, client: NodeId, watch: messages.Watch) -> None:
        """Raise RequestFailed unless a client may have this watch, in the store as it is now."""
        self._admit_watch(self.access, client, watch)

    def _admit_watch(self, access: AccessControl, client: NodeId, watch: messages.Watch) -> None:
        messages.validate_bound(max(len(watch.start), len(watch.end)))
        access.authorize(client, watch, self.machine.now_ms / 1000)

    def _begin_watch(self, client: NodeId, watch: messages.Watch) -> messages.Changes:
        machine = self.machine
        self._admit_watch(self._agreed_access, client, watch)
        if watch.since != messages.NO_REVISION:
            if not knows_revision(machine, watch):
                raise Compacted(f"revision {watch.since} is of another store than this one")
            if watch.since < machine.keyspace.history.compacted:
                raise Compacted(f"the changes after revision {watch.since} are compacted")
        return messages.Changes(watch.id, machine.revision, False, [], True, machine.store_id)

    def _answer(
        self,
        client: NodeId,
        request: messages.Write | messages.Query | messages.Watch | messages.ReadSnapshot,
        budget: WorkLimit,
    ) -> (
        messages.Written
        | messages.ReadResponse
        | messages.Changes
        | messages.SnapshotPart
        | ErrorResponse
    ):
        authorize = self._agreed_access.authorize
        now_s = self.machine.now_ms / 1000
        try:
            if isinstance(request, messages.Watch):
                return self._begin_watch(client, request)
            if isinstance(request, messages.ReadSnapshot):
                authorize(client, request, now_s)
                budget.charge(ENTRY_WORK)  # hashing may take as long as all else together
                return self._offer_backup(client)
            request.validate()
            if isinstance(request, messages.Query):
                query, _ = authorize(client, request, now_s)
                return self.read(query, budget)
            _, caller = authorize(client, request, now_s)
            return self._write(client, request, budget, caller)
        except RequestFailed as error:
            return ErrorResponse.of(request, error)

    def read(self, query: messages.Query, budget: WorkLimit) -> messages.ReadResponse:
        """Answer a valid query. An answer beyond ANSWER_BYTES_MAX may be incomplete."""
        machine = self.machine
        # A query that only gets keys is the most frequent. It is cheap, and so is not charged for.
        get = machine.keyspace.get
        items = [get(read.key) for read in query.reads if type(read) is messages.Get]
        value_bytes = sum([len(item[0]) for item in items if item is not None])
        if len(items) == len(query.reads) and value_bytes <= ANSWER_BYTES_MAX:
            self._statistics.reads += len(items)
            return messages.ReadResponse(query.id, 0, machine.revision, items, machine.store_id)
        results = []
        size = 0
        for read in query.reads:
            if budget.is_spent:
                raise Overloaded(_NO_ROOM)
            if isinstance(read, messages.Range):
                since = machine.revision if read.revision is None else read.revision
                budget.charge(1 + machine.keyspace.history.count_after(since) // CHANGES_PER_UNIT)
            results.append(machine.read(read, PAGE_BYTES))
            size += len(encode_body(results[-1]))
            if size > ANSWER_BYTES_MAX:
                break  # it will be refused
        self._statistics.reads += len(results)
        return messages.ReadResponse(query.id, 0, machine.revision, results, machine.store_id)

    def _write(
        self, client: NodeId, write: messages.Write, budget: WorkLimit, caller: Caller | None
    ) -> messages.Written:
        if self.may_be_replayed(write):
            raise error_for(Code.DEADLINE_EXCEEDED, "the write is too old: set the client's clock")
        results = self.machine.write(write, client, budget, caller)
        self._statistics.writes += len(results)
        return messages.Written(write.session, write.first, results)


def _first_store_id(batch: Ordered, stamp: Stamp) -> int:
    """The id of a store that begins with this batch. Its random part comes from the names of the
    clients, so that all replicas compute the same."""
    return store_ids.new_id(stamp.time_ms, int.from_bytes(digest(batch.operations)))


def _decode_requests(encoded: bytes) -> Requests | None:
    """The requests in an operation, or None unless every replica would read the same ones."""
    try:
        requests: Requests = _requests_decoder.decode(encoded)
    except DECODE_ERRORS:
        return None
    # Transactions and unknown fields may be nested so deeply that only some replicas can decode
    # them.
    writes = (request for request in requests if isinstance(request, messages.Write))
    if any(_is_too_deep(command) for write in writes for command in write.commands):
        return None
    return requests if encode_body(requests) == encoded else None


def _is_too_deep(command: messages.Command | messages.Range, depth: int = 0) -> bool:
    """Whether a command, within `depth` transactions, nests more of them than is valid."""
    if not isinstance(command, messages.Txn):
        return False
    if depth >= messages.TRANSACTION_DEPTH_MAX:
        return True
    return any(_is_too_deep(it, depth + 1) for it in (*command.success, *command.failure))
