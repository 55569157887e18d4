"""A cluster that tolerates Byzantine faults."""

import math
import time
from typing import TYPE_CHECKING

from quorate.store.api.errors import RequestFailed, Unsupported
from quorate.store.config.connection_string import NO_CLIENT_CERTIFICATES
from quorate.store.transports.native.admin import (
    agreed_clocks,
    agreed_member_clocks,
    survey_members,
)
from quorate.store.transports.native.target import NativeTarget
from quorate.store.transports.pbft.config_fetch import fetch_config
from quorate.store.transports.replica_status import ReplicaStatus

if TYPE_CHECKING:
    from quorate.store.transports.pbft.quorum_connection import PbftConnector


class PbftCluster(NativeTarget):
    """Replicas that run PBFT. A client accepts only results on which enough replicas agree.

    A cluster from `quorate init` has an operator key, which signs its configuration and lets a
    client verify which replica sent a status report. In a cluster without such a key,
    status reports are collected like those of a Paxos cluster.
    """

    has_queue_watches = False  # a client would have to collect matching responses from a quorum

    def check_client(self) -> None:
        from quorate.store.transports.pbft.quorum_connection import check_usable

        credentials = self._connection.credentials
        if credentials.operator and credentials.cert:
            raise Unsupported(NO_CLIENT_CERTIFICATES)
        check_usable(self._members)

    def connector(self) -> PbftConnector:
        from quorate.store.transports.pbft.quorum_connection import PbftConnector

        return PbftConnector(self._members, self.endpoints, self._pin)

    async def clocks(self, timeout_s: float) -> list[float]:
        """Return readings that all lie within the range of the correct replicas' clocks."""
        credentials = self._pin.credentials()
        if not credentials.operator:
            faults_max = self._members.faults_max if self._members else 0
            return _clamp_extremes(await super().clocks(timeout_s), faults_max)
        try:  # the endpoints may be only some of the replicas
            members = await fetch_config(self.endpoints, credentials)
        except RequestFailed:
            return []
        replicas = await survey_members(members, credentials, timeout_s)
        readings = [time.time() + replica.ahead_s for replica in replicas if replica.report]
        return _clamp_extremes(readings, members.faults_max)

    async def agreed_clocks(self, timeout_s: float) -> list[float]:
        credentials, members = self._pin.credentials(), self._members
        if credentials.operator:
            try:
                members = await fetch_config(self.endpoints, credentials)
            except RequestFailed:
                return []
        faults_max = members.faults_max if members else 0
        quorum = 2 * faults_max + 1
        if members and credentials.operator:
            readings = await agreed_member_clocks(members, quorum, credentials, timeout_s)
        else:
            cluster = self._pin.cluster
            readings = await agreed_clocks(self.endpoints, quorum, cluster, credentials, timeout_s)
        return _clamp_extremes(readings, faults_max)

    def check_reconfigurable(self) -> None:
        # Reject this in the client: a faulty replica could claim to have made the change.
        raise Unsupported(
            "the members of a Byzantine cluster cannot be changed; see `quorate recover`"
        )

    async def replicas(self) -> list[ReplicaStatus]:
        credentials = self._connection.credentials
        if not credentials.operator:
            return await super().replicas()
        try:
            members = await fetch_config(self.endpoints, credentials, ask_all=True)
        except RequestFailed as error:
            return [ReplicaStatus(endpoint, error=error) for endpoint in self.endpoints]
        return await survey_members(members, credentials)


def _clamp_extremes(readings: list[float], count: int) -> list[float]:
    """Replace the `count` lowest and highest readings with the nearest remaining one.

    Up to `count` readings come from faulty replicas, so each remaining one has a correct reading
    at or below it and another at or above it. With `2 * count` readings or fewer, none remains.
    """
    ordered = sorted(filter(math.isfinite, readings))
    inner = ordered[count : len(ordered) - count]
    return inner[:1] * count + inner + inner[-1:] * count
