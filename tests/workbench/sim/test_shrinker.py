"""Failing traces become small, still fail in the same way, and show the necessary faults."""

from collections.abc import Mapping
from typing import Any

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Context,
    Crash,
    GlobalState,
    Header,
    Lazy,
    Message,
    NodeId,
    Output,
    Property,
    Receive,
    Stable,
    Start,
    Timed,
    Timeout,
    Trace,
    TraceEvent,
    World,
    always,
    at_rest,
    eventually,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim import Faults, replay, simulate
from quorate.workbench.sim.fault_summary import faults_in
from quorate.workbench.sim.shrinker import Shrunk, shrink, shrink_in
from quorate.workbench.sim.trace_executor import Execution
from support.workbench.sim.toys import (
    HEADER,
    Clumsy,
    Counter,
    Got,
    Ping,
    Pong,
    Sender,
    run,
    toy_world,
)


class Token(Message, frozen=True):
    hops: int


class Seen(Output, frozen=True):
    hops: int


class Passer(Actor):
    """Passes a token on with one more hop. Sends a new one whenever its timer runs out."""

    next: NodeId
    begins: bool = False
    passed: Stable[int] = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.begins:
            ctx.set_timer("again", (5, 15))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.set_timer("again", (5, 15))
        ctx.send(self.next, Token(1))

    def on_token(self, ctx: Context, src: NodeId, m: Token) -> None:
        self.passed += 1
        ctx.output(Seen(m.hops))
        ctx.send(self.next, Token(m.hops + 1))


def ring(size: int, *properties: Property) -> World:
    names = [f"r{i}" for i in range(size)]
    return World(
        processes=tuple(
            Passer(name, names[(i + 1) % size], i == 0) for i, name in enumerate(names)
        ),
        properties=properties,
    )


def seen(hops: int) -> Property:
    return always(f"no token hops {hops} times", lambda state: all(
        output.hops < hops for _, output in state.outputs(Seen)
    ))  # fmt: skip


def traced(world: World, seed: int, faults: Faults) -> Trace:
    trace = simulate(world, seed=seed, faults=faults, header=HEADER).trace
    assert trace is not None
    return trace


def small(world: World, trace: Trace) -> Shrunk:
    shrunk = shrink_in(lambda changed: world, trace)
    again = replay(world, shrunk.trace)
    assert (again.violated, again.difference) == (trace.header.violated, None)
    return shrunk


def test_a_shrunk_trace_has_only_the_chain_of_causes() -> None:
    # Hop number 5 needs one timer, five arrivals, and the starts of three nodes.
    world = ring(3, seen(5))
    trace = traced(world, 3, Faults.swarm(3, unsafe_ms=2_000, drop=0.2, topology="full"))
    shrunk = small(world, trace)
    assert shrunk.before == len(trace.records) > 12
    assert shrunk.after == len(shrunk.trace.records) == 1 + 5 + 3
    assert shrunk.is_minimal


def test_settings_are_lowered_while_the_failure_remains() -> None:
    def build(changed: Mapping[str, Any]) -> World:
        few = msgspec.structs.replace(seen(changed.get("hops", 20)), name="few hops")
        return ring(7, few)

    trace = traced(build({}), 0, Faults(unsafe_ms=2_000))
    shrunk = shrink_in(build, trace, {"hops": 20})
    assert shrunk.trace.header.settings == {"hops": 1}
    assert shrunk.after == 4  # two starts, the timer, one arrival
    again = replay(build(shrunk.trace.header.settings), shrunk.trace)
    assert (again.violated, again.difference) == ("few hops", None)


def test_an_interruption_keeps_the_smallest_trace_so_far() -> None:
    def interrupt(runs: int, steps: int) -> None:
        if runs > 2:  # it has replayed the whole trace
            raise KeyboardInterrupt

    world = ring(3, seen(5))
    trace = traced(world, 3, Faults.swarm(3, unsafe_ms=2_000, drop=0.2, topology="full"))
    shrunk = shrink_in(lambda changed: world, trace, progress=interrupt)
    assert 1 + 5 + 3 < shrunk.after < shrunk.before
    assert not shrunk.is_minimal
    assert replay(world, shrunk.trace).violated == trace.header.violated


