"""A replacement for `sqlite3.connect`. SQLite itself uses the real disk and the real clock."""

import contextlib
import re
from collections.abc import Iterator
from functools import partial
from typing import Any

from support.simulator.process import Process
from support.simulator.run_state import Simulation
from support.simulator.syscalls.patches import Patch, dispatch

_TIME_OR_CHANCE = re.compile(
    r"\bcurrent_(timestamp|time|date)\b|\brandom(blob)?\s*\("
    r"|\b(date|time|datetime|julianday|unixepoch|strftime)\s*\((\s*\)|[^()]*'now')",
    re.IGNORECASE,
)


def sqlite_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield a patch for `sqlite3.connect` that tracks the connections of each simulated process.

    The connections are tracked so that a killed process leaves no database locked. The patch also
    records the uses of SQLite that bypass the simulation.
    """
    try:
        import sqlite3
    except ImportError:  # some builds of Python lack it
        return

    class Connection(sqlite3.Connection):
        """A connection that supports weak references; the base class does not."""

    real = sqlite3.connect

    def connect(process: Process, *args: Any, **options: Any) -> sqlite3.Connection:
        if len(args) < 6:  # the sixth is the factory
            options.setdefault("factory", Connection)
        database: sqlite3.Connection = real(*args, **options)
        with contextlib.suppress(TypeError):  # the program's class has no weak references
            process.files.databases.add(database)
        _, _, path = sqlite3.Cursor(database).execute("PRAGMA database_list").fetchone()
        process.files.bypassed.add(path)  # empty for a database in memory
        database.set_trace_callback(partial(_check_statement, process))
        return database

    for module in (sqlite3, sqlite3.dbapi2):
        yield module, "connect", dispatch(simulation, real, connect)


def _check_statement(process: Process, statement: str) -> None:
    if found := _TIME_OR_CHANCE.search(statement):
        what = f"SQLite takes `{found[0]}` from the real clock or from real random numbers"
        process.queue.note_bypass(process.name, what)
