"""How many writes and reads a second does the replicated service handle, compared with etcd?

Three local replicas sync every write to disk. Each caller waits for its answer before it
asks again; callers share one connection, or have one each.
Command: `python -m benchmarks.speed service`.
"""

from __future__ import annotations

import contextlib
import json as jsons
import os
import re
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import product
from operator import itemgetter
from pathlib import Path
from typing import Annotated, Any

import msgspec
import typer

from benchmarks.machine import describe_machine
from benchmarks.speed.load import load
from quorate._util import terminal
from quorate.errors import UsageError
from quorate.runtime.event_loop import run
from quorate.service.admin.local_cluster import LocalCluster

CALLERS = [1, 4, 16, 64, 256]
START_S = 30.0


def service_command(
    callers: Annotated[
        list[int] | None, typer.Option(min=1, help="Concurrent callers; repeatable.")
    ] = None,
    seconds: Annotated[float, typer.Option(min=0.5, help="How long each load lasts.")] = 3.0,
    times: Annotated[int, typer.Option(min=1, help="Repetitions; the median counts.")] = 3,
    etcd: Annotated[
        Path | None,
        typer.Option(metavar="DIRECTORY", help="Also load the etcd that scripts/peers built."),
    ] = None,
    json: terminal.Json = False,
) -> int:
    """Measure durable writes and linearizable reads on three local replicas."""
    rows: list[dict[str, Any]] = []
    with contextlib.ExitStack() as stack:
        scratch = stack.enter_context(tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-"))
        ours = stack.enter_context(LocalCluster(Path(scratch) / "quorate", 3, 0))
        theirs = etcd and stack.enter_context(_started(etcd.resolve(), Path(scratch) / "etcd"))
        loads: list[Callable[..., dict[str, Any]]] = [partial(_load, ours)]
        if etcd and theirs:
            loads.append(partial(_etcd_load, etcd.resolve() / "etcdload", *theirs))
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
def _processor_time(
    row: dict[str, Any], replicas: Iterable[subprocess.Popen[bytes]]
) -> Iterator[None]:
    """Add the processor time of an operation, of all replicas and callers, to the row measured."""
    before = _used_s(replicas)
    began = time.perf_counter()
    yield
    used_s = _used_s(replicas) - before
    lasted_s = time.perf_counter() - began
    row["cpu_us"] = round(1e6 * used_s / lasted_s / row["per_second"], 1)


def _used_s(replicas: Iterable[subprocess.Popen[bytes]]) -> float:
    """The processor time of these processes, of this one, and of its children that have ended."""
    paths = (Path(f"/proc/{replica.pid}/stat") for replica in replicas)
    stats = [path.read_text().rpartition(")")[2].split() for path in paths if path.exists()]
    ticks = sum(int(stat[11]) + int(stat[12]) for stat in stats)
    return ticks / os.sysconf("SC_CLK_TCK") + sum(os.times()[:4])


@contextlib.contextmanager
def _started(
    programs: Path, directory: Path
) -> Iterator[tuple[str, list[subprocess.Popen[bytes]]]]:
    """Three local etcd processes with default settings, and where clients reach their leader."""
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
        yield _leader(list(clients.values())), processes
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
                    return url.removeprefix("http://")
        time.sleep(0.1)
    raise UsageError(f"etcd has no leader after {START_S:.0f} s")


def _load(cluster: LocalCluster, operation: str, **settings: Any) -> dict[str, Any]:
    row: dict[str, Any] = {"system": "quorate"}
    with _processor_time(row, cluster.processes.values()):
        row |= msgspec.structs.asdict(run(load(cluster.endpoints, operation=operation, **settings)))
    return row


def _etcd_load(
    program: Path,
    endpoint: str,
    replicas: list[subprocess.Popen[bytes]],
    operation: str,
    *,
    clients: int,
    connections: int,
    seconds: float,
) -> dict[str, Any]:
    settings = {"clients": clients, "conns": connections, "op": operation, "secs": seconds}
    words = [word for name, value in settings.items() for word in (f"-{name}", str(value))]
    row: dict[str, Any] = {
        "system": "etcd",
        "operation": operation,
        "clients": clients,
        "connections": connections,
        "value_bytes": 64,
        "seconds": seconds,
    }
    with _processor_time(row, replicas):
        ran = subprocess.run(
            [program, "-endpoints", endpoint, *words], capture_output=True, text=True, check=True
        )
        figures = dict(re.findall(r"(\S+?)=([\d.]+)", ran.stdout))
        row["failed"] = int(figures["errs"])
        row["per_second"] = float(figures["ops/s"])
        row["p50_ms"] = float(figures["p50"])
        row["p99_ms"] = float(figures["p99"])
    return row
