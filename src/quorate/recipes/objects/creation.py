"""Creates a replicated object with a given state."""

import contextlib
import functools
from collections.abc import Callable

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
        manifest = Manifest(new_id(), ObjectKind.OBJECT, definition.name, LogPosition.first())
        with contextlib.suppress(StoreFull):
            if await log.create(manifest, new_document(work).snapshot(), fences):
                return True

    # A transaction can be sent in parts, can reclaim space, and can fill an empty log.
    while True:
        with contextlib.suppress(ObjectDeleted):  # the attempt had no effect, and the name is free
            return await commit_once(
                log, Document(definition.name), work, may_create=True, fences=fences
            )


def new_document(work: Callable[[Workspace], object]) -> Document:
    """Return a document whose only transaction consists of the changes that `work` makes."""
    document = Document()
    workspace = Workspace(document)
    work(workspace)
    writes, _ = workspace.writes()
    document.apply(
        msgpack.encode(Request(new_writer_id(), ObjectTransaction(new_version(), {}, writes)))
    )
    return document
