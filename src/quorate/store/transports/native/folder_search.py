"""Connects to a folder's server, which may have to be started or replaced first."""

import asyncio
import logging
import math
from collections.abc import Sequence

from quorate.store.api.messages import VERSION
from quorate.store.api.store_format import RELEASE
from quorate.store.config.addresses import Address
from quorate.store.transports.failure_detector import PING_S
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import ReplicaConnection, connect
from quorate.store.transports.native.folder_launcher import (
    check_access,
    check_can_launch,
    replace_server,
)
from quorate.store.transports.native.leader_search import LeaderSearch
from quorate.store.transports.native.replica_records import ReplicaRecord

log = logging.getLogger("quorate")

REPLACE_S = 60.0
"""For how long a client uses a folder's older server after an attempt to replace it."""


class FolderSearch(LeaderSearch):
    """The search for a folder. It follows redirects if `quorate up` puts a cluster there."""

    def __init__(self, addresses: Sequence[Address], pin: ClusterPin) -> None:
        self._folder = addresses[0][0]
        check_can_launch(self._folder)  # fail now, because no retry could succeed
        check_access(self._folder)
        super().__init__(addresses, pin)
        self._replace_after = -math.inf

    @property
    def problem(self) -> str | None:
        replica = self._replicas[self._replicas.given[0]]
        if replica.failure or replica.complaint or replica.asked_at == -math.inf:
            return super().problem
        return (
            f"cannot connect to {self._folder} yet. Its server may still be starting, which is "
            "slow the first time and on a busy machine; try again, or use a longer timeout"
        )

    async def _open(self, replica: ReplicaRecord) -> ReplicaConnection:
        if replica.address[1]:
            return await super()._open(replica)
        clock, pin = asyncio.get_running_loop().time, self._pin
        try:
            # The timeout is short, because only the attempt after it replaces a server that hangs.
            link = await connect(
                lambda *_: None,
                replica.address,
                PING_S + replica.detector.timeout_s(clock()),
                was_silent=replica.has_timed_out,
                pin=pin,
                credentials=pin.credentials(),
                start=self.server_start,
            )
        except TimeoutError:
            replica.detector.back_off(clock())
            raise
        # A server with another protocol stays: its programs could not use its successor.
        is_older = link.hello.version == VERSION and () < link.hello.release < RELEASE
        if not is_older or clock() < self._replace_after:
            return link
        link.abort()
        try:
            await replace_server(self._folder)
        except OSError as error:
            log.warning("cannot replace the older process that serves %s: %s", self._folder, error)
        self._replace_after = clock() + REPLACE_S
        replica.has_timed_out = False
        return await self._open(replica)
