"""A cluster of processes for tests, whose links can be cut."""

import asyncio
import contextlib
import os
import subprocess
import threading
from collections.abc import Collection, Coroutine, Iterator, Mapping
from pathlib import Path
from typing import Any

import msgspec

from quorate._util.clock import use_boot_clock
from quorate._util.contexts import needs_with
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.admin.setup.supervisor import LEADER_TIMEOUT_S
from quorate.client.async_client import AsyncClient
from quorate.errors import UsageError
from quorate.kernel import NodeId
from quorate.runtime.fault_proxy import FaultProxy, Link
from quorate.store.config.addresses import address
from quorate.store.config.files import save_config

CLIENTS = "clients"
TCP_SOCKETS = Path("/proc/net/tcp")


class _ClientProxy(FaultProxy):
    """The proxy for connections to the client ports, both from clients and from other replicas."""

    def __init__(
        self, nodes: Collection[NodeId], processes: Mapping[NodeId, subprocess.Popen[bytes]]
    ) -> None:
        super().__init__(nodes)
        self._processes = processes

    async def _connect(
        self, link: Link, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        if not (self._open[link].is_set() and self._open[link[::-1]].is_set()):
            link = self._origin(writer.get_extra_info("peername")[1]), link[1]
        await super()._connect(link, reader, writer)

    def _origin(self, port: int) -> NodeId:
        """Return the replica that connected from `port`, or CLIENTS if no replica did.

        The owner of a port is known only on Linux. Elsewhere, the result is always CLIENTS.
        """
        if not TCP_SOCKETS.exists():
            return CLIENTS
        rows = map(str.split, TCP_SOCKETS.read_text().splitlines())
        sockets = {f"socket:[{row[9]}]" for row in rows if row[1].endswith(f":{port:04X}")}
        for node, process in [*self._processes.items()]:
            with contextlib.suppress(OSError):  # the process has just exited
                files = Path(f"/proc/{process.pid}/fd").iterdir()
                if any(os.readlink(file) in sockets for file in files):
                    return node
        return CLIENTS


class FaultyCluster(LocalCluster):
    """A `LocalCluster` on free ports, with support for network partitions.

    All traffic passes through proxies in this process, including that of clients that connect to
    `endpoints`. The pytest fixture `quorate_cluster` provides a running `FaultyCluster`.

    Args:
        directory: The directory for the configuration, data and logs of the replicas.
        nodes: The number of replicas.
        secure: Whether to enable TLS and authentication. Clients then need `connection_string`.
        etcd: Whether the replicas also serve etcd's API. etcd clients connect to `etcd_endpoints`
            without a proxy, so partitions do not affect them. They must not use the addresses in
            the member list.

    Attributes:
        names: The names of the replicas: "n1", "n2", and so on.

    Example:
        >>> from quorate.testing import FaultyCluster
        >>> with FaultyCluster("data") as cluster:
        ...     former = cluster.leader()
        ...     with cluster.partition(former):
        ...         cluster.leader() == former
        False
    """

    def __init__(
        self,
        directory: str | os.PathLike[str],
        nodes: int = 3,
        *,
        secure: bool = False,
        etcd: bool = False,
    ) -> None:
        super().__init__(directory, nodes, 0, secure=secure, etcd=etcd)
        self.names: tuple[str, ...] = tuple(config.node for config in self.configs)
        self._peer_proxy = FaultProxy(self.names)
        self._client_proxy = _ClientProxy((CLIENTS, *self.names), self.processes)
        self._cuts: list[frozenset[Link]] = []
        self._loop: asyncio.AbstractEventLoop  # runs the proxies, in `_thread`
        self._thread: threading.Thread | None = None

    @property
    def endpoints(self) -> list[str]:
        """The addresses to pass to a client. Connections to them go through the proxies."""
        self._start_proxies()
        return [f"{host}:{port}" for host, port in self._client_proxy.peers(CLIENTS).values()]

    def start(self, *, wait: bool = True) -> None:
        self._start_proxies()
        super().start(wait=wait)

    def stop(self) -> None:
        super().stop()
        if self._thread is not None and self._thread.is_alive():  # not in a forked child
            for switch in (self._peer_proxy, self._client_proxy):
                self._run(switch.stop())
            self._loop.call_soon_threadsafe(self._loop.stop)
            self._thread.join()
            self._thread = None
            self._loop.close()

    def clear(self) -> None:
        """Remove every key, including those of locks.

        Raises:
            Unavailable: If there is no leader for 30 seconds.
        """
        self._run(self._clear())

    async def _clear(self) -> None:
        async with AsyncClient(self.connection_string, timeout=LEADER_TIMEOUT_S) as client:
            items = await client.range()
            await asyncio.gather(*(client.delete(item.key) for item in items))

    @needs_with
    @contextlib.contextmanager
    def partition(
        self, source: str, target: str | None = None, *, one_way: bool = False
    ) -> Iterator[None]:
        """Cut network links during a `with` block. Nested partitions are combined.

        Connections stay open, and their data is delivered when the partition ends, as with TCP.

        Args:
            source: The name of a replica, "leader" or "clients".
            target: The other end of the links, which takes the same names as `source`. If omitted,
                all links of `source` are cut.
            one_way: Whether only data from `source` is held back.

        Raises:
            UsageError: If there is no such replica, or another process started the cluster.
        """
        one = self._resolve(source)
        others = {self._resolve(target)} if target else {CLIENTS, *self.names} - {one}
        links = {(one, other) for other in others}
        if not one_way:
            links |= {(other, one) for other in others}

        held = frozenset(links)
        self._cuts.append(held)
        self._run(self._apply_cuts())
        try:
            yield
        finally:
            self._cuts.remove(held)
            self._run(self._apply_cuts())

    def _resolve(self, node: str) -> str:
        return node if node == CLIENTS else super()._resolve(node)

    def _leader_candidates(self) -> list[str]:
        # Consider only the replicas that can reach a majority. A replica that is cut off may still
        # believe that it is the leader.
        pairs = {frozenset(link) for cut in self._cuts for link in cut}
        return [
            endpoint
            for node, endpoint in self.addresses.items()
            if 2 * sum(frozenset((node, other)) in pairs for other in self.names) < len(self.names)
        ]

    async def _apply_cuts(self) -> None:
        closed = frozenset[Link]().union(*self._cuts)
        self._peer_proxy.cut(closed)
        self._client_proxy.cut(closed)

    def _run[T](self, work: Coroutine[Any, Any, T]) -> T:
        if self._thread is None or not self._thread.is_alive():
            work.close()
            raise UsageError("this method must be called in the process that started the cluster")
        return asyncio.run_coroutine_threadsafe(work, self._loop).result()

    def _start_proxies(self) -> None:
        """Create the proxies, and write their addresses into the configuration files."""
        if self._thread is not None:
            return

        self._loop = asyncio.new_event_loop()
        use_boot_clock(self._loop)
        self._thread = threading.Thread(
            target=self._loop.run_forever, name="links of a cluster", daemon=True
        )
        self._thread.start()
        self._run(self._connect_proxies())

        clients = self._client_proxy.peers(CLIENTS)
        for config in self.configs:
            peers = self._peer_proxy.peers(config.node)
            replicas = {
                name: msgspec.structs.replace(
                    replica,
                    peer="{}:{}".format(*peers[name]),
                    client="{}:{}".format(*clients[name]),
                )
                if name != config.node
                else replica
                for name, replica in config.replicas.items()
            }
            changed = msgspec.structs.replace(config, directory=config.node, replicas=replicas)
            save_config(changed, self.directory / f"{config.node}.toml")

    async def _connect_proxies(self) -> None:
        await self._peer_proxy.start()
        await self._client_proxy.start()
        for config in self.configs:
            me: NodeId = config.node
            self._peer_proxy.register(me, address(config.replicas[me].peer))
            self._client_proxy.register(me, address(config.replicas[me].client))
