"""The counters of one replica. They are plain numbers, which cost a request next to nothing."""

from __future__ import annotations

from quorate._util.histogram import Histogram


class Statistics:
    """What a replica has done since it started.

    Attributes:
        writes: The commands that it has accepted from clients, including renewals of leases.
        reads: The reads that it has accepted.
        failed_writes: The batches of writes that it had accepted, and gave up as it lost the lead.
        leader_changes: How often it has learned of a leader after another one, or after none.
        write_latency: For each batch of writes, the time from its proposal until it was applied.
        read_latency: For each client in a round of reads, the time to confirm the leadership.
        fsyncs: The durations of the syncs of the log.
    """

    def __init__(self) -> None:
        self.writes = 0
        self.reads = 0
        self.failed_writes = 0
        self.leader_changes = 0
        self.write_latency = Histogram()
        self.read_latency = Histogram()
        self.fsyncs = Histogram()
