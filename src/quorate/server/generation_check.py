"""Notices that the cluster has been restored from a backup while this replica kept running.

Suppose that a data centre is cut off, the operator restores the cluster elsewhere, and the
replicas' names now resolve to the new hosts. When the data centre comes back, its replicas are
still connected to each other, and to the programs there. They would go on granting the same locks
as the restored cluster. So each replica asks the members' addresses for their generation.
"""

import asyncio
import contextlib
import itertools

from quorate._util.net import connect_tcp
from quorate.server.replica import Server
from quorate.store.api.messages import Hello
from quorate.store.api.pbft.signed_config import decode_config
from quorate.store.config.addresses import address, client_address
from quorate.store.config.files import Config, Replica
from quorate.store.transports.native.connection import CONNECT_ERRORS, ReplicaConnection

CHECK_S = 5.0
"""The interval between two checks, each of which opens one connection."""
TIMEOUT_S = 2.0


async def wait_for_later_generation(server: Server) -> int:
    """Ask one member's address after another, and return once one has a later generation."""
    config = server.config
    for replica in itertools.cycle(config.replicas.values()):
        await asyncio.sleep(CHECK_S)
        with contextlib.suppress(TimeoutError, *CONNECT_ERRORS):
            generation = generation_in(await _greeting(server, replica), config)
            if generation > config.generation:
                break
    return generation


def generation_in(hello: Hello, config: Config) -> int:
    """Return the generation of this cluster that a greeting shows; 0 if it shows none."""
    if config.protocol != "pbft":
        return hello.generation if hello.cluster == config.cluster else 0
    # Only the operator's signature counts. Otherwise one faulty replica could stop all others.
    signed = decode_config(hello.signed_config, config.operator)
    return signed.generation if signed is not None and signed.cluster == config.cluster else 0


async def _greeting(server: Server, replica: Replica) -> Hello:
    """Return the greeting at a member's client address. With TLS, it must come from a replica."""
    link = ReplicaConnection(lambda *_: None)
    protocol: asyncio.Protocol = link
    if server.tls is not None:
        protocol = server.tls.secure_peer(link, address(replica.peer)[0], lambda _: None)
    try:
        async with asyncio.timeout(TIMEOUT_S):
            await connect_tcp(protocol, client_address(replica.client), TIMEOUT_S)
            await link.greeted
    finally:
        link.abort()
    return link.hello
