"""When a client opens, keeps and replaces its connections. The replicas only greet."""

import asyncio
import socket
from unittest import mock

import pytest

from quorate._util import name_cache
from quorate.store.api.messages import Hello
from quorate.store.config.connection_string import Credentials
from quorate.store.transports.native import leader_search
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import Link
from quorate.store.transports.native.connection_pool import SPREAD_S, STALE_S
from quorate.store.transports.native.followers import BUSY_QUERIES
from quorate.store.transports.native.leader_search import LeaderSearch
from quorate.store.transports.native.replica_records import RECONNECT_MAX_S, RECONNECT_S
from support.simulator import World, simulate
from support.simulator.loop import Loop
from support.store.transports.greeters import Greeter, Search, members
from support.system.simulated import NAMES

CONNECTED_S = SPREAD_S[1] + 0.1
"""After this time, a client has connected to all replicas."""


def start_cluster(world: World) -> list[Greeter]:
    """Start three replicas of the store 7, which n1 leads in term 5."""
    shared = {"cluster": "c", "store_id": 7, "term": 5, **members(*NAMES)}
    followers = [Greeter(world, name, leader="n1:7001", **shared) for name in NAMES[1:]]
    return [Greeter(world, "n1", leads=True, **shared), *followers]


async def connect_to_all(search: Search) -> Link:
    link = await search.find_link(1)
    await asyncio.sleep(CONNECTED_S)
    return link


@simulate(seeds=1)
async def test_clients_connect_to_the_followers_at_random_moments(world: World) -> None:
    """None of 20 clients dials within 2 s, some within 6 s, and all within 10 s. In the next ten
    minutes, they send nothing but their logins."""
    replicas, searches = start_cluster(world), [Search("n1") for _ in range(20)]
    await asyncio.gather(*(search.find_link(1) for search in searches))
    await asyncio.sleep(1.9)
    assert [replica.connections for replica in replicas] == [20, 0, 0]
    await asyncio.sleep(4)
    assert 3 < replicas[1].connections < 17
    await asyncio.sleep(600)
    assert [(it.connections, it.open, len(it.received)) for it in replicas] == [(20, 20, 20)] * 3
    await asyncio.gather(*(search.close() for search in searches))
    await asyncio.sleep(60)
    assert [replica.open for replica in replicas[1:]] == [0, 0]


@simulate(seeds=1)
async def test_an_unreachable_follower_is_dialled_rarely_and_not_reported(world: World) -> None:
    """The intervals grow to between 32 and 70 s, so ten minutes have room for 10 to 24 attempts. An
    idle client that has lost its link makes none."""
    replicas, search = start_cluster(world), Search("n1")
    link = await connect_to_all(search)
    replicas[2].host.crash()
    with mock.patch.object(Loop, "create_connection", side_effect=OSError("no route")) as dial:
        await asyncio.sleep(600)
        attempts = dial.call_count
        link.abort()
        await asyncio.sleep(600)
    assert 10 <= attempts == dial.call_count <= 24
    assert search.problem is None


@simulate(seeds=1)
async def test_a_connection_that_a_firewall_has_dropped_is_replaced(world: World) -> None:
    """TCP's keepalive notices the loss within 30 s, without a request."""
    _, n2, _ = start_cluster(world)
    await connect_to_all(Search("n1"))
    world.link("scenario", "n2").drop_connections()
    await asyncio.sleep(30 + CONNECTED_S)
    assert n2.connections == 2


@simulate(seeds=1)
async def test_a_kept_connection_that_is_merely_slow_is_still_used(world: World) -> None:
    """n2 stalls for 0.2 s, and the new connection beside the kept one never opens."""
    (_, n2, _), search = start_cluster(world), Search(*NAMES)
    (await connect_to_all(search)).abort()
    n2.change(leads=True), n2.host.pause(), search.redirect("n2:7001")
    asyncio.get_running_loop().call_later(0.2, n2.host.resume)
    with mock.patch.object(Loop, "create_connection", mock.Mock(return_value=asyncio.Future())):
        link = await search.connect(mock.Mock())
    await asyncio.sleep(1)
    assert (link.hello.node, link.lost.is_set(), len(n2.received)) == ("n2", False, 2)


@simulate(seeds=1)
async def test_a_new_leader_that_is_busy_gets_no_further_connection(world: World) -> None:
    """n2 announces itself, and then needs 2 s to respond, as it does in a crowd."""
    (_, n2, _), search = start_cluster(world), Search(*NAMES)
    await connect_to_all(search)
    await n2.announce(leads=True, term=6)
    n2.host.pause()
    asyncio.get_running_loop().call_later(2, n2.host.resume)
    assert await search.passes(1) == "n2"
    await asyncio.sleep(0.1)
    assert n2.connections == 1


