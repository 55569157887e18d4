"""An overload ends when its cause ends, and costs no lock. Replicas' work takes virtual time."""

import asyncio
import itertools
import random
from collections import Counter
from unittest import mock

import pytest

from campaigns.seeded_overload import start_pbft
from campaigns.seeded_surges import Job, Store, crowd, surge
from quorate import AsyncClient, Overloaded, ServiceError
from quorate._util.load_monitor import LoadMonitor
from quorate.admin.backups.backup import back_up_from_leader
from quorate.admin.backups.pbft_backup import back_up_pbft
from quorate.store.replication.paxos.replicator import PaxosReplicator
from quorate.store.transports.backlog import Window
from quorate.store.transports.kinds import find_target
from support.recipes.simulated_stores import simulated_store
from support.simulator import World, simulate, start_service
from support.system.failover import Failure


@pytest.mark.parametrize(
    ("job", "multiple", "store"),
    [
        *itertools.product([Job.PUTS, Job.OBJECT], [2, 10], [Store.PAXOS]),
        (Job.GETS, 10, Store.PAXOS),
        (Job.PUTS, 10, Store.PBFT),
    ],
)
@simulate(seeds=1)
async def test_a_surge_passes(world: World, job: Job, multiple: int, store: Store) -> None:
    """For 10 s, eight clients offer a multiple of the capacity, with a timeout of 1 s and two
    retries. 5 s later, no call fails, and none takes even a quarter of its timeout."""
    outcome = await surge(world, job, multiple, store)
    outcome.check()
    assert outcome.late_longest_s < 0.25
    if multiple > 2:  # a surge that the store can absorb would test nothing
        assert outcome.errors["Overloaded"] > 10 * outcome.errors.get("OutcomeUnknown", 0)


@pytest.mark.parametrize("failure", [Failure.KILLED, Failure.SILENT])
@simulate(seeds=1)
async def test_a_young_crowd_gets_back_in_after_a_failover(world: World, failure: Failure) -> None:
    """100 clients with handshakes of 20 ms stand for 400. The new leader needs 2 s for them, and
    would need 20 s at the share that handshakes without a login get."""
    outcome = await crowd(world, 100, failure, handshake_s=0.02, age_s=0)
    assert (outcome.locks_lost, outcome.longest_s < 5) == (0, True)


@pytest.mark.parametrize("failure", [Failure.KILLED, Failure.SILENT])
@simulate(seeds=1)
async def test_a_crowd_that_has_connected_needs_no_handshakes(
    world: World, failure: Failure
) -> None:
    """100 clients with handshakes of 0.1 s stand for 2,000, which would take the whole `ttl`."""
    outcome = await crowd(world, 100, failure, handshake_s=0.1)
    assert (outcome.locks_lost, outcome.longest_s < 1) == (0, True)


@simulate(seeds=1)
async def test_a_surge_with_the_default_timeout_passes(world: World) -> None:
    """Calls with 5 s could queue at the store for longer than a renewal can wait. So the windows
    must shrink on the replicas' notices, long before any call times out."""
    outcome = await surge(world, Job.PUTS, 20, timeout_s=5)
    outcome.check()
    assert outcome.errors["Overloaded"] > 10 * outcome.errors.get("OutcomeUnknown", 0)


