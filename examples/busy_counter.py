"""A counter that several processes increment at once, as a replicated state machine.

Run `python examples/busy_counter.py`. Each run adds 400 to the counter. Commands of a state machine
never conflict, so the processes do not take turns. docs/guides/state-machines.md has the rules.
"""

import multiprocessing

import quorate

PROCESSES = 4
VISITS = 100


class Counter:
    """A number that grows. A command is the amount to add, in decimal digits."""

    def __init__(self) -> None:
        self.total = 0

    def apply(self, command: bytes) -> bytes:
        """Add an amount, and return the new total."""
        if not (command.isdigit() and len(command) <= 18):
            return b"invalid"  # an exception would stop every copy
        self.total += int(command)
        return b"%d" % self.total

    def snapshot(self) -> bytes:
        """Encode the whole state."""
        return b"%d" % self.total

    def restore(self, snapshot: bytes) -> None:
        """Replace the whole state."""
        self.total = int(snapshot)


def count_visits(count: int) -> list[int]:
    """Increment the counter, and return the total after each increment."""
    with quorate.Client() as client, client.state_machine("visits", Counter()) as visits:
        return [int(visits.submit(b"1")) for _ in range(count)]


def main() -> None:
    with multiprocessing.Pool(PROCESSES) as pool:
        results = pool.map(count_visits, [VISITS] * PROCESSES)
    numbers = {number for result in results for number in result}
    print(f"{PROCESSES} processes got {len(numbers)} different numbers.")
    with quorate.Client() as client, client.state_machine("visits", Counter()) as visits:
        print("The total is", visits.read(lambda counter: counter.total))


if __name__ == "__main__":
    main()
