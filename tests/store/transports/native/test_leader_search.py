"""Finding the leader, among replicas that are down, crowded or of another version."""

import asyncio
import contextlib
import errno
from typing import Any
from unittest import mock

import pytest

from quorate import IncompatibleVersion
from quorate._util import name_cache
from quorate.client.async_client import AsyncClient, core_of
from quorate.store.api.errors import TlsError, Unavailable
from quorate.store.api.framing import encode
from quorate.store.api.messages import VERSION, Hello
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.transports.native import leader_search
from quorate.store.transports.native.admin import status
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import connect
from quorate.store.transports.native.dispatcher import timeout_message
from quorate.store.transports.native.leader_search import LeaderSearch
from support.simulator import World, simulate
from support.simulator.loop import Loop
from support.store.transports.greeters import Greeter, Search, members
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
        with mock.patch.object(leader_search, "connect", side_effect=connect) as tried:
            while "db..example: " not in str(search.problem):
                assert await search.connect(mock.Mock()) is None
        await search.close()
        assert [call.args[1] for call in tried.call_args_list][:2] == addresses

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


@simulate(seeds=1)
async def test_an_election_costs_one_connection_to_each_replica(world: World) -> None:
    """There is no leader for 30 passes. The winner is then used over its first connection."""
    replicas = [Greeter(world, name) for name in NAMES]
    search = Search(*NAMES)
    assert await search.passes(30) is None
    replicas[1].change(leads=True)
    assert await search.passes(1) == "n2"
    await asyncio.sleep(0.1)
    assert [(replica.connections, replica.open) for replica in replicas] == [(1, 1), (1, 0), (1, 1)]
    await search.close()


@simulate(seeds=1)
async def test_a_named_replica_is_asked_first_in_the_next_pass_only(world: World) -> None:
    """All replicas claim to lead, so the first one that is asked wins."""
    n1, n2, n3 = (Greeter(world, name, leads=True) for name in NAMES)
    search = Search(*NAMES)
    search.redirect("n3:7001")
    assert (search.is_redirected, await search.passes(1)) == (True, "n3")
    search.stay()
    assert [await search.passes(1), await search.passes(1)] == ["n3", "n1"]
    search.redirect("")
    assert not search.is_redirected
    search.redirect("n3:7001")
    search.end_search()
    assert await search.passes(1) == "n1"

    for replica in n1, n2, n3:
        replica.change(leads=False)
    search.redirect("n3:7001")
    assert (await search.passes(1), search.is_redirected) == (None, False)
    for replica in n1, n3:
        replica.change(leads=True)
    assert await search.passes(1) == "n1"


@pytest.mark.parametrize("is_redirected", [False, True])
@simulate(seeds=1)
async def test_a_pass_waits_for_a_named_replica_unless_an_old_redirect_has_named_it(
    world: World, is_redirected: bool
) -> None:
    """n2 has won an election, and responds in 20 ms, which is less than a pass waits for it.

    If n2 has just announced itself, n1 is not asked. But a redirect that an idle client got a
    second ago says little about n2, so the client asks n1 at the same time.
    """
    n1, n2 = Greeter(world, "n1"), Greeter(world, "n2")
    search = Search("n1", "n2")
    assert await search.passes(1) is None
    if is_redirected:
        search.redirect("n2:7001")
    await asyncio.sleep(1)
    if is_redirected:
        n2.change(leads=True)
    else:
        await n2.announce(leads=True)

    world.link("scenario", "n2").delay(0.01, 0.01)
    n1.received.clear()
    await search.connect(mock.Mock())
    assert bool(n1.received) == is_redirected
    await search.close()


@simulate(seeds=1)
async def test_a_leader_is_reached_again_at_the_address_that_has_worked(world: World) -> None:
    """The leader calls itself n1, but the client has reached it through a proxy."""
    Greeter(world, "proxy", leads=True, leader="n1:7001")
    Greeter(world, "n1", leads=True)
    search = Search("proxy")
    assert await search.passes(1) == "proxy"
    search.stay()
    assert await search.passes(1) == "proxy"


