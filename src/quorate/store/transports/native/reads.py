"""A client's pending reads, and the confirmation that their responses are not stale.

A leader may have been deposed without knowing, so a majority must confirm each of its responses.
Usually the leader asks the followers, and a read takes two round trips. A busy client of a Paxos
cluster asks the followers itself, while the query is on its way to the leader, and needs only one.
If that fails for any reason, the client sends the query again, for the leader to confirm.

`BallotReport.is_confirmed_by` has the rule.

See docs/design/clients-and-failover.md#a-busy-client-confirms-its-own-reads.
"""

import asyncio
import math
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import msgspec

from quorate.store.api import limits, messages
from quorate.store.api.errors import Code, Overloaded, ServiceError, Unavailable, error_for
from quorate.store.transports.backlog import RESEND_BACKOFF, FlushNotice, Window, no_chance_error
from quorate.store.transports.native.connection import Link
from quorate.store.transports.native.followers import Follower, Followers
from quorate.store.transports.start_wait import StartWait

READS_PER_FRAME_MAX = limits.FRAME_BYTES_MAX // (2 * limits.KEY_BYTES_MAX + 32)
WINDOW_READS_MIN = 8
WINDOW_READS_MAX = 8_192
"""The bounds of the number of reads that await a response."""
FOLLOWER_WAIT_S = 0.02
"""How long a response waits for the reports of followers, in addition to their usual round trip."""


class PendingRead(msgspec.Struct, eq=False):
    """A read, and the future of its result.

    Attributes:
        timeout_s: The time that the call had at first.
        rejections: How often the leader has rejected the read as overloaded.
    """

    request: messages.Read
    future: asyncio.Future[Any]
    deadline: float
    waits_for_start: StartWait = StartWait.NOTHING
    timeout_s: float = math.inf
    rejections: int = 0

    def fail(self, error: ServiceError) -> None:
        """End the call with an error, unless the call has ended."""
        if not self.future.done():
            self.future.set_exception(error)


class _Query(msgspec.Struct, eq=False):
    """The reads that were sent in one frame.

    Attributes:
        reads: The reads.
        link: The link to the leader.
        sent_at: When the frame was sent, on the event loop's clock.
        awaited: The followers that were asked to confirm the response, and have yet to report.
        reports: The reports of the other followers that were asked.
        held: The parts of the response that have arrived, but are not confirmed yet.
        timer: Ends the wait for the followers, or the delay after a rejection.
    """

    reads: list[PendingRead]
    link: Link
    sent_at: float
    awaited: list[Follower]
    reports: list[messages.BallotReport] = []
    held: list[messages.UnconfirmedResponse] = []
    timer: asyncio.TimerHandle | None = None


