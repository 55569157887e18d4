"""Surges of calls, and crowds of clients, on simulated hosts whose work takes virtual time.

Requests arrive at random times, whether or not the earlier ones have ended, and are retried at once
after an error. Each client holds a lock with the default `ttl`.

`make nightly PART=overload` checks each kind of surge, and crowds of up to 2,000 clients.
"""

import asyncio
import contextlib
import dataclasses
import enum
import functools
import itertools
import logging
import random
import ssl
import tempfile
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple
from unittest import mock

from msgspec.structs import replace

import quorate
from campaigns.seeded_overload import start_pbft
from quorate.admin.setup.cluster_init import init_cluster
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Limits, load_config
from quorate.store.transports.native import tls_verification
from quorate.store.transports.native.admin import status
from quorate.store.transports.native.connection_pool import SPREAD_S
from support.simulator import Host, World, run_seed, start_service
from support.simulator.service import MEMORY_BYTES
from support.system import costs, simulated_pbft
from support.system.bootstrap import serve_on
from support.system.failover import Failure

NAMES = "n1", "n2", "n3"
CLIENTS = 8
CROWDS = 400, 2000
"""The numbers of clients whose leader fails."""
CLIENTS_PER_HOST = 10
SELL_S = 0.005
TIMEOUT_S = 1.0
ATTEMPTS = 3
NORMAL_MULTIPLE = 0.2
SURGE_S = 10
SETTLING_S = 4
"""The part of a surge that does not count towards its useful rate. The queues are still filling."""
RECOVERY_TIMEOUTS = 5
AFTER_S = 2
TTL_S = 10

Call = Callable[[int], Awaitable[object]]
"""Makes one attempt, which has a unique number."""


class Job(enum.StrEnum):
    """What the clients call."""

    PUTS = enum.auto()
    GETS = enum.auto()
    OBJECT = enum.auto()


class Store(enum.StrEnum):
    """What serves the clients. A folder is a cluster of one."""

    PAXOS = "Paxos"
    SINGLE = "one replica"
    PBFT = "PBFT"


SLOWDOWNS = {Store.PAXOS: 30, Store.SINGLE: 30, Store.PBFT: 15}
"""With these, a store serves between 50 and 200 single writes a second, which keeps runs short."""


@dataclasses.dataclass
class Tickets:
    sold: dict[int, bool] = dataclasses.field(default_factory=dict)

    @quorate.command
    def sell(self, ticket: int) -> None:
        time.sleep(SELL_S)  # stands for computing
        self.sold[ticket] = True

    def numbers(self) -> list[int]:
        return list(self.sold)


class Surge(NamedTuple):
    """What the clients have seen.

    Attributes:
        capacity: The calls per second of clients that wait for their responses.
        useful: The successful calls per second during the surge.
        errors: The failed attempts, by the type of their error.
        elections: The number of replicas whose ballot or view has changed.
        locks_lost: The number of clients that have lost their locks.
        late_errors: The failed attempts of requests that began RECOVERY_TIMEOUTS after the surge.
        late_longest_s: The duration of the slowest such request.
        rejected_with_effect: The attempts that raised Overloaded, and yet are in the store.
    """

    capacity: float
    useful: float
    errors: dict[str, int]
    elections: int
    locks_lost: int
    late_errors: int
    late_longest_s: float
    rejected_with_effect: int

    def check(self) -> None:
        """Assert that the surge has done no harm, and that the store has kept working in it."""
        assert (self.elections, self.locks_lost, self.rejected_with_effect) == (0, 0, 0), self
        assert self.late_errors == 0, self
        assert self.useful > 0.8 * self.capacity, self


