"""Equal values behave equally, or the checker rejects the code that tells them apart."""

import enum
from collections.abc import Callable
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cached_property
from itertools import permutations
from typing import Any

import pytest
from msgspec.structs import replace

from quorate._util.comparison import first_difference
from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Ballot,
    Context,
    Map,
    Message,
    Network,
    NodeId,
    Observer,
    Output,
    World,
    always,
)
from quorate.protocols import build_world, names, worlds_of
from quorate.workbench import check, check_spec
from quorate.workbench.modelcheck import world_model
from quorate.workbench.modelcheck.specs import budget
from quorate.workbench.spec import Spec, action, refines


class Colour(enum.Enum):
    RED = 2
    BLUE = 1


@pytest.mark.parametrize(
    "keys",
    [
        ["a", "b", "c"],
        [(1, "b"), (2, "a"), (10, "a")],
        [Ballot(2, "p"), Ballot(10, "a")],
        [Colour.BLUE, Colour.RED],
        [2, 10, "a", None],
        [frozenset({9}), frozenset({0, 8}), frozenset({1, 2})],
        [(0, frozenset({1})), (0, frozenset({2})), (1, frozenset())],
    ],
    ids=repr,
)
def test_a_map_iterates_by_ascending_key_however_it_was_built(keys: list[Any]) -> None:
    for order in permutations(keys):
        built = Map((key, keys.index(key)) for key in order)
        assert [*built] == [*built.keys()] == keys
        assert [*built.values()] == [*range(len(keys))]
        assert [*built.items()] == [*built.sorted()] == [*zip(keys, built.values(), strict=True)]


class Ask(Message, frozen=True):
    number: float = 0
    numbers: frozenset[int] = frozenset()


class Served(Output, frozen=True):
    numbers: frozenset[int]


def desk_world(handle: Callable[[Any, Context, Ask], Any], *asks: Ask, **fields: Any) -> World:
    """Each client sends one of `asks`. The desk collects their numbers, and calls `handle`."""

    class Client(Actor):
        ask: Ask

        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.send("desk", self.ask)

    class Desk(Actor):
        waiting: frozenset[int] = frozenset()
        by_name: Map[str, tuple[frozenset[int], ...]] = Map()
        result: float = 0

        def on_ask(self, ctx: Context, src: NodeId, m: Ask) -> None:
            self.waiting |= {int(m.number)}
            result = handle(self, ctx, m)
            self.by_name = self.by_name.put("all", (self.waiting,))
            self.result = 0 if result is None else result

    clients = (Client(f"c{number}", ask) for number, ask in enumerate(asks))
    fields = {"properties": (), "network": Network.MULTISET} | fields
    return World(processes=(*clients, Desk("desk")), **fields)


THREE = Ask(1), Ask(2), Ask(3, frozenset({4, 5}))


@pytest.mark.parametrize(
    "handle",
    [
        lambda desk, ctx, m: next(iter(desk.waiting)),
        lambda desk, ctx, m: max(desk.waiting, key=lambda _: 0),
        lambda desk, ctx, m: int(len(desk.waiting) == 3 and next(iter(desk.waiting)) == 2),
        lambda desk, ctx, m: next(iter(desk.by_name.get("all", ((0,),))[0])),
        lambda desk, ctx, m: next(iter(m.numbers), 0),
        lambda desk, ctx, m: ctx.send("c0", Ask(next(iter(desk.waiting)))),
    ],
    ids=["first", "tie", "middle", "nested", "in a message", "sent"],
)
def test_a_handler_that_depends_on_the_order_of_a_set_is_rejected(handle: Any) -> None:
    with pytest.raises(UsageError, match=r"frozenset.*Desk desk.*Ask"):
        check(desk_world(handle, *THREE))


def test_a_handler_may_iterate_over_a_set_if_the_order_has_no_effect() -> None:
    world = desk_world(lambda desk, ctx, m: sum(desk.waiting) + min(desk.waiting), *THREE)
    assert check(world).exit_code == 0


def test_the_order_of_sends_to_different_nodes_matters_only_if_a_crash_can_come_between() -> None:
    def send_to_all(desk: Any, ctx: Context, m: Ask) -> None:
        for number in desk.waiting:
            ctx.send(f"c{number - 1}", Ask())

    world = desk_world(send_to_all, Ask(1), Ask(2))
    assert check(world).exit_code == 0
    with pytest.raises(UsageError, match="frozenset"):
        check(world, crashes=1)


class FirstServed(Observer, frozen=True):
    first: int = 0

    def see(self, node: NodeId, output: Any) -> FirstServed:
        return FirstServed(self.me, next(iter(output.numbers)))


def first_is_not_two(numbers: frozenset[int]) -> bool:
    return len(numbers) < 2 or next(iter(numbers)) != 2


ON_ACTORS = always("first", lambda state: first_is_not_two(state.actors["desk"].waiting))
ON_OUTPUTS = always(
    "first", lambda state: all(first_is_not_two(o.numbers) for _, o in state.emitted)
)


@pytest.mark.parametrize(
    "fields",
    [
        {"properties": (ON_ACTORS,)},
        {"properties": (ON_OUTPUTS,)},
        {"properties": (always("first", ON_OUTPUTS.holds, per=lambda output: 0),)},
        {"observers": (FirstServed("first"),)},
    ],
    ids=["actors", "outputs", "groups", "observer"],
)
def test_a_property_that_depends_on_the_order_of_a_set_is_rejected(fields: dict[str, Any]) -> None:
    world = desk_world(
        lambda desk, ctx, m: ctx.output(Served(desk.waiting)), Ask(1), Ask(2), **fields
    )
    with pytest.raises(UsageError, match=r"'first'.*frozenset"):
        check(world)


