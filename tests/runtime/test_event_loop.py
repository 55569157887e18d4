"""What nodes require of the event loop."""

import asyncio
import errno
import os
import socket
from typing import Any

import pytest

from quorate.runtime.event_loop import listen


def test_a_server_without_a_socket_is_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    """Older versions of asyncio return a server that does not listen."""

    def no_files(*_: Any) -> None:
        raise OSError(errno.EMFILE, "no files")

    async def start() -> None:
        monkeypatch.setattr(socket, "socket", no_files)
        await listen(asyncio.Protocol, "127.0.0.1", 0)

    with pytest.raises(OSError, match=rf"{os.strerror(errno.EMFILE)}|127\.0\.0\.1"):
        asyncio.run(start())


@pytest.mark.parametrize("has_own", [True, False])
def test_an_address_of_the_name_that_the_machine_lacks_is_skipped(
    monkeypatch: pytest.MonkeyPatch, has_own: bool
) -> None:
    """Such as ::1 for localhost, in a container without IPv6."""
    resolve = socket.getaddrinfo
    addresses = ["192.0.2.1", *["127.0.0.1"] * has_own]

    def getaddrinfo(host: str, *arguments: Any) -> list[Any]:
        hosts = addresses if host == "replica" else [host]
        return [found for each in hosts for found in resolve(each, *arguments)]

    async def bound() -> list[str]:
        async with await listen(asyncio.Protocol, "replica", 0) as server:
            return [each.getsockname()[0] for each in server.sockets]

    monkeypatch.setattr(socket, "getaddrinfo", getaddrinfo)
    if has_own:
        assert asyncio.run(bound()) == ["127.0.0.1"]
    else:
        with pytest.raises(OSError, match=r"192\.0\.2\.1"):
            asyncio.run(bound())
