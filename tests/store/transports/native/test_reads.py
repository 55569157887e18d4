"""A client holds an unconfirmed response, with the test in the place of the replicas."""

import asyncio
import math
from itertools import combinations_with_replacement, count, product
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate.kernel import Ballot, Emit, Receive
from quorate.protocols.paxos.multi_paxos import ReadIndexReady
from quorate.protocols.paxos.reconfigurable_paxos import clients as checked
from quorate.store.api.errors import Code, Compacted, Overloaded, PermissionDenied, Unavailable
from quorate.store.api.messages import (
    REPEATED_QUERY_BIT,
    BallotReport,
    ErrorResponse,
    Get,
    Query,
    ReadResponse,
    RequestKind,
    UnconfirmedQuery,
    UnconfirmedResponse,
)
from quorate.store.transports.backlog import FRAMES_MAX
from quorate.store.transports.native.reads import FOLLOWER_WAIT_S, PendingRead, PendingReads
from support.virtual_time import in_virtual_time

STORE_ID = 7
BALLOT = (1, "n1")
VOTERS = ("n1", "n2", "n3")


class Client:
    """The reads of a busy client that always asks the same followers."""

    def __init__(self, *asked: str) -> None:
        self.asked: dict[str, Any] = {
            name: SimpleNamespace(name=name, round_trip_s=0.001, ask=lambda _: None)
            for name in asked
        }
        self.followers: Any = SimpleNamespace(
            choose=lambda *_: list(self.asked.values()),
            note_read_index=lambda _: None,
            on_connected=mock.Mock(),
        )
        self.written: list[Query] = []
        self.link: Any = SimpleNamespace(write=self.written.append)
        self.reads = PendingReads(count(1), self.followers)

    def read(self, keys: int = 1, timeout_s: float = math.inf) -> list[asyncio.Future[Any]]:
        """Send one query, if the window has room for it."""
        loop = asyncio.get_running_loop()
        futures, deadline = [loop.create_future() for _ in range(keys)], loop.time() + timeout_s
        self.reads.unsent += [
            PendingRead(Get(b"key"), future, deadline, timeout_s=timeout_s) for future in futures
        ]
        self.reads.send(self.link)
        return futures

    def respond(
        self, id: int, result: Any, first: int = 0, voters: tuple[str, ...] = VOTERS
    ) -> None:
        """Let the leader n1 send one part of an unconfirmed response."""
        response = ReadResponse(id, first, 1, [result], STORE_ID)
        leader = BallotReport(id, "n1", STORE_ID, BALLOT, voters)
        self.reads.on_unconfirmed(UnconfirmedResponse(response, leader))

    def report(self, id: int, name: str = "n2", ballot: tuple[int, str] = BALLOT) -> None:
        self.followers.on_report(self.asked[name], BallotReport(id, name, STORE_ID, ballot, VOTERS))

    def sent(self) -> list[tuple[type, int]]:
        """The type and the id of each query to the leader."""
        return [(type(query), query.id) for query in self.written]


@pytest.mark.parametrize("result", [None, int(Code.COMPACTED), [b"old", 1, 1, 1, 0]])
@in_virtual_time
async def test_nothing_of_a_response_is_used_if_a_follower_has_another_ballot(result: Any) -> None:
    """Neither "not found", nor an error, nor the store's id, nor the first of two parts is used.
    Both reads are sent again at once, and the later part of the discarded response is ignored."""
    client = Client("n2")
    futures = client.read(keys=2)
    client.respond(1, result)
    client.report(1, ballot=(2, "n3"))
    client.respond(1, result, first=1)
    assert not any(future.done() for future in futures)
    assert client.reads.store_id == 0
    assert client.sent() == [(UnconfirmedQuery, 1), (Query, 2 | REPEATED_QUERY_BIT)]

    client.reads.on_response(ReadResponse(2 | REPEATED_QUERY_BIT, 0, 2, [None, None], STORE_ID))
    assert [future.result() for future in futures] == [None, None]


@in_virtual_time
async def test_a_report_confirms_only_the_query_for_which_it_was_requested() -> None:
    """The report for the first query arrives after the second query has begun."""
    client = Client("n2")
    (earlier,), (later,) = client.read(), client.read()
    client.respond(1, None)
    client.respond(2, None)
    client.report(1)
    assert (earlier.done(), later.done()) == (True, False)


