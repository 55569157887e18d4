"""Faster PBFT: tentative answers, unordered reads, and a required rate for primaries.

Castro and Liskov, TOCS 20(4) 2002, section 5.1; Berger, Reiser and Bessani, SRDS 2021; Clement et
al., NSDI 2009, section 4.2; and timeouts of views, TOCS section 4.5.1.
"""

from collections.abc import Callable, Iterator

import msgspec
import pytest

from protocols.byzantine.pbft.test_pbft import (
    NODES,
    PA,
    A,
    B,
    cast,
    client,
    prepared,
    sealed,
    sends,
)
from protocols.byzantine.pbft.test_pbft_view_change import changed
from quorate.kernel import Context, Emit, Event, Ignore, NodeId, Send, Timeout, World
from quorate.properties.replication import Accepted, Committed, Performed, Tried
from quorate.protocols import find
from quorate.protocols.byzantine.pbft import Replica, world
from quorate.protocols.byzantine.pbft.forwarding import FORWARDED_MAX
from quorate.protocols.byzantine.pbft.messages import (
    Answered,
    Commit,
    Decision,
    FetchDecisions,
    Prepare,
    Read,
    ReadReply,
    Reply,
    Request,
)
from quorate.protocols.byzantine.pbft.state import batch_digest
from quorate.workbench.adversary import delayer, with_adversaries
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import swapped
from quorate.workbench.mutants.byzantine.pbft_read_worlds import isolation, stale_reads, versions
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.sim.network import Links
from quorate.workbench.sim.node import SimNode
from quorate.workbench.traces.cost import measure
from support.protocols.manual_network import Cast

# Tentative execution.


def test_the_next_prepared_request_gets_a_response_before_its_commit() -> None:
    table = prepared(tentative=True)
    effects = table.say("r3", "r2", Prepare(0, 1, PA))
    assert effects[-2:] == (Emit(Tried("c1", 1, b"1")), Send("c1", Reply(0, 1, b"1", True)))
    assert table.actors["r2"].state.seq == 0
    for node in ("r3", "r4"):
        effects = table.say(node, "r2", Commit(0, 1, PA))
    assert Emit(Performed("c1", 1, b"a", b"1")) in effects
    assert not any(type(each.msg) is Reply for each in sends(effects))
    assert table.say("c1", "r2", Request(A)) == (Send("c1", Reply(0, 1, b"1")),)


@pytest.mark.parametrize("nodes", [4, 7, 10])
def test_tentative_responses_save_one_delay_and_cost_no_message(nodes: int) -> None:
    cost = measure(failure_free_diagram(find("pbft"), {"nodes": nodes, "tentative": True}))
    assert (cost.messages, cost.delays) == (2 * nodes**2 - nodes + 1, 4)


def test_a_client_needs_tentative_responses_of_a_quorum() -> None:
    table = cast(clients=1, tentative=True)
    for node in ("r1", "r2"):
        table.say(node, "c1", Reply(0, 1, b"1", True))
    assert client(table).done == 0
    table.say("r3", "c1", Reply(0, 1, b"1", True))
    assert client(table).done == 1


def test_r2_a_new_view_rolls_back_tentative_executions() -> None:
    table = cast(tentative=True)
    for node in NODES[1:]:
        table.say("c1", node, Request(A))
    table.post.clear()
    # r1 has B prepared by r2, and by r3, which crashed before it knew.
    table.say("c2", "r1", Request(B))
    table.run(lambda src, to, m: to in ("r3", "r4") or type(m) is Commit)
    table.say("r3", "r1", Prepare(0, 1, batch_digest((B,))))
    assert table.outputs(Tried) == [("r1", Tried("c2", 1, b"1"))]
    changed(table)
    assert table.actors["r1"].state.seq == 0
    done = {(output.op, output.result) for _, output in table.outputs(Performed)}
    assert done == {(b"a", b"1"), (b"b", b"2")}


# Reads that are not ordered.


def test_a_read_takes_two_delays_and_two_messages_for_each_replica() -> None:
    table = cast(clients=1, reads=True, operations=2)
    table.run()
    reads = [m for _, _, m in table.sent if type(m) is Read]
    answers = [m for _, to, m in table.sent if to == "c1" and type(m) is ReadReply]
    assert (len(reads), len(answers)) == (4, 4)
    assert [f.result for _, f in table.outputs(Accepted)] == [b"1", b"1"]
    assert {f.seq for _, f in table.outputs(Committed)} == {1}


