"""Whom a replica that stops asks, if anyone. `system/test_failover.py` has the rest."""

import asyncio
from pathlib import Path
from unittest import mock

import pytest

from quorate.kernel import Ballot
from quorate.protocols.paxos.multi_paxos import Leading, ReplicaState
from quorate.protocols.paxos.reconfigurable_paxos import TransferLeadership
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission
from quorate.store.api.store_format import FORMAT
from quorate.store.replication.paxos.member_probe import HealthPing, HealthPong
from support.store.fakes import config_of, paxos_replicator
from support.virtual_time import in_virtual_time


@pytest.mark.parametrize("leads", [False, True])
@in_virtual_time
async def test_a_replica_stops_at_once_if_it_cannot_hand_over(tmp_path: Path, leads: bool) -> None:
    """The replica either has no leadership to hand over, or too few voters could elect another."""
    state = {"state": ReplicaState.LEADER, "leader": "n1"} if leads else {}
    replicator, node = paxos_replicator(config_of("n2", "n3", directory=tmp_path), **state)
    node.transport.linked = {"n2"} if leads else {"n2", "n3"}
    began = asyncio.get_running_loop().time()
    await replicator.hand_over()
    assert asyncio.get_running_loop().time() - began < 0.001
    assert node.told == []


@in_virtual_time
async def test_a_replica_that_is_stopping_does_not_offer_to_take_over(tmp_path: Path) -> None:
    """A leader hands over only to a replica that responds to its ping. A stopped replica must not
    act on the closing of its own connections either."""
    config = config_of("n2", "n3", directory=tmp_path)
    replicator, node = paxos_replicator(config, admission=Admission(ready=True), leader="n2")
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


@in_virtual_time
async def test_a_stopping_leader_asks_the_best_voter_as_soon_as_it_responds(tmp_path: Path) -> None:
    """n2 comes first by its name. That it was asked in vain in an earlier term does not count."""
    config = config_of("n2", "n3", directory=tmp_path)
    replicator, node = paxos_replicator(
        config, state=ReplicaState.LEADER, leader="n1", admission=Admission(ready=True)
    )
    node.transport.linked = node.transport.peers = {"n2", "n3"}
    replicator._handover.offer("n2", "of an earlier term")
    replicator.on_output("n1", Leading(Ballot(2, "n1")))
    node.submitted.clear()
    stopping = asyncio.create_task(replicator.hand_over())
    await asyncio.sleep(0.001)
    (number,) = {ping.number for _, ping in node.told if isinstance(ping, HealthPing)}
    for peer in "n3", "n2":
        replicator.on_message(peer, HealthPong(number, FORMAT))
    await asyncio.sleep(0.001)
    assert TransferLeadership("n2") in node.submitted
    # n2 needs time to start its election, so no second ping begins another attempt at once.
    assert {ping.number for _, ping in node.told if isinstance(ping, HealthPing)} == {number}
    node.transport.linked = set()
    await stopping


@in_virtual_time
async def test_a_replica_without_a_vote_does_not_offer_to_take_over(tmp_path: Path) -> None:
    replicator, node = paxos_replicator(config_of("n2", "n3", directory=tmp_path), leader="n2")
    replicator.on_message("n2", HealthPing(1))
    assert node.told == []
