"""`quorate grow` turns a folder into a cluster; `quorate backup` copies a store into a folder."""

from __future__ import annotations

import asyncio
import shlex
import shutil
import time
from itertools import islice
from pathlib import Path
from typing import Annotated

import typer

from quorate._util.terminal import warn
from quorate.cli.service.cluster import DEFAULT, LOCAL, Endpoints, TimeoutS, explained, there
from quorate.errors import UsageError
from quorate.service.api.errors import ServiceError, Unavailable
from quorate.service.api.messages import LEASED_PREFIXES
from quorate.service.client.async_client import AsyncClient
from quorate.service.config import split_endpoints

AT_ONCE = 500
LOOK_S = 1.0
Items = list[tuple[bytes, bytes]]
"""Keys and values."""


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
) -> int:
    """Turn a folder into a cluster with the same data. A new folder makes an empty cluster.

    Clients of the folder wait until the cluster has started, and then use it.

    Replicas listen on port 7001 for clients, and on 7101 for each other. With HOST:PORT, these are
    PORT and PORT + 100.
    """
    if not folder.exists():
        print(f"{folder} is new, so the cluster begins empty.")
    return explained(str(folder), lambda: _grow(folder, hosts or []))


def _grow(folder: Path, hosts: list[str]) -> None:
    from quorate.service.admin.grow import grow

    members = asyncio.run(grow(folder, split_endpoints(" ".join(hosts) or LOCAL)))
    if not hosts:
        return print(f"Start it: quorate up --dir {shlex.quote(str(folder))}")
    print("Start the replicas, in any order. n1 has the data, and must run on this machine:")
    for name, place in members.clients().items():
        print(f"  {place}  quorate serve --config {shlex.quote(f'{folder / name}.toml')}")
    print("First copy the files of the others to their hosts. Programs find the cluster with:")
    print(f"  export QUORATE={','.join(members.clients().values())}")
    if len(members.replicas) == 2:
        print("With two replicas, nothing works while one is down. With three, one may fail.")


def backup_command(
    folder: Annotated[Path, typer.Argument(metavar="FOLDER", help="The new folder.")],
    endpoints: Endpoints = DEFAULT,
    survivor: Annotated[
        list[Path] | None,
        typer.Option(
            metavar="DIRECTORY",
            help="Copy the data on this disk instead, from a replica that is not running. Use it "
            "only if most disks are lost for good. Repeatable.",
        ),
    ] = None,
    timeout: TimeoutS = 60.0,
) -> int:
    """Copy a snapshot of a store into a new folder.

    Programs can use the folder, and `quorate grow` turns it into a cluster. Locks and members of
    groups are not copied.
    """
    if folder.exists():
        raise UsageError(f"{folder} exists already: name a new folder")
    if not folder.parent.is_dir():
        raise UsageError(f"there is no directory {folder.parent}")
    unfinished = folder.with_name(f"{folder.name}.unfinished")

    def copy() -> None:
        shutil.rmtree(unfinished, ignore_errors=True)
        try:
            if survivor:
                items, revision = _saved(survivor, unfinished)
            else:
                items, revision = asyncio.run(_read(there(endpoints), timeout))
            items = [(key, value) for key, value in items if not key.startswith(LEASED_PREFIXES)]
            asyncio.run(_write(items, unfinished, timeout))
            _end_service(unfinished, timeout)
            unfinished.rename(folder)
        finally:
            shutil.rmtree(unfinished, ignore_errors=True)  # the copy may have filled the disk
        print(f"{folder} has {len(items):,} keys, as of revision {revision}")

    return explained(endpoints, copy)


def _saved(directories: list[Path], scratch: Path) -> tuple[Items, int]:
    """The data on the last disks, and its revision. Warns of what may be wrong with it."""
    from quorate.service.admin.salvage import salvage

    machine, lacking, damaged = salvage(directories, scratch)
    warn(
        "Later writes that only the lost replicas had are missing. Writes that were never "
        "acknowledged may be included."
    )
    for problem in damaged:
        warn(f"{problem}. The copy has everything that could be read.")
    if lacking:
        warn(
            f"{lacking:,} entries within the log are also missing, and with them some later "
            "changes: another disk may have them."
        )
    return [(key, item[0]) for key, item in machine.items(b"", b"")], machine.revision


async def _read(endpoints: str, timeout: float) -> tuple[Items, int]:
    """A snapshot of a store, and its revision."""
    async with AsyncClient(endpoints, timeout) as source:
        with source.watched(b"", b"") as watch:
            reading = asyncio.ensure_future(watch.next())
            while not reading.done():  # this may take long, and the cluster may fail meanwhile
                await source.get("")  # raises Unavailable in time
                await asyncio.wait((reading,), timeout=LOOK_S)
            first = reading.result()
    return [(item.key, item.value) for item in first.items or ()], first.revision


async def _write(items: Items, folder: Path, timeout: float) -> None:
    """Put items into a folder, which is created even if there are none."""
    rest = iter(items)
    try:
        async with AsyncClient(folder, timeout) as copy:
            while some := list(islice(rest, AT_ONCE)):
                await asyncio.gather(*(copy.put(key, value) for key, value in some))
            await copy.get("")
    except ServiceError as error:
        raise Unavailable(f"the copy cannot be written to {folder.parent}: {error}") from error


def _end_service(folder: Path, timeout: float) -> None:
    """Make the process that serves a folder end. Otherwise it might still remove parts of its log
    while a program such as `tar` reads them."""
    from quorate.service.server.embedded import holder

    end = time.monotonic() + timeout
    for name in ("socket", "alive"):
        (folder / name).unlink(missing_ok=True)
    with (folder / "lock").open("r+") as lock:
        while holder(lock.fileno()) > 0 and time.monotonic() < end:
            time.sleep(0.02)
