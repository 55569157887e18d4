"""How long the channel waits for an idempotent call before it retries."""

from __future__ import annotations

import asyncio
from unittest import mock

from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.channel import Channel
from quorate.store.transports.etcd.url import EtcdUrl
from quorate.store.transports.failure_detector import MEMORY_S, FailureDetector
from support.simulator import World, simulate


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
