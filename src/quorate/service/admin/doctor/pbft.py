"""Finds the problems of a Byzantine cluster, and names the replicas that differ from the others.

No single report is believed. A value that f + 1 replicas give is that of a correct one, so a
replica with another value is faulty. A liar can hide from this, but cannot have another one named.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sequence
from itertools import combinations
from statistics import median_low
from typing import TypeVar

from quorate.service.admin.doctor.cluster import (
    TLS_ADVICE,
    BrokenLinks,
    Finding,
    diagnose_replica,
    diagnose_versions,
)
from quorate.service.api.errors import TlsError, Unauthenticated
from quorate.service.api.messages import ReplicaRole, Report
from quorate.service.client.rpc.admin import ReplicaStatus, reports_in
from quorate.service.client.rpc.pbft.untrusted_status import reached_by_a_correct_one
from quorate.service.config import Members

TOO_MANY_ADVICE = (
    "more replicas are faulty than this cluster tolerates: stop its clients, and restore a backup "
    "into a new cluster"
)

ValueT = TypeVar("ValueT", bound=Hashable)


def diagnose_byzantine(
    roster: Members,
    answers: Sequence[ReplicaStatus],
    earlier: Sequence[ReplicaStatus],
    results: Mapping[str, bytes],
) -> Iterator[Finding]:
    """All problems, the worst first.

    Args:
        roster: The cluster.
        answers: The status of each replica.
        earlier: A survey that ended before that one began.
        results: What each replica has answered to one request, which was ordered in between.
    """
    reports = reports_in(answers)
    faults_max = roster.faults_max
    yield from _differing(results, faults_max, "answers the same request differently")
    yield from _states(reports, faults_max)
    yield from _checkpoints(reports, faults_max)
    yield from _availability(roster, answers, results)
    yield from _views(reports, reports_in(earlier), faults_max)
    yield from _links(reports)
    yield from _clocks(answers, roster)
    yield from diagnose_versions(reports)
    for report in reports:
        if report.warning:
            yield Finding(report.warning, "read its log; this is only the word of one replica")
        yield from diagnose_replica(report)


def _recover(node: str) -> str:
    return f"reinstall its host, and run `quorate recover {node}`"


def agreed(values: Mapping[str, ValueT], faults_max: int) -> list[ValueT]:
    """The values that more replicas give than may lie. There is at most one if all is well."""
    return [value for value, count in Counter(values.values()).items() if count > faults_max]


def _differing(values: Mapping[str, Hashable], faults_max: int, what: str) -> Iterator[Finding]:
    """The replicas whose value is not the agreed one."""
    confirmed = agreed(values, faults_max)
    if len(confirmed) > 1:
        yield Finding(f"one group of replicas {what} from another", TOO_MANY_ADVICE)
    elif confirmed:
        others = ", ".join(sorted(node for node, it in values.items() if it == confirmed[0]))
        for node in sorted(node for node, value in values.items() if value != confirmed[0]):
            yield Finding(f"{node} is faulty: it {what} from {others}", _recover(node))


def _states(reports: Sequence[Report], faults_max: int) -> Iterator[Finding]:
    for seq in sorted({report.applied for report in reports}):
        states = {it.node: (it.revision, it.digest) for it in reports if it.applied == seq}
        yield from _differing(
            states, faults_max, f"describes the store after batch {seq} differently"
        )


def _checkpoints(reports: Sequence[Report], faults_max: int) -> Iterator[Finding]:
    """Replicas that have another checkpoint than the others, or have told the others so."""
    own = {report.node: report.checkpoints.get(report.node, {}) for report in reports}
    named: set[str] = set()
    for seq in sorted({seq for digests in own.values() for seq in digests}):
        digests = {node: its[seq] for node, its in own.items() if seq in its}
        for digest in agreed(digests, faults_max):
            for node in sorted(reports[0].members.keys() - named):
                heard = (it.checkpoints.get(node, {}).get(seq, digest) for it in reports)
                witnesses = sum(other != digest for other in heard)
                if digests.get(node, digest) != digest or witnesses > faults_max:
                    named.add(node)
                    problem = f"{node} is faulty: its checkpoint {seq} differs from the others'"
                    yield Finding(problem, _recover(node))


def _availability(
    roster: Members, answers: Sequence[ReplicaStatus], results: Mapping[str, bytes]
) -> Iterator[Finding]:
    names = {endpoint: node for node, endpoint in roster.clients().items()}
    is_serving = len(results) > roster.faults_max
    if not is_serving:
        needed = len(names) - roster.faults_max
        yield Finding(
            "the cluster executes no requests",
            f"{needed} replicas must be running, reach each other, and agree on the time; and "
            "clients must reach their `peer` addresses",
        )
    for answer in answers:
        node = names[answer.endpoint]
        if isinstance(answer.error, TlsError | Unauthenticated):
            advice = f"{TLS_ADVICE}. If only this replica is affected, {_recover(node)}"
            yield Finding(f"{node} cannot be asked: {answer.error}", advice)
        elif answer.report is None:
            yield Finding(
                f"{node} is missing: {answer.error}",
                "start it (quorate serve); if it is running, read its log, and look for a firewall "
                f"in between; if its data is lost: quorate recover {node}",
            )
        elif is_serving and node not in results:
            yield Finding(
                f"{node} is running, but has not answered a request that the others have answered",
                f"wait until it has caught up; if this persists, {_recover(node)}",
            )


def _views(
    reports: Sequence[Report], earlier: Sequence[Report], faults_max: int
) -> Iterator[Finding]:
    view = reached_by_a_correct_one(list(map(_view_of, reports)), faults_max)
    before = reached_by_a_correct_one(list(map(_view_of, earlier)), faults_max)
    advice = "read the logs: a primary is replaced if it is down or slow, or its clock is wrong"
    if view > before and len(earlier) > faults_max:
        yield Finding(f"the view has just changed, from {before} to {view}", advice)
    for report in reports:
        if report.role is ReplicaRole.CHANGING_VIEW:
            yield Finding(f"{report.node} waits for view {report.ballot} to begin", advice)
        elif _view_of(report) < view:
            yield Finding(
                f"{report.node} is still in view {report.ballot}, and has no vote in view {view}",
                "if this persists, restart the primary: all replicas join the next view",
            )
        elif report.role is ReplicaRole.CANDIDATE and len(reports) > 2 * faults_max:
            problem = f"{report.node} claims to be the primary, but the others do not follow it"
            yield Finding(problem, f"if this persists, {_recover(report.node)}")


def _view_of(report: Report) -> int:
    return int(report.ballot) if report.ballot.isdecimal() else 0


def _links(reports: Sequence[Report]) -> Iterator[Finding]:
    """Pairs of which both say that they are not linked."""
    pairs = [
        f"{one.node} and {other.node}"
        for one, other in combinations(reports, 2)
        if other.node not in one.linked and one.node not in other.linked
    ]
    if pairs:
        yield BrokenLinks(
            f"{', '.join(pairs)} do not reach each other",
            "open the ports of their `peer` addresses between them",
        )


def _clocks(answers: Sequence[ReplicaStatus], roster: Members) -> Iterator[Finding]:
    """Replicas whose clock is beyond the bound from that of a correct one."""
    timed = [answer for answer in answers if answer.report]
    bound_s = roster.clocks.max_skew
    for answer in timed:
        apart = [
            answer.ahead_s - other.ahead_s
            for other in timed
            if abs(answer.ahead_s - other.ahead_s) - answer.uncertainty_s - other.uncertainty_s
            > bound_s
        ]
        if answer.report and len(apart) > roster.faults_max:
            ahead_s = median_low(apart)
            yield Finding(
                f"the clock of {answer.report.node} is {abs(ahead_s):.2f} s "
                f"{'ahead of' if ahead_s > 0 else 'behind'} the others, but max_skew is "
                f"{bound_s:g} s",
                "run an NTP client (chrony, systemd-timesyncd) on its host: until then, it counts "
                "as one of the faulty replicas",
            )
