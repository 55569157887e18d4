"""A cat hides in a row of boxes and moves to the next one every night; you open one box a day.
Going up and down the row finds her.
"""

from quorate.workbench.spec import Spec, States, action, eventually


class Cat(Spec):
    boxes: int = 6
    cat: int = 1
    opened: int = 2
    step: int = 1

    def initial(self) -> States:
        for cat in range(1, self.boxes + 1):
            for opened in range(2, self.boxes):
                for step in (1, -1):
                    yield self.replace(cat=cat, opened=opened, step=step)

    @action(fair=True)
    def night(self) -> States:
        turns = not 2 <= self.opened + self.step < self.boxes
        for cat in (self.cat - 1, self.cat + 1):
            if 1 <= cat <= self.boxes and turns:
                yield self.replace(cat=cat, step=-self.step)
            elif 1 <= cat <= self.boxes:
                yield self.replace(cat=cat, opened=self.opened + self.step)

    @eventually
    def found(self) -> bool:
        return self.cat == self.opened
