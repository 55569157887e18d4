"""Decides which `with` block of a blocking client closes it."""

import contextlib
import threading


class _Block:
    def __init__(self, is_outermost: bool) -> None:
        self.thread = threading.get_ident()
        self.is_outermost = is_outermost


class ClientBlocks:
    """The open `with` blocks of one client.

    A count would not do. If the main thread left its block while a job was in another, the program
    would skip the graceful shutdown, and the job would then close the client and wait for itself.
    """

    def __init__(self) -> None:
        self._blocks: list[_Block] = []  # each change is atomic, so threads need no mutex

    def enter(self, *, is_beside_jobs: bool) -> None:
        """Begin a block, given whether the client's jobs are running."""
        self._blocks.append(_Block(not (is_beside_jobs or self._own())))

    def exit(self) -> bool:
        """End the caller's innermost block. Returns whether that closes the client."""
        # FastAPI may exit a dependency in another thread than the one that has entered it.
        for block in reversed(self._own() or self._blocks.copy()):
            with contextlib.suppress(ValueError):  # another thread has just taken this one
                self._blocks.remove(block)
                return block.is_outermost
        return True

    def _own(self) -> list[_Block]:
        thread = threading.get_ident()
        return [block for block in self._blocks.copy() if block.thread == thread]
