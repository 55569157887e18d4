"""The shipped service keeps its promises, and clients make progress, under seeds of faults."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import os
import socket
from collections.abc import Callable, Coroutine
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate.service.api.errors import OutcomeUnknown, ServiceError, Unavailable
from quorate.service.api.messages import (
    VALUE_BYTES_MAX,
    Done,
    MemberAction,
    Reconfigure,
    Refused,
    Report,
)
from quorate.service.client.async_client import AsyncClient, channel_of
from quorate.service.client.recipes.atomic import Transaction
from quorate.service.client.rpc import leader as search
from quorate.service.client.rpc.admin import send_request, status
from quorate.service.client.rpc.connection import Connection, connect
from quorate.service.config import Members, Replica
from quorate.service.replication import compaction, flow_control
from quorate.service.server import replica as server
from quorate.service.store import cursor
from quorate.testing import FaultKind, World, run_seed, simulate
from quorate.testing.loop import Loop
from quorate.testing.service import _replica, start_service
from service.campaign import judged
from service.simulated import ENDPOINTS, NAMES, start_replicas

SEEDS = 25  # in each part, so that pytest's workers share them; `make nightly` runs 20,000


def beside_replicas(work: Callable[[World], Coroutine[Any, Any, object]], seeds: int) -> None:
    """Run `work` on a host of its own, beside three replicas."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        await world.host("client").run(work, world)

    simulate(scenario, seeds=seeds)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("at_once", "part"), [*((1, part) for part in range(4)), *((2, part) for part in range(8))]
)
def test_the_service_keeps_its_promises_whatever_fails(at_once: int, part: int) -> None:
    seeds = range(part * SEEDS, (part + 1) * SEEDS)
    runs = simulate(partial(judged, at_once=at_once, faults_s=4.0), seeds=seeds)
    assert sum(run.result for run in runs) > 40 * SEEDS


EARLIER = tuple(kind for kind in FaultKind if kind != "disk corruption")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("seed", "at_once", "kinds"),
    [
        # A replica that others had not seen for two starts was mistaken for a copy of itself.
        (1000, 2, EARLIER),
        # A backup was mistaken for the original, which had continued since.
        (0, 2, ("older",)),
        # A replica with a damaged snapshot did not say what to do about it.
        (1, 1, ("disk corruption",)),
        # A replica with a slow disk let the store's time jump ahead before it was known to lead.
        # Leases ended early, and later ones never.
        (20, 2, tuple(FaultKind)),
        (0, 2, ("emptied",)),
        # A power loss undid how a disk had been told from its copy, so it was mistaken for another.
        (401, 2, tuple(FaultKind)),
        # A leader waited for a change of members that it had learned of during its election.
        (35, 2, tuple(FaultKind)),
        # An emptied replica truncated its log before it knew the members, and then forgot that.
        (1375, 2, tuple(FaultKind)),
        # A client read the leader's clock only once. After a minute of drift, all writes were late.
        (905, 1, tuple(FaultKind)),
        # A disk that had been full accepted no large writes, although it had space again.
        (1769, 2, tuple(FaultKind)),
        # A greeting delayed for seconds by a cut link took the vote of the sender's new disk.
        (1623, 2, tuple(FaultKind)),
        # A replica that started without spare files served no clients, but led.
        (5266, 2, tuple(FaultKind)),
        # A replica that lagged behind mistook a disk that was new to it for an older copy.
        (5290, 2, tuple(FaultKind)),
        # A replica that returned had to learn that members had changed, but no replica led.
        (5747, 2, tuple(FaultKind)),
        # A client that could not reach the leader waited, although it reached the others.
        (14, 1, ("unreachable",)),
    ],
)
def test_seeds_that_have_failed(seed: int, at_once: int, kinds: tuple[str, ...]) -> None:
    error = run_seed(partial(judged, kinds=kinds, at_once=at_once), seed).error
    if error is not None:
        raise error


