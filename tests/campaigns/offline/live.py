"""Three programs make calls while their cluster is down, and are killed while they reconnect.

They alternate between two releases, so each commits calls that the other release has saved.

Usage: python -m campaigns.offline.live CALLS
"""

import itertools
import json
import subprocess
import sys
import tempfile
import time
from collections.abc import MutableMapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import quorate
from quorate.recipes.objects.offline import tentative

PROGRAMS = ("a", "b", "c")
JUDGED_CALLS = 1000
"""From this many calls on, the last tenth may take at most twice the CPU time of the first."""
TIMEOUT_S = 120
MARK = "!"


@dataclass
class Register:
    calls: MutableMapping[int, str] = field(default_factory=dict)  # by their positions

    @quorate.command
    def add(self, name: str, number: int) -> int:
        self.calls[len(self.calls)] = f"{name} {number}"
        return len(self.calls) - 1


@dataclass
class NewRegister(Register):
    """A release that counts its calls in a further field, and marks them."""

    signed: int = 0

    @quorate.command
    def add(self, name: str, number: int, mark: str = MARK) -> int:
        self.signed += 1
        self.calls[len(self.calls)] = f"{name} {number}{mark}"
        return len(self.calls) - 1


def work(where: str, directory: str, calls: int, report_at: int, release: int) -> None:
    """Make the calls, or else commit them up to `report_at`. Then print, and wait to be killed."""
    tentative.BATCH_CALLS = min(tentative.BATCH_CALLS, calls // 50)
    kind = NewRegister if release else Register
    register = quorate.Client(where).replicated("register", kind, offline_directory=directory)
    times = []
    if report_at:
        register.wait_committed(report_at, wait=TIMEOUT_S)
    else:
        for number in range(calls):
            register.call_tentative(kind.add, Path(directory).name, number)
            times.append(time.process_time())
    tenth = calls // 10
    spans = [times[tenth] - times[0], times[-1] - times[-1 - tenth]] if times else []
    print(json.dumps([round(1000 * span / tenth, 2) for span in spans]), flush=True)
    sys.stdin.read()


def campaign(folder: Path, calls: int, kills: int, nodes: int) -> dict[str, Any]:
    """Raises AssertionError if a call is lost, doubled or out of order, or has a wrong result."""

    def run_and_kill(name: str, report_at: int) -> list[float]:
        words = [where, str(folder / name), str(calls), str(report_at), str(next(releases[name]))]
        command = [sys.executable, "-m", "campaigns.offline.live", *words]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        with subprocess.Popen(command, cwd=Path(__file__).parents[2], **pipes) as process:
            line = process.stdout.readline()
            process.kill()
        return json.loads(line)

    def open_each() -> dict[str, list[int]]:
        results = {}
        for name in PROGRAMS:
            with (
                cluster.client(timeout=TIMEOUT_S) as client,
                client.replicated(
                    "register", Register, offline_directory=folder / name
                ) as register,
            ):
                order[:] = register.read(lambda state: list(state.calls.values()))
                results[name] = [call.result() for call in register.tentative_calls()]
        return results

    releases = {name: itertools.cycle((at % 2, 1 - at % 2)) for at, name in enumerate(PROGRAMS)}
    order: list[str] = []
    committed_at_kills = []
    with (
        quorate.LocalCluster(folder / "cluster", nodes=nodes, port=0) as cluster,
        ThreadPoolExecutor(3) as pool,
    ):
        where = cluster.connection_string
        open_each()
        cluster.stop()
        costs = list(pool.map(run_and_kill, PROGRAMS, [0] * 3))
        cluster.start()
        for kill in range(1, kills + 1):
            list(pool.map(run_and_kill, PROGRAMS, [kill * calls // (kills + 2)] * 3))
            with cluster.client(timeout=TIMEOUT_S) as client:
                register = client.replicated("register", Register)
                committed_at_kills.append(register.read(lambda state: len(state.calls)))
        results = open_each()
        with cluster.client(timeout=TIMEOUT_S) as client:
            signed = client.replicated("register", NewRegister).read(lambda state: state.signed)
    assert 0 < signed == sum(call.endswith(MARK) for call in order) < len(order)
    order[:] = [call.removesuffix(MARK) for call in order]
    assert len(order) == len(PROGRAMS) * calls
    for name, positions in results.items():
        assert positions == sorted(positions)
        assert [order[at] for at in positions] == [f"{name} {number}" for number in range(calls)]
    if calls >= JUDGED_CALLS:
        assert committed_at_kills[0] < len(order), "no kill has interrupted the commits"
        assert all(last < 2 * first for first, last in costs), f"calls get dearer: {costs} ms"
    return {"committed": len(order)}


if __name__ == "__main__":
    if len(sys.argv) > 2:
        work(sys.argv[1], sys.argv[2], *map(int, sys.argv[3:]))
    else:
        with tempfile.TemporaryDirectory() as temporary:
            print(
                json.dumps(campaign(Path(temporary), int(sys.argv[1]), kills=4, nodes=3), indent=1)
            )
