"""Recordings of several nodes, merged in a possible order."""

from pathlib import Path

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Context,
    Crash,
    Header,
    Message,
    NodeId,
    Receive,
    Record,
    Stable,
    Start,
    Timeout,
    Trace,
)
from quorate.kernel.events import core
from quorate.kernel.trace import digest
from quorate.protocols import build_world
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.replayer import load_recording
from quorate.workbench.traces.diagram_model import build_diagram
from quorate.workbench.traces.merge import Departure, merge, starts_of
from support.workbench.sim.toys import Counter, Sender, run, toy_world


def apart(processes: tuple[Actor, ...], trace: Trace, clocks_us: dict[str, int]) -> list:
    """The recording of each node, with the given errors of the clocks."""
    found = []
    for process in processes:
        mine = [record for record in trace.records if record.node == process.me]
        began = mine[0].at_us
        settings = {"began_us": 1_000_000 + began + clocks_us.get(process.me, 0)}
        header = Header(protocol="multi_paxos", executor="runtime", settings=settings)
        shifted = (msgspec.structs.replace(r, at_us=r.at_us - began) for r in mine)
        found.append((process, Trace(header, tuple(shifted))))
    return found


def quiet(protocol: str, **settings: object) -> tuple[tuple[Actor, ...], Trace]:
    world = build_world(protocol, settings=settings)
    header = Header(protocol=protocol, executor="sim")
    faults = Faults(unsafe_ms=2_000, drop=0.1)
    trace = simulate(world, seed=3, faults=faults, header=header).trace
    assert trace is not None
    assert not any(isinstance(record.event, Crash) for record in trace.records)
    return world.processes, trace


@pytest.mark.parametrize("clocks_us", [{}, {"n1": 40_000, "n2": -70_000, "c1": 3_000}])
def test_in_merged_recordings_messages_arrive_after_they_were_sent(clocks_us: dict) -> None:
    processes, trace = quiet("multi_paxos", values=5)
    merged, departure = merge(apart(processes, trace, clocks_us))
    assert departure is None
    assert len(merged.records) == len(trace.records)
    for process in processes:
        mine = [r.event for r in merged.records if r.node == process.me]
        assert mine == [r.event for r in trace.records if r.node == process.me]
    times = [record.at_us for record in merged.records]
    assert times == sorted(times)
    diagram = build_diagram(merged, processes)
    for message in diagram.messages:
        assert message.sent is not None
        assert message.received is None or message.received > message.sent
    if not clocks_us:
        assert [r.event for r in merged.records] == [r.event for r in trace.records]


class Ping(Message):
    number: int


class Caller(Actor):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send("b" if self.me == "a" else "a", Ping(0))

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        if m.number < 5:
            ctx.send(src, Ping(m.number + 1))


@pytest.mark.parametrize("skew_us", [-1500, 0, 1500])
@pytest.mark.parametrize("is_deleted", [False, True], ids=["altered", "deleted"])
def test_a_node_that_only_waits_for_a_wrong_one_is_not_blamed(
    is_deleted: bool, skew_us: int
) -> None:
    def recording(actor: Actor, other: NodeId, began_us: int) -> tuple[Actor, Trace]:
        state, records = actor, []
        events = [Start(False), *(Receive(other, Ping(number)) for number in range(6))]
        for number, event in enumerate(events):
            state, effects = state.step(event)
            records.append(Record(1000 * number, actor.me, event, digest(effects)))
        if actor.me == "b":
            altered = msgspec.structs.replace(records[3], event=Receive(other, Ping(99)))
            records[3:4] = [] if is_deleted else [altered]
        header = Header(protocol="", executor="runtime", settings={"began_us": began_us})
        return actor, Trace(header, tuple(records))

    _, departure = merge([recording(Caller("a"), "b", 0), recording(Caller("b"), "a", skew_us)])
    # Without its third step, b has never sent Ping(3), which a receives in its fourth.
    assert departure[:2] == ((0, 4) if is_deleted else (1, 3))


def test_a_single_recording_is_shown_with_the_other_nodes() -> None:
    processes, trace = quiet("multi_paxos", values=2)
    [alone] = [each for each in apart(processes, trace, {}) if each[0].me == "n2"]
    merged, departure = merge([alone])
    assert departure is None
    diagram = build_diagram(merged, [alone[0]])
    assert diagram.inside == 1
    events = [core(record.event) for record in merged.records]
    assert {event.src for event in events if isinstance(event, Receive)} < set(diagram.nodes)
    came = [m for m in diagram.messages if m.received is not None and not m.local]
    assert {message.sent for message in came} == {None}
    received = sum(isinstance(core(r.event), Receive) for r in merged.records)
    assert len([m for m in diagram.messages if m.received is not None]) == received


