"""Two generals: coordinate an attack by messengers that may be captured, which is impossible.

Two generals must attack together or not at all. For any number of letters, some loss makes one
attack alone; a property shows that it happens.

Source: Gray, Notes on Data Base Operating Systems, 1978, section 3.4.2.
"""

from quorate.kernel import Actor, Context, Message, NodeId, World
from quorate.kernel.cost import Cost
from quorate.properties.generals import (
    Attacks,
    Ordered,
    Waits,
    both_attack,
    obedience,
    one_alone,
    punctuality,
)
from quorate.protocols import Protocol

DAWN_MS = (10_000, 10_000)


class Letter(Message, frozen=True):
    """General → general: acknowledges all letters before this one."""

    number: int


class General(Actor):
    """Answers each letter up to the last; at dawn, attacks if it has received enough of them.

    `needs`: the number of the last letter it must have received to attack.
    """

    peer: NodeId
    letters: int
    needs: int
    ordered: bool = False
    had: int = 0  # the number of the latest letter that it has received

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("dawn", DAWN_MS)
        if self.ordered:
            ctx.output(Ordered())
            self.write(ctx, 1)

    def write(self, ctx: Context, number: int) -> None:
        if number <= self.letters:
            ctx.send(self.peer, Letter(number))

    def on_letter(self, ctx: Context, src: NodeId, m: Letter) -> None:
        if m.number <= self.had:
            return ctx.ignore("a duplicate letter")
        self.had = m.number
        self.write(ctx, m.number + 1)

    def on_timer(self, ctx: Context, timer: str) -> None:
        knows = self.ordered or self.had > 0
        ctx.output(Attacks() if knows and self.had >= self.needs else Waits())


PROPERTIES = (obedience, both_attack, one_alone, punctuality)


def world(letters: int = 4, ordered: bool = True) -> World:
    """Generals a and b, each of which attacks only if it received the last letter sent to it.

    The generals exchange at most `letters` letters. With `ordered`, general a starts with the order
    to attack.
    """
    last = {"a": letters - letters % 2, "b": letters - 1 + letters % 2}
    return World(
        processes=(
            General("a", "b", letters, last["a"], ordered),
            General("b", "a", letters, last["b"]),
        ),
        properties=PROPERTIES,
        crashable=frozenset(),
    )


def small(letters: int = 4) -> World:
    """The main world, which has few states."""
    return world(letters)


def cost(letters: int) -> Cost:
    """until dawn"""
    return Cost(messages=letters, delays=letters, forced_writes=0, write_delays=0)


PROTOCOL = Protocol(
    __name__,
    model="synchronous; no crashes; lossy links",
    quorum="both generals",
    roles=(General,),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
)
