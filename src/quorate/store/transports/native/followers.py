"""Chooses the followers of a Paxos cluster that confirm the reads of a busy client.

This module only predicts which followers will confirm a read soonest. A wrong prediction costs
time, but never makes a read stale: `reads` checks the reports of each read.
"""

import asyncio
import math
from collections import deque
from collections.abc import Callable
from typing import Any

from quorate.store.api.messages import BallotReport, GetBallot
from quorate.store.transports.failure_detector import IDLE_S
from quorate.store.transports.native.connection import Link, ReplicaConnection
from quorate.store.transports.native.connection_pool import ConnectionPool
from quorate.store.transports.native.replica_records import ReplicaRecord

BUSY_QUERIES = 32
BUSY_S = 60.0
"""A client is busy if it has sent BUSY_QUERIES queries within this time. With fewer queries, the
surveys would cost more than the client saves."""
SURVEY_S = 1.0
"""The minimum interval at which a busy client asks all replicas for their ballots."""
SURVEY_ID = 0
"""The id of those requests. No query has this id, so their reports never confirm a read."""

OnReport = Callable[["Follower", BallotReport], None]


class Follower:
    """The requests for ballots on one connection of the pool.

    Attributes:
        report: The follower's latest report; None if the follower has failed since then.
        round_trip_s: An estimate of the time that the follower takes to respond.
    """

    def __init__(
        self, replica: ReplicaRecord, link: ReplicaConnection, on_report: OnReport
    ) -> None:
        self.report: BallotReport | None = None
        self.round_trip_s = math.inf
        self._replica = replica
        self._link = link
        self._on_report = on_report
        self._time = asyncio.get_running_loop().time
        self._asked_at: dict[int, float] = {}  # by the id of each request without a report
        link.receiver = self._on_message

    @property
    def is_connected(self) -> bool:
        """Whether the connection is open, and has not been taken for a link or a relay."""
        return self._replica.connection is self._link

    def ask(self, id: int) -> None:
        """Request the follower's ballot."""
        self._asked_at[id] = self._time()
        self._link.write(GetBallot(id))

    def measure(self) -> None:
        """Request the follower's ballot, unless the follower still owes a report."""
        if not self._asked_at:
            self.ask(SURVEY_ID)

    def survey(self, now: float) -> None:
        """Measure the follower, or close a silent connection, which the pool then replaces."""
        silent_since = max(min(self._asked_at.values(), default=now), self._link.heard_at)
        if now > silent_since + IDLE_S + self._replica.detector.timeout_s(now):
            self._replica.disconnect()
        else:
            self.measure()

    def _on_message(self, link: Link, message: Any) -> None:
        if type(message) is not BallotReport:  # the follower has no vote, or denies the login
            link.abort()
        elif (asked_at := self._asked_at.pop(message.id, None)) is not None:
            now = self._time()
            if message.id == SURVEY_ID:
                self._replica.detector.add_sample(now - asked_at, now)
            self.round_trip_s = _updated(self.round_trip_s, now - asked_at)
            self.report = message
            self._on_report(self, message)


class Followers:
    """Surveys the followers while the client is busy, and chooses those that confirm a read.

    The client surveys the replicas only when it sends a query, so an idle client sends nothing.

    Attributes:
        leader: The latest report that has arrived over the link to the leader, if there is one.
        on_report: Called with each report of a follower.
    """

    def __init__(self, pool: ConnectionPool) -> None:
        self.leader: BallotReport | None = None
        self.on_report: OnReport = lambda *_: None
        self._pool = pool
        self._followers: dict[ReplicaConnection, Follower] = {}
        self._query_times: deque[float] = deque(maxlen=BUSY_QUERIES)
        self._read_index_s = math.inf
        self._survey_at = -math.inf
        pool.on_connected = self._survey_soon

    def choose(self, link: Link, now: float) -> list[Follower]:
        """Count a query for the leader at `link`, and return the followers that should confirm it.

        The result is empty if the leader should confirm the query instead.
        """
        self._query_times.append(now)
        if len(self._query_times) < BUSY_QUERIES or now > self._query_times[0] + BUSY_S:
            return []
        if now >= self._survey_at:
            self._survey(link, now)
        leader = self.leader
        if leader is None:
            return []

        chosen: dict[Follower, BallotReport] = {}
        for follower in sorted(self._followers.values(), key=lambda known: known.round_trip_s):
            report = follower.report
            if report is None or not (follower.is_connected and leader.is_supported_by(report)):
                continue
            if follower.round_trip_s > self._read_index_s:
                follower.measure()  # a single slow response must not rule the follower out for long
                continue
            chosen[follower] = report
            if leader.is_confirmed_by(chosen.values()):
                return list(chosen)
        return []

    def note_read_index(self, took_s: float) -> None:
        """Record the duration of a query that the leader has confirmed."""
        self._read_index_s = _updated(self._read_index_s, took_s)

    def on_connected(self) -> None:
        """Forget the leader, because the client has a new link."""
        self.leader = None
        self._survey_soon()

    def _survey_soon(self) -> None:
        self._survey_at = -math.inf

    def _survey(self, link: Link, now: float) -> None:
        self._survey_at = now + SURVEY_S
        self._pool.hurry()
        self._followers = {
            kept: self._followers.get(kept) or Follower(replica, kept, self.on_report)
            for replica in self._pool.others
            if (kept := replica.connection) is not None
        }
        for follower in self._followers.values():
            follower.survey(now)
        if self._followers:
            link.write(GetBallot(SURVEY_ID))


def _updated(estimate_s: float, sample_s: float) -> float:
    """Return a duration's new estimate, which falls at once but rises slowly."""
    return sample_s if sample_s < estimate_s else estimate_s + (sample_s - estimate_s) / 4
