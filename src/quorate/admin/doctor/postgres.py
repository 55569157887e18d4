"""Finds the problems of a store in PostgreSQL, and of the server that keeps it."""

import contextlib
import time
from collections.abc import Iterator

import msgspec

from quorate._util.sizes import format_size
from quorate._util.threads import on_selector_loop
from quorate.admin.doctor.cluster import CLOCK_SKEW_MAX_S
from quorate.admin.doctor.findings import Finding, FindingCode, retired_finding
from quorate.server.conditions import QUOTA_ADVICE
from quorate.store.api import messages
from quorate.store.api.errors import (
    ACCESS_ERRORS,
    IncompatibleVersion,
    RequestFailed,
    StoreFull,
    TlsError,
)
from quorate.store.api.results import StoreInfo
from quorate.store.state.quotas import QUOTA_SHARE_MAX
from quorate.store.transports.postgres.admin import DatabaseFacts, WritesBlocked, describe
from quorate.store.transports.postgres.log_reader import read_store
from quorate.store.transports.postgres.notifications import POLL_MAX_S, POLL_S
from quorate.store.transports.postgres.snapshots import SNAPSHOT_SLOTS, bytes_between_snapshots
from quorate.store.transports.postgres.sql_table import open_table
from quorate.store.transports.postgres.table import Head, StoreMissing
from quorate.store.transports.postgres.url import PostgresUrl

RECENT_S = 3600
"""How long a failover is reported."""
SNAPSHOTS_MISSED_MAX = 3
TABLE_BYTES_MAX = 256 << 20
"""Tables below this size are not reported, however much of them is dead rows."""
# A logical subscriber, such as Debezium, is connected to a database, and cannot be promoted. Any
# role can see these columns, but not whether a particular standby is synchronous.
_COUNT_STANDBYS = (
    "SELECT count(*) FROM pg_stat_replication JOIN pg_stat_activity USING (pid) WHERE datid IS NULL"
)
_LIVE_BYTES = (
    "SELECT (SELECT coalesce(sum(length(entry)), 0) FROM {schema}.quorate_log) "
    "+ (SELECT coalesce(sum(length(data)), 0) FROM {schema}.quorate_snapshot)"
)


class DatabaseSurvey(msgspec.Struct, frozen=True):
    """The state of a store in PostgreSQL.

    Attributes:
        server: The properties of the server.
        head: The head of the store's log.
        store: The size and the limits of the store.
        is_retired: Whether the store has been retired.
        standbys: The number of standbys that stream from the server.
        live_bytes: The size of the entries and snapshots of all stores in the schema.
        ahead_s: The least by which the server's clock is ahead of this machine's, or behind it if
            this is negative.
        is_restarted: Whether the head is not intact only because of a clean restart.
    """

    server: DatabaseFacts
    head: Head
    store: StoreInfo
    is_retired: bool
    standbys: int
    live_bytes: int
    ahead_s: float
    is_restarted: bool = False


@on_selector_loop
async def survey_database(url: PostgresUrl) -> DatabaseSurvey:
    """Query the server, and load the store. This appends nothing. Raises RequestFailed."""
    server = await describe(url)
    with contextlib.closing(await open_table(url, False)) as table:
        sent_at = time.time()
        clock_s = await table.clock_ms() / 1000
        ahead_s = max(clock_s - time.time(), 0) + min(clock_s - sent_at, 0)
        ((standbys, live_bytes),) = await table.query(
            f"SELECT ({_COUNT_STANDBYS}), ({_LIVE_BYTES.format(schema=table.schema)})"
        )
        if (head := (await table.exchange(None, flush=False)).head) is None:
            raise StoreMissing(f"there is no store at {url}")
        is_restarted = not head.is_intact and bool(await table.restarted_instance())
        machine = await read_store(table, str(url))
    info = machine.read(messages.Info())
    assert isinstance(info, StoreInfo)
    counts = int(standbys or 0), int(live_bytes or 0)
    return DatabaseSurvey(server, head, info, machine.is_retired, *counts, ahead_s, is_restarted)


def diagnose_failure(error: RequestFailed) -> Finding:
    """Return the finding for a database that could not be surveyed or written."""
    if isinstance(error, WritesBlocked):
        return _blocked(error)
    if isinstance(error, StoreFull):
        problem, _, advice = str(error).rpartition("; ")
        return Finding(FindingCode.LOW_DISK_SPACE, f"a write has failed: {problem}", advice)
    if isinstance(error, IncompatibleVersion):
        return Finding(FindingCode.INCOMPATIBLE_VERSION, error.problem, error.advice)
    if isinstance(error, (*ACCESS_ERRORS, TlsError)):
        problem, _, advice = str(error).partition("; ")
        return Finding(FindingCode.AUTHENTICATION_FAILED, problem, advice or "check the URL")
    advice = "check the URL, and that the primary is running and can be reached from this machine"
    return Finding(FindingCode.UNREACHABLE, str(error), advice)


def _blocked(error: WritesBlocked) -> Finding:
    sessions = [
        f"session {session.pid} "
        f"({', '.join(filter(None, (session.role, session.application, session.state)))})"
        if session.pid
        else "a prepared transaction"
        for session in error.sessions
    ]
    if any(session.state.endswith("SyncRep") for session in error.sessions):
        advice = "start the synchronous standby, or remove it from synchronous_standby_names"
    else:
        advice = "let that transaction end, or end it with pg_terminate_backend(PID)"
    cause = " and ".join(sessions) or "a lock on Quorate's tables"
    return Finding(FindingCode.WRITES_BLOCKED, f"writes to the store wait for {cause}", advice)


