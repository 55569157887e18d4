"""The exceptions of two-phase commit. Each tells the caller the outcome of the transaction."""

from quorate._util.exports import exported_by
from quorate.errors import QuorateError


@exported_by("quorate.sql")
class Aborted(QuorateError):
    """No database has committed this transaction, and none ever will. It is safe to retry.

    If a function decorated with `Coordinator.retrying` raises this error, all attempts of that call
    were aborted. The error says nothing about other calls with the same idempotency key: if one of
    those has raised `InDoubt`, that call is still in doubt.
    """


@exported_by("quorate.sql")
class DatabaseUnsuitable(Aborted):
    """A database, participant, connection or statement cannot be used in two-phase commit.

    The transaction is aborted, and retrying will not help. The message says what to change.
    """


@exported_by("quorate.sql")
class ParticipantError(QuorateError):
    """A method of a `Participant` has raised an exception, which is the `__cause__` of this one.

    `Coordinator.install`, `in_doubt` and `resolve` raise this error. A transaction never does.
    """


@exported_by("quorate.sql")
class InDoubt(QuorateError):
    """The outcome is not known yet. Either all databases will commit, or none will.

    If the transaction has an idempotency key, retry it with the same key. For such a transaction,
    this error can also mean that another call with the same key has not ended yet. Without a key,
    call `Coordinator.outcome` later. That method cannot determine the outcome if the transaction
    wrote to only one database, because the store has no record of such transactions.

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


@exported_by("quorate.sql")
class HeuristicMixed(QuorateError):
    """The transaction is committed, but one database has lost its branch. Do not retry it.

    This happens if someone rolls back a prepared branch by hand, or if the database is restored or
    fails over to a replica that was behind. An operator must compare the databases and repair the
    data. The name is the one that XA and JTA use for this outcome.

    Args:
        id: The id of the transaction.
        database: The name of the database.

    Attributes:
        id: The id of the transaction.
        database: The name of the database in which the transaction's changes are missing.
    """

    def __init__(self, id: str, database: str) -> None:
        super().__init__(id, database)
        self.id = id
        self.database = database

    def __str__(self) -> str:
        return (
            f"transaction {self.id} is committed, but database {self.database!r} has lost its "
            "branch; compare the databases, and do not retry the transaction"
        )
