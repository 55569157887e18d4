"""A workspace shows its own changes, leaves the document alone, and logs only what differs."""

import pytest

from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import (
    DeleteField,
    FieldRead,
    ObjectTransaction,
    SetValue,
    UpdateTable,
    Write,
)
from quorate.recipes.objects.commit.workspace import Workspace
from support.recipes.documents import commit, run_on


def stored() -> Document:
    document = Document()
    writes = {"value": SetValue(b"1"), "table": UpdateTable({"a": b"1", "b": b"2"})}
    assert commit(document, ObjectTransaction(1, {}, writes))
    return document


def test_a_workspace_shows_replaced_and_deleted_fields() -> None:
    workspace = Workspace(stored())
    assert [workspace.is_table(name) for name in ("value", "table", "new")] == [False, True, False]
    workspace.set_field("value", b'{"a":3}')
    workspace.set_field("table", b"4")
    assert (workspace.is_table("value"), workspace.is_table("table")) == (True, False)
    assert (workspace.item("value", "a"), workspace.length("value")) == (b"3", 1)
    assert workspace.item("table", "a") is None
    workspace.set_field("table", None)
    assert (workspace.json("table"), workspace.names()) == (None, ["value"])


def test_a_workspace_shows_changed_items_and_leaves_the_document_alone() -> None:
    workspace = Workspace(document := stored())
    workspace.set_item("new", "a", b"1")
    assert workspace.is_table("new")
    workspace.set_item("table", "a", None)
    assert workspace.item("table", "b") == b"2"
    for key, json in (("b", b"5"), ("c", b"3")):
        workspace.set_item("table", key, json)
    assert (workspace.item("table", "a"), workspace.length("table")) == (None, 2)
    for _ in range(2):
        assert workspace.json("table") == b'{"b":5,"c":3}'
    assert document.json("table") == b'{"a":1,"b":2}'


def test_changes_that_leave_everything_as_it_was_are_no_writes() -> None:
    workspace = Workspace(stored())
    workspace.set_field("absent", None)
    workspace.set_field("value", b"1")
    workspace.set_item("table", "a", b"1")
    workspace.set_item("table", "absent", None)
    assert workspace.writes() == ({}, 0)


def test_a_table_can_be_replaced_with_a_long_value() -> None:
    workspace, value = Workspace(stored()), b"1" * 1000
    workspace.set_field("table", value)
    workspace.set_field("value", None)
    assert workspace.writes()[0] == {"table": SetValue(value), "value": DeleteField()}


def test_changing_an_item_counts_as_reading_it_unless_the_whole_table_was_read() -> None:
    workspace = Workspace(stored())
    workspace.set_item("table", "a", b"5")
    assert workspace.reads == {"table": FieldRead(items={"a": b"1"})}
    workspace = Workspace(stored())
    workspace.json("table")
    workspace.set_item("table", "a", b"5")
    assert workspace.reads == {"table": FieldRead(version=1)}


@pytest.mark.parametrize(
    ("name", "json", "write"),
    [
        ("table", b"7", SetValue(b"7")),
        ("table", b'{"b":2}', UpdateTable({}, ["a"])),
        ("table", b'{"a":1,"b":200}', UpdateTable({"b": b"200"})),
        ("table", b'{"c":3}', UpdateTable({"c": b"3"}, clears=True)),
        ("new", b"{}", UpdateTable({}, clears=True)),
    ],
)
def test_a_replaced_field_is_logged_as_its_smallest_change_with_its_growth(
    name: str, json: bytes, write: Write
) -> None:
    workspace = Workspace(document := stored())
    workspace.set_item(name, "discarded", b"1")
    workspace.set_field(name, json)
    writes, growth = workspace.writes()
    assert writes == {name: write}
    size = document.size
    assert commit(document, ObjectTransaction(2, workspace.reads, writes))
    assert (document.json(name), document.size) == (json, size + growth)


@pytest.mark.parametrize(
    ("deleted", "kept"), [(["long" * 100], b"1"), (["a", "b"], b"1" * 400)], ids=["few", "small"]
)
def test_a_table_is_patched_if_the_deleted_keys_are_few_or_small(
    deleted: list[str], kept: bytes
) -> None:
    table = UpdateTable(dict.fromkeys([*deleted, "kept"], kept))
    document = Document()
    assert commit(document, ObjectTransaction(1, {}, {"table": table}))
    workspace = Workspace(document)
    workspace.set_field("table", {"kept": kept})
    assert workspace.writes()[0] == {"table": UpdateTable({}, deleted)}


def test_listing_the_fields_conflicts_with_a_new_one() -> None:
    workspace = Workspace(state := Document())
    assert workspace.names() == []
    run_on(state, id)
    assert state.first_conflict(workspace.reads) is not None


def test_only_an_unchanged_field_is_cacheable() -> None:
    run_on(state := Document(), id)
    workspace = Workspace(state)
    assert workspace.cacheable_version("items") == state.version
    workspace.set_item("items", "a", b"1")
    assert workspace.cacheable_version("items") is None


def test_new_json_has_its_own_size_and_a_new_table_keeps_the_old_estimate() -> None:
    workspace = Workspace(Document())
    for value in (b'{"a":1}', {"a": b"2"}):
        workspace.set_field("items", value)
        assert workspace.size_of("items") == 7
