"""Which edits of a class are compatible, and which release a conflict stops."""

import enum
import itertools
import re
from collections import OrderedDict
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import (
    Any,
    Literal,
    NotRequired,
    TypedDict,
)
from uuid import UUID, uuid4

import pytest

from quorate import InvalidValue, SchemaMismatch, schema_changes
from quorate.recipes.codec.compatibility import SchemaMerge
from quorate.recipes.objects.calls.schema_resolver import SchemaResolver
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.objects.schema.stored_schema import decode_schema
from support.recipes.releases import (
    SharedObject,
    change_nothing,
    migrated,
    record,
    recursive,
    shop,
)

Deposit, Withdrawal, Fee = (record(it, cents=int) for it in ("Deposit", "Withdrawal", "Fee"))
Colour, MoreColours = enum.Enum("Colour", "RED BLUE"), enum.Enum("Colour", "GREEN RED BLUE")
Paint = enum.Enum("Paint", "RED BLUE")
Seat = record("Seat", frozen=True, row=int)
WiderSeat = record("Seat", frozen=True, row=int, deck=(int, 0))


def holding(annotation: Any, *values: Any) -> Any:
    return shop(list[annotation], [*values])


def assert_only_the_last_is_rejected(*releases: Any, match: str) -> None:
    *running, last = releases
    shared = SharedObject(*running)
    before = shared.contents()
    for use in (shared.read, shared.call):
        with pytest.raises(SchemaMismatch, match=match):
            use(last, repr)
    for release in running:
        shared.call(release)
    assert shared.contents()["$schema"] == before["$schema"]


CONFLICTS = [
    (Decimal, str, "Decimal", "str"),
    (Decimal | None, Decimal | str | None, "Decimal | None", "Decimal | str | None"),
    (int, str, "int", "str"),
    (float, float | str, "float", "float | str"),
    (list[float], Any, "float", "Any"),
    (dict[int, int], Any, "int", "Any"),
    (dict[int, int], dict, "keys()", "Any"),
    (dict[int, int], dict[float, int], "keys()", "float"),
    (Colour, str, "Colour", "str"),
    (Any, date, "Any", "date"),
    (set[int], tuple[int, ...], "set[int]", "tuple[int, ...]"),
    (tuple[int], tuple[int, int], "tuple[int]", "tuple[int, int]"),
    (tuple[int, date], tuple[int, str], "[*][1]", "date"),
    (dict[str, int] | Fee, OrderedDict[str, int] | Fee, "dict[str, int]", "OrderedDict[str, int]"),
    (dict[int, int], dict[str, int], "[*].keys()[*]", "str"),
    (dict[str, date], dict[str, str], "[*][*]", "date"),
    (dict[str, int], dict[str | None, int], "keys()", "str | None"),
    (dict[Seat, int], dict[Seat | Fee, int], "keys()", "Fee | Seat"),
    (dict[Seat | None, int], dict[Seat | Fee, int], "keys()", "Fee | Seat"),
    (dict[tuple[Seat], int], dict[tuple[WiderSeat], int], "keys()[*][0].deck", "int"),
    (Colour, enum.Enum("Colour", "RED NAVY"), "enum Colour(BLUE, RED)", "NAVY"),
    (Colour, enum.Enum("Colour", {"RED": 1, "BLUE": 1}), "Colour(BLUE, RED)", "Colour(RED)"),
    (Colour, enum.Flag("Colour", "RED BLUE"), "enum Colour", "flag Colour"),
    (Colour | str, Paint | str, "Colour", "Paint"),
    (Literal["a"], Literal["b"], 'Literal["a"]', 'Literal["b"]'),
    (Literal["RED"], Literal[Colour.RED], "Literal", "RED"),
    (Deposit, Deposit | dict, "Deposit", "dict"),
    (Deposit, dict[str, int], "Deposit", "dict"),
    (Deposit, TypedDict("Deposit", {"cents": int}), "as Deposit", "TypedDict Deposit"),
    (Deposit | Fee, Deposit | Withdrawal, "Fee", "Withdrawal"),
    (Deposit, Fee | Withdrawal, "Deposit", "Fee | Withdrawal"),
    (Any | Deposit, Any | Fee, "Any | Deposit", "Any | Fee"),
    (tuple[Deposit, Fee], tuple[Fee, Deposit], "Deposit", "Fee"),
    (tuple[Deposit, Deposit], tuple[Deposit, record("Deposit", cents=int)], "[1]", "Deposit"),
    (tuple[Deposit, Fee], tuple[Fee, Withdrawal], "[0]", "Fee"),
    (Deposit, record("Deposit", cents=str), "[*].cents", "str"),
    (Deposit, record("Deposit", cents=int, owner=str), "[*].owner", "str"),
    (Deposit, record("Deposit", cents=int, id=(UUID, uuid4)), "[*].id", "UUID"),
    (TypedDict("Row", {"a": int}), TypedDict("Row", {}), "[*].a", "int"),
    (TypedDict("Row", {"a": int}), TypedDict("Row", {"a": NotRequired[int]}), ".a", "NotRequired"),
    (recursive(lambda it: int | list[it]), int | list[None], "...", "None"),
    (recursive(lambda it: list[set[it]]), list[recursive(lambda it: set[it])], "[*][*][*]", "..."),
    (int, Deposit, "int", "Deposit"),
]


