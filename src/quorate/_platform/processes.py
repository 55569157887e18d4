"""Starts, detaches, pauses and stops processes, and knows their user and their limits."""

import contextlib
import os
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any, NoReturn

FILES_MAX = 65_536
LARGE_BLOCK_BYTES = 128 << 10
_M_MMAP_THRESHOLD = -3
CAN_FORK = sys.platform != "win32"
DETACHED_VARIABLE = "_QUORATE_DETACHED"
"""On Windows, tells the process that `detach` has started from the one that has called it."""

if sys.platform == "win32":
    OWN_GROUP: dict[str, Any] = {"creationflags": subprocess.CREATE_NEW_PROCESS_GROUP}
    NO_CONSOLE: dict[str, Any] = {"creationflags": subprocess.DETACHED_PROCESS}
else:
    OWN_GROUP: dict[str, Any] = {"process_group": 0}
    """Arguments of `Popen` for a process that Ctrl-C in the terminal does not reach."""
    NO_CONSOLE: dict[str, Any] = {}
    """Arguments of `Popen` for a process that must not open a window."""


def python() -> tuple[str, dict[str, str]]:
    """Return this installation's interpreter, even if an application server embeds it, and the
    environment in which to start it."""
    is_embedded = "python" not in Path(sys.executable or "").name.lower()
    if sys.platform != "win32":
        return f"{sys.exec_prefix}/bin/python3" if is_embedded else sys.executable, {**os.environ}
    environment = {**os.environ, "PYTHONIOENCODING": "utf-8"}  # the parent reads the output
    if sys.prefix != sys.base_prefix:
        # The python.exe of a virtual environment only starts the real one as its child, so pausing
        # or killing it would hit the wrong process. `multiprocessing` bypasses it in the same way.
        launcher = os.path.join(sys.prefix, "Scripts", "python.exe")
        environment["__PYVENV_LAUNCHER__"] = launcher
    elif not is_embedded:
        return sys.executable, environment
    return os.path.join(sys.base_exec_prefix, "python.exe"), environment


def detach() -> None:
    """Continue in a process that is not a child of this one's parent, and has no terminal.

    On Windows, that process runs the program from its start, so call this first.
    """
    if sys.platform != "win32":
        if os.fork():
            os._exit(0)
        os.setsid()
    elif not os.environ.pop(DETACHED_VARIABLE, ""):
        executable, environment = python()
        environment[DETACHED_VARIABLE] = "1"
        flags = subprocess.DETACHED_PROCESS | subprocess.CREATE_NEW_PROCESS_GROUP
        command = [executable, *sys.orig_argv[1:]]
        options = {"env": environment, "stdin": subprocess.DEVNULL, "stdout": 1, "stderr": 2}
        try:  # a job object, such as that of an IDE, may end all its processes with the first
            leave_job = subprocess.CREATE_BREAKAWAY_FROM_JOB
            _started = subprocess.Popen(command, creationflags=flags | leave_job, **options)
        except PermissionError:  # the job does not allow that
            _started = subprocess.Popen(command, creationflags=flags, **options)
        os._exit(0)


def replace_program(command: list[str], environment: dict[str, str]) -> NoReturn:
    """Run a command in place of this program, so that the caller gets the command's exit code."""
    if sys.platform == "win32":  # there, exec returns to the caller at once, with exit code 0
        sys.exit(subprocess.call(command, env=environment))
    os.execve(command[0], command, environment)


def exit_by_sigint() -> None:
    """Terminate by SIGINT, as other programs do after Ctrl-C.

    Shells report this as exit code 130, and also abort the script that ran the command. Windows
    cannot do it, and PID 1 of a container ignores the signal, so this function may return.
    """
    if sys.platform != "win32":
        with contextlib.suppress(OSError):
            sys.stdout.flush()
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        os.kill(os.getpid(), signal.SIGINT)


def enter_directory(directory: Path) -> Path:
    """Prepare this process to serve a directory, and return the path by which to use it.

    On Unix, the directory becomes the working directory: the paths of its sockets are then short,
    and it can be renamed. Root becomes its owner, whose programs can then replace this process,
    unless that user could not run it.
    """
    if sys.platform == "win32":  # a working directory cannot be deleted, not even the client's
        directory = directory.absolute()
        os.chdir(directory.anchor)
        return directory
    os.chdir(directory)
    owner = os.stat(".")
    if os.geteuid() == 0 and owner.st_uid != 0 and _can_run_as(owner):
        os.setgid(owner.st_gid)
        os.setuid(owner.st_uid)
    return Path()


