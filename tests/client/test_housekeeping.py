"""Clients reclaim space in the background, and finish their copies when they close."""

import asyncio
import re
from pathlib import Path
from typing import Any

import pytest

import quorate
from campaigns.objects.space import RECEIPT_BYTES, Cart, carts
from quorate.client.async_client import core_of
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects.maintenance import reclamation, sweep_lease
from quorate.recipes.objects.maintenance.sweep_lease import SweepLease
from quorate.testing import World, simulate
from support.client.helpers import spy
from support.recipes.objects import Site, on_site
from support.recipes.simulated_stores import PACING_STORES, simulated_store
from support.waiting import HANG_S


async def used_bytes(client: quorate.AsyncClient) -> int:
    return (await client.info()).used_bytes


async def leave_keys(admin: quorate.AsyncClient, used_share: float, where: Any = None) -> int:
    """Leave keys that expire within four seconds, and return the usage of the store."""
    async with quorate.AsyncClient(where) as client:
        cart = client.replicated("cart", Cart, key_retention=2)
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


@pytest.mark.slow("paxos", "pbft")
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
    await asyncio.sleep(2 * sweep_lease.TTL_S)
    assert await used_bytes(site.client) < RECEIPT_BYTES


@on_site
async def test_live_data_is_swept_rarely_and_loaded_once(site: Site) -> None:
    site.patch(reclamation, "REVISIT_S", 10)
    await site.client.put("ballast", bytes(500_000))
    await leave_keys(site.client, 0.7)
    await asyncio.sleep(5)
    with spy(reclamation, "_compact") as load, spy(SweepLease, "acquire") as sweep:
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


@pytest.mark.slow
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
                    await reclamation.BackgroundSweeper().sweep_if_due(core, lambda: False)
                else:
                    await reclamation.reclaim_space(core, HANG_S)
                assert await web.count(prefix="quorate/objects/own/log/entries/") == 0
                assert await web.count(prefix="quorate/objects/theirs/log/entries/") == 1

    with quorate.LocalCluster(tmp_path, nodes=1, port=0, secure=True) as cluster:
        asyncio.run(run(cluster.connection_string))
