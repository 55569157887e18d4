"""A leader that half works is replaced and named, and one that is merely loaded stays.

In virtual time. A healthy write takes about 4 ms, and a slow leader is noticed within 8 s.
"""

import asyncio
import itertools
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from functools import partial
from unittest import mock

import pytest

from quorate import AsyncClient
from quorate.admin.doctor.collect import examine_replicas
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.members.reconfigure import reconfigure
from quorate.admin.status import cluster_status
from quorate.runtime import Node
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.config.connection_string import ConnectionString
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import status
from support.simulator import World, run_seed, simulate
from support.system.failover import leader_report, start_cluster
from support.system.handovers import Condition, count_handovers, recorded_handovers
from support.system.lasting_faults import Writer, lasting_faults

NAMES = ("n1", "n2", "n3")
ENDPOINTS = [f"{name}:7001" for name in NAMES]
NOTICED_S = 10.0
HEALTHY_RATE = 100
"""Writes per second of one caller. Each fault below takes the rate under 20."""


@asynccontextmanager
async def busy_cluster(world: World) -> AsyncIterator[tuple[Writer, str]]:
    """Start three replicas and a caller that keeps writing. Yields the caller and the leader."""
    writer = Writer(world)
    writing = asyncio.create_task(writer.run(start_cluster(world)))
    await asyncio.sleep(2)
    yield writer, await leader()
    writing.cancel()


async def write(world: World, client: AsyncClient, count: int, rest_s: float = 0.3) -> float:
    """Make some writes, with a rest after each. Returns the mean time of a write."""
    began = world.now
    for _ in range(count):
        await client.put("key", "value")
        await asyncio.sleep(rest_s)
    return (world.now - began) / count - rest_s


async def leader() -> str:
    return (await leader_report(ENDPOINTS)).node


def others(name: str) -> list[str]:
    return [other for other in NAMES if other != name]


def slow_disk(world: World, name: str, sync_s: float = 0.15) -> None:
    world.host(name).disk.slow(sync_s, sync_s)


def slow_links(world: World, name: str, delay_s: float = 0.05) -> None:
    for other in others(name):
        world.link(name, other).delay(delay_s, delay_s)


def lossy_links(world: World, name: str) -> None:
    for other in others(name):
        world.link(name, other).delay(0.0005, 0.0005, drop=0.2)


@pytest.mark.parametrize("fault", [slow_disk, slow_links, lossy_links])
@simulate(seeds=1)
async def test_a_slow_leader_hands_over_once_and_says_why(
    world: World, fault: Callable[[World, str], None]
) -> None:
    """The reason reaches the events of the former leader's report, which the dashboard shows."""
    async with busy_cluster(world) as (writer, slow):
        fault(world, slow)
        await asyncio.sleep(NOTICED_S)
        assert await writer.rate(2, ()) > HEALTHY_RATE
        world.heal()
        events = [event.text for event in (await status(f"{slow}:7001")).events]
        (reason,) = [text for text in events if text.startswith(f"{slow} hands over")]
        assert f"ms at {await leader()}" in reason


@simulate(seeds=2)
async def test_a_leader_that_alone_keeps_stalling_is_replaced(world: World) -> None:
    """The stalls grow gradually to 0.65 s of every 0.85 s, so the followers have learned to wait,
    and hold no election of their own."""
    async with busy_cluster(world) as (_, name):
        with recorded_handovers() as handovers:
            for stall_s in (0.26, 0.26, 0.26, 0.45, 0.45, *[0.65] * 20):
                world.host(name).pause()
                await asyncio.sleep(stall_s)
                world.host(name).resume()
                await asyncio.sleep(0.2)
        assert len(handovers) == 1
        assert await leader() != name


@pytest.mark.parametrize("sick", [0, 1])
@pytest.mark.parametrize("cause", ["stop", "slow disk"])
@simulate(seeds=1)
async def test_the_successor_is_the_fastest_replica(world: World, cause: str, sick: int) -> None:
    """One follower needs 20 ms for an fsync, which is better than the slow leader's 150 ms."""
    async with busy_cluster(world) as (_, first):
        followers = others(first)
        slow_disk(world, followers.pop(sick), 0.02)
        if cause == "stop":
            await asyncio.sleep(2)
            world.host(first).terminate()
            await asyncio.sleep(0.5)
        else:
            slow_disk(world, first)
            await asyncio.sleep(NOTICED_S)
        assert [await leader()] == followers


