"""A client tells a slow link or a stalled leader from one that has failed. In virtual time."""

import asyncio
import math
from pathlib import Path
from typing import Any, NamedTuple
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate import AsyncClient, InvalidArgument, OutcomeUnknown, Unavailable
from quorate.admin.setup.cluster_init import init_cluster
from quorate.protocols.paxos.reconfigurable_paxos import replica as paxos_replica
from quorate.store.config.files import load_config
from quorate.store.replication import log_compaction
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in, status
from support.recipes.bank import Bank
from support.simulator import World, run_seed, simulate, start_service
from support.simulator.loop import Loop
from support.simulator.tcp import Stream
from support.system.bootstrap import serve_on
from support.system.failover import (
    leader_report,
    longest_write,
    recorded_links,
    start_cluster,
    suspicions,
)
from support.system.simulated import NAMES, reserving_nothing
from support.system.simulated_pbft import SimulatedCluster


class Speed(NamedTuple):
    round_trip_s: float
    bytes_per_s: float = math.inf


FAST = Speed(0.001)
FAR = Speed(2.0)
NARROW = Speed(0.1, 8_000)  # 64 kbit/s


def set_speed(world: World, speed: Speed) -> None:
    """Change the client's links. The replicas stay close to each other."""
    for name in (*NAMES, "n4"):
        delay_s = speed.round_trip_s / 2
        world.link("scenario", name).delay(0.98 * delay_s, delay_s, bytes_per_s=speed.bytes_per_s)


@pytest.fixture(scope="module")
def certificates(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, Any]:
    folder = tmp_path_factory.mktemp("cluster")
    return folder, init_cluster(folder, NAMES)


def start_secure(world: World, certificates: tuple[Path, Any]) -> Any:
    """Start three replicas with TLS and users, and return their connection string."""
    folder, connection = certificates
    for name in NAMES:
        host = world.host(name)
        config = replace(load_config(folder / f"{name}.toml"), directory=str(host.directory / "d"))
        host.run(serve_on, host, config)
    return connection


def run(scenario: Any, seed: int = 0) -> None:
    """Run a scenario once. With TLS, two runs of one seed send different bytes."""
    if (error := run_seed(scenario, seed).error) is not None:
        raise error


async def use_everything(world: World, client: AsyncClient, *speeds: Speed) -> None:
    """Use keys, an object, a watch, a lock and offline calls, once at each of these speeds."""
    set_speed(world, speeds[0])
    offline = world.host("scenario").directory / "offline"
    async with (
        client.lock("lock", ttl=30) as lock,
        client.watch("key") as changes,
        client.replicated("bank", Bank, offline_directory=offline) as bank,
    ):
        await anext(changes)
        for number, speed in enumerate(speeds, 1):
            if number > 1:  # the link changes while a call is under way
                asyncio.get_running_loop().call_later(0.0007, set_speed, world, speed)
            revision = await client.put("key", str(number))
            assert (await client.get("key")).version == number
            assert (await anext(changes)).revision == revision
            assert await bank.call(Bank.deposit, "ada", 1) == number
            call = await bank.call_tentative(Bank.deposit, "bob", 1)
            await bank.wait_committed(call.number)
            assert await bank.read(Bank.balance, "bob") == number
            lock.check()


@pytest.mark.parametrize(
    "speeds",
    [(Speed(0.6),), (FAR,), (NARROW,), (FAST, FAR, NARROW, FAR, FAST)],
    ids=["satellite", "far", "narrow", "changing"],
)
def test_everything_works_over_a_slow_link_with_one_connection(
    certificates: tuple[Path, Any], speeds: tuple[Speed, ...]
) -> None:
    """A sudden round trip of 2 s causes a wrong suspicion, which must cost no connection."""

    async def scenario(world: World) -> None:
        connection = start_secure(world, certificates)
        async with AsyncClient(connection) as client:
            await client.put("first", "use of root's token, which costs a connection")
        await asyncio.sleep(2)
        with recorded_links() as links:
            async with AsyncClient(connection, timeout=60) as client:
                await use_everything(world, client, *speeds)
        assert len(links) == 1

    run(scenario)


@pytest.mark.parametrize("speed", [FAR, NARROW], ids=["far", "narrow"])
@pytest.mark.parametrize("store", ["pbft", "etcd"])
@simulate(seeds=1)
async def test_everything_works_over_a_slow_link_to_other_stores(
    world: World, store: str, speed: Speed
) -> None:
    """Our replicas serve etcd's API here. The link changes to fast and back in the meantime."""
    if store == "pbft":
        where: Any = SimulatedCluster(world).members
    else:
        start_service(world, etcd=True)
        where = "etcd://" + ",".join(f"{name}:7301" for name in NAMES)
    await asyncio.sleep(2)
    with reserving_nothing():
        async with AsyncClient(where, timeout=60) as client:
            await use_everything(world, client, speed, FAST, speed)


