"""Transactions: anomalies from the literature, and serial executions, which have none."""

from __future__ import annotations

import heapq
import itertools
import random
import re
from collections.abc import Sequence
from typing import Any

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.properties.history.entries import Entry
from quorate.properties.history.isolation import (
    LEVELS,
    IsolationResult,
    check_transactions,
    report_isolation,
    transactions_of,
)

LISTS, REGISTERS = "list-append", "rw-register"


def accesses(text: str) -> list[list[object]]:
    """`x+1 y=12 z=` appends 1 to the list x, reads [1 2] in y and nothing in z; `x:1` writes 1."""
    found: list[list[object]] = []
    for key, what, digits in re.findall(r"(\w)([+=:?])(\d*)", text):
        numbers = [int(digit) for digit in digits]
        if what == "=":
            found.append(["r", key, numbers or None])
        elif what == "?":
            found.append(["r", key, numbers[0] if numbers else None])
        else:
            found.append(["append" if what == "+" else "w", key, numbers[0]])
    return found


def history(*texts: str, concurrent: bool = False) -> list[Entry]:
    """Transactions of processes 0, 1, …, or of a given one, as in `1>x+1`; in turn, or all at once.
    `!` at the end means aborted, `~` an unknown outcome."""
    begins, ends = [], []
    for number, text in enumerate(texts):
        before, _, rest = text.rpartition(">")
        process = int(before or number)
        kind = {"!": "fail", "~": "info"}.get(text[-1], "ok")
        value = accesses(rest)
        begins.append(Entry(process=process, type="invoke", f="txn", value=value))
        ends.append(Entry(process=process, type=kind, f="txn", value=value))  # type: ignore[arg-type]
    if concurrent:
        return begins + ends
    return [entry for pair in zip(begins, ends, strict=True) for entry in pair]


def judged(model: str, entries: Sequence[Entry], level: str, **options: Any) -> IsolationResult:
    return check_transactions(transactions_of(entries), model, level, **options)


RU, RC, RR, SI = "read-uncommitted", "read-committed", "repeatable-read", "snapshot-isolation"
SER, SESSION_SI, STRICT = "serializable", "strong-session-snapshot-isolation", "strict-serializable"
STRONG_SI = "strong-snapshot-isolation"

