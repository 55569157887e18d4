"""The long-running protocols with equal payloads, long histories, unknown nodes and lost disks."""

import os
import random
import subprocess
import sys
from collections.abc import Callable
from typing import Any

import pytest

from quorate.errors import StateLost, UsageError
from quorate.kernel import (
    Actor,
    Choice,
    Choose,
    Effect,
    Majority,
    NodeId,
    Persist,
    Start,
    Threshold,
    Weighted,
    World,
)
from quorate.kernel.process import roles_of
from quorate.properties.progress import Blocked
from quorate.protocols import build_world
from quorate.protocols.detectors import failure_detector, heartbeat, phi_accrual, swim
from quorate.protocols.groups import abcast_by_consensus, views
from quorate.protocols.links import reliable_link
from quorate.protocols.replication import bayou, read_one_write_all
from quorate.workbench import Faults, check, simulate
from support.meta.source import ROOT
from support.protocols.long_running import NODES, SUBJECTS, client
from support.protocols.manual_network import Cast

FED = [name for name, subject in SUBJECTS.items() if subject.input is not None]
DETECTORS = ["failure_detector", "heartbeat", "swim"]  # phi_accrual has the handlers of heartbeat
PERIODIC = {"beat", "gossip", "resend", "tell", "ask", "probe", "period", "elsewhere", "patience"}
GROWS = failure_detector.Patience.GROWS


class Network(Cast):
    """All roles of a protocol on three nodes, on a network that loses nothing."""

    def __init__(self, name: str) -> None:
        self.subject = SUBJECTS[name]
        self.draw = random.Random(0)
        roles = (role for node in NODES for role in roles_of(self.subject.build(node)))
        super().__init__(World(processes=tuple(roles), properties=()))

    def take(self, name: NodeId, event: Any) -> tuple[Effect, ...]:
        effects = super().take(name, event)
        for effect in effects:
            if type(effect) is Choose:
                self.take(name, Choice(effect.key, self.draw.choice(effect.options)))
        return effects

    def tick(self, times: int = 1, down: tuple[NodeId, ...] = ()) -> None:
        """Let periodic timers expire, and those that wait for a node that is down."""
        for _ in range(times):
            for name, timer in sorted(self.timers, key=str):
                self.run(lambda src, to, _: src in down or to in down)
                kind, *about = (timer,) if isinstance(timer, str) else timer
                is_due = kind in PERIODIC or {*about} & {*down}
                if is_due and (name, timer) in self.timers and name not in down:
                    self.ring(name, timer)
        self.run(lambda src, to, _: src in down or to in down)

    def feed(self, count: int) -> None:
        for number in range(count):
            for node in NODES:
                if self.subject.input is not None:
                    self.say("user", *self.subject.input(node, number))
            self.run()
        self.tick(4)

    def empty_disk(self, name: NodeId) -> None:
        self.timers = {key: after for key, after in self.timers.items() if key[0] != name}
        self.actors[name] = self.initials[name]
        self.take(name, Start())


def test_each_runs_on_real_processes_through_a_kill_and_a_restart_of_all() -> None:
    command = [sys.executable, "-m", "campaigns.long_runs", "120"]
    environment = os.environ | {"PYTHONPATH": str(ROOT / "tests")}
    printed = subprocess.check_output(command, cwd=ROOT, env=environment)
    assert [line.partition(":")[0] for line in printed.decode().splitlines()] == list(SUBJECTS)


@pytest.mark.parametrize("name", FED)
def test_equal_payloads_under_random_faults(name: str) -> None:
    settings = {"messages": 3} if name == "abcast_by_consensus" else {}
    for seed in range(2):
        faults = Faults(drop=0.1, duplicate=0.1, crash_rate=0.5, unsafe_ms=3_000)
        world = build_world(name, "equal", settings)
        assert simulate(world, seed=seed, faults=faults).verdict == "holds"


@pytest.mark.parametrize(
    ("name", "settings"),
    [
        ("reliable_link", {"items": 2}),
        (
            "abcast_by_timestamps",
            {"nodes": 2, "messages": 2, "speakers": 1, "uniform": False, "beats": False},
        ),
        ("causal_multicast", {"messages": 2, "speakers": 2, "uniform": False, "beats": False}),
    ],
)
def test_equal_payloads_in_every_schedule(name: str, settings: dict[str, object]) -> None:
    assert check(build_world(name, "equal", settings)).exit_code == 0


@pytest.mark.parametrize("name", FED)
def test_the_state_does_not_grow_with_the_history(name: str) -> None:
    network = Network(name)
    sizes = []
    for _ in range(2):
        network.feed(96)
        sizes.append(len(repr(network.actors)))
    assert sizes[1] < 1.15 * sizes[0]


