"""A trace can be replayed, and a manipulated trace is refused."""

import re
from collections.abc import Callable
from pathlib import Path

import msgspec
import pytest

from quorate.kernel import (
    Actor,
    Context,
    Crash,
    NodeId,
    Receive,
    Record,
    Start,
    Timeout,
    Trace,
    World,
    always,
    eventually,
)
from quorate.kernel.process import messages_of
from quorate.kernel.trace import digest
from quorate.protocols import build_world
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim import Faults, replay, simulate
from quorate.workbench.sim.trace_executor import Execution, Impossible
from quorate.workbench.traces.reader import read_trace
from support.workbench.sim.toys import (
    HEADER,
    Clock,
    Clumsy,
    Counter,
    Got,
    Loose,
    Ping,
    Sender,
    crashes,
    run,
    toy_world,
)

COUNTED = toy_world(Sender("s", ("c",), count=40, every_ms=10), Counter("c"), may_crash="c")


def _traced(world: World, seed: int, faults: Faults) -> Trace:
    trace = simulate(world, seed=seed, faults=faults, header=HEADER).trace
    assert trace is not None
    return trace


@pytest.mark.nightly("multi_paxos-main-settings2", "paxos-colocated-settings1")
@pytest.mark.parametrize(
    ("protocol", "name", "settings"),
    [("paxos", "main", {}), ("paxos", "colocated", {}), ("multi_paxos", "main", {"values": 4})],
)
def test_a_trace_replays_the_same_with_any_faults(
    protocol: str, name: str, settings: dict[str, object]
) -> None:
    world = build_world(protocol, name, settings)
    kinds = set()
    for seed in range(40):
        faults = Faults.swarm(seed, unsafe_ms=3_000, crash_rate=3, disk_us=50_000 * (seed % 2))
        trace = _traced(world, seed, faults)
        outcome = replay(world, trace)
        assert (outcome.verdict, outcome.difference) == ("holds", None)
        assert outcome.lines == tuple(record.line for record in trace.records)
        for crash in crashes(trace.records):
            kinds |= {n for n in ("during", "undone", "unheard") if getattr(crash, n)}
    assert kinds == {"during", "undone", "unheard"}


def test_a_trace_replays_the_same_after_writing_and_reading(tmp_path: Path) -> None:
    world = build_world("paxos", "colocated")
    trace = _traced(world, 3, Faults.swarm(3))
    trace.write(tmp_path / "trace")
    again = read_trace(tmp_path / "trace", messages_of(world.processes))
    assert again.hash() == trace.hash()
    assert replay(world, again).verdict == "holds"


class Coin(Actor):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.choose("heads", (True, False))

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        ctx.output(Got(7 if value is True else 8))


def test_a_boolean_choice_can_be_read_back(tmp_path: Path) -> None:
    world = toy_world(Coin("c"))
    for seed in range(4):
        trace = _traced(world, seed, Faults())
        trace.write(tmp_path / "trace")
        assert replay(world, read_trace(tmp_path / "trace", ())).difference is None


def test_a_seed_that_kills_a_mutant_replays_to_the_same_violation() -> None:
    mutant = next(m for m in find_mutants("multi_paxos") if m.name == "forgets_votes")
    trace = _traced(mutant.world(small=False), 0, Faults.swarm(0))
    assert trace.header.violated == mutant.breaks
    outcome = replay(mutant.world(small=False), trace)
    assert (outcome.verdict, outcome.violated) == ("violated", mutant.breaks)


def test_a_violation_of_eventually_replays() -> None:
    world = toy_world(
        Sender("s", ("c",)),
        Counter("c"),
        properties=(eventually("two", lambda state: Got(2) in dict(state.emitted).values()),),
    )
    outcome = replay(world, _traced(world, 0, Faults(unsafe_ms=10, heal_ms=10)))
    assert (outcome.violated, outcome.difference) == ("two", None)


def test_a_trace_of_the_checker_replays_here() -> None:
    mutant = next(m for m in find_mutants("paxos") if m.name == "forgets_vote")
    violation = check(mutant.world()).violation
    assert violation is not None
    assert violation.trace is not None
    assert any(isinstance(record.event, Crash) for record in violation.trace.records)
    outcome = replay(mutant.world(), violation.trace)
    assert (outcome.violated, outcome.difference) == (mutant.breaks, None)


def test_an_error_in_a_handler_replays() -> None:
    world = toy_world(Sender("s", ("c",)), Clumsy("c"))
    outcome = replay(world, _traced(world, 0, Faults()))
    assert outcome.violated == "no step fails (c: KeyError: 1)"
    assert outcome.difference is None


def test_the_readings_of_a_clock_are_part_of_the_trace() -> None:
    world = toy_world(Clock("c"))
    trace = _traced(world, 0, Faults(skew_ms=5_000, drift_ppm=1_000))
    assert replay(world, trace).verdict == "holds"
    bare = msgspec.structs.replace(trace.records[0], event=Start())
    difference = replay(world, Trace(HEADER, (bare,))).difference
    assert str(difference).startswith("record 1, c: ")
    assert "Timed" in str(difference)


