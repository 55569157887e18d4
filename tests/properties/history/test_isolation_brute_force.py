"""Verdicts on generated transactions equal those of a brute force, which executes every schedule.

The brute force knows nothing of dependency graphs, and shares no code with the checker.
"""

from __future__ import annotations

import itertools
import random
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any, Literal, NamedTuple

import pytest

from quorate.properties.history.entries import Entry
from quorate.properties.history.isolation import LEVELS, MODELS, check_transactions, transactions_of

LISTS = "list-append"
Database = dict[str, tuple[int, ...]]
"""All values written to each key, in order. A register shows the last one."""


class Txn(NamedTuple):
    process: int
    called: int
    ended: int
    end: Literal["ok", "fail", "info"]
    accesses: tuple[tuple[str, str, Any], ...]

    def writes(self) -> list[tuple[str, int]]:
        return [(key, value) for verb, key, value in self.accesses if verb != "r"]


def shown(model: str, values: tuple[int, ...]) -> Any:
    if model == LISTS:
        return values
    return values[-1] if values else None


def applied(database: Database, writes: Sequence[tuple[str, int]]) -> Database:
    after = dict(database)
    for key, value in writes:
        after[key] = (*after.get(key, ()), value)
    return after


def generate(model: str, draw: random.Random) -> list[Txn]:
    """Up to five transactions of a database that is often stale, and sometimes plain wrong."""
    count = draw.randint(2, 5)
    keys = "xyz"[: draw.randint(2, 3)]
    staleness = draw.choice((1, 2, 5))
    values = itertools.count(1)
    states: list[Database] = [{}]
    busy_until = [-1] * count
    txns = []
    for number in range(count):
        mine = draw.choice(states[-staleness:])
        accesses: list[tuple[str, str, Any]] = []
        for key in draw.choices(keys, k=draw.randint(1, 4)):
            if draw.random() < 0.5:
                accesses.append(("append" if model == LISTS else "w", key, next(values)))
                mine = applied(mine, [accesses[-1][1:]])
                continue
            seen = (mine if draw.random() < 0.93 else draw.choice(states)).get(key, ())
            if draw.random() < 0.03:
                seen = tuple(draw.choices(range(1, 7), k=draw.randint(1, 3)))
            accesses.append(("r", key, shown(model, seen)))
        process = draw.randrange(count)
        called = max(busy_until[process] + 1, 4 * number + draw.randint(-6, 6), 0)
        busy_until[process] = called + draw.randint(1, 12)
        end: Any = draw.choices(("ok", "fail", "info"), (12, 1, 1))[0]
        # No two times are equal.
        txn = Txn(process, 8 * called + number, 8 * busy_until[process] + number, end, (*accesses,))
        txns.append(txn)
        if end == "ok" or draw.random() < 0.5:
            states.append(applied(states[-1], txn.writes()))
    return txns


def entries_of(txns: Sequence[Txn]) -> list[Entry]:
    timed = {}
    for txn in txns:
        timed[txn.called] = Entry(process=txn.process, type="invoke", f="txn", value=txn.accesses)
        timed[txn.ended] = Entry(process=txn.process, type=txn.end, f="txn", value=txn.accesses)
    return [timed[at] for at in sorted(timed)]


def must_precede(first: Txn, second: Txn, level: str) -> bool:
    if first.end != "ok" or first.ended > second.called:
        return False
    if level.startswith("strong-session"):
        return first.process == second.process
    return level.startswith(("strong", "strict"))


def reads_fit(model: str, txn: Txn, snapshot: Database) -> bool:
    """Whether a transaction that runs on a snapshot reads what the history says."""
    for verb, key, value in txn.accesses:
        if verb != "r":
            snapshot = applied(snapshot, [(key, value)])
        elif txn.end == "ok" and value != shown(model, snapshot.get(key, ())):
            return False
    return True


def committed_reads_fit(model: str, txn: Txn, states: Sequence[Database]) -> bool:
    """Whether each read shows some committed state, or one of the transaction's earlier writes."""
    own = [states[-1]]
    for verb, key, value in txn.accesses:
        if verb != "r":
            own.append(applied(own[-1], [(key, value)]))
            continue
        visible = [shown(model, state.get(key, ())) for state in (*states, *own)]
        if txn.end == "ok" and value not in visible:
            return False
    return True


