"""Starts, watches and stops the replica processes of a cluster on this machine."""

import asyncio
import contextlib
import errno
import logging
import os
import re
import signal
import subprocess
import threading
import time
import weakref
from collections.abc import Callable, Coroutine, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, BinaryIO, ClassVar

from quorate._platform.process_info import start_time
from quorate._platform.processes import OWN_GROUP, ask_to_stop, python
from quorate._platform.servers import check_can_listen
from quorate._util.backoff import Backoff
from quorate._util.clock import now, use_boot_clock
from quorate._util.files import explain_os_errors, open_file, read_file, write_file
from quorate._util.fork import register_at_fork
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.errors import UsageError
from quorate.kernel import NodeId
from quorate.store.api.errors import Unavailable
from quorate.store.api.folder_layout import DirectoryLock, lock_directory
from quorate.store.api.status_report import Report
from quorate.store.config.addresses import address
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.config.environment import only_tuning
from quorate.store.config.files import Config, load_config
from quorate.store.config.location import resolve
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import collect_reports

log = logging.getLogger(__name__)

LEADER_TIMEOUT_S = 30.0
STOP_TIMEOUT_S = 10.0
BACKOFF_MIN_S = 0.2
BACKOFF_MAX_S = 30.0
BOOTSTRAPPED_FILE = "bootstrapped"
"""The file in the cluster's directory which records that the store has been created."""


class _Restarts:
    """The restart backoff of one replica. The delay doubles each time it exits soon again."""

    def __init__(self) -> None:
        self._next_at = float("-inf")
        self._backoff = Backoff(BACKOFF_MIN_S, BACKOFF_MAX_S, jitter=None)

    def allows_restart(self) -> bool:
        """Return whether the delay has passed, and if so, start the next one."""
        at = time.monotonic()
        if at < self._next_at:
            return False
        if at > self._next_at + BACKOFF_MAX_S:  # it had run for a while
            self._backoff.reset()
        self._next_at = at + self._backoff.next_delay_s()
        return True


