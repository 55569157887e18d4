"""A violation is explained from the run alone, for users' properties as for the catalogue's."""

import functools
from pathlib import Path

import msgspec
import pytest

from quorate.cli import run
from quorate.kernel import (
    Actor,
    Context,
    GlobalState,
    Header,
    Map,
    Message,
    NodeId,
    Property,
    Trace,
    World,
    always,
    at_rest,
)
from quorate.properties import consensus, lease
from quorate.properties.consensus import Decided, Proposed
from quorate.protocols import all_protocols, build_world
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.explanation.statement import documentation_of, statement_of
from quorate.workbench.modelcheck import check
from quorate.workbench.playground.api import Playground, Request
from quorate.workbench.playground.trace_import import run_of
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.explanation import Explanation
from quorate.workbench.traces.handler_source import handler_source
from quorate.workbench.traces.notation import Notation
from quorate.workbench.traces.text_diagram import DEPARTURE_MARK, FACT_MARK, text_diagram
from quorate.workbench.traces.text_explanation import explanation_text


class Says(Actor):
    """Emits its outputs when it starts."""

    outputs: tuple[Proposed | Decided | lease.Used, ...] = ()
    leads: bool = False
    starts: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.starts += 1
        self.leads = self.me != "b"
        for output in self.outputs:
            ctx.output(output)


def explanation_of(prop: Property, *processes: Actor, **fields: object) -> Explanation:
    world = World(processes=processes, properties=(prop,), **fields)  # type: ignore[arg-type]
    header = Header(protocol="", executor="sim")
    trace = simulate(world, seed=0, faults=Faults(unsafe_ms=0), header=header).trace
    assert trace is not None
    explanation = explained_diagram(trace, world).explanation
    assert explanation is not None
    return explanation


def texts(explanation: Explanation) -> list[str]:
    return sorted(fact.text for fact in explanation.facts)


@functools.cache
def counterexample(mutant: str) -> Trace:
    header = Header(protocol="paxos", mutant=mutant, executor="check")
    violation = check(world_of(header), header=header).violation
    assert violation is not None
    assert violation.trace is not None
    return violation.trace


def test_conflicting_outputs_are_the_only_facts() -> None:
    first = Says("a", (Proposed("x"), Decided("x")))
    why = explanation_of(consensus.agreement, first, Says("b", (Proposed("y"), Decided("y"))))
    assert texts(why) == ["a decided x", "b decided y"]


def test_an_output_that_is_justified_by_another_is_not_blamed() -> None:
    node = Says("a", (Proposed("x"), Decided("x"), Decided("invented")))
    why = explanation_of(consensus.validity, node)
    assert texts(why) == ["a decided invented"]
    assert "a proposed x" in [fact.text for fact in why.context]


def test_a_property_of_states_names_the_fields_and_the_steps_that_set_them() -> None:
    def one_leader(state: GlobalState) -> bool:
        """At most one node leads."""
        return sum(node.leads for node in state.roles(Says)) <= 1

    why = explanation_of(always("one leader", one_leader), Says("a"), Says("b"), Says("c"))
    assert why.statement == one_leader.__doc__
    assert texts(why) == ["a has leads = True", "c has leads = True"]
    assert len(why.fact_steps) == 2


def test_a_property_of_an_observer_names_the_outputs_that_the_observer_saw() -> None:
    tokens = (lease.Used(lease.Ballot(number, "a")) for number in (1, 3, 2))
    why = explanation_of(lease.exclusion, Says("a", (*tokens,)), observers=(lease.Ledger("l"),))
    assert [text.split()[-1] for text in texts(why)] == ["Used(2a)", "Used(3a)"]


def test_a_property_of_the_end_names_the_node_that_is_stuck() -> None:
    def all_decide(state: GlobalState) -> bool:
        deciders = {node for node, _ in state.outputs(Decided)}
        return bool(deciders) and set(state.actors) <= deciders

    done = (Decided("x"),)
    why = explanation_of(at_rest("all", all_decide), Says("a", done), Says("b"), Says("c", done))
    assert [text.split()[0] for text in texts(why)] == ["b"]


