"""What a group must survive, row by row: M1 to M6 of the catalogue of adversaries."""

import re
from itertools import product

import msgspec
import pytest

from quorate.kernel import Header, Message, NodeId
from quorate.properties.delivery import Entered, uniform_agreement
from quorate.properties.views import Installed
from quorate.protocols import build_world
from quorate.protocols.groups.views import Agree, Data, Join
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, simulate
from support.protocols.manual_network import Cast

ROUNDS = 8


class Group(Cast):
    """Members n1… of equal weight, some of which hear only some of the others."""

    def __init__(self, nodes: int, **settings: object) -> None:
        super().__init__(build_world("views", settings={"nodes": nodes, "crashing": 0, **settings}))
        self.deaf: frozenset[tuple[NodeId, NodeId]] = frozenset()
        self.let_pass()

    def lost(self, src: NodeId, to: NodeId, _: Message) -> bool:
        return (src, to) in self.deaf

    def let_pass(self) -> None:
        """Let all send heartbeats and suspect silent members, until nothing changes any more."""
        for _ in range(ROUNDS):
            for name, timer in sorted(self.timers, key=str):
                due = timer == "beat" or (timer[1], name) in self.deaf
                if (name, timer) in self.timers and due:
                    self.ring(name, timer)
                    self.run(self.lost)
        views = {output.view for _, output in self.outputs(Installed)}
        assert len(views) == len({view.number for view in views}), "two primaries"

    def split(self, *sides: str) -> None:
        """From now on, only members on the same side hear each other. "12" means n1 and n2."""
        side_of = {f"n{i}": side for side in sides for i in side}
        pairs = product(self.actors, repeat=2)
        self.deaf = frozenset((a, b) for a, b in pairs if side_of.get(a, a) != side_of.get(b, b))
        self.let_pass()

    def heal(self) -> None:
        self.deaf = frozenset()
        self.let_pass()

    def primary(self) -> str:
        """The numbers of the members of the latest installed view."""
        latest = max((output.view for _, output in self.outputs(Installed)), key=lambda v: v.number)
        return "".join(sorted(name[1:] for name in latest.members))


@pytest.mark.parametrize("reached", [(), ("n1",), ("n2",)])
@pytest.mark.parametrize("uniform", [False, True])
def test_m1_survivors_agree_on_the_multicasts_of_a_lost_sender(
    reached: tuple[NodeId, ...], uniform: bool
) -> None:
    group = Group(3, uniform=uniform)
    group.ring("n3", "say")
    group.run(lambda _, to, m: isinstance(m, Data) and to not in reached)
    group.split("12", "3")
    histories = {output.history for _, output in group.outputs(Entered) if output.view == 2}
    assert histories == {("n3.1",) if reached else ()}


@pytest.mark.parametrize(("uniform", "exit_code"), [(True, 0), (False, 1)])
def test_m2_only_a_uniform_group_remembers_what_a_lost_member_delivered(
    uniform: bool, exit_code: int
) -> None:
    world = build_world("views", "small", {"uniform": uniform})
    world = msgspec.structs.replace(world, properties=(uniform_agreement,))
    assert check(world).exit_code == exit_code


def test_m3_a_view_agreed_with_a_lost_leader_is_installed_first() -> None:
    group = Group(5)
    group.split("1234", "5")
    group.heal()
    assert group.primary() == "12345"
    before = len(group.outputs(Installed))
    group.ring("n1", ("silence", "n5"))
    group.run(lambda src, to, m: "n5" in (src, to) or isinstance(m, Agree))
    group.split("2345", "1")
    views = [output.view for _, output in group.outputs(Installed)[before:]]
    assert [v.members for v in sorted(set(views))] == [
        ("n1", "n2", "n3", "n4"),
        ("n2", "n3", "n4", "n5"),
    ]


def test_m4_many_join_at_once() -> None:
    group = Group(5)
    group.split("123", "4", "5")
    group.heal()
    assert group.primary() == "12345"


def test_m4_a_member_that_fails_while_joining_is_removed() -> None:
    group = Group(4)
    group.split("123", "4")
    group.say("n4", "n1", Join(0, 1))
    group.run(group.lost)
    assert group.primary() == "1234"
    group.let_pass()
    assert group.primary() == "123"


def test_m4_a_flapping_member_finally_stays() -> None:
    group = Group(3)
    for _ in range(5):
        group.split("12", "3")
        assert group.primary() == "12"
        group.heal()
        assert group.primary() == "123"


@pytest.mark.parametrize("one_way", [("n1", "n2"), ("n2", "n1"), ("n1", "n3"), ("n3", "n1")])
def test_m4_a_one_way_link_does_not_split_the_group(
    one_way: tuple[NodeId, NodeId],
) -> None:
    group = Group(3)
    group.deaf = frozenset({one_way})
    group.let_pass()
    group.heal()
    assert group.primary() == "123"


@pytest.mark.parametrize(
    ("nodes", "steps", "primary"),
    [
        (5, ["123 45"], "123"),
        (4, ["12 34"], "1234"),
        (2, ["1 2"], "12"),
        (5, ["123 45", "12 3 45"], "12"),
        (5, ["123 45", "12 345", "1 2345"], "12"),
        (5, ["12 345", "12 34 5", "1234 5"], "1234"),
    ],
)
def test_m5_the_majority_of_the_latest_view_continues_and_others_rejoin(
    nodes: int, steps: list[str], primary: str
) -> None:
    group = Group(nodes)
    for sides in steps:
        group.split(*sides.split())
    assert group.primary() == primary
    group.heal()
    assert group.primary() == "12345"[:nodes]


def test_m6_a_group_survives_many_false_suspicions() -> None:
    world = build_world("views")
    faults = Faults(pause_rate=1.0, pause_ms=(300, 1_500), unsafe_ms=10_000)  # of n1
    stormy = calm = 0
    for seed in range(5):
        run = simulate(world, seed=seed, faults=faults, header=Header(protocol="", executor="sim"))
        assert (run.violated, run.bounded) == (None, False)
        assert run.trace is not None
        for record in run.trace.records:
            if re.search(r"Installed\(View\((?!1,)", record.line):
                stormy, calm = stormy + (record.at_us < 13e6), calm + (record.at_us >= 13e6)
    assert stormy > 50
    assert calm == 0
