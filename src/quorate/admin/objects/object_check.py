"""Checks whether stored objects fit a class, for `quorate objects check`. Nothing is written."""

import enum
import traceback

import msgspec

from quorate._util.escaping import shortened
from quorate.errors import BadMessage, QuorateError
from quorate.recipes.codec import Context
from quorate.recipes.objects.calls.instance import advice_on_removal
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.calls.schema_resolver import Comparison, SchemaResolver
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance.control import ObjectContents, not_found
from quorate.recipes.objects.maintenance.examination import (
    REPLAY_BUDGET,
    CpuBudget,
    ExaminationAborted,
    examine,
)
from quorate.recipes.objects.schema.definition import ObjectDefinition
from quorate.recipes.objects.schema.stored_schema import SCHEMA_FIELD
from quorate.recipes.state_machines.follower import damaged
from quorate.recipes.state_machines.inspection import (
    CLASS_CHARACTERS_SHOWN,
    MESSAGE_CHARACTERS_SHOWN,
)
from quorate.recipes.state_machines.listing import ListedObject
from quorate.recipes.state_machines.log import ObjectKind

DRY_RUN_BUDGET = CpuBudget(5.0, 10.0)
"""The budget for comparing the schemas, running the migrations, and decoding all values."""


class CheckStatus(enum.StrEnum):
    """The result of checking one object."""

    FITS = enum.auto()
    FAILS = enum.auto()
    SKIPPED = enum.auto()


class ObjectCheck(msgspec.Struct):
    """What a release would find if it opened an object now.

    Attributes:
        name: The name of the object.
        status: The result.
        class_name: The stored name of its class, or "" if the object cannot be loaded.
        due_migrations: The migrations that the release would run.
        warnings: Compatible changes that may be mistakes, or that need two deployments.
        errors: Why the release could not use the object. A skipped object has an error only if it
            no longer exists.
        advice: The remedies that apply to all conflicts among these errors, or "".
    """

    name: str
    status: CheckStatus
    class_name: str = ""
    due_migrations: list[str] = []
    warnings: list[str] = []
    errors: list[str] = []
    advice: str = ""


async def check_object(
    listed: ListedObject,
    definition: ObjectDefinition,
    *,
    skips_other_classes: bool,
    is_listed: bool = False,
) -> ObjectCheck:
    """Download an object, run the due migrations in memory, and decode all of its values.

    `is_listed` is for an object that was found in a listing, and that the operator has not named.
    Such an object fails the check if it needs too much CPU time, and is skipped if it has been
    deleted in the meantime.
    """
    log = listed.log
    try:
        check = await _check(listed, definition, skips_other_classes, is_listed)
    except ExaminationAborted as error:
        problem = f"{log} was not checked, because {error}; name it to check it without a limit"
        return ObjectCheck(log.name, CheckStatus.FAILS, errors=[problem])
    check.class_name = shortened(check.class_name, CLASS_CHARACTERS_SHOWN)
    check.warnings = [shortened(text, MESSAGE_CHARACTERS_SHOWN) for text in check.warnings]
    check.errors = [shortened(text, MESSAGE_CHARACTERS_SHOWN) for text in check.errors]
    return check


async def _check(
    listed: ListedObject, definition: ObjectDefinition, skips_other_classes: bool, is_listed: bool
) -> ObjectCheck:
    log, items = listed.log, await listed.read_items()
    try:
        budget = REPLAY_BUDGET if is_listed else None
        contents = await examine(lambda: ObjectContents.from_items(log, items), items, budget)
    except BadMessage as error:  # the object may belong to this class, so it is never skipped
        return ObjectCheck(log.name, CheckStatus.FAILS, errors=[str(damaged(log.name, error))])
    if contents is None:
        status = CheckStatus.SKIPPED if skips_other_classes or is_listed else CheckStatus.FAILS
        return ObjectCheck(log.name, status, errors=[str(not_found(log))])
    check = ObjectCheck(log.name, CheckStatus.SKIPPED, contents.class_names[-1])
    is_object = contents.stored.manifest.kind is ObjectKind.OBJECT
    own_names = set(definition.class_names)
    if skips_other_classes and not (is_object and own_names.intersection(contents.class_names)):
        return check
    if is_object:
        dry_run = _DryRun(check, definition)
        budget = DRY_RUN_BUDGET if is_listed else None
        await examine(lambda: dry_run.load(contents), items, budget)
    else:
        check.errors.append(f"{log.name!r} is a state machine, and not a replicated object")
    check.status = CheckStatus.FAILS if check.errors else CheckStatus.FITS
    return check


class _DryRun:
    """Loads an object in a workspace that is never committed, and adds its findings to a check."""

    def __init__(self, check: ObjectCheck, definition: ObjectDefinition) -> None:
        self._check = check
        self._definition = definition
        self._runner = Runner(check.name, definition, check.warnings.append)

    def load(self, contents: ObjectContents) -> None:
        workspace = Workspace(contents.document)
        resolver = SchemaResolver(self._check.name, self._definition, self._add_comparison)
        try:
            if (
                contents.schema is not None
                and resolver.resolve(workspace.json(SCHEMA_FIELD)) is None
            ):
                due = self._definition.changes.migrations[len(contents.schema.migrations) :]
                self._check.due_migrations = [migration.__name__ for migration in due]
            schema = self._runner.migrate(workspace)
            self._runner.require_all_fields(workspace)
        except (Exception, SystemExit) as error:
            if not self._check.errors:  # otherwise, the error only repeats the conflicts
                self._check.errors.append(_describe(error, self._check.due_migrations))
            return
        # A release that has removed a member of an enum or a union has a compatible schema, because
        # it looks like an older release. Only the values show whether that member is in use.
        for name in self._definition.stored_fields:
            if (json := workspace.json(name)) is not None:
                self._decode_field(name, json, Context(schema.resolution))

    def _add_comparison(self, comparison: Comparison) -> None:
        if comparison.conflicts:
            self._check.errors += comparison.conflicts
            self._check.advice = comparison.advice
        for widening in comparison.widenings:
            self._check.warnings.append(
                f"{widening}, which the running release cannot read; deploy this type everywhere "
                "before any release stores such a value"
            )

    def _decode_field(self, name: str, json: bytes, context: Context) -> None:
        try:
            self._definition.stored_fields[name].codec.decode(json, context)
        except BadMessage as error:
            self._check.errors.append(
                f"{error}; let the class admit that value, or convert it in a migration"
            )
        if (unknown := context.first_unknown_value(context.partial.values())) is not None:
            class_name, field = unknown
            self._runner.warn_once(
                unknown,
                f"{class_name}.{field} has stored values, but is not declared, so a call that "
                f"replaces such a record is rejected; {advice_on_removal(class_name, field)}",
            )


def _describe(error: BaseException, migrations: list[str]) -> str:
    """Return the message of an error, with its place if the user's code has raised it."""
    if isinstance(error, QuorateError):
        return str(error)
    frames = traceback.extract_tb(error.__traceback__)
    frame = next((frame for frame in reversed(frames) if frame.name in migrations), frames[-1])
    notes = getattr(error, "__notes__", [])
    return ". ".join([f"{error!r} in {frame.filename}, line {frame.lineno}", *notes])
