"""When properties are judged, what they see, and what else ends a search."""

import pytest

from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import (
    Actor,
    Context,
    GlobalState,
    Kind,
    Message,
    Network,
    NodeId,
    Output,
    Property,
    World,
    always,
    at_rest,
    eventually,
    sometimes,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import replay


class Count(Output, frozen=True):
    number: int


class Counter(Actor):
    """Counts up to a limit, and outputs only some of the numbers."""

    last: int
    states: frozenset[int] = frozenset()
    number: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.number += 1
        if self.number in self.states:
            ctx.output(Count(self.number))
        if self.number < self.last:
            ctx.set_timer("tick", (1, 1))


def counting(*properties: Property, states: frozenset[int] = frozenset()) -> World:
    return World(processes=(Counter("c", 5, states),), properties=properties)


def number(state: GlobalState) -> int:
    return next(iter(state.roles(Counter))).number


def test_a_property_that_reads_actors_is_judged_without_outputs() -> None:
    result = check(
        counting(
            sometimes("three", lambda v: number(v) == 3, reads_actors=True),
            sometimes("six", lambda v: number(v) == 6, reads_actors=True),
            always("below six", lambda v: number(v) < 6, reads_actors=True),
            at_rest("five at rest", lambda v: number(v) == 5, reads_actors=True),
        )
    )
    assert [v.verdict for v in result.verdicts] == ["holds", "violated", "holds", "holds"]
    assert result.verdicts[1].reason == "no state shows it"
    assert result.verdicts[1].trace is None


def test_groups_are_judged_separately_and_other_outputs_are_ignored() -> None:
    seen: list[tuple[int, ...]] = []

    def small(state: GlobalState) -> bool:
        seen.append(tuple(output.number for _, output in state.outputs(Count)))
        return True

    even = Property(
        "even", Kind.ALWAYS, small, per=lambda f: f.number % 4 if f.number % 2 == 0 else None
    )
    check(counting(even, states=frozenset({1, 2, 3, 4})))
    assert seen == [(2,), (4,), ()]  # at last, whether it looks at anything


def test_no_predicate_is_called_twice_with_the_same_outputs() -> None:
    asked: list[tuple[int, ...]] = []

    def holds(state: GlobalState) -> bool:
        asked.append(tuple(output.number for _, output in state.outputs(Count)))
        return True

    world = World(
        processes=(Counter("c", 5, frozenset({2, 4})), Counter("d", 9)),
        properties=(always("asked", holds),),
    )
    assert check(world).distinct == 60
    assert asked == [(), (2,), (2, 4), ()]  # at last, whether it looks at anything


def test_the_search_may_continue_after_a_violation() -> None:
    below_two = always("below two", lambda v: number(v) < 2, reads_actors=True)
    below_four = always("below four", lambda v: number(v) < 4, reads_actors=True)
    first = check(counting(below_four, below_two))
    assert [v.verdict for v in first.verdicts] == ["unknown", "violated"]
    assert (first.stop_reason, first.distinct) == ("the first violation", 3)
    every = check(counting(below_four, below_two), keep_going=True)
    assert [v.verdict for v in every.verdicts] == ["violated", "violated"]
    assert [len(v.trace.records) for v in every.verdicts if v.trace] == [5, 3]
    assert (every.stop_reason, every.distinct, every.exit_code) == (None, 6, 1)


def test_liveness_left_unknown_is_no_success() -> None:
    result = check(counting(eventually("done", lambda v: False)), graph_max=1)
    assert (result.verdicts[0].verdict, result.exit_code) == ("unknown", 2)
    assert result.verdicts[0].reason == "this needs the graph of over 1 states"
    assert check(counting(eventually("done", lambda v: False))).exit_code == 1


def test_liveness_that_a_reduced_search_skips_is_no_success() -> None:
    assert check(counting(eventually("done", lambda v: False)), reduce=True).exit_code == 2


def test_liveness_without_scipy_is_no_success(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorate.workbench.modelcheck.checker.find_spec", lambda name: None)
    assert check(counting(eventually("done", lambda v: False))).exit_code == 2


def test_a_search_that_ends_early_is_no_success_even_if_every_verdict_is_known() -> None:
    result = check(counting(sometimes("begun", lambda v: True)), depth_max=2)
    assert (result.verdicts[0].verdict, result.exit_code) == ("holds", 2)


def test_a_result_says_if_nothing_judges_the_end_of_a_run() -> None:
    (sentence,) = check(counting(always("true", lambda v: True))).scope
    assert sentence.startswith("Deadlocks are not checked")
    assert check(counting(at_rest("true", lambda v: True))).scope == ()


class Fragile(Counter):
    def on_timer(self, ctx: Context, timer: str) -> None:
        Counter.on_timer(self, ctx, timer)
        if self.number == 3:
            raise KeyError("three")


def test_a_handler_that_raises_is_a_violation_with_a_trace_that_replays() -> None:
    fine = always("fine", lambda v: True)
    world = World(processes=(Fragile("c", 5), Counter("d", 2)), properties=(fine,))
    result = check(world)
    violation = result.violation
    assert violation is not None
    assert violation.name == "no step fails (c: KeyError: 'three')"
    assert violation.trace is not None
    assert len(violation.trace.records) == 5
    line = Fragile.on_timer.__code__.co_firstlineno + 3
    where = f"raised KeyError: 'three' in test_evaluator.py, line {line}"
    assert violation.trace.records[-1].line.endswith(where)
    again = replay(world, violation.trace)
    assert (again.violated, again.difference) == (violation.name, None)
    # The failed node stops; the other one continues.
    assert check(world, keep_going=True).distinct == 4 * 3


class Sly(Actor):
    """Keeps a value that only looks immutable."""

    kept: tuple[int, ...] = ()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.kept = Growing((1,))
        ctx.set_timer("grow", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        assert isinstance(self.kept, Growing)
        self.kept.size += 1


class Growing(tuple[int, ...]):
    size = 0

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Growing) and self.size == other.size

    def __hash__(self) -> int:
        return self.size


def test_a_value_that_is_changed_in_place_is_found() -> None:
    with pytest.raises(ProtocolBug, match=r"mutate.* s .*Timeout"):
        check(World(processes=(Sly("s"),), properties=()))


def test_a_mutable_value_is_named() -> None:
    with pytest.raises(UsageError, match=r"number={1}.*'set'.*frozenset"):
        check(World(processes=(Counter("c", 5, number={1}),), properties=()))  # type: ignore[arg-type]


class Noise(Message, frozen=True):
    pass


class Repeater(Actor):
    """Sends the same message again and again."""

    to: NodeId

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("again", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.send(self.to, Noise())
        ctx.set_timer("again", (1, 1))


class Deaf(Actor):
    def on_noise(self, ctx: Context, src: NodeId, m: Noise) -> None:
        ctx.ignore("noise")


def test_a_flood_of_messages_ends_the_search_without_a_verdict() -> None:
    calm = always("calm", lambda v: True)
    world = World(processes=(Repeater("r", "d"), Deaf("d")), properties=(calm,))
    assert check(world).exit_code == 0
    flooded = check(world, network=Network.MULTISET)
    assert flooded.stop_reason == "128 copies of one message from r to d"
    assert flooded.exit_code == 2
    queued = check(world, network=Network.FIFO, states_max=50)
    assert (queued.stop_reason, queued.exit_code) == ("50 states", 2)


def test_a_bound_on_memory_ends_the_search() -> None:
    calm = always("calm", lambda v: True)
    result = check(counting(calm), memory_max_bytes=2_000_000)
    assert (result.stop_reason, result.exit_code) == ("2 MB of memory", 2)


def test_a_violation_found_before_a_limit_counts() -> None:
    result = check(
        counting(
            sometimes("one", lambda v: number(v) == 1, reads_actors=True),
            sometimes("nine", lambda v: number(v) == 9, reads_actors=True),
        ),
        depth_max=3,
    )
    assert [v.verdict for v in result.verdicts] == ["holds", "unknown"]
    assert (result.depth, result.stop_reason, result.exit_code) == (3, "depth 3", 2)


def test_unknown_engines_and_invalid_limits_are_rejected() -> None:
    with pytest.raises(UsageError, match=r"numpy, plain.*'steam'"):
        check(counting(), engine="steam")
    with pytest.raises(UsageError, match=r"crashes.*255.*256"):
        check(counting(), crashes=256)


def test_a_result_can_be_converted_to_plain_data() -> None:
    below = always("below two", lambda v: number(v) < 2, reads_actors=True)
    data = check(counting(below)).to_json()
    assert data.pop("seconds") > 0
    assert data == {
        "distinct": 3,
        "transitions": 3,
        "depth": 3,
        "steps": 3,
        "engine": "numpy",
        "network": "set",
        "crashes": 0,
        "symmetry": False,
        "reduced": False,
        "bounds": (),
        "cut": 0,
        "stop_reason": "the first violation",
        "growing": (),
        "warnings": (),
        "scope": (),
        "properties": [
            {
                "name": "below two",
                "kind": "always",
                "verdict": "violated",
                "reason": "",
                "trace_length": 3,
            }
        ],
    }


def test_at_rest_reports_if_no_state_is_at_rest() -> None:
    class Tick(Actor):
        is_odd: bool = False

        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.set_timer("tick", 1)

        def on_timer(self, ctx: Context, timer: str) -> None:
            self.is_odd = not self.is_odd
            ctx.set_timer("tick", 1)

    never = at_rest("never", lambda state: False)
    (verdict,) = check(World(processes=(Tick("tick"),), properties=(never,))).verdicts
    assert (verdict.verdict, verdict.reason) == ("holds", "no state is at rest")
    assert check(counting(never)).exit_code == 1
