"""`Context.require` stops an actor, and every executor reports the violated invariant.

tests/runtime/test_node.py shows the same for a node on real sockets.
"""

import asyncio

import pytest

from quorate.errors import ProtocolBug
from quorate.kernel import Actor, Context, Message, NodeId, Receive, World
from quorate.protocols.paxos import multi_paxos
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, simulate
from support import simulator

INVARIANT = "the count stays within its limit"


class Increment(Message, frozen=True):
    """Asks for the next count."""

    count: int


class Counter(Actor):
    """Counts to 3 together with its peer."""

    peer: NodeId
    limit: int

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.peer, Increment(0))

    def on_increment(self, ctx: Context, src: NodeId, m: Increment) -> None:
        ctx.require(m.count <= self.limit, INVARIANT)
        if m.count < 3:
            ctx.send(self.peer, Increment(m.count + 1))


def counters(limit: int) -> World:
    return World(processes=(Counter("a", "b", limit), Counter("b", "a", limit)), properties=())


def test_a_step_raises_only_if_the_invariant_is_violated() -> None:
    counter = Counter("a", "b", limit=3)
    assert counter.step(Receive("b", Increment(3))) == (counter, ())
    with pytest.raises(ProtocolBug, match=INVARIANT):
        counter.step(Receive("b", Increment(4)))


def test_the_checker_reports_the_invariant() -> None:
    assert check(counters(limit=3)).violation is None
    violation = check(counters(limit=2)).violation
    assert violation is not None
    assert INVARIANT in violation.name


def test_the_simulator_reports_the_invariant() -> None:
    assert simulate(counters(limit=3), seed=0, faults=Faults()).violated is None
    assert INVARIANT in (simulate(counters(limit=2), seed=0, faults=Faults()).violated or "")


def test_a_replica_on_a_simulated_host_fails_the_run(monkeypatch: pytest.MonkeyPatch) -> None:
    def send_heartbeat(self: Actor, ctx: Context) -> None:
        ctx.require(False, INVARIANT)

    async def scenario(world: simulator.World) -> None:
        simulator.start_service(world)
        await asyncio.sleep(10)

    assert simulator.run_seed(scenario, 0).error is None
    monkeypatch.setattr(multi_paxos.Replica, "send_heartbeat", send_heartbeat)
    assert INVARIANT in str(simulator.run_seed(scenario, 0).error)
