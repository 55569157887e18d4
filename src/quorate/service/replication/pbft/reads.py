"""Answers reads that were not ordered, from this replica's store alone.

The client compares the answers of the replicas. They leave the store's revision out, which travels
beside them; see `without_revision`. Anything unusual is declined, and the client then orders it.
"""

from __future__ import annotations

from collections.abc import Callable

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate.kernel import NodeId
from quorate.protocols.pbft.messages import Read, ReadReply
from quorate.service.api import messages
from quorate.service.api.errors import RequestFailed
from quorate.service.api.pbft.reads import without_revision
from quorate.service.replication.pbft import execution
from quorate.service.replication.pbft.ticker import time_of_day_ms
from quorate.service.store.work_limit import WorkLimit

_queries = msgspec.msgpack.Decoder(list[messages.Query])


class FastReads:
    """The read-only path of one replica.

    Args:
        executor: Has the store, and reads it as for an ordered query.
        has_due_lease: Whether a lease is over by this host's clock, but still in the store.
    """

    def __init__(self, executor: execution.Executor, has_due_lease: Callable[[], bool]) -> None:
        self._executor = executor
        self._machine = executor.machine
        self._has_due_lease = has_due_lease

    def reply(self, client: NodeId, read: Read) -> ReadReply:
        """The reply to a client's read."""
        try:
            result = self._answer(client, _queries.decode(read.op)) if self.is_current() else None
        except (RequestFailed, *DECODE_ERRORS):
            result = None
        return ReadReply(read.timestamp, result, self._machine.revision)

    def is_current(self) -> bool:
        """Whether ordering a read would leave the store as it is. The first batch gives the store
        its id, and each ends the leases that are due."""
        return bool(self._machine.store_id) and not self._has_due_lease()

    def _admit(self, client: NodeId, query: messages.Query) -> messages.Query:
        """The query as it is to be answered. Raises RequestFailed unless the client may ask it."""
        query.validate()
        # The store's time stands still while nothing is ordered, and tokens must expire anyway.
        now_ms = max(self._machine.now_ms, time_of_day_ms())
        return self._executor.access.authorize(client, query, now_ms / 1000)[0]

    def _answer(self, client: NodeId, queries: list[messages.Query]) -> bytes | None:
        budget = WorkLimit()
        room = execution.ANSWER_BYTES_MAX
        answers = []
        for query in queries:
            answer = self._executor.read(self._admit(client, query), budget)
            encoded = messages.encode_body(without_revision(query, answer))
            room -= len(encoded)
            if room < 0:
                return None
            answers.append(msgspec.Raw(encoded))
        return messages.encode_body(answers)
