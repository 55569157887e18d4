"""Replay: a node that sends its earlier messages again."""

from quorate.kernel import Effect, Event, Timeout
from quorate.kernel.events import core
from quorate.workbench.adversary.strategy import Strategy, envelope_of

MAIL_MAX = 200
REPEATED = 10  # messages for each timer


class Replayer(Strategy, gc=False):
    """Resends earlier messages whenever one of its timers fires.

    Each message goes to its original receiver and to one other node.
    """

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        again: list[Effect] = []
        if type(core(event)) is Timeout:
            for role, to, msg in self.mail[:REPEATED]:
                other = self.outsiders[(self.outsiders.index(to) + 1) % len(self.outsiders)]
                again += [self.send_effect((role, to, msg)), self.send_effect((role, other, msg))]
            self.mail = self.mail[REPEATED:] + self.mail[:REPEATED]

        envelopes = [envelope_of(self.me, effect) for effect in effects]
        said = tuple(
            envelope
            for envelope in envelopes
            if envelope is not None and envelope[1] in self.outsiders
        )
        self.mail = (self.mail + said)[-MAIL_MAX:]
        return (*effects, *again)
