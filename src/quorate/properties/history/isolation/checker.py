"""Checks a history of transactions against an isolation level."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Literal

import msgspec

from quorate.errors import UsageError
from quorate.properties.history.isolation import list_append, rw_register
from quorate.properties.history.isolation.anomalies import Anomaly, Findings
from quorate.properties.history.isolation.dependency_graph import (
    PROCESS,
    REALTIME,
    RW,
    WR,
    WW,
    Edge,
    precedence,
    precedes,
)
from quorate.properties.history.isolation.levels import LEVELS, STRICTEST, Level
from quorate.properties.history.isolation.order_search import search_order
from quorate.properties.history.isolation.transactions import Transaction
from quorate.properties.history.linearizability import STEPS_MAX
from quorate.properties.history.values import freeze
from quorate.properties.history.wgl import Budget, BudgetExceeded

MODELS = ("list-append", "rw-register")


class IsolationResult(msgspec.Struct, frozen=True, kw_only=True):
    """The result of `check_transactions`.

    Attributes:
        verdict: "holds", "violated" or "unknown".
        model: "list-append" or "rw-register".
        level: The isolation level that was checked.
        transactions: The number of transactions in the history.
        anomalies: The violations of that level.
        reason: Why the verdict is unknown; otherwise empty.
        checked: The guarantees of the level, in words.
        not_checked: The guarantees of other levels that this one lacks, in words.
    """

    verdict: Literal["holds", "violated", "unknown"]
    model: str
    level: str
    transactions: int
    anomalies: tuple[Anomaly, ...] = ()
    reason: str = ""
    checked: tuple[str, ...] = ()
    not_checked: tuple[str, ...] = ()


def check_transactions(
    transactions: Sequence[Transaction],
    model: str,
    level: str = STRICTEST,
    *,
    initial: Any = None,
    steps_max: int = STEPS_MAX,
    timeout_s: float | None = None,
) -> IsolationResult:
    """Check whether a history of transactions meets an isolation level.

    Each value must be written only once to each key, so that a read shows which write it saw.
    Reads of lists show the order of the appends that they saw; reads of registers show much less.
    A search settles the rest, so "holds" means that an order exists which explains every read.

    Args:
        transactions: The history, from `Recorder.transactions` or `read_transactions`.
        model: "list-append" if keys hold lists, or "rw-register" if they hold single values.
        level: "read-uncommitted", "read-committed", "repeatable-read", "snapshot-isolation",
            "serializable", "strong-session-snapshot-isolation", "strong-session-serializable",
            "strong-snapshot-isolation" or "strict-serializable".
        initial: The value of each register before the first write. Lists begin empty.
        steps_max: The most steps of the search.
        timeout_s: The most seconds to search; None for no limit.

    Returns:
        The result. Its verdict is "unknown" if the search was given up, or if no transaction
        depends on another.

    Raises:
        UsageError: If an access does not fit the model, or a value is written to a key twice, or
            the initial value is written, or lists are given one.

    Example:
        Write skew: each transaction misses the write of the other.

        >>> from quorate.workbench.history import Recorder, check_transactions
        >>> recorder = Recorder()
        >>> recorder.call("alice", "txn", [("r", "x", None), ("append", "y", 1)])
        >>> recorder.call("bob", "txn", [("r", "y", None), ("append", "x", 1)])
        >>> recorder.ok("alice", [("r", "x", []), ("append", "y", 1)])
        >>> recorder.ok("bob", [("r", "y", []), ("append", "x", 1)])
        >>> history = recorder.transactions()
        >>> check_transactions(history, "list-append", "snapshot-isolation").verdict
        'holds'
        >>> result = check_transactions(history, "list-append", "serializable")
        >>> [anomaly.name for anomaly in result.anomalies]
        ['G2-item']
    """
    required = LEVELS[level]
    _validate_accesses(transactions, model)
    if model == "rw-register":
        findings = rw_register.infer(transactions, required, freeze(initial))
    elif initial is None:
        findings = list_append.infer(transactions)
    else:
        raise UsageError(
            "an initial value is supported only for registers; lists always start empty"
        )
    has_dependencies = bool(findings.graph.edges)
    anomalies = [each for each in findings.anomalies.values() if each.name in required.forbids]
    _add_order(findings, transactions, required)
    anomalies += _cycles(findings, transactions, required)
    reason = ""
    # Below snapshot isolation, writes can take any order that the graph allows.
    if not anomalies and required.is_atomic:
        try:
            anomaly = search_order(transactions, findings, required, Budget(steps_max, timeout_s))
            anomalies = [anomaly] if anomaly else []
        except BudgetExceeded as spent:
            reason = f"reads leave the order of some writes open, and {spent} to find one"
    if not anomalies and not has_dependencies:
        reason = "no transaction read a value that another one wrote"
    guarantees = required.guarantees()
    return IsolationResult(
        verdict="violated" if anomalies else "unknown" if reason else "holds",
        model=model,
        level=level,
        transactions=len(transactions),
        anomalies=tuple(anomalies),
        reason=reason,
        checked=tuple(each for each in guarantees if guarantees[each]),
        not_checked=tuple(each for each in guarantees if not guarantees[each]),
    )


def _validate_accesses(transactions: Sequence[Transaction], model: str) -> None:
    """Raise UsageError for an access that the model does not have."""
    is_list = model == "list-append"
    for transaction in transactions:
        for each in transaction.accesses:
            fits = each.value is None or isinstance(each.value, tuple) or not is_list
            if each.verb == ("write" if is_list else "append") or (each.reads and not fits):
                raise UsageError(
                    f"{model} does not support {each} (process {transaction.process}); try "
                    f"--model {'rw-register' if is_list else 'list-append'}"
                )


def _add_order(findings: Findings, transactions: Sequence[Transaction], level: Level) -> None:
    live = [each for each in transactions if each.end != "fail"]
    for kind in [kind for kind in level.kinds if kind in (PROCESS, REALTIME)]:
        for before, after in precedence(live, (kind,)):
            findings.graph.add(Edge(before.number, after.number, kind))


def _cycles(
    findings: Findings, transactions: Sequence[Transaction], level: Level
) -> Iterator[Anomaly]:
    """A cycle of the simplest kind for each part of the graph that has one."""
    if not any(findings.graph.cycles(level.kinds, level.apart)):
        return
    order = [kind for kind in (PROCESS, REALTIME) if kind in level.kinds]
    explained: set[int] = set()
    for kinds, apart in (
        ((WW,), False),
        ((WW, WR), False),
        ((WW, WR, RW), True),
        ((WW, WR, RW), level.apart),
    ):
        if not set(kinds) <= set(level.kinds):
            continue
        for more in range(len(order) + 1):
            for cycle in findings.graph.cycles((*kinds, *order[:more]), apart):
                cycle = _shortened(cycle, transactions, order[:more])
                numbers = {edge.before for edge in cycle}
                if not numbers & explained:
                    explained |= numbers
                    yield _anomaly(cycle, transactions)


def _shortened(
    cycle: list[Edge], transactions: Sequence[Transaction], order: Sequence[str]
) -> list[Edge]:
    """Shorten a cycle: replace several edges by one of process or real-time order, if possible."""
    for skipped in range(len(cycle) - 1, 1, -1):
        for _ in cycle:
            before = transactions[cycle[0].before]
            after = transactions[cycle[skipped].before]
            for kind in order:
                if precedes(before, after, kind):
                    edge = Edge(before.number, after.number, kind)
                    return _shortened([edge, *cycle[skipped:]], transactions, order)
            cycle = [*cycle[1:], cycle[0]]
    return cycle


def _anomaly(cycle: Sequence[Edge], transactions: Sequence[Transaction]) -> Anomaly:
    kinds = [edge.kind for edge in cycle]
    rw = kinds.count(RW)
    adjacent = any(a == b == RW for a, b in zip(kinds, [*kinds[1:], kinds[0]], strict=True))
    if rw:
        name = "G-single-item" if rw == 1 else "G2-item" if adjacent else "G-nonadjacent-item"
    else:
        name = "G1c" if WR in kinds else "G0"
    name += "-realtime" if REALTIME in kinds else "-process" if PROCESS in kinds else ""
    place = {edge.before: number for number, edge in enumerate(cycle, start=1)}
    why = tuple(
        f"T{place[edge.before]} before T{place[edge.after]}: {edge.why} ({edge.kind})"
        for edge in cycle
    )
    return Anomaly(name, why, tuple(transactions[edge.before] for edge in cycle))