def test_a_client_searches_less_often_the_longer_there_is_no_leader() -> None:
    attempts = []

    async def ask() -> None:
        async with AsyncClient(ENDPOINTS, timeout=60) as client:
            with pytest.raises(Unavailable):
                await client.get("key")

    async def refused(*_: Any) -> Connection:
        attempts.append(asyncio.get_running_loop().time())
        raise ConnectionRefusedError

    async def scenario(world: World) -> None:
        await world.host("client").run(ask)

    with mock.patch.object(search, "connect", refused):
        assert run_seed(scenario, 0).error is None
    pauses = [after - before for before, after in pairwise(attempts)]
    assert pauses[0] < 0.1
    assert 0.4 < max(pauses) < 0.6


@pytest.mark.parametrize("blank", [None, "n2"])
def test_a_cluster_that_was_copied_as_a_whole_continues(blank: str | None) -> None:
    """All replicas may move to other machines, and one may get lost on the way."""

    async def write() -> int:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            return await client.put("key", "value")

    async def read() -> bytes | None:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            item = await client.get("key")
            return item and item.value

    async def scenario(world: World) -> None:
        start_replicas(world)
        await world.host("client").run(write)
        await asyncio.sleep(1)
        hosts = [world.host(name) for name in NAMES]
        for host in hosts:
            host.crash()
            host.disk.back_up()
            host.disk.restore()
            if host.name == blank:
                host.disk.empty()
        for host in hosts:
            host.restart()
        assert await world.host("client").run(read) == b"value"

    simulate(scenario, seeds=3)


def test_a_cluster_restored_from_backups_of_different_days_has_the_latest_state() -> None:
    """Otherwise, two older backups would lead, and the third replica would differ for good."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        hosts = [world.host(name) for name in NAMES]
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            for day, copied in enumerate((hosts[:2], hosts[2:])):
                for number in range(20):
                    await client.put(f"key {number}", f"{day}" * 500)
                await asyncio.sleep(1)
                for host in copied:
                    host.disk.back_up()
            for host in hosts:
                host.crash()
            for host in hosts:
                host.disk.restore()
                host.restart()
            await asyncio.sleep(0.2)
            hosts[2].isolate()
            await asyncio.sleep(5)
            hosts[2].heal()
            item = await client.get("key 0")
            assert item is not None
            assert item.value == b"1" * 500

    with mock.patch.object(compaction, "LOG_BYTES_MIN", 2_000):
        simulate(scenario, seeds=2)


def test_one_replica_restored_from_a_backup_does_not_change_the_store_when_it_leads() -> None:
    """The others know what has happened since: watches and locks go on."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        host = world.host("n1")
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("key", "value")
            host.disk.back_up()
            await client.put("key", "later")
            host.crash()
            host.disk.restore()
            host.restart()
            await client.get("key")
            store = channel_of(client).store_id
            await asyncio.sleep(10)
            await change("lead", "n1")
            await until("n1", lambda it: it.leads)
            await client.put("key", "latest")
            await client.get("key")
            assert channel_of(client).store_id == store

    simulate(scenario, seeds=2)


