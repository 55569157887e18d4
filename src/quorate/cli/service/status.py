"""`quorate status`: one row for each replica."""

from __future__ import annotations

import asyncio

import msgspec

from quorate._util import terminal
from quorate._util.progress import percent
from quorate._util.sizes import format_size
from quorate.cli.service.failures import UNAVAILABLE
from quorate.cli.service.options import Endpoints, resolve_store
from quorate.service.api.messages import Report, SnapshotTransfer
from quorate.service.client.rpc.admin import survey_cluster
from quorate.service.config import DEFAULT_FOLDER
from quorate.service.etcd import require_extra
from quorate.service.etcd_url import EtcdUrl
from quorate.service.location import find_etcd

HEADINGS = ("endpoint", "node", "role", "leader", "ballot", "applied", "revision", "keys")
ETCD_HEADINGS = ("endpoint", "member", "role", "version", "term", "revision", "size")
ETCD_TIMEOUT_S = 3.0


def status_command(endpoints: Endpoints = DEFAULT_FOLDER, json: terminal.Json = False) -> int:
    """Show the status of each replica; exit code 3 unless one of them leads."""
    if etcd := find_etcd(endpoints):
        return _show_etcd(etcd, json)
    answers = asyncio.run(survey_cluster(resolve_store(endpoints)))
    for error in sorted({answer.refusal for answer in answers if answer.refusal}):
        terminal.warn(f"quorate: {error}")
    by_endpoint = {answer.endpoint: answer.report for answer in answers}
    if json:
        terminal.print_json(
            {at: report and msgspec.structs.asdict(report) for at, report in by_endpoint.items()}
        )
    else:
        terminal.table(HEADINGS, [_row(at, report) for at, report in by_endpoint.items()])
    reports = [report for report in by_endpoint.values() if report is not None]
    for report in reports:
        if report.catching_up is not None:
            terminal.warn(f"{report.node} is catching up: {_progress(report.catching_up)}")
    for warning in sorted({report.warning for report in reports if report.warning}):
        terminal.warn(f"quorate: {warning}")
    return 0 if any(report.leads for report in reports) else UNAVAILABLE


def _show_etcd(url: EtcdUrl, json: bool) -> int:
    require_extra()
    from quorate.service.client.etcd.member_status import MemberStatus, survey  # needs the extra

    members: dict[str, MemberStatus | None] = {}
    rows = []
    for at, answer in asyncio.run(survey(url, ETCD_TIMEOUT_S)).items():
        if not isinstance(answer, MemberStatus):
            terminal.warn(f"quorate: {answer}")
            members[at] = None
            rows.append((at, "–", "no answer", "", "", "", ""))
            continue
        for error in answer.errors:
            terminal.warn(f"quorate: etcd at {at}: {error}")
        members[at] = answer
        role = "leader" if answer.leads else "follower" if answer.leader else "has no leader"
        counts = str(answer.term), str(answer.revision), format_size(answer.size_bytes)
        rows.append((at, answer.member, role, answer.version, *counts))
    if json:
        terminal.print_json(members)
    else:
        terminal.table(ETCD_HEADINGS, rows)
    return 0 if any(member and member.leads for member in members.values()) else UNAVAILABLE


def _progress(transfer: SnapshotTransfer) -> str:
    done = percent(transfer.copied_bytes, transfer.total_bytes)
    return f"{done}% of a snapshot of {format_size(transfer.total_bytes)} from {transfer.source}"


def _row(endpoint: str, report: Report | None) -> tuple[str, ...]:
    if report is None:
        return (endpoint, "–", "no answer", "", "", "", "", "")
    counts = map(str, (report.applied, report.revision, report.keys))
    return (endpoint, report.node, report.role, report.leader, report.ballot, *counts)
