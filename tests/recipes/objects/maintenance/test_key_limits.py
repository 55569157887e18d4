"""If room is short, old keys lose their results, and then new keys are rejected. No retry runs."""

import asyncio
import time
from collections.abc import Iterable
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate import AsyncClient, HealthReason
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects.calls import idempotency, key_clock
from quorate.recipes.objects.maintenance import key_reports, key_room, key_trimming, reclamation
from quorate.recipes.objects.maintenance.collector import Collector
from quorate.recipes.objects.maintenance.key_limits import KeyLimits
from quorate.store.api.results import Space
from quorate.store.transports.kinds import find_target
from support.client.helpers import spy
from support.recipes.object_faults import raising, store_snapshot
from support.recipes.objects import Site, copy_of, on_site

QUOTA_BYTES = 600_000
RECEIPT_BYTES = 4000
GONE, REJECTED = "the result is gone", "no room"
WARNING = [HealthReason.KEYS_NEAR_QUOTA]


@dataclass
class Till:
    sales: int = 0

    @quorate.command
    def sell(self, receipt_bytes: int = 0) -> str:
        self.sales += 1
        return str(self.sales).ljust(receipt_bytes)


async def sell(till: Any, key: object, receipt_bytes: int = RECEIPT_BYTES) -> int | str:
    """Return the number of the sale, or why there is none."""
    try:
        return int(await till.call_idempotent(str(key), Till.sell, receipt_bytes))
    except quorate.ResultDiscarded:
        return GONE
    except quorate.StoreFull:
        return REJECTED


async def sell_many(till: Any, keys: range, receipt_bytes: int = RECEIPT_BYTES) -> list[int | str]:
    return await asyncio.gather(*(sell(till, key, receipt_bytes) for key in keys))


async def is_rejected(till: Any, groups: Iterable[range]) -> bool:
    """Make the calls of each group at once, until one is rejected."""
    for keys in groups:
        if REJECTED in await sell_many(till, keys, 0):
            return True
    return False


def reasons_of(client: AsyncClient) -> list[HealthReason]:
    return [problem.reason for problem in client.health().problems]


async def use_up(site: Site, share: float) -> None:
    """Lower the quota until the store has used this share of it."""
    await site.client.set_limits(quota_bytes=int((await site.client.info()).used_bytes / share))


def skip(site: Site, seconds: float) -> None:
    """Advance the clocks of all hosts, without simulating the timers in between."""
    boot_clock = SimpleNamespace(now=lambda earlier=key_clock.clock.now: earlier() + seconds)
    site.patch(key_clock, "clock", boot_clock)
    site.patch(time, "time", lambda earlier=time.time: earlier() + seconds)


class Usage:
    """Lets the store of `site.client` report that other data has used a share of QUOTA_BYTES.

    No sweep runs in the background.

    Attributes:
        share: The share. At 0.85, room is short for any key, and exhausted above 12 kB of keys.
        prefixes: The prefix of each measurement.
        start_sweep: Is called where a sweep would start.
    """

    def __init__(self, site: Site, share: float, *, is_etcd: bool = False) -> None:
        self.share = share
        self.prefixes: list[bytes] = []
        self.start_sweep = mock.Mock()
        self._core = site.log.core
        self._core.is_space_low = share > 0.5 and not is_etcd  # etcd does not tell its writers
        site.patch(self._core, "space", self._space)
        site.patch(self._core, "on_low_space", self.start_sweep)
        site.patch(self._core.target, "meters_keys", not is_etcd)

    async def _space(self, prefix: bytes = b"") -> Space:
        self.prefixes.append(prefix)
        self._core.is_space_low = self.share > 0.5
        return Space("", self.share, is_own=True, free_bytes=int((1 - self.share) * QUOTA_BYTES))


# Step 1: keys lose their results.


@on_site
async def test_steady_calls_lose_old_results_and_never_run_again(site: Site) -> None:
    """The results of 160 calls, one per minute, exceed the quota. A quarter of 75 % of the quota
    holds 27 of them, and three quarters of those stay."""
    await site.client.set_limits(quota_bytes=QUOTA_BYTES)
    till = await site.open(Till, site.client)
    for number in range(1, 161):
        assert await sell(till, number) == number
        await site.client.put("other", "data")
        skip(site, 60)
    other = await site.open(Till)
    assert await sell_many(other, range(1, 121)) == [GONE] * 120
    assert await sell_many(other, range(145, 161)) == list(range(145, 161))
    assert reasons_of(site.client) == []

    skip(site, 86_400 - 160 * 60 - 120)
    assert await sell(other, 1) == GONE
    skip(site, 1400)  # a hash outlives its day by up to 20 minutes
    assert await sell(other, 1) == 161
    skip(site, 2 * 86_400)
    await asyncio.sleep(31)
    assert [name for name in copy_of(till).document.fields if "hashes" in name] == []


