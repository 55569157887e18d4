"""Registers scenarios, and measures their rows.

A scenario is written once, as a coroutine. It passes each result of the client through `resolve`,
so that it runs on `AsyncClient` in an event loop, and on `Client` without one.
"""

import asyncio
import contextlib
import enum
import gc
import json
import math
import os
import subprocess
import sys
import time
from collections.abc import Callable, Coroutine, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import quorate
from benchmarks.growth.round_trips import RoundTrips
from benchmarks.machine import cpu_s
from quorate.sql.connection import resolve, run_blocking

FACTOR = 10
RATIO_MAX = 13
NOISE_S = 0.01
"""A row that is cheaper than this at the usual size is compared with this time instead."""
IDLE_S = 0.005
"""The CPU time that an idle server uses at most while `Bench.settle` sleeps once."""
TIMEOUT_S = 300
LAUNCHER = """
import os, sys
_, status, used = os.wait4(os.posix_spawnp(sys.argv[1], sys.argv[1:], os.environ), 0)
cpu_s = used.ru_utime + used.ru_stime
print(os.waitstatus_to_exitcode(status), cpu_s, used.ru_maxrss, file=sys.stderr)
"""
"""Starts a command from a small process, because a child inherits its parent's peak memory."""


class Interface(enum.StrEnum):
    """What the user calls."""

    CLIENT = "Client"
    ASYNC = "AsyncClient"
    COMMAND = "command"
    DJANGO = "Django"
    ETCD = "etcd's API"


BOTH = Interface.CLIENT, Interface.ASYNC


def is_too_steep(row: dict[str, Any]) -> bool:
    """Return whether a row's CPU time grows much faster than its job does."""
    usual_s, *larger = row["cpu_s"]
    allowed = RATIO_MAX * FACTOR ** (row["power"] - 1)
    return bool(larger) and not row["is_peer"] and larger[0] > allowed * max(usual_s, NOISE_S)


