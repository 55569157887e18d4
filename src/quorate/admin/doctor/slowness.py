"""Names the replicas whose disks or links are slow, for `quorate doctor` and `quorate status`."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.store.api.status_report import Report

SLOW_SYNC_S = 0.05
"""Even a rotating disk takes less than this for an fsync."""
HUNG_SYNC_S = 1.0
"""From here on, a replica is of no use to a majority, so the finding is more than a warning."""
LINK_FACTOR = 2
LINK_MARGIN_S = 0.02
"""A link is slow if its round trip is LINK_FACTOR times its baseline, plus this margin."""
SLOW_ROUND_TRIP_S = 0.5
"""No distance on Earth explains such a round trip, so it is slow whatever the baseline is."""
LINK_ADVICE = (
    "check the network for loss and congestion, and check whether a host is overloaded or keeps "
    "stalling"
)


def diagnose_slowness(reports: Sequence[Report]) -> Iterator[Finding]:
    """Yield the slow disks and the slow links, each with its figure."""
    for report in reports:
        if report.sync_s > SLOW_SYNC_S:
            is_hung = report.sync_s > HUNG_SYNC_S
            yield Finding(
                FindingCode.SLOW_DISK,
                f"the disk of {report.node} is slow{' or hangs' if is_hung else ''}: an fsync "
                f"takes {_milliseconds(report.sync_s)}",
                "check that disk, and what else writes to it; or move the replica to another disk",
                is_warning=not is_hung,
            )
    for problem in _slow_links(reports):
        yield Finding(FindingCode.SLOW_LINK, problem, LINK_ADVICE, is_warning=True)


def _slow_links(reports: Sequence[Report]) -> Iterator[str]:
    links_s: dict[frozenset[str], float] = {}
    limits_s = defaultdict[frozenset[str], float](lambda: SLOW_ROUND_TRIP_S)
    for report in reports:
        for peer, trip_s in report.round_trips_s.items():
            links_s[frozenset((report.node, peer))] = trip_s
        # The lower baseline of the two ends counts, because one may have started during the fault.
        for peer, baseline_s in report.baselines_s.items():
            link = frozenset((report.node, peer))
            limits_s[link] = min(limits_s[link], LINK_FACTOR * baseline_s + LINK_MARGIN_S)
    slow = {link for link, trip_s in links_s.items() if trip_s > limits_s[link]}
    unexplained = set(slow)
    for node in sorted({node for link in slow for node in link}):
        own = {link for link in links_s if node in link}
        if len(own) > 1 and own <= slow:
            unexplained -= own
            trip = _milliseconds(min(links_s[link] for link in own))
            yield f"all links of {node} are slow: a round trip takes at least {trip}"
    for link in sorted(unexplained, key=sorted):
        trip = _milliseconds(links_s[link])
        yield f"the link between {' and '.join(sorted(link))} is slow: a round trip takes {trip}"


def _milliseconds(seconds: float) -> str:
    return f"{1000 * seconds:,.0f} ms"
