"""`quorate doctor`: finds out what is wrong with a cluster, and what to do."""

from __future__ import annotations

import asyncio
import time

from quorate._util import terminal
from quorate.cli.service.options import Endpoints, replica_endpoints
from quorate.service.admin.diagnosis import BrokenLinks, diagnose
from quorate.service.client.rpc.admin import ReplicaStatus, survey_cluster
from quorate.service.config import DEFAULT_FOLDER, named_cluster

RECONNECT_S = 1.5
"""How long replicas that have just started may take to reach each other."""


def doctor_command(endpoints: Endpoints = DEFAULT_FOLDER, json: terminal.Json = False) -> int:
    """Check each replica, and say what is wrong and what to do. Exit code 1 if anything is wrong.

    This finds missing replicas, a missing leader and its cause, broken links, different states and
    versions, full disks, clocks that disagree, and a limit on open files that is too low.
    """
    answers = _ask_replicas(endpoints)
    if any(isinstance(finding, BrokenLinks) for finding in diagnose(answers)):
        time.sleep(RECONNECT_S)
        answers = _ask_replicas(endpoints)
    findings = list(diagnose(answers))
    if json:
        terminal.print_json(findings)
    elif findings:
        for finding in findings:
            print(terminal.wrapped(f"✗ {finding.problem}", "  "))
            print(terminal.wrapped(f"  → {finding.advice}", "    "))
    else:
        reports = {it.report.node: it.report for it in answers if it.report}
        leader = next(node for node, report in reports.items() if report.leads)
        who = (
            f"{len(reports)} replicas answer, {leader} leads" if len(reports) > 1 else "it answers"
        )
        terminal.say(f"✓ {who}, and nothing is wrong.")
    return 1 if findings else 0


def _ask_replicas(endpoints: str) -> list[ReplicaStatus]:
    return asyncio.run(survey_cluster(replica_endpoints(endpoints), named_cluster(endpoints)))
