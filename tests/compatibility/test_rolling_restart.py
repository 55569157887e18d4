"""A secured cluster under load moves from an older version to this one, a replica at a time.

QUORATE_TEST_OLD names the Python of an environment that has the older `quorate[server]`. Without
it, this version stands in for the older one.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import os
import subprocess
import sys
import time
from collections import Counter
from pathlib import Path
from typing import NamedTuple
from unittest import mock

import msgspec
import pytest

import quorate
from campaigns.live_faults import POLL_S, WAIT_MAX_S, check_logs, check_processes
from quorate.service.admin.reconfigure import reports_by_node
from quorate.service.api.messages import ReplicaRole, Report
from support.paths import SUPPORT
from support.servers.ports import free_port
from support.service.workload.clients import Workload
from support.service.workload.setting import Setting

pytestmark = pytest.mark.slow

PROGRAM = SUPPORT / "compatibility/program.py"
WRITES = 5
"""How many writes each program makes, at least, in each state of the cluster."""
SERVING = ReplicaRole.FOLLOWER, ReplicaRole.LEADER, ReplicaRole.BACKUP, ReplicaRole.PRIMARY

CREATE_CLUSTER = """
import json, sys, msgspec, quorate
directory, port, protocol = sys.argv[1:]
quorate.LocalCluster(directory, port=int(port), protocol=protocol, secure=True)
print(json.dumps([quorate.__version__, quorate.__file__, msgspec._core.__file__]))
"""


class Installation(NamedTuple):
    """An environment with Quorate.

    Attributes:
        library: A shared library of that environment, which each replica loads.
    """

    python: str
    version: str
    package: str
    library: str

    def runs(self, process: subprocess.Popen[bytes], report: Report) -> bool:
        """Whether a replica is of this installation, according to the kernel and to itself."""
        command = Path(f"/proc/{process.pid}/cmdline").read_text().split("\0")
        has_library = (
            os.path.realpath(self.library) in Path(f"/proc/{process.pid}/maps").read_text()
        )
        return (command[0], report.version) == (self.python, self.version) and has_library


THIS = Installation(sys.executable, quorate.__version__, quorate.__file__, msgspec._core.__file__)


def create_old_cluster(directory: Path, protocol: str) -> Installation:
    """Let the older version write the settings and the certificates of a cluster."""
    python = os.path.abspath(os.environ.get("QUORATE_TEST_OLD", sys.executable))
    command = [python, "-I", "-c", CREATE_CLUSTER, str(directory), str(free_port(4)), protocol]
    old = Installation(python, *json.loads(subprocess.check_output(command)))
    assert (old.package != THIS.package) == ("QUORATE_TEST_OLD" in os.environ)
    return old


class Operator:
    """Upgrades a cluster as docs/reference/compatibility.md says, beside a program of the older
    version."""

    def __init__(self, cluster: quorate.LocalCluster, old: Installation, setting: Setting) -> None:
        self._cluster = cluster
        self._old = old
        self._setting = setting
        self._installed = dict.fromkeys(cluster.addresses, old)
        self._output = cluster.directory / "program.out"

    async def upgrade(self) -> None:
        with self._output.open("w") as output:
            program = await asyncio.create_subprocess_exec(
                *(self._old.python, "-I", PROGRAM, "old"),
                stdin=subprocess.PIPE,
                stdout=output,
                env=os.environ | {"QUORATE": self._cluster.connection_string},
            )
        try:
            reports = await self._settle(program)
            for node in sorted(reports, key=lambda node: reports[node].leads):
                await self._restart(node)
                await self._settle(program)
            assert set(self._installed.values()) == {THIS}
            program.stdin.close()
            assert await asyncio.wait_for(program.wait(), WAIT_MAX_S) == 0
        finally:
            with contextlib.suppress(ProcessLookupError):
                program.kill()
            await program.wait()
        self._setting.until_s = self._setting.now()

    async def _restart(self, node: str) -> None:
        with self._cluster.processes.pop(node) as process:
            process.terminate()
            assert await asyncio.to_thread(process.wait, WAIT_MAX_S) == 0
        self._installed[node] = THIS
        self._cluster.start(wait=False)

    async def _settle(self, program: asyncio.subprocess.Process) -> dict[str, Report]:
        """Wait until all replicas serve, and have applied further writes of the program."""
        cluster = self._cluster
        wanted = len(self._output.read_text().split()) + WRITES
        async with asyncio.timeout(2 * WAIT_MAX_S):
            while True:
                await asyncio.sleep(3 * POLL_S)
                check_processes(cluster)
                assert program.returncode is None, "the program has failed"
                revisions = self._output.read_text().split()
                if len(revisions) < wanted:
                    continue
                reports = await reports_by_node(cluster.connection_string)
                ready = {
                    node
                    for node, report in reports.items()
                    if report.role in SERVING and report.revision >= int(revisions[wanted - 1])
                }
                if ready == self._installed.keys():
                    break
        for node, installation in self._installed.items():
            assert installation.runs(cluster.processes[node], reports[node]), node
        return reports


@pytest.mark.nightly("pbft")
@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_a_cluster_is_upgraded_while_old_and_new_programs_use_it(
    protocol: str, tmp_path: Path
) -> None:
    old = create_old_cluster(tmp_path, protocol)
    cluster = quorate.LocalCluster(tmp_path)
    where = cluster.connection_string
    setting = Setting(
        where,
        where,
        time.monotonic,
        Counter(),
        timeout_s=2.0,
        wait_max_s=WAIT_MAX_S,
        think_s=0.3,
        backup_s=0.0,
    )

    async def main() -> list[Report]:
        async with asyncio.TaskGroup() as tasks:
            upgrading = tasks.create_task(Operator(cluster, old, setting).upgrade())
            workload = Workload(setting, tmp_path / "backup", parts=("registers", "bank"))
            return await workload.run(lambda _, work: tasks.create_task(work()), upgrading)

    try:
        with mock.patch.object(sys, "executable", old.python):
            cluster.start(wait=False)
        reports = asyncio.run(main())
    finally:
        cluster.stop()
    check_logs(tmp_path)
    assert len({report.digest for report in reports}) == 1
    assert setting.counts["checked"]
    assert not setting.counts["unchecked"]
