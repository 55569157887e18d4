"""Sanitizes the status reports of a PBFT cluster, some of which may come from faulty replicas.

A report is taken only as its replica's statement about itself. The membership comes from the signed
configuration, and a replica counts as the leader only if at least one correct replica agrees.
"""

import math
import time
from collections import Counter
from collections.abc import Sequence
from itertools import islice

from msgspec.structs import replace

from quorate._util.escaping import escaped
from quorate.store.api.status_report import (
    CredentialStatus,
    Latency,
    MemberRole,
    OperatorEvent,
    ReplicaRole,
    Report,
    ScrubStatus,
)
from quorate.store.api.users import Token
from quorate.store.config.files import Members

TEXT_LENGTH_MAX = 300
EVENTS_MAX = 25
"""The maximum number of events per replica, so that one cannot crowd out those of the others."""
FILES_MAX = 3
ENTRIES_MAX = 64
"""The maximum number of checkpoints, of message types, and of users, per replica."""
SECONDS_MAX = 1e10


def printable(text: str) -> str:
    """Return the start of a text, without characters that would control a terminal."""
    return escaped(text[:TEXT_LENGTH_MAX])[:TEXT_LENGTH_MAX]


def sanitized(report: Report, members: Members) -> Report:
    """Return the report of a member, without anything that could break or fool a display."""
    transfer = report.catching_up
    if transfer is not None:
        total = max(transfer.total_bytes, 1)
        copied = min(max(transfer.copied_bytes, 0), total)
        source = printable(transfer.source)
        transfer = replace(transfer, source=source, copied_bytes=copied, total_bytes=total)
    return replace(
        report,
        cluster=members.cluster,
        endpoints=members.clients(),
        peers={node: replica.peer for node, replica in members.replicas.items()},
        members=dict.fromkeys(sorted(members.replicas), MemberRole.VOTER),
        leader=report.leader if report.leader in members.replicas else "",
        linked=sorted(members.replicas.keys() & report.linked),
        foreign=sorted(members.replicas.keys() & report.foreign),
        problem=report.problem and f"{report.node} says: {printable(report.problem)}",
        ballot=printable(report.ballot)[:20],
        version=printable(report.version)[:20],
        warning=report.warning and f"{report.node} says: {printable(report.warning)}",
        clock=_seconds(report.clock),
        certificate_expires=_seconds(report.certificate_expires),
        write_latency=Latency(report.write_latency.count, _seconds(report.write_latency.sum_s)),
        read_latency=Latency(report.read_latency.count, _seconds(report.read_latency.sum_s)),
        scrub=ScrubStatus(
            report.scrub.running,
            list(map(printable, report.scrub.damaged[:FILES_MAX])),
            list(map(printable, report.scrub.repaired[:FILES_MAX])),
        ),
        events=[
            OperatorEvent(min(_seconds(event.time), time.time()), event.kind, printable(event.text))
            for event in report.events[-EVENTS_MAX:]
        ],
        catching_up=transfer,
        credentials=report.credentials and _printable_credentials(report.credentials),
        users_at_quota=list(map(printable, report.users_at_quota[:ENTRIES_MAX])),
        users_near_quota=list(map(printable, report.users_near_quota[:ENTRIES_MAX])),
        expiring_tokens=[
            Token(printable(token.id), printable(token.user), _seconds(token.expires or 0))
            for token in report.expiring_tokens[:ENTRIES_MAX]
        ],
        sync_s=_seconds(report.sync_s),
        round_trips_s={},  # only Paxos replicas measure them
        baselines_s={},
        max_skew=members.clocks.max_skew,
        sent={printable(kind): count for kind, count in islice(report.sent.items(), ENTRIES_MAX)},
        checkpoints={
            node: {seq: printable(digest) for seq, digest in islice(digests.items(), ENTRIES_MAX)}
            for node, digests in report.checkpoints.items()
            if node in members.replicas
        },
    )


def confirmed(report: Report, reports: Sequence[Report], faults_max: int) -> Report:
    """Return the report, without the statements that fewer than f + 1 replicas make.

    These are the statements that the replica leads, and that a peer has another store.
    """
    witnesses = Counter(node for other in reports for node in other.foreign)
    report = replace(report, foreign=[it for it in report.foreign if witnesses[it] > faults_max])
    followers = sum(other.leader == report.node for other in reports)
    if report.leads and followers <= faults_max:
        return replace(report, role=ReplicaRole.CANDIDATE)
    return report


def reached_by_a_correct_one(counts: Sequence[int], faults_max: int) -> int:
    """Return the highest count that at least one correct replica must have reached, or 0."""
    return max(sorted(counts)[: max(len(counts) - faults_max, 0)], default=0)


def _printable_credentials(status: CredentialStatus) -> CredentialStatus:
    # The lists stay complete, because a rotation compares them with the operator's files.
    return replace(
        status,
        secrets=list(map(printable, status.secrets)),
        revoked=list(map(printable, status.revoked)),
        certificate=printable(status.certificate),
        issuer=printable(status.issuer),
        authorities=list(map(printable, status.authorities)),
    )


def _seconds(value: float) -> float:
    return min(max(value, 0.0), SECONDS_MAX) if math.isfinite(value) else 0.0
