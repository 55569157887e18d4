"""What locks cost: when nobody else wants them, and when a crowd does."""

import asyncio
import contextlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate import AsyncClient, LocalCluster, Unavailable
from quorate.errors import UsageError
from quorate.recipes.keys.lease import WATCH_AFTER_S
from quorate.recipes.locks import queue_inspection
from quorate.recipes.locks.lock_queue import Contender
from quorate.recipes.locks.lock_spec import LockSpec
from quorate.recipes.locks.queue_entries import Holder
from quorate.recipes.locks.queue_inspection import evict_holders, is_locked, list_queues
from quorate.recipes.locks.shared_keys import HeldKey
from quorate.store.api import framing, messages
from quorate.store.api.items import Change, KeyEvent
from quorate.store.api.results import RangeResult
from quorate.store.state import keyspace
from quorate.store.transports.watch import WatchBuffer
from support.recipes.scripted_core import KEY, LEASE, deletion, item, never, scripted_core
from support.recipes.simulated_stores import simulated_store
from support.simulator import World, simulate, start_service
from support.system.profiling import CallCounter
from support.system.simulated import ENDPOINTS, NAMES, start_replicas


@contextlib.contextmanager
def frames() -> Iterator[list[tuple[type, int]]]:
    """The type and size of each frame that clients and replicas send to each other."""
    sent: list[tuple[type, int]] = []
    encode = framing.encode

    def record(message: Any) -> bytes:
        frame = encode(message)
        sent.append((type(message), len(frame)))
        return frame

    with mock.patch.object(framing, "encode", record):
        yield sent


async def serve_crowd(client: AsyncClient, size: int, permits: int = 1) -> None:
    """Let a crowd ask for one lock at the same moment, and check that it is served in order."""
    served = []

    async def take(number: int) -> None:
        async with client.semaphore("migrate", permits) as lock:
            served.append((number, lock.token))

    await asyncio.gather(*map(take, range(size)))
    tokens = [token for _, token in sorted(served)]
    assert tokens == sorted(set(tokens))
    assert all(number < turn + permits for turn, (number, _) in enumerate(served))


async def cancel_crowd(client: AsyncClient, size: int, permits: int = 1) -> None:
    """Let a crowd that shares one object wait through a renewal, and then cancel all of it."""
    gate = client.semaphore("migrate", permits)

    async def take() -> None:
        async with gate:
            await asyncio.Event().wait()

    tasks = [asyncio.create_task(take()) for _ in range(size)]
    await asyncio.sleep(5)
    for task in tasks:
        task.cancel()
    await asyncio.wait(tasks)
    assert await client.locks() == []


@pytest.mark.parametrize("permits", [1, 3])
@pytest.mark.parametrize("crowd", [serve_crowd, cancel_crowd])
def test_a_waiter_costs_the_same_in_any_crowd(crowd: Any, permits: int) -> None:
    async def scenario(world: World) -> None:
        async with AsyncClient(start_service(world, ["n1"])) as client:
            await client.put("the session", "is open")
            costs = []
            for size in (50, 150):
                with frames() as sent, CallCounter() as calls:
                    await crowd(client, size, permits)
                costs.append((sum(length for _, length in sent) / size, calls.count / size))
        (few_bytes, few_calls), (many_bytes, many_calls) = costs
        assert many_bytes < 1.25 * few_bytes
        assert many_calls < 1.25 * few_calls

    simulate(scenario, seeds=1)


@pytest.mark.nightly
def test_five_thousand_waiters_are_served_in_order_with_default_timeouts(tmp_path: Path) -> None:
    async def main(endpoints: list[str]) -> None:
        async with AsyncClient(endpoints) as client:
            await serve_crowd(client, 5_000)

    with LocalCluster(tmp_path / "cluster", 1, 0) as cluster:
        asyncio.run(main(list(cluster.endpoints)))


@simulate(seeds=1)
async def test_a_free_lock_takes_one_round_trip_and_so_does_its_release(world: World) -> None:
    async with AsyncClient(start_service(world, ["n1"])) as client:
        await client.put("the session", "is open")
        with frames() as sent:
            async with client.lock("a"):
                pass
    kinds = [kind for kind, _ in sent]
    assert kinds == [messages.Write, messages.Written, messages.Write, messages.ReleaseOrdered]


