"""Builds the table that `quorate status` shows, for each kind of store."""

from collections.abc import Mapping, Sequence

import msgspec

from quorate._util.progress import percent
from quorate._util.sizes import format_size
from quorate._util.type_preparation import prepared
from quorate.admin.doctor.slowness import diagnose_slowness
from quorate.errors import QuorateError
from quorate.store.api.errors import RequestFailed, StoreRetired
from quorate.store.api.key_layout import RETIRED_KEY
from quorate.store.api.messages import Get, WhoAmI
from quorate.store.api.name_patterns import NamePattern
from quorate.store.api.status_report import MemberRole, ReplicaRole, Report, SnapshotTransfer
from quorate.store.api.store_format import FORMAT
from quorate.store.api.users import Identity
from quorate.store.replication import foreign_replicas
from quorate.store.transports.etcd.url import EtcdUrl
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.postgres.url import PostgresUrl
from quorate.store.transports.target import StoreTarget
lazy from quorate.admin.doctor.postgres import DatabaseSurvey, diagnose_database, survey_database
lazy from quorate.store.transports.etcd.member_status import (
    HiddenStatus,
    MemberStatus,
    has_quorum,
    survey,
)

CLUSTER_HEADINGS = ("endpoint", "node", "role", "applied", "revision", "keys", "version", "format")
FOLDER_HEADINGS = ("folder", "state", "revision", "keys", "version", "format")
DATABASE_HEADINGS = (
    "endpoint",
    "database",
    "schema",
    "role",
    "version",
    "keys",
    "memory",
    "format",
)
ETCD_HEADINGS = ("endpoint", "member", "role", "version", "term", "revision", "size")
READ_TIMEOUT_S = 2.0
ETCD_TIMEOUT_S = 3.0


class StatusTable(msgspec.Struct, frozen=True):
    """The status of a store, as `quorate status` shows it.

    Attributes:
        headings: The names of the columns.
        rows: One row for each server.
        details: The full status of each server by endpoint, or None if it did not respond.
        warnings: Problems to print after the table.
        is_available: Whether the store can serve requests.
    """

    headings: Sequence[str]
    rows: Sequence[Sequence[str]]
    details: Mapping[str, object]
    warnings: Sequence[str]
    is_available: bool


async def cluster_status(target: StoreTarget) -> StatusTable:
    """Query the status of each of Quorate's own replicas."""
    replicas = await target.replicas()
    reports = reports_in(replicas)
    transfers = [
        f"{report.node} is catching up: {_progress(report.catching_up)}"
        for report in reports
        if report.catching_up is not None
    ]
    leader = next((report for report in reports if report.leads), None)
    retirement = await check_retired(target) if leader else None
    return StatusTable(
        headings=CLUSTER_HEADINGS,
        rows=[_row(replica.endpoint, replica.report, leader) for replica in replicas],
        details={
            replica.endpoint: replica.report and msgspec.structs.asdict(replica.report)
            for replica in replicas
        },
        warnings=[
            *sorted({replica.rejection for replica in replicas if replica.rejection}),
            *transfers,
            *(finding.problem for finding in diagnose_slowness(reports)),
            *(
                f"{problem}; {foreign_replicas.REMEDY}"
                for problem in foreign_replicas.problems_in(reports)
            ),
            *_problems(reports, leader),
            *sorted({report.warning for report in reports if report.warning}),
            *([str(retirement)] if retirement else []),
        ],
        is_available=leader is not None and retirement is None,
    )


async def check_retired(target: StoreTarget) -> StoreRetired | None:
    """Return the error with which replicas reject reads, if their store is retired."""
    # The replicas of a retired store still have a leader, so only a read reveals retirement.
    # Any key will do. We choose one that the user may read: a denied read would tell us
    # nothing, and would look like an intrusion to the operator.
    transport = target.transport()
    try:
        user = msgspec.convert(await transport.read(WhoAmI(), READ_TIMEOUT_S), prepared(Identity))
        if user.admin or user.read:
            key = b"" if user.admin else NamePattern.parse(user.read[0]).text
            await transport.read(Get(key or RETIRED_KEY), READ_TIMEOUT_S)
    except StoreRetired as error:
        return error
    except QuorateError:  # the reports of the replicas are all that is known
        pass
    finally:
        await transport.close()
    return None


def _problems(reports: Sequence[Report], leader: Report | None) -> list[str]:
    """Return why there is no leader, or why replicas of a Byzantine cluster do not vote."""
    problems = [report.problem for report in reports if report.problem]
    if leader is None:
        return problems[:1]
    return problems if leader.role is ReplicaRole.PRIMARY else []


