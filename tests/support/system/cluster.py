"""Replicas of PBFT in the test's own process."""

import contextlib
from collections.abc import AsyncIterator, Mapping
from functools import partial
from pathlib import Path

from quorate.admin.setup.local_cluster_configs import prepare
from quorate.cli.service.serve import as_byzantine
from quorate.kernel import NodeId
from quorate.server.replica import Server
from quorate.store.config.files import CLUSTER_FILE, Members, load_config, load_members
from support.servers.ports import free_port
from support.system.bootstrap import bootstrap


class Replicas:
    """PBFT replicas in this process. Some may be traitors, given by the name of a strategy."""

    def __init__(self, members: Members, servers: dict[NodeId, Server]) -> None:
        self.members, self.servers = members, servers

    def sent(self) -> int:
        """How many protocol messages the replicas have sent, to each other and to clients."""
        counts = [server.node.transport.sent for server in self.servers.values()]
        return sum(sent.total() - sent["StoreLabel"] for sent in counts)


@contextlib.asynccontextmanager
async def replicas(
    directory: Path,
    traitors: Mapping[NodeId, str] | None = None,
    nodes: int = 4,
    signed: bool = False,
    recorded: bool = False,
) -> AsyncIterator[Replicas]:
    """Run replicas until the context ends."""
    servers = {}
    for path in prepare(directory, nodes, free_port(nodes), "pbft", signed):
        config = load_config(path)
        wrap_actor = None
        if config.node in (traitors or {}):
            names = tuple(sorted(config.replicas))
            wrap_actor = partial(as_byzantine, name=(traitors or {})[config.node], replicas=names)
        record = path.with_suffix(".trace") if recorded else None
        servers[config.node] = Server(config, lambda _: None, record, wrap_actor)
    for server in servers.values():
        await server.start()
    await bootstrap(servers.values())
    try:
        yield Replicas(load_members(directory / CLUSTER_FILE), servers)
    finally:
        for server in servers.values():
            await server.stop()