class _Load:
    """The requests of all clients, and their outcomes. Times are those of the world."""

    def __init__(self, world: World) -> None:
        self.succeeded_at: list[float] = []
        self.errors = Counter[str]()
        self.rejected: set[int] = set()
        self.late_errors = 0
        self.late_longest_s = 0.0
        self._world = world
        self._numbers = itertools.count()

    async def saturate(self, call: Call, tasks: int, for_s: float) -> int:
        """Keep some calls in flight, and return how many have succeeded."""

        async def repeat() -> int:
            count = -1  # the last call ends too late
            while time.monotonic() < ends_at:
                await call(next(self._numbers))
                count += 1
            return count

        ends_at = time.monotonic() + for_s
        return sum(await asyncio.gather(*(repeat() for _ in range(tasks))))

    async def offer(self, call: Call, rate: float, multiple: float, recovery_s: float) -> None:
        """Offer a multiple of a rate, and then a fraction of it."""
        phases = (multiple, SURGE_S), (NORMAL_MULTIPLE, recovery_s), (NORMAL_MULTIPLE, AFTER_S)
        ends_at = time.monotonic()
        async with asyncio.TaskGroup() as requests:
            for index, (factor, for_s) in enumerate(phases):
                due, ends_at = ends_at, ends_at + for_s
                while (due := due + random.expovariate(factor * rate)) < ends_at:
                    if due > time.monotonic():
                        await asyncio.sleep(due - time.monotonic())
                    requests.create_task(self._request(call, is_late=index == 2))

    async def _request(self, call: Call, *, is_late: bool) -> None:
        began_at = self._world.now
        for number in itertools.islice(self._numbers, ATTEMPTS):
            try:
                await call(number)
            except quorate.ServiceError as error:
                self.errors[type(error).__name__] += 1
                self.late_errors += is_late
                if isinstance(error, quorate.Overloaded):
                    self.rejected.add(number)
            else:
                self.succeeded_at.append(self._world.now)
                break
        if is_late:
            self.late_longest_s = max(self.late_longest_s, self._world.now - began_at)


def _start_secure_cluster(world: World, directory: Path) -> ConnectionString:
    # OpenSSL checks certificates against the real clock, which `datetime.now` reads too.
    with mock.patch("time.time", return_value=datetime.now(UTC).timestamp()):
        connection = init_cluster(directory, list(NAMES))
    for name in NAMES:
        host = world.host(name)
        host.files_max = 1 << 16
        config = load_config(directory / f"{name}.toml")
        limits = Limits(memory_bytes=MEMORY_BYTES)
        config = replace(config, directory=str(host.directory / "data"), limits=limits)
        host.run(serve_on, host, config)
    return connection


def _start_client_hosts(world: World, count: int) -> list[Host]:
    """Start hosts whose processes outlive the programs that they are given."""
    hosts = [world.host(f"client{number}") for number in range(count)]
    for host in hosts:
        host.run(asyncio.Event().wait)
    return hosts


def _set_round_trip(world: World, hosts: list[str], replicas: tuple[str, ...], to_s: float) -> None:
    for one, other in itertools.product(hosts, replicas):
        if one != other:
            world.link(one, other).delay(0.45 * to_s, 0.55 * to_s)


async def surge(
    world: World,
    job: Job,
    multiple: float,
    store: Store = Store.PAXOS,
    timeout_s: float = TIMEOUT_S,
) -> Surge:
    """Measure the capacity, offer a multiple of it, and then return to a normal load."""

    async def connect(name: str) -> tuple[Call, quorate.AsyncLock]:
        client = quorate.AsyncClient(where, timeout=timeout_s)
        await (lock := client.lock(name)).acquire()
        tickets = client.replicated("tickets", Tickets)
        calls: dict[Job, Call] = {
            Job.PUTS: lambda number: client.put(f"sold/{number}", ""),
            Job.GETS: lambda _: client.get("sold/0"),
            Job.OBJECT: functools.partial(tickets.call, Tickets.sell),
        }
        return calls[job], lock

    async def on_each_host(work: Callable[..., Awaitable[Any]], *arguments: object) -> list[Any]:
        runs = (host.run(work, call, *arguments) for host, call in zip(hosts, calls, strict=True))
        return await asyncio.gather(*runs)

    async def ballots() -> list[str]:
        if cluster is not None:
            return [cluster.replicator(name).status().ballot for name in names]
        return [(await status(f"{name}:7001")).ballot for name in names]

    cluster = start_pbft(world, check_invariants=False) if store is Store.PBFT else None
    names = simulated_pbft.NAMES if cluster else NAMES[: 3 if store is Store.PAXOS else 1]
    if cluster is None:
        endpoints = start_service(world, names, check_invariants=False)
    where = cluster.members if cluster else endpoints
    hosts = _start_client_hosts(world, CLIENTS)
    _set_round_trip(world, [*names, *(host.name for host in hosts)], names, 0.001)
    async with quorate.AsyncClient(where, timeout=30) as observer:
        await observer.put("ready", "")
    calls, locks = zip(*[await host.run(connect, host.name) for host in hosts], strict=True)
    load, ballots_before = _Load(world), await ballots()

    with costs.charged(SLOWDOWNS[store]):
        # An object commits one batch at a time, so it needs many callers to reach its capacity.
        capacity = sum(await on_each_host(load.saturate, 4 if job is Job.OBJECT else 1, 2)) / 2
        began_at = world.now
        await on_each_host(load.offer, capacity / CLIENTS, multiple, RECOVERY_TIMEOUTS * timeout_s)

    useful = sum(SETTLING_S <= at - began_at < SURGE_S for at in load.succeeded_at)
    held = [await host.run(_is_held, lock) for host, lock in zip(hosts, locks, strict=True)]
    async with quorate.AsyncClient(where, timeout=30) as observer:
        if job is Job.OBJECT:
            stored = await observer.replicated("tickets", Tickets).read(Tickets.numbers)
        else:
            stored = [int(item.key[5:]) for item in await observer.range(prefix="sold/")]
    assert job is Job.GETS or len(stored) >= len(load.succeeded_at)
    return Surge(
        capacity,
        useful / (SURGE_S - SETTLING_S),
        dict(load.errors),
        sum(map(str.__ne__, ballots_before, await ballots(), strict=False)),
        held.count(False),
        load.late_errors,
        load.late_longest_s,
        len(load.rejected.intersection(stored)),
    )


