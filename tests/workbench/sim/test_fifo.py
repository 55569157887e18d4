"""A FIFO link keeps its own order and no more, under every fault and in a shrunk trace."""

from typing import Any

import msgspec
import pytest

from quorate.kernel import Actor, Context, Header, Message, Network, NodeId, World, always
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.shrinker import shrink_in


class Number(Message, frozen=True):
    value: int


class Sender(Actor):
    """Sends two numbers with each tick, one of them also by way of the relay."""

    sent: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "tick")

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.sent += 2
        ctx.send("receiver", Number(self.sent - 1))
        ctx.broadcast(("receiver", "relay"), Number(self.sent))
        if self.sent < 12:
            ctx.set_timer("tick", 2)


class Relay(Actor):
    def on_number(self, ctx: Context, src: NodeId, m: Number) -> None:
        ctx.send("receiver", m)


class Receiver(Actor):
    direct: tuple[int, ...] = ()
    overtaken: bool = False

    def on_number(self, ctx: Context, src: NodeId, m: Number) -> None:
        if src == "sender":
            self.direct += (m.value,)
        else:
            self.overtaken |= m.value not in self.direct


def violated(holds: Any, faults: Faults) -> bool:
    return any(simulate(fifo(holds), seed=seed, faults=faults).violated for seed in range(15))


def fifo(holds: Any) -> World:
    prop = always("property", lambda state: holds(state.actors["receiver"]), reads_actors=True)
    processes = (Sender("sender"), Relay("relay"), Receiver("receiver"))
    return World(processes=processes, properties=(prop,), network=Network.FIFO)


def in_order(receiver: Receiver) -> bool:
    return [*receiver.direct] == sorted(receiver.direct)


@pytest.mark.parametrize("unsafe_ms", [4, 2_000], ids=["healed early", "healed late"])
@pytest.mark.parametrize(
    "settings",
    [
        {},
        {"timing": "asynchronous", "duplicate": 0.3, "drop": 0.1},
        {"delay": 0.5, "slow_nodes": 2, "pause_rate": 50},
        {"topology": "line", "slow_nodes": 2},
        {"topology": "line", "link_buffer": 4, "link_full": "drop", "duplicate": 0.0},
    ],
    ids=str,
)
def test_a_link_keeps_its_order(settings: dict[str, Any], unsafe_ms: int) -> None:
    faults = Faults(unsafe_ms=unsafe_ms).with_settings(settings)
    assert not violated(in_order, faults)
    if unsafe_ms == 4:
        assert violated(in_order, msgspec.structs.replace(faults, fifo=False))


def test_messages_on_different_links_race() -> None:
    world = fifo(lambda receiver: not receiver.overtaken)
    drawn = (Faults.swarm(seed, world, True, slow_nodes=0) for seed in range(15))
    assert any(simulate(world, seed=0, faults=faults).violated for faults in drawn)


def test_a_shrunk_trace_skips_no_message_of_a_link() -> None:
    world = fifo(lambda receiver: 3 not in receiver.direct)
    header = Header(protocol="", executor="sim")
    trace = simulate(world, seed=0, faults=Faults(), header=header).trace
    assert trace is not None
    records = shrink_in(lambda _: world, trace).trace.records
    received = [getattr(each.event, "msg", None) for each in records if each.node == "receiver"]
    assert received == [None, Number(1), Number(2), Number(3)]


def test_actors_of_the_catalogue_have_fifo_links_even_if_calm() -> None:
    """With delays of up to a second, a node's next message would overtake its previous one."""
    slow = {"delay_us": (0, 1_000_000)}
    task = Task(protocol="flooding_consensus", world="small", swarm=False, fault_settings=slow)
    for seed in range(5):
        causes: dict[tuple[str, str], list[int]] = {}
        for record in (records := task.traced(seed)[1].records):
            if record.cause is not None:
                causes.setdefault((records[record.cause].node, record.node), []).append(
                    record.cause
                )
        assert causes
        assert all(sent == sorted(sent) for sent in causes.values())
