"""Scenarios that measure a failover, and how calm a cluster is without one."""

import asyncio
import contextlib
import enum
import itertools
import random
import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple
from unittest import mock

from quorate.client.async_client import AsyncClient
from quorate.store.api.errors import Unavailable
from quorate.store.api.status_report import ReplicaRole, Report
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in, status
from quorate.store.transports.native.connection import Link
from quorate.store.transports.native.connection_pool import ConnectionPool
from quorate.store.transports.native.dispatcher import Dispatcher
from quorate.store.transports.native.leader_search import LeaderSearch
from support.simulator import Host, World, start_service
from support.waiting import wait_until

HICCUPS_S = (0.28, 0.55, 0.8)
"""Pauses of the leader. Each is long enough to stretch the timeouts that the last has left."""
AFTER_HICCUPS_S = 120.0


class Failure(enum.StrEnum):
    """How the leader fails: by SIGTERM, by SIGKILL, or by SIGSTOP."""

    STOPPED = enum.auto()
    KILLED = enum.auto()
    SILENT = enum.auto()

    def strike(self, host: Host) -> None:
        """Let a host fail permanently."""
        host.restart_s = None
        {self.STOPPED: host.terminate, self.KILLED: host.crash, self.SILENT: host.pause}[self]()


PAUSES_MAX_S = {Failure.STOPPED: 0.15, Failure.KILLED: 0.25, Failure.SILENT: 0.7}


def start_cluster(world: World, replicas: int = 3, round_trip_s: float = 0.001) -> list[str]:
    """Start the replicas n1, n2 and so on, with this round trip between any two hosts."""
    names = [f"n{number}" for number in range(1, replicas + 1)]
    endpoints = start_service(world, names)
    for one, other in itertools.combinations([*names, "scenario"], 2):
        world.link(one, other).delay(0.45 * round_trip_s, 0.55 * round_trip_s)
    return endpoints


async def leader_report(endpoints: Sequence[str]) -> Report:
    """Wait until a replica leads, and return its report."""
    while True:
        for endpoint in endpoints:
            with contextlib.suppress(Unavailable):
                if (report := await status(endpoint)).leads:
                    return report
        await asyncio.sleep(0.1)


def wait_for_settled_leader(where: str) -> str:
    """Wait until three real replicas vote, are connected and follow one leader, and return it."""

    def leader() -> str:
        reports = reports_in(asyncio.run(find_target(where).replicas()))
        leaders = [
            report.leader
            for report in reports
            if len(report.linked) == 2 and report.role is not ReplicaRole.JOINING
        ]
        return leaders[0] if len(leaders) == 3 and len(set(leaders)) == 1 else ""

    return wait_until(leader)


def term_of(report: Report) -> int:
    """Return the round of a replica's ballot, which each election raises."""
    return int(re.split(r"\D", report.ballot)[0])


@contextlib.contextmanager
def recorded_links() -> Iterator[list[Link]]:
    """Collect each link to a leader that any client gets."""
    links: list[Link] = []
    on_connected = Dispatcher.on_connected

    def record(dispatcher: Dispatcher, link: Link) -> None:
        links.append(link)
        on_connected(dispatcher, link)

    with mock.patch.object(Dispatcher, "on_connected", record):
        yield links


@contextlib.contextmanager
def suspicions() -> Iterator[mock.Mock]:
    """Count how often any client suspects its leader."""
    suspect = LeaderSearch.suspect
    with mock.patch.object(LeaderSearch, "suspect", autospec=True, side_effect=suspect) as spy:
        yield spy


def without_announcements() -> contextlib.AbstractContextManager[object]:
    """Let clients miss the announcements of new leaders, as those that have just started do."""
    return mock.patch.object(ConnectionPool, "_outranks_link", return_value=False)


async def longest_write(world: World, client: AsyncClient, for_s: float) -> float:
    """Write without a break for some seconds, and return the duration of the slowest write."""
    longest_s = 0.0
    end = world.now + for_s
    while (began := world.now) < end:
        await client.put("key", "value")
        longest_s = max(longest_s, world.now - began)
    return longest_s


