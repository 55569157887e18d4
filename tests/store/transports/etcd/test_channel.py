"""How long the channel waits for the response to a call."""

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
    url = "etcd://" + ",".join(f"{name}:{ETCD_PORT}" for name in NAMES)
    with reserving_nothing():
        async with quorate.AsyncClient(url, timeout=timeout_s) as client:
            await client.put("key", "first")
            member = transport_of(client)._keys.channel.connection.endpoint.partition(":")[0]
            world.host(member).pause()
            began_at = world.now
            write = asyncio.ensure_future(client.put("key", "second"))
            await client.get("key")
            assert not write.done()
            with pytest.raises(quorate.OutcomeUnknown):
                await write
            assert earliest_s - 0.01 < world.now - began_at < latest_s
