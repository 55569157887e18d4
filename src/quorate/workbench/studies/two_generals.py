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
    """Two runs that the general `by` cannot tell apart, although `less` loses one more letter."""

    more: Pattern
    less: Pattern
    by: str


def histories(pattern: Pattern) -> tuple[int, int]:
    """Return a number for each general's final history. Equal histories get equal numbers."""
    known: list[object] = ["ordered to attack", "not ordered"]
    for to_b, to_a in pattern:
        a, b = known
        known = [(a, b if to_a else None), (b, a if to_b else None)]
    return _number(known[0]), _number(known[1])


_NUMBERS: dict[object, int] = {}


def _number(history: object) -> int:
    return _NUMBERS.setdefault(history, len(_NUMBERS))


def patterns(rounds: int) -> Iterator[Pattern]:
    """Return every pattern of delivered and lost letters for this number of rounds."""
    fates = [(to_b, to_a) for to_b in (True, False) for to_a in (True, False)]
    return product(fates, repeat=rounds)


def chain(rounds: int) -> tuple[Indistinguishable, ...]:
    """Return a chain of runs that leads from all letters arriving to none arriving.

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
    """Drop the last letter that arrives, and return the new pattern and the letter's writer.

    Returns None if no letter arrives. If both letters of a round arrive, b's counts as the last.
    """
    for index in range(len(pattern) - 1, -1, -1):
        to_b, to_a = pattern[index]
        if to_b or to_a:
            writer = 1 if to_a else 0
            rest = (to_b, False) if to_a else (False, False)
            return (*pattern[:index], rest, *pattern[index + 1 :]), writer
    return None


def groups(runs: Iterable[Pattern]) -> int:
    """Count the groups of runs, where runs that a general cannot tell apart share a group.

    If there is only one group, generals that agree in every run do the same in every run.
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
    """Run the search, and yield the lines of its report."""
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
    """Format a pattern as two dots per round. A dot is filled if its letter arrives."""
    return " ".join(
        "".join("●" if arrives else "○" for arrives in arrivals) for arrivals in pattern
    )
