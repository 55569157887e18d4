"""The id of this process, by which clients notice that they were forked."""

import functools
import os

cached_pid = functools.cache(os.getpid)
"""Return the id of this process, without a system call each time."""
if hasattr(os, "register_at_fork"):  # Windows has no forks
    os.register_at_fork(after_in_child=cached_pid.cache_clear)


def current_pid() -> int:
    """Return the id of this process, even after a fork that Python missed, such as uWSGI's."""
    cached_pid.cache_clear()
    return cached_pid()
