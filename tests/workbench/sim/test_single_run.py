"""A seed decides everything, and a run judges every kind of property."""

import gc

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Context,
    GlobalState,
    World,
    always,
    at_rest,
    eventually,
    sometimes,
)
from quorate.protocols import build_world
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, replay, simulate
from quorate.workbench.sim.shrinker import shrink_in
from support.workbench.sim.toys import HEADER, Alarms, Chooser, Counter, Got, Sender, run, toy_world


def test_a_run_is_the_same_with_and_without_its_trace() -> None:
    world = build_world("multi_paxos", "main", {"values": 3})
    for seed in range(6):
        faults = Faults.swarm(seed, unsafe_ms=2_000)
        bare = simulate(world, seed=seed, faults=faults)
        traced = simulate(world, seed=seed, faults=faults, header=HEADER)
        assert (bare.trace, bare.trace_hash) == (None, None)
        assert (bare.steps, bare.deliveries, bare.virtual_ms) == (
            traced.steps,
            traced.deliveries,
            traced.virtual_ms,
        )


def test_each_kind_of_random_draw_has_its_own_stream() -> None:
    world = toy_world(Alarms("a"), Chooser("c"), Sender("s", ("d",), count=20), Counter("d"))
    quiet, lossy = run(world), run(world, drop=0.5)
    assert quiet.trace is not None
    assert lossy.trace is not None
    assert quiet.deliveries > lossy.deliveries

    def own(records: object) -> list[object]:
        return [(r.at_us, r.event) for r in records if r.node in "ac"]  # type: ignore[attr-defined]

    assert own(quiet.trace.records) == own(lossy.trace.records)


def _numbers(state: GlobalState) -> list[int]:
    return [output.number for _, output in state.outputs(Got)]


PINGED = (Sender("s", ("c",), count=9), Counter("c"))


def test_an_output_that_violates_an_always_property_ends_the_run() -> None:
    few = always("few", lambda state: len(_numbers(state)) <= 3)
    outcome = run(toy_world(*PINGED, properties=(few,)), delay_us=(100, 100))
    assert (outcome.verdict, outcome.violated, outcome.deliveries) == ("violated", "few", 4)


def test_a_property_may_be_violated_before_the_first_output() -> None:
    """The checker judges the first state, too."""
    some = always("some", lambda state: len(_numbers(state)) > 0)
    outcome = run(toy_world(*PINGED, properties=(some,)))
    assert (outcome.violated, outcome.deliveries) == ("some", 0)
    assert outcome.trace is not None
    assert replay(toy_world(*PINGED, properties=(some,)), outcome.trace).violated == "some"


def test_the_first_state_is_judged() -> None:
    some = always("has one", lambda v: all(c.heard for c in v.roles(Counter)), reads_actors=True)
    outcome = run(toy_world(Counter("c"), properties=(some,)))
    assert outcome.violated == "has one"


class Account(Actor):
    balance: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.balance = 100
        ctx.set_timer("spend", 100)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.balance -= self.me == "b"


def test_the_first_state_is_that_in_which_every_node_has_started() -> None:
    """The same holds in the checker, and when a run is shrunk."""

    def total(state: GlobalState) -> int:
        return sum(account.balance for account in state.roles(Account))

    opened = always("opened", lambda state: total(state) > 100, reads_actors=True)
    world = toy_world(Account("a"), Account("b"), properties=(opened,))
    assert run(world).violated is None
    all_there = always("all there", lambda state: total(state) == 200, reads_actors=True)
    world = toy_world(Account("a"), Account("b"), properties=(all_there,))
    outcome = run(world)
    assert (outcome.violated, outcome.virtual_ms) == ("all there", 100)
    assert outcome.trace is not None
    assert len(shrink_in(lambda _: world, outcome.trace).trace.records) == 3


def test_a_state_that_lasts_for_one_step_is_judged() -> None:
    """The sender sends every 10 ms, and has sent nine only at one of 200 steps."""
    dark = always("never 9", lambda v: all(s.sent != 9 for s in v.roles(Sender)), reads_actors=True)
    world = toy_world(Sender("s", ("c",), count=99, every_ms=10), Counter("c"), properties=(dark,))
    outcome = run(world, unsafe_ms=2_000)
    assert outcome.violated == "never 9"
    assert outcome.trace is not None
    assert replay(world, outcome.trace).verdict == "violated"
    # Two starts, and nine times the timer.
    assert len(shrink_in(lambda _: world, outcome.trace).trace.records) == 11
    nine = sometimes("9", lambda v: any(s.sent == 9 for s in v.roles(Sender)), reads_actors=True)
    world = msgspec.structs.replace(world, properties=(nine,))
    assert run(world, unsafe_ms=2_000).reached == ("9",)


