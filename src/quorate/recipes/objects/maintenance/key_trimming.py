"""Shrinks the idempotency keys of an object while room is short; see `key_limits`.

The oldest quarter of the keys loses its results, and this is repeated until room is no longer
short. A result stays for RESULT_S_MIN, unless a call would otherwise be rejected. A key whose
retention the program has chosen keeps its result, because the program relies on it.
"""

import functools
import itertools
import math
from collections.abc import Callable, Iterator

from quorate.recipes.objects.calls import idempotency, key_hashes
from quorate.recipes.objects.calls.key_clock import KeyClock
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.maintenance.key_limits import KeyLimits

RESULT_S_MIN = 600.0
"""Most retries follow within seconds, and need the result."""
TRIMMED_SHARE = 1 / 4
TRANSACTION_KEYS_MAX = 4000
"""The event loop must renew leases in between, however many keys an object has."""


async def trim_keys(
    document: Document,
    committer: Committer,
    clock: KeyClock,
    limits: KeyLimits,
    *,
    is_urgent: bool,
    retention_s: float | None = None,
) -> None:
    """Shrink the keys until room is no longer short, or nothing more may go.

    Args:
        document: The state of the object.
        committer: Commits changes of that state.
        clock: Measures the age of the keys.
        limits: The room for the object's keys.
        is_urgent: Whether a call is rejected unless room is made.
        retention_s: The retention that this process has chosen. Older hashes are deleted.

    Raises:
        QuorateError: If a change cannot be committed, or the keys are damaged.
    """

    async def commit(change: Callable[..., None]) -> None:
        work = functools.partial(change, now=await clock.time_for_deletion())
        (await committer.submit(work, has_caller=False)).unwrap()

    async def discard_results(age_s: float) -> bool:
        has_keys, oldest = False, _oldest(document, clock.now() - age_s)
        for keys in itertools.batched(oldest, TRANSACTION_KEYS_MAX, strict=False):
            await commit(functools.partial(idempotency.discard_results, keys))
            has_keys = True
        return has_keys

    while idempotency.size_of_keys(document) > limits.short_bytes:
        if await discard_results(RESULT_S_MIN):
            continue
        if retention_s is not None and key_hashes.old_tables(document, clock.now(), retention_s):
            await commit(functools.partial(key_hashes.delete_old_tables, retention_s=retention_s))
            continue
        is_exhausted = idempotency.size_of_keys(document) > limits.exhausted_bytes
        if not (is_urgent and is_exhausted and await discard_results(-math.inf)):
            return


def _oldest(document: Document, latest_at: float) -> Iterator[tuple[str, str]]:
    """Yield the tables and keys of the oldest quarter, if none of them is from a later time."""
    # The tables are copied, because calls commit while the caller iterates.
    tables = {name: list(document.table(name)) for name in idempotency.default_tables(document)}
    count = math.ceil(TRIMMED_SHARE * sum(map(len, tables.values())))

    def keys() -> Iterator[tuple[str, str]]:
        return ((name, key) for name, table in tables.items() for key in table)

    def stored_at(name: str, key: str) -> int:
        record = document.item(name, key)
        return 0 if record is None else idempotency.decode_record(key, record).stored_at

    # If each key went as soon as it had the age, a busy object would commit a change for each.
    if count and stored_at(*next(itertools.islice(keys(), count - 1, None))) <= latest_at:
        yield from itertools.islice((it for it in keys() if 0 < stored_at(*it) <= latest_at), count)
