"""Compares sharded jobs and shared locks with kazoo's SetPartitioner and ReadLock, and prints JSON.

Workers join one at a time. For each join, it counts the shards that change their owner and those
that are interrupted, and adds up the time for which shards have no owner. kazoo waits for its
`time_boundary` of calm, 30 s by default. It gets the 2 s that Quorate waits, and also 0.1 s.
It then measures a shared lock, and the CPU time of a worker with idle shards.

Quorate has three replicas, and ZooKeeper has one server.

Usage, after scripts/lock-peers: PYTHONPATH=.:tests python -m benchmarks.shards
"""

import contextlib
import json
import os
import queue
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from benchmarks import lock_services
from benchmarks.machine import describe_machine

sys.path.append(str(Path(__file__).parent / "peers" / "python"))

SHARDS = 64
FIRST_WORKERS = 3
JOINS = 3
CALM_S = 1.0
HANG_S = 120.0
READERS = 8
LOCK_ROUNDS = 5
LOCKS_PER_ROUND = 40
IDLE_SHARDS = 256
IDLE_S = 20.0


def tell(event: str, shard: int) -> None:
    """In a worker: report that a shard starts or stops. All processes share the clock."""
    os.write(1, f"{event} {shard} {time.monotonic()}\n".encode())


def quorate_worker(place: str, name: str) -> None:
    """What a user writes with Quorate."""
    import quorate

    client = quorate.Client(place)

    @client.sharded(name, shards=SHARDS)
    def work(run: quorate.ShardRun) -> None:
        tell("start", run.shard)
        run.sleep(3600)
        tell("stop", run.shard)

    client.run()


def kazoo_client(place: str) -> Any:
    """A connected client of ZooKeeper."""
    from kazoo.client import KazooClient

    client = KazooClient(place)
    client.start(HANG_S)
    return client


def kazoo_worker(place: str, name: str, boundary_s: str) -> None:
    """What a user writes with kazoo. It waits on an event, so that no polling delays it."""
    changed = threading.Event()
    partitioner = kazoo_client(place).SetPartitioner(
        f"/{name}", range(SHARDS), time_boundary=float(boundary_s), state_change_event=changed
    )
    mine: list[int] = []
    while changed.wait():
        changed.clear()
        assert not partitioner.failed
        if partitioner.release:
            while mine:
                tell("stop", mine.pop())
            partitioner.release_set()
        elif partitioner.acquired and not mine:
            mine = list(partitioner)
            for shard in mine:
                tell("start", shard)


class Workers(contextlib.ExitStack):
    """Worker processes, and the owner of each shard."""

    def __init__(self, *arguments: str) -> None:
        super().__init__()
        self.owners: dict[int, int] = {}
        self._command = [sys.executable, "-m", "benchmarks.shards", *arguments]
        self._count = 0
        self._events = queue.SimpleQueue[tuple[int, str]]()

    def start(self) -> None:
        """Start one more worker."""
        process = self.enter_context(
            subprocess.Popen(self._command, stdout=subprocess.PIPE, text=True)
        )
        self._count += 1

        def read() -> None:
            for line in process.stdout or ():
                self._events.put((process.pid, line))

        reader = threading.Thread(target=read)
        reader.start()
        self.callback(reader.join)
        self.callback(process.kill)

    def settle(self) -> dict[int, float]:
        """Wait until the shards are spread evenly. Returns how long each has had no owner."""
        idle_s: dict[int, float] = {}
        while True:
            loads = Counter(self.owners.values()).values()
            is_complete = len(self.owners) == SHARDS and len(loads) == self._count
            is_even = is_complete and max(loads) <= min(loads) + 1
            try:
                pid, line = self._events.get(timeout=CALM_S if is_even else HANG_S)
            except queue.Empty:
                assert is_even, self.owners
                return idle_s
            # Two pipes may be read in either order, which changes neither the sum nor the owner.
            event, number, at = line.split()
            shard = int(number)
            idle_s[shard] = idle_s.get(shard, 0.0) + float(at) * (1 if event == "start" else -1)
            if event == "start":
                self.owners[shard] = pid
            elif self.owners.get(shard) == pid:
                del self.owners[shard]


