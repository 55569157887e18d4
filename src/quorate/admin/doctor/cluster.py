"""Finds the problems of a cluster in the status reports of its replicas."""

from collections.abc import Iterator, Sequence
from itertools import permutations
from statistics import median_low

from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.admin.doctor.slowness import diagnose_slowness
from quorate.admin.members.connection_update import listed_members
from quorate.server.conditions import CERTIFICATE_ADVICE, REPLICA_CONDITIONS
from quorate.store.api.errors import IncompatibleVersion, TlsError, Unauthenticated
from quorate.store.api.status_report import MemberRole, ReplicaRole, Report
from quorate.store.config.addresses import is_path
from quorate.store.config.connection_string import ConnectionString
from quorate.store.replication import foreign_replicas
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.native.replica_names import WrongReplica
from quorate.store.transports.replica_status import ReplicaStatus

CLOCK_SKEW_MAX_S = 1.0
"""The largest clock skew that is not reported. Schedules and logs compare times across hosts."""
SALVAGE_ADVICE = (
    "if the disks are permanently lost, save the remaining data: see --survivor in "
    "`quorate backup --help`"
)
TLS_ADVICE = f"check the connection string; if a certificate has expired, {CERTIFICATE_ADVICE}"
TOKEN_ADVICE = (
    "get a new token from an administrator, who runs `quorate token create USER`, and use the "
    "connection string that it prints"
)
MISSING_ADVICE = (
    "start the replica with `quorate serve`, or the program that embeds it; if it is running, "
    "read its log and check for a firewall; if its data is lost, run"
)
DIVERGENCE_ADVICE = (
    "a volume may have been rolled back, and the replica that differs may hold writes that the "
    "others have lost. Stop it, save its data with `quorate backup FILE --survivor DIRECTORY`, and "
    "run `quorate member replace` on its host"
)


def denial_findings(statuses: Sequence[ReplicaStatus]) -> list[Finding]:
    """Return a finding for each reason for which replicas have rejected the client's login."""
    errors = (status.error for status in statuses if isinstance(status.error, Unauthenticated))
    return [
        Finding(FindingCode.AUTHENTICATION_FAILED, f"the login is rejected: {why}", TOKEN_ADVICE)
        for why in dict.fromkeys(map(str, errors))
    ]


def name_findings(statuses: Sequence[ReplicaStatus]) -> list[Finding]:
    """Return a finding for each address that answers under another replica's name."""
    errors = (status.error for status in statuses if isinstance(status.error, WrongReplica))
    return [Finding(FindingCode.WRONG_REPLICA, error.problem, error.remedy) for error in errors]


def diagnose(
    statuses: Sequence[ReplicaStatus], earlier: Sequence[ReplicaStatus] = ()
) -> Iterator[Finding]:
    """Yield all problems, the worst first. `earlier` is a survey that ended before this began."""
    if misnamed := name_findings(statuses):  # the other checks would take them for stopped replicas
        yield from misnamed
        yield from diagnose_each_replica(reports_in(statuses))
        return
    mismatches = [
        status.error for status in statuses if isinstance(status.error, IncompatibleVersion)
    ]
    for mismatch in mismatches:
        yield Finding(FindingCode.INCOMPATIBLE_VERSION, mismatch.problem, mismatch.advice)
    tls_errors = [status.error for status in statuses if isinstance(status.error, TlsError)]
    for error in tls_errors:
        yield Finding(FindingCode.AUTHENTICATION_FAILED, str(error), TLS_ADVICE)
    statuses = [status for status in statuses if status.error not in (*mismatches, *tls_errors)]
    if (mismatches or tls_errors) and not statuses:
        return
    # A replica may respond at two addresses, such as localhost and 127.0.0.1.
    reports = [*{(report.cluster, report.node): report for report in reports_in(statuses)}.values()]
    if not reports and (denials := denial_findings(statuses)):
        yield from denials
        return
    if not reports:
        reasons = dict.fromkeys(str(status.error) for status in statuses)
        yield Finding(
            FindingCode.UNREACHABLE,
            f"no replica responds: {'; '.join(reasons)}",
            "start the cluster with `quorate up`, or with `quorate serve` or the program that "
            "embeds a replica on each host, which behind NAT needs QUORATE_NODE; or correct "
            "--endpoints",
        )
        return
    leader = next((report for report in reports if report.leads), None)
    if foreign := foreign_replicas.problems_in(reports):
        # The other checks compare the replicas, and would suggest remedies for a single store.
        for problem in foreign:
            yield Finding(FindingCode.FOREIGN_STORE, problem, foreign_replicas.REMEDY)
        if leader is None:
            return
        reports = [report for report in reports if report.node not in leader.foreign]
    yield from _leadership(reports)
    names = {at: node for report in reports for node, at in report.endpoints.items()}
    all_respond = leader is not None and leader.members.keys() <= {
        report.node for report in reports
    }
    for status in statuses:
        if status.report is None and all_respond:
            yield Finding(
                FindingCode.UNUSED_ADDRESS,
                f"there is no member at {status.endpoint}",
                "remove this address from --endpoints, and from QUORATE where your programs run",
            )
        elif status.report is None:
            yield Finding(
                FindingCode.MISSING_REPLICA,
                f"{names.get(status.endpoint, 'a replica')} is missing: {status.error}",
                f"{MISSING_ADVICE} `quorate member replace`",
            )
    if leader is not None:
        yield from _outsiders(leader, reports)
        yield from _broken_links(leader, reports)
    yield from _divergence(reports, reports_in(earlier))
    yield from _differences(reports)
    yield from _clocks([status for status in statuses if status.report])
    yield from diagnose_each_replica(reports)


