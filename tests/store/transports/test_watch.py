"""Watches that fail, time out and resume."""

import asyncio
import itertools
from unittest import mock

import pytest

from quorate import Code, Compacted, Unsupported
from quorate.client.async_client import AsyncClient
from quorate.store.api import messages
from quorate.store.api.errors import Unavailable
from quorate.store.api.items import Change
from quorate.store.api.messages import (
    ErrorResponse,
    RequestKind,
)
from quorate.store.state import history
from quorate.store.transports import watch as watch_module
from quorate.store.transports.native.admin import status
from quorate.store.transports.native.dispatcher import Dispatcher
from quorate.store.transports.watch import (
    EVENT_BYTES,
    AsyncChangeStream,
    WatchBuffer,
    WatchSpec,
    WatchTable,
)
from support.client.helpers import spy
from support.client.scripted import ScriptedClient
from support.simulator import World, simulate
from support.system.simulated import ENDPOINTS, NAMES, start_replicas


@simulate(seeds=1)
async def test_a_watch_fails_when_replicas_stop_responding(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client, asyncio.timeout(10):
        await client.put("key", "value")
        for name in NAMES:
            world.host(name).pause()
        with pytest.raises(Unavailable):
            await anext(client.watch())


@simulate(seeds=1)
async def test_a_watch_that_got_no_response_can_be_continued(world: World) -> None:
    async with AsyncClient(ENDPOINTS) as client:
        changes = client.watch()
        for _ in range(2):
            before = asyncio.get_running_loop().time()
            with pytest.raises(Unavailable):
                await anext(changes)
            assert asyncio.get_running_loop().time() > before + 1
        start_replicas(world)
        assert (await anext(changes)).is_snapshot
        asyncio.get_running_loop().call_later(1, lambda: asyncio.ensure_future(client.put("a", "")))
        assert (await anext(changes)).events[0].key == b"a"


@simulate(seeds=1)
async def test_a_watch_continues_after_a_wait_timed_out(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client, asyncio.TaskGroup() as tasks:
        news = client.watch("colour")
        assert await tasks.create_task(anext(news)) == Change(0, (), True, news.store_id)
        for number in (1, 2):
            with pytest.raises(TimeoutError):
                await asyncio.wait_for(anext(news), 1)
            await client.put("colour", "red")
            assert (await anext(news)).revision == number
        waiting = tasks.create_task(anext(news, "the end"))
        await asyncio.sleep(0)
        with spy(Dispatcher, "end_watch") as ended:
            await news.aclose()
        assert ended.call_count == 1
        assert await waiting == "the end"
        assert [change async for change in news] == []
        with spy(Dispatcher, "end_watch") as ended:
            async for _ in client.watch():
                break
            await asyncio.sleep(0)
        assert ended.call_count == 1


@simulate(seeds=1)
async def test_a_watch_is_resumed_only_in_the_same_store(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        for colour in ("red", "green"):
            await client.put("colour", colour)
        former = client.watch("colour", since=0)
        kept = (await anext(former)).revision
        same = client.watch("colour", since=kept, store_id=former.store_id)
        assert (await anext(same)).revision == 2
        other_id = former.store_id - 1
        for stale in (client.watch(since=kept, store_id=other_id), client.watch(since=3)):
            with pytest.raises(Compacted):
                await anext(stale)
        present = await anext(client.watch("colour", since=kept, store_id=other_id, resync=True))
        assert present.is_snapshot
        assert [item and item.value for _, item, _ in present.events] == [b"green"]


@simulate(seeds=1)
async def test_a_watch_of_a_range_tells_what_each_event_replaced(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        for key, value in ("a1", "b1", "c1", "d1", "b2"):
            await client.put(key, value)
        await client.delete("c")
        changes = client.watch(start="b", end="d", since=0, previous=True)
        events = [(await anext(changes)).events[0] for _ in range(4)]
        assert [(key, new and new.value, old and old.value) for key, new, old in events] == [
            (b"b", b"1", None),
            (b"c", b"1", None),
            (b"b", b"2", b"1"),
            (b"c", None, b"1"),
        ]


@simulate(seeds=2)
async def test_a_quiet_watch_in_a_busy_store_outlives_its_leader(world: World) -> None:
    with mock.patch.object(history, "HISTORY_MAX", 50):
        start_replicas(world)
        async with AsyncClient(ENDPOINTS, timeout=30) as client:
            changes = client.watch("jobs/")
            await anext(changes)
            for _ in range(20):
                await asyncio.gather(*(client.put("other", "") for _ in range(10)))
            await client.put("other", "")
            await asyncio.sleep(2)
            assert changes.revision == 201
            assert changes.store_id, "an empty store has no id yet, so progress must name it"
            world.host((await status(ENDPOINTS[0])).leader).crash()
            await asyncio.gather(client.put("jobs/short", ""), client.delete("jobs/short"))
            await asyncio.sleep(1)
            assert changes.revision is not None
            assert changes.revision < 202, "it must not run ahead of unread changes"
            assert [(await anext(changes)).revision for _ in range(2)] == [202, 203]


def test_the_store_id_of_a_stream_is_that_of_the_latest_change_read() -> None:
    """With the id of a later store, a program would miss its snapshot after a restart."""
    watch = WatchBuffer(1, WatchSpec(b"", b"", since=0))

    async def follow() -> None:
        changes = AsyncChangeStream(lambda: watch, lambda _: None)
        events = [(b"a", None, 1, None), (b"b", None, 2, None)]
        watch.take(messages.Changes(1, 2, False, events, False, 7))
        assert (await anext(changes)).revision == 1
        watch.take(messages.Changes(1, 1, True, [], True, 8))  # a part of what the new store holds
        assert changes.store_id == 7
        watch.take(messages.Changes(1, 1, True, [], False, 8))
        assert changes.store_id == 7
        assert (await anext(changes)).store_id == 7
        assert (await anext(changes)).is_snapshot
        assert changes.store_id == 8

    asyncio.run(follow())


def test_a_permanently_rejected_watch_says_why() -> None:
    async def body() -> None:
        async with ScriptedClient() as client:
            change = asyncio.ensure_future(anext(client.watch("a")))
            replica = await client.next_replica()
            watch = await replica.asked.get()
            replica.answer(
                ErrorResponse(RequestKind.WATCH, watch.id, Code.UNSUPPORTED, "pbft has no watches")
            )
            with pytest.raises(Unsupported, match="pbft has no watches"):
                await asyncio.wait_for(change, 10)

    asyncio.run(body())


def test_a_watch_continued_in_another_event_loop_says_what_to_do() -> None:
    client = ScriptedClient()
    changes = client.watch()

    async def wait() -> None:
        await asyncio.wait_for(anext(changes), 0.01)

    with pytest.raises(TimeoutError):
        asyncio.run(wait())
    with pytest.raises(Unavailable, match="since="):
        asyncio.run(wait())


def test_the_unread_bytes_include_keys_values_and_replaced_values() -> None:
    watch, item = WatchBuffer(1, WatchSpec(b"k", b"l")), (b"value", 1, 1, 1, 0)
    events = [(b"k", item, revision, item) for revision in (1, 2, 3)]
    size = EVENT_BYTES + len(b"k") + 2 * len(b"value")
    with mock.patch.object(watch_module, "UNREAD_BYTES_MAX", 3 * size - 1):
        watch.take(messages.Changes(1, 3, False, events, False, 0))
        assert watch.is_full
        watch.pop(1)
        assert not watch.is_full


def test_a_suspended_watch_resumes_only_when_all_changes_have_been_read() -> None:
    watch = WatchBuffer(1, WatchSpec(b"k", b"l"))
    events = [(b"k", None, revision, None) for revision in (1, 2)]
    watch.take(messages.Changes(1, 2, False, events, False, 0))
    watch.resume = resume = mock.Mock()
    watch.pop(1)
    resume.assert_not_called()
    watch.pop(1)
    resume.assert_called_once_with(watch)


def test_a_watch_is_paced_only_while_the_store_knows_it() -> None:
    table, other = (WatchTable(itertools.count(1), mock.Mock()) for _ in range(2))
    watch = table.begin(WatchSpec(b"k", b"l"))
    table.pace(watch, is_paced=True)
    table.on_changes(messages.Changes(watch.id, 1, False, [], False, 0))
    other.pace(watch, is_paced=True)
    assert not watch.is_paced
    table.pace(watch, is_paced=True)
    assert watch.is_paced
    table.on_connected()
    assert not watch.is_paced
