"""The promises of the outbox as a check, and mutants that each lack one of its guards."""

import enum
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from quorate.sql.outbox import inbox
from quorate.sql.outbox.schema import MESSAGES
from quorate.sql.outbox.table import NEVER, MessageTable
from quorate.sql.outbox.worker_pool import WorkerPool
from support.system.patches import Patch, replaced_by, returns

REPEATING = "repeating"
key_parameters = MessageTable._key_parameters


class Promise(enum.Enum):
    """A promise to the users of an outbox."""

    NOTHING_LOST = enum.auto()
    NOTHING_INVENTED = enum.auto()
    IN_ORDER = enum.auto()
    ONCE = enum.auto()
    NOT_EARLY = enum.auto()
    ONE_ID_PER_TIME = enum.auto()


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
    return {promise for promise, broken in is_broken.items() if broken}


class Call(NamedTuple):
    """A call of the handler for a scheduled message, with Unix times in milliseconds."""

    id: str
    key: str
    scheduled: int
    called: int


def broken_schedules(
    delayed: Mapping[str, int], interval_ms: int, calls: Sequence[Call]
) -> set[Promise]:
    """Check the calls, duplicates included, in the order in which they were made.

    `delayed` has the id and the time of each committed message that does not repeat. The messages
    with the key `REPEATING` are the times of one interval.
    """
    firsts = list({call.id: call for call in calls}.values())  # in the order of the first calls
    once = [call for call in firsts if call.key != REPEATING]
    ids = {(call.scheduled, call.id) for call in calls if call.key == REPEATING}
    times = {time for time, _ in ids}
    by_key = sorted(firsts, key=lambda call: call.key)
    is_broken = {
        Promise.NOTHING_LOST: not delayed.keys() <= {call.id for call in once}
        or times != set(range(min(times), max(times) + 1, interval_ms)),
        Promise.NOTHING_INVENTED: any(call.id not in delayed for call in once),
        Promise.IN_ORDER: by_key != sorted(by_key, key=lambda call: (call.key, call.scheduled)),
        Promise.NOT_EARLY: any(
            call.called < delayed.get(call.id, call.scheduled) for call in calls
        ),
        Promise.ONE_ID_PER_TIME: not len(ids) == len(times) == len({id for _, id in ids}),
    }
    return {promise for promise, broken in is_broken.items() if broken}


class Mutant(NamedTuple):
    """How a guard is removed, and the promise that is then broken."""

    patch: Patch
    breaks: Promise


async def always(*_: object) -> bool:
    return True


async def delete_up_to(self: MessageTable, ids: Sequence[str]) -> None:
    """Treat everything below a delivered message as done, like a relay that keeps a position."""
    for id in ids:
        query = f"SELECT number FROM {MESSAGES} WHERE id = ?"
        for (number,) in await self._sql.fetch(query, id):
            await self._sql.execute(f"DELETE FROM {MESSAGES} WHERE number <= ?", number)


def only_reservations_block(self: MessageTable, _after: int, **kind: bool) -> tuple[object, ...]:
    """Let a key wait only for its reserved messages, because none is due after `NEVER`."""
    return key_parameters(self, NEVER, **kind)


MUTANTS = {
    "keeps-a-position": Mutant(
        (MessageTable, "delete", replaced_by(delete_up_to)), Promise.NOTHING_LOST
    ),
    "no-lock-on-keys": Mutant((MessageTable, "_lock_key", replaced_by(always)), Promise.IN_ORDER),
    "overtakes-in-backoff": Mutant(
        (MessageTable, "_key_parameters", replaced_by(only_reservations_block)), Promise.IN_ORDER
    ),
    "overtakes-in-a-batch": Mutant((WorkerPool, "_hold_back", returns(None)), Promise.IN_ORDER),
    "no-inbox": Mutant((inbox, "_record", replaced_by(always)), Promise.ONCE),
}
