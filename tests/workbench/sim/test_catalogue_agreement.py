"""In the catalogue's finite worlds, simulator, checker and playground give one verdict."""

import json
from pathlib import Path

import pytest
from msgspec.structs import replace

from quorate.cli import run as quorate
from quorate.kernel import Actor, Crash, Message, Output, Stable, Trace, World, eventually
from quorate.protocols import find, names
from quorate.workbench import check
from quorate.workbench.mutants import find_mutant
from quorate.workbench.playground.api import Playground, Request
from quorate.workbench.playground.trace_import import run_of
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task, campaign
from quorate.workbench.sim.shrinker import shrink
from quorate.workbench.trace_world import open_trace

SEEDS = 20
STATES_MAX = 20_000


def assert_opens_without_a_warning(trace: Trace) -> list[str]:
    """Play a trace, and return the properties that the page shows as violated."""
    page = Playground().respond(Request(run=run_of(trace)))
    assert (page["broken_assumptions"], page["setup"]["overrides"]) == ([], "")
    return [explanation["name"] for explanation in page["explanations"]]


@pytest.mark.nightly(except_for=["bank", "flooding_consensus", "lease"])
@pytest.mark.parametrize("protocol", names())
def test_the_checker_contradicts_no_verdict_of_the_simulator(protocol: str) -> None:
    """The checker confirms each violation, and calls no goal unreachable that a seed has reached.

    Seeds without a violation claim nothing about other runs, so large worlds need no full search.
    A protocol that has no world for the checker alone is checked in the simulator's.
    """
    entry = find(protocol)
    for name in [name for name in entry.worlds if name not in entry.simulated] or entry.simulated:
        task = Task(protocol=protocol, world=name)
        world = task.build()
        result = campaign(task, first=0, count=SEEDS)
        assert (result.seeds, result.bounded) == (SEEDS, 0), name
        violated = {run.violated for run in result.failures}
        assert violated <= {prop.name for prop in world.properties}, name

        for prop in world.properties:
            if prop.name in violated:
                found = check(replace(world, properties=(prop,)), states_max=STATES_MAX)
                assert found.violation, (name, prop.name)
        if goals := tuple(prop for prop in world.properties if prop.name in result.reached):
            assert not check(replace(world, properties=goals), states_max=STATES_MAX).violation, (
                name
            )


def test_a_run_has_only_the_faults_of_its_world() -> None:
    """The world has reliable links and one crash, which may lose a single message."""
    crashes = set()
    for seed in range(SEEDS):
        _, trace = Task(protocol="flooding_consensus", world="small").traced(seed)
        count = sum(isinstance(record.event, Crash) for record in trace.records)
        crashes.add(count)
        assert sum(len(record.lost) for record in trace.records) <= count, seed
        assert_opens_without_a_warning(trace)
    assert crashes == {0, 1}


def test_a_setting_asks_for_more_faults_than_the_world_has() -> None:
    words = ["simulate", "flooding_consensus", "--world=small", "--seeds=6", "--no-shrink"]
    assert (quorate(words), quorate([*words, "--set=drop=0.5"])) == (0, 1)


@pytest.mark.parametrize("option", ["--seeds=20", "--seed=0"])
def test_a_run_that_a_bound_has_ended_is_unknown_and_names_the_bound(
    option: str, capsys: pytest.CaptureFixture[str]
) -> None:
    """Each client of this world makes one attempt, so the loser never gets its turn."""
    words = ["simulate", "lease", "--world=small", option]
    (bound,) = Task(protocol="lease", world="small").build().bounds
    assert quorate(words) == 0
    printed = " ".join(capsys.readouterr().out.split())
    assert "unknown" in printed
    assert bound.split()[-2] in printed
    assert quorate([*words, "--json"]) == 0
    data = json.loads(capsys.readouterr().out)
    assert (data["undecided"], data["bounds"]) == (["every client gets its turn"], [bound])


