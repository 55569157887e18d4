"""Sends a request through a follower of a running cluster, which relays it to the leader."""

import asyncio

from quorate import LocalCluster
from quorate.store.api.errors import Unavailable
from quorate.store.api.messages import Status
from quorate.store.api.status_report import Report
from quorate.store.config.connection_string import Credentials
from quorate.store.transports.native.admin import send_request
from support.waiting import HANG_S, wait_until


def relayed_status(cluster: LocalCluster, credentials: Credentials) -> tuple[str, Report]:
    """Return the name of a follower, and the status that a client got through that follower.

    A follower rejects the client while it knows of no leader, so the request is retried. Just after
    the start of a cluster, the follower's link to the leader may not be up yet.
    """

    def attempt() -> tuple[str, Report] | None:
        leader = cluster.leader()
        follower, at = next(each for each in cluster.addresses.items() if each[0] != leader)
        request = send_request(at, Status(), HANG_S, relay=True, credentials=credentials)
        try:
            report = asyncio.run(request)
        except Unavailable:
            return None
        assert isinstance(report, Report)
        return follower, report

    return wait_until(attempt)
