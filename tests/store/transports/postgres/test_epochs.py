"""A clean restart changes the store's id, but programs continue unless they have lost writes."""

import asyncio
import contextlib
from unittest import mock

import pytest

from campaigns.postgres.bystander import Visits
from campaigns.postgres.guards import Program, started
from campaigns.postgres.seeded import GRACE_S, database, fail_over, restart_cleanly
from quorate import (
    AsyncReplicated,
    Compacted,
    Excluded,
    LockLost,
    OutcomeUnknown,
    WritesLost,
    WrongStore,
)
from quorate.client.async_client import core_of
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import epochs
from support.recipes.objects import copy_of
from support.simulator import World, simulate
from support.store.transports.postgres.model import head_with


@pytest.mark.parametrize("is_clean", [True, False])
@simulate(seeds=1)
async def test_a_write_in_flight_is_resolved_only_after_a_clean_restart(
    world: World, is_clean: bool
) -> None:
    """The write is appended, and the server stops during its flush."""
    with database(world) as server:
        (program,) = await started(world, "a")
        server.flush_s = 1
        writing = program.put("x")
        await asyncio.sleep(0.5)
        server.tables.flush()
        server.flush_s = 0
        if is_clean:
            restart_cleanly(world, server)
            await writing
        else:
            fail_over(world, server, server.tables.backup())
            with pytest.raises(OutcomeUnknown):
                await writing
        assert (await program.get("x")).version == 1


@simulate(seeds=1)
async def test_a_holder_keeps_its_lock_and_the_next_gets_it_at_once(world: World) -> None:
    with database(world) as server:
        a, b = await started(world, "a", "b")
        lock, token = await a.acquire(GRACE_S)
        restart_cleanly(world, server)
        await b.put("changes the id")
        assert await a.holds(lock)
        await a(lock.release)
        async with asyncio.timeout(GRACE_S / 2):
            assert (await b.acquire(GRACE_S))[1] > token


@pytest.mark.parametrize("is_lost", [False, True])
@simulate(seeds=1)
async def test_a_process_that_has_missed_several_restarts_is_told_only_of_a_real_loss(
    world: World, is_lost: bool
) -> None:
    """The log is trimmed in the meantime, so the process cannot compare it with its own copy."""
    with database(world, slots=8) as server:
        idle, busy = await started(world, "idle", "busy")
        standby = server.tables.backup()
        await idle.put("x")
        idle.host.pause()
        if is_lost:
            fail_over(world, server, standby)
        for _ in range(3):
            await busy(busy.client.info)
            restart_cleanly(world, server)
        for _ in range(40):
            await busy.put("y")
        idle.host.resume()
        if is_lost:
            with pytest.raises(WritesLost):
                await idle.get("x")
        assert (await idle.get("x") is None) == is_lost


@simulate(seeds=1)
async def test_a_client_knows_that_each_former_id_has_kept_its_writes(world: World) -> None:
    """Otherwise a replicated object would report lost calls after the second restart."""
    with database(world) as server:
        (program,) = await started(world, "a")
        for _ in range(3):
            store_id = (await program(program.client.info)).store_id
            restart_cleanly(world, server)
            await program.put("x")
            assert core_of(program.client).has_kept_writes(store_id)


@pytest.mark.parametrize("is_clean", [True, False])
@simulate(seeds=1)
async def test_a_watch_continues_without_a_gap_only_after_a_clean_restart(
    world: World, is_clean: bool
) -> None:
    """The watcher is paused while the server restarts twice, with a write after each restart."""
    with database(world) as server:
        watcher, writer = await started(world, "watcher", "writer")

        async def watch() -> list[bytes]:
            async with watcher.client.watch("k") as changes:
                await anext(changes)  # the snapshot
                return [(await anext(changes)).events[0].key for _ in range(2)]

        watching = watcher(watch)
        await asyncio.sleep(1)
        watcher.host.pause()
        for key in "k1", "k2":
            if is_clean:
                restart_cleanly(world, server)
            else:
                fail_over(world, server, server.tables.backup())
            await writer(writer.client.info)
            await writer.put(key)
        watcher.host.resume()
        with contextlib.nullcontext() if is_clean else pytest.raises(Compacted):
            assert await watching == [b"k1", b"k2"]


