"""Steered runs find deep bugs, can be repeated, and stay within the faults of their world."""

from __future__ import annotations

from itertools import islice
from pathlib import Path

import pytest

from quorate.errors import UsageError
from quorate.kernel import Crash
from quorate.protocols import names
from quorate.workbench.sim import Task, campaign, replay, shrink
from quorate.workbench.sim.steering import Branch

COMBINATION_LOCK = """
from quorate.workbench import Actor, Context, Message, Network, NodeId, World, always

class Press(Message, frozen=True):
    number: int

class Key(Actor):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        for number in () if recovered else range(3):
            ctx.send("lock", Press(number))

class Lock(Actor):
    pressed: str = ""
    latest: tuple[int, ...] = (-1, -1, -1, -1)
    in_order: bool = True

    def on_press(self, ctx: Context, src: NodeId, m: Press) -> None:
        pressed = self.pressed + src
        self.pressed = pressed if "dcbaabcddcba".startswith(pressed) else "wrong"
        at = "abcd".index(src)
        self.in_order &= m.number > self.latest[at]
        self.latest = (*self.latest[:at], m.number, *self.latest[at + 1 :])

closed = always("closed", lambda view: len(view.actors["lock"].pressed) < 12)
ordered = always("in order", lambda view: view.actors["lock"].in_order)

def world(crashes: int = 0) -> World:
    nodes = (*map(Key, "abcd"), Lock("lock"))
    return World(
        processes=nodes, properties=(closed, ordered), network=Network.FIFO, crashes=crashes
    )
"""


@pytest.fixture
def lock(tmp_path: Path) -> Task:
    """A world with a bug in one of 369,600 orders of messages."""
    (tmp_path / "lock.py").write_text(COMBINATION_LOCK)
    return Task(protocol=str(tmp_path / "lock.py"))


def test_steering_finds_a_deep_bug_which_replays_and_shrinks(lock: Task) -> None:
    result = campaign(lock, first=0, count=5_000, steer=True)
    (failure,) = result.failures
    assert failure.violated == "closed"
    assert len(failure.branches) > 1
    again, trace = lock.traced(failure.seed, failure.branches)
    assert (again.violated, again.steps) == ("closed", failure.steps)
    assert replay(lock.build(), trace).violated == "closed"
    assert shrink(trace).after == 5 + 12


def test_a_search_makes_the_same_runs_each_time() -> None:
    task = Task(protocol="paxos")
    first, second = ([*islice(task.steered(0, task.build()), 30)] for _ in range(2))
    assert first == second
    assert {bool(run.branches) for run in first} == {True, False}


@pytest.mark.parametrize("crashes", [0, 1])
def test_a_users_world_gets_only_its_own_crashes_and_keeps_its_order(
    lock: Task, crashes: int
) -> None:
    task = Task(protocol=lock.protocol, settings={"crashes": crashes})
    counts = set()
    for run in islice(task.steered(0, task.build()), 60):
        again, trace = task.traced(run.seed, run.branches)
        assert again.violated is None
        if run.branches:
            counts.add(sum(isinstance(record.event, Crash) for record in trace.records))
            times = [record.at_us for record in trace.records]
            assert times == sorted(times)
    assert max(counts) == crashes


@pytest.mark.parametrize(
    "task",
    [
        Task(protocol="flooding_consensus"),
        Task(protocol="paxos", fault_settings={"topology": "ring"}),
        Task(protocol="paxos", swarm=False),
    ],
    ids=["synchronous", "topology", "calm"],
)
def test_messages_are_not_delayed_at_will_where_the_model_forbids_it(task: Task) -> None:
    assert not any(run.branches for run in islice(task.steered(0, task.build()), 5))


def test_branches_are_rejected_in_a_synchronous_world() -> None:
    with pytest.raises(UsageError, match="--steer"):
        Task(protocol="flooding_consensus").traced(0, (Branch(0, 0),))


@pytest.mark.nightly(except_for=["paxos", "lease"])
@pytest.mark.parametrize("protocol", names())
def test_steering_finds_no_violation_in_a_correct_protocol(protocol: str) -> None:
    task = Task(protocol=protocol, fault_settings={"unsafe_ms": 2_000})
    assert campaign(task, first=0, count=100, steer=True).failures == ()
