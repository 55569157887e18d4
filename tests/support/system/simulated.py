"""The shipped replicas on simulated hosts, their limits, and the faults that strike them."""

import asyncio
import contextlib
import random
from collections.abc import Callable, Coroutine, Iterator
from functools import partial
from typing import Any
from unittest import mock

from quorate.server.etcd import kv_commands
from quorate.store.api.errors import Unavailable
from quorate.store.replication import log_compaction
from quorate.store.state import history, keyspace
from quorate.store.state.leases import Leases
from quorate.store.transports.native import followers
from quorate.store.transports.native.admin import status
from support.simulator import DATA_LOSS_FAULTS, Fault, World, simulate, start_service
from support.simulator.file_system import OPERATIONS
from support.system.workload.setting import Violated

NAMES = ("n1", "n2", "n3")
ENDPOINTS = [f"{name}:7001" for name in NAMES]
ETCD_PORT = 7301
TIMEOUT_S = 1.0
WAIT_MAX_S = 10.0  # for a client, while a majority is up and connected
DEPOSED_S = 2.5  # enough for an election, and for clients to write through the new leader


def start_replicas(world: World, *, etcd: bool = False) -> None:
    assert start_service(world, NAMES, etcd=etcd) == ENDPOINTS


@contextlib.contextmanager
def limits(world: World) -> Iterator[None]:
    """Make pages small, and make some seeds truncate their logs and forget their history early.

    In every other seed, clients count as busy from their second query on, and confirm their reads.
    """
    log_bytes = world.draw.choice((4 << 20, 20_000, 2_000))
    changes = world.draw.choice((10_000, 50))
    busy_queries = 2 if world.seed % 2 else followers.BUSY_QUERIES
    with (
        mock.patch.object(log_compaction, "LOG_BYTES_MIN", log_bytes),
        mock.patch.object(history, "HISTORY_MAX", changes),
        mock.patch.object(followers, "BUSY_QUERIES", busy_queries),
        mock.patch("quorate.store.api.limits.PAGE_MAX", 4),
        mock.patch.object(keyspace, "PAGE_MAX", 4),
    ):
        yield


@contextlib.contextmanager
def reserving_nothing() -> Iterator[None]:
    """Let our API for etcd stand for etcd itself, which reserves no keys and leases for recipes."""
    with (
        mock.patch.multiple(kv_commands, _RESERVED_START=b"~a", _RESERVED_END=b"~b"),
        mock.patch.object(Leases, "is_reserved", return_value=False),
    ):
        yield


class Operator:
    """Keeps faults away after a replica has lost its disk, until it votes again: a second lost disk
    could lose what a majority has promised. With one fault `at_once`, all other faults wait too.

    When a replica with a damaged snapshot asks to be replaced, the operator does what `quorate
    member replace` does.
    """

    def __init__(self, world: World, at_once: int) -> None:
        self._world, self._at_once = world, at_once
        self._lost: dict[str, float] = {}  # when each replica came back
        self._read = 0  # how many events it has read

    def spares(self, fault: Fault) -> bool:
        """Whether a fault must not strike now."""
        if self._lost and (self._at_once == 1 or fault.kind in DATA_LOSS_FAULTS):
            return True
        if fault.kind in DATA_LOSS_FAULTS:
            self._lost[fault.host] = fault.at_s + fault.for_s
        return False

    async def work(self) -> None:
        """Look after the replicas forever."""
        while True:
            await asyncio.sleep(0.1)
            events, self._read = self._world.events[self._read :], len(self._world.events)
            for event in events:
                if event.what.startswith("exits") and "member replace" in event.what:
                    self._replace(event.host)
            for name, back_s in list(self._lost.items()):
                if self._world.now > back_s:
                    with contextlib.suppress(Unavailable):
                        if (await status(f"{name}:7001", TIMEOUT_S)).role != "joining":
                            del self._lost[name]

    def _replace(self, name: str) -> None:
        if name not in self._lost:
            raise Violated("replicas", f"{name} reports a lost disk, but lost none")
        host = self._world.host(name)
        host.crash()
        host.disk.empty()
        host.restart()


async def cut_off(world: World, until_s: float) -> None:
    """Cut off one replica after another from the other replicas, but not from clients."""
    while world.now < until_s:
        one = random.choice(NAMES)
        world.partition([one], set(NAMES) - {one})
        await asyncio.sleep(min(random.choice((1, 3, 12)), until_s - world.now))
        world.heal()
        await asyncio.sleep(random.uniform(0, 1))


