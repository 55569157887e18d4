"""`quorate grow`: turns a folder into a cluster."""

from __future__ import annotations

import asyncio
import shlex
from pathlib import Path
from typing import Annotated

import typer

from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.init import Insecure, print_next_steps
from quorate.errors import UsageError
from quorate.service.addresses import URL
from quorate.service.admin.folder_migration import grow
from quorate.service.api.folder_layout import data_directories
from quorate.service.location import split_endpoints

LOCAL_HOSTS = ["127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"]


def grow_command(
    folder: Annotated[Path, typer.Argument(metavar="FOLDER", help="The folder that clients use.")],
    hosts: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="HOST…",
            help="One host per replica, this machine first (default: three local replicas).",
            show_default=False,
        ),
    ] = None,
    insecure: Insecure = False,
) -> None:
    """Migrate a folder to a cluster with the same data. A new folder gives an empty cluster.

    Clients of the folder wait until the cluster has started, and then switch to it. Unless all
    hosts are loopback addresses, the cluster gets TLS and a root token, as with `quorate init`.

    Replicas listen on port 7001 for clients, and on 7101 for each other. With HOST:PORT, these are
    PORT and PORT + 100.
    """
    if URL.match(str(folder)):
        raise UsageError(
            "FOLDER must be a folder, got a URL; to move that store to a cluster, use "
            "`quorate backup FILE --retire`, and then `quorate restore FILE FOLDER HOST…`"
        )
    is_new = not data_directories(folder)
    with exit_on_service_error(str(folder.absolute())):
        connection = asyncio.run(
            grow(folder, split_endpoints(" ".join(hosts or LOCAL_HOSTS)), insecure=insecure)
        )
    if is_new:
        print(f"{folder} is new, so the cluster starts empty.")
    if hosts:
        steps = "n1 has the data: start it in this folder. Copy the others' files to their hosts:"
        print_next_steps(folder, connection, steps)
    else:
        print(f"Start it: quorate up --dir {shlex.quote(str(folder))}")
