"""The agreed clock of PBFT: stamps, ticks, and requests that wait too long."""

from collections.abc import Callable
from typing import Any

import msgspec
import pytest

from quorate.kernel import At, Effect, Ignore, NodeId, Send, SetTimer, Signed, World
from quorate.properties.replication import Performed
from quorate.protocols.byzantine.pbft.clock import Clock
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Commit,
    MissingBatch,
    Prepare,
    PrePrepare,
    Reply,
    Request,
    Status,
    Tick,
    group_of,
)
from quorate.protocols.byzantine.pbft.replica import PIPELINE, TimedReplica
from quorate.protocols.byzantine.pbft.state import Operation, Sealed, Stamp, batch_digest
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants.byzantine.pbft_clock_worlds import (
    early_expiry,
    ignored_ticks,
    starved_request,
    unverifiable_request,
)
from support.protocols.manual_network import Cast

CLOCK = Clock(skew_ms=100, delay_ms=300)
GROUP = msgspec.structs.replace(group_of(4, True, 8, 8, 0, True), clock=CLOCK)
NOW_MS = 10_000


class TimedCast(Cast):
    """Four replicas whose clocks all show `now_ms`."""

    def __init__(self) -> None:
        self.now_ms = NOW_MS
        replicas = tuple(TimedReplica(name, GROUP) for name in GROUP.nodes)
        super().__init__(World(processes=replicas, properties=()))

    def take(self, name: NodeId, event: Any) -> tuple[Effect, ...]:
        return super().take(name, At(self.now_ms, event))

    def has_sent(self, src: NodeId, kind: type) -> bool:
        return any(sender == src and type(m) is kind for sender, _, m in self.sent)


def sealed(client: NodeId = "c1") -> Sealed:
    return Signed(client, Operation(client, 1, b"a"))


def proposal(stamp: Stamp | None, *clients: NodeId) -> PrePrepare:
    batch = tuple(map(sealed, clients or ("c1",)))
    return PrePrepare(0, 1, batch_digest(batch, stamp), batch, stamp)


@pytest.mark.parametrize(
    ("stamp", "is_accepted"),
    [
        (CLOCK.stamp(NOW_MS - 401), False),
        (CLOCK.stamp(NOW_MS - 400), True),
        (CLOCK.stamp(NOW_MS + 100), True),
        (CLOCK.stamp(NOW_MS + 101), False),
        (Stamp(NOW_MS, 0), False),
        (Stamp(NOW_MS, CLOCK.margin_ms, "other settings"), False),
        (None, False),
    ],
)
def test_a_backup_checks_the_stamp_and_times_the_primary(stamp: Stamp, is_accepted: bool) -> None:
    table = TimedCast()
    table.say("r1", "r2", proposal(stamp))
    assert table.has_sent("r2", Prepare) == is_accepted
    assert ("r2", "view") in table.timers


def test_the_digest_covers_the_stamp() -> None:
    forged = msgspec.structs.replace(proposal(CLOCK.stamp(0)), stamp=CLOCK.stamp(NOW_MS))
    assert TimedCast().say("r1", "r2", forged) == (Ignore("does not match its digest"),)


@pytest.mark.parametrize(("clients", "is_accepted"), [(("c1",), True), (("c1", "c2"), False)])
def test_a_late_batch_is_accepted_if_all_its_requests_were_known_in_time(
    clients: tuple[NodeId, ...], is_accepted: bool
) -> None:
    table = TimedCast()
    table.say("c1", "r2", Request(sealed()))
    table.now_ms += 60_000
    table.say("r1", "r2", proposal(CLOCK.stamp(NOW_MS), *clients))
    assert table.has_sent("r2", Prepare) == is_accepted


def test_an_old_stamp_is_accepted_once_another_backup_vouches_for_it() -> None:
    table = TimedCast()
    old = proposal(CLOCK.stamp(0))
    table.say("r1", "r2", old)
    table.say("r1", "r2", Prepare(0, 1, old.digest))
    assert not table.has_sent("r2", Prepare)
    table.say("r3", "r2", Prepare(0, 1, old.digest))
    assert table.has_sent("r2", Prepare)


def test_a_new_view_keeps_an_old_stamp_even_for_a_replica_that_missed_the_batch() -> None:
    table = TimedCast()
    table.say("c1", "r1", Request(sealed()))
    table.run(lost=lambda src, to, m: to == "r4" or type(m) is Commit)
    table.now_ms += 60_000
    for name in ("r2", "r3"):
        table.ring(name, "view")
    table.run()
    table.ring("r4", "status")
    table.run()
    assert table.has_sent("r2", MissingBatch)
    assert {name for name, _ in table.outputs(Performed)} == {*GROUP.nodes}
    assert [*table.actors["r4"].stamps.values()] == [CLOCK.stamp(NOW_MS)]


