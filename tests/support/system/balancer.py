"""A TCP load balancer for simulated hosts, which gives a whole cluster one address."""

import asyncio
import contextlib
from collections import deque
from collections.abc import Iterable

from support.simulator import World

BALANCER = "balancer"


class Balancer:
    """Gives each connection to the next replica in turn, without checking its health.

    Attributes:
        address: The address for clients.
        order: The replicas, beginning with the one that gets the next connection.
        connections: The number of connections that clients have opened.
    """

    def __init__(self, world: World, replicas: Iterable[str], port: int = 7001) -> None:
        self.address = f"{BALANCER}:{port}"
        self.order = deque(replicas)
        self.connections = 0
        self._port = port
        world.host(BALANCER).run(self._listen)

    async def _listen(self) -> None:
        await (await asyncio.start_server(self._serve, BALANCER, self._port)).serve_forever()

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.connections += 1
        self.order.rotate(-1)
        with contextlib.suppress(OSError), contextlib.closing(writer):
            from_replica, to_replica = await asyncio.open_connection(self.order[-1], self._port)
            await asyncio.gather(_copy(reader, to_replica), _copy(from_replica, writer))


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.suppress(OSError), contextlib.closing(writer):
        while data := await reader.read(1 << 16):
            writer.write(data)
