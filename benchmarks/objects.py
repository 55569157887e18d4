"""Calls of a replicated object in three processes, on a Paxos cluster and with PySyncObj.

The systems take turns, so that a disturbance of the machine affects all of them.

To run it: `make bench PART=objects`. ARGS: rounds, seconds for each figure, and names of systems.
"""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import json
import multiprocessing
import os
import statistics
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from importlib.metadata import version
from pathlib import Path
from typing import Any

import psutil

from benchmarks.machine import describe_machine
from quorate import AsyncClient, Client, LocalCluster
from support.servers.ports import free_port
from support.service.recipes.bank import Bank

sys.path.append(str(Path(__file__).with_name("peers") / "pysyncobj"))

PROCESSES = 3
TIMEOUT_S = 60
LOADS = list(itertools.product(("blocking", "asyncio"), (1, 64)))
PEERS: dict[str, dict[str, Any]] = {
    "PySyncObj": {},
    "PySyncObj without batches": {"appendEntriesUseBatch": False},
    "PySyncObj with ticks of 1 ms": {"autoTickPeriod": 0.001, "appendEntriesPeriod": 0.001},
}


class Callers:
    """The load of one process. Each measurement begins and ends together in all processes."""

    def __init__(self, seconds: float, context: Any) -> None:
        self.barrier = context.Barrier(PROCESSES + 1, timeout=TIMEOUT_S)
        self.counts = context.SimpleQueue()
        self._seconds = seconds

    def in_threads(self, call: Callable[[], object], callers: int) -> None:
        """Repeat a blocking call."""

        def repeat(_: int) -> int:
            count = 0
            while time.monotonic() < end_s:
                call()
                count += 1
            return count

        with ThreadPoolExecutor(callers) as pool:
            list(pool.map(lambda _: call(), range(callers)))
            end_s = self._begin()
            self._end(sum(pool.map(repeat, range(callers))))

    async def in_tasks(self, call: Callable[[], Awaitable[object]], callers: int) -> None:
        """Repeat an asynchronous call."""

        async def repeat() -> int:
            count = 0
            while time.monotonic() < end_s:
                await call()
                count += 1
            return count

        await call()
        end_s = self._begin()
        self._end(sum(await asyncio.gather(*(repeat() for _ in range(callers)))))

    def _begin(self) -> float:
        self.barrier.wait()
        return time.monotonic() + self._seconds

    def _end(self, count: int) -> None:
        self.counts.put(count)
        self.barrier.wait()


def use_quorate(where: str, _index: int, load: Callers) -> None:
    """One process with a copy of Quorate's."""

    async def in_tasks(callers: int) -> None:
        async with (
            AsyncClient(where, timeout=TIMEOUT_S) as client,
            client.replicated("bank", Bank) as bank,
        ):
            await load.in_tasks(partial(bank.call, Bank.deposit, "ada", 1), callers)

    for style, callers in LOADS:
        if style == "asyncio":
            asyncio.run(in_tasks(callers))
            continue
        with Client(where, timeout=TIMEOUT_S) as client, client.replicated("bank", Bank) as bank:
            load.in_threads(partial(bank.call, Bank.deposit, "ada", 1), callers)


def use_peer(system: str, directory: str, addresses: list[str], index: int, load: Callers) -> None:
    """One process that is a replica of PySyncObj. With asyncio, its callback resolves a future."""
    from pysyncobj import SyncObj, SyncObjConf, replicated

    class PeerBank(SyncObj):
        def __init__(self) -> None:
            settings = SyncObjConf(
                journalFile=f"{directory}/{index}", connectionRetryTime=0.2, **PEERS[system]
            )
            super().__init__(addresses[index], addresses[:index] + addresses[index + 1 :], settings)
            self.bank = Bank()

        @replicated
        def deposit(self, account: str, amount: int) -> int:
            return self.bank.deposit(account, amount)

    async def deposit() -> None:
        loop = asyncio.get_running_loop()
        done = loop.create_future()
        bank.deposit(
            "ada", 1, callback=lambda _, error: loop.call_soon_threadsafe(done.set_result, error)
        )
        if error := await done:
            raise RuntimeError(f"a call of {system} has failed with the reason {error}")

    bank = PeerBank()
    bank.waitReady()
    for style, callers in LOADS:
        if style == "asyncio":
            asyncio.run(load.in_tasks(deposit, callers))
        else:
            load.in_threads(partial(bank.deposit, "ada", 1, sync=True), callers)


def _process(use: Callable[[int, Callers], None], index: int, load: Callers) -> None:
    try:
        use(index, load)
        time.sleep(TIMEOUT_S)  # until the processor time has been read
    except BaseException:
        load.barrier.abort()
        raise


def _cpu_s(processes: list[psutil.Process]) -> float:
    return sum(sum(process.cpu_times()[:2]) for process in processes)


def measure(system: str, seconds: float) -> list[tuple[float, float]]:
    """Start a system. Returns its calls a second, and its processor time a call, for each load."""
    context = multiprocessing.get_context("fork")
    load = Callers(seconds, context)
    figures = []
    with contextlib.ExitStack() as stack:
        directory = stack.enter_context(tempfile.TemporaryDirectory(prefix=".bench-", dir="."))
        if system in PEERS:
            addresses = [f"127.0.0.1:{free_port(1)}" for _ in range(PROCESSES)]
            use = partial(use_peer, system, directory, addresses)
        else:
            cluster = stack.enter_context(LocalCluster(directory, port=0))
            use = partial(use_quorate, cluster.connection_string)
        for index in range(PROCESSES):
            process = context.Process(target=_process, args=(use, index, load))
            process.start()
            stack.callback(process.join)
            stack.callback(process.kill)
        processes = psutil.Process().children()
        for _ in LOADS:
            load.barrier.wait()
            began_s, cpu_s = time.monotonic(), _cpu_s(processes)
            load.barrier.wait()
            took_s, cpu_s = time.monotonic() - began_s, _cpu_s(processes) - cpu_s
            calls = sum(load.counts.get() for _ in range(PROCESSES))
            figures.append((calls / took_s, cpu_s / calls))
    return figures


def main(rounds: str = "3", seconds: str = "1.5", *systems: str) -> None:
    """Print the medians of all rounds as JSON."""
    load_before = os.getloadavg()[0]
    runs = defaultdict(list)
    for _, system in itertools.product(range(int(rounds)), systems or ("Quorate", *PEERS)):
        print(system, file=sys.stderr)
        for load, figures in zip(LOADS, measure(system, float(seconds)), strict=True):
            runs[system, *load].append(figures)
    rows = [
        {
            "system": system,
            "style": style,
            "callers": callers,
            "calls_per_s": round(statistics.median(rate for rate, _ in figures)),
            "cpu_us": round(1e6 * statistics.median(cpu_s for _, cpu_s in figures)),
            "rounds": [round(rate) for rate, _ in figures],
        }
        for (system, style, callers), figures in runs.items()
    ]
    setting = {
        "machine": describe_machine(),
        "load_before": round(load_before, 1),
        "peer": version("pysyncobj"),
        "rounds": int(rounds),
        "seconds": float(seconds),
    }
    print(json.dumps(setting | {"rows": rows}, indent=1))


if __name__ == "__main__":
    main(*sys.argv[1:])
