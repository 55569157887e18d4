"""Conditions under which a leader is slow, although no other replica would be faster for long."""

import asyncio
import contextlib
import enum
import itertools
import random
import socket
from collections.abc import Iterator
from typing import Any, NamedTuple
from unittest import mock

from quorate import AsyncClient
from quorate.store.api.errors import OutcomeUnknown, RequestFailed
from quorate.store.replication.log_compaction import Compactor
from quorate.store.replication.paxos.handover import Handover
from quorate.store.replication.snapshots import SnapshotStore
from support.simulator import World
from support.system.failover import leader_report, start_cluster, starve

NAMES = ("n1", "n2", "n3")
SNAPSHOT_S = 20.0


class Condition(enum.StrEnum):
    """A lasting condition of three replicas."""

    SLOW_DISKS = "each fsync of each replica takes 0.05 to 0.5 s"
    THREE_REGIONS = "the round trip between any two hosts is 100 ms"
    ALL_STALL = "each replica stalls for up to 0.4 s, about once a second"
    BUSY_LEADER = "each iteration of the leader's event loop takes 30 ms"
    FULL_LINKS = "large writes saturate the leader's links of 500 kB/s"
    SNAPSHOTS = "each snapshot takes 20 s, in which that replica's fsyncs take 0.1 to 0.2 s"


class Calm(NamedTuple):
    """How often a leader has asked another replica to take over, and how many calls succeeded."""

    handovers: int
    calls: int


@contextlib.contextmanager
def recorded_handovers() -> Iterator[list[str]]:
    """Collect the reason each time that any leader asks another replica to take over."""
    reasons: list[str] = []
    offer = Handover.offer

    def record(handover: Handover, successor: str, reason: str) -> None:
        reasons.append(reason)
        offer(handover, successor, reason)

    with mock.patch.object(Handover, "offer", record):
        yield reasons


async def count_handovers(world: World, condition: Condition, for_s: float) -> Calm:
    """Write under a condition for some seconds."""
    is_distant = condition is Condition.THREE_REGIONS
    endpoints = start_cluster(world, round_trip_s=0.1 if is_distant else 0.001)
    value_bytes = 100_000 if condition is Condition.FULL_LINKS else 10
    writes = 0

    async def write() -> None:
        nonlocal writes
        while True:
            with contextlib.suppress(OutcomeUnknown, RequestFailed):
                await client.put("key", bytes(value_bytes))
                writes += 1
            await asyncio.sleep(0 if condition is Condition.FULL_LINKS else random.uniform(0, 0.4))

    async with AsyncClient(endpoints, timeout=30) as client:
        await client.put("key", "value")
        await asyncio.sleep(1.5)
        leader = (await leader_report(endpoints)).node
        with recorded_handovers() as reasons:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(for_s), asyncio.TaskGroup() as tasks:
                    tasks.create_task(_cause(world, condition, leader))
                    tasks.create_task(write())
            return Calm(len(reasons), writes)


async def _cause(world: World, condition: Condition, leader: str) -> None:
    match condition:
        case Condition.SLOW_DISKS:
            for name in NAMES:
                world.host(name).disk.slow(0.05, 0.5)
        case Condition.ALL_STALL:
            await asyncio.gather(*(starve(world.host(name)) for name in NAMES))
        case Condition.BUSY_LEADER:
            world.host(leader).starve(0.03)
        case Condition.FULL_LINKS:
            for one, other in itertools.combinations(NAMES, 2):
                world.link(one, other).delay(0.0005, 0.0005, bytes_per_s=500_000)
        case Condition.SNAPSHOTS:
            await _prolong_snapshots(world, leader)


async def _prolong_snapshots(world: World, leader: str) -> None:
    """Give snapshots the duration and the effect on the disk that those of a large store have."""
    save = SnapshotStore.save

    async def save_slowly(snapshots: SnapshotStore, *arguments: Any) -> Any:
        disk = world.host(socket.gethostname()).disk
        disk.slow(0.1, 0.2)
        await asyncio.sleep(SNAPSHOT_S)
        disk.slow()
        return await save(snapshots, *arguments)

    began = world.now
    last_turns = dict.fromkeys(NAMES, -1)

    def is_due(_: Compactor) -> bool:
        # The replicas take turns, so that a leader is slow beside two fast followers.
        turn, name = int((world.now - began) // SNAPSHOT_S), socket.gethostname()
        is_next = NAMES[(NAMES.index(leader) + turn) % len(NAMES)] == name
        if is_next and last_turns[name] < turn:
            last_turns[name] = turn
            return True
        return False

    with (
        mock.patch.object(SnapshotStore, "save", save_slowly),
        mock.patch.object(Compactor, "_is_due", is_due),
    ):
        await asyncio.Event().wait()
