"""Derives the schema of this release's annotations from their converters."""

from collections.abc import Mapping

from quorate.recipes.codec import containers, leaves, schema
from quorate.recipes.codec.codecs import Codec
from quorate.recipes.codec.converter import Converter, to_json
from quorate.recipes.codec.records import Fields, TypedDictionary
from quorate.recipes.codec.schema import ChoiceKind, Choices, ClassRef, Schema
from quorate.recipes.codec.schema_changes import NO_CHANGES, SchemaChanges
from quorate.recipes.codec.unions import Anything, Union

_Enclosing = list[list[Converter]]
"""The members of the types around a type, innermost first."""


class Description:
    """The schema of some named values, and the converters for which its parts stand.

    Creating a description calls the constant default factories of nested records.

    Args:
        name: What error messages call the owner of the values.
        codecs: The codec of each value. All of them must come from one `Compiler`.
        changes: What the owner has declared.

    Attributes:
        schema: The schema.
        classes: The converter of each class, by its id.
        unions: For each class in a union that writes `$type`, that union.
        renamed: The current name of each renamed field, by its class's name and its stored name.
    """

    def __init__(
        self, name: str, codecs: Mapping[str, Codec], changes: SchemaChanges = NO_CHANGES
    ) -> None:
        self.name = name
        self.schema = Schema(
            {},
            removed=sorted(changes.removed_fields),
            removed_members=sorted(changes.removed_members),
        )
        self.classes: dict[str, Fields] = {}
        self.unions: dict[ClassRef, Union] = {}
        self.renamed = {(name, old): new for old, new in changes.renamed_fields.items()}
        self._ids: dict[Fields, str] = {}
        for field in sorted(codecs):
            self.schema.fields[field] = self._type(codecs[field].converter, [])

    def _type(self, converter: Converter, enclosing: _Enclosing) -> schema.Type:
        members = converter.members if isinstance(converter, Union) else [converter]
        if members in enclosing:
            return [schema.Recursion(enclosing.index(members) + 1)]
        enclosing = [members, *enclosing]
        described: schema.Type = []
        if isinstance(converter, Anything):
            described.append(schema.ANY)
            members = converter.declared
        # Python caches annotations, so the order of a union can depend on what ran earlier.
        for member in sorted(members, key=_alphabetical):
            described.append(self._member(member, enclosing))
        for reference in schema.classes_in(described):
            if isinstance(converter, Union) and converter.tags_records:
                self.unions[reference] = converter
            else:
                reference.is_untagged = True
        return described

    def _member(self, converter: Converter, enclosing: _Enclosing) -> schema.Member:
        name = converter.stored_name
        match converter:
            case Fields():
                return ClassRef(self._class_id(converter))
            case containers.Array():
                return schema.Elements(name, self._type(converter.items, enclosing))
            case containers.FixedTuple():
                return schema.Tuple([self._type(item, enclosing) for item in converter.items])
            case containers.Mapping():
                keys = self._type(converter.keys.converter, enclosing)
                return schema.Pairs(name, keys, self._type(converter.values, enclosing))
            case leaves.Enumeration():
                kind = ChoiceKind.FLAG if converter.is_flag else ChoiceKind.ENUM
                return Choices(name, kind, sorted(converter.members), sorted(converter.aliases))
            case leaves.Choice() if name != schema.NONE:
                values = [to_json(converter.dump(value, None, 0)) for value in converter.values]
                return Choices(name, ChoiceKind.LITERAL, sorted(map(bytes.decode, values)))
        return name

    def _class_id(self, converter: Fields) -> str:
        if converter in self._ids:
            return self._ids[converter]
        is_typed_dict = isinstance(converter, TypedDictionary)
        described = schema.Class(
            [converter.stored_name], {}, is_typed_dict, removed=sorted(converter.removed)
        )
        class_id = self._ids[converter] = self.schema.add_class(described)
        self.classes[class_id] = converter
        for name, field in converter.fields.items():
            if converter.attributes[name] != name:
                self.renamed[converter.stored_name, name] = converter.attributes[name]
            described.fields[name] = schema.ClassField(
                self._type(field, []),
                default=converter.constant_default(name),
                is_optional=is_typed_dict and converter.attributes[name] not in converter.required,
            )
        return class_id


def _alphabetical(member: Converter) -> tuple[bool, str]:
    return member.stored_name == schema.NONE, member.stored_name