@pytest.mark.parametrize("is_secure", [False, True])
def test_a_long_transfer_is_not_silence(certificates: tuple[Path, Any], is_secure: bool) -> None:
    """100 kB take 12.5 s in each direction, and one record of TLS takes 2 s."""

    async def scenario(world: World) -> None:
        where = start_secure(world, certificates) if is_secure else start_service(world)
        async with AsyncClient(where, timeout=60) as client:
            await client.put("key", "small")
            set_speed(world, Speed(0.01, 8_000))
            for wait_s in 40, 40:  # so that the timeout has its shortest value
                await asyncio.sleep(wait_s)
                with suspicions() as suspected:
                    if (await client.get("key")).version == 1:
                        await client.put("key", bytes(100_000))
                assert not suspected.called

    run(scenario)


@simulate(seeds=1)
async def test_a_frozen_leader_is_left_although_its_kernel_accepts_the_upload(
    world: World,
) -> None:
    """100 kB take 1 s. The leader is frozen at the start, so the write takes one failover more."""
    endpoints = start_cluster(world)
    async with AsyncClient(endpoints) as client:
        await client.put("key", "small")
        await asyncio.sleep(1.5)
        leader = (await leader_report(endpoints)).node
        set_speed(world, Speed(0.001, 100_000))
        world.host(leader).pause()
        await client.put("key", bytes(100_000), timeout=1.8)


@simulate(seeds=1)
async def test_a_frame_that_cannot_arrive_in_time_gets_an_error(world: World) -> None:
    """300 kB take 37.5 s, and a frame expires after 30 s."""
    async with AsyncClient(start_service(world, ["n1"]), timeout=600) as client:
        await client.put("key", "small")
        set_speed(world, NARROW)
        with pytest.raises(InvalidArgument, match=r"30 seconds.* took 37"):
            await client.put("key", bytes(300_000))
        with pytest.raises(OutcomeUnknown, match="link to the leader is slow"):
            await client.put("key", bytes(100_000), timeout=5)
        assert (await client.get("key")).version == 1


@simulate(seeds=1)
async def test_a_frame_that_a_stall_has_delayed_is_resent(world: World) -> None:
    """200 kB take 2 s, but the only replica stalls for 40 s in the middle of them."""
    async with AsyncClient(start_service(world, ["n1"]), timeout=60) as client:
        await client.put("key", "small")
        set_speed(world, Speed(0.01, 100_000))
        asyncio.get_running_loop().call_later(0.5, world.host("n1").pause)
        asyncio.get_running_loop().call_later(40, world.host("n1").resume)
        assert await client.put("key", bytes(200_000)) == 2


@pytest.mark.parametrize(("bytes_per_s", "ttl"), [(400_000, 10), (53_750, 80)])
@simulate(seeds=1)
async def test_the_largest_value_and_a_lock_need_only_the_documented_link(
    world: World, bytes_per_s: int, ttl: int
) -> None:
    """At 3.2 Mbit/s, 1.5 MiB take 0.4 of the default `ttl`. At 430 kbit/s, they take 29.3 s."""
    client = AsyncClient(start_service(world, ["n1"]), timeout=60)
    async with client, client.lock("lock", ttl=ttl) as lock:
        set_speed(world, Speed(0.02, bytes_per_s))
        await asyncio.sleep(ttl / 3 - 0.1)  # the renewal is due just after the upload has begun
        await client.put("key", bytes(3 << 19))
        await asyncio.sleep(ttl / 2)
        lock.check()


