"""Finds the problems of a cluster in the status reports of its replicas."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import permutations
from statistics import median_low

import msgspec

from quorate._util.sizes import format_size
from quorate.service.api.errors import IncompatibleVersion, TlsError
from quorate.service.api.messages import MemberRole, ReplicaRole, Report
from quorate.service.client.rpc.admin import ReplicaStatus, reports_in

CLOCK_SKEW_MAX_S = 1.0
"""The greatest harmless difference between clocks: schedules and logs compare times of hosts."""
DISK_FREE_MIN = 256 << 20
CLIENTS_MIN = 900
SALVAGE_ADVICE = (
    "if the disks are lost for good, save what is left: see --survivor in `quorate backup --help`"
)
CERTIFICATE_DAYS_MIN = 30
CERTIFICATE_ADVICE = "run `quorate cert renew`, and copy each new file to its host"
TLS_ADVICE = f"check the connection string; if a certificate has expired, {CERTIFICATE_ADVICE}"
DIVERGENCE_ADVICE = (
    "a volume may have been rolled back, and the odd replica may hold writes that the others have "
    "lost. Stop it, save its data with `quorate backup FILE --survivor DIRECTORY`, and run "
    "`quorate member replace` on its host"
)


class Finding(msgspec.Struct, frozen=True):
    """A problem, and what to do about it."""

    problem: str
    advice: str


class BrokenLinks(Finding, frozen=True):
    """Members do not reach each other, which is normal for a moment after they start."""


def diagnose(
    answers: Sequence[ReplicaStatus], earlier: Sequence[ReplicaStatus] = ()
) -> Iterator[Finding]:
    """All problems, the worst first. `earlier` is a survey that ended before this one began."""
    mismatches = [
        answer.error for answer in answers if isinstance(answer.error, IncompatibleVersion)
    ]
    yield from (Finding(other.problem, other.advice) for other in mismatches)
    refusals = [answer.error for answer in answers if isinstance(answer.error, TlsError)]
    yield from (Finding(str(error), TLS_ADVICE) for error in refusals)
    answers = [answer for answer in answers if answer.error not in (*mismatches, *refusals)]
    if (mismatches or refusals) and not answers:
        return
    # A replica may answer at two addresses, such as localhost and 127.0.0.1.
    reports = [*{(report.cluster, report.node): report for report in reports_in(answers)}.values()]
    if not reports:
        reasons = dict.fromkeys(str(answer.error) for answer in answers)
        yield Finding(
            f"no replica answers: {'; '.join(reasons)}",
            "start the cluster (quorate up, or quorate serve on each host), or name the right one "
            "with --endpoints",
        )
        return
    yield from _leadership(reports)
    leader = next((report for report in reports if report.leads), None)
    names = {at: node for report in reports for node, at in report.endpoints.items()}
    all_answer = leader is not None and leader.members.keys() <= {report.node for report in reports}
    for answer in answers:
        if answer.report is None and all_answer:
            yield Finding(
                f"there is no member at {answer.endpoint}",
                "remove this address from --endpoints, and from QUORATE where your programs run",
            )
        elif answer.report is None:
            yield Finding(
                f"{names.get(answer.endpoint, 'a replica')} is missing: {answer.error}",
                "start it (quorate serve); if it is running, read its log, and look for a firewall "
                "in between; if its data is lost: quorate member replace",
            )
    if leader is not None:
        yield from _outsiders(leader, reports)
        yield from _broken_links(leader, reports)
    yield from _divergence(reports, reports_in(earlier))
    yield from _differences(reports)
    yield from _clocks([answer for answer in answers if answer.report])
    for report in reports:
        yield from diagnose_replica(report)


def diagnose_replica(report: Report) -> Iterator[Finding]:
    """The problems that a replica has by itself."""
    yield from _damage(report)
    yield from _resources(report)
    yield from _certificate(report)


def _certificate(report: Report) -> Iterator[Finding]:
    days = (report.certificate_expires - report.clock) / 86_400
    if report.certificate_expires and days < CERTIFICATE_DAYS_MIN:
        when = "has expired" if days < 0 else f"expires in less than {int(days) + 1} days"
        yield Finding(f"the certificate of {report.node} {when}", CERTIFICATE_ADVICE)


def _leadership(reports: Sequence[Report]) -> Iterator[Finding]:
    """Why there is no leader, if there is none."""
    if any(report.leads for report in reports):
        return
    known = max((report.members for report in reports), key=len)
    voters = [node for node, role in known.items() if role == MemberRole.VOTER]
    up = sorted({report.node for report in reports if report.node in voters})
    joining = sorted({report.node for report in reports if report.role == ReplicaRole.JOINING})
    blank = sorted({report.node for report in reports if not report.members} & {*voters})
    down = ", ".join(sorted({*voters} - {*up}))
    faults_max = (len(voters) - 1) // 3 if any(r.role == ReplicaRole.BACKUP for r in reports) else 0
    needed = (len(voters) + faults_max) // 2 + 1
    absent = sorted(known.keys() - {report.node for report in reports})
    # Replicas on copies of their data need all voters, and a majority of all members.
    copies_must_wait = len(up) < len(voters) or 2 * len(absent) >= len(known)
    if not voters:
        yield Finding(
            f"the cluster has not begun: so far, there is only {', '.join(joining)}",
            "start all replicas: a new cluster needs them all. If it was made from a folder, start "
            "n1 in that folder, where the data is. If all are running, compare the `peer` "
            "addresses and `secret` in their files. If all disks are empty: `quorate restore` a "
            "backup",
        )
    elif len(up) < needed:
        advice = f"start at least {needed - len(up)} of: {down}"
        if not faults_max:  # with PBFT, no single disk can be trusted
            advice += f"; {SALVAGE_ADVICE}"
        yield Finding(
            "there is no leader, so nothing can be written or read: "
            f"{len(up)} of {len(voters)} voters answer, but {needed} are needed",
            advice,
        )
    elif {(r.role, r.leader in up) for r in reports} == {(ReplicaRole.BACKUP, False)}:
        return  # with PBFT, a primary that has ended is replaced only when there is a request
    elif copies_must_wait and {*up} <= {*joining}:
        yield Finding(
            f"there is no leader: {', '.join(up)} seem to run on copies of their data, as "
            f"after a move, and wait for {', '.join(absent)}",
            "start the missing ones; if their data is lost or damaged: quorate member replace",
        )
    elif len(up) < len(voters) and joining:
        yield Finding(
            f"there is no leader, and {', '.join(joining)} may not vote yet: the disk there is "
            "new or out of date",
            f"start {down}, which will bring the disk up to date; {SALVAGE_ADVICE}",
        )
    else:
        yield _no_leader_despite_quorum({*voters}, up, blank, joining, needed)


def _no_leader_despite_quorum(
    voters: set[str], up: list[str], blank: list[str], joining: list[str], needed: int
) -> Finding:
    """Why there is no leader although enough voters answer."""
    if len(voters) - len(blank) < needed:
        return Finding(
            f"there is no leader: {', '.join(blank)} lost their disks, and the others are too few "
            "to let them in again",
            "if one of these disks still exists, start its replica on it, not on a copy; "
            f"{SALVAGE_ADVICE}",
        )
    if 0 < len(voters.difference(joining)) < needed:
        return Finding(
            f"there is no leader: {', '.join(joining)} seem to run on copies of their data, and "
            "the others are too few to let them in again",
            "if this persists, start them where their data was before; or, if these copies are "
            f"complete, move the data of the others, too; {SALVAGE_ADVICE}",
        )
    return Finding(
        f"there is no leader, although {len(up)} of {len(voters)} voters answer",
        "wait a second, and try again; if this persists, they do not reach each other: compare "
        "the `peer` addresses and `secret` in their files, and open these ports between them",
    )


def _outsiders(leader: Report, reports: Sequence[Report]) -> Iterator[Finding]:
    """Replicas that are running, but do not take part."""
    for report in reports:
        if report.cluster != leader.cluster:
            continue
        if report.node not in leader.members:
            yield Finding(
                f"{report.node} is running, but is no longer a member",
                "remove its TOML file, so that `quorate up` does not start it again, and end its "
                "process; or add it again: quorate member add",
            )
        elif report.role == ReplicaRole.JOINING:
            yield Finding(
                f"{report.node} is running, but has no vote yet",
                "wait until it has caught up; if this persists, read its log, and compare the "
                "`peer` addresses and `secret` in its file with those of the others",
            )


def _broken_links(leader: Report, reports: Sequence[Report]) -> Iterator[Finding]:
    """Members that do not reach each other. Nobody notices this while all others are up."""
    members = [r for r in reports if r.cluster == leader.cluster and r.node in leader.members]
    pairs = {
        " and ".join(sorted((one.node, other.node)))
        for one, other in permutations(members, 2)
        if one.linked is not None and other.node not in one.linked
    }
    if pairs:
        yield BrokenLinks(
            f"{', '.join(sorted(pairs))} do not reach each other: if another member fails, "
            "there may be no leader",
            "open the ports of their `peer` addresses between them, and compare these addresses "
            "and `secret` in their files",
        )


def _divergence(reports: Sequence[Report], earlier: Sequence[Report]) -> Iterator[Finding]:
    """Replicas with different histories. In a busy store they are rarely at the same slot, but
    there they compare their digests themselves, and warn."""
    for cluster, slot in sorted({(report.cluster, report.applied) for report in reports}):
        peers = [it for it in reports if (it.cluster, it.applied) == (cluster, slot)]
        states = _nodes_by_value([(f"{it.revision} {it.digest}", it.node) for it in peers])
        if len(states) > 1:
            groups = (" ".join(nodes) for nodes in sorted(states.values(), key=len))
            yield Finding(
                f"the replicas differ at slot {slot}: {' against '.join(groups)}", DIVERGENCE_ADVICE
            )
    # A new leader may still be learning what was decided, so it must have led in both surveys.
    terms = {(it.cluster, it.ballot) for it in earlier if it.role == ReplicaRole.LEADER}
    for leader in reports:
        if leader.role == ReplicaRole.LEADER and (leader.cluster, leader.ballot) in terms:
            for report in earlier:
                if report.cluster == leader.cluster and report.applied > leader.decided:
                    yield Finding(
                        f"the replicas differ: {report.node} has applied slot {report.applied}, "
                        f"but the log of the leader, {leader.node}, ends at {leader.decided}",
                        DIVERGENCE_ADVICE,
                    )


def _damage(report: Report) -> Iterator[Finding]:
    for file in report.scrub.damaged:
        yield Finding(
            f"the file {file} of {report.node} is damaged, so it could not start again",
            "keep it running: it rewrites the file from memory. If this persists, make room on its "
            "disk, and read its log",
        )
    for file in report.scrub.repaired:
        yield Finding(
            f"the file {file} of {report.node} was damaged, and has been rewritten from memory",
            "nothing is lost, but check its disk. This is reported for an hour",
        )


def _differences(reports: Sequence[Report]) -> Iterator[Finding]:
    """Replicas of different clusters, states or versions."""
    clusters = _nodes_by_value([(report.cluster, report.node) for report in reports])
    if len(clusters) > 1:
        yield Finding(
            f"these are different clusters: {_format_groups(clusters)}", "correct --endpoints"
        )
    for warning in sorted({report.warning for report in reports if report.warning}):
        yield Finding(warning, DIVERGENCE_ADVICE)
    yield from diagnose_versions(reports)


def diagnose_versions(reports: Sequence[Report]) -> Iterator[Finding]:
    """A problem if the replicas have different versions of Quorate."""
    versions = _nodes_by_value([(report.version, report.node) for report in reports])
    if len(versions) > 1:
        yield Finding(
            f"the versions differ: {_format_groups(versions)}",
            "bring all replicas to the same version, one at a time, the leader last",
        )


def _clocks(answers: Sequence[ReplicaStatus]) -> Iterator[Finding]:
    slow = min(answers, key=lambda answer: answer.ahead_s)
    fast = max(answers, key=lambda answer: answer.ahead_s)
    apart_s = fast.ahead_s - slow.ahead_s
    uncertainty_s = fast.uncertainty_s + slow.uncertainty_s
    # The median, because a replica of PBFT may lie about the setting.
    max_skew_s = median_low(report.max_skew for report in reports_in(answers))
    if apart_s - uncertainty_s > (max_skew_s or CLOCK_SKEW_MAX_S) and fast.report and slow.report:
        why = "schedules and logs depend on correct clocks, but locks do not"
        if max_skew_s:
            why = f"a replica whose clock is off by more than {max_skew_s:g} s counts as faulty"
        yield Finding(
            f"the clock of {fast.report.node} is {apart_s:.1f} s ahead of that of "
            f"{slow.report.node}",
            f"run an NTP client (chrony, systemd-timesyncd) on each host: {why}",
        )


def _resources(report: Report) -> Iterator[Finding]:
    if report.disk_free < DISK_FREE_MIN:
        yield Finding(
            f"the disk of {report.node} has {format_size(report.disk_free)} left",
            "free some space: otherwise, large writes are refused",
        )
    if report.clients_max < CLIENTS_MIN or report.clients > 0.9 * report.clients_max:
        yield Finding(
            f"{report.node} can serve {report.clients_max} clients, and has {report.clients}",
            "raise its limit on open files: ulimit -n 65536, or LimitNOFILE=65536 in its unit file",
        )


def _nodes_by_value(pairs: Sequence[tuple[str, str]]) -> dict[str, list[str]]:
    """The nodes for each value that they report."""
    return {key: [node for value, node in pairs if value == key] for key, _ in sorted(set(pairs))}


def _format_groups(groups: dict[str, list[str]]) -> str:
    return ", ".join(f"{key} ({' '.join(nodes)})" for key, nodes in groups.items())
