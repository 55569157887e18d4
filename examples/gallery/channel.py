"""A channel: a value, and two bits that show whether it was sent and received; and a queue between
two such channels. Lamport, Specifying Systems, chapters 3 and 4.
"""

from quorate.workbench.spec import Spec, States, action, always

DATA = ("d1", "d2", "d3")


class Channel(Spec):
    value: str = ""
    ready: int = 0
    acknowledged: int = 0

    def initial(self) -> States:
        return [self.replace(value=v, ready=b, acknowledged=b) for v in DATA for b in (0, 1)]

    @action(value=DATA)
    def send(self, value: str) -> States:
        if self.ready == self.acknowledged:
            return self.replace(value=value, ready=1 - self.ready)

    @action
    def receive(self) -> States:
        if self.ready != self.acknowledged:
            return self.replace(acknowledged=1 - self.acknowledged)


class Queue(Spec):
    """Each channel is a value, and the two bits."""

    most: int = 3
    into: tuple[str, int, int] = ("", 0, 0)
    out: tuple[str, int, int] = ("", 0, 0)
    queue: tuple[str, ...] = ()

    def initial(self) -> States:
        ends = [(v, b, b) for v in DATA for b in (0, 1)]
        return [self.replace(into=into, out=out) for into in ends for out in ends]

    def within(self) -> bool:
        return len(self.queue) <= self.most

    @action(value=DATA)
    def send(self, value: str) -> States:
        _, ready, acknowledged = self.into
        if ready == acknowledged:
            return self.replace(into=(value, 1 - ready, acknowledged))

    @action
    def buffer(self) -> States:
        value, ready, acknowledged = self.into
        if ready != acknowledged:
            return self.replace(into=(value, ready, ready), queue=(*self.queue, value))

    @action
    def hand_on(self) -> States:
        _, ready, acknowledged = self.out
        if self.queue and ready == acknowledged:
            return self.replace(out=(self.queue[0], 1 - ready, acknowledged), queue=self.queue[1:])

    @action
    def receive(self) -> States:
        value, ready, acknowledged = self.out
        if ready != acknowledged:
            return self.replace(out=(value, ready, ready))

    @always
    def holds_only_data(self) -> bool:
        return all(value in DATA for value in self.queue)
