"""The store on a model of PostgreSQL's tables. `guards.py` has the stories about safety."""

import asyncio
from typing import Any
from unittest import mock

import msgspec
import pytest

from campaigns.postgres import seeded
from campaigns.postgres.guards import GUARDS, Program, started
from campaigns.postgres.seeded import GRACE_S, database, fail_over
from quorate import (
    AsyncLock,
    Compacted,
    HealthReason,
    IncompatibleVersion,
    LockLost,
    PermissionDenied,
    Unauthenticated,
    Unavailable,
    WritesLost,
)
from quorate.recipes.locks.lock_queue import GracePeriod
from quorate.store.api import messages
from quorate.store.replication.watchers import Watchers
from quorate.store.transports.postgres import notifications, snapshots
from quorate.store.transports.postgres.follower import IDLE_S
from quorate.store.transports.postgres.link import DatabaseLink
from quorate.store.transports.postgres.table import Append
from quorate.store.transports.postgres.url import PostgresUrl
from support.recipes.bank import Bank
from support.simulator import World, run_seed, simulate
from support.store.transports.postgres import model
from support.store.transports.postgres.model import ModelServer, Tables


@pytest.mark.parametrize(
    "scenario", [seeded.without_loss, seeded.with_failovers, seeded.with_cold_copies]
)
def test_seeds_keep_all_promises(scenario: Any) -> None:
    for seed in range(2):
        run = run_seed(scenario, seed)
        if run.error is not None:
            raise run.error
        assert run.result


@pytest.mark.parametrize("name", GUARDS)
def test_the_story_of_a_guard_keeps_its_promise(name: str) -> None:
    run = run_seed(GUARDS[name].scenario, GUARDS[name].seed)
    if run.error is not None:
        raise run.error


@simulate(seeds=1)
async def test_a_restart_and_a_failover_without_loss_cost_no_lock(world: World) -> None:
    with database(world) as server:
        a, b = await started(world, "a", "b")
        await a.put("kept")
        lock, token = await a.acquire(60)
        waiting = b.acquire(60)
        await asyncio.sleep(0.1)
        for tables in (lambda: server.tables, lambda: server.tables.backup()):
            fail_over(world, server, tables())
            await asyncio.sleep(GRACE_S / 2)
            assert await a.holds(lock)
        assert await a.get("kept")  # and no WritesLost
        await a(lock.release)
        async with asyncio.timeout(0.1):  # within the grace period
            assert (await waiting)[1] > token


@pytest.mark.parametrize("is_call", [False, True], ids=["put", "call"])
@simulate(seeds=1)
async def test_a_failover_ends_a_fenced_hold_and_a_restart_does_not(
    world: World, is_call: bool
) -> None:
    """A standby may have the key of a holder whose release it has missed, so a key proves nothing
    after a failover."""

    async def write() -> None:
        with lock.fenced():
            await (bank.call(Bank.deposit, "ada", 1) if is_call else a.client.put("key", "1"))

    with database(world) as server:
        (a,) = await started(world, "a")
        bank = a.client.replicated("bank", Bank)
        lock, _ = await a.acquire(60)
        fail_over(world, server, server.tables)
        await asyncio.sleep(GRACE_S / 2)
        await a(write)
        fail_over(world, server, server.tables.backup())
        await asyncio.sleep(GRACE_S / 2)
        assert await a.holds(lock)
        with pytest.raises(LockLost):
            await a(write)
        assert not await a.holds(lock)


@simulate(seeds=1)
async def test_lost_writes_are_reported_even_if_the_link_closes_concurrently(world: World) -> None:
    write = DatabaseLink.write
    closed = []

    def write_and_close_once(link: DatabaseLink, message: Any) -> None:
        write(link, message)
        if isinstance(message, messages.Query) and not closed:
            closed.append(link)
            link.close()  # as a second failover would

    with database(world) as server:
        (a,) = await started(world, "a")
        standby = server.tables.backup()
        await a.put("lost")
        fail_over(world, server, standby)
        await asyncio.sleep(1)
        await a(a.client.info)  # over a new link
        with (
            mock.patch.object(DatabaseLink, "write", write_and_close_once),
            pytest.raises(WritesLost),
        ):
            await a.get("lost")
        assert closed
        assert await a.get("lost") is None