@pytest.mark.parametrize("store", ["paxos", "postgres"])
@pytest.mark.parametrize("job", [Job.PUTS, Job.GETS])
@pytest.mark.parametrize(("size", "timeout_s"), [(10_000, 5), (10_000, 30), (100_000, 5)])
@simulate(seeds=1)
async def test_a_surge_on_a_narrow_link_costs_no_lock(
    world: World, store: str, job: Job, size: int, timeout_s: float
) -> None:
    """For 40 s, a client offers twice as many calls as its link can carry. No replica is busy. The
    excess must wait in the client, where it neither delays the renewals of the lock, nor gets an
    unknown outcome. A rival on a fast link tests whether the lock has really been kept.

    The link carries 25 values a second. On PostgreSQL, a written value also comes back, so at most
    500 writes can succeed. With the backlog at the store, 700 large ones had an unknown outcome.
    """

    async def call() -> None:
        try:
            await (client.put("key", value) if job is Job.PUTS else client.get("key"))
            outcomes["ok"] += 1
        except ServiceError as error:
            outcomes[type(error).__name__] += 1

    async def contend() -> None:
        async with AsyncClient(where, timeout=30) as rival, rival.lock("import"):
            outcomes["rival"] += 1

    value, outcomes = random.randbytes(size), Counter[str]()
    rate = 25 if (store, job) == ("postgres", Job.PUTS) else 50
    with simulated_store(world, store) as (where, _, hosts, database):
        if database is not None:
            where = where.partition("?")[0]  # the campaigns' short grace period would limit the ttl
        for host in hosts:
            world.link("scenario", host).delay(0.001, 0.002, bytes_per_s=25 * size)
        async with AsyncClient(where, timeout=timeout_s) as client:
            await client.put("key", value, timeout=30)
            async with client.lock("import") as lock, asyncio.TaskGroup() as calls:
                rival = world.host("rival").run(contend)
                for _ in range(40 * rate):
                    calls.create_task(call())
                    await asyncio.sleep(1 / rate)
                    assert lock.held
                assert not outcomes["rival"]
            await rival
    assert (outcomes["ok"] > 300, outcomes["OutcomeUnknown"] < 60) == (True, True), outcomes


@pytest.mark.parametrize("store", ["one replica", "postgres"])
@pytest.mark.parametrize(("writers", "size", "timeout_s"), [(300, 10, 8), (50, 10_000, 30)])
@simulate(seeds=1)
async def test_a_disk_that_stalls_fails_no_call(
    world: World, store: str, writers: int, size: int, timeout_s: float
) -> None:
    """Flushes take 2.5 s, so each response is later than a narrow link may make it. If the window
    shrank to its eight places, the writers would wait for 40 flushes or more."""

    async def write() -> None:
        await asyncio.sleep(random.random())
        for _ in range(10):
            await client.put("key", bytes(size))

    with simulated_store(world, store) as (where, _, hosts, database):
        async with AsyncClient(where, timeout=timeout_s) as client:
            await client.put("key", "")
            if database is None:
                world.host(hosts[0]).disk.slow(2.4, 2.6)
            else:
                database.flush_s = 2.5
            await asyncio.gather(*(write() for _ in range(writers)))
            assert (await client.get("key")).version == 1 + 10 * writers


@simulate(seeds=1)
async def test_a_replica_whose_disk_stalls_fails_no_large_write(world: World) -> None:
    """Twenty writers of 100 kB use up the bytes in flight, and need half of their timeout while
    flushes take 2.5 s. Each byte seems to occupy the link, but the replica responds to pings."""

    async def write(delay_s: float) -> None:
        await asyncio.sleep(delay_s)
        for _ in range(12):
            await client.put("key", bytes(100_000))

    with simulated_store(world, "one replica") as (where, _, hosts, _):
        async with AsyncClient(where, timeout=15) as client:
            await client.put("key", "")
            world.host(hosts[0]).disk.slow(2.45, 2.55)
            await asyncio.gather(*(write(number / 10) for number in range(20)))
            assert (await client.get("key")).version == 1 + 12 * 20


@simulate(seeds=1)
async def test_a_slow_disk_of_postgresql_is_not_taken_for_a_narrow_link(world: World) -> None:
    """Sixty writers have 240 kB in flight, which fit into one entry, and each flush takes 2.2 s. A
    write waits for at most three flushes, because only four frames are in flight. In a smaller
    window, it would wait for more."""

    async def write() -> None:
        await asyncio.sleep(2 * random.random())
        for _ in range(10):
            began_at = world.now
            await client.put("key", bytes(4000))
            latencies_s.append(world.now - began_at)

    latencies_s: list[float] = []
    with simulated_store(world, "postgres") as (where, _, _, database):
        assert database is not None
        async with AsyncClient(where, timeout=15) as client:
            await client.put("key", "")
            database.flush_s = 2.2
            await asyncio.gather(*(write() for _ in range(60)))
    assert max(latencies_s) < 3.5 * 2.2


