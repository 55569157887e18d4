"""Can two generals agree on an attack if letters may be lost?

No. In each round both write all that they know to the other, and each letter arrives or is lost. A
general decides by its final history, so a deterministic protocol is a rule on histories. If one
general has the same history in two runs, it does the same in both, and so must the other. All
patterns of loss turn out to be connected in this way: generals that always agree do the same
whatever happens.

Sources: Akkoyunlu, Ekanadham and Huber, Some Constraints and Tradeoffs in the Design of Network
Communications, SOSP 1975; Lynch, Distributed Algorithms, 1996, section 5.1.
Command: `quorate simulate two_generals --scenario two-generals`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import product

import msgspec

from quorate._util.sizes import format_count

Pattern = tuple[tuple[bool, bool], ...]
"""For each round: whether a's letter reached b, and whether b's reached a."""
GENERALS = ("a", "b")
ROUNDS_MAX = 6
CHAIN_ROUNDS = 3


class Indistinguishable(msgspec.Struct, frozen=True):
    """Two runs in which one general, `by`, has the same history: `less` lacks a letter of
    `more`."""

    more: Pattern
    less: Pattern
    by: str


def histories(pattern: Pattern) -> tuple[int, int]:
    """The final history of each general, as a number that is equal for equal histories."""
    known: list[object] = ["ordered to attack", "not ordered"]
    for to_b, to_a in pattern:
        a, b = known
        known = [(a, b if to_a else None), (b, a if to_b else None)]
    return _number(known[0]), _number(known[1])


_NUMBERS: dict[object, int] = {}


def _number(history: object) -> int:
    return _NUMBERS.setdefault(history, len(_NUMBERS))


def patterns(rounds: int) -> Iterator[Pattern]:
    """Every pattern of loss."""
    fates = [(to_b, to_a) for to_b in (True, False) for to_a in (True, False)]
    return product(fates, repeat=rounds)


def chain(rounds: int) -> tuple[Indistinguishable, ...]:
    """Lead from the run in which every letter arrives to the one in which none does.

    Each step drops the last letter that arrives, which its writer cannot notice. Raises
    AssertionError if the writer notices, which would refute the theorem.
    """
    pattern: Pattern = ((True, True),) * rounds
    steps = []
    while (less := without_last(pattern)) is not None:
        shorter, writer = less
        assert histories(pattern)[writer] == histories(shorter)[writer]
        steps.append(Indistinguishable(pattern, shorter, GENERALS[writer]))
        pattern = shorter
    return tuple(steps)


def without_last(pattern: Pattern) -> tuple[Pattern, int] | None:
    """A pattern without the last letter that arrives, and its writer; None if no letter arrives.

    Of two letters in one round, b's counts as the last.
    """
    for index in range(len(pattern) - 1, -1, -1):
        to_b, to_a = pattern[index]
        if to_b or to_a:
            writer = 1 if to_a else 0
            rest = (to_b, False) if to_a else (False, False)
            return (*pattern[:index], rest, *pattern[index + 1 :]), writer
    return None


def groups(runs: Iterable[Pattern]) -> int:
    """The number of groups of runs, where runs that one general cannot tell apart are in one group.

    If there is one group, generals that agree in every run do the same in every run.
    """
    parent: dict[tuple[int, int], tuple[int, int]] = {}

    def find(node: tuple[int, int]) -> tuple[int, int]:
        while parent.setdefault(node, node) != node:
            node = parent[node]
        return node

    for pattern in runs:
        a, b = histories(pattern)
        parent[find((0, a))] = find((1, b))
    return len({find(node) for node in list(parent)})


def report() -> Iterator[str]:
    """The result of the search, line by line."""
    for rounds in range(1, ROUNDS_MAX + 1):
        yield (
            f"{format_count(rounds, 'round')}, {4**rounds:,} patterns of loss: "
            f"{groups(patterns(rounds))} group of runs"
        )
    yield (
        "One group: any two runs are connected by a chain in which one general cannot tell each "
        "run from the next. So generals that agree in every run do the same in every run."
    )
    yield f"Such a chain, with {CHAIN_ROUNDS} rounds of letters (a→b, b→a):"
    for step in chain(CHAIN_ROUNDS):
        yield f"{_drawn(step.more)}  looks to {step.by} like  {_drawn(step.less)}"


def _drawn(pattern: Pattern) -> str:
    """A pair of dots for each round, filled if a's or b's letter arrives."""
    return " ".join(
        "".join("●" if arrives else "○" for arrives in arrivals) for arrivals in pattern
    )
