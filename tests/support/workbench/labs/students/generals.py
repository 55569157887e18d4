"""OM(1) of Lamport, Shostak and Pease, and five mistakes in it."""

from quorate.properties.consensus import Decided
from quorate.workbench import Actor, Context, Map, Message, NodeId
from quorate.workbench.labs.generals import LAB


class Order(Message, frozen=True):
    order: str


class Relay(Message, frozen=True):
    lieutenant: NodeId
    order: str


class Commander(Actor):
    lieutenants: tuple[NodeId, ...]
    order: str

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.broadcast(self.lieutenants, Order(self.order))


class Lieutenant(Actor):
    commander: NodeId
    lieutenants: tuple[NodeId, ...]
    round_ms: int
    round: int = 1
    orders: Map[NodeId, str] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("round", self.round_ms)

    def on_order(self, ctx: Context, src: NodeId, m: Order) -> None:
        if src == self.commander and self.round == 1:
            self.record(self.me, m.order)

    def on_relay(self, ctx: Context, src: NodeId, m: Relay) -> None:
        if src == m.lieutenant and src in self.lieutenants:
            self.record(src, m.order)

    def record(self, lieutenant: NodeId, order: str) -> None:
        if lieutenant not in self.orders:
            self.orders = self.orders.put(lieutenant, order)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.round == 1:
            self.round = 2
            others = [lieutenant for lieutenant in self.lieutenants if lieutenant != self.me]
            ctx.broadcast(others, Relay(self.me, self.orders.get(self.me, "retreat")))
            ctx.set_timer("round", self.round_ms)
        else:
            self.decide(ctx)

    def decide(self, ctx: Context) -> None:
        attacks = sum(order == "attack" for order in self.orders.values())
        ctx.output(Decided("attack" if 2 * attacks > len(self.lieutenants) else "retreat"))


class TrustsTheNameInTheMessage(Lieutenant):
    """A relayed order counts for the lieutenant whom it names, whoever sent it."""

    def on_relay(self, ctx: Context, src: NodeId, m: Relay) -> None:
        if src in self.lieutenants:
            super().on_relay(ctx, m.lieutenant, m)


class LetsTheCommanderRelay(Lieutenant):
    """Anyone who relays an order in its own name has a vote, even the commander."""

    def on_relay(self, ctx: Context, src: NodeId, m: Relay) -> None:
        if src == m.lieutenant:
            self.record(src, m.order)


class TakesALateOrder(Lieutenant):
    """An order counts although it came too late to be relayed."""

    def on_order(self, ctx: Context, src: NodeId, m: Order) -> None:
        if src == self.commander:
            self.record(self.me, m.order)


class WaitsForEveryone(Lieutenant):
    """A lieutenant decides only if it has heard from all generals."""

    def decide(self, ctx: Context) -> None:
        if len(self.orders) == len(self.lieutenants):
            super().decide(ctx)


class IgnoresMissingOrders(Lieutenant):
    """The majority is taken of the orders that have arrived, and a tie means "attack"."""

    def decide(self, ctx: Context) -> None:
        attacks = sum(order == "attack" for order in self.orders.values())
        ctx.output(Decided("attack" if 2 * attacks >= len(self.orders) else "retreat"))


WORLDS = LAB.solution(commander=Commander, lieutenant=Lieutenant)
