"""A holder relies on a lease only as long as the store certainly keeps it."""

from __future__ import annotations

import asyncio
from unittest import mock

import pytest

from quorate._util import clock
from quorate.service.client.recipes.lease import Renewal
from quorate.testing import World, simulate

TTL_S = 30.0


@simulate(seeds=1)
async def test_a_renewal_counts_from_when_the_request_was_sent(world: World) -> None:
    """The leader may have restarted the TTL long before its response arrives."""
    sent_at: list[float] = []
    responded = asyncio.Event()

    async def keep_alive(lease_id: int) -> bool:
        sent_at.append(clock.now())
        await asyncio.sleep(10)
        responded.set()
        return True

    renewal = Renewal(mock.Mock(keep_alive=keep_alive), 1, TTL_S, clock.now(), mock.Mock())
    await responded.wait()
    assert clock.now() + renewal.remaining_s == pytest.approx(sent_at[0] + 0.9 * TTL_S, abs=0.01)
    renewal.stop()
