"""How fast is etcd's API on Quorate's replicas, compared with etcd? Does it slow native clients?

etcd's Go client puts the same load on both systems in turn. So does Quorate's own client, on a
cluster that does not serve the API and on one that does.
Command: `python -m benchmarks.speed etcd-api --etcd benchmarks/peers/bin`.
"""

import os
import statistics
import tempfile
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import product
from pathlib import Path
from typing import Annotated, Any

from benchmarks.machine import describe_machine
from benchmarks.speed.service import Etcd, load_etcd, load_quorate, started_etcd
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.admin.setup.local_cluster import LocalCluster

GO_SHAPES = ((1, 1), (16, 16), (64, 64), (64, 1))
"""The numbers of callers and of connections."""
WATCH_SHAPES = ((1, 1), (16, 16))
NATIVE_SHAPES = ((1, 1), (64, 1))

Row = dict[str, Any]
Load = Callable[..., Row]


@dataclass(frozen=True)
class Rounds:
    """How often and how long each load runs."""

    times: int
    seconds: float
    operations: tuple[str, ...] = ("put", "get")

    def compare(
        self, loads: Mapping[str, Load], shapes: Sequence[tuple[int, int]], cpu: str
    ) -> list[Row]:
        """Run two loads in turn, and return the medians. `cpu` names the figure for processor time.

        The ratio of the second to the first is taken within each round, because the machine's speed
        may change.
        """
        rows = []
        for operation, (clients, connections) in product(self.operations, shapes):
            shape = {"operation": operation, "clients": clients, "connections": connections}
            rounds = [
                [load(**shape, seconds=self.seconds) for load in loads.values()]
                for _ in range(self.times)
            ]
            ratios = [round(ours["per_second"] / base["per_second"], 3) for base, ours in rounds]
            row: Row = {**shape, "ratio": statistics.median(ratios), "ratios": ratios}
            for name, tries in zip(loads, zip(*rounds, strict=True), strict=True):
                row[name] = {
                    "per_second": statistics.median(each["per_second"] for each in tries),
                    "p99_ms": statistics.median(each["p99_ms"] for each in tries),
                    "cpu_us": statistics.median(each[cpu] for each in tries),
                    "failed": sum(each["failed"] for each in tries),
                }
            rows.append(row)
        return rows


Programs = Annotated[
    Path, Option(metavar="DIRECTORY", help="The programs that scripts/peers built.")
]
Seconds = Annotated[float, Option(min=0.5, help="How long each load lasts.")]
Times = Annotated[int, Option(min=1, help="Rounds; the median counts.")]


def etcd_api_command(
    etcd: Programs, seconds: Seconds = 1.5, times: Times = 3, json: Json = False
) -> int:
    """Measure etcd's API on three local replicas, and what it costs native clients."""
    rounds = Rounds(times, seconds)
    with tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch:
        go = _with_go_client(rounds, Path(scratch), etcd.resolve(), GO_SHAPES)
        native = _with_native_client(rounds, Path(scratch))
    if json:
        run = {"times": times, "seconds": seconds, "load_average": round(os.getloadavg()[1], 1)}
        terminal.print_json({"machine": describe_machine(), **run, "go": go, "native": native})
        return 0
    _print(go, ("etcd", "quorate"), "server CPU µs")
    _print(native, ("off", "on"), "CPU µs")
    print(describe_machine())
    return 0


def etcd_watch_command(
    etcd: Programs, seconds: Seconds = 1.5, times: Times = 3, json: Json = False
) -> int:
    """Measure the cost of creating a watch through etcd's API, on three local replicas."""
    rounds = Rounds(times, seconds, ("watch",))
    with tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch:
        go = _with_go_client(rounds, Path(scratch), etcd.resolve(), WATCH_SHAPES)
    if json:
        run = {"times": times, "seconds": seconds, "load_average": round(os.getloadavg()[1], 1)}
        terminal.print_json({"machine": describe_machine(), **run, "go": go})
        return 0
    _print(go, ("etcd", "quorate"), "server CPU µs")
    print(describe_machine())
    return 0


def _with_go_client(
    rounds: Rounds, scratch: Path, programs: Path, shapes: Sequence[tuple[int, int]]
) -> list[Row]:
    with (
        started_etcd(programs, scratch / "etcd") as theirs,
        LocalCluster(scratch / "quorate", 3, 0, etcd=True) as ours,
    ):
        loads: dict[str, Load] = {
            "etcd": partial(load_etcd, theirs),
            "quorate": partial(_load_leader, ours, programs),
        }
        return rounds.compare(loads, shapes, "server_cpu_us")


def _load_leader(cluster: LocalCluster, programs: Path, **settings: Any) -> Row:
    url = dict(zip(cluster.addresses, cluster.etcd_endpoints, strict=True))[cluster.leader()]
    command = [str(programs / "etcdload"), "-endpoints", url]
    return load_etcd(Etcd(command, list(cluster.processes.values())), **settings)


def _with_native_client(rounds: Rounds, scratch: Path) -> list[Row]:
    with (
        LocalCluster(scratch / "off", 3, 0) as off,
        LocalCluster(scratch / "on", 3, 0, etcd=True) as on,
    ):
        loads: dict[str, Load] = {
            "off": partial(load_quorate, off),
            "on": partial(load_quorate, on),
        }
        return rounds.compare(loads, NATIVE_SHAPES, "cpu_us")


def _print(rows: list[Row], systems: tuple[str, str], cpu: str) -> None:
    names = ("operation", "clients", "connections")
    cells = [
        (
            *(str(row[name]) for name in names),
            *(f"{row[system]['per_second']:,.0f}" for system in systems),
            f"{row['ratio']:.2f}",
            *(f"{row[system]['cpu_us']:,.0f}" for system in systems),
            str(sum(row[system]["failed"] for system in systems)),
        )
        for row in rows
    ]
    first, second = systems
    headings = (f"per second: {first}", second, "ratio", f"{cpu}: {first}", second, "failed")
    terminal.table((*names, *headings), cells)