@simulate(seeds=1)
async def test_a_semaphore_may_have_more_permits_than_a_page_has_items(world: World) -> None:
    async with AsyncClient(start_service(world, ["n1"])) as client:
        holders = [client.semaphore("a", 5) for _ in range(5)]
        for holder in holders:
            assert not await holder.locked()
            await holder.acquire()
        with mock.patch.object(keyspace, "PAGE_MAX", 2):
            waiting = asyncio.create_task(client.semaphore("a", 5).acquire())
            await asyncio.sleep(1)
            assert not waiting.done()
            assert await holders[0].locked()
            await holders[0].release()
            await asyncio.wait_for(waiting, 1)


@simulate(seeds=1)
async def test_a_waiter_that_is_cancelled_before_any_response_leaves_no_key(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        await client.put("the session", "is open")
        waiting = asyncio.create_task(client.lock("a", ttl=600).acquire())
        for _ in range(3):  # until the request has been sent
            await asyncio.sleep(0)
        waiting.cancel()
        await asyncio.wait({waiting})
    async with AsyncClient(ENDPOINTS) as other:
        assert await other.locks() == []


@simulate(seeds=1)
async def test_a_request_for_a_lock_whose_outcome_was_unknown_is_undone(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=1) as client:
        await client.put("the session", "is open")
        for name in NAMES:
            world.link(name, "scenario").partition(one_way=True)
        with pytest.raises(Unavailable):
            await client.lock("a", ttl=600).acquire()
        world.heal()
        await asyncio.sleep(10)
        assert await client.locks() == []
        assert await client.put("next", "") == 4, "the key was created, and then deleted"


@simulate(seeds=1)
async def test_waiters_keep_their_places_in_an_outage_that_their_leases_outlast(
    world: World,
) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=1) as client:
        holder = client.lock("a", ttl=60)
        await holder.acquire()
        with frames() as sent:
            waiting = asyncio.create_task(client.lock("a", ttl=60).acquire())
            while messages.Written not in dict(sent):
                await asyncio.sleep(0.0001)
        for name in NAMES:
            world.host(name).pause()
        await asyncio.sleep(5)
        for name in NAMES:
            world.host(name).resume()
        await asyncio.sleep(5)
        await holder.release()
        await asyncio.wait_for(waiting, 5)


# `acquire` returns only while the lock is really held.


TTL_S = 2.0


@simulate(seeds=1)
async def test_a_waiter_whose_lease_expires_as_it_reaches_the_front_queues_again(
    world: World,
) -> None:
    """The response that shows an empty queue arrives after the waiter's lease has been revoked."""
    next_change = WatchBuffer.next

    async def delayed(watch: WatchBuffer) -> Change:
        change = await next_change(watch)
        patch.stop()
        assert await client.break_lock("a")
        await asyncio.sleep(TTL_S)
        return change

    async with AsyncClient(start_service(world, ["n1"])) as client:
        first, second = client.lock("a", ttl=TTL_S), client.lock("a", ttl=TTL_S)
        await first.acquire()

        async def acquire() -> bool:
            await second.acquire()
            return second.held

        patch = mock.patch.object(WatchBuffer, "next", delayed)
        patch.start()
        try:
            waiting = asyncio.create_task(acquire())
            await asyncio.sleep(0.1)
            await first.release()
            assert await waiting
        finally:
            patch.stop()


@pytest.mark.parametrize("store", ["one replica", "pbft"])
@simulate(seeds=1)
async def test_a_waiter_keeps_waiting_when_the_waiter_ahead_times_out(
    world: World, store: str
) -> None:
    """The queue is a holder, a waiter that leaves after 1 s, and a waiter without a limit.

    On PBFT, as on etcd, the last waiter watches only the key directly ahead of its own.
    """
    with simulated_store(world, store) as running:
        async with AsyncClient(running.where) as client:
            holder, impatient, last = (client.lock("a", wait=wait) for wait in (None, 1, None))
            await holder.acquire()
            leaving = asyncio.create_task(impatient.acquire())
            await asyncio.sleep(0.5)
            acquiring = asyncio.create_task(last.acquire())
            assert not await leaving
            await asyncio.sleep(1)
            assert not acquiring.done()
            await holder.release()
            await acquiring
            assert last.held
            await last.release()