@simulate(seeds=1)
async def test_a_new_link_has_a_timeout_for_its_round_trip_and_reports_losses(world: World) -> None:
    """The handshake has measured 0.6 s, so the first ping must not time out after 0.25 s."""
    Greeter(world, "n1", leads=True)
    world.link("scenario", "n1").delay(0.3, 0.3)
    await asyncio.sleep(0.1)
    search = Search("n1", pin=(pin := ClusterPin()))
    link = await search.connect(mock.Mock())
    search.on_link_in_use(link)
    assert search.detector.timeout_s(asyncio.get_running_loop().time()) > 0.59
    assert link.loss_notice is pin.loss_notice
    link.abort()


@simulate(seeds=1)
async def test_a_search_leaves_no_task_and_no_connection_behind(world: World) -> None:
    """DNS never responds to the lookups in advance. In the last search, n1 does not lead, and the
    attempt at n2 is still running."""

    async def hang(_: str) -> None:
        await asyncio.Event().wait()

    replica, before = Greeter(world, "n1", leads=True), asyncio.all_tasks()
    world.host("n2").isolate()
    search = Search("n1", "n2")
    with mock.patch.object(name_cache, "remember", hang):
        assert [await search.passes(1) for _ in range(5)] == ["n1"] * 5
    replica.change(leads=False)
    assert await search.passes(1) is None
    assert asyncio.all_tasks() > before
    await search.close()
    assert asyncio.all_tasks() == before
    await asyncio.sleep(0.1)
    assert replica.open == 0


@simulate(seeds=1)
async def test_closing_a_search_waits_for_its_attempts(world: World) -> None:
    world.host("n1").isolate()
    search, before = Search("n1"), asyncio.all_tasks()
    passing = asyncio.ensure_future(search.passes(1))
    await asyncio.sleep(0.2)
    assert search.problem is None  # the first attempt is only 0.1 s old
    passing.cancel()
    await asyncio.wait([passing])
    await search.close()
    assert asyncio.all_tasks() == before


@simulate(seeds=1)
async def test_a_slow_attempt_goes_on_while_the_next_ones_start(world: World) -> None:
    """The leader n1 takes 5 s to greet, as it does in a crowd. Its kernel has accepted the
    connection, so neither a second attempt nor a relay could help."""
    leader = Greeter(world, "n1", leads=True)
    follower = Greeter(world, "n2", leader="n1:7001")
    await asyncio.sleep(0.1)
    leader.host.pause()
    asyncio.get_running_loop().call_later(5, leader.host.resume)
    assert await Search("n1", "n2").passes(60) == "n1"
    assert (leader.connections, follower.connections) == (1, 1)
    assert not follower.was_asked_to_relay


@simulate(seeds=1)
async def test_a_leader_that_greeted_before_a_restore_was_known_is_rejected(world: World) -> None:
    """n1's Hello arrives between two passes. The client then learns of a later generation."""
    leader, _ = Greeter(world, "n1", leads=True, cluster="c"), Greeter(world, "n2", cluster="c")
    pin = ClusterPin()
    search = Search("n1", "n2", pin=pin)
    world.link("scenario", "n1").delay(0.3, 0.3)
    assert await search.passes(1) is None
    await asyncio.sleep(2)
    pin.check("n2:7001", "c", generation=1)
    assert await search.connect(mock.Mock()) is None
    assert (leader.connections, pin.store_id) == (1, None)
    assert "n1:7001" in search.problem
    await search.close()


@simulate(seeds=1)
async def test_a_leader_that_has_closed_its_connection_since_is_not_used(world: World) -> None:
    """A write that was given to such a link would have an unknown outcome, although never sent."""
    leader, _ = Greeter(world, "n1", leads=True), Greeter(world, "n2")
    search = Search("n1", "n2")
    world.link("scenario", "n1").delay(0.3, 0.3)
    assert await search.passes(1) is None
    await asyncio.sleep(2)
    leader.host.crash()
    await asyncio.sleep(1)
    assert await search.passes(10) is None
    await search.close()


