"""Transactions that append to lists: each read shows the order of all appends before it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from quorate.properties.history.isolation.anomalies import (
    Findings,
    Key,
    Version,
    Writers,
    note_lost_updates,
    reads_of,
    writers_of,
)
from quorate.properties.history.isolation.dependency_graph import RW, WR, WW, Edge, Graph
from quorate.properties.history.isolation.transactions import Transaction
from quorate.properties.history.values import format_value

Versions = tuple[Version, ...]


def infer(transactions: Sequence[Transaction]) -> Findings:
    """The edges and anomalies of transactions on lists."""
    findings = Findings()
    writers = writers_of(transactions)
    committed = [each for each in transactions if each.end == "ok"]
    orders = _orders(findings, committed)
    uncommitted = _uncommitted_elements(committed, writers)
    for each in committed:
        _check_internal(findings, each)
        _check_reads(findings, each, uncommitted, writers)
    _note_dirty_updates(findings, orders, writers)
    note_lost_updates(findings, committed)
    _connect(findings.graph, committed, orders, writers)
    _check_program_order(findings, orders, writers)
    _note_unseen_appends(findings, orders, writers)
    return findings


def _note_unseen_appends(findings: Findings, orders: dict[Key, Versions], writers: Writers) -> None:
    """Record the appends that no read saw: their order is left to the search."""
    seen = {(key, value) for key, order in orders.items() for value in order}
    for (key, value), writer in writers.items():
        if writer.last and (key, value) not in seen:
            findings.unordered_writes.setdefault(writer.transaction.number, []).append(key)


def _check_program_order(findings: Findings, orders: dict[Key, Versions], writers: Writers) -> None:
    """Note lists that have an append of a transaction without its previous one before it."""
    for key, order in orders.items():
        seen: dict[int, list[Version]] = {}
        for value in order:
            if (key, value) not in writers:
                continue
            each = writers[key, value].transaction
            own = seen.setdefault(each.number, [])
            own.append(value)
            appended = [a.value for a in each.accesses if a.key == key and not a.reads]
            if own != appended[: len(own)]:
                why = (
                    f"appended {format_value(tuple(appended))} to {format_value(key)}, but a read "
                    f"has {format_value(tuple(own))} of that"
                )
                findings.note("incompatible-order", why, each)


def _connect(
    graph: Graph, committed: Sequence[Transaction], orders: dict[Key, Versions], writers: Writers
) -> None:
    live = {at: w.transaction for at, w in writers.items() if w.transaction.end != "fail"}
    unseen: dict[Key, list[Version]] = {}  # appended after everything that any read saw
    seen = {(key, value) for key, order in orders.items() for value in order}
    for key, value in live:
        if (key, value) not in seen:
            unseen.setdefault(key, []).append(value)
    following: dict[tuple[Key, Version | None], Sequence[Version]] = {}
    for key in {*orders, *unseen}:
        order = [value for value in orders.get(key, ()) if (key, value) in live]
        for value, later in zip([None, *order], order, strict=False):
            following[key, value] = (later,)
        following[key, order[-1] if order else None] = unseen.get(key, ())
        for value in order:
            for later in following[key, value]:
                before = live[key, value].number
                after = live[key, later].number
                graph.add(Edge(before, after, WW, key, value, later))
    for each in committed:
        for key, read in reads_of(each):
            last = read[-1] if read else None
            if (key, last) in live:
                graph.add(Edge(live[key, last].number, each.number, WR, key, None, last))
            for later in following.get((key, last), ()):
                graph.add(Edge(each.number, live[key, later].number, RW, key, last, later))


def _orders(findings: Findings, committed: Sequence[Transaction]) -> dict[Key, Versions]:
    """The longest list read for each key, without repeated elements."""
    longest: dict[Key, tuple[Versions, Transaction]] = {}
    reads = [(a.key, a.value or (), t) for t in committed for a in t.accesses if a.reads]
    for key, value, reader in sorted(reads, key=lambda read: len(read[1]), reverse=True):
        if len(set(value)) < len(value):
            why = f"read {format_value(key)} as {format_value(value)}, with repeated elements"
            findings.note("duplicate-elements", why, reader)
            value = tuple(dict.fromkeys(value))
        known, other = longest.setdefault(key, (value, reader))
        if known[: len(value)] != value:
            why = f"read {format_value(key)} as {format_value(known)} and as {format_value(value)}"
            findings.note("incompatible-order", why, other, reader)
    return {key: value for key, (value, _) in longest.items()}


def _check_internal(findings: Findings, each: Transaction) -> None:
    """Note reads that contradict what the same transaction has read and appended before."""
    base: dict[Key, Versions] = {}
    added: dict[Key, Versions] = {}
    own: dict[Key, list[Version]] = {}
    for access in each.accesses:
        if not access.reads:
            own.setdefault(access.key, []).append(access.value)
    for access in each.accesses:
        key = access.key
        if not access.reads:
            added[key] = (*added.get(key, ()), access.value)
            continue
        value = access.value or ()
        mine = added.get(key, ())
        future = [v for v in own.get(key, ()) if v in value and v not in mine]
        if future:
            why = f"read {format_value(future[0])} in {format_value(key)} before appending it"
            findings.note("future-read", why, each)
        elif key in base and value != base[key] + mine:
            why = (
                f"read {format_value(key)} as {format_value(value)} after "
                f"{format_value(base[key] + mine)}"
            )
            findings.note("internal", why, each)
        elif mine and value[-len(mine) :] != mine:
            why = (
                f"read {format_value(key)} as {format_value(value)} after appending "
                f"{format_value(mine)}"
            )
            findings.note("internal", why, each)
        base.setdefault(key, value[: max(0, len(value) - len(mine))])


def _uncommitted_elements(
    committed: Sequence[Transaction], writers: Writers
) -> dict[Key, set[Version]]:
    """Elements that were read, but that no transaction, or only an aborted one, appended."""
    seen: dict[Key, set[Version]] = {}
    for access in (access for each in committed for access in each.accesses if access.reads):
        seen.setdefault(access.key, set()).update(access.value or ())
    sure = {at for at, writer in writers.items() if writer.transaction.end != "fail"}
    found = {key: {v for v in values if (key, v) not in sure} for key, values in seen.items()}
    return {key: values for key, values in found.items() if values}


def _check_reads(
    findings: Findings, each: Transaction, uncommitted: Mapping[Key, set[Version]], writers: Writers
) -> None:
    for access in each.accesses:
        if not access.reads or access.key not in uncommitted:
            continue
        for value in uncommitted[access.key].intersection(access.value or ()):
            writer = writers.get((access.key, value))
            what = f"read {format_value(value)} in {format_value(access.key)}, which "
            if writer is None:
                findings.note("garbage-read", what + "nobody appended", each)
            else:
                findings.note("G1a", what + "was aborted", each, writer.transaction)
    for key, seen in reads_of(each):
        writer = writers.get((key, seen[-1])) if seen else None
        if writer and not writer.last and writer.transaction is not each:
            what = f"read {format_value(key)} as {format_value(seen)}, between two appends"
            findings.note("G1b", what, each, writer.transaction)


def _note_dirty_updates(findings: Findings, orders: dict[Key, Versions], writers: Writers) -> None:
    for key, order in orders.items():
        aborted = None
        for value in order:
            writer = writers.get((key, value))
            if writer is None:
                continue
            if writer.transaction.end == "fail":
                aborted = writer.transaction
            elif aborted is not None and writer.transaction.end == "ok":
                why = (
                    f"appended {format_value(value)} to {format_value(key)} after an append "
                    "that was aborted"
                )
                findings.note("dirty-update", why, aborted, writer.transaction)
                break
