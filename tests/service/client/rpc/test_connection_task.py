"""The task that keeps a client connected, when programs end tasks, event loops or clients."""

from __future__ import annotations

import asyncio
import gc
import pickle
from pathlib import Path

import pytest

from quorate.service.api.errors import Unavailable
from quorate.service.api.messages import Answer, Written
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.recipes.atomic import Transaction
from service.client.test_async_client import Client, Replica
from service.results import applied


async def _cancel_all_others() -> None:
    """Cancel all other tasks, as programs do on shutdown."""
    tasks = asyncio.all_tasks() - {asyncio.current_task()}
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)


@pytest.mark.parametrize("linked", [False, True])
def test_a_client_continues_after_all_tasks_were_cancelled(linked: bool) -> None:
    async def body() -> None:
        async with Client() as client:
            if linked:
                read = asyncio.ensure_future(client.get("a"))
                replica = await client.replicas.get()
            await _cancel_all_others()
            if linked:
                assert read.cancelled()
                replica.close()
            write = asyncio.ensure_future(client.put("last", "word"))
            replica = await asyncio.wait_for(client.replicas.get(), 10)
            asked = await replica.asked.get()
            client.received(replica, Written(asked.session, 1, applied(0, 1)))
            assert await write == 1

    asyncio.run(body())


def test_a_client_started_while_the_event_loop_ends_ends_with_it() -> None:
    """Otherwise, asyncio reports that a pending task was destroyed."""
    client = Client()

    async def last_word() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            with pytest.raises(Unavailable):
                await client.get("a", timeout=0)

    async def body() -> asyncio.Task[None]:
        task = asyncio.create_task(last_word())
        await asyncio.sleep(0)
        return task

    assert asyncio.run(body()).done()
    assert client._linking.done()


@pytest.mark.slow
def test_a_garbage_collected_client_leaves_no_task_and_no_connection(
    caplog: pytest.LogCaptureFixture,
) -> None:
    """Otherwise, a client for each request would exhaust the program's file descriptors."""

    async def body() -> None:
        client, replicas = Client(), asyncio.Queue[Replica]()
        client.replicas = replicas
        read = asyncio.ensure_future(client.get("a"))
        replica = await replicas.get()
        query = await replica.asked.get()
        client.received(replica, Answer(query.id, 0, 1, [None]))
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
        client = Client()
        client.kept_by = client
        client._open()
        await asyncio.sleep(0)
        del client
        gc.collect()

    asyncio.run(body())
    assert not caplog.records


def test_a_pickled_client_keeps_the_absolute_path_of_its_folder() -> None:
    assert bytes(Path("store").absolute()) in pickle.dumps(AsyncClient("./store"))


def test_a_client_reads_the_environment_when_it_is_first_used(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A module may create a client when it is imported, before the program loads its settings."""
    client, sent = AsyncClient(timeout=0.1), AsyncClient()
    monkeypatch.setenv("QUORATE", "127.0.0.1:1")
    assert b"127.0.0.1:1" in pickle.dumps(sent)
    with pytest.raises(Unavailable):
        asyncio.run(client.get("key"))
    assert client._endpoints == [("127.0.0.1", 1)]


def test_a_client_first_used_by_an_atomic_function_can_be_garbage_collected() -> None:
    async def body() -> None:
        client = Client()

        @client.atomic
        async def look(_: Transaction) -> None:
            client._open()  # noqa: F821
            raise Unavailable

        with pytest.raises(Unavailable):
            await look()
        linking = client._linking
        del client, look
        gc.collect()
        await asyncio.wait({linking}, timeout=1)
        assert linking.done()

    asyncio.run(body())
