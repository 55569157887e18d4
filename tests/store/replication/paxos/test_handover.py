"""When a replica that stops has nothing to hand over. `system/test_failover.py` has the rest."""

from __future__ import annotations

import asyncio
from pathlib import Path
from unittest import mock

import pytest

from quorate.protocols.paxos.multi_paxos import ReplicaState
from quorate.store.replication.paxos.member_probe import HealthPing, HealthPong
from support.store.fakes import config_of, paxos_replicator
from support.virtual_time import in_virtual_time


@pytest.mark.parametrize("leads", [False, True])
@in_virtual_time
async def test_a_replica_stops_at_once_if_it_cannot_hand_over(tmp_path: Path, leads: bool) -> None:
    """The replica either has no leadership to hand over, or is connected to no other voter."""
    state = {"state": ReplicaState.LEADER, "leader": "n1"} if leads else {}
    replicator, node = paxos_replicator(config_of("n2", "n3", directory=tmp_path), **state)
    node.transport.linked = set() if leads else {"n2", "n3"}
    began = asyncio.get_running_loop().time()
    await replicator.hand_over()
    assert asyncio.get_running_loop().time() - began < 0.001
    assert node.told == []


@in_virtual_time
async def test_a_replica_that_is_stopping_does_not_offer_to_take_over(tmp_path: Path) -> None:
    """A leader hands over only to a replica that responds to its ping. A stopped replica must not
    act on the closing of its own connections either."""
    config = config_of("n2", "n3", directory=tmp_path)
    replicator, node = paxos_replicator(config, ready=True, leader="n2")
    replicator.on_message("n2", HealthPing(1))
    await replicator.hand_over()
    replicator.on_message("n2", HealthPing(2))
    assert [it.number for _, it in node.told if isinstance(it, HealthPong)] == [1]

    node.transport.has_handshakes = False
    with mock.patch.object(node, "expire_timer", create=True) as expire_timer:
        node.transport.on_disconnected("n2")
        await replicator.stop()
        await asyncio.sleep(1)
    expire_timer.assert_not_called()
