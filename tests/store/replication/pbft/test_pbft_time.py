"""Leases on PBFT end neither early nor late, whatever one replica does with the time."""

import asyncio
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import cast
from unittest import mock

import pytest

from campaigns.pbft_guards import without
from quorate import AsyncClient, ServiceError
from quorate.kernel import Context
from quorate.protocols.byzantine.pbft.messages import Group, Ordered
from quorate.protocols.byzantine.pbft.shipped import TIMEOUT_DELAYS
from quorate.protocols.byzantine.pbft.state import Operation, Sealed, Stamp
from quorate.recipes.jobs.storage.wall_clock import WallClock
from quorate.runtime import run
from quorate.runtime.rejections import Rejection
from quorate.store.api.framing import encode_body
from quorate.store.api.messages import Command, KeepAlive, OpenSession, Put, Write
from quorate.store.config.files import Clocks
from quorate.store.state import sessions
from store.replication.pbft.test_pbft import backend_in
from support.simulator import World, run_seed
from support.system.cluster import replicas
from support.system.liars.time import LIARS
from support.system.simulated_pbft import NAMES, SimulatedCluster

TTL_S = 2.0
SKEW_S = Clocks().max_skew
DELAY_S = Clocks().max_delay
MARGIN_S = 3 * SKEW_S + DELAY_S
LATEST_S = TTL_S + 7 * SKEW_S + 6 * DELAY_S + TIMEOUT_DELAYS * DELAY_S
"""The bound for a single lease. With several, a tick may have to wait for an earlier one."""
SLACK_S = 0.3
HOUR_S = 3_600.0
PATIENT_S = 60.0

type Work[T] = Callable[[World, SimulatedCluster, AsyncClient], Awaitable[T]]


def simulated[T](work: Work[T], liar: str = "", seed: int = 0) -> T:
    """Run `work` beside four replicas whose clocks agree. The first primary may be a liar."""

    async def scenario(world: World) -> T:
        for name in NAMES:
            clocks = world.host(name).clocks
            clocks.jump(time.time() - clocks.wall())
        cluster = SimulatedCluster(world, {"n1": LIARS[liar]} if liar else {})
        await asyncio.sleep(1)
        async with AsyncClient(cluster.members, timeout=PATIENT_S) as client:
            return await work(world, cluster, client)

    outcome = run_seed(scenario, seed)
    if outcome.error is not None:
        raise outcome.error
    return cast("T", outcome.result)


def views(cluster: SimulatedCluster) -> list[int]:
    return [int(cluster.replicator(name).status().ballot) for name in NAMES]


async def lifetime_s(world: World, cluster: SimulatedCluster, client: AsyncClient) -> float:
    """How long a key with a ttl lasts on n3, while no client sends anything."""
    sent_s = world.now
    await client.put("key", "value", ttl=TTL_S)
    machine = cluster.replicator("n3").machine
    while machine.revision < 2 and world.now < sent_s + LATEST_S + 1:
        await asyncio.sleep(0.02)
    return world.now - sent_s


# Liars.


ABOUT_LEASES = [liar for liar in LIARS if liar != "starves a client"]


@pytest.mark.parametrize("liar", ABOUT_LEASES)
def test_a_lease_ends_in_time_under_a_faulty_replica(liar: str) -> None:
    assert TTL_S <= simulated(lifetime_s, liar) <= LATEST_S


@pytest.mark.nightly
@pytest.mark.parametrize("liar", ABOUT_LEASES)
def test_a_lease_ends_in_time_in_many_seeds(liar: str) -> None:
    for seed in range(1, 30):
        assert TTL_S <= simulated(lifetime_s, liar, seed) <= LATEST_S


def test_a_primary_that_starves_one_client_is_replaced() -> None:
    async def wait_s(world: World, cluster: SimulatedCluster, victim: AsyncClient) -> float:
        await victim.put("mine", "1")
        async with AsyncClient(cluster.members, timeout=PATIENT_S) as other:
            await other.put("other", "")
            sent_s = world.now
            put = asyncio.ensure_future(victim.put("mine", "2"))
            while not put.done() and world.now < sent_s + 4:
                await other.put("other", "")
                await asyncio.sleep(0.08)
            waited_s = world.now - sent_s
            await put
        return waited_s

    retry_s = 0.4
    bound_s = retry_s + 4 * DELAY_S + TIMEOUT_DELAYS * DELAY_S + SLACK_S
    assert 4 * DELAY_S < simulated(wait_s, "starves a client") < bound_s
    with without("a primary that starves one client is replaced"):
        assert simulated(wait_s, "starves a client") >= 4