@simulate(seeds=1)
async def test_a_lock_whose_release_was_lost_is_free_after_the_grace_period(world: World) -> None:
    with database(world) as server:
        a, b = await started(world, "a", "b")
        lock, _ = await a.acquire(3600)
        standby = server.tables.backup()
        await a(lock.release)
        fail_over(world, server, standby)
        async with asyncio.timeout(GRACE_S + 1):
            await b.get("any")
            assert await b.acquire(3600)


@simulate(seeds=1)
async def test_a_release_wakes_only_the_next_waiter(world: World) -> None:
    with database(world) as server:
        holder, *waiters = await started(world, *"abcdef")
        lock, _ = await holder.acquire(60)
        waiting = []
        for waiter in waiters:
            waiting.append(waiter.acquire(60))
            await asyncio.sleep(0.02)
        await asyncio.sleep(0.1)
        before = server.requests
        await holder(lock.release)
        await waiting[0]
        await asyncio.sleep(0.02)
        assert server.requests - before == 2  # the release, and the waiter's look at the log
        for each in waiting:
            each.cancel()


@simulate(seeds=1)
async def test_a_write_and_a_read_each_take_one_round_trip(world: World) -> None:
    with database(world) as server:
        a, b = await started(world, "a", "b")
        before = server.requests
        await a.put("x/1")
        await b.put("x/2")
        assert await a.get("x/2")
        assert server.requests - before == 3


@simulate(seeds=1)
async def test_writers_share_a_flush(world: World) -> None:
    with database(world) as server:
        writers = await started(world, *"abcdefgh")
        server.flush_s, before = 0.1, server.flushes
        await asyncio.gather(*(writer.put("x") for writer in writers))
        assert server.flushes - before <= 2


@simulate(seeds=1)
async def test_a_write_that_a_crash_has_lost_before_its_flush_is_resent(world: World) -> None:
    with database(world) as server:
        a, b = await started(world, "a", "b")
        first = await a.put("x", "1")
        server.flush_s = 1
        writing, reading = a.put("x", "2"), b.get("x")
        await asyncio.sleep(0.5)
        assert not writing.done()
        server.tables.unflushed.clear()
        fail_over(world, server, server.tables)
        server.flush_s = model.FLUSH_S
        assert await writing == first + 1
        await reading
        assert (await b.get("x")).value == b"2"  # and no WritesLost


@simulate(seeds=1)
async def test_behind_a_pooler_a_watch_polls_at_a_falling_rate(world: World) -> None:
    with database(world, can_listen=False) as server:
        a, b = await started(world, "a", "b")
        changes = b.client.watch("x")
        await b(changes.__anext__)
        await a.put("x")
        await asyncio.wait_for(b(changes.__anext__), 0.02)
        await asyncio.sleep(10)
        before = server.requests
        await asyncio.sleep(10)
        assert server.requests - before <= 10 / notifications.POLL_MAX_S + 1
        await a.put("x")
        async with asyncio.timeout(notifications.POLL_MAX_S + 0.1):
            assert (await b(changes.__anext__)).events[0].key == b"x"


@simulate(seeds=1)
async def test_behind_a_pooler_a_long_queue_keeps_moving(world: World) -> None:
    holds = 0

    async def contend(program: Program) -> None:
        nonlocal holds
        while holds < 64:
            lock, _ = await program.acquire(60)
            holds += 1
            await program(lock.release)

    with database(world, can_listen=False) as server:
        programs = await started(world, *"abcdefghijklmnop")
        began, before = asyncio.get_running_loop().time(), server.requests
        await asyncio.gather(*map(contend, programs))
        each_s = (asyncio.get_running_loop().time() - began) / holds
        assert each_s < 0.02
        assert (server.requests - before) / holds < 10