def test_tokens_still_increase_after_a_cluster_was_restored_from_backups() -> None:
    """Databases still know the former tokens, and would refuse all new holders for weeks."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        hosts = [world.host(name) for name in NAMES]
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("key", "value")
            for host in hosts:
                host.disk.back_up()
            for number in range(20):
                await client.put("key", f"{number}")
            async with client.lock("lock", ttl=5) as former:
                token = former.token
            for host in hosts:
                host.crash()
            for host in hosts:
                host.disk.restore()
                host.restart()
            async with client.lock("lock", ttl=5) as lock:
                assert lock.token > token
                assert lock.held

    simulate(scenario, seeds=2)


@pytest.mark.parametrize("pause_s", [0, 3])
def test_a_cluster_that_moves_two_replicas_first_continues_when_the_last_has_moved(
    pause_s: float,
) -> None:
    """Until then, the first two must keep their seats: only a leader could give them others."""

    async def write() -> int:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            return await client.put("key", "value")

    async def scenario(world: World) -> None:
        start_replicas(world)
        await world.host("client").run(write)
        await asyncio.sleep(1)
        leader = (await status(ENDPOINTS[0])).leader
        for names in ([name for name in NAMES if name != leader], [leader]):
            for name in names:
                host = world.host(name)
                host.crash()
                host.disk.back_up()
                host.disk.restore()
            await asyncio.sleep(pause_s)
            for name in names:
                world.host(name).restart()
            await asyncio.sleep(5)
        assert await world.host("client").run(write) == 2

    simulate(scenario, seeds=3)


@pytest.mark.parametrize(("force_s", "patient_s"), [(0.7, 30), (1.5, 60)])
def test_disks_slower_than_the_election_timeout_can_elect_a_leader(
    force_s: float, patient_s: float
) -> None:
    """A promise takes that long, and so does the first message of the new leader."""

    async def write() -> None:
        async with AsyncClient(ENDPOINTS, timeout=patient_s) as client:
            for number in range(10):
                await client.put("key", str(number))

    async def scenario(world: World) -> None:
        for name in NAMES:
            world.host(name).disk.slow(force_s, force_s + 0.01)
        start_replicas(world)
        await world.host("client").run(write)

    # With seed 6, no leader is elected in time if hearing of one always shortens the timeout.
    simulate(scenario, seeds=(0, 6))


def test_replicas_find_each_other_although_names_resolve_slowly() -> None:
    """This happens while the first name server is down. At first, no thread can be started
    either."""
    failed, look_up = set[str](), Loop.getaddrinfo

    async def slow(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        await asyncio.sleep(5)
        if port == 7101 and host not in failed and kind.get("flags") != socket.AI_PASSIVE:
            failed.add(host)
            raise RuntimeError("can't start new thread")
        return await look_up(loop, host, port, **kind)

    async def write(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=60) as client:
            assert await client.put("key", "value") == 1

    with mock.patch.object(Loop, "getaddrinfo", slow):
        beside_replicas(write, seeds=1)
    assert failed >= {"n2", "n3"}


async def put(client: AsyncClient, count: int, size: int) -> int:
    """The number of values that are written before one is refused."""
    for first in range(0, count, 20):
        try:
            await asyncio.gather(
                *(client.put(f"{size} {n}", bytes(size)) for n in range(first, first + 20))
            )
        except Unavailable as error:
            if "disk is full" not in str(error):
                raise
            return first
    return count


@pytest.mark.slow
def test_a_store_stops_growing_while_there_is_still_space_for_deletions() -> None:
    """The next snapshot needs space, too. Without it, small values would fill the log."""

    async def use(world: World) -> None:
        for name in NAMES:
            world.host(name).disk.fill(6 << 20)
        async with AsyncClient(ENDPOINTS, timeout=5) as client:
            count = await put(client, 1000, 20_000)
            assert 100 < count < 1000
            assert await put(client, 5000, 900) < 5000
            assert await client.get("20000 1")
            assert all(await asyncio.gather(*(client.delete(f"20000 {n}") for n in range(count))))
            await asyncio.sleep(1)
            assert await put(client, 100, 20_000) == 100

    beside_replicas(use, seeds=1)


@pytest.mark.slow
@pytest.mark.parametrize("which", ["all", "the leader"])
def test_disks_that_other_programs_fill_stop_only_growth(which: str) -> None:
    """If only the leader's disk is full, another replica leads."""

    async def use(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=5) as client:
            await put(client, 100, 20_000)
            leader = (await status(ENDPOINTS[0])).leader
            full = [world.host(name).disk for name in NAMES if which == "all" or name == leader]
            for disk in full:
                disk.fill()
            assert (await put(client, 2000, 2000) < 2000) is (which == "all")
            assert await client.get("20000 1")
            assert await client.delete("20000 1")
            for disk in full:
                disk.fill(None)
            await put(client, 20, 10_000)  # the free space is noticed at the next write
            assert await put(client, 20, 10_000) == 20

    beside_replicas(use, seeds=1)


