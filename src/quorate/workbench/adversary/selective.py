"""Omission: a node that sends correct messages, but only to some of the other nodes."""

from quorate.kernel import Effect, Event
from quorate.workbench.adversary.strategy import Strategy, envelope_of


class Selective(Strategy, gc=False):
    """Sends messages to every second node only."""

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        left_out = self.outsiders[1::2]
        envelopes = ((effect, envelope_of(self.me, effect)) for effect in effects)
        return tuple(
            e for e, envelope in envelopes if envelope is None or envelope[1] not in left_out
        )
