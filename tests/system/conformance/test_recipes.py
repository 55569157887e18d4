"""One suite for the recipes, on real processes of each kind of service.

A scenario is a public coroutine function in the folder `scenarios`. It uses only the public API,
and knows of its back end only what `backends.DIFFERENCES` says. All scenarios of a test run at the
same time on one service, so that their waits overlap, and they share one failure of its leader.

To run only some, give a regular expression: `QUORATE_SCENARIO=semaphore pytest -k etcd-pause`.
"""

import asyncio
from pathlib import Path

import pytest

from campaigns.ledger import TTL_S, keep_pausing_holders
from support.servers.process import ProcessFault
from support.system.conformance.backends import DIFFERENCES
from support.system.conformance.scenarios import large_ranges
from support.system.conformance.services import running
from support.system.conformance.stage import perform
from support.system.conformance.suite import run_suite

SHORT_FORM = {
    ("folder", None),
    ("paxos", ProcessFault.KILL),
    ("pbft", None),
    ("pgbouncer", ProcessFault.KILL),
    ("etcd", ProcessFault.PAUSE),
}
MATRIX = [
    pytest.param(
        name,
        fault,
        id=f"{name}-{fault or 'calm'}",
        marks=() if (name, fault) in SHORT_FORM else pytest.mark.nightly,
    )
    for name in DIFFERENCES
    for fault in (None, *ProcessFault)
    # etcd's proxy keeps sending calls to a paused member, and renews all leases through one member.
    if (name, fault) != ("grpc_proxy", ProcessFault.PAUSE)
]


@pytest.mark.external("etcd-pause", "pgbouncer-kill")
@pytest.mark.parametrize(("name", "fault"), MATRIX)
def test_the_recipes_keep_their_promises(
    name: str, fault: ProcessFault | None, tmp_path: Path
) -> None:
    with running(name, tmp_path / "service") as backend:
        run_suite(backend, fault, tmp_path)


@pytest.mark.external("etcd", "postgres")
@pytest.mark.parametrize("name", ["folder", "paxos", "pbft", "postgres", "etcd"])
def test_an_atomic_function_checks_a_large_range_or_is_rejected(name: str, tmp_path: Path) -> None:
    with running(name, tmp_path / "service") as backend:
        asyncio.run(perform([large_ranges.a_range_is_checked_or_rejected], backend, None, tmp_path))


@pytest.mark.nightly
@pytest.mark.parametrize("name", DIFFERENCES)
def test_holders_that_are_paused_at_random_double_rows_unless_they_are_fenced(
    name: str, tmp_path: Path
) -> None:
    # Behind `etcd grpc-proxy`, a TTL must be at least 2 s, and a lease lasts some seconds longer.
    ttl_s = 3.0 if name == "grpc_proxy" else TTL_S
    # A row is doubled only if a pause falls between the holder's read and its write, and another
    # worker takes over in time. On a busy machine, a minute can pass without that. The fenced run
    # is repeated with the control, so that it always has twice the control's time to fail.
    with running(name, tmp_path / "service") as backend:
        for _ in range(5):
            fenced = keep_pausing_holders(backend.where, 2, fenced=True, ttl_s=ttl_s)
            assert fenced["rows"] > fenced["pauses"]
            assert fenced["doubled"] == 0
            if keep_pausing_holders(backend.where, 1, fenced=False, ttl_s=ttl_s)["doubled"]:
                return
    pytest.fail("the control without a fence doubled no row, so the fenced runs show nothing")
