"""Scenarios: acts happen as specified, and each built-in scenario shows what it claims."""

import operator
from pathlib import Path
from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.kernel import Crash, Header, Receive, Start, World
from quorate.kernel.events import core
from quorate.properties.register import atomic
from quorate.protocols import build_world, names
from quorate.workbench.sim import Faults, SimulationResult, replay, simulate
from quorate.workbench.sim.fault_schedule import Act, Action, read_scenario
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.studies.scenarios.builtin import (
    BUILTINS,
    DUELS,
    LEADER,
    find_scenario,
    scenarios_of,
)
from quorate.workbench.studies.two_generals import GENERALS, chain, groups, histories, patterns
from support.workbench.sim.toys import HEADER, Counter, Sender, pings, records, toy_world

STEADY = toy_world(Sender("s", ("c", "d"), count=100, every_ms=10), Counter("c"), Counter("d"))
KNOBS: dict[str, Any] = {"delay_us": (1_000, 1_000), "unsafe_ms": 2_000}


def acted(*acts: Act, world: World = STEADY, **knobs: Any) -> SimulationResult:
    return simulate(world, seed=0, faults=Faults(**KNOBS | knobs), header=HEADER, acts=acts)


def notes(outcome: SimulationResult) -> list[tuple[int, str]]:
    assert outcome.trace is not None
    return [(note.at_us, note.note) for note in outcome.trace.notes]


# Acts.


def test_a_partition_lasts_until_it_is_healed() -> None:
    outcome = acted(
        Act(do=Action.PARTITION, at_ms=205, sides=(("c",), ("rest",))),
        Act(do=Action.HEAL, at_ms=405),
    )
    assert pings(outcome, "c") == [*range(1, 21), *range(41, 101)]
    assert pings(outcome, "d") == list(range(1, 101))
    assert notes(outcome) == [
        (205_000, "partition: s d | c"),
        (405_000, "all links work again"),
    ]


def test_rest_may_be_on_a_side_with_other_nodes() -> None:
    outcome = acted(Act(do=Action.PARTITION, at_ms=205, sides=(("c",), ("d", "rest"))))
    assert notes(outcome)[0] == (205_000, "partition: s d | c")


def test_a_crash_lasts_until_a_restart_and_a_stop_forever() -> None:
    outcome = acted(
        Act(do=Action.CRASH, at_ms=205, nodes=("c",)),
        Act(do=Action.STOP, at_ms=205, nodes=("d",)),
        Act(do=Action.RESTART, at_ms=405, nodes=("c",)),
        down_ms=(100, 100),
    )
    assert pings(outcome, "c") == [*range(1, 21), *range(41, 101)]
    assert pings(outcome, "d") == list(range(1, 21))
    assert [r.at_us for r in records(outcome, "c", Start)] == [0, 405_000]


def test_an_act_happens_at_its_time_even_if_nothing_else_does() -> None:
    outcome = acted(Act(do=Action.CRASH, at_ms=1_500, nodes=("c",)), world=toy_world(Counter("c")))
    assert [r.at_us for r in records(outcome, "c", Crash)] == [1_500_000]


def test_a_crashed_node_that_stops_never_returns() -> None:
    outcome = acted(
        Act(do=Action.CRASH, at_ms=205, nodes=("c",)),
        Act(do=Action.RESTART, at_ms=305, nodes=("c",)),
        Act(do=Action.STOP, at_ms=405, nodes=("c",)),
        down_ms=(500, 500),
    )
    assert [r.at_us for r in records(outcome, "c", Start)] == [0, 305_000]


def test_a_pause_delays_everything_until_it_ends() -> None:
    outcome = acted(
        Act(do=Action.PAUSE, at_ms=205, nodes=("c",)),
        Act(do=Action.RESUME, at_ms=405, nodes=("c",)),
    )
    assert pings(outcome, "c") == list(range(1, 101))
    late = [r.at_us for r in records(outcome, "c", Receive)][20:40]
    assert set(late) == {405_000}


def test_an_act_may_wait_for_a_message_and_affect_its_sender_or_receiver() -> None:
    outcome = acted(
        Act(do=Action.CRASH, at_ms=300, once="Ping", nodes=("receiver",), says="{nodes} is struck"),
        Act(do=Action.PAUSE, once="Pong", nodes=("sender", "receiver"), says="and {nodes}"),
    )
    assert outcome.trace is not None
    crash = next(r for r in outcome.trace.records if isinstance(r.event, Crash))
    assert (crash.node, crash.at_us) == ("c", 301_000)
    assert notes(outcome) == [(301_000, "c is struck"), (302_000, "and c and s")]


