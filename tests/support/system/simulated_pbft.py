"""The shipped replicas of a PBFT cluster on simulated hosts. Some of them may lie."""

import asyncio
import secrets
import sys
from collections.abc import Awaitable, Callable, Mapping
from contextlib import AbstractContextManager
from typing import Any
from unittest import mock

from msgspec.structs import replace

from quorate import AsyncClient
from quorate.errors import DataLost, UsageError
from quorate.protocols.byzantine.pbft import state
from quorate.runtime.keys import KEY_BYTES, public_of
from quorate.server.replica import Server
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.pbft import credentials as pbft_credentials
from quorate.store.api.pbft.signed_config import new_private_key, signed_by
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.config.files import Auth, Members, Replica
from quorate.store.replication.pbft.replicator import PbftReplicator
from support.simulator import SimulationError, World, run_seed
from support.system.bootstrap import bootstrap_once

NAMES = ("n1", "n2", "n3", "n4")
WAIT_S = 10.0

Liar = Callable[[Server], None]


def with_small_window() -> AbstractContextManager[Any]:
    """Let new clusters take a checkpoint every 4 batches, so that a disk rejoins after about 20."""
    return mock.patch.multiple(pbft_credentials, CHECKPOINT_INTERVAL=4, WINDOW=8)


def remembering_clients(count: int) -> AbstractContextManager[Any]:
    """Let the table of replies be full with so many clients, instead of 256."""
    return mock.patch.object(state, "EACH_BYTES_MIN", state.LATEST_BYTES_MAX // count)


class SimulatedCluster:
    """Four replicas, which start at once. `settings` are those of cluster.toml.

    With a `root_token`, the cluster has an operator and users.

    Attributes:
        members: What clients need to know.
        servers: The latest server of each host.
        may_be_wrong: The replicas that may exit because their state is wrong.
    """

    def __init__(
        self,
        world: World,
        liars: Mapping[str, Liar] | None = None,
        *,
        root_token: str = "",
        check_invariants: bool = True,
        **settings: Any,
    ) -> None:
        self._world = world
        self._liars = liars or {}
        self._check_invariants = check_invariants
        self._keys = {name: secrets.token_bytes(KEY_BYTES) for name in NAMES}
        replicas = {
            name: Replica(f"{name}:7101", f"{name}:7001", public_of(key).hex())
            for name, key in self._keys.items()
        }
        self.members = Members(cluster="simulated", protocol="pbft", replicas=replicas, **settings)
        self.root_token = root_token
        if root_token:
            self._operator_key = new_private_key()
            self.members = signed_by(self._operator_key, self.members)
        self.servers: dict[str, Server] = {}
        self.may_be_wrong: set[str] = set()
        for name in NAMES:
            world.host(name).run(self._serve, name)

    def connection(self, token: str | None = None) -> ConnectionString:
        """The connection string with a token; by default, root's."""
        members = self.members
        token = self.root_token if token is None else token
        credentials = Credentials(token=token, operator=members.operator, epoch=members.epoch)
        return ConnectionString(tuple(members.clients().values()), members.cluster, credentials)

    def replace_key(self, name: str) -> None:
        """Sign a roster with a new key, which the replica has when it starts again."""
        self._keys[name] = secrets.token_bytes(KEY_BYTES)
        replica = replace(self.members.replicas[name], key=public_of(self._keys[name]).hex())
        replicas = self.members.replicas | {name: replica}
        self.members = signed_by(self._operator_key, replace(self.members, replicas=replicas))

    def replicator(self, name: str) -> PbftReplicator:
        """The replicator of a replica."""
        replicator = self.servers[name].replicator
        assert isinstance(replicator, PbftReplicator)
        return replicator

    async def _serve(self, name: str) -> None:
        config = self.members.of(name, self._keys[name].hex())
        config = replace(config, directory=str(self._world.host(name).directory / "data"))
        if self.root_token:
            config = replace(config, auth=Auth(hash_token(self.root_token)))
        errors: asyncio.Queue[BaseException | None] = asyncio.Queue()
        server = self.servers[name] = Server(
            config, errors.put_nowait, check_invariants=self._check_invariants
        )
        if name in self._liars:
            self._liars[name](server)
        await server.start()
        bootstrap_once(self._world.host(name), server)
        try:
            error = await errors.get()
            if isinstance(error, UsageError):  # its key was replaced
                sys.exit(str(error))
            if isinstance(error, DataLost) and name in self.may_be_wrong:
                sys.exit(str(error))
            if error is not None:
                raise error
        finally:
            await server.stop()


Work = Callable[[World, SimulatedCluster, AsyncClient], Awaitable[None]]


def beside_cluster(
    work: Work, seed: int = 0, liars: Mapping[str, Liar] | None = None, **settings: Any
) -> None:
    """Run `work` with a client on the host "client", and raise what it raises."""

    async def use(world: World, cluster: SimulatedCluster) -> None:
        async with AsyncClient(cluster.members, timeout=WAIT_S) as client:
            await work(world, cluster, client)

    async def scenario(world: World) -> None:
        await world.host("client").run(use, world, SimulatedCluster(world, liars, **settings))

    if (error := run_seed(scenario, seed).error) is not None:
        raise error.__cause__ if isinstance(error, SimulationError) and error.__cause__ else error
