"""Random commands give the same results and state as on an ordinary instance with rollback."""

import asyncio
from collections import defaultdict, deque
from collections.abc import Callable, MutableMapping
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

import quorate
from quorate._util.comparison import first_difference
from quorate.recipes.objects.calls import instance
from quorate.recipes.objects.commit import deltas
from quorate.recipes.objects.fields import mapping_field
from support.simulator import World, simulate, start_service

Number = int | float


@dataclass
class Line:
    amount: Number = 0
    notes: list[Number] = field(default_factory=list)


@dataclass
class Order:
    first: Line = field(default_factory=Line)
    lines: dict[str, Line] = field(default_factory=dict)


class Step(NamedTuple):
    """The name of a field, the name of an action on that field, and the action's arguments."""

    field: str
    action: str
    key: str = "a"
    value: Number = 1


@dataclass
class State:
    plain: dict[str, Number] = field(default_factory=lambda: {"b": 1, "a": 0})
    lazy: MutableMapping[str, Number] = field(default_factory=lambda: {"b": 1, "a": 0})
    groups: defaultdict[str, list[Number]] = field(default_factory=lambda: defaultdict(list))
    lists: MutableMapping[str, list[Number]] = field(default_factory=dict)
    orders: MutableMapping[str, Order] = field(default_factory=dict)
    plain_orders: dict[str, Order] = field(default_factory=dict)
    order: Order = field(default_factory=Order)
    numbers: list[Number] = field(default_factory=lambda: list(range(40)))
    recent: deque[Number] = field(default_factory=lambda: deque(maxlen=3))
    tags: set[str] = field(default_factory=set)
    number: Number = 1

    @quorate.command
    def run(self, steps: list[Step]) -> list[Any]:
        results = []
        for name, action, key, value in steps:
            result = ACTIONS[name][action](getattr(self, name), key, value)
            if action.startswith("assign"):
                setattr(self, name, result)
            results.append(result)
        return results


def fail(*_: object) -> None:
    raise ValueError("on purpose")


def move_to_end(mapping: Any, key: str, _: Number) -> None:
    mapping[key] = mapping.pop(key)


def swap(mapping: Any, key: str, _: Number) -> None:
    mapping[key], mapping["a"] = mapping["a"], mapping[key]


def overwrite_all(new: Callable[[Number], Any]) -> Callable[..., None]:
    def action(mapping: Any, _: str, value: Number) -> None:
        for key in mapping:
            mapping[key] = new(value)

    return action


def search_and_append(lists: Any, _: str, value: Number) -> None:
    min(lists.values(), key=len).append(value)


def replace_during_a_loop(lists: Any, key: str, value: Number) -> None:
    for numbers in lists.values():
        numbers.append(value)
        if key in lists and lists[key] is not numbers:
            lists[key] = []


