"""The seats of a hall. This is an ordinary class, which needs no store."""

from dataclasses import dataclass, field

import quorate

SEATS = [f"{row}{number}" for row in "AB" for number in range(1, 6)]


class NotAvailable(Exception):
    """A seat is taken, or does not exist."""


@dataclass
class Hall:
    """The guest of each reserved seat."""

    guests: dict[str, str] = field(default_factory=dict)

    @quorate.command
    def reserve(self, guest: str, seats: list[str]) -> None:
        """Reserve all of these seats, or none. Repeating this is harmless."""
        for seat in seats:
            if seat not in SEATS or self.guests.get(seat, guest) != guest:
                raise NotAvailable(f"{seat} is not available")
        for seat in seats:
            self.guests[seat] = guest

    def free_seats(self) -> list[str]:
        """The seats that nobody has reserved."""
        return [seat for seat in SEATS if seat not in self.guests]