class PendingReads:
    """The reads that await a response. A read has no effect, so resending it is always safe.

    Args:
        ids: The source of ids for queries. It must never repeat an id.
        followers: The followers that can confirm reads; None unless the store is a Paxos cluster.

    Attributes:
        unsent: The reads that wait for the next frame, or for room in the window.
        store_id: The id of the store that served the latest read.
    """

    def __init__(self, ids: Iterator[int], followers: Followers | None) -> None:
        self.unsent: deque[PendingRead] = deque()
        self.store_id = 0
        self._queries: dict[int, _Query] = {}
        self._window = Window(WINDOW_READS_MIN, WINDOW_READS_MAX)
        self._ids = ids
        self._loop = asyncio.get_running_loop()
        self._followers = followers
        if followers is not None:
            followers.on_report = self._on_follower_report

    def __bool__(self) -> bool:
        return bool(self.unsent or self._queries)

    def _all(self) -> list[PendingRead]:
        return [*(read for query in self._queries.values() for read in query.reads), *self.unsent]

    def send(self, link: Link) -> None:
        """Send the unsent reads to the leader, as far as the window has room for them."""
        now = self._loop.time()
        while self.unsent and (room := self._window.room_in_frame(now)):
            if not (reads := self._take_reads(min(room, READS_PER_FRAME_MAX), now)):
                return
            is_background = all(type(read.request) is messages.BackgroundGet for read in reads)
            if self._followers is None or is_background:
                self._send_query(link, reads)
            else:
                self._send_query(link, reads, self._followers.choose(link, now))

    def _take_reads(self, room: int, now: float) -> list[PendingRead]:
        """Remove the reads for a frame from the backlog, and fail those that come too late."""
        unsent, has_no_chance = self.unsent, self._window.has_no_chance
        while unsent:
            oldest = unsent[0]
            if not oldest.future.done():
                if not has_no_chance(oldest.deadline, oldest.timeout_s, unsent[-1].deadline, now):
                    break
                oldest.fail(no_chance_error())
            unsent.popleft()
        return [unsent.popleft() for _ in range(min(room, len(unsent)))]

    def _send_query(
        self, link: Link, reads: list[PendingRead], followers: Sequence[Follower] = (), bit: int = 0
    ) -> None:
        query_id, now = next(self._ids) | bit, self._loop.time()
        self._queries[query_id] = _Query(reads, link, now, list(followers))
        self._window.on_sent(query_id, len(reads), min(read.timeout_s for read in reads), now)
        kind = messages.UnconfirmedQuery if followers else messages.Query
        link.write(kind(query_id, [read.request for read in reads]))
        for follower in followers:
            follower.ask(query_id)

    def requeue(self) -> None:
        """Queue the pending reads again, because their link was lost."""
        self.unsent = deque(read for read in self._all() if not read.future.done())
        self._queries = {}
        self._window.clear()
        if self._followers is not None:
            self._followers.on_connected()

    # Messages of the leader.

    def on_busy(self, now: float) -> None:
        """Record that the store has said that it is busy."""
        self._window.on_busy(now)

    def on_flush(self, notice: FlushNotice, now: float) -> None:
        """Record that the store has waited for its disk."""
        self._window.on_flush(notice, now)

    def on_response(self, response: messages.ReadResponse) -> None:
        """Deliver a response that the leader has confirmed."""
        query = self._queries.get(response.id)
        if query is not None and self._followers is not None:
            self._followers.note_read_index(self._loop.time() - query.sent_at)
        self._deliver(response)

    def on_unconfirmed(self, message: messages.UnconfirmedResponse) -> None:
        """Hold a response until the followers have confirmed it."""
        self.on_leader_report(message.leader)
        if (query := self._queries.get(message.response.id)) is not None:
            query.held.append(message)
            self._check_confirmation(message.response.id, query)

    def on_leader_report(self, report: messages.BallotReport) -> None:
        """Record the leader's ballot, by which the followers for later reads are chosen."""
        if self._followers is not None:
            self._followers.leader = report

    def on_error(self, link: Link, response: messages.ErrorResponse) -> None:
        """Fail or resend the reads of a query that the leader has rejected."""
        if (query := self._queries.get(response.id)) is None:
            return
        if response.code is Code.OVERLOADED:
            # The query keeps its place in the window until it is resent.
            rejections = min(read.rejections for read in query.reads)
            for read in query.reads:
                read.rejections += 1
            delay_s = RESEND_BACKOFF.delay_s(rejections)
            query.timer = self._loop.call_later(delay_s, self._resend_separately, response.id)
        elif len(query.reads) > 1:
            self._resend_separately(response.id)
        else:
            query.reads[0].fail(response.error())
            self._remove(response.id)
            self.send(link)

    def _resend_separately(self, id: int) -> None:
        """Resend each read of a rejected query alone, because a single one may be the cause."""
        if (query := self._remove(id)) is not None:
            for read in query.reads:
                if not read.future.done():
                    self._send_query(query.link, [read])
            self.send(query.link)

    def _remove(self, id: int) -> _Query | None:
        self._window.on_end(id, self._loop.time())
        return self._queries.pop(id, None)

    def _deliver(self, response: messages.ReadResponse) -> None:
        self.store_id = response.store_id
        query = self._queries.get(response.id)
        if query is None:
            return
        now = self._loop.time()
        self._window.bandwidth.note_transfer(messages.encoded_size(response), now)
        for read, result in zip(query.reads[response.first :], response.results, strict=False):
            if isinstance(result, int):
                read.fail(error_for(Code(result)))
            elif not read.future.done():
                read.future.set_result(result)
        if response.first + len(response.results) >= len(query.reads):  # otherwise more follow
            self._window.on_response(response.id, now)
            del self._queries[response.id]
            if self.unsent:
                self.send(query.link)

    # Confirmation by the followers.

    def _on_follower_report(self, follower: Follower, report: messages.BallotReport) -> None:
        # A report counts only for the query with which it was requested. Suppose that n3 reports
        # n1's ballot for one read, and the report is delayed. n3 then elects n2, which acknowledges
        # a write, and the client begins another read at n1. The report arrives after that read has
        # begun, but says nothing about the time since the election.
        query = self._queries.get(report.id)
        if query is not None and follower in query.awaited:
            query.awaited.remove(follower)
            query.reports.append(report)
            self._check_confirmation(report.id, query)

    def _check_confirmation(self, id: int, query: _Query) -> None:
        """Deliver the held response if it is confirmed. Otherwise wait, or ask the leader again."""
        if not query.held:
            return
        # Nothing in an unconfirmed response may reach the program. A deposed leader may lack a key
        # that its successor has written, so even "not found" and an error code can be stale.
        if query.held[0].leader.is_confirmed_by(query.reports):
            if query.timer is not None:
                query.timer.cancel()
            held, query.held = query.held, []
            for part in held:
                self._deliver(part.response)
        elif not query.awaited:
            self._fall_back(id)
        elif query.timer is None:
            usual_s = max(follower.round_trip_s for follower in query.awaited)
            query.timer = self._loop.call_later(usual_s + FOLLOWER_WAIT_S, self._fall_back, id)

    def _fall_back(self, id: int) -> None:
        """Discard an unconfirmed response, and send its reads again for the leader to confirm."""
        if (query := self._remove(id)) is not None:
            for follower in query.awaited:
                follower.report = None  # so later reads do not wait for this follower
            self._send_query(query.link, query.reads, bit=messages.REPEATED_QUERY_BIT)

    # Timeouts.

    def expire(self, now: float, why: str) -> float:
        """Fail the reads that have timed out. Returns the next deadline."""
        earliest = math.inf
        for read in self._all():
            if read.deadline > now:
                earliest = min(earliest, read.deadline)
            elif read.rejections:
                read.fail(Overloaded("the store is overloaded; retry later"))
            else:
                read.fail(Unavailable(why))
        self.unsent = deque(read for read in self.unsent if not read.future.done())
        return earliest

    def fail_all(self, failure: Callable[[str], ServiceError], why: str) -> None:
        """Fail every read."""
        for read in self._all():
            read.fail(failure(why))
