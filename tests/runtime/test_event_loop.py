"""What nodes require of the event loop."""

from __future__ import annotations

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