def test_a_read_waits_until_what_is_prepared_is_executed() -> None:
    table = prepared("r3", reads=True)
    assert table.say("c2", "r2", Read(1)) == ()
    table.say("r3", "r2", Commit(0, 1, PA))
    assert Send("c2", ReadReply(1, b"1")) in table.say("r4", "r2", Commit(0, 1, PA))


def test_only_its_host_makes_a_replica_serve_a_read() -> None:
    forged = Answered("c1", ReadReply(1, b"7"))
    no = (Ignore("not the response to the pending host request"),)
    assert cast(reads=True).say("r1", "r2", forged) == no
    assert cast().say("c2", "r2", Read(1)) == (Send("c2", ReadReply(1, None)),)


def test_a_read_is_ordered_as_soon_as_no_quorum_is_possible() -> None:
    table = cast(clients=1, reads=True, operations=2)
    table.run(lambda src, to, m: type(m) is Read)
    assert table.say("r1", "c1", ReadReply(2, None)) == ()
    assert table.say("r1", "c1", ReadReply(2, b"1")) == (
        Ignore("not the first reply of a replica"),
    )
    assert table.say("r2", "c1", ReadReply(2, b"1")) == ()
    (request,) = sends(table.say("r3", "c1", ReadReply(2, b"0")))
    assert type(request.msg) is Request


def test_a_read_is_ordered_if_replicas_do_not_respond() -> None:
    table = cast(clients=1, reads=True, operations=2)
    table.run(lambda src, to, m: type(m) is Read)
    assert client(table).done == 1
    table.ring("c1", "retry")
    table.run()
    assert client(table).done == 2
    assert {f.seq for _, f in table.outputs(Committed)} == {1, 2}


def test_a_replica_that_has_left_the_view_alone_keeps_up() -> None:
    table = cast(reads=True, interval=64, window=64)
    assert table.say("r1", "r4", Decision(1, (A,))) == (Ignore("not a decision that it waits for"),)
    table.say("c1", "r4", Request(A))
    table.ring("r4", "view")
    table.ring("r4", "status")
    count = 2 * FORWARDED_MAX + 1
    for timestamp in range(1, count + 1):
        table.say("c1", "r1", Request(sealed("a", timestamp)))
        table.run()
    left = table.actors["r4"]
    assert (left.view, left.state.seq, table.actors["r1"].view) == (1, count, 0)
    assert ("r4", "view") not in table.timers


@pytest.mark.nightly("stale_reads")
@pytest.mark.parametrize("world", [stale_reads, versions, isolation])
def test_the_rules_for_reads_hold_in_every_schedule(world: Callable[[], World]) -> None:
    assert {verdict.verdict for verdict in check(world()).verdicts} == {"holds"}


def test_r1_an_excluded_replica_catches_up_so_that_clients_have_a_quorum() -> None:
    """Berger et al., section 4: each request lacks f correct replicas."""

    def stuck_seeds(seeds: range, reads: bool, *new: type[Replica]) -> Iterator[int]:
        task = Task(
            protocol="pbft",
            settings={"reads": reads, "interval": 8, "window": 8},
            adversaries=(("r1", "selective"),),
            fault_settings={"unsafe_ms": 2_000},
        )
        world = swapped(task.build(), *new)
        for seed in seeds:
            if simulate(world, seed=seed, faults=task.faults(seed, world)).violated is not None:
                yield seed

    first = next(stuck_seeds(range(12), True, LeavesOut))
    assert not list(stuck_seeds(range(first, first + 2), False, LeavesOut))
    assert not list(stuck_seeds(range(first, first + 2), True))


class LeavesOut(Replica):
    """PBFT as published: a replica that is behind in another view waits for a checkpoint."""

    def on_fetch_decisions(self, ctx: Context, src: NodeId, m: FetchDecisions) -> None:
        pass


# Slow primaries.


