"""How long do a backup and the repair of an empty replica take, compared with etcd?

    python -m benchmarks.transfers [--sizes KEYSxBYTES] [--round-trips-ms MS] [--before PYTHON]

Each measurement fills three new replicas, under scripts/with-delay. It times the backup command.
Then it starts one replica with an empty disk, and waits until that replica has caught up and votes.
The systems take turns, and the result is printed as JSON. Needs root, and scripts/peers for etcd.
"""

import argparse
import asyncio
import contextlib
import itertools
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path
from typing import Any

import quorate
from benchmarks.machine import describe_machine
from benchmarks.speed.store import _Store

ROOT = Path(__file__).resolve().parents[1]
ETCD = ROOT / "benchmarks/peers/bin/etcd"
QUORATE = sys.executable, "-m", "quorate"
WAKE_US = 50
"""The time that the delay line needs for a packet, besides the delay."""
FILLERS = 16
PUTS = 100
"""The keys in one transaction. By default, etcd accepts 128."""
LOCK_TTL_S = 5
WRITE_PAUSE_S = 0.01

Figures = dict[str, Any]


async def _run(*command: object) -> bytes:
    """Run a command, and return its output. Raises CalledProcessError."""
    words = [str(word) for word in command]
    return await asyncio.to_thread(subprocess.check_output, words, stderr=subprocess.PIPE)


async def _timed(work: Awaitable[object]) -> float:
    began = time.perf_counter()
    await work
    return time.perf_counter() - began


async def _retry(*command: object) -> bytes:
    """Run a command until it succeeds, and has printed something."""
    async with asyncio.timeout(600):
        while True:
            with contextlib.suppress(subprocess.CalledProcessError):
                if output := await _run(*command):
                    return output
            await asyncio.sleep(0.05)


async def _fill(endpoints: str | list[str], options: argparse.Namespace) -> None:
    """Store the keys, and then narrow the link if the options say so."""
    keys, value_bytes = options.sizes[0]
    numbers = itertools.batched(range(keys), PUTS, strict=False)
    async with quorate.AsyncClient(endpoints, timeout=120) as client:

        async def put_some() -> None:
            for some in numbers:
                puts = [quorate.Key(f"{it:09}").put(os.urandom(value_bytes)) for it in some]
                await client.txn(then=puts)

        await asyncio.gather(*(put_some() for _ in range(FILLERS)))
    if options.mbit_per_s:
        # The replicas and the clients all share this one link, whose packets have the usual size.
        limit = "rate", f"{options.mbit_per_s}mbit", "burst", "16k", "latency", "100ms"
        await _run("ip", "link", "set", "delayed", "mtu", 1500)
        await _run("tc", "qdisc", "add", "dev", "delayed", "root", "tbf", *limit)


@contextlib.asynccontextmanager
async def _disturbance(
    cluster: quorate.LocalCluster, figures: Figures, transfer: str
) -> AsyncIterator[None]:
    """Hold a lock and write small values during a transfer, and record how that has gone."""
    store, latencies_s = _Store(cluster), []
    ballot = (await store.leader()).ballot
    async with quorate.AsyncClient(cluster.endpoints, timeout=120) as client:

        async def write() -> None:
            while True:
                latencies_s.append(await _timed(client.put("small", b"x" * 64)))
                await asyncio.sleep(WRITE_PAUSE_S)

        async with client.lock("held", ttl=LOCK_TTL_S) as lock:  # raises if the lock is lost
            writing = asyncio.create_task(write())
            yield
            writing.cancel()
            lock.check()
    figures[f"{transfer}_write_p99_ms"] = 1000 * sorted(latencies_s)[int(0.99 * len(latencies_s))]
    figures[f"{transfer}_had_election"] = (await store.leader()).ballot != ballot


async def _measure_quorate(directory: Path, options: argparse.Namespace) -> Figures:
    figures: Figures = {"version": quorate.__version__}

    async def measure(transfer: str, work: Callable[[], Awaitable[float]]) -> None:
        async with contextlib.AsyncExitStack() as stack:
            if options.with_writes:
                await stack.enter_async_context(_disturbance(cluster, figures, transfer))
            figures[f"{transfer}_s"] = await work()

    with quorate.LocalCluster(directory / "data", 3, 0) as cluster:
        store, file = _Store(cluster), directory / "backup"
        backup = *QUORATE, "backup", file, "--endpoints", ",".join(cluster.endpoints)
        await _run(*backup)  # compiles the modules of the command
        file.unlink()
        await _fill(cluster.endpoints, options)
        await store.saved()
        await measure("backup", lambda: _timed(_run(*backup)))
        verified = json.loads(await _run(*QUORATE, "verify-backup", file, "--json"))
        assert verified["keys"] >= options.sizes[0][0]
        node = min(cluster.processes.keys() - {(await store.leader()).node})
        cluster.crash(node)
        shutil.rmtree(cluster.directory / node)
        await _run(*QUORATE, "member", "replace", node, "--dir", cluster.directory)
        await measure("replica", lambda: store.restart_s(node))
        if options.logs:
            print((cluster.directory / f"{node}.log").read_text(), file=sys.stderr)
    return figures


