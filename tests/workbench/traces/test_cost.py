"""The cost of a run, measured on its diagram."""

from quorate.kernel import Actor, Context, Message, NodeId, Process, Stable, World
from quorate.kernel.cost import Cost
from quorate.workbench.traces.cost import measure
from quorate.workbench.traces.diagram_model import build_diagram
from support.workbench.sim.toys import run, toy_world


def figures(cost: Cost) -> tuple[int, int, int, int]:
    return cost.messages, cost.delays, cost.forced_writes, cost.write_delays


class Ask(Message, frozen=True):
    hops: int


class Thanks(Message, frozen=True):
    pass


class Relay(Actor):
    """Writes and asks the next node. The last one sends thanks, and then the first writes again."""

    to: NodeId
    count: Stable[int] = 0
    begins: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.begins:
            self.count += 1
            ctx.send(self.to, Ask(0))

    def on_ask(self, ctx: Context, src: NodeId, m: Ask) -> None:
        if not self.begins:
            self.count += 1
            ctx.send(self.to, Ask(m.hops + 1))
        else:
            ctx.send(src, Thanks())

    def on_thanks(self, ctx: Context, src: NodeId, m: Thanks) -> None:
        self.count += 1


def cost_of(made: World, *counted: type[Message]) -> tuple[int, int, int, int]:
    trace = run(made).trace
    assert trace is not None
    return figures(measure(build_diagram(trace, made.processes), counted))


def test_only_writes_that_others_wait_for_count_as_delays() -> None:
    a, b, c = Relay("a", "b", begins=True), Relay("b", "c"), Relay("c", "a")
    # a, b and c write before they send. No message waits for the write after the thanks.
    assert cost_of(toy_world(a, b, c)) == (4, 4, 3, 3)


def test_messages_within_a_node_cost_nothing_and_its_writes_are_forced_at_once() -> None:
    a, b, c = Relay("a", "b", begins=True), Relay("b", "c"), Relay("c", "a")
    # a and b write in one step: two writes, neither of which waits for the other.
    assert cost_of(toy_world(Process("ab", (a, b)), c)) == (3, 3, 3, 2)
    assert cost_of(toy_world(Process("abc", (a, b, c)))) == (0, 0, 0, 0)


def test_uncounted_messages_add_no_delay() -> None:
    a, b, c = Relay("a", "b", begins=True), Relay("b", "c"), Relay("c", "a")
    assert cost_of(toy_world(a, b, c), Ask) == (3, 3, 3, 3)
    # What happens before the first counted message, such as an election, costs nothing.
    assert cost_of(toy_world(a, b, c), Thanks) == (1, 1, 0, 0)
