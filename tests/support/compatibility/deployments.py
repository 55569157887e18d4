"""Stores whose replicas and programs are real processes of the releases that a test chooses."""

import asyncio
import contextlib
import subprocess
import time
from pathlib import Path
from typing import NamedTuple

import quorate
from quorate.store.api.status_report import ReplicaRole, Report
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in
from support.compatibility.next_release import NEXT_FORMAT, Release
from support.paths import SUPPORT
from support.servers.ports import free_port
from support.servers.process import Process
from support.waiting import HANG_S, wait_until

ROUNDS = 2
"""How many rounds each program completes, at least, in each state of the store."""
UNSETTLED = ReplicaRole.JOINING, ReplicaRole.CANDIDATE
"""CHANGING_VIEW is not among these. A replica of PBFT that has timed out alone, as on a busy
machine, follows the others in that role until their next view change."""
SURVEY_S = 0.5
"""The delay between two surveys. Their handshakes would slow down a replica that is starting."""
CREATE_CLUSTER = """
import sys, quorate
directory, port, protocol = sys.argv[1:]
cluster = quorate.LocalCluster(directory, port=int(port), protocol=protocol, secure=True)
print(cluster.connection_string, *cluster.addresses)
"""


class Broken(AssertionError):
    """A replica or a program has exited, or replicas have applied the same log differently."""


class Round(NamedTuple):
    """The revision after a program's round, and the outcomes of its new command so far."""

    revision: int
    accepted: int
    rejected: int


class Program(Process):
    """A process of `program.py`."""

    def rounds(self) -> list[Round]:
        """The rounds that it has completed."""
        lines = (line.split() for line in self.output.split("\n")[:-1])
        return [Round(*map(int, words[1:])) for words in lines if words[:1] == ["round"]]


class Deployment(contextlib.ExitStack):
    """A store and its programs. All processes end with the `with` block.

    Args:
        where: The location of the store.
        directory: The directory for the output of the processes.
        writers: How many concurrent writes each program makes in each round.

    Attributes:
        finished_rounds: How many rounds the programs that were stopped have completed.
    """

    def __init__(self, where: str, directory: Path, writers: int) -> None:
        super().__init__()
        self.where = where
        self.directory = directory
        self.programs: dict[str, Program] = {}
        self.replicas: dict[str, Process] = {}
        self._writers = writers
        self.finished_rounds = 0

    def start_program(self, name: str, release: Release) -> None:
        """Start a program, and wait until it holds its lock."""
        script = str(SUPPORT / "compatibility/program.py")
        program = Program(
            [release.python, "-P", script, name, str(self._writers)],
            self.directory / f"{name}.out",
            env=release.environment(QUORATE=self.where),
        )
        self.programs[name] = self.enter_context(program)
        self.wait_for_rounds()

    def stop_program(self, name: str) -> None:
        """Let a program check that it has lost neither a write nor its lock, and exit."""
        program = self.programs.pop(name)
        assert program.stop() == 0, program.output[-3000:]
        self.finished_rounds += len(program.rounds())

    def check_processes(self) -> None:
        """Raise Broken if a process has exited by itself."""
        for name, process in (self.programs | self.replicas).items():
            if not process.is_running:
                raise Broken(f"{name} has exited:\n{process.output[-3000:]}")

    def wait_for_rounds(self) -> int:
        """Wait until each program has completed further rounds. Returns a revision after them."""
        wanted = {it: len(it.rounds()) + ROUNDS for it in self.programs.values()}

        def is_done() -> bool:
            self.check_processes()
            return all(len(program.rounds()) >= count for program, count in wanted.items())

        wait_until(is_done)
        return max((program.rounds()[-1].revision for program in wanted), default=0)

    def latest_round(self, name: str) -> Round:
        """A round of a program that has begun after this call."""
        self.wait_for_rounds()
        return self.programs[name].rounds()[-1]

    def command(self, release: Release, *words: str) -> subprocess.CompletedProcess[str]:
        """Run a command of a release on the store."""
        return release.run("-m", "quorate", *words, "--endpoints", self.where)

    def raise_format(self, release: Release) -> subprocess.CompletedProcess[str]:
        """Try to raise the format to that of the next release."""
        return self.command(release, "raise-format", str(NEXT_FORMAT), "--timeout", str(HANG_S))

    def number(self, release: Release, key: str) -> int:
        """The number in a key; 0 if there is no such key."""
        result = self.command(release, "get", key, "--timeout", str(HANG_S))
        assert result.returncode in (0, 1), result.stderr
        return int(result.stdout or 0)

    def reports(self) -> dict[str, Report]:
        """The status of each replica that responds."""
        statuses = asyncio.run(find_target(self.where).replicas())
        return {report.node: report for report in reports_in(statuses)}


