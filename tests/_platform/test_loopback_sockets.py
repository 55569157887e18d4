"""The socket of a folder on Windows, which admits only those who can read its file."""

import asyncio
import contextlib
import socket
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from quorate._platform import loopback_sockets
from quorate._platform.loopback_sockets import HOST, SECRET_BYTES, Listener, read_endpoint
from support.waiting import HANG_S


class Greeter(asyncio.Protocol):
    def connection_made(self, transport: asyncio.Transport) -> None:
        transport.write(b"hello")
        transport.close()


@contextlib.asynccontextmanager
async def listening(path: Path) -> AsyncIterator[None]:
    async with asyncio.timeout(HANG_S):
        with contextlib.closing(await loopback_sockets.listen(Greeter, path)):
            yield


async def response_to(secret: bytes, path: Path) -> bytes:
    reader, writer = await asyncio.open_connection(HOST, read_endpoint(path).port)
    with contextlib.closing(writer):
        writer.write(secret)
        return await reader.read()


def test_only_a_client_that_has_read_the_private_file_is_served(tmp_path: Path) -> None:
    async def main(path: Path) -> None:
        async with listening(path):
            assert path.stat().st_mode & 0o777 == 0o600
            assert await response_to(bytes(SECRET_BYTES), path) == b""
            reader = asyncio.StreamReader()
            transport = await loopback_sockets.connect(asyncio.StreamReaderProtocol(reader), path)
            assert await reader.read() == b"hello"
            transport.close()

    asyncio.run(main(tmp_path / "socket"))


def test_the_oldest_unauthenticated_connection_is_evicted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def main(path: Path) -> None:
        async with listening(path):
            reader, writer = await asyncio.open_connection(HOST, read_endpoint(path).port)
            assert (await response_to(read_endpoint(path).client_secret, path)).endswith(b"hello")
            assert await reader.read() == b""
            writer.close()

    monkeypatch.setattr(loopback_sockets, "UNAUTHENTICATED_MAX", 1)
    asyncio.run(main(tmp_path / "socket"))


def test_a_client_rejects_a_listener_that_lacks_the_secret(tmp_path: Path) -> None:
    async def main(path: Path, impostor: socket.socket) -> None:
        async def respond(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            writer.write(await reader.readexactly(SECRET_BYTES))
            writer.close()

        with contextlib.closing(await asyncio.start_server(respond, sock=impostor)):
            with pytest.raises(ConnectionResetError, match="does not serve"):
                await loopback_sockets.connect(asyncio.Protocol(), path)
            with pytest.raises(ConnectionResetError, match="does not serve"):
                await asyncio.to_thread(loopback_sockets.connect_blocking, path, HANG_S)

    path = tmp_path / "socket"
    asyncio.run(main(path, Listener(path, authenticates=True)))


def test_the_file_of_a_dead_listener_is_not_used(tmp_path: Path) -> None:
    with Listener(tmp_path / "socket", authenticates=True) as listener:
        assert read_endpoint(tmp_path / "socket") == listener.endpoint
    with pytest.raises(ConnectionRefusedError):
        read_endpoint(tmp_path / "socket")