@pytest.mark.parametrize(("one", "other", "first_detail", "second_detail"), CONFLICTS)
def test_a_conflict_stops_the_release_that_comes_second(
    one: Any, other: Any, first_detail: str, second_detail: str
) -> None:
    details = (
        "Shop.value[*]",
        first_detail,
        second_detail,
        "migrations=",
        "objects delete shop --yes",
    )
    has_all = "".join(f"(?=.*{re.escape(detail)})" for detail in details)
    for releases in itertools.permutations([holding(one), holding(other)]):
        assert_only_the_last_is_rejected(*releases, match=f"(?s){has_all}")


WIDENINGS = [
    (int, float, 1, 0.5),
    (bool, int, True, 2),
    (int, int | str, 1, "1"),
    (int, int | Deposit, 1, Deposit(1)),
    (str, str | Decimal, "1", Decimal(1)),
    (Deposit, Deposit | str | date, Deposit(1), date.min),
    (Literal["a"], str, "a", "b"),
    (list[int], list[int] | tuple[int, ...], [1], (1,)),
    (dict[str, Any], dict, {"$a": 1}, {7: 1}),
    (dict[str, list[int]], Any, {"$tuple": [1]}, (1,)),
    (Decimal, Decimal | None, Decimal("1.50"), None),
    (Deposit, Deposit | None, Deposit(1), None),
    (Deposit, Deposit | Withdrawal, Deposit(1), Withdrawal(1)),
    (Fee, Deposit | Fee, Fee(1), Deposit(1)),
    (Deposit | Decimal, Deposit | Decimal | Fee, Decimal(1), Fee(1)),
    (Deposit | Fee, Deposit | Fee | Withdrawal, Fee(1), Withdrawal(1)),
    (Any | Deposit, Any | Deposit | Fee, Deposit(1), Fee(1)),
    (Literal["a"], Literal["a", "b"], "a", "b"),
    (Literal["a"], Literal["a", None], "a", None),  # noqa: PYI061 (users write this too)
]


@pytest.mark.parametrize("new_is_first", [False, True])
@pytest.mark.parametrize(("narrow", "wide", "common", "added"), WIDENINGS)
def test_an_old_release_fails_only_while_a_new_member_is_stored(
    narrow: Any, wide: Any, common: Any, added: Any, new_is_first: bool
) -> None:
    old, new = holding(narrow, common), holding(wide, common)
    shared = SharedObject(new if new_is_first else old)
    for release in (old, new, old):
        shared.update(release, lambda _: [common])
        assert shared.read(old) == shared.read(new) == [common]
    shared.call(new, lambda it: it.value.append(added))
    with pytest.raises(SchemaMismatch, match=r"value\[1\]"):
        shared.call(old)
    assert shared.call(new, lambda it: it.value.pop()) == added
    assert shared.read(old) == [common]


@pytest.mark.parametrize(
    ("annotations", "match"),
    [
        ([Deposit, Deposit | Withdrawal, Withdrawal], "as Withdrawal"),
        ([Deposit | Fee, Deposit, Fee], "as Fee"),
        ([Deposit, Fee, Deposit | Fee], r"Deposit \| Fee"),
        ([int, int | None, str], r"int \| None"),
        ([Colour, MoreColours, enum.Enum("Colour", "RED BLUE LIME")], "GREEN"),
        ([Colour, enum.Enum("Colour", {"RED": 1, "BLUE": 2, "GREEN": 1}), MoreColours], "GREEN"),
        ([record("A", a=(int, 0)), record("A"), record("A", a=(str, ""))], r"\.a .*int"),
        ([record("A"), record("A", a=(int, 0)), record("A", a=(str, ""))], r"\.a .*int"),
    ],
)
def test_a_release_must_fit_all_earlier_ones(annotations: list[Any], match: str) -> None:
    assert_only_the_last_is_rejected(*map(holding, annotations), match=match)


