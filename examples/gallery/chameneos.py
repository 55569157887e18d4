"""Chameneos meet in pairs and change colour; after some meetings they fade. Kaiser and Pradat-
Peyre, 2003.
"""

from itertools import product

from quorate.workbench.spec import Map, Spec, States, action, always

COLOURS = ("blue", "red", "yellow")


def meet(one: str, other: str) -> str:
    return one if one == other else next(c for c in COLOURS if c not in (one, other))


class Chameneos(Spec):
    allows_deadlock = True
    meetings: int = 4
    creatures: Map[int, tuple[str, int]] = Map()  # colour and number of meetings
    waiting: int | None = None
    met: int = 0

    def initial(self) -> States:
        for colours in product(COLOURS, repeat=4):
            yield self.replace(creatures=Map((i, (c, 0)) for i, c in enumerate(colours)))

    @action(i=range(4))
    def enter(self, i: int) -> States:
        colour, count = self.creatures[i]
        if colour == "faded" or i == self.waiting:
            return None
        if self.waiting is not None:
            other, others = self.creatures[self.waiting]
            new = meet(colour, other)
            pair = {i: (new, count + 1), self.waiting: (new, others + 1)}
            return self.replace(
                creatures=self.creatures.update(pair), waiting=None, met=self.met + 1
            )
        if self.met < self.meetings:
            return self.replace(waiting=i)
        return self.replace(creatures=self.creatures.put(i, ("faded", count)))

    @always
    def all_meetings_are_counted(self) -> bool:
        return sum(count for _, count in self.creatures.values()) == 2 * self.met