@on_site
async def test_a_store_with_room_keeps_all_results_and_is_not_asked_for_its_usage(site: Site):
    till = await site.open(Till)
    with spy(ClientCore, "space") as space:
        await sell_many(till, range(10))
        skip(site, 80_000)
        assert [await sell(till, "new"), await sell(till, 0)] == [11, 1]
    assert space.call_count == 0


@on_site
async def test_calls_keep_their_order_while_the_room_is_measured(site: Site) -> None:
    """The 17th result exceeds the 64 KiB that need no measurement."""
    till = await site.open(Till)
    with spy(ClientCore, "space") as space:
        calls = [*(sell(till, key) for key in range(30)), till.call(Till.sell)]
        assert list(map(int, await asyncio.gather(*calls))) == list(range(1, 32))
    assert space.call_count == 1


@on_site
async def test_a_failed_measurement_fails_only_its_own_call(site: Site) -> None:
    till = await site.open(Till)
    await sell(till, "large", 70_000)
    site.intercept_once(ClientCore, "space", raising(quorate.Overloaded("busy")))
    keyed, plain = await asyncio.gather(sell(till, 1), till.call(Till.sell), return_exceptions=True)
    assert (type(keyed), plain, await sell(till, 1)) == (quorate.Overloaded, "2", 3)


@on_site
async def test_a_measurement_decides_about_a_call_even_if_it_is_outdated(site: Site) -> None:
    """Each measurement is outdated at once, as it may be by the calls of other processes."""
    till, usage = await site.open(Till, site.client), Usage(site, 0.6)
    site.patch(key_room, "MEASUREMENT_S", -1)
    assert (await sell(till, 1), len(usage.prefixes)) == (1, 1)


@on_site
async def test_the_first_key_on_etcd_is_measured_and_starts_a_sweep_if_space_is_low(site: Site):
    for share, sweeps in (0.1, 0), (0.6, 1):
        async with site.client.replicated(f"till at {share}", Till) as till:
            usage = Usage(site, share, is_etcd=True)
            await sell(till, 1)
            assert (len(usage.prefixes), usage.start_sweep.call_count) == (1, sweeps)


@on_site
async def test_a_warning_ends_at_the_next_measurement_that_finds_room(site: Site) -> None:
    """Room is short although space is not low: at 49 %, a quarter of the room is 39 kB."""
    till = await site.open(Till, site.client, idempotency_ttl=3600)
    usage = Usage(site, 0.49)
    await sell(till, "large", 70_000)
    for share, warnings in (0.49, WARNING), (0.1, []):
        usage.share = share
        skip(site, key_room.MEASUREMENT_S + 1)
        await sell(till, share, 0)
        await asyncio.sleep(1)
        assert reasons_of(site.client) == warnings


@on_site
async def test_a_copy_that_closes_before_its_collector_runs_discards_old_results(site: Site):
    site.patch(Collector, "request", lambda _: None)
    async with site.client.replicated("bank", Till) as till:
        await sell(till, "old")
        skip(site, 700)
        Usage(site, 0.85)
        await sell(till, "new")
    assert await sell(await site.open(Till), "old") == GONE


@on_site
async def test_a_background_sweep_keeps_young_results_and_returns_for_them(site: Site) -> None:
    """The result exhausts the room, but no call needs it. The object has no log to free."""
    async with site.client.replicated("bank", Till) as till:
        await sell(till, "large", 20_000)
        await store_snapshot(till)
    Usage(site, 0.85)
    sweeper = reclamation.Sweeper()

    async def sweep() -> None:
        await asyncio.sleep(reclamation.REVISIT_S + 1)
        await sweeper.sweep_if_due(site.log.core, lambda: False)

    for seconds, result in (0, 1), (700, GONE):
        skip(site, seconds)
        await sweep()
        async with site.new_client().replicated("bank", Till) as till:
            assert await sell(till, "large", 20_000) == result
    await site.client.delete_object("bank")
    await sweep()
    assert not sweeper._trimmed_at  # or else a sweeper would grow with each object


