"""Jugs of 3 and 5 gallons, a tap, and a bomb that wants exactly 4: as in Die Hard 3.

After DieHard in tlaplus/Examples.
"""

from quorate.workbench.spec import Spec, States, action, always


class DieHard(Spec):
    small: int = 0
    big: int = 0

    @action
    def fill_small(self) -> States:
        return self.replace(small=3)

    @action
    def fill_big(self) -> States:
        return self.replace(big=5)

    @action
    def empty_small(self) -> States:
        return self.replace(small=0)

    @action
    def empty_big(self) -> States:
        return self.replace(big=0)

    @action
    def small_to_big(self) -> States:
        poured = min(self.small, 5 - self.big)
        return self.replace(small=self.small - poured, big=self.big + poured)

    @action
    def big_to_small(self) -> States:
        poured = min(self.big, 3 - self.small)
        return self.replace(small=self.small + poured, big=self.big - poured)

    @always
    def unsolved(self) -> bool:
        return self.big != 4