@pytest.mark.parametrize(("one", "other"), [(1, True), (1, 1.0), (0.0, -0.0)])
def test_equal_values_of_different_types_are_rejected(one: float, other: float) -> None:
    with pytest.raises(UsageError, match=r"Ask\.number"):
        check(desk_world(lambda *_: None, Ask(one), Ask(other)))
    world = desk_world(lambda desk, ctx, m: one if m.number == 1 else other, Ask(1), Ask(2))
    with pytest.raises(UsageError, match=r"Desk\.result"):
        check(world)


@pytest.mark.nightly(except_for=["paxos"])
@pytest.mark.parametrize("name", [name for name in names() if "small" in worlds_of(name)])
def test_the_catalogue_tells_no_equal_values_apart(
    name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(world_model, "has_user_roles", lambda world: True)
    assert check(build_world(name, "small"), states_max=5_000).violation is None


@dataclass(frozen=True)
class Box:
    content: Any


@pytest.mark.parametrize(
    "wrap", [lambda x: x, Box, lambda x: (frozenset({x}),), lambda x: (Map({x: 0}),)]
)
def test_a_specification_keeps_equal_values_of_different_types_apart(wrap: Any) -> None:
    class Holder(Spec):
        value: Any = None

        @action(to=(1, True, 1.0))
        def hold(self, to: Any) -> Any:
            return self.replace(value=wrap(to))

    assert check_spec(Holder()).distinct == 4


@dataclass(frozen=True, order=True)
class Vote:
    ballot: int
    value: str = field(compare=False)

    @cached_property
    def text(self) -> str:
        return f"{self.ballot}: {self.value}"


class Tagged:
    """Compares by its number alone."""

    __slots__ = ("number", "tag")

    def __init__(self, number: int, tag: str) -> None:
        self.number = number
        self.tag = tag

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Tagged) and self.number == other.number

    def __hash__(self) -> int:
        return self.number


class Caseless(str):
    def __eq__(self, other: object) -> bool:
        return self.lower() == str(other).lower()

    def __hash__(self) -> int:
        return hash(self.lower())


TWINS = [
    (1, True),
    (Vote(1, "valid"), Vote(1, "forged")),
    (Tagged(1, "valid"), Tagged(1, "forged")),
    (Caseless("a"), Caseless("A")),
    (Decimal("1.0"), Decimal("1.00")),
]


@pytest.mark.parametrize("has_tables", [True, False])
@pytest.mark.parametrize(("one", "other"), TWINS, ids=lambda value: type(value).__name__)
@pytest.mark.parametrize(
    ("initial", "replaced"),
    [
        (lambda x: x, lambda held, x: x),
        (lambda x: frozenset({x}), lambda held, x: frozenset({x})),
        (lambda x: frozenset({x}), lambda held, x: (held - {*held}) | {x}),
        (lambda x: Map({x: 0}), lambda held, x: held.drop([*held]).put(x, 0)),
        (lambda x: Map({0: x}), lambda held, x: held.put(0, x)),
    ],
    ids=["variable", "new set", "changed set", "key", "item"],
)
def test_a_specification_never_merges_values_that_differ(
    initial: Any, replaced: Any, one: Any, other: Any, has_tables: bool, monkeypatch: Any
) -> None:
    monkeypatch.setattr(budget.Budget, "is_suspended", not has_tables)

    class Holder(Spec):
        held: Any = initial(one)

        @action
        def swap(self) -> Any:
            return self.replace(held=replaced(self.held, other))

    assert check_spec(Holder()).distinct == 2


def test_a_cached_property_makes_no_difference() -> None:
    used = Vote(1, "valid")
    assert used.text == "1: valid"
    assert first_difference(used, Vote(1, "valid")) is None
    assert first_difference(used, Vote(1, "forged")) is not None


def test_a_refinement_sees_a_field_that_is_not_compared() -> None:
    class Honest(Spec):
        vote: Vote = Vote(0, "")

        @action
        def accept(self) -> Any:
            return self.replace(vote=Vote(1, "valid"))

    class Forger(Spec):
        has_voted: bool = False

        @action
        def accept(self) -> Any:
            return self.replace(has_voted=True)

        @refines(Honest())
        def is_honest(self) -> Honest:
            return Honest(vote=Vote(1, "forged")) if self.has_voted else Honest()

    assert check_spec(Forger()).exit_code == 1


def test_a_specification_must_not_define_equality() -> None:
    with pytest.raises(UsageError, match=r"Lax.*__eq__"):
        type("Lax", (Spec,), {"__eq__": lambda self, other: True})


class LaxAsk(Ask, frozen=True):
    def __eq__(self, other: object) -> bool:
        return type(other) is LaxAsk

    def __hash__(self) -> int:
        return 0


class LaxObserver(Observer, frozen=True):
    outputs: int = 0

    def see(self, node: NodeId, output: Any) -> LaxObserver:
        return LaxObserver(self.me, 1)

    def __eq__(self, other: object) -> bool:
        return type(other) is LaxObserver

    def __hash__(self) -> int:
        return 0


def test_a_message_whose_equality_ignores_a_field_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"LaxAsk\.number"):
        check(desk_world(lambda *_: None, LaxAsk(1), LaxAsk(2)))


def test_an_observer_whose_equality_ignores_a_field_is_rejected() -> None:
    world = replace(build_world("gray_lamport_commit", "small"), observers=(LaxObserver("lax"),))
    with pytest.raises(UsageError, match=r"LaxObserver\.outputs"):
        check(world)
