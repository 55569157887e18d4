"""Runs without randomness: faults occur exactly where specified, or the run is refused."""

import re

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import World
from quorate.properties.commit import ending
from quorate.protocols import build_world
from quorate.protocols.commit.gray_lamport_commit import INQUIRE_MS
from quorate.workbench.sim.fault_script import (
    Crash,
    Delivery,
    Fault,
    Moment,
    Partition,
    Pause,
    ScriptedRun,
    run_scripted,
)

WORLD = build_world("gray_lamport_commit", settings={"participants": 2})
COMMITS = Moment(node="tm", event="commit")


def ran(*faults: Fault, world: World = WORLD) -> ScriptedRun:
    return run_scripted(world, faults)


def lines(run: ScriptedRun, node: str) -> list[str]:
    return [record.line.partition(" | ")[0] for record in run.trace.records if record.node == node]


def times_ms(run: ScriptedRun, line: str) -> list[int]:
    return [r.at_us // 1_000 for r in run.trace.records if r.line.startswith(line)]


def test_two_runs_are_identical() -> None:
    assert ran().trace == ran().trace
    assert (ending(ran().monitor.global_state()), ran().changed_ms) == ("commits", 4)


def test_steps_and_messages_have_the_names_that_faults_use() -> None:
    quiet = ran()
    assert (COMMITS, 2) in quiet.steps
    assert (
        Delivery(arrives_ms=(1,), message="Prepared", src="rm2", to="tm", nth=1) in quiet.messages
    )
    assert len(quiet.messages) == 3 * 2 - 1


@pytest.mark.parametrize(
    ("down", "told"),
    [
        (Crash(at=COMMITS, before=True), 0),
        (Crash(at=COMMITS, sent=0), 0),
        (Crash(at=COMMITS, sent=1), 1),
        (Crash(at=COMMITS), 2),
    ],
)
def test_a_node_can_crash_before_during_and_after_a_step(down: Crash, told: int) -> None:
    run = ran(down)
    assert len([fate for fate in run.messages if fate.message == "Commit"]) == told
    assert "crash" in lines(run, "tm")[-1]


def test_the_writes_of_a_step_survive_a_crash_within_it() -> None:
    back = Crash(at=COMMITS, sent=0, restart_ms=100)
    assert ending(ran(back).monitor.global_state()) == "commits"
    assert times_ms(ran(back), "tm restart") == [103]
    lost = Crash(at=COMMITS, sent=0, restart_ms=100, loses_disk=True)
    # Only the coordinator itself had committed; now it presumes abort.
    assert ran(lost).monitor.broken >= {"AC2 stability"}


def test_a_paused_node_later_handles_all_messages_in_order() -> None:
    run = ran(Pause(at=Moment(node="rm1", event="prepare"), pause_ms=500))
    assert lines(run, "rm1")[2:] == ["rm1 ← tm Commit()"]  # this ended its timer
    assert times_ms(run, "rm1 ← tm Commit") == [500]


def test_a_message_can_be_lost_late_or_duplicated() -> None:
    def commits(*arrives_ms: int) -> list[int]:
        fate = Delivery(arrives_ms=arrives_ms, message="Commit", to="rm1", nth=1)
        return times_ms(ran(fate), "rm1 ← tm Commit")

    assert commits(1, 7) == [4, 10]
    assert commits(2) == [5]
    assert commits() == [sum(INQUIRE_MS) // 2 + 2]  # after its inquiry


def test_a_partition_cuts_both_directions_or_one() -> None:
    alone = frozenset({"rm1"})
    cut = ran(Partition(side=alone, since_ms=3))
    assert times_ms(cut, "rm1 ←") == []
    assert times_ms(cut, "tm ← rm1") == [1]
    healed = ran(Partition(side=alone, since_ms=3, until_ms=1_000))
    assert min(times_ms(healed, "rm1 ← tm Commit")) > 1_000
    one_way = ran(Partition(side=frozenset({"rm2"}), one_way=True))
    assert times_ms(one_way, "rm2 ← tm Prepare") != []
    assert times_ms(one_way, "tm ← rm2") == []


def test_a_late_message_is_overtaken_unless_the_link_is_ordered() -> None:
    late = Delivery(arrives_ms=(900,), message="Prepare", to="rm2")
    for in_order, first in ((False, "Abort"), (True, "Prepare")):
        run = ran(msgspec.structs.replace(late, in_order=in_order))
        assert lines(run, "rm2")[1] == f"rm2 ← tm {first}()"


@pytest.mark.parametrize(
    "fault",
    [
        Crash(at=Moment(node="tm", event="Prepared", nth=9)),
        Pause(at=Moment(node="nobody", event="start"), pause_ms=1),
        Delivery(arrives_ms=(), message="Prepare", to="rm1"),
        Crash(at=COMMITS, sent=2),
    ],
)
def test_a_fault_that_never_happens_is_rejected(fault: Fault) -> None:
    with pytest.raises(UsageError, match=re.escape(str(fault))):
        ran(fault)


def test_a_world_with_clocks_is_rejected() -> None:
    with pytest.raises(UsageError, match="Timed"):
        ran(world=build_world("lease"))