@on_site
async def test_other_data_makes_room_short_and_recent_results_stay(site: Site) -> None:
    """At 70 % of the quota, a quarter of the remaining 5 % holds all three results."""
    till = await site.open(Till, site.client)
    await site.client.put("other", bytes(QUOTA_BYTES))
    await sell(till, "old")
    skip(site, 700)
    for share, old, warnings in (0.7, 1, []), (0.8, GONE, WARNING):
        await use_up(site, share)
        skip(site, 60)
        await sell(till, share)
        await asyncio.sleep(1)
        assert [await sell(till, "old"), await sell(till, 0.7)] == [old, 2]
        assert reasons_of(site.client) == warnings


@on_site
async def test_a_sweep_takes_only_the_results_of_default_keys(site: Site) -> None:
    """No process has these objects open, so the sweep of another object's call must find them."""
    for name, options in ("default", {}), ("passed", {"idempotency_ttl": 86_400}):
        async with site.client.replicated(name, Till, **options) as till:
            await sell_many(till, range(10))
    other = await site.open(Till)
    await use_up(site, 1.2)  # ten keys are about half of the usage
    await other.call(Till.sell)
    assert await sell_many(site.client.replicated("passed", Till), range(2)) == [1, 2]
    assert await sell_many(site.client.replicated("default", Till), range(2)) == [GONE, GONE]


@on_site
async def test_a_background_sweep_loads_an_object_again_only_when_its_results_have_aged(site: Site):
    await site.client.put("other", bytes(QUOTA_BYTES))
    async with site.client.replicated("till", Till) as till:
        await sell_many(till, range(4))
    await use_up(site, 0.8)
    for seconds, loads, result in (0, 1, 1), (300, 0, 1), (400, 1, GONE):
        skip(site, seconds)
        with spy(reclamation.Sweeper, "_compact") as load:
            await site.client.put("write", "which starts a sweep")
            await asyncio.sleep(reclamation.REVISIT_S + 5)
        async with site.new_client().replicated("till", Till) as till:
            assert (load.call_count, await sell(till, 0)) == (loads, result)


@on_site
async def test_a_program_that_exits_after_one_call_discards_old_results(site: Site) -> None:
    """Thirty results are a fifth of the quota, so the store does not report low space."""
    async with site.client.replicated("till", Till) as till:
        await sell_many(till, range(30))
    await site.client.set_limits(quota_bytes=QUOTA_BYTES)
    skip(site, 700)
    async with site.client.replicated("till", Till) as till:
        await sell(till, "one")
    assert await sell(site.client.replicated("till", Till), 0) == GONE


@on_site
async def test_a_chosen_key_keeps_its_result_in_a_table_of_default_keys(site: Site) -> None:
    """A chosen time can happen to end together with the default keys, which the patch forces."""
    site.patch(idempotency, "_expiry", lambda _now, retention_s: 50_000 * 43_200 + retention_s % 2)
    chosen, default = await site.open(Till, idempotency_ttl=86_401), await site.open(Till)
    await sell_many(default, range(3))
    await sell(chosen, "chosen")
    await sell_many(default, range(3, 6))
    assert len(idempotency.default_tables(copy_of(default).document)) == 1
    await use_up(site, 0.99)
    await default.call(Till.sell)
    await sell(default, "new")
    assert [await sell(default, key) for key in (0, "chosen", 3)] == [GONE, 4, GONE]


# Step 2: new keys are rejected.


@on_site
async def test_a_batch_of_small_keys_is_measured_as_it_grows_if_space_is_low(site: Site) -> None:
    """All ten results would need no measurement in a store with room. The third exceeds 12 kB."""
    till = await site.open(Till, site.client, idempotency_ttl=3600)
    Usage(site, 0.85)
    assert await sell_many(till, range(10)) == [1, 2, 3, *[REJECTED] * 7]


@on_site
async def test_a_new_key_takes_the_room_of_expired_keys(site: Site) -> None:
    site.patch(Collector, "request", lambda _: None)
    till = await site.open(Till, site.client, idempotency_ttl=60)
    await sell(till, "large", 20_000)
    skip(site, 200)
    Usage(site, 0.85)
    with spy(reclamation.Sweeper, "reclaim") as sweep:
        assert (await sell(till, "new"), sweep.call_count) == (2, 0)


