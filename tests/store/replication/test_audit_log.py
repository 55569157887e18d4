"""The lines of the audit log: their fields, their windows, and whose changes are written."""

import asyncio
from typing import Any

import pytest

from quorate.store.api import key_layout, messages, status_report
from quorate.store.api.users import ROOT_USER
from quorate.store.replication.audit_log import WINDOW_S, AuditLog, LoginPort, Origin
from quorate.store.state.audited_changes import LeaseRevoked
from support.store.audit_events import AuditEvents
from support.store.fakes import config_of, paxos_replicator
from support.virtual_time import in_virtual_time

LOCK_KEY = key_layout.LOCKS_PREFIX + b"shop/1"


@pytest.mark.parametrize(
    ("user", "change", "written"),
    [
        ("alice", LeaseRevoked(1, "", []), []),
        ("alice", LeaseRevoked(1, "", [LOCK_KEY]), ["lock.broken"]),
        ("alice", messages.RaiseTokens(5), ["fencing_tokens.raised"]),
        ("alice", messages.RaiseFormat(2), ["format.raised"]),
        (ROOT_USER, LeaseRevoked(1, "", []), ["lease.revoked"]),
        ("", LeaseRevoked(1, "", []), ["lease.revoked"]),
    ],
)
def test_only_a_change_that_needs_no_permission_is_left_out(
    user: str, change: Any, written: list[str], audit_events: AuditEvents
) -> None:
    replicator, _ = paxos_replicator(config_of())
    replicator.machine.users.apply(messages.AdoptRootToken("0" * 64))
    replicator.audit_change(change, Origin(user), 1)
    kinds = ("lock.broken", "lease.revoked", "fencing_tokens.raised", "format.raised")
    assert [kind for kind in kinds if audit_events.find(kind)] == written


@in_virtual_time
async def test_a_failed_login_is_an_event_for_operators_and_for_auditors(
    audit_events: AuditEvents,
) -> None:
    replicator, _ = paxos_replicator(config_of())
    replicator.log_failed_login(LoginPort.CLIENT, Origin(address="10.0.0.9"), "unknown token")
    assert replicator.events.count(status_report.EventKind.LOGIN) == 1
    assert len(audit_events.find("login.rejected", address="10.0.0.9")) == 1


@in_virtual_time
async def test_a_window_lasts_from_its_first_event(audit_events: AuditEvents) -> None:
    log = AuditLog("orders", "n1")
    log.connection_relayed("10.0.0.1")
    await asyncio.sleep(WINDOW_S / 2)
    log.flush()
    for _ in range(7):
        log.connection_relayed("10.0.0.2")
        await asyncio.sleep(0.3 * WINDOW_S)
    await asyncio.sleep(WINDOW_S)
    written = audit_events.find("connection.relayed", address="10.0.0.2")
    assert [event["count"] for event in written] == [1, 3, 1, 2]
