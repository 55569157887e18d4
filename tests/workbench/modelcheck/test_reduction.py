"""Reduced searches: what they may and may not omit, and a comparison on random protocols."""

from itertools import product

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Context,
    Kind,
    Message,
    Network,
    NodeId,
    Output,
    Property,
    Stable,
    World,
    always,
    at_rest,
    sometimes,
)
from quorate.protocols import build_world
from quorate.workbench.modelcheck import Result
from quorate.workbench.modelcheck import check as search
from quorate.workbench.sim import replay


@pytest.fixture
def engine() -> None:
    """Disables the comparison after each test: these tests compare the engines themselves."""


def reduced(world: World, **how: object) -> Result:
    """Search with both engines, which must agree."""
    one, two = (search(world, engine=e, reduce=True, **how) for e in ("numpy", "plain"))  # type: ignore[arg-type]
    assert one.stop_reason == two.stop_reason
    if one.stop_reason is None:
        counts = [(r.distinct, r.transitions, r.depth) for r in (one, two)]
        assert counts[0] == counts[1]
    assert verdicts(one) == verdicts(two)
    return one


def verdicts(result: Result) -> dict[str, str]:
    """The verdicts on all properties except those of whole runs."""
    judged = (verdict for verdict in result.verdicts if verdict.kind != Kind.EVENTUALLY.value)
    return {verdict.name: verdict.verdict for verdict in judged}


@pytest.mark.nightly("settings1-1-436656-15930", "settings0-0-211992-4910")
@pytest.mark.parametrize(
    ("settings", "crashes", "distinct", "left"),
    [({}, 0, 211_992, 4_910), ({}, 1, 436_656, 15_930), ({"thrifty": True}, 0, 858, 176)],
)
def test_paxos_shrinks_and_keeps_its_promises(
    settings: dict[str, object], crashes: int, distinct: int, left: int
) -> None:
    world = build_world("paxos", "small", settings)
    whole = search(world, crashes=crashes, graph_max=0)
    some = reduced(world, crashes=crashes)
    assert (whole.distinct, some.distinct) == (distinct, left)
    assert verdicts(whole) == verdicts(some)


@pytest.mark.nightly
def test_two_rounds_of_two_proposers_can_be_searched_to_their_end() -> None:
    # A full search has 195,940,378 states in 7 GB after 18 levels, and is not even half done.
    result = search(build_world("paxos", "small", {"rounds": 2}), reduce=True)
    assert (result.distinct, result.transitions, result.depth) == (604_014, 7_707_048, 28)
    assert (result.stop_reason, result.exit_code) == (None, 2)  # liveness is not judged
    assert {v.verdict for v in result.verdicts if v.kind != "eventually"} == {"holds"}


class Said(Output, frozen=True):
    word: str


class Adder(Actor):
    """Counts its own ticks up to a limit, and outputs at the end if `says`."""

    ticks_max: int
    says: bool = False
    ticks: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.ticks += 1
        if self.ticks < self.ticks_max or not self.ticks_max:
            ctx.set_timer("tick", (1, 1))
        if self.says and self.ticks == self.ticks_max:
            ctx.output(Said(self.me))


def test_invisible_steps_are_skipped() -> None:
    world = World(processes=tuple(Adder(name, 4) for name in "abc"), properties=())
    assert search(world).distinct == 5**3
    assert reduced(world).distinct == 1
    # Each has one output at the end, so a state is the set of nodes that had theirs.
    loud = World(processes=tuple(Adder(name, 4, says=True) for name in "abc"), properties=())
    assert reduced(loud).distinct == 2**3


def ticks(limit: int) -> Property:
    return at_rest(
        f"{limit} ticks",
        lambda v: all(adder.ticks == limit for adder in v.roles(Adder)),
        reads_actors=True,
    )


def test_a_reduced_search_reaches_the_states_at_rest() -> None:
    world = World(processes=(Adder("a", 4), Adder("b", 4)), properties=(ticks(4), ticks(3)))
    result = reduced(world, keep_going=True)
    assert result.distinct == 1
    assert verdicts(result) == {"4 ticks": "holds", "3 ticks": "violated"}
    trace = result.verdicts[1].trace
    assert trace is not None
    assert len(trace.records) == 2 + 2 * 4
    again = replay(world, trace)
    assert (again.violated, again.difference) == ("3 ticks", None)


def test_a_property_that_reads_actors_sees_every_state() -> None:
    below = always("below", lambda v: all(a.ticks < 3 for a in v.roles(Adder)), reads_actors=True)
    world = World(processes=(Adder("a", 4), Adder("b", 4)), properties=(below,))
    result = reduced(world)
    assert verdicts(result) == {"below": "violated"}


@pytest.mark.nightly
def test_endless_invisible_steps_hide_no_violation() -> None:
    said = always("nothing is said", lambda v: not v.emitted)
    world = World(processes=(Adder("a", 0), Adder("b", 1_200, says=True)), properties=(said,))
    result = search(world, reduce=True)
    assert verdicts(result) == {"nothing is said": "violated"}
    endless = World(processes=(Adder("a", 0),), properties=(said,))
    cut = search(endless, reduce=True, states_max=50)
    assert (cut.growing, cut.exit_code) == (("Adder.ticks",), 2)


