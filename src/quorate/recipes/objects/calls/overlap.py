"""Ends a read function that would otherwise see the states before and after a commit."""

import sys
import threading

from quorate.recipes.objects.commit.document import Document


class ReadOverlapped(BaseException):
    """Ends one run of a read function, which then runs again.

    This is not an `Exception`, which a function may catch in order to retry or to use a default.
    """


class OverlapGuard:
    """Watches a document while a read function runs outside the event loop.

    Attributes:
        sequence: The document's `sequence` when the run began.
    """

    __slots__ = ("_document", "_handled", "_raised", "_thread", "sequence")

    def __init__(self, document: Document) -> None:
        self.sequence = document.sequence
        self._document = document
        self._thread = threading.get_ident()
        self._handled = sys.exception()
        self._raised: ReadOverlapped | None = None

    def check(self) -> None:
        """End the run if a commit has begun since its start. Call this after loading any data."""
        # Discarding the run at its end is not enough, because it may never end. Suppose that a
        # function walks the list a, b, c, and a commit moves a to the end. The function keeps the
        # old a, which leads to b, and loads the new c, which leads to a.
        if self._document.sequence == self.sequence:
            return
        # In three cases, the run goes on, and is discarded at its end. A function that has caught
        # the exception might retry forever. One that waits for a thread of its own might wait
        # forever if that thread died. And one that handles another exception would lose that
        # exception, which may be Ctrl-C or a time limit.
        if (
            self._raised is None
            and threading.get_ident() == self._thread
            and sys.exception() is self._handled
        ):
            self._raised = ReadOverlapped()
            raise self._raised

    def has_raised(self, error: BaseException) -> bool:
        """Check whether an exception is this guard's, and not that of an enclosing read."""
        if isinstance(error, BaseExceptionGroup):
            return any(map(self.has_raised, error.exceptions))
        return error is self._raised