MINE, AHEAD = item(KEY, LEASE), item(b"queue/3", 3)


def own_hold(since: float = 0.0) -> Any:
    """The caller's earlier, exclusive acquisition with the key AHEAD."""
    return mock.Mock(held=True, held_key=HeldKey("a", AHEAD.key, 3, TTL_S, since, 1, 1, 3))


def queued_again(contender: Contender) -> bool:
    core: Any = contender.spec.core
    return bool(core.grants > 1)


async def waiting_behind(core: Any, *reads: Any) -> tuple[Contender, asyncio.Task[None]]:
    """A contender whose first place is behind another, and whose reads of the queue get these items
    or errors. If it has to queue again, it is first."""
    core.positions = [1]
    core.read_queue.side_effect = [RangeResult(it) if type(it) is tuple else it for it in reads]
    contender = Contender(LockSpec(core, "a", TTL_S))
    acquiring = asyncio.create_task(contender.acquire())
    await asyncio.sleep(0.1)
    return contender, acquiring


@simulate(seeds=1)
async def test_a_waiter_whose_key_is_gone_does_not_take_the_lock_but_queues_again(
    world: World,
) -> None:
    """Without its own key, the waiter would take the holder's key for it, and see nobody ahead."""
    for items in (), (AHEAD,):
        core = scripted_core()
        contender, acquiring = await waiting_behind(core, items)
        await acquiring
        assert queued_again(contender)
        core.revoke.assert_called_once()


@simulate(seeds=1)
async def test_a_queue_watch_grants_the_lock_only_with_the_waiters_own_key(world: World) -> None:
    for items, is_granted in ((MINE,), True), ((), False), ((item(KEY, LEASE + 1),), False):
        core = scripted_core()
        core.target.has_queue_watches = True
        contender, acquiring = await waiting_behind(core)
        assert not acquiring.done()
        core.deliver(Change(2, tuple(KeyEvent(it.key, it) for it in items), True, store_id=4))
        await acquiring
        assert (queued_again(contender), contender.store_id) == (
            (False, 4) if is_granted else (True, 3)
        )


@simulate(seeds=1)
async def test_after_a_long_wait_a_waiter_confirms_that_it_was_not_evicted(world: World) -> None:
    for now_in_queue, is_granted in ((MINE,), True), ((), False):
        core = scripted_core()
        core.target.has_queue_watches = True
        contender, acquiring = await waiting_behind(core, now_in_queue)
        await asyncio.sleep(WATCH_AFTER_S)
        core.deliver(Change(2, (KeyEvent(KEY, MINE),), True))
        await acquiring
        assert queued_again(contender) is not is_granted


@simulate(seeds=1)
async def test_a_waiter_reads_the_queue_again_only_when_the_key_ahead_is_gone(world: World) -> None:
    for gone in deletion(AHEAD.key), Change(2, (), is_snapshot=True):
        core = scripted_core()
        contender, acquiring = await waiting_behind(core, (MINE, AHEAD), (MINE,))
        core.deliver(Change(1, (KeyEvent(AHEAD.key, AHEAD),)))
        await asyncio.sleep(0.1)
        assert not acquiring.done()
        core.deliver(gone)
        await asyncio.sleep(0.1)
        assert (contender.held, queued_again(contender)) == (True, False)


@simulate(seeds=1)
async def test_a_waiter_whose_lease_expires_stops_waiting_and_queues_again(world: World) -> None:
    core = scripted_core()
    core.keep_alive.side_effect = never
    contender, acquiring = await waiting_behind(core, (MINE, AHEAD))
    await asyncio.wait_for(acquiring, TTL_S)
    assert queued_again(contender)


@simulate(seeds=1)
async def test_a_lease_that_expires_during_a_read_of_the_queue_is_noticed(world: World) -> None:
    async def slow(*_: object) -> RangeResult:
        await asyncio.sleep(TTL_S)
        return RangeResult((MINE, AHEAD))

    core = scripted_core()
    core.positions = [1]
    core.keep_alive.side_effect = never
    core.read_queue.side_effect = slow
    contender = Contender(LockSpec(core, "a", TTL_S))
    await asyncio.wait_for(contender.acquire(), TTL_S + 1)
    assert queued_again(contender)


