"""Changes that span databases: the outbox, and atomic commit. They use only the client."""

from __future__ import annotations

from quorate._util.exports import lazy

TYPE_CHECKING = False
if TYPE_CHECKING:
    from quorate.service.sql.two_phase.databases import check_database as check_database
    from quorate.service.sql.two_phase.requirements import Problem as Problem

_EXPORTS = {
    "quorate.service.sql.two_phase.databases": ("check_database",),
    "quorate.service.sql.two_phase.requirements": ("Problem",),
}

if not TYPE_CHECKING:
    __getattr__, __dir__ = lazy(__name__, _EXPORTS)
