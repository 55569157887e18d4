"""The interface that a user's replicated state machine implements."""

from typing import Protocol


class StateMachine(Protocol):
    """A deterministic state machine, for `Client.state_machine`. A class need not inherit from it.

    `apply` and read functions run on the client's event loop. `snapshot` and `restore` usually run
    in a worker thread, so they must not use anything that is bound to one thread. No command or
    read runs in the meantime, so the machine needs no lock.

    Source: Schneider, "Implementing Fault-Tolerant Services Using the State Machine Approach",
    1990.

    Example:
        >>> class Counter:
        ...     total = 0
        ...
        ...     def apply(self, command: bytes) -> bytes:
        ...         self.total += int(command)
        ...         return b"%d" % self.total
        ...
        ...     def snapshot(self) -> bytes:
        ...         return b"%d" % self.total
        ...
        ...     def restore(self, snapshot: bytes) -> None:
        ...         self.total = int(snapshot)
        >>> Counter().apply(b"2")
        b'2'
    """

    def apply(self, command: bytes, /) -> bytes:
        """Apply a command. Every process calls this for every command, in the same order.

        The effect must depend only on the state and the command, in every release of the program
        that may still have to apply this command. An exception stops this copy, so report an
        invalid command in the result instead.

        Args:
            command: What a process has passed to `submit`.

        Returns:
            The result, which `submit` returns in that process.
        """

    def snapshot(self) -> bytes:
        """Encode the whole state.

        Equal states must give equal bytes, because the copies compare their snapshots.

        This runs in a worker thread. Only the initial state is encoded elsewhere: in the call of
        `state_machine`, and on the event loop when the first command creates the log.

        Returns:
            The encoded state.
        """

    def restore(self, snapshot: bytes, /) -> None:
        """Replace the whole state. This runs in a worker thread.

        Args:
            snapshot: A result of `snapshot`, possibly from another process or an earlier release.
        """