@pytest.mark.parametrize("primary", [True, False])
def test_a_write_of_bayou_rewrites_neither_its_log_nor_its_database(primary: bool) -> None:
    network = Cast(World(processes=(bayou.Replica("s1", (), primary, keep=4),), properties=()))
    sizes = []
    for number in range(100, 250):
        effects = network.say("c", "s1", bayou.Put(number, (), (bayou.Change(str(number), "v"),)))
        effects += network.ring("s1", "gossip")
        sizes.append(len(repr([effect for effect in effects if type(effect) is Persist])))
    assert sizes[-1] < 1.1 * sizes[20]


@pytest.mark.parametrize("name", FED + DETECTORS)
def test_messages_of_an_unknown_node_stop_nobody(name: str) -> None:
    network = Network(name)
    network.feed(2)
    network.restart("n3")
    network.tick(2)
    for _, to, message in dict.fromkeys(network.sent):
        network.say("n9", to, message)
    network.feed(2)
    for role in network.actors.values():
        # A receiver serves any sender, and a replica of Bayou any session.
        assert name in ("reliable_link", "bayou") or "n9" not in repr(role)


@pytest.mark.parametrize("name", DETECTORS)
def test_a_detector_with_an_empty_disk_is_trusted_again(name: str) -> None:
    network = Network(name)
    network.restart("n3")
    network.tick(3)
    network.tick(8, down=("n3",))
    assert network.actors["n1"].suspects("n3")
    network.empty_disk("n3")
    network.tick(8)
    assert network.subject.summary(network.actors["n1"]) == {"n1": 1, "n2": 1, "n3": 3}


@pytest.mark.parametrize(
    ("name", "role"),
    [
        ("reliable_link", "n3"),
        ("reliable_link", client("n3", 0)),
        ("views", "n3"),
        ("abcast_by_consensus", "n3"),
        ("bayou", "n3"),
    ],
)
@pytest.mark.parametrize("inputs", [2, 20])
def test_a_node_that_cannot_work_with_an_empty_disk_says_so(
    name: str, role: NodeId, inputs: int
) -> None:
    network = Network(name)
    network.feed(inputs)
    network.empty_disk(role)
    with pytest.raises(StateLost, match=role):
        network.feed(1)


def test_a_primary_of_bayou_does_not_commit_again_with_an_empty_disk() -> None:
    network = Network("bayou")
    network.say("c", "n2", bayou.Put(1, (), (bayou.Change("x", "v"),)))
    network.tick(3)
    network.empty_disk("n1")
    with pytest.raises(StateLost, match="n1"):
        network.tick()


def test_a_restarted_session_does_not_reuse_its_numbers() -> None:
    network = Network("bayou")
    for value in ("old", "new"):
        network.say("user", client("n1", 0), bayou.Task("x", (bayou.Change("x", value),)))
        network.run()
        network.restart(client("n1", 0))
    assert network.actors["n1"].now.items == {"x": "new"}


@pytest.mark.parametrize("name", ["abcast_by_consensus", "bayou", "read_one_write_all"])
def test_a_client_without_replicas_says_so_once(name: str) -> None:
    network = Network(name)
    caller, message = network.subject.input("n1", 0)
    network.say("user", caller, message)
    network.tick(40, down=tuple({*NODES} - {caller}))
    assert [role for role, _ in network.outputs(Blocked)] == [caller]


@pytest.mark.parametrize(
    ("build", "named"),
    [
        (lambda: reliable_link.Sender("s", "r", window=0), "window"),
        (lambda: heartbeat.Node("n9", Threshold(NODES, 1), GROWS, 300), "n9"),
        (lambda: phi_accrual.Node("n1", Threshold(NODES, 1), GROWS, 9, threshold=0), "threshold"),
        (lambda: swim.Node("n1", Threshold(NODES, 1), GROWS, 300, ask_ms=100), "ask_ms"),
        (lambda: swim.Node("n1", Threshold(("n1",), 1), GROWS, 300), "nodes"),
        (lambda: views.Group(Weighted(NODES, (1, 1, 1), 2), 4), "members"),
        (lambda: views.Talker("n9", views.Group.of(NODES)), "n9"),
        (lambda: abcast_by_consensus.Orderer("n1", NODES, window=0), "window"),
        (lambda: bayou.Replica("s1", (), True, batch=0), "batch"),
        (lambda: bayou.Session("c", ()), "replicas"),
        (lambda: read_one_write_all.Client("c", Majority(NODES), patience_ms=(0, 0)), "patience"),
    ],
)
def test_an_actor_rejects_invalid_parameters(build: Callable[[], Actor], named: str) -> None:
    with pytest.raises(UsageError, match=named):
        build()
