"""An address may lead to another member next time, or to another cluster."""

import asyncio
import contextlib
import socket
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate._util import name_cache
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import Method
from support.recipes.simulated_stores import standing_in_for_etcd
from support.servers.etcd import Etcd
from support.simulator import World, simulate, start_service
from support.simulator.loop import Loop
from support.store.transports.etcd.tools import connect, editing_responses, run, transport_of
from support.system.simulated import ETCD_PORT

URL = f"etcd://front:{ETCD_PORT}"
URL_WITH_PASSWORD = f"etcd://me:s3cret@front:{ETCD_PORT}?insecure"


@pytest.fixture(autouse=True)
def _like_etcd() -> Iterator[None]:
    with standing_in_for_etcd():
        yield


class Front:
    """The host of the URL, which forwards each connection to the next of its `backends`.

    The last backend gets all further connections. `traffic` has the bytes of both directions.
    """

    def __init__(self, world: World, *backends: str) -> None:
        self.backends = list(backends)
        self.connections = 0
        self.traffic = bytearray()
        self._world = world
        world.host("front").run(self._listen)

    async def switch_to(self, backend: str) -> None:
        """Break the client's connection, and forget the traffic so far."""
        self.backends = [backend]
        self._world.link("scenario", "front").reset_connections()
        await asyncio.sleep(0.1)
        self.traffic.clear()

    async def _listen(self) -> None:
        await (await asyncio.start_server(self._forward, "front", ETCD_PORT)).serve_forever()

    async def _forward(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        backend = self.backends[min(self.connections, len(self.backends) - 1)]
        self.connections += 1
        responses, requests = await asyncio.open_connection(backend, ETCD_PORT)
        await asyncio.gather(self._copy(reader, requests), self._copy(responses, writer))

    async def _copy(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError), contextlib.closing(writer):
            while data := await reader.read(1 << 16):
                self.traffic += data
                writer.write(data)


async def start_two_clusters(world: World) -> None:
    for name in "ours", "theirs":
        start_service(world, [name], cluster=name, etcd=True)
    await asyncio.sleep(1)


def name_servers(delay_s: float, front: str | int) -> Any:
    """Let lookups of "front" return the address of the given host, or fail with the given errno."""
    look_up = Loop.getaddrinfo

    async def respond(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        if host == "front":
            await asyncio.sleep(delay_s)
            if isinstance(host := front, int):
                raise socket.gaierror(front, "the lookup has failed")
        return await look_up(loop, host, port, **kind)

    return mock.patch.object(Loop, "getaddrinfo", respond)


@pytest.mark.parametrize("url", [URL, URL_WITH_PASSWORD])
@simulate(seeds=1)
async def test_the_only_address_is_dialled_again_while_it_is_silent(world: World, url: str) -> None:
    """Two connections reach a frozen server. The third is opened 1 + 2 s after the first, and its
    login must not wait for theirs."""
    front = Front(world, "theirs", "theirs", "ours")
    await start_two_clusters(world)
    world.host("theirs").pause()
    async with quorate.AsyncClient(url) as client:
        began_at = world.now
        await client.put("key", "value")
        assert 3 < world.now - began_at < 4
    assert front.connections == 3


@simulate(seeds=1)
async def test_a_distant_address_that_responds_is_dialled_once(world: World) -> None:
    """The first connection needs five round trips of 0.4 s, but is never silent for 1 s."""
    front = Front(world, "ours")
    await start_two_clusters(world)
    world.link("scenario", "front").delay(0.2, 0.2)
    async with quorate.AsyncClient(URL) as client:
        await client.put("key", "value")
    assert front.connections == 1


@simulate(seeds=1)
async def test_an_address_is_dialled_again_if_its_member_has_no_leader(world: World) -> None:
    """The first connection reaches n1, which has been cut off from the majority for 3 s."""
    start_service(world, etcd=True)
    front = Front(world, "n1", "n2")
    await asyncio.sleep(2)
    world.partition(["n1"], ["n2", "n3"])
    await asyncio.sleep(3)
    async with quorate.AsyncClient(URL) as client:
        await client.put("key", "value", timeout=2)
    assert front.connections == 2


@pytest.mark.parametrize(
    ("delay_s", "errno"), [(0, socket.EAI_AGAIN), (0, socket.EAI_NONAME), (1, socket.EAI_NONAME)]
)
@simulate(seeds=1)
async def test_another_cluster_at_a_former_address_gets_no_call(
    world: World, delay_s: float, errno: int
) -> None:
    """DNS is down, or withdraws the address at once, or does so after the client has dialled."""
    front = Front(world, "ours")
    await start_two_clusters(world)
    async with quorate.AsyncClient(URL) as client:
        await client.put("key", "value")
        await front.switch_to("theirs")
        with name_servers(delay_s, errno), pytest.raises(quorate.Unavailable, match="front"):
            await client.get("key", timeout=1.5)
        assert b"quorate/store" not in front.traffic
        await front.switch_to("ours")
        assert await client.get("key")


@simulate(seeds=1)
async def test_a_rejection_at_a_former_address_is_only_an_outage(world: World) -> None:
    """The new owner of the address demands a login. Unauthenticated would blame the program."""
    front = Front(world, "ours")
    await start_two_clusters(world)
    async with quorate.AsyncClient(URL) as client:
        await client.put("key", "value")
        await front.switch_to("theirs")
        with (
            name_servers(0, socket.EAI_AGAIN),
            editing_responses(Method.STATUS, mock.Mock(side_effect=EtcdError.NO_USER.error())),
            pytest.raises(quorate.Unavailable, match="DNS"),
        ):
            await client.get("key", timeout=0.5)


@simulate(seeds=1)
async def test_a_new_cluster_is_accepted_once_slow_dns_has_confirmed_it(world: World) -> None:
    """The cluster was replaced. Each lookup takes 0.5 s, so the client always dials before that."""
    front = Front(world, "ours")
    await start_two_clusters(world)
    async with quorate.AsyncClient(URL) as client:
        await client.put("key", "value")
        await front.switch_to("theirs")
        with name_servers(0.5, "front"), pytest.raises(quorate.WritesLost):
            await client.get("key")
    assert front.connections == 2  # the second connection has waited for the lookup


@pytest.mark.parametrize("host", ["front", "ours"], ids=["same address", "new address"])
@simulate(seeds=1)
async def test_a_password_goes_only_to_an_address_that_dns_confirms(
    world: World, host: str
) -> None:
    """The old address shows the right cluster id, which is not enough. A lookup takes 2 s. The
    cluster has no users, so the client gets no token, and logs in on each connection."""
    front = Front(world, "ours")
    await start_two_clusters(world)
    async with quorate.AsyncClient(URL_WITH_PASSWORD) as client:
        await client.put("key", "value")
        await front.switch_to("ours")
        with name_servers(2, host):
            assert await client.get("key")
    assert (b"s3cret" in front.traffic) == (host == "front")


@pytest.mark.external
@pytest.mark.parametrize("is_secured", [False, True])
@run
async def test_a_real_etcd_is_recognized_without_dns(is_secured: bool) -> None:
    """DNS confirms nothing any more. The cluster id is enough, or with a password, TLS."""
    with Etcd(tls=is_secured, auth=is_secured) as etcd:
        async with connect(etcd.url) as client:
            await client.put("key", "value")
            with mock.patch.object(name_cache, "is_confirmed", return_value=False):
                transport_of(client)._keys.channel.reconnect()
                assert await client.get("key")