def test_a_client_cannot_make_one_backup_suspect_the_primary() -> None:
    def for_n2_only(self: Group, ctx: Context, operation: Operation) -> Sealed:
        return ctx.authenticate(operation, ("n2",))

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> list[int]:
        world.link("scenario", "n1").delay(10, 10)  # its first attempt has the right MACs
        with mock.patch.object(Group, "seal_retry", for_n2_only), pytest.raises(ServiceError):
            await client.put("key", "value", timeout=1.5)
        return views(cluster)

    assert simulated(work) == [0] * 4
    with without("a backup times only signed requests"):
        assert simulated(work) == [0, 1, 0, 0]


def test_an_old_request_is_not_executed_again_after_its_session_was_dropped(tmp_path: Path) -> None:
    def revision() -> int:
        executor = backend_in(tmp_path).executor
        for session, minute in ((1, 1), (2, 20), (1, 21)):
            commands: list[Command] = [OpenSession(), Put(b"key", b"")]
            expires_ms = 60_000 * (1 if session == 1 else minute) + 30_000
            op = encode_body([Write(session, 1, 1, expires_ms, commands)])
            operations = (Operation(f"c{session}", 1, op),)
            executor.execute_batch(Ordered(0, minute, operations, False, Stamp(60_000 * minute, 0)))
        return executor.machine.revision

    with mock.patch.object(sessions, "SESSIONS_MAX", 1):
        assert revision() == 2
        with without("a write is refused once its session may be forgotten"):
            assert revision() == 3


def test_an_old_request_is_not_executed_again_after_a_quota_evicted_its_session(
    tmp_path: Path,
) -> None:
    executor = backend_in(tmp_path).executor
    executor.machine.quota_bytes = 100_000
    first: list[Command] = [OpenSession(), Put(b"key", b"")]
    hoard: list[Command] = [OpenSession(), *[KeepAlive(1)] * 12_000, Put(b"other", b"")]
    batches = (1, 1, first), (2, 1, hoard), (3, 20, first[:1]), (1, 21, first)
    for seq, (session, minute, commands) in enumerate(batches, 1):
        expires_ms = 60_000 * (1 if session == 1 else minute) + 30_000
        op = encode_body([Write(session, 1, 1, expires_ms, commands)])
        operations = (Operation(f"c{session}", 1, op),)
        stamp = Stamp(60_000 * minute, 0)
        executor.execute_batch(Ordered(0, seq, operations, False, stamp))
    assert executor.machine.sessions.has_evicted
    assert executor.machine.revision == 1


def test_a_full_table_of_sessions_takes_the_writes_of_a_client_whose_clock_is_right() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        assert [await client.put("key", "value") for _ in range(2)] == [1, 2]

    with mock.patch.object(sessions, "SESSIONS_MAX", 1):
        simulated(work)


@pytest.mark.parametrize("silent", [(), ("n2",), ("n2", "n3", "n4")])
def test_one_replica_cannot_set_the_clock_of_schedules(silent: tuple[str, ...]) -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        world.host("n1").clocks.jump(-HOUR_S)
        for name in silent:
            world.host(name).pause()
        clock = WallClock(client._core)
        await clock.synchronize()
        assert clock.now() == time.time()
        if len(silent) <= 1:  # the others still correct this host
            with mock.patch("quorate.recipes.jobs.storage.wall_clock.time") as wrong:
                wrong.time = lambda: time.time() - HOUR_S
                wrong.monotonic = time.monotonic
                await clock.synchronize()
                assert clock.now() == pytest.approx(time.time(), abs=1)

    simulated(work)


# Without liars.


def test_a_lease_costs_one_tick_and_an_idle_cluster_orders_nothing() -> None:
    """The three batches are the put, the tick, and a new store's first read, which is ordered."""

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        assert await lifetime_s(world, cluster, client) == pytest.approx(TTL_S + MARGIN_S, abs=0.1)
        await asyncio.sleep(3)
        assert [cluster.replicator(name).machine.slot for name in NAMES] == [3] * 4
        assert views(cluster) == [0] * 4

    simulated(work)


