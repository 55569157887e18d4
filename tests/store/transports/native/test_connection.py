"""Connecting to a replica by the name of its host, and the messages that set up a connection."""

import asyncio
import gc
import socket
from typing import Any
from unittest import mock

import pytest

from quorate._util import name_cache
from quorate.client.async_client import AsyncClient
from quorate.store.api import framing, messages
from quorate.store.api.errors import Unavailable
from quorate.store.config.connection_string import Credentials
from quorate.store.transports.native.admin import status
from quorate.store.transports.native.connection import ReplicaConnection
from support.simulator import World, simulate
from support.simulator.loop import Loop
from support.system.simulated import ENDPOINTS, NAMES, start_replicas
from support.virtual_time import in_virtual_time

TOKEN = "qrt_" + "1" * 64


@simulate(seeds=1)
async def test_a_name_that_resolves_slowly_is_still_found(world: World) -> None:
    """All names resolve slowly while the first name server is down."""
    start_replicas(world)
    asked = []
    look_up = Loop.getaddrinfo

    async def slow(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        if host in NAMES:
            asked.append(host)
            await asyncio.sleep(5)
        return await look_up(loop, host, port, **kind)

    await asyncio.sleep(2)
    with mock.patch.object(Loop, "getaddrinfo", slow):
        async with AsyncClient(ENDPOINTS, timeout=15) as client:
            assert await client.put("key", "value") == 1
    assert len(asked) < 10


def test_a_failed_lookup_after_the_client_has_closed_is_not_reported() -> None:
    told = mock.Mock()

    async def give_up() -> None:
        loop = asyncio.get_running_loop()
        loop.set_exception_handler(told)
        answer = loop.create_future()
        with mock.patch.object(loop, "run_in_executor", return_value=answer):
            async with AsyncClient("missing", timeout=0.01) as client:
                with pytest.raises(Unavailable):
                    await client.get("key")
        await asyncio.sleep(0.01)
        answer.set_exception(socket.gaierror(-3, "no answer"))
        await asyncio.sleep(0.01)

    asyncio.run(give_up())
    name_cache._hosts.clear()
    gc.collect()
    assert not told.called


@simulate(seeds=1)
async def test_one_of_the_addresses_of_a_name_may_be_silent(world: World) -> None:
    """This happens when IPv6 packets are dropped on the way."""
    start_replicas(world)
    world.host("silent").isolate()
    look_up = Loop.getaddrinfo

    async def both(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        names = ("silent", host) if host in NAMES else (host,)
        return [found for name in names for found in await look_up(loop, name, port, **kind)]

    await asyncio.sleep(2)
    with mock.patch.object(Loop, "getaddrinfo", both):
        async with AsyncClient(ENDPOINTS) as client:
            assert await client.put("key", "value") == 1


@simulate(seeds=1)
async def test_the_address_of_a_host_that_has_moved_is_looked_up_again(world: World) -> None:
    """This holds even if the former address was never used, because it was found too late."""
    world.host("silent").isolate()
    look_up = Loop.getaddrinfo
    asked = list[str]()

    async def moved(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        if host != "n1":
            return await look_up(loop, host, port, **kind)
        asked.append(host)
        if len(asked) == 1:
            await asyncio.sleep(5)
        return await look_up(loop, "silent" if len(asked) == 1 else host, port, **kind)

    with mock.patch.object(Loop, "getaddrinfo", moved):
        with pytest.raises(Unavailable):
            await status("n1")
        await asyncio.sleep(600)
        start_replicas(world)
        await asyncio.sleep(1)
        assert (await status("n1")).node == "n1"


def link_to_follower(version: int = messages.VERSION) -> tuple[ReplicaConnection, mock.Mock]:
    """Return a connection without TLS on which a follower has named n2, and its socket."""
    transport = mock.Mock(is_closing=bool, get_extra_info=lambda _: ("127.0.0.1", 1))
    link = ReplicaConnection(mock.Mock(), Credentials(token=TOKEN), ("n1", 7001))
    link.connection_made(transport)
    link.data_received(framing.encode(messages.Hello(version, cluster="c", leader="n2:7001")))
    link.verify(None)
    transport.reset_mock()
    return link, transport


@pytest.mark.parametrize(
    ("cluster", "leads", "is_trusted"), [("c", True, True), ("c", False, False), ("d", True, False)]
)
@in_virtual_time
async def test_the_token_passes_a_relay_only_to_the_leader_of_the_same_cluster(
    cluster: str, leads: bool, is_trusted: bool
) -> None:
    link, transport = link_to_follower()
    relaying = asyncio.create_task(link.request_relay(1))
    await asyncio.sleep(0.1)
    for hello in messages.Hello(relay=True), messages.Hello(cluster=cluster, leads=leads):
        link.data_received(framing.encode(hello))
    assert await relaying == is_trusted
    sent = b"".join(call.args[0] for call in transport.write.call_args_list)
    assert (TOKEN.encode() in sent) == is_trusted


@in_virtual_time
async def test_a_repeated_hello_measures_the_round_trip_and_is_requested_once() -> None:
    """The first response takes 0.7 s. The second one takes 1.5 s, for which two calls wait."""
    link, transport = link_to_follower()
    asyncio.get_running_loop().call_later(0.7, link.data_received, framing.encode(link.hello))
    assert await link.refresh_hello(1)
    assert link.round_trip_s == pytest.approx(0.7, abs=0.01)
    asyncio.get_running_loop().call_later(1.5, link.data_received, framing.encode(link.hello))
    assert [await link.refresh_hello(1), await link.refresh_hello(2)] == [False, True]
    assert (transport.write.call_count, link.round_trip_s) == (2, pytest.approx(1.5, abs=0.01))


@in_virtual_time
async def test_a_connection_outlasts_the_rejection_of_a_relay_but_not_a_late_relay() -> None:
    """A plain Hello rejects the request. If that Hello was an announcement, the relay follows, and
    the connection must no longer pass for one to the follower."""
    link, _ = link_to_follower()
    asyncio.get_running_loop().call_later(0.1, link.data_received, framing.encode(link.hello))
    assert (await link.request_relay(1), link.lost.is_set()) == (False, False)
    link.data_received(framing.encode(messages.Hello(relay=True)))
    assert link.lost.is_set()


@in_virtual_time
async def test_a_replica_with_another_version_is_sent_no_request() -> None:
    link, transport = link_to_follower(messages.VERSION + 1)
    assert not await link.refresh_hello(1)
    assert not transport.write.called


@in_virtual_time
async def test_an_upload_explains_a_timeout_only_until_its_response_or_its_links_end() -> None:
    link, _ = link_to_follower()
    for message in messages.Receiving(), messages.Pong(0), messages.Receiving():
        link.data_received(framing.encode(message))
        assert link.is_uploading == (message == messages.Receiving())
    link.abort()
    assert not link.is_uploading
