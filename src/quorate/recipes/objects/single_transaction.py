"""Commits one transaction on an object that this process does not keep open."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import TypeVar

from quorate.errors import QuorateError
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance.control import not_found
from quorate.recipes.objects.maintenance.reclamation import reclaim_space
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import MachineLog

T = TypeVar("T")


async def commit_once(
    log: MachineLog, document: Document, work: Callable[[Workspace], T], *, may_create: bool = False
) -> T:
    """Load an object into an empty document, commit the changes of `work`, and return its result.

    With `may_create`, the object need not exist, and a full store reclaims space for it.
    """
    copy = LocalCopy(log, document, reclaim_space=reclaim_space if may_create else None)
    committer = Committer(copy, document)
    try:
        await copy.load()
        if copy.follower.manifest is None and not may_create:  # the object has just been deleted
            raise not_found(log)
        await copy.prepare_to_write()
        outcome = await committer.submit(work)
        await committer.leave_queue()
    finally:
        with contextlib.suppress(QuorateError):  # the caller must learn the outcome
            await copy.close()
    result: T = outcome.unwrap()
    return result
