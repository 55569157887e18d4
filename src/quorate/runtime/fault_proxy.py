"""A TCP proxy between the nodes on one machine, whose links can be cut.

Nodes connect to the proxy, which forwards their data. A link that is cut carries no data, but
neither end is told. Connections stay open, and the data arrives after the link is restored, as over
TCP when a network recovers in time.
"""

import asyncio
import contextlib
from collections.abc import Callable, Collection, Iterable

from quorate._util.net import Address
from quorate.kernel import NodeId

HOST = "127.0.0.1"
CHUNK_BYTES = 1 << 16
ACCEPT_ITERATIONS = 4
"""The loop iterations in which an accepted connection reaches its handler and is closed."""

Link = tuple[NodeId, NodeId]
"""From one node to another."""

_Acceptor = Callable[[asyncio.StreamReader, asyncio.StreamWriter], None]


class FaultProxy:
    """The links between these nodes. Connections to a node wait until `register` has given its
    address."""

    def __init__(self, nodes: Collection[NodeId]) -> None:
        links = [(src, to) for src in nodes for to in nodes if src != to]
        self._open = {link: asyncio.Event() for link in links}
        self._addresses: dict[NodeId, asyncio.Future[Address]] = {}
        self._nodes = nodes
        self._servers: dict[Link, asyncio.Server] = {}
        self._ports = dict.fromkeys(links, 0)
        self._connections: set[asyncio.Task[None]] = set()
        self._is_stopped = False

    async def start(self) -> None:
        """Listen on one port for each link. The ports stay the same after a restart."""
        loop = asyncio.get_running_loop()
        self._addresses = {node: loop.create_future() for node in self._nodes}
        self._open = {link: asyncio.Event() for link in self._ports}  # for this event loop
        self._is_stopped = False
        self.cut(())
        for link, port in self._ports.items():
            server = await asyncio.start_server(self._acceptor(link), HOST, port)
            self._servers[link] = server
            self._ports[link] = server.sockets[0].getsockname()[1]

    def register(self, node: NodeId, address: Address) -> None:
        """Set the real address of a node."""
        self._addresses[node].set_result(address)

    def peers(self, node: NodeId) -> dict[NodeId, Address]:
        """The addresses at which a node reaches the others."""
        return {
            to: server.sockets[0].getsockname()[:2]
            for (src, to), server in self._servers.items()
            if src == node
        }

    def cut(self, links: Iterable[Link]) -> None:
        """Cut these links, and restore all others."""
        closed = frozenset(links)
        for link, is_open in self._open.items():
            if link in closed:
                is_open.clear()
            else:
                is_open.set()

    def partition(self, *sides: Collection[NodeId]) -> None:
        """Cut the links between nodes on different sides, and restore all others."""
        side = {node: number for number, members in enumerate(sides) for node in members}
        self.cut((src, to) for src, to in self._open if side[src] != side[to])

    async def stop(self) -> None:
        """Close everything."""
        self._is_stopped = True
        # asyncio takes several loop iterations from accepting a connection to its handler.
        # If the server is closed or the handler's task is cancelled in between, nothing closes the
        # connection. So stop accepting first, and let those that are under way reach a handler.
        with contextlib.suppress(NotImplementedError):  # the event loop of Windows has no readers
            for server in self._servers.values():
                for listener in server.sockets:
                    asyncio.get_running_loop().remove_reader(listener.fileno())
        for _ in range(ACCEPT_ITERATIONS):
            await asyncio.sleep(0)
        for server in self._servers.values():
            server.close()
        for task in self._connections:
            task.cancel()
        await asyncio.gather(*self._connections, return_exceptions=True)

    def _acceptor(self, link: Link) -> _Acceptor:
        def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            if self._is_stopped:  # accepted just before `stop`
                return writer.close()
            task = asyncio.ensure_future(self._connect(link, reader, writer))
            self._connections.add(task)
            task.add_done_callback(self._connections.discard)

        return answer

    async def _connect(
        self, link: Link, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        src, to = link
        with contextlib.suppress(OSError), contextlib.closing(writer):
            address = await asyncio.shield(self._addresses[to])
            upstream, upstream_writer = await asyncio.open_connection(*address)
            with contextlib.closing(upstream_writer):
                ways = (
                    self._carry((src, to), reader, upstream_writer),
                    self._carry((to, src), upstream, writer),
                )
                tasks = [asyncio.ensure_future(way) for way in ways]
                try:
                    await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
                finally:
                    for task in tasks:
                        task.cancel()
                    await asyncio.gather(*tasks, return_exceptions=True)

    async def _carry(
        self, link: Link, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        """Forward one direction of a connection until either end closes it."""
        while data := await reader.read(CHUNK_BYTES):
            await self._open[link].wait()
            writer.write(data)
            await writer.drain()
