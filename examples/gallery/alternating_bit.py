"""A bit in each message tells new messages from copies, on lines that lose messages: Bartlett,
Scantlebury and Wilkinson, 1969.
"""

from itertools import product

from quorate.workbench.spec import Spec, States, action, always

DATA = ("d1", "d2")


class AlternatingBit(Spec):
    bit: int = 0  # of the message that is being sent
    acknowledged: int = 0
    heard: int = 0  # the last bit that the receiver has seen
    sent: str = ""
    received: str = ""
    messages: tuple[tuple[int, str], ...] = ()
    answers: tuple[int, ...] = ()

    def initial(self) -> States:
        for bit, sent, received in product((0, 1), DATA, DATA):
            same = self.replace(bit=bit, acknowledged=bit, heard=bit)
            yield same.replace(sent=sent, received=received)

    def within(self) -> bool:
        return len(self.messages) <= 2 and len(self.answers) <= 2

    @action(data=DATA)
    def send_new(self, data: str) -> States:
        if self.bit == self.acknowledged:
            new = 1 - self.bit
            return self.replace(bit=new, sent=data, messages=(*self.messages, (new, data)))

    @action
    def send_again(self) -> States:
        if self.bit != self.acknowledged:
            return self.replace(messages=(*self.messages, (self.bit, self.sent)))

    @action
    def receive(self) -> States:
        if self.messages:
            (bit, data), *rest = self.messages
            return self.replace(heard=bit, received=data, messages=tuple(rest))

    @action
    def answer(self) -> States:
        return self.replace(answers=(*self.answers, self.heard))

    @action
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
