"""What a client of a Byzantine cluster sends when it is closed, and says without a quorum."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, Unavailable
from quorate.client.async_client import core_of
from quorate.runtime.message_codec import MessageCodec
from quorate.store.api.messages import Get, Ping, Pong
from quorate.store.api.pbft.state_chunk_messages import Pieces
from quorate.store.transports.pbft.client_auth import ClientAuth
from quorate.store.transports.pbft.inspector import Inspector
from quorate.store.transports.pbft.quorum_connection import PbftConnector, QuorumConnection
from quorate.store.transports.pbft.store_choice import StoreChoice
from support.simulator import World
from support.system.simulated_pbft import WAIT_S, SimulatedCluster, beside_cluster


def test_a_revocation_that_is_queued_when_the_client_closes_is_sent() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        async with AsyncClient(cluster.members, timeout=WAIT_S) as leaving:
            lease = leaving.lease(600)
            await lease.grant()
            await leaving.put("k", "v", lease=lease)
            revoking = asyncio.create_task(lease.revoke())
            await asyncio.sleep(0)
        await asyncio.gather(revoking, return_exceptions=True)
        await asyncio.sleep(1)
        assert await client.get("k") is None

    beside_cluster(work)


def test_closing_the_client_frees_the_results_of_its_session() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("k", "v")
        await client.close()
        await asyncio.sleep(1)
        [(_, session)] = cluster.replicator("n1").machine.sessions.snapshot()
        assert not session.results

    beside_cluster(work)


def test_a_timeout_names_the_missing_replicas_only_if_the_others_are_too_few() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("k", "v")
        world.host("n4").crash()
        await asyncio.sleep(1)
        assert "no quorum" not in core_of(client).timeout_message
        world.host("n3").crash()
        with pytest.raises(Unavailable, match=r"no response from \w3 \S+ or \w4 "):
            await client.get("k", timeout=1)

    beside_cluster(work)


def test_a_timeout_names_the_lack_of_a_quorum_if_replicas_are_paused() -> None:
    """Paused replicas stay connected. After 0.3 s the operation is merely slow, and after 1 s it
    has waited for longer than STUCK_S."""

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("k", "v")
        for name in "n3", "n4":
            world.host(name).pause()
        with pytest.raises(Unavailable, match="the store has not responded"):
            await client.get("k", timeout=0.3)
        with pytest.raises(Unavailable, match="no quorum of replicas has responded"):
            await client.get("k", timeout=0.7)

    beside_cluster(work)


def test_a_ping_gets_its_pong_without_an_operation() -> None:
    """The dispatcher pings each second. An ordered ping would cost a round of PBFT each time."""

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        connector, receiver = PbftConnector(cluster.members), mock.Mock()
        link = await connector.connect(receiver)
        link.write(Ping())
        assert not link.is_busy
        await asyncio.sleep(0)
        assert type(receiver.call_args.args[1]) is Pong
        await connector.close()

    beside_cluster(work)


def test_a_connector_reports_a_problem_only_while_it_lasts() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        connector = PbftConnector(cluster.members)
        assert connector.problem is None
        with mock.patch.object(ClientAuth, "renew", side_effect=Unavailable("no members")):
            await connector.connect(mock.Mock())
        assert "no members" in connector.problem

        link = await connector.connect(mock.Mock())
        assert connector.problem is None
        with mock.patch.object(QuorumConnection, "is_stuck", True):
            assert "no quorum" in connector.problem
            link.abort()
            assert connector.problem is None
        await connector.close()

    beside_cluster(work)


def test_nothing_is_sent_until_a_quorum_has_named_one_store() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("k", "v")
        connector = PbftConnector(cluster.members)
        await connector.connect(mock.Mock())
        with mock.patch.object(StoreChoice, "admits", return_value=True):  # no store is chosen
            connecting = asyncio.create_task(connector.connect(mock.Mock()))
            async with Inspector(connector._auth) as inspector:
                assert await inspector.ask([Get(b"k")], bool, 3) == {}
            assert not connecting.done()
            assert "no response" not in connector.problem
            connector._link.abort()
            assert (await asyncio.wait_for(connecting, 1)).loss_notice is None

    beside_cluster(work)


@pytest.mark.parametrize("target", ["replica", "client"])
@pytest.mark.parametrize(("count", "is_dropped"), [(3_000, False), (300_000, True)])
def test_a_message_with_too_many_elements_is_not_decoded(
    target: str, count: int, is_dropped: bool
) -> None:
    """The faulty n4 sends 300 KB in few large pieces, or in more than a new view has elements."""

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("k", "v")
        node = cluster.servers["n4"].node
        [name] = {"n2"} if target == "replica" else node.transport.linked - node.transport.peers
        decoded = []
        decode = MessageCodec.decode

        def note_size(codec: MessageCodec, body: memoryview) -> Any:
            decoded.append(len(body))
            return decode(codec, body)

        async def send() -> None:
            node.tell(name, Pieces(1, (bytes(300_000 // count - 1),) * count))

        with mock.patch.object(MessageCodec, "decode", note_size):
            await world.host("n4").run(send)
            await asyncio.sleep(1)
        assert (max(decoded) < 300_000) == is_dropped
        await client.put("k", "w")

    beside_cluster(work)