class Bench:
    """One run of a scenario, with a store of one replica behind a proxy that counts round trips.

    Attributes:
        servers: The processes whose CPU time is added to the caller's.
        endpoints: The store that clients and commands use.
    """

    def __init__(self, interface: Interface, stack: contextlib.AsyncExitStack) -> None:
        self.interface = interface
        self.servers: list[int] = []
        self.endpoints = ""
        self._stack = stack
        self._trips = RoundTrips()

    def start_store(self) -> None:
        cluster = self._stack.enter_context(quorate.LocalCluster("store", nodes=1, port=0))
        port = int(cluster.endpoints[0].rpartition(":")[2])
        self.endpoints = f"127.0.0.1:{self.watch(cluster.processes['n1'].pid, port)}"

    def watch(self, pid: int, port: int) -> int:
        """Measure a server too. Returns the port through which its round trips are counted."""
        self.servers.append(pid)
        return self._stack.enter_context(self._trips.proxy(port))

    async def enter(self, block: Any, stack: contextlib.AsyncExitStack | None = None) -> Any:
        """Enter a `with` or `async with` block, by default until the scenario ends."""
        stack = stack or self._stack
        if self.interface is Interface.ASYNC and hasattr(block, "__aenter__"):
            return await stack.enter_async_context(block)
        return stack.enter_context(block)

    async def client(self) -> Any:
        """Return a new client that is connected."""
        kind = quorate.AsyncClient if self.interface is Interface.ASYNC else quorate.Client
        client = await self.enter(kind(self.endpoints, timeout=TIMEOUT_S))
        await resolve(client.get("connect"))
        return client

    async def start(self, client: Any) -> Callable[[], Any]:
        """Run a client's jobs in the background. Returns a function that stops them."""
        if self.interface is not Interface.ASYNC:
            client.start(grace=0)
            return client.close
        running = await self.enter(contextlib.AsyncExitStack())
        await running.enter_async_context(client.lifespan(grace=0))
        return running.aclose

    def callback(self, function: Callable[..., Coroutine[Any, Any, Any]]) -> Callable[..., Any]:
        """Return a coroutine function of a scenario in the form that the client can call."""
        if self.interface is Interface.ASYNC:
            return function
        return lambda *args: run_blocking(function(*args))

    async def next(self, events: Any) -> Any:
        return await anext(events) if self.interface is Interface.ASYNC else next(events)

    async def until(self, condition: Callable[[], object]) -> None:
        deadline = time.monotonic() + TIMEOUT_S
        while not condition():
            assert time.monotonic() < deadline, "the scenario hangs"
            await self.sleep(0.02)

    async def sleep(self, seconds: float) -> None:
        await resolve((asyncio.sleep if self.interface is Interface.ASYNC else time.sleep)(seconds))

    async def settle(self) -> None:
        """Wait for the servers' work in the background, such as a snapshot after many writes."""
        before_s = -math.inf
        while (used_s := sum(map(cpu_s, self.servers))) - before_s > IDLE_S * len(self.servers):
            before_s = used_s
            await self.sleep(0.3)

    @contextlib.contextmanager
    def row(self, job: str, *, peer: str = "", power: int = 1) -> Iterator[dict[str, float]]:
        """Measure a block, and print its row.

        Args:
            job: What the block does.
            peer: The alternative to Quorate that does it, if any.
            power: 2 if the job itself grows with the square of n.
        """
        gc.collect()
        Path("/proc/self/clear_refs").write_text("5")  # resets the peak
        resident_kib, trips = _memory_kib("VmRSS"), self._trips.count
        servers_s, own_s = sum(map(cpu_s, self.servers)), time.process_time()
        caller: dict[str, float] = {}
        with _timing_collections() as collections_s:
            yield caller
        used_s = caller.get("cpu_s", time.process_time() - own_s)
        row = {
            "job": job,
            "through": peer or self.interface,
            "is_peer": bool(peer),
            "power": power,
            "cpu_s": round(used_s + sum(map(cpu_s, self.servers)) - servers_s, 3),
            "gc_s": round(sum(collections_s), 3),
            "trips": self._trips.count - trips,
            "mib": round(caller.get("kib", _memory_kib("VmHWM") - resident_kib) / 1024),
        }
        print(json.dumps(row), flush=True)

    def program(self, job: str, *command: object, peer: str = "", codes: str = "0") -> None:
        """Measure a process, which must exit with one of the digits in `codes`."""
        with self.row(job, peer=peer) as caller:
            ran = subprocess.run(
                [sys.executable, "-S", "-c", LAUNCHER, *map(str, command)],
                env=os.environ | {"QUORATE": self.endpoints},
                stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, check=True,
            )  # fmt: skip
            code, used_s, kib = ran.stderr.split()[-3:]
            assert code in codes, ran.stderr
            caller.update(cpu_s=float(used_s), kib=int(kib))

    def command(self, line: str, *, job: str = "", codes: str = "0") -> None:
        """Measure a command of Quorate."""
        options = ["--timeout", TIMEOUT_S] if self.endpoints and "backup " not in line else []
        words = *line.split(), *options
        self.program(job or line, sys.executable, "-m", "quorate", *words, codes=codes)


@contextlib.contextmanager
def _timing_collections() -> Iterator[list[float]]:
    """Yield a list whose sum is the CPU time of this process's garbage collections so far."""
    times_s: list[float] = []

    def note(phase: str, _: object) -> None:
        times_s.append(time.thread_time() * (-1 if phase == "start" else 1))

    gc.callbacks.append(note)
    try:
        yield times_s
    finally:
        gc.callbacks.remove(note)


def _memory_kib(name: str) -> int:
    return int(Path("/proc/self/status").read_text().partition(f"{name}:")[2].split()[0])


Work = Callable[[Bench, int], Coroutine[Any, Any, None]]


class Scenario(NamedTuple):
    """Related rows, with their usual size n, or 0 if they have no size."""

    name: str
    work: Work
    size: int
    interfaces: tuple[Interface, ...]
    needs_store: bool

    def run(self, interface: str, size: int) -> None:
        async def measure() -> None:
            async with contextlib.AsyncExitStack() as stack:
                bench = Bench(Interface(interface), stack)
                if self.needs_store:
                    bench.start_store()
                await self.work(bench, size)

        (asyncio.run if interface == Interface.ASYNC else run_blocking)(measure())


SCENARIOS: dict[str, Scenario] = {}


def scenario(size: int, *interfaces: Interface, store: bool = True) -> Callable[[Work], Work]:
    """Register a scenario. Its docstring says what n counts."""

    def register(work: Work) -> Work:
        SCENARIOS[work.__name__] = Scenario(work.__name__, work, size, interfaces, store)
        return work

    return register