def joins(system: str, *arguments: str) -> dict[str, Any]:
    """The means over several joins."""
    rows = []
    with Workers(*arguments) as workers:
        for _ in range(FIRST_WORKERS):
            workers.start()
        workers.settle()
        for _ in range(JOINS):
            before = workers.owners.copy()
            workers.start()
            idle_s = workers.settle()
            rows.append(
                {
                    "moved": sum(workers.owners[shard] != pid for shard, pid in before.items()),
                    "interrupted": len(idle_s),
                    "without_owner_shard_s": sum(idle_s.values()),
                    "longest_without_owner_s": max(idle_s.values()),
                }
            )
    means = {key: round(statistics.mean(row[key] for row in rows), 3) for key in rows[0]}
    return {"system": system, **means}


def lock_costs(new_locks: dict[str, Callable[[], Any]]) -> dict[str, dict[str, float]]:
    """The median milliseconds to acquire and release each kind of lock. The kinds take turns."""

    def measure(kinds: list[str]) -> dict[str, float]:
        times: dict[str, list[float]] = {kind: [] for kind in kinds}
        for kind in kinds * LOCK_ROUNDS:
            for _ in range(LOCKS_PER_ROUND):
                began = time.perf_counter()
                with new_locks[kind]():
                    pass
                times[kind].append(time.perf_counter() - began)
        return {kind: round(1000 * statistics.median(times[kind]), 2) for kind in kinds}

    shared = [kind for kind in new_locks if "exclusive" not in kind]
    free = measure(list(new_locks))
    with contextlib.ExitStack() as readers:
        for kind in shared * READERS:
            readers.enter_context(held_in_a_thread(new_locks[kind]()))
        return {"free_ms": free, "beside_readers_ms": measure(shared)}


@contextlib.contextmanager
def held_in_a_thread(lock: Any) -> Iterator[None]:
    """Let another thread hold a lock."""
    is_held, may_release = threading.Event(), threading.Event()

    def hold() -> None:
        with lock:
            is_held.set()
            may_release.wait()

    thread = threading.Thread(target=hold, daemon=True)
    thread.start()
    try:
        assert is_held.wait(HANG_S)
        yield
    finally:
        may_release.set()
        thread.join()


def idle_share(place: str) -> float:
    """The percentage of a core that this process needs while the threads of its shards sleep."""
    import quorate

    started = threading.Semaphore(0)
    with quorate.Client(place) as client:

        @client.sharded("idle", shards=IDLE_SHARDS)
        def work(run: quorate.ShardRun) -> None:
            started.release()
            run.sleep(3600)

        client.start()
        assert all(started.acquire(timeout=HANG_S) for _ in range(IDLE_SHARDS))
        time.sleep(4)  # each holder begins to watch its key
        before = time.process_time()
        time.sleep(IDLE_S)
        return round(100 * (time.process_time() - before) / IDLE_S, 2)


def main() -> None:
    """Measure both systems."""
    import quorate

    result: dict[str, Any] = {"machine": describe_machine(), "load": round(os.getloadavg()[0], 1)}
    result |= {"shards": SHARDS, "workers": [FIRST_WORKERS, FIRST_WORKERS + JOINS]}
    with (
        tempfile.TemporaryDirectory() as folder,
        lock_services.quorate(Path(folder)) as cluster,
        lock_services.zookeeper(Path(folder)) as zookeeper,
    ):
        ours, theirs = cluster.places[0], zookeeper.places[0]
        result["joins"] = [
            joins("quorate", "quorate", ours, "indexer"),
            joins("kazoo, time_boundary=2", "kazoo", theirs, "slow", "2"),
            joins("kazoo, time_boundary=0.1", "kazoo", theirs, "fast", "0.1"),
        ]
        kazoo = kazoo_client(theirs)
        with quorate.Client(ours) as client:
            new_locks = {
                "quorate shared": lambda: client.lock("read", shared=True),
                "quorate exclusive": lambda: client.lock("write"),
                "kazoo ReadLock": lambda: kazoo.ReadLock("/read"),
                "kazoo exclusive": lambda: kazoo.WriteLock("/write"),
            }
            result["locks"] = {"readers": READERS, **lock_costs(new_locks)}
        kazoo.stop()
        result["idle"] = {"shards": IDLE_SHARDS, "percent_of_a_core": idle_share(ours)}
    print(json.dumps(result, indent=1))


if __name__ == "__main__":
    if sys.argv[1:2] == ["quorate"]:
        quorate_worker(*sys.argv[2:])
    elif sys.argv[1:2] == ["kazoo"]:
        kazoo_worker(*sys.argv[2:])
    else:
        main()