def commits_in_order(model: str, order: Sequence[Txn], level: str) -> bool:
    """Whether each transaction can have run on some state before its commit."""
    states: list[Database] = [{}]
    for place, txn in enumerate(order):
        if any(must_precede(later, txn, level) for later in order[place + 1 :]):
            return False
        if level == "read-committed":
            fits = committed_reads_fit(model, txn, states)
        else:
            fits = any(reads_fit(model, txn, states[at]) for at in snapshots(order, place, level))
        if not fits:
            return False
        states.append(applied(states[-1], txn.writes()))
    return True


def snapshots(order: Sequence[Txn], place: int, level: str) -> Iterator[int]:
    """How many commits a transaction may have seen. The first committer wins."""
    yield place
    txn = order[place]
    for at in reversed(range(place) if "snapshot" in level else ()):
        missed = order[at]
        if must_precede(missed, txn, level) or dict(missed.writes()).keys() & dict(txn.writes()):
            return
        yield at


def uncommitted_reads_fit(model: str, order: Sequence[Txn], txns: Sequence[Txn]) -> bool:
    """Whether reads show only written values, and lists have them in the order of their writers."""
    reads = [(k, v) for t in txns if t.end == "ok" for verb, k, v in t.accesses if verb == "r"]
    written = {write for txn in txns for write in txn.writes()}
    places = {write: place for place, txn in enumerate(order) for write in txn.writes()}
    if model != LISTS:
        return all(read[1] is None or read in written for read in reads)
    for key, values in reads:
        if len(set(values)) < len(values) or any((key, value) not in written for value in values):
            return False
    # If reads contradict each other, which this level allows, the first longest one counts.
    for key in {key for key, _ in reads}:
        longest = max((values for other, values in reads if other == key), key=len)
        unseen = sorted(at for (k, v), at in places.items() if k == key and v not in longest)
        writers = [places[key, value] for value in longest if (key, value) in places] + unseen
        if writers != sorted(writers):
            return False
    return True


def brute_force(model: str, txns: Sequence[Txn], level: str) -> bool:
    """Whether some outcomes of the unknown transactions, in some order, explain the history."""
    if level == "read-uncommitted":
        live = [txn for txn in txns if txn.end != "fail"]
        by_call = sorted(txns, key=lambda txn: txn.called)
        return any(uncommitted_reads_fit(model, o, by_call) for o in itertools.permutations(live))
    unsure = [txn for txn in txns if txn.end == "info"]
    for count in range(len(unsure) + 1):
        for happened in itertools.combinations(unsure, count):
            committed = [*happened, *(txn for txn in txns if txn.end == "ok")]
            if any(commits_in_order(model, o, level) for o in itertools.permutations(committed)):
                return True
    return False


def compare(model: str, seeds: range) -> Counter[tuple[str, str]]:
    """Compare the verdicts at each level, and count them."""
    counts: Counter[tuple[str, str]] = Counter()
    for seed in seeds:
        txns = generate(model, random.Random(seed))
        transactions = transactions_of(entries_of(txns))
        for level in LEVELS:
            result = check_transactions(transactions, model, level)
            explained = brute_force(model, txns, level)
            assert (result.verdict != "violated") == explained, (seed, level, txns, result)
            assert result.verdict != "unknown" or result.reason.startswith("no transaction read")
            counts[level, result.verdict] += 1
            counts[level, "by search"] += any(a.name == "no-valid-order" for a in result.anomalies)
    return counts


@pytest.mark.slow
@pytest.mark.parametrize("count", [500, pytest.param(20_000, marks=pytest.mark.nightly)])
@pytest.mark.parametrize("model", MODELS)
def test_the_verdict_is_that_of_a_brute_force(model: str, count: int) -> None:
    counts = compare(model, range(count))
    assert all(counts[level, verdict] for level in LEVELS for verdict in ("holds", "violated"))
    assert counts["snapshot-isolation", "by search"]
