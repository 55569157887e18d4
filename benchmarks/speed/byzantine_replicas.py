"""What does it cost to tolerate Byzantine replicas, and do clients notice one?

PBFT runs on four local replicas, beside Multi-Paxos on three. Then the first primary follows one
adversary after another, while another replica is killed and restarted. Every operation of the
clients is recorded and checked for linearizability.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999.
Command: `python -m benchmarks.speed byzantine`.
"""

import asyncio
import contextlib
import operator
import tempfile
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Annotated, NamedTuple

import msgspec

from benchmarks.machine import describe_machine
from benchmarks.speed.load import Load, load, used_s
from benchmarks.speed.recorded_user import User
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.client.async_client import AsyncClient
from quorate.runtime.event_loop import run
from quorate.store.api.errors import Unavailable
from quorate.store.api.status_report import Report
from quorate.store.config.files import Members, Protocol, load_members
from quorate.store.transports.native.admin import status
from quorate.workbench.adversary import STRATEGIES, strategy_of
from quorate.workbench.history import KeyValue, RecordedOperation, Recorder, check_history

PORT = 17_301
TRAITOR = "n1"  # the first primary
VICTIM = "n2"  # the next one
CONNECTIONS = 2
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


class Attacked(msgspec.Struct, frozen=True, kw_only=True):
    """Throughput of a cluster whose first primary is Byzantine and whose next one is killed, with
    the verdict on the history of its clients."""

    adversary: str
    traitor: str
    killed: str
    per_second: float
    ratio: float  # to the first row, without faults
    verdict: str
    operations: int


class ByzantineFigures(msgspec.Struct, frozen=True):
    """What `--json` prints."""

    machine: str
    clients: int
    seconds: float
    served: list[Served]
    attacked: list[Attacked]


def byzantine_command(
    clients: Annotated[int, Option(min=1, help="Each has one request at a time.")] = 64,
    seconds: Annotated[float, Option(min=1, help="How long each row lasts.")] = 5.0,
    adversary: Annotated[
        list[str] | None,
        Option(metavar="NAME", help="Only these adversaries. Default: all."),
    ] = None,
    attacks: Annotated[bool, Option(help="Whether to attack the cluster, too.")] = True,
    json: Json = False,
) -> int:
    """Compare PBFT on four local replicas with Multi-Paxos on three, then attack it.

    The first primary follows each adversary in turn, and another replica is killed (kill -9) and
    restarted. The history of all clients is checked for linearizability.
    """
    names = adversary or list(STRATEGIES)
    for name in names:
        strategy_of(name)
    with tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch:
        served = list(_served(Path(scratch), clients, seconds))
        attacked = list(_attacked(Path(scratch), names, clients, seconds)) if attacks else []
    figures = ByzantineFigures(describe_machine(), clients, seconds, served, attacked)
    if json:
        terminal.print_json(figures)
    else:
        show(figures)
    return 0 if all(row.verdict == "holds" for row in attacked) else 1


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


def _attacked(scratch: Path, names: list[str], clients: int, seconds: float) -> Iterator[Attacked]:
    rows = [("", "", ""), ("", "", VICTIM), *((name, TRAITOR, VICTIM) for name in names)]
    base = 0.0
    for number, (name, traitor, victim) in enumerate(rows):
        options = {traitor: ("--adversary", name, "--allow-byzantine")} if name else {}
        directory = scratch / f"attack-{number}"
        with LocalCluster(directory, 4, PORT, protocol="pbft", options=options) as cluster:
            began = time.perf_counter()
            users, history = run(_use(cluster, victim, clients, seconds))
            rate = sum(user.done for user in users) / (time.perf_counter() - began)
        base = base or rate
        outcome = check_history(history, KeyValue())
        yield Attacked(
            adversary=name,
            traitor=traitor,
            killed=victim,
            per_second=rate,
            ratio=rate / base,
            verdict=outcome.verdict,
            operations=outcome.operations,
        )


async def _use(
    cluster: LocalCluster, victim: str, clients: int, seconds: float
) -> tuple[list[User], tuple[RecordedOperation, ...]]:
    """Run users for some time; after a quarter of it, kill and restart one replica."""
    recorder = Recorder()
    ended = asyncio.Event()
    async with contextlib.AsyncExitStack() as stack:
        links = [
            await stack.enter_async_context(
                AsyncClient(str(cluster.cluster_file), timeout=TIMEOUT_S)
            )
            for _ in range(CONNECTIONS)
        ]
        users = [User(i, links[i % CONNECTIONS], recorder) for i in range(clients)]
        work = [asyncio.create_task(user.work(ended)) for user in users]
        end = time.perf_counter() + seconds
        await asyncio.sleep(seconds / 4)
        if victim:
            cluster.crash(victim)
            cluster.start(wait=False)
        await asyncio.sleep(max(0.0, end - time.perf_counter()))
        ended.set()
        await asyncio.gather(*work)
    return users, recorder.operations()


def show(figures: ByzantineFigures) -> None:
    """Print the two tables."""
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
    print("messages: for each ordered request, which may be a batch\n")
    terminal.table(
        ("adversary", "Byzantine", "killed", "per second", "ratio", "history", "operations"),
        [
            (
                row.adversary or "none",
                row.traitor or "–",
                row.killed or "–",
                f"{row.per_second:,.0f}",
                f"{row.ratio:.2f}",
                row.verdict,
                f"{row.operations:,}",
            )
            for row in figures.attacked
        ],
    )
    print(f"{figures.clients} clients, {figures.seconds:g} s for each row; {figures.machine}")
