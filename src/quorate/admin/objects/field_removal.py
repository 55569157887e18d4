"""Deletes the stored fields that a class lacks, for `quorate objects remove-fields`."""

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from msgspec import UNSET

from quorate._util.escaping import shortened
from quorate.admin.objects.object_check import DRY_RUN_BUDGET
from quorate.errors import UsageError
from quorate.recipes.codec.compatibility import UnknownField
from quorate.recipes.codec.converter import from_json, to_json
from quorate.recipes.codec.plain_data import Part, PartFinder
from quorate.recipes.codec.schema import Class, references_in
from quorate.recipes.objects.calls.schema_resolver import SchemaResolver
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance.control import ObjectContents, contents_of
from quorate.recipes.objects.maintenance.examination import REPLAY_BUDGET, examine
from quorate.recipes.objects.schema.definition import ObjectDefinition
from quorate.recipes.objects.schema.stored_schema import SCHEMA_FIELD, decode_schema
from quorate.recipes.objects.single_transaction import commit_once
from quorate.recipes.state_machines.listing import ListedObject
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.errors import ObjectDeleted

EXAMPLE_CHARACTERS_SHOWN = 60


class FieldLoss(NamedTuple):
    """What is lost with one field: the number of values that are not defaults, and one."""

    field: UnknownField
    values: int
    example: str


class FieldRemoval(NamedTuple):
    """The fields to be removed from one object, and the stored schema in which they were found."""

    log: MachineLog
    object_id: str
    schema: bytes
    losses: list[FieldLoss]

    async def commit(self) -> bool:
        """Delete the fields in one transaction. Returns False if the object has been deleted.

        Raises UsageError if the schema has changed.
        """

        def delete(workspace: Workspace) -> None:
            # A release may have extended or migrated the object while the operator was reading the
            # question. That release may use the fields, and nobody has agreed to lose its data.
            if workspace.json(SCHEMA_FIELD) != self.schema:
                raise UsageError(
                    "its schema has changed in the meantime; stop the newer release, and run the "
                    "command again"
                )
            delete_fields(workspace, [loss.field for loss in self.losses])

        try:
            await commit_once(self.log, Document(), delete, object_id=self.object_id)
        except ObjectDeleted:
            return False
        return True


def delete_fields(workspace: Workspace, fields: list[UnknownField]) -> None:
    """Delete the values, the types and the defaults of some fields of an existing object."""
    schema = decode_schema(workspace.json(SCHEMA_FIELD) or b"")
    types = schema.types
    names_by_class: dict[Class, set[str]] = {}
    for field in fields:
        owner = types.owner(field.class_id)
        del owner.fields[field.name]
        owner.added.pop(field.name, None)
        if isinstance(owner, Class):
            names_by_class.setdefault(owner, set()).add(field.name)
        else:
            workspace.set_field(field.name, None)
    types.drop_unused_classes()

    if names_by_class:
        finder = PartFinder(types, only_records_in=dict(types.all_fields()))
        # The default of another field may contain a record with a deleted field. No release could
        # decode that default, or one that adds the field again would inherit the old value.
        _delete_values(finder.parts_of_defaults(), names_by_class)
        # The values are read in this transaction, and not taken from the plan. Otherwise, the
        # calls that were committed while the operator was reading the question would be undone.
        for name, members in types.fields.items():
            if any(references_in(members)) and (json := workspace.json(name)) is not None:
                data = from_json(json)
                _delete_values(finder.parts({name: data}), names_by_class)
                workspace.set_field(name, to_json(data))
    workspace.set_field(SCHEMA_FIELD, schema.encode())


def _delete_values(parts: Iterable[Part], names_by_class: dict[Class, set[str]]) -> None:
    for part in parts:
        if part.record in names_by_class:
            for name in names_by_class[part.record].intersection(part.data):
                del part.data[name]


async def plan_removal(
    listed: ListedObject,
    definition: ObjectDefinition,
    *,
    skips_other_classes: bool,
    is_listed: bool,
) -> FieldRemoval | None:
    """Find the stored fields that a class lacks. Returns None if the object is skipped.

    Raises QuorateError if the object does not fit the class. `is_listed` is for an object that was
    found in a listing. Such an object raises ExaminationAborted if it needs too much CPU time, and
    is skipped if it has been deleted in the meantime.
    """
    log, items = listed.log, await listed.read_items()
    if is_listed and all(item.key != log.head_key for item in items):
        return None
    budget = REPLAY_BUDGET if is_listed else None
    contents = await examine(lambda: contents_of(log, items), items, budget)
    is_other_class = set(definition.class_names).isdisjoint(contents.class_names)
    if contents.schema is None or (skips_other_classes and is_other_class):
        return None

    budget = DRY_RUN_BUDGET if is_listed else None
    losses = await examine(lambda: _losses(log.name, definition, contents), items, budget)
    object_id = contents.stored.manifest.object_id
    return FieldRemoval(log, object_id, bytes(contents.fields[SCHEMA_FIELD]), losses)


def _losses(name: str, definition: ObjectDefinition, contents: ObjectContents) -> list[FieldLoss]:
    resolved = SchemaResolver(name, definition).resolve(bytes(contents.fields[SCHEMA_FIELD]))
    if resolved is None:  # a migration may still need the fields that the class lacks
        raise UsageError(
            "it has a due migration; call the object with this release, and run the command again"
        )
    if not resolved.unknown_fields:
        return []

    types = decode_schema(resolved.json).types
    data = {field: from_json(json) for field, json in contents.state.items()}
    records = [part for part in PartFinder(types).parts(data) if part.record is not None]
    losses = []
    for field in resolved.unknown_fields:
        owners, default = [data], UNSET
        if field.class_id is not None:
            stored_class = types.classes[field.class_id]
            owners = [part.data for part in records if part.record is stored_class]
            default = stored_class.fields[field.name].default
        values = Counter(to_json(owner[field.name]) for owner in owners if field.name in owner)
        if default is not UNSET:
            del values[to_json(default)]
        example = shortened(next(iter(values), b"").decode(), EXAMPLE_CHARACTERS_SHOWN)
        losses.append(FieldLoss(field, values.total(), example))
    return losses