def test_a_new_union_cannot_have_a_class_with_the_former_name_of_another() -> None:
    last = record("Shop", value=(list[Fee], list), other=(list[Fee | Deposit], list))
    assert_only_the_last_is_rejected(holding(Deposit), holding(Fee), last, match="other.*Deposit")


def test_an_old_release_recognizes_a_class_that_was_renamed_before_it_joined_a_union() -> None:
    old = holding(Deposit, Deposit(1))
    shared = SharedObject(old, holding(Fee))
    shared.update(holding(Fee | Withdrawal), lambda _: [Fee(1)])
    assert shared.document.json("value") == b'[{"$type":"Fee","cents":1}]'
    assert shared.read(old) == [Deposit(1)]


def test_a_new_field_shares_the_stored_class_of_a_renamed_record() -> None:
    new = record("Shop", added=(list[Fee], list), value=(list[Fee], list))
    shared = SharedObject(holding(Deposit, Deposit(1)), new)
    assert shared.read(migrated(new)) == [Fee(1)]


def test_an_enum_outside_a_union_can_be_renamed() -> None:
    assert SharedObject(holding(Colour, Colour.RED)).read(holding(Paint | None)) == [Paint.RED]


def test_old_records_keep_the_default_with_which_a_field_was_added() -> None:
    euros, dollars = (record("Fee", cents=int, currency=(str, it)) for it in ("EUR", "USD"))
    old, added, changed = (shop(MutableMapping[int, it], {}) for it in (Fee, euros, dollars))
    shared = SharedObject(old, added, changed)
    shared.update(old, lambda _: {1: Fee(5)})
    assert shared.read(changed) == {1: dollars(5, "EUR")}


def test_a_required_field_can_be_removed_after_it_has_got_a_default() -> None:
    old, empty = holding(Fee), record("Fee")
    shared = SharedObject(old, holding(record("Fee", cents=(int, 3))))
    shared.update(holding(empty), lambda _: [empty()])
    assert shared.read(old) == [Fee(3)]


def test_records_do_not_share_a_stored_default() -> None:
    new = holding(record("Fee", cents=int, notes=(list[str], list)))
    shared = SharedObject(holding(Fee, Fee(1), Fee(2)))
    shared.call(new, lambda it: it.value[0].notes.append("a"))
    assert [fee.notes for fee in shared.read(new)] == [["a"], []]


def test_a_new_flag_is_not_granted_to_those_who_had_all_others() -> None:
    old = enum.Flag("Access", {"WRITE": 1, "READ": 2, "ALL": 3})
    new = enum.Flag("Access", {"WRITE": 1, "READ": 2, "DELETE": 4, "ALL": 7})
    shared = SharedObject(holding(old, old.ALL))
    assert shared.document.json("value") == b'["READ|WRITE"]'
    assert shared.read(holding(new)) == [new.READ | new.WRITE]


@pytest.mark.parametrize(
    ("canary", "following", "member"),
    [
        (MoreColours, enum.Enum("Colour", "RED BLUE LIME"), "Colour.GREEN"),
        (Literal["a", "b"], Literal["a", "c"], "b"),
        (Deposit | Fee, Deposit | Withdrawal, "Fee"),
    ],
)
def test_a_member_can_be_declared_as_removed(canary: Any, following: Any, member: str) -> None:
    advice = re.escape(f"removed_members={[member]}")
    assert_only_the_last_is_rejected(holding(canary), holding(following), match=advice)
    declared = migrated(holding(following), removed_members=[member])
    for first, second in itertools.permutations([holding(canary), declared]):
        assert SharedObject(first, second).read(first) == []


def test_a_removed_member_does_not_hide_a_change_of_the_json() -> None:
    declared = migrated(holding(str), removed_members=["Decimal"])
    for releases in itertools.permutations([holding(Decimal), declared]):
        assert_only_the_last_is_rejected(*releases, match="Decimal")


@pytest.mark.parametrize("history", [["a", "b"], ["a", "ab", "b"], ["a", "", "b"], ["", "a", "b"]])
def test_a_field_cannot_be_replaced_without_a_declaration(history: list[str]) -> None:
    items = [record("Item", **dict.fromkeys(names, (int, 0))) for names in history]
    advice = r"Item\.a .*Item\.b .*renamed_fields.*removed_fields"
    assert_only_the_last_is_rejected(*map(holding, items), match=advice)


