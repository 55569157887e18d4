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
- `table_scripts` prints the tables of `fence` and `outbox` for an administrator.
- `status` publishes the backlog of `two_phase` and `outbox` in the store, for operators.

These features reach a database through one shared layer:

- `drivers` has the table of supported drivers, and what differs between them. Add a driver there.
- `connection.adapt` gives any connection, cursor or session the same interface.
- `old_alembic` recognizes an Alembic that would drop a new table.
- `sources` opens a connection from a URL, a Django alias, a SQLAlchemy engine or a factory.

No driver or framework is imported unless the application passes an object that needs it. This
package uses the store only through the client, and the client never imports this package.
"""

lazy from quorate.sql.outbox.inbox import create_inbox as create_inbox
lazy from quorate.sql.outbox.inbox import prune_inbox as prune_inbox
lazy from quorate.sql.outbox.inbox import record_once as record_once
lazy from quorate.sql.outbox.message import OutboxMessage as OutboxMessage
lazy from quorate.sql.outbox.outbox import Outbox as Outbox
lazy from quorate.sql.outbox.outbox import create_outbox as create_outbox
lazy from quorate.sql.outbox.outbox import prune_outbox as prune_outbox
lazy from quorate.sql.two_phase.coordinator import Coordinator as Coordinator
lazy from quorate.sql.two_phase.errors import Aborted as Aborted
lazy from quorate.sql.two_phase.errors import DatabaseUnsuitable as DatabaseUnsuitable
lazy from quorate.sql.two_phase.errors import HeuristicMixed as HeuristicMixed
lazy from quorate.sql.two_phase.errors import InDoubt as InDoubt
lazy from quorate.sql.two_phase.errors import ParticipantError as ParticipantError
lazy from quorate.sql.two_phase.file_directory import FileDirectory as FileDirectory
lazy from quorate.sql.two_phase.file_directory import StagedFiles as StagedFiles
lazy from quorate.sql.two_phase.global_transaction import GlobalTransaction as GlobalTransaction
lazy from quorate.sql.two_phase.participant import AsyncParticipant as AsyncParticipant
lazy from quorate.sql.two_phase.participant import Participant as Participant
lazy from quorate.sql.two_phase.recovery import Outcome as Outcome
lazy from quorate.sql.two_phase.recovery import PreparedBranch as PreparedBranch

__all__ = [name for name in globals() if name[0].isalpha()]
