"""After any edit of a class, each value keeps its type and its owner, or there is an error."""

import enum
import functools
import operator
from collections.abc import Callable, Iterator, MutableMapping
from copy import deepcopy
from dataclasses import dataclass, field, fields, is_dataclass
from datetime import date
from decimal import Decimal
from types import NoneType
from typing import Any

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from quorate import IncompatibleVersion, InvalidValue, schema_changes
from quorate.recipes.codec.compatibility import SchemaMerge
from quorate.recipes.codec.schema import Schema
from quorate.recipes.objects.calls import schema_resolver
from support.recipes.releases import SharedObject, record, shop

LEAVES: dict[type, list[Any]] = {
    Decimal: [Decimal("1.50"), Decimal(7)],
    str: ["1.50", "2026-01-01", "inf", "A"],
    date: [date(2026, 1, 1)],
    float: [0.5, float("inf")],
    int: [1, 7],
    bytes: [b"abc"],
    NoneType: [None],
}
"""The values are chosen so that the JSON of one type is also valid for another."""
CONTAINERS = [list, tuple, dict]
ENUMS = [enum.Enum, enum.Flag]


@dataclass
class Member:
    """One member of a union, in a form that can be edited.

    Attributes:
        kind: A leaf, a container, a base of enums, or `object` for a record.
        name: The name of a class. A renamed class keeps the part before the underscore.
        content: The union of a container's items, or of a record's required field.
        extras: The members of an enum, or the further fields of a record, with their defaults.
    """

    kind: Any
    name: str = ""
    content: list[Member] = field(default_factory=list)
    extras: dict[str, Any] = field(default_factory=lambda: {"A": 1, "B": 2})


def draw_union(draw: Any, path: str, required: Any = None) -> list[Member]:
    """Draw a union. It has a member of the kind `required`, or a part that has one."""
    nested = [object, *CONTAINERS] if len(path) < 3 else []
    any_kind = st.sampled_from([*nested, *LEAVES, *ENUMS])
    is_inside = bool(nested) and draw(st.booleans())
    first = draw(st.sampled_from(nested)) if is_inside else required or draw(any_kind)
    union = []
    for index, kind in enumerate([first, *draw(st.lists(any_kind, max_size=1))]):
        if index and kind is first and kind is not object:
            continue
        member = Member(kind, f"{path}{index}")
        if kind in (object, *CONTAINERS):
            member.content = draw_union(draw, member.name, required if is_inside else None)
        union.append(member)
    return union


def places_in(union: list[Member]) -> Iterator[tuple[list[Member], Member]]:
    for member in union:
        yield union, member
        yield from places_in(member.content)


def build(union: list[Member]) -> tuple[Any, st.SearchStrategy[Any]]:
    """Return the annotation of a union, and a strategy for its values."""
    annotations, values = zip(*map(build_member, union), strict=True)
    return functools.reduce(operator.or_, annotations), st.one_of(values)


def build_member(member: Member) -> tuple[Any, st.SearchStrategy[Any]]:
    kind = member.kind
    if kind in LEAVES:
        return kind, st.sampled_from(LEAVES[kind])
    if kind in ENUMS:
        everything = {"ALL": sum(member.extras.values())} if kind is enum.Flag else {}
        cls = kind(member.name, member.extras | everything)
        return cls, st.sampled_from(list(cls.__members__.values()))
    content, values = build(member.content)
    if kind is object:
        extras = {name: (type(default), default) for name, default in member.extras.items()}
        cls = record(member.name, content=content, **extras)
        return cls, st.tuples(values, *[st.integers(0, 4)] * len(extras)).map(lambda it: cls(*it))
    if kind is dict:
        keys = st.sampled_from(["content", "$type"])
        return dict[str, content], st.dictionaries(keys, values, min_size=1)
    annotation = list[content] if kind is list else tuple[content, ...]
    return annotation, st.lists(values, min_size=1, max_size=2).map(kind)


class Effect(enum.Enum):
    """Which errors an edit may cause."""

    NONE = enum.auto()
    FIELDS = enum.auto()  # when a call replaces a record
    WIDER = enum.auto()  # in the old release, after the new one has stored a value
    CONFLICT = enum.auto()  # in the release that comes second
    TYPES = enum.auto()  # as for CONFLICT, or in either release after both have stored values


