"""The id of this process, by which clients notice a fork."""

import functools
import os

process = functools.cache(os.getpid)
"""The id of this process, without a system call each time."""
if hasattr(os, "register_at_fork"):  # Windows has no forks
    os.register_at_fork(after_in_child=process.cache_clear)


def present_process() -> int:
    """The same, even after a fork that Python does not notice, such as those of uWSGI."""
    process.cache_clear()
    return process()
