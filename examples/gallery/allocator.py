"""Clients ask for resources and return them; no resource is given to two clients. After Merz, The
Specification Language TLA+, 2008.
"""

from itertools import combinations

from quorate.workbench.spec import Map, Spec, States, action, always

CLIENTS = ("c1", "c2", "c3")
RESOURCES = ("r1", "r2")
SOME = [frozenset(s) for size in (1, 2) for s in combinations(RESOURCES, size)]


class Allocator(Spec):
    wanted: Map[str, frozenset[str]] = Map.fromkeys(CLIENTS, frozenset())
    held: Map[str, frozenset[str]] = Map.fromkeys(CLIENTS, frozenset())

    @action(c=CLIENTS, some=SOME)
    def request(self, c: str, some: frozenset[str]) -> States:
        if not self.wanted[c] and not self.held[c]:
            return self.replace(wanted=self.wanted.put(c, some))

    @action(c=CLIENTS, some=SOME)
    def allocate(self, c: str, some: frozenset[str]) -> States:
        if some <= self.wanted[c] and not any(some & self.held[other] for other in CLIENTS):
            return self.replace(
                wanted=self.wanted.put(c, self.wanted[c] - some),
                held=self.held.put(c, self.held[c] | some),
            )

    @action(c=CLIENTS, some=SOME)
    def give_back(self, c: str, some: frozenset[str]) -> States:
        if some <= self.held[c]:
            return self.replace(held=self.held.put(c, self.held[c] - some))

    @always
    def nothing_is_held_by_two(self) -> bool:
        return all(not self.held[a] & self.held[b] for a, b in combinations(CLIENTS, 2))
