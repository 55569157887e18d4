"""Batching, retries and timeouts, and how a client notices a silent leader."""

import asyncio
import itertools
from unittest import mock

import pytest

from quorate import Code, StoreFull
from quorate.client.async_client import AsyncClient, core_of
from quorate.store.api import framing, limits, messages
from quorate.store.api.errors import OutcomeUnknown, Unavailable
from quorate.store.api.messages import (
    ErrorResponse,
    OpenSession,
    Put,
    ReadResponse,
    RequestKind,
    Written,
)
from quorate.store.api.results import RangeResult
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.backlog import FlushNotice
from quorate.store.transports.failure_detector import PING_S
from quorate.store.transports.native import session
from quorate.store.transports.native.admin import status
from support.client.scripted import ScriptedClient, ScriptedReplica
from support.simulator import World, simulate, start_service
from support.store.results import applied, deleted
from support.system.failover import recorded_links, suspicions
from support.system.simulated import ENDPOINTS, NAMES, start_replicas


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
async def test_a_write_completes_although_the_leader_stalls_during_each_commit(
    world: World,
) -> None:
    async def stall() -> None:
        while True:
            await asyncio.sleep(0.5)
            leader.pause()
            await asyncio.sleep(1)
            leader.resume()

    endpoints = start_service(world, ["n1"])
    leader = world.host("n1")
    async with AsyncClient(endpoints, timeout=20) as client:
        await client.put("key", "fast")
        leader.disk.slow(3, 3)
        stalls = asyncio.create_task(stall())
        await client.put("key", "slow")
        stalls.cancel()


@simulate(seeds=1)
async def test_short_stalls_during_a_write_cause_no_suspicion(world: World) -> None:
    """A commit takes 3 s, during which the leader stalls for 0.4 s about once a second."""
    endpoints = start_service(world, ["n1"])
    leader = world.host("n1")
    async with AsyncClient(endpoints, timeout=20) as client:
        await client.put("key", "fast")
        leader.disk.slow(3, 3)
        await client.put("key", "first")  # the first slow sync blocks the leader's event loop
        with suspicions() as suspected:
            put = asyncio.ensure_future(client.put("key", "slow"))
            while not put.done():
                await asyncio.sleep(0.61)  # so that stalls begin at varying times after a ping
                leader.pause()
                await asyncio.sleep(0.4)
                leader.resume()
        await put
        assert not suspected.called


