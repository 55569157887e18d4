"""`quorate grow`: turns a folder into a cluster."""

from __future__ import annotations

import asyncio
import shlex
from pathlib import Path
from typing import Annotated

import typer

from quorate.cli.service.failures import exit_on_service_error
from quorate.service.admin.folder_migration import grow
from quorate.service.api.folder_layout import data_directories
from quorate.service.config import Members
from quorate.service.location import split_endpoints

LOCAL_HOSTS = ["127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"]


def grow_command(
    folder: Annotated[Path, typer.Argument(metavar="FOLDER", help="The folder that clients use.")],
    hosts: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="HOST…",
            help="The host of each replica, this machine first; none: three replicas here.",
            show_default=False,
        ),
    ] = None,
) -> None:
    """Turn a folder into a cluster with the same data. A new folder makes an empty cluster.

    Clients of the folder wait until the cluster has started, and then use it.

    Replicas listen on port 7001 for clients, and on 7101 for each other. With HOST:PORT, these are
    PORT and PORT + 100.
    """
    is_new = not data_directories(folder)
    with exit_on_service_error(str(folder.absolute())):
        members = asyncio.run(grow(folder, split_endpoints(" ".join(hosts or LOCAL_HOSTS))))
    if is_new:
        print(f"{folder} is new, so the cluster begins empty.")
    if hosts:
        _print_next_steps(folder, members)
    else:
        print(f"Start it: quorate up --dir {shlex.quote(str(folder))}")


def _print_next_steps(folder: Path, members: Members) -> None:
    print("Start the replicas, in any order. n1 has the data, and must run on this machine:")
    for node, endpoint in members.clients().items():
        print(f"  {endpoint}  quorate serve --config {shlex.quote(f'{folder / node}.toml')}")
    print("First copy the files of the others to their hosts. Programs find the cluster with:")
    print(f"  export QUORATE={','.join(members.clients().values())}")
    if len(members.replicas) == 2:
        print("With two replicas, nothing works while one is down. With three, one may fail.")
