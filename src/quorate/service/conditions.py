"""The conditions that need an operator's attention, as far as a single replica can tell.

This one list has the thresholds for `quorate doctor`, for the metric `quorate_condition`, and so
for the alerts in deploy/monitoring, each of which selects one series of that metric. Problems that
show only when replicas are compared, or over time, are found by the doctor and by Prometheus.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from typing import Generic, NamedTuple, TypeVar

from quorate._util.sizes import format_size
from quorate.service.api.messages import STORE_BYTES_MAX, Report
from quorate.service.sql.status import InDoubtStatus, OutboxStatus, Status

CERTIFICATE_DAYS_MIN = 30
CLIENTS_MIN = 900
CLIENTS_SHARE_MAX = 0.8
DISK_RESERVE_BYTES = 256 << 20
"""The free space that a disk should have besides the room for two snapshots."""
QUOTA_SHARE_MAX = 0.8
OVERSHOOT_BYTES = 20 << 20
"""How far a full store can exceed its quota: by the reserve for locks, and by one command."""
IN_DOUBT_MAX_S = 60
OUTBOX_DELAY_MAX_S = 300

CERTIFICATE_ADVICE = "run `quorate cert renew`, and copy each new file to its host"
QUOTA_ADVICE = "delete keys, or raise the quota with `quorate limits --quota`"

Subject = TypeVar("Subject", Report, Status)


class HealthCondition(NamedTuple, Generic[Subject]):
    """A kind of problem.

    Attributes:
        name: The `code` of the doctor's finding, and the label `condition` of the metric.
        problems: Yields a description of each problem of this kind.
        advice: What to do about it.
        is_warning: Whether the store nevertheless works as it should.
    """

    name: str
    problems: Callable[[Subject], Iterator[str]]
    advice: str
    is_warning: bool = False


def _damaged_files(report: Report) -> Iterator[str]:
    for file in report.scrub.damaged:
        yield f"the file {file} of {report.node} is damaged, so the replica could not restart"


def _repaired_files(report: Report) -> Iterator[str]:
    for file in report.scrub.repaired:
        yield f"the file {file} of {report.node} was damaged, and has been rewritten from memory"


def _low_disk_space(report: Report) -> Iterator[str]:
    if report.disk_free < 2 * report.used_bytes + DISK_RESERVE_BYTES:
        yield f"the disk of {report.node} has only {format_size(report.disk_free)} free"


def _store_full(report: Report) -> Iterator[str]:
    if 0 < report.quota_bytes < report.used_bytes:
        yield f"the store is full, and rejects new values: {_store_usage(report)}"


def _store_nearly_full(report: Report) -> Iterator[str]:
    if 0 < QUOTA_SHARE_MAX * report.quota_bytes <= report.used_bytes <= report.quota_bytes:
        yield f"the store is nearly full: {_store_usage(report)}"


def _store_usage(report: Report) -> str:
    usage = f"it uses {format_size(report.used_bytes)} of {format_size(report.quota_bytes)}"
    is_lowered = report.quota_bytes < report.configured_quota_bytes
    return f"{usage}, and the replicas have no memory for more" if is_lowered else usage


def _low_memory(report: Report) -> Iterator[str]:
    # PBFT ignores the f smallest limits, and a limit may have been lowered below the data.
    needed_bytes = max(report.quota_bytes, report.used_bytes - OVERSHOOT_BYTES)
    if 0 < report.capacity_bytes < needed_bytes and not _is_default_on_large_machine(report):
        yield f"{_memory(report)}, but the store may use {format_size(needed_bytes)}"


def _quota_lowered(report: Report) -> Iterator[str]:
    quota_bytes = report.configured_quota_bytes
    is_lowered = report.quota_bytes <= report.capacity_bytes < quota_bytes
    if is_lowered and not _is_default_on_large_machine(report):
        yield f"the quota of {format_size(quota_bytes)} does not fit: {_memory(report)}"


def _is_default_on_large_machine(report: Report) -> bool:
    """Nobody has asked for the default quota, so a laptop need not have room for all of it."""
    is_default = report.configured_quota_bytes == STORE_BYTES_MAX <= report.memory_bytes
    return is_default and report.used_bytes < QUOTA_SHARE_MAX * report.capacity_bytes


def _memory(report: Report) -> str:
    return (
        f"{report.node} has {format_size(report.memory_bytes)} of memory, which is enough for a "
        f"store of {format_size(report.capacity_bytes)}"
    )


def _users_at_quota(report: Report) -> Iterator[str]:
    for name in report.users_at_quota:
        user = f"the user {name!r}" if name else "a user"
        yield f"{user} has reached its quota, and its puts are rejected"


def _connection_limit(report: Report) -> Iterator[str]:
    if report.clients_max < CLIENTS_MIN or report.clients > CLIENTS_SHARE_MAX * report.clients_max:
        yield f"{report.node} can serve only {report.clients_max} clients, and has {report.clients}"


def _certificate_expiry(report: Report) -> Iterator[str]:
    days = (report.certificate_expires - report.clock) / 86_400
    if report.certificate_expires and days < CERTIFICATE_DAYS_MIN:
        when = "has expired" if days < 0 else f"expires in less than {days // 1 + 1:.0f} days"
        yield f"the certificate of {report.node}, or one of its CAs, {when}"


def _transaction_in_doubt(status: Status) -> Iterator[str]:
    if isinstance(status, InDoubtStatus) and (age_s := _age_s(status)) > IN_DOUBT_MAX_S:
        yield f"a transaction in database {status.name!r} has been in doubt for {age_s:,.0f} s"


def _outbox_late(status: Status) -> Iterator[str]:
    if isinstance(status, OutboxStatus) and (age_s := _age_s(status)) > OUTBOX_DELAY_MAX_S:
        yield f"a message in outbox {status.name!r} has been waiting for {age_s:,.0f} s"


def _dead_messages(status: Status) -> Iterator[str]:
    if isinstance(status, OutboxStatus) and status.dead:
        yield f"outbox {status.name!r} has {status.dead:,} messages that are no longer retried"


def _age_s(status: Status) -> float:
    return 0.0 if status.oldest is None else time.time() - status.oldest


REPLICA_CONDITIONS: tuple[HealthCondition[Report], ...] = (
    HealthCondition(
        "damaged_file",
        _damaged_files,
        "keep the replica running, so that it rewrites the file from memory. If this persists, "
        "free space on its disk and read its log",
    ),
    HealthCondition(
        "repaired_file",
        _repaired_files,
        "no data was lost, but check the disk. This is reported for an hour",
    ),
    HealthCondition("store_full", _store_full, f"{QUOTA_ADVICE}; see also `quorate user usage`"),
    HealthCondition("store_nearly_full", _store_nearly_full, QUOTA_ADVICE),
    HealthCondition(
        "low_memory",
        _low_memory,
        "give it more memory and restart it, before the system kills it; or delete keys, and run "
        "`quorate limits --quota`",
    ),
    HealthCondition(
        "quota_lowered",
        _quota_lowered,
        "puts are rejected beyond that size. Give it more memory and restart it, or confirm a "
        "smaller quota with `quorate limits --quota`",
        is_warning=True,
    ),
    HealthCondition(
        "user_at_quota",
        _users_at_quota,
        "see `quorate user usage`; delete its keys, or run `quorate role quota`",
    ),
    HealthCondition(
        "low_disk_space",
        _low_disk_space,
        "free some space; otherwise large writes will be rejected",
    ),
    HealthCondition(
        "connection_limit",
        _connection_limit,
        "raise its open-file limit: ulimit -n 65536, or LimitNOFILE=65536 in its unit file",
    ),
    HealthCondition(
        "certificate_expiry",
        _certificate_expiry,
        f"{CERTIFICATE_ADVICE}; if the CA expires, run `quorate rotate ca`, or renew your own CA",
    ),
)
"""The conditions that show in a replica's status report."""

STATUS_CONDITIONS: tuple[HealthCondition[Status], ...] = (
    HealthCondition(
        "transaction_in_doubt", _transaction_in_doubt, "its rows stay locked; run `quorate tx list`"
    ),
    HealthCondition("outbox_late", _outbox_late, "check that a relay is running, and read its log"),
    HealthCondition(
        "outbox_dead_messages",
        _dead_messages,
        "they hold back their keys; retry or discard them with `quorate outbox`",
    ),
)
"""The conditions that show in the records that recovery and outbox relays publish."""


def evaluate(report: Report, statuses: Sequence[Status]) -> dict[str, bool]:
    """Return whether each condition holds, by name."""
    return {condition.name: any(condition.problems(report)) for condition in REPLICA_CONDITIONS} | {
        condition.name: any(any(condition.problems(status)) for status in statuses)
        for condition in STATUS_CONDITIONS
    }
