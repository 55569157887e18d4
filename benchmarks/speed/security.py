"""How much do TLS and authentication cost, compared with TLS in etcd?

Each system runs twice, once in plain text and once secured, and all take turns under the same load.
Command: `python -m benchmarks.speed security`.
"""

import contextlib
import os
import statistics
import tempfile
from collections.abc import Callable
from functools import partial
from itertools import product
from pathlib import Path
from typing import Annotated, Any

from msgspec.structs import replace

from benchmarks.machine import describe_machine
from benchmarks.speed.service import load_etcd, load_quorate, started_etcd
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.store.config.connection_string import ConnectionString

SHAPES = ((1, 1), (16, 16), (64, 1))
"""The numbers of callers and of connections."""
FIGURES = ("per_second", "cpu_us")

Row = dict[str, Any]
Load = Callable[..., Row]


def security_command(
    seconds: Annotated[float, Option(min=0.5, help="How long each load lasts.")] = 1.0,
    times: Annotated[int, Option(min=1, help="Rounds; the median counts.")] = 7,
    etcd: Annotated[
        Path | None,
        Option(metavar="DIRECTORY", help="Also load the etcd that scripts/peers built."),
    ] = None,
    json: Json = False,
) -> int:
    """Measure writes and reads with and without TLS and authentication."""
    rows = []
    with contextlib.ExitStack() as stack:
        scratch = stack.enter_context(tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-"))
        systems = _start(stack, Path(scratch), etcd and etcd.resolve())
        for operation, (clients, connections) in product(("put", "get"), SHAPES):
            settings = {"clients": clients, "connections": connections, "seconds": seconds}
            rounds = [
                [[load(operation, **settings) for load in pair] for pair in systems]
                for _ in range(times)
            ]
            rows += [_summary(pairs) for pairs in zip(*rounds, strict=True)]
    if json:
        run = {"times": times, "seconds": seconds, "load_average": round(os.getloadavg()[1], 1)}
        terminal.print_json({"machine": describe_machine(), **run, "rows": rows})
        return 0
    names = ("system", "operation", "clients", "connections")
    cells = [
        (*(str(row[name]) for name in names), *(f"{row[it]['ratio']:.2f}" for it in FIGURES))
        for row in rows
    ]
    terminal.table((*names, "throughput, secured / plain", "CPU, secured / plain"), cells)
    print(describe_machine())
    return 0


def _start(stack: contextlib.ExitStack, scratch: Path, etcd: Path | None) -> list[list[Load]]:
    """Start the clusters. Returns the load on the plain one and the secured one of each system."""
    plain = stack.enter_context(LocalCluster(scratch / "plain", 3, 0))
    secured = stack.enter_context(LocalCluster(scratch / "secured", 3, 0, secure=True))
    systems: list[list[Load]] = [
        [
            partial(load_quorate, plain, _at_leader(plain, token="")),
            partial(load_quorate, secured, _at_leader(secured, token=_new_user(secured))),
        ]
    ]
    if etcd is not None:
        clusters = (
            started_etcd(etcd, scratch / "etcd"),
            started_etcd(etcd, scratch / "etcd-tls", certificates=secured.directory),
        )
        systems.append([partial(load_etcd, stack.enter_context(each)) for each in clusters])
    return systems


def _new_user(cluster: LocalCluster) -> str:
    """The token of a user whose rights must be checked, unlike those of root."""
    with cluster.client(timeout=30) as client:
        client.users.set_role("caller", read=["key-*"], write=["key-*"])
        client.users.set("caller", roles=["caller"])
        return client.users.create_token("caller").secret


def _at_leader(cluster: LocalCluster, *, token: str) -> str:
    """A connection string that saves each caller the handshake with a follower."""
    root = ConnectionString.parse(cluster.connection_string)
    endpoints = (cluster.addresses[cluster.leader()],)
    credentials = replace(root.credentials, token=token)
    return replace(root, endpoints=endpoints, credentials=credentials).reveal()


def _summary(pairs: tuple[list[Row], ...]) -> Row:
    """The medians. Ratios are taken within a round, because the machine's speed may change."""
    row = {name: pairs[0][0][name] for name in ("system", "operation", "clients", "connections")}
    row["failed"] = sum(each["failed"] for pair in pairs for each in pair)
    for figure in FIGURES:
        ratios = [secured[figure] / plain[figure] for plain, secured in pairs]
        row[figure] = {
            "plain": statistics.median(plain[figure] for plain, _ in pairs),
            "secured": statistics.median(secured[figure] for _, secured in pairs),
            "ratio": round(statistics.median(ratios), 3),
            "ratios": [round(ratio, 3) for ratio in ratios],
        }
    return row
