"""Sequential consistency, against its definition."""

import random
from itertools import combinations, permutations
from typing import Any

import pytest
from msgspec import structs

from quorate.errors import UsageError
from quorate.properties.history.linearizability import check_history
from quorate.properties.history.models import UNKNOWN, RecordedOperation, Register
from quorate.properties.history.sequential import check_sequential


def history(*lines: str) -> list[RecordedOperation]:
    """One process per line: wx1 writes 1 to x, rx1 reads it, rx- finds nothing; wx1? never ends."""
    operations = []
    for process, line in enumerate(lines):
        for number, word in enumerate(line.split()):
            value = None if word[2] == "-" else word[2]
            is_write, is_open = word[0] == "w", word.endswith("?")
            operations.append(
                RecordedOperation(
                    process=process,
                    name="write" if is_write else "read",
                    argument=value if is_write else None,
                    result=UNKNOWN if is_open else None if is_write else value,
                    key=word[1],
                    called=2 * number,
                    returned=None if is_open else 2 * number + 1,
                )
            )
    return operations


@pytest.mark.parametrize(
    ("lines", "verdict"),
    [
        (("wx1", "rx- rx1"), "holds"),
        (("wx1", "rx1 rx-"), "violated"),
        (("wx1 ry-", "wy1 rx-"), "violated"),  # each missed the write of the other
        (("wx1 wy1", "ry1 rx-"), "violated"),
        (("wx1 wx2", "wx3 rx1"), "holds"),
        (("wx1?", "rx1"), "holds"),
        (("wx1?", "rx1 wx2 rx1"), "violated"),
        (("wx1? wx2", "rx2 rx1"), "holds"),  # it came late
        (("rx1 wx1?",), "violated"),  # it had not begun
        (("ry1 wx1?", "rx1 wy1"), "violated"),
    ],
)
def test_sequential_consistency_of_known_histories(lines: tuple[str, ...], verdict: str) -> None:
    assert check_sequential(history(*lines)).verdict == verdict


def test_true_is_not_one() -> None:
    write, read = history("wx1 rx1")
    written, one = structs.replace(write, argument=True), structs.replace(read, result=1)
    assert check_sequential([written, one]).verdict == "violated"


def is_sequential(operations: list[RecordedOperation]) -> bool:
    """Whether an order of the returned and some open operations explains the history."""
    ended = [op for op in operations if op.returned is not None]
    unknown = [op for op in operations if op.returned is None and op.name == "write"]
    for count in range(len(unknown) + 1):
        for some in combinations(unknown, count):
            if any(explains(order) for order in permutations((*ended, *some))):
                return True
    return False


def explains(order: tuple[RecordedOperation, ...]) -> bool:
    held: dict[object, object] = {}
    last: dict[object, int] = {}
    for op in order:
        latest = last.get(op.process, -1)
        if op.returned is not None and latest > op.called:
            return False  # an operation that never returned may come late, but not early
        last[op.process] = max(latest, op.called)
        if op.name == "write":
            held[op.key] = op.argument
        elif held.get(op.key) != op.result:
            return False
    return True


def test_the_search_finds_an_order_whenever_there_is_one() -> None:
    draw = random.Random(1)
    verdicts = set()
    for _ in range(300):
        words = [draw.choice("wr") + draw.choice("xy") + draw.choice("12") for _ in range(6)]
        if draw.random() < 0.5:
            words = [word + "?" * (word[0] == "w" and draw.random() < 0.3) for word in words]
        drawn = history(*(" ".join(words[at : at + 2]) for at in (0, 2, 4)))
        verdict = check_sequential(drawn).verdict
        assert verdict == ("holds" if is_sequential(drawn) else "violated"), words
        if check_history(drawn, Register()).verdict == "holds":
            assert verdict == "holds", words
        verdicts.add(verdict)
    assert verdicts == {"holds", "violated"}


def test_a_search_that_is_too_long_says_so() -> None:
    outcome = check_sequential(history("wx1 wx2 wx3", "wx4 wx5 rx1 rx5"), steps_max=3)
    assert (outcome.verdict, outcome.reason) == ("unknown", "3 steps were not enough")


def test_a_register_that_is_wrong_is_found_although_another_is_hard() -> None:
    writes = [f"wx{chr(97 + n)} wx{chr(65 + n)}" for n in range(16)]
    reads = [" ".join(f"rx{chr(97 + n * step % 16)}" for n in range(16)) for step in (5, 7, 9)]
    hard = history(*writes, *reads)
    assert check_sequential(hard, 5_000).verdict == "unknown"
    assert check_sequential(hard, timeout_s=0).reason == "0 s were not enough"
    assert check_sequential(history(*writes, *reads, "wy1 ry-"), 5_000).verdict == "violated"


def served(stale: bool) -> list[RecordedOperation]:
    """A thousand calls of ten clients on fifty registers. If `stale`, one client still reads its
    own value, although another one has overwritten it."""
    draw = random.Random(1)
    held: dict[str, Any] = {}
    calls: list[tuple[int, str, str, Any]] = []
    for number in range(1_000):
        name, key = draw.choice(("read", "write")), f"k{draw.randrange(50)}"
        if name == "write":
            held[key] = number
        calls.append((draw.randrange(10), name, key, held.get(key)))
    if stale:
        calls += [(1, "write", "z", "a"), (2, "write", "z", "b"), (1, "read", "z", "a")]
    return [
        RecordedOperation(
            process=process,
            name=name,
            argument=value if name == "write" else None,
            result=value if name == "read" else None,
            key=key,
            called=2 * at,
            returned=2 * at + 1,
        )
        for at, (process, name, key, value) in enumerate(calls)
    ]


@pytest.mark.parametrize("stale", [False, True])
def test_a_thousand_calls_of_ten_clients_can_be_judged(stale: bool) -> None:
    assert (check_history(served(stale), Register()).verdict == "violated") == stale
    assert check_sequential(served(stale), 20_000).verdict == "holds"


def test_only_registers_are_judged() -> None:
    strange = RecordedOperation(process=1, name="cas", called=1, returned=2)
    with pytest.raises(UsageError, match="'cas'"):
        check_sequential([strange])
