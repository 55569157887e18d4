"""`quorate objects remove-fields`: deletes the stored fields that a class does not have."""

import contextlib
import sys
from collections.abc import Iterator
from typing import Annotated, Any

from quorate._util import terminal
from quorate._util.escaping import escaped, shortened
from quorate._util.parameters import Argument, Json, Option
from quorate._util.sizes import format_count
from quorate.admin.objects.field_removal import FieldRemoval, plan_removal
from quorate.cli.service.connection import connect
from quorate.cli.service.object_check import CHECK_FAILED, import_class, selected_objects
from quorate.cli.service.options import Store
from quorate.client.blocking.client import loop_of
from quorate.errors import UsageError
from quorate.recipes.objects.maintenance.examination import ExaminationAborted
from quorate.recipes.state_machines.inspection import MESSAGE_CHARACTERS_SHOWN
from quorate.store.api.errors import IncompatibleVersion, PermissionDenied

_COLUMNS = "object", "field", "values", "example"


def remove_fields_command(
    target: Annotated[
        str, Argument(metavar="MODULE:CLASS", help="The class in the release that is running.")
    ],
    names: Annotated[
        list[str] | None,
        Argument(metavar="NAME…", help="The objects. Default: all objects of the class."),
    ] = None,
    yes: Annotated[bool, Option(help="Confirm that the listed values may be lost.")] = False,
    store: Store = Store(),
    json: Json = False,
) -> int:
    """Delete the stored fields that a class does not have, with their values, types and defaults.

    These are the fields of a release that you have rolled back, and those in removed_fields. The
    command lists the fields, counts their values, and asks before it changes anything. Without a
    terminal, it needs --yes.

    First stop each release that has these fields, because its next call adds them again. The
    release of the class can keep running. Each object changes in one transaction, so you can run
    the command again after an interruption. An object that is deleted in the meantime is skipped.

    The exit code is 1 if an object was left out because of an error, or if none was found.
    """
    with contextlib.redirect_stdout(sys.stderr):  # the module may print
        definition = import_class(target)
    failed: list[str] = []
    with connect(store) as client:
        loop = loop_of(client)
        found = []
        for listed in selected_objects(client, names):
            with _reporting_errors(listed.log.name, failed):
                work = plan_removal(
                    listed, definition, skips_other_classes=not names, is_listed=not names
                )
                if (removal := loop.call(work)) is not None:
                    found.append(removal)

        if not names:
            found.sort(key=lambda removal: removal.log.name)
        removals = [removal for removal in found if removal.losses]
        _print_losses(removals, json)
        if removals and not yes:
            _require_confirmation()
        changed = 0
        for removal in removals:
            with _reporting_errors(removal.log.name, failed):
                changed += loop.call(removal.commit())

    if not found:
        terminal.warn(
            f"Found no object that fits {definition.name}. Check the store and the namespace."
        )
    elif not json:
        terminal.say(f"Removed fields in {changed} of {format_count(len(found), 'object')}.")
    return CHECK_FAILED if failed or not found else 0


@contextlib.contextmanager
def _reporting_errors(name: str, failed: list[str]) -> Iterator[None]:
    """Report an error that concerns only one object, so that the others are still handled."""
    try:
        yield
    except (ExaminationAborted, IncompatibleVersion, PermissionDenied, UsageError) as error:
        failed.append(name)
        reason = shortened(str(error), MESSAGE_CHARACTERS_SHOWN)
        terminal.warn(escaped(f"{name} was left out: {reason}"))


def _print_losses(removals: list[FieldRemoval], json: bool) -> None:
    rows: list[tuple[Any, ...]] = [
        (removal.log.name, str(loss.field), loss.values, loss.example)
        for removal in removals
        for loss in removal.losses
    ]
    if json:
        terminal.print_json([dict(zip(_COLUMNS, row, strict=True)) for row in rows])
    elif rows:
        terminal.table(_COLUMNS, ([escaped(str(cell)) for cell in row] for row in rows))


def _require_confirmation() -> None:
    if sys.stdin.isatty():
        sys.stdout.flush()
        question = "These values will be deleted permanently. Remove the fields? [y/N] "
        print(question, end="", file=sys.stderr, flush=True)
        if sys.stdin.readline().strip().lower() in ("y", "yes"):
            return
    raise UsageError("nothing was changed; if the listed values may be lost, confirm with --yes")
