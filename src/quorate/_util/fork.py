"""Fork detection, and state that each process must have for itself.

A forked child inherits copies of its parent's objects, but not its threads, and it shares the
parent's sockets and file locks. If the child used or closed an inherited connection, it would
corrupt or end the parent's. If it released an inherited lock, the parent would keep working without
one. So an object that owns such a resource does one of two things:

- It records `this_process()`, and leaves the resource alone unless that process `is_current`.
- It keeps the resource in a `PerProcess`, which gives each process its own.
"""

import os
from collections.abc import Callable

# The tests' simulator replaces `os.getpid`. Simulated processes are not forks of each other, so
# this module must see the real id, and keeps the real function.
_getpid = os.getpid


class ProcessToken:
    """The identity of one process. There is one token for each process; see `this_process`.

    Attributes:
        is_known_ancestor: Whether the caller is known to run in a forked descendant of the process.
            This is a substitute for `not is_current` that costs no system call, for code that runs
            on every request. After a fork that bypasses Python's hooks, such as uWSGI's, it becomes
            true only at the next call of `this_process`.
    """

    def __init__(self, pid: int) -> None:
        self._pid = pid
        self._children: dict[int, ProcessToken] = {}
        self.is_known_ancestor = False

    @property
    def is_current(self) -> bool:
        """Whether the caller runs in this process, and not in a forked descendant."""
        return self is this_process()


_current = ProcessToken(_getpid())


def this_process() -> ProcessToken:
    """Return the token of the calling process. This also detects forks that Python has missed."""
    global _current
    pid, known = _getpid(), _current
    if known._pid != pid:
        known.is_known_ancestor = True
        # `setdefault` is atomic, so two threads that both detect the fork get the same token.
        _current = known._children.setdefault(pid, ProcessToken(pid))
    return _current


def register_at_fork(**hooks: Callable[[], object]) -> None:
    """Call `os.register_at_fork`, or do nothing on Windows, which cannot fork."""
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(**hooks)


register_at_fork(after_in_child=this_process)


class PerProcess[T]:
    """A value of which each process has its own, as each thread has with `threading.local`.

    A forked child never sees its parent's value, but keeps it alive: if the value were
    garbage-collected, its finalizers would close connections that the parent is still using.
    """

    def __init__(self) -> None:
        self._values: dict[ProcessToken, T] = {}

    def get(self) -> T | None:
        """Return the value of this process, or None if it has none."""
        return self._values.get(this_process())

    def get_or_create(self, create: Callable[[], T]) -> T:
        """Return the value of this process, and call `create` for one if it has none.

        Threads that race may each call `create`, but they all get the same value.
        """
        process = this_process()
        if process not in self._values:
            self._values.setdefault(process, create())
        return self._values[process]

    def set(self, value: T) -> None:
        """Set or replace the value of this process."""
        self._values[this_process()] = value

    def discard(self) -> None:
        """Remove the value of this process, if it has one."""
        self._values.pop(this_process(), None)
