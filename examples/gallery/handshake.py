"""Two processes take turns, each by flipping a bit of its own."""

from quorate.workbench.spec import Spec, States, action, always


class Handshake(Spec):
    producer: int = 0
    consumer: int = 0

    @action
    def produce(self) -> States:
        if self.producer == self.consumer:
            return self.replace(producer=1 - self.producer)

    @action
    def consume(self) -> States:
        if self.producer != self.consumer:
            return self.replace(consumer=1 - self.consumer)

    @always
    def are_bits(self) -> bool:
        return {self.producer, self.consumer} <= {0, 1}