class Knock(Message, frozen=True):
    pass


class Guest(Actor):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send("door", Knock())


class Door(Actor):
    """A door that hears knocks only when it is open."""

    opened: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("open", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.opened = True
        ctx.output(Said("open"))

    def on_knock(self, ctx: Context, src: NodeId, m: Knock) -> None:
        if self.opened:
            ctx.output(Said("come in"))


@pytest.mark.parametrize("network", [Network.SET, Network.MULTISET])
def test_an_ignored_message_may_matter_later(network: Network) -> None:
    welcome = sometimes("welcome", lambda v: len(v.emitted) == 2)
    world = World(processes=(Guest("guest"), Door("door")), properties=(welcome,), network=network)
    result = reduced(world)
    assert verdicts(result) == {"welcome": "holds"}
    # Closed, open, and with the guest inside.
    assert result.distinct == 3


class Nag(Actor):
    """Sends the same message again and again to a node that ignores it."""

    to: NodeId

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("again", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.send(self.to, Knock())
        ctx.set_timer("again", (1, 1))


@pytest.mark.parametrize("to", ["deaf", "nag"])
def test_a_node_that_keeps_sending_is_not_at_rest(to: NodeId) -> None:
    never = at_rest("never at rest", lambda v: False)
    processes = (Nag("nag", to), Adder("deaf", 1))
    verdict = {
        network: verdicts(reduced(World(processes=processes, properties=(never,), network=network)))
        for network in (Network.SET, Network.MULTISET)
    }
    # A set holds a message only once, so repeating it changes nothing.
    assert verdict[Network.SET] == {"never at rest": "violated"}
    assert verdict[Network.MULTISET] == {"never at rest": "holds"}


def test_a_search_uses_reduction_or_symmetry_but_not_both() -> None:
    with pytest.raises(UsageError, match=r"reduce.*symmetry"):
        search(World(processes=(Door("door"),), properties=()), reduce=True, symmetry=True)


class Note(Message, frozen=True):
    kind: int


class Rule(Output, frozen=True):
    """A rule: for a state and an event, the next state, what is stored, sent and output."""

    state: int
    event: int
    after: int
    kept: int
    tells: tuple[tuple[NodeId, int], ...]
    says: str
    arms: bool


class Puppet(Actor):
    """Applies the first matching rule, and ignores events without one."""

    rules: tuple[Rule, ...]
    state: int = 0
    kept: Stable[int] = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.state = self.kept
        ctx.set_timer("go", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.obey(ctx, 0)

    def on_note(self, ctx: Context, src: NodeId, m: Note) -> None:
        self.obey(ctx, m.kind)

    def obey(self, ctx: Context, event: int) -> None:
        for rule in self.rules:
            if (rule.state, rule.event) == (self.state, event):
                self.state, self.kept = rule.after, rule.kept
                for to, kind in rule.tells:
                    ctx.send(to, Note(kind))
                if rule.says:
                    ctx.output(Said(rule.says))
                if rule.arms:
                    ctx.set_timer("go", (1, 1))
                return


NODES = ("a", "b", "c")
RULES = st.builds(
    Rule,
    state=st.integers(0, 2),
    event=st.integers(0, 2),
    after=st.integers(0, 2),
    kept=st.integers(0, 1),
    tells=st.lists(
        st.tuples(st.sampled_from(NODES), st.integers(1, 2)), max_size=2, unique=True
    ).map(tuple),
    says=st.sampled_from(("", "", "x", "y")),
    arms=st.booleans(),
)
PUPPETS = st.tuples(*(st.lists(RULES, min_size=2, max_size=5).map(tuple) for _ in NODES))


def observed() -> tuple[Property, ...]:
    """Properties of a random protocol: which outputs are possible, and how runs can end."""
    said = [
        sometimes(f"{one}: {word}, {other}: {after}", lambda v, want=want: want <= set(v.emitted))
        for one, other in product(NODES, NODES)
        for word, after in product("xy", "xy")
        for want in [frozenset({(one, Said(word)), (other, Said(after))})]
    ]
    silent = [
        at_rest(f"{node} has said {output.word}", lambda v, want=(node, output): want in v.emitted)
        for node, output in product(NODES, (Said("x"), Said("y")))
    ]
    ended = [
        at_rest(
            f"{node} is not {state}",
            lambda v, node=node, state=state: all(
                p.me != node or p.state != state for p in v.roles(Puppet)
            ),
            reads_actors=True,
        )
        for node, state in product(NODES, range(3))
    ]
    return (*said, *silent, *ended)


@pytest.mark.nightly
@given(rules=PUPPETS, network=st.sampled_from(list(Network)), crashes=st.integers(0, 1))
def test_random_protocols_get_the_same_verdicts(
    rules: tuple[tuple[Rule, ...], ...], network: Network, crashes: int
) -> None:
    puppets = tuple(map(Puppet, NODES, rules, strict=False))
    world = World(processes=puppets, properties=observed(), network=network, crashes=crashes)
    whole = search(world, keep_going=True, states_max=500)
    assume(whole.stop_reason is None)
    some = reduced(world, keep_going=True)
    assert verdicts(some) == verdicts(whole)
    assert some.distinct <= whole.distinct
