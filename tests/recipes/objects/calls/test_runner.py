"""Reads, results, warnings, and classes that change between releases."""

from collections import defaultdict
from collections.abc import Callable, MutableMapping
from dataclasses import dataclass, field, make_dataclass
from typing import Any
from uuid import UUID, uuid4

import pytest

from quorate import (
    IncompatibleVersion,
    InvalidType,
    UsageError,
    schema_changes,
)
from quorate.recipes.objects.calls import runner
from quorate.recipes.objects.calls.instance import CACHED_FIELD_BYTES
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.schema.definition import definition_of
from support.recipes.documents import Script, run_on
from support.recipes.object_faults import (
    deposit,
    store_snapshot,
)
from support.recipes.objects import Site, on_site


def release(name: str = "Shop", **fields: tuple[Any, Callable[[], Any]]) -> Any:
    """Return a class with these annotations and default factories, and the command `run`."""
    specs = [(key, hint, field(default_factory=make)) for key, (hint, make) in fields.items()]
    return make_dataclass(name, specs, namespace={"run": Script.run})


def runner_of(kind: type = Script) -> Runner:
    return Runner("test", definition_of(kind))


LARGE = "x" * CACHED_FIELD_BYTES


@on_site
async def test_results_and_exceptions_do_not_alias_the_state(site: Site) -> None:
    def complain(state: Script) -> None:
        raise ValueError(state.notes, state.items)

    script = await site.open(Script)
    await script.call(Script.run, lambda it: (it.notes.append(LARGE), it.items.update(a=[1])))
    (await script.read(lambda it: it.notes)).clear()
    (await script.read(lambda it: it.items["a"])).clear()
    (await script.read(lambda it: it.items["a"] and it.notes)).clear()
    with pytest.raises(ValueError, match="xxx") as caught:
        await script.read(complain)
    caught.value.args[0].clear()
    assert caught.value.args[1] == {"a": [1]}
    with pytest.raises(InvalidType, match="dict_keys"):
        await script.read(lambda it: it.plain.keys())
    assert await script.read(lambda it: it) == Script(notes=[LARGE], items={"a": [1]})


@pytest.mark.parametrize(
    "change",
    [
        lambda it: it.notes.pop(),
        lambda it: setattr(it, "count", 1),
        lambda it: it.items["a"].append(1),
        lambda it: it.items.update(a=[2]),
        lambda it: it.items.update(b=1),
        lambda it: it.items.pop("a"),
        lambda it: it.items.clear(),
    ],
)
def test_a_read_that_changes_the_state_is_undone(change: Callable[[Script], Any]) -> None:
    state, reader = Document(), runner_of()
    run_on(state, lambda it: (it.notes.append(LARGE), it.items.update(a=[1])))
    for _ in range(2):
        with pytest.raises(UsageError, match="undone"):
            reader.read(state, change, (), {})
    assert reader.read(state, lambda it: it, (), {}) == Script(notes=[LARGE], items={"a": [1]})


def test_a_read_may_look_up_a_missing_key_of_a_defaultdict() -> None:
    kind, state = release(votes=(defaultdict[str, int], lambda: defaultdict(int))), Document()
    run_on(state, lambda it: it.votes.update({LARGE: 1}), kind)
    reader = runner_of(kind)
    assert reader.read(state, lambda it: it.votes["nobody"], (), {}) == 0
    assert reader.read(state, lambda it: len(it.votes), (), {}) == 1


def test_a_value_that_changes_while_a_thread_decodes_it_is_not_shared() -> None:
    def read_and_change(name: str) -> bytes | None:
        json = Document.json(state, name)
        if name == "notes":
            del state.json
            run_on(state, lambda it: it.notes.append("new"))
        return json

    state, reader = Document(), runner_of()
    run_on(state, lambda it: it.notes.append(LARGE))
    state.json = read_and_change
    assert [reader.read(state, lambda it: len(it.notes), (), {}) for _ in range(2)] == [1, 2]


def test_a_large_field_causes_one_warning_unless_it_is_lazy(
    caplog: pytest.LogCaptureFixture,
) -> None:
    state, caller, large = Document(), runner_of(), "x" * runner.LARGE_FIELD_BYTES
    run_on(state, lambda it: (it.plain.update({large: 1}), it.items.update(a=large)))
    caplog.clear()
    for _ in range(2):
        caller.call(Workspace(state), lambda it: it.items["a"], (), {})
    (message,) = caplog.messages
    assert "Script.plain" in message
    assert "MutableMapping" in message


