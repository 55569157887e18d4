"""Serves reads that were not ordered, from this replica's store alone.

The client compares the responses of the replicas. The store's revision is sent separately, so that
responses can match although the revisions differ; see `without_revision`. In any unusual case, such
as an error, the replica declines, and the client has the read ordered instead.
"""

from collections.abc import Callable

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.type_preparation import prepared
from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Read, ReadReply
from quorate.store.api import framing, messages
from quorate.store.api.errors import RequestFailed
from quorate.store.api.pbft.reads import without_revision
from quorate.store.api.store_format import is_within
from quorate.store.replication.pbft import execution
from quorate.store.replication.pbft.ticker import time_of_day_ms
from quorate.store.state.work_limit import WorkLimit

_queries = msgspec.msgpack.Decoder(prepared(list[messages.Query]))


class FastReads:
    """The read-only path of one replica.

    Args:
        executor: Holds the store, and executes reads in the same way as ordered queries.
        has_due_lease: Whether a lease has expired by this host's clock, but is still in the store.
    """

    def __init__(self, executor: execution.Executor, has_due_lease: Callable[[], bool]) -> None:
        self._executor = executor
        self._machine = executor.machine
        self._has_due_lease = has_due_lease

    def reply(self, client: NodeId, read: Read) -> ReadReply:
        """Return the reply to a client's read."""
        try:
            result = self._respond(client, _queries.decode(read.op)) if self.is_current() else None
        except (RequestFailed, *DECODE_ERRORS):
            result = None
        return ReadReply(read.timestamp, result, self._machine.revision)

    def is_current(self) -> bool:
        """Return whether an ordered read would find the store as it is now."""
        # Leases expire only when a batch is executed. If a faulty primary ordered nothing,
        # unordered reads would keep showing the key of an expired lease. Declining makes the client
        # order its read, and that batch expires the lease. The first batch also sets the store id.
        return bool(self._machine.store_id) and not self._has_due_lease()

    def _admit(self, client: NodeId, query: messages.Query) -> messages.Query:
        """Return the query to execute. Raises RequestFailed if it is invalid or denied."""
        query.validate()
        # The store's time stands still while nothing is ordered, and tokens must expire anyway.
        now_ms = max(self._machine.now_ms, time_of_day_ms())
        return self._executor.access.authorize(client, query, now_ms / 1000)[0]

    def _respond(self, client: NodeId, queries: list[messages.Query]) -> bytes | None:
        budget = WorkLimit()
        room = execution.RESPONSE_BYTES_MAX
        responses = []
        for query in queries:
            if not is_within(self._machine.format, query):
                return None  # as a replica does that cannot decode the query
            response = self._executor.read(self._admit(client, query), budget)
            self._executor.statistics.count_reads_once(client, query)
            encoded = framing.encode_body(without_revision(query, response))
            room -= len(encoded)
            if room < 0:
                return None
            responses.append(msgspec.Raw(encoded))
        return framing.encode_body(responses)
