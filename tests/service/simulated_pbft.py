"""The shipped replicas of a PBFT cluster on simulated hosts. Some of them may lie."""

from __future__ import annotations

import asyncio
import secrets
from collections.abc import Callable, Mapping
from typing import Any

from msgspec.structs import replace

from quorate.runtime.keys import KEY_BYTES, public_of
from quorate.service.config import Members, Replica
from quorate.service.replication.pbft.backend import PbftBackend
from quorate.service.server.replica import Server
from quorate.testing import World

NAMES = ("n1", "n2", "n3", "n4")

Liar = Callable[[Server], None]


class SimulatedCluster:
    """Four replicas, which start at once. `settings` are those of cluster.toml.

    Attributes:
        members: What clients need to know.
        servers: The latest server of each host.
    """

    def __init__(
        self, world: World, liars: Mapping[str, Liar] | None = None, **settings: Any
    ) -> None:
        self._world = world
        self._liars = liars or {}
        self._keys = {name: secrets.token_bytes(KEY_BYTES) for name in NAMES}
        replicas = {
            name: Replica(f"{name}:7101", f"{name}:7001", public_of(key).hex())
            for name, key in self._keys.items()
        }
        self.members = Members(cluster="simulated", protocol="pbft", replicas=replicas, **settings)
        self.servers: dict[str, Server] = {}
        for name in NAMES:
            world.host(name).run(self._serve, name)

    def backend(self, name: str) -> PbftBackend:
        """The backend of a replica."""
        backend = self.servers[name].backend
        assert isinstance(backend, PbftBackend)
        return backend

    async def _serve(self, name: str) -> None:
        config = self.members.of(name, self._keys[name].hex())
        config = replace(config, directory=str(self._world.host(name).directory / "data"))
        errors: asyncio.Queue[BaseException | None] = asyncio.Queue()
        server = self.servers[name] = Server(config, errors.put_nowait)
        if name in self._liars:
            self._liars[name](server)
        await server.start()
        try:
            if (error := await errors.get()) is not None:
                raise error
        finally:
            await server.stop()