@pytest.mark.parametrize(("is_at_bound", "verdict"), [(True, "unknown"), (False, "violated")])
def test_a_stuck_run_is_a_violation_unless_a_bound_holds(is_at_bound: bool, verdict: str) -> None:
    task = Task(protocol="lease", world="small", walks=False)
    assert task.run(0, replace(task.build(), bounded=lambda state: is_at_bound)).verdict == verdict


@pytest.mark.parametrize(
    ("protocol", "mutant"),
    [
        ("paxos_commit", "forgets_votes"),  # its early seeds end at the bound on ballots
        ("reconfigurable_paxos", "confirms_leader_without_vote"),  # links that make no copies
        ("flooding_consensus", "does_not_relay"),  # FIFO links, and a crash
    ],
)
def test_the_playground_confirms_a_shrunk_trace_in_its_world(
    protocol: str, mutant: str, tmp_path: Path
) -> None:
    file = tmp_path / "run.json"
    assert (
        quorate(["simulate", protocol, "--mutant", mutant, "--seeds=500", "--trace", str(file)])
        == 1
    )
    _, trace = open_trace(file)
    assert trace.header.executor == "shrink"
    assert trace.header.violated in assert_opens_without_a_warning(trace)


def test_a_shrunk_counterexample_keeps_the_options_of_its_check(tmp_path: Path) -> None:
    """The checker ignores this world's synchrony, and so must the page that shows the short run."""
    file = tmp_path / "run.json"
    assert quorate(["check", "flooding_consensus", "--world=main", "--trace", str(file)]) == 1
    page = Playground().respond(Request(run=run_of(shrink(open_trace(file)[1]).trace)))
    assert page["explanations"]
    assert page["broken_assumptions"] == []


@pytest.mark.parametrize(
    ("protocol", "mutant"),
    [
        ("pbft", "suspects_primary_for_queueing"),  # simulated time outlasts the world's ticks
        ("reliable_link", "reuses_sequence_numbers"),  # both ends must count in the same way
        ("views", "ignores_sequence_numbers"),  # one node is not a member, and cannot join
    ],
)
def test_the_simulator_blames_a_mutant_but_not_the_correct_protocol_in_its_world(
    protocol: str, mutant: str
) -> None:
    task = Task(protocol=protocol, mutant=mutant)
    found = find_mutant(protocol, mutant)
    assert check(found.control()).exit_code == 0
    assert {task.run(seed, found.control()).violated for seed in range(SEEDS)} == {None}
    world = found.world(**found.at_large)
    assert any(task.run(seed, world).violated == found.breaks for seed in range(100))


class News(Message, frozen=True):
    pass


class Heard(Output, frozen=True):
    pass


class Teller(Actor):
    repeats: bool = False
    has_told: Stable[bool] = False

    def on_start(self, ctx, recovered):
        if self.repeats or not self.has_told:
            self.has_told = True
            ctx.broadcast(("a", "b"), News())


class Hearer(Actor):
    def on_news(self, ctx, src, m: News):
        ctx.output(Heard())


@pytest.mark.parametrize(("repeats", "is_violated"), [(False, True), (True, False)])
def test_a_crash_between_two_sends_counts_although_every_message_arrives(
    repeats: bool, is_violated: bool
) -> None:
    """The teller crashes after telling a. Unless it repeats itself, nothing is ever sent to b."""
    both = eventually("both hear", lambda state: len(dict(state.outputs(Heard))) == 2)
    world = World(
        processes=(Teller("t", repeats), Hearer("a"), Hearer("b")),
        properties=(both,),
        crashes=1,
        crashable=frozenset({"t"}),
        delivers=True,
    )
    runs = (simulate(world, seed=seed, faults=Faults.swarm(seed, world)) for seed in range(SEEDS))
    assert any(run.violated for run in runs) == is_violated
    assert check(world).exit_code == is_violated
