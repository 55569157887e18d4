"""A client's connections to the replicas of its cluster, apart from the link that carries calls.

If clients connected only after their leader had failed, all their TLS handshakes would compete with
the renewals of their leases. So a client connects to every replica while all is well. The search
asks over these connections, followers confirm reads over them, and a new leader announces itself on
them. They carry no calls, and nothing at all while they are idle.

See docs/design/clients-and-failover.md#a-client-connects-before-it-needs-to.
"""

import asyncio
import contextlib
import functools
import math
import random
from collections.abc import Callable, Coroutine
from contextvars import Context
from typing import Any

from msgspec.structs import replace

from quorate._util import name_cache
from quorate._util.attempts import Attempts
from quorate._util.net import DIAL_S
from quorate._util.tasks import TaskSet, allow_collection, wait_for_event
from quorate.errors import UsageError
from quorate.store.api.errors import TlsError
from quorate.store.api.messages import Hello
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import CONNECT_ERRORS, ReplicaConnection
from quorate.store.transports.native.replica_records import ReplicaRecord, ReplicaRecords, Stage

SPREAD_S = 2.0, 10.0
"""The range of the random delay before a client opens a connection that it does not need yet. A
short script never opens one, and clients that have started together do not dial together."""
STALE_S = 0.075
"""How long a kept connection may take to respond during an election, before the client dials beside
it. By default, followers wait as long before they replace a leader that has crashed."""