def test_an_earlier_addition_to_a_record_does_not_hide_a_rename() -> None:
    fees = list[record("Fee", cents=int, tax=(int, 0))], list
    second, third = (record("Shop", value=fees, **{name: (int, 0)}) for name in "ab")
    assert_only_the_last_is_rejected(holding(Fee), second, third, match=r"Shop\.a .*Shop\.b")


def test_a_rollback_can_skip_several_releases_that_have_added_fields() -> None:
    first, *later = (record("Item", **dict.fromkeys(names, (int, 0))) for names in ("", "a", "ab"))
    assert SharedObject(holding(first, first()), *map(holding, later)).read(holding(first)) == [
        first()
    ]


def test_a_deleted_field_is_protected_again_once_a_release_declares_it() -> None:
    taxed = record("Fee", cents=int, tax=(int, 0))
    old, new = holding(Fee), holding(taxed, taxed(1, 1))
    shared = SharedObject(new)
    shared.remove_fields(old)
    shared.update(old, lambda _: [Fee(2)])
    shared.update(new, lambda _: [taxed(3, 3)])
    with pytest.raises(SchemaMismatch, match=r"would lose.*Fee\.tax"):
        shared.update(old, lambda _: [Fee(4)])


def test_none_is_not_taken_for_a_renamed_member() -> None:
    assert SharedObject(holding(int | str, 1)).read(holding(int | None)) == [1]


@pytest.mark.parametrize(
    ("old", "new", "match"),
    [
        (int, str, r"declared as str\W+Where no declaration"),
        (Fee, record("Fee", price=int), "no constant default.*renamed_fields={'cents'"),
        (dict[Seat, int], dict[WiderSeat, int], r"part of a key\W+Where no declaration"),
    ],
)
def test_a_conflict_advises_only_a_declaration_that_can_help(
    old: Any, new: Any, match: str
) -> None:
    assert_only_the_last_is_rejected(holding(old), holding(new), match=match)


def test_a_record_that_lacks_a_required_field_is_reported_as_such() -> None:
    release = shop(MutableMapping[int, Fee], {0: Fee(1)})
    shared = SharedObject(release)
    shared.document.table("value")["0"] = b"{}"
    with pytest.raises(SchemaMismatch, match="cents has neither a stored value nor a default"):
        shared.read(release)


def test_an_old_release_opens_an_object_whose_creator_has_replaced_a_field() -> None:
    old = holding(Fee, Fee(1))
    new = migrated(record("Shop", other=(int, 0)), removed_fields=["value"])
    assert SharedObject(new, old, new).read(old) == [Fee(1)]


@pytest.mark.parametrize("define", [TypedDict, lambda name, fields: record(name, **fields)])
def test_a_renamed_field_keeps_its_stored_name(define: Any) -> None:
    old = define("Row", {"a": int, "m": int})
    new = schema_changes(renamed_fields={"a": "z"})(define("Row", {"z": int, "m": int}))
    shared = SharedObject(holding(new, new(z=1, m=2)), holding(old))
    assert shared.document.json("value") == b'[{"a":1,"m":2}]'
    assert shared.read(holding(new)) == [new(z=1, m=2)]


def test_a_class_that_contains_itself_can_get_a_field() -> None:
    old = record("Node", parent="Node | None")
    new = record("Node", parent="Node | None", weight=(int, 3))
    shared = SharedObject(shop(old, old(old(None))))
    assert shared.read(shop(new, new(None))) == new(new(None, 3), 3)


def test_one_error_lists_all_conflicts_with_their_declarations() -> None:
    def release(item: Any, **fields: Any) -> Any:
        return record("Shop", **fields, items=(list[item], list))

    old = release(record("Item", size=int, price=Decimal, colour=Colour, a=(int, 0)), b=(int, 0))
    item = record("Item", price=str, colour=enum.Enum("Colour", "RED PINK"), id=(UUID, uuid4))
    with pytest.raises(SchemaMismatch) as raised:
        SharedObject(old, release(item, owner=str))
    parts = [
        "renamed_fields={'size'",
        "removed_members=['Colour.BLUE']",
        "lambda: deque(maxlen=10)",
        "price is stored as Decimal",
        "removed_fields=['b']",
        "removed_fields=['a']",
        "Shop.owner, which has no default",
    ]
    for part, line in zip(parts, str(raised.value).splitlines()[1:-1], strict=True):
        assert part in line


