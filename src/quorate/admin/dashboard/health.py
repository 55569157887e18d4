"""The verdict in the dashboard's header, which summarizes the findings of `quorate doctor`."""

import asyncio
import contextlib
import math
import time
from collections.abc import Hashable
from typing import Literal, NamedTuple

import msgspec
from msgspec.structs import replace

from quorate.admin.doctor.checkup import check_up
from quorate.admin.doctor.findings import Examination, Finding, FindingCode
from quorate.client.async_client import AsyncClient
from quorate.store.transports.target import StoreTarget

INTERVAL_S = 5.0
"""The delay between two examinations, unless the replicas' roles change in the meantime."""
AGE_MAX_S = 30.0
"""The age at which an examination no longer counts, as after the page has been hidden."""
GREEN_AGE_MAX_S = 12.0
"""The same for one that has found no problem. The next may hang because the store does."""
WAIT_S = 0.5
"""How long a response waits for a new examination. The charts must not wait for a slow one."""

_OUTAGES = {
    FindingCode.STORE_RETIRED: "Retired",
    FindingCode.UNREACHABLE: "Unreachable",
    FindingCode.STORE_FULL: "Full",
    FindingCode.WRITES_BLOCKED: "Blocked",
    FindingCode.DIVERGED: "Diverged",
    FindingCode.TOO_MANY_FAULTS: "Too many faults",
    FindingCode.NO_PROGRESS: "No quorum",
}
_OF_PROGRAMS = ("job_", "run_", "fence_", "outbox_", "transaction_", "object_")
"""The prefixes of the codes of those problems that leave the store itself intact."""
_JOB_WARNINGS = {
    FindingCode.JOB_FAILING: "Needs attention",
    FindingCode.JOB_IN_GRACE_PERIOD: "Grace period",
    FindingCode.JOB_WORKERS_UNKNOWN: "Workers unknown",
}
"""The warnings which say that a job is not known to work, although nobody has paused it."""


class Health(msgspec.Struct, frozen=True):
    """A word for the header, its colour, and the findings behind it."""

    word: str
    tone: Literal["good", "warn", "bad", "plain"]
    findings: list[Finding] = []


def health_of(examination: Examination | None) -> Health:
    """Return the verdict. It is green only if `quorate doctor` would exit with 0."""
    if examination is None:
        return Health("Checking", "plain")
    findings = sorted(examination.findings, key=lambda finding: finding.is_warning)
    codes = {finding.code for finding in findings if not finding.is_warning}
    if not codes:
        for code, word in _JOB_WARNINGS.items():
            if any(finding.code is code for finding in findings):
                return Health(word, "warn", findings)
        return Health("Healthy", "good", findings)
    for code, word in _OUTAGES.items():
        if code in codes:
            return Health(word, "bad", findings)
    if not examination.is_available:
        return Health("No leader" if examination.reports else "Unavailable", "bad", findings)
    if all(code.startswith(_OF_PROGRAMS) for code in codes):
        return Health("Needs attention", "warn", findings)
    return Health("Degraded", "warn", findings)


class _Lie(NamedTuple):
    """The first finding against a faulty replica, its Unix time, and the replica's key then."""

    finding: Finding
    time: float
    key: str


class Examiner:
    """Repeats the examination of a store in the background, for as long as a page asks for it."""

    def __init__(self, client: AsyncClient) -> None:
        self._client = client
        self._task: asyncio.Task[Examination] | None = None
        self._roles: Hashable = None
        self._latest: Examination | None = None
        self._ended_at = -math.inf
        self._lies: dict[str, _Lie] = {}

    async def latest(self, target: StoreTarget, roles: Hashable = None) -> Examination | None:
        """Return the latest examination, or None if there is none that is still valid.

        `roles` describes the replicas as the page is about to show them.
        """
        if roles != self._roles:
            self._roles = roles
            self.stop()
            # Otherwise, the header would stay green above the card of a replica that has died.
            if health_of(self._latest).tone == "good":
                self._latest = None
        if self._task is None and time.monotonic() - self._ended_at >= INTERVAL_S:
            self._task = asyncio.create_task(self._examine(target))
            await asyncio.wait([self._task], timeout=WAIT_S)
        if (task := self._task) is not None and task.done():
            self._task = None
            self._latest = task.result()
        age_max_s = GREEN_AGE_MAX_S if health_of(self._latest).tone == "good" else AGE_MAX_S
        return self._latest if time.monotonic() - self._ended_at < age_max_s else None

    def caught_at(self, node: str) -> float | None:
        """Return the Unix time at which a replica was caught lying, unless it is recovered."""
        return self._lies[node].time if node in self._lies else None

    def stop(self) -> None:
        """Cancel the examination that is running. The next call of `latest` starts another."""
        if self._task is not None:
            self._task.cancel()
        self._task = None
        self._ended_at = min(self._ended_at, time.monotonic() - INTERVAL_S)

    async def _examine(self, target: StoreTarget) -> Examination:
        shared = contextlib.nullcontext(self._client)
        examination = await check_up(target, lambda: shared, verifies=False)
        self._ended_at = time.monotonic()
        return self._with_earlier_lies(examination)

    def _with_earlier_lies(self, examination: Examination) -> Examination:
        """A faulty replica need not lie each time, so it stays faulty until it has a new key."""
        keys = examination.keys
        self._lies = {
            node: lie for node, lie in self._lies.items() if keys.get(node, lie.key) == lie.key
        }
        others = []
        for finding in examination.findings:
            if not (node := finding.faulty):
                others.append(finding)
            elif node not in self._lies:
                problem = f"{finding.problem} (seen at {time.strftime('%Y-%m-%d %H:%M:%S %Z')})"
                self._lies[node] = _Lie(replace(finding, problem=problem), time.time(), keys[node])
        lies = [lie.finding for lie in self._lies.values()]
        return replace(examination, findings=[*lies, *others])
