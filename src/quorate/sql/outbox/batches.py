"""Statements on many rows, so that a distant database costs a round trip for each batch."""

from collections.abc import Iterator, Sequence

from quorate.sql.connection import Row, SqlConnection
from quorate.sql.drivers import Dialect

ROWS_MAX = 100
"""The maximum number of rows in one statement."""
CHARACTERS_MAX = 1 << 20
"""The most text in an INSERT of several rows. MariaDB rejects a statement of over 16 MiB."""


class RowBatches:
    """The rows of a table of messages, selected by the values of a unique column.

    Args:
        sql: The connection.
        table: The name of the table.
        column: The name of the unique column.
        index: The name that MySQL gives to the index of that column.
    """

    def __init__(self, sql: SqlConnection, table: str, column: str, *, index: str) -> None:
        self._sql = sql
        self._table = table
        self._column = column
        self._is_mysql = sql.dialect is Dialect.MYSQL
        # If a batch is most of the table, InnoDB prefers a scan. That would wait for the
        # uncommitted row of any slow sender, and so stop the deliveries of all keys. The hint rules
        # out a scan of the table, and a condition on a column outside the index rules out one of
        # the index.
        self._source = f"{table} FORCE INDEX ({index})" if self._is_mysql else table
        self._unindexed = " AND created >= 0" if self._is_mysql else ""

    async def select(self, columns: str, values: Sequence[str], suffix: str = "") -> list[Row]:
        """Return the rows in any order. `suffix` follows the condition of the query."""
        rows = []
        for where, batch in self._conditions(values):
            query = f"SELECT {columns} FROM {self._source} {where}{suffix}"
            rows += await self._sql.fetch(query, *batch)
        return rows

    async def update(self, changes: str, values: Sequence[object], *parameters: object) -> None:
        """Apply the assignments in `changes`, to which the parameters belong."""
        for where, batch in self._conditions(values):
            update = f"UPDATE {self._source} SET {changes} {where}"
            await self._sql.execute(update, *parameters, *batch)

    async def delete(self, values: Sequence[str]) -> None:
        """Delete the rows."""
        # MySQL accepts a hint only in the form of DELETE that names its target.
        delete = f"DELETE {self._table}" if self._is_mysql else "DELETE"
        for where, batch in self._conditions(values):
            await self._sql.execute(f"{delete} FROM {self._source} {where}", *batch)

    async def insert(self, columns: str, rows: Sequence[Row]) -> None:
        """Insert rows, which the database numbers in this order."""
        for batch in _limited(rows):
            tuples = ", ".join(map(_placeholders, batch))
            insert = f"INSERT INTO {self._table} ({columns}) VALUES {tuples}"
            await self._sql.execute(insert, *(value for row in batch for value in row))

    def _conditions(self, values: Sequence[object]) -> Iterator[tuple[str, Sequence[object]]]:
        for start in range(0, len(values), ROWS_MAX):
            batch = values[start : start + ROWS_MAX]
            yield f"WHERE {self._column} IN {_placeholders(batch)}{self._unindexed}", batch


def _limited(rows: Sequence[Row]) -> list[list[Row]]:
    batches: list[list[Row]] = []
    room = 0
    for row in rows:
        size = sum(len(value) for value in row if isinstance(value, str))
        if not batches or size > room or len(batches[-1]) == ROWS_MAX:
            batches.append([])
            room = CHARACTERS_MAX
        batches[-1].append(row)
        room -= size
    return batches


def _placeholders(values: Sequence[object]) -> str:
    return f"({', '.join('?' * len(values))})"
