"""Keys with the default retention make way if the store is short of room, and no other keys do."""

import asyncio
import math
from dataclasses import dataclass
from typing import Any

import pytest

import quorate
from quorate import AsyncClient, HealthReason
from quorate.recipes.objects.calls.forgetting import EXEMPT_BYTES, Allowance, shared_limit
from quorate.store.api.results import Space
from support.recipes.objects import Site, on_site

QUOTA_BYTES = 600_000
RECEIPT_BYTES = 4000


@dataclass
class Till:
    sales: int = 0

    @quorate.command
    def sell(self) -> str:
        self.sales += 1
        return str(self.sales).ljust(RECEIPT_BYTES)


async def sell(till: Any, key: object) -> int:
    return int(await till.call_idempotent(str(key), Till.sell))


def reasons_of(client: AsyncClient) -> list[HealthReason]:
    return [problem.reason for problem in client.health().problems]


async def use_up(site: Site, share: float) -> None:
    """Lower the quota until the store has used this share of it."""
    await site.client.set_limits(quota_bytes=int((await site.client.info()).used_bytes / share))


@pytest.mark.slow
@on_site
async def test_steady_calls_do_not_fill_the_store(site: Site) -> None:
    """The keys of 160 calls, three per minute, exceed the quota. Ten minutes of them fit."""
    await site.client.set_limits(quota_bytes=QUOTA_BYTES)
    till = await site.open(Till, site.client)
    for number in range(1, 161):
        assert await sell(till, number) == number
        await site.client.put("other", "data")
        if number == 20:  # there is still room
            assert (await sell(till, 1), reasons_of(site.client)) == (1, [])
        await asyncio.sleep(20)
    assert [await sell(till, number) for number in (131, 160, 1)] == [131, 160, 161]
    assert reasons_of(site.client) == [HealthReason.KEYS_FORGOTTEN]
    assert site.client.health().ok

    # Another process learns of it from the object, and the warning ends with the keys' day.
    await sell(await site.open(Till, other := site.new_client()), "other")
    await asyncio.sleep(1)
    assert reasons_of(other) == [HealthReason.KEYS_FORGOTTEN]
    site.patch("time.time", lambda: 1e10)
    assert reasons_of(other) == []


@pytest.mark.slow
@on_site
async def test_a_full_store_takes_only_default_keys_after_ten_minutes(site: Site) -> None:
    """No process has these objects open, so the sweep of another object's call must find them."""
    for name, options in ("default", {}), ("passed", {"idempotency_ttl": 86_400}):
        async with site.client.replicated(name, Till, **options) as till:
            for number in range(1, 11):
                await sell(till, number)
    other = await site.open(Till)
    await use_up(site, 1.2)  # ten keys are about half of the usage
    await asyncio.sleep(590)
    with pytest.raises(quorate.StoreFull):
        await other.call(Till.sell)
    await asyncio.sleep(100)
    await other.call(Till.sell)

    await site.client.set_limits(quota_bytes=QUOTA_BYTES)
    assert await sell(site.client.replicated("passed", Till), 1) == 1
    assert await sell(site.client.replicated("default", Till), 1) == 11


@pytest.mark.slow
@on_site
async def test_the_oldest_keys_go_first_and_only_if_room_is_short(site: Site) -> None:
    """Other data fills the store. At 90 % of the quota, keys are kept for about 25 minutes."""
    till = await site.open(Till, site.client)
    await site.client.put("other", bytes(QUOTA_BYTES))
    await sell(till, "old")
    await asyncio.sleep(2000)
    await sell(till, "young")
    await asyncio.sleep(700)
    for share, sales in (0.7, [1, 2]), (0.9, [5, 2]):
        await use_up(site, share)
        await sell(till, share)
        await asyncio.sleep(30)
        assert [await sell(till, "old"), await sell(till, "young")] == sales


@pytest.mark.slow
@on_site
async def test_objects_do_not_share_a_limit_in_a_store_with_a_reserve(site: Site) -> None:
    """The keys of eight objects take 60 % of the quota, and each has less than a fifth."""
    for number in range(8):
        async with site.client.replicated(f"till {number}", Till) as till:
            for key in range(1, 11):
                await sell(till, key)
    await use_up(site, 0.6)
    await asyncio.sleep(1200)
    await site.client.put("other", "data")  # which starts a sweep
    await asyncio.sleep(30)
    assert await sell(site.client.replicated("till 0", Till), 1) == 1


@pytest.mark.parametrize(
    ("sizes", "free_bytes", "limit"),
    [
        pytest.param([], 800, math.inf, id="no-object"),
        pytest.param([100, 100], 800, math.inf, id="exactly-a-fifth"),
        pytest.param([200, 200], 600, 50, id="equal-objects"),
        pytest.param([300, 10, 90], 600, 45, id="a-small-object-keeps-all"),
        pytest.param([0] * 1000, 0, math.inf, id="only-exempt-objects"),
        pytest.param([200, 200, -1000], 600, 50, id="an-exemption-is-not-passed-on"),
        pytest.param([500, 500], -300, 50, id="no-free-space"),
    ],
)
def test_keys_above_a_fifth_of_the_room_are_cut_to_a_tenth(sizes, free_bytes, limit):
    """The figures leave out the exempt bytes. Where keys are cut, the room is 1000."""
    space = Space("", used_share=0.5, free_bytes=free_bytes)
    assert shared_limit([EXEMPT_BYTES + size for size in sizes], space) == EXEMPT_BYTES + limit


def test_a_snapshot_in_progress_is_no_shortage() -> None:
    """Of a quota of 100, an object uses 60 of the 90 that are taken. Only its state counts."""
    space = Space("", used_share=0.9, size_bytes=60, free_bytes=10)
    assert Allowance.within(space, state_bytes=20).retention_s == math.inf
    assert Allowance.within(space, state_bytes=60).retention_s < 3600
