"""Changes to the members of a simulated cluster, as an operator makes them."""

import contextlib
import itertools
from collections.abc import Callable

from quorate.store.api.errors import Unavailable
from quorate.store.api.messages import Done, MemberAction, Reconfigure
from quorate.store.api.status_report import Report
from quorate.store.config.files import Members, Replica
from quorate.store.transports.native.admin import send_request
from support.simulator import World
from support.simulator.service import run_replica
from support.system.reports import reported

ADDRESSES = {f"n{n}": Replica(f"n{n}:7101", f"n{n}:7001") for n in range(1, 6)}


async def until(node: str, holds: Callable[[Report], bool]) -> None:
    """Wait until the status of a replica satisfies `holds`."""
    await reported(ADDRESSES[node].client, holds)


async def change(action: MemberAction, node: str) -> None:
    """Ask the leader, whichever replica it is, to change the members."""
    request = Reconfigure(action, node, ADDRESSES[node].peer, ADDRESSES[node].client)
    for at in itertools.cycle(ADDRESSES.values()):
        with contextlib.suppress(OSError, Unavailable):
            if isinstance(await send_request(at.client, request, 10), Done):
                return


async def add(world: World, node: str) -> None:
    """Add a member, and wait until it votes."""
    await change(MemberAction.ADD, node)
    members = Members(cluster="simulated", replicas=ADDRESSES)
    world.host(node).run(run_replica, world.host(node), members)
    await until(node, lambda it: it.members.get(node) == "voter")