@simulate(seeds=1)
async def test_a_ttl_runs_on_across_a_clean_restart(world: World) -> None:
    """The restart comes after 40 of 60 s. If the ttl began again, the key would live for 100 s."""
    with database(world) as server:
        (program,) = await started(world, "a")
        await program.put("lockout", ttl=60)
        await asyncio.sleep(40)
        restart_cleanly(world, server)
        assert await program.get("lockout")
        await asyncio.sleep(21)
        assert not await program.get("lockout")


@pytest.mark.parametrize("is_clean", [True, False])
@simulate(seeds=1)
async def test_fences_of_two_ids_continue_only_across_a_clean_restart(
    world: World, is_clean: bool
) -> None:
    """One lock is acquired before the restart. The write names the id that it has afterwards."""
    with database(world) as server:
        holder, other = await started(world, "holder", "other")
        lock, _ = await holder.acquire(GRACE_S)
        holder.host.pause()
        if is_clean:
            restart_cleanly(world, server)
        else:
            fail_over(world, server, server.tables.backup())
        store_id = (await other(other.client.info)).store_id

        async def write() -> None:
            with lock.fenced():
                await holder.client.put("x", "", store_id=store_id)
                await holder.client.put("y", "")

        holder.host.resume()
        with contextlib.nullcontext() if is_clean else pytest.raises(LockLost):
            await holder(write)
        assert await holder.holds(lock) == is_clean


@pytest.mark.parametrize("is_trimmed", [False, True])
@simulate(seeds=1)
async def test_a_copy_of_the_stopped_server_ends_only_what_has_seen_its_original_go_on(
    world: World, is_trimmed: bool
) -> None:
    """The copy has all that was written under the first id, and nothing of the second.

    If the log is trimmed, the witness cannot compare its entries with those of the copy.
    """
    with database(world, slots=8) as server:
        witness, idle = await started(world, "witness", "idle")
        first_id = (await idle(idle.client.info)).store_id
        await witness.put("x")
        idle.host.pause()
        copy = server.tables.cold_copy()
        restart_cleanly(world, server)
        await witness.put("lost", store_id=first_id)
        second_id = (await witness(witness.client.info)).store_id
        lock, lost_token = await witness.acquire(GRACE_S)
        await witness(lock.release)
        await asyncio.sleep(1)
        witness.host.pause()
        fail_over(world, server, copy)

        (new,) = await started(world, "new")
        assert (await new.acquire(GRACE_S))[1] > lost_token
        for _ in range(40 * is_trimmed):
            await new.put("y")
        idle.host.resume()
        await idle.put("x", store_id=first_id)
        with pytest.raises(WrongStore):
            await idle.put("x", store_id=second_id)
        witness.host.resume()
        with pytest.raises(WritesLost):
            await witness.get("lost")
        with pytest.raises(WrongStore):
            await witness.put("follows a lost write", store_id=first_id)


@pytest.mark.parametrize("restarts_after", [0, 1])
@pytest.mark.parametrize("is_lost", [False, True])
@simulate(seeds=1)
async def test_a_saved_id_passes_only_until_the_next_failover(
    world: World, is_lost: bool, restarts_after: int
) -> None:
    """A program saves the id, and the revision of a write that names it after a clean restart.

    A failover loses that write, and another one gets its revision. The program's next process has
    seen none of this, so only the id can tell it that the saved revision means something else now.
    """
    with database(world) as server:
        (first,) = await started(world, "first")
        await first.put("x")
        store_id = (await first(first.client.info)).store_id
        restart_cleanly(world, server)
        await first.put("x")
        standby = server.tables.backup()
        await first.put("saved", store_id=store_id)
        first.host.pause()
        if is_lost:
            fail_over(world, server, standby)
        (other,) = await started(world, "other")
        for _ in range(restarts_after):
            restart_cleanly(world, server)
        await other.put("other")

        (second,) = await started(world, "second")
        with pytest.raises(WrongStore) if is_lost else contextlib.nullcontext():
            await second.put("follows the saved write", store_id=store_id)


