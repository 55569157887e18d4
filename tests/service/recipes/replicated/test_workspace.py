"""A workspace shows its own changes, leaves the document alone, and logs only what differs."""

from quorate.service.recipes.replicated.document import Document
from quorate.service.recipes.replicated.transactions import (
    DeleteField,
    ObjectTransaction,
    SetValue,
    UpdateTable,
)
from quorate.service.recipes.replicated.workspace import Workspace
from support.service.recipes.documents import commit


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
    for key, json in (("a", None), ("b", b"5"), ("c", b"3")):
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