@simulate(seeds=1)
async def test_a_release_just_before_a_wait_begins_is_not_missed(world: World) -> None:
    async def acquire(program: Program) -> AsyncLock:
        semaphore = program.client.semaphore("s", 2, ttl=60)
        await semaphore.acquire()
        return semaphore

    async def delay(*_: object) -> None:
        await asyncio.sleep(0.05)

    with database(world):
        a, b, c = await started(world, *"abc")
        holders = [(program, await program(acquire, program)) for program in (a, b)]
        first = c(acquire, c)
        await asyncio.sleep(0.2)
        with mock.patch("quorate.recipes.locks.lock_queue.reject_deadlock", delay):
            second = c(acquire, c)
            await asyncio.sleep(0.01)
            for program, semaphore in holders:
                await program(semaphore.release)
                await first
            await asyncio.wait_for(second, 0.2)


@pytest.mark.parametrize("is_busy", [False, True])
@simulate(seeds=1)
async def test_a_waiter_is_notified_even_after_the_one_ahead_has_left(
    world: World, is_busy: bool
) -> None:
    with database(world):
        a, b, c = await started(world, *"abc")
        lock, _ = await a.acquire(60)
        leaving = b(b.client.lock("it", ttl=60).acquire, timeout=0.2)
        await asyncio.sleep(0.1)
        waiting = c.acquire(60)
        await asyncio.sleep(0.05)
        with mock.patch.object(Watchers, "_may_send", return_value=not is_busy):
            assert not await leaving
            await asyncio.sleep(0.02)
        await asyncio.sleep(0.1)
        assert not waiting.done()
        await a(lock.release)
        await asyncio.wait_for(waiting, 0.1)


@simulate(seeds=1)
async def test_a_free_lock_takes_two_round_trips_and_one_flush(world: World) -> None:
    with database(world) as server:
        (a,) = await started(world, "a")
        before = server.requests
        for _ in range(5):
            lock, _ = await a.acquire(60)
            await a(lock.release)
        assert (server.requests - before, server.flushes) == (10, 5)
        await asyncio.sleep(1)
        assert (server.requests - before, server.flushes) == (11, 6)  # for the last release


@pytest.mark.parametrize("history", [1_000, 2])
@simulate(seeds=1)
async def test_a_watch_that_lags_behind_the_log_misses_nothing_unnoticed(
    world: World, history: int
) -> None:
    with database(world, slots=4), mock.patch.object(snapshots, "HISTORY_CHANGES", history):
        a, b = await started(world, "a", "b")
        first = await a.put("x")
        changes = b.client.watch("x", since=first - 1)
        await b(changes.__anext__)
        b.host.pause()
        written = [await a.put("x") for _ in range(20)]
        b.host.resume()
        if history > len(written):
            assert [(await b(changes.__anext__)).revision for _ in written] == written
        else:
            with pytest.raises(Compacted):
                await b(changes.__anext__)


@simulate(seeds=1)
async def test_another_process_writes_the_snapshot_if_the_first_one_dies(world: World) -> None:
    with database(world, slots=8) as server:
        a, b = await started(world, "a", "b")
        with mock.patch.object(Tables, "publish", return_value=None):
            for _ in range(8):
                await a.put("x")
            await asyncio.sleep(0.1)
        assert {id.slot for id, _ in server.tables.parts} == {0, 8}
        for _ in range(20):
            await b.put("x")
        await asyncio.sleep(0.1)
        assert {id.slot for id, _ in server.tables.parts} == {18, 26}
        assert min(server.tables.log) == 19


@simulate(seeds=1)
async def test_large_entries_bring_the_snapshot_forward(world: World) -> None:
    with database(world) as server, mock.patch.object(snapshots, "SNAPSHOT_BYTES", 4_000):
        (a,) = await started(world, "a")
        for _ in range(20):
            await a.put("x", "v" * 1_000)
        assert len(server.tables.log) <= 12


@pytest.mark.parametrize("can_listen", [True, False])
@simulate(seeds=1)
async def test_a_burst_of_other_writes_excludes_no_member(world: World, can_listen: bool) -> None:
    # A process that is notified survives even a burst that exceeds what is kept.
    kept_bytes = 30_000 if can_listen else snapshots.KEPT_LOG_BYTES
    with (
        database(world, slots=4, kept_ms=snapshots.KEPT_LOG_MS, can_listen=can_listen),
        mock.patch.multiple(snapshots, HISTORY_CHANGES=2, KEPT_LOG_BYTES=kept_bytes),
    ):
        a, b = await started(world, "a", "b")
        blocks = [it.client.join_group("caches", "", messages=str, ttl=600) for it in (a, b)]
        sender = await a(blocks[0].__aenter__)
        member = await b(blocks[1].__aenter__)
        await b(member.receive)  # the first view
        await asyncio.sleep(6)
        for _ in range(60):
            await a.put("catalogue", "v" * 1_000)
        await a(sender.send, "reload")
        assert (await b(member.receive)).body == "reload"
        await a(blocks[0].__aexit__, None, None, None)
        await b(blocks[1].__aexit__, None, None, None)


