"""What a client knows about each replica of its cluster, and how it explains a failed search."""

import asyncio
import enum
import math
from collections.abc import Sequence

from quorate._util.attempts import STAGGER_S
from quorate._util.backoff import Backoff
from quorate.store.config.addresses import Address, client_address
from quorate.store.transports.failure_detector import TIMEOUT_MAX_S, FailureDetector
from quorate.store.transports.native.connection import ReplicaConnection, describe_failure
from quorate.store.transports.native.member_addresses import MemberAddresses

RECONNECT_S = 2.0
RECONNECT_MAX_S = 60.0
"""The first and the longest interval at which a replica is dialled in the background."""


class Stage(enum.Enum):
    """How far the latest attempt at a replica has come."""

    UNTRIED = enum.auto()
    DIALING = enum.auto()
    ACCEPTED = enum.auto()  # by the replica's kernel, which does so even for a frozen process
    ENDED = enum.auto()


class ReplicaRecord:
    """One address of the cluster, and the client's connection to it.

    Only the first four attributes outlast a search.

    Attributes:
        address: The address.
        detector: The round trips to the replica.
        needs_relay: Whether other replicas should relay to this one, if they name it as the leader.
        relayed_at: When this replica last began to relay for the client, on the event loop's clock.
        stage: How far the latest attempt has come.
        asked_at: When that attempt began, on the event loop's clock.
        announced_at: When the replica last announced itself to a client that was not idle.
        dead_end_since: Since when the connection has shown no way to a leader.
        redials: How often the address was dialled again in the hope of another replica.
        is_suspected: Whether the link in use leads to this replica, and is silent.
        was_named: Whether a replica has named this one as the leader.
        has_other_store: Whether the replica has reported a store other than the client's.
        has_timed_out: Whether the latest attempt that has ended did so by a timeout.
        has_tls_error: Whether TLS has failed, since any replica last greeted the client.
        failure: Why the replica could not be reached; "" if it is merely down, None if it is up.
        complaint: What the replica has reported about the lack of a leader.
    """

    def __init__(self, address: Address) -> None:
        self.address = address
        self.detector = FailureDetector()
        self.needs_relay = False
        self.relayed_at = -math.inf
        self._connection: ReplicaConnection | None = None
        self._relay: ReplicaConnection | None = None  # while the request for it is pending
        self._backoff = Backoff(RECONNECT_S, RECONNECT_MAX_S)
        self._reconnect_at = -math.inf
        self.reset()

    # The connection.

    @property
    def connection(self) -> ReplicaConnection | None:
        """The open connection to the replica, if there is one. It is never the link in use."""
        connection = self._connection
        return None if connection is None or connection.lost.is_set() else connection

    def on_connected(self, connection: ReplicaConnection) -> None:
        """Keep a connection, in place of any other."""
        self.disconnect()
        self._connection = connection
        self.detector.add_sample(connection.round_trip_s, connection.hello_at)

    def release(self) -> None:
        """Forget the connection without closing it, because it may become the link."""
        self._connection, self.dead_end_since = None, math.inf

    def disconnect(self) -> None:
        """Close the connection, if there is one."""
        if self._connection is not None:
            self._connection.abort()
        self.release()

    def reconnect_delay_s(self) -> float:
        """Return the time until the replica may be dialled in the background."""
        return max(self._reconnect_at - asyncio.get_running_loop().time(), 0)

    def back_off(self) -> None:
        """Delay the next attempt in the background, because one has just been made."""
        # A successful handshake does not shorten the intervals. Otherwise a client whose direct
        # path carries a handshake, but stalls under load, would keep leaving its relay.
        now = asyncio.get_running_loop().time()
        if now > self._reconnect_at + 2 * RECONNECT_MAX_S:
            self._backoff.reset()
        self._reconnect_at = now + self._backoff.next_delay_s()

    # The search.

    def reset(self) -> None:
        """Forget the search that has ended."""
        self.dead_end_since = math.inf
        self.redials = 0
        self.stage = Stage.UNTRIED
        self.asked_at = self.announced_at = -math.inf
        self.is_suspected = False
        self.was_named = False
        self.has_other_store = False
        self.has_timed_out = False
        self.has_tls_error = False
        self.failure: str | None = None
        self.complaint = ""

    def on_accepted(self, round_trip_s: float) -> None:
        """Record that a TCP connection to the replica has been opened."""
        self.detector.add_sample(round_trip_s, asyncio.get_running_loop().time())
        if self.stage is Stage.DIALING:  # and not in the background
            self.stage = Stage.ACCEPTED

    def on_greeted(self, link: ReplicaConnection) -> None:
        """Record that the replica has sent a Hello."""
        self.stage, self.failure, self.has_timed_out = Stage.ENDED, None, False
        self.detector.add_sample(link.round_trip_s, link.hello_at)
        # While DNS is slow, the client dials the leader's former IP address, which may now belong
        # to a follower. That follower would redirect the client to the same name forever.
        hello = link.hello
        is_circular = hello.leader and client_address(hello.leader) == self.address
        since = min(self.dead_end_since, link.hello_at)
        self.dead_end_since = since if hello.problem or is_circular else math.inf

    async def request_relay(self, connection: ReplicaConnection) -> None:
        """Ask for a relay over the replica's connection, which is kept if the replica declines."""
        self.release()  # any other message would corrupt the handshake with the leader
        self._relay = connection
        try:
            if not await connection.request_relay(TIMEOUT_MAX_S):
                self._connection = connection
        finally:
            self._relay = None

    def on_named(self) -> None:
        """Record that another replica has named this one as the leader."""
        self.was_named = True
        # The relay would lead to a former leader. If this replica's host has restarted since the
        # request, nothing would end the wait, and the client could not ask it again for 10 s.
        if self._relay is not None:
            self._relay.abort()

    def on_failed(self, error: Exception) -> None:
        """Record that an attempt has failed."""
        self.disconnect()
        self.stage = Stage.ENDED
        self.has_timed_out = isinstance(error, TimeoutError)
        self.failure = describe_failure(error, self.address) or self.failure or ""
        self.complaint = ""
        self.needs_relay |= self.was_named

    def is_overdue(self, now: float) -> bool:
        """Return whether the replica has kept the current attempt waiting for a while."""
        return self.stage in (Stage.DIALING, Stage.ACCEPTED) and now >= self.asked_at + STAGGER_S

    def is_down(self, now: float) -> bool:
        """Return whether the replica has not responded to the latest attempt."""
        return self.failure is not None or self.is_overdue(now)

    def is_unreachable(self, now: float) -> bool:
        """Return whether a relay might reach this replica, although the client does not."""
        # A leader that has accepted the connection may just have many handshakes to do, as after a
        # failover. If each waiting client asked for a relay, the leader would have thrice as many.
        is_blocked = self.is_overdue(now) and (self.stage is Stage.DIALING or self.is_suspected)
        return self.needs_relay or is_blocked

    def describe(self, now: float) -> str:
        """Return the address for an error message, with a remark if the replica is silent."""
        host, port = self.address
        is_silent = self.has_timed_out or self.is_overdue(now)
        return (f"{host}:{port}" if port else host) + (" (timed out)" if is_silent else "")


