"""A bit in each message tells new messages from copies, on lines that lose messages: Bartlett,
Scantlebury and Wilkinson, 1969.
"""

from itertools import product

from quorate.workbench.spec import Spec, States, action, always, leads_to, refines

DATA = ("d1", "d2")


class Transfer(Spec):
    """What the protocol achieves, without its lines."""

    bit: int = 0  # of the message that is being sent
    acknowledged: int = 0
    heard: int = 0  # the last bit that the receiver has seen
    sent: str = ""
    received: str = ""

    def initial(self) -> States:
        for bit, sent, received in product((0, 1), DATA, DATA):
            same = self.replace(bit=bit, acknowledged=bit, heard=bit)
            yield same.replace(sent=sent, received=received)

    @action(data=DATA)
    def send_new(self, data: str) -> States:
        if self.bit == self.acknowledged:
            return self.replace(bit=1 - self.bit, sent=data)

    @action(fair=True)
    def receive(self) -> States:
        if self.heard != self.bit:
            return self.replace(heard=self.bit, received=self.sent)

    @action(fair=True)
    def hear(self) -> States:
        if self.acknowledged != self.heard:
            return self.replace(acknowledged=self.heard)


class AlternatingBit(Transfer):
    """Receiving is strongly fair, because the lines may be empty again and again."""

    messages: tuple[tuple[int, str], ...] = ()
    answers: tuple[int, ...] = ()

    def within(self) -> bool:
        return len(self.messages) <= 2 and len(self.answers) <= 2

    @action(data=DATA)
    def send_new(self, data: str) -> States:
        if self.bit == self.acknowledged:
            new = 1 - self.bit
            return self.replace(bit=new, sent=data, messages=(*self.messages, (new, data)))

    @action(fair=True)
    def send_again(self) -> States:
        if self.bit != self.acknowledged:
            return self.replace(messages=(*self.messages, (self.bit, self.sent)))

    @action(fair="strong")
    def receive(self) -> States:
        if self.messages:
            (bit, data), *rest = self.messages
            return self.replace(heard=bit, received=data, messages=tuple(rest))

    @action(fair=True)
    def answer(self) -> States:
        return self.replace(answers=(*self.answers, self.heard))

    @action(fair="strong")
    def hear(self) -> States:
        if self.answers:
            return self.replace(acknowledged=self.answers[0], answers=self.answers[1:])

    @action
    def lose(self) -> States:
        for i in range(len(self.messages)):
            yield self.replace(messages=self.messages[:i] + self.messages[i + 1 :])
        for i in range(len(self.answers)):
            yield self.replace(answers=self.answers[:i] + self.answers[i + 1 :])

    @always
    def acknowledged_data_was_received(self) -> bool:
        return self.bit != self.acknowledged or self.heard == self.bit

    data_arrives = leads_to(
        lambda self, data: self.sent == data and self.bit != self.acknowledged,
        lambda self, data: self.received == data,
        data=DATA,
    )

    @refines(Transfer())
    def implements_transfer(self) -> Transfer:
        return self  # without the variables that Transfer lacks
