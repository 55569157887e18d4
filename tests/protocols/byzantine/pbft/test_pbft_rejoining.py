"""The rules that make forgotten votes harmless. The window is 4, and the interval 2."""

from typing import Any

import pytest
from msgspec.structs import replace

from protocols.byzantine.pbft.test_pbft import NODES, PA, A, cast, ordered, sends
from protocols.byzantine.pbft.test_pbft_served import served
from protocols.byzantine.pbft.test_pbft_view_change import ack, leaving, past_of
from quorate.kernel import Ignore, Map, Send
from quorate.properties.replication import Equivocation
from quorate.protocols.byzantine.pbft.messages import (
    Abstain,
    Checkpoint,
    Commit,
    NewView,
    Prepare,
    Request,
    Rescoped,
    Status,
    ViewChange,
    ViewStart,
    group_of,
)
from quorate.protocols.byzantine.pbft.new_view import bodies_of, choose
from quorate.protocols.byzantine.pbft.rejoining import (
    deciding_reporter,
    progress_of,
    voting_checkpoint,
)
from quorate.protocols.byzantine.pbft.state import Snapshot, Vote, digest
from support.protocols.manual_network import Cast

GROUP = served().processes[0].group
NOT_FROM_HOST = (Ignore("not from its host"),)


def abstaining(**settings: Any) -> Cast:
    """Four served replicas, of which r3 abstains."""
    table = Cast(served(**settings))
    table.say("r3", "r3", Abstain(True))
    return table


def at_checkpoint(node: str, seq: int, **more: Any) -> ViewChange:
    """The view change of a replica whose stable checkpoint is `seq`."""
    return leaving(node, stable=seq, checkpoints=((seq, digest(Snapshot(seq))),), **more)


def stabilize(table: Cast, node: str, seq: int) -> list[Send]:
    """Give a replica the checkpoint at `seq`, and let r1 and r4 announce the same one."""
    actor = table.actors[node]
    checkpoints = actor.checkpoints.put(seq, Snapshot(seq))
    table.actors[node] = replace(actor, state=Snapshot(seq), checkpoints=checkpoints)
    table.say("r1", node, Checkpoint(seq, digest(Snapshot(seq))))
    return sends(table.say("r4", node, Checkpoint(seq, digest(Snapshot(seq)))))


# When a new disk may vote.


@pytest.mark.parametrize(
    ("count", "reports", "expected"),
    [
        (4, {"r1": 0, "r2": 9}, None),
        (4, {"r1": 0, "r2": 9, "r4": 0}, "r2"),  # r1 may lie, and r4 may lag
        (7, {"r1": 0, "r2": 9, "r4": 0, "r5": 7}, None),
        (7, {"r1": 0, "r2": 9, "r4": 0, "r5": 7, "r6": 10**9}, "r6"),
        (7, {"r1": 0, "r2": 9, "r4": 0, "r5": 7, "r6": 10**9, "r7": 8}, "r2"),  # five without r6
    ],
)
def test_the_highest_report_of_the_lowest_quorum_decides(
    count: int, reports: dict[str, int], expected: str | None
) -> None:
    assert deciding_reporter(group_of(count, True, 2, 4, 0, True), reports) == expected


@pytest.mark.parametrize(("report", "expected"), [(0, 10), (1, 10), (2, 12), (2**64, 2**62 + 10)])
def test_a_new_disk_votes_at_the_first_checkpoint_beyond_two_windows(
    report: int, expected: int
) -> None:
    assert voting_checkpoint(GROUP, report) == expected


@pytest.mark.parametrize(
    "progress",
    [
        {"prepared": Map({2: Vote(0, PA)})},
        {"state": Snapshot(2)},
        {"checkpoints": Map({2: Snapshot(2)})},
    ],
)
def test_a_report_covers_what_is_prepared_executed_or_stable(progress: dict[str, Any]) -> None:
    assert progress_of(replace(cast().actors["r2"], **progress)) == 2


# Abstaining.


def test_a_replica_that_abstains_neither_counts_nor_sends_its_votes() -> None:
    """Each phase needs all three other replicas, where a voter would need only two of them."""
    table = abstaining()
    table.say("r1", "r3", ordered(A))
    table.say("r2", "r3", Prepare(0, 1, PA))
    assert not table.actors["r3"].prepared
    table.say("r4", "r3", Prepare(0, 1, PA))
    for node in ("r1", "r2", "r4"):
        assert table.actors["r3"].host.running is None
        table.say(node, "r3", Commit(0, 1, PA))
    assert table.actors["r3"].host.running == (A.content,)
    table.say("r4", "r3", Status(0, False, 0, 0, ()))
    assert not [sent for _, _, sent in table.sent if type(sent) in (Prepare, Commit)]


def test_a_primary_that_abstains_neither_proposes_nor_starts_its_view() -> None:
    """r1 is the primary of view 0. r2 runs on a copy that had left for view 1, which it leads."""
    table = Cast(served())
    table.say("c1", "r2", Request(A))
    table.ring("r2", "view")
    for node in ("r1", "r2"):
        table.say(node, node, Abstain(True))
    assert not sends(table.say("c1", "r1", Request(A)))
    for node in ("r3", "r4"):
        table.say(node, "r2", leaving(node, signed=True))
    assert not table.actors["r2"].leads


