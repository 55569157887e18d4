"""Users with real clients: recipes under partial rights, revocation under faults, and the guide."""

import asyncio
import os
import random
import re
import subprocess
import sys
from pathlib import Path
from unittest import mock

import pytest
from msgspec.structs import replace

import quorate
from quorate import AsyncClient, PermissionDenied, Unauthenticated
from quorate.cli.service import users
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.messages import RevokeToken
from quorate.store.config.files import Auth, Members, Replica
from support.meta.source import ROOT
from support.recipes.bank import Bank
from support.simulator import World, simulate
from support.store.audit_events import AuditEvents
from support.system.bootstrap import serve_on
from support.system.simulated import ENDPOINTS, NAMES

ROOT_TOKEN = "qrt_root"
AUTH = Auth(hash_token(ROOT_TOKEN))


def connect(token: str, timeout: float = 30) -> AsyncClient:
    return AsyncClient(f"quorate://{token}@{','.join(ENDPOINTS)}?insecure", timeout=timeout)


def start_secured(world: World) -> AsyncClient:
    """Start three replicas with authentication, and return root's client."""
    replicas = {name: Replica(f"{name}:7101", f"{name}:7001") for name in NAMES}
    members = Members(cluster="secured", replicas=replicas, insecure=True)
    for name in NAMES:
        host = world.host(name)
        host.restart_s = 1.0
        config = members.of(name, "a secret of all replicas")
        host.run(serve_on, host, replace(config, directory=str(host.directory / "data"), auth=AUTH))
    return connect(ROOT_TOKEN)


async def add_user(root: AsyncClient, name: str, ttl: float | None = None) -> quorate.NewToken:
    own = [f"{name}/*"]
    await root.users.set_role(name, read=own, write=own, lock=own)
    await root.users.set(name, roles=[name])
    return await root.users.create_token(name, ttl=ttl)


async def follow(client: AsyncClient, revisions: list[int]) -> None:
    async for change in client.watch("shop/"):
        revisions.append(change.revision)  # noqa: PERF401 (the caller reads it meanwhile)


@simulate(seeds=1)
async def test_rejections_come_at_once_and_leave_the_client_usable(world: World) -> None:
    async with start_secured(world) as root:
        token = await add_user(root, "shop")
        assert token.secret not in repr(token)
        began = world.now
        async with connect("qrt_wrong") as stranger:
            for call in (stranger.put("k", "v"), stranger.get("k"), stranger.lock("l").acquire()):
                with pytest.raises(Unauthenticated):
                    await call
        async with connect(token.secret) as shop:
            puts = (shop.put(key, "v") for key in ("shop/a", "bank/a", "shop/b"))
            results = await asyncio.gather(*puts, return_exceptions=True)
            assert list(map(type, results)) == [int, PermissionDenied, int]
        assert world.now < began + 3
        assert [item.key for item in await root.range()] == [b"shop/a", b"shop/b"]


@simulate(seeds=1)
async def test_a_fence_needs_only_the_permission_for_its_lock(world: World) -> None:
    """The second call changes nothing, so it reads the holder's key instead of comparing it."""
    async with start_secured(world) as root, connect((await add_user(root, "shop")).secret) as shop:
        bank = shop.replicated("shop/bank", Bank)
        async with shop.lock("shop/lock") as lock, lock.fenced():
            await shop.put("shop/key", "v")
            assert [await bank.call(Bank.deposit, "ada", amount) for amount in (5, 0)] == [5, 5]


@simulate(seeds=1)
async def test_a_user_sends_to_a_group_only_as_its_own_member(world: World) -> None:
    async with start_secured(world) as root:
        token = await add_user(root, "shop")
        await root.users.set_role("shop", lock=["shop"])
        async with (
            connect(token.secret) as shop,
            root.join_group("shop", "root", messages=str) as other,
            shop.join_group("shop", "me", messages=str) as group,
        ):
            await other.send("from root")
            await group.send("from shop")
            member, _, foreign, own, _ = await root.range(prefix="quorate/groups/")
            for key, lease in (
                (foreign.key, own.lease),
                (foreign.key, foreign.lease),
                (member.key, own.lease),
                (own.key.replace(b"shop", b"bank"), own.lease),
                (own.key.replace(b"groups", b"locks"), own.lease),
            ):
                with pytest.raises(PermissionDenied):
                    await shop.put(key, "forged", lease=lease)


@simulate(seeds=1)
async def test_the_lock_permission_is_enough_for_recipes_and_limits_lists(world: World) -> None:
    async with start_secured(world) as root:
        token = await add_user(root, "shop")
        await root.users.set_role("shop", lock=["shop/*"])
        async with connect(token.secret) as shop, root.lock("bank/close"):
            ran = asyncio.Event()

            @shop.every(1, name="shop/tick")
            async def tick() -> None:
                ran.set()

            running = asyncio.create_task(shop.run())
            await asyncio.wait_for(ran.wait(), 10)
            async with shop.join_group("shop/web", "me"), shop.semaphore("shop/s", 2):
                assert await shop.members("shop/web") == ["me"]
                names = {entry.lock for entry in await shop.locks()}
                assert names - {"shop/tick"} == {"shop/s"}
            assert [job.name for job in await shop.jobs.list()] == ["shop/tick"]

            async with root.lock("shop/held"):
                with pytest.raises(PermissionDenied):
                    await shop.break_lock("shop/held")
            lock = shop.lock("shop/mine")
            await lock.acquire()
            assert await root.break_lock("shop/mine")

            await root.users.set_role("shop")
            with pytest.raises(PermissionDenied):
                await asyncio.wait_for(running, 10)