# The level that each history violates, and the anomaly; all weaker levels hold. The histories are
# from Elle's tests (jepsen-io/elle, list_append_test.clj and rw_register_test.clj).
ELLE = {
    "G0": (LISTS, ("x+1 y+1", "x+2 y+2", "x=12 y=21"), True, "", RU, "G0"),
    "G1a": (LISTS, ("x+1!", "x=1"), True, "", RC, "G1a"),
    "G1b": (LISTS, ("x+1 x+2", "x=1"), False, RU, RC, "G1b"),
    "G1c": (LISTS, ("x+1 y=1", "x+2 y+1", "x=12 y=1"), True, RU, RC, "G1c"),
    "G-single": (LISTS, ("x+1 y+1", "x+2 y=", "x=12"), True, RC, SI, "G-single-item"),
    "G-single, repeatable": (LISTS, ("x+1 y+1", "x=1 y="), False, RC, RR, "G-single-item"),
    "G2-item": (LISTS, ("x+1 y=", "y+1 x="), True, SI, SER, "G2-item"),
    "repeatable read": (LISTS, ("x= y+1", "y= x+1"), True, RC, RR, "G2-item"),
    "strong SI": (
        LISTS,
        ("x+1", "x+2", "x=1", "x=12"),
        False,
        SER,
        STRONG_SI,
        "G-single-item-realtime",
    ),
    "strong session SI": (
        LISTS,
        ("0>x+1", "1>x+2", "1>x=1", "2>x=12"),
        False,
        SER,
        SESSION_SI,
        "G-single-item-process",
    ),
    "G-nonadjacent-process": (
        LISTS,
        ("0>x= z=1", "1>x+1", "1>z=", "2>z+1"),
        False,
        SER,
        SESSION_SI,
        "G-nonadjacent-item-process",
    ),
    "contradictory orders": (
        LISTS,
        ("x+1 y=1", "x+2", "x+3 y+1", "x=13", "x=123"),
        True,
        RU,
        RC,
        "incompatible-order",
    ),
    "dirty update": (LISTS, ("x+1!", "x+2", "x=12"), True, RU, RC, "dirty-update"),
    "dirty update, indirect": (
        LISTS,
        ("x+1!", "x+2~", "x+3", "x=123"),
        True,
        RU,
        RC,
        "dirty-update",
    ),
    "duplicates": (LISTS, ("x+1 y=1", "x+2 y+1", "x=121"), True, "", RU, "duplicate-elements"),
    "internal": (LISTS, ("x+1 x+2 x+4", "x+3 x=1234"), True, "", SI, "internal"),
    "unobserved writes": (
        LISTS,
        ("x+1 y+1", "x+2 y+2", "x+3 y+3", "x=12", "y=2"),
        True,
        "",
        RU,
        "G0",
    ),
    "G-nonadjacent": (
        LISTS,
        ("x+1", "x=1 y=", "y+1", "y=1 x="),
        False,
        RC,
        SI,
        "G-nonadjacent-item",
    ),
    "rw edges that are no cycle": (
        LISTS,
        ("x=5 y+1", "y= z+2", "z= t+3", "t=3 u+4", "u= x+5"),
        False,
        SER,
        STRICT,
        "G1c-realtime",
    ),
    "rw edges that are adjacent": (
        LISTS,
        ("x+2", "y+1 x=", "z= y= x+5", "z+2 x=2"),
        True,
        SI,
        RR,
        "G2-item",
    ),
    "lost update": (LISTS, ("x+0", "x=0 x+1", "x=0 x+2"), False, RC, SI, "lost-update"),
    "wr and process": (
        LISTS,
        ("1>x=1 y+1", "2>y=1", "2>x+1"),
        False,
        SER,
        SESSION_SI,
        "G1c-process",
    ),
    "future read": (LISTS, ("x=1 x+1",), False, "", RC, "future-read"),
    "r: G1a": (REGISTERS, ("x?1", "x:1!"), True, "", RC, "G1a"),
    "r: G1b": (REGISTERS, ("x:1 x:2", "x?1"), True, "", RC, "G1b"),
    "r: G1c": (REGISTERS, ("x:1 y?1", "y:1 x?1"), True, RU, RC, "G1c"),
    "r: G2-item": (
        REGISTERS,
        ("x? y?", "x? y:2", "y? x:2"),
        True,
        RC,
        RR,
        "G2-item",
    ),
    "r: internal": (REGISTERS, ("x:1", "x:2", "x?1 x?2"), True, "", SI, "internal"),
    "r: fuzzy read": (REGISTERS, ("x:1", "x? x?1", "x?1"), True, RC, RR, "internal"),
    "r: initial state": (REGISTERS, ("x? y?1", "y:1 x:2"), True, RC, SI, "G-single-item"),
    "r: writes follow reads": (
        REGISTERS,
        ("y:1", "y?1 x:1 y:2", "x?1 y?1"),
        True,
        RC,
        SER,
        "G-single-item",
    ),
    "r: lost update": (REGISTERS, ("x:0", "x?0 x:1", "x?0 x:2"), False, RC, SI, "lost-update"),
    "r: order of versions": (
        REGISTERS,
        ("x:1", "x:2", "x?1"),
        False,
        SER,
        STRICT,
        "G0",
    ),
    "r: G0 by real time": (
        REGISTERS,
        ("x:1 y:2", "x:2 y:1", "x?2", "y?2"),
        False,
        SER,
        STRICT,
        "G0",
    ),
}


@pytest.mark.parametrize("name", ELLE)
def test_the_verdict_is_that_of_elle(name: str) -> None:
    model, texts, concurrent, holds, violated, anomaly = ELLE[name]
    entries = history(*texts, concurrent=concurrent)
    outcome = judged(model, entries, violated)
    assert outcome.verdict == "violated"
    assert anomaly in {each.name for each in outcome.anomalies}, outcome.anomalies
    if holds:
        assert judged(model, entries, holds).verdict == "holds"
    assert judged(model, entries, STRICT).verdict == "violated"


