"""Silence: a node that receives messages and sends none."""

from quorate.kernel import Effect, Event, Send
from quorate.kernel.process import unwrapped
from quorate.workbench.adversary.strategy import Strategy


class Silent(Strategy, gc=False):
    """Sends nothing: to the others it seems to have crashed, but it learns the outcome."""

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        return tuple(effect for effect in effects if type(unwrapped(effect)) is not Send)
