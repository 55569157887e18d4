"""Makes a Python on Linux resemble one on macOS, if this folder is in PYTHONPATH.

The names that only Linux has are removed, those that macOS has instead are added, /proc and
/dev/shm are hidden, and multiprocessing spawns. The kernel and `sys.platform` are still Linux's.
"""

import builtins
import errno
import fcntl
import io
import multiprocessing
import os
import select
import selectors
import socket
import time

LINUX_ONLY = {
    os: (
        *("copy_file_range", "eventfd", "fdatasync", "memfd_create", "pidfd_open", "pipe2"),
        *("posix_fadvise", "posix_fallocate", "sched_getaffinity", "splice", "O_PATH", "O_TMPFILE"),
    ),
    select: ("epoll",),
    socket: ("SO_PEERCRED", "TCP_CORK", "TCP_KEEPIDLE", "TCP_QUICKACK", "TCP_USER_TIMEOUT"),
    time: ("CLOCK_BOOTTIME",),
}


def without_linux_paths(real):
    def call(path=".", *args, **options):
        if not isinstance(path, int) and os.fsdecode(path).startswith(("/proc", "/dev/shm")):
            if real.__name__ == "access":
                return False
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)
        return real(path, *args, **options)

    return staticmethod(call)  # like the real one, it does not become a method in a class


def fcntl_with_full_sync(fd, command, *args, real=fcntl.fcntl, sync=os.fdatasync):
    return sync(fd) if command == fcntl.F_FULLFSYNC else real(fd, command, *args)


selectors.DefaultSelector = selectors.PollSelector
socket.TCP_KEEPALIVE = socket.TCP_KEEPIDLE
if hasattr(os, "process_cpu_count"):  # on Linux, it calls sched_getaffinity
    os.process_cpu_count = os.cpu_count
fcntl.F_FULLFSYNC = 51
fcntl.fcntl = fcntl_with_full_sync
for module, names in LINUX_ONLY.items():
    for name in names:
        vars(module).pop(name, None)
    if hasattr(module, "__all__"):
        module.__all__ = [name for name in module.__all__ if name not in names]
for name in ("access", "listdir", "open", "readlink", "scandir", "stat"):
    setattr(os, name, without_linux_paths(getattr(os, name)))
builtins.open = io.open = without_linux_paths(io.open)
multiprocessing.set_start_method("spawn")
