"""How clients reach the leader, and what they do if they cannot. On simulated hosts."""

import asyncio
import os
from functools import partial
from itertools import pairwise
from typing import Any
from unittest import mock

import pytest

from quorate.client.async_client import AsyncClient
from quorate.server import replica as server
from quorate.store.api.errors import OutcomeUnknown, Unavailable, outcome_of
from quorate.store.transports.native import leader_search as search
from quorate.store.transports.native.admin import status
from quorate.store.transports.native.connection import ReplicaConnection, connect
from support.simulator import World, run_seed, simulate, start_service
from support.system.simulated import ENDPOINTS, NAMES, beside_replicas, start_replicas


def test_a_client_searches_less_often_the_longer_there_is_no_leader() -> None:
    """Each pass tries the three replicas at once. The delay between two passes grows from 0.05 s
    to 0.5 s, and varies by half of that."""
    attempts = []

    async def ask() -> None:
        async with AsyncClient(ENDPOINTS, timeout=60) as client:
            with pytest.raises(Unavailable):
                await client.get("key")

    async def refused(*_: Any, **__: Any) -> ReplicaConnection:
        attempts.append(asyncio.get_running_loop().time())
        raise ConnectionRefusedError

    async def scenario(world: World) -> None:
        await world.host("client").run(ask)

    with mock.patch.object(search, "connect", refused):
        assert run_seed(scenario, 0).error is None
    assert attempts[2] - attempts[0] < 0.01
    pauses = [after - before for before, after in pairwise(attempts[::3])]
    assert pauses[0] < 0.1
    assert 0.25 < min(pauses[-30:]) < 0.4 < 0.6 < max(pauses) < 0.76


def test_a_call_ends_with_its_timeout_although_others_may_wait_longer() -> None:
    async def ask_while_all_are_paused(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=60) as client:
            await client.put("key", "value")
            for name in NAMES:
                world.host(name).pause()
            patient = asyncio.create_task(client.get("key"))
            for timeout in (1.0, 0.02, 0.3):
                began = asyncio.get_running_loop().time()
                with pytest.raises(Unavailable):
                    await client.get("key", timeout=timeout)
                took = asyncio.get_running_loop().time() - began
                assert timeout <= took < timeout + 0.02
            for name in NAMES:
                world.host(name).resume()
            assert await patient

    beside_replicas(ask_while_all_are_paused, seeds=3)


@pytest.mark.nightly("requests", "answers")
@pytest.mark.parametrize("cut", ["both ways", "requests", "answers", "refused"])
def test_a_client_that_cannot_reach_the_leader_goes_through_another_replica(
    cut: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The others still reach the leader, and so keep it. `refused`: a firewall refuses connections,
    or only replicas can resolve the leader's name."""

    async def write(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=4) as client:
            await client.put("key", "0")
            leader = (await status(ENDPOINTS[0])).leader
            if cut == "refused":
                monkeypatch.setattr(search, "connect", partial(refuse, leader))
                world.link("client", leader).reset_connections()
            else:
                ends = (leader, "client") if cut == "answers" else ("client", leader)
                world.link(*ends).partition(one_way=cut != "both ways")
            with mock.patch.object(search, "connect", wraps=search.connect) as attempts:
                for number in range(1, 100):
                    await client.put("key", str(number))
                item = await client.get("key")
        assert item is not None
        assert item.value == b"99"
        assert 0 < attempts.call_count < 10
        other = next(name for name in NAMES if name != leader)
        assert (await status(f"{other}:7001")).leader == leader

    async def refuse(
        leader: str, received: Any, where: Any, *how: Any, **more: Any
    ) -> ReplicaConnection:
        if where[0] == leader:
            raise ConnectionRefusedError
        return await connect(received, where, *how, **more)

    async def scenario(world: World) -> None:
        start_replicas(world)
        await world.host("client").run(write, world)

    simulate(scenario, seeds=3 if cut != "refused" else 1)


async def relayed_to_leader(world: World, client: AsyncClient) -> str:
    """Cut a client off from the leader, which it then reaches through another replica."""
    await client.put("key", "0")
    leader = (await status(ENDPOINTS[0])).leader
    world.link("client", leader).partition()
    await client.put("key", "1")
    return leader


def test_a_crowd_of_idle_connections_does_not_affect_others(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The oldest are closed. A client that is relayed to the leader counts as two."""
    monkeypatch.setattr(server, "raise_file_limit", lambda: 36)

    async def write(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=4) as client:
            leader = await relayed_to_leader(world, client)
            idle = [await asyncio.open_connection(n, 7001) for _ in range(30) for n in NAMES
                    if n != leader]  # fmt: skip
            await client.put("key", "2")
            reports = [await status(f"{name}:7001") for name in NAMES if name != leader]
            assert sorted(report.clients for report in reports) == [9, 10]
            for _, writer in idle:
                writer.close()

    beside_replicas(write, seeds=3)


def test_a_client_that_is_relayed_to_the_leader_is_not_idle(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(server, "raise_file_limit", lambda: 36)
    relayed = mock.AsyncMock(side_effect=ReplicaConnection.request_relay)

    async def write(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=4) as client:
            leader = await relayed_to_leader(world, client)
            began, idle = relayed.await_count, []
            for _ in range(20):
                idle += [await asyncio.open_connection(n, 7001) for n in NAMES if n != leader]
                await client.put("key", "2")
            for _, writer in idle:
                writer.close()
            assert relayed.await_count == began

    with mock.patch.object(ReplicaConnection, "request_relay", lambda *args: relayed(*args)):
        beside_replicas(write, seeds=1)


def test_resolving_an_unknown_outcome_ends_if_no_replica_responds() -> None:
    async def scenario(world: World) -> None:
        start_replicas(world)
        async with AsyncClient(ENDPOINTS) as client:
            await client.put("key", "0")
            for name in NAMES:
                world.host(name).pause()
            with pytest.raises(OutcomeUnknown) as caught:
                await client.put("key", "1")
            with pytest.raises(OutcomeUnknown, match="unknown"):
                await asyncio.wait_for(outcome_of(caught.value, 5), 60)

    simulate(scenario, seeds=1)


def test_a_program_that_names_no_cluster_uses_the_simulated_one() -> None:
    environment = dict(os.environ)

    async def program(where: str | None) -> int:
        async with AsyncClient(where) as client:
            return await client.put("colour", "green")

    async def scenario(world: World) -> None:
        start_service(world, ("one",))
        assert await world.host("app").run(program, None) == 1
        with pytest.raises(Unavailable, match="Unix"):
            await world.host("app").run(program, "./folder")  # no real process is started

    simulate(scenario, seeds=1)
    assert os.environ == environment