def test_a_merged_trace_cannot_be_replayed_itself(tmp_path: Path) -> None:
    world = toy_world(Sender("s", ("c",)), Counter("c"))
    trace = run(world).trace
    assert trace is not None
    merge(apart(world.processes, trace, {})).trace.write(tmp_path / "all.json")
    with pytest.raises(UsageError, match="2 recordings"):
        load_recording(tmp_path / "all.json")


@pytest.mark.parametrize("lost", [0, 2], ids=["stopped", "killed before it recorded everything"])
def test_recordings_of_one_node_are_one_run_with_a_restart(lost: int) -> None:
    class Ticker(Actor):
        ticks: Stable[int] = 0

        def on_start(self, ctx: Context, recovered: bool) -> None:
            self.on_timer(ctx, "tick")

        def on_timer(self, ctx: Context, timer: str) -> None:
            self.ticks += 1
            ctx.set_timer("tick", 10)

    def recording(actor: Actor, began_us: int) -> tuple[Actor, Trace]:
        after, effects = actor.step(Start(began_us > 0))
        records = (
            Record(0, "t", Start(began_us > 0), digest(effects)),
            Record(10, "t", Timeout("tick"), digest(after.step(Timeout("tick"))[1])),
        )
        header = Header(protocol="", executor="runtime", settings={"began_us": began_us})
        return actor, Trace(header, records)

    recordings = [recording(Ticker("t", 2 + lost), 5), recording(Ticker("t"), 0)]
    merged, departure = merge(recordings)
    assert departure is None
    kinds = [type(record.event) for record in merged.records]
    assert kinds == [Start, Timeout, Crash, Start, Timeout]
    assert len(build_diagram(merged, starts_of(recordings)).steps) == 5


def test_the_same_recording_twice_is_rejected() -> None:
    world = toy_world(Sender("s", ("c",)), Counter("c"))
    trace = run(world).trace
    assert trace is not None
    parts = apart(world.processes, trace, {})
    with pytest.raises(UsageError, match=r"\bs:"):
        merge([parts[0], parts[0]])
    with pytest.raises(UsageError, match="recording"):
        merge([])


@pytest.mark.parametrize("recovered", [True, False], ids=["with a disk", "without one"])
def test_messages_from_before_a_restart_are_accepted(recovered: bool) -> None:
    world = toy_world(Sender("s", ("c",), count=3, every_ms=10), Counter("c"))
    trace = run(world).trace
    assert trace is not None
    (sender, first), counter = apart(world.processes, trace, {})
    later = {"began_us": first.header.settings["began_us"] + 60_000_000}
    start = msgspec.structs.replace(first.records[0], event=Start(recovered))
    again = msgspec.structs.replace(first.header, settings=later)
    merged, departure = merge([(sender, Trace(again, (start, first.records[1]))), counter])
    assert departure is None
    assert len(merged.records) == 2 + len(counter[1].records)
    if recovered:  # otherwise, the clocks may differ by this much
        assert [record.node for record in merged.records[-2:]] == ["s", "s"]


def test_a_changed_or_missing_step_is_found() -> None:
    processes, trace = quiet("paxos", proposers=1)
    parts = apart(processes, trace, {})

    def departure(number: int, at: int, *instead: Record) -> Departure | None:
        process, recording = parts[number]
        records = (*recording.records[:at], *instead, *recording.records[at + 1 :])
        changed = [*parts]
        changed[number] = process, Trace(recording.header, records)
        return merge(changed).departure

    places: list[tuple[int, int]] = []  # for each step of the whole run
    for record in trace.records:
        number = next(i for i, process in enumerate(processes) if process.me == record.node)
        at = sum(where == number for where, _ in places)
        places.append((number, at))
        found = departure(number, at, msgspec.structs.replace(record, digest="other"))
        assert found == (number, at, "the step's effects differ from those recorded")
    messages = build_diagram(trace, processes).messages
    last = {record.node: at for at, record in enumerate(trace.records)}
    missed = 0
    for message in messages:
        alike = [
            m for m in messages if (m.src, m.to, m.msg) == (message.src, message.to, message.msg)
        ]
        if message.sent is None or message.received is None or len(alike) > 1 or message.local:
            continue
        if last[message.src] < message.received:
            continue  # its recording may have ended early
        missed += 1
        sender, at = places[message.sent]
        found = departure(sender, at)
        assert found is not None
        assert found[:2] == places[message.received] or found[0] == sender
        assert found.recording != sender or found.step >= at
    assert missed == 5
