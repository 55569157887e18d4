"""Commands on the size of the store: `quorate limits` and `compact`."""

from __future__ import annotations

import re
from typing import Annotated

import msgspec
import typer

from quorate._util import terminal
from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.options import Endpoints, TimeoutS, require_store
from quorate.errors import UsageError
from quorate.service.client.sync_client import Client
from quorate.service.config import DEFAULT_FOLDER

UNITS = {
    "": 1,
    "b": 1,
    "kb": 10**3,
    "mb": 10**6,
    "gb": 10**9,
    "kib": 2**10,
    "mib": 2**20,
    "gib": 2**30,
}


def limits_command(
    quota: Annotated[
        str | None,
        typer.Option(metavar="SIZE", help="Set the memory for keys, values and leases, as 2GiB."),
    ] = None,
    history_changes: Annotated[
        int | None, typer.Option(min=0, help="Set the most changes that the history keeps.")
    ] = None,
    history_size: Annotated[
        str | None, typer.Option(metavar="SIZE", help="Set the memory for the history, as 64MiB.")
    ] = None,
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: TimeoutS = 5.0,
    json: terminal.Json = False,
) -> None:
    """Print the size and the limits of the store, after changing those that are given.

    The limits are part of the store: they apply to all replicas, and survive restarts.
    """
    quota_bytes = _parse_size(quota)
    history_bytes = _parse_size(history_size)
    is_change = (quota_bytes, history_changes, history_bytes) != (None, None, None)
    require_store(endpoints, may_create=is_change)
    with exit_on_service_error(endpoints), Client(endpoints, timeout=timeout) as client:
        if is_change:
            client.set_limits(
                quota_bytes=quota_bytes,
                history_changes=history_changes,
                history_bytes=history_bytes,
            )
        info = client.info()
    if json:
        terminal.print_json(msgspec.structs.asdict(info))
        return
    print(f"keys: {info.keys:,}")
    print(f"leases: {info.leases:,}")
    print(f"memory: {_mebibytes(info.used_bytes)} of {_mebibytes(info.quota_bytes)}")
    print(f"history: revisions {info.compacted} to {info.revision}")
    print(f"history limit: {info.history_changes:,} changes, {_mebibytes(info.history_bytes)}")


def compact_command(
    revision: Annotated[int, typer.Argument(min=0, help="The oldest revision to keep.")],
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: TimeoutS = 5.0,
) -> None:
    """Forget the history before a revision. The store also does so when its history is full."""
    require_store(endpoints)
    with exit_on_service_error(endpoints), Client(endpoints, timeout=timeout) as client:
        client.compact(revision)


def _parse_size(text: str | None) -> int | None:
    if text is None:
        return None
    match = re.fullmatch(r"(\d{1,18}(?:\.\d+)?) ?([a-z]*)", text.lower())
    if match is None or match[2] not in UNITS:
        raise UsageError(f"a size is a number of bytes, or like 500MB or 2GiB, not {text!r}")
    return int(float(match[1]) * UNITS[match[2]])


def _mebibytes(size: int) -> str:
    return f"{size / 2**20:,.1f} MiB"
