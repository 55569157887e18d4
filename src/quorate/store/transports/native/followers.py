"""A busy client's connections to the followers of a Paxos cluster, which confirm its reads.

This module only predicts which followers will confirm a read soonest. A wrong prediction costs
time, but never makes a read stale: `reads` checks the reports of each read.
"""

from __future__ import annotations

import asyncio
import math
from collections import deque
from collections.abc import Callable, Sequence
from contextvars import Context
from typing import Any

from quorate._util.backoff import Backoff
from quorate._util.tasks import spawn_detached
from quorate.errors import UsageError
from quorate.store.api.errors import TlsError
from quorate.store.api.messages import BallotReport, GetBallot
from quorate.store.config.addresses import Address
from quorate.store.transports.failure_detector import TIMEOUT_MAX_S, Action, FailureDetector
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import CONNECT_ERRORS, Link, connect

BUSY_QUERIES = 32
BUSY_S = 60.0
"""A client is busy if it has sent BUSY_QUERIES queries within this time. With fewer queries, the
TLS handshakes with the followers would cost more than the client saves."""
IDLE_S = 30.0
"""The client closes its connections to the followers after this time without a survey."""
SURVEY_S = 1.0
"""The minimum interval at which a busy client asks all replicas for their ballots."""
SURVEY_ID = 0
"""The id of those requests. No query has this id, so their reports never confirm a read."""
RECONNECT_MAX_S = 10.0
"""The maximum delay between attempts to connect to a follower."""

OnReport = Callable[["Follower", BallotReport], None]


class Follower:
    """The connection to one follower.

    Attributes:
        report: The follower's latest report; None if the follower has failed since then.
        round_trip_s: An estimate of the time that the follower takes to respond.
    """

    def __init__(self, address: Address, pin: ClusterPin, on_report: OnReport) -> None:
        self.report: BallotReport | None = None
        self.round_trip_s = math.inf
        self._address = address
        self._pin = pin
        self._on_report = on_report
        self._time = asyncio.get_running_loop().time
        self._link: Link | None = None
        self._task: asyncio.Task[None] | None = None
        self._detector = FailureDetector()
        self._backoff = Backoff(SURVEY_S, RECONNECT_MAX_S)
        self._reconnect_at = -math.inf
        self._asked_at: dict[int, float] = {}  # by the id of each request without a report

    def ask(self, id: int) -> None:
        """Request the follower's ballot, unless the follower is not connected."""
        if self._link is not None:
            self._asked_at[id] = self._time()
            self._link.write(GetBallot(id))

    def measure(self) -> None:
        """Request the follower's ballot, unless the follower still owes a report."""
        if not self._asked_at:
            self.ask(SURVEY_ID)

    def survey(self, now: float) -> None:
        """Measure the follower, or replace a connection that is lost or silent."""
        if self._task is None or self._task.done():
            if now >= self._reconnect_at:
                self._reconnect_at = now + self._backoff.next_delay_s()
                self._task = spawn_detached(self._stay_connected())
        elif self._is_suspected(now):
            self._task.cancel()
        else:
            self.measure()

    def _is_suspected(self, now: float) -> bool:
        """Return whether the follower has been silent for too long. Its requests serve as pings."""
        if self._link is None or not self._asked_at:
            return False
        self._detector.pinged_at = oldest_at = min(self._asked_at.values())
        action, _ = self._detector.check(now, max(oldest_at, self._link.heard_at), is_idle=True)
        return action is Action.SUSPECT

    def close(self) -> asyncio.Task[None] | None:
        """Close the connection. Returns the task that is about to end, if there is one."""
        if self._task is not None:
            self._task.cancel()
        return self._task

    async def _stay_connected(self) -> None:
        try:
            credentials = self._pin.credentials()
            link = await connect(
                self._on_message,
                self._address,
                TIMEOUT_MAX_S,
                pin=self._pin,
                credentials=credentials,
            )
        except (*CONNECT_ERRORS, UsageError, TlsError):
            return  # the leader confirms the reads instead
        self._link = link
        self._detector.add_sample(link.round_trip_s, link.hello_at)
        try:
            self.measure()
            await link.lost.wait()
        finally:
            link.abort()
            self._link = None
            self.report = None
            self._asked_at.clear()

    def _on_message(self, link: Link, message: Any) -> None:
        if type(message) is not BallotReport:  # the follower has no vote, or denies the login
            link.abort()
        elif (asked_at := self._asked_at.pop(message.id, None)) is not None:
            self._backoff.reset()
            now = self._time()
            if message.id == SURVEY_ID:
                self._detector.add_sample(now - asked_at, now)
            self.round_trip_s = _updated(self.round_trip_s, now - asked_at)
            self.report = message
            self._on_report(self, message)


class Followers:
    """Connects to the followers while the client is busy, and chooses those that confirm a read.

    The client surveys the replicas only when it sends a query, so an idle client sends nothing.

    Args:
        addresses: The addresses that the user has given.
        pin: Knows the other members, and the client's credentials.

    Attributes:
        leader: The latest report that has arrived over the link to the leader, if there is one.
        on_report: Called with each report of a follower.
    """

    def __init__(self, addresses: Sequence[Address], pin: ClusterPin) -> None:
        self.leader: BallotReport | None = None
        self.on_report: OnReport = lambda *_: None
        self._addresses = addresses
        self._pin = pin
        self._followers: dict[Address, Follower] = {}
        self._query_times: deque[float] = deque(maxlen=BUSY_QUERIES)
        self._read_index_s = math.inf
        self._survey_at = -math.inf
        self._idle_timer: asyncio.TimerHandle | None = None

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
            if report is None or not leader.is_supported_by(report):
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
        self._survey_at = -math.inf

    async def close(self) -> None:
        """Close the connections, and wait until no task is left."""
        await asyncio.gather(*self._disconnect(), return_exceptions=True)

    def _survey(self, link: Link, now: float) -> None:
        self._survey_at = now + SURVEY_S
        members = self._pin.members
        for address, follower in self._followers.items():
            if self.leader and follower.report and self.leader.is_supported_by(follower.report):
                members.note_node(address, follower.report.node)  # one connection to it is enough
        addresses = members.except_for(link.hello.node, self._addresses)
        for address in self._followers.keys() - addresses:
            self._followers.pop(address).close()
        for address in addresses:
            if address not in self._followers:
                self._followers[address] = Follower(address, self._pin, self.on_report)
            self._followers[address].survey(now)
        if addresses:
            link.write(GetBallot(SURVEY_ID))

        if self._idle_timer is not None:
            self._idle_timer.cancel()
        loop = asyncio.get_running_loop()
        self._idle_timer = loop.call_later(IDLE_S, self._disconnect, context=Context())

    def _disconnect(self) -> list[asyncio.Task[None]]:
        """Close the connections until the client is busy again. Returns the tasks that end."""
        if self._idle_timer is not None:
            self._idle_timer.cancel()
        self._query_times.clear()
        followers, self._followers = self._followers, {}
        return [task for follower in followers.values() if (task := follower.close())]


def _updated(estimate_s: float, sample_s: float) -> float:
    """Return a duration's new estimate, which falls at once but rises slowly."""
    return sample_s if sample_s < estimate_s else estimate_s + (sample_s - estimate_s) / 4
