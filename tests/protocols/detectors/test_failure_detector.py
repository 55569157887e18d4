"""Failure detectors: each rule of the node, what each variant guarantees, and detection time."""

import msgspec
import pytest

from quorate.kernel import (
    Change,
    Emit,
    Header,
    Ignore,
    Map,
    Persist,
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
    STEADY,
    Began,
    Suspected,
    Trusted,
    completeness,
    eventual_accuracy,
    notification,
    strong_accuracy,
)
from quorate.protocols import build_world
from quorate.protocols.detectors.failure_detector import (
    REST_MS,
    TRIES,
    Back,
    Node,
    Outdated,
    Patience,
    Ping,
    Pong,
    Watch,
    world,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task, campaign
from support.pins import pin

GROUP = Threshold(("n1", "n2"), 1)
UNHEARD = Watch()


def node(watch: Watch = UNHEARD, patience: Patience = Patience.GROWS, incarnation: int = 1) -> Node:
    return Node("n1", GROUP, patience, 10, incarnation=incarnation, watches=Map({"n2": watch}))


def asking(**fields: int) -> Watch:
    return Watch(**({"incarnation": 1, "number": 4, "tries": 1} | fields))  # type: ignore[arg-type]


def waits(ms: int) -> SetTimer:
    return SetTimer(("probe", "n2"), (ms, ms))


REST = SetTimer(("probe", "n2"), REST_MS)


def test_the_incarnation_is_on_disk_before_the_first_probe() -> None:
    after, effects = Node("n1", GROUP, Patience.GROWS, 10).step(Start())
    assert after == node(Watch(number=1, tries=1))
    record = Persist((Change("incarnation", 1),))
    assert effects == (record, Emit(Began(1)), Send("n2", Ping(1)), waits(10))


def test_a_restarted_node_says_that_it_is_back() -> None:
    before = node(incarnation=1).restart(Node("n1", GROUP, Patience.GROWS, 10))
    after, effects = before.step(Start(recovered=True))
    assert (after.incarnation, after.watches) == (2, Map({"n2": Watch(number=1, tries=1)}))
    assert Send("n2", Back(2)) in effects


def test_the_reply_to_a_ping_has_the_incarnation() -> None:
    before = node(incarnation=3)
    assert before.step(Receive("n2", Ping(7))) == (before, (Send("n2", Pong(7, 3)),))


def test_the_first_response_tells_the_incarnation_of_the_other() -> None:
    after, effects = node(Watch(number=1, tries=1)).step(Receive("n2", Pong(1, 5)))
    assert after == node(Watch(incarnation=5, number=1, answered=1))
    assert effects == (Emit(Trusted("n2", 5)), REST)


def test_a_node_that_responded_is_probed_again_later() -> None:
    after, effects = node(asking(tries=0)).step(Timeout(("probe", "n2")))
    assert after == node(asking(number=5))
    assert effects == (Send("n2", Ping(5)), waits(10))


def test_a_node_is_suspected_after_all_retries_of_a_probe() -> None:
    detector, pings = node(asking(answered=8)), 1
    while True:
        detector, effects = detector.step(Timeout(("probe", "n2")))
        if effects != (Send("n2", Ping(4)), waits(10)):
            break
        pings += 1
    assert pings == TRIES
    assert effects == (Emit(Suspected("n2", 1)), REST)
    assert detector == node(asking(tries=0, suspected=True, answered=0))
    assert (detector.suspects("n2"), detector.steady("n2")) == (True, 0)


def test_a_response_to_any_retry_counts() -> None:
    after, effects = node(asking(tries=TRIES)).step(Receive("n2", Pong(4, 1)))
    assert (after, effects) == (node(asking(tries=0, answered=1)), (REST,))


def test_a_late_response_ends_the_suspicion_and_doubles_the_timeout() -> None:
    before = node(asking(tries=0, suspected=True))
    after, effects = before.step(Receive("n2", Pong(4, 1)))
    assert after == node(asking(tries=0, mistakes=1))
    assert effects == (Emit(Trusted("n2", 1)), Ignore("not the current probe"))
    for mistakes in range(5):
        _, effects = node(asking(tries=0, mistakes=mistakes)).step(Timeout(("probe", "n2")))
        assert waits(10 * 2**mistakes) in effects


def test_a_fixed_timeout_does_not_change() -> None:
    _, effects = node(asking(tries=0, mistakes=3), Patience.FIXED).step(Timeout(("probe", "n2")))
    assert waits(10) in effects


def test_a_node_with_endless_patience_probes_forever() -> None:
    before = node(asking(tries=TRIES), Patience.ENDLESS)
    assert before.step(Timeout(("probe", "n2"))) == (before, (Send("n2", Ping(4)), waits(10)))


def test_a_restart_is_reported_even_if_nobody_noticed_the_crash() -> None:
    for message in (Back(2), Pong(3, 2)):
        after, effects = node(asking()).step(Receive("n2", message))
        assert effects[:2] == (Emit(Suspected("n2", 1)), Emit(Trusted("n2", 2)))
        assert after == node(asking(incarnation=2))


def test_a_suspicion_before_a_restart_was_no_mistake() -> None:
    after, effects = node(asking(suspected=True)).step(Receive("n2", Back(2)))
    assert (after, effects) == (node(asking(incarnation=2)), (Emit(Trusted("n2", 2)),))


def test_responses_of_an_earlier_incarnation_are_ignored() -> None:
    before = node(asking(incarnation=2, suspected=True))
    effects = Send("n2", Outdated(2)), Ignore("an earlier incarnation")
    assert before.step(Receive("n2", Pong(4, 1))) == (before, effects)
    assert before.step(Receive("n2", Back(2))) == (before, (Ignore("already heard"),))


def test_a_response_to_an_earlier_probe_is_ignored() -> None:
    before = node(asking())
    assert before.step(Receive("n2", Pong(3, 1))) == (before, (Ignore("not the current probe"),))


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
RETURNS = {"stop_rate": 0, "bit_rot": 0, "misdirected": 0}  # every node does this in the end


@pytest.mark.nightly
def test_a_growing_timeout_is_complete_and_eventually_accurate() -> None:
    for settings in ({"nodes": 5}, {"wait_ms": 1}):
        task = Task(protocol="failure_detector", settings=settings, fault_settings=SHORT)
        result = campaign(task, first=0, count=40)
        assert (result.failures, result.bounded) == ((), 0)


def test_the_accurate_variant_is_accurate_in_every_schedule() -> None:
    settings = {"nodes": 2, "probes": 2, "crashes": 1}
    base = only(build_world("failure_detector", "accurate", settings), strong_accuracy)
    result = check(base)
    assert result.exit_code == 0
    pin("as it was", result, distinct=9_519, transitions=66_421, depth=18)


@pytest.mark.nightly
def test_the_accurate_variant_loses_only_completeness() -> None:
    base = build_world("failure_detector", "accurate")
    assert broken(only(base, strong_accuracy, notification), 50, **SHORT) == {}
    lost = broken(only(base, completeness), 50, **SHORT)
    assert set(lost) == {completeness.name}


def test_the_accurate_variant_is_complete_if_all_nodes_return() -> None:
    base = only(build_world("failure_detector", "accurate"), completeness)
    assert broken(base, 50, **RETURNS, **SHORT) == {}


@pytest.mark.nightly
def test_the_live_variant_is_complete_but_never_accurate() -> None:
    base = build_world("failure_detector", "live")
    assert broken(only(base, completeness, notification), 50, **SHORT) == {}
    lost = broken(only(base, eventual_accuracy), 20, **RETURNS, **SHORT)
    assert lost == {eventual_accuracy.name: 20}


def test_a_timeout_above_the_longest_delay_is_eventually_accurate() -> None:
    base = build_world("failure_detector", "live", {"wait_ms": 20})
    assert broken(only(base, eventual_accuracy), 50, **SHORT) == {}


def test_the_live_variant_suspects_a_slow_node() -> None:
    settings = {"nodes": 2, "probes": 1}
    result = check(only(build_world("failure_detector", "live", settings), strong_accuracy))
    assert result.violation is not None
    assert result.violation.trace is not None
    # At most two starts, and a timeout for each try; one start is enough.
    assert len(result.violation.trace.records) == 1 + TRIES + 1


@pytest.mark.parametrize("wait_ms", [10, 40])
@pytest.mark.parametrize("count", [4, pytest.param(20, marks=pytest.mark.nightly)])
def test_a_stopped_node_is_suspected_within_the_detection_time(wait_ms: int, count: int) -> None:
    """Chen, Toueg and Aguilera's detection time, without faults but this one."""
    base = only(world(2, Patience.GROWS, wait_ms), completeness)
    header = Header(protocol="failure_detector", executor="sim")
    faults = Faults(stop_rate=0.5, mid_step=0, survivable=True, unsafe_ms=20_000)
    seen = 0
    for seed in range(count):
        trace = simulate(base, seed=seed, faults=faults, header=header).trace
        assert trace is not None
        gone = [r.at_us for r in trace.records if "crash" in r.line]
        suspected = [r.at_us for r in trace.records if "! Suspected" in r.line]
        if gone and suspected:
            seen += 1
            assert 0 < suspected[0] - gone[0] <= (REST_MS[1] + TRIES * wait_ms) * 1000 + 4_000
    assert seen


def test_one_probe_of_two_nodes_in_every_schedule_with_a_crash() -> None:
    result = check(build_world("failure_detector", "small"))
    assert result.exit_code == 0
    pin("as it was", result, distinct=7_604, transitions=35_591, depth=20)


def test_a_node_is_steady_after_enough_successful_probes() -> None:
    after = node(asking(answered=STEADY - 1)).step(Receive("n2", Pong(4, 1)))[0]
    assert after.steady("n2") == STEADY


def test_an_unknown_node_is_not_monitored() -> None:
    started, _ = Node("n1", GROUP, Patience.GROWS, 10).step(Start())
    assert started.step(Receive("n9", Pong(1, 1))) == (started, (Ignore("an unknown node"),))
