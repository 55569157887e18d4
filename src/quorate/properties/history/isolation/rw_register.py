"""Transactions that write registers: the order of the values must be inferred.

The initial value precedes every write, and a value that a transaction read precedes what it wrote
to the same key. If transactions must appear to happen in the order of real time, or of each
process, the same holds for the values that they read and write. The rest is left to the search.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from quorate.errors import UsageError
from quorate.properties.history.isolation.anomalies import (
    Findings,
    Key,
    Version,
    Writers,
    external,
    note_lost_updates,
    reads_of,
    writers_of,
)
from quorate.properties.history.isolation.dependency_graph import (
    RW,
    WR,
    WW,
    Edge,
    Graph,
    precedence,
)
from quorate.properties.history.isolation.levels import Level
from quorate.properties.history.isolation.transactions import Transaction
from quorate.properties.history.values import format_value

Readers = dict[Version, list[Transaction]]
Touch = tuple[Transaction, Version, Version]
"""A transaction, and the first and the last value of a key that it read or wrote."""


def infer(transactions: Sequence[Transaction], level: Level, initial: Version) -> Findings:
    """The edges and anomalies of transactions on registers that follow from the level.

    Raises UsageError if a value is written twice, or is the initial one.
    """
    findings = Findings()
    writers = writers_of(transactions)
    for key, value in writers:
        if value == initial:
            raise UsageError(
                f"written values must differ from the initial value, but {format_value(value)} is "
                f"written to {format_value(key)} and is also its initial value"
            )
    committed = [each for each in transactions if each.end == "ok"]
    for each in committed:
        _check_internal(findings, each)
        _check_reads(findings, each, writers, initial)
    note_lost_updates(findings, committed)
    readers: dict[Key, Readers] = {}
    touches: dict[Key, list[Touch]] = {}
    for each in transactions:
        if each.end == "fail":
            continue
        for key, value in reads_of(each):
            readers.setdefault(key, {}).setdefault(value, []).append(each)
        first = dict(external(each))
        last = first | {access.key: access.value for access in each.accesses if not access.reads}
        for key, value in last.items():
            touches.setdefault(key, []).append((each, first.get(key, value), value))
    for key, touching in touches.items():
        later = _later(touching, initial, level)
        _connect(findings.graph, key, later, readers.get(key, {}), writers)
    _note_open_orders(findings, committed, writers)
    return findings


def _note_open_orders(
    findings: Findings, committed: Sequence[Transaction], writers: Writers
) -> None:
    """Record who wrote and who read each register, for the search."""
    for (key, _), writer in writers.items():
        if writer.last:
            findings.unordered_writes.setdefault(writer.transaction.number, []).append(key)
    for each in committed:
        for key, value in external(each):
            source = writers[key, value].transaction.number if (key, value) in writers else None
            findings.readers.setdefault((key, source), []).append(each.number)


def _later(
    touching: Sequence[Touch], initial: Version, level: Level
) -> Iterable[tuple[Version, Version]]:
    """Pairs of values of which the second must have come later."""
    found = {(initial, last): None for _, _, last in touching}
    if level.kinds != (WW,):
        found |= {(first, last): None for _, first, last in touching}
    by_number = {each.number: (first, last) for each, first, last in touching}
    for before, after in precedence([each for each, _, _ in touching], level.kinds):
        found[by_number[before.number][1], by_number[after.number][0]] = None
    return [pair for pair in found if pair[0] != pair[1]]


def _connect(
    graph: Graph,
    key: Key,
    later: Iterable[tuple[Version, Version]],
    readers: Readers,
    writers: Writers,
) -> None:
    for old, new in later:
        overwriter = writers.get((key, new))
        if overwriter is None or overwriter.transaction.end == "fail":
            continue
        after = overwriter.transaction.number
        if (key, old) in writers:
            graph.add(Edge(writers[key, old].transaction.number, after, WW, key, old, new))
        for reader in readers.get(old, ()):
            graph.add(Edge(reader.number, after, RW, key, old, new))
    for value, seeing in readers.items():
        writer = writers.get((key, value))
        if writer and writer.last and writer.transaction.end != "fail":
            for reader in seeing:
                graph.add(Edge(writer.transaction.number, reader.number, WR, key, None, value))


def _check_internal(findings: Findings, each: Transaction) -> None:
    """Note reads that differ from what the same transaction last read or wrote."""
    held: dict[Key, Version] = {}
    for access in each.accesses:
        if access.reads and held.get(access.key, access.value) != access.value:
            known = format_value(held[access.key])
            why = f"read {format_value(access.key)} as {format_value(access.value)} after {known}"
            findings.note("internal", why, each)
        held[access.key] = access.value


def _check_reads(findings: Findings, each: Transaction, writers: Writers, initial: Version) -> None:
    written = set()
    for access in each.accesses:
        key = access.key
        value = access.value
        if not access.reads:
            written.add((key, value))
        if value == initial or (key, value) in written:
            continue
        writer = writers.get((key, value))
        what = f"read {format_value(value)} in {format_value(key)}, which "
        if writer is None:
            why = what + f"nobody wrote; the initial value is {format_value(initial)}"
            findings.note("garbage-read", why, each)
        elif writer.transaction is each:
            findings.note("future-read", what + "it wrote only later", each)
        elif writer.transaction.end == "fail":
            findings.note("G1a", what + "was aborted", each, writer.transaction)
        elif not writer.last:
            findings.note("G1b", what + "its writer replaced", each, writer.transaction)