class Divides(Actor):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("never", 1 // int(recovered))


def test_an_exception_is_explained_by_its_step() -> None:
    why = explanation_of(consensus.agreement, Divides("a"))
    assert why.fact_steps == {0}
    assert "ZeroDivisionError" in why.facts[0].text


def test_an_undocumented_property_is_stated_by_its_source() -> None:
    prop = always("few", lambda state: len(state.emitted) < 2, nodes=False)
    assert statement_of(prop).endswith(": len(state.emitted) < 2")


def test_each_property_of_the_catalogue_has_a_sentence() -> None:
    worlds = [build_world(protocol.name) for protocol in all_protocols()]
    properties = [prop for world in worlds for prop in world.properties]
    unique = {(prop.name, prop.holds): prop for prop in properties if prop.kind.name != "SOMETIMES"}
    assert [prop.name for prop in unique.values() if not documentation_of(prop)] == []


def test_a_mutant_is_compared_with_the_original_in_source_and_in_the_run() -> None:
    diagram = explained_diagram(counterexample("forgets_vote"))
    why = diagram.explanation
    assert why is not None
    assert why.mutation is not None
    assert [type(diagram.steps[i].event).__name__ for i in why.departure_steps] == ["Crash"]
    changed = [line for line in why.mutation.diff if line[0] != " "]
    assert [(line[0], "Stable" in line) for line in changed] == [("-", True), ("+", False)]


def test_a_mutant_that_calls_the_original_method_removes_none_of_its_lines() -> None:
    why = explained_diagram(counterexample("takes_first_vote")).explanation
    assert why is not None
    assert why.mutation is not None
    assert why.mutation.diff[0] == "+ class TakesFirstVote(Proposer):"
    assert {line[0] for line in why.mutation.diff} == {"+"}


def test_the_mutant_of_the_readme_differs_from_paxos_only_in_the_removed_rule() -> None:
    why = explained_diagram(counterexample("ignores_votes")).explanation
    assert why is not None
    assert why.mutation is not None
    assert [" ".join(line.split()) for line in why.mutation.diff if line[0] != " "] == [
        "- votes = [vote for _, vote in self.promises if vote is not None]",
        "- self.proposal = max(votes).value if votes else self.value",
        "+ self.proposal = self.value",
    ]


def test_marked_steps_are_drawn_even_if_the_middle_of_the_diagram_is_omitted() -> None:
    diagram = explained_diagram(counterexample("forgets_vote"))
    drawn = text_diagram(diagram, 80, lines_max=8)
    assert (drawn.count(FACT_MARK), drawn.count(DEPARTURE_MARK)) == (2, 1)
    assert max(map(len, explanation_text(diagram, 60).splitlines())) <= 60


def test_the_playground_gives_the_same_explanation_as_the_terminal() -> None:
    trace = counterexample("forgets_vote")
    page = Playground().respond(Request(run=run_of(trace)))
    (shown,) = page["explanations"]
    expected = msgspec.structs.asdict(explained_diagram(trace).explanation)
    assert {name: shown[name] for name in expected} == expected
    assert page["source"][0].name == "Proposer.on_accepted"


def test_the_source_of_a_step_marks_the_lines_that_ran() -> None:
    step = explained_diagram(counterexample("forgets_vote")).steps[-1]
    handler = handler_source(step.before, step.event)[0]
    ran = "\n".join(handler.lines[index] for index in handler.ran)
    assert "ctx.output(Decided(" in ran
    assert "ctx.ignore(" in "\n".join(handler.lines)
    assert "ctx.ignore(" not in ran


def test_replay_prints_one_step_with_its_source(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "run.json"
    counterexample("forgets_vote").write(path)
    assert run(["replay", str(path), "--step", "7"]) == 1
    assert "def on_prepare(" in capsys.readouterr().out
    assert run(["replay", str(path), "--step", "999"]) == 254


class Vote(Message, frozen=True):
    seq: int
    digest: bytes
    note: str = ""


class Keeper(Actor):
    votes: Map[int, Vote] = Map()
    log: tuple[str, ...] = ()
    peers: tuple[NodeId, ...] = ("a", "b")


def test_fields_have_names_and_digests_are_numbered_in_order() -> None:
    show = Notation()
    one = Vote(1, bytes([200]) * 32)
    other = Vote(2, bytes([100, 0]) * 16)
    assert [show(one), show(other), show.compact(one.digest)] == [
        "Vote(seq=1, digest=d1)",
        "Vote(seq=2, digest=d2)",
        "d1",
    ]
    assert show(b"a readable value of this length") != "d3"


def test_a_log_is_a_row_of_slots_with_its_gaps() -> None:
    votes = Map({1: Vote(1, b"a"), 3: Vote(3, b"c")})
    assert [(row.field, row.cells) for row in Notation().logs(Keeper("k", votes, ("x",)))] == [
        ("votes", ((1, "seq=1, digest=a"), (2, ""), (3, "seq=3, digest=c"))),
        ("log", ((0, "x"),)),
    ]
