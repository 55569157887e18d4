"""The scoreboard for asyncio tasks, on the data that the blocking clients have created."""

import asyncio
import contextlib
import json
import logging
import random
from collections.abc import AsyncIterator, Awaitable, Callable
from functools import partial
from typing import Any, NamedTuple

import asyncpg
import grpc
import nats
from aetcd import rpc
from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError

import quorate
from benchmarks.clusters.clients import (
    BACKOFF_S_MAX,
    BACKOFF_S_MIN,
    try_award_in_nats,
    with_another_point,
)
from benchmarks.counters import TIMEOUT_S
from benchmarks.scoreboards import Board

CONNECTIONS = 16
"""The connections of each process to PostgreSQL, which serves one request at a time on each."""


class AsyncScoreboard(NamedTuple):
    """The operations on one player."""

    award: Callable[[int], Awaitable[object]]
    points_of: Callable[[int], Awaitable[int]]


def _scoreboard(
    try_award: Callable[[int], Awaitable[bool]], read: Callable[[int], Awaitable[bytes]]
) -> AsyncScoreboard:
    """Build a scoreboard from a store's operations. `try_award` returns False after a conflict."""

    async def award(key: int) -> None:
        backoff_s = BACKOFF_S_MIN
        while not await try_award(key):
            await asyncio.sleep(random.uniform(0, backoff_s))
            backoff_s = min(2 * backoff_s, BACKOFF_S_MAX)

    async def points_of(key: int) -> int:
        return json.loads(await read(key))[1]

    return AsyncScoreboard(award, points_of)


@contextlib.asynccontextmanager
async def replicated(address: str) -> AsyncIterator[AsyncScoreboard]:
    """Open a replicated object."""
    async with (
        quorate.AsyncClient(address, timeout=TIMEOUT_S) as client,
        client.replicated("board", Board) as board,
    ):
        yield AsyncScoreboard(
            partial(board.call, Board.award), partial(board.read, Board.points_of)
        )


@contextlib.asynccontextmanager
async def etcd(address: str) -> AsyncIterator[AsyncScoreboard]:
    """Call the first server of etcd through gRPC's stubs for asyncio."""

    async def get(key: int) -> Any:
        return (await stub.Range(rpc.RangeRequest(key=b"%d" % key))).kvs[0]

    async def try_award(key: int) -> bool:
        old = await get(key)
        unchanged = rpc.Compare(key=old.key, target=rpc.Compare.MOD, mod_revision=old.mod_revision)
        put = rpc.PutRequest(key=old.key, value=with_another_point(old.value))
        request = rpc.TxnRequest(compare=[unchanged], success=[rpc.RequestOp(request_put=put)])
        return (await stub.Txn(request)).succeeded

    async def read(key: int) -> bytes:
        return (await get(key)).value

    options = [("grpc.enable_http_proxy", 0)]
    async with grpc.aio.insecure_channel(address.partition(",")[0], options) as channel:
        stub = rpc.KVStub(channel)
        yield _scoreboard(try_award, read)


@contextlib.asynccontextmanager
async def zookeeper(address: str) -> AsyncIterator[AsyncScoreboard]:
    """Call ZooKeeper through kazoo's asynchronous methods, whose results arrive in a thread."""

    async def awaited(result: Any) -> Any:
        done = loop.create_future()
        result.rawlink(lambda _: loop.call_soon_threadsafe(done.set_result, None))
        await done
        return result.get()

    async def try_award(key: int) -> bool:
        path = f"/board/{key}"
        value, stat = await awaited(client.get_async(path))
        try:
            await awaited(client.set_async(path, with_another_point(value), stat.version))
        except BadVersionError:
            return False
        return True

    async def read(key: int) -> bytes:
        client.sync_async("/board")  # without this request, the read may be stale
        return (await awaited(client.get_async(f"/board/{key}")))[0]

    logging.getLogger("kazoo").setLevel(logging.CRITICAL)
    client, loop = KazooClient(address, randomize_hosts=False), asyncio.get_running_loop()
    client.start(TIMEOUT_S)
    try:
        yield _scoreboard(try_award, read)
    finally:
        client.stop()


@contextlib.asynccontextmanager
async def nats_bucket(address: str) -> AsyncIterator[AsyncScoreboard]:
    """Call NATS through nats-py."""

    async def read(key: int) -> bytes:
        return (await bucket.get(str(key))).value

    urls = [f"nats://{each}" for each in address.split(",")]
    async with await nats.connect(urls, dont_randomize=True) as client:
        bucket = await client.jetstream(timeout=TIMEOUT_S).key_value("board")
        yield _scoreboard(partial(try_award_in_nats, bucket), read)


@contextlib.asynccontextmanager
async def postgresql(address: str) -> AsyncIterator[AsyncScoreboard]:
    """Call PostgreSQL through asyncpg. A change is one UPDATE."""

    async def run(query: str, key: int) -> Any:
        connection = await idle.get()
        try:
            return await connection.fetchval(query, key)
        finally:
            idle.put_nowait(connection)

    # The pool of asyncpg would reset a connection after each use, which costs a round trip.
    idle: asyncio.Queue[Any] = asyncio.Queue()
    async with contextlib.AsyncExitStack() as stack:
        for _ in range(CONNECTIONS):
            connection = await asyncpg.connect(address, ssl=False)
            stack.push_async_callback(connection.close)
            idle.put_nowait(connection)
        yield AsyncScoreboard(
            partial(run, "UPDATE players SET points = points + 1 WHERE id = $1"),
            partial(run, "SELECT points FROM players WHERE id = $1"),
        )
