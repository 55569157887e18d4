"""A command that is sent while a copy applies the last entry of a segment."""

import asyncio
from typing import Any

import pytest

import quorate
from campaigns.objects.subjects import Machine
from quorate.recipes.state_machines import appender, snapshotter
from quorate.recipes.state_machines.follower import MachineFollower
from support.simulator import World, simulate, start_service


def test_a_command_sent_during_a_checkpoint_that_ends_a_segment_is_applied_once(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    begin_checkpoint = MachineFollower._begin_checkpoint

    async def program() -> None:
        sent: asyncio.Future[asyncio.Task[bytes]] = asyncio.get_running_loop().create_future()

        async def submit_meanwhile(follower: MachineFollower, *args: Any) -> None:
            if not sent.done():
                assert follower.position.offset == 0
                sent.set_result(asyncio.create_task(machine.submit(b"2")))
                await asyncio.sleep(0.1)
            await begin_checkpoint(follower, *args)

        monkeypatch.setattr(MachineFollower, "_begin_checkpoint", submit_meanwhile)
        async with quorate.AsyncClient() as client:
            machine = client.state_machine("numbers", Machine())
            await machine.submit(b"1")
            await (await sent)
            await asyncio.sleep(1)
            assert await machine.read(lambda it: it.state.numbers) == [1, 2]

    async def scenario(world: World) -> None:
        start_service(world, ["n1"])
        await world.host("app").run(program)

    monkeypatch.setattr(appender, "SEGMENT_S", 0)
    monkeypatch.setattr(snapshotter, "LOG_BYTES_MIN", 1)
    monkeypatch.setattr(snapshotter, "BUSY_LOG_BYTES_MIN", 1)
    simulate(scenario, seeds=1)
