"""The state that all workers share. These are ordinary classes, which need no store."""

from collections.abc import MutableMapping
from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

from pydantic import BaseModel, Field

import quorate

ROWS = 8
LETTERS = "ABCDE"
TIME_TO_PAY = timedelta(minutes=1)


class NotAvailable(Exception):
    """A row has too few free seats."""


class Order(BaseModel):
    """A request for some seats in one row."""

    guest: str = Field(pattern=r"^[\w .'@-]{1,100}$")
    row: int = Field(ge=1, le=ROWS)
    count: int = Field(ge=1)


class Hold(BaseModel):
    """Seats that are kept for a guest who has yet to pay."""

    id: UUID
    guest: str
    seats: list[str]
    pay_by: datetime


class Hall(BaseModel):
    """The seats that are taken, each with the id of its hold, and the holds that are open."""

    taken: MutableMapping[str, UUID] = {}
    holds: MutableMapping[UUID, Hold] = {}

    @quorate.command
    def reserve(self, order: Order) -> Hold:
        """Hold all seats of an order, or none."""
        seats = self.free_seats(order.row)[: order.count]
        if len(seats) < order.count:
            raise NotAvailable(f"row {order.row} has only {len(seats)} free seats")
        pay_by = datetime.now(UTC) + TIME_TO_PAY
        hold = Hold(id=uuid4(), guest=order.guest, seats=seats, pay_by=pay_by)
        self.holds[hold.id] = hold
        for seat in seats:
            self.taken[seat] = hold.id
        return hold

    @quorate.command
    def confirm(self, hold_id: UUID) -> None:
        """Close a hold that is paid. Its seats stay taken."""
        del self.holds[hold_id]

    @quorate.command
    def release(self, hold_id: UUID) -> None:
        """Close a hold that has expired, and free its seats. A second call does nothing."""
        if hold := self.holds.pop(hold_id, None):
            for seat in hold.seats:
                del self.taken[seat]

    def free_seats(self, row: int) -> list[str]:
        """List the seats of a row that are neither held nor sold."""
        return [f"{row}{letter}" for letter in LETTERS if f"{row}{letter}" not in self.taken]

    def overdue(self) -> list[Hold]:
        """List the open holds whose time to pay is over."""
        return [hold for hold in self.holds.values() if hold.pay_by <= datetime.now(UTC)]


class Flags(BaseModel):
    """The switches for an operator."""

    sales_open: bool = True

    @quorate.command
    def set_sales_open(self, is_open: bool) -> None:
        """Accept or reject new orders."""
        self.sales_open = is_open
