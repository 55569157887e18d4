"""Users and rights in a Byzantine cluster, where a replica must not be able to act as a client."""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from campaigns.pbft_guards import without
from quorate import (
    AsyncClient,
    OutcomeUnknown,
    PermissionDenied,
    TlsError,
    Unauthenticated,
    Unavailable,
)
from quorate.store.api import framing, messages, status_report
from quorate.store.api.auth_tokens import new_token, signing_key
from quorate.store.replication.pbft import access, replicator
from quorate.store.transports.native import connection
from quorate.store.transports.native.admin import status
from quorate.store.transports.pbft.client_auth import ClientAuth
from quorate.store.transports.pbft.inspector import Inspector
from support.simulator import World, run_seed
from support.system.liars import operations
from support.system.simulated_pbft import NAMES, Liar, SimulatedCluster


def in_cluster[T](
    work: Callable[[SimulatedCluster, AsyncClient], Awaitable[T]], liar: Liar | None = None
) -> T:
    """Run `work` with root's client. The liar is the first primary."""

    async def scenario(world: World) -> T:
        cluster = SimulatedCluster(world, {"n1": liar} if liar else {}, root_token=new_token())
        async with AsyncClient(cluster.connection(), timeout=10) as root:
            return await work(cluster, root)

    run = run_seed(scenario, 0)
    if run.error is not None:
        raise run.error
    return run.result  # type: ignore[return-value]


async def new_user(root: AsyncClient, ttl: float | None = None) -> Any:
    await root.users.set_role("app", read=["app/*"], write=["app/*"], lock=["app"])
    await root.users.set("app", roles=["app"])
    return await root.users.create_token("app", ttl=ttl)


def test_a_user_has_its_permissions_and_no_others() -> None:
    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        token = await new_user(root)
        async with AsyncClient(cluster.connection(token.secret)) as app:
            await app.put("app/key", "value")
            assert await app.get("app/key") is not None
            assert (await app.users.whoami()).user == "app"
            async with app.lock("app"):
                pass
            for call in (app.put("other", ""), app.get("other"), app.users.list()):
                with pytest.raises(PermissionDenied):
                    await call
            with pytest.raises(PermissionDenied):
                await anext(app.watch("other"))
        for stranger in ("", new_token()):
            async with AsyncClient(cluster.connection(stranger)) as client:
                with pytest.raises(Unauthenticated):
                    await client.get("app/key")
                with pytest.raises(Unauthenticated):
                    await client.put("app/key", "")

    in_cluster(work)


@pytest.mark.parametrize("is_replaced", [True, False])
def test_a_denied_client_takes_a_new_token_from_its_file(is_replaced: bool, tmp_path: Path) -> None:
    """The client is never idle, so only the denial can end its link. Without another token in the
    file, the client reconnects only for the write that it has signed, and then keeps its link."""

    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        former = await new_user(root)
        file = tmp_path / "app.quorate"
        file.touch(0o600)
        file.write_text(cluster.connection(former.secret).reveal())
        async with AsyncClient(file) as app:
            await app.put("app/key", "first")
            if is_replaced:
                token = await root.users.create_token("app")
                file.write_text(cluster.connection(token.secret).reveal())
            await root.users.revoke_token(former.id)
            if is_replaced:
                assert await app.compare_and_set("app/key", "first", "second")
                return
            with pytest.raises(OutcomeUnknown):
                await app.put("app/key", "denied")
            counts = cluster.servers["n1"].node.transport.counts
            await asyncio.sleep(0.1)
            links = counts["links opened"]
            for call in app.get("app/key"), app.put("app/key", "denied"):
                with pytest.raises(Unauthenticated):
                    await call
            assert counts["links opened"] == links

    in_cluster(work)


@pytest.mark.parametrize("how", ["revoked", "expired"])
def test_a_token_that_has_ended_sees_no_further_change(how: str) -> None:
    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        token = await new_user(root, ttl=3)
        async with AsyncClient(cluster.connection(token.secret)) as app:
            events = app.watch("app/")
            await anext(events)
            await root.put("app/early", "")
            assert (await anext(events)).events[0].key == b"app/early"
            if how == "revoked":
                await root.users.revoke_token(token.id)
            else:
                await asyncio.sleep(4)
            with pytest.raises(Unauthenticated):
                await app.get("app/early")
            await root.put("app/late", "")
            with pytest.raises(Unauthenticated):
                await anext(events)

    in_cluster(work)


async def is_robbed(cluster: SimulatedCluster, root: AsyncClient) -> bool:
    await root.put("key", "value")
    await asyncio.sleep(3)
    return await root.get(operations.STOLEN) is not None


def test_a_ticket_is_useless_with_another_key() -> None:
    assert not in_cluster(is_robbed, operations.steals_tickets)
    with mock.patch.object(access, "token_hash_in", side_effect=access.token_hash_in) as verify:
        in_cluster(is_robbed)
    assert verify.call_count == 4  # once on each replica, and not for each request


