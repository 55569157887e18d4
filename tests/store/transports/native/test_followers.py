"""How a busy client surveys followers and chooses them, with the test as the replicas."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate.store.api.errors import Code
from quorate.store.api.messages import BallotReport, ErrorResponse, GetBallot, Hello, RequestKind
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection_pool import ConnectionPool
from quorate.store.transports.native.followers import (
    BUSY_QUERIES,
    SURVEY_ID,
    SURVEY_S,
    Followers,
)
from quorate.store.transports.native.replica_records import (
    RECONNECT_S,
    ReplicaRecord,
    ReplicaRecords,
)
from support.virtual_time import in_virtual_time

VOTERS = ("n1", "n2", "n3")
BALLOT = (1, "n1")


class FakeLink:
    """A connection to the replica `node`, which records the requests."""

    round_trip_s = 0.001
    is_relayed = False

    def __init__(self, node: str) -> None:
        self.hello = Hello(node=node, leads=node == "n1")
        self.lost = asyncio.Event()
        self.hello_at = self.heard_at = asyncio.get_running_loop().time()
        self.requests: list[GetBallot] = []
        self.write = self.requests.append
        self.abort = self.lost.set
        self.receive = lambda message: self.receiver(self, message)
        self.receiver = self.enable_keepalive = mock.Mock()

    def report(self, id: int = SURVEY_ID, ballot: tuple[int, str] = BALLOT) -> None:
        self.receive(BallotReport(id, self.hello.node, 7, ballot, VOTERS))


class Client:
    """A client of the leader n1. The replica n2 has the port 2, and so on."""

    def __init__(self, replicas: int = 3) -> None:
        self.leader: Any = FakeLink("n1")
        self.links: dict[str, FakeLink] = {}
        addresses, pin = [("127.0.0.1", 1 + index) for index in range(replicas)], ClusterPin()
        pin.members.note_node(addresses[0], "n1")
        records = ReplicaRecords(addresses, pin.members)
        self.pool = ConnectionPool(records, pin, self._dial, mock.Mock())
        self.followers = Followers(self.pool)
        self.pool.resume(self.leader)

    async def _dial(self, replica: ReplicaRecord) -> FakeLink:
        link = FakeLink(f"n{replica.address[1]}")
        self.links[link.hello.node] = link
        return link

    async def query(self, after_s: float = 0.0) -> list[str]:
        """Count a query after a delay, and return the names of the chosen followers."""
        await asyncio.sleep(after_s)
        chosen = self.followers.choose(self.leader, asyncio.get_running_loop().time())
        await asyncio.sleep(0)  # new connections are made
        return [follower.report.node for follower in chosen if follower.report]

    async def become_busy(self) -> None:
        """Send queries until the first survey, to which n2 responds after 1 ms, and n3 after 2."""
        for _ in range(BUSY_QUERIES + 1):
            assert await self.query() == []
        self.followers.leader = BallotReport(SURVEY_ID, "n1", 7, BALLOT, VOTERS)
        for host in sorted(self.links):
            await asyncio.sleep(0.001)
            self.links[host].report()


@in_virtual_time
async def test_a_follower_that_disagrees_is_not_chosen() -> None:
    """n2 is the faster follower, until a survey shows that n2 has promised another ballot."""
    client = Client()
    await client.become_busy()
    assert await client.query(SURVEY_S) == ["n2"]
    client.links["n2"].report(ballot=(2, "n3"))
    assert await client.query() == ["n3"]


@in_virtual_time
async def test_one_slow_report_does_not_outweigh_the_earlier_ones() -> None:
    """A report after 3 ms raises the estimate for n2 from 1 to 1.5 ms, which still beats n3."""
    client = Client()
    await client.become_busy()
    await client.query(SURVEY_S)
    await asyncio.sleep(0.003)
    client.links["n2"].report()
    client.links["n2"].report(id=99, ballot=(2, "n3"))  # this report was never requested
    assert await client.query() == ["n2"]


@pytest.mark.parametrize("is_rejected", [False, True])
@in_virtual_time
async def test_a_follower_whose_connection_has_ended_is_not_chosen(is_rejected: bool) -> None:
    """n2 closes the connection, or rejects a request. A later survey connects again."""
    client = Client()
    await client.become_busy()
    link = client.links["n2"]
    if is_rejected:
        link.receive(ErrorResponse(RequestKind.QUERY, SURVEY_ID, Code.UNAVAILABLE))
    else:
        link.abort()
    assert await client.query(0.01) == ["n3"]
    await client.query(RECONNECT_S), await client.query()
    assert (len(link.requests), client.links["n2"].requests) == (1, [GetBallot(SURVEY_ID)])


@in_virtual_time
async def test_a_new_link_is_surveyed_at_once() -> None:
    """n2 has become the leader. The client closes its second connection to n2, connects to n1 as a
    follower, and chooses nobody until it knows the new ballot."""
    client = Client()
    await client.become_busy()
    client.leader = FakeLink("n2")
    client.pool.resume(client.leader)
    client.followers.on_connected()
    assert await client.query() == []
    await asyncio.sleep(0)
    assert client.leader.requests == [GetBallot(SURVEY_ID)]
    assert sorted(host for host, it in client.links.items() if not it.lost.is_set()) == ["n1", "n3"]


@in_virtual_time
async def test_a_leader_without_followers_is_not_surveyed() -> None:
    """The only replica of a cluster confirms each read without a message."""
    client = Client(replicas=1)
    await client.become_busy()
    assert (client.leader.requests, client.links) == ([], {})


@pytest.mark.parametrize(("round_trip_s", "is_closed"), [(0.001, True), (2.5, False)])
@in_virtual_time
async def test_a_silent_follower_gets_more_time_if_it_is_known_to_be_far(
    round_trip_s: float, is_closed: bool
) -> None:
    """n2 responds to two surveys, but not to the third. A near follower is given up after 3.25 s,
    and one with a round trip of 2.5 s after 8 s."""
    client = Client()
    await client.become_busy()
    link = client.links["n2"]
    for _ in range(2):
        await client.query(SURVEY_S)
        await asyncio.sleep(round_trip_s)
        link.report()
    for delay_s, is_lost in (SURVEY_S, False), (2, False), (1.5, is_closed):
        await client.query(delay_s)
        assert link.lost.is_set() == is_lost