@simulate(seeds=1)
async def test_a_slow_leader_that_an_operator_has_chosen_hands_over_again(world: World) -> None:
    """The second time, the leader waits twice as long: 20 rounds of pings, or about 9 s."""
    async with busy_cluster(world) as (_, slow):
        slow_disk(world, slow)
        await asyncio.sleep(NOTICED_S)
        await reconfigure(ENDPOINTS, Reconfigure(MemberAction.LEAD, slow))
        await asyncio.sleep(7)
        assert await leader() == slow
        await asyncio.sleep(5)
        assert await leader() != slow


@simulate(seeds=1)
async def test_slowness_that_follows_the_leader_causes_one_handover(world: World) -> None:
    """Whoever leads has slow links, as if clients saturated its network card. 80 s are longer than
    the 60 s for which the successor remembers that without a new sign of it."""
    async with busy_cluster(world):
        with recorded_handovers() as handovers:
            for _ in range(160):
                name = await leader()
                world.heal()
                slow_links(world, name)
                await asyncio.sleep(0.5)
        assert len(handovers) == 1


@pytest.mark.parametrize("recovers", [False, True])
@simulate(seeds=1)
async def test_a_successor_with_a_fault_of_its_own_is_replaced_too(
    world: World, recovers: bool
) -> None:
    """The successor has inherited nothing if it has led well for more than 10 s, or if its
    predecessor is still slow: 110 ms are more than a third of the former 300 ms."""
    async with busy_cluster(world) as (_, first):
        slow_disk(world, first, 0.3)
        while (second := await leader()) == first:
            await asyncio.sleep(0.1)
        if recovers:
            world.host(first).disk.slow()
            await asyncio.sleep(11)
            slow_disk(world, second)
        else:
            world.host(first).disk.slow(0.11, 0.11)
            slow_disk(world, second, 0.6)
        await asyncio.sleep(1.5 * NOTICED_S)
        assert await leader() != second


@simulate(seeds=1)
async def test_a_loaded_leader_with_a_slow_disk_is_replaced(world: World) -> None:
    """Each iteration of the leader's loop takes 2 ms, which does not explain fsyncs of 150 ms."""
    async with busy_cluster(world) as (_, first):
        world.host(first).starve(0.002)
        slow_disk(world, first)
        await asyncio.sleep(NOTICED_S)
        assert await leader() != first


@pytest.mark.parametrize("condition", Condition, ids=lambda condition: condition.name)
def test_a_leader_stays_if_no_other_would_be_faster(condition: Condition) -> None:
    """15 s are twice what a handover needs. `make nightly PART=lasting` runs ten minutes."""
    (run,) = simulate(partial(count_handovers, condition=condition, for_s=15), seeds=1)
    assert run.result.handovers == 0


@simulate(seeds=1)
async def test_one_long_hiccup_does_not_make_a_replica_slow(world: World) -> None:
    """A pause of 3 s delays six pings, which is more than the two outliers that are ignored."""
    async with busy_cluster(world) as (_, name):
        follower = world.host(others(name)[0])
        follower.pause()
        await asyncio.sleep(3)
        follower.resume()
        await asyncio.sleep(1)
        assert (await leader_report(ENDPOINTS)).round_trips_s[follower.name] < 0.005


@pytest.mark.parametrize(
    "fault", [slow_disk, partial(slow_links, delay_s=0.1)], ids=["disk", "links"]
)
@simulate(seeds=1)
async def test_a_hiccup_does_not_move_the_leader_of_a_quiet_cluster(
    world: World, fault: Callable[[World, str], None]
) -> None:
    """The fault lasts for twelve writes, or about 2 s. No later write shows that it has ended."""
    async with AsyncClient(start_cluster(world)) as client:
        await write(world, client, 10)
        fault(world, first := await leader())
        await write(world, client, 12, rest_s=0)
        world.heal()
        world.host(first).disk.slow()
        await asyncio.sleep(2 * NOTICED_S)
        assert await leader() == first


@simulate(seeds=1)
async def test_a_slow_disk_moves_the_leader_of_a_quiet_cluster(world: World) -> None:
    """There is a write every 4 s. Three of them raise the estimate, and ten confirm it."""
    async with AsyncClient(start_cluster(world)) as client:
        await write(world, client, 10)
        slow_disk(world, first := await leader())
        await write(world, client, 13, rest_s=4)
        assert await leader() != first


