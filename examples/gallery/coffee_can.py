"""Two beans are taken from a can again and again, and one is put back: a black one if both had the
same colour, otherwise the white one. What colour is the last bean? Gries, The Science of
Programming, 1981.
"""

from typing import Self

from quorate.workbench.spec import Spec, States, action, eventually, every_step


class CoffeeCan(Spec):
    most: int = 100
    black: int = 0
    white: int = 0

    def initial(self) -> States:
        for black in range(self.most + 1):
            for white in range(self.most + 1 - black):
                if black + white:
                    yield self.replace(black=black, white=white)

    @action(fair=True)
    def take_two_black(self) -> States:
        if self.black >= 2:
            return self.replace(black=self.black - 1)

    @action(fair=True)
    def take_two_white(self) -> States:
        if self.white >= 2:
            return self.replace(black=self.black + 1, white=self.white - 2)

    @action(fair=True)
    def take_one_of_each(self) -> States:
        if self.black and self.white:
            return self.replace(black=self.black - 1)

    @action
    def end(self) -> States:
        if self.black + self.white == 1:
            return self

    @eventually
    def one_is_left(self) -> bool:
        return self.black + self.white == 1

    @every_step
    def beans_get_fewer(self, after: Self) -> bool:
        return after.black + after.white < self.black + self.white

    @every_step
    def white_keeps_its_parity(self, after: Self) -> bool:
        return after.white % 2 == self.white % 2
