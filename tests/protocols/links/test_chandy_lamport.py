"""Chandy and Lamport's snapshots, rule by rule: TOCS 3(1) 1985; and the theorem, on random runs."""

import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Effect,
    Emit,
    Event,
    Header,
    Ignore,
    InstanceOutput,
    Map,
    NodeId,
    Send,
    Start,
    Timeout,
)
from quorate.kernel.node_state import NodeState
from quorate.properties.link import Delivered
from quorate.properties.snapshot import Arrived, Channel, Moved, Opened, Recorded
from quorate.protocols import build_world
from quorate.protocols.links.chandy_lamport import MARKER, Node
from quorate.protocols.links.reliable_link import Give
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import swapped
from quorate.workbench.sim import Faults, simulate
from support.pins import pin

OTHERS = ("n1", "n3")


def node(recorded: bool = False, **channels: tuple[int, ...]) -> Node:
    return Node("n2", OTHERS, 50, 8, True, 3, recorded, Map(channels))


def delivered(src: NodeId, item: str) -> InstanceOutput:
    return InstanceOutput("n2.end", Delivered(f"{src}.n2", 1, item))


def given(effects: tuple[Effect, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def emitted(effects: tuple[Effect, ...]) -> list[object]:
    return [effect.output for effect in effects if isinstance(effect, Emit)]


MARKERS = [Send("n2.n1", Give(MARKER)), Send("n2.n3", Give(MARKER))]


def test_a_transfer_changes_both_balances() -> None:
    after, effects = node().step(Timeout("move"))
    assert (after.balance, given(effects)) == (46, [Send("n2.n3", Give("4"))])
    assert Emit(Moved("n3", 4)) in effects
    after, effects = node().step(delivered("n1", "7"))
    assert (after.balance, effects) == (57, (Emit(Arrived("n1", 7)),))


def test_a_node_that_starts_a_snapshot_sends_markers_on_all_channels() -> None:
    after, effects = node().step(Timeout("record"))
    assert after.open == Map({"n1": (), "n3": ()})
    assert effects == (Emit(Recorded(50)), *MARKERS)


def test_on_the_first_marker_a_node_records_its_state_and_an_empty_channel() -> None:
    after, effects = node().step(delivered("n3", MARKER))
    assert (after.recorded, after.open) == (True, Map({"n1": ()}))
    assert effects == (Emit(Recorded(50)), *MARKERS, Emit(Channel("n3", ())))


def test_messages_before_the_marker_are_recorded_as_in_transit() -> None:
    after, _ = node(True, n1=(1,)).step(delivered("n1", "2"))
    assert after.open == Map({"n1": (1, 2)})
    after, effects = after.step(delivered("n1", MARKER))
    assert (after.open, effects) == (Map(), (Emit(Channel("n1", (1, 2))),))


def test_messages_after_the_marker_are_not_recorded() -> None:
    after, effects = node(True, n1=(1,)).step(delivered("n3", "2"))
    assert (after.open, effects) == (Map({"n1": (1,)}), (Emit(Arrived("n3", 2)),))


def test_it_records_its_state_once() -> None:
    after, effects = node(True, n1=()).step(Timeout("record"))
    assert (after, effects) == (node(True, n1=()), (Ignore("a marker came first"),))


def test_channels_are_reliable_links() -> None:
    """A node uses them only by Give and Delivered."""
    first = build_world("chandy_lamport").processes[0]
    assert [role.me for role in first.actors] == ["n1", "n1.n2", "n1.n3", "n1.n1"]


@pytest.mark.parametrize(
    ("settings", "message"),
    [({"nodes": 1}, "nodes.* 1$"), ({"transfers": 14}, "balance.*transfers=14")],
)
def test_invalid_worlds_are_rejected(settings: dict[str, int], message: str) -> None:
    with pytest.raises(UsageError, match=message):
        build_world("chandy_lamport", settings=settings)


# The theorem of section 3: what is recorded could have happened between the beginning and the end.


class Logged(Node):
    """Remembers every event, and when it recorded its state."""

    log: tuple[tuple[Event, bool], ...] = ()

    def on_timer(self, ctx, timer) -> None:
        before = self.recorded
        Node.on_timer(self, ctx, timer)
        self.log += ((Timeout(timer), not self.recorded and not before),)

    def on_instance_output(self, ctx, role, output) -> None:
        Node.on_instance_output(self, ctx, role, output)
        if isinstance(output, Delivered):
            self.log += ((InstanceOutput(role, output), not self.recorded),)


Happened = tuple[NodeId, Event, bool]
"""A node, an event, and whether it came before the node recorded its state."""


def run(seed: int) -> tuple[list[Happened], dict[NodeId, int], list[tuple[NodeId, object]]]:
    """A run with faults: all events in order, the final balances, and the outputs."""
    base = build_world("chandy_lamport", settings={"initiators": 1 + seed % 3})
    world = swapped(base, Logged)
    faults = Faults.swarm(seed, unsafe_ms=3_000, delay_us=(1_000, 300_000))
    header = Header(protocol="chandy_lamport", executor="sim")
    outcome = simulate(world, seed=seed, faults=faults, header=header)
    assert outcome.violated is None
    assert outcome.trace is not None
    nodes = {process.me: NodeState(process) for process in world.processes}
    happened: list[Happened] = []
    outputs: list[tuple[NodeId, object]] = []
    for record in outcome.trace.records:
        node = nodes[record.node]
        known = len(node.actor.actors[0].log)
        effects = node.step(record.event)
        new = node.actor.actors[0].log[known:]
        happened += [(record.node, event, early) for event, early in new]
        outputs += [
            (record.node, by.effect.output)
            for by in effects
            if isinstance(getattr(by, "effect", None), Emit)
        ]
    ends = {name: node.actor.actors[0].balance for name, node in nodes.items()}
    return happened, ends, outputs


class System:
    """Nodes with ordered channels."""

    def __init__(self) -> None:
        roles = [process.actors[0] for process in build_world("chandy_lamport").processes]
        self.nodes: dict[NodeId, Node] = {role.me: role for role in roles}
        self.channels = {(a, b): list[str]() for a in self.nodes for b in self.nodes if a != b}
        for name in self.nodes:
            self.take(name, Start())

    def take(self, name: NodeId, event: Event) -> None:
        if isinstance(event, InstanceOutput):
            output = event.output
            assert isinstance(output, Delivered)
            assert self.channels[output.src.split(".")[0], name].pop(0) == output.item
        self.nodes[name], effects = self.nodes[name].step(event)
        for send in given(effects):
            assert isinstance(send.msg, Give)
            self.channels[name, send.to.split(".")[1]].append(send.msg.item)


@pytest.mark.nightly
def test_the_recorded_state_lies_on_a_run_from_the_same_beginning_to_the_same_end() -> None:
    swaps = under_way = 0
    for seed in range(40):
        happened, ends, outputs = run(seed)
        early = [each for each in happened if each[2]]
        late = [each for each in happened if not each[2]]
        swaps += early + late != happened
        system = System()
        for name, event, _ in early:
            system.take(name, event)
        recorded = {
            name: output.balance for name, output in outputs if isinstance(output, Recorded)
        }
        channels = {
            (output.src, name): list(map(str, output.amounts))
            for name, output in outputs
            if isinstance(output, Channel)
        }
        assert {name: each.balance for name, each in system.nodes.items()} == recorded
        assert system.channels == channels
        under_way += any(channels.values())
        for name, event, _ in late:
            system.take(name, event)
        assert {name: each.balance for name, each in system.nodes.items()} == ends
    assert swaps > 20, "in most runs what was recorded never was the state"
    assert under_way > 20


def test_a_node_outputs_its_opening_balance() -> None:
    assert Emit(Opened(50)) in node().step(Start())[1]


# Every schedule.


def test_every_snapshot_of_two_nodes_is_consistent() -> None:
    for settings, counts in (
        ({}, {"distinct": 462, "transitions": 3_067, "depth": 10}),
        ({"initiators": 2}, {"distinct": 1_713, "transitions": 12_491, "depth": 11}),
    ):
        result = check(build_world("chandy_lamport", "small", settings))
        assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
        pin("as it was", result, **counts)


def test_every_snapshot_of_two_transfers_each_is_consistent() -> None:
    result = check(build_world("chandy_lamport", "small", {"transfers": 2}))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("as it was", result, distinct=12_162, transitions=106_560, depth=16)


@pytest.mark.nightly
def test_every_snapshot_of_three_nodes_is_consistent() -> None:
    result = check(build_world("chandy_lamport", "small", {"nodes": 3}))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("as it was", result, distinct=2_682_444, transitions=44_519_631, depth=20)