@simulate(seeds=1)
async def test_the_connections_follow_a_change_of_the_members(world: World) -> None:
    """The leader announces twice that n4 has replaced n3."""
    (n1, n2, n3), n4 = start_cluster(world), Greeter(world, "n4", cluster="c", store_id=7)
    await connect_to_all(Search("n1"))
    for _ in range(2):
        await n1.announce(**members("n1", "n2", "n4"))
    await asyncio.sleep(CONNECTED_S)
    assert [(it.connections, it.open) for it in (n2, n3, n4)] == [(1, 1), (1, 0), (1, 1)]


@pytest.mark.parametrize(("store_id", "connections"), [(7, 0), (8, 1)])
@simulate(seeds=1)
async def test_a_follower_with_two_addresses_keeps_one_connection(
    world: World, store_id: int, connections: int
) -> None:
    """The user has given another address than n2 advertises. If the replica there has another
    store, it is another n2, and the advertised address is still needed."""
    (_, n2, _), alias = start_cluster(world), Greeter(world, "alias", cluster="c")
    alias.change(node="n2", store_id=store_id)
    await connect_to_all(Search("n1", "alias"))
    await asyncio.sleep(RECONNECT_MAX_S)
    assert (alias.open, n2.open, n2.connections <= 1) == (1, connections, True)


@pytest.mark.parametrize(
    ("changes", "is_followed"),
    [
        pytest.param({}, True, id="a successor"),
        pytest.param({"term": 4}, False, id="a former leader"),
        pytest.param({"term": 5}, False, id="another address of the leader"),
        pytest.param({"store_id": 8}, False, id="a stray volume"),
        pytest.param({"leads": False}, False, id="a follower"),
    ],
)
@simulate(seeds=1)
async def test_only_a_successor_can_announce_itself(
    world: World, changes: dict[str, int], is_followed: bool
) -> None:
    """The link to n1 is still open. The Hello of n2 also lists other members, which is ignored."""
    (_, n2, _), search = start_cluster(world), Search("n1", pin=(pin := ClusterPin()))
    await connect_to_all(search)
    await n2.announce(**{"leads": True, "term": 6, **members("t1")} | changes)
    assert search.on_announcement.called == is_followed
    assert len(pin.members.added_to([])) == 3


@simulate(seeds=1)
async def test_an_outdated_announcement_leads_to_no_other_replica(world: World) -> None:
    """n2 no longer leads when it is asked. A whole pass would go on, and return a needless link."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    await connect_to_all(search)
    await n2.announce(leads=True, term=6)
    n2.change(leads=False)
    assert (await search.passes(1), n1.connections) == (None, 1)


@pytest.mark.parametrize("is_election", [False, True])
@simulate(seeds=1)
async def test_a_client_polls_slowly_while_it_expects_an_announcement(
    world: World, is_election: bool
) -> None:
    """A pause of 0.05 s is 0.25 s longer if both survivors lack a leader. The winner ends it."""
    (n1, n2, n3), search = start_cluster(world), Search(*NAMES)
    await connect_to_all(search)
    n1.host.crash(), search.prepare_search()
    n2.change(leader="", problem="no leader"), n3.change(leader="", problem="none" * is_election)
    await search.passes(1)
    began = world.now
    await search.pause(0.05)
    assert world.now - began == pytest.approx(0.3 if is_election else 0.05, abs=0.01)
    await asyncio.gather(search.pause(60), n3.announce(leads=True))
    assert world.now - began < 1
    assert (await search.passes(1), n2.connections, n3.connections) == ("n3", 1, 1)


@pytest.mark.parametrize("change", ["restore", "token"])
@simulate(seeds=1)
async def test_a_kept_connection_is_checked_before_it_is_used(world: World, change: str) -> None:
    """Since n2 was dialled, the client has learned of a restore, or its file has a new token."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES, pin=(pin := ClusterPin()))
    await connect_to_all(search)
    n1.host.crash(), n2.change(leads=True, **members("t1"))
    if change == "restore":
        pin.check("n4:7001", "c", generation=1)
        assert (await search.passes(2), len(pin.members.added_to([]))) == (None, 3)
    else:
        pin.credentials = lambda: Credentials(token="new", insecure=True)
        assert await search.find_link(1)
        await asyncio.sleep(0.1)
        assert n2.received[-1].token == "new"