def rename_class(union: list[Member], member: Member, _: Any) -> Effect:
    member.name += "_renamed"
    is_alone = all(other is member or other.kind is NoneType for other in union)
    return Effect.NONE if is_alone else Effect.CONFLICT


def add_extra(_: list[Member], member: Member, __: Any) -> Effect:
    member.extras["C"] = 4
    return Effect.FIELDS if member.kind is object else Effect.WIDER


def remove_field(_: list[Member], member: Member, __: Any) -> Effect:
    del member.extras["A"]
    return Effect.FIELDS


def swap_values(_: list[Member], member: Member, __: Any) -> Effect:
    member.extras = {"B": 1, "A": 2}
    return Effect.NONE


def rename_member(_: list[Member], member: Member, __: Any) -> Effect:
    member.extras["C"] = member.extras.pop("A")
    return Effect.CONFLICT


def add_twin(union: list[Member], member: Member, _: Any) -> Effect:
    union.insert(0, deepcopy(member))
    for _, part in places_in(union[:1]):
        part.name += "twin"
    return Effect.WIDER


def add_none(union: list[Member], _: Member, __: Any) -> Effect:
    union.append(Member(NoneType))
    return Effect.WIDER


def add_leaf(union: list[Member], _: Member, draw: Any) -> Effect:
    union.append(Member(draw(unused(LEAVES, union))))
    return Effect.TYPES


def retype(union: list[Member], member: Member, draw: Any) -> Effect:
    member.kind = draw(unused(CONTAINERS if member.content else LEAVES, union))
    return Effect.TYPES


def unused(kinds: Any, union: list[Member]) -> st.SearchStrategy[Any]:
    used = {NoneType, *(member.kind for member in union)}
    return st.sampled_from([kind for kind in kinds if kind not in used])


EDITS: dict[Callable[..., Effect], list[Any]] = {
    rename_class: [object, *ENUMS],
    add_extra: [object, *ENUMS],
    remove_field: [object],
    swap_values: [object, *ENUMS],
    rename_member: ENUMS,
    add_twin: [object],
    add_none: [object, *CONTAINERS, *ENUMS, *LEAVES],
    add_leaf: [*LEAVES, object, *CONTAINERS, *ENUMS],
    retype: [*LEAVES, object, *CONTAINERS, *ENUMS],
}
"""The kinds of members to which each edit applies."""


def means_the_same(written: Any, read: Any) -> bool:
    if type(written).__name__.partition("_")[0] != type(read).__name__.partition("_")[0]:
        return False
    if is_dataclass(read):  # A field that the writer lacks must not have another record's value.
        return all(
            means_the_same(getattr(written, it.name, it.default), getattr(read, it.name))
            for it in fields(read)
        )
    match read:
        case enum.Flag():
            return {flag.name for flag in written} == {flag.name for flag in read}
        case enum.Enum():
            return written.name == read.name
        case dict():
            return means_the_same([*written.items()], [*read.items()])
        case list() | tuple():
            return len(written) == len(read) and all(
                map(means_the_same, written, read, strict=False)
            )
    return written == read


def put(items: Any, key: int, value: Any) -> None:
    items[key] = deepcopy(value)


def move(items: Any, key: int, _: Any) -> None:
    free_key = max(items) + 1
    items[free_key] = items.pop(key)


def rebuild(items: Any, key: int, _: Any) -> None:
    items[key] = deepcopy(items[key])