def _can_run_as(owner: os.stat_result) -> bool:
    """Return whether root can become a user who reaches this installation and working directory."""
    # In a container, root's Python may lie in /root, while the volume belongs to a user of the
    # host. As that user, this process would fail at its next import.
    assert sys.platform != "win32"
    needed = os.__file__, __file__, sys.prefix
    # The owner's own directories do not count, or a `chmod` would keep this process root.
    here = Path.cwd()
    top = next((it for it in reversed(here.parents) if it.stat().st_uid == owner.st_uid), here)
    group = os.getegid()
    try:
        os.setgroups([])
        os.setegid(owner.st_gid)
        os.seteuid(owner.st_uid)
        is_reachable = os.access(top.parent, os.X_OK, effective_ids=True)
        return is_reachable and all(os.access(path, os.R_OK, effective_ids=True) for path in needed)
    except OSError:  # root lacks the capability
        return False
    finally:
        os.seteuid(0)
        os.setegid(group)


def user_id(*, effective: bool = False) -> int | None:
    """Return the number of this process's user. Windows has none."""
    if sys.platform == "win32":
        return None
    return os.geteuid() if effective else os.getuid()


def user_name(number: int) -> str:
    """Return the name of a user, or else the user's number."""
    if sys.platform != "win32":
        import pwd

        with contextlib.suppress(KeyError):
            return pwd.getpwuid(number).pw_name
    return str(number)


def kill(pid: int) -> None:
    """End a process, which cannot prevent that. The process may take a moment to exit."""
    if sys.platform == "win32":
        with contextlib.suppress(OSError):  # a process that is already exiting denies access
            os.kill(pid, signal.SIGTERM)
    else:
        os.kill(pid, signal.SIGKILL)


def pause(process: subprocess.Popen[bytes]) -> None:
    """Freeze a process until `resume`."""
    if sys.platform == "win32":
        _control(process, "suspend")
    else:
        process.send_signal(signal.SIGSTOP)


def resume(process: subprocess.Popen[bytes]) -> None:
    """Let a process continue if it is paused."""
    if sys.platform == "win32":
        _control(process, "resume")
    else:
        process.send_signal(signal.SIGCONT)


def _control(process: subprocess.Popen[bytes], action: str) -> None:
    import psutil

    if process.poll() is None:
        with contextlib.suppress(psutil.NoSuchProcess, psutil.AccessDenied):  # it is exiting
            getattr(psutil.Process(process.pid), action)()


def ask_to_stop(process: subprocess.Popen[bytes]) -> None:
    """Ask a process to exit, even a paused one. It must handle SIGTERM and the end of its stdin."""
    if sys.platform == "win32":  # there, `terminate` kills
        assert process.stdin is not None
        process.stdin.close()
    else:
        process.terminate()
    resume(process)


def limit_memory(size_bytes: int) -> None:
    """On Linux, let allocations fail beyond this size. Other systems enforce no such limit."""
    if sys.platform == "linux":
        import resource

        with contextlib.suppress(ValueError):  # the hard limit is lower already
            resource.setrlimit(resource.RLIMIT_DATA, (size_bytes, size_bytes))


def release_large_blocks() -> None:
    """Make glibc return each large block of memory to the system when it is freed.

    By default, it keeps blocks of up to 32 MiB for reuse, separately for each thread. A replica
    that copies large values then has about 100 MiB that it does not use, and that count as used.
    """
    if sys.platform == "linux":
        import ctypes

        with contextlib.suppress(AttributeError):  # another C library
            ctypes.CDLL(None).mallopt(_M_MMAP_THRESHOLD, LARGE_BLOCK_BYTES)


def raise_file_limit() -> int:
    """Raise the limit of open files and sockets as far as possible, and return it."""
    if sys.platform == "win32":  # sockets have no such limit
        return FILES_MAX
    import resource

    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    wanted = FILES_MAX if hard == resource.RLIM_INFINITY else min(hard, FILES_MAX)
    while soft < wanted:
        try:
            resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, hard))
            return wanted
        except ValueError:  # macOS has a lower limit that it does not report
            wanted //= 2
    return soft
