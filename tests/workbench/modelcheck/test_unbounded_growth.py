"""An endless search stops soon without a verdict, and names what keeps growing."""

import pytest
from msgspec.structs import replace

from quorate.kernel import Actor, Context, Message, Network, NodeId, Output, World, always
from quorate.protocols import build_world
from quorate.workbench import check_spec
from quorate.workbench.modelcheck import check
from quorate.workbench.spec import Spec, action

ALWAYS = always("true", lambda state: len(state.emitted) >= 0)


class Token(Message, frozen=True):
    value: int


class Seen(Output, frozen=True):
    number: int


class Member(Actor):
    """Passes on a token, and adds to what grows according to `kind`."""

    next: NodeId
    kind: str
    most: int = 0
    number: int = 0
    heard: tuple[int | tuple[int, ...], ...] = ()
    name: str = ""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.kind == "flood" and self.me == "b":
            ctx.set_timer("again", 100)
        elif self.kind == "timer" and self.me == "a":
            ctx.set_timer("no. 1", 100)
        elif self.me == "a":
            ctx.send(self.next, Token(1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.kind == "timer":
            return ctx.set_timer(f"no. {int(timer[4:]) + 1}", 100)
        ctx.send(self.next, Token(0))
        ctx.set_timer("again", 100)

    def on_token(self, ctx: Context, src: NodeId, m: Token) -> None:
        if self.kind == "flood" or m.value == self.most:
            return
        number = m.value
        if self.kind == "number":
            self.number = -number
        elif self.kind == "heard":
            self.heard = (*self.heard, 0)
        elif self.kind == "nested":
            self.heard = (self.heard,)
        elif self.kind == "name":
            self.name = f"x{number}"
        elif self.kind == "output":
            ctx.output(Seen(number))
        ctx.send(self.next, Token(number + 1))


def ring(kind: str, most: int = 0) -> World:
    processes = (Member("a", "b", kind, most), Member("b", "a", kind, most))
    return World(processes=processes, properties=(ALWAYS,), network=Network.FIFO)


@pytest.mark.parametrize(
    ("kind", "named"),
    [
        ("number", "Member.number"),
        ("heard", "Member.heard"),
        ("nested", "Member.heard"),
        ("name", "Member.name"),
        ("timer", "the name of a timer of a"),
        ("output", "the outputs of a"),
        ("flood", "the messages on their way to a"),
    ],
)
def test_what_grows_without_limit_is_named(kind: str, named: str) -> None:
    found = check(ring(kind), engine="plain")
    assert found.exit_code == 2
    assert named in found.growing


@pytest.mark.parametrize(("world", "is_named"), [("main", True), ("small", False)])
def test_a_round_number_is_named_even_if_the_search_is_shallow(world: str, is_named: bool) -> None:
    found = check(build_world("paxos", world), engine="plain", states_max=200, graph_max=0)
    assert found.stop_reason is not None
    assert ("Proposer.round" in found.growing) == is_named


def test_a_bounded_counter_is_explored_completely() -> None:
    found = check(ring("number", most=300), engine="plain")
    assert (found.exit_code, found.stop_reason, found.growing) == (0, None, ())


def test_with_a_maximum_depth_the_search_reaches_it() -> None:
    found = check(ring("token"), engine="plain", depth_max=3_000, states_max=2_000)
    assert found.stop_reason == "2000 states"


class Candidate(Actor):
    term: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("election", 100)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.term += 1
        ctx.set_timer("election", 100)


ELECTION = World(
    processes=tuple(map(Candidate, "abc")),
    properties=(ALWAYS,),
    within=lambda state: all(node.term <= 3 for node in state.roles(Candidate)),
)


@pytest.mark.parametrize("world", [ELECTION, ring("output", most=60)], ids=["within", "by itself"])
def test_a_reduced_search_of_a_bounded_world_outlasts_its_first_round(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.workbench.modelcheck.checker.FIRST_REDUCED_STATES", 40)
    found = check(world, engine="plain", reduce=True)
    assert (found.exit_code, found.growing) == (0, ())
    assert found.distinct > 40


def test_a_bounded_term_is_not_blamed_for_a_limit() -> None:
    found = check(ELECTION, engine="plain", states_max=20)
    assert (found.exit_code, found.growing) == (2, ())


def test_a_distant_bound_overrules_the_guess(monkeypatch: pytest.MonkeyPatch) -> None:
    class Counter(Spec):
        number: int = 0

        @action
        def add(self) -> Spec:
            return self.replace(number=self.number + 1)

        def within(self) -> bool:
            return self.number < 150

    monkeypatch.setattr("quorate.workbench.modelcheck.search.EFFORT_MIN", 100)
    world = replace(ring("number"), within=lambda state: state.actors["a"].number > -150)
    assert check(world, engine="plain").stop_reason is None
    assert check_spec(Counter()).stop_reason is None