# Disks that stall now and then.


async def write_with_stalls(world: World, client: AsyncClient, name: str, stalls: int) -> float:
    """Stall a replica's disk for 250 ms in every fourth write. Returns the mean time of a write."""
    total_s = 0.0
    for _ in range(stalls):
        slow_disk(world, name, 0.25)
        total_s += await write(world, client, 1)
        slow_disk(world, name, 0.0003)
        total_s += 3 * await write(world, client, 3)
    return total_s / (4 * stalls)


@simulate(seeds=1)
async def test_a_leader_whose_disk_stalls_now_and_then_hands_over(world: World) -> None:
    """The leader's median fsync is the best of all, but writes take over 60 ms on average."""
    async with AsyncClient(start_cluster(world)) as client:
        await write(world, client, 10)
        await write_with_stalls(world, client, first := await leader(), 15)
        assert await write_with_stalls(world, client, first, 2) < 0.02


@simulate(seeds=1)
async def test_a_replica_whose_disk_stalls_now_and_then_is_no_successor(world: World) -> None:
    """With that follower as the leader, writes would take over 60 ms, instead of the 43 ms now."""
    async with AsyncClient(start_cluster(world)) as client:
        await write(world, client, 10)
        sick, healthy = others(first := await leader())
        slow_disk(world, healthy, 0.003)
        slow_disk(world, first, 0.04)
        await write_with_stalls(world, client, sick, 15)
        assert await write_with_stalls(world, client, sick, 2) < 0.05


# Five replicas.


def start_regions(world: World) -> list[str]:
    """Start n1 and n2 near the caller. n3 and n4 are 70 ms away, and 60 ms from n5."""
    endpoints = start_cluster(world, 5)
    near, far = ["scenario", "n1", "n2"], ["n3", "n4"]
    for one, other in itertools.product(near, [*far, "n5"]):
        world.link(one, other).delay(0.033, 0.037)
    for name in far:
        world.link(name, "n5").delay(0.028, 0.032)
    return endpoints


@simulate(seeds=1)
async def test_a_stopping_leader_prefers_its_own_region(world: World) -> None:
    """A round is 10 ms shorter at n3 than at n2, but a write would take 131 ms instead of 71 ms."""
    async with AsyncClient(endpoints := start_regions(world)) as client:
        await write(world, client, 10)
        if (await leader_report(endpoints)).node != "n1":
            await reconfigure(endpoints, Reconfigure(MemberAction.LEAD, "n1"))
        await write(world, client, 5)
        world.host("n1").terminate()
        await asyncio.sleep(1)
        assert (await leader_report(endpoints)).node == "n2"


@simulate(seeds=1)
async def test_doctor_tells_a_degraded_link_from_distance(world: World) -> None:
    """Round trips of 1, 60 and 70 ms are normal here. Then one rises from 70 to 200 ms."""
    connection = ConnectionString(tuple(start_regions(world)))
    await asyncio.sleep(NOTICED_S)
    assert (await examine_replicas(connection)).findings == []
    world.link("n1", "n5").delay(0.1, 0.1)
    await asyncio.sleep(NOTICED_S)
    (finding,) = (await examine_replicas(connection)).findings
    assert "n1 and n5" in finding.problem


@simulate(seeds=1)
async def test_a_replica_that_is_catching_up_is_not_asked_to_lead(world: World) -> None:
    """The replica with the fastest disk has missed 15 MB, which it fetches at 500 kB/s. Asking
    that replica in vain would delay the handover by another 9 s."""
    async with AsyncClient(endpoints := start_cluster(world, 5), timeout=30) as client:
        await write(world, client, 10)
        first = (await leader_report(endpoints)).node
        late = world.host(others(first)[0])
        late.restart_s = None
        late.crash()
        for number in range(150):
            await client.put(f"large {number}", bytes(100_000))
        for name in sorted({*NAMES, "n4", "n5"} - {late.name}):
            slow_disk(world, name, 0.01)
            world.link(name, late.name).delay(0.0002, 0.0003, bytes_per_s=500_000)
        late.restart()
        await asyncio.sleep(2)
        slow_disk(world, first)
        with recorded_handovers() as handovers:
            await write(world, client, 30)
        assert len(handovers) == 1
        assert (await leader_report(endpoints)).node != first


