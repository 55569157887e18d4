"""For both engines, `eventually` means "from some point on". A property that keeps changing has no
such point. A run that comes to rest is judged by its end."""

import pytest

from quorate.kernel import (
    Actor,
    Context,
    Header,
    Message,
    NodeId,
    Output,
    Property,
    World,
    eventually,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, replay, simulate
from quorate.workbench.sim.shrinker import shrink_in

HEADER = Header(protocol="settling", executor="sim")
CALM = Faults(unsafe_ms=500)
DAY_MS = 86_400_000


class Lamp(Actor):
    """Is switched each time its timer runs out, up to a number of times, or forever if it is 0."""

    every_ms: int
    times: int = 0
    on: bool = False
    switched: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("switch", self.every_ms)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.on = not self.on
        self.switched = min(self.switched + 1, self.times)
        if not self.times or self.switched < self.times:
            ctx.set_timer("switch", self.every_ms)


class Token(Message, frozen=True):
    pass


class Member(Actor):
    """Hands a token round a ring."""

    next: NodeId
    has: bool

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.has:
            ctx.set_timer("pass", 500)

    def on_token(self, ctx: Context, src: NodeId, m: Token) -> None:
        self.has = True
        ctx.set_timer("pass", 500)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.has = False
        ctx.send(self.next, Token())


class Ready(Output, frozen=True):
    pass


class Slow(Actor):
    """Is ready after a while, and does other things forever."""

    after: int
    every_ms: int = 100
    ticks: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", self.every_ms)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.ticks = min(self.ticks + 1, self.after)
        if self.ticks == self.after:
            ctx.output(Ready())
        ctx.set_timer("tick", self.every_ms)


def lit(on: bool) -> Property:
    return eventually("lit", lambda state: all(lamp.on is on for lamp in state.roles(Lamp)))


def ring(size: int) -> World:
    """Finally, a node other than the first one must have the token."""
    names = [f"m{number}" for number in range(size)]
    members = tuple(Member(me, names[n - 1], n == 0) for n, me in enumerate(names))
    elsewhere = eventually(
        "elsewhere", lambda state: not next(m for m in state.roles(Member) if m.me == "m0").has
    )
    return World(processes=members, properties=(elsewhere,), delivers=True)


ready = eventually("ready", lambda state: bool(state.outputs(Ready)))
WORLDS = {
    "on and off": (World(processes=(Lamp("a", 50),), properties=(lit(True),)), "violated"),
    "off and on": (World(processes=(Lamp("a", 50),), properties=(lit(False),)), "violated"),
    "every second": (World(processes=(Lamp("a", 1_000),), properties=(lit(True),)), "violated"),
    "seldom": (World(processes=(Lamp("a", 9_000),), properties=(lit(False),)), "violated"),
    "seldom, beside somebody busy": (
        World(processes=(Lamp("a", 9_000), Slow("b", 2)), properties=(lit(False),)),
        "violated",
    ),
    "every day": (World(processes=(Lamp("a", DAY_MS),), properties=(lit(False),)), "violated"),
    "after three days": (
        World(processes=(Lamp("a", DAY_MS, 3),), properties=(lit(True),)),
        "holds",
    ),
    "two lamps": (
        World(processes=(Lamp("a", 20), Lamp("b", 30)), properties=(lit(True),)),
        "violated",
    ),
    "round a ring": (ring(5), "violated"),
    "off in the end": (World(processes=(Lamp("a", 40, 4),), properties=(lit(False),)), "holds"),
    "on in the end": (World(processes=(Lamp("a", 400, 5),), properties=(lit(True),)), "holds"),
    "not on in the end": (
        World(processes=(Lamp("a", 40, 4),), properties=(lit(True),)),
        "violated",
    ),
    "late": (World(processes=(Slow("a", 30),), properties=(ready,)), "holds"),
}


@pytest.mark.parametrize("name", WORLDS)
def test_checker_and_simulator_give_the_same_verdict(name: str) -> None:
    world, verdict = WORLDS[name]
    assert check(world).verdicts[0].verdict == verdict
    assert {simulate(world, seed=seed, faults=CALM).verdict for seed in range(3)} == {verdict}


@pytest.mark.parametrize("name", ["every second", "seldom", "every day", "round a ring"])
def test_the_trace_of_a_changing_property_ends_where_it_does_not_hold(name: str) -> None:
    world, _ = WORLDS[name]
    run = simulate(world, seed=1, faults=CALM, header=HEADER)
    assert run.trace is not None
    again = replay(world, run.trace)
    assert (again.violated, again.difference) == (run.violated, None)
    small = shrink_in(lambda _: world, run.trace).trace
    again = replay(world, small)
    assert (again.violated, again.difference) == (run.violated, None)
    assert len(small.records) < 20


def test_a_run_does_not_wait_for_distant_timers() -> None:
    world = World(processes=(Lamp("a", DAY_MS), Slow("b", 2, 10)), properties=(ready,))
    run = simulate(world, seed=0, faults=CALM)
    assert (run.verdict, run.steps < 2_000) == ("holds", True)


def test_a_state_at_rest_is_judged_at_once() -> None:
    world, _ = WORLDS["off in the end"]
    run = simulate(world, seed=0, faults=CALM)
    assert (run.steps, run.virtual_ms) == (5, 160)
