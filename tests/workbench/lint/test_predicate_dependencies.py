"""Both engines judge a property that reads actors the same, whether or not it declares this."""

from collections.abc import Callable
from typing import Any

import msgspec
import pytest

from quorate.kernel import (
    Actor,
    Context,
    Crash,
    GlobalState,
    Header,
    Message,
    NodeId,
    Observer,
    Output,
    Property,
    Stable,
    World,
    always,
    at_rest,
    eventually,
    sometimes,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, replay, simulate
from quorate.workbench.sim.shrinker import shrink_in

HEADER = Header(protocol="reading", executor="sim")


class Half(Output, frozen=True):
    number: int


class Climber(Actor):
    """Counts to four, and outputs at two."""

    height: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("climb", (10, 30))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.height += 1
        if self.height == 2:
            ctx.output(Half(2))
        if self.height < 4:
            ctx.set_timer("climb", (10, 30))


class Watcher(Observer, frozen=True):
    seen: int = 0

    def see(self, node: NodeId, output: Output) -> Watcher:
        return msgspec.structs.replace(self, seen=self.seen + 1)


def highest(state: GlobalState) -> int:
    return max((climber.height for climber in state.roles(Climber)), default=0)


def halves(state: GlobalState) -> int:
    return len(state.outputs(Half))


def _carefully(state: GlobalState) -> bool:
    """A predicate that treats any error as a failure."""
    try:
        return bool(state.actors["a"].height < 5)  # type: ignore[union-attr]
    except Exception:
        return False


def _carelessly(state: GlobalState) -> bool:
    """A predicate that treats any exception as a success."""
    try:
        return bool(state.actors["a"].height < 3)  # type: ignore[union-attr]
    except:  # noqa: E722
        return True


PREDICATES: dict[str, Callable[[GlobalState], bool]] = {
    "at once": lambda state: highest(state) < 3,
    "late": lambda state: halves(state) < 2 or highest(state) < 4,
    "never": lambda state: halves(state) < 2,
    "all the time": lambda state: highest(state) < 5,
    "carefully": _carefully,
    "carelessly": _carelessly,
    "by name": lambda state: "a" in state.actors and len(state.actors) == 3,
    "an observer": lambda state: next(state.roles(Watcher)).seen < 2,
    "both there": lambda state: halves(state) == 2 and highest(state) == 4,
    "only one": lambda state: halves(state) == 1 and highest(state) == 4,
}
WAYS: list[dict[str, Any]] = [{"engine": "plain"}, {}, {"reduce": True}, {"symmetry": True}]


def worlds(make: Callable[..., Property], name: str, **how: object) -> tuple[World, World]:
    """Two worlds: in the second one, the property declares that it reads actors."""
    climbers = (Climber("a"), Climber("b"))
    undeclared, declared = (
        World(
            processes=climbers,
            observers=(Watcher("w"),),
            properties=(make(name, PREDICATES[name], reads_actors=says, **how),),
            symmetry=((("a",), ("b",)),),
        )
        for says in (False, True)
    )
    return undeclared, declared


@pytest.mark.parametrize("name", PREDICATES)
@pytest.mark.parametrize("make", [always, sometimes, at_rest, eventually])
def test_the_checker_detects_properties_that_read_actors(
    make: Callable[..., Property], name: str
) -> None:
    undeclared, declared = worlds(make, name)
    for way in WAYS:
        found, told = (check(world, **way).verdicts[0] for world in (undeclared, declared))
        assert (found.verdict, found.reason) == (told.verdict, told.reason), way
        assert (found.trace is None) == (told.trace is None)
        if found.trace and told.trace and not way.get("reduce"):
            assert len(found.trace.records) == len(told.trace.records)


@pytest.mark.parametrize("name", PREDICATES)
@pytest.mark.parametrize("make", [always, sometimes, at_rest, eventually])
def test_a_seed_gives_the_same_run(make: Callable[..., Property], name: str) -> None:
    """Even if no faults are possible and few steps are judged."""
    undeclared, declared = worlds(make, name)
    for faults in (Faults(), Faults(unsafe_ms=500, crash_points=2), Faults(disk_us=5_000)):
        for seed in range(3):
            found, told = (
                simulate(world, seed=seed, faults=faults, header=HEADER)
                for world in (undeclared, declared)
            )
            assert found == told
            bare = simulate(undeclared, seed=seed, faults=faults)
            assert (bare.violated, bare.reached, bare.steps) == (
                found.violated,
                found.reached,
                found.steps,
            )
            assert found.trace is not None
            if make is always:
                assert replay(undeclared, found.trace).violated == found.violated


@pytest.mark.parametrize("name", PREDICATES)
def test_both_engines_agree(name: str) -> None:
    """They agree on what holds in every state, because every schedule has the same counts here."""
    for make in (always, at_rest):
        undeclared, _ = worlds(make, name)
        checked = check(undeclared).verdicts[0].verdict
        broken = {simulate(undeclared, seed=seed, faults=Faults()).verdict for seed in range(20)}
        assert ("violated" in broken) == (checked == "violated"), make


def test_groups_are_judged_separately_even_if_actors_are_read() -> None:
    """Each group has one output for every property."""

    def single(state: GlobalState) -> bool:
        return len(state.emitted) == 1 and highest(state) < 5

    for says in (False, True):
        prop = always("single", single, per=lambda output: output, reads_actors=says)
        world = World(processes=(Climber("a"),), properties=(prop,))
        assert check(world).verdicts[0].verdict == "holds"
        assert simulate(world, seed=0, faults=Faults()).verdict == "holds"


class Pair(Actor):
    """Has two outputs in one step."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("both", 10)

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.output(Half(1))
        ctx.output(Half(2))


def test_no_property_is_judged_during_a_step() -> None:
    even = always("even", lambda state: halves(state) % 2 == 0)
    odd = sometimes("odd", lambda state: halves(state) % 2 == 1)
    world = World(processes=(Pair("a"),), properties=(even, odd))
    assert [each.verdict for each in check(world).verdicts] == ["holds", "violated"]
    run = simulate(world, seed=0, faults=Faults())
    assert (run.violated, run.reached) == (None, ())


class Account(Actor):
    """Opens anew after each restart. Outputs what it has received since, once that is on disk."""

    lives: Stable[int] = 0
    saved: Stable[int] = 0
    got: int = 0
    open: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.lives += 1
        self.open = True
        ctx.set_timer("pay in", 10)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.saved = self.got = self.saved + 1
        ctx.output(Half(self.got))
        ctx.set_timer("pay in", 10)


@pytest.mark.parametrize("disk_us", [0, 5_000])
def test_a_crashed_node_is_seen_in_its_last_state(disk_us: int) -> None:
    """For the checker, it is a slow node, and a step is atomic, however long its write takes."""

    def told(state: GlobalState) -> bool:
        """Whether both are open, and have output what they received."""
        said = {(node, half.number) for node, half in state.outputs(Half)}
        both = tuple(state.roles(Account))
        return len(both) == 2 and all(
            each.open and (not each.got or (each.me, each.got) in said) for each in both
        )

    world = World(processes=(Account("a"), Account("b")), properties=(always("told", told),))
    assert check(world, crashes=1, depth_max=4).verdicts[0].verdict == "unknown"
    for seed in range(10):
        faults = Faults(unsafe_ms=500, crash_rate=20, crash_points=2, disk_us=disk_us)
        run = simulate(world, seed=seed, faults=faults, header=HEADER, steps_max=500)
        assert run.violated is None
        assert run.trace is not None
        assert any(isinstance(record.event, Crash) for record in run.trace.records)


def test_a_node_that_has_stopped_permanently_is_not_seen() -> None:
    """Not in the shrunk run, either."""
    both = always("both", lambda state: len(state.actors) == 2)
    world = World(processes=(Account("a"), Account("b")), properties=(both,))
    back = Faults(unsafe_ms=500, crash_rate=20)
    assert simulate(world, seed=0, faults=back, header=HEADER, steps_max=500).violated is None
    stops = Faults(unsafe_ms=500, stop_rate=20, survivable=False)
    run = simulate(world, seed=0, faults=stops, header=HEADER)
    assert run.violated == "both"
    assert run.trace is not None
    for trace in (run.trace, shrink_in(lambda _: world, run.trace).trace):
        again = replay(world, trace)
        assert (again.violated, again.difference) == ("both", None)
        assert isinstance(trace.records[-1].event, Crash)


def test_a_shrunk_run_does_not_blame_a_node_that_was_about_to_return() -> None:
    """Money is lost at the third payment, not because a node is down at that moment."""
    whole = always(
        "whole",
        lambda state: len(state.actors) == 2 and all(a.saved < 3 for a in state.roles(Account)),
    )
    world = World(processes=(Account("a"), Account("b")), properties=(whole,))
    for seed in range(5):
        faults = Faults(unsafe_ms=5_000, crash_rate=30, down_ms=(20, 60))
        run = simulate(world, seed=seed, faults=faults, header=HEADER)
        assert run.violated == "whole"
        assert run.trace is not None
        small = shrink_in(lambda _: world, run.trace).trace
        assert not isinstance(small.records[-1].event, Crash)
        assert replay(world, small).violated == "whole"


class Paid(Message, frozen=True):
    pass


class Payer(Account):
    """Also sends to the other account, after it has output what it received."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        Account.on_timer(self, ctx, timer)
        ctx.send("b" if self.me == "a" else "a", Paid())

    def on_paid(self, ctx: Context, src: NodeId, m: Paid) -> None:
        pass


def test_outputs_are_not_compared_with_a_state_lost_in_a_crash() -> None:
    def saved(state: GlobalState) -> bool:
        """Whether both have saved what they have output."""
        has = {each.me: each.saved for each in state.roles(Account)}
        return all(half.number <= has[node] for node, half in state.outputs(Half))

    world = World(processes=(Payer("a"), Payer("b")), properties=(always("saved", saved),))
    assert check(world, crashes=1, depth_max=5).verdicts[0].verdict == "unknown"
    for seed in range(20):
        faults = Faults(unsafe_ms=500, crash_points=2, mid_step=1.0)
        assert simulate(world, seed=seed, faults=faults, steps_max=500).violated is None