@in_virtual_time
async def test_the_parts_of_a_response_arrive_before_and_after_the_report() -> None:
    """The report ends the wait, so the pause before the last part causes no second query."""
    client = Client("n2")
    futures = client.read(keys=3)
    client.respond(1, None)
    client.respond(1, None, first=1)
    client.report(1)
    assert [future.done() for future in futures] == [True, True, False]
    await asyncio.sleep(2 * FOLLOWER_WAIT_S)
    client.respond(1, None, first=2)
    assert futures[2].done()
    assert (client.sent(), client.reads.store_id) == ([(UnconfirmedQuery, 1)], STORE_ID)
    assert not client.reads


@in_virtual_time
async def test_the_wait_for_a_follower_begins_with_the_response_of_the_leader() -> None:
    """A slow leader is no fault of the follower. A silent follower is not chosen again."""
    client = Client("n2")
    client.read()
    await asyncio.sleep(1)
    client.respond(1, None)
    await asyncio.sleep(FOLLOWER_WAIT_S)
    assert client.sent() == [(UnconfirmedQuery, 1)]
    await asyncio.sleep(FOLLOWER_WAIT_S)
    assert client.sent() == [(UnconfirmedQuery, 1), (Query, 2 | REPEATED_QUERY_BIT)]
    assert client.asked["n2"].report is None


@in_virtual_time
async def test_a_response_from_a_lost_link_is_not_confirmed_by_a_later_report() -> None:
    """The read is sent again with another id, to a leader that may have another ballot."""
    client = Client("n2")
    (future,) = client.read()
    client.respond(1, None)
    client.reads.requeue()
    client.reads.send(client.link)
    client.report(1)
    client.report(2)
    await asyncio.sleep(2 * FOLLOWER_WAIT_S)
    assert not future.done()
    assert client.sent() == [(UnconfirmedQuery, 1), (UnconfirmedQuery, 2)]


@in_virtual_time
async def test_a_new_link_resends_only_the_reads_that_still_wait() -> None:
    """One read was cancelled, and another has timed out before it was sent."""
    client = Client("n2")
    cancelled, _ = client.read(keys=2)
    cancelled.cancel()
    client.reads.requeue()
    assert len(client.reads.unsent) == 1
    late = PendingRead(Get(b"late"), asyncio.get_running_loop().create_future(), deadline=0)
    client.reads.unsent.append(late)
    assert client.reads.expire(1, "too late") == math.inf
    client.reads.send(client.link)
    assert isinstance(late.future.exception(), Unavailable)
    assert client.written[-1].reads == [Get(b"key")]
    client.followers.on_connected.assert_called_once()


@in_virtual_time
async def test_a_confirmed_response_delivers_results_and_errors() -> None:
    """The first of three reads was cancelled. The response also names the leader's latest ballot,
    and a response or an error for a query that has ended is ignored."""
    client = Client("n2")
    cancelled, failed, found = client.read(keys=3)
    cancelled.cancel()
    client.report(1)
    client.report(1)
    for first, result in enumerate((None, int(Code.COMPACTED), "an item")):
        client.respond(1, result, first)
    assert (type(failed.exception()), found.result()) == (Compacted, "an item")
    assert client.followers.leader.ballot == BALLOT

    client.reads.on_response(ReadResponse(1, 0, 1, [None], STORE_ID))
    client.reads.on_error(client.link, ErrorResponse(RequestKind.QUERY, 1, Code.OVERLOADED))
    assert client.sent() == [(UnconfirmedQuery, 1)]


@in_virtual_time
async def test_the_reads_of_a_rejected_query_are_retried_one_by_one() -> None:
    """Only one of the two reads may lack the permission. An overloaded leader gets a read again
    within 50 ms, and closing the client ends that read."""
    client = Client("n2")
    denied, waiting = client.read(keys=2)
    for id, code in enumerate((Code.PERMISSION_DENIED, Code.PERMISSION_DENIED, Code.OVERLOADED), 1):
        client.reads.on_error(client.link, ErrorResponse(RequestKind.QUERY, id, code))
    await asyncio.sleep(0.05)
    assert client.sent() == [(UnconfirmedQuery, 1), (Query, 2), (Query, 3), (Query, 4)]
    assert (type(denied.exception()), waiting.done()) == (PermissionDenied, False)
    client.reads.fail_all(Unavailable, "the client was closed")
    assert type(waiting.exception()) is Unavailable


