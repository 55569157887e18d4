"""`quorate objects check` and `quorate objects remove-fields`."""

import json
import sys
from collections.abc import Iterator, MutableMapping
from dataclasses import field, make_dataclass
from enum import Enum
from pathlib import Path
from types import ModuleType, SimpleNamespace
from typing import Any

import pytest

from quorate import Client, IncompatibleVersion, command, schema_changes
from quorate.cli import BAD_ARGUMENTS
from quorate.testing import temporary_store
from support.cli.runner import Quorate
from support.recipes.bank import Counter
from support.waiting import HANG_S


@pytest.fixture(autouse=True)
def client(monkeypatch: pytest.MonkeyPatch) -> Iterator[Client]:
    monkeypatch.setattr(sys, "path", sys.path.copy())
    monkeypatch.setitem(sys.modules, "release", ModuleType("release"))
    with temporary_store(), Client(timeout=HANG_S) as client:
        store(client, "other", release(int, "Other"), 1)
        yield client


@command
def put(self: Any, value: Any) -> None:
    self.items["a"] = value


def release(item: Any, name: str = "Shop", **changes: Any) -> type:
    fields = [("items", MutableMapping[str, item], field(default_factory=dict))]
    return schema_changes(**changes)(make_dataclass(name, fields, namespace={"put": put}))


def store(client: Client, name: str, kind: type, value: Any) -> None:
    with client.replicated(name, kind) as shop:
        shop.call(put, value)


def check(quorate: Quorate, kind: type, *words: str) -> tuple[int, dict[str, Any]]:
    """Return the exit code, and the results of the objects that were not skipped."""
    vars(sys.modules["release"])["Class"] = kind
    code, out, _ = quorate("objects", "check", "release:Class", *words, "--json")
    rows = {row["name"]: row for row in json.loads(out) if row["status"] != "skipped"}
    text_code, text, _ = quorate("objects", "check", "release:Class", *words)
    assert text_code == code
    for name, row in rows.items():
        for part in name, row["status"], *row["due_migrations"], *row["warnings"], *row["errors"]:
            assert part in " ".join(text.split())
    return code, rows


def test_migrations_run_without_writing(quorate: Quorate, client: Client) -> None:
    def first(data: Any) -> None:
        raise AssertionError("this migration is not due")

    def to_text(data: Any) -> None:
        print("this must not end up in the JSON")
        data["items"]["a"] = str(1 / data["items"]["a"])

    for name, value in ("empty", 0), ("full", 5):
        store(client, name, release(int, migrations=[first]), value)
    before = quorate("objects", "export", "full")
    code, rows = check(quorate, release(str, migrations=[first]))
    assert (code, "Shop.items[*]" in rows["full"]["errors"][0]) == (1, True)
    code, rows = check(quorate, release(str, migrations=[first, to_text]))
    assert (code, rows["full"]["status"], rows["full"]["due_migrations"]) == (
        1,
        "fits",
        ["to_text"],
    )
    assert "ZeroDivisionError" in rows["empty"]["errors"][0]
    assert quorate("objects", "export", "full") == before


def test_a_removed_member_fails_only_where_it_is_stored(quorate: Quorate, client: Client) -> None:
    seasons = Enum("Season", "SUMMER WINTER")
    for season in seasons:
        store(client, season.name, release(seasons), season)
    code, rows = check(quorate, release(Enum("Season", "SUMMER")))
    assert (code, rows["SUMMER"]["status"]) == (1, "fits")
    assert "Shop.items['a']" in rows["WINTER"]["errors"][0]


def test_a_renamed_field_fails(quorate: Quorate, client: Client) -> None:
    old, new = (make_dataclass("Item", [(name, int, 0)]) for name in ("count", "quantity"))
    store(client, "shop", release(old), old(5))
    code, rows = check(quorate, release(new))
    assert (code, "renamed_fields" in rows["shop"]["errors"][0]) == (1, True)


def test_all_conflicts_and_widened_types_are_listed(quorate: Quorate, client: Client) -> None:
    def order(**fields: Any) -> Any:
        return make_dataclass("Order", fields.items())

    status = Enum("Status", "PAID")
    old = order(a=status, b=int, c=int, d=int)
    store(client, "shop", release(old), old(status.PAID, 1, 2, 3))
    wider = {"a": Enum("Status", "PAID REFUNDED"), "b": float | None}
    for other, expected in (int, (0, 0)), (str, (1, 2)):
        code, rows = check(quorate, release(order(**wider, c=other, d=other)))
        assert (code, len(rows["shop"]["errors"])) == expected
        assert ("migrations=" in rows["shop"]["advice"]) == bool(code)
        first, second = rows["shop"]["warnings"]
        assert ("Status.REFUNDED" in first, "float" in second, "None" in second) == (True,) * 3


Event, TracedEvent = make_dataclass("Event", []), make_dataclass("Event", [("ip", str, "")])
REMOVE_FIELDS = "objects", "remove-fields", "release:Class"


def test_a_field_that_is_declared_as_removed_is_deleted(quorate: Quorate, client: Client) -> None:
    store(client, "shop", release(TracedEvent), TracedEvent("secret"))
    event = schema_changes(removed_fields=["ip"])(make_dataclass("Event", []))
    vars(sys.modules["release"])["Class"] = release(event)
    assert "secret" in quorate("objects", "show", "shop")[1]
    assert quorate(*REMOVE_FIELDS, "--yes")[0] == 0
    assert "secret" not in quorate("objects", "show", "shop")[1]


