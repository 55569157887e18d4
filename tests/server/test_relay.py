"""Connections that a replica relays to the leader."""

import asyncio
from typing import Any
from unittest import mock

from quorate.admin.doctor.cluster import diagnose
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.members.reconfigure import reconfigure, reports_by_node
from quorate.server.relay import relay
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import status
from support.simulator import World, simulate
from support.simulator.loop import Loop
from support.system.simulated import ENDPOINTS, NAMES, start_replicas


def test_nothing_is_relayed_for_a_client_that_has_disconnected() -> None:
    """Otherwise, each such client would leave a connection to the leader behind forever."""

    async def main() -> None:
        ended = asyncio.Event()

        async def lead(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            await reader.read()
            writer.close()
            ended.set()

        client: Any = mock.Mock()
        client.is_closing.return_value = True
        async with await asyncio.start_server(lead, "127.0.0.1", 0) as leader:
            await asyncio.wait_for(relay(client, leader.sockets[0].getsockname()), 5)
            await asyncio.wait_for(ended.wait(), 5)

    asyncio.run(main())


@simulate(seeds=1)
async def test_forwarding_starts_before_the_client_is_told(world: World) -> None:
    """The client may respond at once, and its bytes are not meant for this replica."""
    start_replicas(world)
    await asyncio.sleep(1)
    client: Any = mock.Mock()
    client.is_closing.return_value = False
    await asyncio.wait({asyncio.create_task(relay(client, ("n1", 7001)))}, timeout=1)
    calls = [name for name, _, _ in client.method_calls]
    assert calls.index("set_protocol") < calls.index("write")


@simulate(seeds=1)
async def test_a_leader_whose_name_resolves_slowly_is_found_by_a_later_attempt(
    world: World,
) -> None:
    start_replicas(world)
    await asyncio.sleep(1)
    client: Any = mock.Mock()
    client.is_closing.return_value = False
    look_up = Loop.getaddrinfo

    async def slow(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        await asyncio.sleep(0.7)
        return await look_up(loop, host, port, **kind)

    with mock.patch.object(Loop, "getaddrinfo", slow):
        for _ in range(4):
            await asyncio.wait({asyncio.create_task(relay(client, ("n1", 7001)))}, timeout=1)
    assert client.set_protocol.called


@simulate(seeds=1)
async def test_operators_who_reach_one_replica_can_change_members_and_see_the_leader(
    world: World,
) -> None:
    """This happens when the other addresses are valid only inside containers."""
    start_replicas(world)
    await asyncio.sleep(2)
    leader = next(it.node for it in (await reports_by_node(ENDPOINTS)).values() if it.leads)
    here, other = (name for name in NAMES if name != leader)
    world.partition(["scenario"], [leader, other])
    assert leader in await reports_by_node([f"{here}:7001"])
    answers = await find_target([here, leader]).replicas()
    assert [it.endpoint for it in answers] == [here, leader, f"{other}:7001"]
    assert [it.report and it.report.role for it in answers] == ["follower", "leader", None]
    found = diagnose(await find_target([f"{here}:7001"]).replicas())
    assert [(it.code, it.problem.split()[0]) for it in found] == [
        (FindingCode.MISSING_REPLICA, other)
    ]
    await reconfigure(f"{here}:7001", Reconfigure(MemberAction.LEAD, here))
    assert (await status(f"{here}:7001")).leads
