"""Results of commands, for tests that play a replica or check a store."""

from quorate.store.api.messages import Result
from quorate.store.api.results import WriteResult

DONE = WriteResult(succeeded=True)
"""The result of opening or closing a session."""


def changed(revision: int) -> WriteResult:
    """The result of a put, or of another command that succeeded with the store at `revision`."""
    return WriteResult(succeeded=True, revision=revision)


def deleted(revision: int, count: int = 1) -> WriteResult:
    """The result of a delete that found keys."""
    return WriteResult(succeeded=True, revision=revision, deleted=count)


def unmet(revision: int) -> WriteResult:
    """The result of a command whose condition did not hold, with the store at `revision`."""
    return WriteResult(succeeded=False, revision=revision)


def granted(lease: int, revision: int = 0) -> WriteResult:
    """The result of a Grant."""
    return WriteResult(succeeded=True, revision=revision, lease=lease)


def applied(*revisions: int) -> list[Result]:
    """The results of commands that all succeeded, with these revisions."""
    return [changed(revision) for revision in revisions]
