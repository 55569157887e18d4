"""Nodes that send correct messages, but only to some, late, or repeatedly."""

from __future__ import annotations

from typing import Self

from quorate.kernel import By, Effect, Event, Process, SetTimer, Timeout, core
from quorate.workbench.adversary.strategy import Strategy, letter_of

DELAY_MS = (50, 450)
TIMER = "adversary"
LETTERS_MAX, REPEATED = 200, 10


class Selective(Strategy, gc=False):
    """Sends messages to every second node only."""

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        left_out = self.outsiders[1::2]
        letters = ((effect, letter_of(self.me, effect)) for effect in effects)
        return tuple(e for e, letter in letters if letter is None or letter[1] not in left_out)


class Delayer(Strategy, gc=False):
    """Delays all messages, almost as long as the timeouts of others."""

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        inner = core(event)
        if type(inner) is Timeout and inner.timer == TIMER:
            new: Self = self.__copy__()  # type: ignore[attr-defined]
            new.mail = ()
            return new, tuple(self.posted(letter) for letter in self.mail)
        return super().step(event)

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        letters = [letter_of(self.me, effect) for effect in effects]
        held = tuple(letter for letter in letters if letter is not None)
        rest = tuple(e for e, letter in zip(effects, letters, strict=True) if letter is None)
        if held and not self.mail:
            timer = SetTimer(TIMER, DELAY_MS)
            rest += (By(held[0][0], timer) if isinstance(self, Process) else timer,)
        self.mail = (self.mail + held)[-LETTERS_MAX:]
        return rest


class Replayer(Strategy, gc=False):
    """Resends earlier messages whenever one of its timers fires, each to its receiver and to
    another node."""

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        again: list[Effect] = []
        if type(core(event)) is Timeout:
            for role, to, msg in self.mail[:REPEATED]:
                other = self.outsiders[(self.outsiders.index(to) + 1) % len(self.outsiders)]
                again += [self.posted((role, to, msg)), self.posted((role, other, msg))]
            self.mail = self.mail[REPEATED:] + self.mail[:REPEATED]
        letters = [letter_of(self.me, effect) for effect in effects]
        said = tuple(each for each in letters if each is not None and each[1] in self.outsiders)
        self.mail = (self.mail + said)[-LETTERS_MAX:]
        return (*effects, *again)
