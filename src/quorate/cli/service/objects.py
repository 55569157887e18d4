"""`quorate objects` and its subcommands: inspect, export, import and delete objects."""

import functools
from collections.abc import Callable, Coroutine
from pathlib import Path
from typing import Annotated, Any

from msgspec.structs import asdict

from quorate._util import terminal
from quorate._util.escaping import escaped, escaped_json
from quorate._util.files import explain_os_errors, write_file
from quorate._util.parameters import Argument, Json, Option
from quorate._util.progress_display import progress_on_stderr
from quorate.admin.objects.object_export import (
    encode_export,
    export_from_backup,
    export_object,
    read_export,
)
from quorate.admin.objects.object_import import ImportEffect, import_object
from quorate.cli.service.connection import connect
from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.options import Store
from quorate.client.async_client import core_of
from quorate.client.blocking.client import Client, async_client_of, loop_of
from quorate.errors import UsageError
from quorate.recipes.objects.maintenance import control
from quorate.recipes.state_machines.inspection import ObjectSummary
from quorate.recipes.state_machines.log import MachineLog, ObjectKind
from quorate.store.api.values import qualified_name
from quorate.store.transports.namespaces import checked_namespace, default_namespace

Name = Annotated[str, Argument(help="The name of the object.")]

STATE_BYTES_SHOWN = 2000
IMPORT_MESSAGES = {
    ImportEffect.UNCHANGED: "{name} already has the state in {file}.",
    ImportEffect.UPDATED: "Updated {name} from {file}.",
    ImportEffect.CREATED: "Created {name} from {file}.",
    ImportEffect.REPLACED: "Replaced {name} with {file}. Programs must open it again.",
}


def objects_command(store: Store = Store(), json: Json = False) -> None:
    """List replicated objects and state machines, with the space that they take in the store.

    The total size includes the snapshot, the log, and any snapshot that is still being written. The
    subcommands show, call, export, import and delete act on a single object. The subcommand check
    compares objects with a new release of your class, and remove-fields completes a rollback.
    """
    with connect(store, writes=False) as client:
        core = core_of(async_client_of(client))
        objects = loop_of(client).call(control.list_with_current_classes(core))
    if json:
        terminal.print_json([asdict(summary) for summary in objects])
    elif objects:
        terminal.table(("object", "class", "total bytes", "snapshot", "log"), map(_row, objects))
    else:
        terminal.say("No objects. A program creates one with client.replicated(NAME, CLASS).")


def _row(summary: ObjectSummary) -> list[str]:
    class_name = (
        f"{summary.class_name} (damaged)".lstrip() if summary.damage else summary.class_name
    )
    sizes = summary.size_bytes, summary.snapshot_bytes, summary.log_bytes
    return [escaped(summary.name), escaped(class_name), *(f"{size:,}" for size in sizes)]


def show_command(
    name: Name,
    state: Annotated[
        bool, Option(help="Print the complete current state as JSON, and nothing else.")
    ] = False,
    store: Store = Store(),
    json: Json = False,
) -> None:
    """Verify an object, and show its class, its size and the beginning of its current state."""
    with connect(store, writes=False) as client:
        if state:
            terminal.print_json(_run(client, name, control.current_state))
            return
        summary = _run(client, name, control.summarize)
        if json:
            terminal.print_json(asdict(summary))
            return
        _print_summary(summary)
        if summary.kind == ObjectKind.OBJECT and not summary.damage:
            preview = functools.partial(control.state_preview, bytes_max=STATE_BYTES_SHOWN)
            text, is_truncated = _run(client, name, preview)
            print(f"\n{escaped_json(text)}")
            if is_truncated:
                terminal.say("This is only the beginning. Pass --state to print the whole state.")