async def _measure_etcd(directory: Path, options: argparse.Namespace) -> Figures:
    # The ports are free, because the measurement has a network of its own.
    peers = {f"e{index}": f"http://127.0.0.1:{23800 + index}" for index in range(3)}
    clients = {name: f"127.0.0.1:{23790 + index}" for index, name in enumerate(peers)}
    running: dict[str, subprocess.Popen[bytes]] = {}

    def start(name: str, state: str) -> None:
        settings = {
            "name": name,
            "data-dir": directory / name,
            "listen-peer-urls": peers[name],
            "initial-advertise-peer-urls": peers[name],
            "listen-client-urls": f"http://{clients[name]}",
            "advertise-client-urls": f"http://{clients[name]}",
            "initial-cluster": ",".join(map("=".join, peers.items())),
            "initial-cluster-state": state,
            # By default, etcd would keep the whole log of so few transactions, and replay that.
            "snapshot-count": 100,
            "snapshot-catchup-entries": 100,
        }
        flags = [f"--{setting}={value}" for setting, value in settings.items()]
        running[name] = subprocess.Popen([ETCD, *flags], stderr=subprocess.DEVNULL)

    def stop(name: str) -> None:
        running[name].kill()
        running[name].wait()

    def control(name: str, *words: object) -> tuple[object, ...]:
        return "etcdctl", "--endpoints", clients[name], "--command-timeout=600s", *words

    with contextlib.ExitStack() as stack:
        for name in peers:
            start(name, "new")
            stack.callback(stop, name)
        await _fill("etcd://" + ",".join(clients.values()), options)
        backup_s = await _timed(_run(*control("e0", "snapshot", "save", directory / "backup")))
        members = json.loads(await _run(*control("e0", "member", "list", "-w", "json")))["members"]
        [id] = [member["ID"] for member in members if member["name"] == "e2"]
        stop("e2")
        shutil.rmtree(directory / "e2")
        # etcd rejects a change of members until it has been healthy for five seconds.
        await _retry(*control("e0", "member", "remove", f"{id:x}"))
        await _retry(*control("e0", "member", "add", "e2", f"--peer-urls={peers['e2']}"))
        start("e2", "existing")
        replica_s = await _timed(_retry(*control("e2", "get", f"{options.sizes[0][0] - 1:09}")))
    version = (await _run(ETCD, "--version")).split()[2].decode()
    return {"version": version, "backup_s": backup_s, "replica_s": replica_s}


def _measure_all(options: argparse.Namespace) -> list[Figures]:
    """Measure each system in a process and a network of its own."""
    pythons = {"before": options.before, "quorate": sys.executable}
    pythons["etcd"] = None if options.without_etcd else sys.executable
    # An installed package has its bytecode. Without it, each command would compile for a second.
    environment = os.environ | {"PYTHONPYCACHEPREFIX": str(ROOT / "build/bytecode")}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    rows = []
    for (keys, value_bytes), round_trip_ms, _, (system, python) in itertools.product(
        options.sizes, options.round_trips_ms, range(options.runs), pythons.items()
    ):
        if python is None:
            continue
        delay_us = max(round(500 * round_trip_ms) - WAKE_US, 0)
        command = ["bash", "scripts/with-delay", str(delay_us), python, "-m", __spec__.name]
        command += [*sys.argv[1:], f"--system={system}", f"--sizes={keys}x{value_bytes}"]
        row = {"system": system, "keys": keys, "value_bytes": value_bytes}
        row |= {"round_trip_ms": round_trip_ms}
        row |= json.loads(subprocess.check_output(command, cwd=ROOT, env=environment))
        shown = {name: round(it, 2) if type(it) is float else it for name, it in row.items()}
        print(*(f"{name}={value}" for name, value in shown.items()), file=sys.stderr)
        rows.append(row)
    return rows


def _size(text: str) -> tuple[int, int]:
    keys, value_bytes = map(int, text.split("x"))
    return keys, value_bytes


def main() -> None:
    """Run the benchmark, or one of its measurements."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add = parser.add_argument
    add("--sizes", nargs="+", type=_size, default=[(200_000, 500)], metavar="KEYSxBYTES")
    add("--round-trips-ms", nargs="+", type=float, default=[1.0, 30.0], metavar="MS")
    add("--runs", type=int, default=1, help="how often to measure each row")
    add("--before", type=os.path.abspath, metavar="PYTHON", help="one with another Quorate")
    add("--without-etcd", action="store_true")
    add("--mbit-per-s", type=float, help="narrow the link after the store has been filled")
    add("--with-writes", action="store_true", help="hold a lock and write during our transfers")
    add("--logs", action="store_true", help="show the log of our empty replica")
    add("--system", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.system is None:
        result = {"machine": describe_machine(), "load": round(os.getloadavg()[0], 1)}
        result |= {"mbit_per_s": options.mbit_per_s, "rows": _measure_all(options)}
    else:
        measure = _measure_etcd if options.system == "etcd" else _measure_quorate
        with tempfile.TemporaryDirectory(dir=ROOT, prefix=".bench-") as directory:
            result = asyncio.run(measure(Path(directory), options))
    print(json.dumps(result))


if __name__ == "__main__":
    main()
