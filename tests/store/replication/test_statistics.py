"""The counters of a replica."""

from quorate.store.api.messages import MONITORING_ID_MIN, Get, Query
from quorate.store.replication.statistics import Statistics


def test_the_reads_of_dashboards_are_also_counted_separately() -> None:
    statistics = Statistics()
    statistics.count_reads(Query(1, [Get(b"k")] * 3))
    statistics.count_reads(Query(MONITORING_ID_MIN, [Get(b"k")] * 2))
    assert (statistics.reads, statistics.monitoring_reads) == (5, 2)