def test_only_necessary_crashes_remain() -> None:
    def twice(state: GlobalState) -> bool:
        return sum(actor.heard == 1 and actor.kept > 1 for actor in state.roles(Counter)) == 0

    world = toy_world(
        Sender("s", ("c", "d"), count=30, every_ms=20),
        Counter("c", answers=False),
        Counter("d", answers=False),
        properties=(always("memory is as old as the disk", twice, reads_actors=True),),
        may_crash="c d",
    )
    faults = Faults(crash_rate=30, down_ms=(1, 5), disk_us=1_000, mid_step=0.7, unsafe_ms=600)
    trace = traced(world, 1, faults)
    assert sum(isinstance(record.event, Crash) for record in trace.records) > 1
    shrunk = small(world, trace)
    events = [record.event for record in shrunk.trace.records]
    assert events.count(Crash()) == sum(isinstance(event, Crash) for event in events) == 1
    # Three starts, the timer, an arrival, the crash, a restart, and an arrival again (the same).
    assert shrunk.after == 8


def test_errors_with_different_messages_are_the_same_failure() -> None:
    world = toy_world(Sender("s", ("c",), count=9), Counter("d"), Clumsy("c"))
    trace = traced(world, 0, Faults(delay_us=(1, 5_000)))
    shrunk = small_error(world, trace)
    assert shrunk.after == 3


def small_error(world: World, trace: Trace) -> Shrunk:
    shrunk = shrink_in(lambda changed: world, trace)
    again = replay(world, shrunk.trace)
    assert again.difference is None
    assert (again.violated or "").startswith("no step fails (c: KeyError")
    return shrunk


def test_at_rest_no_message_can_change_anything() -> None:
    odd = at_rest("odd pings are missing", lambda state: len(list(state.outputs(Got))) != 4)
    world = toy_world(
        Sender("s", ("c",), count=2), Counter("c"), Counter("idle"), properties=(odd,)
    )
    trace = traced(world, 0, Faults())
    assert trace.header.violated == odd.name
    shrunk = small(world, trace)
    # No arrival can be removed, because no message is in transit at rest. A node that never starts
    # is not at rest.
    assert shrunk.after == len(trace.records)
    cut = msgspec.structs.replace(trace, records=trace.records[:-1])
    assert replay(world, cut).difference is not None


class Strict(Counter):
    """Fails if pings arrive in another order."""

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        assert m.number == self.heard + 1
        Counter.on_ping(self, ctx, src, m)


def test_a_node_that_could_still_fail_is_not_at_rest() -> None:
    one = at_rest("one ping", lambda state: len(list(state.outputs(Got))) < 2)
    world = toy_world(Sender("s", ("c",), count=2), Strict("c", answers=False), properties=(one,))
    trace = traced(world, 0, Faults(delay_us=(1_000, 1_000)))
    assert small(world, trace).after == len(trace.records)


class Requester(Actor):
    """Asks until it gets an answer."""

    to: NodeId
    answered: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("ask", (10, 20))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.set_timer("ask", (10, 20))
        ctx.send(self.to, Ping(1))

    def on_token(self, ctx: Context, src: NodeId, m: Token) -> None:
        ctx.cancel_timer("ask")
        ctx.output(Seen(m.hops))


class AnswersOnce(Actor):
    """Answers only the first question, so that a lost answer is lost forever."""

    done: Stable[bool] = False

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        if not self.done:
            self.done = True
            ctx.send(src, Token(1))


ANSWERED = eventually("answered", lambda state: any(True for _ in state.outputs(Seen)))


def test_a_shrunk_liveness_violation_ends_in_a_loop() -> None:
    world = World(processes=(Requester("a", "b"), AnswersOnce("b")), properties=(ANSWERED,))
    seed = next(
        seed
        for seed in range(100)
        if simulate(world, seed=seed, faults=Faults(drop=0.5, heal_ms=500)).violated
    )
    trace = traced(world, seed, Faults(drop=0.5, heal_ms=500))
    shrunk = small(world, trace)
    # Both start, the timer runs out, the question arrives, but the answer does not. Then the timer
    # and the question come again without effect, and this may repeat forever.
    assert (shrunk.after, len(shrunk.trace.records)) == (4, 6)
    assert faults_in(world, shrunk.trace) == ("no message gets from b to a",)


