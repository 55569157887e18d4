"""Notices when a client whose link is relayed can reach the leader itself again.

A relay adds a network hop to each call, and the failure of either replica interrupts it.
"""

from __future__ import annotations

import asyncio
import contextlib
import math

from quorate._util.backoff import Backoff
from quorate.errors import UsageError
from quorate.store.api.errors import TlsError
from quorate.store.config.addresses import Address, client_address
from quorate.store.transports.failure_detector import TIMEOUT_MAX_S
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import CONNECT_ERRORS, Link, connect

PROBE_S = 2.0
PROBE_MAX_S = 60.0
"""The first and the longest interval at which a relayed client tries to reach the leader itself."""


class RelayProbe:
    """Tries the leader's own address at growing intervals."""

    def __init__(self, pin: ClusterPin) -> None:
        self._pin = pin
        self._backoff = Backoff(PROBE_S, PROBE_MAX_S)
        self._probed_at = -math.inf

    async def wait_for_direct_path(self, link: Link) -> Address | None:
        """Return the address of a relayed link's leader once it responds; None if the link ends."""
        clock = asyncio.get_running_loop().time
        # The intervals keep growing from one relay to the next. Otherwise a client whose direct
        # path carries a handshake, but stalls under load, would go back and forth all the time.
        if clock() > self._probed_at + 2 * PROBE_MAX_S:
            self._backoff.reset()
        while endpoint := link.hello.members.get(link.hello.node):
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(self._backoff.next_delay_s()):
                    await link.lost.wait()
                    break
            self._probed_at = clock()
            leader = client_address(endpoint)
            if await self._leads(leader, link.hello.store_id) and not link.lost.is_set():
                return leader
        return None

    async def _leads(self, address: Address, store_id: int) -> bool:
        """Return whether the leader of a store accepts a direct connection at `address`."""
        pin = self._pin
        try:
            probe = await connect(
                lambda *_: None, address, TIMEOUT_MAX_S, pin=pin, credentials=pin.credentials()
            )
        except (*CONNECT_ERRORS, UsageError, TlsError):
            return False
        probe.abort()
        return probe.hello.leads and probe.hello.store_id == store_id
