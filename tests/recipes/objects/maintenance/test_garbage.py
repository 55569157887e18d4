"""What a sweep concludes from an object's manifest, without loading the object."""

import asyncio
from collections.abc import Iterable
from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from quorate.recipes.objects.calls.idempotency import DEFAULT_MARK_S, DEFAULT_PERIOD_S
from quorate.recipes.objects.maintenance.garbage import as_candidate
from quorate.recipes.state_machines.log import Expiry
from quorate.store.api.results import Space
from quorate.store.transports.kinds import find_target

NOW = 40_000 * DEFAULT_PERIOD_S
EARLIER, LATER = (NOW + periods * DEFAULT_PERIOD_S + DEFAULT_MARK_S for periods in (-1, 1))
"""Two times at which a table of keys with the default retention may expire."""


def next_snapshot_bytes(
    expiries: Iterable[Expiry], used_share: float, *, is_etcd: bool = False, is_full: bool = False
) -> int | None:
    """Return what a sweep expects to store, or None if it leaves the object alone.

    The object has a snapshot of 1000 bytes and no log, and the quota is 10,000 bytes.
    """
    target = find_target("n1:7000", "")
    target.meters_keys = not is_etcd
    space = Space("", used_share, is_own=True, free_bytes=round(10_000 * (1 - used_share)))
    log: Any = SimpleNamespace(
        name="till",
        prefix=b"till/",
        entries=b"till/log/",
        core=SimpleNamespace(target=target, space=AsyncMock(return_value=space)),
        count_keys=AsyncMock(return_value=0),
        exists=AsyncMock(return_value=True),
    )
    manifest: Any = SimpleNamespace(size=1000, expiries=expiries)
    found = asyncio.run(as_candidate(log, manifest, NOW, is_full=is_full, counts_results=True))
    return found and found.snapshot_bytes


@pytest.mark.parametrize(
    ("expiry", "used_share", "expected"),
    [
        pytest.param(Expiry(LATER, 400, False), 0.9, 600, id="short-room"),
        pytest.param(Expiry(LATER, 400, False), 0.1, None, id="enough-room"),
        pytest.param(Expiry(LATER + 60, 400, False), 0.9, None, id="chosen-retention"),
        pytest.param(Expiry(LATER, 400, True), 0.9, None, id="part-of-a-transaction"),
        pytest.param(Expiry(EARLIER, 400, False), 0.9, 600, id="expired-keys-count-once"),
    ],
)
def test_results_are_garbage_only_if_they_may_be_discarded(expiry, used_share, expected):
    assert next_snapshot_bytes([expiry], used_share) == expected


@pytest.mark.parametrize(
    ("expired_bytes", "used_share", "is_full", "expected"),
    [
        pytest.param(499, 0.75, False, None, id="little-garbage"),
        pytest.param(500, 0.75, False, 500, id="half-of-the-snapshot"),
        pytest.param(499, 0.76, False, 501, id="crowded"),
        pytest.param(499, 0.75, True, 501, id="a-call-has-found-no-room"),
    ],
)
def test_etcd_gets_a_snapshot_for_little_garbage_only_if_room_is_needed(
    expired_bytes, used_share, is_full, expected
):
    """etcd keeps the former snapshot in its history, so a new one takes room at first."""
    expiries = [Expiry(EARLIER, expired_bytes, False)]
    assert next_snapshot_bytes(expiries, used_share, is_etcd=True, is_full=is_full) == expected
