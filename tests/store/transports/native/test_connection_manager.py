"""What becomes of the link in use while its replica is suspected. The test plays the replicas."""

import asyncio
import contextlib
import gc
from collections.abc import AsyncIterator
from typing import Any
from unittest import mock

import pytest

from quorate.store.api.messages import Hello, Info, Ping, Pong, ReadResponse
from quorate.store.transports.native import connection_manager
from quorate.store.transports.native.connection import Receiver
from quorate.store.transports.native.connector import Connector
from quorate.store.transports.native.dispatcher import Dispatcher
from support.client.scripted import ScriptedReplica
from support.virtual_time import in_virtual_time


def now() -> float:
    return asyncio.get_running_loop().time()


class Cluster(Connector):
    """Finds the replica that `leader` names, or none.

    Attributes:
        links: The links that it has opened.
        passes: How often it has been asked for a link.
        used: The links that the client has used.
        delay_s: How long it takes to open a link.
        is_closed: Whether the client has closed it.
    """

    def __init__(self) -> None:
        self.leader = "n1"
        self.links: list[ScriptedReplica] = []
        self.used: list[Any] = []
        self.passes = 0
        self.delay_s = 0.0
        self.is_closed = False

    async def connect(self, receiver: Receiver) -> ScriptedReplica | None:
        self.passes += 1
        if not self.leader:
            return None
        if self.delay_s:
            await asyncio.sleep(self.delay_s)
        link = ScriptedReplica(receiver)
        link.hello, link.heard_at = Hello(node=self.leader, leads=True), now()
        self.links.append(link)
        return link

    def on_link_in_use(self, link: Any) -> None:
        self.used.append(link)

    async def close(self) -> None:
        self.is_closed = True

    async def passes_within(self, seconds: float) -> int:
        before = self.passes
        await asyncio.sleep(seconds)
        return self.passes - before


@contextlib.asynccontextmanager
async def suspecting(
    leader: str, delay_s: float = 0
) -> AsyncIterator[tuple[Cluster, ScriptedReplica]]:
    """Let a read wait at n1 for 0.6 s. The search, which began after 0.5 s, finds `leader`."""
    cluster, before = Cluster(), asyncio.all_tasks()
    dispatcher = Dispatcher(cluster)
    read = dispatcher.read(Info(), 60)
    await asyncio.sleep(0.1)
    cluster.leader, cluster.delay_s = leader, delay_s
    await asyncio.sleep(0.5)
    yield cluster, cluster.links[0]
    read.cancel()
    await dispatcher.close()
    assert asyncio.all_tasks() == before
    assert all(link.lost.is_set() for link in cluster.links)
    assert cluster.is_closed


def pings(link: ScriptedReplica) -> int:
    return sum(type(link.asked.get_nowait()) is Ping for _ in range(link.asked.qsize()))


@in_virtual_time
async def test_another_leader_replaces_the_link_at_once_and_is_watched_in_turn() -> None:
    """The ping that n1 still owes must not count against n2, which is pinged after 0.25 s."""
    async with suspecting("n2") as (cluster, old):
        assert (old.lost.is_set(), cluster.used, pings(old)) == (True, cluster.links, 1)
        await asyncio.sleep(0.3)
        assert (pings(cluster.links[1]), cluster.passes) == (1, 2)
        cluster.links[1].close()
        await asyncio.sleep(0.1)
        assert len(cluster.used) == len(set(cluster.used)) == 3


@pytest.mark.parametrize("is_whole_message", [False, True])
@in_virtual_time
async def test_a_sign_of_life_ends_the_search_and_doubles_the_timeout(
    is_whole_message: bool,
) -> None:
    """No other leader exists. The search ends at once, or at the next check within 0.25 s."""
    async with suspecting("") as (cluster, link):
        assert await cluster.passes_within(0.2)
        link.heard_at = now()
        if is_whole_message:
            link.answer("a message")
        await asyncio.sleep(0.01 if is_whole_message else 0.26)
        assert await cluster.passes_within(0.4) == 0
        assert (link.lost.is_set(), cluster.detector.timeout_s(now())) == (False, 0.5)


