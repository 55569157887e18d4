"""Each process writes 1, then copies what its neighbour has written; in the end one of the
copies is 1. Lamport, Teaching Concurrency, 2009.
"""

from quorate.workbench.spec import Map, Spec, States, action, always


class Simple(Spec):
    n: int = 5
    wrote: frozenset[int] = frozenset()
    copy: Map[int, int] = Map()

    def everybody(self) -> range:
        return range(self.n)

    @action(p=everybody)
    def write(self, p: int) -> States:
        if p not in self.wrote:
            return self.replace(wrote=self.wrote | {p})

    @action(p=everybody)
    def read(self, p: int) -> States:
        if p in self.wrote and p not in self.copy:
            seen = int((p - 1) % self.n in self.wrote)
            return self.replace(copy=self.copy.put(p, seen))

    @action
    def stay(self) -> States:
        if all(p in self.copy for p in self.everybody()):
            return self

    @always
    def one_sees_a_write(self) -> bool:
        return not all(self.copy.get(p) == 0 for p in self.everybody())


class Regular(Simple):
    """The same where a read during a write may see the old or the new value."""

    writing: frozenset[int] = frozenset()

    @action(p=Simple.everybody)
    def write(self, p: int) -> States:
        if p in self.writing:
            return self.replace(writing=self.writing - {p}, wrote=self.wrote | {p})
        if p not in self.wrote:
            return self.replace(writing=self.writing | {p})

    @action(p=Simple.everybody)
    def read(self, p: int) -> States:
        if p in self.wrote and p not in self.copy:
            other = (p - 1) % self.n
            for seen in (0, 1) if other in self.writing else (int(other in self.wrote),):
                yield self.replace(copy=self.copy.put(p, seen))
