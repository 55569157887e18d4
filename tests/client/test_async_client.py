"""The asyncio client, with a replica that answers as each test requires."""

import asyncio
from collections.abc import Callable, Coroutine
from typing import Any

import msgspec
import pytest

from quorate import Item, RangeResult
from quorate.errors import UsageError
from quorate.store.api.errors import OutcomeUnknown, Unavailable
from quorate.store.api.messages import (
    Get,
    Range,
    ReadResponse,
)
from support.client.scripted import ScriptedClient


def as_received(result: RangeResult) -> Any:
    return msgspec.msgpack.decode(msgspec.msgpack.encode(result))


def test_a_long_range_is_read_page_by_page_up_to_the_limit() -> None:
    def page_of(*keys: bytes) -> Any:
        items = tuple(Item(key, b"", 1, 1, 1) for key in keys)
        return as_received(RangeResult(items, more=True, revision=1))

    async def body() -> None:
        async with ScriptedClient() as client:
            found = asyncio.ensure_future(client.range("a", "z", limit=3))
            replica = await client.next_replica()
            pages = [page_of(b"b", b"c"), page_of(b"d")]
            for page, expected in zip(
                pages, (Range(b"a", b"z", 3), Range(b"c\0", b"z", 1, revision=1)), strict=True
            ):
                query = await replica.asked.get()
                assert query.reads == [expected]
                replica.answer(ReadResponse(query.id, 0, 1, [page]))
            assert [each.key for each in await found] == [b"b", b"c", b"d"]

    asyncio.run(body())


def test_no_limit_may_be_written_as_none() -> None:
    async def body() -> None:
        async with ScriptedClient() as client:
            found = asyncio.ensure_future(client.range("a", "z", limit=None))
            replica = await client.next_replica()
            query = await replica.asked.get()
            assert query.reads == [Range(b"a", b"z", 0)]
            replica.answer(ReadResponse(query.id, 0, 1, [as_received(RangeResult(()))]))
            assert await found == []

    asyncio.run(asyncio.wait_for(body(), 20))


def test_another_event_loop_cannot_resolve_the_outcome_of_a_write() -> None:
    client = ScriptedClient()

    async def put() -> OutcomeUnknown:
        while True:
            with pytest.raises((OutcomeUnknown, Unavailable)) as caught:
                await client.put("a", "1", timeout=0.01)
            if isinstance(caught.value, OutcomeUnknown):  # a busy machine may not have sent it
                return caught.value

    error = asyncio.run(put())
    with pytest.raises(OutcomeUnknown, match=r"resolve\(\)"):
        asyncio.run(client.resolve(error))


def test_a_call_can_have_its_own_timeout() -> None:
    async def body() -> None:
        async with (
            ScriptedClient() as client,
            asyncio.timeout(30),
        ):  # the client's own timeout is longer
            with pytest.raises(OutcomeUnknown):
                await client.put("a", "1", timeout=0.1)
            for call in (
                client.get("a", timeout=0.1),
                client.range(timeout=0.1),
                client.locks(timeout=0.1),
            ):
                with pytest.raises(Unavailable):
                    await call

    asyncio.run(body())


LONG = "x" * 5_000_000


@pytest.mark.parametrize(
    "call",
    [
        lambda client: client.put(LONG, ""),
        lambda client: client.put("quorate/locks/a/1", ""),
        lambda client: client.compare_and_set("a", LONG, ""),
        lambda client: client.get(LONG),
        lambda client: client.range(start=LONG),
        lambda client: client.range("", LONG),
        lambda client: client.range(limit=1.5),
        lambda client: anext(client.watch(LONG)),
        lambda client: anext(client.watch(since=1.5)),
        lambda client: client.lock(LONG).acquire(),
        lambda client: client.lock(5).acquire(),
        lambda client: client.semaphore("a", 0).acquire(),
        lambda client: client.members(LONG),
    ],
)
def test_a_call_that_no_replica_accepts_is_not_sent_and_does_not_affect_others(
    call: Callable[[ScriptedClient], Coroutine[Any, Any, Any]],
) -> None:
    """A frame that a replica cannot read ends the connection, and all pending calls with it."""

    async def body() -> None:
        async with ScriptedClient() as client:

            async def wrong() -> None:
                with pytest.raises((UsageError, TypeError, ValueError)):
                    await call(client)

            calls = asyncio.gather(wrong(), client.get("a"))
            replica = await client.next_replica()
            query = await replica.asked.get()
            assert query.reads == [Get(b"a")]
            replica.answer(ReadResponse(query.id, 0, 1, [None]))
            await calls
            assert replica.asked.empty()

    asyncio.run(body())