@simulate(seeds=1)
async def test_an_expired_token_loses_its_idle_watch_and_its_lock(world: World) -> None:
    async with start_secured(world) as root:
        token = await add_user(root, "shop", ttl=20)
        expires = world.now + 20
        async with connect(token.secret) as shop:
            lock = shop.lock("shop/l", ttl=600)
            await lock.acquire()
            with pytest.raises(Unauthenticated, match="expired"):
                await follow(shop, [])
            assert expires - 1 < world.now < expires + 2
            await asyncio.sleep(1)
            assert not lock.held


@simulate(seeds=1)
async def test_a_relayed_connection_is_checked_and_ended(
    world: World, audit_events: AuditEvents
) -> None:
    async def from_afar(token: str, seen: list[int]) -> None:
        async with connect(token) as shop:
            await shop.put("shop/k", "v")
            with pytest.raises(PermissionDenied):
                await shop.get("bank/k")
            with pytest.raises(Unauthenticated):
                await follow(shop, seen)

    async with start_secured(world) as root:
        token = await add_user(root, "shop")
        world.host("afar")
        world.link("afar", (await leader_of(root))).partition()
        seen: list[int] = []
        done = world.host("afar").run(from_afar, token.secret, seen)
        while not seen:
            assert world.now < 60
            await asyncio.sleep(0.1)
        await root.users.revoke_token(token.id)
        await asyncio.wait_for(done, 30)
    (relayed, *_), (refused, *_) = map(audit_events.find, ("connection.relayed", "login.rejected"))
    assert relayed["address"] not in (None, refused["address"])  # the leader sees the follower


async def leader_of(root: AsyncClient) -> str:
    await root.info()
    return root._core._bind().connections.link.hello.node  # type: ignore[union-attr]


@simulate(seeds=4)
async def test_under_faults_a_token_works_from_its_creation_to_its_revocation(world: World) -> None:
    async def write_until_refused(client: AsyncClient, key: str) -> None:
        while True:
            try:
                await client.put(key, "v")
            except quorate.OutcomeUnknown, quorate.Unavailable:
                await asyncio.sleep(0.01)
            except Unauthenticated:
                return

    async def last_seen(client: AsyncClient) -> int:
        seen = [0]
        with pytest.raises(Unauthenticated):
            await follow(client, seen)
        return seen[-1]

    async with start_secured(world) as root:
        await add_user(root, "shop")
        faults = asyncio.create_task(disturb(world))
        for _ in range(4):
            token = await root.users.create_token("shop")
            async with connect(token.secret) as shop:
                await shop.put("shop/first", "v")  # no replica's lag may refuse it
                watching = asyncio.create_task(last_seen(shop))
                writers = [
                    asyncio.create_task(write_until_refused(shop, f"shop/{n}")) for n in range(2)
                ]
                await asyncio.sleep(random.uniform(0, 0.3))
                revoked = await root._core.write(RevokeToken(token.id))
                await root.put("shop/secret", "v")
                await asyncio.wait_for(asyncio.gather(watching, *writers), 60)
            assert watching.result() <= revoked.revision
            items = await root.range(prefix="shop/")
            assert [it.key for it in items if it.mod_revision > revoked.revision] == [
                b"shop/secret"
            ]
        faults.cancel()


async def disturb(world: World) -> None:
    """Crash, pause or cut off one replica after another."""
    while True:
        await asyncio.sleep(random.uniform(0, 0.4))
        host = world.host(random.choice(NAMES))
        faults = (host.crash, host.restart), (host.pause, host.resume), (host.isolate, host.heal)
        begin, end = random.choice(faults)
        begin()
        await asyncio.sleep(random.uniform(0.1, 0.9))
        end()


def test_the_guide_works_on_real_replicas(tmp_path: Path) -> None:
    guide = (ROOT / "docs/guides/users-and-permissions.md").read_text()
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"

    def shell(script: str) -> subprocess.CompletedProcess[str]:
        environment = {**os.environ, "PATH": path, "QUORATE": cluster.connection_string}
        arguments = ["sh", "-ec", script]
        return subprocess.run(
            arguments, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False
        )

    with (
        quorate.LocalCluster(tmp_path / "cluster", port=0, secure=True) as cluster,
        quorate.Client(cluster.connection_string, timeout=120) as root,
    ):
        assert root.users.whoami().admin
        done = shell("".join(re.findall(r"^```sh .*?\n(.*?)^```", guide, re.M | re.S)))
        assert done.returncode == 0, done.stderr
        assert done.stdout.startswith("user: web\nread: shop/*\n")
        assert [token.user for token in root.users.tokens()] == ["root", "web"]
        refused = shell("QUORATE=./web.quorate quorate get shop/colour")
        assert "was revoked" in refused.stderr
        assert "qrt_" not in refused.stderr
        with quorate.Client(tmp_path / "web.new", timeout=120) as web:
            assert web.users.whoami().user == "web"
    files = [file for file in cluster.directory.rglob("*") if file.is_file()]
    written = b"".join(file.read_bytes() for file in files if file.name != "connection")
    assert b"login from 127.0.0.1" in written
    assert b"qrt_" not in written


@pytest.mark.parametrize("ttl", [0, -1])
def test_a_token_that_would_never_be_valid_is_not_created(ttl: int) -> None:
    users = AsyncClient("127.0.0.1:1", timeout=0).users
    with pytest.raises(quorate.InvalidArgument, match="ttl"):
        asyncio.run(users.create_token("app", ttl=ttl))


def test_a_name_that_looks_like_a_prefix_gets_a_warning(capsys: pytest.CaptureFixture[str]) -> None:
    with mock.patch.object(users, "connect"):
        users.set_role_command("shop", read=["shop/*"], write=["bank/"])
    warning = capsys.readouterr().err
    assert ("'bank/*'" in warning, "shop" in warning) == (True, False)