@pytest.mark.parametrize("event", ["pong", "bytes", "new link lost", "nothing"])
@in_virtual_time
async def test_the_old_link_to_the_same_leader_gets_a_last_chance(event: str) -> None:
    """The search has found n1 again 0.1 s ago, and the old link has another 0.15 s to respond."""
    async with suspecting("n1") as (cluster, old):
        _, new = cluster.links
        if event == "new link lost":
            new.close()
        elif event != "nothing":
            old.heard_at = now()
        if event == "pong":
            old.answer(Pong())
        cluster.leader = ""
        await asyncio.sleep(0.2)
        is_replaced = event == "nothing"
        assert (old.lost.is_set(), new.lost.is_set()) == (is_replaced, not is_replaced)
        assert cluster.used == ([old, new] if is_replaced else [old])


@in_virtual_time
async def test_bytes_that_arrive_after_the_last_check_still_keep_the_old_link() -> None:
    """The client checks for silence at 0.75 s, and the last chance ends at 0.85 s."""
    async with suspecting("n1", delay_s=0.1) as (cluster, old):
        await asyncio.sleep(0.21)
        old.heard_at = now()
        await asyncio.sleep(0.1)
        assert [link.lost.is_set() for link in cluster.links] == [False, True]


@in_virtual_time
async def test_each_search_begins_with_short_delays() -> None:
    """After 20 s, passes are 0.5 s apart. The next search begins 0.75 s after a sign of life."""
    async with suspecting("") as (cluster, link):
        await asyncio.sleep(20)
        link.heard_at = now()
        link.answer("a message")
        assert await cluster.passes_within(1.5) > 6


@in_virtual_time
async def test_a_link_that_is_lost_during_the_search_leaves_only_one_search() -> None:
    """Two searches would both find n2, and one of their links would stay open without a user."""
    async with suspecting("") as (cluster, link):
        link.close()
        await asyncio.sleep(0.2)
        cluster.leader = "n2"
        await asyncio.sleep(0.2)
        assert cluster.used == cluster.links
        cluster.links[1].answer("a message")  # which shows no suspicion to have been wrong
        assert cluster.detector.timeout_s(now()) == 0.25


@in_virtual_time
async def test_a_client_that_is_closed_during_the_last_chance_closes_both_links() -> None:
    async with suspecting("n1") as (cluster, _):
        assert [link.lost.is_set() for link in cluster.links] == [False, False]


@in_virtual_time
async def test_a_client_connects_only_while_it_has_requests_and_then_without_delay() -> None:
    """The first link has lasted for 2 s, so its loss is no failed attempt that needs a backoff."""
    cluster = Cluster()
    dispatcher = Dispatcher(cluster)
    assert await cluster.passes_within(1) == 0
    read = dispatcher.read(Info(), 60)
    await asyncio.sleep(0.01)
    cluster.links[0].heard_at = float("inf")
    await asyncio.sleep(2)
    cluster.links[0].close()
    assert await cluster.passes_within(0.005) == 1
    cluster.leader = ""
    cluster.links[1].close()
    assert (await cluster.passes_within(0.005), dispatcher.is_connected) == (0, False)
    read.cancel()
    await dispatcher.close()


async def connected() -> tuple[Cluster, Dispatcher]:
    """Return a client whose read waits at a replica that is never suspected."""
    cluster = Cluster()
    dispatcher = Dispatcher(cluster)
    dispatcher.read(Info(), 60).add_done_callback(lambda read: read.exception())
    await asyncio.sleep(0.01)
    cluster.links[0].heard_at = float("inf")
    return cluster, dispatcher


@in_virtual_time
async def test_a_redirect_is_followed_without_a_backoff() -> None:
    cluster, dispatcher = await connected()
    cluster.is_redirected = True
    cluster.links[0].close()
    assert await cluster.passes_within(0.005) == 1
    await dispatcher.close()
    assert dispatcher.connections._finalizer.ag_frame is None  # or else the loop would keep it


