"""Disk faults: their effects, their detection during recovery, and the result without detection."""

import contextlib
import random
from itertools import combinations
from typing import Any

import pytest

from quorate.errors import StorageError, UsageError
from quorate.kernel import Actor, Crash, Lazy, Map, Message, Receive, Stable, Start
from quorate.kernel import Context as Ctx
from quorate.protocols import build_world
from quorate.workbench.sim import Faults, SimulationResult
from quorate.workbench.sim.campaigns import Task, campaign, run_seeds
from quorate.workbench.sim.disk import SimDisk, _Log
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.fault_budget import FaultBudget
from quorate.workbench.sim.node import SimNode
from support.workbench.sim.toys import Counter, Sender, crashes, pings, run, toy_world

# The bytes.


class Put(Message, frozen=True):
    key: int
    value: str


class Store(Actor):
    """Keeps a map on disk, and an unforced count of requests."""

    kept: Stable[Map[int, str]] = Map()
    asked: Lazy[int] = 0

    def on_put(self, ctx: Ctx, src: str, m: Put) -> None:
        if m.value:
            self.kept = self.kept.put(m.key, m.value)
        self.asked += 1


def test_any_number_of_steps_may_remain_unforced() -> None:
    disk, store = SimDisk(Store("s"), Faults(), random.Random(0)), Store("s")
    for _ in range(70_000):
        store, effects = store.step(Receive("a", Put(1, "")))
        disk.note(effects)
    assert disk.recover(0, 70_000, False) == store


class Unsure(Actor):
    kept: Stable[Map[int, str] | None] = None


def test_a_durable_map_must_begin_as_a_map() -> None:
    with pytest.raises(UsageError, match=r"Unsure\.kept.*Map"):
        SimDisk(Unsure("u"), Faults(), random.Random(0)).recover(0, 0, False)


LONG = ("x" * 300, "", "y" * 700, "z", "")
"""One record for each text, but "" is written with the next forced one. Sectors have 512 bytes."""
SHORT = ("x", "", "yy", "z", "")


def _store() -> list[Actor]:
    """A store after each of its steps."""
    states: list[Actor] = [Store("s")]
    for key, value in enumerate(LONG):
        states.append(states[-1].step(Receive("c", Put(key, value)))[0])
    return states


def _disk(seed: int = 0, values: tuple[str, ...] = LONG, **knobs: Any) -> SimDisk:
    disk = SimDisk(Store("s"), Faults(**knobs), random.Random(seed))
    actor: Actor = Store("s")
    for key, value in enumerate(values):
        actor, effects = actor.step(Receive("c", Put(key, value)))
        disk.note(effects)
    return disk


def _log(values: tuple[str, ...] = LONG) -> _Log:
    """Three records."""
    log = _Log(Store("s"), random.Random(0), None)
    steps = [body for _, body in _disk(values=values)._steps]
    for record in (steps[:1], steps[1:3], steps[3:4]):
        log.append(record)
    return log


def _same(one: Actor, other: Actor) -> bool:
    return (one.stable(), one.lazy()) == (other.stable(), other.lazy())


@pytest.mark.parametrize(
    ("undone", "unforced", "state"),
    [(0, 1, 5), (0, 0, 4), (1, 0, 3), (2, 1, 2), (2, 0, 1), (3, 0, 0)],
)
def test_a_crash_loses_the_stated_writes_and_the_rest_is_read_back(
    undone: int, unforced: int, state: int
) -> None:
    for seed in range(20):
        found = _disk(seed, torn=0.5).recover(undone, unforced, may_be_lost=False)
        assert _same(found, _store()[state])


def test_a_log_continues_after_recovery() -> None:
    disk = _disk()
    found = disk.recover(1, 0, may_be_lost=False)
    after, effects = found.step(Receive("c", Put(9, "new")))
    disk.note(effects)
    assert _same(disk.recover(0, 0, may_be_lost=False), after)


def test_only_the_torn_record_is_cut_off() -> None:
    log = _log()
    before = log.read(checksums=True)
    whole = log._record([body for _, body in _disk()._steps[3:4]])
    for seed in range(300):
        log = _log()
        log._draw = random.Random(seed)
        log.tear([body for _, body in _disk()._steps[3:4]])
        assert len(log._torn) in (0, len(whole) + 1)
        assert _same(log.read(checksums=True), before)