@simulate(seeds=1)
async def test_a_slow_link_without_a_backlog_rejects_no_call(world: World) -> None:
    """Twenty calls a second take a round trip of 0.4 s each. Their timeout of 0.5 s leaves them no
    time to wait for the eight frames that are in flight."""
    start_service(world, ["n1"])
    world.link("scenario", "n1").delay(0.195, 0.205)
    async with AsyncClient(timeout=30) as client:
        await client.put("key", ""), await client.get("key")
        async with asyncio.TaskGroup() as calls:
            for number in range(60):
                calls.create_task(client.put(f"key{number}", "", timeout=0.5))
                calls.create_task(client.get("key", timeout=0.5))
                await asyncio.sleep(0.05)
        assert len(await client.range(prefix="key")) == 61


@simulate(seeds=1)
async def test_a_single_stall_rejects_no_call(world: World) -> None:
    """The store stalls for 4 s, and calls with a timeout of 5 s pile up in the client. The oldest
    have less time left than the last response took, but enough for the next ones."""
    start_service(world, ["n1"])
    async with AsyncClient(timeout=30) as client:
        await client.put("key", "")
        world.host("n1").pause()
        async with asyncio.TaskGroup() as calls:
            for number in range(80):
                calls.create_task(client.put(f"key{number}", "", timeout=5))
                await asyncio.sleep(0.05)
            world.host("n1").resume()
        assert len(await client.range(prefix="key")) == 81


@pytest.mark.parametrize("request_kind", ["write", "query"])
@simulate(seeds=1)
async def test_rejected_requests_are_resent_with_backoff(world: World, request_kind: str) -> None:
    """The delays double from 50 ms to 0.5 s, less up to half, so 3 s have room for 9 to 16
    attempts. A constant delay would allow 60. The call then says why it has failed."""
    start_service(world, ["n1"])
    async with AsyncClient(timeout=30) as client:
        await client.put("key", "")
        call = (
            client.put("key", "", timeout=3)
            if request_kind == "write"
            else client.get("key", timeout=3)
        )
        with (
            mock.patch.object(PaxosReplicator, request_kind, side_effect=Overloaded()) as attempts,
            pytest.raises(Overloaded),
        ):
            await call
        assert 9 <= attempts.call_count <= 16


@pytest.mark.parametrize("store", [Store.SINGLE, Store.PBFT])
@simulate(seeds=1)
async def test_only_a_busy_replica_sends_the_notice(world: World, store: Store) -> None:
    """The notice comes with writes and with reads, and reaches the windows of both. A backup, which
    has no window, must not take the notice for its response."""
    where = start_pbft(world).members if store is Store.PBFT else start_service(world, ["n1"])
    async with AsyncClient(where, timeout=30) as client:
        calls = lambda: client.put("key", ""), lambda: client.get("key")
        for is_busy, call in itertools.product([False, True], calls):
            with (
                mock.patch.object(LoadMonitor, "note_response", return_value=is_busy),
                mock.patch.object(Window, "on_busy", autospec=True) as on_busy,
            ):
                await call()
                await asyncio.sleep(0.1)
            assert len({notice.args[0] for notice in on_busy.call_args_list}) == 2 * is_busy
    back_up = back_up_pbft if store is Store.PBFT else back_up_from_leader
    file = world.host("scenario").directory / "backup"
    with mock.patch.object(LoadMonitor, "note_response", return_value=True):
        assert (await back_up(find_target(where).connector(), file, 5, mock.Mock())).keys == 1
