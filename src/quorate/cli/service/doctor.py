"""`quorate doctor`: finds out what is wrong with a cluster, and what to do."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from typing import Annotated

import typer

from quorate._util import terminal
from quorate.cli.service.databases import exit_on_database_error, read_url
from quorate.cli.service.options import Endpoints, require_store
from quorate.service.admin.doctor.findings import Finding, FindingCode
from quorate.service.admin.doctor.jobs import examine_jobs
from quorate.service.config import DEFAULT_FOLDER
from quorate.service.sql import two_phase

Url = Annotated[
    str | None,
    typer.Argument(
        metavar="[URL]",
        help="The URL of a database to check instead, or env:VARIABLE to read it from the "
        "environment.",
    ),
]


def doctor_command(
    url: Url = None, endpoints: Endpoints = DEFAULT_FOLDER, json: terminal.Json = False
) -> int:
    """Check each replica, and say what is wrong and what to do. Exit code 1 if anything is wrong.

    This finds missing replicas, a missing leader and its cause, broken links, replicas whose data
    or versions differ, full disks, clocks that disagree, certificates that expire soon, and a limit
    on open files that is too low. It also makes each replica read its files again, and repair
    damaged ones.

    In a Byzantine cluster, it names each replica whose answers or checkpoints differ from the
    others'.

    It names each job that keeps failing, hangs, or has no worker.

    With the URL of a database, it checks only whether that can take part in atomic commit, and
    names each setting to change.
    """
    if url is not None:
        return _check_database(read_url(url), json)
    findings, answers = asyncio.run(require_store(endpoints).examine())
    if any(report.leads for report in answers):
        findings += asyncio.run(examine_jobs(endpoints))
    if json:
        terminal.print_json(findings)
    elif findings:
        _print_findings(findings)
    else:
        reports = {report.node: report for report in answers}
        leader = next((node for node, report in reports.items() if report.leads), "none")
        who = (
            f"{len(reports)} replicas respond, {leader} leads"
            if len(reports) > 1
            else "the store responds"
        )
        terminal.say(f"✓ {who}, and nothing is wrong.")
    return 1 if findings else 0


def _check_database(url: str, json: bool) -> int:
    with exit_on_database_error([url]):
        problems = two_phase.check_database(url)
    findings = [
        Finding(FindingCode.UNSUITABLE_DATABASE, problem.reason, problem.remedy)
        for problem in problems
    ]
    if json:
        terminal.print_json(findings)
    elif findings:
        _print_findings(findings)
    else:
        terminal.say("✓ This database can take part in atomic commit.")
    return 1 if findings else 0


def _print_findings(findings: Sequence[Finding]) -> None:
    for finding in findings:
        print(terminal.wrapped(f"✗ {finding.problem}", "  "))
        print(terminal.wrapped(f"  → {finding.advice}", "    "))