async def deposed(world: World, until_s: float) -> None:
    """Depose one leader after another without its knowledge, while a client stays with it.

    A leader that is merely cut off steps down before its successor can write. So its clocks are
    slowed down too, as if its timers had stalled. All writers but the first lose their links to it,
    and go on with the successor.

    The last responses of the followers are held up until the links heal. In half of the rounds, the
    first writer is paused until shortly before that, so that those responses are older than all of
    its requests.
    """
    while world.now < until_s - DEPOSED_S:
        leader = await _find_leader()
        followers = [name for name in NAMES if name != leader]
        staying = world.host("writer1")
        if random.random() < 0.5:
            staying.pause()
        for follower in followers:
            world.link(follower, leader).partition(one_way=True)
        await asyncio.sleep(0.15)  # a few heartbeats
        world.host(leader).clocks.drift(0.02)
        world.partition([leader], [*followers, "writer2", "writer3"])
        await asyncio.sleep(DEPOSED_S)
        staying.resume()
        await asyncio.sleep(0.3)
        for follower in followers:
            world.link(follower, leader).heal()
        await asyncio.sleep(1)
        world.host(leader).clocks.drift(1.0)
        world.heal()
        await asyncio.sleep(random.uniform(0.5, 1.5))


async def _find_leader() -> str:
    """Wait until a replica says that it leads, and return its name."""
    while True:
        for name in NAMES:
            with contextlib.suppress(Unavailable):
                if (await status(f"{name}:7001", TIMEOUT_S)).role == "leader":
                    return name
        await asyncio.sleep(0.1)


async def watcher_away(world: World, until_s: float) -> None:
    """Cut off a watcher from all replicas for half of the time, and reset its connections."""
    await asyncio.sleep(1)
    for name in NAMES:
        world.link("watcher1", name).reset_connections()
        world.link("watcher1", name).partition()
    await asyncio.sleep((until_s - world.now) / 2)
    world.heal()


async def unreachable(world: World, until_s: float) -> None:
    """Cut off clients from one replica after another, which the other replicas still reach."""
    while world.now < until_s:
        one = random.choice(NAMES)
        for client in ("writer1", "writer2", "teller1", "holder1", "holder2", "watcher1"):
            ends = random.sample((client, one), 2)
            world.link(*ends).partition(one_way=random.random() < 0.5)
        await asyncio.sleep(min(random.choice((1, 3, 12)), until_s - world.now))
        world.heal()
        await asyncio.sleep(random.uniform(0, 1))


async def outages(world: World, until_s: float) -> None:
    """Cut the power of all replicas, whose disks are slow, at the same time, again and again."""
    hosts = [world.host(name) for name in NAMES]
    for host in hosts:
        host.disk.slow(0.002, 0.05)
    while world.now < until_s:
        await asyncio.sleep(random.uniform(1, 3))
        for host in hosts:
            host.lose_power()
        for host in hosts:
            host.restart()
    for host in hosts:
        host.disk.slow()


async def file_operations(world: World, until_s: float) -> None:
    """Kill one replica after another at a random file operation, or let that operation fail.

    What a restart has wrongly taken for durable shows only at a power loss, so one follows soon.
    """
    while world.now < until_s:
        host = world.host(random.choice(NAMES))
        strike = random.choice((host.crash_at, host.fail_at))
        strike(random.sample(OPERATIONS, random.choice((1, 1, 3))), random.choice((0, 1, 2, 5)))
        for _ in range(20):
            if host.running and world.now < until_s:
                await asyncio.sleep(0.1)
        host.spare_file_operations()
        world.counts["stopped at a file operation"] += not host.running
        host.restart()
        await asyncio.sleep(random.choice((0.05, 0.3, 1)))
        host.lose_power()
        host.restart()
        await asyncio.sleep(random.uniform(0, 0.5))


async def emptied(world: World, until_s: float, older: bool = False) -> None:
    """One replica loses its disk, or gets an `older` one back, while another is cut off. Then those
    two can reach only each other."""
    late, blank, whole = random.sample(NAMES, 3)
    if older:
        world.host(blank).disk.back_up()
    world.host(late).isolate()
    await asyncio.sleep(random.uniform(1, 4))
    world.host(blank).crash()
    if older:
        world.host(blank).disk.restore()
    else:
        world.host(blank).disk.empty()
    world.host(late).heal()
    world.host(whole).isolate()
    world.host(blank).restart()
    await asyncio.sleep(until_s - world.now)
    world.host(whole).heal()


SPECIAL = {
    "cut off": cut_off,
    "deposed": deposed,
    "unreachable": unreachable,
    "watcher away": watcher_away,
    "outages": outages,
    "file operations": file_operations,
    "emptied": emptied,
    "older": partial(emptied, older=True),
}
"""Faults that strike several replicas together, used instead of the simulator's kinds."""


def beside_replicas(
    work: Callable[[World], Coroutine[Any, Any, object]], seeds: int, *, etcd: bool = False
) -> None:
    """Run `work` on a host of its own, beside three replicas."""

    async def scenario(world: World) -> None:
        start_replicas(world, etcd=etcd)
        await world.host("client").run(work, world)

    simulate(scenario, seeds=seeds)
