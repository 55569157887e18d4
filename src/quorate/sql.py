"""Two-phase commit across SQL databases, and the transactional outbox and inbox.

- `Coordinator` commits one transaction in several PostgreSQL, MySQL or MariaDB databases: in
  all of them, or in none. A `Participant`, such as a `FileDirectory`, commits with them.
- `Outbox` sends a message if and only if your database transaction commits. `record_once` lets
  the receiver skip a message that is delivered twice.

`quorate.fence`, which protects a database from a former holder of a lock, belongs with the locks
and is in `quorate` itself.
"""

from __future__ import annotations

from quorate._util.exports import lazy

TYPE_CHECKING = False
if TYPE_CHECKING:
    from quorate.service.sql.outbox.inbox import create_inbox as create_inbox
    from quorate.service.sql.outbox.inbox import prune_inbox as prune_inbox
    from quorate.service.sql.outbox.inbox import record_once as record_once
    from quorate.service.sql.outbox.message import OutboxMessage as OutboxMessage
    from quorate.service.sql.outbox.outbox import Outbox as Outbox
    from quorate.service.sql.outbox.outbox import create_outbox as create_outbox
    from quorate.service.sql.outbox.outbox import prune_outbox as prune_outbox
    from quorate.service.sql.two_phase.coordinator import Coordinator as Coordinator
    from quorate.service.sql.two_phase.errors import Aborted as Aborted
    from quorate.service.sql.two_phase.errors import DatabaseUnsuitable as DatabaseUnsuitable
    from quorate.service.sql.two_phase.errors import HeuristicMixed as HeuristicMixed
    from quorate.service.sql.two_phase.errors import InDoubt as InDoubt
    from quorate.service.sql.two_phase.errors import ParticipantError as ParticipantError
    from quorate.service.sql.two_phase.file_directory import FileDirectory as FileDirectory
    from quorate.service.sql.two_phase.file_directory import StagedFiles as StagedFiles
    from quorate.service.sql.two_phase.global_transaction import (
        GlobalTransaction as GlobalTransaction,
    )
    from quorate.service.sql.two_phase.participant import AsyncParticipant as AsyncParticipant
    from quorate.service.sql.two_phase.participant import Participant as Participant
    from quorate.service.sql.two_phase.recovery import Outcome as Outcome
    from quorate.service.sql.two_phase.recovery import PreparedBranch as PreparedBranch

_EXPORTS = {
    "quorate.service.sql.outbox.inbox": ("create_inbox", "record_once", "prune_inbox"),
    "quorate.service.sql.outbox.outbox": ("Outbox", "create_outbox", "prune_outbox"),
    "quorate.service.sql.outbox.message": ("OutboxMessage",),
    "quorate.service.sql.two_phase.coordinator": ("Coordinator",),
    "quorate.service.sql.two_phase.errors": (
        "Aborted",
        "HeuristicMixed",
        "InDoubt",
        "DatabaseUnsuitable",
        "ParticipantError",
    ),
    "quorate.service.sql.two_phase.recovery": ("Outcome", "PreparedBranch"),
    "quorate.service.sql.two_phase.global_transaction": ("GlobalTransaction",),
    "quorate.service.sql.two_phase.participant": ("Participant", "AsyncParticipant"),
    "quorate.service.sql.two_phase.file_directory": ("FileDirectory", "StagedFiles"),
}

__all__ = [name for names in _EXPORTS.values() for name in names]

if not TYPE_CHECKING:  # otherwise type checkers would accept any name
    __getattr__, __dir__ = lazy(__name__, _EXPORTS)