async def pause_at_failure(
    world: World, failure: Failure, replicas: int = 3, *, after_hiccups: bool = False
) -> float:
    """Return the seconds that the slowest write of a busy client takes when the leader fails."""
    endpoints = start_cluster(world, replicas)
    async with AsyncClient(endpoints, timeout=60) as client:
        await client.put("key", "value")
        await asyncio.sleep(random.uniform(1.1, 1.2))  # all replicas vote by now
        if after_hiccups:
            for hiccup_s in HICCUPS_S:
                host = world.host((await leader_report(endpoints)).node)
                host.pause()
                asyncio.get_running_loop().call_later(hiccup_s, host.resume)
                await client.put("key", "value")
                await asyncio.sleep(1)
            await asyncio.sleep(AFTER_HICCUPS_S - 1)
        host = world.host((await leader_report(endpoints)).node)
        asyncio.get_running_loop().call_later(random.uniform(0.01, 0.02), failure.strike, host)
        return await longest_write(world, client, 0.1)


class Trouble(enum.StrEnum):
    """A lasting condition under which no replica fails."""

    STARVED = "each replica stalls for up to 0.4 s, about once a second"
    LEADER_STALLS = "the leader stalls for 0.2 to 0.7 s, every 5 s"
    RARE_STALLS = "the leader stalls for 0.45 s, once a minute"
    SLOW_DISKS = "each fsync takes 0.05 to 0.5 s"
    DISTANT = "the round trip is 100 ms"
    LINK_RESET = "one connection of the leader is reset about twice a second"
    LINK_CUT = "one link of the leader is cut"
    ALL_RESET = "all connections between replicas are reset every 2 s, at a round trip of 20 ms"


ROUND_TRIPS_S = {Trouble.DISTANT: 0.1, Trouble.ALL_RESET: 0.02}


class Unrest(NamedTuple):
    """How often the ballot has risen, and how often the client has connected again."""

    elections: int
    reconnections: int


async def unrest(world: World, trouble: Trouble, for_s: float) -> Unrest:
    """Count the elections and reconnections while a client writes four times per second."""
    endpoints = start_cluster(world, round_trip_s=ROUND_TRIPS_S.get(trouble, 0.001))
    async with AsyncClient(endpoints, timeout=60) as client:
        await client.put("key", "value")
        await asyncio.sleep(2)
        await client.put("key", "value")
        first = await leader_report(endpoints)
        causing = asyncio.create_task(_cause(world, trouble, endpoints, first))
        end = world.now + for_s
        with recorded_links() as links:
            while world.now < end:
                await client.put("key", "value")
                await asyncio.sleep(random.uniform(0.2, 0.3))
        last = await leader_report(endpoints)
        causing.cancel()
    return Unrest(term_of(last) - term_of(first), len(links))


async def _cause(world: World, trouble: Trouble, endpoints: Sequence[str], leader: Report) -> None:
    hosts = [world.host(name) for name in sorted(leader.members)]
    follower = random.choice(sorted(leader.members.keys() - {leader.node}))
    match trouble:
        case Trouble.STARVED:
            await asyncio.gather(*map(starve, hosts))
        case Trouble.LEADER_STALLS | Trouble.RARE_STALLS:
            is_rare = trouble is Trouble.RARE_STALLS
            while True:
                stall_s, every_s = (0.45, 60) if is_rare else (random.uniform(0.2, 0.7), 5)
                await _stall(world.host((await leader_report(endpoints)).node), stall_s)
                await asyncio.sleep(every_s - stall_s)
        case Trouble.SLOW_DISKS:
            for host in hosts:
                host.disk.slow(0.05, 0.5)
        case Trouble.LINK_RESET:
            while True:
                world.link(leader.node, follower).reset_connections()
                await asyncio.sleep(random.uniform(0.05, 1.0))
        case Trouble.LINK_CUT:
            world.link(leader.node, follower).partition()
        case Trouble.ALL_RESET:
            while True:
                for one, other in itertools.combinations(hosts, 2):
                    world.link(one.name, other.name).reset_connections()
                await asyncio.sleep(2)


async def starve(host: Host) -> None:
    """Let a host stall for up to 0.4 s, about once a second, forever."""
    while True:
        await asyncio.sleep(random.expovariate(1))
        await _stall(host, random.uniform(0, 0.4))


async def _stall(host: Host, for_s: float) -> None:
    host.pause()
    try:
        await asyncio.sleep(for_s)
    finally:
        host.resume()
