"""A client keeps running while its cluster comes back with another store."""

import asyncio
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from campaigns.wrong_volumes import PRODUCTION, PaxosSite, Volume
from quorate import AsyncClient, Compacted, LocalCluster, OutcomeUnknown, WritesLost, command
from quorate.client.async_client import core_of
from quorate.recipes.keys.mirror import CONFIRM_S
from quorate.store.api.messages import RaiseTokens
from quorate.store.api.store_ids import RAISED_TOKEN_MAX
from quorate.store.transports.native.loss_notice import LossNotice
from support.simulator import World, simulate
from support.waiting import HANG_S, eventually


@dataclass
class Counter:
    count: int = 0

    @command
    def add(self) -> int:
        self.count += 1
        return self.count


async def production_after_a_trial(world: World) -> PaxosSite:
    site = PaxosSite(world)
    trial_id = await site.create_store(Volume.OTHER_STORE)
    await asyncio.sleep(2)
    site.store_id = await site.create_store(PRODUCTION)
    await asyncio.sleep(2)
    assert trial_id < site.store_id
    return site


@pytest.mark.parametrize("other", [Volume.OTHER_STORE, Volume.COPY])
@simulate(seeds=2)
async def test_keys_and_recipes_follow_to_another_store_and_back(
    world: World, other: Volume
) -> None:
    site = await production_after_a_trial(world)
    site.copy_volumes()
    async with AsyncClient(site.members, timeout=20) as client:
        await client.put("invoice/next", "1042")
        mirror = await client.mirror("invoice/", dict[str, int])
        counter = client.replicated("counter", Counter)
        await counter.call(Counter.add)

        for volume, keys in ((other, 0), (PRODUCTION, 1)):
            changes = client.watch("invoice/next")
            await anext(changes)
            lock = client.lock(volume)
            await lock.acquire()
            site.mount(site.names, volume)
            with pytest.raises(Compacted, match="different store"):
                await anext(changes)
            await eventually(lambda lock=lock: not lock.held)
            await asyncio.sleep(2 * CONFIRM_S)  # the mirror must not consume the error
            assert len(mirror.value) == keys
            with pytest.raises(WritesLost, match="restored or replaced"):
                await client.put("invoice/rejected", "")
            assert len(await client.range(prefix="invoice/")) == keys
            with pytest.raises(WritesLost):
                await counter.call(Counter.add)
            assert await counter.call(Counter.add) == keys + 1


@simulate(seeds=2)
async def test_a_write_in_doubt_is_not_sent_to_another_store(world: World) -> None:
    site = await production_after_a_trial(world)

    async def program() -> None:
        async with AsyncClient(site.members, timeout=20) as client:
            await client.info()
            for name in site.names:
                world.link(name, "program").partition(one_way=True)
            with pytest.raises(OutcomeUnknown, match="restored or replaced"):
                await client.put("invoice", "1042")
            with pytest.raises(WritesLost):
                await client.get("invoice")
            assert await client.get("invoice") is None

    running = world.host("program").run(program)
    await asyncio.sleep(3)
    site.mount(site.names, Volume.OTHER_STORE)
    for name in site.names:  # or the response would still arrive over the old connection
        world.link(name, "program").drop_connections()
    world.heal()
    await running


@pytest.mark.parametrize("volume", [Volume.NONE, Volume.OTHER_STORE])
@simulate(seeds=1)
async def test_raised_tokens_failovers_and_one_wrong_volume_are_no_loss(
    world: World, volume: Volume
) -> None:
    site = await production_after_a_trial(world)
    async with AsyncClient(site.members, timeout=20) as client:
        await client.put("invoice", "1042")
        await core_of(client).write(RaiseTokens(RAISED_TOKEN_MAX))
        assert (await client.info()).store_id != site.store_id
        site.mount(["n1"], volume)
        site.mount(["n2", "n3"], PRODUCTION)
        assert await client.get("invoice") is not None


def test_real_replicas_come_back_on_an_older_copy(tmp_path: Path) -> None:
    with (
        LocalCluster(tmp_path / "c", 1, port=0) as cluster,
        cluster.client(timeout=HANG_S) as client,
    ):
        volume = cluster.directory / "n1"
        cluster.stop()
        shutil.copytree(volume, tmp_path / "copy")
        cluster.start()
        client.put("invoice", "1042")
        for away, back in (("original", "copy"), ("copy", "original")):
            cluster.stop()
            volume.rename(tmp_path / away)
            (tmp_path / back).rename(volume)
            cluster.start()
            with pytest.raises(WritesLost):
                client.get("invoice")
            assert (client.get("invoice") is None) == (back == "copy")


@simulate(seeds=1)
async def test_a_lost_connection_does_not_swallow_the_notice(world: World) -> None:
    site = await production_after_a_trial(world)
    reject = LossNotice._reject

    def disconnect_first(
        notice: LossNotice, request: Any, lost: asyncio.Event, respond: Any
    ) -> None:
        patch.stop()
        respond.__self__.abort()
        lost.set()
        reject(notice, request, lost, respond)

    async with AsyncClient(site.members, timeout=20) as client:
        await client.put("invoice", "1042")
        site.mount(site.names, Volume.OTHER_STORE)
        await asyncio.sleep(3)
        patch = mock.patch.object(LossNotice, "_reject", disconnect_first)
        patch.start()
        with pytest.raises(OutcomeUnknown):
            await client.put("invoice", "1043")
        with pytest.raises(WritesLost):
            await client.get("invoice")
        assert await client.get("invoice") is None
