"""Runs the mixes with many asyncio tasks in each process, as a web service would."""

import asyncio
import random
import time
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager

import uvloop

from benchmarks.clusters.async_clients import AsyncScoreboard
from benchmarks.counters import Place
from benchmarks.objects import Barrier
from benchmarks.same_job import READS_PER_WRITE, RECORDS, Round

SHAPES = (1, 64), (4, 16)
"""The number of processes, and of the tasks in each."""
MIXES = {
    "change any record": (RECORDS, 0),
    "change the same record": (1, 0),
    "95 % up-to-date reads": (RECORDS, READS_PER_WRITE),
}
"""The number of records that each mix uses, and its reads for each write."""
WARM_UP_S = 0.3

Connect = Callable[[str], AbstractAsyncContextManager[AsyncScoreboard]]


async def _run_round(board: AsyncScoreboard, tasks: int, mix: str, seconds: float) -> Round:
    """Let each task call for a time. The round lasts until the last call has returned."""

    async def work() -> None:
        nonlocal writes, reads
        while time.monotonic() < began_at + seconds:
            # With a fixed pattern, all tasks would write at the same moment.
            if random.randrange(1 + reads_per_write):
                await board.points_of(random.randrange(records))
                reads += 1
            else:
                await board.award(random.randrange(records))
                writes += 1

    records, reads_per_write = MIXES[mix]
    writes, reads, began_at = 0, 0, time.monotonic()
    await asyncio.gather(*(work() for _ in range(tasks)))
    return Round(writes, reads, time.monotonic() - began_at)


def run_mixes(
    connect: Connect, tasks: int, seconds: float, address: str, _: Place, barrier: Barrier
) -> tuple[int, dict[str, Round]]:
    """Run each mix in step with the other processes. Returns all writes, and the rounds."""

    async def run() -> tuple[int, dict[str, Round]]:
        writes, rounds = 0, {}
        async with connect(address) as board:
            for mix in MIXES:
                writes += (await _run_round(board, tasks, mix, WARM_UP_S)).writes
                await asyncio.to_thread(barrier)
                rounds[mix] = await _run_round(board, tasks, mix, seconds)
                writes += rounds[mix].writes
                await asyncio.to_thread(barrier)
        return writes, rounds

    return uvloop.run(run())
