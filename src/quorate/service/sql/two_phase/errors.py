"""The errors of a transaction across databases. If its block raises nothing, it is committed."""

from __future__ import annotations

from quorate.errors import QuorateError


class Aborted(QuorateError):
    """No database has committed this transaction, or ever will. It is safe to try again."""


class DatabaseUnsuitable(Aborted):
    """A database, connection or statement cannot take part, so trying again does not help.

    The message has the reason, and what to change.
    """


class InDoubt(QuorateError):
    """All databases commit or none does, but it is not yet known which.

    Ask `Coordinator.outcome` later. If the transaction has an idempotency key, just call again.

    Args:
        id: The id of the transaction.
        reason: Why the outcome is not known.

    Attributes:
        id: The id to pass to `Coordinator.outcome`.
    """

    def __init__(self, id: str, reason: str) -> None:
        super().__init__(id, reason)
        self.id = id

    def __str__(self) -> str:
        return f"transaction {self.id} is in doubt: {self.args[1]}"


class HeuristicMixed(QuorateError):
    """The transaction is committed, but a database has lost its part. Do not repeat it.

    Its branch was rolled back by hand, or the database was restored or has failed over to a replica
    that was behind. A person must compare the databases.

    Args:
        id: The id of the transaction.
        database: The name of the database.

    Attributes:
        id: The id of the transaction.
        database: The name of the database that lacks its part.
    """

    def __init__(self, id: str, database: str) -> None:
        super().__init__(id, database)
        self.id = id
        self.database = database

    def __str__(self) -> str:
        return f"transaction {self.id} is committed, but {self.database} has lost its part"