@pytest.mark.parametrize("cluster", ["ours", "theirs"])
@simulate(seeds=1)
async def test_without_tls_only_the_own_cluster_gets_the_token(world: World, cluster: str) -> None:
    """The client may have dialled a last known address, which now has another owner."""
    replica = Greeter(world, "n1", leads=True, cluster=cluster)
    connection = ConnectionString(("n1:7001",), "ours", Credentials(token="secret", insecure=True))
    search = Search("n1", pin=ClusterPin(connection))
    await search.passes(1)
    await asyncio.sleep(0.1)
    assert [hello.token for hello in replica.received] == ["secret"] * (cluster == "ours")


@simulate(seeds=1)
async def test_a_timeout_says_which_attempts_have_timed_out(world: World) -> None:
    """n1 drops all packets, n2 is frozen, and n3 refuses connections."""
    world.host("n1").isolate()
    frozen = Greeter(world, "n2")
    world.host("n3")
    await asyncio.sleep(0.1)
    frozen.host.pause()
    silent = r"n1:7001 \(timed out\) or n2:7001 \(timed out\) or n3:7001 \(the call"
    async with AsyncClient(ENDPOINTS) as client:
        for timeout_s in 1, 15:  # while the first attempts run, and after they have ended
            with pytest.raises(Unavailable, match=silent):
                await client.get("key", timeout=timeout_s)


@simulate(seeds=1)
async def test_an_address_is_reported_only_until_it_responds(world: World) -> None:
    """n1 is frozen until its attempt has timed out, then has no majority, and then crashes."""
    replica, search = Greeter(world, "n1"), Search("n1")
    await asyncio.sleep(0.1)
    replica.host.pause()
    await search.passes(1)
    assert search.problem == "cannot connect to n1:7001 (timed out)"
    replica.host.resume()
    await search.passes(1)
    await asyncio.sleep(1)
    assert search.problem is None
    replica.change(problem="no majority")
    await search.passes(1)
    replica.host.crash()
    await search.passes(1)
    assert search.problem == "cannot connect to n1:7001"


@simulate(seeds=1)
async def test_a_stray_follower_is_not_followed_before_the_others_were_asked(world: World) -> None:
    """n2 and n3 are down at first. n2 then starts on the volume of a trial, which t1 leads."""
    Greeter(world, "n1", leads=True, store_id=7)
    Greeter(world, "t1", leads=True, store_id=8)
    world.host("n2")
    world.host("n3")
    search = Search("n2", "n3", "n1")
    assert await search.passes(1) == "n1"
    Greeter(world, "n2", leader="t1:7001", store_id=8)
    assert await search.passes(1) == "n1"


@pytest.mark.parametrize("is_own_store_gone", [False, True])
@simulate(seeds=1)
async def test_a_follower_of_another_store_is_followed_only_if_the_own_store_is_gone(
    world: World, is_own_store_gone: bool
) -> None:
    """n2 has the volume of a trial, whose leader t1 still runs, and n1 has lost its leadership."""
    own = Greeter(world, "n1", leads=True, store_id=7, **members("n1"))
    stray = Greeter(world, "n2", leader="t1:7001", store_id=8, **members("t1"))
    Greeter(world, "t1", leads=True, store_id=8)
    search = Search("n1", "n2")
    assert await search.passes(1) == "n1"
    if is_own_store_gone:
        own.host.crash()
    else:
        own.change(leads=False)
    assert await search.passes(5) == ("t1" if is_own_store_gone else None)
    assert (search.take_discontinuity() is not None) == is_own_store_gone
    assert not stray.was_asked_to_relay
    await search.close()


@simulate(seeds=1)
async def test_a_stray_follower_may_name_a_known_address(world: World) -> None:
    """The client can reach n1 only through n2, which lags and still reports its former store."""
    Greeter(world, "n1", leads=True, store_id=7)
    stray = Greeter(world, "n2", leader="n1:7001", store_id=8)
    search = Search("n1", "n2")
    assert await search.passes(1) == "n1"
    world.link("scenario", "n1").partition()
    assert await search.passes(3) is None
    assert stray.was_asked_to_relay
    await search.close()


