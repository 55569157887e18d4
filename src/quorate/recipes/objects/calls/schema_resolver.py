"""Compares the class of this process with the schema that an object has stored.

See docs/design/objects-and-jobs.md#an-object-stores-its-schema.
"""

import shlex
from collections.abc import Callable
from typing import NamedTuple

from quorate.errors import BadMessage, InvalidType
from quorate.recipes.codec import Resolution
from quorate.recipes.codec.compatibility import SchemaConflict, SchemaMerge, UnknownField
from quorate.recipes.codec.description import Description
from quorate.recipes.codec.schema import Schema
from quorate.recipes.objects.fields.decoded_items import ItemDecoder
from quorate.recipes.objects.schema.definition import ObjectDefinition
from quorate.recipes.objects.schema.stored_schema import StoredSchema, decode_schema
from quorate.recipes.state_machines.follower import damaged
from quorate.store.api.errors import SchemaMismatch

CONFLICTS_SHOWN = 100
"""Whoever may write to an object can store a schema that has any number of conflicts."""


class Comparison(NamedTuple):
    """How a class differs from a stored schema.

    Attributes:
        conflicts: Why the class does not fit, with the declarations that would resolve that.
        advice: The remedies that apply to all conflicts.
        widenings: The types that admit values which the earlier releases cannot read.
    """

    conflicts: list[str]
    advice: str
    widenings: list[str]


class ResolvedSchema(NamedTuple):
    """A stored schema with which the class is compatible.

    Attributes:
        json: The schema that must be stored together with anything that this release writes.
        resolution: How this release reads the data.
        decoder: Decodes items by that resolution.
        unknown_fields: The stored fields that this release does not have.
    """

    json: bytes
    resolution: Resolution
    decoder: ItemDecoder
    unknown_fields: list[UnknownField]


