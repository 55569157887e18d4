"""The way from a follower's port for etcd's API to the leader."""

from __future__ import annotations

import asyncio
from unittest import mock

from quorate.server.auth import Principal
from quorate.server.etcd.leader_proxy import LeaderProxy


def test_a_joining_replica_waits_for_the_members_before_it_dials_with_tls() -> None:
    handler = mock.Mock(leads=False, leader_address=lambda: "host1:7001")
    replicator = mock.Mock(endpoints=lambda: {"n1": "host1:7001"}, peers=dict)
    replicator.config.secret = "the secret of the cluster"
    tls = mock.Mock()
    proxy = LeaderProxy(Principal.of(token="a token"), handler, replicator, tls)
    assert asyncio.run(proxy.connect(lambda *_: None)) is None
    tls.secure_peer.assert_not_called()
