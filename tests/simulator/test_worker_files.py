"""A worker's file runs unchanged on simulated hosts, although its client names no store."""

import asyncio
import runpy
from pathlib import Path

from quorate import AsyncClient
from support.simulator import World, simulate, start_service

WORKER = """
import asyncio
import quorate

client = quorate.AsyncClient()

@client.singleton("mailer", ttl=5)
async def mailer():
    await asyncio.Event().wait()
"""


def test_another_worker_takes_over_from_a_paused_one(tmp_path: Path) -> None:
    file = tmp_path / "worker.py"
    file.write_text(WORKER)

    async def worker() -> None:
        await runpy.run_path(str(file))["client"].run()

    async def active_host(client: AsyncClient) -> str:
        return next(entry.holder.host for entry in await client.locks() if entry.lock == "mailer")

    async def scenario(world: World) -> None:
        endpoints = start_service(world)
        for name in ("a", "b"):
            world.host(name).run(worker)
        async with AsyncClient(endpoints) as client:
            await asyncio.sleep(2)
            former = await active_host(client)
            world.host(former).pause()
            await asyncio.sleep(6)
            assert await active_host(client) != former

    simulate(scenario, seeds=1)
