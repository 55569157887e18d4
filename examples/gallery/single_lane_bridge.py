"""Cars drive in circles, and cross a single-lane bridge in both directions."""

from typing import Self

from quorate.workbench.spec import Map, Spec, States, action, always

CARS = ("r1", "r2", "l1", "l2")
BRIDGE = (4, 5)
END = 8


def is_right(car: str) -> bool:
    return car.startswith("r")


class Bridge(Spec):
    at: Map[str, int] = Map((car, END if is_right(car) else 1) for car in CARS)
    waiting: tuple[str, ...] = ()

    def after(self, car: str) -> int:
        at = self.at[car] + (-1 if is_right(car) else 1)
        return (at - 1) % END + 1

    def crossing(self) -> list[str]:
        return [car for car in CARS if self.at[car] in BRIDGE]

    def move(self, car: str) -> Self:
        there = self.after(car)
        arrives = there == (BRIDGE[-1] + 1 if is_right(car) else BRIDGE[0] - 1)
        waiting = (*self.waiting, car) if arrives else self.waiting
        return self.replace(at=self.at.put(car, there), waiting=waiting)

    @action(car=CARS)
    def drive(self, car: str) -> States:
        there = self.after(car)
        taken = self.at.values()
        if there not in BRIDGE:
            yield self.move(car)
        if self.at[car] in BRIDGE and there not in taken:
            yield self.move(car)

    @action
    def enter(self) -> States:
        if self.waiting:
            car, *others = self.waiting
            there = self.after(car)
            crossing = self.crossing()
            alike = all(is_right(other) == is_right(car) for other in crossing)
            if not crossing or (alike and there not in self.at.values()):
                return self.replace(at=self.at.put(car, there), waiting=tuple(others))

    @always
    def nobody_collides(self) -> bool:
        places = [(self.at[car], is_right(car)) for car in self.crossing()]
        return len(dict(places)) == len(places) and len({right for _, right in places}) <= 1
