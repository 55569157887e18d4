"""A small protocol and a specification, which are checked and simulated."""

from typing import assert_type

from quorate.workbench import (
    Actor,
    Context,
    Faults,
    GlobalState,
    Majority,
    Map,
    Message,
    NodeId,
    Output,
    Stable,
    World,
    always,
    check,
    check_spec,
    simulate,
    spec,
)
from quorate.workbench.history import Recorder, Register, check_history
from quorate.workbench.modelcheck import Verdict

NODES = ("a", "b", "c")


class Ask(Message, frozen=True):
    term: int


class Vote(Message, frozen=True):
    term: int


class Elected(Output, frozen=True):
    term: int


class Node(Actor):
    term: Stable[int] = 0
    votes: Map[NodeId, int] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("ask", (100, 200))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.broadcast(NODES, Ask(assert_type(self.term, int) + 1))

    def on_ask(self, ctx: Context, src: NodeId, m: Ask) -> None:
        if m.term <= self.term:
            return ctx.ignore("it has voted in this term")
        self.term = m.term
        ctx.send(src, Vote(m.term))

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        self.votes = self.votes.put(src, m.term)
        voters = frozenset(node for node, term in self.votes.items() if term == m.term)
        if Majority(NODES).won(voters):
            ctx.output(Elected(m.term))


def one_leader(state: GlobalState) -> bool:
    elected = set(assert_type(state.outputs(Elected), list[tuple[NodeId, Elected]]))
    return len(elected) == len({output.term for _, output in elected})


class Clock(spec.Spec):
    hour: int = 1

    @spec.action
    def tick(self) -> spec.States:
        return self.replace(hour=self.hour % 12 + 1)

    @spec.action(hour=range(1, 13))
    def set(self, hour: int) -> spec.States:
        return self.replace(hour=hour)

    @spec.always
    def on_the_dial(self) -> bool:
        return 1 <= self.hour <= 12


def main() -> None:
    world = World(
        processes=tuple(Node(name) for name in NODES),
        properties=(always("one leader", one_leader),),
    )
    assert_type(check(world, depth_max=10).violation, Verdict | None)
    assert_type(check_spec(assert_type(Clock().replace(hour=3), Clock)).distinct, int)
    assert_type(simulate(world, seed=0, faults=Faults(drop=0.1)).violated, str | None)
    assert_type(check_history(Recorder().operations(), Register()).operations, int)


def mistakes(ctx: Context, ask: Ask) -> None:
    ctx.send("a", Elected(1))  # rejected
    ctx.send("a", Vote("1"))  # rejected
    ask.term = 2  # rejected
    Node("a", votes={"a": 1})  # rejected