def test_space_can_be_freed_when_the_disks_of_the_followers_are_full() -> None:
    """They accept no more large values, but the leader, which has space, has proposed one."""

    async def fill(client: AsyncClient) -> None:
        for number in range(110):
            await client.put(str(number), bytes(50_000))

    async def use(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=5) as client:
            await client.put("small", "1")
            leader = (await status(ENDPOINTS[0])).leader
            for name in NAMES:
                if name != leader:
                    world.host(name).disk.fill(300_000)
            with pytest.raises(ServiceError):
                await fill(client)
            assert await client.get("small")
            assert await client.delete("1")

    beside_replicas(use, seeds=1)


def test_a_large_write_does_not_end_followers_whose_disks_have_just_filled_up() -> None:
    """They have accepted only small writes, and do not know yet that their disks are full."""
    longest = bytes(VALUE_BYTES_MAX)

    async def use(world: World) -> None:
        async with (
            AsyncClient(ENDPOINTS, timeout=5) as client,
            AsyncClient(ENDPOINTS, timeout=5) as other,
        ):
            await other.put("small", "1")
            for _ in range(5):  # until the log has little spare space
                await client.put("some", bytes(100_000))
            leader = (await status(ENDPOINTS[0])).leader
            for name in NAMES:
                if name != leader:
                    world.host(name).disk.fill()
                    world.host(name).restart_s = None  # a replica that ends stays down
            await asyncio.gather(  # what arrives during the first is decided at once
                client.put("first", "1"),
                *(client.put(f"{number}", bytes(340_000)) for number in range(4)),
                other.put("more", bytes(260_000)),
                other.compare_and_set("most", longest, longest),
                return_exceptions=True,
            )
            assert await client.get("small")
            assert await client.delete("small")

    beside_replicas(use, seeds=1)


def test_a_slow_disk_that_is_always_busy_still_truncates_its_log() -> None:
    """The others decide without it, so the next value arrives before one is forced to disk."""

    async def write(world: World) -> Path:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "0")
            leader = (await status(ENDPOINTS[0])).leader
            slow = world.host(next(name for name in NAMES if name != leader))
            slow.disk.slow(0.02, 0.03)
            for _ in range(60):
                await asyncio.gather(*(client.put(f"{n}", "x" * 500) for n in range(4)))
        return slow.directory

    async def scenario(world: World) -> None:
        start_replicas(world)
        directory = await world.host("client").run(write, world)
        (log,) = directory.glob("data/*.wal")
        assert int(log.stem) > 1

    with mock.patch.object(compaction, "LOG_BYTES_MIN", 20_000):
        simulate(scenario, seeds=1)


def test_a_member_with_an_invalid_address_is_refused() -> None:
    """Once such an address was in the log, every replica would end at each start."""

    async def add() -> int:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "1")
            leader = (await status(ENDPOINTS[0])).leader
            request = Reconfigure(MemberAction.ADD, "n4", "host 4:7101", "host:7001")
            answer = await send_request(f"{leader}:7001", request, 10)
            assert isinstance(answer, Refused)
            assert "is not an address" in answer.message
            return await client.put("key", "2")

    async def scenario(world: World) -> None:
        start_replicas(world)
        assert await world.host("client").run(add) == 2

    simulate(scenario, seeds=1)


PLACES = {f"n{n}": Replica(f"n{n}:7101", f"n{n}:7001") for n in range(1, 6)}


async def until(node: str, holds: Callable[[Report], bool]) -> None:
    """Wait until the status of a replica satisfies `holds`."""
    while True:
        with contextlib.suppress(Unavailable):
            if holds(await status(PLACES[node].client)):
                return
        await asyncio.sleep(0.1)


