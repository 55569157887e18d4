"""Prisoners are led, one at a time and in any order, into a room with a lamp. One of them must say
when all have been there: that one counts, and the others light the lamp once each, or twice if it
may have been on at first.
"""

from quorate.workbench.spec import Map, Spec, States, action, always, eventually


class Lamp(Spec):
    unknown: bool = False  # whether the lamp may be on at first
    on: bool = False
    lit: Map[str, int] = Map.fromkeys(("Bob", "Eve"), 0)
    count: int = 1
    said: bool = False
    visitors: frozenset[str] = frozenset()

    def initial(self) -> States:
        return [self.replace(on=on) for on in ((False, True) if self.unknown else (False,))]

    @action(fair=True)
    def alice(self) -> States:
        count = self.count + self.on
        said = count >= (5 if self.unknown else 3)
        return self.replace(on=False, count=count, said=said, visitors=self.visitors | {"Alice"})

    @action(p=("Bob", "Eve"), fair=True)
    def visit(self, p: str) -> States:
        after = self.replace(visitors=self.visitors | {p})
        if not self.on and self.lit[p] < 1 + self.unknown:
            after = after.replace(on=True, lit=self.lit.put(p, self.lit[p] + 1))
        return after

    @always
    def right(self) -> bool:
        return not self.said or {"Alice", "Bob", "Eve"} <= self.visitors

    @eventually
    def they_are_free(self) -> bool:
        return self.said
