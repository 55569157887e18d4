"""Byzantine generals with oral messages: agree on an order although some generals are traitors.

Loyal lieutenants obey the same order (IC1), and that of the commander if he is loyal (IC2). This is
algorithm OM(m), where m is `faults`, the number of traitors to tolerate. The commander sends his
order, the lieutenants relay what they receive for m more rounds, and each then takes the majority.
Oral messages are unsigned, so a traitor can lie about what he was told.

Source: Lamport, Shostak and Pease, The Byzantine Generals Problem, TOPLAS 4(3) 1982, section 3.

Differences: the recursion is unrolled: a lieutenant stores the order received along each path of
generals, and evaluates all of them after the last round.
"""

from itertools import permutations
from math import perm

from quorate.errors import UsageError
from quorate.kernel import Actor, Context, Map, Message, Network, NodeId, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.consensus import (
    Commanded,
    Decided,
    agreement,
    decision,
    full_termination,
    obedience,
)
from quorate.protocols import Protocol

ROUND_MS = (200, 200)
"""Twice the maximum message delay."""
MESSAGES_MAX = 5_000
ATTACK = "attack"
RETREAT = "retreat"

Path = tuple[NodeId, ...]
"""The generals that relayed an order: the commander first, all different."""


class Says(Message, frozen=True):
    """Commander, lieutenant → lieutenants: the commander's order as relayed along `path`."""

    order: str
    path: Path

    def __repr__(self) -> str:
        """Abbreviate the path: "3:1:u" is "3 says 1 says u"."""
        who = (name.removeprefix("p") for name in reversed(self.path))
        return ":".join((*who, self.order))


class Commander(Actor):
    """Sends the order to every lieutenant."""

    lieutenants: frozenset[NodeId]
    order: str

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Commanded(self.order))
        ctx.output(Decided(self.order))
        ctx.broadcast(self.lieutenants, Says(self.order, (self.me,)))