def test_a_failed_migration_names_all_fields_that_it_has_not_converted() -> None:
    old, new = (record("Shop", a=(it, it("1.5")), b=(it, it("2.5"))) for it in (Decimal, str))
    with pytest.raises(InvalidValue, match=re.escape("converts={change_nothing: ['a', 'b']}")):
        SharedObject(old, migrated(new, change_nothing))


def test_the_list_of_conflicts_is_limited() -> None:
    wide = record("Shop", **{f"field_{number}": (int, 0) for number in range(103)})
    with pytest.raises(SchemaMismatch, match="- and 3 more"):
        SharedObject(wide, shop(int, 0))


def test_the_error_names_a_way_out_for_an_object_that_an_undeclared_rename_has_created() -> None:
    def move_back(data: Any) -> None:
        if "value" in data:
            data["first"] = data.pop("value")

    old, faulty = record("Shop", first=(int, 1)), shop(int, 2)
    hotfix = migrated(shop(int, 0), renamed_fields={"first": "value"})
    for release in old, hotfix:
        with pytest.raises(SchemaMismatch, match=r"undeclared rename.*data\.pop"):
            SharedObject(faulty, release)
    repaired = migrated(hotfix, move_back)
    assert [SharedObject(creator).read(repaired) for creator in (old, faulty)] == [1, 2]


@pytest.mark.parametrize("migrations", [[], [change_nothing]])
def test_only_a_new_object_runs_the_constructor(migrations: list[Any]) -> None:
    def release(**options: Any) -> Any:
        @schema_changes(migrations=migrations)
        @dataclass
        class Shop:
            seats: int = 100
            value: int = field(init=False, **options)

            def __post_init__(self) -> None:
                self.value = self.seats

        return Shop

    shared = SharedObject(record("Shop", seats=(int, 4)))
    with pytest.raises(InvalidValue if migrations else SchemaMismatch, match=r"Shop\.value"):
        shared.read(release())
    assert shared.read(release(default=0)) == 0
    assert SharedObject().read(release()) == 100


def merge_of(stored: Any, own: Any) -> SchemaMerge:
    schema = decode_schema(SharedObject(holding(stored)).contents()["$schema"]).types
    return SchemaMerge(schema, SchemaResolver("shop", definition_of(holding(own))).description)


@pytest.mark.parametrize(
    ("stored", "own", "admitted"),
    [(Colour, Colour, []), (Colour, MoreColours, ["Colour.GREEN"]), (int, int | None, ["None"])],
)
def test_only_a_type_that_admits_more_values_is_reported_as_wider(
    stored: Any, own: Any, admitted: list[str]
) -> None:
    assert [text.split()[-1] for text in merge_of(stored, own).widenings] == admitted


@pytest.mark.parametrize(
    ("stored", "own"),
    [
        (dict[str, int], dict[str | None, int]),
        (Colour | str, enum.Enum("Paint", "RED BLUE GREEN") | str),
        (dict[str, int] | Fee, OrderedDict[str, int | None] | Fee),
        (float, float | str),
        (Deposit, Deposit | dict),
        (Colour, enum.Enum("Colour", {"RED": 1, "BLUE": 1, "GREEN": 2})),
        (Colour, enum.Enum("Colour", "RED NAVY")),
        (tuple[Deposit, Fee], tuple[Deposit, record("Deposit", cents=str)]),
        (int, Deposit),
    ],
)
def test_one_incompatible_edit_is_reported_once(stored: Any, own: Any) -> None:
    merge = merge_of(stored, own)
    assert (len(merge.conflicts), merge.widenings) == (1, [])


def test_the_advice_for_a_new_key_of_a_typed_dict_fits_that_edit() -> None:
    with pytest.raises(SchemaMismatch, match="NotRequired") as raised:
        SharedObject(holding(TypedDict("Row", {})), holding(TypedDict("Row", {"a": int})))
    assert "data.pop" not in str(raised.value)


def test_a_migration_keeps_a_removed_field_that_is_declared_again() -> None:
    old, new = (TypedDict("Row", {"a": NotRequired[int]}) for _ in range(2))
    again = migrated(shop(schema_changes(removed_fields=["a"])(new), {}), change_nothing)
    assert SharedObject(shop(old, {"a": 7})).read(again) == {"a": 7}