@pytest.mark.parametrize("texts", [("x+1!", "x+1", "x=1"), ("x+1!", "x+1!", "x+1~", "x=1")])
def test_an_aborted_transaction_may_be_retried(texts: tuple[str, ...]) -> None:
    assert judged(LISTS, history(*texts), STRICT).verdict == "holds"
    assert judged(LISTS, history("x+1!", "x+1!", "x=1"), STRICT).verdict == "violated"


def test_a_return_without_a_value_keeps_the_writes_of_the_call() -> None:
    entries = [
        Entry(process=0, type="invoke", f="txn", value=[["append", "x", 1], ["r", "y", None]]),
        Entry(process=0, type="ok", f="txn"),
        *history("x=1"),
    ]
    assert judged(LISTS, entries, STRICT).verdict == "holds"
    assert judged(LISTS, [*entries, *history("x=")], STRICT).verdict == "violated"


@pytest.mark.parametrize("level", LEVELS)
@pytest.mark.parametrize(("model", "texts"), [(REGISTERS, ("x:1", "x?6")), (LISTS, ("x+1", "x=6"))])
def test_a_value_that_nobody_wrote_violates_every_level(
    model: str, texts: tuple[str, ...], level: str
) -> None:
    assert "garbage-read" in {each.name for each in judged(model, history(*texts), level).anomalies}


def test_registers_may_begin_with_another_value_than_nil() -> None:
    assert judged(REGISTERS, history("x?0 x:1", "x?1"), STRICT, initial=0).verdict == "holds"
    assert judged(REGISTERS, history("x? x:1", "x?1"), STRICT, initial=0).verdict == "violated"
    with pytest.raises(UsageError, match=r" x\b.*initial"):
        judged(REGISTERS, history("x:0"), STRICT, initial=0)


WITHOUT_A_CYCLE = ("y? x:2", "x? x:3", "y:4 x?3")


def test_a_violation_without_a_cycle_is_found_and_explained() -> None:
    outcome = judged(REGISTERS, history(*WITHOUT_A_CYCLE, concurrent=True), SER)
    assert report_isolation(outcome, 100).splitlines() == [
        "rw-register, serializable: violated; 3 transactions",
        "",
        "no-valid-order",
        "    T1  process 0: read y –, write x 2",
        "    T2  process 2: write y 4, read x 3",
        "    the longest order found has 1 of 3 transactions",
        "    T1 cannot come next: it writes x, but T2 has yet to read its current value",
    ]


def test_appends_that_nobody_read_still_conflict_under_snapshot_isolation() -> None:
    entries = history("x= y+1 z+1", "y= x+1 z+2", concurrent=True)
    assert [each.name for each in judged(LISTS, entries, SI).anomalies] == ["no-valid-order"]


def test_a_search_that_is_given_up_makes_the_verdict_unknown() -> None:
    outcome = judged(REGISTERS, history(*WITHOUT_A_CYCLE, concurrent=True), SER, steps_max=1)
    assert outcome.verdict == "unknown"
    assert "leave the order of some writes open" in outcome.reason


def test_the_verdict_says_what_was_checked_and_what_was_not() -> None:
    outcome = judged(REGISTERS, history("x:1", "x?1"), SI)
    assert "no update is lost" in outcome.checked
    assert "not checked at this level: a serial order" in report_isolation(outcome)


def test_a_long_cycle_is_reported_by_its_shortest_form() -> None:
    chain = [f"{number}>z+{number}" for number in range(1, 9)]
    outcome = judged(LISTS, history("0>x+1", *chain, "9>x=", "0>x=1 z=12345678"), STRICT)
    [anomaly] = outcome.anomalies
    assert anomaly.name == "G-single-item-realtime"
    assert [each.process for each in anomaly.transactions] == [0, 9]


