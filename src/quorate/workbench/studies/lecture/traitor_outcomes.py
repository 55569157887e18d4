"""Computes every outcome that traitors can cause among the Byzantine generals.

The order that a lieutenant obtains for a path (`Lieutenant.obtained`) depends on what it was told
along that path, and on the orders that it obtains for the paths that are one general longer.
Traitors may say different things along different paths, so the outcomes of a path are all
combinations of the outcomes of the longer paths. Combinations that give each lieutenant the same
number of votes are equivalent, and only one is kept. As a result, checking seven generals takes
less than a second, although two traitors among them have 2⁴⁰ ways to lie.
"""

from itertools import product

from quorate.kernel import NodeId
from quorate.protocols.byzantine.byzantine_generals import ATTACK, RETREAT, Path, majority, names

Orders = tuple[tuple[NodeId, str], ...]
"""Pairs of a loyal lieutenant's name and the order that it was told or obeys."""


def outcomes(
    generals: int, faults: int, traitors: frozenset[NodeId], order: str
) -> frozenset[Orders]:
    """Return every combination of orders that traitors can make the loyal lieutenants obey."""
    commander, *rest = names(generals, faults)
    loyal = [name for name in rest if name not in traitors]
    first = _heard(commander in traitors, loyal, order)
    return frozenset().union(*(_obtained((commander,), rest, traitors, faults, t) for t in first))


def _heard(lies: bool, by: list[NodeId], order: str) -> list[Orders]:
    """Return every combination of orders that the generals `by` may hear from one sender.

    A loyal sender tells everyone `order`. If `lies` is true, the sender may tell each one anything.
    """
    if not lies:
        return [tuple((name, order) for name in by)]
    return [
        tuple(zip(by, told, strict=True)) for told in product((ATTACK, RETREAT), repeat=len(by))
    ]


def _obtained(
    path: Path, rest: list[NodeId], traitors: frozenset[NodeId], faults: int, told: Orders
) -> frozenset[Orders]:
    """Return every combination of orders that the loyal lieutenants may obtain for a path.

    `rest` are the generals that are not on the path, and `told` is what the loyal ones among them
    were told along it.
    """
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