def append_raw(server: ModelServer, entry: object) -> None:
    assert server.tables.head is not None
    assert server.tables.append(Append(msgspec.msgpack.encode(entry), server.tables.head.epoch))


NEWER = (99, 0, 0)


@pytest.mark.parametrize("novelty", ["action", "command", "format", "digest"])
@simulate(seeds=1)
async def test_a_process_stops_at_what_a_newer_release_has_written(
    world: World, novelty: str
) -> None:
    with database(world) as server:
        (a,) = await started(world, "a")
        head = server.tables.head
        assert head is not None
        if novelty == "format":
            server.tables.head = msgspec.structs.replace(head, format=head.format + 1)
        else:
            entry = {
                "action": (7, NEWER),
                "command": (0, NEWER, 0, 0, [("w", 1, 1, 1, 0, [(99,)])]),
                "digest": (0, NEWER, head.chain, 12345),
            }
            append_raw(server, entry[novelty])
        for program in (a, Program(world, "b")):
            with pytest.raises(IncompatibleVersion):
                await program.get("x")


@simulate(seeds=1)
async def test_a_damaged_copy_is_rebuilt_when_digests_differ(world: World) -> None:
    with database(world):
        a, b = await started(world, "a", "b")
        with mock.patch("quorate.store.state.keyspace.Keyspace.put", autospec=True) as put:
            put.return_value = None
            await a.put("x")  # only this process fails to apply it
        await b.get("x")
        await b.put("y")
        assert await a.get("x")


@simulate(seeds=1)
async def test_a_store_that_disappears_is_not_created_again(world: World) -> None:
    with database(world) as server:
        (a,) = await started(world, "a")
        await a.put("x")
        backup = server.tables.backup()
        fail_over(world, server, Tables())
        with pytest.raises(Unavailable):
            await a.get("x")
        assert server.tables.head is None
        server.tables = backup
        assert await a.get("x")


@simulate(seeds=1)
async def test_only_a_lasting_denial_fails_a_client_that_has_worked(world: World) -> None:
    with database(world) as server:
        (a,) = await started(world, "a")
        await a.put("x")
        denied = mock.patch.object(model, "connect", side_effect=PermissionDenied("GRANT"))
        with denied:  # as at the end of a restore
            fail_over(world, server, server.tables.backup())
            reading = a.get("x")
            await asyncio.sleep(0.5)
        assert await reading
        with denied:
            world.host("db").crash()
            with pytest.raises(PermissionDenied):
                await a.get("x")


@simulate(seeds=1)
async def test_a_denial_reaches_the_health_of_a_worker(world: World) -> None:
    client = Program(world, "a").client

    @client.singleton("mailer")
    async def mailer() -> None:
        pass

    with (
        database(world),
        mock.patch.object(model, "connect", side_effect=PermissionDenied("GRANT")),
    ):
        running = asyncio.create_task(client.run())
        await asyncio.sleep(5)
        (problem,) = client.health().problems
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
    assert problem.reason is HealthReason.PERMISSION_DENIED
    assert "GRANT" in problem.cause
    assert "quorate role" not in problem.remedy


@simulate(seeds=1)
async def test_a_request_of_a_dropped_client_is_not_appended_in_the_next_epoch(
    world: World,
) -> None:
    with database(world) as server:
        follower = model.FollowerTask(PostgresUrl.parse(seeded.URL), server).follower
        former, current = mock.Mock(), mock.Mock()
        follower.attach(former)
        await asyncio.sleep(1)
        fail_over(world, server, server.tables.backup())
        await asyncio.sleep(0.1)
        follower.attach(current)
        await asyncio.sleep(1)
        for number, client in enumerate((former, current), 1):
            follower.submit(client, messages.Write(number, 1, 1, 0, [messages.OpenSession()]), 1)
        await asyncio.sleep(1)
        assert len(follower.reader.copy.machine.sessions) == 1


