"""Prisoners are led, one at a time and in any order, into a room with two switches. One of them
must say when all have been there: that one counts, and each of the others raises the first switch
twice.
"""

from quorate.workbench.spec import Map, Spec, States, action, always, eventually


class Prisoners(Spec):
    others: int = 3  # without the one who counts
    first_up: bool = False
    second_up: bool = False
    raised: Map[int, int] = Map()
    count: int = 0

    def initial(self) -> States:
        raised = Map.fromkeys(self.everybody_else(), 0)
        for first_up in (False, True):
            for second_up in (False, True):
                yield self.replace(first_up=first_up, second_up=second_up, raised=raised)

    def everybody_else(self) -> range:
        return range(self.others)

    @action(fair=True)
    def count_one(self) -> States:
        if self.first_up:
            return self.replace(first_up=False, count=self.count + 1)
        return self.replace(second_up=not self.second_up)

    @action(p=everybody_else, fair=True)
    def visit(self, p: int) -> States:
        if not self.first_up and self.raised[p] < 2:
            return self.replace(first_up=True, raised=self.raised.put(p, self.raised[p] + 1))
        return self.replace(second_up=not self.second_up)

    @always
    def right(self) -> bool:
        return self.count < 2 * self.others or all(self.raised[p] for p in self.everybody_else())

    @eventually
    def they_are_free(self) -> bool:
        return self.count == 2 * self.others