@in_virtual_time
async def test_a_client_whose_task_was_cancelled_keeps_its_link_and_later_finds_another() -> None:
    """Some programs cancel all tasks, and go on using their client."""
    cluster, dispatcher = await connected()
    dispatcher.connections.task.cancel()
    assert (await cluster.passes_within(1), dispatcher.is_connected) == (0, True)
    cluster.leader = ""
    cluster.links[0].close()
    assert await cluster.passes_within(1)
    assert dispatcher.connections.link is None
    cluster.leader, cluster.is_closed = "n2", False
    gc.collect()
    await asyncio.sleep(0.2)
    assert (dispatcher.is_connected, cluster.is_closed) == (True, False)
    await dispatcher.close()


@in_virtual_time
async def test_a_forked_child_leaves_the_connector_of_its_parent_open() -> None:
    with mock.patch.object(connection_manager, "this_process") as this_process:
        cluster, dispatcher = await connected()
    this_process.return_value.is_current = False
    await dispatcher.close()
    assert not cluster.is_closed


@in_virtual_time
async def test_a_client_that_stops_just_after_a_search_closes_the_link_that_was_found() -> None:
    """The search hands its link over by aborting the old one, and the client stops just then."""
    cluster, dispatcher = await connected()
    old, stopped = cluster.links[0], asyncio.Event()
    old.heard_at, cluster.leader = now(), "n2"
    old.abort = lambda: (dispatcher.connections.stop(), stopped.set())
    await stopped.wait()
    assert (cluster.links[1].lost.is_set(), cluster.used) == (True, [old])
    await dispatcher.close()


@pytest.mark.parametrize("leader", ["n2", ""])
@in_virtual_time
async def test_an_announcement_starts_one_pass_and_no_suspicion(leader: str) -> None:
    """n1 keeps responding during the pass of 0.1 s, as a deposed leader may. The client moves if
    the pass finds n2, and otherwise keeps its link and its timeout."""
    cluster, dispatcher = await connected()
    cluster.leader, cluster.delay_s, cluster.end_search = leader, 0.1, mock.Mock()
    cluster.on_announcement(), cluster.on_announcement()
    await asyncio.sleep(0.05)
    assert not dispatcher.is_suspected
    cluster.links[0].answer("a message")
    await asyncio.sleep(0.2)
    assert (cluster.passes, cluster.detector.timeout_s(now())) == (2, 0.25)
    assert cluster.links[0].lost.is_set() == bool(leader) != cluster.end_search.called
    assert dispatcher.connections.link.hello.node == (leader or "n1")
    await dispatcher.close()


@in_virtual_time
async def test_an_announcement_closes_the_link_of_an_idle_client_and_starts_no_pass() -> None:
    """The client's only read was served a second ago."""
    cluster, dispatcher = await connected()
    query = await cluster.links[0].asked.get()
    cluster.links[0].answer(ReadResponse(query.id, 0, 1, [None]))
    await asyncio.sleep(1)
    assert dispatcher.is_connected
    assert cluster.on_announcement() is False
    assert await cluster.passes_within(1) == 0
    assert (cluster.links[0].lost.is_set(), dispatcher.is_connected) == (True, False)
    await dispatcher.close()


@pytest.mark.parametrize("responds", [False, True])
@in_virtual_time
async def test_the_other_connections_are_probed_only_if_the_ping_is_late(responds: bool) -> None:
    """The ping is sent after 0.25 s, and the probe is due at 0.425 s, before the suspicion."""
    cluster, dispatcher = await connected()
    cluster.prepare_search, cluster.links[0].heard_at = mock.Mock(), now()
    await asyncio.sleep(0.3)
    if responds:
        cluster.links[0].heard_at = now()
    await asyncio.sleep(0.15)
    assert (cluster.prepare_search.called, cluster.passes) == (not responds, 1)
    await dispatcher.close()


@in_virtual_time
async def test_a_suspicion_replaces_the_pass_for_an_announcement() -> None:
    """The first announcement leads nowhere. The pass for the second takes 1 s, during which n1 is
    suspected. Two searches would both find n2, and one of their links would stay open."""
    cluster, dispatcher = await connected()
    cluster.links[0].heard_at, cluster.delay_s = now(), 1
    for cluster.leader in "", "n2":
        cluster.on_announcement()
        assert await cluster.passes_within(0.01) == 1
    await asyncio.sleep(1.2)
    assert len(cluster.links) == 1
    await asyncio.sleep(0.4)
    assert len(cluster.used) == len(cluster.links) == 2
    await dispatcher.close()
