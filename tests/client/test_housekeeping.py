"""Clients reclaim space in the background, and finish their copies when they close."""

import asyncio
import itertools
import math
import re
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

import quorate
from campaigns.objects.space import RECEIPT_BYTES, Cart, carts
from quorate.client import housekeeping
from quorate.client.async_client import core_of
from quorate.client.housekeeping import DELAY_S, RETRY_S
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects.maintenance import reclamation, sweep_lease
from quorate.recipes.objects.maintenance.sweep_lease import SweepLease
from support.client.helpers import spy
from support.recipes.objects import Site, on_site
from support.recipes.simulated_stores import PACING_STORES, simulated_store
from support.simulator import World, simulate
from support.timers import count_timers
from support.waiting import HANG_S


async def used_bytes(client: quorate.AsyncClient) -> int:
    return (await client.info()).used_bytes


async def leave_keys(admin: quorate.AsyncClient, used_share: float, where: Any = None) -> int:
    """Leave keys that expire within four seconds, and return the usage of the store."""
    async with quorate.AsyncClient(where) as client:
        cart = client.replicated("cart", Cart, idempotency_ttl=2)
        await asyncio.gather(*(cart.call_idempotent(str(key), Cart.add) for key in range(10)))
    used = await used_bytes(admin)
    await admin.set_limits(quota_bytes=int(used / used_share))
    return used


@on_site
async def test_closed_carts_never_fill_the_store(site: Site) -> None:
    await site.client.set_limits(quota_bytes=600_000)
    figures = await carts(site.new_client(namespace="shop"), 40, delay_s=3)
    assert figures["peak_bytes"] < 0.8 * figures["quota"]


@on_site
async def test_a_store_with_enough_room_costs_no_request(site: Site) -> None:
    await leave_keys(site.client, 0.45)
    with spy(ClientCore, "read") as read, spy(ClientCore, "write") as write:
        await site.client.put("key", "value")
        await asyncio.sleep(10)
    assert (read.call_count, write.call_count) == (0, 1)


@pytest.mark.parametrize("name", PACING_STORES)
def test_one_put_has_keys_reclaimed_once_they_expire(name: str) -> None:
    async def program(where: Any) -> None:
        async with quorate.AsyncClient(where) as client:
            used = await leave_keys(client, 0.6, where)
            await client.put("key", "value")
            await asyncio.sleep(1.5)
            assert await used_bytes(client) >= used
            await asyncio.sleep(5)
            assert await used_bytes(client) < RECEIPT_BYTES

    async def scenario(world: World) -> None:
        with simulated_store(world, name) as store:
            await world.host("app").run(program, store.where)

    simulate(scenario, seeds=1)


@on_site
async def test_a_rejected_put_starts_a_sweep(site: Site) -> None:
    await leave_keys(site.client, 1.5)
    with pytest.raises(quorate.StoreFull):
        await site.client.put("key", "value")
    await asyncio.sleep(7)
    await site.client.put("key", "value")


@on_site
async def test_a_sweep_waits_until_another_sweeping_process_has_died(site: Site) -> None:
    used = await leave_keys(site.client, 0.6)
    lease = SweepLease(core_of(site.new_client()), "")
    assert await lease.acquire()
    await site.client.put("key", "value")
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(lease.keep_alive(), 2 * sweep_lease.TTL_S)
    assert await used_bytes(site.client) >= used
    await asyncio.sleep(reclamation.REVISIT_S)
    assert await used_bytes(site.client) < RECEIPT_BYTES


@on_site
async def test_live_data_is_swept_rarely_and_loaded_once(site: Site) -> None:
    site.patch(reclamation, "REVISIT_S", 10)
    await site.client.put("ballast", bytes(500_000))
    await leave_keys(site.client, 0.7)
    await asyncio.sleep(5)
    with spy(reclamation.Sweeper, "_compact") as load, spy(SweepLease, "acquire") as sweep:
        for _ in range(9):
            await site.client.put("key", "value")
            await asyncio.sleep(2)
    assert (sweep.call_count, load.call_count) == (2, 1)