def test_a_stale_read_is_found_quickly_however_old_it_is(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    steps: list[object] = []
    pop = heapq.heappop
    monkeypatch.setattr(heapq, "heappop", lambda heap: steps.append(0) or pop(heap))  # type: ignore[func-returns-value]
    count = 500
    between = [["append", "z", number] for number in range(count)]
    accesses = [["append", "x", 1], *between, ["r", "x", None]]
    entries = [
        Entry(process=number % 5, type=kind, f="txn", value=[access])
        for number, access in enumerate(accesses)
        for kind in ("invoke", "ok")
    ]
    assert judged(LISTS, entries, STRICT).verdict == "violated"
    assert len(steps) < 10 * count


@pytest.mark.parametrize(
    ("model", "texts", "anomaly"),
    [
        (REGISTERS, ("x:1!", "x? x?1"), "G1a"),
        (REGISTERS, ("x:1 x:2", "x? x?1"), "G1b"),
        (REGISTERS, ("x:1 y?1", "y:1 x? x?1"), "G1c"),
        (REGISTERS, ("x? x?1 x:1",), "future-read"),
        (LISTS, ("x+1 x+2", "x= x=1"), "G1b"),
        (LISTS, ("x+1 y=1", "y+1 x= x=1"), "G1c"),
    ],
)
def test_later_reads_of_a_key_must_be_of_committed_values_too(
    model: str, texts: tuple[str, ...], anomaly: str
) -> None:
    outcome = judged(model, history(*texts, concurrent=True), RC)
    assert [each.name for each in outcome.anomalies] == [anomaly]


@pytest.mark.parametrize(("reader", "verdict"), [(0, "violated"), (1, "holds")])
def test_entries_with_equal_times_are_ordered_only_within_a_process(
    reader: int, verdict: str
) -> None:
    entries = [
        msgspec.structs.replace(entry, time=time)
        for text, time in (("2>y+1", 7), ("0>x+1", 5), (f"{reader}>x=", 5))
        for entry in history(text)
    ]
    assert judged(LISTS, entries, STRICT).verdict == verdict


def test_an_uninformative_history_is_not_judged() -> None:
    outcome = judged(LISTS, history("x+1!"), SER)
    assert (outcome.verdict, outcome.reason) == (
        "unknown",
        "no transaction read a value that another one wrote",
    )


def test_a_value_written_twice_is_refused() -> None:
    with pytest.raises(UsageError, match=r" 1 .* x "):
        judged(LISTS, history("x+1", "x+1"), SER)


def snapshot_database(model: str, count: int, serializable: bool, lag: int) -> list[Entry]:
    """Ten clients of a database with snapshots, which are up to `lag` commits old."""
    draw = random.Random(0)
    states: list[dict[int, tuple[int, ...]]] = [{}]
    values = itertools.count(1)
    pending: dict[int, tuple[dict[int, tuple[int, ...]], list[Any]]] = {}
    entries: list[Entry] = []
    while len(entries) < 2 * count:
        process = draw.randrange(10)
        if process not in pending:
            snapshot = draw.choice(states[-1 - lag :])
            done: list[Any] = []
            for key in draw.sample(range(len(entries) // 100, len(entries) // 100 + 20), 3):
                seen = snapshot.get(key, ())
                if draw.random() < 0.5:
                    done.append(["append" if model == LISTS else "w", key, next(values)])
                else:
                    done.append(["r", key, seen if model == LISTS else seen[-1] if seen else None])
            pending[process] = snapshot, done
            entries.append(Entry(process=process, type="invoke", f="txn", value=done))
            continue
        snapshot, done = pending.pop(process)
        now = states[-1]
        writes = {key: (*now.get(key, ()), value) for verb, key, value in done if verb != "r"}
        guarded = [key for _, key, _ in done] if serializable and writes else writes
        commits = all(snapshot.get(key) == now.get(key) for key in guarded)
        if commits:
            states.append(now | writes)
        entries.append(
            Entry(process=process, type="ok" if commits else "fail", f="txn", value=done)
        )
    return entries


@pytest.mark.parametrize(("level", "lag"), [(STRICT, 0), (SER, 3), (STRONG_SI, 0), (SI, 0)])
@pytest.mark.parametrize("model", [LISTS, REGISTERS])
def test_the_order_of_a_long_history_is_found_in_a_few_steps_for_each_transaction(
    model: str, level: str, lag: int
) -> None:
    count = 600
    entries = snapshot_database(model, count, level in (STRICT, SER), lag)
    assert judged(model, entries, level, steps_max=100 * count).verdict == "holds"
