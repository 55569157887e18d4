"""`quorate bootstrap`: creates the store of a new cluster."""

import asyncio
import math
import time
from typing import Annotated

from quorate._util import terminal
from quorate._util.parameters import Json
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.options import Endpoints, require_store
from quorate.cli.units import time_option
from quorate.errors import UsageError
from quorate.store.transports.native.folder import Folder

QUIET_S = 1.0
"""For how long the command waits before it says what it is waiting for."""


def bootstrap_command(
    endpoints: Endpoints = "",
    wait: Annotated[
        float | None, time_option("How long to wait for the replicas. By default, without limit.")
    ] = None,
    json: Json = False,
) -> None:
    """Create the empty store of a new cluster, once all of its replicas are running.

    Run this command once, with root's connection string. It changes nothing if any replica has a
    store, and fails unless the listed replicas are members of that store and serve it. Never put it
    into a start script: if all volumes were missing, it would create a second store.
    """
    target = require_store(endpoints, may_create=True)
    if isinstance(target, Folder) or not target.has_replicas:
        raise UsageError(
            f"only a cluster needs a bootstrap, got {target.name}; set QUORATE to the connection "
            "string that `quorate init` has printed"
        )

    shown = ""
    quiet_until = time.monotonic() + QUIET_S

    def show(reason: str) -> None:
        nonlocal shown
        if reason != shown and time.monotonic() > quiet_until:
            shown = reason
            terminal.warn(reason)

    creation = StoreCreation(target)
    with exit_on_service_error(endpoints):
        asyncio.run(creation.run(math.inf if wait is None else wait, show))
    if json:
        terminal.print_json({"created": creation.is_created})
    elif creation.is_created:
        print("Created the store.")
    else:
        print("The cluster already has a store. Nothing was changed.")
