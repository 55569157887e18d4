"""Whether this process runs in a container, and whether it was deployed there or is being tried."""

import os
import re
import sys
from pathlib import Path

from quorate._platform import process_info

CONTAINER_FILES = ("/.dockerenv", "/run/.containerenv")
PLATFORM_VARIABLES = ("DYNO", "K_SERVICE")
"""The variables of Heroku and Cloud Run, which run nothing but deployments."""
CONTAINER_VARIABLES = (
    *PLATFORM_VARIABLES,
    "KUBERNETES_SERVICE_HOST",
    "ECS_CONTAINER_METADATA_URI_V4",
)
"""Kubernetes and Amazon ECS also run development environments and CI jobs."""
LAUNCHERS = frozenset(
    {"tini", "tini-static", "docker-init", "dumb-init", "catatonit", "podman-init", "uv"}
)
"""Programs that only start the command of a container, and wait for it."""
SHELLS = frozenset(
    {"sh", "ash", "bash", "rbash", "dash", "ksh", "ksh93", "mksh", "zsh", "csh", "tcsh", "fish"}
)
"""One of these runs the shell form of Docker's `CMD`, or a container's entry script."""


def is_inside() -> bool:
    """Return whether this process runs in a container. An empty $container says it does not."""
    if (manager := os.environ.get("container")) is not None:  # noqa: SIM112 (systemd's convention)
        return bool(manager)
    has_variable = any(name in os.environ for name in CONTAINER_VARIABLES)
    return has_variable or any(map(os.path.exists, CONTAINER_FILES))


def is_attended() -> bool:
    """Return whether this program has a terminal, or runs in a notebook."""
    return any(map(os.isatty, (0, 1, 2))) or "ipykernel" in sys.modules


def is_deployed() -> bool:
    """Return whether this program is what a container was started for, with nobody attending."""
    if is_attended() or os.environ.get("container") == "":  # noqa: SIM112
        return False
    return any(name in os.environ for name in PLATFORM_VARIABLES) or _is_first_program()


def _is_first_program() -> bool:
    """Return whether process 1 is this program or its server, or only serves to start them."""
    pid, is_below_shell = os.getpid(), False
    while pid != 1:
        child = process_info.origin(pid)
        parent = child and process_info.origin(child.parent)
        if child is None or parent is None:  # such as after `docker exec`, or without /proc
            return False
        # Process 1 also adopts orphans, such as a daemon on an ordinary machine, or a program that
        # a shell has left running. An orphan is in the session of whoever started it.
        is_launched = parent.name in LAUNCHERS and child.session in (pid, parent.session)
        is_own_child = child.session == parent.session
        # A job of CI is a script too, and a shell below Python is that of a notebook or an editor.
        is_scripted = is_own_child and not os.environ.get("CI") and _runs_script(child.parent)
        is_server = not is_below_shell and (child.is_fork or _is_python(child.parent))
        if not (is_launched or is_scripted or (is_own_child and is_server)):
            return False
        pid, is_below_shell = child.parent, is_below_shell or is_scripted
    return True


def _runs_script(pid: int) -> bool:
    """Return whether a process is a shell whose commands come from `-c` or a file, not stdin."""
    words = iter(process_info.command_line(pid))
    if (name := os.path.basename(next(words, ""))) == "busybox":
        name = next(words, "")
    if name.removeprefix("-") not in SHELLS:  # the name of a login shell begins with a hyphen
        return False
    for word in words:
        if not word.startswith(("-", "+")):
            return word not in ("/dev/stdin", "/dev/fd/0", "/proc/self/fd/0")
        if re.fullmatch(r"-\w*s\w*", word):  # the other words are arguments for the commands
            return False
        if re.fullmatch(r"[-+]\w*[oO]|--rcfile|--init-file", word):
            next(words, None)  # the value of the option, as in `-o pipefail`
    return False


def _is_python(pid: int) -> bool:
    """Return whether a process runs the same interpreter as this one."""
    try:
        return Path(f"/proc/{pid}/exe").samefile("/proc/self/exe")
    except OSError:  # it belongs to another user
        return False