class SchemaResolver:
    """Decides what stored data means for one class, and remembers the latest decision.

    Args:
        name: The name of the object.
        definition: The class.
        on_comparison: Gets the result of each comparison, also if the class does not fit.

    Attributes:
        description: The annotations of the class.
    """

    def __init__(
        self,
        name: str,
        definition: ObjectDefinition,
        on_comparison: Callable[[Comparison], None] | None = None,
    ) -> None:
        self._on_comparison = on_comparison
        self._name = name
        self._definition = definition
        self._class_names = definition.class_names
        self._migrations = [migration.__name__ for migration in definition.changes.migrations]
        codecs = {name: field.codec for name, field in definition.stored_fields.items()}
        self.description = Description(definition.name, codecs, definition.changes)
        self._known: dict[bytes | None, ResolvedSchema] = {}

    def resolve(self, json: bytes | None) -> ResolvedSchema | None:
        """Compare the class with the stored schema. Returns None if migrations are due.

        Args:
            json: The stored schema, or None for a new object.

        Raises:
            InvalidType: If the object belongs to another class.
            SchemaMismatch: If the class would change the meaning of stored data.
        """
        if (resolved := self._known.get(json)) is not None:
            return resolved
        try:
            if json is None:
                stored = StoredSchema([], self._migrations, Schema({}))
            else:
                stored = decode_schema(json)
                self._require_same_class(stored)
                if self._has_due_migrations(stored):
                    return None
            resolved = self._merge(stored, is_new=json is None)
        except (BadMessage, RecursionError) as error:
            raise damaged(self._name, BadMessage(str(error))) from None
        self._known = {json: resolved, resolved.json: resolved}
        return resolved

    def _require_same_class(self, stored: StoredSchema) -> None:
        if not set(stored.class_names).isdisjoint(self._class_names):
            return
        # A renamed class may also have gained fields, or lost some. If both the name and the fields
        # differ otherwise, two programs have probably chosen the same name for their objects.
        stored_fields = stored.types.fields.keys() - self._definition.changes.removed_fields
        own_fields = self._definition.stored_fields.keys()
        if (stored_fields & own_fields) and (
            stored_fields <= own_fields or own_fields <= stored_fields
        ):
            return
        class_name = "".join(stored.class_names[-1:])
        raise InvalidType(
            f"object {self._name!r} is a {class_name}, got {self._definition.name}, which has "
            "other fields; choose another name for the object, or, if you have renamed the class, "
            f"decorate it with @quorate.schema_changes(former_names=[{class_name!r}]). "
            + self._advice_on_deletion()
        )

    def _has_due_migrations(self, stored: StoredSchema) -> bool:
        # Two branches each append a migration, and the merge puts the one that was deployed second
        # in front. By the count alone, the first migration would run twice, and the second never.
        pairs = zip(stored.migrations, self._migrations, strict=False)
        for number, (recorded, declared) in enumerate(pairs, 1):
            if recorded != declared:
                raise SchemaMismatch(
                    f"migration {number} of object {self._name!r} was {recorded}, but that of "
                    f"{self._definition.name} is {declared}",
                    f"begin the list with {', '.join(stored.migrations)}, and append new ones",
                )
        if unknown := stored.migrations[len(self._migrations) :]:
            raise SchemaMismatch(
                f"object {self._name!r} has been through the migration {unknown[0]}, which "
                f"{self._definition.name} lacks in this process",
                "upgrade this process, or put the migration back",
            )
        return len(stored.migrations) < len(self._migrations)

    def _merge(self, stored: StoredSchema, *, is_new: bool) -> ResolvedSchema:
        merge = SchemaMerge(stored.types, self.description)
        conflicts = [*merge.conflicts, *merge.possible_renames()]
        if not is_new:
            conflicts += self._missing_defaults(stored.types)
        texts = [str(conflict) for conflict in dict.fromkeys(conflicts)]
        if hidden := texts[CONFLICTS_SHOWN:]:
            texts[CONFLICTS_SHOWN:] = [f"and {len(hidden):,} more"]
        advice = self._advice_on_conflicts(merge)
        if self._on_comparison is not None:
            self._on_comparison(Comparison(texts, advice, merge.widenings))
        if conflicts:
            listed = "".join(f"- {text}.\n" for text in texts)
            raise SchemaMismatch(f"object {self._name!r} does not fit its class:\n{listed}{advice}")

        # Operators are shown the last name, so a former name must not be appended.
        former = [name for name in self._class_names[:-1] if name not in stored.class_names]
        class_names = list(dict.fromkeys([*former, *stored.class_names, self._definition.name]))
        merged = StoredSchema(class_names, stored.migrations, merge.schema)
        decoder = ItemDecoder(self._definition.name, merge.resolution)
        return ResolvedSchema(merged.encode(), merge.resolution, decoder, merge.unknown_fields())

    def _missing_defaults(self, stored: Schema) -> list[SchemaConflict]:
        """Return a conflict for each added field of the object's class that has no default."""
        fields = self._definition.stored_fields
        added = [field for name, field in fields.items() if name not in stored.fields]
        defaults = self._definition.declared_defaults() if added else {}
        return [
            SchemaConflict(
                f"the object has no value for {field.label}, which has no default",
                "declare a default of the field's type, or set its value in a migration",
            )
            for field in added
            if field.name not in defaults
        ]

    def _advice_on_conflicts(self, merge: SchemaMerge) -> str:
        advice = (
            "Where no declaration applies, undo the change, or convert the data with "
            "@quorate.schema_changes(migrations=[...]). "
        )
        # A release with an undeclared rename can still create objects. Some objects then have the
        # old name and others the new one, so neither a declaration nor a rollback fits them all.
        if any(not field.is_removed for field in merge.unknown_fields()):
            advice += (
                "If a release with an undeclared rename has created this object, add a migration "
                "that moves the value back where it has the new name, as in "
                "`if NEW_NAME in data: data[OLD_NAME] = data.pop(NEW_NAME)`. "
            )
        return advice + self._advice_on_deletion()

    def _advice_on_deletion(self) -> str:
        return (
            "To start from scratch and lose the object's data, run "
            f"`quorate objects delete {shlex.quote(self._name)} --yes`"
        )