@pytest.mark.parametrize(
    ("given", "problem", "connections"),
    [(["n1"], "no leader", 4), (["n1", "n2"], "no leader", 3), (["n1"], "", 1)],
)
@simulate(seeds=1)
async def test_a_replica_that_stays_without_a_leader_is_dialled_again(
    world: World, given: list[str], problem: str, connections: int
) -> None:
    """Within 8 s, the only address is dialled again after 1, 2 and 3.5 s. One of several addresses
    gets 3.5 s each time, so that no ordinary election costs a handshake."""
    n1, _ = Greeter(world, "n1", problem=problem), world.host("n2")
    await Search(*given).passes(80)
    assert n1.connections == connections


@pytest.mark.parametrize(("round_trip_s", "stall_s", "connections"), [(0.001, 5, 3), (2, 0, 1)])
@simulate(seeds=1)
async def test_the_only_address_is_dialled_again_while_it_is_silent(
    world: World, round_trip_s: float, stall_s: float, connections: int
) -> None:
    """A frozen replica gets further connections after 1 and 3 s. A distant one does not, once its
    round trip is known. Only one connection stays open."""
    n1, search = Greeter(world, "n1", leads=True), Search("n1")
    world.link("scenario", "n1").delay(round_trip_s / 2, round_trip_s / 2)
    await search.passes(1)
    await asyncio.sleep(5)
    n1.connections = 0
    n1.host.pause()
    asyncio.get_running_loop().call_later(stall_s, n1.host.resume)
    assert await search.find_link(1)
    await asyncio.sleep(5)
    assert (n1.connections, n1.open) == (connections, 1)


async def relayed(world: World, search: Search) -> Link:
    """Return a link through a follower. The direct path to n1 works again afterwards."""
    world.link("scenario", "n1").partition()
    link = await search.find_link(10)
    assert link.is_relayed
    world.heal()
    search.on_announcement.reset_mock()
    return link


@pytest.mark.parametrize(
    ("leads", "store_id", "leaves"), [(True, 7, True), (False, 7, False), (True, 8, False)]
)
@simulate(seeds=1)
async def test_a_relay_is_left_only_for_the_leader_of_the_same_store(
    world: World, leads: bool, store_id: int, leaves: bool
) -> None:
    """The address of n1 responds again, perhaps as a follower or with another store."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    n2.relayed_hello = n1.hello
    await relayed(world, search)
    n1.change(leads=leads, store_id=store_id)
    await asyncio.sleep(RECONNECT_S + 0.1)
    assert search.on_announcement.called == leaves
    if leaves:
        assert ((await search.find_link(1)).is_relayed, n1.connections) == (False, 1)


@simulate(seeds=1)
async def test_relays_are_left_ever_more_slowly_while_the_direct_path_fails(world: World) -> None:
    """The direct path fails as soon as it is used. The fourth relay lasts at least 30 s, but one
    that begins after five calm minutes is left within 2 s again."""
    (n1, n2, n3), search, waits_s = start_cluster(world), Search(*NAMES), []
    n2.relayed_hello = n3.relayed_hello = Hello(node="n1", leads=True, cluster="c", store_id=7)
    for calm_s in 0, 0, 0, 0, 300:
        await asyncio.sleep(calm_s)
        link, began = await relayed(world, search), world.now
        while not search.on_announcement.called:
            await asyncio.sleep(0.1)
        waits_s.append(world.now - began)
        assert await search.passes(1) == n1.hello.node
        link.abort()
    assert max(waits_s[0], waits_s[4]) < RECONNECT_S + 0.2 < RECONNECT_MAX_S / 2 < waits_s[3]


@simulate(seeds=1)
async def test_a_kept_connection_is_not_used_after_its_name_has_moved(world: World) -> None:
    """DNS has given the name n2 to a new host, but the former one still runs and claims to lead."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    Greeter(world, "new", leads=True, cluster="c")
    world.link("scenario", "new").delay(0.01, 0.01)  # the kept connection would win a race
    await connect_to_all(search)
    n1.host.crash(), n2.change(leads=True)
    look_up = Loop.getaddrinfo

    async def moved(loop: Loop, name: str, port: int, **options: int) -> object:
        return await look_up(loop, name.replace("n2", "new"), port, **options)

    with mock.patch.object(Loop, "getaddrinfo", moved):
        assert await search.passes(1) == "new"


