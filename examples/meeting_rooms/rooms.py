"""Book a meeting room, with or without a connection to the office."""

import argparse
import contextlib
from collections.abc import MutableMapping
from dataclasses import dataclass, field

import quorate


@dataclass
class Room:
    booked: MutableMapping[int, str] = field(default_factory=dict)

    @quorate.command
    def book(self, who: str, hours: list[int]) -> int | None:
        """Take the first free hour. This is Bayou's dependency check and its merge procedure."""
        for hour in hours:
            if hour not in self.booked:
                self.booked[hour] = who
                return hour
        return None


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("who")
    parser.add_argument("hours", type=int, nargs="*", help="in the order of preference")
    parser.add_argument("--wait", type=float, default=2, help="seconds to wait for the office")
    given = parser.parse_args()

    with (
        quorate.Client() as client,
        client.replicated("room", Room, offline_directory=f"{given.who}.laptop") as room,
    ):
        if given.hours:
            room.call_tentative(Room.book, given.who, given.hours)
        if calls := room.tentative_calls():
            with contextlib.suppress(TimeoutError):
                room.wait_committed(calls[-1].number, wait=given.wait)
        for call in room.tentative_calls():
            hour = "no hour is free" if call.result() is None else f"{call.result()}:00"
            print(
                f"booking {call.number}: {hour} ({'final' if call.is_committed else 'tentative'})"
            )
            if call.is_committed:
                room.forget_calls(call.number)
        print("calendar:", room.read_tentative(lambda state: state.booked))


if __name__ == "__main__":
    main()
