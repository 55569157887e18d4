"""The SQL database, in which one row says how each hold has ended."""

import os
from contextlib import suppress
from uuid import UUID

from hall import Hold
from sqlalchemy import JSON
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column

import quorate.sql

DATABASE_URL = os.environ.get("DATABASE_URL", "sqlite+aiosqlite:///seats.db")

engine = create_async_engine(DATABASE_URL, pool_pre_ping=True)
sessions = async_sessionmaker(engine)
outbox = quorate.sql.Outbox("payments")


class Base(DeclarativeBase):
    """The tables of the service."""


class Booking(Base):
    """A hold that is paid, or that has expired. A row is never changed or deleted."""

    __tablename__ = "bookings"

    hold_id: Mapped[UUID] = mapped_column(primary_key=True)
    guest: Mapped[str]
    seats: Mapped[list[str]] = mapped_column(JSON)
    is_paid: Mapped[bool]


async def book(hold: Hold, *, is_paid: bool) -> None:
    """Save a hold as paid or as expired, unless it already has a booking."""
    # If a guest pays just as the hold expires, the primary key lets only one of the two commit.
    with suppress(IntegrityError):
        async with sessions.begin() as session:
            session.add(
                Booking(hold_id=hold.id, guest=hold.guest, seats=hold.seats, is_paid=is_paid)
            )
            if is_paid:
                await outbox.send(session, hold.id)


async def find_booking(hold_id: UUID) -> Booking | None:
    """Return the booking of a hold, if it has one."""
    async with sessions() as session:
        return await session.get(Booking, hold_id)