def diagnose_connection(
    connection: ConnectionString, statuses: Sequence[ReplicaStatus]
) -> Iterator[Finding]:
    """Report the voters that a connection string does not list."""
    leader = next((report for report in reports_in(statuses) if report.leads), None)
    if leader is None or any(map(is_path, connection.endpoints)):
        return
    listed = listed_members(connection, leader.endpoints, statuses)
    missing = [
        f"{node} ({endpoint})"
        for node, endpoint in leader.endpoints.items()
        if node not in listed and leader.members.get(node) == MemberRole.VOTER
    ]
    if missing:
        # A user may name one replica for a single command, or a load balancer in front of all.
        has_other_address = listed != listed_members(connection, leader.endpoints, ())
        yield Finding(
            FindingCode.OUTDATED_CONNECTION_STRING,
            f"the connection string is outdated or incomplete: it lacks {', '.join(missing)}, so a "
            "program that starts while the listed hosts are down cannot find the cluster",
            f"change its hosts to {','.join((leader.endpoints | listed).values())}, also in "
            "QUORATE where your programs run",
            is_warning=has_other_address or not connection.cluster,
        )


def _diagnose_replica(report: Report) -> Iterator[Finding]:
    """Yield the problems that one replica's report shows on its own."""
    for condition in REPLICA_CONDITIONS:
        for problem in condition.problems(report):
            advice = condition.other_advice(report) or condition.advice
            yield Finding(FindingCode(condition.name), problem, advice, condition.is_warning)


def diagnose_each_replica(reports: Sequence[Report]) -> Iterator[Finding]:
    """Yield the problems of all reports. One that they share, such as a full store, comes once."""
    yield from dict.fromkeys(found for report in reports for found in _diagnose_replica(report))
    yield from diagnose_slowness(reports)


def not_bootstrapped(running: Sequence[str]) -> Finding:
    """Return the finding that none of the running replicas has a store."""
    return Finding(
        FindingCode.NOT_BOOTSTRAPPED,
        f"no replica has a store; running so far: {', '.join(running)}",
        "if this is the cluster's first start, start all replicas, and run `quorate "
        "bootstrap`. After a restore, give the first replica its restore file. Otherwise, "
        "mount the volumes that have the data, or run `quorate restore` with a backup",
    )