@on_site
async def test_a_new_key_sweeps_until_it_has_room_or_nothing_is_freed(site: Site) -> None:
    """The object's own result must stay, and needs a usage below 81 %."""
    till = await site.open(Till, site.client, idempotency_ttl=3600)
    await sell(till, "large", 20_000)
    usage, shares = Usage(site, 0.85), []

    async def reclaim(*_: Any) -> bool:
        earlier, usage.share = usage.share, shares.pop(0)
        return usage.share < earlier

    site.patch(reclamation.Sweeper, "reclaim", reclaim)
    for after_each_sweep, result in ([0.84, 0.84], REJECTED), ([0.83, 0.7], 2):
        shares += after_each_sweep
        assert (await sell(till, "new"), shares) == (result, [])
    assert set(usage.prefixes) == {site.log.prefix}  # so the object's log is not other data


@on_site
async def test_etcd_is_asked_again_and_not_swept_before_a_key_is_rejected(site: Site) -> None:
    """A response for a prefix may be cached. A sweep would only add to etcd's history."""
    site.patch(Collector, "request", lambda _: None)
    till = await site.open(Till, site.client, idempotency_ttl=3600)
    await sell(till, "large", 20_000)
    usage = Usage(site, 0.89, is_etcd=True)
    with spy(reclamation.Sweeper, "reclaim") as sweep:
        assert (await sell(till, "new"), sweep.call_count) == (REJECTED, 0)
    assert usage.prefixes == [site.log.prefix, b""]


@on_site
async def test_a_burst_gives_up_recent_results_instead_of_filling_the_store(site: Site) -> None:
    """The results of one batch of 200 calls would exceed the quota, and their hashes fit."""
    site.patch(key_trimming, "TRANSACTION_KEYS_MAX", 5)
    await site.client.set_limits(quota_bytes=QUOTA_BYTES)
    till = await site.open(Till)
    sales = await sell_many(till, range(200))
    assert sorted(sales) == list(range(1, 201))
    assert idempotency.size_of_keys(copy_of(till).document) < 0.37 * QUOTA_BYTES
    assert [await sell(till, 0), await sell(till, sales.index(200))] == [GONE, 200]


@on_site
async def test_a_new_key_takes_the_room_of_the_results_of_other_objects(site: Site) -> None:
    for name in "abcd":
        async with site.client.replicated(name, Till) as till:
            await sell_many(till, range(10))
    till = await site.open(Till)
    await use_up(site, 0.95)
    await till.call(Till.sell)  # which shows that space is low
    assert await sell(till, "new") == 2


@on_site
async def test_too_many_hashes_stop_only_new_keys_until_the_time_is_shorter(site: Site) -> None:
    """With a quota of 200 kB, keys have about 70 kB, which 500 calls per hour fill in ten hours.
    They arrive in groups of 20."""
    await site.client.set_limits(quota_bytes=200_000)
    till, warned_hours = await site.open(Till, site.client), 0
    for hour in range(24):
        groups = (range(key, key + 20) for key in range(500 * hour, 500 * (hour + 1), 20))
        if await is_rejected(till, groups):
            break
        await asyncio.sleep(5)
        warned_hours += reasons_of(site.client) == WARNING
        skip(site, 3600)
    assert (6 < hour < 12, warned_hours > 2) == (True, True)
    (problem,) = site.client.health().problems
    assert ("idempotency_ttl" in problem.remedy, "quota" in problem.remedy) == (True, True)
    assert site.client.health().ok

    count = await till.read(lambda state: state.sales)
    with pytest.raises(quorate.StoreFull, match="idempotency_ttl"):
        await till.call_idempotent("new", Till.sell)
    assert await sell(till, 0, 0) == GONE
    assert int(await till.call(Till.sell)) == count + 1
    await site.client.put("other", bytes(50_000))
    await site.client.delete("other")
    async with site.client.lock("lock"):
        pass

    await till.close()
    shorter = await site.open(Till, site.client, idempotency_ttl=5400)
    assert await sell(shorter, "new", 0) == count + 2
    assert await sell(shorter, 500 * (hour - 1), 0) == GONE  # from an hour ago
    assert await sell(shorter, 500 * (hour - 2), 0) == count + 3
    assert reasons_of(site.client) == []


