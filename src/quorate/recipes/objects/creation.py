"""Creates a replicated object with a given state."""

import contextlib
import functools
from collections.abc import Callable, Iterable

from msgspec import msgpack

from quorate.recipes.keys.lock_fence import Fences
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import (
    ObjectTransaction,
    Request,
    new_version,
    new_writer_id,
)
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.schema.definition import definition_of_state
from quorate.recipes.objects.single_transaction import commit_once
from quorate.recipes.state_machines.log import (
    VALUE_BYTES,
    LogPosition,
    MachineLog,
    Manifest,
    ObjectKind,
    new_id,
)
from quorate.store.api.errors import ObjectDeleted, StoreFull


async def create_object(log: MachineLog, state: object, fences: Fences = ()) -> bool:
    """Create an object, unless it exists. Returns whether this call has created it."""
    definition = definition_of_state(state)
    fields = definition.encode_state(state)
    work = functools.partial(Runner(log.name, definition).create, fields=fields)

    # If the state fits into one request, the log is created together with it. A creator that dies
    # then cannot leave an empty log behind, whose name `list_objects` would show.
    if sum(map(len, fields.values())) <= VALUE_BYTES:
        manifest, chunks = first_snapshot(new_id(), definition.name, work)
        with contextlib.suppress(StoreFull):
            if await log.create(manifest, chunks, fences):
                return True

    # A transaction can be sent in parts, can reclaim space, and can fill an empty log.
    while True:
        with contextlib.suppress(ObjectDeleted):  # the attempt had no effect, and the name is free
            return await commit_once(
                log, Document(definition.name), work, may_create=True, fences=fences
            )


def first_snapshot(
    object_id: str, class_name: str, work: Callable[[Workspace], object]
) -> tuple[Manifest, Iterable[bytes]]:
    """Return the manifest and the snapshot of an object whose only transaction is `work`."""
    document = Document()
    workspace = Workspace(document)
    work(workspace)
    writes, _ = workspace.writes()
    document.apply(
        msgpack.encode(Request(new_writer_id(), ObjectTransaction(new_version(), {}, writes)))
    )
    manifest = Manifest(
        object_id, ObjectKind.OBJECT, class_name, LogPosition.first(), expiries=document.expiries()
    )
    return manifest, document.snapshot()
