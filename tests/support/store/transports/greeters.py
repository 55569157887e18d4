"""Replicas that only greet, and a search for their leader that a test drives."""

import asyncio
import contextlib
from typing import Any
from unittest import mock

import msgspec

from quorate.store.api.framing import FrameReader, encode
from quorate.store.api.messages import FromClient, Hello
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import ReplicaConnection
from quorate.store.transports.native.leader_search import LeaderSearch
from support.simulator import World


class Greeter:
    """A replica that only greets. The test may change its Hello at any time.

    Attributes:
        connections: How many connections it has accepted.
        open: How many of those are still open.
        received: The Hellos of its clients.
        hangs_on_relay: Whether it ignores a request for a relay, instead of closing the connection.
        relayed_hello: The leader's Hello, if this replica accepts such requests.
    """

    def __init__(self, world: World, name: str, **fields: Any) -> None:
        self.hello = Hello(node=name, **fields)
        self.connections = self.open = 0
        self.received: list[Hello] = []
        self.hangs_on_relay = False
        self.relayed_hello: Hello | None = None
        self._writers: list[asyncio.StreamWriter] = []
        self.host = world.host(name)
        self.host.run(self._serve, name)

    def change(self, **fields: Any) -> None:
        self.hello = msgspec.structs.replace(self.hello, **fields)

    async def announce(self, **fields: Any) -> None:
        """Change the Hello, and wait until all clients have received it."""

        async def send() -> None:
            for writer in self._writers:
                writer.write(encode(self.hello))

        self.change(**fields)
        await self.host.run(send)
        await asyncio.sleep(0.01)

    @property
    def was_asked_to_relay(self) -> bool:
        return any(hello.relay for hello in self.received)

    async def _serve(self, name: str) -> None:
        await (await asyncio.start_server(self._greet, name, 7001)).serve_forever()

    async def _greet(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.connections += 1
        self.open += 1
        self._writers.append(writer)
        try:
            await self._respond(reader, writer)
        finally:
            self.open -= 1
            self._writers.remove(writer)

    async def _respond(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        frames = FrameReader()
        with contextlib.closing(writer), contextlib.suppress(ConnectionError):
            writer.write(encode(self.hello))
            while data := await reader.read(4096):
                for body in frames.feed(data):
                    self.received.append(hello := msgspec.msgpack.decode(body, type=FromClient))
                    if hello.relay and self.relayed_hello:
                        writer.write(encode(Hello(relay=True)) + encode(self.relayed_hello))
                    elif hello.relay and not self.hangs_on_relay:
                        return
                    if hello.repeat:
                        writer.write(encode(self.hello))


class Search(LeaderSearch):
    """A search of these hosts, whose passes the test makes."""

    def __init__(self, *hosts: str, pin: ClusterPin | None = None) -> None:
        super().__init__([(host, 7001) for host in hosts], pin or ClusterPin())
        self.on_announcement = mock.Mock()

    async def find_link(self, passes: int) -> ReplicaConnection | None:
        """Make passes at intervals of 0.1 s. Returns the link to the leader, if one is found."""
        for _ in range(passes):
            await asyncio.sleep(0.1)
            self._redirected_at += 0.1  # a client with a call follows a redirect without this delay
            if (link := await self.connect(lambda *_: None)) is not None:
                self.on_link_in_use(link)
                return link
        return None

    async def passes(self, count: int) -> str | None:
        """Call `find_link`, and close the link. Returns the name of the leader, if one is found."""
        if (link := await self.find_link(count)) is None:
            return None
        link.abort()
        return link.hello.node


def members(*names: str) -> dict[str, Any]:
    return {"members": {name: f"{name}:7001" for name in names}, "members_version": 1}