Actions = dict[str, Callable[[Any, str, Number], Any]]
COMMON: Actions = {"fail": fail, "return": lambda it, k, v: it}
CONTAINER: Actions = COMMON | {
    "clear": lambda it, k, v: it.clear(),
    "length": lambda it, k, v: len(it),
    "contains": lambda it, k, v: k in it,
    "assign a copy": lambda it, k, v: it.copy(),
}
SEQUENCE: Actions = CONTAINER | {
    "append": lambda it, k, v: it.append(v),
    "extend": lambda it, k, v: it.extend([v] * 30),
    "pop": lambda it, k, v: it.pop(),
    "remove": lambda it, k, v: it.remove(v),
    "reverse": lambda it, k, v: it.reverse(),
    "set the first": lambda it, k, v: it.__setitem__(0, v),
    "set the middle": lambda it, k, v: it.__setitem__(len(it) // 2, v),
}
ORDER: Actions = {
    "set the amount": lambda it, k, v: setattr(it.first, "amount", v),
    "replace the line": lambda it, k, v: setattr(it, "first", Line(v)),
    "add a note": lambda it, k, v: it.lines.setdefault(k, Line()).notes.append(v),
    "move a line": lambda it, k, v: move_to_end(it.lines, k, v),
}


def of_mapping(new: Callable[[Number], Any]) -> Actions:
    """Return the actions on a mapping whose values `new` creates."""
    return CONTAINER | {
        "get": lambda it, k, v: it.get(k),
        "look up": lambda it, k, v: it[k],
        "set": lambda it, k, v: it.__setitem__(k, new(v)),
        "set a default": lambda it, k, v: it.setdefault(k, new(v)),
        "update": lambda it, k, v: it.update({k: new(v), "z": new(v)}),
        "delete": lambda it, k, v: it.__delitem__(k),
        "pop": lambda it, k, v: it.pop(k, None),
        "pop an item": lambda it, k, v: it.popitem(),
        "evict the oldest": lambda it, k, v: it.pop(next(iter(it), k)),
        "move to the end": move_to_end,
        "swap": swap,
        "overwrite all": overwrite_all(new),
        "list the items": lambda it, k, v: list(it.items()),
        "list backwards": lambda it, k, v: [
            list(reversed(view)) for view in (it, it.keys(), it.values(), it.items())
        ],
        "compare": lambda it, k, v: it == {k: new(v)},
    }


def of_dict(new: Callable[[Number], Any]) -> Actions:
    return of_mapping(new) | {
        "assign a new one": lambda it, k, v: {k: new(v)},
        "assign the reverse": lambda it, k, v: {key: it[key] for key in list(it)[::-1]},
        "assign a union": lambda it, k, v: {k: new(v)} | it,
    }


ORDERS = of_dict(lambda v: Order(Line(v))) | {
    name: lambda it, k, v, action=action: action(it.setdefault(k, Order()), k, v)
    for name, action in ORDER.items()
}
LISTS: Actions = {
    "append": lambda it, k, v: it[k].append(v),
    "search and append": search_and_append,
    "replace during a loop": replace_during_a_loop,
}
ACTIONS: dict[str, Actions] = {
    "lazy": of_dict(lambda v: v),
    "orders": ORDERS,
    "lists": of_dict(lambda v: [v]) | LISTS,
    "plain": of_dict(lambda v: v),
    "plain_orders": ORDERS,
    "groups": of_mapping(lambda v: [v]) | LISTS,
    "order": COMMON | ORDER,
    "numbers": SEQUENCE | {"sort": lambda it, k, v: it.sort()},
    "recent": SEQUENCE
    | {
        "rotate": lambda it, k, v: it.rotate(),
        "assign without a limit": lambda it, k, v: deque(it),
    },
    "tags": CONTAINER
    | {"add": lambda it, k, v: it.add(k), "remove": lambda it, k, v: it.remove(k)},
    "number": COMMON | {"assign": lambda it, k, v: v},
}

Batches = list[list[list[Step]]]
"""The commands of a batch are called concurrently, and each command has some steps."""


@st.composite
def batches(draw: st.DrawFn) -> Batches:
    """Draw steps on only a few fields, so that they affect each other."""
    names = draw(st.lists(st.sampled_from(list(ACTIONS)), min_size=1, max_size=2))
    actions = st.sampled_from([(name, action) for name in names for action in ACTIONS[name]])
    steps = st.builds(
        lambda action, key, value: Step(*action, key, value),
        actions,
        st.sampled_from(["a", "b", "c", "$d"]),
        st.sampled_from([1, True, 1.0, 0, -0.0, 7]),
    )
    commands = st.lists(steps, min_size=1, max_size=4)
    return draw(st.lists(st.lists(commands, min_size=1, max_size=4), min_size=2, max_size=6))


def comparable(outcome: Any) -> Any:
    return (type(outcome), outcome.args) if isinstance(outcome, Exception) else outcome


def run_with_rollback(state: State, steps: list[Step]) -> tuple[State, Any]:
    changed = deepcopy(state)
    try:
        return changed, deepcopy(changed.run(steps))
    except (LookupError, ValueError) as error:
        return state, error


def compare_with_instance(batches: Batches) -> None:
    async def program() -> None:
        expected = State()
        async with quorate.AsyncClient() as client:
            copies = [client.replicated("state", State) for _ in range(2)]
            for number, batch in enumerate(batches):
                writer, reader = copies[number % 2], copies[1 - number % 2]
                await writer.read(lambda _: None)  # the calls of a loaded copy keep their order
                calls = (writer.call(State.run, steps) for steps in batch)
                outcomes = await asyncio.gather(*calls, return_exceptions=True)
                for steps, outcome in zip(batch, outcomes, strict=True):
                    expected, wanted = run_with_rollback(expected, steps)
                    assert first_difference(comparable(wanted), comparable(outcome)) is None
                assert first_difference(expected, await reader.read(lambda it: it)) is None

    async def scenario(world: World) -> None:
        start_service(world, ["n1"])
        await world.host("app").run(program)

    with pytest.MonkeyPatch.context() as patch:  # so that short values are logged as differences
        patch.setattr(deltas, "SIZE_MIN", 8)
        patch.setattr(deltas, "PROBE_BYTES", 4)
        if len(batches) % 2:  # half of the examples use the cache for fields of any size
            patch.setattr(instance, "CACHED_FIELD_BYTES", 1)
            patch.setattr(mapping_field, "UNCACHED_ITEMS_MAX", 1)
        simulate(scenario, seeds=1)


def one_by_one(name: str, *actions: str, value: Number = 1) -> Batches:
    return [[[Step(name, action, "b", value)]] for action in actions]


def after_searches(*actions: str) -> Batches:
    """Return batches that add two lists, search five times, and then run these actions.

    After the searches, a command takes all items at once. An odd number of batches uses the cache.
    """
    fill = [Step("lists", "set", key) for key in "ab"]
    searches = [[Step("lists", "list the items")]] * 5
    return [[fill], [[]], [*searches, [Step("lists", action, "b") for action in actions]]]


@settings(max_examples=settings().max_examples // 3)  # each example starts a store
@given(batches())
@example(one_by_one("lazy", "get", "set", "move to the end", "pop an item", value=True))
@example(one_by_one("plain", "get", "set", "move to the end", "pop an item", value=True))
@example(one_by_one("lazy", "get", "list backwards", "assign the reverse", "clear"))
@example(after_searches("search and append", "search and append"))
@example(after_searches("replace during a loop"))
def test_random_commands_behave_as_on_an_instance(batches: Batches) -> None:
    compare_with_instance(batches)
