"""A replica tells a waiter when its key has reached the head of a queue, or has been deleted."""

import asyncio
import math
from typing import Any
from unittest import mock

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import AsyncClient, Unavailable
from quorate.client.async_client import core_of
from quorate.store.api import messages
from quorate.store.api.messages import Delete, Put
from quorate.store.replication.paxos.read_index import PendingReads
from quorate.store.replication.paxos.replicator import PaxosReplicator
from quorate.store.transports.watch import WatchBuffer
from store.replication.test_watchers import Client, Leader, in_loop, no_time_limits, puts
from support.simulator import World, simulate, start_service
from support.system.profiling import CallCounter

__all__ = ["no_time_limits"]
pytestmark = pytest.mark.usefixtures("no_time_limits")

QUEUE = b"queue/"


def waiting(client: Client, key: bytes, permits: int = 1) -> WatchBuffer:
    return client.watch(QUEUE, key + b"\0", permits=permits)


def responses(watch: WatchBuffer) -> list[list[bytes]]:
    return [[event.key for event in change.events] for change in watch.changes]


@given(st.permutations(range(6)), st.integers(1, 3), st.lists(st.booleans(), min_size=6))
@in_loop
async def test_each_waiter_is_told_once_as_soon_as_it_is_first_or_gone(
    order: list[int], permits: int, is_congested: list[bool]
) -> None:
    leader = Leader()
    leader.apply(Put(b"before", b""), *puts(6, QUEUE), Put(b"rear", b""))
    queue = [put.key for put in puts(6, QUEUE)]
    client = Client(leader, room=100)
    watches = {key: waiting(client, key, permits) for key in queue}
    expected = {key: [[key]] for key in queue[:permits]}
    for number, client.congested in zip(order, is_congested, strict=False):
        deleted = list(watches)[number]
        leader.apply(Delete(deleted))
        queue.remove(deleted)
        expected = {deleted: [[]]} | {key: [[key]] for key in queue[:permits]} | expected
        client.congested = False
        client.catch_up()
        assert {key: responses(it) for key, it in watches.items() if it.changes} == expected
    assert (leader.watchers.count, bool(client.table)) == (0, False)


@in_loop
async def test_a_client_that_does_not_read_is_not_served_until_it_does() -> None:
    leader = Leader()
    first, second = puts(2, QUEUE)
    leader.apply(first, second)
    client = Client(leader)
    watch = waiting(client, second.key)
    client.congested = True
    leader.apply(Delete(first.key))
    assert not any(isinstance(message, messages.Changes) for message in client.unread)
    client.congested = False
    while not client.unread:
        await asyncio.sleep(0.001)
    client.read()
    assert responses(watch) == [[second.key]]


@in_loop
async def test_the_response_has_no_value_and_no_key_outside_the_range() -> None:
    leader = Leader()
    leader.apply(Put(b"private", b"value"), Put(QUEUE + b"1", b"value"))
    client = Client(leader, room=100)
    inside, outside = waiting(client, QUEUE + b"1"), waiting(client, b"private")
    client.read()
    assert [event.item.value for event in inside.changes[0].events if event.item] == [b""]
    assert responses(outside) == [[]]


@in_loop
async def test_a_waiter_keeps_waiting_in_a_store_with_a_new_id() -> None:
    leader = Leader()
    first, second = puts(2, QUEUE)
    leader.apply(first, second)
    client = Client(leader, room=100)
    watch = client.watch(QUEUE, second.key + b"\0", since=2, store_id=6, permits=1)
    assert not client.unread
    leader.apply(Delete(first.key))
    client.read()
    assert [change.store_id for change in watch.changes] == [7]


@in_loop
async def test_a_waiter_outlasts_an_attempt_to_connect_that_fails() -> None:
    leader = Leader()
    first, second = puts(2, QUEUE)
    leader.apply(first, second)
    client = Client(leader, room=100)
    watch = waiting(client, second.key)
    client.table.expire(math.inf, "the certificate was rejected", Unavailable)
    client.reconnect()
    leader.apply(Delete(first.key))
    client.read()
    assert responses(watch) == [[second.key]]


@in_loop
async def test_a_release_costs_the_same_however_many_wait() -> None:
    counts = []
    for waiters in 10, 1_000:
        leader = Leader()
        queue = puts(waiters, QUEUE)
        leader.apply(*queue)
        leader.apply(Put(b"other", b""))  # the session drops the earlier results
        client = Client(leader, room=100)
        for put in queue[1:]:
            waiting(client, put.key)
        with CallCounter() as counter:
            leader.apply(Delete(queue[0].key))
        counts.append(counter.count)
    assert counts[1] < 2 * counts[0]


async def hand_over(client: AsyncClient) -> None:
    first, second = client.lock("a"), client.lock("a")
    await first.acquire()
    acquiring = asyncio.create_task(second.acquire())
    await asyncio.sleep(0.1)
    await first.release()
    assert await acquiring
    await second.release()


@simulate(seeds=1)
async def test_a_hand_over_needs_a_read_index_only_at_a_leader_that_lags(world: World) -> None:
    """Without one, a new leader that has not applied the waiter's write would report it as gone."""
    watch = PaxosReplicator.watch

    def ahead_of_the_leader(self: PaxosReplicator, requester: Any, request: Any) -> None:
        with mock.patch.object(self.machine.keyspace, "revision", request.since - 1):
            watch(self, requester, request)

    async with AsyncClient(start_service(world)) as client:
        await client.get("connected")
        spy = mock.patch.object(PendingReads, "add", autospec=True, side_effect=PendingReads.add)
        with spy as queued:
            await hand_over(client)
            assert queued.call_count == 0
            with mock.patch.object(PaxosReplicator, "watch", ahead_of_the_leader):
                await hand_over(client)
            assert queued.call_count == 1
            with core_of(client).watching(b"a", b"b\0", permits=1) as not_a_lock:
                await not_a_lock.next()
            assert queued.call_count == 2
