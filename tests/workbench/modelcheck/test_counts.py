"""State spaces of known size: of Paxos as in earlier runs, of small worlds as published."""

from itertools import pairwise

import pytest

from quorate.kernel import Actor, Context, World, at_rest
from quorate.protocols import build_world
from quorate.workbench.modelcheck import check
from support.pins import pin


@pytest.mark.nightly("small-settings0-0-expected0", "colocated-settings5-1-expected5")
@pytest.mark.parametrize(
    ("world", "settings", "crashes", "expected"),
    [
        ("small", {}, 0, (211_992, 2_439_559, 26)),
        ("small", {"proposers": 1}, 1, (204, 929, 13)),
        ("small", {"thrifty": True}, 0, (858, 4_870, 20)),
        ("small", {"thrifty": True}, 1, (1_794, 11_320, 21)),
        ("colocated", {"rounds": 1}, 0, (2_712, 22_303, 16)),
        ("colocated", {"rounds": 1}, 1, (11_900, 102_336, 18)),
    ],
)
def test_paxos_holds_in_a_state_space_of_known_size(
    world: str, settings: dict[str, object], crashes: int, expected: tuple[int, int, int]
) -> None:
    result = check(build_world("paxos", world, settings), crashes=crashes)
    distinct, transitions, depth = expected
    what = f"paxos, world {world} with {settings} and {crashes} crashes, as it was"
    pin(what, result, distinct=distinct, transitions=transitions, depth=depth)
    verdicts = {v.name: v.verdict for v in result.verdicts}
    assert verdicts == {
        "agreement": "holds",
        "validity": "holds",
        "decision is reachable": "holds",
        # No acceptor refuses the highest ballot, but a proposer that crashed has no rounds left.
        "termination": "unknown" if crashes else "holds",
    }
    assert result.exit_code == 0


class Sleeper(Actor):
    naps: int
    slept: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("nap", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.slept += 1
        if self.slept < self.naps:
            ctx.set_timer("nap", (1, 1))


def test_a_timer_fires_once_for_each_time_it_is_set() -> None:
    # Published for one timer: Stateright, timers.
    for naps in (1, 5):
        world = World(processes=(Sleeper("z", naps),), properties=())
        pin(f"{naps} naps", check(world), distinct=naps + 1)


class Idle(Actor):
    pass


def test_any_of_three_nodes_may_stop_if_one_crash_is_allowed() -> None:
    # Published: Stateright, crashes. A restart that changes nothing is not a step.
    rests = at_rest("rests", lambda state: True)
    world = World(processes=(Idle("a"), Idle("b"), Idle("c")), properties=(rests,))
    pin("Stateright, published", check(world, crashes=1), distinct=4)
    pin("each of three may stop", check(world, crashes=3), distinct=2**3)


class Adder(Actor):
    """Counts its own ticks up to a limit."""

    ticks_max: int
    ticks: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.ticks < self.ticks_max:
            self.ticks += 1
            ctx.set_timer("tick", (1, 1))


def test_independent_processes_multiply() -> None:
    # Per process, 6 local states and 5 steps: ticks 0 to 4, and a last state without a timer.
    world = World(processes=tuple(Adder(name, 4) for name in "abc"), properties=())
    pin("product", check(world), distinct=6**3, transitions=1 + 3 * 5 * 6 * 6, depth=16)


def test_progress_is_reported_between_levels_and_never_decreases() -> None:
    told: list[tuple[int, ...]] = []
    world = World(processes=tuple(Adder(name, 4) for name in "abc"), properties=())
    check(world, progress=lambda *now: told.append(now))
    assert len(told) == 16
    assert all(
        a <= b
        for before, after in pairwise(told)
        for a, b in zip(before[:3], after[:3], strict=True)
    )
