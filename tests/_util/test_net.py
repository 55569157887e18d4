"""Connecting to a host that has several IP addresses. The test decides how each attempt ends."""

import asyncio
import contextlib
import socket
from collections import defaultdict
from collections.abc import Iterator
from unittest import mock

import pytest

from quorate._util import net

IPV4, IPV6 = "10.0.0.1", "2001:db8::1"


class Network:
    """Gives out sockets that connect, or fail, when the test completes `outcomes[ip]`."""

    def __init__(self) -> None:
        create_future = asyncio.get_running_loop().create_future
        self.outcomes = defaultdict[str, asyncio.Future[None]](create_future)
        self.sockets: dict[str, mock.Mock] = {}

    async def connect(self, sock: mock.Mock, address: net.Address) -> None:
        self.sockets[address[0]] = sock
        await self.outcomes[address[0]]

    async def wait_for_attempt(self, ip: str) -> None:
        while ip not in self.sockets:
            await asyncio.sleep(0)


@contextlib.contextmanager
def scripted_network() -> Iterator[Network]:
    network = Network()
    with (
        mock.patch.object(net, "STAGGER_S", 0),
        mock.patch.object(socket, "socket", lambda family, *_: mock.Mock(family=family)),
        mock.patch.object(asyncio.get_running_loop(), "sock_connect", network.connect),
    ):
        yield network


def test_a_slow_address_still_wins_after_the_next_one_has_failed() -> None:
    async def scenario() -> None:
        with scripted_network() as network:
            connecting = asyncio.create_task(net._connect_any([IPV6, IPV4], 1))
            network.outcomes[IPV4].set_exception(ConnectionRefusedError())
            await network.wait_for_attempt(IPV4)
            await asyncio.sleep(0.01)
            network.outcomes[IPV6].set_result(None)
            assert (await connecting).family == socket.AF_INET6
            assert [sock.close.called for sock in network.sockets.values()] == [False, True]

    asyncio.run(scenario())


def test_the_attempt_that_loses_leaves_no_socket_open() -> None:
    async def scenario() -> None:
        with scripted_network() as network:
            network.outcomes[IPV4].set_result(None)
            assert (await net._connect_any([IPV6, IPV4], 1)).family == socket.AF_INET
            await asyncio.sleep(0)
            assert [sock.close.called for sock in network.sockets.values()] == [True, False]

    asyncio.run(scenario())


def test_the_last_error_is_raised_if_no_address_accepts_the_connection() -> None:
    async def scenario() -> None:
        with scripted_network() as network:
            network.outcomes[IPV6].set_exception(OSError("no route to host"))
            network.outcomes[IPV4].set_exception(ConnectionRefusedError())
            with pytest.raises(ConnectionRefusedError):
                await net._connect_any([IPV6, IPV4], 1)

    asyncio.run(scenario())
