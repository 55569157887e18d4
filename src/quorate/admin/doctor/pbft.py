"""Finds the problems of a PBFT cluster, and names the replicas that differ from the others.

No single report is trusted. A value that f + 1 replicas report comes from at least one correct
replica, so a replica with another value is faulty. A faulty replica can evade these checks by
reporting truthfully, but it cannot get a correct replica blamed.
"""

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sequence
from itertools import combinations
from statistics import median_low

from quorate.admin.doctor.cluster import (
    MISSING_ADVICE,
    TLS_ADVICE,
    denial_findings,
    diagnose_each_replica,
    diagnose_versions,
    name_findings,
    not_bootstrapped,
)
from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.store.api.errors import TlsError, Unauthenticated
from quorate.store.api.status_report import ReplicaRole, Report
from quorate.store.config.files import Members
from quorate.store.replication import foreign_replicas
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.native.replica_names import WrongReplica
from quorate.store.transports.replica_status import ReplicaStatus
from quorate.store.transports.untrusted_status import reached_by_a_correct_one

TOO_MANY_ADVICE = (
    "more replicas are faulty than this cluster tolerates; stop its clients, and restore a backup "
    "into a new cluster"
)


def diagnose_byzantine(
    members: Members,
    statuses: Sequence[ReplicaStatus],
    earlier: Sequence[ReplicaStatus],
    results: Mapping[str, bytes],
) -> Iterator[Finding]:
    """Yield all problems, the worst first.

    Args:
        members: The cluster's configuration.
        statuses: The status of each replica.
        earlier: A survey that ended before that one began.
        results: Each replica's result for one request, which was ordered between the surveys.
    """
    reports = reports_in(statuses)
    faults_max = members.faults_max
    # Up to f replicas may reject a valid token, but more than that include a correct one.
    if not reports and sum(isinstance(it.error, Unauthenticated) for it in statuses) > faults_max:
        yield from denial_findings(statuses)
        return
    # The other checks go on without these, or a faulty replica could hide all of their findings.
    yield from name_findings(statuses)
    statuses = [status for status in statuses if not isinstance(status.error, WrongReplica)]
    yield from _stores(reports, faults_max)
    # The other checks would call these replicas faulty or slow, and suggest the wrong remedy.
    excluded = {node for report in reports for node in report.foreign}
    excluded |= {report.node for report in reports if report.role is ReplicaRole.JOINING}
    reports = [report for report in reports if report.node not in excluded]
    statuses = [it for it in statuses if it.report is None or it.report.node not in excluded]
    yield from _differing(results, faults_max, "a different result for the same request")
    yield from _states(reports, faults_max)
    yield from _checkpoints(reports, faults_max)
    yield from _availability(members, statuses, results)
    yield from _views(reports, reports_in(earlier), faults_max)
    yield from _links(reports)
    yield from _clocks(statuses, members)
    yield from diagnose_versions(reports)
    yield from _warnings(reports, faults_max)
    yield from diagnose_each_replica(reports)


def _warnings(reports: Sequence[Report], faults_max: int) -> Iterator[Finding]:
    """Report the warnings of replicas. Only one that f + 1 replicas give is known to be true."""
    texts = {
        report.node: report.warning.removeprefix(f"{report.node} says: ") for report in reports
    }
    confirmed = agreed(texts, faults_max)
    for text in filter(None, confirmed):
        yield Finding(FindingCode.DIVERGED, text, "read the log of each replica that is named")
    for report in reports:
        if report.warning and texts[report.node] not in confirmed:
            advice = "read that replica's log; too few replicas have confirmed this warning"
            yield Finding(FindingCode.REPLICA_WARNING, report.warning, advice)


def _stores(reports: Sequence[Report], faults_max: int) -> Iterator[Finding]:
    """Report the replicas that have no store, another store, or no vote yet."""
    if len(reports) > faults_max and not any(report.store_id for report in reports):
        yield not_bootstrapped([report.node for report in reports])
        return
    for node in sorted({node for report in reports for node in report.foreign}):
        witnesses = ", ".join(report.node for report in reports if node in report.foreign)
        problem = foreign_replicas.describe(node, witnesses)
        yield Finding(FindingCode.FOREIGN_STORE, problem, foreign_replicas.REMEDY)
    for report in reports:
        if report.role is ReplicaRole.JOINING:
            yield Finding(
                FindingCode.NOT_VOTING,
                report.problem or f"{report.node} says that it does not vote",
                "start all replicas, each on its latest volume, and wait until it has caught up",
            )


def _recover(node: str) -> str:
    return f"reinstall its host, and run `quorate recover {node}`"


def agreed[ValueT: Hashable](values: Mapping[str, ValueT], faults_max: int) -> list[ValueT]:
    """Return the values that f + 1 replicas report. A healthy cluster has at most one."""
    return [value for value, count in Counter(values.values()).items() if count > faults_max]


def _differing(values: Mapping[str, Hashable], faults_max: int, what: str) -> Iterator[Finding]:
    """Report the replicas whose value is not the agreed one."""
    confirmed = agreed(values, faults_max)
    if len(confirmed) > 1:
        problem = f"one group of replicas reports {what} than another"
        yield Finding(FindingCode.TOO_MANY_FAULTS, problem, TOO_MANY_ADVICE)
    elif confirmed:
        others = ", ".join(
            sorted(node for node, reported in values.items() if reported == confirmed[0])
        )
        for node in sorted(node for node, value in values.items() if value != confirmed[0]):
            problem = f"{node} is faulty: it reports {what} than {others}"
            yield Finding(FindingCode.FAULTY_REPLICA, problem, _recover(node), faulty=node)


