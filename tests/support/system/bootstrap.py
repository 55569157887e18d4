"""Creates the store of replicas that run in the test's own process, without a connection."""

import asyncio
import weakref
from collections.abc import Collection
from functools import partial
from typing import Any

from quorate.server.main import serve
from quorate.server.replica import Server
from quorate.store.api.errors import Unavailable
from quorate.store.api.pbft.labels import Stage, StoreHistory
from quorate.store.api.store_ids import new_id
from quorate.store.config.files import Config
from quorate.store.state.log_entry import new_origin

POLL_S = 0.02
PBFT_STORE_ID = new_id(1_600_000_000_000, 7)

_bootstrapped: weakref.WeakSet[object] = weakref.WeakSet()


def make_member(replicator: Any) -> None:
    """Leave a blank PBFT replica as a bootstrap does, without waiting for its peers."""
    replicator.store_check.enter(Stage.MEMBER, StoreHistory(PBFT_STORE_ID, PBFT_STORE_ID))


async def bootstrap(servers: Collection[Server]) -> None:
    """Do what `quorate bootstrap` does, for servers that have been started."""
    first = min(servers, key=lambda server: server.config.node).replicator
    if first.config.protocol == "pbft" and not any(it.replicator.store_id for it in servers):
        for server in servers:
            make_member(server.replicator)
    while not first.store_id:
        try:
            first.bootstrap(new_origin())
        except Unavailable:
            await asyncio.sleep(POLL_S)


def bootstrap_once(host: object, server: Server) -> None:
    """Bootstrap in the background, unless the replica of this simulated host has had a store."""

    async def create() -> None:
        await bootstrap([server])
        while server.replicator.unready_reason():  # a loss of power could still undo the store
            await asyncio.sleep(POLL_S)
        _bootstrapped.add(host)

    config = server.config
    if host in _bootstrapped or config.generation:
        return
    if config.protocol == "pbft":
        _bootstrapped.add(host)
        if not server.replicator.store_id:
            make_member(server.replicator)
    elif config.node == min(config.replicas):
        asyncio.create_task(create())  # noqa: RUF006 (its timer refers to it)


async def serve_on(host: object, config: Config, **options: Any) -> None:
    """Run a replica on a simulated host, with a bootstrap at the cluster's first start."""
    await serve(config, ready=partial(bootstrap_once, host), **options)
