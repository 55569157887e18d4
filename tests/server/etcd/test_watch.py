"""etcd's Watch service, also with a lost leader and a client that does not read."""

import asyncio
from unittest import mock

import pytest

from quorate.server.etcd import watch
from quorate.store.api import messages
from quorate.store.api.errors import Code, error_for
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import EventType, FilterType, Method
from quorate.store.transports.watch import WatchBuffer
from support.server.etcd_api import EVERYTHING, Etcd, delete_op, put_op, refused, run, simulated
from support.store.state.machines import reloaded


@simulated()
async def test_watches_are_created_filtered_and_cancelled(etcd: Etcd) -> None:
    await etcd.put(b"a", b"1")
    async with etcd.stream() as stream:
        created = await stream.create(
            key=b"a", watch_id=1, filters=[FilterType.NOPUT], prev_kv=True
        )
        assert (created.created, created.watch_id, created.header.revision) == (True, 1, 2)
        assert [(await stream.create(key=b"x")).watch_id for _ in range(2)] == [0, 2]
        for reason, fields in (
            ("mvcc: duplicate watch ID provided on the WatchStream", {"watch_id": 1}),
            ("mvcc: watcher range is empty", {"range_end": b"a"}),
            (EtcdError.COMPACTED.text, {"start_revision": -1}),
        ):
            refusal = await stream.create(key=b"a", **fields)
            assert (refusal.watch_id, refusal.canceled, refusal.cancel_reason) == (-1, True, reason)
        await etcd.put(b"a", b"2")
        await etcd.call(Method.DELETE_RANGE, key=b"a")
        (event,) = await stream.events(1)
        assert (event.type, event.prev_kv.value) == (EventType.DELETE, b"2")
        assert event.kv == schema.KeyValue(key=b"a", mod_revision=4)
        assert (await stream.ask(cancel_request=schema.WatchCancelRequest(watch_id=0))).canceled
        await stream.ask(cancel_request=schema.WatchCancelRequest(watch_id=2))
        await stream.create(key=b"x", start_revision=6)
        stream.requests.put_nowait(None)  # as a client of the JSON gateway does
        await etcd.put(b"x")
        await etcd.put(b"x")
        assert [event.kv.mod_revision for event in await stream.events(1)] == [6]
        assert await stream.is_silent()


@simulated()
async def test_the_compacted_revision_is_the_first_that_can_be_watched(etcd: Etcd) -> None:
    for _ in range(3):
        await etcd.put(b"a")
    await etcd.call(Method.COMPACT, revision=3)
    machine = etcd.servers[etcd.leader].replicator.machine
    assert reloaded(machine).keyspace.history.known_since == 2
    async with etcd.stream() as stream:
        await stream.create(key=b"a", start_revision=3, prev_kv=True)
        events = await stream.events(2)
        assert [(it.kv.mod_revision, it.HasField("prev_kv")) for it in events] == [
            (3, False),
            (4, True),
        ]
        assert not (await stream.create(key=b"a", start_revision=2)).canceled
        ended = await stream.next()
        assert (ended.watch_id, ended.canceled, ended.compact_revision) == (1, True, 3)


@simulated(leads=True)
async def test_progress_follows_the_events_that_it_covers(etcd: Etcd) -> None:
    await etcd.put(b"a")
    await etcd.put(b"b")
    with mock.patch.object(watch, "PROGRESS_NOTIFY_S", 1):
        async with etcd.stream() as stream:
            await stream.create(key=b"a", start_revision=1, progress_notify=True)
            assert (await stream.ask(progress_request=schema.WatchProgressRequest())).events
            for watch_id in (-1, 0):
                progress = await stream.next()
                assert (progress.watch_id, progress.header.revision) == (watch_id, 3)
                assert not progress.events


