"""Byzantine generals with signed messages: agree on an order, however many generals are traitors.

Loyal lieutenants obey the same order (IC1), and that of the commander if he is loyal (IC2). This is
algorithm SM(m).

Source: Lamport, Shostak and Pease, The Byzantine Generals Problem, TOPLAS 4(3) 1982, section 4;
when to accept: Dolev and Strong, Authenticated Algorithms for Byzantine Agreement, SIAM Journal on
Computing 12(4) 1983.

Differences: a signature is valid for one battle only; at most two orders are relayed, since two
prove that the commander is a traitor.
"""

from itertools import permutations

from quorate.kernel import Context, Message, Network, NodeId, Signed, World
from quorate.kernel.cost import Cost
from quorate.properties.consensus import Commanded, Decided
from quorate.protocols import Protocol
from quorate.protocols.byzantine import byzantine_generals
from quorate.protocols.byzantine.byzantine_generals import ATTACK, RETREAT, Path, names

ORDERS_MAX = 2


class Endorsement(Message, frozen=True):
    """The signed content: an order, and the generals that had signed it before."""

    battle: int
    order: str
    after: tuple[NodeId, ...]


Chain = tuple[Signed[Endorsement], ...]


class Endorsed(Message, frozen=True):
    """Commander, lieutenant → lieutenants: an order with its chain of signatures."""

    order: str
    chain: Chain


class Commander(byzantine_generals.Commander):
    """Signs the order, and sends it to every lieutenant."""

    battle: int = 1

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Commanded(self.order))
        ctx.output(Decided(self.order))
        first = ctx.sign(Endorsement(self.battle, self.order, ()))
        ctx.broadcast(self.lieutenants, Endorsed(self.order, (first,)))


class Lieutenant(byzantine_generals.Subordinate):
    """Countersigns and relays validly signed orders, and obeys if there is only one."""

    battle: int = 1
    orders: frozenset[str] = frozenset()

    def on_endorsed(self, ctx: Context, src: NodeId, m: Endorsed) -> None:
        signers = tuple(proof.signer for proof in m.chain)
        if not (self.is_path(signers, src) and self.is_signed(m.order, m.chain)):
            return ctx.ignore("no chain of signatures from the commander to its sender")
        if len(signers) < self.round:
            return ctx.ignore("too few signatures for its round")
        if m.order in self.orders or len(self.orders) == ORDERS_MAX:
            return ctx.ignore("nothing new")
        self.orders |= {m.order}
        if len(signers) <= self.faults:
            own = ctx.sign(Endorsement(self.battle, m.order, signers))
            ctx.broadcast(self.beyond(signers), Endorsed(m.order, (*m.chain, own)))

    def is_signed(self, order: str, chain: Chain) -> bool:
        """Return whether each signature is for this order, the earlier signatures, and this
        battle."""
        signers = tuple(proof.signer for proof in chain)
        return all(
            proof.content == Endorsement(self.battle, order, signers[:number])
            for number, proof in enumerate(chain)
        )

    def verdict(self) -> str:
        return next(iter(self.orders)) if len(self.orders) == 1 else RETREAT


PROPERTIES = byzantine_generals.PROPERTIES


def lies(
    generals: int, faults: int, traitors: tuple[NodeId, ...], traitor: NodeId
) -> tuple[tuple[NodeId, Endorsed], ...]:
    """All messages that a traitor can send: either order, signed by traitors, itself the last.

    Signatures of loyal lieutenants add nothing, since these relay to all others what they sign.
    """
    commander, *lieutenants = names(generals, faults)
    paths = [
        path
        for length in range(1, faults + 2)
        for path in permutations(traitors, length)
        if path[0] == commander and path[-1] == traitor
    ]
    return tuple(
        (to, signed_by(path, order))
        for path in paths
        for to in lieutenants
        if to not in traitors
        for order in (ATTACK, RETREAT)
    )


def signed_by(path: Path, order: str, battle: int = 1) -> Endorsed:
    """An order signed by traitors, who share their keys."""
    chain = (
        Signed(signer, Endorsement(battle, order, path[:number]))
        for number, signer in enumerate(path)
    )
    return Endorsed(order, tuple(chain))


def world(generals: int = 4, faults: int = 1, order: str = ATTACK, traitors: str = "p1") -> World:
    """Commander p1 and lieutenants p2…. `traitors`: their names, separated by commas; `faults`: the
    number of traitors to tolerate."""
    commander, *rest = names(generals, faults)
    lieutenants = frozenset(rest)
    liars = tuple(filter(None, traitors.split(",")))
    return World(
        processes=(
            Commander(commander, lieutenants, order),
            *(Lieutenant(name, commander, lieutenants, faults) for name in rest),
        ),
        properties=PROPERTIES,
        network=Network.ROUNDS,
        crashable=frozenset(),
        synchronous=True,
        byzantine={liar: lies(generals, faults, liars, liar) for liar in liars},
        symmetry=(tuple((name,) for name in rest if name not in liars),),
    )


def small(generals: int = 3, faults: int = 1, order: str = ATTACK, traitors: str = "p1") -> World:
    """Three generals with one traitor: too few without signatures."""
    return world(generals, faults, order, traitors)


def three(order: str = ATTACK, faults: int = 1) -> World:
    """Three generals without a traitor: the start of `quorate impossible`."""
    return world(3, faults, order, "")


def cost(generals: int) -> Cost:
    """until all obey"""
    return Cost(messages=(generals - 1) ** 2, delays=2, forced_writes=0, write_delays=0)


PROTOCOL = Protocol(
    __name__,
    model=(
        "synchronous; reliable links; unforgeable signatures; any number of generals, at most "
        "faults of them traitors"
    ),
    quorum="none: one message with enough signatures suffices",
    roles=(Commander, Lieutenant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "three": three},
    cost=cost,
    failure_free={"traitors": ""},
)
