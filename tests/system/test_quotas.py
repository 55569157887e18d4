"""Quotas with real clients, under both protocols: on simulated hosts, and as processes."""

import asyncio
import contextlib
import json
import random
import subprocess
import sys
from collections.abc import Awaitable, Callable
from pathlib import Path

import pytest

from quorate import AsyncClient, Client, LocalCluster, OutcomeUnknown, QuotaExceeded
from quorate.client import housekeeping
from quorate.store.api.auth_tokens import new_token
from quorate.store.replication import client_memory
from quorate.store.replication.pbft import replicator
from quorate.store.state import sessions, state_machine
from quorate.store.state.backup_file import read_backup
from support.simulator import World, simulate
from support.system.simulated_pbft import SimulatedCluster
from support.waiting import HANG_S
from system.test_users import add_user, connect, start_secured

QUOTA = 20_000
Connect = Callable[[str], AsyncClient]
each_protocol = pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])


def in_world(
    protocol: str, work: Callable[[World, AsyncClient, Connect], Awaitable[None]], seeds: int = 1
) -> None:
    async def scenario(world: World) -> None:
        if protocol == "pbft":
            cluster = SimulatedCluster(world, root_token=new_token())
            async with AsyncClient(cluster.connection(), timeout=30) as root:
                await work(world, root, lambda it: AsyncClient(cluster.connection(it), timeout=30))
        else:
            async with start_secured(world) as root:
                await work(world, root, connect)

    simulate(scenario, seeds=seeds)


async def limited_user(root: AsyncClient, name: str) -> str:
    token = await add_user(root, name)
    await root.users.set_quota(name, QUOTA)
    return token.secret


@each_protocol
@pytest.mark.parametrize("seeds", [2, pytest.param(30, marks=pytest.mark.nightly)])
def test_a_quota_holds_through_a_failover(protocol: str, seeds: int) -> None:
    async def work(world: World, root: AsyncClient, connect: Connect) -> None:
        async with connect(await limited_user(root, "web")) as web, web.lock("web/a", ttl=30):
            puts = [asyncio.create_task(web.put(f"web/{it}", bytes(3_000))) for it in range(20)]
            await asyncio.sleep(random.uniform(0, 0.01))
            world.host("n1").crash()
            outcomes = await asyncio.gather(*puts, return_exceptions=True)
            assert {type(it) for it in outcomes} == {int, QuotaExceeded}
            assert await web.count(prefix="web/") == sum(type(it) is int for it in outcomes) == 6
            await root.put("other", bytes(2 * QUOTA))
            await web.delete_range(prefix="web/")
            await web.put("web/again", "")

    in_world(protocol, work, seeds)


@each_protocol
def test_clients_continue_when_their_sessions_have_no_room(
    protocol: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    for module in sessions, state_machine:
        monkeypatch.setattr(module, "SESSION_RESERVE_BYTES", 3_000)

    async def work(_: World, root: AsyncClient, connect: Connect) -> None:
        token = await limited_user(root, "web")
        async with connect(token) as web, connect(token) as late:
            for number in range(30):
                await web.put(f"web/{number}", "")
            await root.users.set_quota("web", 1)
            await asyncio.gather(*(web.delete("web/none") for _ in range(10)))
            # A faulty replica could have the write executed once there is room for its session.
            with pytest.raises(OutcomeUnknown if protocol == "pbft" else QuotaExceeded):
                await late.delete("web/0")
            assert all(await asyncio.gather(*(web.delete(f"web/{it}") for it in range(30))))
            await root.users.set_quota("web", None)
            assert await late.put("web/late", "")

    in_world(protocol, work)


@each_protocol
def test_watches_count_towards_the_quota(protocol: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(client_memory, "RESERVE_BYTES", 3_000)

    async def work(_: World, root: AsyncClient, connect: Connect) -> None:
        async with connect(await limited_user(root, "web")) as web:
            async with contextlib.AsyncExitStack() as stack:
                for _ in range(QUOTA // client_memory.WATCH_BYTES + 1):
                    await anext(await stack.enter_async_context(web.watch("web/")))
                with pytest.raises(QuotaExceeded):
                    await anext(web.watch("web/"))
                assert (await anext(root.watch("web/"))).is_snapshot
            assert (await anext(web.watch("web/"))).is_snapshot

    in_world(protocol, work)


def test_one_user_cannot_take_all_places_for_clients_of_pbft(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(replicator, "CLIENTS_MAX", 3)

    async def work(_: World, root: AsyncClient, connect: Connect) -> None:
        greedy, other = [await limited_user(root, name) for name in ("greedy", "other")]
        async with connect(greedy) as first, connect(greedy) as second, connect(other) as late:
            watches = [client.watch("greedy/") for client in (first, second)]
            for watch in watches:
                await anext(watch)
            assert await late.put("other/a", "", timeout=5)

    in_world("pbft", work)


@pytest.mark.nightly("pbft")
@each_protocol
def test_an_operator_finds_and_frees_what_a_user_holds(
    protocol: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    # The user is above its quota, so its client would soon take another lease to reclaim space.
    monkeypatch.setattr(housekeeping, "DELAY_S", 3_600)

    def quorate(*words: str, exit_code: int = 0) -> str:
        command = [sys.executable, "-m", "quorate", *words, "--timeout", str(HANG_S)]
        command += ["--endpoints", cluster.connection_string]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        assert done.returncode == exit_code, done.stderr
        return done.stdout

    nodes = 4 if protocol == "pbft" else 1
    with (
        LocalCluster(tmp_path / "cluster", nodes, 0, protocol=protocol, secure=True) as cluster,
        cluster.client(timeout=HANG_S) as root,
    ):
        root.users.set_role("web", write=["web/*"], lock=["web/*"])
        root.users.set("web", roles=["web"])
        quorate("role", "quota", "web", "--size", "20kB")
        token = root.users.create_token("web").secret
        where = f"quorate://{token}@{cluster.connection_string.partition('@')[2]}"
        with Client(where, timeout=HANG_S) as web:
            web.put("web/\x1b[2J", "", ttl=3_600)
            web.put("web/large", bytes(QUOTA))
            with pytest.raises(QuotaExceeded):
                web.put("web/more", "")
            with web.lock("web/a", ttl=3_600):
                listed = quorate("lease", "list", "--user", "web")
                assert "web/\\x1b[2J" in listed
                assert "\x1b" not in listed
                text = quorate("lease", "revoke", "--user", "web", "--json", exit_code=1)
                assert [len(json.loads(text)[it]) for it in ("revoked", "kept")] == [1, 1]
        *_, usage = json.loads(quorate("user", "usage", "--json"))
        assert (usage["user"], usage["quota_bytes"], usage["lease_bytes"]) == ("web", QUOTA, 0)
        quorate("backup", str(tmp_path / "backup"))
        _, store = read_backup(tmp_path / "backup")
        assert store.used_bytes_of("web") == usage["used_bytes"] > QUOTA
        assert store.quota_of("web") == QUOTA
