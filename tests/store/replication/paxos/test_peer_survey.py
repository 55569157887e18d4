"""The survey of n1, with the test in the place of n2 and n3. n2 leads."""

import asyncio
import math
import time
from types import SimpleNamespace

import pytest

from quorate.protocols.paxos.reconfigurable_paxos.replica import BEHIND_MAX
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
        self.node.actor = SimpleNamespace(others=PEERS, leader="n2", decided=0)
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

    async def measure(self, *trips_s: float) -> tuple[float, float]:
        """Let n2 respond after each of these times. Returns its usual round trip and baseline."""
        for trip_s in trips_s:
            await self.next_round()
            sent_at = time.monotonic()
            await asyncio.sleep(trip_s)
            self.on_message("n2", HealthPong(SURVEY, FORMAT, sent_at=sent_at))
        return round(self.round_trips_s()["n2"], 2), round(self.baselines_s()["n2"], 2)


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
async def test_a_voter_that_is_catching_up_cannot_lead() -> None:
    """n2 lacks as many slots as a candidate may, and n3 one more. n1 tells its own position."""
    survey = Survey()
    survey.node.actor.decided = BEHIND_MAX + 1
    survey.on_message("n2", HealthPong(SURVEY, FORMAT, decided=1))
    survey.on_message("n3", HealthPong(SURVEY, FORMAT, decided=0))
    assert list(survey.rounds_s()) == ["n2"]
    survey.on_message("n2", HealthPing(SURVEY))
    assert [response.decided for _, response in survey.node.told] == [BEHIND_MAX + 1]


@in_virtual_time
async def test_a_baseline_only_falls_until_its_member_is_removed() -> None:
    """One lucky ping of 10 ms is no baseline. The link then takes 300 ms for a whole window of 16
    pings, and counts as recovered after five of 50 ms. At last, n2 is added again, 200 ms away."""
    survey = Survey()
    assert (await survey.measure(0.01, 0.07, 0.07))[1] == 0.07
    assert await survey.measure(*[0.3] * 16) == (0.3, 0.07)
    assert await survey.measure(*[0.05] * 5) == (0.05, 0.07)
    assert await survey.measure(*[0.05] * 5) == (0.05, 0.05)
    survey.node.transport.peers.remove("n2")
    await survey.next_round()
    survey.node.transport.peers.add("n2")
    assert await survey.measure(*[0.2] * 3) == (0.2, 0.2)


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