class Supervisor:
    """The parent of the replicas whose configuration files are in one directory.

    The replicas exit with this process, however it ends. A lock on the directory keeps a second
    supervisor from running the same cluster.

    Attributes:
        configs: The configuration of each replica that `spawn` starts.
        processes: The processes that were started, and not yet killed or stopped, by node.
        options: More arguments of `quorate serve`, by node.
    """

    _orphans: ClassVar[dict[Path, Supervisor]] = {}
    """Supervisors that were garbage-collected while their replicas ran, by directory."""
    _lock: DirectoryLock | None = None  # __del__ reads this even if __init__ has failed

    def __init__(
        self,
        directory: Path,
        files: Sequence[Path],
        *,
        options: Mapping[NodeId, Sequence[str]] | None = None,
        record: bool = False,
    ) -> None:
        self.directory = directory
        self.configs = [load_config(file, only_tuning(Config, os.environ)) for file in files]
        self.processes: dict[NodeId, subprocess.Popen[bytes]] = {}
        self.options = options or {}
        self._record = record
        self._log_offsets: dict[NodeId, int] = {}  # the size of each log at the latest start
        self._restarts: dict[NodeId, _Restarts] = {}
        for node in self.options:
            self.check_node(node)
        detach = weakref.WeakMethod(self._detach)
        register_at_fork(after_in_child=lambda: (method := detach()) and method())

    def __del__(self) -> None:
        # The cluster may still have clients, so it keeps running. The next supervisor of the same
        # directory stops it, for example when a notebook cell runs again.
        if self._lock is not None:
            self._orphans[self.directory] = self

    @property
    def addresses(self) -> dict[NodeId, str]:
        """The address for clients of each replica."""
        # A replica that was added or moved is missing from, or outdated in, the others' files.
        listed = {node: at for config in self.configs for node, at in config.clients().items()}
        return listed | {config.node: config.clients()[config.node] for config in self.configs}

    @property
    def credentials(self) -> Credentials:
        """Root's credentials, if the cluster is secured."""
        return resolve(self.directory).credentials

    @property
    def connection(self) -> ConnectionString:
        """Root's connection string."""
        endpoints = tuple(self.addresses.values())
        return ConnectionString(endpoints, self.configs[0].cluster, self.credentials)

    @property
    def is_new(self) -> bool:
        """Whether the cluster is not known to have had a store. `wait_for_leader` creates one."""
        # The mark is beside the settings, and not on a replica's volume. Otherwise a cluster whose
        # volumes were all missing would look new, and would come back with an empty store.
        return not (self.configs[0].generation or (self.directory / BOOTSTRAPPED_FILE).exists())

    def check_node(self, node: NodeId) -> None:
        """Raise UsageError if the cluster has no replica of this name."""
        if node not in self.addresses:
            known = ", ".join(sorted(self.addresses))
            raise UsageError(f"unknown replica {node!r}; the replicas are {known}")

    def process_of(self, node: NodeId) -> subprocess.Popen[bytes]:
        """Return the process of a replica. Raises UsageError if there is none."""
        self.check_node(node)
        if node not in self.processes:
            raise UsageError(f"{node} is not running; call start() first")
        return self.processes[node]

    def spawn(self) -> None:
        """Start every replica that is not running. Raises UsageError if that is impossible."""
        self._lock_directory()
        for node in self.exited():
            _reap(self.processes.pop(node))
        missing = [config for config in self.configs if config.node not in self.processes]
        self._wait_for_former_replicas([config.node for config in missing])
        foreign = [config.node for config in missing if _is_running(config, self.credentials)]
        if len(foreign) == len(self.configs):
            raise self._already_running()
        for config in missing:
            if config.node in foreign:
                log.warning("%s is already running, and will not be supervised", config.node)
            else:
                self._spawn(config.node)

    def wait_for_leader(
        self,
        candidates: Callable[[], list[str]] | None = None,
        cancel: threading.Event | None = None,
    ) -> NodeId | None:
        """Return the leader once there is one, or None once `cancel` is set.

        If `candidates` is given, only the addresses that it returns are queried.

        Raises:
            UsageError: If too few replicas are running, or no leader is elected in time.
        """
        addresses = candidates or (lambda: list(self.addresses.values()))
        return _run_in_thread(self._poll_for_leader(addresses, cancel or threading.Event()))

    def exited(self) -> list[NodeId]:
        """Return the replicas that have exited, except those whose TOML file was removed."""
        return [
            node
            for node, process in self.processes.items()
            if process.poll() is not None and (self.directory / f"{node}.toml").exists()
        ]

    def exit_reason(self, node: NodeId) -> str:
        """Return the last message of a replica that has exited, and where its log is."""
        code = self.processes[node].returncode
        if code < 0:
            return f"replica {node} was killed by {signal.Signals(-code).name}"
        path = self.directory / f"{node}.log"
        try:
            text = read_file(path, None)[self._log_offsets[node] :].decode(errors="replace")
        except OSError:  # the log was removed
            text = ""
        _, has_message, message = text.rpartition("quorate: ")
        reason = message if has_message else "".join(text.splitlines()[-1:])
        return f"replica {node} exited: {' '.join(reason.split())} (see {path})"

    def restart_exited(self) -> list[NodeId]:
        """Restart the replicas that have exited and whose backoff is over, and return them.

        Raises:
            UsageError: If no replica runs and the files of all were removed.
        """
        none_runs = all(process.poll() is not None for process in self.processes.values())
        exited = self.exited()
        if none_runs and self.processes and not exited:
            raise UsageError(f"all replicas have exited: {self.directory} was removed or emptied")
        restarted = []
        for node in exited:
            if not self._restarts.setdefault(node, _Restarts()).allows_restart():
                continue
            _reap(self.processes[node])
            try:
                self._spawn(node)
            except (OSError, UsageError) as error:  # the others continue without it
                log.warning("cannot restart %s: %s", node, error)
            else:
                restarted.append(node)
        return restarted

    def kill(self, node: NodeId) -> None:
        """Kill a replica, as SIGKILL does. Raises UsageError if it is not running."""
        self.process_of(node).kill()
        _reap(self.processes.pop(node))

    def stop(self) -> None:
        """Stop every replica, kill those that do not stop in time, and unlock the directory."""
        for process in self.processes.values():
            ask_to_stop(process)
        for process in self.processes.values():
            try:
                process.wait(timeout=STOP_TIMEOUT_S)
            except subprocess.TimeoutExpired:
                process.kill()
            _reap(process)
        self.processes.clear()
        if self._lock is not None:
            self._lock.release()
            self._lock = None

    def _lock_directory(self) -> None:
        if self._lock is not None:
            return
        if orphan := self._orphans.pop(self.directory, None):
            orphan.stop()
        lock = lock_directory(self.directory)
        if not lock.acquired:
            lock.release()
            raise self._already_running()
        self._lock = lock

    def _wait_for_former_replicas(self, nodes: Sequence[NodeId]) -> None:
        """Wait until the processes that an earlier supervisor started for `nodes` have exited."""
        # A supervisor that is killed releases its lock at once, but its replicas need a moment to
        # stop. If those replicas counted as running, nobody would start them again, and the cluster
        # would soon have no majority.
        deadline = time.monotonic() + STOP_TIMEOUT_S
        for node in nodes:
            with contextlib.suppress(OSError, ValueError):  # no supervisor has started the replica
                pid, _, started = read_file(self._pid_file(node)).decode().partition(" ")
                while start_time(int(pid)) == started and time.monotonic() < deadline:
                    time.sleep(0.02)

    def _pid_file(self, node: NodeId) -> Path:
        return self.directory / f"{node}.pid"

    def _already_running(self) -> UsageError:
        return UsageError(
            f"this cluster is already running; use it at {', '.join(self.addresses.values())}, or "
            "stop the `quorate up` that runs it"
        )

    def _spawn(self, node: NodeId) -> None:
        executable, environment = python()
        with self._open_log(node) as output:
            self._log_offsets[node] = output.tell()
            # Each replica has its own process group: Ctrl-C reaches only `up`, which then stops
            # them in order. If this process dies, their stdin closes, and they exit. The system
            # wakes a paused replica for that, because it is in the same session.
            self.processes[node] = subprocess.Popen(
                [executable, *self._arguments(node)],
                env=only_tuning(Config, environment),
                stdin=subprocess.PIPE,
                stdout=output,
                stderr=output,
                **OWN_GROUP,
            )
        pid = self.processes[node].pid
        with contextlib.suppress(OSError):  # a replica can run on a full disk
            write_file(self._pid_file(node), f"{pid} {start_time(pid)}".encode())

    def _arguments(self, node: NodeId) -> list[str]:
        file = str(self.directory / f"{node}.toml")
        options = [*self.options.get(node, ())]
        recording = self.directory / f"{node}.trace"
        if self._record and not recording.exists():
            options += ["--record", str(recording)]
        if not options:
            return ["-m", "quorate.server", file]  # starts in half the time
        return ["-m", "quorate", "serve", "--config", file, "--with-parent", *options]

    def _open_log(self, node: NodeId) -> BinaryIO:
        path = self.directory / f"{node}.log"
        with explain_os_errors(f"cannot write to {path}"):
            return open(path, "ab", opener=open_file)

    async def _poll_for_leader(
        self, addresses: Callable[[], list[str]], cancel: threading.Event
    ) -> NodeId | None:
        use_boot_clock(asyncio.get_running_loop())
        deadline = now() + LEADER_TIMEOUT_S
        creation = StoreCreation(find_target(self.connection)) if self.is_new else None
        while now() < deadline:
            if cancel.is_set():
                return None
            exited = self.exited()
            if 2 * len(exited) >= len(self.configs):  # the others cannot form a quorum
                raise UsageError("; ".join(map(self.exit_reason, exited)))
            reports = await collect_reports(addresses(), 1.0, credentials=self.credentials)
            # Another cluster may have had these ports while the replicas were starting.
            reports = [report for report in reports if report.cluster == self.configs[0].cluster]
            if creation is None:
                self._require_store(reports)
            elif reports:
                with contextlib.suppress(Unavailable):
                    await creation.attempt()
                    with explain_os_errors(f"cannot write to {self.directory}"):
                        write_file(self.directory / BOOTSTRAPPED_FILE, b"")
                    creation = None
                    continue
            leaders = [report for report in reports if report.leads]
            if leaders and creation is None:
                # A former leader that is cut off may not know yet that it was replaced.
                return max(leaders, key=_ballot_round).node
            if self._lock is None and not reports:
                raise UsageError(f"the cluster in {self.directory} is not running; start it first")
            await asyncio.sleep(0.02)
        late = (
            f"no leader was elected within {LEADER_TIMEOUT_S:.0f} s; see the logs in "
            f"{self.directory}"
        )
        raise UsageError("; ".join((late, *map(self.exit_reason, self.exited()))))

    def _require_store(self, reports: Sequence[Report]) -> None:
        """Raise UsageError if all replicas report that they have no store."""
        if len(reports) == len(self.addresses) and not any(report.store_id for report in reports):
            raise UsageError(
                f"the replicas in {self.directory} have no data, although the cluster is not new; "
                "put their directories back, restore a backup, or choose another directory"
            )

    def _detach(self) -> None:
        """In a forked child, close the pipes and the lock, or the replicas outlive the parent."""
        for process in self.processes.values():
            process.returncode = 0  # it is not a child of this process
            _reap(process)
        self.processes.clear()
        if self._lock is not None:
            self._lock.detach()
            self._lock = None


