"""A proxy that counts round trips. It is a process of its own, whose CPU time is not measured."""

import asyncio
import contextlib
import multiprocessing
import socket
from collections.abc import Iterator
from typing import Any

_PROCESSES = multiprocessing.get_context("spawn")


class RoundTrips:
    """Counts how often a client sends after its server has responded, on all its proxies.

    Requests that are in flight together count once, as they cost the caller one wait.
    """

    def __init__(self) -> None:
        self._counts: list[Any] = []

    @property
    def count(self) -> int:
        return sum(count.value for count in self._counts)

    @contextlib.contextmanager
    def proxy(self, port: int) -> Iterator[int]:
        """Yield a port of loopback that leads to the given one."""
        self._counts.append(count := _PROCESSES.RawValue("q"))
        with socket.create_server(("127.0.0.1", 0)) as listener:
            process = _PROCESSES.Process(target=_run, args=(listener, port, count), daemon=True)
            process.start()
            try:
                yield listener.getsockname()[1]
            finally:
                process.kill()


def _run(listener: socket.socket, port: int, count: Any) -> None:
    async def connect(*client: Any) -> None:
        was_answered = True

        async def forward(reader: Any, writer: Any, is_request: bool) -> None:
            nonlocal was_answered
            with contextlib.closing(writer), contextlib.suppress(ConnectionError):
                while data := await reader.read(1 << 20):
                    count.value += is_request and was_answered
                    was_answered = not is_request
                    writer.write(data)
                    await writer.drain()

        server = await asyncio.open_connection("127.0.0.1", port)
        client[1].get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        await asyncio.gather(
            forward(client[0], server[1], True), forward(server[0], client[1], False)
        )

    async def serve() -> None:
        await (await asyncio.start_server(connect, sock=listener)).serve_forever()

    asyncio.run(serve())