def _leadership(reports: Sequence[Report]) -> Iterator[Finding]:
    """Yield the reason why there is no leader, if there is none."""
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
    # Copies wait for all members. An empty disk can stand in for a learner, but not for a voter.
    awaited = sorted((known.keys() - {report.node for report in reports}) | {*blank})
    copies = [node for node in up if node not in blank]
    if not voters:
        yield not_bootstrapped(joining)
    elif len(up) < needed:
        advice = f"start at least {needed - len(up)} of: {down}"
        if not faults_max:  # with PBFT, no single disk can be trusted
            advice += f"; {SALVAGE_ADVICE}"
        yield Finding(
            FindingCode.NO_QUORUM,
            "there is no leader, so nothing can be written or read: "
            f"{len(up)} of {len(voters)} voters respond, but a quorum is {needed}",
            advice,
        )
    elif {(r.role, r.leader in up) for r in reports} == {(ReplicaRole.BACKUP, False)}:
        return  # PBFT replaces a failed primary only when there is a request
    elif awaited and len(copies) >= needed and {*up} <= {*joining}:
        yield Finding(
            FindingCode.COPIES_WAITING,
            f"there is no leader: {', '.join(copies)} seem to run on copies of their data, as "
            f"after a move, and are waiting for {', '.join(awaited)}",
            "start each of those on its copy, or stop all replicas and copy all directories once "
            f"more; {SALVAGE_ADVICE}",
        )
    elif len(up) < len(voters) and joining:
        yield Finding(
            FindingCode.STALE_DISK,
            f"there is no leader, and {', '.join(joining)} cannot vote yet because of a new or "
            "outdated disk",
            f"start {down}, which will bring that disk up to date; {SALVAGE_ADVICE}",
        )
    else:
        yield _no_leader_despite_quorum({*voters}, up, blank, joining, needed)


def _no_leader_despite_quorum(
    voters: set[str], up: list[str], blank: list[str], joining: list[str], needed: int
) -> Finding:
    """Return the reason why there is no leader although a quorum of voters responds."""
    if len(voters) - len(blank) < needed:
        return Finding(
            FindingCode.DISKS_LOST,
            f"there is no leader: {', '.join(blank)} lost their disks, and too few other replicas "
            "remain to readmit them",
            "if one of these disks still exists, start its replica on it, not on a copy; "
            f"{SALVAGE_ADVICE}",
        )
    if 0 < len(voters.difference(joining)) < needed:
        return Finding(
            FindingCode.TOO_MANY_COPIES,
            f"there is no leader: {', '.join(joining)} seem to run on copies of their data, and "
            "too few other replicas remain to readmit them",
            "if this persists, start them on their original data; or, if these copies are "
            f"complete, also move the data of the other replicas; {SALVAGE_ADVICE}",
        )
    return Finding(
        FindingCode.NO_LEADER,
        f"there is no leader, although {len(up)} of {len(voters)} voters respond",
        "retry in a second. If this persists, the replicas cannot reach each other: compare the "
        "`peer` addresses and `secret` in their files, and open the peer ports between them",
    )


def _outsiders(leader: Report, reports: Sequence[Report]) -> Iterator[Finding]:
    """Report the replicas that are running, but do not vote."""
    for report in reports:
        if report.cluster != leader.cluster:
            continue
        if report.node not in leader.members:
            yield Finding(
                FindingCode.NOT_A_MEMBER,
                f"{report.node} is running, but is no longer a member",
                "remove its TOML file, so that `quorate up` does not restart it, and stop its "
                "process; or add it again with `quorate member add`",
            )
        elif report.role == ReplicaRole.JOINING:
            yield Finding(
                FindingCode.NOT_VOTING,
                f"{report.node} is running, but cannot vote yet",
                "wait until it has caught up; if this persists, read its log, and compare the "
                "`peer` addresses and `secret` in its file with those of the other replicas",
            )


def _broken_links(leader: Report, reports: Sequence[Report]) -> Iterator[Finding]:
    """Report members that cannot reach each other, which goes unnoticed until another one fails."""
    members = [r for r in reports if r.cluster == leader.cluster and r.node in leader.members]
    pairs = {
        " and ".join(sorted((one.node, other.node)))
        for one, other in permutations(members, 2)
        if other.node not in one.linked
    }
    if pairs:
        yield Finding(
            FindingCode.BROKEN_LINKS,
            f"{', '.join(sorted(pairs))} cannot reach each other; if another member fails, "
            "there may be no leader",
            "open the ports of their `peer` addresses between them, and compare these addresses "
            "and `secret` in their files",
        )


