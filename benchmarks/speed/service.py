"""How many writes and reads a second does the replicated service handle, compared with etcd?

Three local replicas sync every write to disk. Each caller waits for its answer before it
asks again; callers share one connection, or have one each.
Command: `python -m benchmarks.speed service`.
"""

import contextlib
import json as jsons
import re
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from functools import partial
from itertools import product
from operator import itemgetter
from pathlib import Path
from typing import Annotated, Any, NamedTuple

import msgspec

from benchmarks.machine import describe_machine
from benchmarks.speed.load import load, used_s
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.errors import UsageError
from quorate.runtime.event_loop import run

CALLERS = [1, 16, 256]
START_S = 30.0


class Etcd(NamedTuple):
    """A running etcd cluster. `load` is the command that puts load on its leader."""

    load: list[str]
    replicas: list[subprocess.Popen[bytes]]


def service_command(
    callers: Annotated[
        list[int] | None, Option(min=1, help="Concurrent callers; repeatable.")
    ] = None,
    seconds: Annotated[float, Option(min=0.5, help="How long each load lasts.")] = 3.0,
    times: Annotated[int, Option(min=1, help="Repetitions; the median counts.")] = 3,
    etcd: Annotated[
        Path | None,
        Option(metavar="DIRECTORY", help="Also load the etcd that scripts/peers built."),
    ] = None,
    json: Json = False,
) -> int:
    """Measure durable writes and linearizable reads on three local replicas."""
    rows: list[dict[str, Any]] = []
    with contextlib.ExitStack() as stack:
        scratch = stack.enter_context(tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-"))
        ours = stack.enter_context(LocalCluster(Path(scratch) / "quorate", 3, 0))
        loads = [partial(load_quorate, ours)]
        if etcd:
            theirs = stack.enter_context(started_etcd(etcd.resolve(), Path(scratch) / "etcd"))
            loads.append(partial(load_etcd, theirs))
        for operation, count in product(("put", "get"), callers or CALLERS):
            for connections in sorted({1, count}):
                settings = {"clients": count, "connections": connections, "seconds": seconds}
                # In turn, since the speed of many machines changes from minute to minute.
                tries = [[each(operation, **settings) for each in loads] for _ in range(times)]
                rows += [_median(list(of_one)) for of_one in zip(*tries, strict=True)]
    if json:
        terminal.print_json({"machine": describe_machine(), "rows": rows})
        return 0
    names = ("system", "operation", "clients", "connections")
    shown = ("per_second", "p50_ms", "p99_ms", "cpu_us")
    cells = [(*(str(r[n]) for n in names), *(f"{r[n]:,.2f}" for n in shown)) for r in rows]
    terminal.table((*names, "per second", "p50 ms", "p99 ms", "CPU µs"), cells)
    print(describe_machine())
    return 0


def _median(rows: list[dict[str, Any]]) -> dict[str, Any]:
    return sorted(rows, key=itemgetter("per_second"))[len(rows) // 2]


@contextlib.contextmanager
def started_etcd(programs: Path, directory: Path) -> Iterator[Etcd]:
    """Three local etcd processes with default settings."""
    peers, clients = (
        {f"e{i}": f"http://127.0.0.1:{i}{port}" for i in (1, 2, 3)} for port in (2380, 2379)
    )
    directory.mkdir()
    processes: list[subprocess.Popen[bytes]] = []
    try:
        for name, peer in peers.items():
            flags = {
                "--name": name,
                "--data-dir": str(directory / name),
                "--listen-peer-urls": peer,
                "--initial-advertise-peer-urls": peer,
                "--listen-client-urls": clients[name],
                "--advertise-client-urls": clients[name],
                "--initial-cluster": ",".join(f"{name}={url}" for name, url in peers.items()),
                "--log-level": "error",
            }
            command = [str(programs / "etcd"), *(word for pair in flags.items() for word in pair)]
            quiet = subprocess.DEVNULL
            processes.append(subprocess.Popen(command, stdout=quiet, stderr=quiet))
        leader = _leader(list(clients.values()))
        yield Etcd([str(programs / "etcdload"), "-endpoints", leader], processes)
    except FileNotFoundError as error:
        raise UsageError(f"there is no etcd in {programs}: scripts/peers builds it") from error
    finally:
        for process in processes:
            process.kill()
            process.wait()


def _leader(urls: list[str]) -> str:
    """The address of the leader, at which etcd is fastest. Raises UsageError if there is none."""
    end = time.monotonic() + START_S
    while time.monotonic() < end:
        for url in urls:
            with contextlib.suppress(OSError):
                ask = urllib.request.Request(f"{url}/v3/maintenance/status", data=b"{}")
                with urllib.request.urlopen(ask, timeout=1) as answer:
                    status = jsons.load(answer)
                if status.get("leader") == status["header"]["member_id"]:
                    return url
        time.sleep(0.1)
    raise UsageError(f"etcd has no leader after {START_S:.0f} s")


def load_quorate(cluster: LocalCluster, operation: str, **settings: Any) -> dict[str, Any]:
    """Measure one load on Quorate."""
    cpu_s = partial(used_s, cluster.processes.values())
    measured = run(load(cluster.connection_string, operation=operation, used_s=cpu_s, **settings))
    return {"system": "quorate", **msgspec.structs.asdict(measured)}


def load_etcd(
    etcd: Etcd, operation: str, *, clients: int, connections: int, seconds: float
) -> dict[str, Any]:
    """Measure one load on etcd."""
    settings = {"clients": clients, "conns": connections, "op": operation, "secs": seconds}
    words = [word for name, value in settings.items() for word in (f"-{name}", str(value))]
    with subprocess.Popen([*etcd.load, *words], stdout=subprocess.PIPE, text=True) as callers:
        assert callers.stdout is not None
        callers.stdout.readline()  # they have connected
        before_s = used_s((*etcd.replicas, callers))
        replicas_before_s = used_s(etcd.replicas)
        figures = dict(re.findall(r"(\S+?)=([\d.]+)", callers.stdout.readline()))
        cpu_s = used_s((*etcd.replicas, callers)) - before_s
        replicas_s = used_s(etcd.replicas) - replicas_before_s
    if callers.returncode:
        raise UsageError(f"{etcd.load[0]} has failed: scripts/peers builds it anew")
    return {
        "system": "etcd",
        "operation": operation,
        "clients": clients,
        "connections": connections,
        "value_bytes": 64,
        "seconds": seconds,
        "failed": int(figures["errs"]),
        "per_second": float(figures["ops/s"]),
        "p50_ms": float(figures["p50"]),
        "p99_ms": float(figures["p99"]),
        "cpu_us": round(1e6 * cpu_s / int(figures["completed"]), 1),
        "server_cpu_us": round(1e6 * replicas_s / int(figures["completed"]), 1),
    }
