"""A barrier: processes arrive one by one, and leave together. After barriers/Barrier in
tlaplus/Examples.
"""

from typing import Self

from quorate.workbench.spec import Spec, States, action, every_step


class Barrier(Spec):
    n: int = 6
    waiting: frozenset[int] = frozenset()

    @action(p=lambda self: range(self.n))
    def arrive(self, p: int) -> States:
        if p not in self.waiting:
            return self.replace(waiting=self.waiting | {p})

    @action
    def release(self) -> States:
        if len(self.waiting) == self.n:
            return self.replace(waiting=frozenset())

    @every_step
    def nobody_leaves_early(self, after: Self) -> bool:
        return len(self.waiting) == self.n or self.waiting <= after.waiting