@pytest.mark.parametrize(
    ("name", "view", "jump_s"), [("n1", 1, -HOUR_S), ("n3", 0, HOUR_S), ("n3", 0, -HOUR_S)]
)
def test_a_replica_with_a_wrong_clock_follows_but_does_not_lead(
    name: str, view: int, jump_s: float
) -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        world.host(name).clocks.jump(jump_s)
        assert TTL_S <= await lifetime_s(world, cluster, client) <= LATEST_S
        await asyncio.sleep(0.1)
        assert cluster.replicator(name).machine.revision == 2
        assert views(cluster) == [view] * 4
        counted = {key for it in cluster.servers.values() for key in it.node.transport.counts}
        assert counted.isdisjoint(Rejection)

    simulated(work)


def test_a_network_slower_than_stated_does_not_stop_the_cluster() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("key", "1")
        for name in NAMES:
            world.host(name).disk.slow(1.0, 1.0)  # each pre-prepare waits for an fsync
        assert await client.put("key", "2") == 2

    simulated(work)


def test_leases_expire_while_all_replicas_are_down() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("short", "", ttl=TTL_S)
        await client.put("long", "", ttl=HOUR_S)
        store_id = (await client.range()).store_id
        for name in NAMES:
            world.host(name).lose_power()
        await asyncio.sleep(10)
        for name in NAMES:
            world.host(name).restart()
        await asyncio.sleep(3)
        assert [len(cluster.replicator(name).machine.leases) for name in NAMES] == [1] * 4
        items = await client.range()
        assert ([item.key for item in items], items.store_id) == ([b"long"], store_id)

    simulated(work)


def test_a_lock_is_held_through_a_view_change_and_passes_on_with_a_higher_token() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        tokens = []

        async def hold() -> None:
            async with AsyncClient(cluster.members) as own, own.lock("a", ttl=4) as lock:
                tokens.append(lock.token)
                await asyncio.sleep(HOUR_S)

        async def wait() -> int:
            async with client.lock("a") as lock:
                return lock.token

        world.host("holder").run(hold)
        await asyncio.sleep(0.5)
        world.host("n1").crash()
        waiting = asyncio.ensure_future(wait())
        await asyncio.sleep(6)
        assert not waiting.done()
        world.host("holder").lose_power()
        assert await waiting > tokens[0] > 1 << 40

    simulated(work)


@pytest.mark.nightly
def test_many_clients_on_slow_disks_are_served_alike_and_cause_no_view_change() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        for name in NAMES:
            world.host(name).disk.slow(0.05, 0.1)
        until_s = world.now + 8

        async def writes(number: int) -> int:
            count = 0
            async with AsyncClient(cluster.members, timeout=PATIENT_S) as own:
                while world.now < until_s:
                    await own.put(f"key{number}", "", ttl=1)
                    count += 1
            return count

        counts = await asyncio.gather(*map(writes, range(25)))
        assert min(counts) > 0.8 * max(counts)
        assert views(cluster) == [0] * 4

    simulated(work)


@pytest.mark.nightly
@pytest.mark.parametrize("liar", LIARS)
def test_a_schedule_runs_once_for_each_time_under_a_faulty_replica(liar: str) -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        started = []

        async def worker() -> None:
            async with AsyncClient(cluster.members, timeout=PATIENT_S) as own:

                @own.every(5, name="job")
                async def job() -> None:
                    started.append(time.time() // 5)

                await own.run()

        for name in ("a", "b"):
            world.host(name).run(worker)
        await asyncio.sleep(30)
        assert len(started) == len(set(started)) >= 5

    simulated(work, liar)


def test_a_key_with_a_ttl_ends_on_real_sockets_and_clocks(tmp_path: Path) -> None:
    async def body() -> None:
        async with (
            replicas(tmp_path) as cluster,
            AsyncClient(cluster.members, timeout=300) as client,
            asyncio.timeout(300),
        ):
            await client.put("key", "value", ttl=0.1)
            while any(len(it.replicator.machine.keyspace) for it in cluster.servers.values()):
                await asyncio.sleep(0.05)
            assert await client.get("key") is None

    run(body())
