"""Every behaviour of any traitors among Byzantine generals, by composition.

The order that a lieutenant obtains for a path (`Lieutenant.obtained`) follows from what it was told
along the path, and from the orders that it obtains for the paths that are longer by one. Traitors
may say different things along different paths. So the outcomes of a path are all combinations of
the outcomes of the longer ones. Of the combinations that give each lieutenant the same number of
votes, one is enough. With that, seven generals with two traitors, who have 2⁴⁰ ways to lie, take
less than a second.
"""

from __future__ import annotations

from itertools import product

from quorate.kernel import NodeId
from quorate.protocols.byzantine.byzantine_generals import ATTACK, RETREAT, Path, majority, names

Orders = tuple[tuple[NodeId, str], ...]
"""The order that each of some loyal lieutenants was told, or obeys, by name."""


def outcomes(
    generals: int, faults: int, traitors: frozenset[NodeId], order: str
) -> frozenset[Orders]:
    """All orders that the loyal lieutenants may end up obeying, whatever the traitors say."""
    commander, *rest = names(generals, faults)
    loyal = [name for name in rest if name not in traitors]
    first = _heard(commander in traitors, loyal, order)
    return frozenset().union(*(_obtained((commander,), rest, traitors, faults, t) for t in first))


def _heard(lies: bool, by: list[NodeId], order: str) -> list[Orders]:
    """What the generals `by` may hear from one that lies, or that tells all of them the same."""
    if not lies:
        return [tuple((name, order) for name in by)]
    return [
        tuple(zip(by, told, strict=True)) for told in product((ATTACK, RETREAT), repeat=len(by))
    ]


def _obtained(
    path: Path, rest: list[NodeId], traitors: frozenset[NodeId], faults: int, told: Orders
) -> frozenset[Orders]:
    """All orders that the loyal lieutenants beyond a path may obtain for it, given what each was
    told."""
    if len(path) > faults:
        return frozenset([told])
    own = dict(told)
    votes = {tuple(int(order == ATTACK) for order in own.values())}  # each one's votes to attack
    for other in rest:
        others = [name for name in own if name != other]
        beyond = [name for name in rest if name != other]
        said: frozenset[Orders] = frozenset().union(
            *(
                _obtained((*path, other), beyond, traitors, faults, heard)
                for heard in _heard(other in traitors, others, own.get(other, RETREAT))
            )
        )
        more = [tuple(int(dict(orders).get(name) == ATTACK) for name in own) for orders in said]
        votes = {tuple(x + y for x, y in zip(a, b, strict=True)) for a in votes for b in more}
    heard_of = len(rest)  # itself, and all others that are not on the path
    return frozenset(
        tuple(
            (name, majority([ATTACK] * count + [RETREAT] * (heard_of - count)))
            for name, count in zip(own, counts, strict=True)
        )
        for counts in votes
    )


def withstands(generals: int, faults: int) -> bool:
    """Return whether the loyal lieutenants agree, and obey a loyal commander, whichever `faults`
    generals are traitors."""
    for traitors in (names(generals, faults)[:faults], names(generals, faults)[1 : faults + 1]):
        for order in (ATTACK, RETREAT):
            for outcome in outcomes(generals, faults, frozenset(traitors), order):
                obeyed = {obeys for _, obeys in outcome}
                if len(obeyed) > 1 or (traitors[0] != "p1" and obeyed != {order}):
                    return False
    return True
