"""Commits one transaction on an object that this process does not keep open."""

import contextlib
from collections.abc import Callable

from quorate.errors import QuorateError
from quorate.recipes.keys.lock_fence import Fences
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance.reclamation import reclaim_space
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.errors import ObjectDeleted


async def commit_once[T](
    log: MachineLog,
    document: Document,
    work: Callable[[Workspace], T],
    *,
    may_create: bool = False,
    object_id: str | None = None,
    fences: Fences = (),
) -> T:
    """Load an object into an empty document, commit the changes of `work`, and return its result.

    With `may_create`, the object need not exist, and a full store reclaims space for it.
    Otherwise, ObjectDeleted is raised if the object is gone. With `object_id`, a later object of
    the same name counts as gone, too.
    """
    copy = LocalCopy(log, document, reclaim_space=reclaim_space if may_create else None)
    committer = Committer(copy, document)
    try:
        await copy.load()
        manifest = copy.follower.manifest
        if not may_create and (manifest is None or object_id not in (None, manifest.object_id)):
            raise ObjectDeleted(f"{log} has just been deleted")
        await copy.prepare_to_write()
        outcome = await committer.submit(work, fences=fences)
        await committer.leave_queue()
    finally:
        with contextlib.suppress(QuorateError):  # the caller must learn the outcome
            await copy.close()
    result: T = outcome.unwrap()
    return result
