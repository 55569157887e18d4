"""How long the channel waits for the response to a call, and when it keeps its member."""

from __future__ import annotations

import asyncio
from unittest import mock

import pytest

import quorate
from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.channel import Channel
from quorate.store.transports.etcd.url import EtcdUrl
from quorate.store.transports.failure_detector import MEMORY_S, FailureDetector
from support.simulator import World, simulate, start_service
from support.store.transports.etcd.tools import transport_of
from support.system.simulated import ETCD_PORT, NAMES, reserving_nothing

URL = "etcd://" + ",".join(f"{name}:{ETCD_PORT}" for name in NAMES)


def channel_of(client: quorate.AsyncClient) -> Channel:
    return transport_of(client)._keys.channel


@simulate(seeds=1)
async def test_a_slow_member_gets_more_time_until_it_is_fast_or_replaced(world: World) -> None:
    """Each call takes 3.5 s. Without a measurement, the attempts get 1, 2 and 4 s."""

    async def respond(*_: object) -> None:
        await asyncio.sleep(3.5)

    async def attempts(*, is_repeatable: bool = True) -> int:
        exchange.reset_mock()
        deadline = asyncio.get_running_loop().time() + 60
        request = schema.RangeRequest(key=b"key")
        await channel.call(Method.RANGE, request, deadline, is_repeatable=is_repeatable)
        return exchange.await_count

    def new_member() -> mock.Mock:
        return mock.Mock(detector=FailureDetector(), downloading_at=0.0)

    channel = Channel(EtcdUrl.parse("etcd://n1"))
    connect = mock.AsyncMock(return_value=new_member())
    exchange = mock.AsyncMock(side_effect=respond)
    with mock.patch.multiple(channel, connect=connect, _exchange=exchange):
        assert [await attempts(), await attempts()] == [3, 1]
        await asyncio.sleep(MEMORY_S + 1)
        await attempts(is_repeatable=False)  # such a write may have waited for an election
        assert [await attempts(), await attempts()] == [3, 1]
        connect.return_value = new_member()
        assert await attempts() == 3


@pytest.mark.parametrize(("timeout_s", "earliest_s", "latest_s"), [(8, 8, 8.1), (60, 15, 20)])
@simulate(seeds=1)
async def test_a_write_to_a_silent_member_waits_while_other_calls_move_on(
    world: World, timeout_s: float, earliest_s: float, latest_s: float
) -> None:
    """The write cannot be resent, and a member that is only slow would still respond. So the write
    waits for its timeout, or for 15 s after the client has found another member."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL, timeout=timeout_s) as client:
            await client.put("key", "first")
            member = channel_of(client).connection.endpoint.partition(":")[0]
            world.host(member).pause()
            began_at = world.now
            write = asyncio.ensure_future(client.put("key", "second"))
            await client.get("key")
            assert not write.done()
            with pytest.raises(quorate.OutcomeUnknown):
                await write
            assert earliest_s - 0.01 < world.now - began_at < latest_s


@simulate(seeds=1)
async def test_a_member_that_responds_again_keeps_its_connection(world: World) -> None:
    """The member is paused for 3 s, so the client suspects it, but can reach no other. Once that
    member has responded, the search must end, and must not explain any later timeout."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL) as client:
            await client.put("key", "first")
            channel = channel_of(client)
            connection = channel.connection
            member = connection.endpoint.partition(":")[0]
            world.partition(["scenario"], set(NAMES) - {member})
            world.host(member).pause()
            write = asyncio.ensure_future(client.put("key", "second", timeout=10))
            await asyncio.sleep(3)
            assert "etcd at" in channel.timeout_message

            world.host(member).resume()
            await write
            world.heal()
            await asyncio.sleep(10)
            assert channel.connection is connection
            assert "etcd at" not in channel.timeout_message


@pytest.mark.parametrize(
    ("has_written", "earliest_s", "latest_s"), [(True, 0.9, 1.4), (False, 1.5, 2.3)]
)
@simulate(seeds=1)
async def test_a_watch_leaves_a_silent_member_sooner_just_after_a_write(
    world: World, has_written: bool, earliest_s: float, latest_s: float
) -> None:
    """A call of an object waits for the watch to deliver its own write, so the member is probed
    after 0.25 s of silence, and otherwise after 1 s. The probe then gets 0.75 s."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL) as client, client.watch("key") as changes:
            await anext(changes)
            await asyncio.sleep(5)
            await (client.put("key", "value") if has_written else client.get("key"))
            channel, began_at = channel_of(client), world.now
            connection = channel.connection
            world.link("scenario", connection.endpoint.partition(":")[0]).drop_connections()
            while channel.connection is connection:
                await asyncio.sleep(0.01)
            assert earliest_s < world.now - began_at < latest_s
            assert channel.connection.endpoint != connection.endpoint


@simulate(seeds=1)
async def test_a_long_download_is_neither_repeated_nor_taken_for_silence(world: World) -> None:
    """100 kB take 12.5 s, and an attempt without any response would get about 1 s."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL) as client:
            await client.put("key", bytes(100_000))
            connection = channel_of(client).connection
            for name in NAMES:
                world.link("scenario", name).delay(0.005, 0.005, bytes_per_s=8_000)
            assert await client.get("key", timeout=14)
            assert channel_of(client).connection is connection


@simulate(seeds=1)
async def test_a_client_that_closes_during_a_search_leaves_no_task(world: World) -> None:
    """No member is reachable, so all attempts to connect are still waiting after 1 s."""
    start_service(world, etcd=True)
    world.partition(["scenario"], NAMES)
    tasks_before = asyncio.all_tasks()
    async with quorate.AsyncClient(URL) as client:
        with pytest.raises(quorate.Unavailable, match="etcd at"):
            await client.get("key", timeout=1)
    assert asyncio.all_tasks() == tasks_before


@simulate(seeds=1)
async def test_only_renewals_and_revocations_pass_a_full_window(world: World) -> None:
    """The window admits nothing any more. The lease must outlive its 3 s, and then be revoked."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL) as client, quorate.AsyncClient(URL) as observer:
            lease = client.lease(3)
            await lease.grant()
            await client.put("key", "value", lease=lease)
            full = mock.AsyncMock(side_effect=quorate.Overloaded("the window is full"))
            with mock.patch.object(transport_of(client)._admission, "run", full):
                with pytest.raises(quorate.Overloaded):
                    await client.put("other", "value")
                for _ in range(10):
                    await asyncio.sleep(1)
                    await lease.keep_alive()
                assert await observer.get("key")
                await lease.revoke()
            assert await observer.get("key") is None
