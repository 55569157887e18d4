"""Finds messages that no relay will deliver. Only their database knows of them."""

from collections.abc import Iterable

from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.recipes.jobs.status import JobStatus
from quorate.recipes.locks.fencing.tokens import storage_name
from quorate.sql.connection import run_blocking
from quorate.sql.outbox.catalog import count_messages, display_name
from quorate.sql.outbox.relay_connection import RelayConnection
from quorate.sql.outbox.schema import is_missing_table
from quorate.sql.sources import connector

IDLE_S = 60


def examine_outboxes(database: str, jobs: Iterable[JobStatus], namespace: str) -> list[Finding]:
    """Report each outbox of a database that has messages, and no singleton of its name."""

    async def count() -> dict[str, int]:
        connect = connector(database, wrapped=True)
        async with RelayConnection.open(connect, is_async=False, idle_s=IDLE_S) as connection:
            return await count_messages(connection.sql, namespace)

    try:
        counts = run_blocking(count())
    except Exception as error:
        if is_missing_table(error):
            return []
        # The text of a driver's error may quote a password.
        problem = f"the database of the outboxes could not be checked: {type(error).__name__}"
        remedy = "`quorate outbox list` shows the error"
        return [Finding(FindingCode.OUTBOXES_UNAVAILABLE, problem, remedy)]
    relayed = {storage_name(job.name) for job in jobs if not job.schedule}
    return [
        Finding(
            FindingCode.OUTBOX_WITHOUT_RELAY,
            f"outbox {display_name(stored)!r} has {number:,} message(s), "
            "but no relay in this store",
            "check the name of the outbox, and start a worker that has a handler with "
            "`@outbox.relay`; or remove the messages with `quorate outbox discard`",
        )
        for stored, number in counts.items()
        if stored not in relayed
    ]
