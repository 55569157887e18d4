"""Compares the two ways in which the client of a Paxos cluster reads, in alternating rounds.

    python -m benchmarks.reads [ROUNDS]

Clients read one record of a replicated object, from three replicas with TLS. The benchmark
then freezes each follower in turn, and measures the slowest read. It prints the results as JSON.
"""

import asyncio
import contextlib
import json
import multiprocessing
import random
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from functools import partial
from multiprocessing.connection import Connection
from typing import Any

import psutil

import quorate
from benchmarks.delay_proxy import loopback_round_trip_ms
from benchmarks.machine import describe_machine
from benchmarks.scoreboards import Board
from quorate.store.transports.native import followers

RECORDS = 500
CONNECTIONS = {1: 1, 12: 12, 64: 4}
"""The number of processes for each number of connections. Clients that share one use asyncio."""
ROUNDS = 7
ROUND_S = 1.0
FREEZES = 10
FREEZE_S = 0.3
BUSY_QUERIES = {"leader": sys.maxsize, "client": followers.BUSY_QUERIES}
"""The setting for each way of reading. The leader confirms all reads unless a client is busy."""


def work(address: str, pipe: Connection) -> None:
    """Read for as long as each request says, and respond with the duration of each read."""
    with quorate.Client(address) as client, client.replicated("board", Board) as board:
        while request := pipe.recv():
            way, seconds = request
            followers.BUSY_QUERIES = BUSY_QUERIES[way]
            durations_s = []
            end = time.monotonic() + seconds
            while (began := time.monotonic()) < end:
                board.read(Board.points_of, random.randrange(RECORDS))
                durations_s.append(time.monotonic() - began)
            pipe.send(durations_s)


def work_in_tasks(address: str, pipe: Connection, clients: int) -> None:
    """Do the same as `work` in several tasks, each of which has its own client."""

    async def read_until(board: quorate.AsyncReplicated[Board], end: float) -> list[float]:
        durations_s = []
        while (began := time.monotonic()) < end:
            await board.read(Board.points_of, random.randrange(RECORDS))
            durations_s.append(time.monotonic() - began)
        return durations_s

    async def serve() -> None:
        async with contextlib.AsyncExitStack() as stack:
            enter, boards = stack.enter_async_context, []
            for _ in range(clients):
                client = await enter(quorate.AsyncClient(address))
                boards.append(await enter(client.replicated("board", Board)))
            while request := await asyncio.to_thread(pipe.recv):
                way, seconds = request
                followers.BUSY_QUERIES = BUSY_QUERIES[way]
                end = time.monotonic() + seconds
                by_task = await asyncio.gather(*(read_until(board, end) for board in boards))
                pipe.send([duration_s for durations_s in by_task for duration_s in durations_s])

    asyncio.run(serve())


@contextlib.contextmanager
def readers(address: str, connections: int) -> Iterator[list[Connection]]:
    """Run processes that have warmed up and are connected to the followers. Yields their pipes."""
    context = multiprocessing.get_context("spawn")
    count = CONNECTIONS[connections]
    target = work if count == connections else partial(work_in_tasks, clients=connections // count)
    pipes, ends = zip(*(context.Pipe() for _ in range(count)), strict=True)
    processes = [context.Process(target=target, args=(address, end), daemon=True) for end in ends]
    for process in processes:
        process.start()
    for _ in range(2 if count == connections else 4):
        read(pipes, "client", ROUND_S)
    yield list(pipes)
    for pipe, process in zip(pipes, processes, strict=True):
        pipe.send(None)
        process.join()


def read(pipes: Sequence[Connection], way: str, seconds: float) -> list[float]:
    """Let all readers read for some time. Returns the duration of each read."""
    for pipe in pipes:
        pipe.send((way, seconds))
    return [duration_s for pipe in pipes for duration_s in pipe.recv()]


def run_round(cluster: quorate.LocalCluster, pipes: list[Connection], way: str) -> dict[str, int]:
    """Return the reads per second, and the CPU time of all replicas for each read."""
    replicas = [psutil.Process(process.pid) for process in cluster.processes.values()]
    before_s = sum(sum(replica.cpu_times()[:2]) for replica in replicas)
    count = len(read(pipes, way, ROUND_S))
    used_s = sum(sum(replica.cpu_times()[:2]) for replica in replicas) - before_s
    return {"per_s": round(count / ROUND_S), "replica_us": round(used_s / count * 1e6)}


def slowest_read_ms(cluster: quorate.LocalCluster, pipes: list[Connection]) -> float:
    """Freeze each follower in turn, and so also the chosen one. Returns the slowest read."""
    durations_s = []
    for name in cluster.processes.keys() - {cluster.leader()}:
        time.sleep(followers.SURVEY_S)
        read(pipes, "client", FREEZE_S)
        with cluster.pause(name):
            durations_s += read(pipes, "client", FREEZE_S)
    return round(1000 * max(durations_s), 1)


def measure(rounds: int = ROUNDS) -> dict[str, Any]:
    """Run the benchmark on a new cluster."""
    result: dict[str, Any] = {
        "machine": describe_machine(),
        "round_trip_ms": round(loopback_round_trip_ms(), 2),
        "rounds": {},
    }
    with (
        tempfile.TemporaryDirectory() as directory,
        quorate.LocalCluster(directory, 3, port=0, secure=True) as cluster,
    ):
        with cluster.client() as client, client.replicated("board", Board) as board:
            board.call(Board.fill, RECORDS)
        for count in CONNECTIONS:
            with readers(cluster.connection_string, count) as pipes:
                result["rounds"][count] = [
                    {way: run_round(cluster, pipes, way) for way in BUSY_QUERIES}
                    for _ in range(rounds)
                ]
                if count == 1:
                    result["frozen_ms"] = [slowest_read_ms(cluster, pipes) for _ in range(FREEZES)]
    return result


if __name__ == "__main__":
    print(json.dumps(measure(*map(int, sys.argv[1:]))))
