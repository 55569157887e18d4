"""A cluster of replica processes on this machine, for programs and notebooks."""

import contextlib
import os
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Self

from msgspec.structs import replace

from quorate._platform.processes import pause, resume
from quorate._util.contexts import needs_with
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.admin.setup.supervisor import Supervisor
from quorate.client.blocking.client import Client
from quorate.store.api.values import Duration
from quorate.store.config.files import CLUSTER_FILE, Config, Protocol


class LocalCluster:
    """A cluster whose replicas are child processes of this one, like that of `quorate up`.

    Use it in a `with` block, or call `start` and `stop`. The replicas exit with this process,
    however it ends. Their data is kept, so a later cluster in the same directory resumes with it.
    If the earlier owner was killed a moment ago, `start` first waits for its replicas to exit.

    Args:
        directory: The directory for the configuration, data and logs. It is created if necessary.
        nodes: The number of replicas. With 0, an existing cluster keeps its size, and a new one
            gets the smallest size that tolerates one failure: 3, or 4 with PBFT.
        port: The first replica's client port. The other replicas use the following ports, and each
            peer port is 100 higher. 0 chooses free ports. None keeps the ports of an existing
            cluster, and means 7001 for a new one.
        record: Whether to record the first run of each replica in NODE.trace, for `quorate replay`.
        protocol: "multi_paxos" or "pbft". None keeps the protocol of an existing cluster, and means
            "multi_paxos" for a new one.
        signed: With PBFT, whether messages carry signatures instead of MACs.
        secure: Whether a new cluster has TLS and authentication, like one from `quorate init`.
        etcd: Whether the replicas also serve etcd's API, each on its client port plus 300. This
            requires the extra ``quorate[etcd]``, and stays enabled in later runs.
        options: Additional arguments for `quorate serve`, by replica name.

    Attributes:
        directory: The absolute path of the cluster's directory.

    Raises:
        UsageError: If the directory cannot be written, or holds a cluster with other settings.

    Example:
        >>> import quorate
        >>> cluster = quorate.LocalCluster("data", port=0)
        >>> with cluster, cluster.client(timeout=30) as client:
        ...     revision = client.put("colour", "green")
        ...     cluster.crash("leader")
        ...     client.get("colour").value
        b'green'
    """

    def __init__(
        self,
        directory: str | os.PathLike[str],
        nodes: int = 0,
        port: int | None = None,
        *,
        record: bool = False,
        protocol: Protocol | None = None,
        signed: bool = False,
        secure: bool = False,
        etcd: bool = False,
        options: Mapping[str, Sequence[str]] | None = None,
    ) -> None:
        # Absolute, because the working directory may change; ~ is expanded as Client does.
        self.directory: Path = Path(os.path.expanduser(directory)).absolute()
        files = prepare(self.directory, nodes, port, protocol, signed, secure=secure, etcd=etcd)
        self._supervisor = Supervisor(self.directory, files, options=options, record=record)

    def __enter__(self) -> Self:
        try:
            self.start()
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    @property
    def endpoints(self) -> list[str]:
        """The addresses to give to a client, as host:port."""
        return list(self.addresses.values())

    @property
    def etcd_endpoints(self) -> list[str]:
        """The URLs for a client of etcd, in the order of `endpoints`. Empty without `etcd`."""
        return self.configs[0].etcd_urls()

    @property
    def connection_string(self) -> str:
        """The value of QUORATE for this cluster. For a secure cluster, it contains root's token."""
        return replace(self._supervisor.connection, endpoints=tuple(self.endpoints)).reveal()

    @property
    def addresses(self) -> dict[str, str]:
        """The client address of each replica, by name."""
        return self._supervisor.addresses

    @property
    def cluster_file(self) -> Path:
        """The `cluster.toml` that describes the cluster."""
        return self.directory / CLUSTER_FILE

    @property
    def configs(self) -> list[Config]:
        """The configurations of the replicas that `start` starts. The list may be changed."""
        return self._supervisor.configs

    @property
    def processes(self) -> dict[str, subprocess.Popen[bytes]]:
        """The process of each replica that was started and has not been crashed, by its name."""
        return self._supervisor.processes

    def start(self, *, wait: bool = True) -> None:
        """Start every replica that is not running.

        Args:
            wait: Whether to wait until there is a leader. The first start of a cluster always
                waits, because it also creates the store.

        Raises:
            UsageError: If a port is in use, another process runs this cluster, the replicas' data
                is missing, or no leader is elected within 30 seconds.
        """
        self._supervisor.spawn()
        if wait or self._supervisor.is_new:
            self.leader()

    def stop(self) -> None:
        """Stop every replica. A replica that has not stopped after 10 seconds is killed."""
        self._supervisor.stop()

    def leader(self) -> str:
        """Wait until a leader has been elected.

        Returns:
            The name of the leader, such as "n1".

        Raises:
            UsageError: If too few replicas are running, or no leader is elected within 30 seconds.
        """
        leader = self._supervisor.wait_for_leader(self._leader_candidates)
        assert leader is not None  # nothing cancels the wait
        return leader

    def client(self, *, timeout: Duration = 5.0) -> Client:
        """Create a client of this cluster.

        Args:
            timeout: The default timeout of the client's calls, in seconds.

        Returns:
            A new blocking client, which the caller closes.
        """
        needs_keys = self.configs[0].protocol == "pbft"
        return Client(self.cluster_file if needs_keys else self.connection_string, timeout=timeout)

    def crash(self, node: str) -> None:
        """Crash a replica as `kill -9` does. It keeps its data, and `start` restarts it.

        Args:
            node: The name of a replica, or "leader".

        Raises:
            UsageError: If there is no such replica, or it is not running.
        """
        self._supervisor.kill(self._resolve(node))

    @needs_with
    @contextlib.contextmanager
    def pause(self, node: str) -> Iterator[None]:
        """Freeze a replica during a `with` block, as a long garbage collection would.

        Args:
            node: The name of a replica, or "leader".

        Raises:
            UsageError: If there is no such replica, or it is not running.
        """
        process = self._supervisor.process_of(self._resolve(node))
        pause(process)
        try:
            yield
        finally:
            resume(process)

    def _leader_candidates(self) -> list[str]:
        """Return the addresses of the replicas that may lead."""
        return self.endpoints

    def _resolve(self, node: str) -> str:
        """Return the name of a replica, given that name or "leader"."""
        if node == "leader":
            return self.leader()
        self._supervisor.check_node(node)
        return node