def test_a_property_that_only_held_late_is_not_shrunk() -> None:
    world = World(processes=(Requester("a", "b"), AnswersOnce("b")), properties=(ANSWERED,))
    trace = traced(world, 0, Faults(delay_us=(3_000_000, 3_000_000), unsafe_ms=5, heal_ms=1))
    assert trace.header.violated == ANSWERED.name
    with pytest.raises(UsageError, match="answered"):
        shrink_in(lambda changed: world, trace)


def test_only_relevant_faults_are_reported() -> None:
    # Ping 2 arrives before ping 1, and ping 3 never. Other losses do not matter.
    def first(state: GlobalState) -> bool:
        return [output.number for node, output in state.outputs(Got) if node == "c"] != [2, 1, 4]

    world = toy_world(
        Sender("s", ("c", "idle"), count=4, every_ms=10),
        Counter("c", answers=False),
        Counter("idle", answers=False),
        properties=(always("order", first),),
    )
    faults = Faults(drop=0.2, delay_us=(1, 50_000))
    seed = next(
        seed
        for seed in range(5_000)
        if simulate(world, seed=seed, faults=faults).violated == "order"
    )
    trace = small(world, traced(world, seed, faults)).trace
    lines = faults_in(world, trace)
    assert sorted(line.partition(": ")[2] for line in lines) == [
        "Ping from s to c is late: it arrives at step 8",  # after two starts, four timers, ping 2
        "Ping from s to c is lost",
    ]


class Dated(Timed):
    """Outputs pings with the time of their arrival."""

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        ctx.output(Got(m.number))
        ctx.output(Seen(ctx.at_ms))


def test_losses_matter_to_nodes_with_clocks_too() -> None:
    def begins(state: GlobalState) -> bool:
        return [output.number for _, output in state.outputs(Got)][:1] != [2]

    late = Sender("s", ("c",), count=2, every_ms=10)
    world = toy_world(late, Dated("c"), properties=(always("first", begins),))
    faults = Faults(drop=0.5)
    seed = next(s for s in range(100) if simulate(world, seed=s, faults=faults).violated)
    lines = faults_in(world, small(world, traced(world, seed, faults)).trace)
    assert [line.partition(": ")[2] for line in lines] == ["Ping from s to c is lost"]


def test_the_reason_is_given_if_a_trace_cannot_be_shrunk() -> None:
    world = toy_world(Sender("s", ("c",)), Counter("c"))
    trace = run(world).trace
    assert trace is not None
    with pytest.raises(UsageError, match="property"):
        shrink_in(lambda changed: world, trace)
    named = msgspec.structs.replace(trace.header, violated="links never wait for each other (x)")
    with pytest.raises(UsageError, match="deadlock"):
        shrink_in(lambda changed: world, Trace(named, trace.records))
    other = msgspec.structs.replace(trace.header, violated="something else")
    with pytest.raises(UsageError, match="something else"):
        shrink_in(lambda changed: world, Trace(other, trace.records))
    with pytest.raises(UsageError, match="replay"):
        shrink_in(lambda changed: world, Trace(other, trace.records[1:]))


def test_a_limit_on_steps_ends_the_search_with_a_failing_trace() -> None:
    world = next(m for m in find_mutants("paxos") if m.name == "quorum_too_small").world()
    header = Header(protocol="paxos", mutant="quorum_too_small", executor="check")
    violation = check(world, header=header).violation
    assert violation is not None
    assert violation.trace is not None
    shrunk = shrink(violation.trace, steps_max=1)
    assert shrunk.runs < shrink(violation.trace).runs
    assert replay(world, shrunk.trace).violated == violation.name


def test_the_shortest_trace_of_the_checker_hardly_shrinks() -> None:
    mutant = next(m for m in find_mutants("paxos") if m.name == "quorum_too_small")
    header = Header(protocol="paxos", mutant=mutant.name, executor="check")
    violation = check(mutant.world(), header=header).violation
    assert violation is not None
    assert violation.trace is not None
    shrunk = shrink(violation.trace)
    # Only the starts of uninvolved nodes can be removed.
    took_part = {record.node for record in shrunk.trace.records}
    idle = [record for record in violation.trace.records if record.node not in took_part]
    assert shrunk.after == shrunk.before - len(idle)


class Note(Output, frozen=True):
    kept: int


class Forgetful(Actor):
    """Counts pings on disk without forcing, answers each, and outputs the count after a crash."""

    kept: Lazy[int] = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            ctx.output(Note(self.kept))

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        self.kept += 1
        ctx.send(src, Pong(m.number))