def test_a_tick_is_a_request_without_a_reply() -> None:
    table = TimedCast()
    table.say("r3", "r3", Tick())
    for src in ("r3", "r1"):
        assert table.say(src, "r3", Tick()) == (Ignore("not a new tick of its host"),)
    assert ("r3", "view") in table.timers
    table.run()
    assert len(table.outputs(Performed)) == 4
    assert ("r3", "view") not in table.timers
    assert not table.has_sent("r1", Reply)


def test_the_primary_orders_requests_as_they_came() -> None:
    table = TimedCast()
    clients = [f"c{number}" for number in range(PIPELINE + 3, 0, -1)]
    for client in clients:
        table.now_ms += 1
        table.say(client, "r1", Request(sealed(client)))
    table.run()
    assert [done.client for name, done in table.outputs(Performed) if name == "r2"] == clients


@pytest.mark.parametrize(("waited_ms", "is_progress"), [(1_200, True), (1_201, False)])
def test_serving_others_is_progress_only_for_a_while(waited_ms: int, is_progress: bool) -> None:
    table = TimedCast()
    table.say("c2", "r2", Request(sealed("c2")))
    table.now_ms += waited_ms
    other = proposal(CLOCK.stamp(table.now_ms))
    table.say("r1", "r2", other)
    table.say("r3", "r2", Prepare(0, 1, other.digest))
    table.say("r3", "r2", Commit(0, 1, other.digest))
    effects = table.say("r1", "r2", Commit(0, 1, other.digest))
    assert table.outputs(Performed)
    assert any(type(effect) is SetTimer for effect in effects) == is_progress


@pytest.mark.parametrize(
    ("waited_ms", "has_tick", "is_progress"),
    [(6_000, False, True), (6_001, False, False), (1_201, True, False)],
)
def test_serving_a_queue_is_progress_for_longer_unless_a_tick_is_in_it(
    waited_ms: int, has_tick: bool, is_progress: bool
) -> None:
    table = TimedCast()
    for client in ("c1", "c2"):
        table.say(client, "r2", Request(sealed(client)))
    if has_tick:
        table.say("r2", "r2", Tick())
    table.now_ms += waited_ms
    first = proposal(CLOCK.stamp(table.now_ms))
    table.say("r1", "r2", first)
    table.say("r3", "r2", Prepare(0, 1, first.digest))
    table.say("r3", "r2", Commit(0, 1, first.digest))
    effects = table.say("r1", "r2", Commit(0, 1, first.digest))
    assert table.outputs(Performed)
    assert any(type(effect) is SetTimer for effect in effects) == is_progress


def test_a_tick_goes_to_the_head_of_the_queue() -> None:
    table = TimedCast()
    for number in range(PIPELINE + 3):
        table.say(f"c{number}", "r1", Request(sealed(f"c{number}")))
    table.now_ms += 1
    table.say("r1", "r1", Tick())
    table.run()
    served = [done.client for name, done in table.outputs(Performed) if name == "r2"]
    assert served.index("r1") == PIPELINE


def test_a_backup_forwards_a_request_again_before_it_suspects_the_primary() -> None:
    table = TimedCast()
    table.say("c1", "r2", Request(sealed()))
    assert {type(it.msg) for it in table.ring("r2", "status") if type(it) is Send} == {Status}
    table.now_ms += 200
    assert Send("r1", Request(sealed())) in table.ring("r2", "status")


def test_the_tick_of_a_replica_that_has_left_the_view_alone_is_ordered() -> None:
    """r2 is the primary of the view for which it waits, so it has nobody to send the tick to."""
    table = TimedCast()
    table.say("c1", "r2", Request(sealed()))
    table.ring("r2", "view")
    table.say("r2", "r2", Tick(b"format"))
    table.run()
    table.ring("r2", "status")
    table.run()
    assert [table.actors[name].view for name in GROUP.nodes] == [0, 1, 0, 0]
    served = {name for name, done in table.outputs(Performed) if done.client == "r2"}
    assert served >= {"r1", "r3", "r4"}


@pytest.mark.parametrize(("ahead", "view"), [(("r1",), 1), (("r1", "r3"), 0)])
def test_a_replica_that_is_behind_does_not_suspect_the_primary(
    ahead: tuple[NodeId, ...], view: int
) -> None:
    table = TimedCast()
    table.say("r2", "r2", Tick())
    for name in ahead:
        table.say(name, "r2", Checkpoint(16, b"state"))
    table.ring("r2", "view")
    assert table.actors["r2"].view == view


@pytest.mark.parametrize(
    "world", [early_expiry, ignored_ticks, starved_request, unverifiable_request]
)
def test_the_rules_hold_in_all_states(world: Callable[[], World]) -> None:
    result = check(world())
    assert (result.exit_code, result.stop_reason) == (0, None)


@pytest.mark.nightly
@pytest.mark.parametrize("margin_ms", [0, 3, 4, 5])
@pytest.mark.parametrize("start_ms", range(-4, 1))
def test_no_other_stamps_end_a_lease_early(start_ms: int, margin_ms: int) -> None:
    world = early_expiry(start_ms, margin_ms)
    result = check(msgspec.structs.replace(world, properties=world.properties[:1]))
    assert (result.exit_code, result.stop_reason) == (0, None)