async def change(action: str, node: str) -> None:
    """Ask the leader, whichever replica it is, to change the members."""
    request = Reconfigure(action, node, PLACES[node].peer, PLACES[node].client)
    for at in itertools.cycle(PLACES.values()):
        with contextlib.suppress(OSError, Unavailable):
            if isinstance(await send_request(at.client, request, 10), Done):
                return


async def add(world: World, node: str) -> None:
    """Add a member, and wait until it votes."""
    await change("add", node)
    members = Members(cluster="simulated", replicas=PLACES)
    world.host(node).run(_replica, world.host(node), members)
    await until(node, lambda it: it.members.get(node) == "voter")


def test_a_replica_restored_from_before_its_cluster_grew_does_not_lead_alone() -> None:
    """A folder may be copied while it grows, and restored when the disk of n1 is lost."""

    async def scenario(world: World) -> None:
        host = world.host("n1")
        alone = Members(cluster="simulated", replicas={"n1": PLACES["n1"]})
        host.run(_replica, host, alone)
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "old")
            await change("add", "n2")
            await asyncio.sleep(1)
            host.disk.back_up()
            await add(world, "n2")
            await add(world, "n3")
            await client.put("key", "new")
            host.crash()
            host.disk.restore()
            host.restart()
            async with asyncio.timeout(30):
                await until("n1", lambda it: it.role == "follower" and len(it.members) == 3)
            item = await client.get("key")
            assert item is not None
            assert item.value == b"new"

    simulate(scenario, seeds=2)


def test_a_replica_that_was_away_while_all_others_were_replaced_is_found() -> None:
    async def scenario(world: World) -> None:
        start_replicas(world)
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "value")
        world.host("n3").crash()
        for new, old in (("n4", "n1"), ("n5", "n2")):
            await add(world, new)
            await change("remove", old)
            world.host(old).crash()
        world.host("n3").restart()
        async with asyncio.timeout(30):
            await until("n3", lambda it: [*it.members] == ["n3", "n4", "n5"] and it.leader != "")

    simulate(scenario, seeds=1)


