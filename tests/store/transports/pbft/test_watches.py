"""Watches on a Byzantine cluster: one liar can neither invent, hide nor hold back a change."""

import asyncio
from typing import Any

import pytest

from campaigns.pbft_guards import without
from quorate import AsyncClient, Code, Compacted
from quorate.client.async_client import core_of
from quorate.protocols.byzantine.pbft import group_of
from quorate.store.api import framing, limits, messages
from quorate.store.api.items import Change
from quorate.store.api.pbft.watch_messages import PUSH_BYTES, Push, Subscribe
from quorate.store.transports.pbft import quorum_connection, watches
from quorate.store.transports.watch import WatchSpec
from support.simulator import World
from support.system.liars.watches import LIARS
from support.system.simulated_pbft import NAMES, WAIT_S, SimulatedCluster, Work, beside_cluster

UNCONFIRMED_BYTES = 100_000


def on_cluster(work: Work, seed: int = 0, liar: str | None = None) -> None:
    beside_cluster(work, seed, {NAMES[seed % 4]: LIARS[liar]} if liar else {})


def link_of(client: AsyncClient) -> quorum_connection.QuorumConnection:
    current = core_of(client)._transport.connections.link
    assert isinstance(current, quorum_connection.QuorumConnection)
    return current


def unconfirmed_bytes(client: watches.QuorumWatches) -> int:
    return sum(feed.unconfirmed_bytes for feed in client._feeds.values())


async def next_of(stream: Any) -> tuple[int, list[tuple[bytes, bytes | None]]]:
    change: Change = await asyncio.wait_for(anext(stream), WAIT_S)
    return change.revision, [(it.key, it.item and it.item.value) for it in change.events]


async def follow(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
    """The client sees a snapshot, and then exactly the changes that it makes."""
    await asyncio.gather(*(client.put(f"k{n}", "old") for n in range(3)))
    stream = client.watch("k")
    assert await next_of(stream) == (3, [(b"k0", b"old"), (b"k1", b"old"), (b"k2", b"old")])
    for number in range(2):
        await client.put("other", "")
        revision = await client.put("k1", str(number))
        assert await next_of(stream) == (revision, [(b"k1", b"%d" % number)])
        assert stream.revision == revision
        assert unconfirmed_bytes(link_of(client).watches) <= 2 * UNCONFIRMED_BYTES
    await client.delete_range("k", "l")
    assert await next_of(stream) == (8, [(b"k0", None), (b"k1", None), (b"k2", None)])


@pytest.fixture(autouse=True)
def small_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "PAGE_MAX", 2)
    monkeypatch.setattr(watches, "UNCONFIRMED_BYTES_MAX", UNCONFIRMED_BYTES)


@pytest.mark.parametrize(("seed", "liar"), list(enumerate(LIARS)))
def test_a_watch_sees_the_truth_beside_a_faulty_replica(seed: int, liar: str) -> None:
    on_cluster(follow, seed, liar)


def test_without_its_guard_a_flood_takes_the_memory_of_the_client() -> None:
    with without("events that nobody confirms are dropped"), pytest.raises(AssertionError):
        on_cluster(follow, list(LIARS).index("floods_with_events"), "floods_with_events")


@pytest.mark.parametrize(("excess", "is_read"), [(0, True), (1, False)])
def test_a_push_beyond_its_bound_is_not_read(excess: int, is_read: bool) -> None:
    def frame(id: int, value: bytes) -> bytes:
        event = b"k", (value, 2, 2, 1, 0), 2, None
        return framing.encode(messages.Changes(id, 2, False, [event], False, 0))

    async def bytes_kept() -> int:
        sent: dict[str, Any] = {}
        group = group_of(4, False, 2, 4, 0, True)
        client = watches.QuorumWatches(group, lambda _: None, sent.__setitem__, lambda _: None)
        client.begin(messages.Watch(id=7, start=b"k", end=b"l", since=1))
        client.on_response(messages.Changes(1, 1, False, [], True, 0))
        subscription: Subscribe = sent["r1"]
        id = subscription.request.id
        overhead = len(frame(id, bytes(PUSH_BYTES))) - PUSH_BYTES
        data = frame(id, bytes(PUSH_BYTES - overhead + excess))
        client.on_message("r1", Push(subscription.feed, 0, data))
        kept = unconfirmed_bytes(client)
        client.stop()
        return kept

    assert (asyncio.run(bytes_kept()) > 0) == is_read


