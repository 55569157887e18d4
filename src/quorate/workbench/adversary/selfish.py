"""Rational nodes: they follow the protocol as far as it affects their own outcome.

Source: Aiyer et al., BAR Fault Tolerance for Cooperative Services, SOSP 2005, section 2.
"""

import types
from typing import ClassVar

from quorate.kernel import Effect, Emit, Event
from quorate.kernel.process import unwrapped
from quorate.workbench.adversary.strategy import Strategy, envelope_of


class Selfish(Strategy, gc=False):
    """Follows the protocol, but omits messages that do not change its own outcome.

    It sends nothing false, so its outputs count for properties.

    Attributes:
        faithful: Always true.
        omits: The names of the classes of message that it does not send. If there are none, it
            stops sending once it has its outcome.
    """

    faithful = True
    omits: ClassVar[frozenset[str]] = frozenset()

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        outputs = {
            type(e.output).__name__ for effect in effects if type(e := unwrapped(effect)) is Emit
        }
        if outputs & OUTCOMES and not self.omits:
            self.notes |= {"has its outcome"}
        return tuple(effect for effect in effects if not self._is_omitted(effect))

    def _is_omitted(self, effect: Effect) -> bool:
        """Return whether the effect sends a message that this node omits."""
        envelope = envelope_of(self.me, effect)
        return envelope is not None and (
            bool(self.notes) or type(envelope[2]).__name__ in self.omits
        )


OUTCOMES = frozenset({"Decided", "Committed", "Aborted", "Chosen", "Delivered"})
"""Outputs that are an outcome of the protocol, unlike proposals or elections."""


def omitting(kinds: frozenset[str]) -> type[Selfish]:
    """Return a selfish strategy that never sends messages of the classes named in `kinds`."""
    return types.new_class(
        "Selfish", (Selfish,), {"gc": False}, lambda body: body.update(omits=kinds)
    )