@on_site
async def test_a_short_program_sweeps_when_it_closes_its_client(site: Site) -> None:
    await leave_keys(site.client, 0.6)
    await asyncio.sleep(5)
    async with quorate.AsyncClient() as client:
        await client.replicated("other", Cart).call(Cart.add)
    assert await used_bytes(site.client) < 2 * RECEIPT_BYTES


@on_site
async def test_closing_a_client_trims_the_logs_of_its_open_copies(site: Site) -> None:
    cart = await site.open(Cart, client := quorate.AsyncClient())
    for _ in range(20):
        await cart.call(Cart.add)
    await client.close()
    assert await site.count("log/entries/") == 0


@on_site
async def test_a_task_may_enter_a_client_while_the_last_block_is_ending(site: Site) -> None:
    client = quorate.AsyncClient()
    cart = client.replicated("cart", Cart)

    async def next_request() -> None:
        async with client:
            for _ in range(20):
                await cart.call(Cart.add)

    async with client:
        for _ in range(20):
            await cart.call(Cart.add)
        request = asyncio.create_task(next_request())
    await request
    assert core_of(client).closed


async def client_of(root: quorate.AsyncClient, where: str, user: str) -> quorate.AsyncClient:
    await root.users.set_role(user, namespace="shop")
    await root.users.set(user, roles=[user])
    token = await root.users.create_token(user)
    where = re.sub(r"//[^@]*@", f"//{token.secret}@", where, count=1)
    return quorate.AsyncClient(where, namespace="shop", timeout=HANG_S)


def test_a_user_reclaims_only_its_own_objects(tmp_path: Path) -> None:
    async def run(where: str) -> None:
        async with (
            quorate.AsyncClient(where, timeout=HANG_S) as root,
            await client_of(root, where, "web") as web,
            await client_of(root, where, "worker") as worker,
        ):
            core = core_of(worker)
            await web.replicated("theirs", Cart).call(Cart.add)
            assert await SweepLease(core_of(web), "worker").acquire()  # this must not stop a sweep
            for is_background in False, True:
                await worker.replicated("own", Cart).call(Cart.add)
                if is_background:
                    await root.users.set_quota("worker", 1000)
                    await reclamation.Sweeper().sweep_if_due(core, lambda: False)
                else:
                    await reclamation.reclaim_space(core, HANG_S)
                assert await web.count(prefix="quorate/objects/own/log/entries/") == 0
                assert await web.count(prefix="quorate/objects/theirs/log/entries/") == 1

    with quorate.LocalCluster(tmp_path, nodes=1, port=0, secure=True) as cluster:
        asyncio.run(run(cluster.connection_string))


# The schedule, with a stub for the sweeps.

SWEEP_S = 3


class Sweeps:
    """Replaces the sweeps of a client that has written objects. Each takes SWEEP_S.

    Attributes:
        began_at: When each sweep has begun, in seconds since this object was created.
        were_short: For each sweep that has ended, whether the client was closing.
    """

    def __init__(self, site: Site, *outcomes: float | Exception) -> None:
        self.began_at: list[float] = []
        self.were_short: list[bool] = []
        self.client = quorate.AsyncClient()
        self._outcome = mock.Mock(side_effect=itertools.chain(outcomes, itertools.repeat(math.inf)))
        self._created_at = time.monotonic()
        site.stack.push_async_callback(self.client.close)
        site.patch(reclamation.Sweeper, "sweep_if_due", self._sweep)

    async def request(self, then_wait_s: float = 0) -> None:
        core = core_of(self.client)
        housekeeping.note_low_space(core)
        core.has_written_objects = True
        await asyncio.sleep(then_wait_s)

    async def _sweep(self, _core: ClientCore, is_closing: Callable[[], bool]) -> float:
        self.began_at.append(round(time.monotonic() - self._created_at, 1))
        await asyncio.sleep(SWEEP_S)
        self.were_short.append(is_closing())
        return self._outcome()


@on_site
async def test_further_requests_neither_postpone_nor_overlap_a_sweep(site: Site) -> None:
    sweeps = Sweeps(site)
    for _ in range(4):
        await sweeps.request(0.7 * DELAY_S)
    await asyncio.sleep(4 * SWEEP_S)
    assert sweeps.began_at == [DELAY_S, 2 * DELAY_S + SWEEP_S]