def _states(reports: Sequence[Report], faults_max: int) -> Iterator[Finding]:
    for seq in sorted({report.applied for report in reports}):
        states = {
            report.node: (report.revision, report.digest)
            for report in reports
            if report.applied == seq
        }
        yield from _differing(states, faults_max, f"a different state after batch {seq}")


def _checkpoints(reports: Sequence[Report], faults_max: int) -> Iterator[Finding]:
    """Report replicas that have a wrong checkpoint, or have announced one to f + 1 others."""
    own = {report.node: report.checkpoints.get(report.node, {}) for report in reports}
    named: set[str] = set()
    for seq in sorted({seq for digests in own.values() for seq in digests}):
        digests = {node: its[seq] for node, its in own.items() if seq in its}
        for digest in agreed(digests, faults_max):
            for node in sorted(reports[0].members.keys() - named):
                heard = (report.checkpoints.get(node, {}).get(seq, digest) for report in reports)
                witnesses = sum(other != digest for other in heard)
                if digests.get(node, digest) != digest or witnesses > faults_max:
                    named.add(node)
                    problem = f"{node} is faulty: its checkpoint {seq} differs from the others'"
                    yield Finding(FindingCode.FAULTY_REPLICA, problem, _recover(node), faulty=node)


def _availability(
    members: Members, statuses: Sequence[ReplicaStatus], results: Mapping[str, bytes]
) -> Iterator[Finding]:
    names = {endpoint: node for node, endpoint in members.clients().items()}
    is_serving = len(results) > members.faults_max
    if not is_serving:
        needed = len(names) - members.faults_max
        yield Finding(
            FindingCode.NO_PROGRESS,
            "the cluster is not executing requests",
            f"{needed} replicas must be running, reach each other and agree on the time, and "
            "clients must be able to reach their `peer` addresses",
        )
    for status in statuses:
        node = names[status.endpoint]
        if isinstance(status.error, TlsError | Unauthenticated):
            yield Finding(
                FindingCode.AUTHENTICATION_FAILED,
                f"{node} cannot be queried: {status.error}",
                f"{TLS_ADVICE}. If only this replica is affected, {_recover(node)}",
            )
        elif status.report is None:
            yield Finding(
                FindingCode.MISSING_REPLICA,
                f"{node} is missing: {status.error}",
                f"{MISSING_ADVICE} `quorate recover {node}`",
            )
        elif is_serving and node not in results:
            yield Finding(
                FindingCode.LAGGING_REPLICA,
                f"{node} is running, but did not respond to a request that the others executed",
                f"wait until it has caught up; if this persists, {_recover(node)}",
            )


def _views(
    reports: Sequence[Report], earlier: Sequence[Report], faults_max: int
) -> Iterator[Finding]:
    view = reached_by_a_correct_one(list(map(_view_of, reports)), faults_max)
    before = reached_by_a_correct_one(list(map(_view_of, earlier)), faults_max)
    advice = "read the logs: a primary is replaced if it is down or slow, or its clock is wrong"
    if view > before and len(earlier) > faults_max:
        problem = f"the view has just changed from {before} to {view}"
        yield Finding(FindingCode.VIEW_CHANGE, problem, advice)
    for report in reports:
        if report.role is ReplicaRole.CHANGING_VIEW:
            problem = f"{report.node} is waiting for view {report.ballot} to begin"
            yield Finding(FindingCode.VIEW_CHANGE, problem, advice)
        elif _view_of(report) < view:
            yield Finding(
                FindingCode.OLD_VIEW,
                f"{report.node} is still in view {report.ballot}, and cannot vote in view {view}",
                "if this persists, restart the primary, so that all replicas join the next view",
            )
        elif report.role is ReplicaRole.CANDIDATE and len(reports) > 2 * faults_max:
            yield Finding(
                FindingCode.FALSE_PRIMARY,
                f"{report.node} claims to be the primary, but the others do not follow it",
                f"if this persists, {_recover(report.node)}",
            )


def _view_of(report: Report) -> int:
    return int(report.ballot) if report.ballot.isdecimal() else 0


def _links(reports: Sequence[Report]) -> Iterator[Finding]:
    """Report the pairs of replicas in which both say that they are not connected."""
    pairs = [
        f"{one.node} and {other.node}"
        for one, other in combinations(reports, 2)
        if other.node not in one.linked and one.node not in other.linked
    ]
    if pairs:
        yield Finding(
            FindingCode.BROKEN_LINKS,
            f"{', '.join(pairs)} cannot reach each other",
            "open the ports of their `peer` addresses between them",
        )


def _clocks(statuses: Sequence[ReplicaStatus], members: Members) -> Iterator[Finding]:
    """Report replicas whose clock differs from that of f + 1 others by more than `max_skew`."""
    timed = [status for status in statuses if status.report]
    bound_s = members.clocks.max_skew
    for status in timed:
        apart = [
            status.ahead_s - other.ahead_s
            for other in timed
            if abs(status.ahead_s - other.ahead_s) - status.uncertainty_s - other.uncertainty_s
            > bound_s
        ]
        if status.report and len(apart) > members.faults_max:
            ahead_s = median_low(apart)
            yield Finding(
                FindingCode.CLOCK_SKEW,
                f"the clock of {status.report.node} is {abs(ahead_s):.2f} s "
                f"{'ahead of' if ahead_s > 0 else 'behind'} the others, but max_skew is "
                f"{bound_s:g} s",
                "run an NTP client (chrony, systemd-timesyncd) on its host; until then, it counts "
                "as one of the faulty replicas",
            )
