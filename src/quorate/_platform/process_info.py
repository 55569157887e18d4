"""What the system knows about a process."""

from __future__ import annotations

import os
import sys
from pathlib import Path

_STATM = Path("/proc/self/statm")


def start_time(pid: int) -> str | None:
    """Return when a process started: None if it is dead, and "" if the system does not say."""
    if sys.platform == "win32":
        import psutil

        try:
            return str(psutil.Process(pid).create_time())
        except psutil.NoSuchProcess:
            return None
        except psutil.AccessDenied:
            return ""
    if os.path.isdir("/proc/self"):
        try:
            fields = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()
        except (FileNotFoundError, ProcessLookupError):
            return None
        state, started = fields[0], fields[19]  # fields 3 and 22 in proc_pid_stat(5)
        return None if state == b"Z" else started.decode()
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return None
    except PermissionError:
        pass
    return ""


def resident_bytes() -> int:
    """Return the memory of this process or, on a Unix without /proc, its peak so far."""
    if sys.platform == "win32":
        import psutil

        return int(psutil.Process().memory_info().rss)
    if _STATM.exists():
        return int(_STATM.read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")
    import resource

    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return peak if sys.platform == "darwin" else peak * 1024
