"""Requests for the status of a replica."""

import asyncio

import pytest

from quorate.store.api.errors import Unavailable
from quorate.store.transports.native.admin import status
from support.servers.ports import free_port
from support.simulator import World, simulate
from support.system.simulated import start_replicas


@simulate(seeds=1)
async def test_a_cancelled_status_request_leaves_no_connection(world: World) -> None:
    start_replicas(world)
    await asyncio.sleep(1)
    world.link("scenario", "n1").delay(0.05, 0.05)
    for moment in range(1, 10):
        asking = asyncio.create_task(status("n1:7001"))
        await asyncio.sleep(0.03 * moment)
        asking.cancel()
    await asyncio.sleep(1)
    assert (await status("n1:7001")).clients == 1


def test_the_error_for_a_replica_that_is_down_names_its_address_once() -> None:
    port = free_port()
    with pytest.raises(Unavailable) as raised:
        asyncio.run(status(f"127.0.0.1:{port}"))
    assert str(raised.value).count(str(port)) == 1


def test_the_status_of_an_invalid_address_is_unavailable() -> None:
    with pytest.raises(Unavailable, match="label"):
        asyncio.run(status("db..example"))
