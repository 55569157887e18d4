"""How fast does a replica of a Byzantine cluster catch up, and what do the others lose meanwhile?

Four local replicas hold a large store, and callers overwrite random keys all the time. One replica
is killed, and restarted after a part of the store has changed. Then it is killed again, and
restarted with an empty disk.

Command: `python -m benchmarks.speed catch-up`.
"""

import asyncio
import contextlib
import itertools
import random
import re
import shutil
import tempfile
import time
from collections.abc import Iterable
from pathlib import Path
from typing import Annotated

import msgspec

from benchmarks.machine import describe_machine
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.client.async_client import AsyncClient
from quorate.runtime.disk import used_mark
from quorate.runtime.event_loop import run
from quorate.store.api.errors import ServiceError
from quorate.store.api.status_report import Report
from quorate.store.transports.native.admin import status

CALLERS = 64
FILLERS = 256
CHANGED_SHARE = 10
"""One key in so many is overwritten while the replica is away."""
TIMEOUT_S = 120.0
CATCH_UP_S_MAX = 600.0
POLL_S = 0.25
CLOSE_SLOTS = 32
"""A replica has caught up when it is at most so many batches behind."""
FETCHED = re.compile(r"after fetching (\d+) bytes")


class Return(msgspec.Struct, frozen=True, kw_only=True):
    """One return of a replica. `seconds` count from the start of its process, which loads its disk.

    `ratio` compares the writes per second meanwhile to those of all four replicas at the beginning.
    """

    disk: str
    seconds: float
    fetched_bytes: int
    per_second: float
    ratio: float
    longest_pause_s: float
    failed: int


class CatchUpFigures(msgspec.Struct, frozen=True, kw_only=True):
    """What `--json` prints. `per_second` and `longest_pause_s` are of the time without faults."""

    machine: str
    store_mb: int
    value_bytes: int
    per_second: float
    longest_pause_s: float
    returns: list[Return]


def catch_up_command(
    store_mb: Annotated[int, Option(min=1, help="The size of the values together.")] = 500,
    value_bytes: Annotated[int, Option(min=1, help="The size of each.")] = 5_000,
    seconds: Annotated[float, Option(min=1, help="How long to measure before.")] = 10.0,
    json: Json = False,
) -> int:
    """Let a replica of a PBFT cluster return under load: with its old disk, and with none."""
    with (
        tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch,
        LocalCluster(scratch, 4, 0, protocol="pbft") as cluster,
    ):
        figures = run(_measure(cluster, store_mb, value_bytes, seconds))
    if json:
        terminal.print_json(figures)
    else:
        show(figures)
    return 1 if any(row.failed for row in figures.returns) else 0


class _Writers:
    """Callers that overwrite random keys, and the times at which their writes ended."""

    def __init__(self, client: AsyncClient, keys: int, value_bytes: int) -> None:
        self.keys = keys
        self.failed = 0
        self._client = client
        self._value_bytes = value_bytes
        self._ended: list[float] = []

    async def write(self, numbers: Iterable[int], callers: int) -> None:
        """Write the keys with these numbers."""
        remaining = iter(numbers)

        async def call() -> None:
            for number in remaining:
                try:
                    await self._client.put(f"key-{number}", random.randbytes(self._value_bytes))
                except ServiceError:
                    self.failed += 1
                else:
                    self._ended.append(time.monotonic())

        await asyncio.gather(*(call() for _ in range(callers)))

    async def keep_writing(self) -> None:
        """Write until this is cancelled."""
        await self.write((random.randrange(self.keys) for _ in itertools.count()), CALLERS)

    async def wait_for(self, writes: int) -> None:
        """Wait until so many more writes have ended."""
        total = len(self._ended) + writes
        while len(self._ended) < total:
            await asyncio.sleep(POLL_S)

    def since(self, began: float) -> tuple[float, float]:
        """The writes per second since a time, and the longest pause between two."""
        times = [began, *(it for it in self._ended if it > began), time.monotonic()]
        longest = max(later - earlier for earlier, later in itertools.pairwise(times))
        return (len(times) - 2) / (times[-1] - began), longest