@simulate(seeds=1)
async def test_a_read_that_arrives_during_a_round_waits_for_the_next_one(world: World) -> None:
    with database(world):
        a, b = await started(world, "a", "b")
        world.link("db", "a").partition(one_way=True)
        earlier = a.get("x")
        await asyncio.sleep(0.1)  # its response is on the way, without the put
        await b.put("x")
        later = a.get("x")
        await asyncio.sleep(0.1)
        world.heal()
        assert await earlier is None
        assert await later


@simulate(seeds=1)
async def test_leases_still_expire_after_the_clock_was_set_back(world: World) -> None:
    with database(world) as server:
        (a,) = await started(world, "a")
        await a.put("brief", ttl=1)
        clock_ms = server.tables.clock_ms
        server.tables.clock_ms = lambda: clock_ms() - 3_600_000  # type: ignore[method-assign]
        assert await a.get("brief")
        await asyncio.sleep(1.1)
        assert await a.get("brief") is None


@simulate(seeds=1)
async def test_a_free_lock_is_not_reported_as_held_after_a_failover(world: World) -> None:
    with database(world) as server:
        a, b, c = await started(world, *"abc")
        await asyncio.sleep(1)
        fail_over(world, server, server.tables.backup())
        await asyncio.sleep(100)  # the grace period begins only with the next request
        with (
            mock.patch.object(a.client._core, "timeout", GRACE_S / 2),
            pytest.raises(GracePeriod, match=r"cannot tell for . s whether lock 'it' is free"),
        ):
            await a(a.client.lock("it").acquire, blocking=False)
        waiting = b.acquire(60)
        await asyncio.sleep(0.1)
        assert await a(a.client.locks) == []
        with mock.patch.object(c.client._core, "timeout", 2 * GRACE_S):
            assert await c(c.client.lock("other").acquire, blocking=False)
        assert await waiting


@simulate(seeds=1)
async def test_only_a_process_without_leases_or_watches_closes_its_connection(world: World) -> None:
    with database(world) as server:
        holder, watcher, idle = await started(world, "holder", "watcher", "idle")
        await holder.acquire(60)
        changes = watcher.client.watch("x")
        await watcher(changes.__anext__)
        lock = idle.client.lock("other")

        async def lock_once() -> None:
            async with lock:
                pass

        await idle(lock_once)
        await asyncio.sleep(IDLE_S - 1)
        assert server.sessions == 3
        opened = server.logins
        await asyncio.sleep(10 * IDLE_S)
        assert (server.sessions, server.logins) == (2, opened)
        await idle.put("x")


@simulate(seeds=1)
async def test_a_rejected_login_is_an_outage_only_once_the_store_has_worked(world: World) -> None:
    with database(world):
        (a,) = await started(world, "a")
        with mock.patch.object(model, "connect", side_effect=Unauthenticated("wrong password")):
            with pytest.raises(Unauthenticated):
                await Program(world, "b").get("x")
            await asyncio.sleep(2 * IDLE_S)
            with pytest.raises(Unavailable, match="wrong password") as caught:
                await a.put("x")
            assert "leader" not in str(caught.value)
        await a.put("x")


@simulate(seeds=1)
async def test_a_disk_that_was_rolled_back_is_an_epoch_change_for_a_process_that_saw_more(
    world: World,
) -> None:
    """To the database, that looks like a restart."""
    with database(world) as server:
        (a,) = await started(world, "a")
        before = (await a(a.client.info)).store_id
        earlier = server.tables.backup()
        earlier.head = server.tables.head
        await a.acquire(60)
        fail_over(world, server, earlier)
        await asyncio.sleep(1)
        assert (await a(a.client.info)).store_id > before


@simulate(seeds=1)
async def test_a_failover_does_not_shorten_the_lease_of_a_key(world: World) -> None:
    with database(world) as server:
        (a,) = await started(world, "a")
        await a.put("session", ttl=100)
        fail_over(world, server, server.tables.backup())
        await asyncio.sleep(1)
        await a(a.client.info)
        await asyncio.sleep(2 * GRACE_S)
        assert await a.get("session")