def _is_running(config: Config, credentials: Credentials) -> bool:
    """Return whether a replica already runs. Raises UsageError if its ports are not available."""
    replica = config.replicas[config.node]
    for endpoint in (replica.peer, replica.client):
        host, port = address(endpoint)
        try:
            check_can_listen(host, port)
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise UsageError(
                    f"{config.node} cannot listen on {endpoint} here: {error.strerror}"
                ) from error
            reports = _run_in_thread(
                collect_reports([replica.client], 1.0, credentials=credentials)
            )
            if any(
                (report.cluster, report.node) == (config.cluster, config.node) for report in reports
            ):
                return True
            raise UsageError(
                f"port {port} is in use by another program; stop that program, or create a new "
                "cluster with another --dir and --port"
            ) from error
    return False


def _run_in_thread[T](work: Coroutine[Any, Any, T]) -> T:
    """Like `asyncio.run`, but also if this thread already runs an event loop."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(asyncio.run, work).result()


def _ballot_round(report: Report) -> int:
    """Return the number in a replica's ballot, such as 3 in 3n1."""
    digits = re.match(r"\d+", report.ballot)
    return int(digits[0]) if digits else 0


def _reap(process: subprocess.Popen[bytes]) -> None:
    """Wait for a process, and close the pipe to it."""
    process.wait()
    if process.stdin is not None:
        process.stdin.close()
