"""On etcd, a snapshot that mostly consists of idempotency keys waits until it has room."""

import asyncio
from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from quorate.recipes.state_machines.log import Expiry
from quorate.recipes.state_machines.snapshot_room import room_for_snapshot
from quorate.store.api.results import Space

KEYS = Expiry(0, 500, is_unfinished=False)


@pytest.mark.parametrize(
    ("meters_keys", "used_bytes", "expiry", "freed_bytes", "has_room"),
    [
        pytest.param(False, 3000, KEYS, 1999, True, id="just-fits"),
        pytest.param(False, 3001, KEYS, 1999, False, id="does-not-fit"),
        pytest.param(True, 3001, KEYS, 1999, True, id="not-etcd"),
        pytest.param(False, 3001, KEYS, 2000, True, id="frees-twice-its-size"),
        pytest.param(False, 3001, KEYS._replace(size=499), 1999, True, id="mostly-other-data"),
        pytest.param(False, 3001, KEYS._replace(is_unfinished=True), 1999, True, id="no-keys"),
    ],
)
def test_a_snapshot_of_keys_must_fit_into_half_of_the_quota(
    meters_keys, used_bytes, expiry, freed_bytes, has_room
):
    """The state has 1000 bytes, and the quota is 8000."""

    async def ask() -> bool:
        core: Any = SimpleNamespace(
            target=SimpleNamespace(meters_keys=meters_keys, quota_bytes_of=lambda _: 8000),
            space=AsyncMock(return_value=Space("", used_bytes / 8000)),
            when_closed=asyncio.Future,
        )
        machine: Any = SimpleNamespace(size=1000, expiries=lambda: [expiry])
        async with room_for_snapshot(core, machine, freed_bytes) as result:
            return result

    assert asyncio.run(ask()) is has_room