def test_acts_after_an_impossible_one_do_not_happen() -> None:
    outcome = acted(
        Act(do=Action.CRASH, once="Nothing", nodes=("sender",)), Act(do=Action.STOP, nodes=("c",))
    )
    assert notes(outcome) == [(2_000_000, "no Nothing arrives: no crash")]
    assert pings(outcome, "c") == list(range(1, 101))


@pytest.mark.parametrize(
    ("act", "text"),
    [
        (Act(do=Action.STOP, nodes=("x",)), "stop .*'x'.* s, c, d"),
        (Act(do=Action.STOP, nodes=("sender",)), "'sender'.* s, c, d.*`once`"),
        (Act(do=Action.PARTITION, sides=(("s",), ("y",))), "partition .*'y'.* s, c, d"),
        (Act(do=Action.PARTITION, sides=(("s",),)), "partition .*sides ="),
        (Act(do=Action.STOP, nodes=("rest",)), "stop .*'rest'.* s, c, d"),
        (Act(do=Action.STOP), "stop .*nodes ="),
    ],
)
def test_an_unknown_node_is_named(act: Act, text: str) -> None:
    with pytest.raises(UsageError, match=text):
        acted(act)


FILE = """
name = "mine"
shows = "one node stops"

[settings]
drop = 0.1

[[acts]]
do = "stop"
at_ms = 10
once = "Promise"
nodes = ["receiver"]
says = "{nodes} stops"
"""


def test_a_scenario_may_be_a_file(tmp_path: Path) -> None:
    path = tmp_path / "mine.toml"
    path.write_text(FILE)
    scenario = read_scenario(path)
    assert scenario.settings == {"drop": 0.1}
    assert scenario.acts == (
        Act(do=Action.STOP, at_ms=10, once="Promise", nodes=("receiver",), says="{nodes} stops"),
    )


@pytest.mark.parametrize(
    ("name", "text", "problem"),
    [
        ("a.toml", "name = 3", r"a\.toml .*name"),
        ("a.toml", 'name = "a"\nshows = "b"\nact = []', "unknown field `act`"),
        ("a.json", "{", r"a\.json "),
        ("none.toml", None, r"none\.toml"),
    ],
)
def test_a_file_that_is_not_a_scenario_is_rejected(
    tmp_path: Path, name: str, text: str | None, problem: str
) -> None:
    if text is not None:
        (tmp_path / name).write_text(text)
    with pytest.raises(UsageError, match=problem):
        read_scenario(tmp_path / name)


# Built-in scenarios.


def played(protocol: str, name: str, seed: int = 0, **more: Any) -> SimulationResult:
    built = build_world(protocol)
    scenario = find_scenario(name, protocol, built)
    faults = Faults().with_settings({**scenario.settings, **more})
    header = Header(protocol=protocol, executor="sim")
    outcome = simulate(built, seed=seed, faults=faults, header=header, acts=scenario.acts)
    assert outcome.trace is not None
    assert replay(built, outcome.trace).difference is None
    return outcome


@pytest.mark.parametrize("protocol", ["three_phase_commit", "pbft_normal_case"])
def test_a_protocol_that_assumes_delivery_is_not_partitioned(protocol: str) -> None:
    with pytest.raises(UsageError, match="'partition-and-heal' for this protocol"):
        find_scenario("partition-and-heal", protocol, build_world(protocol))


QUICK = [
    (protocol, each.name)
    for protocol in names()
    for each in scenarios_of(protocol, build_world(protocol))
    if each.name != "topology-deadlock"
]


@pytest.mark.nightly(
    except_for=[
        "paxos-duelling-leaders",
        "multi_paxos-leader-crash",
        "pbft-partition-and-heal",
        "read_one_write_all-split-brain",
        "bank-cash-machine",
    ]
)
@pytest.mark.parametrize(("protocol", "name"), QUICK)
def test_every_act_happens_and_all_properties_hold(protocol: str, name: str) -> None:
    outcome = played(protocol, name)
    assert outcome.violated is None
    said = [act.says for act in find_scenario(name, protocol, build_world(protocol)).acts]
    told = [text for _, text in notes(outcome)]
    assert not any("arrives: no" in text for text in told)
    assert len(told) >= len([text for text in said if text])


def test_a_side_without_a_quorum_decides_nothing_during_a_partition() -> None:
    outcome = played("multi_paxos", "partition-and-heal")
    assert outcome.trace is not None
    decided = {n: [] for n in ("n1", "n2", "n3")}
    for record in outcome.trace.records:
        if "! Decided" in record.line:
            decided[record.node].append(record.at_us)
    apart, whole = notes(outcome)[0][0], 3_000_000
    assert min(decided["n1"]) > whole
    assert apart < min(decided["n2"]) < whole


