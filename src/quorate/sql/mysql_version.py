"""Tells MySQL from MariaDB. They share their drivers and most of their SQL, but not all of it."""

import re
from dataclasses import dataclass

MYSQL_MIN = 8, 4
"""The oldest supported series of MySQL."""


@dataclass(frozen=True)
class MySqlVersion:
    """The version of a MySQL or MariaDB server.

    Attributes:
        text: The result of `VERSION()`, or the version in the server's greeting.
    """

    text: str

    @property
    def is_mariadb(self) -> bool:
        """Whether the server is MariaDB. Any other server is taken for MySQL."""
        return "MariaDB" in self.text

    @property
    def release(self) -> tuple[int, ...]:
        """The major, minor and patch numbers."""
        return tuple(map(int, re.findall(r"\d+", self.text)[:3]))

    @property
    def is_old_mysql(self) -> bool:
        """Whether the server is a MySQL that is too old for every feature."""
        return not self.is_mariadb and self.release < MYSQL_MIN

    @property
    def idle_timeout(self) -> str:
        """The session variable that makes the server roll back an idle transaction, in seconds.

        MySQL has no timeout for transactions alone. Its `wait_timeout` also closes a connection
        that is idle between transactions, so it must be restored when the transaction ends.
        """
        return "idle_transaction_timeout" if self.is_mariadb else "wait_timeout"