async def _measure(
    cluster: LocalCluster, store_mb: int, value_bytes: int, seconds: float
) -> CatchUpFigures:
    async with AsyncClient(cluster.cluster_file, timeout=TIMEOUT_S) as client:
        writers = _Writers(client, store_mb * 1_000_000 // value_bytes, value_bytes)
        await writers.write(range(writers.keys), FILLERS)
        writing = asyncio.create_task(writers.keep_writing())
        try:
            await _pass_checkpoint(cluster.endpoints[0])  # so that all have the keys on their disks
            began = time.monotonic()
            await asyncio.sleep(seconds)
            per_second, pause_s = writers.since(began)
            returns = [await _return(cluster, writers, it, per_second) for it in ("old", "empty")]
        finally:
            writing.cancel()
            await asyncio.gather(writing, return_exceptions=True)
    return CatchUpFigures(
        machine=describe_machine(),
        store_mb=store_mb,
        value_bytes=value_bytes,
        per_second=per_second,
        longest_pause_s=pause_s,
        returns=returns,
    )


async def _return(cluster: LocalCluster, writers: _Writers, disk: str, usual: float) -> Return:
    witness = await _status(cluster.endpoints[0])
    # The primary before the present one is the last to become it again.
    names = list(cluster.addresses)
    victim = names[int(witness.ballot) % len(names) - 1]
    other = cluster.addresses[names[int(witness.ballot) % len(names)]]
    cluster.crash(victim)
    if disk == "empty":
        directory = Path(next(it.directory for it in cluster.configs if it.node == victim))
        await asyncio.to_thread(shutil.rmtree, directory)
        used_mark(directory).unlink()
    else:
        await writers.wait_for(writers.keys // CHANGED_SHARE)
        await _pass_checkpoint(other)  # so that the log that it lacks is gone
    failed = writers.failed
    began = time.monotonic()
    cluster.start(wait=False)
    async with asyncio.timeout(CATCH_UP_S_MAX):
        while True:
            await asyncio.sleep(POLL_S)
            report = await _status(cluster.addresses[victim])
            if report.applied >= (await _status(other)).applied - CLOSE_SLOTS:
                break
    per_second, pause_s = writers.since(began)
    fetched = (FETCHED.search(event.text) for event in report.events)
    return Return(
        disk=disk,
        seconds=time.monotonic() - began,
        fetched_bytes=sum(int(found[1]) for found in fetched if found),
        per_second=per_second,
        ratio=per_second / usual,
        longest_pause_s=pause_s,
        failed=writers.failed - failed,
    )


async def _pass_checkpoint(endpoint: str) -> None:
    """Wait until a replica has a stable checkpoint with all that it has executed so far."""
    applied = (await _status(endpoint)).applied
    while (await _status(endpoint)).snapshot < applied:
        await asyncio.sleep(POLL_S)


async def _status(endpoint: str) -> Report:
    """The status of a replica, which may be starting."""
    async with asyncio.timeout(TIMEOUT_S):
        while True:
            with contextlib.suppress(ServiceError):
                return await status(endpoint)
            await asyncio.sleep(POLL_S)


def show(figures: CatchUpFigures) -> None:
    """Print the table."""
    terminal.table(
        ("disk", "seconds", "fetched MB", "writes/s", "ratio", "longest pause s", "failed"),
        [
            (
                row.disk,
                f"{row.seconds:.1f}",
                f"{row.fetched_bytes / 1e6:.1f}",
                f"{row.per_second:,.0f}",
                f"{row.ratio:.2f}",
                f"{row.longest_pause_s:.2f}",
                str(row.failed),
            )
            for row in figures.returns
        ],
    )
    print(
        f"{figures.store_mb} MB in values of {figures.value_bytes:,} bytes. Before: "
        f"{figures.per_second:,.0f} writes/s, longest pause {figures.longest_pause_s:.2f} s; "
        f"{figures.machine}"
    )
