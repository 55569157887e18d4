"""Decides when the condition of a waiting task must be tested again.

A test of a condition records what it reads, as a command does. The result of the condition can
change only if a transaction changes some of that data.
"""

import contextlib
from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Any

from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import (
    WHOLE_OBJECT,
    FieldRead,
    ObjectTransaction,
    read_footprint,
    write_footprint,
)
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.fields.field_usage import fields_used
from quorate.recipes.objects.schema.definition import ObjectDefinition


class ConditionReads:
    """What one test of a condition has read. Create this immediately before the test.

    Attributes:
        source: The stored fields on which the condition must run. They record its reads.
        may_have_changed: Whether `has_changed` must compare the reads with the document.
    """

    def __init__(
        self, document: Document, definition: ObjectDefinition, condition: Callable[[Any], Any]
    ) -> None:
        self.source = Workspace(document)
        self.may_have_changed = True  # a transaction may commit before the reads are watched
        self._document = document
        self._reloads = document.reloads
        used = fields_used(condition, definition.cls, definition.fields)
        self._unused = {
            field.stored_name for name, field in definition.fields.items() if name not in used
        }

    def depend_on_everything(self) -> None:
        """Let every transaction count as a change, for a condition that does not use `source`."""
        self.source.names()

    def used(self) -> dict[str, FieldRead]:
        """Return the reads on which the result of the condition depends."""
        # The instance for a test is built from all small fields, whether the condition uses them or
        # not. If those reads counted, a counter that each call increments would wake every waiter.
        return {name: read for name, read in self.source.reads.items() if name not in self._unused}

    def has_changed(self) -> bool:
        """Check whether the condition must be tested again."""
        # A snapshot replaces the state without any transaction. It may also follow a loss of
        # writes, which the next test reports to the waiter.
        if self._document.reloads != self._reloads:
            return True
        if self.may_have_changed:
            self.may_have_changed = self._document.first_conflict(self.used()) is not None
        return self.may_have_changed


class ConditionIndex:
    """The reads of all waiting conditions, by field and by item.

    A commit visits only the conditions that have read what it writes.
    """

    def __init__(self, document: Document) -> None:
        self._document = document
        # The key None stands for the whole field, or for its length.
        self._readers = defaultdict[str, dict[str | None, set[ConditionReads]]](dict)

    @contextlib.contextmanager
    def watching(self, reads: ConditionReads) -> Iterator[None]:
        """Tell `reads` about the transactions that may change them, during a `with` block."""
        parts = [
            (name, key)
            for name, keys in read_footprint(reads.used()).items()
            for key in ([None] if keys is None else keys)
        ]
        for name, key in parts:
            self._readers[name].setdefault(key, set()).add(reads)
        self._document.listeners.add(self)
        try:
            yield
        finally:
            for name, key in parts:
                by_key = self._readers[name]
                by_key[key].remove(reads)
                if not by_key[key]:
                    del by_key[key]
                if not by_key:
                    del self._readers[name]
            if not self._readers:
                self._document.listeners.discard(self)

    def on_commit(self, transaction: ObjectTransaction) -> None:
        """Mark the conditions that have read something that a transaction has written."""
        for reads in self._readers.get(WHOLE_OBJECT, {}).get(None, ()):
            reads.may_have_changed = True
        for name, keys in write_footprint(transaction.writes).items():
            by_key = self._readers.get(name, {})
            for key in by_key if keys is None else (None, *keys):
                for reads in by_key.get(key, ()):
                    reads.may_have_changed = True
