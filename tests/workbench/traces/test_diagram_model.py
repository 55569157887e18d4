"""The space-time diagram: messages from sender to receiver, and the causal order of steps."""

from itertools import pairwise

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import Crash, Emit, Header, Receive, Record, Send, Start, Timeout, Trace
from quorate.kernel.events import core
from quorate.kernel.node_state import NodeState
from quorate.kernel.process import unwrapped
from quorate.kernel.trace import digest
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutants
from quorate.workbench.traces.crash_effects import unheard_steps
from quorate.workbench.traces.diagram_model import OUTSIDE_MAX, SpaceTime, build_diagram
from quorate.workbench.traces.logical_clocks import lamport_clocks, precedes, vector_clocks
from support.workbench.sim.toys import HEADER, Clumsy, Counter, Ping, Sender, run, toy_world
from support.workbench.traces.conditions import WORLDS, diagrams, stormy

SEEDS = 12


@pytest.mark.parametrize(("protocol", "name", "settings"), WORLDS)
def test_the_diagram_has_the_steps_of_the_trace_without_suppressed_sends(
    protocol: str, name: str, settings: dict
) -> None:
    kept_back = 0
    for seed in range(SEEDS):
        world, trace = stormy(protocol, name, settings, seed)
        diagram = build_diagram(trace, world.processes)
        silent = unheard_steps(trace.records)
        for index, (step, record) in enumerate(zip(diagram.steps, trace.records, strict=True)):
            assert diagram.nodes[step.node] == record.node
            if index in silent:
                kept_back += step.line != record.line
                assert not any(isinstance(unwrapped(e), Send | Emit) for e in step.effects)
            elif not isinstance(record.event, Crash):
                assert step.line == record.line
        assert diagram.notes == trace.notes
    assert kept_back


def test_every_arrival_belongs_to_an_earlier_send() -> None:
    lost = repeated = 0
    for diagram in diagrams(SEEDS):
        for number, message in enumerate(diagram.messages):
            assert message.sent is not None
            sender = diagram.steps[message.sent]
            assert sender.node == message.source
            assert (number in sender.sent) != message.again
            assert any(unwrapped(e) == Send(message.to, message.msg) for e in sender.effects)
            if message.received is None:
                lost += 1
                continue
            repeated += message.again
            receiver = diagram.steps[message.received]
            event = core(receiver.event)
            if isinstance(event, Crash):
                event = core(event.during)
            assert message.received > message.sent
            assert (receiver.node, receiver.received) == (message.target, number)
            assert event == Receive(message.src, message.msg)
        received = [step.received for step in diagram.steps if step.received is not None]
        assert len(received) == len(set(received))
    assert lost
    assert repeated


def test_an_arrival_belongs_to_the_latest_of_equal_messages() -> None:
    """An arriving heartbeat is the latest one, not an earlier one that was lost."""
    initial = Sender("s", ("c",), every_ms=10, count=3)
    alike = Record(0, "c", Receive("s", Ping(1)), "")
    diagram = told([initial, Counter("c", answers=False)], [*beats(initial, 1), alike])
    assert [m.received for m in diagram.messages] == [2]
    twice = told(
        [Sender("s", ("c", "c")), Counter("c", answers=False)],
        [Record(0, "s", Start(), ""), alike, alike, alike],
    )
    # Two were sent in one step, and arrive in order. The third arrival repeats the latest.
    assert [(m.received, m.again) for m in twice.messages] == [(1, False), (2, False), (3, True)]


def beats(initial: Sender, count: int) -> list[Record]:
    """Records of a sender's start and some of its timeouts."""
    starts = Record(0, initial.me, Start(), "")
    return [starts, *(Record(i, initial.me, Timeout("next"), "") for i in range(1, count + 1))]


def told(processes: list, records: list[Record], header: Header = HEADER) -> SpaceTime:
    """The diagram of records that lack their digests."""
    nodes = {process.me: NodeState(process) for process in processes}
    digested = []
    for record in records:
        node, event, effects = nodes[record.node], record.event, ()
        if isinstance(event, Crash):
            node.crash(event)
        else:
            effects = node.step(event)
        digested.append(msgspec.structs.replace(record, digest=digest(effects)))
    return build_diagram(Trace(header, tuple(digested)), processes)


def test_the_simulator_says_which_of_equal_messages_arrived() -> None:
    """Four equal messages are in transit at once. Their delays are equal, which shows a mistake."""

    class Again(Sender):
        def on_timer(self, ctx, timer) -> None:  # type: ignore[no-untyped-def]
            super().on_timer(ctx, timer)
            ctx.broadcast(self.to, Ping(0))

    world = toy_world(Again("s", ("c",), count=20, every_ms=10), Counter("c", answers=False))
    trace = run(world, delay_us=(35_000, 35_000), duplicate=0.0).trace
    assert trace is not None
    diagram = build_diagram(trace, world.processes)
    equal = [m for m in diagram.messages if m.msg == Ping(0)]
    assert len(equal) == 20
    for message in equal:
        assert message.sent is not None
        assert message.received is not None
        took = diagram.steps[message.received].at_us - diagram.steps[message.sent].at_us
        assert took == 35_000