def test_outputs_are_judged_in_groups_and_others_are_ignored() -> None:
    seen = []

    def note(state: GlobalState) -> bool:
        seen.append(sorted(_numbers(state)))
        return True

    even = always("even", note, per=lambda output: None if output.number % 2 else output.number)
    assert run(toy_world(*PINGED, properties=(even,))).verdict == "holds"
    assert sorted(seen) == sorted([[n] for n in (2, 4, 6, 8)] + [[n, n] for n in (2, 4, 6, 8)])


def test_a_state_that_violates_an_always_property_is_found() -> None:
    low = always(
        "low", lambda state: all(c.kept < 9 for c in state.roles(Counter)), reads_actors=True
    )
    assert run(toy_world(*PINGED, properties=(low,))).violated == "low"


def test_a_sometimes_property_is_reported_when_it_is_reached() -> None:
    goals = (
        sometimes("all", lambda state: len(_numbers(state)) == 18),
        sometimes("more", lambda state: len(_numbers(state)) == 19),
        sometimes(
            "kept", lambda state: any(c.kept == 9 for c in state.roles(Counter)), reads_actors=True
        ),
    )
    outcome = run(toy_world(*PINGED, properties=goals))
    assert (outcome.verdict, outcome.reached) == ("holds", ("all", "kept"))


def test_an_eventually_property_may_wait_for_the_end_of_faults() -> None:
    world = toy_world(
        Sender("s", ("c",), count=50, every_ms=100),
        Counter("c"),
        properties=(eventually("one", lambda state: bool(_numbers(state))),),
    )
    outcome = run(world, drop=1.0, unsafe_ms=1_000)
    assert outcome.verdict == "holds"
    assert 2_000 <= outcome.virtual_ms < 5_000, "it need not wait until all is sent"


def test_an_eventually_property_that_never_holds_is_violated() -> None:
    ten = eventually("ten", lambda state: 10 in _numbers(state))
    outcome = run(toy_world(*PINGED, properties=(ten,)), unsafe_ms=1_000, heal_ms=5_000)
    assert (outcome.verdict, outcome.violated) == ("violated", "ten")


@pytest.mark.parametrize(("drop", "verdict"), [(0.0, "violated"), (1.0, "holds")])
def test_rest_is_judged_unless_something_was_lost(drop: float, verdict: str) -> None:
    never = at_rest("never at rest", lambda state: False)
    assert run(toy_world(*PINGED, properties=(never,)), drop=drop).verdict == verdict


class Beating(Actor):
    """Has a timer that runs out again and again without effect."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("beat", (100, 100))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.set_timer("beat", (100, 100))


def test_a_world_whose_timers_change_nothing_is_at_rest() -> None:
    never = at_rest("never at rest", lambda state: False)
    beating = World(processes=(Beating("a"),), properties=(never,))
    assert check(beating).exit_code == 1
    assert run(beating).violated == "never at rest"


def test_the_verdict_of_an_incomplete_run_is_unknown() -> None:
    world = toy_world(*PINGED, properties=(eventually("ten", lambda state: 10 in _numbers(state)),))
    outcome = simulate(world, seed=0, faults=Faults(), steps_max=5)
    assert (outcome.verdict, outcome.violated, outcome.steps) == ("unknown", None, 5)


class Lamp(Actor):
    """Is on after a restart."""

    is_on: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.is_on = recovered


class Late(Lamp):
    """Is on one second after each start."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("on", 1_000)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.is_on = True


def test_an_idle_node_may_crash_too() -> None:
    dark = always("dark", lambda v: not any(a.is_on for a in v.roles(Lamp)), reads_actors=True)
    world = World(processes=(Lamp("a"),), properties=(dark,), crashes=1)
    runs = [
        simulate(world, seed=0, faults=Faults(crash_points=n, crash_again=False)) for n in (0, 1)
    ]
    assert [each.violated for each in runs] == [None, "dark"]
    paused = Faults(crash_points=1, crash_again=False, pause_rate=0.1, pause_ms=(1, 1))
    assert {simulate(world, seed=seed, faults=paused).violated for seed in range(5)} == {"dark"}


def test_an_idle_node_that_crashed_gets_the_full_time_to_recover() -> None:
    lit = eventually("lit", lambda v: all(a.is_on for a in v.roles(Late)), reads_actors=True)
    world = World(processes=(Late("a"),), properties=(lit,))
    faults = Faults(crash_points=1, unsafe_ms=20_000, heal_ms=10_000)
    assert {simulate(world, seed=seed, faults=faults).verdict for seed in range(5)} == {"holds"}


def test_garbage_collection_resumes_after_a_rejected_run() -> None:
    with pytest.raises(UsageError, match="nobody"):
        simulate(toy_world(Counter("c")), seed=0, faults=Faults(topology="c-nobody"))
    assert gc.isenabled()
