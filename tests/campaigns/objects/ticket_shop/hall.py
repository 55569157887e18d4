"""The seats of a hall. These are ordinary classes, which need no store."""

from collections.abc import MutableMapping
from datetime import UTC, datetime

from pydantic import BaseModel, Field

import quorate

ROWS = 2
LETTERS = "ABCDE"


class NotAvailable(Exception):
    """A row has too few free seats."""


class Order(BaseModel):
    """A request for some seats in one row."""

    guest: str
    row: int = Field(ge=1, le=ROWS)
    count: int = Field(ge=1)


class Ticket(BaseModel):
    """The seats that one order has received."""

    guest: str
    seats: list[str]
    sold_at: datetime


class Hall(BaseModel):
    """The ticket of each reserved seat."""

    tickets: MutableMapping[str, Ticket] = {}

    @quorate.command
    def reserve(self, order: Order) -> Ticket:
        """Reserve all seats of an order, or none."""
        seats = self.free_seats(order.row)[: order.count]
        if len(seats) < order.count:
            raise NotAvailable(f"row {order.row} has only {len(seats)} free seats")
        ticket = Ticket(guest=order.guest, seats=seats, sold_at=datetime.now(UTC))
        for seat in seats:
            self.tickets[seat] = ticket.model_copy(deep=True)
        return ticket

    def free_seats(self, row: int) -> list[str]:
        """List the seats of a row that nobody has reserved."""
        return [f"{row}{letter}" for letter in LETTERS if f"{row}{letter}" not in self.tickets]