async def read_after_changes(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
    """Only the liar and one correct replica are quick to reach the client."""
    store = core_of(client)
    watch = store.begin_watch(WatchSpec(b"k", b"l"))
    await watch.next()
    for name in ("n3", "n4"):
        LIARS["delays_events"](cluster.servers[name])
        cluster.replicator(name).feeds.reset()
    await asyncio.sleep(2 * watches.CHECK_S)
    revision = await client.put("k", "v")
    await client.get("other", timeout=60)
    assert [change.revision for change in watch.changes] == [revision]


def test_a_read_returns_after_watches_have_all_earlier_changes() -> None:
    on_cluster(read_after_changes, liar="hides_events")
    with without("a read waits for the watches"), pytest.raises(AssertionError):
        on_cluster(read_after_changes, liar="hides_events")


def test_a_snapshot_is_of_one_revision_while_others_write() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        async def write() -> None:
            async with AsyncClient(cluster.members) as writer:
                for number in range(12):
                    await writer.put(f"k{number % 5}", str(number + 1))

        writing = asyncio.create_task(write())
        while not writing.done():
            revision, items = await next_of(client.watch("k"))
            latest = {b"k%d" % (n % 5): b"%d" % (n + 1) for n in range(revision)}
            assert items == sorted(latest.items())

    on_cluster(work, 3, "hides_events")


def test_a_watch_survives_lost_links_restarts_and_idle_time(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(quorum_connection, "IDLE_S", 0.5)

    async def restart_all(world: World) -> None:
        for name in NAMES:
            world.host(name).lose_power()
            world.host(name).restart()

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        stream = client.watch("k")
        await next_of(stream)
        first = link_of(client)
        await asyncio.sleep(2)
        assert link_of(client) is first
        async with AsyncClient(cluster.members, timeout=WAIT_S) as writer:
            first.abort()
            assert await writer.put("k", "1") == 1
            assert await next_of(stream) == (1, [(b"k", b"1")])
            await restart_all(world)
            assert await writer.put("k", "2") == 2
            assert await next_of(stream) == (2, [(b"k", b"2")])
        await stream.aclose()
        await asyncio.sleep(0.1)
        assert [cluster.replicator(name).watches for name in NAMES] == [0] * 4

    on_cluster(work)


def test_a_watch_ends_if_its_changes_are_compacted_while_it_is_cut_off() -> None:
    async def overwrite(cluster: SimulatedCluster) -> None:
        async with AsyncClient(cluster.members) as writer:
            await writer.put("k", "1")
            await writer.compact(await writer.put("k", "2"))

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        strict = client.watch("k")
        lenient = client.watch("k", resync=True)
        await asyncio.gather(next_of(strict), next_of(lenient))
        world.host("client").isolate()
        await asyncio.sleep(0.1)
        for name in NAMES:
            cluster.replicator(name).feeds.reset()  # as if it had installed a state
        await world.host("writer").run(overwrite, cluster)
        world.host("client").heal()
        assert await next_of(lenient) == (2, [(b"k", b"2")])
        with pytest.raises(Compacted):
            await next_of(strict)
        with pytest.raises(Compacted, match="revision 3"):
            await next_of(client.watch("k", since=3))

    on_cluster(work)


def test_a_snapshot_may_be_larger_than_the_window(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.undo()

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        items = [(b"k%02d" % number, bytes([number]) * 40_000) for number in range(40)]
        await asyncio.gather(*(client.put(*item) for item in items))
        assert await next_of(client.watch("k")) == (len(items), items)

    on_cluster(work)


def test_a_mirror_follows_beside_a_faulty_replica() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("config/colour", "green")
        mirror = await client.mirror("config/", dict[str, str])
        assert mirror.value == {"colour": "green"}
        await client.put("config/colour", "blue")
        await asyncio.sleep(0.5)
        assert mirror.value == {"colour": "blue"}

    on_cluster(work, liar="invents_events")


def test_a_watch_stays_paced_when_a_feed_is_opened_again() -> None:
    def tell(replica: str, message: Any) -> None:
        if replica == "r1":
            sent.append(type(message.request))

    async def pace() -> None:
        group = group_of(4, False, 2, 4, 0, True)
        client = watches.QuorumWatches(group, lambda _: None, tell, lambda _: None)
        client.begin(messages.Watch(id=7, start=b"k", end=b"l", since=1))
        client.on_response(messages.Changes(1, 1, False, [], True, 0))
        for id in (7, 8):  # there is no watch 8
            client.pace(messages.Pace(id, is_paced=True))
        client._open("r1")
        client.stop()

    sent: list[type] = []
    asyncio.run(pace())
    assert sent == [messages.Watch, messages.Pace] * 2


def test_an_error_has_only_what_the_replicas_agree_on() -> None:
    """r1 and the faulty r4 reject a watch for its quota, but r4 says that it is about writes."""

    async def reject() -> None:
        group = group_of(4, False, 2, 4, 0, True)
        client = watches.QuorumWatches(group, lambda _: None, lambda *_: None, delivered.append)
        client.begin(messages.Watch(id=7, start=b"k", end=b"l", since=1))
        client.on_response(messages.Changes(1, 1, False, [], True, 0))
        client.on_error_from("r1", messages.ErrorResponse(kinds.WATCH, 1, code))
        client.on_error_from("r4", messages.ErrorResponse(kinds.WRITE, 1, code, "lie", "n9", 1_000))
        client.stop()

    kinds, code = messages.RequestKind, Code.QUOTA_EXCEEDED
    delivered: list[Any] = []
    asyncio.run(reject())
    assert delivered == [messages.ErrorResponse(kinds.WATCH, 7, code)]


def test_a_push_full_of_progress_does_not_block_the_event_loop() -> None:
    """A client has 100 watches, so a feed's turn ends after 10 of the 500 frames. The change behind
    those frames still arrives, once a second replica has confirmed it."""

    async def iterations_until_delivery() -> int:
        sent: dict[str, Any] = {}
        delivered: list[Any] = []
        group = group_of(4, False, 2, 4, 0, True)
        client = watches.QuorumWatches(group, lambda _: None, sent.__setitem__, delivered.append)
        for id in range(1, 101):
            client.begin(messages.Watch(id=id, start=b"k", end=b"l", since=1))
            client.on_response(messages.Changes(id, 1, False, [], True, 0))
        event = b"k", (b"v", 2, 2, 1, 0), 2, None
        change = framing.encode(messages.Changes(1, 2, False, [event], False, 0))
        client.on_message("r1", Push(sent["r1"].feed, 0, change))
        flood = 500 * framing.encode(messages.Progress(1, 0))
        client.on_message("r4", Push(sent["r4"].feed, 0, flood))
        client.on_message("r4", Push(sent["r4"].feed, len(flood), change))
        iterations = 0
        while not any(page.events for page in delivered) and iterations < 100:
            await asyncio.sleep(0)
            iterations += 1
        client.stop()
        return iterations

    assert asyncio.run(iterations_until_delivery()) == 50


@pytest.mark.parametrize(("pushes", "is_kept"), [(5, True), (20, False)])
def test_pushes_that_wait_for_their_turn_count_towards_the_memory_of_a_feed(
    pushes: int, is_kept: bool
) -> None:
    """The first push ends the feed's turn, so the others wait. Each has 10 kB, and the limit is
    100 kB here. A faulty replica could otherwise send them faster than the client reads them."""

    async def flood() -> bool:
        sent: dict[str, Any] = {}
        group = group_of(4, False, 2, 4, 0, True)
        client = watches.QuorumWatches(group, lambda _: None, sent.__setitem__, lambda _: None)
        client.begin(messages.Watch(id=7, start=b"k", end=b"l", since=1))
        client.on_response(messages.Changes(1, 1, False, [], True, 0))
        frame = framing.encode(messages.Progress(1, 0))
        data, feed = 10_000 // len(frame) * frame, sent["r4"].feed
        for number in range(pushes):
            client.on_message("r4", Push(feed, number * len(data), data))
        has_feed = "r4" in client._feeds
        client.stop()
        return has_feed

    assert asyncio.run(flood()) == is_kept
