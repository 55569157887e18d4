"""Delay: a node that sends correct messages, but late."""

from typing import Self

from quorate.kernel import By, Effect, Event, Process, SetTimer, Timeout
from quorate.kernel.events import core
from quorate.workbench.adversary.strategy import Strategy, envelope_of

DELAY_MS = (50, 450)
TIMER = "adversary"
MAIL_MAX = 200


class Delayer(Strategy, gc=False):
    """Delays every outgoing message, for up to almost as long as the timeouts of other nodes."""

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        inner = core(event)
        if type(inner) is Timeout and inner.timer == TIMER:
            new: Self = self.__copy__()  # type: ignore[attr-defined]
            new.mail = ()
            return new, tuple(self.send_effect(envelope) for envelope in self.mail)
        return super().step(event)

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        envelopes = [envelope_of(self.me, effect) for effect in effects]
        held = tuple(envelope for envelope in envelopes if envelope is not None)
        rest = tuple(e for e, envelope in zip(effects, envelopes, strict=True) if envelope is None)

        if held and not self.mail:
            timer = SetTimer(TIMER, DELAY_MS)
            rest += (By(held[0][0], timer) if isinstance(self, Process) else timer,)
        self.mail = (self.mail + held)[-MAIL_MAX:]
        return rest