@pytest.mark.parametrize("is_clean", [True, False])
@simulate(seeds=1)
async def test_a_member_misses_no_message_of_a_clean_restart(world: World, is_clean: bool) -> None:
    """The reader is paused during the restart and two messages, which no snapshot could replace."""
    with database(world) as server:
        reader, sender = await started(world, "reader", "sender")

        async def read() -> list[object]:
            async with reader.client.join_group("g", "reader", messages=int) as group:
                await anext(group), await anext(group)  # the two views
                event = await anext(group)
                if isinstance(event, Excluded):
                    return []
                return [event.body, (await anext(group)).body]

        reading = reader(read)
        await asyncio.sleep(0.2)
        membership = sender.client.join_group("g", "sender", messages=int)
        group = await sender(membership.__aenter__)
        await asyncio.sleep(0.2)
        reader.host.pause()
        if is_clean:
            restart_cleanly(world, server)
            for message in 1, 2:
                await sender(group.send, message)
        else:
            fail_over(world, server, server.tables.backup())
        reader.host.resume()
        assert await reading == ([1, 2] if is_clean else [])


@simulate(seeds=1)
async def test_an_object_follows_the_new_id_before_it_applies_a_later_call(world: World) -> None:
    """Otherwise it would take that call for one of the complete id, and overlook its loss."""
    with database(world) as server:
        reader, writer = await started(world, "reader", "writer")

        async def opened(program: Program) -> AsyncReplicated[Visits]:
            return await program.client.replicated("visits", Visits).__aenter__()

        idle, busy = await reader(opened, reader), await writer(opened, writer)
        await writer(busy.call, Visits.add)
        restart_cleanly(world, server)
        await writer(busy.call, Visits.add)
        await asyncio.sleep(1)
        assert copy_of(idle).follower.store_id == (await writer(writer.client.info)).store_id


@simulate(seeds=1)
async def test_the_tokens_rise_even_if_the_store_rejects_the_resumption(world: World) -> None:
    """A full store has no room for the session of that entry, so the restart becomes a failover."""
    with database(world) as server:
        (program,) = await started(world, "a")
        await program.put("x")
        before = (await program(program.client.info)).store_id
        with mock.patch.object(StateMachine, "has_room_for_sessions", return_value=False):
            restart_cleanly(world, server)
            assert (await program(program.client.info)).store_id > before


@simulate(seeds=1)
async def test_many_processes_find_one_clean_restart_and_no_failover(world: World) -> None:
    with database(world) as server:
        programs = await started(world, *"abcde")
        await asyncio.gather(*(program.put("x") for program in programs))
        epoch = server.tables.head.epoch
        restart_cleanly(world, server)
        await asyncio.gather(*(program.put("x") for program in programs))
        assert (server.tables.head.epoch, server.tables.head.grace_until_ms) == (epoch, 0)


@simulate(seeds=1)
async def test_others_see_the_token_that_a_holder_has_across_clean_restarts(world: World) -> None:
    """The second holder queues before the first restart, and gets the lock before the second."""
    with database(world) as server:
        first, second, observer = await started(world, "first", "second", "observer")
        followed: list[int] = []

        async def follow() -> None:
            async for state in observer.client.lock("it").changes():
                followed.append(state.token)  # noqa: PERF401 (the loop never ends)

        async def check(token: int) -> None:
            restart_cleanly(world, server)
            assert (await observer(observer.client.lock("it").state)).token == token
            assert (await observer(observer.client.locks))[0].token == token

        lock, first_token = await first.acquire(GRACE_S)
        waiting, following = second.acquire(GRACE_S), observer(follow)
        await asyncio.sleep(0.5)
        await check(first_token)
        await first(lock.release)
        _, second_token = await waiting
        await asyncio.sleep(0.5)
        await check(second_token)
        following.cancel()
        assert followed == [first_token, second_token]


