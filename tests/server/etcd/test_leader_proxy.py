"""The way from a follower's port for etcd's API to the leader."""

import asyncio
from unittest import mock

from quorate.server.auth import Principal
from quorate.server.etcd.leader_proxy import LeaderProxy
from support.simulator import World, simulate, start_service


def test_a_joining_replica_waits_for_the_members_before_it_dials_with_tls() -> None:
    handler = mock.Mock(leads=False, leader_address=lambda: "host1:7001")
    replicator = mock.Mock(endpoints=lambda: {"n1": "host1:7001"}, peers=dict)
    replicator.config.secret = "the secret of the cluster"
    tls = mock.Mock()
    proxy = LeaderProxy(Principal.of(token="a token"), handler, replicator, tls)
    assert asyncio.run(proxy.connect(lambda *_: None)) is None
    tls.secure_peer.assert_not_called()


@simulate(seeds=1)
async def test_an_attempt_at_a_frozen_leader_ends_with_the_election_of_another(
    world: World,
) -> None:
    """The frozen leader's kernel accepts the connection, so the attempt alone would take 10 s."""
    start_service(world, ["n1"])
    await asyncio.sleep(1)
    world.host("n1").pause()
    handler = mock.Mock(leads=False, leader_address=lambda: "n1:7001")
    replicator = mock.Mock()
    replicator.config.secret = "the secret of the cluster"
    proxy = LeaderProxy(Principal.of(token="a token"), handler, replicator, None)
    assert await proxy.connect(lambda *_: None) is None
    assert proxy.problem == "cannot reach the leader at n1:7001: timed out"

    connecting = asyncio.create_task(proxy.connect(lambda *_: None))
    await asyncio.sleep(1)
    handler.leader_address = lambda: "n2:7001"
    assert await asyncio.wait_for(connecting, 0.1) is None
