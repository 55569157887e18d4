"""How a client notices a silent leader, whatever its program does."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import gc
import itertools
import socket
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import IncompatibleVersion
from quorate._util import net
from quorate.service.api import messages
from quorate.service.api.errors import Unavailable
from quorate.service.api.items import Change
from quorate.service.api.messages import VERSION, Hello, Written, encode
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.rpc.admin import status
from quorate.service.client.rpc.watch import Changes, Watch
from quorate.testing import World, simulate
from quorate.testing.loop import Loop
from service.client.test_async_client import Client
from service.results import applied
from service.simulated import ENDPOINTS, NAMES, start_replicas


@simulate(seeds=1)
async def test_starting_watches_constantly_does_not_hide_a_silent_leader(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client, asyncio.TaskGroup() as tasks:
        await client.put("key", "value")
        world.host((await status(ENDPOINTS[0])).leader).pause()
        for _ in range(40):
            tasks.create_task(client.locks())
            await asyncio.sleep(0.25)


@simulate(seeds=1)
async def test_large_writes_over_a_narrow_link_keep_the_lock_and_the_connection(
    world: World,
) -> None:
    start_replicas(world)
    for name in NAMES:
        world.link("scenario", name).delay(0.001, 0.002, bytes_per_s=6e5)
    async with AsyncClient(ENDPOINTS, timeout=60) as client, client.lock("upload", ttl=10):
        puts = [client.put(f"k{number}", bytes(500_000)) for number in range(10)]
        assert len(set(await asyncio.gather(*puts))) == 10


@pytest.mark.slow
@pytest.mark.parametrize("pause_s", [0, 0.001])
@simulate(seeds=1)
async def test_large_writes_do_not_make_a_leader_with_narrow_links_seem_silent(
    world: World, pause_s: float
) -> None:
    """The leader responds, although replicas take seconds to agree on what has arrived."""
    start_replicas(world)
    for one, other in itertools.combinations(("scenario", *NAMES), 2):
        world.link(one, other).delay(0.01, 0.012, bytes_per_s=1e6)
    async with AsyncClient(ENDPOINTS, timeout=30) as client:
        puts = []
        for number in range(60):
            puts.append(asyncio.ensure_future(client.put(f"k{number}", bytes(50_000))))
            await asyncio.sleep(pause_s)  # without a pause, many writes share a frame
        assert len(set(await asyncio.gather(*puts))) == 60


@simulate(seeds=1)
async def test_large_writes_do_not_hide_a_silent_leader(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        await client.put("key", "value")
        world.host((await status(ENDPOINTS[0])).leader).pause()
        puts = [client.put(f"k{number}", bytes(50_000), timeout=4) for number in range(50)]
        assert len(set(await asyncio.gather(*puts))) == 50


@simulate(seeds=1)
async def test_a_watch_fails_when_replicas_stop_answering(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client, asyncio.timeout(10):
        await client.put("key", "value")
        for name in NAMES:
            world.host(name).pause()
        with pytest.raises(Unavailable):
            await anext(client.watch())


@simulate(seeds=1)
async def test_a_watch_that_got_no_answer_can_be_continued(world: World) -> None:
    async with AsyncClient(ENDPOINTS) as client:
        changes = client.watch()
        for _ in range(2):
            before = asyncio.get_running_loop().time()
            with pytest.raises(Unavailable):
                await anext(changes)
            assert asyncio.get_running_loop().time() > before + 1
        start_replicas(world)
        assert (await anext(changes)).items == ()
        asyncio.get_running_loop().call_later(1, lambda: asyncio.ensure_future(client.put("a", "")))
        assert (await anext(changes)).key == b"a"


@simulate(seeds=1)
async def test_a_call_times_out_however_many_short_ones_there_are(world: World) -> None:
    async with AsyncClient(ENDPOINTS) as client, asyncio.TaskGroup() as tasks:

        async def ask(timeout_s: float) -> None:
            with pytest.raises(Unavailable):
                await client.get("key", timeout_s)

        call = tasks.create_task(ask(0.5))
        for _ in range(200):
            tasks.create_task(ask(0.001))
            await asyncio.sleep(0.005)
        assert call.done()


@simulate(seeds=1)
async def test_a_resumed_program_does_not_wait_longer_for_a_silent_leader(world: World) -> None:
    loop = asyncio.get_running_loop()

    async def work() -> None:
        async with Client() as client:
            first, second = (asyncio.create_task(client.put(key, "")) for key in "ab")
            leader = await client.replicas.get()
            leader.heard = 0.0
            write = await leader.asked.get()
            answer = Written(write.session, 1, applied(0, 1))  # the second put gets no answer
            asyncio.get_running_loop().call_later(0.1, client.received, leader, answer)
            await client.replicas.get()
            assert first.done()
            second.cancel()

    app = world.host("app")
    working = app.run(work)
    await asyncio.sleep(0.05)
    app.pause()
    await asyncio.sleep(20)
    app.resume()
    woke = loop.time()
    await working
    assert loop.time() - woke < 2


@simulate(seeds=1)
async def test_a_client_that_is_disconnected_at_once_does_not_reconnect_constantly(
    world: World,
) -> None:
    """A replica disconnects clients when it has too many. Reconnecting would keep it busy."""
    greeted = 0

    async def greet(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        nonlocal greeted
        greeted += 1
        writer.write(encode(Hello(leads=True)))
        await writer.drain()
        writer.close()

    async def serve() -> None:
        await (await asyncio.start_server(greet, "n1", 7001)).serve_forever()

    world.host("n1").run(serve)
    async with AsyncClient("n1") as client:
        with pytest.raises((Unavailable, TimeoutError)):
            await asyncio.wait_for(anext(client.watch("key")), 5)
    assert 5 < greeted < 50


def test_a_program_that_blocks_its_event_loop_each_turn_can_still_connect() -> None:
    skipped_s = 0.0

    async def greet(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(encode(Hello(leads=True)))
        await reader.read()
        writer.close()
        gone.set()

    async def block() -> None:
        nonlocal skipped_s
        while True:
            skipped_s += 0.5
            await asyncio.sleep(0)

    async def body() -> None:
        loop = asyncio.get_running_loop()
        clock = loop.time
        loop.time = lambda: clock() + skipped_s  # type: ignore[method-assign]
        async with await asyncio.start_server(greet, "127.0.0.1", 0) as server:
            port = server.sockets[0].getsockname()[1]
            async with AsyncClient([f"127.0.0.1:{port}"]) as client:
                blocking = asyncio.create_task(block())
                link = await client._open_link()
                blocking.cancel()
                assert link is not None
                link.close()
                await gone.wait()

    gone = asyncio.Event()
    asyncio.run(body())


def test_an_invalid_address_is_reported_and_others_are_tried() -> None:
    async def look() -> None:
        async with AsyncClient(["db..example:7001", "127.0.0.1:1"]) as client:
            assert await client._open_link() is None
            assert client._search.problem.startswith(": db..example: ")
            assert await client._open_link() is None
            assert client._search.where == ("127.0.0.1", 1)

    asyncio.run(look())


@simulate(seeds=1)
async def test_a_cancelled_status_request_leaves_no_connection(world: World) -> None:
    start_replicas(world)
    await asyncio.sleep(1)
    world.link("scenario", "n1").delay(0.05, 0.05)
    for moment in range(1, 10):
        asking = asyncio.create_task(status("n1:7001"))
        await asyncio.sleep(0.03 * moment)
        asking.cancel()
    await asyncio.sleep(1)
    assert (await status("n1:7001")).clients == 1


@simulate(seeds=1)
async def test_a_name_that_resolves_slowly_is_still_found(world: World) -> None:
    """All names resolve slowly while the first name server is down."""
    start_replicas(world)
    asked = []
    look_up = Loop.getaddrinfo

    async def slow(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        if host in NAMES:
            asked.append(host)
            await asyncio.sleep(5)
        return await look_up(loop, host, port, **kind)

    await asyncio.sleep(2)
    with mock.patch.object(Loop, "getaddrinfo", slow):
        async with AsyncClient(ENDPOINTS, timeout=15) as client:
            assert await client.put("key", "value") == 1
    assert len(asked) < 10


def test_a_failed_lookup_after_the_client_has_closed_is_not_reported() -> None:
    told = mock.Mock()

    async def give_up() -> None:
        loop = asyncio.get_running_loop()
        loop.set_exception_handler(told)
        answer = loop.create_future()
        with mock.patch.object(loop, "run_in_executor", return_value=answer):
            async with AsyncClient("missing", timeout=0.01) as client:
                with pytest.raises(Unavailable):
                    await client.get("key")
        await asyncio.sleep(0.01)
        answer.set_exception(socket.gaierror(-3, "no answer"))
        await asyncio.sleep(0.01)

    asyncio.run(give_up())
    net._lookups.clear()
    gc.collect()
    assert not told.called


@pytest.mark.parametrize("kind", [Path, str])
def test_the_import_paths_of_a_program_do_not_prevent_it_from_using_a_folder(
    kind: type[Path | str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Imports silently ignore a Path, and a module may have the name of one of Python's."""
    (tmp_path / "resource.py").write_text("")
    monkeypatch.setattr(sys, "path", [kind(tmp_path), *sys.path])

    async def put() -> int:
        async with AsyncClient(tmp_path / "folder") as client:
            return await client.put("key", "value")

    assert asyncio.run(put()) == 1


