"""`quorate status`: one row for each replica."""

from __future__ import annotations

import asyncio

import msgspec

from quorate._util import terminal
from quorate._util.progress import percent
from quorate.cli.service.failures import UNAVAILABLE
from quorate.cli.service.options import Endpoints, replica_endpoints
from quorate.errors import UsageError
from quorate.service.api.errors import IncompatibleVersion, TlsError, Unauthenticated
from quorate.service.api.messages import Report, SnapshotTransfer
from quorate.service.client.rpc.admin import survey_cluster
from quorate.service.config import DEFAULT_FOLDER
from quorate.service.location import named_cluster, resolve_credentials

HEADINGS = ("endpoint", "node", "role", "leader", "ballot", "applied", "revision", "keys")


def status_command(endpoints: Endpoints = DEFAULT_FOLDER, json: terminal.Json = False) -> int:
    """Show the status of each replica; exit code 3 unless one of them leads."""
    answers = asyncio.run(
        survey_cluster(
            replica_endpoints(endpoints),
            named_cluster(endpoints),
            credentials=resolve_credentials(endpoints),
        )
    )
    # These replicas do answer, so "no answer" alone would mislead.
    errors = {
        str(it.error)
        for it in answers
        if isinstance(it.error, UsageError | IncompatibleVersion | TlsError | Unauthenticated)
    }
    for error in sorted(errors):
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


def _progress(transfer: SnapshotTransfer) -> str:
    done = percent(transfer.copied_bytes, transfer.total_bytes)
    return f"{done}% of a snapshot of {transfer.total_bytes / 1e6:,.1f} MB from {transfer.source}"


def _row(endpoint: str, report: Report | None) -> tuple[str, ...]:
    if report is None:
        return (endpoint, "–", "no answer", "", "", "", "", "")
    counts = map(str, (report.applied, report.revision, report.keys))
    return (endpoint, report.node, report.role, report.leader, report.ballot, *counts)
