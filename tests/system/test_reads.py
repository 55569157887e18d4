"""A busy client reads in one round trip, and lets the leader confirm its reads if it cannot.

These tests run in virtual time, in which every link has a round trip of 1 ms.
"""

import asyncio
import itertools
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial

import pytest
from msgspec.structs import replace

import quorate
from campaigns import seeded_reads
from quorate import AsyncClient, PermissionDenied, Unauthenticated
from quorate.server.main import serve
from quorate.server.replica import Server
from quorate.store.api import messages
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.errors import Code
from quorate.store.config.files import Auth, Limits, Members, Replica
from quorate.store.transports.native import followers
from quorate.store.transports.native.admin import send_request
from quorate.store.transports.native.reads import FOLLOWER_WAIT_S
from support.simulator import World, simulate
from support.simulator.service import MEMORY_BYTES
from support.system.bootstrap import bootstrap_once

ROUND_TRIP_S = 0.001
CLIENT = "scenario"
ROOT_TOKEN = "qrt_root"


class Cluster:
    """Replicas on simulated hosts, whose counters the test can read."""

    def __init__(self, world: World, count: int = 3, *, has_users: bool = False) -> None:
        self.world = world
        self.names = [f"n{number}" for number in range(1, count + 1)]
        self.servers: dict[str, Server] = {}
        replicas = {name: Replica(f"{name}:7101", f"{name}:7001") for name in self.names}
        self._members = Members(cluster="simulated", replicas=replicas, insecure=has_users)
        self._auth = Auth(hash_token(ROOT_TOKEN)) if has_users else None
        for name in self.names:
            world.host(name).run(self._serve, name)
        for one, other in itertools.combinations((CLIENT, *self.names), 2):
            self.set_round_trip(one, other, ROUND_TRIP_S)

    async def _serve(self, name: str) -> None:
        host = self.world.host(name)
        config = replace(
            self._members.of(name, "a secret of all replicas"),
            directory=str(host.directory / "data"),
            limits=Limits(memory_bytes=MEMORY_BYTES),
            auth=self._auth,
        )

        def ready(server: Server) -> None:
            self.servers[name] = server
            bootstrap_once(host, server)

        await serve(config, ready=ready)

    def set_round_trip(self, one: str, other: str, round_trip_s: float) -> None:
        self.world.link(one, other).delay(round_trip_s / 2, round_trip_s / 2)

    def client(self, token: str = "") -> AsyncClient:
        """A client that is given only the address of n1, and must learn the others."""
        return AsyncClient(f"quorate://{token}@n1:7001?insecure" if token else "n1:7001")

    @property
    def leader(self) -> str:
        return next(name for name, server in self.servers.items() if server.report().leads)

    @property
    def followers(self) -> list[str]:
        return [name for name in self.names if name != self.leader]

    def ballot_requests(self) -> Counter[str]:
        """How often each follower has reported its ballot."""
        counters = {name: self.servers[name].replicator.statistics for name in self.followers}
        return Counter({name: it.ballot_requests for name, it in counters.items()})

    def follower_connections(self) -> int:
        return sum(self.servers[name].report().clients for name in self.followers)

    def messages_between_replicas(self) -> int:
        """Count them without the survey's pings, which each replica sends at its own times."""
        counts = (server.node.transport.sent for server in self.servers.values())
        return sum(sent.total() - sent["HealthPing"] - sent["HealthPong"] for sent in counts)

    async def round_trips(self, read: Callable[[], Awaitable[object]], count: int) -> list[int]:
        """Read `count` times, and return the duration of each read in whole round trips."""
        durations = []
        for _ in range(count):
            began = self.world.now
            await read()
            durations.append(round((self.world.now - began) / ROUND_TRIP_S))
        return durations

    async def make_busy(
        self, client: AsyncClient, key: str = "key"
    ) -> Callable[[], Awaitable[object]]:
        """Read until the client is connected to the followers. Returns a function that reads."""
        await client.put(key, "value")
        read = partial(client.get, key)
        await self.round_trips(read, followers.BUSY_QUERIES + 10)
        return read

    async def chosen_follower(self, read: Callable[[], Awaitable[object]]) -> str:
        """The follower that confirms most of the next ten reads."""
        before = self.ballot_requests()
        await self.round_trips(read, 10)
        return (self.ballot_requests() - before).most_common(1)[0][0]


@dataclass
class Tickets:
    sold: int = 0

    @quorate.command
    def sell(self) -> None:
        self.sold += 1

    def count(self) -> int:
        return self.sold


