"""Game rooms with passwords. Each room is a replicated object."""

import secrets
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field

from fastapi import FastAPI, HTTPException, Request
from fastapi.responses import JSONResponse

import quorate


class Rejected(Exception):
    """A guest may not join a room."""


@dataclass
class Room:
    """A room that admits guests who know its password, until all seats are taken."""

    password: str
    seats: int
    guests: list[str] = field(default_factory=list)

    @quorate.command
    def join(self, guest: str, password: str) -> list[str]:
        """Give a guest a seat, and return all guests. Joining again changes nothing."""
        if not secrets.compare_digest(password.encode(), self.password.encode()):
            raise Rejected("the password is wrong")
        if guest not in self.guests:
            if len(self.guests) >= self.seats:
                raise Rejected("the room is full")
            self.guests.append(guest)
        return self.guests


@dataclass
class Visit:
    """A guest's request to join a room."""

    guest: str
    password: str


client = quorate.AsyncClient()


@asynccontextmanager
async def lifespan(_: FastAPI) -> AsyncIterator[None]:
    """Close the client after the last request."""
    async with client:
        yield


app = FastAPI(lifespan=lifespan)


@app.exception_handler(quorate.ObjectNotFound)
async def not_found(_request: Request, _error: Exception) -> JSONResponse:
    """Respond to a request for a room that was never created, or was deleted."""
    return JSONResponse({"detail": "there is no such room"}, 404)


@app.exception_handler(quorate.OperationalError)
async def not_confirmed(_request: Request, _error: Exception) -> JSONResponse:
    """Respond to a request that the store has not confirmed."""
    return JSONResponse({"detail": "not confirmed; repeat the request"}, 503)


@app.get("/rooms")
async def list_rooms() -> list[str]:
    """List the names of all rooms."""
    return [name.removeprefix("rooms/") for name in await client.list_objects("rooms/")]


@app.put("/rooms/{name}", status_code=201)
async def create_room(name: str, room: Room) -> None:
    """Create a room, unless its name is taken."""
    if not await client.create_object(f"rooms/{name}", room):
        raise HTTPException(409, "the room already exists")


@app.post("/rooms/{name}/guests")
async def join_room(name: str, visit: Visit) -> list[str]:
    """Join a room, and return its guests."""
    async with client.replicated(f"rooms/{name}", Room, create=False) as room:
        try:
            return await room.call(Room.join, visit.guest, visit.password)
        except Rejected as error:
            raise HTTPException(403, str(error)) from None


@app.get("/rooms/{name}/guests")
async def list_guests(name: str) -> list[str]:
    """List the guests of a room."""
    async with client.replicated(f"rooms/{name}", Room, create=False) as room:
        return await room.read(lambda state: state.guests)


@app.delete("/rooms/{name}", status_code=204)
async def delete_room(name: str) -> None:
    """Delete a room, if it exists."""
    await client.delete_object(f"rooms/{name}")