def test_a_replica_that_abstains_joins_a_view_change_only_once_it_votes() -> None:
    table = abstaining()
    table.say("c1", "r3", Request(A))
    assert table.ring("r3", "view") == (Ignore("abstains"),)
    for node in ("r1", "r4"):
        table.say(node, "r3", leaving(node))
    assert table.actors["r3"].leaving is None
    table.say("r3", "r3", Abstain(False))
    assert past_of(table, "r3").view == 1


def test_a_replica_that_votes_again_suspects_a_primary_that_ignores_a_request() -> None:
    table = abstaining()
    table.say("c1", "r3", Request(A))
    table.ring("r3", "view")
    table.say("r3", "r3", Abstain(False))
    table.ring("r3", "view")
    assert table.actors["r3"].leaving


@pytest.mark.parametrize("message", [Abstain(False), Rescoped()])
def test_only_the_host_is_believed(message: Any) -> None:
    assert abstaining().say("r1", "r3", message) == NOT_FROM_HOST


# Old view changes.


@pytest.mark.parametrize(("start", "counts"), [(4, True), (6, False)])
def test_a_view_change_counts_for_one_window_above_its_checkpoint(start: int, counts: bool) -> None:
    """r3's view change is from checkpoint 0. The paper's protocol counts it for any start."""
    bodies = bodies_of([at_checkpoint("r1", start), at_checkpoint("r2", start), leaving("r3")])
    expected = ViewStart(start, digest(Snapshot(start)))
    assert choose(GROUP, bodies) == (expected if counts else None)
    assert choose(replace(GROUP, served=False), bodies) == expected


def test_an_old_view_change_does_not_help_to_drop_a_prepared_batch() -> None:
    """The others suffice for the checkpoint. r1 is faulty, and r2 has missed batch 7, which r4 has
    committed with r1 and r3. If r3's former disk counted, three would have prepared nothing."""
    known = ((7, Vote(0, PA)),)
    r4 = at_checkpoint("r4", 6, prepared=known, pre_prepared=known)
    bodies = bodies_of([at_checkpoint("r1", 6), at_checkpoint("r2", 6), leaving("r3"), r4])
    assert choose(GROUP, bodies) is None


@pytest.mark.parametrize("is_served", [True, False])
def test_a_waiting_replica_signs_its_view_change_again_at_a_checkpoint(is_served: bool) -> None:
    table = Cast(served()) if is_served else cast()
    table.say("c1", "r3", Request(A))
    table.ring("r3", "view")
    renewed = [it.to for it in stabilize(table, "r3", 2) if type(it.msg) is ViewChange]
    assert renewed == (["r1", "r2", "r4"] if is_served else [])
    assert (past_of(table, "r3").view, past_of(table, "r3").stable) == (1, 2 * is_served)


def test_a_copy_signs_its_view_change_again_only_once_it_votes() -> None:
    table = abstaining()
    table.actors["r3"] = replace(table.actors["r3"], view=1, leaving=leaving("r3"))
    stabilize(table, "r3", 2)
    assert past_of(table, "r3").stable == 0
    table.say("r3", "r3", Abstain(False))
    assert past_of(table, "r3").stable == 2


def test_a_renewed_view_change_replaces_the_old_one_and_is_no_equivocation() -> None:
    """The old one arrives both before and after the renewed one."""
    table = Cast(served(signed=True))
    old = leaving("r3", signed=True)
    for change in (old, at_checkpoint("r3", 6, signed=True), old):
        table.say("r3", "r2", change)
    table.say("r4", "r2", at_checkpoint("r4", 6, signed=True))
    table.say("r1", "r2", at_checkpoint("r1", 6, signed=True))
    assert table.actors["r2"].view_start.seq == 6
    assert not table.outputs(Equivocation)


def test_the_acknowledgement_of_a_renewed_view_change_replaces_the_old_one() -> None:
    """With MACs, the primary r2 needs another replica's word for each view change."""
    table = Cast(served())
    table.say("r4", "r2", ack(leaving("r3")))
    for node, witness in (("r1", "r4"), ("r3", "r4"), ("r4", "r1")):
        table.say(node, "r2", at_checkpoint(node, 6))
        table.say(witness, "r2", ack(at_checkpoint(node, 6)))
    assert {to for _, to, sent in table.sent if type(sent) is NewView} == {*NODES} - {"r2"}


# A new scope.


def test_a_new_scope_ends_the_wait_for_requests() -> None:
    table = Cast(served(signed=True))
    table.say("r1", "r3", ordered(A))  # r3 cannot verify a MAC where signatures are required
    table.say("r4", "r3", leaving("r4", signed=True))
    table.actors["r3"] = replace(table.actors["r3"], pending=table.actors["r3"].pending.put(A))
    table.say("r3", "r3", Abstain(False))
    table.say("r3", "r3", Rescoped())
    r3 = table.actors["r3"]
    assert not any((r3.pending, r3.unverified, r3.view_changes.latest))
    assert ("r3", "view") not in table.timers


def test_a_replica_keeps_its_own_view_change_in_a_new_scope() -> None:
    """r2 has left view 0 alone. Two further view changes suffice for it to start view 1."""
    table = Cast(served())
    table.say("c1", "r2", Request(A))
    table.ring("r2", "view")
    table.say("r2", "r2", Rescoped())
    for node in ("r3", "r4"):
        table.say(node, "r2", leaving(node, signed=True))
    assert table.actors["r2"].leads