class Paced(Replica):
    """Requires a minimum throughput as a replica with a clock does, but follows no other rule of
    the clock."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        Replica.on_start(self, ctx, recovered)
        self.start_period(ctx)


def throughput(*new: type[Replica]) -> float:
    """Operations per virtual second, while r1, the first primary, delays all its messages."""
    correct = swapped(world(operations=100, interval=16, window=32), *new)
    attacked = with_adversaries(correct, [("r1", "delayer")])
    simulation = Simulation(attacked, 0, Faults(unsafe_ms=100))
    simulation.start()
    while simulation.monitor.unmet_eventually() is not None:
        simulation.run(simulation.now_us + 100_000, 1_000_000)
    assert simulation.monitor.violated is None
    return 200_000_000 / simulation.now_us


def owed(*done: int, waiting: bool = False) -> tuple[int, bool]:
    """The required rate after periods with these numbers of operations, and whether the primary is
    being replaced. `waiting`: requests were pending at the end of the last two periods."""
    table = Cast(swapped(world(clients=0), Paced))
    replica = table.actors["r2"]
    for period, number in enumerate(done, 1):
        count = replica.state.count + number
        replica.state = msgspec.structs.replace(replica.state, count=count)
        if waiting and period > len(done) - 2:
            replica.pending = replica.pending.put(A)
        replica, _ = replica.step(Timeout("throughput"))
    return replica.throughput.required, replica.leaving is not None


def test_a_primary_must_reach_half_of_the_best_rate_and_gradually_more() -> None:
    assert owed(100) == (51, False)
    assert owed(100, 100) == (52, False)
    assert owed(100, 40, waiting=True) == (25, True)
    assert owed(100, 60, waiting=True) == (52, False)


def test_a_primary_need_not_execute_more_than_was_requested() -> None:
    assert owed(100, 3) == (4, False)
    assert owed(*[0] * 100) == (1, False)
    assert owed(*[0] * 100, 1, waiting=True) == (2, False)


def test_a_request_that_has_just_come_is_no_reason_to_replace_the_primary() -> None:
    table = Cast(swapped(world(clients=0), Paced))
    table.say("c1", "r2", Request(A))
    table.ring("r2", "throughput")
    assert table.actors["r2"].leaving is None


def test_the_required_rate_leaves_a_primary_time_for_long_delays() -> None:
    assert is_answered(700, Paced)


def test_p4_a_slow_primary_is_replaced_if_a_rate_is_required(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    # The backups learn of a request when its client retries, and time out 500 ms later. The
    # primary has no view timer, with which it would leave the view of its own accord.
    start_timer = Replica.start_timer
    monkeypatch.setattr(Replica, "start_timer", lambda it, ctx: it.leads or start_timer(it, ctx))
    monkeypatch.setattr(delayer, "DELAY_MS", (700, 750))
    assert throughput() < 3  # two clients, and 0.7 s for each request: r1 stays
    assert throughput(Paced) > 6


# Weak synchrony.


class Growing(Links):
    """A message that is sent at time t takes t / 2, up to a maximum."""

    longest_us = 0

    def send(self, source: SimNode, target: SimNode, event: Event) -> None:
        now_us = self._simulation.queue.now_us
        self._simulation.queue.deliver(target, event, 1_000 + min(now_us // 2, self.longest_us))


def is_answered(longest_ms: int, *new: type[Replica]) -> bool:
    """Whether a client gets a result within ten virtual minutes, with a silent first primary."""
    correct = swapped(world(clients=1, operations=1), *new)
    simulation = Simulation(with_adversaries(correct, [("r1", "silent")]), 0, Faults())
    simulation.links = Growing(simulation, simulation.draw)
    simulation.links.longest_us, simulation.links.open = longest_ms * 1_000, False
    simulation.start()
    simulation.run(600_000_000, 1_000_000)
    simulation.monitor.check_sometimes()
    return "a result is accepted" in simulation.monitor.reached


class Impatient(Replica):
    """Gives every primary the same time."""

    def start_timer(self, ctx: Context) -> None:
        self.attempts = 0
        Replica.start_timer(self, ctx)


@pytest.mark.nightly
def test_pbft_makes_progress_exactly_if_delays_are_bounded() -> None:
    assert is_answered(longest_ms=2_000)
    assert not is_answered(2_000, Impatient)  # doubled timeouts are needed to reach the bound
    assert not is_answered(longest_ms=10**9)
