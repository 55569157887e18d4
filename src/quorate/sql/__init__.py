"""Two-phase commit across SQL databases, and the transactional outbox and inbox.

- `Coordinator` commits one transaction in several PostgreSQL, MySQL or MariaDB databases: in
  all of them, or in none. A `Participant`, such as a `FileDirectory`, commits with them.
- `Outbox` sends a message if and only if your database transaction commits. `record_once` lets
  the receiver skip a message that is delivered twice.

`quorate.fence`, which protects a database from a former holder of a lock, belongs with the locks
and is in `quorate` itself.

The modules of this package are internal. To study them, read `two_phase` first.

- `two_phase` commits a transaction in several databases, or in none.
- `outbox` sends a message if and only if a transaction commits, and deduplicates it on arrival.
- `fence` makes a database reject the transactions of a former lock holder.
- `status` publishes the backlog of `two_phase` and `outbox` in the store, for operators.

These features reach a database through one shared layer:

- `drivers` has the table of supported drivers, and what differs between them. Add a driver there.
- `connection.adapt` gives any connection, cursor or session the same interface.
- `sources` opens a connection from a URL, a Django alias, a SQLAlchemy engine or a factory.

No driver or framework is imported unless the application passes an object that needs it. This
package uses the store only through the client, and the client never imports this package.
"""

from quorate._util.exports import lazy

TYPE_CHECKING = False
if TYPE_CHECKING:
    from quorate.sql.outbox.inbox import create_inbox as create_inbox
    from quorate.sql.outbox.inbox import prune_inbox as prune_inbox
    from quorate.sql.outbox.inbox import record_once as record_once
    from quorate.sql.outbox.message import OutboxMessage as OutboxMessage
    from quorate.sql.outbox.outbox import Outbox as Outbox
    from quorate.sql.outbox.outbox import create_outbox as create_outbox
    from quorate.sql.outbox.outbox import prune_outbox as prune_outbox
    from quorate.sql.two_phase.coordinator import Coordinator as Coordinator
    from quorate.sql.two_phase.errors import Aborted as Aborted
    from quorate.sql.two_phase.errors import DatabaseUnsuitable as DatabaseUnsuitable
    from quorate.sql.two_phase.errors import HeuristicMixed as HeuristicMixed
    from quorate.sql.two_phase.errors import InDoubt as InDoubt
    from quorate.sql.two_phase.errors import ParticipantError as ParticipantError
    from quorate.sql.two_phase.file_directory import FileDirectory as FileDirectory
    from quorate.sql.two_phase.file_directory import StagedFiles as StagedFiles
    from quorate.sql.two_phase.global_transaction import (
        GlobalTransaction as GlobalTransaction,
    )
    from quorate.sql.two_phase.participant import AsyncParticipant as AsyncParticipant
    from quorate.sql.two_phase.participant import Participant as Participant
    from quorate.sql.two_phase.recovery import Outcome as Outcome
    from quorate.sql.two_phase.recovery import PreparedBranch as PreparedBranch

_EXPORTS = {
    "quorate.sql.outbox.inbox": ("create_inbox", "record_once", "prune_inbox"),
    "quorate.sql.outbox.outbox": ("Outbox", "create_outbox", "prune_outbox"),
    "quorate.sql.outbox.message": ("OutboxMessage",),
    "quorate.sql.two_phase.coordinator": ("Coordinator",),
    "quorate.sql.two_phase.errors": (
        "Aborted",
        "HeuristicMixed",
        "InDoubt",
        "DatabaseUnsuitable",
        "ParticipantError",
    ),
    "quorate.sql.two_phase.recovery": ("Outcome", "PreparedBranch"),
    "quorate.sql.two_phase.global_transaction": ("GlobalTransaction",),
    "quorate.sql.two_phase.participant": ("Participant", "AsyncParticipant"),
    "quorate.sql.two_phase.file_directory": ("FileDirectory", "StagedFiles"),
}

__all__ = [name for names in _EXPORTS.values() for name in names]

if not TYPE_CHECKING:  # otherwise type checkers would accept any name
    __getattr__, __dir__ = lazy(__name__, _EXPORTS)
