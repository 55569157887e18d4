"""The web service of the render farm, with a rate limit and a quota for each user."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Annotated

from farm import Board, QuotaUsedUp, Task
from fastapi import Body, FastAPI, Header, HTTPException

import quorate

REQUESTS_PER_MINUTE = 30
Name = Annotated[str, Body(min_length=1, max_length=100)]

client = quorate.AsyncClient()
board = client.replicated("board", Board)


@asynccontextmanager
async def lifespan(_: FastAPI) -> AsyncIterator[None]:
    """Load the board before the first request, and close it after the last."""
    async with client, board:
        yield


app = FastAPI(lifespan=lifespan)


def count_request(requests: int) -> int:
    """Count a request of this minute, or refuse it."""
    if requests >= REQUESTS_PER_MINUTE:
        raise HTTPException(429, "too many requests; try again in a minute")
    return requests + 1


@app.post("/tasks")
async def submit(
    user: Name, scene: Name, idempotency_key: Annotated[str, Header(min_length=1, max_length=255)]
) -> str:
    """Add a task, and return its id. A repeated request with the same key gets the same id."""
    try:
        await client.update(f"requests/{user}", count_request, default=0, ttl=60)
        return await board.call_idempotent(idempotency_key, Board.submit, user, scene)
    except QuotaUsedUp as error:
        raise HTTPException(409, str(error)) from None
    except quorate.KeyReused:
        raise HTTPException(422, "this key belongs to another task; use a new key") from None
    except quorate.ResultDiscarded:
        raise HTTPException(410, "this task was added earlier; do not submit it again") from None
    except quorate.OperationalError:
        raise HTTPException(503, "not confirmed; repeat the request with the same key") from None


@app.get("/tasks/{id}")
async def show(id: str) -> Task:
    """Show a task, with its agent once it has been claimed, and its image once it is finished."""
    task = await board.read(lambda it: it.tasks.get(id))
    if task is None:
        raise HTTPException(404, "no such task")
    return task
