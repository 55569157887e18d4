"""Anomalies, and the analysis of reads and writes that lists and registers have in common."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.properties.history.isolation.dependency_graph import Graph
from quorate.properties.history.isolation.transactions import Transaction
from quorate.properties.history.values import format_value

Key = Any
Version = Any


class Anomaly(msgspec.Struct, frozen=True):
    """A violation of an isolation level.

    Attributes:
        name: Its name in Adya's thesis and in Elle, such as "G1a" or "lost-update".
        why: The explanation; for a cycle, a sentence for each dependency.
        transactions: The transactions that show it.
    """

    name: str
    why: tuple[str, ...]
    transactions: tuple[Transaction, ...]


class Findings:
    """What the reads of a history show, and what they leave open.

    `anomalies` are those without a cycle. `unordered_writes` has the keys of each transaction on
    which the place of its write among the others may be unknown. `readers` has the transactions
    that read such a key, by key and writer; the writer of the initial value is None.
    """

    def __init__(self) -> None:
        self.graph = Graph()
        self.anomalies: dict[tuple[str, tuple[int, ...]], Anomaly] = {}
        self.unordered_writes: dict[int, list[Key]] = {}
        self.readers: dict[tuple[Key, int | None], list[int]] = {}

    def note(self, name: str, why: str, *transactions: Transaction) -> None:
        """Add an anomaly, but only once for the same transactions."""
        numbers = tuple(each.number for each in transactions)
        self.anomalies.setdefault((name, numbers), Anomaly(name, (why,), transactions))


class Writer(msgspec.Struct, frozen=True):
    """The transaction that wrote a value; `last`: it was its last write to the key."""

    transaction: Transaction
    last: bool


Writers = dict[tuple[Key, Version], Writer]


def writers_of(transactions: Iterable[Transaction]) -> Writers:
    """The writer of each value of each key; if there are several, the one that was not aborted.

    Raises UsageError if two writes of the same value may have happened.
    """
    found: Writers = {}
    for each in transactions:
        last = {access.key: access for access in each.accesses if not access.reads}
        for access in each.accesses:
            if access.reads:
                continue
            known = found.get((access.key, access.value))
            if known and "fail" not in (known.transaction.end, each.end):
                raise UsageError(
                    f"values written to a key must be unique, but {format_value(access.value)} is "
                    f"written to {format_value(access.key)} twice"
                )
            if known is None or each.end != "fail":
                found[access.key, access.value] = Writer(each, last[access.key] is access)
    return found


def external(transaction: Transaction) -> Iterator[tuple[Key, Any]]:
    """The first reads of keys that the transaction had not written."""
    seen = set()
    for access in transaction.accesses:
        if access.key not in seen:
            seen.add(access.key)
            if access.reads:
                yield access.key, access.value


def reads_of(transaction: Transaction) -> Iterator[tuple[Key, Any]]:
    """All distinct reads: below repeatable read, a later one may see more than the first."""
    return iter(dict.fromkeys((a.key, a.value) for a in transaction.accesses if a.reads))


def note_lost_updates(findings: Findings, committed: Sequence[Transaction]) -> None:
    """Note transactions that read the same version of a key and all replaced it."""
    updates: dict[tuple[Key, Any], list[Transaction]] = {}
    for each in committed:
        written = {access.key for access in each.accesses if not access.reads}
        for key, value in external(each):
            if key in written:
                updates.setdefault((key, value), []).append(each)
    for (key, value), rivals in updates.items():
        if len(rivals) > 1:
            why = f"all read {format_value(key)} as {format_value(value)}, and wrote to it"
            findings.note("lost-update", why, *rivals)
