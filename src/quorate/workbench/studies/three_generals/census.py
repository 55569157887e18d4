"""A count of all two-round protocols for three generals, by the way in which each fails."""

from collections.abc import Iterator
from itertools import product

import msgspec

BITS = (0, 1)
Relay = tuple[int, ...]
"""What a lieutenant tells the other one: two bits, indexed by the commander's order."""
Rule = tuple[int, ...]
"""What a lieutenant does: four bits, indexed by twice the commander's order plus the other's word.
"""


class ShortProtocol(msgspec.Struct, frozen=True):
    """A two-round protocol for three generals, defined by the rules of its two lieutenants.

    After the commander has sent its orders, `relays` determines what each lieutenant tells the
    other, and `rules` determines what each lieutenant decides.
    """

    relays: tuple[Relay, Relay]
    rules: tuple[Rule, Rule]


class Census(msgspec.Struct, frozen=True):
    """The number of two-round protocols, in total and by the way in which they fail.

    `survive` counts those that tolerate any one traitor. `disagree` counts those that violate only
    agreement, `disobey` those that violate only obedience, and `both` the rest.
    """

    protocols: int
    survive: int
    disagree: int
    disobey: int
    both: int


def protocols() -> Iterator[ShortProtocol]:
    """Yield every deterministic two-round protocol."""
    relays = tuple(product(BITS, repeat=2))
    rules = tuple(product(BITS, repeat=4))
    for left, right, one, two in product(relays, relays, rules, rules):
        yield ShortProtocol((left, right), (one, two))


def agrees(protocol: ShortProtocol) -> bool:
    """Return whether the lieutenants agree, whatever a traitorous commander tells them (IC1)."""
    (left, right) = protocol.relays
    (one, two) = protocol.rules
    return all(one[2 * a + right[b]] == two[2 * b + left[a]] for a, b in product(BITS, BITS))


def obeys(protocol: ShortProtocol) -> bool:
    """Return whether each lieutenant obeys a loyal commander, whatever the other says (IC2)."""
    return all(
        rule[2 * order + lie] == order
        for rule in protocol.rules
        for order, lie in product(BITS, BITS)
    )


def census() -> Census:
    """Check all protocols of two rounds."""
    found = [(agrees(protocol), obeys(protocol)) for protocol in protocols()]
    return Census(
        protocols=len(found),
        survive=found.count((True, True)),
        disagree=found.count((False, True)),
        disobey=found.count((True, False)),
        both=found.count((False, False)),
    )