@pytest.mark.parametrize("bad", [("n2", "n3"), ("n2", "n3", "n4")])
@simulate(seeds=1)
async def test_the_search_fails_only_if_most_members_have_a_bad_certificate(
    world: World, bad: tuple[str, ...]
) -> None:
    """The client is given n1, which reports three other members."""

    async def open_unless_bad(receiver: Any, address: Any, *args: Any, **options: Any) -> Any:
        if address[0] in bad:
            raise TlsError("expired")
        return await connect(receiver, address, *args, **options)

    Greeter(world, "n1", **members("n1", "n2", "n3", "n4"))
    world.host("n4")
    search = Search("n1")
    outcome = pytest.raises(TlsError) if len(bad) == 3 else contextlib.nullcontext()
    with mock.patch.object(leader_search, "connect", open_unless_bad), outcome:
        await search.passes(3)
    assert search.problem == "expired"
    await search.close()


@simulate(seeds=1)
async def test_bad_certificates_at_different_times_do_not_add_up(world: World) -> None:
    """Only n1 runs. A greeting of n1, and an error that was raised, each start the count again."""

    async def open_unless_bad(receiver: Any, address: Any, *args: Any, **options: Any) -> Any:
        if address[0] in bad:
            raise TlsError("expired")
        return await connect(receiver, address, *args, **options)

    replica, search = Greeter(world, "n1"), Search(*NAMES)
    world.host("n2")
    world.host("n3")
    with mock.patch.object(leader_search, "connect", open_unless_bad):
        for bad in {"n2"}, {"n3"}:  # noqa: B007
            assert await search.passes(1) is None
        replica.host.crash()
        bad = {"n2", "n3"}
        with pytest.raises(TlsError):
            await search.passes(1)
        bad = {"n1"}
        assert await search.passes(1) is None
    await search.close()


@simulate(seeds=1)
async def test_hidden_members_do_not_keep_a_client_from_the_given_address(world: World) -> None:
    """A firewall hides all members but the gateway. Each delays only the first pass, by 0.25 s."""
    gateway = Greeter(world, "gateway", **members("gateway", "n2", "n3"))
    for name in "n2", "n3":
        world.host(name).isolate()
    search = Search("gateway")
    assert await search.passes(1) is None
    assert world.now < 0.7
    began = world.now
    assert await search.passes(50) is None
    assert world.now - began < 5.5
    gateway.change(leads=True)
    assert await search.passes(1) == "gateway"


@simulate(seeds=1)
async def test_the_search_reports_only_problems_that_still_exist(world: World) -> None:
    """One replica that is down is no problem, unless the other one names it as the leader."""
    world.host("n1")
    follower = Greeter(world, "n2")
    search = Search("n1", "n2")
    for fields, problem in [
        ({}, None),
        ({"leader": "n1:7001"}, "the leader at n1:7001 does not respond"),
        ({"leader": "", "problem": "no majority"}, "no majority"),
        ({"leads": True}, None),
    ]:
        follower.change(**fields)
        await search.passes(2)
        assert search.problem == problem


@simulate(seeds=1)
async def test_a_direct_link_to_a_leader_ends_the_need_for_relays(world: World) -> None:
    """n1 is down while n2 names it, and n2 then leads. Later, n1 restarts and leads again."""
    world.host("n1")
    other = Greeter(world, "n2", leader="n1:7001")
    search = Search("n2", "n1")
    await search.passes(3)
    assert other.was_asked_to_relay
    other.change(leads=True, leader="")
    assert await search.passes(1) == "n2"
    other.change(leads=False, leader="n1:7001")
    other.received.clear()
    Greeter(world, "n1", leads=True)
    assert await search.passes(1) == "n1"
    assert not other.was_asked_to_relay


@simulate(seeds=1)
async def test_a_leader_that_loses_a_second_connection_is_tried_through_a_relay(
    world: World,
) -> None:
    """A path that drops large packets carries each new handshake, and then falls silent."""
    leader = Greeter(world, "n1", leads=True)
    follower = Greeter(world, "n2", leader="n1:7001")
    search = Search("n1", "n2")
    for needs_relay in False, False, True:
        assert await search.passes(2) == "n1"
        assert follower.was_asked_to_relay == needs_relay
        search.suspect()
    leader.change(leads=False)  # a replica that knows no leader has nobody to relay to
    follower.change(problem="no majority")  # and neither has one that has lost its leader
    follower.received.clear()
    assert await search.passes(2) is None
    assert (leader.was_asked_to_relay, follower.was_asked_to_relay) == (False, False)
    await search.close()


