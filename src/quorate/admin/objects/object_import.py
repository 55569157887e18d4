"""Puts an exported object or state machine back into a store, while programs run."""

import enum

import msgspec

from quorate.admin.objects.object_export import Export, MachineExport, ObjectExport, version_text
from quorate.errors import BadMessage, UsageError
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.creation import first_snapshot
from quorate.recipes.objects.maintenance.control import ObjectContents, not_found
from quorate.recipes.objects.schema.stored_schema import SCHEMA_FIELD
from quorate.recipes.objects.single_transaction import commit_once
from quorate.recipes.state_machines.log import MachineLog, ObjectKind, new_id
from quorate.store.api.errors import ObjectDeleted, ServiceError
from quorate.store.api.items import Item
from quorate.store.api.values import qualified_name


class ImportEffect(enum.StrEnum):
    """What an import has done to the object."""

    UNCHANGED = enum.auto()
    UPDATED = enum.auto()
    CREATED = enum.auto()
    REPLACED = enum.auto()
    """The object was deleted and created again, so programs must open it again."""


class ImportResult(msgspec.Struct, frozen=True):
    """The outcome of an import.

    Attributes:
        effect: What has happened to the object.
        has_new_id: Whether the object was created with another id than the exported one, so that
            the directories of the original do not accept it.
    """

    effect: ImportEffect
    has_new_id: bool = False


async def import_object(log: MachineLog, export: Export, *, force: bool) -> ImportResult:
    """Give an object the exported state, and create the object if it does not exist.

    Args:
        log: The keys of the object.
        export: The state.
        force: Whether to overwrite changes since the export, or a damaged object.

    Raises:
        UsageError: If the import needs `force`, or the name belongs to the other kind of object.
    """
    try:
        live = ObjectContents.from_items(log, await log.read_items(log.prefix))
    except BadMessage as error:
        if not force:
            raise UsageError(
                f"{log} cannot be loaded, because {error}. If no newer version of Quorate has "
                "written it, save its remains with `quorate backup`, and replace it with --force"
            ) from None
        return await _create(log, export, ImportEffect.REPLACED)
    if live is None:
        return await _create(log, export, ImportEffect.CREATED)
    kind = ObjectKind.OBJECT if isinstance(export, ObjectExport) else ObjectKind.STATE_MACHINE
    if live.stored.manifest.kind is not kind:
        raise UsageError(
            f"{log.name!r} is a replicated {live.stored.manifest.kind}, and the file has a "
            f"replicated {kind}; import it under another name"
        )
    if isinstance(export, ObjectExport):
        return ImportResult(await _update(log, export, force))
    if live.stored.position == export.stored().position:
        return ImportResult(ImportEffect.UNCHANGED)
    if not force:
        raise UsageError(
            f"the state machine {log.name!r} has changed since the export; pass --force to discard "
            "its later commands"
        )
    return await _create(log, export, ImportEffect.REPLACED)


async def _update(log: MachineLog, export: ObjectExport, force: bool) -> ImportEffect:
    """Replace the user's fields in one transaction, which all copies apply like any call."""
    document, fields = Document(), export.user_fields()

    # The live object keeps its idempotency keys and the progress of its directories. With those of
    # the file, a retry or a directory would commit a call again that has been acknowledged.
    def work(workspace: Workspace) -> ImportEffect:
        # `names` reads the whole object. A call that commits between the comparison of the versions
        # and this transaction therefore causes a conflict, and the comparison is repeated.
        names = dict.fromkeys([*workspace.names(), SCHEMA_FIELD, *fields])
        changed = [name for name in names if workspace.json(name) != fields.get(name)]
        if changed and not force and version_text(document.version) != export.version:
            raise UsageError(
                f"{log} has changed since the export, so nothing was imported. Export it again and "
                "repeat your edit, run a command with `quorate objects call`, or pass --force to "
                "overwrite the later changes"
            )
        for name in changed:
            workspace.set_field(name, fields.get(name))
        return ImportEffect.UPDATED if changed else ImportEffect.UNCHANGED

    try:
        effect = await commit_once(log, document, work)
    except ObjectDeleted:
        raise not_found(log) from None
    if effect is ImportEffect.UPDATED:
        try:
            await log.mark_imported()
        except ServiceError as error:
            # The error alone would tell the operator that nothing has happened.
            raise UsageError(
                f"{log} was imported, but the audit log may lack the import: {error}"
            ) from error
    return effect


async def _create(log: MachineLog, export: Export, effect: ImportEffect) -> ImportResult:
    """Store all keys of a new object. Programs see either no object, or the whole state."""
    if isinstance(export, MachineExport):
        items, has_new_id = export.items(log), False
    else:
        # A directory commits its calls to any object that has the id of its own. If a copy in a
        # staging store or under another name kept the id, a laptop that was pointed there by
        # mistake would commit its calls to the copy, and the original would never get them.
        store_id, _ = await log.read_head()
        place = str(store_id), qualified_name(log.core.namespace, log.name)
        has_new_id = place != (export.store_id, export.name)
        items = _first_items(log, export, new_id() if has_new_id else export.object_id)
    if effect is ImportEffect.REPLACED:
        await log.delete()
    try:
        is_created = await log.restore(items)
    except ServiceError as error:
        if effect is not ImportEffect.REPLACED:
            raise
        # An error such as StoreFull alone would tell the operator that nothing has happened.
        raise UsageError(
            f"{log} was deleted, but storing its replacement has failed: {error}. Keep the file, "
            "and import it again"
        ) from error
    if not is_created:
        raise UsageError(
            f"a program has created {log} during the import; pass --force to overwrite its state"
        )
    return ImportResult(effect, has_new_id)


def _first_items(log: MachineLog, export: ObjectExport, object_id: str) -> list[Item]:
    def set_fields(workspace: Workspace) -> None:
        for name, json in export.all_fields().items():
            workspace.set_field(name, json)

    manifest, chunks = first_snapshot(object_id, export.class_name, set_fields)
    return [Item(put.key, put.value, 0, 0, 1) for put in log.first_puts(manifest, chunks)]