@simulated()
async def test_a_large_revision_is_cut_only_on_request(etcd: Etcd) -> None:
    await etcd.call(Method.TXN, success=[put_op(key, bytes(400)) for key in (b"a", b"b", b"c")])
    with mock.patch.object(watch, "RESPONSE_BYTES", 1300):
        async with etcd.stream() as stream:
            await stream.create(**EVERYTHING, start_revision=1)
            assert len((await stream.next()).events) == 3
            await stream.create(**EVERYTHING, start_revision=1, fragment=True)
            parts = [await stream.next(), await stream.next()]
            assert [(len(it.events), it.fragment) for it in parts] == [(2, True), (1, False)]


@pytest.mark.parametrize(
    ("fault", "seed"),
    [
        *((fault, 0) for fault in ("crash", "pause", "own")),
        *(
            pytest.param(fault, seed, marks=pytest.mark.nightly)
            for fault in ("crash", "pause", "own")
            for seed in range(1, 30)
        ),
    ],
)
def test_writes_count_once_and_watches_go_on_when_the_leader_is_lost(fault: str, seed: int) -> None:
    async def write(etcd: Etcd) -> list[int]:
        return [(await etcd.put(b"a")).header.revision for _ in range(10)]

    async def body(etcd: Etcd) -> None:
        leader = etcd.world.host(etcd.leader)
        async with etcd.stream() as stream:
            await stream.create(key=b"a")
            writers = asyncio.gather(*(write(etcd) for _ in range(4)))
            events = await stream.events(5)
            if fault == "own":
                leader.isolate()
                await asyncio.sleep(2)
                leader.heal()
            else:
                getattr(leader, fault)()
            events += await stream.events(40 - len(events))
            acknowledged = sorted(revision for own in await writers for revision in own)
            assert acknowledged == [event.kv.mod_revision for event in events] == [*range(2, 42)]
            assert await stream.is_silent()
        assert etcd.leader != leader.name

    run(body, leads=fault == "own", seed=seed)


@simulated()
async def test_a_stream_outlasts_a_long_time_without_a_leader(etcd: Etcd) -> None:
    async with etcd.stream() as stream:
        await stream.create(key=b"a")
        await stream.create(key=b"b")
        etcd.world.host(etcd.node).isolate()
        stream.requests.put_nowait(
            schema.WatchRequest(progress_request=schema.WatchProgressRequest())
        )
        assert (await stream.ask(cancel_request=schema.WatchCancelRequest(watch_id=1))).canceled
        etcd.world.heal()
        await etcd.put(b"a")
        assert [event.kv.key for event in await stream.events(1)] == [b"a"]


@simulated()
async def test_a_new_watch_waits_for_a_leader_and_the_others_stay_open(etcd: Etcd) -> None:
    async with etcd.stream() as stream:
        await stream.create(key=b"a")
        etcd.world.host(etcd.node).isolate()
        creating = asyncio.create_task(stream.create(key=b"b"))
        await asyncio.sleep(10)
        etcd.world.heal()
        created = await creating
        assert (created.watch_id, created.canceled) == (1, False)
        for key in b"a", b"b":
            await etcd.put(key)
            assert [event.kv.key for event in await stream.events(1)] == [key]


@pytest.mark.parametrize("failing", [messages.Query, messages.Watch])
def test_a_new_watch_that_the_leader_rejects_ends_alone(failing: type) -> None:
    async def body(etcd: Etcd) -> None:
        replicator = etcd.servers[etcd.leader].replicator
        queue_read = replicator._queue_read

        def reject(requester: object, read: object) -> None:
            if type(read) is failing:
                raise error_for(Code.QUOTA_EXCEEDED)
            queue_read(requester, read)

        async with etcd.stream() as stream:
            await stream.create(key=b"a")
            await stream.create(key=b"unwanted")
            assert await stream.is_silent()
            with mock.patch.object(replicator, "_queue_read", reject):
                response = await stream.create(key=b"b")
                response = response if response.canceled else await stream.next()
                assert EtcdError.QUOTA_EXCEEDED.text in response.cancel_reason
                cancel = schema.WatchCancelRequest(watch_id=1)
                assert (await stream.ask(cancel_request=cancel)).canceled
            await etcd.put(b"a")
            assert [event.kv.key for event in await stream.events(1)] == [b"a"]

    run(body)


