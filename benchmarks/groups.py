"""Multicast among three processes: a group on Paxos, Redis's pub/sub and PostgreSQL's NOTIFY.

A sender waits until it has read its own messages before it sends more, and a measurement ends when
all processes have read everything. The systems take turns.

To run it: `make bench PART=groups`. ARGS: rounds, and seconds for each figure.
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
from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path
from typing import Any

import psutil
import psycopg

from benchmarks import lock_services
from benchmarks.machine import describe_machine
from quorate import AsyncClient, GroupMessage, LocalCluster
from support.prerequisites import path_with

sys.path.append(str(Path(__file__).with_name("peers") / "redis"))

PROCESSES = 3
TIMEOUT_S = 60
MESSAGE_BYTES = 100
LOADS = (1, 1), (PROCESSES, 1), (PROCESSES, 64)
"""How many processes send, and how many messages each sends at a time."""
END = "end"

Channel = tuple[Callable[[list[str]], Awaitable[object]], AsyncIterator[str]]


@contextlib.asynccontextmanager
async def quorate(place: str, *, in_tasks: bool = False) -> AsyncIterator[Channel]:
    """One send for all messages, or a task with a send for each."""

    def send(texts: list[str]) -> Awaitable[object]:
        return asyncio.gather(*map(group.send, texts)) if in_tasks else group.send(*texts)

    async with (
        AsyncClient(place, timeout=TIMEOUT_S) as client,
        client.join_group("bench", None, messages=str, ttl=TIMEOUT_S) as group,
    ):
        yield send, (event.body async for event in group if isinstance(event, GroupMessage))


@contextlib.asynccontextmanager
async def redis(place: str) -> AsyncIterator[Channel]:
    """One pipeline for all messages."""
    from redis.asyncio import Redis

    def send(texts: list[str]) -> Awaitable[object]:
        pipeline = client.pipeline(transaction=False)
        for text in texts:
            pipeline.publish("bench", text)
        return pipeline.execute()

    async with Redis(port=int(place), decode_responses=True) as client, client.pubsub() as channel:
        await channel.subscribe("bench")
        await channel.get_message(timeout=TIMEOUT_S)  # the confirmation
        yield send, (message["data"] async for message in channel.listen())


@contextlib.asynccontextmanager
async def postgresql(place: str) -> AsyncIterator[Channel]:
    """One statement for all messages."""

    def send(texts: list[str]) -> Awaitable[object]:
        return sender.execute("SELECT pg_notify('bench', unnest(%b::text[]))", [texts])

    async with (
        await psycopg.AsyncConnection.connect(place, autocommit=True) as sender,
        await psycopg.AsyncConnection.connect(place, autocommit=True) as listener,
        contextlib.aclosing(listener.notifies()) as notifications,
    ):
        await listener.execute("LISTEN bench")
        yield send, (notification.payload async for notification in notifications)


async def exchange(
    channel: Channel, name: str, burst: int, seconds: float
) -> tuple[int, list[float]]:
    """Send and read. Returns the number of messages read, and the latencies of the others'."""
    send, texts = channel
    has_returned = asyncio.Event()
    end_s = time.monotonic() + seconds

    async def keep_sending() -> None:
        while burst and (now := time.monotonic()) < end_s:
            has_returned.clear()
            stamp = f"{name} {now}"
            await send([f"{left} {stamp}".ljust(MESSAGE_BYTES) for left in reversed(range(burst))])
            await has_returned.wait()
        await send([END])

    sending = asyncio.create_task(keep_sending())
    count, ends, latencies = 0, 0, []
    while ends < PROCESSES:
        text = await anext(texts)
        ends += text == END
        count += text != END
        if text.startswith("0"):  # the last of its burst
            _, sender, sent_at = text.split()
            if sender == name:
                has_returned.set()
            else:
                latencies.append(time.monotonic() - float(sent_at))
    await sending
    return count, latencies


def _cpu_s() -> float:
    total = 0.0
    for process in psutil.Process().children(recursive=True):
        with contextlib.suppress(psutil.NoSuchProcess):
            total += sum(process.cpu_times()[:4])
    return total


def measure(connect: Callable[[], Any], seconds: float) -> list[dict[str, float]]:
    """Start the processes, and return the figures for each load."""
    context = multiprocessing.get_context("fork")
    barrier, results = context.Barrier(PROCESSES + 1, timeout=TIMEOUT_S), context.Queue()

    async def member(index: int) -> None:
        async with connect() as channel:
            for senders, burst in LOADS:
                barrier.wait()  # all are ready
                barrier.wait()  # the processor time has been read
                results.put(await exchange(channel, str(index), burst * (index < senders), seconds))
            barrier.wait()

    processes = [
        context.Process(target=lambda index: asyncio.run(member(index)), args=[index], daemon=True)
        for index in range(PROCESSES)
    ]
    for process in processes:
        process.start()
    figures = []
    for _ in LOADS:
        barrier.wait()
        cpu_s, began_s = _cpu_s(), time.monotonic()
        barrier.wait()
        counts, latencies = zip(*(results.get(timeout=TIMEOUT_S) for _ in processes), strict=True)
        took_s = time.monotonic() - began_s
        (count,) = set(counts)
        percentiles = statistics.quantiles(itertools.chain(*latencies), n=100, method="inclusive")
        figures.append(
            {
                "messages_per_s": count / took_s,
                "median_ms": 1000 * percentiles[49],
                "p99_ms": 1000 * percentiles[98],
                "cpu_us": 1e6 * (_cpu_s() - cpu_s) / count,
            }
        )
    barrier.wait()
    for process in processes:
        process.join()
    return figures


def main(rounds: str = "3", seconds: str = "1") -> None:
    """Print the medians of all rounds as JSON."""
    setting = {
        "machine": describe_machine(),
        "load_before": round(os.getloadavg()[0], 1),
        "rounds": int(rounds),
        "seconds": float(seconds),
    }
    os.environ["PATH"] = path_with("redis-server")
    runs = defaultdict(list)
    with (
        tempfile.TemporaryDirectory(prefix=".bench-", dir=".") as directory,
        LocalCluster(directory, port=0) as cluster,
        lock_services.redis(Path(directory)) as broker,
        lock_services.postgresql(Path(directory)) as database,
    ):
        where = cluster.connection_string
        systems = {
            "Quorate": lambda: quorate(where),
            "Quorate, a task for each message": lambda: quorate(where, in_tasks=True),
            "Redis pub/sub": lambda: redis(broker.places[0]),
            "PostgreSQL NOTIFY": lambda: postgresql(database.places[0]),
        }
        for _, system in itertools.product(range(int(rounds)), systems):
            print(system, file=sys.stderr)
            for load, figures in zip(LOADS, measure(systems[system], float(seconds)), strict=True):
                runs[*load, system].append(figures)
    rows = [
        {"system": system, "senders": senders, "burst": burst}
        | {name: round(statistics.median(run[name] for run in figures), 2) for name in figures[0]}
        for (senders, burst, system), figures in runs.items()
    ]
    print(json.dumps(setting | {"rows": rows}, indent=1))


if __name__ == "__main__":
    main(*sys.argv[1:])
