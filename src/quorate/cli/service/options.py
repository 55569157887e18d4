"""The options that all client commands share: where the store is, and how long to try."""

from __future__ import annotations

import os
from typing import Annotated

import typer

from quorate.cli.units import time_option
from quorate.errors import UsageError
from quorate.service.api import folder_layout
from quorate.service.config import CLUSTER_FILE, DEFAULT_FOLDER
from quorate.service.connection_string import ConnectionString
from quorate.service.location import locate, resolve

Endpoints = Annotated[
    str,
    typer.Option(
        envvar="QUORATE",
        metavar="HOST,…|FOLDER",
        help="Where the store is: a connection string or a file that has it, addresses, a folder, "
        "or etcd://HOST. With NAME@HOST, only the cluster of that name is used.",
    ),
]
Timeout = Annotated[float, time_option("How long to try.", least_s=0.1)]

FILES_OF_A_NEW_FOLDER = {
    ".gitignore",
    "lost+found",
    folder_layout.LOCK_FILE,
    folder_layout.LOG_FILE,
    folder_layout.SOCKET,
    folder_layout.HEALTH_SOCKET,
}
"""What a folder may contain before its store is created."""


def require_store(endpoints: str, may_create: bool = False) -> None:
    """Raise UsageError if `endpoints` is a folder without a store, rather than create one there.

    With `may_create`, an empty or missing folder is accepted.
    """
    if endpoints == DEFAULT_FOLDER:
        locate(None)  # refuses an empty $QUORATE, which typer takes for one that is not set
    where = locate(endpoints)
    if isinstance(where, list) and not any(where):  # such as from a variable that is not set
        raise UsageError("--endpoints is empty: name a folder, or a replica such as host1:7001")
    if isinstance(where, str) and not _is_usable(where, may_create):
        missing = f"store in {endpoints}" if os.path.exists(where) else endpoints
        raise UsageError(
            f"there is no {missing}: go to the directory in which your programs run, or say "
            "where the store is, with --endpoints or the environment variable QUORATE"
        )


def resolve_store(endpoints: str) -> ConnectionString:
    """Return the cluster or folder that --endpoints stands for. Raises UsageError."""
    require_store(endpoints)
    return resolve(endpoints)


def _is_usable(folder: str, may_create: bool) -> bool:
    try:
        names = os.listdir(folder)
    except FileNotFoundError:
        return may_create
    except OSError:  # a file, or a folder that may be used but not listed
        return True
    if may_create and FILES_OF_A_NEW_FOLDER.issuperset(names):
        return True
    return any(name == CLUSTER_FILE or name.startswith(folder_layout.DATA_PREFIX) for name in names)
