"""The reads that an atomic function makes outside of its transaction."""

from quorate.recipes.keys.core import ClientCore
from quorate.store.api import messages


class ClientReads:
    """What an atomic function has read through the client, and not through its transaction.

    A helper may read a balance with `client.get`, and the function then writes it with `t.put`.
    Unless the commit checks that read, a deposit that arrives in between is lost. A single key is
    always checked. A range may be large, so only the keys that the transaction uses are checked.
    """

    def __init__(self) -> None:
        self.keys: dict[bytes, int] = {}  # the revisions that were seen; 0 if absent
        self.ranges: list[tuple[messages.Range, int, dict[bytes, int]]] = []
        """Each range, the revision at which it was read, and the revisions of its items."""

    def __bool__(self) -> bool:
        return bool(self.keys or self.ranges)

    def __contains__(self, key: bytes) -> bool:
        return key in self.keys or any(_has_key(query, key) for query, _, _ in self.ranges)

    async def revisions_of(self, used: set[bytes], core: ClientCore) -> dict[bytes, int]:
        """Return the revisions that the commit must check. Raises Compacted."""
        seen: dict[bytes, int] = {}
        for query, revision, items in self.ranges:
            for key in sorted(used - seen.keys()):
                if not _has_key(query, key):
                    continue
                if key in items or not (query.limit or query.count_only):
                    seen[key] = items.get(key, 0)
                else:  # the response did not say
                    page = await core.page(messages.Range(key, key + b"\0", revision=revision))
                    seen[key] = page.items[0].mod_revision if page.items else 0
        for key, revision in self.keys.items():
            if seen.setdefault(key, revision) != revision:
                seen[key] = -1  # it has changed between two reads, so the commit must fail
        return seen


def _has_key(query: messages.Range, key: bytes) -> bool:
    return query.start <= key and (not query.end or key < query.end)
