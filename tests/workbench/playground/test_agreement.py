"""The playground agrees with the checker and the simulator on verdicts and on assumptions."""

from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

from quorate.cli import run as quorate
from quorate.errors import UsageError
from quorate.kernel import Actor, Header, Message, Network, Trace, World, eventually
from quorate.kernel.process import reads_clock
from quorate.protocols import names, worlds_of
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import Mutant, build_world, find_mutant, find_mutants
from quorate.workbench.playground import session as sessions
from quorate.workbench.playground.api import Action, Playground, Request
from quorate.workbench.playground.autoplay import next_move, play_frame
from quorate.workbench.playground.links import Playthrough
from quorate.workbench.playground.moves import CrashNode, Deliver, Drop, Fire, StartNode
from quorate.workbench.playground.session import MOVES_MAX, Session
from quorate.workbench.playground.timing import Timing
from quorate.workbench.playground.trace_import import run_of
from quorate.workbench.playground.verdicts import Status, verdicts
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.trace_world import open_trace

LATE = "messages arrive before a timeout"


def started(protocol: str, world: str = "main", **changes: Any) -> Session:
    session = Session(replace(build_world(protocol, world), **changes))
    for node in session.nodes:
        session.make(StartNode(node.initial.me))
    return session


def red(session: Session) -> list[str]:
    return [each.name for each in verdicts(session) if each.status is Status.VIOLATED]


def page_of(trace: Trace) -> dict[str, Any]:
    return Playground().respond(Request(run=run_of(trace)))


# Verdicts.


@pytest.mark.nightly(except_for=["ben_or"])
@pytest.mark.parametrize("protocol", names())
def test_the_checker_contradicts_no_verdict_of_a_run_without_faults(protocol: str) -> None:
    """Each world is played for 300 moves, and checked for at most 20,000 states.

    What the page shows as violated, the checker must find violated too. What the page has reached,
    the checker must not call unreachable.
    """
    for name in worlds_of(protocol):
        session = started(protocol, name)
        violated: set[str] = set()
        while len(session.moves) < 300 and next_move(session):
            play_frame(session)
            violated.update(red(session))
        assert not session.broken_assumptions, name
        reached = session.execution.monitor.reached

        if session.world.clocks is None and any(map(reads_clock, session.world.processes)):
            # The checker rejects this world, so the simulator must confirm the violations.
            assert violated <= {Task(protocol=protocol, world=name).traced(0)[0].violated}, name
        elif violated or reached:
            shown = tuple(p for p in session.world.properties if p.name in violated | reached)
            world = replace(session.world, properties=shown)
            found = check(world, states_max=20_000, keep_going=True).verdicts
            assert {each.name for each in found if each.verdict == "violated"} == violated, name


@pytest.mark.parametrize(
    ("bounds", "bounded", "expected"),
    [
        (("one round",), None, []),
        (("one round",), lambda state: True, []),
        (("one round",), lambda state: False, ["termination"]),
        ((), None, ["termination"]),
    ],
)
def test_a_stuck_run_is_a_violation_unless_a_bound_holds(
    bounds: tuple[str, ...], bounded: Any, expected: list[str]
) -> None:
    """Ben-Or stops after its first round without a decision. Only the world can say why."""
    session = started("ben_or", "small", bounds=bounds, bounded=bounded)
    while not session.execution.at_rest():
        play_frame(session)
    assert red(session) == expected


class Greeting(Message, frozen=True):
    pass


class Greeter(Actor):
    is_greeted: bool = False

    def on_start(self, ctx, recovered):
        if self.me == "a":
            ctx.send("b", Greeting())

    def on_greeting(self, ctx, src, m: Greeting):
        self.is_greeted = True


@pytest.mark.parametrize(("delivers", "expected"), [(True, []), (False, ["greeted"])])
def test_a_lost_message_violates_nothing_if_the_world_assumes_delivery(
    delivers: bool, expected: list[str]
) -> None:
    """The only message is lost, and is never sent again. The checker judges this alike."""
    greeted = eventually("greeted", lambda state: state.actors["b"].is_greeted, True)
    world = World(processes=(Greeter("a"), Greeter("b")), properties=(greeted,), delivers=delivers)
    session = Session(world)
    for move in (StartNode("a"), StartNode("b"), Drop(0)):
        session.make(move)
    assert red(session) == expected
    assert [each.name for each in check(world).verdicts if each.verdict == "violated"] == expected