def _print_summary(summary: ObjectSummary) -> None:
    facts = {
        "name": summary.name,
        "kind": summary.kind,
        "class": summary.class_name,
        "size": f"{summary.size_bytes:,} bytes",
        "snapshot": f"{summary.snapshot_bytes:,} bytes",
        "log": f"{summary.log_bytes:,} bytes",
    }
    if summary.idempotency_bytes:
        facts["idempotency keys"] = f"{summary.idempotency_bytes:,} bytes of the state"
    if summary.unfinished_bytes:
        facts["unfinished snapshot"] = f"{summary.unfinished_bytes:,} bytes"
    if summary.damage:
        facts["damage"] = f"{summary.damage}; `quorate doctor` says how to restore the object"
    terminal.entries({label: escaped(fact) for label, fact in facts.items()})


def export_command(
    name: Name,
    file: Annotated[
        Path | None, Argument(metavar="FILE", help="The file to create. Default: standard output.")
    ] = None,
    backup: Annotated[
        Path | None,
        Option(metavar="FILE", help="Read the object from this backup file instead of the store."),
    ] = None,
    store: Store = Store(),
) -> None:
    """Export the complete current state of an object as JSON. Your class is not needed for this.

    The object's fields are under the key "state". You can edit them, and then load the file with
    `quorate objects import`. A state machine is written in Base64, and cannot be edited. The file
    is readable only by its owner.
    """
    if file is not None and file.exists():
        raise UsageError(f"{file} already exists; choose another file name")

    if backup is None:
        with connect(store, writes=False) as client:
            export = _run(client, name, export_object)
    else:
        namespace = store.namespace
        namespace = default_namespace() if namespace is None else checked_namespace(namespace)
        with exit_on_service_error(str(backup)), progress_on_stderr() as on_progress:
            export = export_from_backup(backup, qualified_name(namespace, name), on_progress)

    if file is None:
        terminal.print_json(export)
        return
    with explain_os_errors(f"cannot write {file}"):
        write_file(file, encode_export(export))
    terminal.say(f"Exported {name} to {file}.")


def import_command(
    name: Name,
    file: Annotated[
        Path, Argument(metavar="FILE", help="A file that `quorate objects export` has written.")
    ],
    force: Annotated[
        bool,
        Option(
            help="Overwrite changes that were made after the export, or replace a damaged object."
        ),
    ] = False,
    store: Store = Store(),
    json: Json = False,
) -> None:
    """Replace the state of an object with the state in an exported file.

    The import is atomic, and your programs can keep running.

    If the object has changed since the export, nothing is imported without --force. If the object
    does not exist, it is created. Each value must fit the schema in the file, or nothing is
    imported.

    To import a damaged object, or a state machine that has changed, the command deletes it and then
    creates it from the file. Programs must then open it again.
    """
    export = read_export(file)
    with connect(store) as client:
        result = _run(client, name, functools.partial(import_object, export=export, force=force))
    if json:
        terminal.print_json({"object": name, **asdict(result)})
        return
    terminal.say(IMPORT_MESSAGES[result.effect].format(name=name, file=file))
    if result.has_new_id:
        terminal.say(
            "The file comes from another store or name, so the object has a new id. Directories "
            "with tentative calls of the original do not accept it; give programs empty ones."
        )


def delete_command(
    name: Name,
    yes: Annotated[
        bool, Option(help="Confirm that you want to delete the object's state permanently.")
    ] = False,
    store: Store = Store(),
    json: Json = False,
) -> None:
    """Delete an object and its state. Programs can no longer use their open copies of it."""
    if not yes:
        raise UsageError(
            f"deleting the object {name!r} cannot be undone; save it with "
            "`quorate objects export`, and confirm with --yes"
        )
    with connect(store) as client:
        _run(client, name, control.delete_object)
    if json:
        terminal.print_json({"object": name, "deleted": True})
    else:
        terminal.say(f"Deleted {name}.")


def _run[T](client: Client, name: str, work: Callable[[MachineLog], Coroutine[Any, Any, T]]) -> T:
    return loop_of(client).call(work(MachineLog(core_of(async_client_of(client)), name, None)))
