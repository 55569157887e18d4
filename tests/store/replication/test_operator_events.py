"""The events that replicas tell their operators of, on simulated hosts."""

import asyncio
from unittest import mock

from quorate import AsyncClient
from quorate.store.api.status_report import EventKind
from quorate.store.replication import log_compaction
from quorate.store.replication.operator_events import BURST, INTERVAL_S, OperatorEvents
from quorate.store.transports.native.admin import status
from support.simulator import World, simulate, start_service

NAMES = ("n1", "n2", "n3")


async def texts(node: str, kind: EventKind) -> list[str]:
    report = await status(f"{node}:7001", 30)
    return [event.text for event in report.events if event.kind is kind]


async def leader_of(node: str) -> str:
    return (await status(f"{node}:7001", 30)).leader


@simulate(seeds=1)
async def test_a_flood_of_one_kind_is_counted_and_hides_no_other(world: World) -> None:
    events = OperatorEvents()
    events.record(EventKind.ELECTION, "first")
    for _ in range(1000):
        events.warn(EventKind.LOGIN, "refused")
    assert len([event for event in world.events if "refused" in event.what]) == BURST
    await asyncio.sleep(1.5 * INTERVAL_S)
    events.warn(EventKind.LOGIN, "a forged\nline")
    events.warn(EventKind.LOGIN, "one too many")
    first, *_, last = events.recent()
    assert first.text == "first"
    assert last.text == f"a forged line ({1000 - BURST} more since the last one)"
    assert len(events.recent()) == 1 + BURST
    assert events.count(EventKind.LOGIN) == 1002
    await asyncio.sleep(INTERVAL_S)
    events.warn(EventKind.LOGIN, "later")
    assert events.recent()[-1].text == "later (1 more since the last one)"


@simulate(seeds=3)
async def test_each_replica_tells_of_the_election_after_a_leader_is_paused(world: World) -> None:
    start_service(world, NAMES)
    await asyncio.sleep(3)
    old = await leader_of("n1")
    world.host(old).pause()
    await asyncio.sleep(3)
    world.host(old).resume()
    await asyncio.sleep(2)
    new = await leader_of(old)
    assert new not in ("", old)
    assert f"lost the leader {old}" in await texts(new, EventKind.ELECTION)
    for node in NAMES:
        told = await texts(node, EventKind.ELECTION)
        assert f"{old} is the leader now" in told
        assert told[-1] == f"{new} is the leader now"
        members = await texts(node, EventKind.MEMBERS)
        assert members[-1] == "the members are n1 (voter), n2 (voter), n3 (voter)"


@simulate(seeds=2)
async def test_snapshots_and_slow_disks_are_told_of(world: World) -> None:
    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", 2_000):
        async with AsyncClient(start_service(world, NAMES), timeout=30) as client:
            await client.put("key", "")
            leader = await leader_of("n1") or await leader_of("n2")
            away = max(set(NAMES) - {leader})
            world.host(away).crash()
            for _ in range(20):
                await client.put("key", bytes(1_000))
                await asyncio.sleep(0.1)
            assert "wrote a snapshot of slot" in (await texts(leader, EventKind.SNAPSHOT))[0]
            world.host(away).disk.empty()  # or the messages that are queued for it may suffice
            world.host(away).restart()
            await asyncio.sleep(3)
            fetching, installed, *_ = await texts(away, EventKind.SNAPSHOT)
            assert fetching.startswith("fetching a snapshot from")
            assert installed.startswith("installed a snapshot of slot")

            assert await texts(away, EventKind.DISK) == []
            world.host(away).disk.slow(1, 1)
            await client.put("key", "")
            await asyncio.sleep(3)
            assert "slow disk: an fsync of the log took" in (await texts(away, EventKind.DISK))[0]
