"""Finding the leader, among replicas that are down, crowded or of another version."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import math
from unittest import mock

import pytest

from quorate import IncompatibleVersion
from quorate.client.async_client import AsyncClient, core_of
from quorate.store.api.errors import TlsError, Unavailable
from quorate.store.api.messages import VERSION, Hello, encode
from quorate.store.transports.native import leader
from quorate.store.transports.native.admin import status
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import connect
from quorate.store.transports.native.dispatcher import timeout_message
from quorate.store.transports.native.leader import PROBE_MAX_S, PROBE_S, LeaderSearch
from support.simulator import World, simulate
from support.simulator.loop import Loop
from support.system.simulated import ENDPOINTS, NAMES, start_replicas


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
            blocking = asyncio.create_task(block())
            link = await LeaderSearch([("127.0.0.1", port)], ClusterPin()).connect(mock.Mock())
            blocking.cancel()
            assert link is not None
            link.close()
            await gone.wait()

    gone = asyncio.Event()
    asyncio.run(body())


def test_an_invalid_address_is_reported_and_others_are_tried() -> None:
    async def look() -> None:
        addresses = [("db..example", 7001), ("127.0.0.1", 1)]
        search = LeaderSearch(addresses, ClusterPin())
        with mock.patch(
            "quorate.store.transports.native.leader.connect", side_effect=connect
        ) as tried:
            assert await search.connect(mock.Mock()) is None
            assert str(search.problem).startswith("db..example: ")
            assert await search.connect(mock.Mock()) is None
        assert [call.args[1] for call in tried.call_args_list] == addresses

    asyncio.run(look())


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
            with pytest.raises(IncompatibleVersion, match=f"n1:7001 has {age}"):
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
    assert "newer version" in said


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


@simulate(seeds=1)
async def test_a_timeout_names_the_addresses_until_one_of_them_responds(world: World) -> None:
    for name in NAMES:
        world.host(name)  # the hosts exist, but nothing listens
    async with AsyncClient(ENDPOINTS) as client:
        with pytest.raises(Unavailable, match=".*".join(ENDPOINTS)):
            await client.get("a")
        start_replicas(world)
        await client.get("a")
        assert core_of(client).timeout_message == timeout_message()


class ScriptedSearch(LeaderSearch):
    """A search in which the test decides the outcome of each attempt."""

    def __init__(self, *hosts: str, port: int = 7001) -> None:
        super().__init__([(host, port) for host in hosts], ClusterPin())

    async def attempt(self, outcome: Hello | Exception) -> str:
        """Make an attempt without following a redirect, and return the host that was tried."""
        await asyncio.sleep(1)
        self.hint = None
        result = mock.Mock(hello=outcome) if isinstance(outcome, Hello) else outcome
        with mock.patch.object(leader, "connect", side_effect=[result]) as tried:
            await self.connect(mock.Mock())
        return tried.call_args.args[1][0]


DOWN = ConnectionRefusedError()


@pytest.mark.parametrize(("second", "hint"), [(Hello(store_id=7), None), (DOWN, ("t1", 7001))])
@simulate(seeds=1)
async def test_a_follower_of_another_store_is_followed_only_if_the_own_store_is_gone(
    world: World, second: Hello | Exception, hint: tuple[str, int] | None
) -> None:
    search = ScriptedSearch("n1", "n2")
    stray = Hello(leader="t1:7001", members={"t1": "t1:7001"}, members_version=9, store_id=8)
    await search.attempt(Hello(leads=True, members={"n1": "n1:7001"}, store_id=7))
    await search.attempt(stray)
    assert search.hint is None
    await search.attempt(second)
    await search.attempt(stray)
    assert search.hint == hint
    await search.attempt(Hello(leads=True, store_id=7))
    assert search.take_discontinuity() is None


def hello_with(*members: str) -> Hello:
    return Hello(members={name: f"{name}:7001" for name in members}, members_version=1)


@simulate(seeds=1)
async def test_the_search_fails_only_if_most_members_have_a_bad_certificate(world: World) -> None:
    search = ScriptedSearch("n1")
    await search.attempt(hello_with("n1", "n2", "n3", "n4"))
    for _ in range(2):
        await search.attempt(TlsError("expired"))
    assert search.problem == "expired"
    with pytest.raises(TlsError):
        await search.attempt(TlsError("expired"))


@simulate(seeds=1)
async def test_the_search_tries_all_members_unless_a_reported_one_is_hidden(world: World) -> None:
    search, up = ScriptedSearch("n1", "n2"), hello_with("n1", "n2", "n3", "n4", "n5", "n6")
    tried = [await search.attempt(outcome) for outcome in (up, DOWN, up, DOWN, DOWN, DOWN, DOWN)]
    assert tried == ["n1", "n2", "n3", "n4", "n1", "n5", "n6"]


@simulate(seeds=1)
async def test_the_search_for_a_folder_ignores_the_members(world: World) -> None:
    search = ScriptedSearch("/folder", port=0)
    await search.attempt(hello_with("n1"))
    assert await search.attempt(TimeoutError()) == "/folder"
    assert search.problem == "cannot connect to /folder"


@simulate(seeds=1)
async def test_the_search_reports_only_problems_that_still_exist(world: World) -> None:
    search, alone = ScriptedSearch("n1", "n2"), Hello(problem="no majority")
    for host, outcome, problem in [
        ("n1", DOWN, None),
        ("n2", Hello(leader="n1:7001"), "the leader at n1:7001 does not respond"),
        ("n1", alone, "no majority"),
        ("n2", Hello(leader="n1:7001"), "no majority"),
        ("n1", OSError("no route"), "no route"),
        ("n2", DOWN, "no route"),
        ("n1", alone, "no majority"),
        ("n2", Hello(leads=True), None),
    ]:
        assert (await search.attempt(outcome), search.problem) == (host, problem)


@pytest.mark.parametrize("earlier", [Hello(problem="no majority"), OSError("no route")])
@simulate(seeds=1)
async def test_the_search_forgets_its_problems_when_it_finds_a_leader(
    world: World, earlier: Hello | OSError
) -> None:
    search = ScriptedSearch("n1", "n2", "n3")
    for outcome in (earlier, Hello(leads=True), DOWN):
        await search.attempt(outcome)
    assert search.problem is None


@simulate(seeds=1)
async def test_a_stray_follower_leads_only_to_known_addresses_and_never_relays(
    world: World,
) -> None:
    search = ScriptedSearch("n1", "n2")
    await search.attempt(Hello(leads=True, store_id=7))
    search._unreachable_until["t1", 7001] = math.inf
    stray = mock.Mock(hello=Hello(leader="t1:7001", store_id=8))
    assert await search._keep_if_leader(stray, ("n2", 7001), 0) is None
    assert not stray.request_relay.called
    assert search._may_follow(("n2", 7001), ("n1", 7001))

    own = mock.Mock(hello=Hello(leads=True, store_id=7))
    await search._keep_if_leader(own, ("n1", 7001), 0)  # n2 may have been repaired by now
    await search._keep_if_leader(stray, ("n1", 7001), 0)
    assert not search._may_follow(("n1", 7001), ("t1", 7001))


@pytest.mark.parametrize("members", [("n1",), ("n1", "n2")])
@simulate(seeds=1)
async def test_only_a_leader_with_other_members_can_have_a_successor(
    world: World, members: tuple[str, ...]
) -> None:
    """The dispatcher leaves a silent leader sooner if another replica can take over."""
    search = ScriptedSearch("n1")
    await search.attempt(Hello(leads=True, members=hello_with(*members).members))
    assert search.has_other_replicas == ("n2" in members)


@pytest.mark.parametrize("is_direct", [True, False])
@simulate(seeds=1)
async def test_a_direct_link_to_a_leader_ends_the_need_for_relays(
    world: World, is_direct: bool
) -> None:
    """n1 has been unreachable. The client then finds another leader, or gets a relay to n1."""
    search = ScriptedSearch("n1", "n2")
    search._unreachable_until["n1", 7001] = math.inf
    hello = Hello(leads=is_direct, leader="" if is_direct else "n1:7001")
    link = mock.Mock(hello=hello, request_relay=mock.AsyncMock(return_value=True))
    assert await search._keep_if_leader(link, ("n2", 7001), 0) is link
    assert bool(search._unreachable_until) != is_direct


def start_relay(search: LeaderSearch) -> mock.Mock:
    """Let the client use a relayed link to n1, which leads the store 7."""
    hello = Hello(node="n1", leads=True, members={"n1": "n1:7001"}, store_id=7)
    link = mock.Mock(hello=hello, lost=asyncio.Event())
    search._is_relayed = True
    search.on_link_in_use(link)
    return link


@pytest.mark.parametrize(
    ("leads", "store_id", "leaves"), [(True, 7, True), (False, 7, False), (True, 8, False)]
)
@simulate(seeds=1)
async def test_a_relay_is_left_only_for_the_leader_of_the_same_store(
    world: World, leads: bool, store_id: int, leaves: bool
) -> None:
    """The address of n1 responds to a probe, perhaps as a follower or with another store."""
    search = ScriptedSearch("n1", "n2")
    probe = mock.Mock(hello=Hello(leads=leads, store_id=store_id))
    with mock.patch.object(leader, "connect", return_value=probe) as probed:
        link = start_relay(search)
        await asyncio.sleep(2 * PROBE_S)
        await search.close()
    assert link.close.called == leaves
    assert probe.abort.call_count == probed.call_count > 0


@pytest.mark.parametrize("end", ["lost", "replaced", "closed"])
@simulate(seeds=1)
async def test_the_probes_end_with_the_relay(world: World, end: str) -> None:
    """The relayed link ends before the first probe is due."""
    search = ScriptedSearch("n1", "n2")
    with mock.patch.object(leader, "connect", side_effect=DOWN) as probed:
        link = start_relay(search)
        if end == "lost":
            link.lost.set()
        elif end == "replaced":
            search._is_relayed = False
            search.on_link_in_use(mock.Mock())
        else:
            await search.close()
        await asyncio.sleep(2 * PROBE_S)
    assert not probed.called


@simulate(seeds=1)
async def test_probes_stay_rare_from_one_relay_to_the_next(world: World) -> None:
    """Five minutes on a relay stretch the interval to its maximum. The next relay inherits that
    interval, but one that begins three minutes later does not."""
    search = ScriptedSearch("n1", "n2")

    async def probes_during_relay(seconds: float) -> int:
        with mock.patch.object(leader, "connect", side_effect=DOWN) as probed:
            link = start_relay(search)
            await asyncio.sleep(seconds)
            link.lost.set()
        return probed.call_count

    assert await probes_during_relay(5 * PROBE_MAX_S) >= 5
    assert await probes_during_relay(2 * PROBE_S) == 0
    await asyncio.sleep(3 * PROBE_MAX_S)
    assert await probes_during_relay(2 * PROBE_S) > 0
