"""The survey of n1, with the test in the place of n2 and n3. n2 leads."""

from __future__ import annotations

import asyncio
import math
import time
from types import SimpleNamespace

import pytest

from quorate.store.api.store_format import FORMAT
from quorate.store.replication.paxos.member_probe import HealthPing, HealthPong
from quorate.store.replication.paxos.peer_survey import PADDING, SILENT_ROUNDS, SURVEY, PeerSurvey
from support.store.fakes import fake_node
from support.virtual_time import in_virtual_time

PEERS = "n2", "n3"


class Survey(PeerSurvey):
    """A running survey, whose rounds the test can await."""

    def __init__(self) -> None:
        self.node = fake_node()
        self.node.actor = SimpleNamespace(others=PEERS, leader="n2")
        self.node.transport.peers, self.node.transport.linked = set(PEERS), set(PEERS)
        self.may_lead = True
        self._began = asyncio.Event()
        super().__init__(
            self.node,
            lambda: HealthPong(SURVEY, FORMAT),
            lambda: self.may_lead,
            lambda _: self._began.set(),
        )
        self.start()

    async def next_round(self) -> set[str]:
        """Wait for a round of pings, and return the peers whose pings were padded."""
        self.node.told.clear()
        self._began.clear()
        await self._began.wait()
        return {peer for peer, ping in self.node.told if ping.padding}

    def hear_from(self, peer: str, padding: bytes = b"") -> None:
        self.on_message(peer, HealthPong(SURVEY, FORMAT, sent_at=time.monotonic(), padding=padding))


@in_virtual_time
async def test_there_is_one_round_at_a_time_and_none_after_the_stop() -> None:
    """A round follows the last within 0.4 to 0.5 s, so 1.1 s have two of them."""
    survey = Survey()
    survey.start()
    await asyncio.sleep(1.1)
    survey.stop()
    await asyncio.sleep(1)
    assert [peer for peer, _ in survey.node.told] == [*PEERS] * 2

    stopped = Survey()
    stopped._timer.cancel()  # as if there had been no peers so far
    stopped._timer = None
    stopped.stop()
    stopped.start()
    await asyncio.sleep(1)
    assert stopped.node.told == []


@in_virtual_time
async def test_only_connected_voters_that_have_responded_recently_count() -> None:
    survey = Survey()
    survey.hear_from("n2")
    survey.hear_from("n3")
    survey.node.transport.linked.remove("n3")
    for _ in range(SILENT_ROUNDS):
        assert list(survey.voters()) == ["n2"]
        assert math.isfinite(survey.round_s())
        await survey.next_round()
    assert (survey.voters(), survey.round_s()) == ({}, math.inf)


@pytest.mark.parametrize(("may_lead", "is_full"), [(True, False), (False, False), (True, True)])
@in_virtual_time
async def test_a_replica_that_cannot_lead_reports_an_infinite_round(
    may_lead: bool, is_full: bool
) -> None:
    survey = Survey()
    survey.may_lead, survey.node.disk_is_full = may_lead, is_full
    survey.hear_from("n3")
    survey.on_message("n2", HealthPing(SURVEY))
    ((_, response),) = survey.node.told
    assert math.isfinite(response.round_s) == (may_lead and not is_full)


@in_virtual_time
async def test_the_leader_is_tested_once_after_padding_from_another_follower() -> None:
    """If the leader's own response led to the next test, the padding would never end."""
    survey = Survey()
    survey.hear_from("n3")
    survey.doubt_leader()
    assert await survey.next_round() == survey.awaits_padding == {"n3"}
    survey.hear_from("n3", PADDING)
    assert await survey.next_round() == survey.awaits_padding == {"n2"}
    survey.hear_from("n2", PADDING)
    assert await survey.next_round() == survey.awaits_padding == set()