@simulate(seeds=1)
async def test_each_lost_connection_is_replaced_equally_soon(world: World) -> None:
    """A firewall forgets the connection three times. Each costs 0.5 s of silence, and 0.25 s in
    which the old connection may still respond. The write in between undoes the backoff."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        await client.put("key", "value")
        for _ in range(3):
            for name in NAMES:
                world.link("scenario", name).drop_connections()
            await client.put("key", "value", timeout=0.85)


@simulate(seeds=1)
async def test_the_timeout_doubles_while_the_same_leader_is_found_again(world: World) -> None:
    """A read never gets a response, but the leader accepts each new connection. The client pings
    after 0.25 s, waits for its timeout, and gives the old link another 0.25 s."""
    clock = asyncio.get_running_loop().time
    async with ScriptedClient() as client:
        read = asyncio.create_task(client.get("key"))
        for timeout_s in 0.25, 0.5, 1, 2:
            leader = await client.next_replica()
            leader.heard_at = 0.0
            await leader.asked.get()
            asked_at = clock()
            await leader.lost.wait()
            assert clock() - asked_at == pytest.approx(0.5 + timeout_s, abs=0.3)
        read.cancel()


@simulate(seeds=1)
async def test_the_pings_of_a_client_that_only_watches_are_no_sign_of_a_stall(world: World) -> None:
    """The idle client pings its leader now and then. A later read still fails over in 0.7 s."""
    start_replicas(world)
    with recorded_links() as links:
        async with AsyncClient(ENDPOINTS) as client, client.watch("key") as changes:
            await anext(changes)
            await asyncio.sleep(4)
            world.host(links[-1].hello.node).pause()
            assert await client.get("key", timeout=0.7) is None


@simulate(seeds=1)
async def test_a_call_times_out_however_many_short_ones_there_are(world: World) -> None:
    async with AsyncClient(ENDPOINTS) as client, asyncio.TaskGroup() as tasks:

        async def ask(timeout_s: float) -> None:
            with pytest.raises(Unavailable):
                await client.get("key", timeout=timeout_s)

        call = tasks.create_task(ask(0.5))
        for _ in range(200):
            tasks.create_task(ask(0.001))
            await asyncio.sleep(0.005)
        assert call.done()


@simulate(seeds=1)
async def test_a_resumed_program_does_not_wait_longer_for_a_silent_leader(world: World) -> None:
    loop = asyncio.get_running_loop()

    async def work() -> None:
        async with ScriptedClient() as client:
            first, second = (asyncio.create_task(client.put(key, "")) for key in "ab")
            leader = await client.next_replica()
            leader.heard_at = 0.0
            write = await leader.asked.get()
            answer = Written(write.session, 1, applied(0, 1))  # the second put gets no answer
            asyncio.get_running_loop().call_later(0.1, leader.answer, answer)
            await client.next_replica()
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


def test_calls_in_one_turn_of_the_event_loop_share_a_frame() -> None:
    async def body() -> None:
        async with ScriptedClient() as client:
            calls = asyncio.gather(client.put("a", "1"), client.put("b", "2"))
            replica = await client.next_replica()
            write = await replica.asked.get()
            assert write.commands == [OpenSession(), Put(b"a", b"1"), Put(b"b", b"2")]
            replica.answer(Written(write.session, 1, applied(0, 1, 2)))
            assert list(await calls) == [1, 2]

    asyncio.run(body())


@pytest.mark.parametrize(("is_reported", "frames"), [(True, [1, 40, 40]), (False, [1, 40, 20, 20])])
@simulate(seeds=1)
async def test_reads_that_have_waited_for_a_flush_do_not_blame_the_link(
    world: World, is_reported: bool, frames: list[int]
) -> None:
    """Forty reads return 400 kB after 3 s. If the link has needed that time, only half as many
    reads may be in flight from then on. If PostgreSQL reports a flush of 3 s, all forty may."""
    item = bytes(10_000), 1, 1, 1, 0
    async with ScriptedClient() as client:
        replica, sizes = None, []
        for count, took_s in (1, 0.01), (40, 3), (40, 0.01):
            reads = asyncio.gather(*(client.get("key") for _ in range(count)))
            replica = replica or await client.next_replica()
            while count:
                if type(query := await replica.asked.get()) is messages.Ping:
                    continue
                sizes.append(size := len(query.reads))
                await asyncio.sleep(took_s)
                if is_reported:
                    replica.answer(FlushNotice(took_s))
                replica.answer(ReadResponse(query.id, 0, 1, [item] * size))
                count -= size
            await reads
    assert sizes == frames


def test_a_response_that_arrived_while_the_event_loop_was_blocked_counts() -> None:
    skipped_s = 0.0

    async def body() -> None:
        loop = asyncio.get_running_loop()
        clock = loop.time
        loop.time = lambda: clock() + skipped_s  # type: ignore[method-assign]

        def block(seconds: float) -> None:
            nonlocal skipped_s
            skipped_s += seconds

        async with ScriptedClient() as client:
            call = asyncio.ensure_future(client.put("a", "1", timeout=5))
            replica = await client.next_replica()
            write = await replica.asked.get()

            def work() -> None:
                block(10)
                loop.call_soon(replica.answer, Written(write.session, 1, applied(0, 1)))

            loop.call_later(0.1, work)
            block(1)  # so that the client checks its calls in the same turn, after `work`
            assert await call == 1

    asyncio.run(body())


async def next_write(replica: ScriptedReplica) -> messages.Write:
    """Return the next frame with commands, and ignore the pings before it."""
    while not isinstance(message := await replica.asked.get(), messages.Write):
        pass
    return message


@simulate(seeds=1)
async def test_rejected_writes_are_resent_in_order_and_soon_again_after_a_success(
    world: World,
) -> None:
    """The leader rejects two frames in reverse order, five times. The delay grows to its limit of
    0.5 s. After a result, a rejected write waits only for the first delay, 0.05 s with jitter."""
    clock = asyncio.get_running_loop().time
    async with ScriptedClient() as client, asyncio.TaskGroup() as tasks:
        tasks.create_task(client.put("a", ""))
        replica = await client.next_replica()
        first = await next_write(replica)
        tasks.create_task(client.put("b", ""))
        await next_write(replica)
        for _ in range(5):
            replica.answer(ErrorResponse(RequestKind.WRITE, 3, Code.OVERLOADED, count=1))
            replica.answer(ErrorResponse(RequestKind.WRITE, 1, Code.OVERLOADED, count=2))
            resent = await next_write(replica)
            assert resent.commands == [OpenSession(), Put(b"a", b""), Put(b"b", b"")]

        replica.answer(Written(first.session, 1, applied(0, 1)))
        replica.answer(ErrorResponse(RequestKind.WRITE, 3, Code.OVERLOADED, count=1))
        rejected_at = clock()
        await next_write(replica)
        assert clock() - rejected_at < 0.1
        replica.answer(Written(first.session, 3, applied(2)))


@simulate(seeds=1)
async def test_a_frame_expires_by_the_latest_reading_of_the_replicas_clock(world: World) -> None:
    """The link is 100 s old when the replica says that its clock shows 7 s. A write with a timeout
    of 2 s must then expire at 9 s, and not 100 s later."""
    async with ScriptedClient() as client:
        waiting = asyncio.create_task(client.get("a", timeout=200))
        replica = await client.next_replica()
        await asyncio.sleep(100)
        replica.answer(messages.Pong(7_000))
        write = asyncio.create_task(client.put("a", "", timeout=2))
        assert (await next_write(replica)).expires_ms == pytest.approx(9_000, abs=10)
        waiting.cancel()
        write.cancel()


@simulate(seeds=1)
async def test_a_pong_that_a_paused_program_reads_late_is_no_round_trip(world: World) -> None:
    """The program is paused for 20 s just after a ping. If that counted as a round trip, the
    client would then wait for 10 s before it suspected a silent leader."""
    app = world.host("app")

    async def work() -> float:
        loop = asyncio.get_running_loop()
        async with ScriptedClient() as client:
            read = asyncio.create_task(client.get("key"))
            replica = await client.next_replica()
            while await replica.asked.get() != messages.Ping():
                pass
            loop.call_later(0.1, replica.answer, messages.Pong(0))
            pinged.append(True)
            await asyncio.sleep(1)
            read.cancel()
            return core_of(client).target.connector().detector.timeout_s(loop.time())

    pinged: list[bool] = []
    working = app.run(work)
    while not pinged:
        await asyncio.sleep(0.01)
    app.pause()
    await asyncio.sleep(20)
    app.resume()
    assert await working == PING_S


def test_a_permanent_rejection_fails_only_the_rejected_call() -> None:
    async def body() -> None:
        async with ScriptedClient() as client:
            large = asyncio.ensure_future(client.put("a", "1" * 1000))
            small = asyncio.ensure_future(client.delete("b"))
            replica = await client.next_replica()
            while not small.done():
                write = await replica.asked.get()
                first = write.first
                count = len(write.commands)
                if any(type(command) is Put for command in write.commands):
                    replica.answer(
                        ErrorResponse(
                            RequestKind.WRITE, first, Code.STORE_FULL, "no room", "", count
                        )
                    )
                else:
                    results = [deleted(number) for number in range(first, first + count)]
                    replica.answer(Written(write.session, first, results))
                await asyncio.sleep(0)
            with pytest.raises(StoreFull, match="no room"):
                await large
            assert await small == 3

    asyncio.run(body())


def test_a_call_continues_in_a_new_session_when_its_own_has_expired(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def body() -> None:
        async with ScriptedClient() as client:
            call = asyncio.ensure_future(client.put("a", "1"))
            replica = await client.next_replica()
            former = await replica.asked.get()
            monkeypatch.setattr(session, "SESSION_IDLE_S", 0.0)
            replica.answer(ErrorResponse(RequestKind.WRITE, 1, Code.OVERLOADED, count=2))
            async with asyncio.timeout(2):
                write = await replica.asked.get()
            assert write.session != former.session
            replica.answer(Written(write.session, 1, applied(0, 1)))
            assert await call == 1

    asyncio.run(body())


def test_rejections_for_a_lost_session_do_not_affect_the_next_one() -> None:
    """Refusals contain only numbers, which both sessions use. The client would treat a write that
    is still pending as refused, and send it again under another number."""
    store = StateMachine()

    async def body() -> None:
        async with ScriptedClient() as client, asyncio.TaskGroup() as tasks:

            async def serve(replica: ScriptedReplica) -> None:
                while True:
                    write = await replica.asked.get()
                    results = store.write(write)
                    replica.answer(Written(write.session, write.first, results))

            async def serve_next() -> None:
                await serve(await client.next_replica())

            replica = None
            calls = []
            writes = []
            for key in "abc":  # each in its own frame
                calls.append(asyncio.ensure_future(client.put(key, "")))
                replica = replica or await client.next_replica()
                writes.append(await replica.asked.get())
            assert replica is not None
            replica.answer(Written(writes[0].session, 1, applied(0, 1)))
            replica.answer(
                ErrorResponse(RequestKind.WRITE, writes[1].first, Code.SESSION_EXPIRED, count=1)
            )
            assert replica.lost.is_set()
            calls += [asyncio.ensure_future(client.put(key, "")) for key in "de"]
            await asyncio.sleep(0)
            replica.answer(
                ErrorResponse(RequestKind.WRITE, writes[2].first, Code.SESSION_EXPIRED, count=1)
            )
            serving = [tasks.create_task(serve(replica)), tasks.create_task(serve_next())]
            results = await asyncio.gather(*calls, return_exceptions=True)
            for task in serving:
                task.cancel()
            assert results[:2] + results[3:] == [1, 1, 2, 3]
            assert isinstance(results[2], OutcomeUnknown)  # its outcome is never reported

    asyncio.run(body())
    assert store.revision == 3


def test_a_full_frame_of_reads_is_never_longer_than_a_replica_accepts() -> None:
    longest = "x" * limits.KEY_BYTES_MAX

    async def body() -> None:
        async with ScriptedClient() as client:
            calls = [asyncio.ensure_future(client.range(longest, longest)) for _ in range(600)]
            replica = await client.next_replica()
            while calls:
                query = await replica.asked.get()
                assert len(framing.encode(query)) <= limits.FRAME_BYTES_MAX
                replica.answer(ReadResponse(query.id, 0, 1, [RangeResult(())] * len(query.reads)))
                await asyncio.gather(*calls[: len(query.reads)])
                del calls[: len(query.reads)]

    asyncio.run(body())


def test_a_leader_does_not_seem_silent_while_the_program_blocks_the_event_loop() -> None:
    skipped_s = 0.0

    async def body() -> None:
        nonlocal skipped_s
        loop = asyncio.get_running_loop()
        clock = loop.time
        loop.time = lambda: clock() + skipped_s  # type: ignore[method-assign]
        async with ScriptedClient() as client:
            call = asyncio.ensure_future(client.put("a", "1"))
            replica = await client.next_replica()
            replica.heard_at = 0.0
            await replica.asked.get()
            for _ in range(5):
                skipped_s += 0.7
                await asyncio.sleep(0)
            assert not replica.lost.is_set()
            call.cancel()

    asyncio.run(body())


@simulate(seeds=1)
async def test_a_write_in_doubt_stays_pending_if_the_next_leader_rejects_it(world: World) -> None:
    async with ScriptedClient() as client:
        writing = asyncio.create_task(client.put("key", "value"))
        first = await client.next_replica()
        await first.asked.get()
        first.close()
        second = await client.next_replica()
        await second.asked.get()
        second.answer(ErrorResponse(RequestKind.WRITE, 2, Code.STORE_FULL, "full", "", 1))
        await asyncio.sleep(0.1)
        assert not writing.done()
        writing.cancel()


@simulate(seeds=1)
async def test_a_watch_has_caught_up_only_when_a_read_has_its_response(world: World) -> None:
    """The leader sends all earlier changes before that response."""
    async with ScriptedClient() as client:
        watch = mock.Mock(**{"spec.start": b"key"})
        catching_up = asyncio.create_task(core_of(client).catch_up(watch))
        leader = await asyncio.wait_for(client.next_replica(), 1)
        query = await leader.asked.get()
        assert not catching_up.done()
        leader.answer(ReadResponse(query.id, 0, 1, [None]))
        await catching_up