@simulate(seeds=1)
async def test_a_pass_does_not_wait_for_the_suspected_leader(world: World) -> None:
    """n1 falls silent, and n2 has no leader yet. The pass ends after n2's round trips, so that the
    next pass can ask n2 again. A wait for n1 would take 0.25 s."""
    Greeter(world, "n1", leads=True), Greeter(world, "n2", problem="no leader")
    search = Search("n1", "n2")
    assert await search.passes(1) == "n1"
    world.link("scenario", "n1").partition()
    search.suspect()
    began = world.now
    assert await search.connect(mock.Mock()) is None
    assert world.now - began < 0.1
    await search.close()


@simulate(seeds=1)
async def test_a_suspected_leader_that_was_replaced_needs_no_relay_later(world: World) -> None:
    """n1 stalls, n2 takes over, and n2 later hands back to n1."""
    Greeter(world, "n1", leads=True)
    other = Greeter(world, "n2", leads=True)
    search = Search("n1", "n2")
    assert await search.passes(1) == "n1"
    search.suspect()
    assert await search.passes(1) == "n2"
    other.change(leads=False, leader="n1:7001")
    search.stay()
    assert (await search.passes(1), other.was_asked_to_relay) == ("n1", False)


@simulate(seeds=1)
async def test_a_relay_that_hangs_ends_when_its_replica_is_named_as_the_leader(
    world: World,
) -> None:
    """n2 names n1, which is down, and never responds to the request for a relay. n2 then leads."""
    world.host("n1")
    relay, other = Greeter(world, "n2", leader="n1:7001"), Greeter(world, "n3")
    relay.hangs_on_relay = True
    search = Search(*NAMES)
    assert (await search.passes(5), relay.was_asked_to_relay) == (None, True)
    relay.change(leads=True, leader="")
    other.change(leader="n2:7001")
    assert await search.passes(3) == "n2"


@simulate(seeds=1)
async def test_a_named_replica_that_does_not_lead_yet_keeps_its_connection(world: World) -> None:
    """n2 names n1 for five passes, before n1 is ready to serve."""
    leader, _ = Greeter(world, "n1"), Greeter(world, "n2", leader="n1:7001")
    search = Search("n1", "n2")
    assert await search.passes(5) is None
    leader.change(leads=True)
    assert (await search.passes(1), leader.connections) == ("n1", 1)


@simulate(seeds=1)
async def test_the_next_search_prefers_the_replica_that_has_not_relayed_yet(world: World) -> None:
    """The client cannot reach n1. Both followers can relay, and each search ends with one relay."""
    world.host("n1")
    followers = [Greeter(world, name, leader="n1:7001") for name in ("n2", "n3")]
    for follower in followers:
        follower.relayed_hello = Hello(node="n1", leads=True)
    search, relays = Search(*NAMES), []
    for _ in range(3):
        assert await search.passes(5) == "n1"
        relays.append(search._link._address[0])
    assert relays[1] != relays[2]
    await search.close()


@simulate(seeds=1)
async def test_the_search_of_a_folder_uses_no_address_and_no_name_server(world: World) -> None:
    """`quorate up` has put a cluster into the folder, whose files have the credentials for it."""
    search, link = (
        LeaderSearch([("folder", 0)], pin := ClusterPin()),
        mock.Mock(lost=asyncio.Event(), round_trip_s=0.0, hello_at=0.0),
    )
    link.hello, link.is_relayed = Hello(leads=True, **members("n1")), False
    with (
        mock.patch.object(leader_search, "connect", mock.AsyncMock(return_value=link)),
        mock.patch.object(name_cache, "remember") as remember,
    ):
        search.on_link_in_use(await search.connect(mock.Mock()))
    assert (list(pin.members.added_to([])), remember.called) == ([], False)
    await search.close()
