"""The result of a write, as it is stored, sent and shown to programs."""

from __future__ import annotations

import msgspec


class WriteResult(
    msgspec.Struct, frozen=True, array_like=True, gc=False, forbid_unknown_fields=True
):
    """What a write did when the store applied it.

    Created by the store; see `OutcomeUnknown.resolve`.

    Attributes:
        succeeded: False if the write changed nothing because its condition did not hold: the key
            to delete was absent, the compared value differed, or the lease had ended.
        revision: The revision of its last change to a key, or 0 if it changed none.
        lease: The lease that it granted, or 0.
    """

    succeeded: bool
    revision: int = 0
    lease: int = 0