@on_site
async def test_only_an_outage_makes_a_failed_sweep_run_again(site: Site) -> None:
    sweeps = Sweeps(site, quorate.Unavailable("no leader"), quorate.StoreFull("no room"))
    await sweeps.request(3 * RETRY_S)
    assert sweeps.began_at == [DELAY_S, DELAY_S + SWEEP_S + RETRY_S]


@on_site
async def test_a_schedule_has_at_most_one_timer_and_none_after_closing(site: Site) -> None:
    sweeps = Sweeps(site, 100, 100)
    await sweeps.request(2 * SWEEP_S)
    schedule = housekeeping._schedules[core_of(sweeps.client).when_closed()]
    await sweeps.request(2 * DELAY_S)
    assert count_timers(schedule) == 0
    await asyncio.sleep(SWEEP_S)
    assert count_timers(schedule) == 1

    await sweeps.client.get("key")
    await sweeps.client.close()
    await asyncio.sleep(0)
    assert (count_timers(schedule), len(sweeps.began_at)) == (0, 2)


@on_site
async def test_closing_shortens_the_running_sweep_and_starts_no_second_one(site: Site) -> None:
    sweeps = Sweeps(site)
    await sweeps.client.get("key")
    await sweeps.request(2 * DELAY_S)
    await sweeps.request()
    await housekeeping.finish(core_of(sweeps.client))
    assert (len(sweeps.began_at), sweeps.were_short) == (1, [True])
    await asyncio.sleep(2 * SWEEP_S)  # another task has kept the client open
    assert sweeps.were_short == [True, False]


@on_site
async def test_closing_cancels_the_sweep_of_a_client_without_a_connection(site: Site) -> None:
    sweeps = Sweeps(site)
    await sweeps.request(2 * DELAY_S)
    await sweeps.client.close()
    await asyncio.sleep(2 * SWEEP_S)
    assert (sweeps.began_at, sweeps.were_short) == ([DELAY_S], [])


@on_site
async def test_a_client_that_has_written_no_object_closes_without_a_sweep(site: Site) -> None:
    sweeps = Sweeps(site)
    await sweeps.client.get("key")
    housekeeping.note_low_space(core_of(sweeps.client))
    await sweeps.client.close()
    assert sweeps.began_at == []


def test_the_copies_of_another_event_loop_are_left_alone() -> None:
    async def close_in_another_thread() -> None:
        await client.__aenter__()
        core_of(client).has_written_objects = True
        core_of(client).open_copies[finish_copy] = None
        await asyncio.to_thread(asyncio.run, client.close())
        await client.close()

    client, finish_copy = quorate.AsyncClient("127.0.0.1:1"), mock.AsyncMock()
    asyncio.run(close_in_another_thread())
    finish_copy.assert_not_called()


@on_site
async def test_a_sweep_that_fails_because_its_client_is_closed_is_not_retried(site: Site) -> None:
    sweeps = Sweeps(site, quorate.Unavailable("the client is closed"))
    await sweeps.request(2 * DELAY_S)
    core_of(sweeps.client).closed = True  # as by another event loop, which cannot stop the sweep
    await asyncio.sleep(2 * RETRY_S)
    assert sweeps.began_at == [DELAY_S]


@on_site
async def test_a_requested_sweep_does_not_outlive_a_forgotten_client(site: Site) -> None:
    class Core:
        when_closed = asyncio.Future

    sweeps = Sweeps(site)
    housekeeping.note_low_space(Core())
    await asyncio.sleep(2 * DELAY_S)
    assert sweeps.began_at == []


@on_site
async def test_a_sweep_that_fails_because_its_client_has_closed_sets_no_timer(site: Site) -> None:
    site.patch(
        reclamation.Sweeper,
        "sweep_if_due",
        mock.AsyncMock(side_effect=quorate.Unavailable("closed")),
    )
    schedule = housekeeping._SweepSchedule(core := mock.Mock(closed=True))
    await schedule._sweep(core)
    assert count_timers(schedule) == 0