@pytest.mark.parametrize(("value_bytes", "bytes_per_s"), [(10_000, 62_500), (3 << 19, 500_000)])
@simulate(seeds=1)
async def test_a_snapshot_needs_only_the_documented_link(
    world: World, value_bytes: int, bytes_per_s: int
) -> None:
    """A follower loses its disk, and copies the store at 0.5 Mbit/s, or at 4 Mbit/s."""
    endpoints = start_service(world)
    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", 20_000):
        async with AsyncClient(endpoints) as client:
            await client.put("key", "value")
            await asyncio.sleep(2)
            leader = (await leader_report(endpoints)).node
            far = world.host(next(name for name in NAMES if name != leader))
            far.crash()
            far.disk.empty()
            for number in range(max(2, 600_000 // value_bytes)):
                await client.put(f"key {number}", bytes(value_bytes))
            for _ in range(10):  # until the log has been truncated
                await client.put("key", bytes(10_000))
                await asyncio.sleep(0.2)
        for name in set(NAMES) - {far.name}:
            world.link(name, far.name).delay(0.02, 0.021, bytes_per_s=bytes_per_s)
        far.restart()
        await asyncio.sleep(45)
        assert (await status(f"{far.name}:7001")).decided > 10
        assert any(
            "installed a snapshot" in event.text
            for event in (await status(f"{far.name}:7001")).events
        )


@pytest.mark.parametrize("replicas", [1, 3])
@simulate(seeds=2)
async def test_a_leader_that_stalls_without_an_election_keeps_its_connections(
    world: World, replicas: int
) -> None:
    """The followers start no election here. The client suspects the leader in each stall, and its
    new connection gets a Hello at the moment at which the old one gets its response."""
    async with AsyncClient(start_cluster(world, replicas), timeout=30) as client:
        await client.put("key", "value")
        await asyncio.sleep(1.5)
        leader = world.host((await leader_report([f"n{replicas}:7001", "n1:7001", "n2:7001"])).node)
        with (
            mock.patch.object(paxos_replica.Replica, "start_election"),
            recorded_links() as links,
            suspicions() as suspected,
        ):
            for stall_s in 0.7, 2.5:
                leader.pause()
                asyncio.get_running_loop().call_later(stall_s, leader.resume)
                await client.get("key")
        assert (suspected.call_count, links) == (2, [])


@simulate(seeds=1)
async def test_a_part_of_a_response_ends_a_suspicion(world: World) -> None:
    """The link is cut for 1 s during a download of 10 s. A new connection would start it again."""
    async with AsyncClient(start_service(world, ["n1"]), timeout=12) as client:
        await client.put("key", bytes(100_000))
        set_speed(world, Speed(0.01, 10_000))
        world.host("n1").pause()
        asyncio.get_running_loop().call_later(1, world.host("n1").resume)
        with recorded_links() as links:
            await client.get("key")
        assert not links


@pytest.mark.parametrize("partitions", [1, 2])
@simulate(seeds=1)
async def test_partitions_do_not_delay_the_next_suspicion(world: World, partitions: int) -> None:
    """A ping waits out each partition of 2.9 s, and the client makes no call between them. It still
    suspects its replica after 0.5 s of silence, and not after twice that round trip."""
    async with AsyncClient(start_service(world, ["n1"]), timeout=60) as client:
        await client.put("key", "value")
        for _ in range(partitions):
            world.partition(["scenario"], ["n1"])
            asyncio.get_running_loop().call_later(2.9, world.heal)
            await client.get("key")
            await asyncio.sleep(2)
        world.host("n1").pause()
        asyncio.get_running_loop().call_later(0.6, world.host("n1").resume)
        with suspicions() as suspected:
            await client.get("key")
        assert suspected.call_count == 1


@pytest.mark.parametrize("interval_s", [0.2, 7, 60])
@simulate(seeds=1)
async def test_failover_is_quick_again_a_minute_after_a_slow_period(
    world: World, interval_s: float
) -> None:
    """The round trip is 2 s for a while. The client then writes at an interval for a minute."""
    endpoints = start_cluster(world)
    set_speed(world, FAR)
    async with AsyncClient(endpoints, timeout=60) as client:
        await longest_write(world, client, 20)
        set_speed(world, FAST)
        for _ in range(round(60 / interval_s)):
            await client.put("key", "value")
            await asyncio.sleep(interval_s)
        world.host((await leader_report(endpoints)).node).pause()
        await client.put("key", "value", timeout=0.7)


@pytest.mark.parametrize("last_packet", [1, 2, 3])
@simulate(seeds=1)
async def test_a_call_of_an_object_fails_over_whichever_packet_was_the_last(
    world: World, last_packet: int
) -> None:
    """The leader may fall silent after the response to a write, but before the watch has delivered
    the call's entry. The client then has no pending request."""
    endpoints = start_cluster(world)
    async with AsyncClient(endpoints) as client, client.replicated("bank", Bank) as bank:
        await bank.call(Bank.deposit, "ada", 1)
        await asyncio.sleep(2)
        leader = (await leader_report(endpoints)).node
        await bank.call(Bank.deposit, "ada", 1)
        send, sent = Stream.send, []

        def send_and_fall_silent(stream: Stream, data: Any) -> None:
            send(stream, data)
            if (stream.wire.src.name, stream.wire.dst.name) == (leader, "scenario"):
                sent.append(data)
                if len(sent) == last_packet:
                    world.host(leader).isolate()

        began = world.now
        with mock.patch.object(Stream, "send", send_and_fall_silent):
            for _ in range(4):
                await bank.call(Bank.deposit, "ada", 1)
        assert 0.4 < world.now - began < 0.8


@simulate(seeds=1)
async def test_a_client_that_waits_only_for_others_keeps_the_long_limit(world: World) -> None:
    """The client has written, and then waits for a condition. The replica stalls for 1.4 s, within
    the 1.5 s that a ping may take, whenever it is sent."""
    async with (
        AsyncClient(start_cluster(world, 1)) as client,
        client.replicated("bank", Bank) as bank,
    ):
        await bank.call(Bank.deposit, "ada", 1)
        waiting = asyncio.create_task(bank.wait_until(lambda state: state.balance("ada") == 2))
        await asyncio.sleep(1.5)
        with suspicions() as suspected:
            world.host("n1").pause()
            await asyncio.sleep(1.4)
            assert not suspected.called
            await asyncio.sleep(1.8)
            assert suspected.called
        world.host("n1").resume()
        await bank.call(Bank.deposit, "ada", 1)
        await waiting


@pytest.mark.parametrize("store", ["paxos", "etcd"])
@simulate(seeds=1)
async def test_a_failover_needs_no_dns(world: World, store: str) -> None:
    """The client has needed only one replica so far. The replica that restarts knows no address, so
    the others must dial it, including those that have always waited for its call."""
    endpoints = start_service(world, etcd=True)
    where = "etcd://" + ",".join(f"{name}:7301" for name in NAMES) if store == "etcd" else endpoints
    await asyncio.sleep(2)
    async with AsyncClient(where, timeout=3) as client:
        await client.put("key", "value")
        world.set_name_servers(are_up=False)
        for name in NAMES:
            world.link("scenario", name).reset_connections()
            world.host(name).pause()
            assert await client.get("key")
            world.host(name).resume()
            for other in set(NAMES) - {name}:
                world.link(name, other).reset_connections()
            await asyncio.sleep(2)


@simulate(seeds=1)
async def test_a_replica_that_knows_no_address_is_dialled_by_the_others(world: World) -> None:
    """n1 normally dials the others. It has no name servers after a restart, and n2 then fails."""
    look_up = Loop.getaddrinfo

    async def only_own_name(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        if host in NAMES and port is None:  # a lookup for a connection, and not for listening
            raise OSError("no name servers")
        return await look_up(loop, host, port, **kind)

    async with AsyncClient(start_service(world)) as client:
        await client.put("key", "value")
        await asyncio.sleep(2)
        with mock.patch.object(Loop, "getaddrinfo", only_own_name):
            world.host("n1").crash()
            world.host("n1").restart()
            await asyncio.sleep(12)  # the others dial every 5 to 10 s
            world.host("n2").pause()
            assert await client.put("key", "value") == 2


def test_a_new_owner_of_a_last_known_address_fails_no_call(certificates: tuple[Path, Any]) -> None:
    """While DNS is down, all addresses present a certificate that the client rejects. That would
    fail calls at once with TlsError, if DNS had confirmed the addresses."""

    async def scenario(world: World) -> None:
        async with AsyncClient(start_secure(world, certificates)) as client:
            await client.put("key", "value")
            world.set_name_servers(are_up=False)
            name = "quorate.store.transports.native.tls_verification.expected_name"
            with mock.patch(name, return_value="another.example"):
                for host in NAMES:
                    world.link("scenario", host).reset_connections()
                with pytest.raises(Unavailable, match="cannot resolve n1"):
                    await client.get("key", timeout=2)
            assert await client.get("key")

    run(scenario)


@simulate(seeds=1)
async def test_a_pbft_client_without_a_link_to_the_primary_needs_no_retries(world: World) -> None:
    """A retry would come after 0.3 s, whereas a write takes less than 0.01 s."""
    cluster = SimulatedCluster(world)
    world.link("scenario", "n1").partition()
    async with AsyncClient(cluster.members) as client:
        await client.put("key", "value", timeout=60)
        assert await longest_write(world, client, 0.1) < 0.05


def test_status_reaches_all_replicas_at_a_round_trip_of_2_s(certificates: tuple[Path, Any]) -> None:
    """Each of the six round trips is as long as the whole timeout of the command."""

    async def scenario(world: World) -> None:
        connection = start_secure(world, certificates)
        await asyncio.sleep(2)
        set_speed(world, FAR)
        assert len(reports_in(await find_target(connection).replicas())) == 3

    run(scenario)
