"""One faulty replica, or one client, cannot slow down, stop or fill up a Byzantine cluster."""

import asyncio
import secrets
import time
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate import AsyncClient, PermissionDenied, Unauthenticated
from quorate.kernel import Authenticated, Signed
from quorate.protocols.byzantine.pbft import bounds, client
from quorate.protocols.byzantine.pbft.messages import MissingBatch, Prepare, Reply, Request
from quorate.protocols.byzantine.pbft.state import BATCH_MAX, Operation
from quorate.runtime.keys import KEY_BYTES, Keys, public_of
from quorate.runtime.node import HOST
from quorate.server.replica import Server
from quorate.store.api import messages
from quorate.store.api.pbft.credentials import node_credentials
from quorate.store.api.pbft.watch_messages import Subscribe
from quorate.store.replication.pbft import watch_streams
from quorate.store.transports.pbft.client_auth import ClientAuth
from quorate.store.transports.pbft.inspector import Inspector
from support.simulator import World
from support.system.simulated_pbft import NAMES, SimulatedCluster, beside_cluster
from system.test_pbft_users import in_cluster, new_user


def poses_as_primary(server: Server) -> None:
    """Name a view of its own in each reply, and drop the requests that clients then send."""
    transport = server.node.transport
    send, receive = transport.send, transport._receive

    def posing(peer: str, src: str, to: str, message: Any) -> None:
        send(peer, src, to, replace(message, view=-1) if type(message) is Reply else message)

    transport.send = posing  # type: ignore[assignment, method-assign]
    transport._receive = lambda peer, all: receive(peer, all if peer in NAMES else [])


def test_a_faulty_replica_does_not_get_the_requests_of_a_client_first() -> None:
    async def work(world: World, cluster: SimulatedCluster, user: AsyncClient) -> None:
        await user.put("key", "")
        world.host("n3").disk.slow(0.01, 0.02)  # so the reply of n4 counts
        began = time.monotonic()
        for _ in range(4):
            await user.put("key", "")
        assert time.monotonic() - began < 2 * client.RETRY_MS[0] / 1000

    beside_cluster(work, liars={"n4": poses_as_primary})


def invented_request(cluster: SimulatedCluster, op: bytes = b"?", timestamp: int = 1) -> Any:
    """A request that has the MACs of a client which nobody knows."""
    key = secrets.token_bytes(KEY_BYTES)
    operation = Operation(public_of(key).hex(), timestamp, op)
    name = operation.client
    _, authenticator = node_credentials(name, key, cluster.members)
    return authenticator.sign(Request(Authenticated(name, operation, NAMES)))


def send_from_n4(cluster: SimulatedCluster, message: Any) -> None:
    transport = cluster.servers["n4"].node.transport
    for node in NAMES[:3]:
        transport.send(node, "n4", node, message)
    transport.flush()


@pytest.mark.parametrize("padded", ["nothing", "operation", "tag", "receivers", "timestamp"])
def test_a_request_beyond_a_limit_is_not_ordered(padded: str) -> None:
    async def work(world: World, cluster: SimulatedCluster, user: AsyncClient) -> None:
        await asyncio.sleep(1)
        op = bytes(101 if padded == "operation" else 100)
        sealed = invented_request(cluster, op, (1 << 64) - 1 if padded == "timestamp" else 1).sealed
        if padded == "tag":
            sealed = replace(sealed, tags=(*sealed.tags[:3], bytes(100)))
        elif padded == "receivers":
            sealed = replace(sealed, receivers=(*NAMES[:3], "x" * 100))
        send_from_n4(cluster, Request(sealed))
        await asyncio.sleep(0.3)
        assert cluster.replicator("n1").machine.slot == (padded == "nothing")

    with mock.patch.object(bounds, "OPERATION_BYTES_MAX", 100):
        beside_cluster(work)


@pytest.mark.parametrize("requests", [BATCH_MAX, BATCH_MAX + 1])
def test_no_signature_of_an_oversized_batch_is_verified(requests: int) -> None:
    async def work(world: World, cluster: SimulatedCluster, user: AsyncClient) -> None:
        await asyncio.sleep(1)
        batch = (Signed("n4", Operation("n4", 1, b"")),) * requests
        with mock.patch.object(Keys, "has_signed", return_value=True) as has_signed:
            send_from_n4(cluster, MissingBatch(batch))
            await asyncio.sleep(0.1)
        assert has_signed.called == (requests == BATCH_MAX)

    beside_cluster(work)


@pytest.mark.parametrize("is_faulty", [False, True])
def test_a_replica_may_not_put_many_messages_into_one_frame(is_faulty: bool) -> None:
    """The 2,000 votes take more than 100 kB, so a correct replica sends them in several frames."""

    async def work(world: World, cluster: SimulatedCluster, user: AsyncClient) -> None:
        await asyncio.sleep(1)
        transport = cluster.servers["n4"].node.transport
        if is_faulty:
            transport._shared_frame_bytes = transport.limits.frame_bytes
        for view in range(2_000):
            transport.send("n1", "n4", "n1", Prepare(view, 1, bytes(32)))
        transport.flush()
        await asyncio.sleep(0.1)
        counts = cluster.servers["n1"].node.transport.counts
        assert (counts["messages received"] < 2_000) == is_faulty

    beside_cluster(work)


@pytest.mark.parametrize("signed", [False, True])
def test_only_signatures_keep_a_half_valid_request_from_deposing_the_primary(signed: bool) -> None:
    async def work(world: World, cluster: SimulatedCluster, user: AsyncClient) -> None:
        await asyncio.sleep(1)
        sealed = invented_request(cluster).sealed
        send_from_n4(cluster, Request(replace(sealed, receivers=("n1",), tags=sealed.tags[:1])))
        await user.put("key", "")
        assert (cluster.replicator("n2").status().leader == "n1") == signed

    beside_cluster(work, signed=signed)


def test_watches_that_begin_in_the_future_need_permissions_and_are_few() -> None:
    async def kept(cluster: SimulatedCluster, token: str, start: bytes) -> int:
        passport = ClientAuth(cluster.members)
        passport._credentials = cluster.connection(token).credentials
        async with Inspector(passport) as probe:
            await probe.wait_for_links({"n1"}, 5)
            for number in range(4):
                watch = messages.Watch(id=number, start=start, end=start + b"z", since=1 << 60)
                probe._transport.send("n1", HOST, HOST, Subscribe(1, number, watch))
            probe._transport.flush()
            await asyncio.sleep(0.1)
            return len(cluster.replicator("n1").feeds._feeds[probe._name].early)

    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        token = (await new_user(root)).secret
        assert await kept(cluster, "", b"app/") == 0
        assert await kept(cluster, token, b"other/") == 0
        assert await kept(cluster, token, b"app/") == 3

    with mock.patch.object(watch_streams, "EARLY_WATCHES_MAX", 3):
        in_cluster(work)


def test_a_watch_ends_with_its_permission_or_its_token_although_nothing_is_written() -> None:
    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        token = await new_user(root, ttl=2)
        await root.users.set_role("app", read=["app/*", "shared/*"])
        async with AsyncClient(cluster.connection(token.secret)) as app, asyncio.timeout(15):
            own, shared = app.watch("app/"), app.watch("shared/")
            await anext(own)
            await anext(shared)
            await root.users.set_role("app", read=["app/*"])
            with pytest.raises(PermissionDenied):
                await anext(shared)
            with pytest.raises(Unauthenticated):
                await anext(own)

    in_cluster(work)