@pytest.mark.parametrize("count", [3, 5])
@simulate(seeds=1)
async def test_a_read_takes_one_round_trip_and_no_message_between_replicas(
    world: World, count: int
) -> None:
    """The 120 reads take 0.12 s. The replicas send as many messages as in an idle period of that
    length, give or take one heartbeat and its response for each follower."""
    cluster = Cluster(world, count)
    async with cluster.client() as client, client.replicated("tickets", Tickets) as tickets:
        await tickets.call(Tickets.sell)
        get = await cluster.make_busy(client)
        await asyncio.sleep(0.2)  # the followers learn of the last write
        began = cluster.messages_between_replicas()
        await asyncio.sleep(120 * ROUND_TRIP_S)
        before = cluster.messages_between_replicas()
        asked = cluster.ballot_requests().total()

        for read in (get, partial(client.range, prefix="k"), partial(tickets.read, Tickets.count)):
            assert set(await cluster.round_trips(read, 40)) == {1}

        assert cluster.messages_between_replicas() - before <= before - began + 2 * (count - 1)
        assert cluster.ballot_requests().total() - asked == 120 * (count // 2)


@simulate(seeds=1)
async def test_a_user_reads_in_one_round_trip_within_a_namespace(world: World) -> None:
    """The leader still checks the permissions, and still knows who the user is."""
    cluster = Cluster(world, has_users=True)
    async with cluster.client(ROOT_TOKEN) as root:
        await root.users.set_role("shop", read=["*"], write=["*"])
        await root.users.set_role("visitor", read=["public/*"], write=["public/*"])
        for name in ("shop", "visitor"):
            await root.users.set(name, roles=[name])
        shop, visitor = [(await root.users.create_token(it)).secret for it in ("shop", "visitor")]
    address = f"quorate://{shop}@n1:7001?insecure"
    async with AsyncClient(address, namespace="staging") as client:
        read = await cluster.make_busy(client)
        assert set(await cluster.round_trips(read, 5)) == {1}
    async with cluster.client(visitor) as client:
        await cluster.make_busy(client, "public/key")
        began = world.now
        assert (await client.users.whoami()).user == "visitor"
        assert world.now - began < 1.5 * ROUND_TRIP_S
        with pytest.raises(PermissionDenied):
            await client.get("secret")


@simulate(seeds=1)
async def test_a_follower_reports_its_ballot_only_after_a_login(world: World) -> None:
    """A follower cannot be sure that a token is invalid, so it sends the client to the leader."""
    cluster = Cluster(world, has_users=True)
    async with cluster.client(ROOT_TOKEN) as root:
        await root.put("key", "value")
    follower = await send_request(f"{cluster.followers[0]}:7001", messages.GetBallot(7), 1)
    leader = await send_request(f"{cluster.leader}:7001", messages.GetBallot(7), 1)
    assert (follower.id, follower.code) == (7, Code.NOT_LEADER)
    assert isinstance(leader.error(), Unauthenticated)
    assert cluster.ballot_requests().total() == 0


@simulate(seeds=1)
async def test_a_short_or_slow_program_asks_only_the_leader(world: World) -> None:
    """The client first makes one read less than a busy client. It then reads three times, so much
    later that the last 32 reads take longer than BUSY_S."""
    cluster = Cluster(world)
    async with cluster.client() as client:
        await client.put("key", "value")
        read = partial(client.get, "key")
        assert set(await cluster.round_trips(read, followers.BUSY_QUERIES - 1)) == {2}
        await asyncio.sleep(followers.BUSY_S)
        for _ in range(3):
            await read()
            await asyncio.sleep(0.1)
            assert cluster.ballot_requests().total() == 0


@simulate(seeds=1)
async def test_an_idle_client_sends_nothing_to_followers(world: World) -> None:
    """The client keeps an object and a mirror open, whose background work must not count."""
    cluster = Cluster(world)
    async with cluster.client() as client, client.replicated("tickets", Tickets) as tickets:
        mirror = await client.mirror("config/", dict[str, str])
        await tickets.call(Tickets.sell)
        read = await cluster.make_busy(client)
        asked = cluster.ballot_requests()
        await asyncio.sleep(40)
        assert (cluster.follower_connections(), cluster.ballot_requests()) == (2, asked)

        await cluster.round_trips(read, followers.BUSY_QUERIES + 10)
        assert await cluster.round_trips(read, 1) == [1]
        mirror.close()
    await asyncio.sleep(0.1)
    assert cluster.follower_connections() == 0


@simulate(seeds=1)
async def test_a_client_prefers_the_follower_that_responds_soonest(world: World) -> None:
    """Each follower is the nearer one in turn. The next survey of the client notices the change."""
    cluster = Cluster(world)
    async with cluster.client() as client:
        read = await cluster.make_busy(client)
        for near, far in itertools.permutations(cluster.followers):
            cluster.set_round_trip(CLIENT, near, 0.5 * ROUND_TRIP_S)
            cluster.set_round_trip(CLIENT, far, 1.5 * ROUND_TRIP_S)
            await asyncio.sleep(followers.SURVEY_S)
            await cluster.round_trips(read, 5)
            assert await cluster.chosen_follower(read) == near


@simulate(seeds=1)
async def test_the_leader_confirms_reads_while_the_followers_are_slower(world: World) -> None:
    """The followers are 10 round trips away from the client, but only 1 from the leader."""
    cluster = Cluster(world)
    async with cluster.client() as client:
        read = await cluster.make_busy(client)
        for name in cluster.followers:
            cluster.set_round_trip(CLIENT, name, 10 * ROUND_TRIP_S)
        assert (await cluster.round_trips(read, 50))[2:] == [2] * 48
        for name in cluster.followers:
            cluster.set_round_trip(CLIENT, name, ROUND_TRIP_S)
        assert (await cluster.round_trips(read, 20))[-5:] == [1] * 5


@pytest.mark.parametrize("fault", ["paused", "killed", "unreachable"])
@simulate(seeds=1)
async def test_a_failed_follower_delays_one_read_briefly(world: World, fault: str) -> None:
    """That read waits for the follower, and then takes the leader's two round trips. The other
    follower confirms all later reads, also during the following surveys."""
    cluster = Cluster(world)
    async with cluster.client() as client:
        read = await cluster.make_busy(client)
        name = await cluster.chosen_follower(read)
        if fault == "unreachable":
            world.link(CLIENT, name).partition()
        elif fault == "paused":
            world.host(name).pause()
        else:
            world.host(name).crash()
        first, *later = await cluster.round_trips(read, 5)
        for _ in range(8):
            await asyncio.sleep(followers.SURVEY_S)
            later += await cluster.round_trips(read, 2)
        assert first <= FOLLOWER_WAIT_S / ROUND_TRIP_S + 4
        assert set(later) == {1}


@simulate(seeds=1)
async def test_a_client_replaces_connections_that_a_firewall_has_dropped(world: World) -> None:
    """Neither end learns of the loss. Until the client gives up the connections after 3 s,
    the leader confirms the reads."""
    cluster = Cluster(world)
    async with cluster.client() as client:
        read = await cluster.make_busy(client)
        for name in cluster.followers:
            world.link(CLIENT, name).drop_connections()
        assert (await cluster.round_trips(read, 10))[2:] == [2] * 8
        for _ in range(7):
            await asyncio.sleep(followers.SURVEY_S)
            await read()
        assert (await cluster.round_trips(read, 10))[-1] == 1


@simulate(seeds=1)
async def test_responding_followers_do_not_hide_a_silent_leader(world: World) -> None:
    """The client reads every 10 ms, so reports keep arriving while the leader is paused. The reads
    succeed at the next leader, and then take one round trip again."""
    cluster = Cluster(world)
    async with cluster.client() as client, asyncio.TaskGroup() as tasks:
        read = await cluster.make_busy(client)
        world.host(cluster.leader).pause()
        for _ in range(200):
            tasks.create_task(client.get("key", timeout=3))
            await asyncio.sleep(0.01)
        assert (await cluster.round_trips(read, 10))[-1] == 1


@simulate(seeds=1)
async def test_a_response_in_several_parts_is_confirmed_once(world: World) -> None:
    """Three values of 0.6 MB need two frames, and one report of a follower serves both."""
    cluster = Cluster(world)
    values = {f"large/{number}": bytes([number]) * 600_000 for number in range(3)}
    async with cluster.client() as client:
        for key, value in values.items():
            await client.put(key, value)
        await cluster.make_busy(client)
        statistics = cluster.servers[cluster.leader].replicator.statistics
        before = statistics.leader_confirmed_reads, cluster.ballot_requests().total()
        items = await asyncio.gather(*map(client.get, values))
        assert [item and item.value for item in items] == list(values.values())
        after = statistics.leader_confirmed_reads, cluster.ballot_requests().total() - 1
        assert after == before


@pytest.mark.parametrize("bait", seeded_reads.Bait)
def test_no_read_is_stale_at_a_deposed_leader(bait: seeded_reads.Bait) -> None:
    """`campaigns.guards` shows that these scenarios notice if a rule for reads is missing."""
    runs = simulate(partial(seeded_reads.scenario, bait=bait), seeds=2)
    assert all(run.counts["reads confirmed by clients"] for run in runs)