@simulate(seeds=1)
async def test_a_leaders_name_that_has_led_to_a_follower_is_dialled_again(world: World) -> None:
    """The containers were created anew, and n2 has got the former IP address of n1. DNS fails for
    the first second, so the client dials that address. n2 names n1 as the leader, as all do. 50
    passes take 5 s, of which the client stays with n2 for 3.5 s. It dials n3 only once."""
    (_, _, n3), look_up = start_cluster(world), Loop.getaddrinfo

    async def former(loop: Loop, name: str, port: int, **options: int) -> object:
        return await look_up(loop, name.replace("n1", "n2"), port, **options)

    await asyncio.sleep(0.1)  # the replicas must bind their real addresses
    with mock.patch.object(Loop, "getaddrinfo", former):
        await asyncio.gather(*map(name_cache.remember, NAMES))
    search = Search(*NAMES)
    with mock.patch.object(Loop, "getaddrinfo", side_effect=socket.gaierror(socket.EAI_AGAIN, "")):
        assert await search.passes(10) is None
    assert (await search.passes(50), n3.connections) == ("n1", 1)


@simulate(seeds=1)
async def test_news_of_a_leader_shortens_only_one_pause(world: World) -> None:
    """An embedded client whose replica has failed pauses without passes, and must not spin."""
    start_cluster(world)
    await (search := Search("n1")).passes(1)
    await search.pause(1), await search.pause(1)
    assert world.now > 1


@simulate(seeds=1)
async def test_nothing_is_dialled_in_the_background_during_a_search(world: World) -> None:
    """A young client suspects n1, and its pass connects to both followers, whose connections are
    then reset. A dial in the background could replace a connection that the next pass is using. Not
    even news of the members may start one."""
    (n1, n2, n3), search = start_cluster(world), Search(*NAMES)
    await search.find_link(1)
    n1.change(leads=False), search.suspect()
    await search.passes(1)
    for name in "n2", "n3":
        world.link("scenario", name).reset_connections()
    await n1.announce()
    await asyncio.sleep(CONNECTED_S)
    assert (n2.connections, n3.connections) == (1, 1)
    await search.close()


@simulate(seeds=1)
async def test_a_closed_search_dials_nothing(world: World) -> None:
    """The link outlives the search, as when a program cancels all tasks. A timer for a late ping
    may then still fire, and the leader may still announce the members."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    await search.find_link(1)
    await search.close()
    search.prepare_search(), await n1.announce()
    await asyncio.sleep(CONNECTED_S)
    assert n2.connections == 0


@simulate(seeds=1)
async def test_a_search_without_a_listener_also_follows_an_announcement(world: World) -> None:
    """A backup uses a search without a connection manager."""
    (n1, _, n3), search = start_cluster(world), Search(*NAMES)
    search.on_announcement = None
    await connect_to_all(search)
    n1.host.pause(), await n3.announce(leads=True, term=6)
    assert (await search.passes(1), n3.connections) == ("n3", 1)


@simulate(seeds=1)
async def test_a_folder_is_not_dialled_again_while_its_server_starts(world: World) -> None:
    """Each further attempt would start another server. This start takes 5 s."""

    async def start(_: object) -> None:
        await asyncio.sleep(5)
        raise ConnectionRefusedError

    with mock.patch.object(LeaderSearch, "_open", side_effect=start) as attempts:
        assert await LeaderSearch([("/folder", 0)], ClusterPin()).connect(mock.Mock()) is None
    assert attempts.call_count == 1


@simulate(seeds=1)
async def test_a_late_response_of_a_leader_ends_the_pause(world: World) -> None:
    """n2 needs 2 s for its second response, which outlasts the pass and ends the next pause."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    n1.change(leads=False)
    await search.passes(1)
    n2.change(leads=True), n2.host.pause()
    asyncio.get_running_loop().call_later(2, n2.host.resume)
    await search.passes(1), await search.pause(60)
    assert (await search.passes(1), world.now < 3) == ("n2", True)