def test_arrivals_belong_to_the_step_named_by_the_simulator() -> None:
    """This holds with faults of links, disks and nodes, and in a trace that was read back."""
    for protocol, name, settings in WORLDS:
        for seed in range(SEEDS):
            world, trace = stormy(protocol, name, settings, seed)
            diagram = build_diagram(trace, world.processes)
            for step, record in zip(diagram.steps, trace.records, strict=True):
                if step.received is not None:
                    assert diagram.messages[step.received].sent == record.cause


def test_of_equal_waiting_messages_the_latest_arrives() -> None:
    class Again(Sender):
        def on_timer(self, ctx, timer) -> None:  # type: ignore[no-untyped-def]
            ctx.broadcast(self.to, Ping(0))

    records = [*beats(Again("s", ("c",), every_ms=9), 3), Record(4, "c", Receive("s", Ping(0)), "")]
    diagram = told([Again("s", ("c",), every_ms=9), Counter("c", answers=False)], records)
    assert [message.received for message in diagram.messages] == [None, None, 4]


def test_a_few_nodes_outside_the_trace_have_their_own_lanes() -> None:
    senders = [f"x{i}" for i in range(OUTSIDE_MAX + 3)]
    records = [Record(i, "c", Receive(name, Ping(i)), "") for i, name in enumerate(senders)]
    diagram = told([Counter("c")], records)
    assert diagram.inside == 1
    assert diagram.nodes == ("c", *senders[:OUTSIDE_MAX], "outside")
    assert [m.sent for m in diagram.messages[::2]] == [None] * len(senders)
    assert [m.received for m in diagram.messages[1::2]] == [None] * len(senders)


def test_a_step_that_failed_is_shown_with_its_error() -> None:
    world = toy_world(Sender("s", ("c",)), Clumsy("c"))
    trace = run(world).trace
    assert trace is not None
    assert (
        build_diagram(trace, world.processes).steps[-1].line.startswith("c raised KeyError(1) in ")
    )


def test_a_trace_of_another_world_is_rejected_with_the_step() -> None:
    world = toy_world(Sender("s", ("c",)), Counter("c"))
    trace = run(world).trace
    assert trace is not None
    with pytest.raises(UsageError, match="step 1, s: "):
        build_diagram(trace, (Sender("s", ("c",), count=2), Counter("c")))
    with pytest.raises(UsageError, match=r"step 2: .* c$"):
        build_diagram(trace, world.processes[:1])


def test_vector_clocks_order_exactly_what_messages_and_nodes_order() -> None:
    """Compared with reachability in the graph of steps, for every pair."""
    for diagram in diagrams(3):
        short = msgspec.structs.replace(diagram, steps=diagram.steps[:150])
        clocks = vector_clocks(short)
        past: list[set[int]] = []
        latest: dict[int, int] = {}
        for index, step in enumerate(short.steps):
            before = {latest[step.node]} if step.node in latest else set()
            if step.received is not None:
                sent = diagram.messages[step.received].sent
                before |= set() if sent is None else {sent}
            past.append(before.union(*(past[each] for each in before)))
            latest[step.node] = index
        for second in range(len(short.steps)):
            for first in range(len(short.steps)):
                assert precedes(short, clocks, first, second) == (first in past[second])


def test_lamport_clocks_equal_the_longest_chain_of_causes() -> None:
    """These are the smallest valid clocks; compared with the graph of steps."""
    for diagram in diagrams(3):
        longest: list[int] = []
        latest: dict[int, int] = {}
        for index, step in enumerate(diagram.steps):
            causes = [latest[step.node]] if step.node in latest else []
            if step.received is not None:
                sent = diagram.messages[step.received].sent
                causes += [] if sent is None else [sent]
            longest.append(1 + max((longest[cause] for cause in causes), default=0))
            latest[step.node] = index
        assert lamport_clocks(diagram) == longest


def test_a_counterexample_of_the_checker_is_a_diagram_too() -> None:
    mutant = next(m for m in find_mutants("paxos") if m.name == "quorum_too_small")
    violation = check(mutant.world()).violation
    assert violation is not None
    assert violation.trace is not None
    diagram = build_diagram(violation.trace, mutant.world().processes)
    assert not diagram.timed
    assert [step.line for step in diagram.steps] == [r.line for r in violation.trace.records]
    assert all(a.at_us < b.at_us for a, b in pairwise(diagram.steps))