class Trial:
    """Two releases of one object, and a model with each value as its writer has made it."""

    def __init__(self, draw: Any, edit: Callable[..., Effect]) -> None:
        kind = draw(st.sampled_from(EDITS[edit]))
        old = draw_union(draw, "C", kind)
        new = deepcopy(old)
        place = draw(st.sampled_from([it for it in places_in(new) if it[1].kind is kind]))
        self._effect = edit(*place, draw)
        self._draw = draw
        self._values = {
            shop(draw(st.sampled_from([dict, MutableMapping]))[int, annotation], {}): values
            for annotation, values in map(build, (old, new))
        }
        self._old, self._new = self._values
        self._first, self._second = draw(st.permutations([self._old, self._new]))
        self._shared = SharedObject()
        self._model: dict[int, Any] = {}
        self._writers: set[type] = set()

    def run(self) -> None:
        """Deploy the second release, roll it back, and deploy it again."""
        for release in (self._first, self._second) * 2:
            self._write(release, put, max(self._model, default=0) + 1)
            command = self._draw(st.sampled_from([move, rebuild, put]))
            self._write(release, command, self._draw(st.sampled_from([*self._model])))

    def _write(self, release: type, command: Callable[..., None], key: int) -> None:
        value = self._draw(self._values[release]) if command is put else None
        before = self._shared.contents()
        try:
            self._shared.call(release, lambda state: command(state.value, key, value))
        except IncompatibleVersion:
            replaces = command is not move and key in self._model
            assert self._may_fail(release) or (replaces and self._effect is Effect.FIELDS)
            assert self._shared.contents() == before
            return
        if release in self._writers:
            assert self._shared.contents()["$schema"] == before["$schema"]
        self._writers.add(release)
        command(self._model, key, value)
        for reader in self._values:
            for stored_key in self._model:
                self._verify(reader, stored_key)

    def _verify(self, release: type, key: int) -> None:
        try:
            value = self._shared.read(release, lambda state: state.value[key])
        except IncompatibleVersion:
            assert self._may_fail(release)
            return
        if not means_the_same(self._model[key], value):
            raise MeaningChanged(f"{self._model[key]!r} came back as {value!r}")

    def _may_fail(self, release: type) -> bool:
        if self._effect is Effect.TYPES:
            return release is self._second or self._second in self._writers
        if self._effect is Effect.WIDER:
            return release is self._old and self._new in self._writers
        return self._effect is Effect.CONFLICT and release is self._second


class MeaningChanged(Exception):
    """A release has read another value than the one that was written."""