@pytest.mark.parametrize("is_dropped", [False, True])
@simulate(seeds=1)
async def test_a_later_pass_dials_only_if_a_response_is_late(
    world: World, is_dropped: bool
) -> None:
    """n2 is 0.1 s away, which alone is no reason to dial. If its connection dies during the search,
    the client waits for 0.175 s, and then needs two round trips for a new one."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    world.link("scenario", "n2").delay(0.05, 0.05)
    n1.change(leads=False)
    await search.passes(1)
    if is_dropped:
        world.link("scenario", "n2").drop_connections()
    n2.change(leads=True)
    began = world.now
    with mock.patch.object(leader_search, "connect", wraps=leader_search.connect) as dials:
        assert await search.passes(5) == "n2"
    assert (dials.call_count, world.now - began < 0.7) == (is_dropped, True)


@simulate(seeds=1)
async def test_the_loss_of_a_relay_makes_the_client_wait_for_no_election(world: World) -> None:
    """The connection to the other follower is dead, and the search dials beside it at once."""
    (n1, n2, n3), search = start_cluster(world), Search("n3", "n2", "n1")
    n2.relayed_hello = n1.hello
    link = await relayed(world, search)
    world.link("scenario", "n1").partition()
    await asyncio.sleep(CONNECTED_S + RECONNECT_S)
    world.heal(), world.link("scenario", "n3").drop_connections()
    n1.change(leads=False), n3.change(leads=True), link.abort(), search.prepare_search()
    began = world.now
    assert (await search.connect(mock.Mock())).hello.node == "n3"
    assert world.now - began < STALE_S


@simulate(seeds=1)
async def test_a_second_announcement_does_not_end_the_pass_for_the_first(world: World) -> None:
    """The link to n1 still works. n3 announces itself while the pass waits 0.1 s for n2."""
    (_, n2, n3), search = start_cluster(world), Search(*NAMES)
    await connect_to_all(search)
    await n2.announce(leads=True, term=6)
    world.link("scenario", "n2").delay(0.05, 0.05)
    link, _ = await asyncio.gather(search.connect(mock.Mock()), n3.announce(leads=True, term=7))
    assert link is not None


@simulate(seeds=1)
async def test_a_dead_connection_is_closed_and_never_taken_for_a_response(world: World) -> None:
    """The kept connection to n2 is dead, and n2 stalls for 5 s, which outlasts the wait for that
    connection. The one new connection must win, and the dead one must not keep its socket."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    await connect_to_all(search)
    world.link("scenario", "n2").drop_connections()
    n1.host.crash(), n2.change(leads=True), n2.host.pause()
    asyncio.get_running_loop().call_later(5, n2.host.resume)
    assert await search.passes(60) == "n2"
    await search.close(), await asyncio.sleep(0.1)
    assert (n2.connections, world.host("scenario").files_open) == (2, 0)


@simulate(seeds=1)
async def test_a_connection_carries_nothing_else_while_it_becomes_a_relay(world: World) -> None:
    """n2 leaves the request for a relay pending. A request for its ballot would reach the leader in
    the middle of the TLS handshake."""
    (_, n2, _), search = start_cluster(world), Search(*NAMES)
    await connect_to_all(search)
    n2.hangs_on_relay = True
    world.link("scenario", "n1").partition(), search.suspect()
    await search.passes(6)
    for _ in range(BUSY_QUERIES):
        search.followers.choose(mock.Mock(), asyncio.get_running_loop().time())
    await asyncio.sleep(0.1)
    assert n2.received[-1] == Hello(relay=True)


@simulate(seeds=1)
async def test_a_relay_is_left_although_a_suspicion_has_interrupted_that(world: World) -> None:
    """The client has found the direct path, but a wrong suspicion ends the search before its pass.
    The path must be found again, after the next interval of at most 4 s."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    n2.relayed_hello = n1.hello
    await relayed(world, search)
    await asyncio.sleep(RECONNECT_S + 0.1)
    search.end_search()
    await asyncio.sleep(2 * RECONNECT_S + 0.1)
    assert search.on_announcement.call_count == 2


@simulate(seeds=1)
async def test_a_relay_survives_when_its_replica_is_named_as_the_leader(world: World) -> None:
    """Only a pending request for a relay is abandoned then. The link in use is closed by nobody but
    the connection manager, which knows whether a successor has been found."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    n2.relayed_hello = n1.hello
    link = await relayed(world, search)
    n1.change(leads=False, leader="n2:7001"), search.suspect(), search.redirect("n1:7001")
    await search.passes(2)
    assert not link.lost.is_set()


@simulate(seeds=1)
async def test_a_kept_connection_is_closed_when_its_name_is_withdrawn(world: World) -> None:
    """Only the first pass asks DNS. If the connection stayed, the second pass would use it."""
    (n1, n2, _), search = start_cluster(world), Search(*NAMES)
    await connect_to_all(search)
    n1.host.crash(), n2.change(leads=True), search.prepare_search()
    with mock.patch.object(Loop, "getaddrinfo", side_effect=socket.gaierror(socket.EAI_NONAME, "")):
        assert await search.passes(2) is None