@pytest.mark.parametrize(("older", "log_bytes"), [(False, 4 << 20), (False, 2000), (True, 4 << 20)])
def test_a_replica_with_another_disk_is_admitted_by_a_leader_that_it_does_not_know(
    older: bool, log_bytes: int
) -> None:
    """Its file and, if its disk is `older`, its backup were made before n4 was added."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        host = world.host("n3")
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "value")
            await asyncio.sleep(1)
            host.disk.back_up()
            await add(world, "n4")
            await change("lead", "n4")
            for number in range(40):
                await client.put("key", f"{number:0100}")
        host.crash()
        if older:
            host.disk.restore()
        else:
            host.disk.empty()
        host.restart()
        async with asyncio.timeout(30):
            await until("n3", lambda it: (it.role, it.leader) == ("follower", "n4"))

    with mock.patch.object(compaction, "LOG_BYTES_MIN", log_bytes):
        simulate(scenario, seeds=2)


@pytest.mark.slow
def test_clients_notice_that_their_store_was_replaced() -> None:
    """The data was lost, as with containers without a volume, so revisions start again. Databases
    still know the former tokens, so later ones must be greater."""

    async def former(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("first", "old")
            for number in range(20):
                await client.put("a/key", str(number))
            mirror = await client.mirror("a/", dict[str, str])
            lock = client.lock("lock", ttl=5)
            await lock.acquire()
            token = lock.token
            paying = asyncio.create_task(pay(client))
            await asyncio.sleep(1)
            for name in NAMES:
                world.host(name).crash()
                world.host(name).disk.empty()
            for name in NAMES:
                world.host(name).restart()
            other = world.host("other").run(latter)
            await asyncio.sleep(10)
            assert not lock.held
            assert mirror.value == {"key": "new"}
            assert await paying == "new", "the transaction used a value of the former store"
            await lock.release()
            assert await other > token, "a later holder must have a greater token"

    def pay(client: AsyncClient) -> Coroutine[Any, Any, str]:
        async def read_and_wait(t: Transaction) -> str:
            held = await t.get("first", "")
            await asyncio.sleep(8)
            return held

        return client.atomic(read_and_wait)()

    async def latter() -> int:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("first", "new")
            await client.put("a/key", "new")
            async with client.lock("lock", ttl=5) as lock:
                await asyncio.sleep(15)
                assert lock.held
                return lock.token

    beside_replicas(former, seeds=3)


def test_a_call_ends_with_its_timeout_although_others_may_wait_longer() -> None:
    async def ask_while_all_are_paused(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=60) as client:
            await client.put("key", "value")
            for name in NAMES:
                world.host(name).pause()
            patient = asyncio.create_task(client.get("key"))
            for timeout in (1.0, 0.02, 0.3):
                began = asyncio.get_running_loop().time()
                with pytest.raises(Unavailable):
                    await client.get("key", timeout)
                took = asyncio.get_running_loop().time() - began
                assert timeout <= took < timeout + 0.02
            for name in NAMES:
                world.host(name).resume()
            assert await patient

    beside_replicas(ask_while_all_are_paused, seeds=3)


@pytest.mark.slow
@pytest.mark.parametrize("cut", ["both ways", "requests", "answers", "refused"])
def test_a_client_that_cannot_reach_the_leader_goes_through_another_replica(
    cut: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The others still reach the leader, and so keep it. `refused`: a firewall refuses connections,
    or only replicas can resolve the leader's name."""

    async def write(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=4) as client:
            await client.put("key", "0")
            leader = (await status(ENDPOINTS[0])).leader
            if cut == "refused":
                monkeypatch.setattr(search, "connect", partial(refuse, leader))
                world.link("client", leader).reset_connections()
            else:
                ends = (leader, "client") if cut == "answers" else ("client", leader)
                world.link(*ends).partition(one_way=cut != "both ways")
            first = world.host("client").next_port()
            for number in range(1, 100):
                await client.put("key", str(number))
            item = await client.get("key")
        assert item is not None
        assert item.value == b"99"
        assert world.host("client").next_port() - first < 10
        other = next(name for name in NAMES if name != leader)
        assert (await status(f"{other}:7001")).leader == leader

    async def refuse(leader: str, received: Any, where: Any, *how: Any) -> Connection:
        if where[0] == leader:
            raise ConnectionRefusedError
        return await connect(received, where, *how)

    async def scenario(world: World) -> None:
        start_replicas(world)
        await world.host("client").run(write, world)

    simulate(scenario, seeds=3 if cut != "refused" else 1)


async def carried_on(world: World, client: AsyncClient) -> str:
    """Cut a client off from the leader, which it then reaches through another replica."""
    await client.put("key", "0")
    leader = (await status(ENDPOINTS[0])).leader
    world.link("client", leader).partition()
    await client.put("key", "1")
    return leader