async def _is_held(lock: quorate.AsyncLock) -> bool:
    return lock.held


@contextlib.contextmanager
def _cheap_tls() -> Iterator[None]:
    """Save real CPU time: clients share their context, and it uses a fast curve."""
    client_context = tls_verification.client_context

    @functools.cache
    def shared_context(*arguments: Any, **options: Any) -> ssl.SSLContext:
        context = client_context(*arguments, **options)
        context.set_ecdh_curve("prime256v1")
        return context

    with mock.patch.object(tls_verification, "client_context", shared_context):
        yield


class Crowd(NamedTuple):
    """When the last client was served after the leader's failure, and how many lost their locks."""

    longest_s: float
    locks_lost: int


async def crowd(
    world: World,
    clients: int,
    failure: Failure,
    handshake_s: float = costs.HANDSHAKE_S,
    round_trip_s: float = 0.001,
    age_s: float = SPREAD_S[1] + 1,
) -> Crowd:
    """Let the leader of a cluster with TLS fail, and let all clients write at that moment.

    By default, the clients are old enough to have connected to all replicas.
    """

    async def join(count: int) -> list[tuple[quorate.AsyncClient, quorate.AsyncLock]]:
        members = []
        for client in (quorate.AsyncClient(where) for _ in range(count)):
            await (lock := client.lock(f"lock-{next(numbers)}")).acquire()
            members.append((client, lock))
        return members

    async def write(client: quorate.AsyncClient, lock: quorate.AsyncLock) -> tuple[float, bool]:
        await client.put("key", "value", timeout=60)
        served_at = world.now
        # By then, the lock has either been renewed through the new leader, or has expired.
        await asyncio.sleep(failed_at + TTL_S - served_at)
        return served_at - failed_at, lock.held

    numbers = itertools.count()
    hosts = _start_client_hosts(world, clients // CLIENTS_PER_HOST)
    _set_round_trip(world, list(NAMES), NAMES, 0.001)
    _set_round_trip(world, [host.name for host in hosts], NAMES, round_trip_s)
    with tempfile.TemporaryDirectory() as directory, _cheap_tls():
        where = _start_secure_cluster(world, Path(directory))
        async with quorate.AsyncClient(where, timeout=30) as observer:
            await observer.put("ready", "")
        members = await asyncio.gather(*(host.run(join, CLIENTS_PER_HOST) for host in hosts))
        await asyncio.sleep(age_s)
        leader = (await status(where.endpoints[0], credentials=where.credentials)).leader
        with costs.charged(handshake_s=handshake_s):
            failed_at = world.now
            failure.strike(world.host(leader))
            writes = [
                host.run(write, *member)
                for host, on_host in zip(hosts, members, strict=True)
                for member in on_host
            ]
            waits_s, held = zip(*await asyncio.gather(*writes), strict=True)
    return Crowd(max(waits_s), held.count(False))


def main() -> None:
    """Check each kind of surge, and crowds of several sizes."""

    def run(scenario: Callable[..., Awaitable[Any]], **arguments: Any) -> Any:
        seed_run = run_seed(functools.partial(scenario, **arguments), 0)
        if seed_run.error is not None:
            raise seed_run.error
        print(*arguments.values(), seed_run.result, flush=True)
        return seed_run.result

    loads = [(Store.PAXOS, job) for job in Job] + [(Store.SINGLE, Job.PUTS), (Store.PBFT, Job.PUTS)]
    for (store, job), multiple in itertools.product(loads, (2, 10)):
        run(surge, store=store, job=job, multiple=multiple).check()
    for clients, failure in itertools.product(CROWDS, (Failure.KILLED, Failure.SILENT)):
        assert run(crowd, clients=clients, failure=failure).locks_lost == 0


if __name__ == "__main__":
    logging.disable()
    main()
