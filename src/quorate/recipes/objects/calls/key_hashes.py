"""Remembers idempotency keys that have lost their results, in twelve bytes each.

The keys that expire within the same SLOT_S are one table of the object. The first byte of a key's
hash names an item of that table, and the other nine are appended to that item, in base64. An index
lists the tables.
"""

import base64
import hashlib
import math
from collections import defaultdict
from collections.abc import Iterable

import msgspec

from quorate._util.decoding import decode_json
from quorate.recipes.objects.commit.document import HASH_TABLE_PREFIX, Document
from quorate.recipes.objects.commit.workspace import Workspace

INDEX_FIELD = "$hashes"
HASH_BYTES = 10
"""Beside a million hashes, one new key in 10**18 is taken for a retry."""
SLOT_S = 1200
"""A hash outlives its key's retention by up to this time. With shorter slots, a call would search
more tables, and a manifest could not list them all."""


class HashTableEntry(msgspec.Struct, array_like=True):
    """What the index says about a table. The name of the entry is the time of the table's expiry.

    Attributes:
        newest_at: When the latest call of the table ran, in seconds since 1970.
        count: The number of hashes. It makes the index change whenever the table does.
    """

    newest_at: int = 0
    count: int = 0


def contains(workspace: Workspace, key: str, now: float) -> bool:
    """Check whether an object has the hash of a key, and that hash has not expired."""
    # This read makes the call conflict with every new hash. Suppose that a call is delayed on its
    # way to the store, its retry commits, and the retry's key loses its result. The delayed call
    # would again find no record of the key, and would commit too.
    if not (index := workspace.table(INDEX_FIELD)):
        return False
    name, rest = _hash(key)
    items = workspace.peek_items([HASH_TABLE_PREFIX + expiry for expiry in index], name)
    if rest not in b"".join(items):  # the usual case needs only one search
        return False
    # The end of one hash and the beginning of the next could look like this one.
    return any(
        hashes.startswith(rest, start)
        for expiry, hashes in zip(index, items, strict=True)
        if rest in hashes and int(expiry) > now
        for start in range(1, len(hashes), len(rest))
    )


def add(
    workspace: Workspace, keys: Iterable[tuple[str, int]], retention_s: int, now: float
) -> None:
    """Store the hashes of some keys, each given with the time of its call. Raises BadMessage."""
    by_expiry = defaultdict[int, list[tuple[str, int]]](list)
    for key, stored_at in keys:
        if (expiry := SLOT_S * math.ceil((stored_at + retention_s) / SLOT_S)) > now:
            by_expiry[expiry].append((key, stored_at))
    entries = _entries(workspace)
    for expiry, added in by_expiry.items():
        table, entry = dict(workspace.table(_table(expiry))), entries.get(expiry, HashTableEntry())
        for key, stored_at in added:
            name, rest = _hash(key)
            table[name] = table.get(name, b'""')[:-1] + rest + b'"'
            entry.newest_at, entry.count = max(entry.newest_at, stored_at), entry.count + 1
        workspace.set_field(_table(expiry), table)
        workspace.set_item(INDEX_FIELD, str(expiry), msgspec.json.encode(entry))


def old_tables(
    source: Document | Workspace, now: float, retention_s: float = math.inf
) -> list[int]:
    """Return the expiries of the tables that have expired, or whose keys are all older than this.

    Raises BadMessage.
    """
    return [
        expiry
        for expiry, entry in _entries(source).items()
        if min(expiry, entry.newest_at + retention_s) <= now
    ]


def delete_old_tables(workspace: Workspace, now: float, retention_s: float = math.inf) -> None:
    """Delete the `old_tables`. Raises BadMessage."""
    for expiry in old_tables(workspace, now, retention_s):
        workspace.set_field(_table(expiry), None)
        workspace.set_item(INDEX_FIELD, str(expiry), None)
    if not workspace.table(INDEX_FIELD):
        workspace.set_field(INDEX_FIELD, None)


def _hash(key: str) -> tuple[str, bytes]:
    digest = hashlib.blake2b(key.encode(), digest_size=HASH_BYTES).digest()
    return digest[:1].hex(), base64.b64encode(digest[1:])


def _table(expiry: int) -> str:
    return f"{HASH_TABLE_PREFIX}{expiry}"


def _entries(source: Document | Workspace) -> dict[int, HashTableEntry]:
    entries: dict[int, HashTableEntry] = decode_json(
        source.json(INDEX_FIELD) or b"{}", dict[int, HashTableEntry]
    )
    return entries
