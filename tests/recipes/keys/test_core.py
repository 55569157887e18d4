"""The life of a client, when programs end tasks or event loops, or drop the client."""

import asyncio
import gc
import pickle
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate.client.async_client import AsyncClient, core_of
from quorate.recipes.keys.transaction import AsyncTransaction
from quorate.store.api.errors import OutcomeUnknown, StoreFull, Unavailable
from quorate.store.api.messages import (
    CloseSession,
    Put,
    ReadResponse,
    Written,
)
from quorate.store.api.results import LOW_SPACE_SHARE, WriteResult
from quorate.store.transports.native.dispatcher import TIMED_OUT, Dispatcher
from quorate.store.transports.watch import WatchSpec
from support.client.scripted import ScriptedClient, ScriptedReplica
from support.simulator import World, simulate
from support.store.results import applied


async def _cancel_all_others() -> None:
    """Cancel all other tasks, as programs do on shutdown."""
    tasks = asyncio.all_tasks() - {asyncio.current_task()}
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)


@pytest.mark.parametrize("linked", [False, True])
def test_a_client_continues_after_all_tasks_were_cancelled(linked: bool) -> None:
    async def body() -> None:
        async with ScriptedClient() as client:
            if linked:
                read = asyncio.ensure_future(client.get("a"))
                replica = await client.next_replica()
            await _cancel_all_others()
            if linked:
                assert read.cancelled()
                replica.close()
            write = asyncio.ensure_future(client.put("last", "word"))
            replica = await asyncio.wait_for(client.next_replica(), 10)
            asked = await replica.asked.get()
            replica.answer(Written(asked.session, 1, applied(0, 1)))
            assert await write == 1

    asyncio.run(body())


def test_a_client_started_while_the_event_loop_ends_ends_with_it() -> None:
    """Otherwise, asyncio reports that a pending task was destroyed."""
    client = ScriptedClient()
    tasks: set[asyncio.Task[object]] = set()

    async def last_word() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            with pytest.raises(Unavailable):
                await client.get("a", timeout=0)
            tasks.update(asyncio.all_tasks())

    async def body() -> asyncio.Task[None]:
        task = asyncio.create_task(last_word())
        await asyncio.sleep(0)
        return task

    assert asyncio.run(body()).done()
    assert [task.done() for task in tasks] == [True, True]


def test_a_garbage_collected_client_leaves_no_task_and_no_connection(
    caplog: pytest.LogCaptureFixture,
) -> None:
    """Otherwise, a client for each request would exhaust the program's file descriptors."""

    async def body() -> None:
        client = ScriptedClient()
        read = asyncio.ensure_future(client.get("a"))
        replica = await client.next_replica()
        query = await replica.asked.get()
        replica.answer(ReadResponse(query.id, 0, 1, [None]))
        assert await read is None
        del client, read
        await asyncio.wait_for(replica.lost.wait(), 10)
        with pytest.raises(Unavailable):
            await AsyncClient(["127.0.0.1:1"]).get("a", timeout=0.01)
        async with asyncio.timeout(10):
            while asyncio.all_tasks() != {asyncio.current_task()}:
                await asyncio.sleep(0.01)
                gc.collect()

    asyncio.run(body())
    assert not caplog.records


def test_a_client_in_a_reference_cycle_ends_without_warnings(
    caplog: pytest.LogCaptureFixture,
) -> None:
    async def body() -> None:
        client = ScriptedClient()
        client.kept_by = client
        await client.__aenter__()
        await asyncio.sleep(0)
        del client
        gc.collect()

    asyncio.run(body())
    assert not caplog.records


def test_a_pickled_client_keeps_the_absolute_path_of_its_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    assert bytes(Path("store").absolute()) in pickle.dumps(AsyncClient("./store"))


