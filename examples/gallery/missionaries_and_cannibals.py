"""Three missionaries and three cannibals cross a river in a boat for two. Wherever cannibals are in
the majority, they eat the missionaries.
"""

from itertools import combinations

from quorate.workbench.spec import Spec, States, action, always

MISSIONARIES = {"m1", "m2", "m3"}
CANNIBALS = {"c1", "c2", "c3"}


def is_safe(bank: frozenset[str]) -> bool:
    return bank <= CANNIBALS or len(bank & CANNIBALS) <= len(bank & MISSIONARIES)


class Crossing(Spec):
    banks: tuple[frozenset[str], frozenset[str]] = (
        frozenset(MISSIONARIES | CANNIBALS),
        frozenset(),
    )
    boat: int = 0

    @action
    def cross(self) -> States:
        here = self.banks[self.boat]
        there = self.banks[1 - self.boat]
        for crew in (*combinations(sorted(here), 1), *combinations(sorted(here), 2)):
            left = here - set(crew)
            met = there | set(crew)
            if is_safe(left) and is_safe(met):
                banks = (left, met) if self.boat == 0 else (met, left)
                yield self.replace(banks=banks, boat=1 - self.boat)

    @always
    def somebody_is_left(self) -> bool:
        return bool(self.banks[0])