class ConnectionPool:
    """Opens the connections of the replicas' records, and replaces those that no longer work.

    Args:
        replicas: The records, which hold the connections.
        pin: Knows the cluster, its members, and the client's credentials.
        dial: Opens a connection to a replica, and waits for its Hello.
        on_announcement: Called with a replica that may offer a better link than the one in use.

    Attributes:
        others: The replicas to which the client should be connected, beside the link in use.
        on_connected: Called when a connection to one of them has been opened in the background.
    """

    def __init__(
        self,
        replicas: ReplicaRecords,
        pin: ClusterPin,
        dial: Callable[[ReplicaRecord], Coroutine[Any, Any, ReplicaConnection]],
        on_announcement: Callable[[ReplicaRecord], None],
    ) -> None:
        self.others: list[ReplicaRecord] = []
        self.on_connected: Callable[[], None] = lambda: None
        self._replicas = replicas
        self._pin = pin
        self._dial = dial
        self._on_announcement = on_announcement
        self._link: ReplicaConnection | None = None
        self._tasks = TaskSet()
        self._is_paused = True
        self._is_needed = asyncio.Event()
        self._probed_at = -math.inf

    # While a link is in use.

    def resume(self, link: ReplicaConnection) -> None:
        """Stay connected to all members, except for the one to which `link` leads directly."""
        self._tasks.cancel_soon()
        self._link, self._is_paused = link, False
        self._update_others(link)
        for replica in self._replicas.known():
            self._spawn(name_cache.remember(replica.address[0]))
        for replica in self.others:
            self._spawn(self._stay_connected(replica, link))

    def pause(self) -> None:
        """Leave the dialling to a search. The connections stay open."""
        self._is_paused = True
        self._tasks.cancel_soon()

    def probe(self) -> None:
        """Test all connections, because the replicas are probably about to elect a leader."""
        for replica in self.others:
            if replica.connection is not None:
                self._probed_at = asyncio.get_running_loop().time()
                replica.connection.request_hello()

    @property
    def is_probing(self) -> bool:
        """Whether the client may still be waiting for the responses to `probe`."""
        return asyncio.get_running_loop().time() < self._probed_at + STALE_S

    def hurry(self) -> None:
        """End the random delays that are running, because the client needs the connections now."""
        self._is_needed.set()
        self._is_needed.clear()

    async def close(self) -> None:
        """Stop dialling, and wait until no task is left."""
        self._is_paused = True
        await self._tasks.cancel()

    def _spawn(self, work: Coroutine[Any, Any, None]) -> None:
        # The caller's context variables may refer to the client, and would keep it alive.
        allow_collection(Context().run(self._tasks.spawn, work))

    def _update_others(self, link: ReplicaConnection) -> None:
        replicas = self._replicas
        self.others = replicas.known() if link.is_relayed else replicas.except_for(link.hello.node)
        for replica in replicas.all():
            if replica not in self.others:
                replica.disconnect()

    async def _stay_connected(self, replica: ReplicaRecord, link: ReplicaConnection) -> None:
        while True:
            if replica.connection is not None:
                await replica.connection.lost.wait()
            if delay_s := replica.reconnect_delay_s():
                await asyncio.sleep(delay_s)
            if replica in self._replicas.except_for(link.hello.node):  # a relay is left sooner
                await wait_for_event(self._is_needed, random.uniform(*SPREAD_S))
            if link.lost.is_set() or replica not in self.others:
                return
            replica.back_off()
            # The calls do not depend on this replica, so a failure is not worth a warning.
            with contextlib.suppress(*CONNECT_ERRORS, UsageError, TlsError):
                connection = await self._dial(replica)
                self._keep(replica, connection)
                self._on_hello(replica, connection, connection.hello)
                self._update_others(link)  # the replica may turn out to have two addresses
                self.on_connected()

    def _keep(self, replica: ReplicaRecord, connection: ReplicaConnection) -> None:
        replica.on_connected(connection)
        if not self._replicas.is_folder:  # a folder's own files say how it is reached
            connection.on_hello = functools.partial(self._on_hello, replica, connection)
            connection.enable_keepalive()

    def _on_hello(self, replica: ReplicaRecord, source: ReplicaConnection, hello: Hello) -> None:
        """Handle a Hello for which no search is waiting."""
        pin, link = self._pin, self._link
        # A replica on the volume of a trial may lead a store of its own. If the client believed
        # that replica, it would forget the real members, and leave a leader that is healthy.
        if pin.store_id not in (None, hello.store_id):
            return
        if source is link:
            link.hello = replace(link.hello, leader=hello.leader)
            pin.members.learn(hello, pin.store_id)
            if not self._is_paused:
                self.resume(source)
        elif source is replica.connection:
            pin.members.note_node(replica.address, hello.node)
            if hello.leads and self._outranks_link(hello):
                self._probed_at = -math.inf  # the election is over
                self._on_announcement(replica)

    def _outranks_link(self, hello: Hello) -> bool:
        """Return whether a direct connection to a leader is better than the latest link."""
        link = self._link
        if link is None or link.lost.is_set():
            return True
        # A former leader that resumes after a pause also claims to lead, but in an earlier term.
        return hello.term > link.hello.term or (link.is_relayed and hello.node == link.hello.node)

    # During a search.

    async def greet(self, replica: ReplicaRecord) -> ReplicaConnection:
        """Return a connection with the replica's current Hello. Raises what `dial` raises."""
        now = asyncio.get_running_loop().time()
        is_first, wait_s = replica.stage is Stage.UNTRIED, self._wait_s(replica, now)
        replica.stage, replica.asked_at = Stage.ACCEPTED, now
        # The address may lead to another replica next time, as that of a load balancer does. So a
        # replica that shows no way to the leader must not be asked forever.
        if now > replica.dead_end_since + (self._redial_s(replica) or DIAL_S):
            replica.redials += 1
            replica.disconnect()
        # The token in the client's file may have been replaced since the connection logged in.
        if replica.connection and replica.connection.credentials != self._pin.credentials():
            replica.disconnect()

        connection = kept = replica.connection
        if connection is None or not await connection.refresh_hello(wait_s):
            connection = await self._dial_beside(replica)
        if connection is kept and is_first and await connection.has_moved():
            replica.disconnect()
            connection = await self._dial_beside(replica)
        if connection is not kept:
            self._keep(replica, connection)
        connection.check_cluster(self._pin)  # a kept connection may be older than a restore
        return connection

    def _wait_s(self, replica: ReplicaRecord, now: float) -> float:
        """Return how long the kept connection may take to respond, before the client also dials."""
        # A new leader that is late is busy with its clients, and a handshake adds to its work.
        if now < replica.announced_at + DIAL_S:
            return DIAL_S
        if replica.stage is not Stage.UNTRIED:  # a distant replica must not be dialled in each pass
            return STALE_S + replica.detector.round_trip_s(now)
        # A firewall or a reboot may have ended the connection unnoticed, so the client may wait for
        # it only during an election, when no leader could be found anyway. At any other time, the
        # client dials at once. If the kept connection responds, the new one is abandoned early.
        return STALE_S if now < self._probed_at + DIAL_S else 0

    async def _dial_beside(self, replica: ReplicaRecord) -> ReplicaConnection:
        """Dial, and return the first connection that greets, which may still be the kept one."""
        kept, replica.stage = replica.connection, Stage.DIALING

        async def wait_for(kept: ReplicaConnection) -> ReplicaConnection | None:
            return kept if await kept.refresh_hello(DIAL_S) else None

        attempts = Attempts[ReplicaConnection](ReplicaConnection.abort)
        if kept is not None:
            attempts.start(kept, wait_for(kept))
        try:
            attempts.start(replica.redials, self._dial(replica))
            while (connection := await attempts.wait(self._redial_s(replica))) is None:
                if self._redial_s(replica):
                    replica.redials += 1
                    attempts.start(replica.redials, self._dial(replica))
            return connection
        finally:
            attempts.cancel()

    def _redial_s(self, replica: ReplicaRecord) -> float | None:
        """Return how long to wait at the only given address before dialling it again.

        That address may stand for all replicas. Any other has alternatives, and gets None.
        """
        if self._replicas.is_folder or list(self._replicas.given) != [replica.address]:
            return None
        # A connection with TLS takes up to six round trips, which are no sign of silence.
        handshake_s = 6 * replica.detector.round_trip_s(replica.asked_at)
        return min(1 << replica.redials, DIAL_S) + handshake_s