def test_outputs_lost_in_a_crash_are_not_judged() -> None:
    silent = always("silence", lambda state: not state.emitted)
    world = toy_world(Sender("s", ("c",)), Counter("c"), properties=(silent,), may_crash="c")
    knobs = {"delay_us": (10, 10), "disk_us": 50_000, "crash_rate": 40.0, "mid_step": 0.0}
    found = 0
    for seed in range(10):
        trace = run(world, seed=seed, unsafe_ms=60, heal_ms=0, **knobs).trace
        assert trace is not None
        if trace.header.violated is None and any(c.unheard for c in crashes(trace.records)):
            found += 1
            assert replay(world, trace).verdict == "holds"
    assert found > 3


Edit = Callable[[list[Record]], None]


def _drop(index: int) -> Edit:
    return lambda records: records.__delitem__(index)


def _set(index: int, **changes: object) -> Edit:
    def edit(records: list[Record]) -> None:
        records[index] = msgspec.structs.replace(records[index], **changes)

    return edit


def _insert(index: int, node: str, event: object) -> Edit:
    return lambda records: records.insert(index, Record(0, node, event, digest(())))  # type: ignore[arg-type]


# A failure-free run: 0 s starts, 1 c starts, 2 the timer of s rings, 3 c receives, 4 s receives.
@pytest.mark.parametrize(
    ("edit", "difference"),
    [
        (_set(2, digest="0" * 16), "record 3, s: .*effects"),
        (_drop(2), "record 3, c: .*sent"),
        (_set(3, node="s"), "record 4, s: .*sent"),
        (_set(3, node="x"), "record 4, x: .*node"),
        (_set(3, event=Receive("s", Ping(9))), "record 4, c: .*sent"),
        (_insert(2, "c", Timeout("next")), r"record 3, c: .*Timeout\(next\)"),
        (_insert(3, "s", Start()), "record 4, s: .*running"),
        (_insert(1, "c", Start(recovered=True)), "record 2, c: .*crash"),
        (_set(2, event=Crash()), "record 4, c: .*sent"),
        (_insert(3, "c", Crash()), "record 5, c: .*down"),
        (_insert(3, "c", Crash(undone=1)), "record 4, c: .*undone=1"),
        (_insert(3, "c", Crash(forgets=1)), "record 4, c: .*forgets=1"),
        (
            _insert(2, "s", Crash(during=Timeout("next"), sent=1)),
            "record 3, s: .* 1 ",
        ),
    ],
)
def test_an_impossible_trace_is_rejected(edit: Edit, difference: str) -> None:
    records = list(_traced(COUNTED, 0, Faults()).records)
    edit(records)
    outcome = replay(COUNTED, Trace(HEADER, tuple(records)))
    assert outcome.verdict == "differs"
    assert re.match(difference, str(outcome.difference))


def test_a_trace_that_claims_a_violation_must_show_it() -> None:
    trace = _traced(COUNTED, 0, Faults())
    claim = Trace(msgspec.structs.replace(HEADER, violated="agreement"), trace.records)
    difference = replay(COUNTED, claim).difference
    assert difference == "the end: agreement is not violated here, but it is in the trace"


def test_a_crash_takes_back_unforced_writes_as_recorded() -> None:
    world = toy_world(Sender("s", ("c",), count=3), Loose("c"), may_crash="c")
    trace = _traced(world, 0, Faults())
    for forgets in range(4):
        records = [*trace.records, Record(0, "c", Crash(forgets=forgets), digest(()))]
        records.append(Record(0, "c", Start(recovered=True), digest(())))
        assert replay(world, Trace(HEADER, tuple(records))).verdict == "holds"


class Volley(Actor):
    """Answers every ping below `most` with the next number. This changes no state."""

    to: NodeId
    most: int

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.to, Ping(0))

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        if m.number < self.most:
            ctx.send(src, Ping(m.number + 1))


@pytest.mark.parametrize(("most", "rests"), [(20, True), (1_000_000, False)])
def test_a_finite_exchange_of_messages_counts_as_rest(most: int, rests: bool) -> None:
    execution = Execution(toy_world(Volley("a", "b", most), Volley("b", "a", most)))
    for node in ("a", "b"):
        execution.happen(node, Start())
    assert execution.at_rest() is rests


@pytest.mark.parametrize(("receiver", "why"), [(Counter("c"), " 1 "), (Clumsy("c"), "KeyError")])
def test_an_impossible_crash_does_not_change_its_node(receiver: Actor, why: str) -> None:
    execution = Execution(toy_world(Sender("s", ("c",)), receiver, may_crash="c"))
    for node in "sc":
        execution.happen(node, Start())
    before = execution.state()
    with pytest.raises(Impossible, match=why):
        execution.happen("c", Crash(Receive("s", Ping(1)), sent=1))
    assert execution.state() == before