@simulated()
async def test_a_compacted_watch_ends_alone_even_if_no_read_succeeds(etcd: Etcd) -> None:
    for _ in range(3):
        await etcd.put(b"a")
    async with etcd.native() as client:
        await client.compact(3)
    async with etcd.stream() as stream:
        await stream.create(key=b"b")
        await stream.create(key=b"a", start_revision=3)
        with mock.patch.object(watch.ProxySession, "info", side_effect=error_for(Code.UNAVAILABLE)):
            assert (await stream.next()).compact_revision == 4
        await etcd.put(b"b")
        assert [event.kv.key for event in await stream.events(1)] == [b"b"]


@simulated()
async def test_a_stream_that_requires_a_leader_ends_without_one(etcd: Etcd) -> None:
    strict = etcd.as_caller(requires_leader=True)
    async with strict.stream() as stream:
        await stream.create(key=b"a")
        etcd.world.host(etcd.node).isolate()
        with refused(EtcdError.NO_LEADER):
            await stream.served
    assert not await etcd.api.is_healthy()
    with refused(EtcdError.NO_LEADER):
        await strict.put(b"a")
    with refused(EtcdError.TIMED_OUT):
        await etcd.put(b"a")


@simulated(leads=True)
async def test_a_client_that_does_not_read_costs_little_and_misses_nothing(etcd: Etcd) -> None:
    with (
        mock.patch.object(watch, "UNSENT_BYTES_MAX", 3000),
        mock.patch.object(WatchBuffer, "take", autospec=True, side_effect=WatchBuffer.take) as take,
    ):
        async with etcd.stream() as stream:
            for _ in range(3):
                await stream.create(key=b"a")
            for _ in range(30):
                await etcd.put(b"a", bytes(1000))
            assert take.call_count < 20  # of 90 changes
            assert etcd.servers[etcd.node].replicator.watches == 0
            seen: dict[int, list[int]] = {0: [], 1: [], 2: []}
            while sum(map(len, seen.values())) < 90:
                response = await stream.next()
                seen[response.watch_id] += [event.kv.mod_revision for event in response.events]
            assert list(seen.values()) == [[*range(2, 32)]] * 3


@simulated(leads=True)
async def test_idle_watches_have_no_part_in_a_write(etcd: Etcd) -> None:
    async with etcd.stream() as stream:
        for number in range(20):
            await stream.create(key=b"%d" % number)
        await asyncio.sleep(0.1)
        with mock.patch.object(
            WatchBuffer, "take", autospec=True, side_effect=WatchBuffer.take
        ) as take:
            await etcd.put(b"7")
            await stream.events(1)
        assert take.call_count == 1


@simulated()
async def test_previous_values_are_those_before_the_whole_revision(etcd: Etcd) -> None:
    await etcd.put(b"a", b"old")
    async with etcd.stream() as stream:
        await stream.create(key=b"a", prev_kv=True)
        # This does not count as a duplicate key, because the range has no end.
        await etcd.call(Method.TXN, success=[put_op(b"a", b"new"), delete_op(**EVERYTHING)])
        assert [event.prev_kv.value for event in await stream.events(2)] == [b"old", b"old"]
        await etcd.put(b"a", b"old")
        await etcd.call(Method.TXN, success=[delete_op(**EVERYTHING), put_op(b"a", b"new")])
        assert [event.HasField("prev_kv") for event in await stream.events(3)] == [
            False,
            True,
            False,
        ]


@simulated()
async def test_a_watch_does_not_keep_the_padding_of_its_request(etcd: Etcd) -> None:
    async with etcd.stream() as stream:
        with mock.patch.object(watch, "_Watcher", wraps=watch._Watcher) as watcher:
            await stream.create(key=b"a", filters=[FilterType.NOPUT] * 10_000)
        assert watcher.call_args.args[1].ByteSize() < 20
