"""Heartbeats: each rule of the node, and what each variant guarantees."""

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Emit,
    Ignore,
    Map,
    Property,
    Receive,
    Send,
    SetTimer,
    Start,
    Threshold,
    Timeout,
    World,
)
from quorate.properties.detection import (
    Suspected,
    Trusted,
    completeness,
    eventual_accuracy,
    notification,
    strong_accuracy,
)
from quorate.protocols import build_world
from quorate.protocols.detectors.failure_detector import Back, Patience, Watch
from quorate.protocols.detectors.heartbeat import BEAT, BEAT_MS, Beat, Node, world
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task, campaign
from support.pins import pin

GROUP = Threshold(("n1", "n2"), 1)
HEARD = Watch(incarnation=1, number=4, answered=4)


def node(watch: Watch = HEARD, patience: Patience = Patience.GROWS, **fields: int) -> Node:
    state = {"incarnation": 1, "beats": 6} | fields
    return Node("n1", GROUP, patience, 10, watches=Map({"n2": watch}), **state)  # type: ignore[arg-type]


def waits(ms: int) -> SetTimer:
    return SetTimer(("silence", "n2"), (ms, ms))


def test_a_node_starts_with_a_heartbeat_and_announces_a_restart() -> None:
    initial = Node("n1", GROUP, Patience.GROWS, 10)
    for before, said in ((initial, ()), (node().restart(initial), (Send("n2", Back(2)),))):
        after, effects = before.step(Start())
        assert after == node(Watch(), incarnation=before.incarnation + 1, beats=1)
        beat = (Send("n2", Beat(1, after.incarnation)), SetTimer(BEAT, BEAT_MS), waits(10))
        assert effects[2:] == (*said, *beat)


def test_heartbeats_are_numbered_and_repeated() -> None:
    after, effects = node().step(Timeout(BEAT))
    assert after == node(beats=7)
    assert effects == (Send("n2", Beat(7, 1)), SetTimer(BEAT, BEAT_MS))


def test_no_heartbeat_follows_the_last_one() -> None:
    _, effects = node(beats_max=7).step(Timeout(BEAT))
    assert effects == (Send("n2", Beat(7, 1)),)


def test_a_heartbeat_in_time_postpones_the_suspicion() -> None:
    after, effects = node().step(Receive("n2", Beat(5, 1)))
    assert after == node(Watch(incarnation=1, number=5, answered=5))
    assert effects == (waits(10),)


def test_a_silent_node_is_suspected() -> None:
    after, effects = node().step(Timeout(("silence", "n2")))
    assert after == node(Watch(incarnation=1, number=4, suspected=True))
    assert effects == (Emit(Suspected("n2", 1)),)


def test_a_late_heartbeat_ends_the_suspicion_and_doubles_the_timeout() -> None:
    before = node(Watch(incarnation=1, number=4, mistakes=2, suspected=True))
    after, effects = before.step(Receive("n2", Beat(5, 1)))
    assert after == node(Watch(incarnation=1, number=5, mistakes=3, answered=1))
    assert effects == (Emit(Trusted("n2", 1)), waits(80))


@pytest.mark.parametrize(
    ("beat", "why"), [(Beat(9, 0), "an earlier incarnation"), (Beat(4, 1), "an earlier heartbeat")]
)
def test_outdated_heartbeats_are_ignored(beat: Beat, why: str) -> None:
    assert node().step(Receive("n2", beat)) == (node(), (Ignore(why),))


def test_a_heartbeat_of_a_later_incarnation_reports_the_crash() -> None:
    after, effects = node().step(Receive("n2", Beat(1, 3)))
    assert after == node(Watch(incarnation=3, number=1, answered=5))
    assert effects == (Emit(Suspected("n2", 1)), Emit(Trusted("n2", 3)), waits(10))


