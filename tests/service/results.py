"""Results of commands, for tests that play a replica or check a store."""

from __future__ import annotations

from quorate.service.api.messages import Result
from quorate.service.api.results import WriteResult

DONE = WriteResult(succeeded=True)
"""The result of a command that succeeded without changing a key."""
UNMET = WriteResult(succeeded=False)
"""The result of a command whose condition did not hold."""


def changed(revision: int) -> WriteResult:
    """The result of a command that changed a key."""
    return WriteResult(succeeded=True, revision=revision)


def granted(lease: int) -> WriteResult:
    """The result of a Grant."""
    return WriteResult(succeeded=True, lease=lease)


def applied(*revisions: int) -> list[Result]:
    """The results of commands that all succeeded, with these revisions (0: no key changed)."""
    return [changed(revision) for revision in revisions]
