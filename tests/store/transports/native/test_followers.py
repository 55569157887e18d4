"""How a busy client connects to followers and chooses them, with the test as the replicas."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from quorate.store.api.errors import Code
from quorate.store.api.messages import BallotReport, ErrorResponse, GetBallot, Hello, RequestKind
from quorate.store.config.addresses import Address
from quorate.store.transports.native import followers as module
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.followers import (
    BUSY_QUERIES,
    IDLE_S,
    SURVEY_ID,
    SURVEY_S,
    Followers,
)
from support.virtual_time import in_virtual_time

VOTERS = ("n1", "n2", "n3")
BALLOT = (1, "n1")


class FakeLink:
    """A connection to the replica `node`, which records the requests."""

    round_trip_s = 0.001

    def __init__(self, node: str, receiver: Any = None) -> None:
        self.hello = Hello(node=node, leads=True, members={it: f"{it}:1" for it in VOTERS})
        self.lost = asyncio.Event()
        self.hello_at = self.heard_at = asyncio.get_running_loop().time()
        self.requests: list[GetBallot] = []
        self.write = self.requests.append
        self.abort = self.lost.set
        self.receive = lambda message: receiver(self, message)

    def report(self, id: int = SURVEY_ID, ballot: tuple[int, str] = BALLOT) -> None:
        self.receive(BallotReport(id, self.hello.node, 7, ballot, VOTERS))


class Client:
    """A client of the leader n1. The host "alias" is another name of n2."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *given: str) -> None:
        self.leader: Any = FakeLink("n1")
        self.links: dict[str, FakeLink] = {}
        self.attempts: list[str] = []
        self.pins: list[ClusterPin] = []
        self.down: set[str] = set()
        pin = ClusterPin(["n1:1"])
        pin.members.learn(("n1", 1), self.leader.hello)
        self.followers = Followers([(host, 1) for host in ("n1", *given)], pin)
        monkeypatch.setattr(module, "connect", self._connect)

    async def _connect(self, receiver: Any, address: Address, *_: Any, **options: Any) -> FakeLink:
        self.pins.append(options["pin"])
        host = address[0]
        self.attempts.append(host)
        if host in self.down:
            raise ConnectionRefusedError
        self.links[host] = FakeLink(host.replace("alias", "n2"), receiver)
        return self.links[host]

    async def query(self, after_s: float = 0.0) -> list[str]:
        """Count a query after a delay, and return the names of the chosen followers."""
        await asyncio.sleep(after_s)
        chosen = self.followers.choose(self.leader, asyncio.get_running_loop().time())
        await asyncio.sleep(0)  # new connections are made
        return [follower.report.node for follower in chosen if follower.report]

    async def become_busy(self) -> None:
        """Send queries until the first survey, to which n2 responds after 1 ms, and n3 after 2."""
        for _ in range(BUSY_QUERIES):
            assert await self.query() == []
        self.followers.leader = BallotReport(SURVEY_ID, "n1", 7, BALLOT, VOTERS)
        for host in sorted(self.links):
            await asyncio.sleep(0.001)
            self.links[host].report()


@in_virtual_time
async def test_a_follower_that_disagrees_is_not_chosen(monkeypatch: pytest.MonkeyPatch) -> None:
    """n2 is the faster follower, until a survey shows that n2 has promised another ballot."""
    client = Client(monkeypatch)
    await client.become_busy()
    assert await client.query(SURVEY_S) == ["n2"]
    client.links["n2"].report(ballot=(2, "n3"))
    assert await client.query() == ["n3"]