def _divergence(reports: Sequence[Report], earlier: Sequence[Report]) -> Iterator[Finding]:
    """Report replicas whose histories differ.

    Under load, replicas are rarely at the same slot when they are queried. They then compare their
    digests among themselves, and report a warning.
    """
    for cluster, slot in sorted({(report.cluster, report.applied) for report in reports}):
        peers = [
            report for report in reports if (report.cluster, report.applied) == (cluster, slot)
        ]
        states = _nodes_by_value([(f"{peer.revision} {peer.digest}", peer.node) for peer in peers])
        if len(states) > 1:
            groups = (" ".join(nodes) for nodes in sorted(states.values(), key=len))
            problem = f"the replicas differ at slot {slot}: {' against '.join(groups)}"
            yield Finding(FindingCode.DIVERGED, problem, DIVERGENCE_ADVICE)
    # A new leader may still be learning what was decided, so it must have led in both surveys.
    terms = {
        (report.cluster, report.ballot) for report in earlier if report.role == ReplicaRole.LEADER
    }
    for leader in reports:
        if leader.role == ReplicaRole.LEADER and (leader.cluster, leader.ballot) in terms:
            for report in earlier:
                if report.cluster == leader.cluster and report.applied > leader.decided:
                    yield Finding(
                        FindingCode.DIVERGED,
                        f"the replicas differ: {report.node} has applied slot {report.applied}, "
                        f"but the log of the leader, {leader.node}, ends at {leader.decided}",
                        DIVERGENCE_ADVICE,
                    )


def _differences(reports: Sequence[Report]) -> Iterator[Finding]:
    """Report replicas of different clusters, states or versions."""
    clusters = _nodes_by_value([(report.cluster, report.node) for report in reports])
    if len(clusters) > 1:
        problem = f"the replicas belong to different clusters: {_format_groups(clusters)}"
        yield Finding(FindingCode.DIFFERENT_CLUSTERS, problem, "correct --endpoints")
    for warning in sorted({report.warning for report in reports if report.warning}):
        yield Finding(FindingCode.REPLICA_WARNING, warning, DIVERGENCE_ADVICE)
    yield from diagnose_versions(reports)


def diagnose_versions(reports: Sequence[Report]) -> Iterator[Finding]:
    """Report if the replicas run different versions of Quorate."""
    versions = _nodes_by_value([(report.version, report.node) for report in reports])
    if len(versions) > 1:
        yield Finding(
            FindingCode.DIFFERENT_VERSIONS,
            f"the versions differ: {_format_groups(versions)}",
            "upgrade all replicas to the same version, one at a time and the leader last",
        )


def _clocks(statuses: Sequence[ReplicaStatus]) -> Iterator[Finding]:
    slow = min(statuses, key=lambda status: status.ahead_s)
    fast = max(statuses, key=lambda status: status.ahead_s)
    apart_s = fast.ahead_s - slow.ahead_s
    uncertainty_s = fast.uncertainty_s + slow.uncertainty_s
    # Take the median, because a faulty PBFT replica may misreport the setting.
    max_skew_s = median_low(report.max_skew for report in reports_in(statuses))
    if apart_s - uncertainty_s > (max_skew_s or CLOCK_SKEW_MAX_S) and fast.report and slow.report:
        why = "schedules and logs depend on correct clocks, but locks do not"
        if max_skew_s:
            why = f"a replica whose clock is off by more than {max_skew_s:g} s counts as faulty"
        yield Finding(
            FindingCode.CLOCK_SKEW,
            f"the clock of {fast.report.node} is {apart_s:.1f} s ahead of that of "
            f"{slow.report.node}",
            f"run an NTP client (chrony, systemd-timesyncd) on each host: {why}",
        )


def _nodes_by_value(pairs: Sequence[tuple[str, str]]) -> dict[str, list[str]]:
    """Group the nodes by the value that they report."""
    return {key: [node for value, node in pairs if value == key] for key, _ in sorted(set(pairs))}


def _format_groups(groups: dict[str, list[str]]) -> str:
    return ", ".join(f"{key} ({' '.join(nodes)})" for key, nodes in groups.items())