def test_a_restarted_node_is_trusted_and_its_heartbeats_count_from_scratch() -> None:
    after, effects = node(Watch(incarnation=1, number=156, suspected=True)).step(
        Receive("n2", Back(2))
    )
    assert after == node(Watch(incarnation=2))
    assert effects == (Emit(Trusted("n2", 2)), waits(10))
    after, _ = after.step(Receive("n2", Beat(1, 2)))
    assert after == node(Watch(incarnation=2, number=1, answered=1))
    late = after.step(Receive("n2", Back(2)))
    assert late == (after, (Ignore("already heard"),))


def test_endless_patience_sets_no_timeout() -> None:
    _, effects = node(patience=Patience.ENDLESS).step(Receive("n2", Beat(5, 1)))
    assert effects == ()


# As a whole.


def only(base: World, *properties: Property) -> World:
    return msgspec.structs.replace(base, properties=properties)


def broken(base: World, seeds: int, **knobs: int) -> dict[str, int]:
    """How often each property was violated."""
    found: dict[str, int] = {}
    for seed in range(seeds):
        name = simulate(base, seed=seed, faults=Faults.swarm(seed, **knobs)).violated
        if name is not None:
            found[name] = found.get(name, 0) + 1
    return found


SHORT = {"unsafe_ms": 2_000, "heal_ms": 10_000}


def test_a_growing_timeout_is_complete_and_eventually_accurate() -> None:
    task = Task(protocol="heartbeat", settings={"wait_ms": 5}, fault_settings=SHORT)
    result = campaign(task, first=0, count=40)
    assert (result.failures, result.bounded) == ((), 0)


def test_the_accurate_variant_loses_only_completeness() -> None:
    base = build_world("heartbeat", "accurate")
    assert broken(only(base, strong_accuracy, notification), 40, **SHORT) == {}
    assert set(broken(only(base, completeness), 40, **SHORT)) == {completeness.name}


def test_the_live_variant_is_complete_but_never_accurate() -> None:
    base = build_world("heartbeat", "live")
    assert broken(only(base, completeness, notification), 40, **SHORT) == {}
    lost = broken(only(base, eventual_accuracy), 10, stop_rate=0, bit_rot=0, misdirected=0, **SHORT)
    assert lost == {eventual_accuracy.name: 10}


def test_a_timeout_above_interval_and_delay_is_accurate_if_synchronous() -> None:
    for wait_ms, expected in ((BEAT_MS[1] + 2, 0), (BEAT_MS[1] - 10, 10)):
        base = only(build_world("heartbeat", "live", {"wait_ms": wait_ms}), strong_accuracy)
        runs = [simulate(base, seed=seed, faults=Faults(unsafe_ms=5_000)) for seed in range(10)]
        assert sum(run.violated == strong_accuracy.name for run in runs) == expected


def test_two_heartbeats_of_two_nodes_in_every_schedule_with_a_crash() -> None:
    result = check(build_world("heartbeat", "small"))
    assert result.exit_code == 0
    pin("as it was", result, distinct=77_860, transitions=262_431, depth=23)


def test_the_accurate_variant_is_accurate_in_every_schedule() -> None:
    settings = {"nodes": 2, "beats": 2, "crashes": 1}
    result = check(only(build_world("heartbeat", "accurate", settings), strong_accuracy))
    assert result.exit_code == 0
    pin("as it was", result, distinct=1_116, transitions=3_147, depth=12)


def test_a_timeout_of_zero_is_rejected() -> None:
    for name in ("failure_detector", "heartbeat"):
        for wait_ms in (0, -5):
            with pytest.raises(UsageError, match=rf"wait_ms.* {wait_ms}$"):
                build_world(name, settings={"wait_ms": wait_ms})


def test_the_world_has_the_requested_number_of_nodes() -> None:
    assert [process.me for process in world(4).processes] == ["n1", "n2", "n3", "n4"]


def test_an_unknown_node_is_not_monitored() -> None:
    started, _ = Node("n1", GROUP, Patience.GROWS, 10).step(Start())
    assert started.step(Receive("n9", Beat(1, 1))) == (started, (Ignore("an unknown node"),))