class ReplicaRecords:
    """The records of the given addresses, and of the other members that replicas have reported.

    Attributes:
        given: The addresses that the user has given.
        is_folder: Whether the user has given a folder.
    """

    def __init__(self, given: Sequence[Address], members: MemberAddresses) -> None:
        self.given = given
        self.is_folder = not given[0][1]
        self._members = members
        self._records: dict[Address, ReplicaRecord] = {}

    def __getitem__(self, address: Address) -> ReplicaRecord:
        if address not in self._records:
            self._records[address] = ReplicaRecord(address)
        return self._records[address]

    def known(self) -> list[ReplicaRecord]:
        """Return the records of the given addresses, followed by those of the other members."""
        return [self[address] for address in self._members.added_to(self.given)]

    def except_for(self, node: str) -> list[ReplicaRecord]:
        """Return the records of `known`, without those that lead to `node`."""
        return [self[address] for address in self._members.except_for(node, self.given)]

    def all(self) -> list[ReplicaRecord]:
        """Return all records, including those of leaders that only a follower has named."""
        return list(self._records.values())

    def problem(self) -> str | None:
        """Combine the latest complaint of a replica with the reasons for failed connections."""
        now = asyncio.get_running_loop().time()
        records = sorted(self.all(), key=lambda record: record.asked_at)
        causes = [record.complaint for record in records if record.complaint][-1:]
        causes += dict.fromkeys(record.failure for record in self.all() if record.failure)
        # One replica that is down explains no timeout, but all of them do.
        if not causes and all(self[address].is_down(now) for address in self.given):
            down = [record.describe(now) for record in self.known() if record.is_down(now)]
            causes.append(f"cannot connect to {' or '.join(down)}")
        return "; ".join(causes) or None
