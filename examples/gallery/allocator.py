"""Clients ask for resources and return them; no resource is given to two clients. After Merz, The
Specification Language TLA+, 2008.
"""

from itertools import combinations

from quorate.workbench.spec import Map, Spec, States, action, always, always_eventually, leads_to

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

    # Strong fairness, because other clients may take a resource whenever it is free.
    @action(c=CLIENTS, some=SOME, fair="strong", fair_per=("c",))
    def allocate(self, c: str, some: frozenset[str]) -> States:
        if some <= self.wanted[c] and not any(some & self.held[other] for other in CLIENTS):
            return self.replace(
                wanted=self.wanted.put(c, self.wanted[c] - some),
                held=self.held.put(c, self.held[c] | some),
            )

    @action(c=CLIENTS, some=SOME)
    def give_back(self, c: str, some: frozenset[str]) -> States:
        if some < self.held[c]:
            return self.replace(held=self.held.put(c, self.held[c] - some))

    @action(c=CLIENTS, fair=True)
    def give_back_all(self, c: str) -> States:
        if self.held[c]:
            return self.replace(held=self.held.put(c, frozenset()))

    @always
    def nothing_is_held_by_two(self) -> bool:
        return all(not self.held[a] & self.held[b] for a, b in combinations(CLIENTS, 2))

    clients_give_back = leads_to(
        lambda self, c: not self.wanted[c], lambda self, c: not self.held[c], c=CLIENTS
    )
    clients_obtain = leads_to(
        lambda self, c, r: r in self.wanted[c],
        lambda self, c, r: r in self.held[c],
        c=CLIENTS,
        r=RESOURCES,
    )

    @always_eventually(c=CLIENTS)
    def is_satisfied(self, c: str) -> bool:
        return not self.wanted[c]