@on_site
async def test_an_old_release_keeps_the_fields_of_a_newer_one(site: Site) -> None:
    old_item = make_dataclass("Item", [("count", int)])
    new_item = make_dataclass("Article", [("count", int), ("colour", str, "")])
    old_kind = release(items=(MutableMapping[str, old_item], dict))
    new_kind = release("Store", items=(MutableMapping[str, new_item], dict), motto=(str, str))
    old, new = await site.open(old_kind), await site.open(new_kind)
    await new.call(Script.run, lambda it: it.items.update(a=new_item(1, "red")))
    await new.call(Script.run, lambda it: setattr(it, "motto", "save"))
    await old.call(Script.run, lambda it: setattr(it.items["a"], "count", 2))
    await old.call(Script.run, lambda it: it.items.update(b=old_item(3)))
    await store_snapshot(old)
    expected = new_kind({"a": new_item(2, "red"), "b": new_item(3)}, "save")
    assert await (await site.open(new_kind)).read(lambda it: it) == expected


@on_site
async def test_a_stored_default_outlives_a_change_of_the_default(site: Site) -> None:
    old = await site.open(release(limit=(int, lambda: 5), used=(int, int)))
    await old.call(Script.run, lambda it: setattr(it, "used", 1))
    new = await site.open(release(limit=(int, lambda: 9), used=(int, int)))
    assert await new.read(lambda it: it.limit) == 5


@on_site
async def test_a_read_that_stores_a_default_stores_none_of_its_own_lookups(site: Site) -> None:
    votes = (defaultdict[str, int], lambda: defaultdict(int))
    await (await site.open(release(votes=votes))).call(Script.run, lambda it: it.votes.update(a=1))
    new = await site.open(release(votes=votes, id=(UUID, uuid4)))
    assert await new.read(lambda it: it.id and it.votes["nobody"]) == 0
    assert await new.read(lambda it: dict(it.votes)) == {"a": 1}


@on_site
async def test_changes_have_the_current_names_of_renamed_fields(site: Site) -> None:
    @schema_changes(renamed_fields={"balances": "accounts"}, former_names=["Bank"])
    @dataclass
    class Renamed:
        accounts: dict[str, int] = field(default_factory=dict)

    old, new = await site.open(), await site.open(Renamed)
    await deposit(old)
    changes = aiter(new.changes())
    assert (await anext(changes)).state == Renamed({"a": 1})
    await deposit(old)
    assert (await anext(changes)).items == {"accounts": {"a": 2}}


@on_site
async def test_an_unrelated_class_cannot_open_an_object(site: Site) -> None:
    await deposit(await site.open())
    with pytest.raises(InvalidType, match="is a Bank, got Script"):
        await site.open(Script)


def test_adding_or_removing_a_field_causes_no_warning(caplog: pytest.LogCaptureFixture) -> None:
    state = Document()
    run_on(state, repr, release(a=(int, int), b=(int, int)))
    for names in ("a", "abc"):
        runner_of(release(**dict.fromkeys(names, (int, int)))).resolve(state)
    assert not caplog.messages


def test_a_field_may_hold_none() -> None:
    run_on(state := Document(), repr, release(owner=(str | None, lambda: None)))
    assert state.json("owner") == b"null"


def test_a_read_must_not_replace_an_item_that_is_a_defaultdict() -> None:
    kind, state = release(votes=(MutableMapping[str, defaultdict[str, int]], dict)), Document()
    run_on(state, repr, kind)
    with pytest.raises(UsageError, match="undone"):
        runner_of(kind).read(state, lambda it: it.votes.update(a=defaultdict(int)), (), {})


def test_a_read_cannot_keep_a_mapping_or_return_one_that_does_not_fit() -> None:
    state, reader, kept = Document(), runner_of(), []
    run_on(state, lambda it: it.items.update(a=1))
    reader.read(state, lambda it: kept.append(it.items), (), {})
    with pytest.raises(UsageError, match="only while"):
        len(kept[0])
    state.table("items")["a"] = b"damaged"
    with pytest.raises(IncompatibleVersion):
        reader.read(state, lambda it: it.items, (), {})


def test_a_shared_value_is_used_neither_for_a_workspace_nor_after_its_deletion() -> None:
    state, reader = Document(), runner_of()
    run_on(state, lambda it: it.notes.append(LARGE))
    reader.call(workspace := Workspace(state), lambda it: it.notes.append("new"), (), {})
    for source, length in ((state, 1), (workspace, 2), (state, 1)):
        assert reader.read(source, lambda it: len(it.notes), (), {}) == length
    del state.fields["notes"]
    assert reader.read(state, lambda it: it.notes, (), {}) == []


@pytest.mark.parametrize("clears", [False, True])
def test_a_new_mapping_must_not_replace_an_item_that_has_unknown_fields(clears: bool) -> None:
    def rebuild(shop: Any) -> None:
        if clears:
            shop.items.clear()
        shop.items = {"a": old_item(2)}

    old_item = make_dataclass("Item", [("count", int)])
    new_item = make_dataclass("Item", [("count", int), ("colour", str, "")])
    state, new_kind = Document(), release(items=(MutableMapping[str, new_item], dict))
    run_on(state, lambda it: it.items.update(a=new_item(1, "red")), new_kind)
    with pytest.raises(IncompatibleVersion, match=r"Item\.colour"):
        run_on(state, rebuild, release(items=(MutableMapping[str, old_item], dict)))
