"""Sells tickets from an object alone, and streams each sale. `deployment` runs this service."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Annotated

from fastapi import FastAPI, Header, HTTPException, Path
from fastapi.responses import StreamingResponse
from hall import ROWS, Hall, NotAvailable, Order, Ticket

import quorate

client = quorate.AsyncClient()
hall = client.replicated("concert", Hall)


@asynccontextmanager
async def lifespan(_: FastAPI) -> AsyncIterator[None]:
    """Load the hall before the first request, and close it after the last."""
    async with client, hall:
        yield


app = FastAPI(lifespan=lifespan)


@app.get("/rows/{row}")
async def free_seats(row: Annotated[int, Path(ge=1, le=ROWS)]) -> list[str]:
    """List the free seats of a row, as of all orders that any worker has confirmed."""
    return await hall.read(Hall.free_seats, row)


@app.post("/orders")
async def reserve(
    order: Order, idempotency_key: Annotated[str, Header(min_length=1, max_length=255)]
) -> Ticket:
    """Reserve seats. A repeated request with the same key gets the same ticket."""
    try:
        return await hall.call_idempotent(idempotency_key, Hall.reserve, order)
    except NotAvailable as error:
        raise HTTPException(409, str(error)) from None
    except quorate.Unavailable, quorate.OutcomeUnknown:
        raise HTTPException(503, "not confirmed; repeat the request with the same key") from None


@app.get("/feed")
async def feed() -> StreamingResponse:
    """Send the guest of each reserved seat, and then each new one, as server-sent events."""

    async def events() -> AsyncIterator[str]:
        async with hall.changes() as changes:
            async for change in changes:
                if change.state is not None:
                    yield event("all", dict(change.state.tickets))
                if "tickets" in change.fields:
                    yield event("all", change.fields["tickets"])
                if "tickets" in change.items:
                    yield event("sold", change.items["tickets"])

    return StreamingResponse(events(), media_type="text/event-stream")


def event(name: str, tickets: dict[str, Ticket]) -> str:
    """Format one server-sent event."""
    guests = {seat: ticket.guest for seat, ticket in tickets.items()}
    return f"event: {name}\ndata: {json.dumps(guests)}\n\n"
