"""The promises of the outbox as a check, and mutants that each lack one of its guards."""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from quorate.service.sql.outbox import inbox
from quorate.service.sql.outbox.relay import Results
from quorate.service.sql.outbox.schema import MESSAGES
from quorate.service.sql.outbox.table import MessageTable
from service.patches import Patch, replaced_by, returns


class Promise(enum.Enum):
    """A promise to the users of an outbox."""

    NOTHING_LOST = enum.auto()
    NOTHING_INVENTED = enum.auto()
    IN_ORDER = enum.auto()
    ONCE = enum.auto()


def broken_promises(committed: Sequence[tuple[str, str]], effects: Sequence[str]) -> set[Promise]:
    """Compare the (id, key) of messages, in the order of their commits, with the ids of effects."""
    keys = dict(committed)
    counts = Counter(effects)
    # The sort is stable, so it keeps the order within each key.
    expected = sorted((id for id in keys if id in counts), key=keys.__getitem__)
    found = sorted((id for id in counts if id in keys), key=keys.__getitem__)
    is_broken = {
        Promise.NOTHING_LOST: not keys.keys() <= counts.keys(),
        Promise.NOTHING_INVENTED: not counts.keys() <= keys.keys(),
        Promise.IN_ORDER: found != expected,
        Promise.ONCE: len(counts) < len(effects),
    }
    return {promise for promise in Promise if is_broken[promise]}


class Mutant(NamedTuple):
    """How a guard is removed, and the promise that is then broken."""

    patch: Patch
    breaks: Promise


async def always(*_: object) -> bool:
    return True


async def delete_up_to(self: MessageTable, id: str) -> None:
    """Treat everything below a delivered message as done, like a relay that keeps a position."""
    for (number,) in await self._sql.fetch(f"SELECT number FROM {MESSAGES} WHERE id = ?", id):
        await self._sql.execute(f"DELETE FROM {MESSAGES} WHERE number <= ?", number)


def any_key(_: MessageTable) -> str:
    return "outbox = ? AND ? > 0"  # true, with the parameters of the real condition


MUTANTS = {
    "keeps-a-position": Mutant(
        (MessageTable, "delete", replaced_by(delete_up_to)), Promise.NOTHING_LOST
    ),
    "no-lock-on-keys": Mutant((MessageTable, "_lock_key", replaced_by(always)), Promise.IN_ORDER),
    "overtakes-in-backoff": Mutant(
        (MessageTable, "_key_is_free", replaced_by(any_key)), Promise.IN_ORDER
    ),
    "overtakes-in-a-batch": Mutant((Results, "holds_back", returns(False)), Promise.IN_ORDER),
    "no-inbox": Mutant((inbox, "_record", replaced_by(always)), Promise.ONCE),
}