@pytest.mark.parametrize("seed", range(5))
def test_duelling_leaders_keep_each_other_from_deciding(seed: int) -> None:
    outcome = played("paxos", "duelling-leaders", seed)
    assert outcome.trace is not None
    over, text = notes(outcome)[-1]
    assert text.startswith("No node has failed, and nothing is decided.")
    decided = [r.at_us for r in outcome.trace.records if "! Decided" in r.line]
    assert min(decided) > over
    before = [r for r in outcome.trace.records if r.at_us < over]
    started = {r.line for r in before if "timeout retry" in r.line and " Prepare(" in r.line}
    assert len(started) >= DUELS


@pytest.mark.parametrize("protocol", LEADER)
def test_what_a_crashed_leader_began_is_completed(protocol: str) -> None:
    outcome = played(protocol, "leader-crash")
    assert outcome.trace is not None
    crash = next(r for r in outcome.trace.records if isinstance(r.event, Crash))
    (first, said), *_ = notes(outcome)
    assert said == f"{crash.node} leads, and crashes."
    assert crash.at_us == first
    assert outcome.violated is None


@pytest.mark.parametrize("protocol", ["ben_or", "multi_paxos", "reliable_link"])
def test_links_in_a_ring_deadlock_when_they_block_and_do_not_when_they_drop(protocol: str) -> None:
    for seed in range(20):
        outcome = played(protocol, "topology-deadlock", seed)
        if outcome.violated is not None:
            assert outcome.violated.startswith(f"{NO_DEADLOCK} (link ")
            assert played(protocol, "topology-deadlock", seed, link_full="drop").violated is None
            return
    pytest.fail("no deadlock in 20 seeds")


def test_a_split_brain_needs_disjoint_quorums() -> None:
    violated = [played("read_one_write_all", "split-brain", seed).violated for seed in range(10)]
    assert atomic.name in violated
    voting = build_world("read_one_write_all", settings={"votes": 2})
    scenario = find_scenario("split-brain", "read_one_write_all", voting)
    assert not scenario.violates
    assert acted(*scenario.acts, world=voting, unsafe_ms=4_000).violated is None


def test_a_scenario_that_does_not_exist_or_does_not_fit_is_rejected() -> None:
    built = build_world("paxos")
    with pytest.raises(UsageError, match=r"'war'.*: partition-and"):
        find_scenario("war", "paxos", built)
    with pytest.raises(UsageError, match="'two-generals'"):
        find_scenario("two-generals", "paxos", built)
    everywhere = (scenarios_of(name, build_world(name)) for name in names())
    assert {each.name for some in everywhere for each in some} == {b.name for b in BUILTINS}


# Two generals.


def test_one_general_attacks_alone_when_the_last_letter_is_lost() -> None:
    outcome = played("two_generals", "two-generals")
    assert outcome.reached == ("one attacks alone",)
    assert outcome.trace is not None
    letters = [r for r in outcome.trace.records if isinstance(core(r.event), Receive)]
    assert len(letters) == 4 - 1


@pytest.mark.parametrize("rounds", range(1, 6))
def test_no_rule_can_coordinate_both_generals(rounds: int) -> None:
    every = list(patterns(rounds))
    assert len(set(every)) == 4**rounds
    assert groups(every) == 1


def test_if_some_losses_are_impossible_a_rule_exists() -> None:
    # Either nothing is lost or everything, and both know which; or the first letters always arrive.
    for rounds in range(1, 5):
        whole, none = ((True, True),) * rounds, ((False, False),) * rounds
        assert groups([whole, none]) == 2
    assert groups(p for p in patterns(3) if p[0] == (True, True)) == 1
    assert groups(p for p in patterns(3) if all(a == b for a, b in p)) > 1


@pytest.mark.parametrize("rounds", range(1, 8))
def test_a_chain_of_runs_connects_all_letters_delivered_to_none(rounds: int) -> None:
    steps = chain(rounds)
    assert len(steps) == 2 * rounds
    assert steps[0].more == ((True, True),) * rounds
    assert steps[-1].less == ((False, False),) * rounds
    for step in steps:
        blind = GENERALS.index(step.by)
        assert histories(step.more)[blind] == histories(step.less)[blind]
        assert histories(step.more)[1 - blind] != histories(step.less)[1 - blind]
        letters = [[arrives for each in run for arrives in each] for run in (step.more, step.less)]
        assert sum(map(operator.ne, *letters, strict=False)) == 1
