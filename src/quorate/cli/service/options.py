"""The options that all client commands share: where the store is, and how long to try."""

from __future__ import annotations

import os
from typing import Annotated

import typer

from quorate.cli.units import time_option
from quorate.errors import UsageError
from quorate.service.config import DEFAULT_FOLDER
from quorate.service.location import STRAY_CHARACTERS, default_location
from quorate.service.targets.base import StoreTarget
from quorate.service.targets.kinds import find_target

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


def require_store(endpoints: str, may_create: bool = False) -> StoreTarget:
    """Return the store that --endpoints names. Raise UsageError for a folder that has no store.

    With `may_create`, an empty or missing folder is accepted.
    """
    if endpoints == DEFAULT_FOLDER:
        default_location()  # rejects an empty $QUORATE, which typer treats as unset
    if not endpoints.strip(STRAY_CHARACTERS):  # such as from a shell variable that is unset
        raise UsageError("--endpoints is empty: name a folder, or a replica such as host1:7001")
    target = find_target(endpoints)
    if not target.exists(may_create=may_create):
        missing = f"store in {endpoints}" if os.path.exists(target.name) else endpoints
        raise UsageError(
            f"there is no {missing}: go to the directory in which your programs run, or say "
            "where the store is, with --endpoints or the environment variable QUORATE"
        )
    return target
