"""The scoreboard on etcd, ZooKeeper and NATS, with one key for each player.

A change reads a record, and writes it back unless the record has changed in the meantime.
"""

import asyncio
import contextlib
import json
import logging
import random
import time
from collections import deque
from collections.abc import Callable, Iterator
from typing import Any, NoReturn

import grpc
import nats
import uvloop
from aetcd import rpc
from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError
from nats.js.errors import APIError, KeyWrongLastSequenceError
from nats.js.kv import KeyValue

from benchmarks.clusters.servers import REPLICAS, retry
from benchmarks.counters import TIMEOUT_S, Place
from benchmarks.scoreboards import Reads, Scoreboard, first_players

BACKOFF_S_MIN, BACKOFF_S_MAX = 0.002, 0.1
TUNED_TIMEOUT_S = 0.3
SILENCE_S = 0.5
"""When a tuned client leaves a silent server. Quorate's client never leaves one sooner."""
PING_S = SILENCE_S / 3  # nats-py gives up when a third ping is due
BATCH_SIZE = 100

Records = list[tuple[int, bytes]]


def _scoreboard(
    create: Callable[[Records], object],
    try_award: Callable[[int], bool],
    read: Callable[[int], bytes],
    count: Callable[[], int],
) -> Scoreboard:
    """Build a scoreboard from a store's operations. `try_award` returns False after a conflict."""

    def fill(players: int) -> None:
        records = [(key, json.dumps(fields).encode()) for key, *fields in first_players(players)]
        for start in range(0, players, BATCH_SIZE):
            create(records[start : start + BATCH_SIZE])

    def award(key: int) -> None:
        # Without a backoff, the callers of one record would spend most of their time on conflicts.
        backoff_s = BACKOFF_S_MIN
        while not try_award(key):
            time.sleep(random.uniform(0, backoff_s))
            backoff_s = min(2 * backoff_s, BACKOFF_S_MAX)

    def points_of(key: int) -> int:
        return json.loads(read(key))[1]

    def total() -> int:
        return sum(map(points_of, range(count())))

    def search() -> NoReturn:
        raise NotImplementedError("searches are not measured on key-value stores")

    return Scoreboard(fill, award, search, total, Reads(points_of, search))


def with_another_point(record: bytes) -> bytes:
    """Return the record of a player who has got a point."""
    name, points = json.loads(record)
    return json.dumps([name, points + 1]).encode()


async def try_award_in_nats(bucket: KeyValue, key: int) -> bool:
    """Add a point with a conditional write. Returns False after a conflict."""
    old = await bucket.get(str(key))
    try:
        await bucket.update(str(key), with_another_point(old.value), old.revision)
    except APIError as error:
        # NATS has another error for a conflict with a write that is not yet replicated.
        if isinstance(error, KeyWrongLastSequenceError) or "wrong last sequence" in str(error):
            return False
        raise
    return True


@contextlib.contextmanager
def etcd(place: Place, *, timeout_s: float = TIMEOUT_S) -> Iterator[Scoreboard]:
    """Call etcd through blocking gRPC stubs, and move to the next server after an error."""

    def call(method: str, request: object) -> Any:
        try:
            return getattr(stubs[0], method)(request, timeout=timeout_s)
        except grpc.RpcError:
            stubs.rotate(-1)
            raise

    def get(key: int) -> Any:
        return call("Range", rpc.RangeRequest(key=b"%d" % key)).kvs[0]

    def put(key: int, value: bytes) -> object:
        return rpc.RequestOp(request_put=rpc.PutRequest(key=b"%d" % key, value=value))

    def create(records: Records) -> None:
        call("Txn", rpc.TxnRequest(success=[put(*record) for record in records]))

    def try_award(key: int) -> bool:
        old = get(key)
        unchanged = rpc.Compare(key=old.key, target=rpc.Compare.MOD, mod_revision=old.mod_revision)
        write = put(key, with_another_point(old.value))
        return call("Txn", rpc.TxnRequest(compare=[unchanged], success=[write])).succeeded

    def count() -> int:
        return call("Range", rpc.RangeRequest(key=b"\0", range_end=b"\0", count_only=True)).count

    with contextlib.ExitStack() as stack:
        options = [("grpc.enable_http_proxy", 0)]
        channels = (grpc.insecure_channel(each, options) for each in place.address.split(","))
        stubs = deque(rpc.KVStub(stack.enter_context(channel)) for channel in channels)
        yield _scoreboard(create, try_award, lambda key: get(key).value, count)


@contextlib.contextmanager
def zookeeper(place: Place, *, is_tuned: bool = False) -> Iterator[Scoreboard]:
    """Call ZooKeeper through kazoo. If tuned, kazoo leaves a silent server as soon as we do."""

    def create(records: Records) -> None:
        client.ensure_path("/board")
        with client.transaction() as transaction:
            for key, value in records:
                transaction.create(f"/board/{key}", value)

    def try_award(key: int) -> bool:
        value, stat = client.get(f"/board/{key}")
        try:
            client.set(f"/board/{key}", with_another_point(value), stat.version)
        except BadVersionError:
            return False
        return True

    def read(key: int) -> bytes:
        client.sync_async("/board")  # without this request, the read may be stale
        return client.get(f"/board/{key}")[0]

    tuning = {
        "timeout": 1.5 * SILENCE_S,  # kazoo waits for two thirds of the session's timeout
        "connection_retry": {"max_tries": -1, "delay": 0.05, "backoff": 1},
    }
    logging.getLogger("kazoo").setLevel(logging.CRITICAL)
    client = KazooClient(place.address, randomize_hosts=False, **(tuning if is_tuned else {}))
    client.start(TIMEOUT_S)
    try:
        yield _scoreboard(create, try_award, read, lambda: client.exists("/board").numChildren)
    finally:
        client.stop()


@contextlib.contextmanager
def nats_bucket(place: Place, *, is_tuned: bool = False) -> Iterator[Scoreboard]:
    """Call NATS through nats-py. If tuned, nats-py leaves a silent server as soon as we do."""

    async def create(records: Records) -> None:
        await asyncio.gather(*(bucket.put(str(key), value) for key, value in records))

    tuning = {"ping_interval": PING_S, "connect_timeout": SILENCE_S, "reconnect_time_wait": 0.05}
    logging.getLogger("nats").setLevel(logging.CRITICAL)
    urls = [f"nats://{address}" for address in place.address.split(",")]
    with contextlib.closing(uvloop.new_event_loop()) as loop:
        run = loop.run_until_complete
        client = run(nats.connect(urls, dont_randomize=True, **(tuning if is_tuned else {})))
        streams = client.jetstream(timeout=TUNED_TIMEOUT_S) if is_tuned else client.jetstream()
        bucket = retry(
            lambda: run(streams.create_key_value(bucket="board", replicas=len(REPLICAS)))
        )
        yield _scoreboard(
            lambda records: run(create(records)),
            lambda key: run(try_award_in_nats(bucket, key)),
            lambda key: run(bucket.get(str(key))).value,
            lambda: run(bucket.status()).values,
        )
        run(client.close())
