"""`quorate doctor`: diagnoses the problems of a cluster, and suggests fixes."""

import asyncio
from collections.abc import Sequence
from typing import Annotated

from quorate._util import terminal
from quorate._util.parameters import Argument, Json
from quorate.admin.doctor.checkup import check_up
from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.cli.service.databases import exit_on_database_error, read_source, read_url
from quorate.cli.service.options import Endpoints, Namespace, require_store
from quorate.cli.service.outbox import Database
from quorate.cli.units import time_option
from quorate.client.async_client import AsyncClient
from quorate.sql import two_phase
from quorate.store.transports.target import StoreAccess

Url = Annotated[
    str | None,
    Argument(
        metavar="URL",
        help="The URL of a database to check instead, or env:VARIABLE to read it from the "
        "environment.",
    ),
]


def doctor_command(
    url: Url = None,
    endpoints: Endpoints = "",
    namespace: Namespace = None,
    timeout: Annotated[float, time_option("How long to wait for jobs and objects.")] = 5.0,
    database: Database = None,
    json: Json = False,
) -> int:
    """Diagnose problems and suggest how to fix them. Exits with 1 if any problem is found.

    The command first checks that each address answers under its own name. It then detects
    unreachable replicas, a missing leader and its cause, broken links between replicas, diverged
    data, mismatched versions, full disks, a full store, clock skew, certificates and CAs that
    expire soon, a low limit on connections, and an outdated connection string. Each replica also
    verifies its files and repairs corrupt ones.

    In a Byzantine cluster, the command reports each replica whose responses or checkpoints differ
    from those of the other replicas.

    For a store in PostgreSQL, the command tries a write, and names any session that blocks the
    write. It also reports a full disk, asynchronous standbys, a recent failover, fsync being off, a
    connection pooler, failing notifications, clock skew, and a store or a log that grows too large.
    Warnings are marked with !, and do not change the exit code.

    The command reports each job that keeps failing, hangs, has no worker, or is defined by two
    programs. It reports transactions that are in doubt, and outbox messages that are late or dead.
    With --database, it also reports messages that have no relay.

    The command loads each replicated object and state machine, and reports those that are damaged,
    are not being compacted, or are nearing the store's quota. On etcd, only jobs and objects are
    checked.

    If you pass a database URL, the command checks only whether that database supports two-phase
    commit, and lists the settings to change. To check a store in that database, pass the URL in
    QUORATE instead.
    """
    if url is not None:
        return _check_database(read_url(url), json)

    source = read_source(database) if database else None
    target = require_store(endpoints)

    def connect() -> AsyncClient:
        where = target.with_access(endpoints, StoreAccess.INSPECT)
        return AsyncClient(where, namespace=namespace, timeout=timeout)

    examination = asyncio.run(check_up(target, connect, verifies=True, database=source))
    if not examination.covers_store:
        all_clear = "No job or object has a problem. Check the store with its own tools."
    else:
        reports = {report.node: report for report in examination.reports}
        leader = next((node for node, report in reports.items() if report.leads), "none")
        who = (
            f"{len(reports)} replicas respond, {leader} leads"
            if len(reports) > 1
            else "the store responds"
        )
        all_clear = f"{who}, and nothing is wrong."
    return _report(examination.findings, all_clear, json)


def _check_database(url: str, json: bool) -> int:
    with exit_on_database_error([url]):
        problems = two_phase.check_database(url)
    findings = [
        Finding(FindingCode.UNSUITABLE_DATABASE, problem.reason, problem.remedy)
        for problem in problems
    ]
    return _report(findings, "This database can take part in two-phase commit.", json)


def _report(findings: Sequence[Finding], all_clear: str, json: bool) -> int:
    """Print the findings, or the `all_clear` if there are none. Returns the exit code."""
    if json:
        terminal.print_json(findings)
    elif not findings:
        terminal.say(f"✓ {all_clear}")
    else:
        for finding in findings:
            mark = "!" if finding.is_warning else "✗"
            print(terminal.wrapped(f"{mark} {finding.problem}", "  "))
            print(terminal.wrapped(f"  → {finding.remedy}", "    "))
    return 0 if all(finding.is_warning for finding in findings) else 1