@simulate(seeds=1)
async def test_a_waiter_from_before_a_restart_is_shown_with_its_token_at_once(world: World) -> None:
    """Each write takes half a second, so the reader is faster than a write that is under way."""
    with database(world) as server:
        first, second, observer = await started(world, "first", "second", "observer")
        lock, _ = await first.acquire(GRACE_S)
        waiting = second.acquire(GRACE_S)
        await asyncio.sleep(0.5)
        restart_cleanly(world, server)
        await observer.put("x")
        server.flush_s = 0.5
        releasing = first(lock.release)
        _, token = await waiting
        assert (await observer(observer.client.lock("it").state)).token == token
        await releasing


@simulate(seeds=1)
async def test_after_a_failover_nobody_sees_a_token_that_the_holder_lacks(world: World) -> None:
    """A stream that has seen the token keeps it. A later reader cannot tell it any more."""
    with database(world) as server:
        holder, observer = await started(world, "holder", "observer")
        followed: list[int] = []

        async def follow() -> None:
            async for state in observer.client.lock("it").changes():
                followed.append(state.token)  # noqa: PERF401 (the loop never ends)

        lock, token = await holder.acquire(GRACE_S)
        following = observer(follow)
        await asyncio.sleep(0.5)
        fail_over(world, server, server.tables.backup())
        await asyncio.sleep(GRACE_S)
        assert await holder.holds(lock)
        state = await observer(observer.client.lock("it").state)
        (entry,) = await observer(observer.client.locks)
        following.cancel()
        assert (state.holder, state.token, entry.token, followed) == (entry.holder, 0, 0, [token])


@simulate(seeds=1)
async def test_a_client_learns_the_new_id_although_its_connection_has_lasted(world: World) -> None:
    """Behind a pooler, a process may see nothing of a restart but another one's resumption."""
    with database(world) as server:
        idle, busy = await started(world, "idle", "busy")
        store_id = (await idle(idle.client.info)).store_id
        server.tables.restart()
        await busy.put("x")
        assert await idle.get("x")
        await idle.put("y", store_id=store_id)


@pytest.mark.parametrize(
    ("is_intact", "elapsed_ms", "expected"),
    [(False, 20_000, (True, 0)), (True, 19_999, (False, 0.001)), (True, 20_000, None)],
)
def test_a_failover_is_pending_until_the_epoch_changes_and_ends_with_the_grace_period(
    is_intact: bool, elapsed_ms: int, expected: tuple[bool, float] | None
) -> None:
    head = head_with(is_intact=is_intact, grace_ms=20_000, grace_until_ms=20_000)
    failover = epochs.failover(head, StateMachine(), elapsed_ms)
    assert (failover and (failover.is_pending, failover.grace_left_s)) == expected


@pytest.mark.parametrize(("ttl_ms", "extended_to_ms"), [(5_000, 6_000), (45_000, 21_000)])
def test_the_extension_of_a_lease_by_an_epoch_change_is_no_renewal(
    ttl_ms: int, extended_to_ms: int
) -> None:
    """The change at 1 s has extended a lock's lease by its TTL, but by at most 20 s of grace."""
    head = head_with(is_intact=True, now_ms=1_000, grace_ms=20_000, grace_until_ms=21_000)
    leases = {id: mock.Mock(ttl_ms=ttl_ms, expires_ms=extended_to_ms + id) for id in (0, 1)}
    failover = epochs.failover(head, mock.Mock(leases=leases), 0)
    assert failover is not None
    assert [failover.is_renewed(id) for id in (0, 1, 2)] == [False, True, False]
