"""Compares a release's schema with a stored one, and merges them if no value changes its meaning.

The merged schema contains all that the stored one does. A release whose schema has been merged is
therefore compatible with every later result. The rules are symmetric, because a new release can
create an object that an old release opens afterwards.
"""

from __future__ import annotations

from collections.abc import Collection, Hashable
from copy import deepcopy
from typing import NamedTuple

from msgspec import UNSET

from quorate.service.api.codec.converter import Resolution, ResolvedClass
from quorate.service.api.codec.description import Description
from quorate.service.api.codec.schema import (
    NONE,
    ChoiceKind,
    Choices,
    Class,
    ClassField,
    ClassRef,
    Elements,
    Member,
    Pairs,
    Recursion,
    Schema,
    Tuple,
    Type,
    classes_in,
    is_union,
    parts_of,
    references_in,
)


class SchemaConflict(Exception):
    """Stored data would change its meaning. The message names the path and both types."""


class _Place(NamedTuple):
    """Where a type occurs.

    Attributes:
        path: The name of the place, for messages.
        is_key: Whether the place is within the key of a mapping. A key identifies its item, so all
            releases must agree on its JSON, and on which keys are equal.
    """

    path: str
    is_key: bool = False

    def then(self, step: str) -> _Place:
        return _Place(self.path + step, self.is_key)