def test_a_rollback_can_be_completed(quorate: Quorate, client: Client) -> None:
    def assert_is_protected() -> None:
        with pytest.raises(IncompatibleVersion, match="objects remove-fields"):
            shop.call(put, Event())

    old, new = release(Event), release(TracedEvent)
    for name, ip in ("empty", ""), ("shop", "::1"):
        store(client, name, new, TracedEvent(ip))
    shop = client.replicated("shop", old)
    assert "objects remove-fields" in check(quorate, old)[1]["shop"]["warnings"][0]
    code, out, error = quorate(*REMOVE_FIELDS)
    assert (code, '"::1"' in out, "--yes" in error) == (BAD_ARGUMENTS, True, True)
    assert_is_protected()

    code, out, _ = quorate(*REMOVE_FIELDS, "--yes", "--json")
    rows = [tuple(row.values()) for row in json.loads(out)]
    assert (code, rows) == (0, [("empty", "Event.ip", 0, ""), ("shop", "Event.ip", 1, '"::1"')])
    assert check(quorate, old)[1]["shop"]["warnings"] == []
    shop.call(put, Event())
    assert quorate(*REMOVE_FIELDS)[0] == 0
    following = make_dataclass("Event", [("port", int, 0)])
    store(client, "empty", release(following), following(1))

    store(client, "shop", new, TracedEvent("::2"))
    assert_is_protected()


@pytest.mark.parametrize(
    ("reply", "code", "left"), [("y", 1, ["a"]), ("", BAD_ARGUMENTS, ["a", "b"])]
)
def test_only_what_was_shown_and_confirmed_is_removed(
    quorate: Quorate,
    client: Client,
    monkeypatch: pytest.MonkeyPatch,
    reply: str,
    code: int,
    left: list[str],
) -> None:
    def deploy_and_reply() -> str:
        store(client, "a", release(TracedEvent | None), TracedEvent("::2"))
        return reply

    for name in "ab":
        store(client, name, release(TracedEvent), TracedEvent("::1"))
    vars(sys.modules["release"])["Class"] = release(Event)
    monkeypatch.setattr(
        sys, "stdin", SimpleNamespace(isatty=lambda: True, readline=deploy_and_reply)
    )
    assert quorate(*REMOVE_FIELDS)[0] == code
    assert [
        name for name, row in check(quorate, release(Event))[1].items() if row["warnings"]
    ] == left


def test_which_objects_are_checked(quorate: Quorate, client: Client) -> None:
    def checked(kind: type, *words: str) -> tuple[Any, ...]:
        code, rows = check(quorate, kind, *words)
        return code, *rows

    store(client, "shops/1", release(int), 5)
    with client.state_machine("visits", Counter()) as visits:
        visits.submit(b"5")
    renamed = release(int, "Counter")
    assert checked(release(int)) == (0, "shops/1")
    assert checked(release(int, "Counter", former_names=["Shop"])) == (0, "shops/1")
    assert checked(renamed) == checked(renamed, "--prefix", "typo/") == (1,)
    assert checked(renamed, "--allow-empty") == (0,)
    assert checked(renamed, "--prefix", "shops/") == (0, "shops/1")
    assert checked(renamed, "shops/1", "typo") == (1, "shops/1", "typo")
    assert checked(renamed, "visits") == (1, "visits")
    client.put("quorate/objects/other/log/manifest", "damaged")
    assert checked(release(int)) == (1, "other", "shops/1")


def test_an_object_that_is_deleted_after_the_listing_fails_no_command(
    quorate: Quorate, client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each listing includes a room that is gone by the time it is read."""
    list_objects = Client.list_objects
    monkeypatch.setattr(Client, "list_objects", lambda *args: [*list_objects(*args), "rooms/gone"])
    store(client, "rooms/open", release(TracedEvent), TracedEvent("::1"))
    for words in [], ["--prefix", "rooms/"]:
        code, rows = check(quorate, release(Event), *words)
        assert (code, *rows) == (0, "rooms/open")
    assert quorate(*REMOVE_FIELDS, "--yes")[0] == 0
    assert quorate(*REMOVE_FIELDS, "rooms/open", "rooms/gone")[0] == 1


def test_an_object_that_is_deleted_during_the_question_is_skipped(
    quorate: Quorate, client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Object a is deleted, and b is replaced by one whose values the operator has not seen."""

    def delete_and_reply() -> str:
        for name in "ab":
            client.delete_object(name)
        store(client, "b", release(TracedEvent), TracedEvent("::2"))
        return "y"

    for name in "abc":
        store(client, name, release(TracedEvent), TracedEvent("::1"))
    vars(sys.modules["release"])["Class"] = release(Event)
    monkeypatch.setattr(
        sys, "stdin", SimpleNamespace(isatty=lambda: True, readline=delete_and_reply)
    )
    code, out, _ = quorate(*REMOVE_FIELDS)
    assert (code, "1 of 3" in out) == (0, True)
    rows = check(quorate, release(Event))[1]
    assert {name: bool(row["warnings"]) for name, row in rows.items()} == {"b": True, "c": False}


def test_a_renamed_class_is_shown_with_its_new_name(quorate: Quorate, client: Client) -> None:
    store(client, "other", release(int, "Renamed"), 2)
    store(client, "other", release(int, "Renamed", former_names=["Ancient"]), 3)
    for words in ["--json"], ["show", "other", "--json"], ["export", "other"]:
        assert '"class_name": "Renamed"' in quorate("objects", *words)[1]


def test_wrong_arguments(quorate: Quorate, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("script.py").write_text("raise SystemExit(0)")
    mistakes = {
        "shop.py": "MODULE:CLASS",
        "release:Typo": "Typo",
        "json:loads": "json:loads",
        "script:Shop": "__main__",
        "release:Shop a --prefix b": "--prefix",
    }
    for words, part in mistakes.items():
        code, _, error = quorate("objects", "check", *words.split())
        assert (code, part in error) == (BAD_ARGUMENTS, True)
