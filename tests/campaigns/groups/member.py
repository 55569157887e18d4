"""One member of the live campaign. It writes all that it sends and reads into its own journal."""

import enum
import itertools
import os
import sys
import threading
import time
from pathlib import Path

import quorate

GROUP = "live"
BURST = 20
THINK_S = 0.02
PADDING = bytes(200)


class Entry(enum.StrEnum):
    """The first word of a line in a journal."""

    VIEW = enum.auto()
    MESSAGE = enum.auto()
    EXCLUDED = enum.auto()
    SENT = enum.auto()
    REJECTED = enum.auto()
    UNKNOWN = enum.auto()


def main(where: str, directory: str, ttl_s: str) -> None:
    """Send until the file `stop` exists, and read until the process is killed."""
    pid = os.getpid()
    journal = os.open(f"{directory}/{pid}.journal", os.O_CREAT | os.O_WRONLY | os.O_APPEND)

    def record(*words: object) -> None:
        os.write(journal, f"{' '.join(map(str, words))}\n".encode())

    def send() -> None:
        for first in itertools.count(0, BURST):
            if Path(directory, "stop").exists():
                return Path(directory, f"{pid}.stopped").touch()
            try:
                group.send(*((first + offset, PADDING) for offset in range(BURST)))
                record(Entry.SENT, pid, first)
            except quorate.RequestFailed:
                record(Entry.REJECTED, pid, first)
            except quorate.OutcomeUnknown:
                record(Entry.UNKNOWN, pid, first)
            time.sleep(THINK_S)

    with (
        quorate.Client(where, timeout=60) as client,
        client.join_group(GROUP, pid, messages=tuple[int, bytes], ttl=float(ttl_s)) as group,
    ):
        threading.Thread(target=send, daemon=True).start()
        for event in group:
            match event:
                case quorate.GroupMessage(sender, (number, _)):
                    record(Entry.MESSAGE, sender.info, number)
                case quorate.GroupView(members):
                    record(Entry.VIEW, event.id, *(member.info for member in members))
                case quorate.Excluded():
                    record(Entry.EXCLUDED)


if __name__ == "__main__":
    main(*sys.argv[1:])
