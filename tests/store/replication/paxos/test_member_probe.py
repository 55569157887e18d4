"""Before a membership change, the leader asks which members can vote."""

import asyncio
import time

import pytest

from quorate.store.api.store_format import FORMAT
from quorate.store.replication.paxos.member_probe import (
    RESEND_S,
    TIMEOUT_S,
    HealthCheck,
    HealthPing,
    HealthPong,
)
from support.store.fakes import fake_node
from support.virtual_time import in_virtual_time


@pytest.mark.parametrize("may_vote", [True, False])
def test_only_a_replica_that_may_vote_responds(may_vote: bool) -> None:
    node = fake_node()
    HealthCheck("n2", node, lambda: may_vote).on_message("n1", HealthPing(7))
    assert node.told == [("n1", HealthPong(7, FORMAT))] * may_vote


@in_virtual_time
async def test_silent_members_are_asked_again_until_enough_have_responded() -> None:
    node = fake_node()
    node.transport.peers = {"n2", "n3"}
    check = HealthCheck("n1", node, lambda: True)
    began = time.monotonic()
    running = asyncio.create_task(check.run(lambda healthy: len(healthy) == 2))
    await asyncio.sleep(1.5 * RESEND_S)
    assert node.told == [("n2", HealthPing(1)), ("n3", HealthPing(1))] * 2
    check.on_message("n3", HealthPong(1, 7))
    assert await running == {"n1": FORMAT, "n3": 7}
    assert time.monotonic() - began < TIMEOUT_S
    assert check._responses == {}


@in_virtual_time
async def test_a_response_to_an_earlier_check_does_not_count() -> None:
    check = HealthCheck("n1", fake_node(), lambda: True)
    await check.run(lambda _: True)
    running = asyncio.create_task(check.run(lambda healthy: len(healthy) == 2))
    await asyncio.sleep(RESEND_S / 2)
    check.on_message("n2", HealthPong(1, FORMAT))
    assert await running == {"n1": FORMAT}
