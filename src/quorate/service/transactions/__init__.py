"""Changes that span databases: the outbox, and atomic commit. They use only the client."""

from __future__ import annotations

from quorate._util.exports import lazy

TYPE_CHECKING = False
if TYPE_CHECKING:
    from quorate.service.transactions.databases import check_database as check_database
    from quorate.service.transactions.requirements import Problem as Problem

_EXPORTS = {
    "quorate.service.transactions.databases": ("check_database",),
    "quorate.service.transactions.requirements": ("Problem",),
}

if not TYPE_CHECKING:
    __getattr__, __dir__ = lazy(__name__, _EXPORTS)