# Traces.


def trace_of(mutant: Mutant) -> Trace | None:
    """Return the run that catches a mutant, or None if no single run shows its mistake."""
    if mutant.found_by == "check":
        header = Header(protocol=mutant.protocol, mutant=mutant.name, executor="check")
        return check(mutant.trial(), header=header).violation.trace
    task = Task(protocol=mutant.protocol, mutant=mutant.name)
    world = task.build()
    seed = next((seed for seed in range(1_000) if task.run(seed, world).violated), None)
    return None if seed is None else task.traced(seed)[1]


def assert_opens_without_a_warning(mutant: Mutant) -> None:
    if (trace := trace_of(mutant)) is None:
        return
    # Only the start of a long simulation fits into the page. A step may take several moves.
    page = page_of(replace(trace, records=trace.records[: MOVES_MAX // 2]))
    assert (page["broken_assumptions"], page["too_many_traitors"]) == ([], ""), mutant.name
    if mutant.found_by == "check":
        assert page["setup"]["overrides"] == "", mutant.name
        assert mutant.breaks in [each["name"] for each in page["explanations"]], mutant.name


@pytest.mark.nightly
@pytest.mark.parametrize("protocol", names())
def test_every_mutants_trace_opens_without_a_warning(protocol: str) -> None:
    for mutant in find_mutants(protocol):
        assert_opens_without_a_warning(mutant)


@pytest.mark.parametrize(
    ("protocol", "name"),
    [
        ("abcast_by_timestamps", "finalizes_first_timestamp"),  # a timer with a wide range
        ("abcast_by_token", "sequences_after_passing_token"),  # the same, from the simulator
        ("flooding_consensus", "participates_after_crash"),  # a crash loses the head of a link
        ("flooding_consensus", "skips_catch_up_after_restart"),  # and that loss blocks the run
        ("read_one_write_all", "vector_omits_unavailable_replicas"),  # it causes a timeout
        ("interactive_generals", "trusts_the_commander"),  # one traitor among three
    ],
)
def test_each_kind_of_counterexample_opens_without_a_warning(protocol: str, name: str) -> None:
    assert_opens_without_a_warning(find_mutant(protocol, name))


@pytest.mark.parametrize(
    ("protocol", "world"),
    [
        ("signed_generals", "main"),
        ("three_phase_commit", "main"),
        ("read_one_write_all", "main"),
        ("reconfigurable_paxos", "small"),
    ],
)
def test_simulated_runs_open_without_a_warning(protocol: str, world: str) -> None:
    """Among these seeds are traitors, crashes in synchronous worlds, and FIFO links."""
    for seed in range(6):
        _, trace = Task(protocol=protocol, world=world, steps_max=200).traced(seed)
        assert page_of(trace)["broken_assumptions"] == [], seed


def test_a_copy_of_a_lie_can_arrive_while_the_traitor_is_down() -> None:
    """In this seed, the network duplicates a message of the traitor r4, which then crashes."""
    _, trace = Task(protocol="pbft", mutant="accepts_too_few_tentative_replies").traced(117)
    assert page_of(trace)["explanations"]


def test_a_trace_opens_although_only_a_traitor_receives_one_kind_of_message(tmp_path: Path) -> None:
    """The only client of this mutant's world is a traitor, and the replicas reply to it."""
    trace = trace_of(find_mutant("pbft_normal_case", "accepts_a_request_twice"))
    trace.write(tmp_path / "t.json")
    assert page_of(open_trace(tmp_path / "t.json")[1])["explanations"]


def test_a_simulation_with_a_fault_that_the_user_has_forced_keeps_its_warning() -> None:
    task = Task(protocol="signed_generals", fault_settings={"drop": 1.0}, steps_max=200)
    assert page_of(task.traced(0)[1])["broken_assumptions"] == ["no message is lost"]


def test_the_checker_says_so_if_its_counterexample_is_not_synchronous(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """In this world the checker lets a node time out at once. The mutant needs no such timeout."""
    file = tmp_path / "t.json"
    quorate(["check", "causal_multicast", "--mutant", "timestamp_omits_dependencies"])
    assert "ROUNDS" not in "".join(capsys.readouterr())
    quorate(["check", "flooding_consensus", "--world", "main", "--trace", str(file)])
    assert "ROUNDS" in "".join(capsys.readouterr())

    search = Request(Action.SEARCH, fragment="protocol=flooding_consensus")
    for page in (page_of(open_trace(file)[1]), Playground().respond(search)):
        assert page["explanations"]
        assert page["broken_assumptions"] == []
        assert "synchrony" in page["setup"]["overrides"]


def test_a_trace_keeps_the_crashes_and_the_network_of_its_check(tmp_path: Path) -> None:
    """The bank forgets its balance in a crash, and its world has none. The run is then reset."""
    file = tmp_path / "bank.py"
    file.write_text(FORGETFUL_BANK)
    options = ["--crashes", "1", "--network", "fifo", "--trace", str(tmp_path / "t.json")]
    assert quorate(["check", str(file), *options]) == 1
    world, trace = open_trace(tmp_path / "t.json", [str(file)])
    assert (world.crashes, world.network) == (1, Network.FIFO)
    reset = Playthrough(run_of(trace).header)
    assert Playground(reset).respond(Request(Action.SEARCH))["explanations"]


FORGETFUL_BANK = """
from quorate.workbench import Actor, Stable, World, always

class Bank(Actor):
    is_open: Stable[bool] = False
    balance: int = 0

    def on_start(self, ctx, recovered):
        if not self.is_open:
            self.is_open, self.balance = True, 100

def world():
    kept = always("kept", lambda state: state.actors["bank"].balance == 100)
    return World(processes=(Bank("bank"),), properties=(kept,))
"""


def test_a_trace_that_is_too_long_is_rejected_with_its_length(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(sessions, "MOVES_MAX", 10)
    _, trace = Task(protocol="heartbeat", steps_max=37).traced(0)
    with pytest.raises(UsageError, match=f" {len(trace.records)} "):
        run_of(trace)


# Assumptions.


class Beat(Message, frozen=True):
    pass


class Beater(Actor):
    peer: str
    after_ms: tuple[int, int]

    def on_start(self, ctx, recovered):
        ctx.set_timer("beat", self.after_ms)

    def on_timer(self, ctx, timer):
        ctx.send(self.peer, Beat())
        ctx.set_timer("beat", self.after_ms)

    def on_beat(self, ctx, src, m: Beat):
        ctx.ignore("only its arrival matters")


@pytest.mark.parametrize(("after_ms", "broken"), [((300, 300), [LATE]), ((300, 500), [])])
def test_a_message_is_late_only_if_no_delays_of_the_timers_explain_the_run(
    after_ms: tuple[int, int], broken: list[str]
) -> None:
    """Node a beats for the second time, at 600 ms or later, before the first beat of b arrives.

    If b may have sent that beat at 500 ms, it has been in flight for no more than 100 ms.
    """
    nodes = (Beater("a", "b", after_ms), Beater("b", "a", after_ms))
    session = Session(World(processes=nodes, properties=(), synchronous=True))
    for move in (StartNode("a"), StartNode("b"), Fire("a", "beat"), Deliver(0), Fire("b", "beat")):
        session.make(move)
    assert not session.broken_assumptions
    session.make(Fire("a", "beat"))
    assert list(session.broken_assumptions) == broken


def test_on_a_reliable_link_only_a_crash_of_its_receiver_excuses_a_loss() -> None:
    """The first two messages go from n1 to n2 and to n3."""
    session = started("flooding_consensus", "small")
    for move in (CrashNode("n2"), StartNode("n2"), Drop(0)):
        session.make(move)
    assert not session.broken_assumptions
    session.make(Drop(1))
    assert list(session.broken_assumptions) == ["no message is lost"]


def test_a_later_constraint_may_delay_an_earlier_move() -> None:
    """Move 2 is 500 ms after move 0. Move 1 can be within 100 ms of either, but not of both."""
    timing = Timing()
    for _ in range(3):
        timing.add_move()
    assert timing.at_least(0, 2, 500)
    assert timing.at_most(1, 2, 100)
    assert not timing.at_most(0, 1, 100)
    assert timing.at_most(0, 1, 400)  # the rejected constraint has left nothing behind
