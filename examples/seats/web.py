"""Seat reservations. Each web worker has a copy of the hall."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from fastapi import FastAPI, HTTPException
from hall import Hall, NotAvailable

import quorate

client = quorate.AsyncClient()
hall = client.replicated("concert", Hall)


@asynccontextmanager
async def lifespan(_: FastAPI) -> AsyncIterator[None]:
    """Load the hall before the first request, and close it after the last."""
    async with client, hall:
        yield


app = FastAPI(lifespan=lifespan)


@app.get("/seats")
async def free_seats() -> list[str]:
    """List the free seats, as of all reservations that any worker has confirmed."""
    return await hall.read(Hall.free_seats)


@app.put("/guests/{guest}")
async def reserve(guest: str, seats: str) -> list[str]:
    """Reserve seats, which are separated by commas."""
    wanted = seats.split(",")
    try:
        await hall.call(Hall.reserve, guest, wanted)
    except NotAvailable as error:
        raise HTTPException(409, str(error)) from None
    except (quorate.Unavailable, quorate.OutcomeUnknown):
        raise HTTPException(503, "not confirmed; repeat the request") from None
    return wanted
