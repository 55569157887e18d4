"""When a follower stops waiting for a leader whose connection has closed."""

import asyncio
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate.protocols.paxos.reconfigurable_paxos.election_timeout import ElectionTimeout
from quorate.store.api.status_report import EventKind
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.paxos.disconnected_leader import (
    RECONNECT_BEATS,
    STAGGER_BEATS,
    DisconnectedLeader,
)
from support.virtual_time import in_virtual_time

HEARTBEAT_S = 1.0
MOMENT_S = 0.01


def follower(
    me: str = "n2", *, is_late: bool = False
) -> tuple[DisconnectedLeader, Any, OperatorEvents]:
    """Return the part of a follower of n1, its node, and its events. n1 has just disconnected."""
    others = tuple(name for name in ("n1", "n2", "n3") if name != me)
    node: Any = SimpleNamespace(
        actor=SimpleNamespace(
            me=me, others=others, leader="n1", timeout=ElectionTimeout(leader_late=is_late)
        ),
        transport=SimpleNamespace(linked=set(), has_handshakes=False),
        expire_timer=mock.Mock(),
    )
    events = OperatorEvents()
    part = DisconnectedLeader(node, events, HEARTBEAT_S)
    part.on_disconnected("n1")
    return part, node, events


@pytest.mark.parametrize(("me", "rank", "is_late"), [("n2", 0, False), ("n3", 1, True)])
@in_virtual_time
async def test_the_followers_stop_waiting_one_after_another(
    me: str, rank: int, is_late: bool
) -> None:
    """The timer must expire twice, unless its first half has already passed. A connection to
    another follower that closes in the meantime changes nothing."""
    part, node, events = follower(me, is_late=is_late)
    await asyncio.sleep((RECONNECT_BEATS + rank * STAGGER_BEATS) * HEARTBEAT_S - MOMENT_S)
    part.on_disconnected("n3" if me == "n2" else "n2")
    assert node.expire_timer.call_count == 0
    await asyncio.sleep(2 * MOMENT_S)
    assert node.expire_timer.call_count == (1 if is_late else 2)
    assert events.count(EventKind.ELECTION) == 1


@pytest.mark.parametrize("news", ["reconnected", "replaced", "stopped", "disconnected again"])
@in_virtual_time
async def test_the_timer_does_not_expire_early_after_later_news(news: str) -> None:
    """The news arrives after one heartbeat interval. A second disconnection restarts the wait."""
    part, node, _ = follower()
    await asyncio.sleep(HEARTBEAT_S)
    if news == "reconnected":
        node.transport.linked = {"n1"}
    elif news == "replaced":
        node.actor.leader = "n3"
    elif news == "stopped":
        part.stop()
    else:
        part.on_disconnected("n1")
    await asyncio.sleep(HEARTBEAT_S)
    assert node.expire_timer.call_count == 0
