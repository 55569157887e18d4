"""Compares the locks of several systems, and prints JSON.

Shows who holds the lock when the holder pauses, dies or works for longer than its lease, and when
the service restarts. Quorate runs with its blocking client, and under asyncio.

With the argument `costs`, it measures instead what a lock costs through the blocking client, on
each kind of store, beside the other locks that a Python program would use. With `idle`, it
measures idle workers and a new process on Quorate's stores. See lock_costs.py for both.

Usage, after scripts/lock-peers: PYTHONPATH=.:tests python benchmarks/locks.py [PART] [SYSTEM…]
"""

import asyncio
import contextlib
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from importlib.metadata import version
from itertools import product
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[1]
sys.path.append(str(ROOT / "benchmarks" / "peers" / "python"))

from lock_services import SERVICES, Service, secure_cluster  # noqa: E402

TTL_S = 2.0
HOLD_S = 2.5 * TTL_S
PAUSE_S = 3 * TTL_S
AFTER_S = 2.0
STAGGER_S = 3.0
"""The time between the starts of the systems. Their trials overlap, because they mostly wait."""
SLOW_FLUSH = {"commit_delay": 2000, "commit_siblings": 0}
"""Settings with which each flush of PostgreSQL takes 2 ms more, as on a network disk."""


# What a user writes: a client, and a lock for `with`. A dead holder keeps the lock for TTL_S.


def quorate(place: str) -> Callable[[], Any]:
    from quorate import AsyncClient

    q = AsyncClient(place)
    return lambda: q.lock("ledger", ttl=TTL_S)


def quorate_blocking(place: str, name: str = "ledger") -> Callable[[], Any]:
    from quorate import Client

    q = Client(place)
    return lambda: q.lock(name, ttl=TTL_S)


def filelock(place: str) -> Callable[[], Any]:
    from filelock import FileLock

    lock = FileLock(place)
    return lambda: lock


def redis_py(place: str) -> Callable[[], Any]:
    from redis import Redis

    client = Redis(port=int(place))
    return lambda: client.lock("ledger", timeout=TTL_S)


def pottery(place: str) -> Callable[[], Any]:
    from pottery import Redlock
    from redis import Redis

    client = Redis(port=int(place))
    return lambda: Redlock(key="ledger", masters={client}, auto_release_time=TTL_S)


def postgresql(place: str) -> Callable[[], Any]:
    import psycopg

    db = psycopg.connect(place, autocommit=True)

    @contextlib.contextmanager
    def lock() -> Iterator[None]:
        db.execute("SELECT pg_advisory_lock(42)")
        try:
            yield
        finally:
            db.execute("SELECT pg_advisory_unlock(42)")

    return lock


def lock_table(place: str, name: str = "ledger") -> Callable[[], Any]:
    import uuid

    import psycopg

    db, me = psycopg.connect(place, autocommit=True), uuid.uuid4()
    take = "UPDATE locks SET holder = %s, until = now() + %s * interval '1 s' "
    take += "WHERE name = %s AND until <= now()"
    free = "UPDATE locks SET until = now() WHERE name = %s AND holder = %s"

    @contextlib.contextmanager
    def lock() -> Iterator[None]:
        while not db.execute(take, (me, TTL_S, name)).rowcount:
            time.sleep(0.01)
        try:
            yield
        finally:
            db.execute(free, (name, me))

    return lock


def kazoo(place: str) -> Callable[[], Any]:
    from kazoo.client import KazooClient

    client = KazooClient(place, timeout=TTL_S)
    client.start(timeout=30)
    return lambda: client.Lock("/ledger")


def pysyncobj(place: str) -> Callable[[], Any]:
    from pysyncobj import SyncObj, SyncObjException
    from pysyncobj.batteries import ReplLockManager

    me, *others = place.split(",")
    locks = ReplLockManager(autoUnlockTime=TTL_S)
    node = SyncObj(me, others, consumers=[locks])
    node.waitReady()

    @contextlib.contextmanager
    def lock() -> Iterator[None]:
        while True:
            with contextlib.suppress(SyncObjException):
                if locks.tryAcquire("ledger", sync=True, timeout=1.0):
                    break
            time.sleep(0.05)
        try:
            yield
        finally:
            locks.release("ledger", sync=True)

    return lock


PEERS = {it.__name__: it for it in (redis_py, pottery, postgresql, lock_table, kazoo, pysyncobj)}
CLIENTS = {"blocking": quorate_blocking, "asyncio": quorate} | PEERS
"""The clients that a worker can use."""
TRIALS = [
    *product(("quorate", "quorate_postgres"), ("blocking", "asyncio")),
    *((peer, peer) for peer in PEERS),
]
"""The service and the client of each row."""
BLOCKING: dict[str, Callable[..., Callable[[], Any]]] = {
    **{each.__name__: each for each in (filelock, redis_py, postgresql, lock_table)},
    **dict.fromkeys(
        ("quorate_folder", "quorate_postgres", "quorate_pgbouncer", "quorate"), quorate_blocking
    ),
}
PACKAGES = {
    "quorate_postgres": "quorate",
    "redis_py": "redis",
    "postgresql": "psycopg",
    "lock_table": "psycopg",
}


