"""Checks whether servers accept connections: `uvicorn monitor:app --workers 4`."""

import asyncio
from datetime import timedelta

from fastapi import FastAPI
from pydantic import BaseModel, Field

import quorate

TARGETS = "monitor/targets/"
RESULTS = "monitor/results/"
INTERVAL = timedelta(minutes=1)

client = quorate.AsyncClient()
app = FastAPI(lifespan=client.lifespan)


class Target(BaseModel):
    host: str = Field(pattern=r"^[\w-]{1,63}(\.[\w-]{1,63})*$")
    port: int = Field(ge=1, le=65535)


@client.every(INTERVAL, catch_up=0, time_limit=INTERVAL)
async def check_targets() -> None:
    async with asyncio.TaskGroup() as checks:
        for item in await client.range(prefix=TARGETS):
            name = item.key.decode().removeprefix(TARGETS)
            checks.create_task(check(name, Target.model_validate_json(item.value)))


async def check(name: str, target: Target) -> None:
    try:
        async with asyncio.timeout(5):
            _, writer = await asyncio.open_connection(target.host, target.port)
    except OSError:
        result = "down"
    else:
        writer.close()
        result = "up"
    # If the checks stop, the result expires instead of going stale.
    await client.put(RESULTS + name, result, ttl=3 * INTERVAL)


@app.put("/targets/{name}", status_code=204)
async def put_target(name: str, target: Target) -> None:
    await client.put(TARGETS + name, target.model_dump_json())


@app.post("/checks", status_code=202)
async def check_now() -> None:
    await client.jobs.trigger("check_targets")


@app.get("/results")
async def results() -> dict[str, str]:
    items = await client.range(prefix=RESULTS)
    return {item.key.decode().removeprefix(RESULTS): item.value.decode() for item in items}
