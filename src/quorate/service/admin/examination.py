"""Examines a running cluster: has its replicas check their files, and diagnoses their reports."""

from __future__ import annotations

import asyncio
import contextlib
import time

from quorate.service.admin.diagnosis import BrokenLinks, Finding, diagnose
from quorate.service.admin.job_diagnosis import diagnose_jobs
from quorate.service.api.errors import RequestFailed
from quorate.service.api.messages import Report, Status
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.rpc.admin import STATUS_TIMEOUT_S, send_request, status, survey_cluster
from quorate.service.connection_string import NO_CREDENTIALS, Credentials

SCRUB_WAIT_S = 10.0
"""How long to wait for replicas that check their files. Later findings show in the next run."""
POLL_INTERVAL_S = 0.1
RECONNECT_S = 1.5
"""How long replicas that have just started may take to reach each other."""


async def examine(
    endpoints: list[str], cluster: str = "", *, credentials: Credentials = NO_CREDENTIALS
) -> tuple[list[Finding], list[Report]]:
    """Return the problems of a cluster, and the status of each replica that answers."""
    earlier = await survey_cluster(endpoints, cluster, credentials=credentials)
    await asyncio.gather(
        *(_scrub(it.endpoint, credentials) for it in earlier if it.report and not it.via)
    )
    if any(isinstance(finding, BrokenLinks) for finding in diagnose(earlier)):
        await asyncio.sleep(RECONNECT_S)
    answers = await survey_cluster(endpoints, cluster, credentials=credentials)
    return list(diagnose(answers, earlier)), [it.report for it in answers if it.report]


async def examine_jobs(store: str) -> list[Finding]:
    """Return the problems of the jobs in a store, which is given as a client takes it."""
    try:
        async with AsyncClient(store) as client:
            return list(diagnose_jobs(await client.jobs()))
    except RequestFailed as error:
        return [Finding(f"the jobs could not be checked: {error}", "try `quorate jobs`")]


async def _scrub(endpoint: str, credentials: Credentials) -> None:
    """Let a replica check its files, and wait a while for that and for any repair."""
    deadline = time.monotonic() + SCRUB_WAIT_S
    with contextlib.suppress(RequestFailed):  # the next survey reports it
        await send_request(endpoint, Status(scrub=True), STATUS_TIMEOUT_S, credentials=credentials)
        while time.monotonic() < deadline:
            scrub = (await status(endpoint, credentials=credentials)).scrub
            if not (scrub.running or scrub.damaged):
                return
            await asyncio.sleep(POLL_INTERVAL_S)
