"""The asyncio client, with a replica that answers as each test requires."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine
from typing import Any

import pytest

from quorate import Code, StoreFull, Unsupported
from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.api.errors import OutcomeUnknown, Unavailable
from quorate.service.api.messages import (
    Answer,
    CloseSession,
    Get,
    OpenSession,
    Put,
    Range,
    Refused,
    RequestKind,
    Written,
)
from quorate.service.api.values import changed
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.rpc.connection import Link
from quorate.service.client.rpc.session import FORGOTTEN_S
from quorate.service.store.state_machine import StateMachine
from service.results import applied


class Replica:
    """A link to a leader that does nothing by itself. `asked` contains what the client wrote."""

    def __init__(self) -> None:
        self.hello = messages.Hello(leads=True)
        self.since = asyncio.get_running_loop().time()
        self.heard = float("inf")  # never considered silent
        self.lost = asyncio.Event()
        self.asked: asyncio.Queue[Any] = asyncio.Queue()

    def write(self, message: Any) -> None:
        self.asked.put_nowait(message)

    def close(self) -> None:
        self.lost.set()

    abort = close


class Client(AsyncClient):
    """Finds a Replica wherever it searches."""

    def __init__(self) -> None:
        super().__init__(["nowhere:1"], timeout=60)
        self.replicas: asyncio.Queue[Replica] = asyncio.Queue()

    async def _open_link(self) -> Link:
        replica = Replica()
        self.replicas.put_nowait(replica)
        return replica


def test_calls_in_one_turn_of_the_event_loop_share_a_frame() -> None:
    async def body() -> None:
        async with Client() as client:
            calls = asyncio.gather(client.put("a", "1"), client.put("b", "2"))
            replica = await client.replicas.get()
            write = await replica.asked.get()
            assert write.commands == [OpenSession(), Put(b"a", b"1"), Put(b"b", b"2")]
            client.received(replica, Written(write.session, 1, applied(0, 1, 2)))
            assert list(await calls) == [1, 2]

    asyncio.run(body())


def test_a_long_range_is_read_page_by_page_up_to_the_limit() -> None:
    item = (b"", 1, 1, 1)

    async def body() -> None:
        async with Client() as client:
            found = asyncio.ensure_future(client.range("a", "z", limit=3))
            replica = await client.replicas.get()
            pages = [([(b"b", item), (b"c", item)], True), ([(b"d", item)], True)]
            for page, expected in zip(
                pages, (Range(b"a", b"z", 3), Range(b"c\0", b"z", 1)), strict=True
            ):
                query = await replica.asked.get()
                assert query.reads == [expected]
                client.received(replica, Answer(query.id, 0, 1, [page]))
            assert [each.key for each in await found] == [b"b", b"c", b"d"]

    asyncio.run(body())


def test_no_limit_may_be_written_as_none() -> None:
    async def body() -> None:
        async with Client() as client:
            found = asyncio.ensure_future(client.range("a", "z", limit=None))
            replica = await client.replicas.get()
            query = await replica.asked.get()
            assert query.reads == [Range(b"a", b"z", 0)]
            client.received(replica, Answer(query.id, 0, 1, [([], False)]))
            assert await found == []

    asyncio.run(asyncio.wait_for(body(), 20))


def test_an_answer_that_arrived_while_the_event_loop_was_blocked_counts() -> None:
    skipped_s = 0.0

    async def body() -> None:
        loop = asyncio.get_running_loop()
        clock = loop.time
        loop.time = lambda: clock() + skipped_s  # type: ignore[method-assign]

        def block(seconds: float) -> None:
            nonlocal skipped_s
            skipped_s += seconds

        async with Client() as client:
            call = asyncio.ensure_future(client.put("a", "1", timeout=5))
            replica = await client.replicas.get()
            write = await replica.asked.get()

            def work() -> None:
                block(10)
                loop.call_soon(client.received, replica, Written(write.session, 1, applied(0, 1)))

            loop.call_later(0.1, work)
            block(1)  # so that the client checks its calls in the same turn, after `work`
            assert await call == 1

    asyncio.run(body())


def test_a_permanent_refusal_fails_only_the_refused_call() -> None:
    async def body() -> None:
        async with Client() as client:
            large = asyncio.ensure_future(client.put("a", "1" * 1000))
            small = asyncio.ensure_future(client.delete("b"))
            replica = await client.replicas.get()
            while not small.done():
                write = await replica.asked.get()
                first, count = write.first, len(write.commands)
                if any(type(command) is Put for command in write.commands):
                    client.received(
                        replica,
                        Refused(RequestKind.WRITE, first, Code.STORE_FULL, "no room", "", count),
                    )
                else:
                    numbers = applied(*range(first, first + count))
                    client.received(replica, Written(write.session, first, numbers))
                await asyncio.sleep(0)
            with pytest.raises(StoreFull, match="no room"):
                await large
            assert await small == 3

    asyncio.run(body())


def test_a_permanently_refused_watch_says_why() -> None:
    async def body() -> None:
        async with Client() as client:
            change = asyncio.ensure_future(anext(client.watch("a")))
            replica = await client.replicas.get()
            watch = await replica.asked.get()
            client.received(
                replica,
                Refused(RequestKind.WATCH, watch.id, Code.UNSUPPORTED, "pbft has no watches"),
            )
            with pytest.raises(Unsupported, match="pbft has no watches"):
                await asyncio.wait_for(change, 10)

    asyncio.run(body())


def test_a_call_continues_in_a_new_session_when_its_own_has_expired() -> None:
    async def body() -> None:
        async with Client() as client:
            call = asyncio.ensure_future(client.put("a", "1"))
            replica = await client.replicas.get()
            former = await replica.asked.get()
            client._session.contact -= FORGOTTEN_S
            client.received(replica, Refused(RequestKind.WRITE, 1, Code.OVERLOADED, count=2))
            async with asyncio.timeout(2):
                write = await replica.asked.get()
            assert write.session != former.session
            client.received(replica, Written(write.session, 1, applied(0, 1)))
            assert await call == 1

    asyncio.run(body())


def test_refusals_for_a_lost_session_do_not_affect_the_next_one() -> None:
    """Refusals contain only numbers, which both sessions use. The client would treat a write that
    is still pending as refused, and send it again under another number."""
    store = StateMachine()

    async def body() -> None:
        async with Client() as client, asyncio.TaskGroup() as tasks:

            async def serve(replica: Replica) -> None:
                while True:
                    write = await replica.asked.get()
                    results = store.write(write)
                    client.received(replica, Written(write.session, write.first, results))

            async def serve_next() -> None:
                await serve(await client.replicas.get())

            replica, calls, writes = None, [], []
            for key in "abc":  # each in its own frame
                calls.append(asyncio.ensure_future(client.put(key, "")))
                replica = replica or await client.replicas.get()
                writes.append(await replica.asked.get())
            assert replica is not None
            client.received(replica, Written(writes[0].session, 1, applied(0, 1)))
            client.received(
                replica, Refused(RequestKind.WRITE, writes[1].first, Code.SESSION_EXPIRED, count=1)
            )
            assert replica.lost.is_set()
            calls += [asyncio.ensure_future(client.put(key, "")) for key in "de"]
            await asyncio.sleep(0)
            client.received(
                replica, Refused(RequestKind.WRITE, writes[2].first, Code.SESSION_EXPIRED, count=1)
            )
            serving = [tasks.create_task(serve(replica)), tasks.create_task(serve_next())]
            results = await asyncio.gather(*calls, return_exceptions=True)
            for task in serving:
                task.cancel()
            assert results[:2] + results[3:] == [1, 1, 2, 3]
            assert isinstance(results[2], OutcomeUnknown)  # its outcome is never reported

    asyncio.run(body())
    assert store.revision == 3


def test_a_client_without_open_calls_ends_its_session_when_it_closes() -> None:
    async def body() -> None:
        async with Client() as client:
            call = asyncio.ensure_future(client.put("a", "1"))
            replica = await client.replicas.get()
            write = await replica.asked.get()
            client.received(replica, Written(write.session, 1, applied(0, 1)))
            await call
        closing = await replica.asked.get()
        assert (closing.session, closing.first, closing.commands) == (
            write.session,
            3,
            [CloseSession()],
        )
        with pytest.raises(Unavailable, match="closed"):
            await client.get("a")

    asyncio.run(body())


def test_leaving_a_client_does_not_close_it_for_others_that_have_entered_it() -> None:
    async def body() -> None:
        client = Client()
        async with client:
            async with client:
                pass
            client.begin_watch(b"a", b"b")
        with pytest.raises(Unavailable, match="closed"):
            client.begin_watch(b"a", b"b")

    asyncio.run(body())


def test_a_block_that_ended_with_its_event_loop_does_not_keep_a_client_open() -> None:
    client = Client()
    asyncio.run(client.__aenter__())  # as if its event loop had ended inside the block

    async def body() -> None:
        async with client:
            pass
        with pytest.raises(Unavailable, match="closed"):
            client.begin_watch(b"a", b"b")

    asyncio.run(body())


def test_a_client_used_by_several_event_loops_in_turn_releases_each() -> None:
    """Otherwise, a program that calls asyncio.run repeatedly would run out of file descriptors."""
    client = Client()

    async def put() -> Replica:
        client.replicas = asyncio.Queue()
        call = asyncio.ensure_future(client.put("a", "1"))
        replica = await client.replicas.get()
        write = await replica.asked.get()
        client.received(replica, Written(write.session, 1, applied(0, 1)))
        await call
        return replica

    for _ in range(2):
        replica = asyncio.run(put())
        assert replica.lost.is_set()
        assert replica.asked.get_nowait().commands == [CloseSession()]


def test_waiting_calls_fail_when_another_event_loop_takes_over_their_client() -> None:
    client = Client()

    async def watch_and_call() -> tuple[asyncio.Future[Any], ...]:
        client.replicas = asyncio.Queue()
        change = asyncio.ensure_future(anext(client.watch()))
        calls = change, *map(asyncio.ensure_future, (client.get("a"), client.put("a", "1")))
        await (await client.replicas.get()).asked.get()
        return calls

    with asyncio.Runner() as one, asyncio.Runner() as other:
        calls = one.run(watch_and_call())
        other.run(watch_and_call())
        for call in calls:
            with pytest.raises((Unavailable, OutcomeUnknown), match="another event loop"):
                one.run(asyncio.wait_for(call, 10))


def test_a_watch_continued_in_another_event_loop_says_what_to_do() -> None:
    client = Client()
    changes = client.watch()

    async def wait() -> None:
        client.replicas = asyncio.Queue()
        await asyncio.wait_for(anext(changes), 0.01)

    with pytest.raises(TimeoutError):
        asyncio.run(wait())
    with pytest.raises(Unavailable, match="another event loop: begin a new one"):
        asyncio.run(wait())


def test_an_update_does_not_change_the_default_for_the_next_key() -> None:
    default: list[int] = []
    for _ in range(2):
        assert changed(None, _appended, default) == ([1], b"[1]")


def _appended(held: list[int]) -> list[int]:
    held.append(1)
    return held


def test_another_event_loop_cannot_resolve_the_outcome_of_a_write() -> None:
    client = Client()

    async def put() -> OutcomeUnknown:
        client.replicas = asyncio.Queue()
        with pytest.raises(OutcomeUnknown) as caught:
            await client.put("a", "1", timeout=0.01)
        return caught.value

    error = asyncio.run(put())
    with pytest.raises(OutcomeUnknown, match="only the event loop that wrote it"):
        asyncio.run(error.resolve())


def test_a_call_can_have_its_own_timeout() -> None:
    async def body() -> None:
        async with Client() as client, asyncio.timeout(30):  # the client's own timeout is longer
            with pytest.raises(OutcomeUnknown):
                await client.put("a", "1", timeout=0.1)
            for call in (client.get("a", 0.1), client.range(timeout=0.1), client.locks(0.1)):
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
        lambda client: client.range(LONG),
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
    call: Callable[[Client], Coroutine[Any, Any, Any]],
) -> None:
    """A frame that a replica cannot read ends the connection, and all pending calls with it."""

    async def body() -> None:
        async with Client() as client:

            async def wrong() -> None:
                with pytest.raises((UsageError, TypeError, ValueError)):
                    await call(client)

            calls = asyncio.gather(wrong(), client.get("a"))
            replica = await client.replicas.get()
            query = await replica.asked.get()
            assert query.reads == [Get(b"a")]
            client.received(replica, Answer(query.id, 0, 1, [None]))
            await calls
            assert replica.asked.empty()

    asyncio.run(body())


def test_a_full_frame_of_reads_is_never_longer_than_a_replica_accepts() -> None:
    longest = "x" * messages.KEY_BYTES_MAX

    async def body() -> None:
        async with Client() as client:
            calls = [asyncio.ensure_future(client.range(longest, longest)) for _ in range(600)]
            replica = await client.replicas.get()
            while calls:
                query = await replica.asked.get()
                assert len(messages.encode(query)) <= messages.FRAME_BYTES_MAX
                client.received(replica, Answer(query.id, 0, 1, [([], False)] * len(query.reads)))
                await asyncio.gather(*calls[: len(query.reads)])
                del calls[: len(query.reads)]

    asyncio.run(body())
