"""What does it cost to tolerate Byzantine replicas?

PBFT runs on four local replicas, beside Multi-Paxos on three.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999.
Command: `python -m benchmarks.speed byzantine`.
"""

import asyncio
import contextlib
import operator
import tempfile
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Annotated, NamedTuple

import msgspec

from benchmarks.machine import describe_machine
from benchmarks.speed.load import Load, load, used_s
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.runtime.event_loop import run
from quorate.store.api.errors import Unavailable
from quorate.store.api.status_report import Report
from quorate.store.config.files import Members, Protocol, load_members
from quorate.store.transports.native.admin import status

TIMEOUT_S = 60.0
OPERATIONS = ("put", "get", "mixed")
CALLERS_PER_WRITER = 8
ORDERING = ("PrePrepare", "Prepare", "Commit", "Reply")


class System(NamedTuple):
    """A kind of cluster."""

    name: str
    nodes: int = 4
    protocol: Protocol = "pbft"
    signed: bool = False


SYSTEMS = (
    System("Multi-Paxos", 3, "multi_paxos"),
    System("PBFT"),
    System("PBFT, signed", signed=True),
)


class Served(msgspec.Struct, frozen=True, kw_only=True):
    """Throughput and latency of one kind of cluster without failures.

    `messages` is the number of messages for each ordered request, which may be a batch. `cpu_us`
    is the processor time of replicas and clients for each operation. The latencies of a mixed load
    are those of its slower kind of operation.
    """

    system: str
    nodes: int
    operation: str
    per_second: float
    ratio: float  # to the first system
    p50_ms: float
    p99_ms: float
    messages: float | None = None
    cpu_us: float | None = None


class ByzantineFigures(msgspec.Struct, frozen=True):
    """What `--json` prints."""

    machine: str
    clients: int
    seconds: float
    served: list[Served]


def byzantine_command(
    clients: Annotated[int, Option(min=1, help="Each has one request at a time.")] = 64,
    seconds: Annotated[float, Option(min=1, help="How long each row lasts.")] = 5.0,
    json: Json = False,
) -> int:
    """Compare PBFT on four local replicas with Multi-Paxos on three."""
    with tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch:
        served = list(_served(Path(scratch), clients, seconds))
    figures = ByzantineFigures(describe_machine(), clients, seconds, served)
    if json:
        terminal.print_json(figures)
    else:
        show(figures)
    return 0


def _served(scratch: Path, clients: int, seconds: float) -> Iterator[Served]:
    base: dict[str, float] = {}
    for system in SYSTEMS:
        with LocalCluster(
            scratch / system.name, system.nodes, 0, protocol=system.protocol, signed=system.signed
        ) as cluster:
            members = load_members(cluster.cluster_file)
            for operation in OPERATIONS:
                before = run(_ordered(cluster))
                cpu = partial(used_s, cluster.processes.values())
                loads = run(_load(members, operation, clients, seconds, cpu))
                sent, requests = map(operator.sub, run(_ordered(cluster)), before, strict=False)
                per_second = sum(each.per_second for each in loads)
                is_ordered = system.protocol == "pbft" and operation == "put"
                yield Served(
                    system=system.name,
                    nodes=system.nodes,
                    operation=operation,
                    per_second=per_second,
                    ratio=per_second / base.setdefault(operation, per_second),
                    p50_ms=max(each.p50_ms for each in loads),
                    p99_ms=max(each.p99_ms for each in loads),
                    messages=1 + sent / requests if is_ordered else None,
                    cpu_us=loads[0].cpu_us * loads[0].per_second / per_second,
                )


async def _load(
    members: Members, operation: str, clients: int, seconds: float, cpu: Callable[[], float]
) -> list[Load]:
    """Run the callers. In a mixed load, the readers and the writers each have a connection."""
    writers = max(1, clients // CALLERS_PER_WRITER)
    mixed = {"get": max(1, clients - writers), "put": writers}
    callers = mixed if operation == "mixed" else {operation: clients}
    return await asyncio.gather(
        *(
            load(members, clients=count, seconds=seconds, operation=kind, used_s=cpu)
            for kind, count in callers.items()
        )
    )


async def _status(endpoint: str) -> Report:
    """The status of a replica, which may still be starting when the others have a leader."""
    async with asyncio.timeout(TIMEOUT_S):
        while True:
            with contextlib.suppress(Unavailable):
                return await status(endpoint)
            await asyncio.sleep(0.1)


async def _ordered(cluster: LocalCluster) -> tuple[int, int]:
    """The numbers of messages sent to order and answer requests, and of requests executed."""
    reports = [await _status(endpoint) for endpoint in cluster.endpoints]
    sent = sum(report.sent.get(kind, 0) for report in reports for kind in ORDERING)
    return sent, max(report.applied for report in reports)


def show(figures: ByzantineFigures) -> None:
    """Print the table."""
    terminal.table(
        ("system", "nodes", "operation", "/s", "ratio", "p50 ms", "p99 ms", "CPU µs", "messages"),
        [
            (
                row.system,
                str(row.nodes),
                row.operation,
                f"{row.per_second:,.0f}",
                f"{row.ratio:.2f}",
                f"{row.p50_ms:.1f}",
                f"{row.p99_ms:.1f}",
                "" if row.cpu_us is None else f"{row.cpu_us:.0f}",
                "" if row.messages is None else f"{row.messages:.1f}",
            )
            for row in figures.served
        ],
    )
    print("signed: signatures in place of MACs")
    print("messages: for each ordered request, which may be a batch")
    print(f"{figures.clients} clients, {figures.seconds:g} s for each row; {figures.machine}")