def test_a_crowd_of_idle_connections_does_not_affect_others(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The oldest are closed. A client that is relayed to the leader counts as two."""
    monkeypatch.setattr(server, "raise_file_limit", lambda: 36)

    async def write(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=4) as client:
            leader = await carried_on(world, client)
            idle = [await asyncio.open_connection(n, 7001) for _ in range(30) for n in NAMES
                    if n != leader]  # fmt: skip
            await client.put("key", "2")
            reports = [await status(f"{name}:7001") for name in NAMES if name != leader]
            assert sorted(report.clients for report in reports) == [9, 10]
            for _, writer in idle:
                writer.close()

    beside_replicas(write, seeds=3)


def test_a_client_that_is_relayed_to_the_leader_is_not_idle(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(server, "raise_file_limit", lambda: 36)
    relayed = mock.AsyncMock(side_effect=Connection.request_relay)

    async def write(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=4) as client:
            leader = await carried_on(world, client)
            began, idle = relayed.await_count, []
            for _ in range(20):
                idle += [await asyncio.open_connection(n, 7001) for n in NAMES if n != leader]
                await client.put("key", "2")
            for _, writer in idle:
                writer.close()
            assert relayed.await_count == began

    with mock.patch.object(Connection, "request_relay", lambda *args: relayed(*args)):
        beside_replicas(write, seeds=1)


def test_resolving_an_unknown_outcome_ends_if_no_replica_answers() -> None:
    async def scenario(world: World) -> None:
        start_replicas(world)
        async with AsyncClient(ENDPOINTS) as client:
            await client.put("key", "0")
            for name in NAMES:
                world.host(name).pause()
            with pytest.raises(OutcomeUnknown) as caught:
                await client.put("key", "1")
            with pytest.raises(OutcomeUnknown, match="still unknown"):
                await asyncio.wait_for(caught.value.resolve(), 60)

    simulate(scenario, seeds=1)


def test_a_program_that_names_no_cluster_uses_the_simulated_one() -> None:
    environment = dict(os.environ)

    async def program(where: str | None) -> int:
        async with AsyncClient(where) as client:
            return await client.put("colour", "green")

    async def scenario(world: World) -> None:
        start_service(world, ("one",))
        assert await world.host("app").run(program, None) == 1
        with pytest.raises(Unavailable, match="Unix sockets"):
            await world.host("app").run(program, "./folder")  # no real process is started

    simulate(scenario, seeds=1)
    assert os.environ == environment


def test_large_values_over_a_narrow_link_do_not_depose_the_leader() -> None:
    """The links carry 1 MB/s. Heartbeats must overtake values of half a megabyte and their
    copies."""

    async def work(world: World) -> list[str]:
        async with AsyncClient(ENDPOINTS, timeout=20.0) as client:
            await client.put("small", "x")
            for one, other in (("n1", "n2"), ("n1", "n3"), ("n2", "n3")):
                world.link(one, other).delay(0.02, 0.03, bytes_per_s=1e6)
            before = {(await status(each)).ballot for each in ENDPOINTS}
            for number in range(4):
                await client.put(f"large {number}", b"x" * 500_000)
            return sorted(before ^ {(await status(each)).ballot for each in ENDPOINTS})

    async def scenario(world: World) -> list[str]:
        start_replicas(world)
        return await world.host("client").run(work, world)

    for seed in range(2):
        run = run_seed(scenario, seed)
        assert run.error is None
        assert run.result == []


@pytest.mark.slow
def test_a_distant_replica_that_lost_its_disk_recovers_during_writes() -> None:
    """Its source saves several snapshots while the replica fetches one."""

    async def work(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=20.0) as client:

            async def write(count: int) -> None:
                for number in range(count):
                    await client.put(f"{number % 60}", "x" * 1000)
                    await asyncio.sleep(0.005)

            await write(60)
            leader = (await status(ENDPOINTS[0])).leader
            far = next(name for name in NAMES if name != leader)
            world.host(far).crash()
            world.host(far).disk.empty()
            await write(60)
            for name in {*NAMES} - {far}:
                world.link(name, far).delay(0.03, 0.031)
            world.host(far).restart()
            await write(350)
            assert (await status(f"{far}:7001")).decided > 0

    with (
        mock.patch.object(compaction, "LOG_BYTES_MIN", 20_000),
        mock.patch.object(cursor, "CHUNK_BYTES", 2500),
    ):
        beside_replicas(work, seeds=1)


def test_a_lock_is_held_while_its_client_reads_much_over_a_narrow_link() -> None:
    """Reading takes longer than the lease, so the renewal must not wait for the end."""

    async def work(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=60.0) as client:
            for number in range(24):
                await client.put(f"{number}", "x" * 200_000)
            for name in NAMES:
                world.link("client", name).delay(0.01, 0.011, bytes_per_s=4e5)
            async with client.lock("a"):
                await asyncio.gather(*(client.get(f"{number}") for number in range(24)))

    with (
        mock.patch.object(flow_control, "FRAME_BYTES", 400_000),
        mock.patch.object(flow_control, "UNSENT_BYTES_MAX", 400_000),
    ):
        beside_replicas(work, seeds=1)