@on_site
async def test_a_shorter_time_frees_no_hash_while_there_is_room(site: Site) -> None:
    """Two programs share an object. The one with the default time relies on it."""
    await site.client.set_limits(quota_bytes=QUOTA_BYTES)
    default, short = await site.open(Till), await site.open(Till, idempotency_ttl=60)
    await sell_many(default, range(60))
    skip(site, 700)
    await sell(short, "short")
    await asyncio.sleep(31)
    assert await sell(default, 0) == GONE


@on_site
async def test_keys_with_a_chosen_time_keep_their_results_and_leave_room(site: Site) -> None:
    """Two fifths of 90 % of the quota hold 53 results, and the 54th exceeds that."""
    await site.client.set_limits(quota_bytes=QUOTA_BYTES)
    till = await site.open(Till, site.client, idempotency_ttl=3600)
    assert await sell_many(till, range(40)) == list(range(1, 41))
    await asyncio.sleep(1)
    assert reasons_of(site.client) == WARNING
    skip(site, 700)
    with spy(ClientCore, "space") as space:
        assert await sell_many(till, range(100)) == [*range(1, 55), *[REJECTED] * 46]
    assert space.call_count < 30  # the rejected calls share their attempts to make room
    await site.client.put("other", bytes(50_000))

    await site.client.set_limits(quota_bytes=10 * QUOTA_BYTES)
    assert (await sell(till, "new"), reasons_of(site.client)) == (55, [])


@pytest.mark.parametrize(
    ("ttls", "used_share"),
    [
        pytest.param([604_800], 0.85, id="keys-with-a-chosen-time"),
        pytest.param([None, 604_800], 0.85, id="those-exhaust-the-room-beside-default-keys"),
        pytest.param([None], 0.95, id="other-data-leaves-no-room"),
        pytest.param([], 0.95, id="no-keys"),
    ],
)
def test_a_shorter_time_is_not_offered_where_it_frees_no_room(ttls, used_share, monkeypatch):
    """Each key has a result of 20 kB. Two hours later, a shorter time indeed does not help."""

    async def work(site: Site) -> None:
        for ttl in ttls:
            await sell(await site.open(Till, idempotency_ttl=ttl), ttl, 20_000)
        till = await site.open(Till, site.client)
        Usage(site, used_share)
        with pytest.raises(quorate.StoreFull) as raised:
            await till.call_idempotent("new", Till.sell)
        (problem,) = site.client.health().problems
        for advice in str(raised.value), problem.remedy:
            assert ("idempotency_ttl" in advice, "--quota" in advice) == (False, True)
        await till.close()
        skip(site, 7200)
        assert await sell(await site.open(Till, site.client, idempotency_ttl=60), "new") == REJECTED

    on_site(work)(monkeypatch)


@on_site
async def test_a_warning_outlives_its_copy_by_an_hour_and_other_objects_do_not_end_it(site: Site):
    await site.client.set_limits(quota_bytes=QUOTA_BYTES)
    async with site.client.replicated("large", Till, idempotency_ttl=86_400) as till:
        await sell_many(till, range(35))
    await sell_many(await site.open(Till, site.client), range(18))
    assert reasons_of(site.client) == WARNING
    skip(site, key_reports.WARNING_S + 1)
    assert reasons_of(site.client) == []


@pytest.mark.parametrize(
    ("used", "own", "data", "limits"),
    [
        pytest.param(0, 0, 0, (187.5, 360), id="empty-store"),
        pytest.param(900, 900, 0, (187.5, 360), id="own-snapshot-in-progress"),
        pytest.param(550, 50, 0, (62.5, 160), id="other-data"),
        pytest.param(100, 100, 100, (125, 260), id="own-data-needs-room-for-snapshots"),
        pytest.param(500, 500, 500, (7.8125, 20), id="large-object-still-has-keys"),
    ],
)
def test_the_limits_are_shares_of_the_room_that_other_data_leaves(used, own, data, limits):
    """The quota is 1000, so the room ends at 750 and at 900."""
    space = Space("", used / 1000, size_bytes=own, free_bytes=1000 - used)
    assert KeyLimits.within(space, find_target("n1:7000", ""), data, 0) == pytest.approx(limits)


def test_the_history_of_an_object_on_etcd_counts_as_other_data():
    """Only the 50 bytes of its state are its own, so the limits are those of `other-data` above."""
    target = find_target("n1:7000", "")
    target.meters_keys = False
    limits = KeyLimits.within(Space("", 0.55, free_bytes=450), target, 50, 50)
    assert limits == pytest.approx((62.5, 160))