@simulate(seeds=1)
async def test_a_waiter_whose_lease_expires_in_an_outage_stops_reading(world: World) -> None:
    async def unavailable(*_: object) -> RangeResult:
        await asyncio.sleep(0.3)
        raise Unavailable("no leader")

    core = scripted_core()
    core.positions = [1]
    core.keep_alive.side_effect = never
    core.read_queue.side_effect = unavailable
    contender = Contender(LockSpec(core, "a", TTL_S))
    await asyncio.wait_for(contender.acquire(), TTL_S + 1)
    assert queued_again(contender)


@simulate(seeds=1)
async def test_a_waiter_keeps_its_place_through_an_outage_but_not_in_a_closed_client(
    world: World,
) -> None:
    contender, acquiring = await waiting_behind(scripted_core(), Unavailable("no leader"), (MINE,))
    await acquiring
    assert not queued_again(contender)
    _, acquiring = await waiting_behind(scripted_core(), Unavailable("closed", retryable=False))
    with pytest.raises(Unavailable):
        await acquiring


@simulate(seeds=1)
async def test_a_waiter_with_a_live_lease_does_not_hold_the_lock(world: World) -> None:
    core = scripted_core()
    assert not Contender(LockSpec(core, "a", TTL_S)).held
    contender, _ = await waiting_behind(core, (MINE, AHEAD))
    assert not contender.held


@simulate(seeds=1)
async def test_a_holder_watches_its_key_and_has_no_token_after_the_release(world: World) -> None:
    core = scripted_core()
    contender = Contender(LockSpec(core, "a", TTL_S))
    await contender.release()  # has no effect
    await contender.acquire()
    await asyncio.sleep(1)
    assert (core.watches, contender.store_id) == (1, 3)
    await contender.release()
    assert contender.token == 0


@simulate(seeds=1)
async def test_a_forked_child_does_not_hold_the_lock_of_its_parent(world: World) -> None:
    contender = Contender(LockSpec(scripted_core(), "a", TTL_S))
    await contender.acquire()
    with mock.patch.object(contender.lease, "_process", mock.Mock(is_current=False)):
        assert not contender.held


@simulate(seeds=1)
async def test_a_timeout_tells_a_lock_that_is_taken_from_an_outage(world: World) -> None:
    core = scripted_core()
    core.positions = [1]
    core.get = never
    with pytest.raises(TimeoutError) as taken:
        await Contender(LockSpec(core, "a", TTL_S)).acquire(1, own=[own_hold()])
    assert not isinstance(taken.value, Unavailable)
    core.grant_s = 60
    with pytest.raises(Unavailable):
        await Contender(LockSpec(core, "a", TTL_S)).acquire(1)


@simulate(seeds=1)
async def test_an_eviction_revokes_the_lease_of_the_holder(world: World) -> None:
    core = scripted_core()
    core.read_queue.return_value = RangeResult((AHEAD,))
    assert await evict_holders(core, "a", None)
    assert await evict_holders(core, "a", 1.0)
    assert core.revoke.call_args_list == [
        mock.call(3, core.timeout, forced=True),
        mock.call(3, 1.0, forced=True),
    ]


@simulate(seeds=1)
async def test_a_wait_ends_at_its_own_limit_and_leaves_the_queue(world: World) -> None:
    for wait_s in 0, 1:
        core = scripted_core()
        core.positions = [1]
        core.read_queue.return_value = RangeResult((MINE, AHEAD))
        contender, started = Contender(LockSpec(core, "a", TTL_S)), world.now
        with pytest.raises(TimeoutError):
            await contender.acquire(wait_s)
        assert world.now - started == pytest.approx(wait_s, abs=0.1)
        assert (core.read_queue.call_count, core.revoke.call_count) == (wait_s, 1)


