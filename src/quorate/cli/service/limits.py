"""Commands on the size of the store: `quorate limits` and `compact`."""

from typing import Annotated

import msgspec

from quorate._util import terminal
from quorate._util.parameters import Argument, Json, Option
from quorate._util.sizes import format_size
from quorate.cli.service.connection import connect
from quorate.cli.service.options import WholeStore
from quorate.cli.units import size_option


def limits_command(
    quota: Annotated[
        int | None, size_option("Set the memory quota for keys, values and leases, such as 2GiB.")
    ] = None,
    history_changes: Annotated[
        int | None, Option(min=0, help="Set the maximum number of changes in the history.")
    ] = None,
    history_size: Annotated[
        int | None, size_option("Set the memory limit of the history, such as 64MiB.")
    ] = None,
    store: WholeStore = WholeStore(),
    json: Json = False,
) -> None:
    """Print the size and the limits of the store. Use the options to change the limits first.

    The limits are part of the store: they apply to all replicas, and survive restarts.
    """
    is_change = (quota, history_changes, history_size) != (None, None, None)
    with connect(store, may_create=is_change, writes=is_change) as client:
        if is_change:
            client.set_limits(
                quota_bytes=quota, history_changes=history_changes, history_bytes=history_size
            )
        info = client.info()

    if json:
        terminal.print_json(msgspec.structs.asdict(info))
        return
    print(f"keys: {info.keys:,}")
    print(f"leases: {info.leases:,}")
    print(f"memory: {format_size(info.used_bytes)} of {format_size(info.quota_bytes)}")
    if quota is not None and info.quota_bytes < quota:
        print("the replicas have no memory for a larger quota; see `quorate doctor`")
    print(f"history: revisions {info.compacted} to {info.revision}")
    print(f"history limit: {info.history_changes:,} changes, {format_size(info.history_bytes)}")


def compact_command(
    revision: Annotated[int, Argument(min=0, help="The oldest revision to keep.")],
    store: WholeStore = WholeStore(),
) -> None:
    """Discard the history before a revision.

    The store also does this automatically when the history reaches its limit.
    """
    with connect(store) as client:
        client.compact(revision)
