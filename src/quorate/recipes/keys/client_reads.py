"""The reads that an atomic function makes outside of its transaction."""

from collections.abc import Iterable

from quorate.recipes.keys.core import ClientCore
from quorate.store.api import messages
from quorate.store.api.items import Item
from quorate.store.api.results import RangeResult, WriteResult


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
        self.written: dict[bytes, int] = {}
        """The keys that the client has written after it had read them, with their new revisions."""

    def note_range(self, query: messages.Range, revision: int, items: Iterable[Item]) -> None:
        """Record a read of a range. A read of a past revision is left out."""
        if query.revision is None:
            self.ranges.append((query, revision, {item.key: item.mod_revision for item in items}))

    def note(
        self,
        part: messages.Operation,
        result: WriteResult | RangeResult,
        revision: int,
        reads: bool,
    ) -> None:
        """Record the writes of a command that has run at a revision, and with `reads` its reads."""
        match part, result:
            case messages.Txn() as txn, WriteResult(succeeded=succeeded, results=results):
                for pair in zip(txn.success if succeeded else txn.failure, results, strict=False):
                    self.note(*pair, revision, reads)
            case messages.Range() as query, RangeResult(items=items) if reads:
                self.note_range(query, revision, items)
            case messages.Put(key=key), _:
                self._note_write(key, revision)
            case messages.Delete(key=start, end=end), _:
                deleted = messages.Range(start, start + b"\0" if end is None else end)
                for key in [k for k in (start, *self.keys, *self.written) if _has_key(deleted, k)]:
                    self._note_write(key, 0)

    def _note_write(self, key: bytes, revision: int) -> None:
        # A check of the earlier read would fail on the function's own write, in every attempt. But
        # a helper may create a balance, to which the function adds with `t.put`. So a key that the
        # transaction uses must not change after this write.
        was_read = self.keys.pop(key, None) is not None or key in self.written
        if was_read or any(_has_key(query, key) for query, _, _ in self.ranges):
            self.written[key] = revision

    async def revisions_of(self, used: set[bytes], core: ClientCore) -> dict[bytes, int]:
        """Return the revisions that the commit must check. Raises Compacted."""
        seen = {key: revision for key, revision in self.written.items() if key in used}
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