def test_a_client_reads_the_environment_when_it_is_first_used(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A module may create a client when it is imported, before the program loads its settings."""
    client = AsyncClient(timeout=0.1)
    sent = AsyncClient()
    monkeypatch.setenv("QUORATE", "127.0.0.1:1")
    assert b"127.0.0.1:1" in pickle.dumps(sent)
    with pytest.raises(Unavailable):
        asyncio.run(client.get("key"))
    monkeypatch.setenv("QUORATE", "127.0.0.1:2")
    assert b"127.0.0.1:1" in pickle.dumps(client)


def test_a_client_first_used_by_an_atomic_function_can_be_garbage_collected() -> None:
    async def body() -> None:
        client = ScriptedClient()

        @client.atomic
        async def look(_: AsyncTransaction) -> None:
            await client.__aenter__()  # noqa: F821
            raise Unavailable

        with pytest.raises(Unavailable):
            await look()
        (connecting,) = asyncio.all_tasks() - {asyncio.current_task()}
        del client, look
        gc.collect()
        await asyncio.wait({connecting}, timeout=1)
        assert connecting.done()

    asyncio.run(body())


def test_a_client_without_open_calls_ends_its_session_when_it_closes() -> None:
    async def body() -> None:
        async with ScriptedClient() as client:
            call = asyncio.ensure_future(client.put("a", "1"))
            replica = await client.next_replica()
            write = await replica.asked.get()
            replica.answer(Written(write.session, 1, applied(0, 1)))
            await call
        closing = await replica.asked.get()
        assert (closing.session, closing.first, closing.commands) == (
            write.session,
            3,
            [CloseSession()],
        )
        with pytest.raises(Unavailable) as raised:
            await client.get("a")
        assert not raised.value.retryable

    asyncio.run(body())


def test_leaving_a_client_does_not_close_it_for_others_that_have_entered_it() -> None:
    async def body() -> None:
        client = ScriptedClient()
        async with client:
            async with client:
                pass
            with pytest.raises(Unavailable, match=TIMED_OUT) as raised:
                await client.get("a", timeout=0)
            assert raised.value.retryable
        with pytest.raises(Unavailable) as raised:
            await client.get("a")
        assert not raised.value.retryable

    asyncio.run(body())


def test_a_block_that_ended_with_its_event_loop_does_not_keep_a_client_open() -> None:
    client = ScriptedClient()
    asyncio.run(client.__aenter__())  # as if its event loop had ended inside the block

    async def body() -> None:
        async with client:
            pass
        with pytest.raises(Unavailable) as raised:
            await client.get("a")
        assert not raised.value.retryable

    asyncio.run(body())


def test_a_client_used_by_several_event_loops_in_turn_releases_each() -> None:
    """Otherwise, a program that calls asyncio.run repeatedly would run out of file descriptors."""
    client = ScriptedClient()

    async def put() -> ScriptedReplica:
        call = asyncio.ensure_future(client.put("a", "1"))
        replica = await client.next_replica()
        write = await replica.asked.get()
        replica.answer(Written(write.session, 1, applied(0, 1)))
        await call
        return replica

    for _ in range(2):
        replica = asyncio.run(put())
        assert replica.lost.is_set()
        assert replica.asked.get_nowait().commands == [CloseSession()]


def test_waiting_calls_fail_when_another_event_loop_takes_over_their_client() -> None:
    client = ScriptedClient()

    async def watch_and_call() -> tuple[asyncio.Future[Any], ...]:
        change = asyncio.ensure_future(anext(client.watch()))
        calls = change, *map(asyncio.ensure_future, (client.get("a"), client.put("a", "1")))
        await (await client.next_replica()).asked.get()
        return calls

    with asyncio.Runner() as one, asyncio.Runner() as other:
        calls = one.run(watch_and_call())
        other.run(watch_and_call())
        for call in calls:
            with pytest.raises((Unavailable, OutcomeUnknown), match="loop"):
                one.run(asyncio.wait_for(call, 10))


@simulate(seeds=1)
async def test_low_space_is_reported_only_for_the_current_connection(world: World) -> None:
    def write() -> asyncio.Future[WriteResult]:
        with mock.patch.object(Dispatcher, "write", return_value=asyncio.Future()):
            return core.write(Put(b"key", b""))

    async def reports() -> tuple[int, bool]:
        await asyncio.sleep(0)
        return core.on_low_space.call_count, core.is_space_low

    core = core_of(ScriptedClient())
    core.on_low_space = mock.Mock()
    asyncio.get_running_loop().set_exception_handler(on_error := mock.Mock())
    async with core:
        write().cancel()
        assert await reports() == (0, False)
        write().set_result(WriteResult(succeeded=True, revision=1))
        assert await reports() == (0, False)
        for _ in range(2):  # one of the concurrent writes is examined
            write().set_result(WriteResult(succeeded=True, revision=2, is_space_low=True))
        assert await reports() == (1, True)

        write().set_exception(StoreFull("no room"))
        with mock.patch.object(core, "closed", True):  # as by another event loop
            assert await reports() == (1, True)
        late = write()

    core.reset()
    late.set_exception(StoreFull("no room"))
    assert await reports() == (1, True)
    async with core:
        assert not core.is_space_low
    on_error.assert_not_called()


@simulate(seeds=1)
async def test_low_space_ends_when_the_store_reports_enough_room(world: World) -> None:
    core = core_of(ScriptedClient())
    for used_share, is_low in [(0.99, True), (LOW_SPACE_SHARE, False)]:
        with mock.patch.object(core, "read", mock.AsyncMock(return_value=["", used_share])):
            await core.space()
        assert core.is_space_low == is_low


@simulate(seeds=1)
async def test_only_the_last_block_of_a_client_finishes_its_copies(world: World) -> None:
    async with ScriptedClient() as client:
        core, finish_copy = core_of(client), mock.AsyncMock()
        core.has_written_objects, core.open_copies = True, {finish_copy: None}
        async with client:
            pass
        finish_copy.assert_not_called()
    finish_copy.assert_called_once()


@simulate(seeds=1)
async def test_a_watch_of_a_closed_client_is_not_paced(world: World) -> None:
    async with core_of(ScriptedClient()) as core:
        watch = core.begin_watch(WatchSpec(b"k", b"l"))
    core.pace_watch(watch, is_paced=True)
    assert not watch.is_paced