class SchemaMerge:
    """The result of comparing two schemas. Raises SchemaConflict, and changes neither of them.

    Args:
        stored: The schema of the data.
        own: The annotations of this release.
        removed_fields: The top-level fields that this release declares as removed.

    Attributes:
        schema: The schema that must be stored together with anything that this release writes.
        resolution: How this release reads data of either schema.
        warnings: Descriptions of compatible changes that may be mistakes.
    """

    def __init__(
        self, stored: Schema, own: Description, removed_fields: Collection[str] = ()
    ) -> None:
        self.schema = deepcopy(stored)
        self.resolution = Resolution({}, {})
        self.warnings: list[str] = []
        self._stored = stored
        self._own = own
        self._stored_ids: dict[str, str] = {}  # by the ids of this release's classes
        self._added: list[ClassRef] = []  # copies that still have the ids of this release

        for name, members in own.schema.fields.items():
            if name in stored.fields:
                self._merge_type(self.schema.fields[name], members, _Place(f"{own.name}.{name}"))
            else:
                self.schema.fields[name] = self._copy(members)
        self._warn_of_rename(own.name, stored.fields.keys() - removed_fields, own.schema.fields)
        self._link_added_classes()
        for name, members in self.schema.all_fields():
            self._require_distinct_tags(name, members)
        for own_id, stored_id in self._stored_ids.items():
            self._resolve_class(own_id, self.schema.classes[stored_id])

    # Types.

    def _merge_type(self, stored: Type, own: Type, place: _Place) -> None:
        """Extend the type `stored` by the members that only `own` has."""
        conflict = self._conflict(stored, own, place)
        by_name = is_union(stored) or is_union(own)
        stored_others = _others_by_identity(stored, by_name)
        own_others = _others_by_identity(own, by_name)
        # The other members of a union decide which of them need tags. For example, adding `str`
        # to `Decimal` would turn each stored Decimal into a string.
        if stored_others.keys() != own_others.keys():
            raise conflict
        if place.is_key and (len(stored) != len(own) or (NONE in stored) != (NONE in own)):
            raise conflict
        for identity, member in own_others.items():
            counterpart = stored_others[identity]
            if isinstance(member, Choices) and isinstance(counterpart, Choices):
                self._merge_choices(counterpart, member, conflict)
            parts = zip(
                parts_of(counterpart), parts_of(member), _places_in(member, place), strict=True
            )
            for stored_part, own_part, part_place in parts:
                self._merge_type(stored_part, own_part, part_place)
        self._merge_references(stored, own, place, by_name, conflict)
        if NONE in own and NONE not in stored:
            stored.append(NONE)

    def _conflict(self, stored: Type, own: Type, place: _Place) -> SchemaConflict:
        return SchemaConflict(
            f"{place.path} is stored as {self._stored.format(stored)}, but is declared as "
            f"{self._own.schema.format(own)}"
        )

    def _merge_choices(self, stored: Choices, own: Choices, conflict: SchemaConflict) -> None:
        lacking = set(stored.values) - set(own.values)
        added = set(own.values) - set(stored.values)
        stored.values += sorted(added)
        stored.aliases = sorted({*stored.aliases, *own.aliases})
        # After a member was renamed, or has become an alias of another, a lookup would miss the
        # item that is stored under the old name, and a command would create a second one.
        if (lacking and added) or not set(stored.values).isdisjoint(stored.aliases):
            raise conflict

    def _merge_references(
        self, stored: Type, own: Type, place: _Place, by_name: bool, conflict: SchemaConflict
    ) -> None:
        """Pair the classes of two unions, and add those that only `own` has."""
        candidates = classes_in(stored)
        if bool(candidates) != bool(classes_in(own)):
            raise conflict
        unpaired, added = list(candidates), list[Member]()
        for reference in classes_in(own):
            counterpart = self._named_like(reference, candidates) if by_name else candidates[0]
            if counterpart is None:
                added.append(reference)
                continue
            if not self._may_pair(counterpart.id, reference.id):
                raise SchemaConflict(f"{conflict}, which stands for a different class")
            unpaired.remove(counterpart)
            self._merge_class(counterpart.id, reference.id, place)
            counterpart.is_untagged |= reference.is_untagged
            if counterpart.is_untagged and reference in self._own.unions:
                union = self._own.unions[reference]
                self.resolution.untagged[union] = self._own.classes[reference.id]
        if added and unpaired:  # a class was renamed, or replaced by another
            raise conflict
        # Suppose that `Deposit` became `Deposit | Withdrawal`, and then `Withdrawal`. The last
        # release would take the first one's records, which have no tags, for withdrawals.
        if sum(candidate.is_untagged for candidate in candidates) > 1:
            raise conflict
        stored += self._copy(added)

    def _named_like(self, reference: ClassRef, candidates: list[ClassRef]) -> ClassRef | None:
        name = self._own.classes[reference.id].stored_name
        for candidate in candidates:
            if name in self._stored.classes[candidate.id].names:
                return candidate
        return None

    def _require_distinct_tags(self, field: str, members: Type) -> None:
        """Reject a union in which a former name of one class is also a name of another."""
        classes = [self.schema.classes[reference.id] for reference in classes_in(members)]
        names = [name for described in classes for name in described.names]
        if len(set(names)) < len(names):
            raise SchemaConflict(
                f"the field {field} has the union {self.schema.format(members)}, but two of these "
                "classes have been stored under the same name"
            )
        for member in members:
            for part in parts_of(member):
                self._require_distinct_tags(field, part)

    # Classes.

    def _may_pair(self, stored_id: str, own_id: str) -> bool:
        """Check whether a class of this release can be the same as a stored class."""
        # A command may move a record, with its unknown fields, to any other place of its class.
        # So the places that share a class in one release must share it in all releases.
        if own_id in self._stored_ids or stored_id in self._stored_ids.values():
            return self._stored_ids.get(own_id) == stored_id
        stored, own = self._stored.classes[stored_id], self._own.schema.classes[own_id]
        if stored.is_typed_dict != own.is_typed_dict:
            return False
        (name,) = own.names
        if name in stored.names:
            return True
        # Changing a field from Deposit to Withdrawal is not a rename if any release has both.
        return name not in _names_in(self._stored) and _names_in(self._own.schema).isdisjoint(
            stored.names
        )

    def _merge_class(self, stored_id: str, own_id: str, place: _Place) -> None:
        if own_id in self._stored_ids:
            return
        self._stored_ids[own_id] = stored_id
        stored, own = self.schema.classes[stored_id], self._own.schema.classes[own_id]
        (class_name,) = own.names
        if class_name not in stored.names:
            stored.names.append(class_name)
        removed = self._own.classes[own_id].removed
        self._warn_of_rename(class_name, stored.fields.keys() - removed, own.fields)
        for name, field in stored.fields.items():
            if name not in own.fields:
                change = f"is stored as {self._stored.format(field.type)}, but is not declared"
                _require_dispensable(field, place.then(f".{name}"), change)
        for name, field in own.fields.items():
            if name in stored.fields:
                self._merge_field(stored.fields[name], field, place.then(f".{name}"))
            else:
                change = f"is declared as {self._own.schema.format(field.type)}, but is not stored"
                _require_dispensable(field, place.then(f".{name}"), change)
                stored.fields[name] = self._copy_field(field)

    def _merge_field(self, stored: ClassField, own: ClassField, place: _Place) -> None:
        if stored.is_optional != own.is_optional:
            words = {True: "NotRequired", False: "Required"}
            raise SchemaConflict(
                f"{place.path} is stored as {words[stored.is_optional]}, but is declared as "
                f"{words[own.is_optional]}"
            )
        self._merge_type(stored.type, own.type, place)
        # The first default stays, because it is the value of all records that lack the field.
        # Otherwise, changing the default currency would change the currency of old payments.
        if stored.default is UNSET:
            stored.default = own.default

    def _warn_of_rename(self, owner: str, stored: set[str], own: Collection[str]) -> None:
        lacking, added = sorted(stored.difference(own)), sorted(set(own) - stored)
        if lacking and added:
            self.warnings.append(
                f"{owner} has no field for the stored {', '.join(lacking)}, and "
                f"{', '.join(added)} starts with its default. If you have renamed a field, its "
                "data is still under the old name; move it with a migration"
            )

    def _resolve_class(self, own_id: str, stored: Class) -> None:
        converter = self._own.classes[own_id]
        self.resolution.classes[converter] = ResolvedClass(
            names=stored.names,
            defaults={
                name: field.default
                for name, field in stored.fields.items()
                if field.default is not UNSET
            },
            unknown=stored.fields.keys() - converter.fields.keys(),
            removed=converter.removed,
        )

    # Additions.

    def _copy(self, members: Type) -> Type:
        copied = deepcopy(members)
        self._added += references_in(copied)
        return copied

    def _copy_field(self, field: ClassField) -> ClassField:
        return ClassField(self._copy(field.type), field.default, field.is_optional)

    def _link_added_classes(self) -> None:
        """Make the added types refer to stored classes, now that all old classes are paired."""
        while self._added:
            reference = self._added.pop(0)
            if reference.id not in self._stored_ids:
                own = self._own.schema.classes[reference.id]
                fields = {name: self._copy_field(field) for name, field in own.fields.items()}
                added = Class(list(own.names), fields, own.is_typed_dict)
                self._stored_ids[reference.id] = self.schema.add_class(added)
            reference.id = self._stored_ids[reference.id]