@in_virtual_time
async def test_one_slow_report_does_not_outweigh_the_earlier_ones(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A report after 3 ms raises the estimate for n2 from 1 to 1.5 ms, which still beats n3."""
    client = Client(monkeypatch)
    await client.become_busy()
    await client.query(SURVEY_S)
    await asyncio.sleep(0.003)
    client.links["n2"].report()
    client.links["n2"].report(id=99, ballot=(2, "n3"))  # this report was never requested
    assert await client.query() == ["n2"]


@pytest.mark.parametrize("is_rejected", [False, True])
@in_virtual_time
async def test_a_follower_whose_connection_has_ended_is_not_chosen(
    monkeypatch: pytest.MonkeyPatch, is_rejected: bool
) -> None:
    """n2 closes the connection, or rejects a request. The next survey connects again."""
    client = Client(monkeypatch)
    await client.become_busy()
    link = client.links["n2"]
    if is_rejected:
        link.receive(ErrorResponse(RequestKind.QUERY, SURVEY_ID, Code.UNAVAILABLE))
    else:
        link.abort()
    assert await client.query(0.01) == ["n3"]
    client.followers._followers["n2", 1].measure()
    await client.query(SURVEY_S)
    assert (len(link.requests), client.links["n2"].requests) == (1, [GetBallot(SURVEY_ID)])


@in_virtual_time
async def test_attempts_to_connect_back_off_until_a_follower_reports(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The delays are at least 0.5, 1, 2, 4, 5, 5… s, so 20 surveys make at most 7 attempts. Once
    n2 has reported, a lost connection is replaced after a delay of at most 1 s again."""
    client = Client(monkeypatch)
    client.down = {"n2"}
    await client.become_busy()
    for _ in range(20):
        await client.query(SURVEY_S)
    assert 3 <= client.attempts.count("n2") <= 7

    client.down = set()
    while "n2" not in client.links:
        await client.query(SURVEY_S)
    client.links["n2"].report()
    client.links.pop("n2").abort()
    while "n2" not in client.links:
        await client.query(SURVEY_S)
    client.links.pop("n2").abort()
    await client.query(SURVEY_S)
    assert "n2" in client.links


@in_virtual_time
async def test_a_new_link_is_surveyed_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """n2 has become the leader. The client closes its second connection to n2, connects to n1 as a
    follower, and chooses nobody until it knows the new ballot."""
    client = Client(monkeypatch)
    await client.become_busy()
    client.leader = FakeLink("n2")
    client.followers.on_connected()
    assert await client.query() == []
    await asyncio.sleep(0)
    assert client.leader.requests == [GetBallot(SURVEY_ID)]
    assert sorted(host for host, it in client.links.items() if not it.lost.is_set()) == ["n1", "n3"]


@pytest.mark.parametrize("has_same_ballot", [False, True])
@in_virtual_time
async def test_a_follower_with_two_addresses_keeps_one_connection(
    monkeypatch: pytest.MonkeyPatch, has_same_ballot: bool
) -> None:
    """The user has given another address than n2 advertises. If the replica there disagrees with
    the leader, it may be another n2, and the advertised address is still needed."""
    client = Client(monkeypatch, "alias")
    await client.become_busy()
    client.followers._followers["alias", 1].measure()
    client.links["alias"].report(ballot=BALLOT if has_same_ballot else (2, "n3"))
    await client.query(SURVEY_S)
    await asyncio.sleep(0)
    assert (client.links["alias"].lost.is_set(), client.links["n2"].lost.is_set()) == (
        False,
        has_same_ballot,
    )


@in_virtual_time
async def test_the_connections_stay_open_exactly_as_long_as_the_client_reads(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A query just before the idle timeout restarts that timeout. After the connections have been
    closed, one query is not enough to open them again, although the last 32 took under a minute."""
    client = Client(monkeypatch)
    await client.become_busy()
    await client.query(IDLE_S / 2)
    await asyncio.sleep(IDLE_S - 1)
    assert not any(link.lost.is_set() for link in client.links.values())
    await client.query(2)
    assert all(link.lost.is_set() for link in client.links.values())
    assert sorted(client.attempts) == ["n2", "n3"]


@in_virtual_time
async def test_a_leader_without_followers_is_not_surveyed(monkeypatch: pytest.MonkeyPatch) -> None:
    """The only replica of a cluster confirms each read without a message."""
    client = Client(monkeypatch)
    client.followers._pin.members.learn(
        ("n1", 1), Hello(node="n1", leads=True, members={"n1": "n1:1"})
    )
    await client.become_busy()
    assert (client.leader.requests, client.attempts) == ([], [])


@pytest.mark.parametrize("is_busy", [False, True])
@in_virtual_time
async def test_closing_leaves_no_connection_and_no_timer(
    monkeypatch: pytest.MonkeyPatch, is_busy: bool
) -> None:
    """A client that was never busy has neither."""
    client = Client(monkeypatch)
    if is_busy:
        await client.become_busy()
    await client.followers.close()
    assert [link.lost.is_set() for link in client.links.values()] == [True] * 2 * is_busy
    assert client.followers._idle_timer is None or client.followers._idle_timer.cancelled()


@in_virtual_time
async def test_a_follower_must_belong_to_the_own_cluster(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Without TLS, the pin is what keeps the token from the new owner of a last known address."""
    client = Client(monkeypatch)
    await client.become_busy()
    assert client.pins == [client.followers._pin] * 2
    await client.followers.close()


@pytest.mark.parametrize("measured_by", ["nothing", "the handshake", "a survey"])
@in_virtual_time
async def test_a_silent_follower_gets_more_time_if_it_is_known_to_be_far(
    monkeypatch: pytest.MonkeyPatch, measured_by: str
) -> None:
    """n2 leaves a request without a report. A near follower is given up after 3 s, but a round trip
    of 2.5 s raises that limit to more than 4 s."""
    if measured_by == "the handshake":
        monkeypatch.setattr(FakeLink, "round_trip_s", 2.5)
    client = Client(monkeypatch)
    await client.become_busy()
    link, follower = client.links["n2"], client.followers._followers["n2", 1]
    clock = asyncio.get_running_loop().time
    if measured_by == "a survey":
        follower.measure()
        await asyncio.sleep(2.5)
        link.report()
    follower.measure()
    for delay_s, is_lost in (2, False), (1.5, measured_by == "nothing"):
        await asyncio.sleep(delay_s)
        follower.survey(clock())
        await asyncio.sleep(0)
        assert link.lost.is_set() == is_lost