def test_a_program_whose_threads_are_all_busy_reaches_the_service(tmp_path: Path) -> None:
    """Otherwise, it would lose its locks when the leader fails, just because it is busy."""
    done = threading.Event()

    async def work() -> None:
        asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(1))
        working = asyncio.create_task(asyncio.to_thread(done.wait, 10))
        try:
            assert await net._addresses(("localhost", 7001))
            async with AsyncClient(tmp_path / "folder") as client:
                assert await client.put("key", "value") == 1
            assert not working.done()
        finally:
            done.set()

    asyncio.run(work())


@simulate(seeds=1)
async def test_one_of_the_addresses_of_a_name_may_be_silent(world: World) -> None:
    """This happens when IPv6 packets are dropped on the way."""
    start_replicas(world)
    world.host("silent").isolate()
    look_up = Loop.getaddrinfo

    async def both(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        names = ("silent", host) if host in NAMES else (host,)
        return [found for name in names for found in await look_up(loop, name, port, **kind)]

    await asyncio.sleep(2)
    with mock.patch.object(Loop, "getaddrinfo", both):
        async with AsyncClient(ENDPOINTS) as client:
            assert await client.put("key", "value") == 1


@simulate(seeds=1)
async def test_the_address_of_a_host_that_has_moved_is_looked_up_again(world: World) -> None:
    """This holds even if the former address was never used, because it was found too late."""
    world.host("silent").isolate()
    look_up, asked = Loop.getaddrinfo, list[str]()

    async def moved(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        if host != "n1":
            return await look_up(loop, host, port, **kind)
        asked.append(host)
        if len(asked) == 1:
            await asyncio.sleep(5)
        return await look_up(loop, "silent" if len(asked) == 1 else host, port, **kind)

    with mock.patch.object(Loop, "getaddrinfo", moved):
        with pytest.raises(Unavailable):
            await status("n1")
        await asyncio.sleep(600)
        start_replicas(world)
        await asyncio.sleep(1)
        assert (await status("n1")).node == "n1"


def test_the_status_of_an_invalid_address_is_unavailable() -> None:
    with pytest.raises(Unavailable, match="label"):
        asyncio.run(status("db..example"))


@simulate(seeds=1)
async def test_a_client_that_can_open_no_connection_says_why(world: World) -> None:
    start_replicas(world)
    full = OSError(errno.EMFILE, "Too many open files")
    async with AsyncClient(ENDPOINTS, timeout=1) as client:
        with mock.patch.object(Loop, "create_connection", side_effect=full):
            for call in (
                client.put("key", "value"),
                client.locks(),
                client.mirror("config/", dict),
                client.lock("invoices", wait=0.5).acquire(),
            ):
                with pytest.raises(Unavailable, match="Too many open files"):
                    await call


@simulate(seeds=1)
async def test_a_watch_continues_after_a_wait_timed_out(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client, asyncio.TaskGroup() as tasks:
        news = client.watch("colour")
        assert await tasks.create_task(anext(news)) == Change(b"", None, 0, ())
        for number in (1, 2):
            with pytest.raises(TimeoutError):
                await asyncio.wait_for(anext(news), 1)
            await client.put("colour", "red")
            assert (await anext(news)).revision == number
        waiting = tasks.create_task(anext(news, "the end"))
        await asyncio.sleep(0)
        await news.aclose()
        assert await waiting == "the end"
        assert [change async for change in news] == []
        assert not client._watches
        async for _ in client.watch():
            break
        await asyncio.sleep(0)
        assert not client._watches


@simulate(seeds=1)
async def test_a_watch_is_resumed_only_in_the_same_store(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        for colour in ("red", "green"):
            await client.put("colour", colour)
        former = client.watch("colour", since=0)
        kept = (await anext(former)).revision
        assert (await anext(client.watch("colour", kept, former.store))).revision == 2
        present = await anext(client.watch("colour", kept, former.store - 1))
        assert [item.value for item in present.items or ()] == [b"green"]


def test_who_keeps_how_far_it_has_come_keeps_the_store_of_that_change() -> None:
    """Not that of later news, which it has yet to be told: after a restart it would miss it."""
    watch = Watch(1, b"", b"", since=0)

    async def follow() -> None:
        changes = Changes(lambda: watch, lambda _: None)
        watch.take(messages.Changes(1, 2, False, [(b"a", None, 1), (b"b", None, 2)], False, 7))
        assert (await anext(changes)).revision == 1
        watch.take(messages.Changes(1, 1, True, [], True, 8))  # a part of what the new store holds
        assert changes.store == 7
        watch.take(messages.Changes(1, 1, True, [], False, 8))
        assert (await anext(changes)).items == ()
        assert changes.store == 8

    asyncio.run(follow())


async def _greets(name: str, hello: Hello) -> None:
    """A replica that sends this greeting to every client, and nothing else."""

    async def greet(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(encode(hello))
        await reader.read()
        writer.close()

    await (await asyncio.start_server(greet, name, 7001)).serve_forever()


@pytest.mark.parametrize(("version", "age"), [(VERSION - 1, "an older"), (VERSION + 1, "a newer")])
@simulate(seeds=1)
async def test_a_version_mismatch_with_the_leader_is_reported_at_once(
    world: World, version: int, age: str
) -> None:
    world.host("n1").run(_greets, "n1", Hello(version, leads=True))
    loop = asyncio.get_running_loop()
    async with AsyncClient("n1", timeout=60) as client:
        for call in (
            status("n1"),
            client.put("key", "value"),
            client.get("key"),
            client.locks(),
            client.lock("invoices").acquire(),
        ):
            began = loop.time()
            with pytest.raises(
                IncompatibleVersion, match=f"n1:7001 has {age} version of Quorate than"
            ):
                await call
            assert loop.time() - began < 2


@simulate(seeds=1)
async def test_a_replica_logs_that_a_client_has_another_version(world: World) -> None:
    start_replicas(world)
    while True:
        with contextlib.suppress(OSError):
            reader, writer = await asyncio.open_connection("n1", 7001)
            break
        await asyncio.sleep(0.1)
    writer.write(encode(Hello(VERSION + 1)))
    await reader.read()  # the replica ends the connection
    writer.close()
    said = "\n".join(event.what for event in world.events)
    assert "not served: it has a newer version of Quorate" in said


@simulate(seeds=1)
async def test_replicas_may_be_upgraded_before_their_leader(world: World) -> None:
    """Followers of another version still name the leader."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        await client.put("key", "value")
    leader = (await status(ENDPOINTS[0])).leader

    world.host("n4").run(_greets, "n4", Hello(VERSION + 1, leader=f"{leader}:7001"))
    async with AsyncClient("n4") as client:
        assert await client.get("key") is not None


@simulate(seeds=1)
async def test_a_replica_of_another_version_does_not_end_calls_while_there_is_no_leader(
    world: World,
) -> None:
    """The upgraded replica names a leader that has gone, but another may soon be elected."""

    world.host("n4").run(_greets, "n4", Hello(VERSION + 1, leader="n5:7001"))
    world.host("n5")
    async with AsyncClient(["n4", *ENDPOINTS], timeout=60) as client:
        read = asyncio.ensure_future(client.get("key"))
        await asyncio.sleep(5)
        start_replicas(world)
        assert await read is None
