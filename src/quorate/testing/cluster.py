"""A cluster of processes for tests, whose links can be cut."""

from __future__ import annotations

import asyncio
import contextlib
import os
import subprocess
import threading
from collections.abc import Collection, Coroutine, Iterator, Mapping
from pathlib import Path
from typing import Any, TypeVar

import msgspec

from quorate._util.clock import use_boot_clock
from quorate._util.contexts import needs_with
from quorate.errors import UsageError
from quorate.kernel import NodeId
from quorate.runtime.fault_proxy import Link, Switch
from quorate.service.admin.local_cluster import READY_S, LocalCluster
from quorate.service.client.async_client import AsyncClient
from quorate.service.config import address, save_config

CLIENTS = "clients"
TCP = Path("/proc/net/tcp")
T = TypeVar("T")


class _Outside(Switch):
    """The links between clients and replicas, and those by which replicas relay clients."""

    def __init__(
        self, nodes: Collection[NodeId], processes: Mapping[NodeId, subprocess.Popen[bytes]]
    ) -> None:
        super().__init__(nodes)
        self._processes = processes

    async def _connect(
        self, link: Link, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        if not (self._open[link].is_set() and self._open[link[::-1]].is_set()):
            link = self._dialler(writer.get_extra_info("peername")[1]), link[1]
        await super()._connect(link, reader, writer)

    def _dialler(self, port: int) -> NodeId:
        """The node that connected from a port. Only Linux can tell replicas from clients."""
        if not TCP.exists():
            return CLIENTS
        rows = map(str.split, TCP.read_text().splitlines())
        sockets = {f"socket:[{row[9]}]" for row in rows if row[1].endswith(f":{port:04X}")}
        for node, process in [*self._processes.items()]:
            with contextlib.suppress(OSError):  # it has just ended
                files = Path(f"/proc/{process.pid}/fd").iterdir()
                if any(os.readlink(file) in sockets for file in files):
                    return node
        return CLIENTS


class FaultyCluster(LocalCluster):
    """A cluster of processes on this machine, which can be paused, killed and cut off.

    It uses free ports. Clients that connect to `endpoints` can be cut off, too.
    """

    def __init__(self, directory: Path, nodes: int = 3) -> None:
        super().__init__(directory, nodes, 0)
        self.names = tuple(config.node for config in self.configs)
        self._between = Switch(self.names)
        self._outside = _Outside((CLIENTS, *self.names), self.processes)
        self._cuts: list[frozenset[Link]] = []
        self._loop: asyncio.AbstractEventLoop
        self._thread: threading.Thread | None = None

    @property
    def endpoints(self) -> list[str]:
        """The addresses for clients."""
        self._begin()
        return [f"{host}:{port}" for host, port in self._outside.peers(CLIENTS).values()]

    def spawn(self) -> None:
        """Start every replica that is not running."""
        self._begin()
        super().spawn()

    def stop(self) -> None:
        """Stop every replica, and kill those that do not stop in time."""
        super().stop()
        if self._thread is not None and self._thread.is_alive():  # not in a forked child
            for switch in (self._between, self._outside):
                self._run(switch.stop())
            self._loop.call_soon_threadsafe(self._loop.stop)
            self._thread.join()
            self._thread = None
            self._loop.close()

    def clear(self) -> None:
        """Remove every key."""
        self._run(self._clear())

    async def _clear(self) -> None:
        async with AsyncClient(self.endpoints, READY_S) as client:
            items = await client.range()
            await asyncio.gather(*(client.delete(item.key) for item in items))

    @needs_with
    @contextlib.contextmanager
    def cut(self, source: str, target: str = "", *, one_way: bool = False) -> Iterator[None]:
        """Cut a link for a while: `with cluster.cut("n1", "leader"): …`.

        `source` and `target` are replicas, the "leader" or the "clients". Without `target`, all
        links of `source` are cut. With `one_way`, only data from `source` is held back. Connections
        stay open, and the data arrives afterwards, as over TCP when a network recovers.
        """
        one = self._named(source)
        others = {self._named(target)} if target else {CLIENTS, *self.names} - {one}
        links = {(one, other) for other in others}
        if not one_way:
            links |= {(other, one) for other in others}
        self._cuts.append(held := frozenset(links))
        self._run(self._apply())
        try:
            yield
        finally:
            self._cuts.remove(held)
            self._run(self._apply())

    def _named(self, node: str) -> str:
        return node if node == CLIENTS else super()._named(node)

    def _candidates(self) -> list[str]:
        """The addresses of replicas that can reach a majority. A replica that cannot may still
        believe that it leads. Links to clients do not matter."""
        pairs = {frozenset(link) for cut in self._cuts for link in cut}
        return [
            place
            for node, place in self.addresses.items()
            if 2 * sum(frozenset((node, other)) in pairs for other in self.names) < len(self.names)
        ]

    async def _apply(self) -> None:
        closed = frozenset[Link]().union(*self._cuts)
        self._between.cut(closed)
        self._outside.cut(closed)

    def _run(self, work: Coroutine[Any, Any, T]) -> T:
        if self._thread is None or not self._thread.is_alive():
            work.close()
            raise UsageError("this process did not start the cluster: do this in the one that did")
        return asyncio.run_coroutine_threadsafe(work, self._loop).result()

    def _begin(self) -> None:
        """Create the links between all, and write their addresses into the configuration files."""
        if self._thread is not None:
            return
        self._loop = asyncio.new_event_loop()
        use_boot_clock(self._loop)
        self._thread = threading.Thread(
            target=self._loop.run_forever, name="links of a cluster", daemon=True
        )
        self._thread.start()
        self._run(self._plug())
        outside = self._outside.peers(CLIENTS)
        for path, config in zip(self.paths, self.configs, strict=True):
            between = self._between.peers(config.node)
            replicas = {
                name: msgspec.structs.replace(
                    replica,
                    peer="{}:{}".format(*between[name]),
                    client="{}:{}".format(*outside[name]),
                )
                if name != config.node
                else replica
                for name, replica in config.replicas.items()
            }
            changed = msgspec.structs.replace(config, directory=config.node, replicas=replicas)
            save_config(changed, path)

    async def _plug(self) -> None:
        await self._between.start()
        await self._outside.start()
        for config in self.configs:
            me: NodeId = config.node
            self._between.plug(me, address(config.replicas[me].peer))
            self._outside.plug(me, address(config.replicas[me].client))
