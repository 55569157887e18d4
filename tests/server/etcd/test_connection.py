"""Connections to the port for etcd's API take turns, and count against the replica's limits."""

import asyncio
import time
from unittest import mock

import pytest

from quorate.runtime.event_loop import listen
from quorate.server import native
from quorate.server.connection_limits import HANDSHAKE_S
from quorate.server.etcd.http2 import PREFACE
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import StatusCode
from quorate.store.etcd.schema import Method
from support.server.etcd_wire import ADDRESS, Front, GrpcClient, on_simulated_host
from support.simulator import World, simulate

PUT = schema.PutRequest(key=b"key")


def test_a_connection_that_never_begins_is_closed_and_an_idle_one_is_not() -> None:
    async def test(_: Front) -> None:
        idle = await GrpcClient.connect()
        began = time.monotonic()
        reader, writer = await asyncio.open_connection(*ADDRESS)
        writer.write(PREFACE[:-1])
        await asyncio.gather(reader.read(), return_exceptions=True)
        assert time.monotonic() - began == pytest.approx(HANDSHAKE_S, abs=1)
        await asyncio.sleep(600)
        assert (await idle.call(Method.PUT, PUT)).status is StatusCode.OK

    on_simulated_host(test)


@pytest.mark.parametrize("protocol", ["etcd", "native"])
def test_a_client_that_has_vanished_is_noticed(protocol: str) -> None:
    front = Front()
    handler = mock.Mock(greeting=lambda: native.messages.Hello(cluster="c", node="n", leads=True))

    async def serve() -> None:
        accept = {
            "etcd": front.listener.accept,
            "native": lambda: native.NativeConnection(handler, front.connections),
        }
        await listen(accept[protocol], *ADDRESS)
        await asyncio.Event().wait()

    async def stay_idle() -> None:
        await asyncio.sleep(1)
        _, writer = await asyncio.open_connection(*ADDRESS)
        writer.write(PREFACE if protocol == "etcd" else b"")
        await asyncio.Event().wait()

    async def scenario(world: World) -> None:
        world.host("server").run(serve)
        world.host("client").run(stay_idle)
        await asyncio.sleep(600)
        assert len(front.connections) == 1
        world.link("client", "server").drop_connections()
        await asyncio.sleep(120)
        assert len(front.connections) == 0

    simulate(scenario, seeds=1)


def test_connections_without_a_login_displace_only_each_other() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        await client.call(Method.PUT, PUT)
        strangers = []
        for _ in range(20):
            strangers.append(await GrpcClient.connect())
            await strangers[-1].call(Method.PUT, PUT, [("token", "wrong")])
        assert len(front.connections) == 8
        assert (await client.call(Method.PUT, PUT)).status is StatusCode.OK

    on_simulated_host(test, connections=8)


@pytest.mark.parametrize("hoard", ["requests", "responses", "calls"])
def test_the_client_that_hoards_memory_is_disconnected(
    hoard: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.server.connection_limits.MEMORY_CHECK_BYTES", 10_000)
    watch = schema.WatchRequest(create_request=schema.WatchCreateRequest(start_revision=1))

    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        await client.call(Method.PUT, PUT)
        greedy = await GrpcClient.connect()
        if hoard == "requests":
            await greedy.call(Method.PUT, PUT)  # it learns the sizes of the windows
            await greedy.send(greedy.open(Method.PUT), b"\0\0\x10\0\0" + bytes(250_000))
        elif hoard == "responses":
            await greedy.send(
                greedy.open(Method.RANGE), schema.RangeRequest(limit=30_000), end=True
            )
        else:
            for _ in range(40):
                await greedy.send(greedy.open(Method.WATCH), watch)
        await asyncio.sleep(1)
        assert "memory" in front.warnings()
        assert len(front.connections) == 1
        assert (await client.call(Method.PUT, PUT)).status is StatusCode.OK

    on_simulated_host(test, buffered_bytes=200_000)