@pytest.mark.parametrize(
    "voters", [("n1", "n2", "n3"), ("n1", "n2", "n3", "n4", "n5"), ("n1", "n2")]
)
@in_virtual_time
async def test_the_client_accepts_exactly_the_responses_that_the_checked_rule_accepts(
    voters: tuple[str, ...],
) -> None:
    """The model checker explores `ConfirmingReader`, and programs run `PendingReads`. Both get the
    leader's response, and each combination of reports over two connections to followers.

    A report is from the leader itself, from a voter, or from a replica that is no voter. It may be
    for an earlier read, or have another ballot or store. Both connections may lead to one replica.
    """
    kinds = list(
        product(("n1", "n2", "n3", "n6"), (1, 2), (STORE_ID, 8), (BALLOT, (2, "n1"), (1, "n2")))
    )
    response = checked.BallotReport(2, "n1", STORE_ID, Ballot(*BALLOT), voters, slot=1)
    accepted = 0
    for reports in combinations_with_replacement(kinds, 2):
        client = Client("first", "second")
        client.read()
        (future,) = client.read()
        client.respond(2, None, voters=voters)
        model, _ = checked.ConfirmingReader("c1", (), 0).step(Receive("n1", response))
        is_served = False
        for follower, (name, id, store_id, ballot) in zip(
            client.asked.values(), reports, strict=True
        ):
            client.followers.on_report(follower, BallotReport(id, name, store_id, ballot, ()))
            report = checked.BallotReport(id, name, store_id, Ballot(*ballot))
            model, effects = model.step(Receive(name, report))
            is_served |= Emit(ReadIndexReady(2, 1)) in effects
        assert future.done() == is_served, reports
        accepted += is_served
    assert 0 < accepted < len(kinds) ** 2 // 4


async def backlogged() -> Client:
    """Return a client whose four queries have waited for 1 s, so that it sends no fifth."""
    client = Client()
    for _ in range(FRAMES_MAX):
        client.read()
    await asyncio.sleep(1)
    return client


@pytest.mark.parametrize("code", [None, Code.PERMISSION_DENIED, Code.OVERLOADED])
@in_virtual_time
async def test_the_backlog_moves_on_whenever_a_query_ends(code: Code | None) -> None:
    """The caller of the first query has left, so an overloaded leader does not get it again."""
    client = await backlogged()
    client.read()
    client.reads._queries[1].reads[0].future.cancel()
    assert len(client.sent()) == FRAMES_MAX
    if code is None:
        client.reads.on_response(ReadResponse(1, 0, 1, [None], STORE_ID))
    else:
        client.reads.on_error(client.link, ErrorResponse(RequestKind.QUERY, 1, code))
    await asyncio.sleep(0.1)
    assert (len(client.sent()), len(client.reads.unsent)) == (FRAMES_MAX + 1, 0)


@in_virtual_time
async def test_a_cancelled_read_and_one_without_a_chance_leave_the_backlog_unsent() -> None:
    """Two round trips in a row take 1 s. After them, a read with 3 s in all has 1 s left."""
    client = Client()
    client.read()
    await asyncio.sleep(1)
    client.reads.on_response(ReadResponse(1, 0, 1, [None], STORE_ID))
    client.read()
    await asyncio.sleep(1)
    client.reads.on_response(ReadResponse(2, 0, 1, [None], STORE_ID))
    loop = asyncio.get_running_loop()
    client.reads.on_busy(loop.time())
    late, cancelled = loop.create_future(), loop.create_future()
    cancelled.cancel()
    client.reads.unsent.append(PendingRead(Get(b"key"), cancelled, math.inf))
    client.reads.send(client.link)
    client.reads.unsent.append(PendingRead(Get(b"key"), late, loop.time() + 1, timeout_s=3))
    client.read()
    assert [len(query.reads) for query in client.written] == [1, 1, 1]
    assert type(late.exception()) is Overloaded


@in_virtual_time
async def test_a_read_that_the_leader_has_rejected_times_out_as_overloaded() -> None:
    """The link is lost before the read is due again, so its timer finds nothing to resend."""
    client, errors = Client(), mock.Mock()
    asyncio.get_running_loop().set_exception_handler(errors)
    (future,) = client.read(timeout_s=1)
    client.reads.on_error(client.link, ErrorResponse(RequestKind.QUERY, 1, Code.OVERLOADED))
    client.reads.requeue()
    await asyncio.sleep(1.1)
    client.reads.expire(asyncio.get_running_loop().time(), "timed out")
    assert (type(future.exception()), errors.called) == (Overloaded, False)
