"""A store whose disks fill up stops growing, and space can still be freed. On simulated hosts."""

import asyncio

import pytest

from quorate.client.async_client import AsyncClient
from quorate.store.api.errors import ServiceError, StoreFull
from quorate.store.api.limits import VALUE_BYTES_MAX
from quorate.store.transports.native.admin import status
from support.simulator import World
from support.system.simulated import ENDPOINTS, NAMES, beside_replicas


async def put(client: AsyncClient, count: int, size: int) -> int:
    """The number of values that are written before one is refused."""
    for first in range(0, count, 20):
        try:
            await asyncio.gather(
                *(client.put(f"{size} {n}", bytes(size)) for n in range(first, first + 20))
            )
        except StoreFull as error:
            if "disk is full" not in str(error):
                raise
            return first
    return count


def test_a_store_stops_growing_while_there_is_still_space_for_deletions() -> None:
    """The next snapshot needs space, too. Without it, small values would fill the log."""

    async def use(world: World) -> None:
        for name in NAMES:
            world.host(name).disk.fill(6 << 20)
        async with AsyncClient(ENDPOINTS, timeout=5) as client:
            count = await put(client, 1000, 20_000)
            assert 100 < count < 1000
            assert await put(client, 5000, 900) < 5000
            assert await client.get("20000 1")
            assert all(await asyncio.gather(*(client.delete(f"20000 {n}") for n in range(count))))
            await asyncio.sleep(1)
            assert await put(client, 100, 20_000) == 100

    beside_replicas(use, seeds=1)


def test_deleted_values_in_the_history_do_not_keep_a_disk_full() -> None:
    async def use(world: World) -> None:
        for name in NAMES:
            world.host(name).disk.fill(6 << 20)
        async with AsyncClient(ENDPOINTS, timeout=5) as client:
            assert await put(client, 1000, 20_000) < 1000
            await client.delete_range(prefix="")
            await asyncio.sleep(2)
            assert await put(client, 60, 20_000) == 60

    beside_replicas(use, seeds=1)


@pytest.mark.parametrize("which", ["all", "the leader"])
def test_disks_that_other_programs_fill_stop_only_growth(which: str) -> None:
    """If only the leader's disk is full, another replica leads."""

    async def use(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=5) as client:
            await put(client, 100, 20_000)
            await asyncio.sleep(1)  # until the replicas have told each other who could lead
            leader = (await status(ENDPOINTS[0])).leader
            full = [world.host(name).disk for name in NAMES if which == "all" or name == leader]
            for disk in full:
                disk.fill()
            assert (await put(client, 2000, 2000) < 2000) is (which == "all")
            assert await client.get("20000 1")
            assert await client.delete("20000 1")
            for disk in full:
                disk.fill(None)
            await put(client, 20, 10_000)  # the free space is noticed at the next write
            assert await put(client, 20, 10_000) == 20

    beside_replicas(use, seeds=1)


def test_space_can_be_freed_when_the_disks_of_the_followers_are_full() -> None:
    """They accept no more large values, but the leader, which has space, has proposed one."""

    async def fill(client: AsyncClient) -> None:
        for number in range(110):
            await client.put(str(number), bytes(50_000))

    async def use(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=5) as client:
            await client.put("small", "1")
            leader = (await status(ENDPOINTS[0])).leader
            for name in NAMES:
                if name != leader:
                    world.host(name).disk.fill(300_000)
            with pytest.raises(ServiceError):
                await fill(client)
            assert await client.get("small")
            assert await client.delete("1")

    beside_replicas(use, seeds=1)


def test_a_large_write_does_not_end_followers_whose_disks_have_just_filled_up() -> None:
    """They have accepted only small writes, and do not know yet that their disks are full."""
    longest = bytes(VALUE_BYTES_MAX)

    async def use(world: World) -> None:
        async with (
            AsyncClient(ENDPOINTS, timeout=5) as client,
            AsyncClient(ENDPOINTS, timeout=5) as other,
        ):
            await other.put("small", "1")
            for _ in range(5):  # until the log has little spare space
                await client.put("some", bytes(100_000))
            leader = (await status(ENDPOINTS[0])).leader
            for name in NAMES:
                if name != leader:
                    world.host(name).disk.fill()
                    world.host(name).restart_s = None  # a replica that ends stays down
            await asyncio.gather(  # what arrives during the first is decided at once
                client.put("first", "1"),
                *(client.put(f"{number}", bytes(340_000)) for number in range(4)),
                other.put("more", bytes(260_000)),
                other.compare_and_set("most", longest, longest),
                return_exceptions=True,
            )
            assert await client.get("small")
            assert await client.delete("small")

    beside_replicas(use, seeds=1)