def _require_dispensable(field: ClassField, place: _Place, change: str) -> None:
    """Raise SchemaConflict unless a release can write records without this field."""
    if place.is_key:
        raise SchemaConflict(f"{place.path} {change}, and is part of a key")
    if field.is_required:
        raise SchemaConflict(f"{place.path} {change}, and has no constant default of that type")


def _others_by_identity(members: Type, by_name: bool) -> dict[Hashable, Member]:
    """Return the members of a union other than None and classes.

    The key of each member consists of what must be equal in all releases, so that the members of
    two releases can be paired by their keys.
    """
    others: dict[Hashable, Member] = {}
    for member in members:
        match member:
            case str() if member != NONE:
                others[member] = member
            case Elements() | Pairs():
                others[type(member), member.name] = member
            case Tuple():
                others[Tuple, len(member.items)] = member
            case Recursion():
                others[Recursion, member.levels] = member
            case Choices() if by_name or member.kind is ChoiceKind.LITERAL:
                others[member.kind, member.name] = member
            case Choices():  # outside a union, an enum can be renamed
                others[Choices, member.kind] = member
    return others


def _places_in(member: Member, place: _Place) -> list[_Place]:
    """Return the place of each type in a member's brackets, in the order of `parts_of`."""
    match member:
        case Elements():
            return [place.then("[*]")]
        case Tuple():
            return [place.then(f"[{index}]") for index in range(len(member.items))]
        case Pairs():
            return [_Place(f"{place.path}.keys()[*]", is_key=True), place.then("[*]")]
    return []


def _names_in(schema: Schema) -> set[str]:
    return {name for described in schema.classes.values() for name in described.names}