# A wrong MTU.


@simulate(seeds=2)
async def test_a_leader_that_loses_large_packets_is_replaced(world: World) -> None:
    """Heartbeats still pass, and the writes of 3 kB never reach the leader."""
    async with busy_cluster(world) as (writer, first):
        for other in (*others(first), "scenario"):
            world.link(first, other).drop_full_segments()
        writer.value_bytes = 3000
        await asyncio.sleep(NOTICED_S)
        assert await writer.rate(2, ()) > HEALTHY_RATE
        reports = [await status(f"{name}:7001") for name in others(first)]
        texts = [event.text for report in reports for event in report.events]
        assert any(first in text and "MTU" in text for text in texts)


@simulate(seeds=2)
async def test_a_wrong_mtu_everywhere_does_not_disturb_small_writes(world: World) -> None:
    """A client that needs a relay makes the followers test their own link, which fails. They then
    leave their links to the leader alone."""
    async with busy_cluster(world) as (writer, first):
        for one, other in itertools.combinations(NAMES, 2):
            world.link(one, other).drop_full_segments()
        world.link("scenario", first).partition()
        with mock.patch.object(Node, "tell", autospec=True, side_effect=Node.tell) as tell:
            await asyncio.sleep(5)
        assert await writer.rate(2, ()) > HEALTHY_RATE
    told = [call.args[1:] for call in tell.call_args_list]
    padded = {peer for peer, message in told if getattr(message, "padding", b"")}
    assert padded
    assert first not in padded


# What operators see.


def slow_link(world: World, name: str) -> None:
    world.link(name, others(name)[0]).delay(0.05, 0.05)


@pytest.mark.parametrize(
    ("fault", "code", "figure", "is_warning"),
    [
        (slow_disk, FindingCode.SLOW_DISK, "15", True),
        (partial(slow_disk, sync_s=1e4), FindingCode.SLOW_DISK, "8,", False),
        (slow_links, FindingCode.SLOW_LINK, "10", True),
        (slow_link, FindingCode.SLOW_LINK, "10", True),
    ],
    ids=["slow disk", "hung disk", "all links", "one link"],
)
@simulate(seeds=1)
async def test_doctor_and_status_name_a_slow_follower(
    world: World,
    fault: Callable[[World, str], None],
    code: FindingCode,
    figure: str,
    is_warning: bool,
) -> None:
    """All disks need 5 ms, so fsyncs run in threads. `figure` begins the milliseconds: about 150
    for the fsync, more than 8,000 for the hang so far, and about 100 for the round trip."""
    connection = ConnectionString(tuple(ENDPOINTS))
    for name in NAMES:
        slow_disk(world, name, 0.005)
    async with busy_cluster(world) as (_, first):
        await asyncio.sleep(1)
        assert (await examine_replicas(connection)).findings == []
        follower = others(first)[0]
        fault(world, follower)
        await asyncio.sleep(8.6)
        table = await cluster_status(find_target(connection))
        (finding,) = (await examine_replicas(connection)).findings
    assert (finding.code, finding.is_warning) == (code, is_warning)
    for text in (finding.problem, *table.warnings):
        assert follower in text
        assert text.split()[-2].startswith(figure)
    assert len(table.warnings) == 1


@simulate(seeds=1)
async def test_doctor_reports_neither_equal_distances_nor_old_fsyncs(world: World) -> None:
    """All round trips take 100 ms. A disk was slow when it was last used, over a minute ago."""
    async with AsyncClient(start_cluster(world, round_trip_s=0.1), timeout=30) as client:
        slow_disk(world, "n3")
        for _ in range(8):
            await client.put("key", "value")
    await asyncio.sleep(75)
    assert (await examine_replicas(ConnectionString(tuple(ENDPOINTS)))).findings == []


# Random faults that last.


@pytest.mark.parametrize(("seed", "replicas"), [(0, 5), (1, 3), (2, 3), (22, 3), (75, 5), (1, 4)])
def test_a_healthy_majority_serves_while_other_faults_last(seed: int, replicas: int) -> None:
    """A few seeds of `seeded_faults.py lasting`. Four replicas run PBFT, which needs no rate. In
    seed 75, the client loses large packets of the leader, and tries two relays in turn."""
    run = run_seed(partial(lasting_faults, replicas=replicas), seed)
    assert run.error is None
    assert run.result is not None
    assert not run.result.is_slow