# A worker logs that it is at work until something stops it.


def note(log: int, name: str) -> None:
    os.write(log, f"{time.monotonic()} {name}\n".encode())


def work(client: str, place: str, path: str, name: str) -> None:
    log = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT)
    if CLIENTS[client] is quorate:
        return asyncio.run(work_async(place, log, name))
    lock = CLIENTS[client](place)
    note(log, f"{name} is ready")
    sys.stdin.readline()
    with lock():
        while True:
            note(log, name)
            time.sleep(0.01)


async def work_async(place: str, log: int, name: str) -> None:
    lock = quorate(place)
    note(log, f"{name} is ready")
    sys.stdin.readline()
    async with lock():
        while True:
            note(log, name)
            await asyncio.sleep(0.01)


class Trial:
    """Two workers: the first holds the lock, and the second waits for it.

    If the workers are replicas, each has an address of its own, and there is an idle third one.
    """

    NAMES = ("a", "b", "idle")

    def __init__(self, client: str, service: Service, directory: Path) -> None:
        self.path = directory / f"log{time.monotonic()}"
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.client, self.places = client, dict(zip(self.NAMES, service.places, strict=False))
        self.start(*self.places)
        self.begin("a")
        self.until(lambda: bool(self.times("a")), 60)
        self.begin("b")
        time.sleep(0.2)

    def start(self, *names: str) -> None:
        """Start workers, which then wait for `begin`."""
        for name in names:
            words = [self.client, self.places[name], str(self.path), name]
            self.running[name] = subprocess.Popen(
                [sys.executable, __file__, "work", *words],
                stdin=subprocess.PIPE,
                stderr=subprocess.DEVNULL,
            )
        self.until(lambda: all(self.times(f"{name} is ready") for name in names), 60)

    def begin(self, name: str) -> None:
        """Let a worker ask for the lock."""
        stdin = self.running[name].stdin
        assert stdin is not None
        stdin.write(b"\n")
        stdin.flush()

    def times(self, name: str) -> list[float]:
        """The times at which a worker was at work."""
        found = self.path.read_text().split("\n") if self.path.exists() else []
        lines = (line.partition(" ") for line in found)
        return [float(at) for at, _, what in lines if what == name]

    def until(self, condition: Callable[[], bool], limit_s: float) -> None:
        """Wait until a condition holds, or until the time limit."""
        end = time.monotonic() + limit_s
        while not condition() and time.monotonic() < end:
            time.sleep(0.02)

    def close(self) -> None:
        """End the workers."""
        for worker in self.running.values():
            worker.kill()
            worker.wait()
            assert worker.stdin is not None
            worker.stdin.close()

    def taken_over_s(self, since: float) -> float | None:
        """How long it took until the second worker began, or None if it did not."""
        times = self.times("b")
        return round(max(times[0] - since, 0.0), 2) if times else None

    def both_s(self) -> float:
        """How long the first worker continued after the second had begun."""
        second = self.times("b")
        return round(max(self.times("a")[-1] - second[0], 0.0), 2) if second else 0.0


def tried(client: str, service: Service, directory: Path) -> Iterator[tuple[str, float | None]]:
    """Measure what two workers do after each kind of fault."""

    def new() -> Trial:
        time.sleep(2 * TTL_S)  # until the locks of killed workers are free
        return Trial(client, service, directory)

    with contextlib.closing(new()) as trial:
        time.sleep(HOLD_S)
        yield "both_s_in_a_long_body", trial.both_s()
    with contextlib.closing(new()) as trial:
        first, since = trial.running["a"], time.monotonic()
        first.send_signal(signal.SIGSTOP)
        time.sleep(PAUSE_S)
        yield "taken_over_s_after_a_pause_began", trial.taken_over_s(since)
        woke = time.monotonic()
        first.send_signal(signal.SIGCONT)
        time.sleep(AFTER_S)
        went_on_s = trial.times("a")[-1] - woke if trial.times("b") else 0.0
        yield "both_s_after_a_pause", round(max(went_on_s, 0.0), 2)
    with contextlib.closing(new()) as trial:
        since = time.monotonic()
        trial.running["a"].kill()
        trial.until(lambda: bool(trial.times("b")), 4 * TTL_S)
        yield "taken_over_s_after_a_kill", trial.taken_over_s(since)
    if service.restart is not None:
        with contextlib.closing(new()) as trial:
            service.restart()
            ended = trial.running["b"].poll
            trial.until(lambda: ended() is not None, HOLD_S)
            if ended() is not None:  # because it lost its connection
                trial.start("b")
                trial.begin("b")
                trial.until(lambda: bool(trial.times("b")), HOLD_S)
            time.sleep(HOLD_S)
            yield "both_s_after_a_restart", trial.both_s()


