"""Whether this process runs in a container, and whether it was deployed there or is being tried."""

import os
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
    """Return whether process 1 is this program or its server, with no shell between the two."""
    pid = os.getpid()
    while pid != 1:
        child = process_info.origin(pid)
        parent = child and process_info.origin(child.parent)
        if child is None or parent is None:  # such as after `docker exec`, or without /proc
            return False
        # Process 1 also adopts orphans, such as a daemon on an ordinary machine, or a program that
        # a shell has left running. An orphan is in the session of whoever started it.
        is_launched = parent.name in LAUNCHERS and child.session in (pid, parent.session)
        is_worker = child.session == parent.session and (child.is_fork or _is_python(child.parent))
        if not (is_launched or is_worker):
            return False
        pid = child.parent
    return True


def _is_python(pid: int) -> bool:
    """Return whether a process runs the same interpreter as this one."""
    try:
        return Path(f"/proc/{pid}/exe").samefile("/proc/self/exe")
    except OSError:  # it belongs to another user
        return False
