"""An allocator that serves clients in the order of a schedule. It implements the one in
allocator.py, and needs only weak fairness to do so. After Merz, The Specification Language TLA+,
2008.
"""

from itertools import permutations

from allocator import CLIENTS, SOME, Allocator

from quorate.workbench.spec import States, action, refines


class SchedulingAllocator(Allocator):
    schedule: tuple[str, ...] = ()

    @action(fair=True)
    def extend_schedule(self) -> States:
        new = [c for c in CLIENTS if self.wanted[c] and c not in self.schedule]
        if new:
            for order in permutations(new):
                yield self.replace(schedule=self.schedule + order)

    @action(c=CLIENTS, some=SOME, fair=True, fair_per=("c",))
    def allocate(self, c: str, some: frozenset[str]) -> States:
        if c not in self.schedule or not some <= self.wanted[c]:
            return None
        ahead = self.schedule[: self.schedule.index(c)]
        if any(some & self.wanted[b] for b in ahead) or any(some & self.held[b] for b in CLIENTS):
            return None
        missing = self.wanted[c] - some
        return self.replace(
            wanted=self.wanted.put(c, missing),
            held=self.held.put(c, self.held[c] | some),
            schedule=tuple(b for b in self.schedule if b != c or missing),
        )

    # Only a client that has all that it asked for must give it back.
    @action(c=CLIENTS, fair=True)
    def give_back_all(self, c: str) -> States:
        if self.held[c] and not self.wanted[c]:
            return self.replace(held=self.held.put(c, frozenset()))

    @action(c=CLIENTS)
    def give_back_early(self, c: str) -> States:
        if self.held[c] and self.wanted[c]:
            return self.replace(held=self.held.put(c, frozenset()))

    @refines(Allocator())
    def implements_the_allocator(self) -> Allocator:
        return Allocator(wanted=self.wanted, held=self.held)
