"""Walks find deep violations, and only those that the model of their world allows."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Clocks,
    Context,
    Header,
    Message,
    Network,
    NodeId,
    Stable,
    Timed,
    World,
    always,
)
from quorate.protocols import build_world, names
from quorate.workbench.sim import replay
from quorate.workbench.sim.campaigns import Task, campaign
from quorate.workbench.sim.shrinker import shrink
from quorate.workbench.sim.walk import Allowance, is_walkable
from quorate.workbench.sim.walk_schedulers import SCHEDULERS, WAVES, take_walk

WALKS = 60
SETTINGS = {"dynamic_paxos_commit": {"rounds": 0}}


class Number(Message, frozen=True):
    value: int


class Sender(Actor):
    to: NodeId = "reader"

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("send", 10)

    def on_timer(self, ctx: Context, timer: str) -> None:
        for value in (1, 2, 2):
            ctx.send(self.to, Number(value))


class Reader(Actor):
    read: tuple[int, ...] = ()
    starts: Stable[int] = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.starts += 1

    def on_number(self, ctx: Context, src: NodeId, m: Number) -> None:
        self.read += (m.value,)


class SelfSender(Reader):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.me, Number(1))
        ctx.send(self.me, Number(2))


class Watch(Timed):
    """Notes the time of each expiry of its timer."""

    read: tuple[int, ...] = ()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("ring", 250)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.read += (ctx.at_ms,)
        ctx.set_timer("ring", 250)


def world_of(reader: Actor, holds: Callable[[Any], bool], **fields: Any) -> World:
    prop = always("property", lambda state: holds(state.actors["reader"]), reads_actors=True)
    return World(processes=(Sender("sender"), reader), properties=(prop,), **fields)


def seen(reader: Actor, field: str, allowance: Allowance, **fields: Any) -> set[Any]:
    """The values that a field of the reader has in some walk."""
    values: set[Any] = set()
    world = world_of(reader, lambda actor: not values.add(getattr(actor, field)), **fields)
    for seed in range(WALKS):
        take_walk(world, seed, allowance)
    for seed in range(WALKS // 3):
        take_walk(world, seed, allowance, WAVES)
    return values


def test_a_fifo_link_delivers_each_message_once_and_in_order() -> None:
    read = seen(Reader("reader"), "read", Allowance(0), network=Network.FIFO)
    assert read == {(), (1,), (1, 2), (1, 2, 2)}


def test_a_multiset_network_reorders_messages_but_duplicates_none() -> None:
    read = seen(Reader("reader"), "read", Allowance(0), network=Network.MULTISET)
    assert {each for each in read if len(each) >= 3} == {(1, 2, 2), (2, 1, 2), (2, 2, 1)}


def test_a_set_network_duplicates_messages() -> None:
    assert any(read.count(1) > 1 for read in seen(Reader("reader"), "read", Allowance(0)))


@pytest.mark.parametrize("crashes", [0, 1, 2])
def test_the_allowance_limits_the_crashes(crashes: int) -> None:
    assert max(seen(Reader("reader"), "starts", Allowance(crashes))) == 1 + crashes


def test_only_crashable_nodes_crash() -> None:
    assert seen(Reader("reader"), "starts", Allowance(3), crashable=frozenset({"sender"})) == {1}


@pytest.mark.parametrize("delays_local", [False, True])
def test_messages_of_a_node_to_itself_come_first_unless_allowed(delays_local: bool) -> None:
    allowance = Allowance(0, delays_local)
    read = seen(SelfSender("reader"), "read", allowance, network=Network.MULTISET)
    assert any(each[:2] != (1, 2) for each in read if len(each) > 1) is delays_local


def test_a_byzantine_node_sends_only_its_lies_in_any_order() -> None:
    lies = {"sender": (("reader", Number(7)), ("reader", Number(8)))}
    read = seen(Reader("reader"), "read", Allowance(0), byzantine=lies, network=Network.FIFO)
    assert {each for each in read if len(each) == 2} == {(7, 7), (7, 8), (8, 7), (8, 8)}


def test_a_timer_is_never_early_and_time_ends_with_the_last_tick() -> None:
    clocks = Clocks(tick_ms=100, ticks=6, drift_ppm=100_000)
    times = seen(Watch("reader"), "read", Allowance(0), clocks=clocks)
    assert {(270, 540), (330, 660)} == {each for each in times if len(each) > 1}
    assert {at_ms for each in times for at_ms in each} <= {
        *range(270, 541, 90),
        *range(330, 661, 110),
    }


def test_in_rounds_every_message_arrives_before_the_next_timeout() -> None:
    class Rounds(Reader):
        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.set_timer("round", 10)

        def on_timer(self, ctx: Context, timer: str) -> None:
            self.read += (0,)
            if self.read.count(0) < 2:
                ctx.set_timer("round", 10)

    read = seen(Rounds("reader"), "read", Allowance(3), network=Network.ROUNDS, synchronous=True)
    assert read == {(0, 1, 2, 2, 0)[:length] for length in range(6)}


@pytest.mark.parametrize(
    "world",
    [
        world_of(Reader("reader"), bool, synchronous=True),
        world_of(Watch("reader"), bool),
    ],
    ids=["synchronous", "timed without clocks"],
)
def test_a_world_that_relies_on_time_has_no_walks(world: World) -> None:
    assert not is_walkable(world)


def test_a_list_in_a_message_is_rejected() -> None:
    class Careless(Reader):
        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.send("sender", Number([1]))

    with pytest.raises(UsageError, match=r"Number.value.*\[1\]"):
        take_walk(world_of(Careless("reader"), bool), 0, Allowance(0))


def test_an_exception_in_a_handler_is_a_violation_that_replays() -> None:
    class Fragile(Actor):
        def on_number(self, ctx: Context, src: NodeId, m: Number) -> None:
            raise KeyError(m.value)

    world = world_of(Fragile("reader"), bool)
    walk = take_walk(world, 1, Allowance(0))
    assert "KeyError" in str(walk.violated)
    assert replay(world, walk.trace(Header(protocol="", executor=""))).verdict == "violated"


@pytest.mark.parametrize(
    ("protocol", "mutant"),
    [("dynamic_paxos_commit", "forgets_members"), ("pbft", "keeps_decisions_of_old_key")],
)
def test_a_violation_in_a_walk_is_repeated_by_its_seed_replays_and_shrinks(
    protocol: str, mutant: str
) -> None:
    task = Task(protocol=protocol, mutant=mutant, settings=SETTINGS.get(protocol, {}))
    world = task.build()
    runs = (task.run(seed, world) for seed in range(300))
    found = next(run for run in runs if run.violated and run.walks)
    run, trace = task.traced(found.seed)
    assert msgspec.structs.replace(run, trace=None, trace_hash=None) == found
    assert (trace.header.seed, len(trace.records)) == (found.seed, found.steps)
    assert replay(world, trace).violated == found.violated
    assert shrink(trace).after < found.steps


@pytest.mark.parametrize(
    ("task", "has_walks"),
    [
        (Task(protocol="two_phase_commit"), True),
        (Task(protocol="two_phase_commit", swarm=False), False),
        (Task(protocol="two_phase_commit", walks=False), False),
        (Task(protocol="two_phase_commit", fault_settings={"crash_rate": 0}), False),
        (Task(protocol="flooding_consensus"), False),
    ],
)
def test_a_campaign_has_walks_unless_faults_are_chosen(task: Task, has_walks: bool) -> None:
    assert bool(campaign(task, first=0, count=1).walks) is has_walks


def test_a_round_ends_for_every_role_of_a_node() -> None:
    task = Task(protocol="interactive_generals")
    world = task.build()
    walk = take_walk(world, 323, task.allowance(world))
    lines = [record.line for record in walk.trace(task.header()).records]
    ends_first_round = ["1→2" in line for line in lines if " timeout round " in line]
    assert ends_first_round == [True] * 9 + [False] * 9


def test_a_protocol_for_one_failure_gets_only_one_crash() -> None:
    task = Task(protocol="interactive_consistency", world="consensus")
    world = task.build()
    assert not any(take_walk(world, seed, task.allowance(world)).violated for seed in range(WALKS))
    assert any(take_walk(world, seed, Allowance(3, True)).violated for seed in range(WALKS))


def test_a_file_gets_only_the_faults_that_it_declares(tmp_path: Path) -> None:
    world = msgspec.structs.replace(build_world("paxos", "small"), crashes=1)
    assert Task(protocol=str(tmp_path / "own.py")).allowance(world) == Allowance(1, False)


@pytest.mark.parametrize(
    ("is_own", "waves", "share"), [(False, False, 0), (True, False, 0.5), (False, True, 1)]
)
def test_the_share_of_walks_with_waves(
    is_own: bool, waves: bool, share: float, monkeypatch: pytest.MonkeyPatch
) -> None:
    chosen = []

    def record(world: World, seed: int, allowance: Allowance, schedulers: Any) -> Any:
        chosen.append(schedulers)
        return take_walk(world, seed, allowance, schedulers)

    monkeypatch.setattr("quorate.workbench.sim.campaigns.take_walk", record)
    task = Task(protocol="own.py" if is_own else "paxos", waves=waves)
    task.run(0, world_of(Reader("reader"), bool))
    assert chosen
    assert chosen.count(WAVES) == share * len(chosen) == len(chosen) - chosen.count(SCHEDULERS)


@pytest.mark.nightly
def test_waves_find_nothing_in_the_correct_protocols() -> None:
    tasks = [Task(protocol=name) for name in names() if is_walkable(build_world(name))]
    failures = [
        (task.protocol, seed)
        for task, world in zip(tasks, map(Task.build, tasks), strict=True)
        for seed in range(WALKS)
        if take_walk(world, seed, task.allowance(world), WAVES).violated
    ]
    assert tasks
    assert failures == []
