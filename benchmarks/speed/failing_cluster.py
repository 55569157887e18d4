"""A local cluster whose leader is stopped, killed, paused, cut off, or given a slow disk."""

from __future__ import annotations

import asyncio
import contextlib
import runpy
import sys
import time
from pathlib import Path

from quorate.kernel import NodeId
from quorate.runtime.disk import Disk
from quorate.store.api.errors import Unavailable
from quorate.store.api.status_report import ReplicaRole
from quorate.store.transports.native.admin import status
from quorate.testing.cluster import FaultyCluster

ROOT = Path(__file__).resolve().parents[2]
FAULTS = ("stopped", "killed", "paused", "cut off", "slow disk")
SLOW_S = 3.0
SLOW = ".slow"


def serve() -> None:
    """`quorate serve`, with a disk that takes SLOW_S for each fsync while NODE.slow exists."""
    path = Path(sys.argv[sys.argv.index("--config") + 1])
    mark = path.with_suffix(SLOW)
    real_sync = Disk.sync

    def sync(disk: Disk, fd: int) -> None:
        end = time.monotonic() + SLOW_S
        while mark.exists() and time.monotonic() < end:
            time.sleep(0.01)
        real_sync(disk, fd)

    Disk.sync = sync  # type: ignore[assignment,method-assign]
    runpy.run_module("quorate", run_name="__main__")


class FailingCluster(FaultyCluster):
    """Three replicas, each of which may have one fault at a time."""

    def __init__(self, directory: Path) -> None:
        super().__init__(directory)
        # Replicas may start in another directory, where they would not find `benchmarks`.
        self._supervisor.program = (
            "-c",
            f"import sys; sys.path.insert(0, {str(ROOT)!r}); from {__name__} import serve; serve()",
        )
        self._faults = contextlib.ExitStack()

    def inject(self, fault: str, node: NodeId) -> None:
        """Inject one of FAULTS into a replica."""
        if fault == "stopped":
            process = self.processes[node]
            process.terminate()
            self._faults.callback(process.wait)
        elif fault == "killed":
            self.crash(node)
        elif fault == "paused":
            self._faults.enter_context(self.pause(node))
        elif fault == "cut off":
            for other in self.processes.keys() - {node}:
                self._faults.enter_context(self.partition(node, other))
        else:
            mark = self.directory / f"{node}{SLOW}"
            mark.touch()
            self._faults.callback(mark.unlink)

    def heal(self) -> None:
        """Undo all faults."""
        self._faults.close()
        self.start(wait=False)

    async def settled(self) -> NodeId:
        """Wait until all replicas vote and follow one leader, and return its name."""
        while True:
            answers = (status(endpoint, 1.0) for endpoint in self.endpoints)
            reports = await asyncio.gather(*answers, return_exceptions=True)
            leaders = {r.leader for r in reports if not isinstance(r, BaseException)}
            failed = [r for r in reports if isinstance(r, BaseException)]
            roles = {r.role for r in reports if not isinstance(r, BaseException)}
            is_led = len(leaders) == 1 and "" not in leaders
            if not failed and is_led and ReplicaRole.JOINING not in roles:
                return leaders.pop()
            if any(not isinstance(error, Unavailable) for error in failed):
                raise failed[0]
            await asyncio.sleep(0.05)