def test_every_harmful_flipped_bit_is_noticed() -> None:
    right, noticed = _log(SHORT).read(checksums=True), 0
    size = len(_log(SHORT)._data)
    for at in range(size * 8):
        log = _log(SHORT)
        log._data[at // 8] ^= 1 << at % 8
        try:
            assert _same(log.read(checksums=True), right)
        except StorageError:
            noticed += 1
    assert noticed == (size - 3) * 8


def test_every_misdirected_record_is_noticed() -> None:
    for earlier, own in combinations(range(3), 2):
        log = _log()
        log._draw = _Pick([earlier, own])
        log.misdirect()
        with pytest.raises(StorageError, match="corrupt"):
            log.read(checksums=True)


class _Pick(random.Random):
    """Returns given numbers in place of random ones."""

    def __init__(self, sample: list[int]) -> None:
        super().__init__(0)
        self._sample = sample

    def sample(self, *_: Any, **__: Any) -> Any:
        return self._sample


def test_without_checksums_a_flipped_bit_is_taken_for_data() -> None:
    silent = 0
    right = _log().read(checksums=False)
    assert _same(right, _log().read(checksums=True))
    for at in range(len(_log()._data)):
        log = _log()
        log._data[at] ^= 1
        with contextlib.suppress(StorageError):
            silent += not _same(log.read(checksums=False), right)
    assert silent > 1_000  # most of the bytes are those of the long values


# Nodes whose disks fail.

COUNTED = toy_world(Sender("s", ("c",), count=100, every_ms=10), Counter("c"), may_crash="c")


def _simulation(**knobs: Any) -> Simulation:
    faults = Faults(**{"delay_us": (1_000, 1_000), "down_ms": (100, 100)} | knobs)
    simulation = Simulation(COUNTED, knobs.pop("seed", 0), faults, tracing=True)
    simulation.start()
    return simulation


def test_a_failed_force_stops_the_node_before_anyone_hears_of_the_step() -> None:
    kept = set()
    for seed in range(20):
        faults = Faults(delay_us=(1_000, 1_000), down_ms=(100, 100), disk_error_rate=1e-9)
        simulation = Simulation(COUNTED, seed, faults, tracing=True)
        simulation.start()
        simulation.run(55_000, 1_000)
        simulation.nodes[1].disk_error = True
        simulation.run(62_000, 1_000)
        (crash,) = crashes(simulation.recorder.records)
        assert (crash.unheard, simulation.nodes[1].up) == (1, False)
        assert len(simulation.monitor.global_state().emitted) == 2 * 5
        kept.add(simulation.nodes[1].actor.kept)
        simulation.run(175_000, 1_000)
        assert simulation.nodes[1].up
    assert kept == {5, 6}  # a write may or may not be on disk if forcing it failed


def test_a_full_disk_stops_the_node_until_there_is_room() -> None:
    simulation = _simulation(disk_full_rate=1e-9)
    simulation.run(55_000, 1_000)
    counter = simulation.nodes[1]
    counter.disk_full = True
    simulation.run(500_000, 10_000)
    assert len(crashes(simulation.recorder.records)) > 1
    assert counter.actor.kept == 5
    counter.disk_full = False
    simulation.run(3_000_000, 10_000)
    assert counter.up
    assert counter.actor.kept > 40


@pytest.mark.parametrize("knob", ["bit_rot", "misdirected"])
def test_a_node_with_a_damaged_log_stays_down(knob: str) -> None:
    simulation = _simulation(**{knob: 1.0}, survivable=False)
    simulation.run(505_000, 10_000)
    simulation.crash(simulation.nodes[1])
    simulation.heal()
    simulation.run(3_000_000, 10_000)
    assert not simulation.nodes[1].up
    assert simulation.nodes[1].gone
    assert not simulation.fault_budget.recoverable


def test_a_log_that_does_not_read_as_written_is_a_violation() -> None:
    simulation = _simulation(torn=1.0)
    simulation.run(505_000, 10_000)
    disk = simulation.nodes[1].disk
    assert disk is not None
    del disk._steps[-1]  # the disk lost a write that it had acknowledged
    simulation.crash(simulation.nodes[1])
    assert str(simulation.monitor.violated).startswith("no step fails (c: ProtocolBug: ")


ROTTEN: dict[str, Any] = {"bit_rot": 1, "crash_rate": 2, "unsafe_ms": 5_000, "survivable": False}


def test_only_undetected_damage_breaks_properties() -> None:
    def broken(checksums: bool) -> set[str | None]:
        faults = {**ROTTEN, "checksums": checksums}
        task = Task(protocol="multi_paxos", fault_settings=faults, swarm=False)
        return {run.violated for run in run_seeds(task, range(100)).runs} - {None}

    assert broken(checksums=True) == set()
    assert "log agreement" in broken(checksums=False)


# Nodes that never return, and the fault atlas.


def _gone(outcome: SimulationResult) -> set[str]:
    """Nodes that were down when the run ended."""
    assert outcome.trace is not None
    down = set()
    for record in outcome.trace.records:
        if isinstance(record.event, Crash):
            down.add(record.node)
        elif isinstance(record.event, Start):
            down.discard(record.node)
    return down


PAXOS = build_world("paxos", settings={"acceptors": 5})


@pytest.mark.parametrize("mid_step", [0.0, 1.0])
def test_stopped_nodes_never_return_and_leave_a_quorum(mid_step: float) -> None:
    seen = set()
    for seed in range(20):
        outcome = run(PAXOS, seed=seed, stop_rate=5.0, mid_step=mid_step, drop=0.2)
        assert outcome.violated is None
        gone = _gone(outcome)
        assert gone <= {f"a{i}" for i in range(1, 6)}
        seen.add(len(gone))
    assert seen == {2}  # as many as a group of five can lose


def test_too_many_stopped_nodes_prevent_decisions_but_are_safe() -> None:
    decided = 0
    for seed in range(20):
        outcome = run(PAXOS, seed=seed, stop_rate=200.0, mid_step=0.0, drop=0.5, survivable=False)
        assert outcome.violated is None
        assert len(_gone(outcome)) > 2
        decided += "decision is reachable" in outcome.reached
    assert decided < 20


def test_a_stopped_process_receives_nothing() -> None:
    outcome = run(COUNTED, stop_rate=2.0, survivable=False, mid_step=0.0)
    assert 0 < len(pings(outcome, "c")) < 100
    assert len(crashes(outcome.trace.records if outcome.trace else ())) == 1


def _may_lose(protocol: str, world_name: str = "main", **settings: object) -> list[str]:
    """The nodes that are lost if each one in turn stops, unless it may not."""
    built = build_world(protocol, world_name, settings)
    fault_budget = FaultBudget(built, Faults())
    lost = []
    for index, process in enumerate(built.processes):
        node = SimNode(index, process, built.may_crash(process))
        if fault_budget.may_lose(node):
            fault_budget.lose(node)
            lost.append(node.me)
    assert fault_budget.recoverable
    return lost


@pytest.mark.parametrize(
    ("lost", "expected"),
    [
        (_may_lose("paxos"), ["a1"]),
        (_may_lose("paxos", acceptors=5), ["a1", "a2"]),
        (_may_lose("paxos", acceptors=4), ["a1"]),
        (_may_lose("paxos", thrifty=True), []),
        (_may_lose("paxos", "colocated", nodes=5, proposers=2), ["n1", "n3"]),
        (_may_lose("paxos", "colocated", nodes=3, proposers=1), ["n2"]),
        (_may_lose("multi_paxos", nodes=5), ["n1", "n2"]),
        (_may_lose("gray_lamport_commit"), []),
    ],
)
def test_nodes_may_stop_while_all_quorums_and_roles_remain(
    lost: list[str], expected: list[str]
) -> None:
    assert lost == expected


def test_in_a_graph_no_node_may_stop() -> None:
    built = build_world("paxos")
    fault_budget = FaultBudget(built, Faults(topology="ring"))
    assert not any(
        fault_budget.may_lose(SimNode(i, p, True)) for i, p in enumerate(built.processes)
    )


@pytest.mark.parametrize("count", [10, pytest.param(60, marks=pytest.mark.nightly)])
def test_seeds_with_disk_faults_hold(count: int) -> None:
    knobs = {"bit_rot": 0.2, "misdirected": 0.2, "torn": 0.5, "stop_rate": 0.5, "crash_rate": 2}
    task = Task(protocol="multi_paxos", fault_settings={"unsafe_ms": 5_000, **knobs})
    assert campaign(task, first=0, count=count).failures == ()
