"""The last known addresses of a host, with the test as the name server."""

import asyncio
import contextlib
import socket
import ssl
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

import pytest

from quorate._util.name_cache import has_moved, is_confirmed, remember, resolve, wait_for_lookup
from quorate._util.net import connect_tcp
from quorate._util.tls import TlsLayer
from support.simulator.loop import Loop
from support.virtual_time import in_virtual_time
from support.waiting import HANG_S


class NameServer:
    """Responds with `ip` after `delay_s`, or with the error `errno` if `ip` is empty."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.ip = "10.0.0.1"
        self.delay_s = 0.001
        self.errno = socket.EAI_AGAIN
        self.queries = 0
        monkeypatch.setattr(Loop, "getaddrinfo", self._respond)

    async def _respond(self, *_: Any, **__: Any) -> list[Any]:
        self.queries += 1
        await asyncio.sleep(self.delay_s)
        if not self.ip:
            raise socket.gaierror(self.errno, "the lookup has failed")
        return [(0, 0, 0, "", (self.ip, 0, 0, 2 if self.ip.startswith("fe80") else 0))]


@in_virtual_time
async def test_the_last_address_serves_during_an_outage_but_a_new_one_wins(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    server = NameServer(monkeypatch)
    assert (await resolve("db"), is_confirmed("db", "10.0.0.1")) == (["10.0.0.1"], True)
    server.ip = ""
    assert (await resolve("db"), is_confirmed("db", "10.0.0.1")) == (["10.0.0.1"], False)
    with pytest.raises(socket.gaierror):
        await resolve("another")
    server.ip = "fe80::1"
    assert await resolve("db") == ["fe80::1%2"]
    assert (is_confirmed("db", "fe80::1"), is_confirmed("db", "10.0.0.1")) == (True, False)


@pytest.mark.parametrize("errno", [socket.EAI_NONAME, socket.EAI_NODATA])
@in_virtual_time
async def test_a_withdrawn_address_is_forgotten(
    monkeypatch: pytest.MonkeyPatch, errno: int
) -> None:
    """DNS says that the host has no address. A later outage must not bring the old one back."""
    server = NameServer(monkeypatch)
    await resolve("db")
    server.ip = ""
    for error in errno, socket.EAI_AGAIN:
        server.errno = error
        with pytest.raises(socket.gaierror):
            await resolve("db")
        await wait_for_lookup("db")  # only the result of a lookup that has succeeded is reused


@in_virtual_time
async def test_a_withdrawn_address_serves_only_a_caller_that_verifies_its_peer(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """On Red Hat's systems, an outage of DNS looks like a withdrawal. The address then counts as
    unconfirmed, and serves all callers again once DNS is back."""
    server = NameServer(monkeypatch)
    await resolve("db")
    server.ip, server.errno = "", socket.EAI_NONAME
    assert await resolve("db", is_authenticated=True) == ["10.0.0.1"]
    assert not is_confirmed("db", "10.0.0.1")
    with pytest.raises(socket.gaierror):
        await resolve("db")
    server.ip = "10.0.0.2"
    assert await resolve("db") == ["10.0.0.2"]


@pytest.mark.parametrize("uses_tls", [False, True])
def test_only_tls_dials_a_withdrawn_address(
    monkeypatch: pytest.MonkeyPatch, uses_tls: bool
) -> None:
    """The server at the former address may be a stranger, which must get no plaintext."""

    async def dial(port: int) -> None:
        protocol: asyncio.Protocol = asyncio.Protocol()
        if uses_tls:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            protocol = TlsLayer(protocol, context, "db", on_error=lambda _: None)
        (await connect_tcp(protocol, ("db", port), HANG_S)).abort()

    async def main(port: int) -> None:
        found = [(0, 0, 0, "", ("127.0.0.1", 0))]
        gone = socket.gaierror(socket.EAI_NONAME, "unknown host")
        monkeypatch.setattr(socket, "getaddrinfo", mock.Mock(side_effect=[found, gone, gone]))
        await resolve("db")
        with contextlib.suppress(socket.gaierror):
            await resolve("db")
        await wait_for_lookup("db")
        with contextlib.nullcontext() if uses_tls else pytest.raises(socket.gaierror):
            await dial(port)

    with socket.create_server(("127.0.0.1", 0)) as server:
        asyncio.run(main(server.getsockname()[1]))


@in_virtual_time
async def test_a_slow_lookup_delays_only_a_host_without_an_address(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Each lookup takes 5 s. Later calls wait for 0.1 s, and share the lookup that is running."""
    server, clock = NameServer(monkeypatch), asyncio.get_running_loop().time
    server.delay_s = 5
    assert await resolve("db") == ["10.0.0.1"]
    server.ip, began_at = "10.0.0.2", clock()
    assert [await resolve("db"), await resolve("db")] == [["10.0.0.1"]] * 2
    assert clock() - began_at < 0.3
    assert (server.queries, is_confirmed("db", "10.0.0.1")) == (2, False)
    for _ in range(2):  # the second time, no lookup is running
        await wait_for_lookup("db")
        assert is_confirmed("db", "10.0.0.2")
    assert await resolve("db") == ["10.0.0.2"]


@in_virtual_time
async def test_a_name_is_looked_up_in_advance_once_and_an_ip_address_never(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    server = NameServer(monkeypatch)
    for name in "db", "db", "10.0.0.7", "::1":
        await remember(name)
    assert (await resolve("::1"), is_confirmed("::1", "::1")) == (["::1"], True)
    assert not await has_moved("0:0::1", "::1")  # the socket spells the address differently
    assert server.queries == 1
    server.ip = ""
    await remember("another")
    assert await resolve("db") == ["10.0.0.1"]


def test_a_lookup_does_not_need_the_default_executor() -> None:
    """The program may have filled that executor. Here, it accepts no work at all."""

    async def look_up() -> list[str]:
        with ThreadPoolExecutor() as executor:
            asyncio.get_running_loop().set_default_executor(executor)
        return await resolve("localhost")

    assert {"127.0.0.1", "::1"} & set(asyncio.run(look_up()))
