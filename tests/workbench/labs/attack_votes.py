"""A solution of the lab `generals` in which only the order to attack is ever sent."""

from quorate.properties.consensus import Decided
from quorate.workbench import Actor, Context, Message, NodeId
from quorate.workbench.labs.generals import LAB


class Attack(Message, frozen=True):
    pass


class Commander(Actor):
    lieutenants: tuple[NodeId, ...]
    order: str

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.order == "attack":
            ctx.broadcast(self.lieutenants, Attack())


class Lieutenant(Actor):
    commander: NodeId
    lieutenants: tuple[NodeId, ...]
    round_ms: int
    round: int = 1
    votes: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("round", self.round_ms)

    def on_attack(self, ctx: Context, src: NodeId, m: Attack) -> None:
        if src in self.lieutenants:
            self.votes |= {src}
        elif self.round == 1:
            self.votes |= {self.me}

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.round > 1:
            is_majority = len(self.votes) > len(self.lieutenants) // 2
            return ctx.output(Decided("attack" if is_majority else "retreat"))
        if self.me in self.votes:
            ctx.broadcast([each for each in self.lieutenants if each != self.me], Attack())
        self.round += 1
        ctx.set_timer("round", self.round_ms)


WORLDS = LAB.solution(commander=Commander, lieutenant=Lieutenant)
