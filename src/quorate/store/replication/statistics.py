"""The counters of one replica. They are plain numbers, which cost a request next to nothing."""

from quorate._util.histogram import Histogram
from quorate.store.api.messages import MONITORING_ID_MIN, REPEATED_QUERY_BIT, Query

READERS_MAX = 1_000
"""For how many clients of a PBFT replica the latest query is remembered."""


class Statistics:
    """What a replica has done since it started.

    Attributes:
        writes: The number of commands accepted from clients, including lease renewals.
        reads: The number of reads accepted from clients. A read that is repeated because its
            first response was not confirmed counts once.
        monitoring_reads: How many of those reads came from dashboards.
        client_confirmed_reads: The reads that a Paxos leader has served at once, for the client to
            confirm.
        leader_confirmed_reads: The reads that a Paxos leader has served after confirming them.
        ballot_requests: How often the replica has reported its ballot to a client.
        failed_writes: The number of accepted write batches that were aborted because the replica
            lost leadership or stalled.
        leader_changes: How often the replica has learned of a new leader.
        write_latency: For each batch of writes, the time from its proposal until it was applied.
        read_latency: For each client in a round of reads, the time to confirm the leadership.
        fsyncs: The durations of the syncs of the log.
    """

    def __init__(self) -> None:
        self.writes = 0
        self.reads = 0
        self.monitoring_reads = 0
        self.client_confirmed_reads = 0
        self.leader_confirmed_reads = 0
        self.ballot_requests = 0
        self.failed_writes = 0
        self.leader_changes = 0
        self.write_latency = Histogram()
        self.read_latency = Histogram()
        self.fsyncs = Histogram()
        self._latest_queries: dict[str, int] = {}  # by client, the least recent first

    def count_reads(self, query: Query) -> None:
        """Count the reads of a query that the replica has accepted."""
        if query.id & REPEATED_QUERY_BIT:
            return
        self.reads += len(query.reads)
        if query.id >= MONITORING_ID_MIN:
            self.monitoring_reads += len(query.reads)

    def count_reads_once(self, client: str, query: Query) -> None:
        """Count the reads of a PBFT client's query, unless that query was counted before."""
        # If the replies to a read differ or are late, the client has the same query ordered.
        latest = self._latest_queries.pop(client, 0)
        self._latest_queries[client] = max(latest, query.id)
        if len(self._latest_queries) > READERS_MAX:
            del self._latest_queries[next(iter(self._latest_queries))]
        if query.id > latest:
            self.count_reads(query)