def test_a_crash_within_a_step_can_still_lose_its_write_after_shrinking() -> None:
    none_left = always(
        "something is left", lambda state: all(note.kept for _, note in state.outputs(Note))
    )
    built = toy_world(
        Sender("s", ("f",), 1), Forgetful("f"), properties=(none_left,), may_crash="f"
    )
    knobs = {"crash_points": 1, "crash_within": 2, "mid_step": 1.0}
    traces = [run(built, seed, **knobs).trace for seed in range(60)]
    cut = [
        trace
        for trace in traces
        if trace is not None
        and trace.header.violated
        and any(
            isinstance(r.event, Crash) and r.event.during is not None and r.event.forgets
            for r in trace.records
        )
    ]
    assert cut
    for trace in cut:
        small = shrink_in(lambda _: built, trace).trace
        assert replay(built, small).violated == none_left.name


class Once(Actor):
    """Records on disk that it is done, and then outputs it."""

    done: Stable[bool] = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not self.done:
            ctx.set_timer("do", 10)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.done = True
        ctx.output(Note(1))


def test_a_crash_that_suppresses_an_output_remains() -> None:
    said = eventually("said", lambda state: any(state.outputs(Note)))
    world = toy_world(Once("a"), properties=(said,), may_crash="a")
    for seed in range(200):
        run_of = run(world, seed, crash_rate=20, disk_us=50_000, mid_step=0)
        if run_of.trace is not None and run_of.violated:
            break
    assert run_of.trace is not None
    events = [record.event for record in small(world, run_of.trace).trace.records]
    assert any(isinstance(event, Crash) for event in events)


def scripted(world: World, *steps: tuple[NodeId, TraceEvent]) -> Trace:
    """A trace of these steps, which violates the world's only property."""
    execution = Execution(world)
    records = tuple(execution.happen(*step).record(at, None) for at, step in enumerate(steps))
    return Trace(msgspec.structs.replace(HEADER, violated=world.properties[0].name), records)


class Announcer(Actor):
    """On a timeout, outputs its count, sends it, and counts up. Outputs it again on a restart."""

    count: Stable[int] = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("announce", 10)
        if recovered:
            ctx.output(Seen(self.count))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.output(Note(self.count))
        ctx.broadcast(("b", "c"), Ping(self.count))
        self.count += 1


@pytest.mark.parametrize(
    ("holds", "events"),
    [
        (lambda state: not state.outputs(Note), [Start(), Timeout("announce")]),
        (
            lambda state: ("a", Seen(1)) not in state.emitted,
            [Start(), Timeout("announce"), Crash(), Start(True)],
        ),
    ],
    ids=["the step matters", "both matter"],
)
def test_a_step_is_not_hidden_in_a_crash(holds: Any, events: list[TraceEvent]) -> None:
    world = toy_world(Announcer("a"), properties=(always("quiet", holds),), may_crash="a")
    trace = scripted(
        world, ("a", Start()), ("a", Crash(Timeout("announce"), 1)), ("a", Start(True))
    )
    assert [record.event for record in small(world, trace).trace.records] == events


class Twice(Actor):
    """Sends ping 1 when it starts, and ping 2 on a timeout."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send("c", Ping(1))
        ctx.set_timer("second", 10)

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.send("c", Ping(2))


BOTH_SENT = (("c", Start()), ("s", Start()), ("s", Timeout("second")))


def test_a_needless_delay_is_not_blamed() -> None:
    few = always("few", lambda state: len(state.outputs(Got)) < 2)
    world = toy_world(Twice("s"), Counter("c", answers=False), properties=(few,))
    trace = scripted(world, *BOTH_SENT, ("c", Receive("s", Ping(2))), ("c", Receive("s", Ping(1))))
    assert len(faults_in(world, trace)) == 1
    assert faults_in(world, small(world, trace).trace) == ()


def test_a_needless_loss_is_not_blamed_for_a_lack_of_progress() -> None:
    silence = eventually("silence", lambda state: not state.outputs(Got))
    world = toy_world(Twice("s"), Counter("c", answers=False), properties=(silence,))
    trace = scripted(world, *BOTH_SENT, ("c", Receive("s", Ping(2))))
    assert len(faults_in(world, trace)) == 1
    shrunk = small(world, trace).trace
    assert Receive("s", Ping(1)) in [record.event for record in shrunk.records]