def diagnose_database(survey: DatabaseSurvey) -> Iterator[Finding]:
    """Yield all problems, the worst first."""
    if survey.is_retired:
        yield retired_finding()
        return
    if not survey.server.fsync:
        yield Finding(
            FindingCode.FSYNC_OFF,
            "fsync is off, so a crash of the server's machine can lose commits unnoticed; a lock "
            "can then have two holders, and tokens can repeat",
            "set fsync = on in the server's configuration",
        )
    if not survey.server.is_logged:
        yield Finding(
            FindingCode.FSYNC_OFF,
            "one of Quorate's tables is UNLOGGED, so a crash or a failover empties it",
            "execute ALTER TABLE … SET LOGGED for quorate_head, quorate_log and quorate_snapshot",
        )
    yield from _size(survey)
    if abs(survey.ahead_s) > CLOCK_SKEW_MAX_S:
        direction = "ahead of" if survey.ahead_s > 0 else "behind"
        yield Finding(
            FindingCode.CLOCK_SKEW,
            f"the database's clock is {abs(survey.ahead_s):.1f} s {direction} that of this machine",
            "run an NTP client (chrony, systemd-timesyncd) on each host. Schedules follow the "
            "database's clock; slew it, because a step forward can expire locks early",
        )
    yield from _failover(survey.head, survey.is_restarted)
    yield from _deployment(survey)


def _size(survey: DatabaseSurvey) -> Iterator[Finding]:
    store, head, server = survey.store, survey.head, survey.server
    if store.used_bytes >= QUOTA_SHARE_MAX * store.quota_bytes:
        yield Finding(
            FindingCode.STORE_NEARLY_FULL,
            f"the store uses {format_size(store.used_bytes)} of its quota of "
            f"{format_size(store.quota_bytes)}",
            f"{QUOTA_ADVICE}. Every process holds the whole store, so move a large one to a "
            "cluster",
        )
    entries, size = head.slot - head.snapshot_slot, head.log_bytes - head.snapshot_log_bytes
    missed = max(entries / SNAPSHOT_SLOTS, size / bytes_between_snapshots(store.used_bytes))
    if missed > SNAPSHOTS_MISSED_MAX:
        yield Finding(
            FindingCode.COMPACTION_BEHIND,
            f"the log has {entries:,} entries ({format_size(size)}) since its latest snapshot, so "
            "new processes start slowly",
            "clients write snapshots between their requests, and may exit too soon for that: keep "
            "a program running that writes to the store, such as a worker",
        )
    if server.table_bytes > TABLE_BYTES_MAX + 10 * survey.live_bytes:
        yield Finding(
            FindingCode.COMPACTION_BEHIND,
            f"Quorate's tables take {format_size(server.table_bytes)}, but hold only "
            f"{format_size(survey.live_bytes)} of data",
            "end the oldest transaction in pg_stat_activity, which keeps VACUUM from working. New "
            "rows then reuse the space, and VACUUM FULL returns it",
        )


def _failover(head: Head, is_restarted: bool) -> Iterator[Finding]:
    ago_s = (head.current_ms - head.grace_until_ms + head.grace_ms) / 1000
    if not (head.is_intact or is_restarted):
        when = "since a program last used the store"
    elif head.grace_until_ms and ago_s < RECENT_S:
        when = f"less than {int(ago_s / 60) + 1} min ago"
        if (left_s := head.grace_ms / 1000 - ago_s) > 0:
            when = f"just now, so no new lock is granted for {left_s:.0f} s"
    else:
        return
    yield Finding(
        FindingCode.RECENT_FAILOVER,
        f"the database crashed, was failed over or was restored {when}",
        "after a failover or a restore, make sure that the old primary is stopped; the writes just "
        "before may be lost. Programs recover by themselves. This is reported for an hour",
        is_warning=True,
    )


def _deployment(survey: DatabaseSurvey) -> Iterator[Finding]:
    """Yield the drawbacks of how the database is set up, which an operator may have chosen."""
    server = survey.server
    if survey.standbys and not server.synchronous_standby_names:
        yield Finding(
            FindingCode.ASYNCHRONOUS_STANDBY,
            "replication is asynchronous, so a failover can lose the latest writes to the store",
            "locks and fencing tokens stay safe. If keys must not revert and scheduled runs must "
            "not repeat, set synchronous_standby_names",
            is_warning=True,
        )
    if server.notify_error is not None:
        yield Finding(
            FindingCode.NO_NOTIFICATIONS,
            f"notifications fail ({server.notify_error}), so waiters and watches poll, and can be "
            f"up to {POLL_S:g} s late",
            "all databases of a server share one queue of notifications. If it is full, end the "
            "session that has run LISTEN and stays in a transaction; the server's log names it",
            is_warning=True,
        )
    if server.is_pooled:
        yield Finding(
            FindingCode.NO_NOTIFICATIONS,
            f"notifications from {server.endpoint} cannot be relied on, as behind a pooler, so "
            f"waiters and watches poll, and can be up to {POLL_MAX_S:g} s late",
            "for prompt hand-overs, put the address of the database itself in the URL",
            is_warning=True,
        )
    if not server.has_timeline:
        yield Finding(
            FindingCode.NO_TIMELINE,
            "this role cannot read the server's timeline, so a clean restart counts as a failover",
            "grant it EXECUTE on pg_control_system, pg_current_wal_lsn and pg_walfile_name",
            is_warning=True,
        )
