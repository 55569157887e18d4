"""A clock that shows the hour: the first example of Lamport, Specifying Systems."""

from quorate.workbench.spec import Spec, States, action, always, always_eventually


class HourClock(Spec):
    hour: int = 1

    def initial(self) -> States:
        return [self.replace(hour=hour) for hour in range(1, 13)]

    @action(fair=True)
    def tick(self) -> States:
        return self.replace(hour=self.hour % 12 + 1)

    @always
    def shows_an_hour(self) -> bool:
        return 1 <= self.hour <= 12

    @always_eventually(hour=range(1, 13))
    def shows(self, hour: int) -> bool:
        return self.hour == hour