class Cluster(Deployment):
    """A secured cluster, whose settings and certificates the older release has written."""

    def __init__(self, directory: Path, writers: int, protocol: str, old: Release) -> None:
        created = old.run("-c", CREATE_CLUSTER, str(directory), str(free_port(4)), protocol)
        assert created.returncode == 0, created.stderr
        where, *self.nodes = created.stdout.split()
        super().__init__(where, directory, writers)
        self.protocol = protocol
        self._releases: dict[str, Release] = {}

    def start_replica(self, node: str, release: Release) -> Process:
        """Start a replica, without waiting for it."""
        config = str(self.directory / f"{node}.toml")
        replica = Process(
            [release.python, "-P", "-m", "quorate", "serve", "--config", config],
            self.directory / f"{node}.log",
            env=release.environment(),
        )
        self.replicas[node] = self.enter_context(replica)
        self._releases[node] = release
        return replica

    def stop_replica(self, node: str) -> None:
        """Stop a replica with SIGTERM."""
        self.check_processes()
        assert self.replicas.pop(node).stop() == 0

    def install(self, node: str, release: Release) -> None:
        """Restart a replica with a release, as docs/reference/compatibility.md says."""
        self.stop_replica(node)
        self.start_replica(node, release)
        self.settle()

    def settle(self) -> dict[str, Report]:
        """Wait until all replicas serve, and have applied further rounds of the programs."""
        revision = self.wait_for_rounds()
        reports: dict[str, Report] = {}

        def is_settled() -> bool:
            time.sleep(SURVEY_S if reports else 0)
            self.check_processes()
            reports.clear()
            reports.update(self.reports())
            ready = [
                it
                for it in reports.values()
                if it.role not in UNSETTLED and it.revision >= revision
            ]
            return len(ready) == len(self.replicas) and any(it.leads for it in ready)

        wait_until(is_settled)
        assert {node: it.version for node, it in reports.items()} == {
            node: self._releases[node].version for node in self.replicas
        }
        return reports

    def give_lead(self, node: str) -> None:
        """Make a replica the leader. Under PBFT, each primary before it is paused in turn."""

        def leads() -> bool:
            leader = next(name for name, report in self.settle().items() if report.leads)
            if leader != node and self.protocol == "pbft":
                paused = self.replicas.pop(leader)
                paused.pause()
                self.wait_for_rounds()
                paused.resume()
                self.replicas[leader] = paused
            elif leader != node:
                self.command(self._releases[node], "member", "lead", node)
            return leader == node

        wait_until(leads, 4 * HANG_S)

    def write_snapshots(self) -> None:
        """Write until each replica has a snapshot of a later state than the present one."""
        slot = max(report.applied for report in self.settle().values())
        value = b"" if self.protocol == "pbft" else bytes(1 << 20)  # PBFT counts batches
        with quorate.Client(self.where, timeout=HANG_S) as client:

            def is_written() -> bool:
                for _ in range(16):
                    client.put("filler", value)
                return all(report.snapshot > slot for report in self.reports().values())

            wait_until(is_written)

    def check_digests(self) -> None:
        """Once the programs have stopped, check that all replicas have the same state."""

        def have_met() -> bool:
            self.check_processes()
            reports = self.reports().values()
            if len(reports) < len(self.replicas) or len({it.applied for it in reports}) > 1:
                return False
            if len({(it.digest, it.format) for it in reports}) > 1:
                raise Broken(f"the replicas differ: {[(it.node, it.digest) for it in reports]}")
            return True

        wait_until(have_met)
