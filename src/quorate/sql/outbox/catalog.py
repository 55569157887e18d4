"""Finds the outboxes that have messages in a database, for tools that are not given a name."""

import zlib
from collections import Counter
from collections.abc import Iterable

from quorate.recipes.locks.fencing.tokens import storage_name
from quorate.sql.connection import SqlConnection
from quorate.sql.fence import TABLE
from quorate.sql.outbox.schema import MESSAGES, SCHEDULED
from quorate.sql.outbox.table import NEVER

NAMESPACE_SUFFIX = ".ns"
"""Ends the name of the row in the fence's table that says which namespace relays an outbox."""


def namespace_id(namespace: str) -> int:
    """Return the number that stands for a namespace in the fence's table."""
    return zlib.crc32(namespace.encode())


def display_name(stored: str, known: Iterable[str] = ()) -> str:
    """Return the name of an outbox. The tables lack its punctuation, which is `*` if unknown."""
    readable = stored.rpartition(".")[0]
    matches = (name for name in (readable, *known) if storage_name(name) == stored)
    return next(matches, readable.replace("-", "*"))


async def count_dead(sql: SqlConnection) -> dict[str, int]:
    """Return the number of dead messages, by the stored name of their outbox."""
    return await _count(sql, f"{MESSAGES} WHERE due = {NEVER}")


async def count_messages(sql: SqlConnection, namespace: str) -> dict[str, int]:
    """Count all messages by the stored name of their outbox, unless another namespace relays it."""
    counts = Counter(await _count(sql, MESSAGES))
    counts.update(await _count(sql, f"{SCHEDULED} WHERE due < {NEVER}"))
    query = f"SELECT name FROM {TABLE} WHERE name LIKE ? AND token <> ?"
    for (row,) in await sql.fetch(query, f"%{NAMESPACE_SUFFIX}", namespace_id(namespace)):
        del counts[row.removesuffix(NAMESPACE_SUFFIX)]
    return counts


async def _count(sql: SqlConnection, rows: str) -> dict[str, int]:
    query = f"SELECT outbox, count(*) FROM {rows} GROUP BY outbox ORDER BY outbox"
    return dict(await sql.fetch(query))