@simulate(seeds=1)
async def test_a_caller_that_holds_all_permits_is_told_instead_of_waiting(world: World) -> None:
    core = scripted_core()
    core.read_queue.return_value = RangeResult((MINE,))
    core.get = mock.AsyncMock(return_value=AHEAD)
    here, elsewhere = own_hold(), own_hold(since=1.0)  # another cluster has the same key and lease
    core.positions = [1, 1, 1]
    with pytest.raises(UsageError):
        await Contender(LockSpec(core, "a", TTL_S)).acquire(None, [here])
    with pytest.raises(TimeoutError):
        await Contender(LockSpec(core, "a", TTL_S)).acquire(60, [here])
    await Contender(LockSpec(core, "a", TTL_S)).acquire(None, [elsewhere])

    core.positions, here.held = [1], False  # the caller's hold is being released
    await Contender(LockSpec(core, "a", TTL_S)).acquire(None, [here])


@simulate(seeds=1)
async def test_the_first_keys_of_a_semaphore_are_its_holders(world: World) -> None:
    value = msgspec.json.encode(Holder("host", 1, 0.0, permits=2))
    queue = [
        item(b"quorate/locks/a/%d" % lease, lease)._replace(value=value) for lease in (1, 2, 3)
    ]
    core = scripted_core()
    core.read_queue.side_effect = lambda _, count, *rest: RangeResult(tuple(queue[:count]))
    snapshot = Change(1, tuple(KeyEvent(each.key, each) for each in queue))
    with mock.patch.object(queue_inspection, "visible_snapshot", return_value=snapshot):
        assert [entry.holds for entry in await list_queues(core, None)] == [True, True, False]
    assert await is_locked(LockSpec(core, "a", TTL_S, permits=2))
    assert await evict_holders(core, "a", None)
    assert [call.args[0] for call in core.revoke.call_args_list] == [1, 2]
    queue.clear()
    assert not await is_locked(LockSpec(core, "a", TTL_S, permits=2))
    assert not await evict_holders(core, "a", None)


@simulate(seeds=1)
async def test_a_cancellation_that_coincides_with_the_timeout_is_not_swallowed(
    world: World,
) -> None:
    async def cancelled_twice(*_: object) -> None:
        try:
            await never()
        finally:
            acquiring.cancel()

    core = scripted_core()
    core.positions = [1]
    core.get = cancelled_twice
    contender = Contender(LockSpec(core, "a", TTL_S))
    with mock.patch.object(contender, "release"):  # which would be cancelled, too
        acquiring = asyncio.create_task(contender.acquire(1, [own_hold()]))
        await asyncio.wait({acquiring})
    assert acquiring.cancelled()


@simulate(seeds=1)
async def test_an_empty_queue_is_not_trusted_during_the_grace_period(world: World) -> None:
    """A failover may have lost the key of a holder that still relies on its lease."""
    core = scripted_core()
    core.grace_ms = 10_000
    contender = Contender(LockSpec(core, "a", TTL_S))
    acquiring = asyncio.create_task(contender.acquire())
    await asyncio.sleep(1)
    assert core.revoke.call_count == 1
    core.grace_ms = 0
    await acquiring
    assert (round(world.now), contender.held) == (10, True)


@simulate(seeds=1)
async def test_a_grace_period_is_never_reported_as_another_holder(world: World) -> None:
    core = scripted_core()
    core.grace_ms = 10_000
    with pytest.raises(Unavailable, match="cannot tell for 10 s") as caught:
        await Contender(LockSpec(core, "a", TTL_S, wait=0)).acquire()
    assert (round(world.now), caught.value.remaining_s) == (0, 10)  # type: ignore[attr-defined]

    core.grace_ms = 1_000
    contender = Contender(LockSpec(core, "a", TTL_S))
    acquiring = asyncio.create_task(contender.acquire(wait_s=0))
    contender._saw_holder = True  # before the failover
    await asyncio.sleep(0.5)
    core.grant_s = 60
    with pytest.raises(Unavailable, match="timed out"):
        await acquiring


@simulate(seeds=1)
async def test_a_lease_that_was_granted_too_late_is_revoked_before_the_next_attempt(
    world: World,
) -> None:
    """Otherwise, the contender would take its own first key for that of another holder."""
    core = scripted_core()
    core.grant_s = 2 * TTL_S
    grants_at_revocation = []
    core.revoke.side_effect = lambda *_: grants_at_revocation.append(core.grants)
    acquiring = asyncio.create_task(Contender(LockSpec(core, "a", TTL_S)).acquire())
    await asyncio.sleep(TTL_S)
    core.grant_s = 0
    await acquiring
    assert (grants_at_revocation, core.grants) == ([1], 2)
