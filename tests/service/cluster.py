"""Ports and clusters for tests."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import os
import secrets
import socket
import time
from collections.abc import AsyncIterator, Callable, Mapping
from functools import partial
from pathlib import Path

from quorate.cli.service.serve import as_traitor
from quorate.kernel import NodeId
from quorate.service.admin.bootstrap import prepare
from quorate.service.api.messages import Report
from quorate.service.client.rpc.admin import collect_reports
from quorate.service.config import CLUSTER_FILE, Members, load_config, load_members
from quorate.service.server.replica import Server
from service.counting import HANG_S

# Below the ports that the system assigns, and different for each process that runs tests.
_worker = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
_ports = range(20_000 + _worker * 3_000, 22_800 + _worker * 3_000, 7)
# A port stays free until a replica has started, so two runs of pytest must not begin at the same.
_starts = itertools.islice(itertools.cycle(_ports), secrets.randbelow(len(_ports)), None)


def free_port(count: int = 3) -> int:
    """A port that is free, as are the ones next to it and those 100 and 200 above."""
    for port in _starts:
        if all(_is_free(port + i + offset) for i in range(count) for offset in (0, 100, 200)):
            return port
    raise AssertionError("unreachable: the ports repeat forever")


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


class Replicas:
    """PBFT replicas in this process. Some may be traitors, given by the name of a strategy."""

    def __init__(self, members: Members, servers: dict[NodeId, Server]) -> None:
        self.members, self.servers = members, servers

    def sent(self) -> int:
        """How many messages the replicas have sent, to each other and to clients."""
        return sum(server.node.transport.sent.total() for server in self.servers.values())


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
            wrap_actor = partial(as_traitor, name=(traitors or {})[config.node], replicas=names)
        record = path.with_suffix(".trace") if recorded else None
        servers[config.node] = Server(config, lambda _: None, record, wrap_actor)
    for server in servers.values():
        await server.start()
    try:
        yield Replicas(load_members(directory / CLUSTER_FILE), servers)
    finally:
        for server in servers.values():
            await server.stop()


def wait_for_report(endpoint: str, wanted: Callable[[Report], bool] = lambda _: True) -> Report:
    """The status of a replica, once it answers and `wanted` accepts it."""
    deadline = time.monotonic() + HANG_S
    while time.monotonic() < deadline:
        for report in asyncio.run(collect_reports([endpoint], HANG_S)):
            if wanted(report):
                return report
        time.sleep(0.05)
    raise AssertionError(f"{endpoint} has not reached the wanted state after {HANG_S} s")