def _progress(transfer: SnapshotTransfer) -> str:
    done = percent(transfer.copied_bytes, transfer.total_bytes)
    return f"{done}% of a snapshot of {format_size(transfer.total_bytes)} from {transfer.source}"


def _row(endpoint: str, report: Report | None, leader: Report | None) -> tuple[str, ...]:
    # Only the leader is sure to know the members, including those that do not respond.
    names = {address: node for node, address in leader.endpoints.items()} if leader else {}
    node = report.node if report else names.get(endpoint, "–")
    role = report.role if report else "no response"
    if leader and node in leader.foreign:
        role = "other store"
    if leader and node != "–" and leader.members.get(node) != MemberRole.VOTER:
        role += f" ({leader.members.get(node, 'not a member')})"
    if report is None:
        return (endpoint, node, role, "", "", "", "", "")
    counts = map(str, (report.applied, report.revision, report.keys))
    versions = report.version, _format(report.format, report.newest_format)
    return (endpoint, node, role, *counts, *versions)


def _format(format: int, newest_format: int) -> str:
    return f"{format} (can apply {newest_format})" if newest_format > format else str(format)


async def folder_status(target: StoreTarget) -> StatusTable:
    """Query the status of the process that serves a folder."""
    status = await cluster_status(target)
    # The name, the role and the ballot of the only replica mean nothing to a folder's user.
    replica = dict(zip(status.headings, status.rows[0], strict=True))
    state = "available" if status.is_available else "unavailable"
    row = (target.endpoints[0], state, *(replica[heading] for heading in FOLDER_HEADINGS[2:]))
    return msgspec.structs.replace(status, headings=FOLDER_HEADINGS, rows=[row])


async def database_status(url: PostgresUrl) -> StatusTable:
    """Query the status of a store in PostgreSQL. This needs the extra "postgres"."""
    try:
        survey = await survey_database(url)
    except RequestFailed as error:
        rows = [(endpoint, "", url.schema, "unavailable", *[""] * 4) for endpoint in url.endpoints]
        return StatusTable(
            DATABASE_HEADINGS, rows, dict.fromkeys(url.endpoints), [str(error)], False
        )
    return database_table(survey)


def database_table(survey: DatabaseSurvey) -> StatusTable:
    """Return the status of a store in PostgreSQL that has responded."""
    server, store = survey.server, survey.store
    role = "retired" if survey.is_retired else "primary"
    counts = str(store.keys), format_size(store.used_bytes), _format(store.format, FORMAT)
    return StatusTable(
        headings=DATABASE_HEADINGS,
        rows=[
            (server.endpoint, server.database, server.schema, role, server.server_version, *counts)
        ],
        details={server.endpoint: survey},
        warnings=[finding.problem for finding in diagnose_database(survey)],
        is_available=not survey.is_retired,
    )


async def etcd_status(url: EtcdUrl) -> StatusTable:
    """Query the status of each member of etcd. This needs the extra "etcd"."""
    members: dict[str, MemberStatus | HiddenStatus | None] = {}
    rows = []
    warnings = []
    is_served = False
    for endpoint, status in (await survey(url, ETCD_TIMEOUT_S)).items():
        if isinstance(status, HiddenStatus):
            warnings.append(f"etcd at {endpoint} shows its details only to the user root")
            members[endpoint] = status
            role = "available" if status.has_quorum else "has no quorum"
            rows.append((endpoint, "–", role, "", "", "", ""))
            is_served |= status.has_quorum
            continue
        if not isinstance(status, MemberStatus):
            warnings.append(str(status))
            members[endpoint] = None
            rows.append((endpoint, "–", "no response", "", "", "", ""))
            continue
        warnings += [f"etcd at {endpoint}: {error}" for error in status.errors]
        members[endpoint] = status
        role = "leader" if status.leads else "follower" if status.leader else "has no leader"
        counts = str(status.term), str(status.revision), format_size(status.size_bytes)
        rows.append((endpoint, status.member, role, status.version, *counts))
    shown = [member for member in members.values() if isinstance(member, MemberStatus)]
    is_served |= any(member.leads for member in shown)
    if not is_served and any(member.leader for member in shown):
        # The leader is not among the addresses, for example because a proxy chose a follower.
        is_served = await has_quorum(url, ETCD_TIMEOUT_S)
    return StatusTable(ETCD_HEADINGS, rows, members, warnings, is_available=is_served)
