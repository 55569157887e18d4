"""A ring that ends up with exactly one token, whatever state it starts in: Dijkstra,
Self-stabilizing Systems in Spite of Distributed Control, 1974.
"""

from itertools import product

from quorate.workbench.spec import Map, Spec, States, action, eventually_always


class TokenRing(Spec):
    n: int = 6
    counters: Map[int, int] = Map()

    def initial(self) -> States:
        for counters in product(range(self.n), repeat=self.n):
            yield self.replace(counters=Map(enumerate(counters)))

    def nodes(self) -> range:
        return range(self.n)

    def has_token(self, i: int) -> bool:
        same = self.counters[i] == self.counters[(i - 1) % self.n]
        return same if i == 0 else not same

    @action(i=nodes, fair=True, fair_per=())
    def pass_on(self, i: int) -> States:
        if self.has_token(i):
            behind = self.counters[(i - 1) % self.n]
            return self.replace(counters=self.counters.put(i, (behind + (i == 0)) % self.n))

    @eventually_always
    def one_has_the_token(self) -> bool:
        return sum(self.has_token(i) for i in self.nodes()) == 1