def measured(number: int, system: str, client: str) -> dict[str, Any]:
    """What two workers do after each fault, on one system."""
    time.sleep(number * STAGGER_S)
    with tempfile.TemporaryDirectory() as directory, SERVICES[system](Path(directory)) as service:
        figures = dict(tried(client, service, Path(directory)))
    release = version(PACKAGES.get(system, system))
    return {"system": system, "client": client, "version": release, **figures}


def failing_holders(systems: list[str]) -> Iterator[dict[str, Any]]:
    """Run the trials of these systems, each in a process of its own."""
    trials = [trial for trial in TRIALS if trial[0] in systems]
    with ProcessPoolExecutor(len(trials)) as pool:
        yield from pool.map(measured, range(len(trials)), *zip(*trials, strict=True))


@contextlib.contextmanager
def service_of(system: str, **settings: int) -> Iterator[Service]:
    """Run the service of a system in a temporary directory."""
    with (
        tempfile.TemporaryDirectory() as directory,
        SERVICES[system](Path(directory), **settings) as service,
    ):
        yield service


def costs(systems: list[str]) -> Iterator[dict[str, Any]]:
    """What the locks of these systems cost in blocking programs."""
    import lock_costs

    def locks(stack: contextlib.ExitStack, among: list[str], **settings: int) -> dict[str, Any]:
        places = {it: stack.enter_context(service_of(it, **settings)).places[0] for it in among}
        return {it: partial(connect, it, place, bool(settings)) for it, place in places.items()}

    def connect(system: str, place: str, has_own_lock: bool, number: int) -> Callable[[], Any]:
        return BLOCKING[system](place, *[str(number)] * has_own_lock)

    with contextlib.ExitStack() as stack:
        rows = lock_costs.of_locks(locks(stack, systems))
    with contextlib.ExitStack() as stack:
        durable = [it for it in systems if it.startswith(("lock_table", "quorate_postgres"))]
        for system, rate in lock_costs.of_own_locks(locks(stack, durable, **SLOW_FLUSH)).items():
            rows[system]["slow_flush_per_s"] = rate
    for system in systems:
        if system.startswith("quorate") and "pgbouncer" not in system:
            with service_of(system) as service:
                rows[system] |= lock_costs.of_held_locks(partial(async_client, service.places[0]))
        yield {"system": system, **rows[system]}
    if "quorate" in systems:
        yield secure_calls()


def secure_calls() -> dict[str, Any]:
    """The times of a put, a get and a lock of one caller, on three replicas with TLS."""
    import lock_costs

    def connect(place: str, call: str, _: int) -> Callable[[], Any]:
        from quorate import Client

        client = Client(place, timeout=60)
        return {
            "put": lambda: contextlib.nullcontext(client.put("a", bytes(lock_costs.VALUE_BYTES))),
            "get": lambda: contextlib.nullcontext(client.get("a")),
            "lock": lambda: client.lock("ledger"),
        }[call]

    with secure_cluster() as place:
        callers = {f"{call}_ms": partial(connect, place, call) for call in ("put", "get", "lock")}
        row: dict[str, Any] = {"system": "quorate_tls"}
        for key, caller in callers.items():
            row |= lock_costs.of_spaced_calls({key: caller})
    return row


def async_client(place: str) -> Any:
    """In a forked process: an asyncio client."""
    from quorate import AsyncClient

    return AsyncClient(place, timeout=60)


def idle(system: str) -> dict[str, Any]:
    """What idle workers and a new process cost on one of Quorate's stores."""
    import lock_costs

    with service_of(system) as service:
        row = lock_costs.of_store(service)
    return {"system": system, **row}


def main(words: list[str]) -> None:
    """Measure the systems that are named, or else all."""
    from benchmarks.machine import describe_machine

    found: Iterator[dict[str, Any]] = failing_holders(words or list(SERVICES))
    if words[:1] == ["costs"]:
        found = costs(words[1:] or list(BLOCKING))
    elif words[:1] == ["idle"]:
        found = map(idle, words[1:] or (it for it in BLOCKING if it.startswith("quorate")))
    rows, load = [], round(os.getloadavg()[0], 1)
    for row in found:
        rows.append(row)
        print(row, file=sys.stderr, flush=True)
    result = {"machine": describe_machine(), "load": load, "ttl_s": TTL_S, "rows": rows}
    print(json.dumps(result, indent=1))


if __name__ == "__main__":
    if sys.argv[1:2] == ["work"]:
        work(*sys.argv[2:])
    else:
        main(sys.argv[1:])
