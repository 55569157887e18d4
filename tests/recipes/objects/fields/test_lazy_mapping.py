"""A `MutableMapping` field behaves like a dict, and costs only the items that are used."""

from collections.abc import Callable, MutableMapping
from dataclasses import field, make_dataclass
from typing import Any

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import (
    IncompatibleVersion,
    InvalidType,
    UsageError,
)
from quorate.recipes.objects.commit.document import Document
from support.recipes.documents import Script, commit, prepare, run_on
from support.recipes.releases import SharedObject, shop

STEPS: list[Callable[[Any, str], Any]] = [
    lambda items, key: items.__setitem__(key, [len(items)]),
    lambda items, key: items.setdefault(key, []).append(1),
    lambda items, key: items.pop(key, None),
    lambda items, key: (key in items, items.get(key), len(items)),
    lambda items, key: list(items.items()),
    lambda items, key: list(reversed(items)),
    lambda items, key: len(items) and items.popitem(),
    lambda items, key: items.clear(),
    lambda items, key: (items | {key: 0}, {key: 0} | items, items == {key: [0]}),
    lambda items, key: items.__ior__({key: []}) and None,
]
COMMAND = st.lists(st.tuples(st.sampled_from(STEPS), st.sampled_from("abc")), max_size=4)


@given(st.lists(st.lists(COMMAND, max_size=3), max_size=4))
def test_batches_of_commands_give_the_results_and_the_order_of_a_dict(batches: list[Any]) -> None:
    def command(steps: list[Any]) -> Callable[[Script], None]:
        def run(state: Script) -> None:
            for step, key in steps:
                assert repr(step(state.items, key)) == repr(step(model, key))

        return run

    state, model = Document(), {"b": [0], "a": [0]}
    run_on(state, lambda it: it.items.update(b=[0], a=[0]))
    for batch in batches:
        assert commit(state, prepare(state, *map(command, batch)))
        assert state.json("items") == msgspec.json.encode(model)


def test_a_call_decodes_and_logs_only_the_items_that_it_uses() -> None:
    state = Document()
    run_on(state, lambda it: it.items.update(dict.fromkeys(map(str, range(1000)), 0)))
    state.table("items")["0"] = b"damaged"
    assert run_on(state, lambda it: it.items.update(a=it.items["1"])) < 200
    with pytest.raises(IncompatibleVersion, match=r"Script\.items\['0'\]"):
        run_on(state, lambda it: it.items["0"])


def test_a_dict_is_logged_item_by_item_and_can_become_a_mutable_mapping() -> None:
    lazy = make_dataclass(
        "Lazy", [("plain", MutableMapping[str, int], field(default_factory=dict))]
    )
    state = Document()
    run_on(state, lambda it: it.plain.update(dict.fromkeys(map(str, range(1000)), 0)))
    assert run_on(state, lambda it: it.plain.update({"5": it.plain.pop("5") + 1})) < 200
    run_on(state, lambda it: it.plain.update(last=it.plain["5"]), lazy)
    assert list(state.table("plain").items())[-2:] == [("5", b"1"), ("last", b"1")]


def test_a_mapping_rejects_a_key_of_another_type_and_any_use_after_its_command() -> None:
    state, kept = Document(), []
    run_on(state, lambda it: it.items.update(a=1))
    for look_up in (lambda it: it.items.get(1), lambda it: 1 in it.items):
        with pytest.raises(InvalidType, match="key of"):
            run_on(state, look_up)
    run_on(state, lambda it: kept.extend((it.items, it.items.get(None), None in it.items)))
    assert kept[1:] == [None, False]
    for use in (len, list, lambda items: items.update(b=1), lambda items: items.clear()):
        with pytest.raises(UsageError, match="only while"):
            use(kept[0])


def test_deleted_items_are_gone_at_once_even_during_a_loop() -> None:
    def command(state: Script) -> None:
        items = state.items
        items.update(c=0, d=0)
        assert [(key, items.pop("d", None))[0] for key in items] == ["a", "b", "c"]
        assert len(items) == 3
        assert [(key, items.clear())[0] for key in items] == ["a"]
        assert "b" not in items
        with pytest.raises(KeyError, match="empty"):
            items.popitem()

    state = Document()
    run_on(state, lambda it: it.items.update(a=0, b=0))
    run_on(state, command)


def test_none_is_a_key_if_the_annotation_admits_it() -> None:
    cls = shop(MutableMapping[str | None, int], {None: 1})
    assert SharedObject(cls).read(cls, lambda it: it.value[None]) == 1
