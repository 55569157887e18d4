"""A cluster of replica processes on this machine."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import os
import re
import signal
import subprocess
import sys
import threading
import time
import weakref
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import MappingProxyType
from typing import BinaryIO, ClassVar, Self

from quorate._util.clock import now, use_boot_clock
from quorate._util.contexts import needs_with
from quorate.errors import UsageError
from quorate.kernel import NodeId
from quorate.service.admin.bootstrap import prepare, runs_apart
from quorate.service.api.messages import Report
from quorate.service.api.paths import DirectoryLock, lock_directory
from quorate.service.client.rpc.admin import reports_of
from quorate.service.client.sync_client import Client
from quorate.service.config import CLUSTER_FILE, Config, Protocol, load_config

log = logging.getLogger(__name__)
READY_S = 30.0
AGAIN_S = (0.2, 30.0)
"""How long to wait before restarting a replica that ended. Doubles each time it ends again soon."""
PARENT = "--with-parent"


class LocalCluster:
    """A cluster of processes on this machine.

    Use `with LocalCluster("data") as cluster: …`, or call `start` and `stop`. `nodes`, `port`,
    `protocol` and `signed` are the options of `quorate up`; port 0 chooses free ports. `record`
    records the first run of each replica in the file NODE.trace of the directory. `options` has
    more arguments of `quorate serve` for each replica. The replicas end with this process, however
    it ends.
    """

    program: tuple[str, ...] = ()
    """The Python arguments that run a replica instead of `-m quorate`."""
    _lock: DirectoryLock | None = None  # the lock held while this process runs the cluster
    _forgotten: ClassVar[dict[Path, LocalCluster]] = {}
    """Clusters that still run after they were garbage-collected, by directory."""

    def __init__(
        self,
        directory: str | os.PathLike[str],
        nodes: int = 0,
        port: int | None = None,
        record: bool = False,
        *,
        protocol: Protocol | None = None,
        signed: bool = False,
        options: Mapping[NodeId, Sequence[str]] = MappingProxyType({}),
    ) -> None:
        place = Path(os.path.expanduser(directory))  # as Client does
        self.directory = place.absolute()  # the working directory may change
        self.record, self.options = record, options
        self.paths = prepare(self.directory, nodes, port, protocol, signed)
        self.configs = [load_config(path) for path in self.paths]
        for name in options:
            self._known(name)
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self._said: dict[str, int] = {}  # the size of each replica's log at its start
        self.ending = threading.Event()  # once it is set, `leader` stops waiting and returns ""
        # When each replica may be restarted, and how long to wait the next time.
        self._again: dict[str, tuple[float, float]] = {}
        me = weakref.WeakMethod(self._leave_to_parent)
        os.register_at_fork(after_in_child=lambda: (leave := me()) and leave())

    @property
    def endpoints(self) -> list[str]:
        """The addresses for clients."""
        return list(self.addresses.values())

    @property
    def addresses(self) -> dict[NodeId, str]:
        """The address of each replica for clients, by name."""
        # Replicas that were added or moved later are missing from the files of the others.
        own = {config.node: config.clients()[config.node] for config in self.configs}
        return {n: at for config in self.configs for n, at in config.clients().items()} | own

    @property
    def members(self) -> Path:
        """The file that describes the cluster to clients."""
        return self.directory / CLUSTER_FILE

    def __enter__(self) -> Self:
        try:
            self.start()
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def __del__(self) -> None:
        """Keep the cluster running, because it may still have clients. The next LocalCluster in the
        same directory stops it, for example when a notebook cell runs again."""
        if self._lock is not None:
            self._forgotten[self.directory] = self

    def start(self) -> None:
        """Start every replica that is not running, and wait until there is a leader."""
        self.spawn()
        self.leader()

    def leader(self) -> str:
        """The name of the leader. Waits until there is one."""
        with ThreadPoolExecutor(1) as thread:  # the caller's thread may have an event loop
            return thread.submit(asyncio.run, self._await_leader()).result()

    def client(self, timeout: float = 5.0) -> Client:
        """A client of this cluster."""
        keyed = self.configs[0].protocol == "pbft"
        return Client(self.members if keyed else self.endpoints, timeout)

    def spawn(self) -> None:
        """Start every replica that is not running."""
        if self._lock is None:
            if former := self._forgotten.pop(self.directory, None):
                former.stop()
            lock = lock_directory(self.directory)
            if not lock.acquired:
                lock.release()
                raise self._runs_already()
            self._lock = lock
        for node in self.ended():
            _reap(self.processes.pop(node))
        missing = [config for config in self.configs if config.node not in self.processes]
        apart = [config.node for config in missing if runs_apart(config)]
        if len(apart) == len(self.configs):
            raise self._runs_already()
        for config in missing:
            if config.node in apart:
                log.warning("%s runs already, and is left to whoever started it", config.node)
            else:
                self._spawn(config)

    def _spawn(self, config: Config) -> None:
        path = self.directory / f"{config.node}.toml"
        words = [*self.options.get(config.node, ())]
        recording = self.directory / f"{config.node}.trace"
        if self.record and not recording.exists():
            words += ["--record", str(recording)]
        if words or self.program:
            program = self.program or ("-m", "quorate")
            command = [*program, "serve", "--config", str(path), PARENT, *words]
        else:
            command = ["-m", "quorate.service.server", str(path)]  # starts in half the time
        with self._open_log(config.node) as log:
            self._said[config.node] = log.tell()
            # Each replica has its own process group: Ctrl-C reaches only `up`, which then stops
            # them in order. If this process dies, their stdin closes, and they end. The system
            # wakes a paused replica for that, because it is in the same session.
            self.processes[config.node] = subprocess.Popen(
                [sys.executable, *command],
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=log,
                process_group=0,
            )

    def _open_log(self, node: str) -> BinaryIO:
        path = self.directory / f"{node}.log"
        try:
            return path.open("ab")
        except OSError as error:
            raise UsageError(f"cannot write to {path}: {error.strerror}") from error

    async def _await_leader(self) -> str:
        use_boot_clock(asyncio.get_running_loop())
        end = now() + READY_S
        while now() < end:
            if self.ending.is_set():
                return ""
            self._refuse_dead()
            reports = await reports_of(self._candidates(), 1.0)
            leaders = [report for report in reports if report.leads]
            if leaders:  # a former leader that is cut off may not know it yet
                return max(leaders, key=_round).node
            if self._lock is None and not reports:
                raise UsageError(f"the cluster in {self.directory} is not running: start it")
            await asyncio.sleep(0.02)
        late = f"no leader after {READY_S:.0f} s; see the logs in {self.directory}"
        raise UsageError("; ".join((late, *map(self.why_ended, self.ended()))))

    def _candidates(self) -> list[str]:
        """The addresses of the replicas that may lead."""
        return self.endpoints

    def _refuse_dead(self) -> None:
        """Raise UsageError if too few replicas are running to elect a leader."""
        ended = self.ended()
        if 2 * (len(self.configs) - len(ended)) <= len(self.configs):
            raise UsageError("; ".join(map(self.why_ended, ended)))

    def why_ended(self, node: str) -> str:
        """The last message of a replica that ended, and where its log is."""
        log, code = self.directory / f"{node}.log", self.processes[node].returncode
        if code < 0:
            return f"replica {node} ended: it was killed by {signal.Signals(-code).name}"
        try:
            text = log.read_bytes()[self._said[node] :].decode(errors="replace")
        except OSError:  # the log was removed
            text = ""
        _, known, why = text.rpartition("quorate: ")
        said = why if known else "".join(text.splitlines()[-1:])
        return f"replica {node} ended: {' '.join(said.split())} (see {log})"

    def ended(self) -> list[str]:
        """The replicas whose process has ended, except those removed for good (no TOML file)."""
        return [
            node
            for node, process in self.processes.items()
            if process.poll() is not None and (self.directory / f"{node}.toml").exists()
        ]

    def revive(self) -> list[str]:
        """Restart replicas that ended, each after a pause, and return those restarted. Raises
        UsageError if all were removed."""
        now, started = time.monotonic(), []
        none_runs = all(each.poll() is not None for each in self.processes.values())
        ended = self.ended()
        if none_runs and self.processes and not ended:
            raise UsageError(f"no replica is left: {self.directory} was removed, or emptied")
        for config in self.configs:
            if config.node not in ended:
                continue
            at, pause_s = self._again.get(config.node, (0.0, AGAIN_S[0]))
            if now < at:
                continue
            if at and now > at + AGAIN_S[1]:  # it had run for a while
                pause_s = AGAIN_S[0]
            _reap(self.processes[config.node])
            self._again[config.node] = now + pause_s, min(2 * pause_s, AGAIN_S[1])
            try:
                self._spawn(config)
            except (OSError, UsageError) as error:  # the others continue without it
                log.warning("%s cannot be started now: %s", config.node, error)
            else:
                started.append(config.node)
        return started

    @needs_with
    @contextlib.contextmanager
    def pause(self, node: str) -> Iterator[None]:
        """Pause a replica, or the "leader", as a long garbage collection or a suspended machine
        would: `with cluster.pause("leader"): …`."""
        process = self.processes[self._running(node)]
        process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            process.send_signal(signal.SIGCONT)

    def _running(self, node: str) -> str:
        name = self._named(node)
        if name not in self.processes:
            raise UsageError(f"{name} is not running here: call `start` to start it")
        return name

    def _named(self, node: str) -> str:
        return self.leader() if node == "leader" else self._known(node)

    def _known(self, node: str) -> str:
        if node not in self.addresses:
            known = ", ".join(sorted(self.addresses))
            raise UsageError(f"there is no replica {node!r}. There is: {known}")
        return node

    def kill(self, node: str) -> None:
        """Kill the process of a replica, or of the "leader", as kill -9 does. Call `start` to start
        it again."""
        process = self.processes.pop(self._running(node))
        process.kill()
        _reap(process)

    def stop(self) -> None:
        """Stop every replica, and kill those that do not stop in time."""
        for process in self.processes.values():
            process.terminate()
            process.send_signal(signal.SIGCONT)  # wakes it if it is paused
        for process in self.processes.values():
            try:
                process.wait(timeout=10)
            except subprocess.TimeoutExpired:
                process.kill()
            _reap(process)
        self.processes.clear()
        if self._lock is not None:
            self._lock.release()
            self._lock = None

    def _leave_to_parent(self) -> None:
        """In a forked child, release the pipes and the lock: otherwise the replicas would not end
        with the parent."""
        for process in self.processes.values():
            process.returncode = 0  # it is not a child of this process
            _reap(process)
        self.processes.clear()
        if self._lock is not None:
            self._lock.detach()
            self._lock = None

    def _runs_already(self) -> UsageError:
        return UsageError(
            f"this cluster is running already: use it at {', '.join(self.endpoints)}, or stop the "
            "`quorate up` that runs it"
        )


def _round(report: Report) -> int:
    """The number in a replica's ballot, such as 3 in 3n1."""
    digits = re.match(r"\d+", report.ballot)
    return int(digits[0]) if digits else 0


def _reap(process: subprocess.Popen[bytes]) -> None:
    """Wait for a process, and close the pipe to it."""
    process.wait()
    if process.stdin is not None:
        process.stdin.close()
