"""Links that can be cut."""

import asyncio
import gc
import socket
import warnings
from collections.abc import Awaitable, Callable

import pytest

from quorate.runtime import run
from quorate.runtime.fault_proxy import HOST, FaultProxy

Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]


def linked(scenario: Callable[[FaultProxy, Streams, Streams], Awaitable[None]]) -> None:
    """Run a scenario with two nodes, after a has dialled b."""

    async def main() -> None:
        proxy = FaultProxy(("a", "b"))
        await proxy.start()
        answered: asyncio.Queue[Streams] = asyncio.Queue()
        server = await asyncio.start_server(lambda *ends: answered.put_nowait(ends), HOST, 0)
        dialled = await asyncio.open_connection(*proxy.peers("a")["b"])
        proxy.register("b", server.sockets[0].getsockname()[:2])
        other = await answered.get()
        await scenario(proxy, dialled, other)
        await proxy.stop()
        assert await dialled[0].read() == b""  # the connection is closed
        for _, writer in (dialled, other):
            writer.close()
            await writer.wait_closed()
        server.close()

    run(main())


def test_data_is_passed_on_in_both_directions() -> None:
    async def scenario(_: FaultProxy, a: Streams, b: Streams) -> None:
        a[1].write(b"ping")
        assert await b[0].readexactly(4) == b"ping"
        b[1].write(b"pong")
        assert await a[0].readexactly(4) == b"pong"

    linked(scenario)


def test_a_cut_link_carries_nothing_until_it_is_healed() -> None:
    async def scenario(proxy: FaultProxy, a: Streams, b: Streams) -> None:
        proxy.partition(("a",), ("b",))
        a[1].write(b"lost?")
        reading = asyncio.ensure_future(b[0].readexactly(5))
        await asyncio.sleep(0.05)
        assert not reading.done()
        proxy.cut(())
        assert await reading == b"lost?"

    linked(scenario)


def test_a_link_can_be_cut_in_one_direction() -> None:
    async def scenario(proxy: FaultProxy, a: Streams, b: Streams) -> None:
        proxy.cut([("a", "b")])
        a[1].write(b"late")
        b[1].write(b"now")
        assert await a[0].readexactly(3) == b"now"
        reading = asyncio.ensure_future(b[0].readexactly(4))
        await asyncio.sleep(0.05)
        assert not reading.done()
        reading.cancel()

    linked(scenario)


def test_closing_one_end_closes_the_other() -> None:
    async def scenario(_: FaultProxy, a: Streams, b: Streams) -> None:
        b[1].close()
        assert await a[0].read() == b""

    linked(scenario)


@pytest.mark.parametrize("turns", range(7))
def test_a_stop_closes_a_connection_that_is_being_accepted(turns: int) -> None:
    async def connect_and_stop(client: socket.socket) -> None:
        proxy = FaultProxy(("a", "b"))
        await proxy.start()
        client.connect(proxy.peers("a")["b"])
        for _ in range(turns):
            await asyncio.sleep(0)
        await proxy.stop()

    with socket.socket() as client, warnings.catch_warnings(record=True) as unclosed:
        warnings.simplefilter("always", ResourceWarning)
        loop = asyncio.new_event_loop()  # as in FaultyCluster, nothing runs after the stop
        loop.run_until_complete(connect_and_stop(client))
        loop.close()
        gc.collect(1)
    assert [str(each.message) for each in unclosed] == []
