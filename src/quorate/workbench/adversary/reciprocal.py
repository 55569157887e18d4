"""Reciprocity: an incentive for rational nodes to send their messages.

Unlike a signed lie, an omission cannot be proven to third parties. So each node itself enforces
what it is owed, by counting messages. This works in protocols whose nodes send each other as many
messages as they receive.

Source: Aiyer et al., BAR Fault Tolerance for Cooperative Services, SOSP 2005, section 3 (balanced
costs, predictable communication).
"""

from quorate.kernel import Effect, Event, Map, NodeId, Receive, Timeout
from quorate.kernel.events import core
from quorate.workbench.adversary.strategy import Envelope, Strategy, envelope_of

CREDIT = 3
HELD_MAX = 200


class Reciprocal(Strategy, gc=False):
    """Follows the protocol, but holds back messages for peers that do not send their share.

    The node sends each peer with the same roles at most `CREDIT` more messages than it has received
    from that peer. Because messages may be lost, each debt shrinks by one whenever a timer fires.
    """

    faithful = True

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        inner = core(event)
        if type(inner) is Receive and inner.src in self.alike:
            self.accounts = self.accounts.put(inner.src, self.debt(inner.src) - 1)
        elif type(inner) is Timeout:
            self.accounts = forgiven(self.accounts)

        envelopes = [envelope_of(self.me, effect) for effect in effects]
        is_exempt = [envelope is None or envelope[1] not in self.alike for envelope in envelopes]
        waiting = [
            x for x, free in zip(envelopes, is_exempt, strict=True) if x is not None and not free
        ]
        held: list[Envelope] = []
        allowed = [effect for effect, free in zip(effects, is_exempt, strict=True) if free]

        for envelope in (*self.mail, *waiting):
            if self.debt(envelope[1]) < CREDIT:
                self.accounts = self.accounts.put(envelope[1], self.debt(envelope[1]) + 1)
                allowed.append(self.send_effect(envelope))
            else:
                held.append(envelope)
        self.mail = tuple(held[-HELD_MAX:])
        return tuple(allowed)

    def debt(self, node: NodeId) -> int:
        """Count what another node owes this one.

        Args:
            node: The other node.

        Returns:
            The number of messages sent to it, minus those received from it.
        """
        return self.accounts.get(node) or 0


def forgiven(accounts: Map[NodeId, int]) -> Map[NodeId, int]:
    """Return a copy of the accounts in which each positive debt is reduced by one."""
    return accounts.update({node: owed - 1 for node, owed in accounts.items() if owed > 0})