@pytest.mark.parametrize("edit", EDITS)
# Shrinking a failure takes minutes, because each attempt creates classes.
@settings(max_examples=settings().max_examples // 4, phases=[Phase.generate])
@given(st.data())
def test_a_value_keeps_its_meaning_or_nothing_is_written(edit: Any, data: st.DataObject) -> None:
    Trial(data.draw, edit).run()


@pytest.mark.parametrize("edit", [add_leaf, retype])
def test_values_change_without_the_comparison_of_schemas(
    edit: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    def merge_blindly(stored: Schema, *arguments: Any) -> SchemaMerge:
        merge = SchemaMerge(Schema({}), *arguments)
        if stored.fields:
            merge.schema = stored
        return merge

    @settings(phases=[Phase.generate], derandomize=True, report_multiple_bugs=False)
    @given(st.data())
    def search(data: st.DataObject) -> None:
        Trial(data.draw, edit).run()

    monkeypatch.setattr(schema_resolver, "SchemaMerge", merge_blindly)
    monkeypatch.setattr(Trial, "_may_fail", lambda *_: True)
    with pytest.raises(MeaningChanged):
        search()


@settings(max_examples=settings().max_examples // 4, phases=[Phase.generate])
@given(st.data())
def test_after_a_completed_rollback_a_field_returns_with_another_type_or_default(
    data: st.DataObject,
) -> None:
    def draw_release(union: list[Member], **fields: Any) -> Any:
        annotation, values = build(union)
        release = record("Shop", value=(mapping[int, annotation], dict), **fields)
        return release, data.draw(values)

    def with_field(default: Any) -> Any:
        """Add a field to each record and to the object."""
        union = deepcopy(original)
        for _, member in places_in(union):
            if member.kind is object:
                member.extras["C"] = default
        return draw_release(union, extra=(type(default), default))

    mapping = data.draw(st.sampled_from([dict, MutableMapping]))
    original, shared = draw_union(data.draw, "C", object), SharedObject()
    old, canary = draw_release(original), with_field(5)
    for key, (release, value) in enumerate(data.draw(st.permutations([old, canary]))):
        shared.call(release, lambda state, key=key, value=value: put(state.value, key, value))
    running, _ = old
    before = shared.read(running)
    shared.remove_fields(running)
    assert shared.read(running) == before
    shared.call(running, lambda state: rebuild(state.value, data.draw(st.integers(0, 1)), None))

    default = data.draw(st.sampled_from([6, "six", True]))
    corrected, _ = with_field(default)
    state = shared.call(corrected, lambda state: state)
    assert state.extra == default
    assert means_the_same(before, state.value)


# Sequences of releases.

Role = enum.StrEnum("Role", "USER ADMIN")
OWNERS: dict[str, Callable[[Any], Any]] = {
    "Profile": lambda state: state.inner[0].inner[0],
    "User": lambda state: state.inner[0],
    "Forum": lambda state: state,
}
"""Three classes, of which each contains the previous one, and how to reach their instances."""


@dataclass
class Slot:
    """The declaration of a field. The first name identifies the field in all releases."""

    first_name: str
    name: str
    owner: str
    annotation: Any = Role
    is_declared_as_renamed: bool = False


@dataclass
class Program:
    """The source of a release, in a form that can be edited."""

    slots: list[Slot]
    removed: list[Slot] = field(default_factory=list)
    migrations: list[Any] = field(default_factory=list)

    def edit(self, draw: Any, name: str) -> None:
        slot, owner = draw(st.sampled_from(self.slots)), draw(st.sampled_from([*OWNERS]))
        edits = ["add", "remove", "rename", "migrate", "move", "retype", "widen"]
        match draw(st.sampled_from(edits)):
            case "add":
                self.slots.append(Slot(name, name, owner))
            case "remove" if len(self.slots) > 1:
                self.slots.remove(slot)
                self.removed += [slot] * draw(st.booleans())
            case "rename":
                slot.name, slot.is_declared_as_renamed = name, draw(st.booleans())
            case "move":
                slot.owner = owner
            case "retype":
                slot.annotation = str
            case "widen":
                slot.annotation |= int
            case _:
                copy = draw(st.sampled_from([dict, deepcopy]))
                self.migrations.append(lambda data: data.update(copy(data)))
                self.migrations[-1].__name__ = name

    def copy(self) -> Program:
        return Program(deepcopy(self.slots), [*self.removed], [*self.migrations])

    @functools.cached_property
    def cls(self) -> Any:
        inner = {}
        for owner in OWNERS:
            slots = [slot for slot in self.slots if slot.owner == owner]
            specs = {slot.name: (slot.annotation | None, None) for slot in slots}
            cls = schema_changes(
                migrations=self.migrations if owner == "Forum" else [],
                renamed_fields={
                    it.first_name: it.name for it in slots if it.is_declared_as_renamed
                },
                removed_fields=[it.first_name for it in self.removed if it.owner == owner],
            )(record(owner, **inner, **specs))
            inner = {"inner": (list[cls], lambda cls=cls: [cls()])}
        return cls


class Forum:
    """An object, and the fields in which a release has stored the role "admin"."""

    def __init__(self, program: Program) -> None:
        self.shared = SharedObject()
        self._written: set[str] = set()
        self._removed: set[str] = set()  # a rollback may find these fields empty
        self.use(program)

    def use(self, program: Program) -> None:
        def promote(state: Any) -> None:
            for slot in program.slots:
                owner = OWNERS[slot.owner](state)
                expected = "admin" if slot.first_name in self._written else None
                assert getattr(owner, slot.name) == expected or slot.first_name in self._removed
                is_text = isinstance("admin", slot.annotation)
                setattr(owner, slot.name, "admin" if is_text else Role.ADMIN)

        self.shared.call(program.cls, promote)
        self._written.update(slot.first_name for slot in program.slots)
        self._removed.update(slot.first_name for slot in program.removed)


@settings(max_examples=settings().max_examples // 4, phases=[Phase.generate])
@given(st.data())
def test_no_release_resets_data_and_a_dormant_object_accepts_what_a_busy_one_does(
    data: st.DataObject,
) -> None:
    running = Program([Slot(owner.lower(), owner.lower(), owner) for owner in OWNERS])
    busy, quiet, dormant = (Forum(running) for _ in range(3))
    for number in range(6):
        release, before = running.copy(), busy.shared.contents()
        for step in range(data.draw(st.integers(1, 2))):
            release.edit(data.draw, f"name_{number}_{step}")
        try:
            busy.use(release)
        except IncompatibleVersion, InvalidValue:
            assert busy.shared.contents() == before
            continue

        used = [busy, Forum(release), *[quiet] * data.draw(st.booleans())]
        for forum in used:
            forum.use(release)
            if release.migrations == running.migrations:  # the release can be rolled back
                forum.use(running)
        running = release
    dormant.use(running)
