"""Tells from an object's manifest and the size of its log whether loading it would free space."""

from typing import NamedTuple

from msgspec.structs import replace

from quorate.recipes.objects.calls import idempotency
from quorate.recipes.objects.maintenance.key_limits import KeyLimits
from quorate.recipes.state_machines.log import ENTRY_OVERHEAD_BYTES, MachineLog, Manifest
from quorate.store.api.results import Space

GARBAGE_SHARE = 1 / 8
"""Until the store is full, a log is compacted only if it exceeds this share of its snapshot."""
CROWDED_SHARE = 0.75
"""Until etcd has used this share of its quota, only garbage of half of a snapshot counts."""


class Candidate(NamedTuple):
    """An object that has garbage.

    Attributes:
        name: The name of the object.
        size_bytes: What the object uses in the store.
        snapshot_bytes: The size of its next snapshot, if the whole log has added to the state.
    """

    name: str
    size_bytes: int
    snapshot_bytes: int


async def as_candidate(
    log: MachineLog, manifest: Manifest, now: float, *, is_full: bool, counts_results: bool
) -> Candidate | None:
    """Describe an object if it has enough garbage, and belongs to this user.

    With `counts_results`, the results of its idempotency keys are garbage if room is short.
    """
    garbage = await _expired_sizes(log, manifest, now)
    space = await _space_of(log, log.entries)
    log_bytes = space.size_bytes
    if counts_results and (result_bytes := _excess_results(log, manifest, space, now)):
        garbage.append(result_bytes)
    if not garbage and log_bytes <= (0 if is_full else GARBAGE_SHARE * manifest.size):
        return None
    # On etcd, a snapshot takes room until the history is compacted. That must not be the reason why
    # room becomes short, and keys lose their results.
    is_worth_it = 2 * sum(garbage) >= manifest.size or space.used_share > CROWDED_SHARE
    if not (is_worth_it or is_full or log.core.target.meters_keys):
        return None
    if not await log.exists():  # these keys are the remains of a deletion
        return None
    # A snapshot is charged to the user who stores it. If a user compacted the objects of others,
    # those would fill its quota, and deleting its own data would no longer help.
    if not (space := await _space_of(log, log.prefix)).is_own:
        return None
    size_bytes = max(space.size_bytes, manifest.size)
    return Candidate(log.name, size_bytes, manifest.size - sum(garbage) + log_bytes)


async def _space_of(log: MachineLog, prefix: bytes) -> Space:
    """Read the user's room, and the owner and the size of the keys with a prefix."""
    space = await log.core.space(prefix)
    if not log.core.target.meters_keys:  # etcd can only count keys
        return replace(space, size_bytes=await log.count_keys(prefix) * ENTRY_OVERHEAD_BYTES)
    return space


def _excess_results(log: MachineLog, manifest: Manifest, entries: Space, now: float) -> int:
    """Return the size of the keys that may lose their results, or 0 if room is not short."""
    tables = [it for it in manifest.expiries if it.at > now and not it.is_unfinished]
    key_bytes = sum(table.size for table in tables)
    whole = replace(entries, size_bytes=entries.size_bytes + manifest.size)
    limits = KeyLimits.within(whole, log.core.target, manifest.size, key_bytes)
    if key_bytes <= limits.short_bytes:
        return 0
    return sum(table.size for table in tables if idempotency.is_default_expiry(table.at))


async def _expired_sizes(log: MachineLog, manifest: Manifest, now: float) -> list[int]:
    """Return the sizes of the parts of a snapshot that are certain to be garbage."""
    expired = [expiry for expiry in manifest.expiries if expiry.at <= now]
    # A snapshot may hold the first 9 MB of a transaction, whose last megabyte has followed in the
    # log. If those 9 MB counted as garbage, the object would seem to need a snapshot of only 1 MB.
    # Every process would load the object, and would then find no room for its real snapshot.
    if any(expiry.is_unfinished for expiry in expired) and await log.has_entries_after(manifest):
        return [expiry.size for expiry in expired if not expiry.is_unfinished]
    return [expiry.size for expiry in expired]
