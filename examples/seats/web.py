"""The web service: `uvicorn web:app --workers 3`."""

import logging
import math
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Annotated
from uuid import UUID

import sqlalchemy.exc
from bookings import book, engine, find_booking
from fastapi import FastAPI, Header, HTTPException, Path, Request
from fastapi.responses import JSONResponse
from hall import ROWS, Hall, Hold, NotAvailable, Order
from jobs import client, flags, hall

import quorate

ORDERS_PER_MINUTE = 5
log = logging.getLogger(__name__)


@asynccontextmanager
async def lifespan(_: FastAPI) -> AsyncIterator[None]:
    """Run the jobs while this worker serves requests."""
    async with client.lifespan():
        yield
    await engine.dispose()


app = FastAPI(lifespan=lifespan)


@app.exception_handler(quorate.OperationalError)
@app.exception_handler(sqlalchemy.exc.OperationalError)
@app.exception_handler(sqlalchemy.exc.TimeoutError)
async def try_again(request: Request, error: Exception) -> JSONResponse:
    """Respond to an outage of the store or the database. Each request is safe to repeat."""
    log.warning("%s failed: %s", request.url.path, error)
    return JSONResponse({"detail": "please repeat the request"}, 503, {"Retry-After": "5"})


def count_order(times: list[float]) -> list[float]:
    """Add the present time to those of a guest's orders in this minute, or reject the order."""
    if len(times) >= ORDERS_PER_MINUTE:
        wait = max(1, math.ceil(times[0] + 60 - time.time()))
        raise HTTPException(429, "too many orders", {"Retry-After": str(wait)})
    return [*times, time.time()]


@app.get("/rows/{row}")
async def free_seats(row: Annotated[int, Path(ge=1, le=ROWS)]) -> list[str]:
    """List the free seats of a row."""
    return await hall.read(Hall.free_seats, row)


@app.post("/orders")
async def reserve(
    order: Order, idempotency_key: Annotated[str, Header(min_length=1, max_length=255)]
) -> Hold:
    """Hold seats. A repeated request with the same key gets the same hold."""
    if not await flags.read(lambda it: it.sales_open):
        raise HTTPException(403, "sales are closed")
    await client.update(f"orders/{order.guest}", count_order, default=list[float](), ttl=60)
    try:
        return await hall.call_idempotent(idempotency_key, Hall.reserve, order)
    except NotAvailable as error:
        raise HTTPException(409, str(error)) from None
    except quorate.KeyReused:
        raise HTTPException(422, "this Idempotency-Key belongs to another order") from None
    except quorate.ResultDiscarded:
        raise HTTPException(410, "this order was handled earlier") from None


@app.post("/holds/{hold_id}/payment")
async def pay(hold_id: UUID) -> list[str]:
    """Pay for a hold, and return its seats. A repeated request gets the same response."""
    if hold := await hall.read(lambda it: it.holds.get(hold_id)):
        await book(hold, is_paid=True)
    booking = await find_booking(hold_id)
    if booking is None:
        raise HTTPException(404, "no such hold")
    if not booking.is_paid:
        raise HTTPException(410, "the hold has expired")
    return booking.seats
