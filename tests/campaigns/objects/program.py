"""A process of the live run: `python -m campaigns.objects.program WHERE FOLDER NUMBER`."""

import asyncio
import sys
import time
from pathlib import Path

import msgspec

from campaigns.objects.oracle import Record, Subject
from campaigns.objects.workload import Program, small_scale

THINK_S = 0.5
TIMEOUT_S = 3.0
JOURNAL_FILE = "journal"
STOP_FILE = "stop"


async def main(where: str, folder: Path, number: int) -> None:
    """Append records and the names of counted events to the journal, until the stop file exists."""
    with open(folder / JOURNAL_FILE, "ab", buffering=0) as file:

        def write(line: Record | str) -> None:
            file.write(msgspec.json.encode(line) + b"\n")

        programs = [
            Program(
                subject,
                is_new=number % 2 == 1,
                directory=lambda: folder / f"calls{number}",
                now=time.monotonic_ns,
                record=write,
                think_s=THINK_S,
                should_stop=(folder / STOP_FILE).exists,
            )
            for subject in Subject
        ]
        with small_scale(4000, write):
            await asyncio.gather(*(program.run(where, TIMEOUT_S) for program in programs))


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], Path(sys.argv[2]), int(sys.argv[3])))
