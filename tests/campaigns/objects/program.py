"""A process of the live run: `python -m campaigns.objects.program WHERE JOURNAL STOP_FILE`."""

import asyncio
import sys
import time
from pathlib import Path

import msgspec

from campaigns.objects.workload import Program, Record, small_scale

THINK_S = 0.2
TIMEOUT_S = 3.0


def main(where: str, journal: str, stop_file: str) -> None:
    """Append records and the names of counted events to the journal, until the stop file exists."""
    with open(journal, "ab", buffering=0) as file:

        def write(line: Record | str) -> None:
            file.write(msgspec.json.encode(line) + b"\n")

        with small_scale(4000, write):
            program = Program(time.monotonic_ns, write, THINK_S, Path(stop_file).exists)
            asyncio.run(program.run(where, TIMEOUT_S))


if __name__ == "__main__":
    main(*sys.argv[1:])
