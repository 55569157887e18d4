"""Workers that number the rows of a ledger under a lock, and record when they held the lock.

The ledger is an SQLite file, so it loses nothing when PostgreSQL does. Times are those of the
host's monotonic clock, which all processes share.
"""

import itertools
import random
import sqlite3
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from quorate import Client, Lock, ServiceError, create_fence, fence
from support.servers.process import Process
from support.waiting import HANG_S

TABLES = """
PRAGMA journal_mode = WAL;
CREATE TABLE IF NOT EXISTS ledger (number INT, worker TEXT, token INT);
CREATE TABLE IF NOT EXISTS holds (worker TEXT, token INT, began_s REAL, ended_s REAL);
"""
STEP_S = 0.05


class Hold(NamedTuple):
    """A time during which a worker believed that it held the lock."""

    worker: str
    token: int
    began_s: float
    ended_s: float


class Damage(NamedTuple):
    """How often each promise of a lock was broken."""

    overlapping_holds: int = 0
    repeated_tokens: int = 0
    falling_tokens: int = 0
    doubled_rows: int = 0


class Ledger:
    """The file that the workers and the test share."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._sql = sqlite3.connect(path, timeout=HANG_S)
        self._sql.executescript("PRAGMA synchronous = OFF;" + TABLES)
        with self._sql:
            create_fence(self._sql)

    def close(self) -> None:
        """Close the file."""
        self._sql.close()

    def process(self, where: str, name: str, ttl_s: float) -> Process:
        """A process that calls `hold_once` again and again."""
        code = f"from {__name__} import main\nmain()"
        words = [str(self.path), where, name, str(ttl_s)]
        log = self.path.with_name(f"{self.path.stem}-{name}.log")
        return Process([sys.executable, "-c", code, *words], log, cwd=Path(__file__).parents[2])

    def holds(self) -> list[Hold]:
        """All holds, in the order of their beginnings."""
        return [Hold(*row) for row in self._sql.execute("SELECT * FROM holds ORDER BY began_s")]

    def writers_since(self, time_s: float) -> set[str]:
        """The workers that have posted a row in a hold that began after this time."""
        query = "SELECT worker FROM ledger JOIN holds USING (worker, token) WHERE began_s > ?"
        return {worker for (worker,) in self._sql.execute(query, (time_s,))}

    def damage(self) -> Damage:
        """Compare all holds and rows."""
        holds = self.holds()
        pairs = list(itertools.pairwise(holds))
        query = "SELECT count(*) - count(DISTINCT number) FROM ledger"
        return Damage(
            overlapping_holds=sum(later.began_s < earlier.ended_s for earlier, later in pairs),
            repeated_tokens=len(holds) - len({hold.token for hold in holds}),
            falling_tokens=sum(later.token < earlier.token for earlier, later in pairs),
            doubled_rows=self._sql.execute(query).fetchall()[0][0],
        )

    def while_held(self, lock: Lock, worker: str) -> Iterator[None]:
        """Yield for as long as a lock is held, and record that time."""
        # A pause can come between any two lines. So the beginning is read after the lock was
        # acquired, and each end before the check that it is still held: the recorded time is never
        # longer than the true one.
        began_s = now_s = time.monotonic()
        row = None
        while lock.held:
            with self._sql:
                row = self._sql.execute(
                    "REPLACE INTO holds (rowid, worker, token, began_s, ended_s) "
                    "VALUES (?, ?, ?, ?, ?)",
                    (row, worker, lock.token, began_s, now_s),
                ).lastrowid
            yield
            now_s = time.monotonic()

    def next_number(self, lock: Lock) -> int:
        """The number of the next row. Raises Fenced."""
        with self._sql:
            fence(self._sql, lock)
            return self._sql.execute("SELECT ifnull(max(number), 0) + 1 FROM ledger").fetchall()[0][
                0
            ]

    def post(self, lock: Lock, number: int, worker: str) -> None:
        """Add a row. Raises Fenced."""
        with self._sql:
            fence(self._sql, lock)
            self._sql.execute("INSERT INTO ledger VALUES (?, ?, ?)", (number, worker, lock.token))


def hold_once(ledger: Ledger, client: Client, name: str, ttl_s: float) -> None:
    """Take the lock, and post a few rows. Raises ServiceError."""
    with client.lock("ledger", ttl=ttl_s) as lock:
        for _ in itertools.islice(ledger.while_held(lock, name), random.randint(2, 6)):
            number = ledger.next_number(lock)
            time.sleep(STEP_S)
            ledger.post(lock, number, name)


def main() -> None:
    """Run the process that `Ledger.process` describes."""
    path, where, name, ttl_s = sys.argv[1:]
    ledger, client = Ledger(Path(path)), Client(where, timeout=HANG_S)
    while True:
        try:
            hold_once(ledger, client, name, float(ttl_s))
        except ServiceError as error:
            print(repr(error), flush=True)
            time.sleep(STEP_S)