@pytest.mark.nightly
def test_replayed_requests_have_no_effect() -> None:
    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        token = await new_user(root)
        await root.users.revoke_token(token.id)
        revision = await root.put("key", "value")
        await asyncio.sleep(2 * operations.REPLAY_AFTER_S)
        assert (await root.info()).revision == revision
        assert [each.user for each in await root.users.tokens()] == ["root"]

    in_cluster(work, operations.replays_requests)


async def is_login_replayable(cluster: SimulatedCluster, root: AsyncClient) -> bool:
    """Whether what root sends to n1's port for clients gets the status of n2."""
    sent: list[Any] = []
    write = connection.ReplicaConnection.write

    def record(link: connection.ReplicaConnection, message: Any) -> None:
        sent.append(message)
        write(link, message)

    await asyncio.sleep(1)
    with mock.patch.object(connection.ReplicaConnection, "write", record):
        await status("n1:7001", credentials=cluster.connection().credentials)
    seen = b"".join(map(framing.encode, sent))
    for secret in (cluster.root_token, signing_key(cluster.root_token)):
        assert secret.encode() not in seen
    answers: asyncio.Queue[Any] = asyncio.Queue()
    thief = await connection.connect(lambda _, it: answers.put_nowait(it), ("n2", 7001), 5)
    for message in sent:
        thief.write(message)
    return isinstance(await answers.get(), status_report.Report)


def test_a_login_at_one_replica_is_useless_at_another() -> None:
    assert not in_cluster(is_login_replayable)
    with without("a login is for one replica"):
        assert in_cluster(is_login_replayable)


async def logs_in_through_a_relay(cluster: SimulatedCluster, root: AsyncClient) -> bool:
    """Whether root answers the greeting of n2 although it comes from another address."""

    async def pipe(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError):
            while data := await reader.read(1 << 16):
                writer.write(data)

    async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        there_reader, there_writer = await asyncio.open_connection("n2", 7001)
        await asyncio.gather(pipe(reader, there_writer), pipe(there_reader, writer))

    await asyncio.sleep(1)
    await asyncio.start_server(relay, "127.0.0.1", 7001)
    try:
        await status("127.0.0.1:7001", credentials=cluster.connection().credentials)
    except TlsError:
        return False
    return True


def test_a_client_does_not_respond_to_a_challenge_that_is_passed_on() -> None:
    assert not in_cluster(logs_in_through_a_relay)
    with without("a client answers only the replica that it has dialled"):
        assert in_cluster(logs_in_through_a_relay)


async def is_served_despite_strangers(cluster: SimulatedCluster, root: AsyncClient) -> bool:
    await root.close()
    async with contextlib.AsyncExitStack() as strangers:
        for _ in range(3):
            probe = await strangers.enter_async_context(Inspector(ClientAuth(cluster.members)))
            await probe.wait_for_links(set(cluster.servers), 5)
        try:
            async with AsyncClient(cluster.connection()) as user:
                await user.get("key", timeout=2)
        except Unavailable:
            return False
    return True


def test_unauthenticated_connections_give_their_places_to_users() -> None:
    with mock.patch.object(replicator, "CLIENTS_MAX", 3):
        assert in_cluster(is_served_despite_strangers)
        with without("strangers give their places to users"):
            assert not in_cluster(is_served_despite_strangers)


async def ordered_for_a_stranger(cluster: SimulatedCluster, root: AsyncClient) -> int:
    """How many requests a stranger gets ordered in a second, if it tries 60."""
    async with Inspector(ClientAuth(cluster.members)) as probe:
        await probe.wait_for_links(set(cluster.servers), 5)
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(1):
                for _ in range(60):
                    await probe.ask(
                        [messages.Query(0, [messages.Info()])], lambda it: len(it) > 2, 1
                    )
    return cluster.replicator("n1").machine.slot


def test_unauthenticated_clients_get_few_requests_ordered() -> None:
    assert 0 < in_cluster(ordered_for_a_stranger) <= 42
    with without("strangers get few requests ordered"):
        assert in_cluster(ordered_for_a_stranger) > 42


def test_replacing_the_token_of_root_loses_no_write() -> None:
    async def scenario(world: World) -> None:
        cluster = SimulatedCluster(world, root_token=new_token())
        former = cluster.connection()
        async with AsyncClient(former, timeout=30) as root:
            await root.put("key", "value")  # in the log, and in no checkpoint
        cluster.root_token = new_token()
        for name in NAMES:
            world.host(name).crash()
            world.host(name).restart()
            await asyncio.sleep(1)
        async with AsyncClient(cluster.connection(), timeout=30) as root:
            await root.put("other", "value")
            assert await root.get("key") is not None
        async with AsyncClient(former, timeout=30) as root:
            with pytest.raises(Unauthenticated):
                await root.get("key")

    if (error := run_seed(scenario, 0).error) is not None:
        raise error