class Subordinate(Actor):
    """A lieutenant, with oral or signed messages: collects orders for faults + 1 rounds, then
    obeys.

    `faults`: the number of traitors to tolerate.
    """

    commander: NodeId
    lieutenants: frozenset[NodeId]
    faults: int
    round: int = 1

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("round", ROUND_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.round += 1
        if self.round <= self.faults + 1:
            ctx.set_timer("round", ROUND_MS)
        else:
            ctx.output(Decided(self.verdict()))

    def verdict(self) -> str:
        """Return the order to obey after the last round."""
        raise NotImplementedError

    def is_path(self, path: Path, src: NodeId) -> bool:
        """Return whether a message from `src` can have come along a path."""
        return (
            1 <= len(path) <= self.faults + 1
            and path[0] == self.commander
            and path[-1] == src
            and len(set(path)) == len(path)
            and self.lieutenants.issuperset(path[1:])
            and self.me not in path
        )

    def beyond(self, path: Path) -> frozenset[NodeId]:
        """Return the lieutenants, other than this one, that are not in `path`.

        The path lists the generals through which an order has already passed.
        """
        return self.lieutenants.difference(path, (self.me,))


class Lieutenant(Subordinate):
    """Relays the orders it receives, and obeys the recursive majority of them."""

    told: Map[Path, str] = Map()

    def on_says(self, ctx: Context, src: NodeId, m: Says) -> None:
        if not self.is_path(m.path, src):
            return ctx.ignore("no path from the commander to its sender")
        if len(m.path) < self.round:
            return ctx.ignore("too late for its round")
        if m.path in self.told:
            return ctx.ignore("already has an order by this path")
        self.told = self.told.put(m.path, m.order)
        if len(m.path) <= self.faults:
            ctx.broadcast(self.beyond(m.path), Says(m.order, (*m.path, self.me)))

    def verdict(self) -> str:
        return self.obtained((self.commander,))

    def obtained(self, path: Path) -> str:
        """Determine by majority which order the last general on a path sent.

        These are steps 2 and 3 of OM(m). A missing order counts as retreat.
        """
        own = self.told.get(path) or RETREAT
        if len(path) > self.faults:
            return own
        return majority([own, *(self.obtained((*path, other)) for other in self.beyond(path))])


def majority(orders: list[str]) -> str:
    """Return the order that makes up more than half of `orders`, or retreat if none does."""
    for order in set(orders):
        if 2 * orders.count(order) > len(orders):
            return order
    return RETREAT


PROPERTIES = (agreement, obedience, decision, full_termination)
"""IC2 is obedience, and IC1 is agreement."""


def names(generals: int, faults: int) -> tuple[NodeId, ...]:
    """Name the commander p1 and the lieutenants p2…. Raise UsageError for impossible numbers."""
    require_at_least(2, generals=generals)
    require_at_least(0, faults=faults)
    return tuple(f"p{i}" for i in range(1, generals + 1))


def roles(me: NodeId, generals: tuple[NodeId, ...], order: str, faults: int) -> tuple[Actor, ...]:
    """Return the role of the general `me`. The first of `generals` is the commander."""
    commander, *rest = generals
    if me == commander:
        return (Commander(me, frozenset(rest), order),)
    return (Lieutenant(me, commander, frozenset(rest), faults),)


def lies(
    generals: tuple[NodeId, ...], faults: int, traitor: NodeId
) -> tuple[tuple[NodeId, Says], ...]:
    """Return all messages that a traitor can send: either order, along every path, to anyone."""
    commander, *lieutenants = generals
    others = [name for name in lieutenants if name != traitor]
    if traitor == commander:
        paths: list[Path] = [(commander,)]
    else:
        between = (p for length in range(faults) for p in permutations(others, length))
        paths = [(commander, *relays, traitor) for relays in between]
    return tuple(
        (to, Says(order, path))
        for path in paths
        for to in others
        if to not in path
        for order in (ATTACK, RETREAT)
    )


def paths(generals: int, longest: int) -> int:
    """Return the number of paths of up to `longest` generals: (n-1) + (n-1)(n-2) + …"""
    return sum(perm(generals - 1, length) for length in range(1, longest + 1))


def world(generals: int = 4, faults: int = 1, order: str = ATTACK, traitors: str = "p3") -> World:
    """Build the commander p1 and lieutenants p2….

    `traitors` has the names of the actual traitors, separated by commas. `faults` is the number of
    traitors that the algorithm is configured to tolerate.
    """
    everyone = names(generals, faults)
    if paths(generals, faults + 1) > MESSAGES_MAX:
        raise UsageError(
            f"generals={generals} and faults={faults} need {paths(generals, faults + 1):,} "
            f"messages (limit {MESSAGES_MAX:,}); lower one of them"
        )
    liars = tuple(filter(None, traitors.split(",")))
    return World(
        processes=tuple(role for name in everyone for role in roles(name, everyone, order, faults)),
        properties=PROPERTIES,
        network=Network.ROUNDS,
        crashable=frozenset(),
        synchronous=True,
        byzantine={liar: lies(everyone, faults, liar) for liar in liars},
        symmetry=(tuple((name,) for name in everyone[1:] if name not in liars),),
    )


def small(generals: int = 4, faults: int = 1, order: str = ATTACK, traitors: str = "p1") -> World:
    """The main world with the commander as the traitor."""
    return world(generals, faults, order, traitors)


def three(order: str = ATTACK, faults: int = 1) -> World:
    """Three generals without a traitor: the start of `quorate impossible`."""
    return world(3, faults, order, "")


def cost(generals: int, faults: int) -> Cost:
    """until all obey"""
    return Cost(
        messages=paths(generals, faults + 1),
        delays=min(faults + 1, generals - 1),
        forced_writes=0,
        write_delays=0,
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "synchronous; reliable links; oral messages; more than 3·faults generals, at most faults "
        "of them traitors"
    ),
    quorum="none: each lieutenant takes the majority of the values relayed to it",
    roles=(Commander, Lieutenant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "three": three},
    cost=cost,
    failure_free={"traitors": ""},
)
