"""How a group changes: Birman and Joseph, SOSP 1987; Ricciardi and Birman, PODC 1991."""

from collections.abc import Callable

import pytest

from quorate.kernel import Ballot, Header, Ignore, Message, Receive, Send
from quorate.properties.delivery import Delivered, Entered
from quorate.properties.views import Installed, View
from quorate.protocols import build_world
from quorate.protocols.groups.views import Agree, Join, Log, Wedge, Welcome
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.traces.cost import measure
from quorate.workbench.traces.diagram_model import build_diagram
from support.pins import counts, pin
from support.protocols.manual_network import Cast


def cast(**settings: object) -> Cast:
    """Members n1… of equal weight, each with something to multicast."""
    group = Cast(build_world("views", settings={"crashing": 0, "messages": 1, **settings}))
    group.post.clear()
    return group


def members(group: Cast) -> dict[str, tuple[str, ...]]:
    """The view that each node is in."""
    return {name: a.view.members if a.view else () for name, a in group.actors.items()}


def lost(*names: str) -> Callable[[str, str, Message], bool]:
    """All messages from and to these nodes are lost."""
    return lambda src, to, _: src in names or to in names


# Membership: row M5 of the catalogue of adversaries is the table of Galera's rule.


@pytest.mark.parametrize(
    ("stay", "left", "before", "continues"),
    [
        (3, 0, 5, True),
        (2, 0, 5, False),
        (3, 2, 5, True),
        (2, 0, 4, False),
        (2, 2, 4, True),
        (1, 1, 2, True),
        (1, 0, 2, False),
    ],
)
def test_a_group_continues_with_the_heavier_part(
    stay: int, left: int, before: int, continues: bool
) -> None:
    nodes = tuple(f"n{i}" for i in range(before))
    view = View(1, nodes, (0,) * before, (1,) * before)
    assert view.continues(nodes[:stay], nodes[before - left :]) is continues


def test_a_silent_member_is_excluded_from_the_next_view() -> None:
    group = cast()
    group.ring("n1", ("silence", "n3"))
    group.run(lost("n3"))
    assert members(group) == {"n1": ("n1", "n2"), "n2": ("n1", "n2"), "n3": ("n1", "n2", "n3")}


def test_a_member_excluded_by_mistake_rejoins_with_the_current_state() -> None:
    group = cast()
    group.ring("n1", ("silence", "n3"))
    group.run(lost("n3"))
    group.ring("n2", "say")
    group.run(lost("n3"))
    group.ring("n1", "beat")
    group.run()
    assert members(group) == dict.fromkeys(group.actors, ("n1", "n2", "n3"))
    assert group.outputs(Entered)[-1] == ("n3", Entered(3, ("n2.1",), joined=True))


def test_what_one_member_has_is_delivered_by_all_before_the_next_view() -> None:
    group = cast(uniform=False)
    group.ring("n3", "say")
    group.run(lambda _, to, m: to == "n1")
    group.ring("n1", ("silence", "n3"))
    group.run(lost("n3"))
    said = [name for name, output in group.outputs(Delivered) if output.message == "n3.1"]
    assert said == ["n3", "n2", "n1"]
    assert members(group)["n1"] == ("n1", "n2")


def test_a_member_without_a_majority_leads_no_change() -> None:
    group = cast()
    group.ring("n1", ("silence", "n2"))
    group.post.clear()
    assert group.ring("n1", ("silence", "n3")) == ()
    assert members(group)["n1"] == ("n1", "n2", "n3")


def test_a_node_that_crashed_joins_as_a_new_member() -> None:
    group = cast()
    group.restart("n2")
    group.run()
    assert group.outputs(Installed)[-1][1].view == View(2, ("n1", "n3", "n2"), (0, 0, 1), (1, 1, 1))


def test_after_an_orderly_leave_one_of_two_members_continues() -> None:
    group = Cast(build_world("views", "small", {"nodes": 2, "leavers": 1}))
    group.ring("n1", "say")
    group.run()
    group.ring("n1", "say")
    group.run()
    assert members(group) == {"n1": (), "n2": ("n2",)}
    assert group.actors["n2"].log == ("n1.1",)


def test_a_member_that_wanted_to_leave_does_not_rejoin() -> None:
    group = cast()
    group.actors["n3"].leaving = True
    group.ring("n1", ("silence", "n3"))
    group.run(lost("n3"))
    group.ring("n1", "beat")
    group.run()
    assert members(group) == {"n1": ("n1", "n2"), "n2": ("n1", "n2"), "n3": ()}
    group.say("n1", "n3", Welcome(View(3, ("n1", "n2", "n3"), (0, 0, 0), (1, 1, 1)), Log(())))
    assert members(group)["n3"] == ()


# A change is a round of Paxos.


def test_a_later_leader_adopts_a_possibly_agreed_view() -> None:
    group = cast()
    group.ring("n1", ("silence", "n3"))
    group.run(lambda src, to, m: "n3" in (src, to) or isinstance(m, Agree))
    group.ring(
        "n2", ("silence", "n1")
    )  # all nodes are back, but n2 has agreed to continue without n3
    group.run()
    group.ring("n1", "beat")
    group.run()
    views = {output.view.number: output.view.members for _, output in group.outputs(Installed)}
    assert views == {1: ("n1", "n2", "n3"), 2: ("n1", "n2"), 3: ("n1", "n2", "n3")}


def test_a_member_rejects_earlier_ballots_and_names_its_own() -> None:
    talker = cast().actors["n3"]
    talker, _ = talker.step(Receive("n2", Wedge(1, Ballot(2, "n2"))))
    _, effects = talker.step(Receive("n1", Wedge(1, Ballot(1, "n1"))))
    assert effects[-1] == Send("n1", Wedge(1, Ballot(2, "n2")))


def test_a_join_of_an_earlier_incarnation_is_ignored() -> None:
    group = cast()
    group.restart("n2")
    group.run()
    effects = group.say("n2", "n1", Join(0, 0))
    assert effects == (Ignore("from an earlier incarnation"),)


# Every schedule of three nodes: two are members at first, and one joins.


@pytest.mark.nightly("settings2-27716-130299")
@pytest.mark.parametrize(
    ("settings", "distinct", "transitions"),
    [
        ({}, 8_100, 36_710),
        ({"uniform": False}, 4_662, 20_141),
        ({"primary": False, "views": 3}, 27_716, 130_299),
        ({"crashes": 0, "leavers": 1}, 7_496, 30_545),
    ],
)
def test_it_holds_in_every_schedule_with_a_join_and_a_crash_or_leave(
    settings: dict[str, object], distinct: int, transitions: int
) -> None:
    result = check(build_world("views", "small", settings))
    assert result.exit_code == 0
    pin("a change of view", counts(result), distinct=distinct, transitions=transitions)


@pytest.mark.parametrize("members", [2, 3, 5, 8])
def test_a_change_costs_a_round_of_paxos_and_the_messages_of_the_join(
    members: int,
) -> None:
    settings = {
        "nodes": members + 1,
        "members": members,
        "messages": 0,
        "crashes": 0,
        "crashing": 0,
    }
    world = build_world("views", "small", settings)
    faults = Faults(unsafe_ms=100, delay_us=(1_000, 1_000))
    run = simulate(world, seed=0, faults=faults, header=Header(protocol="", executor="sim"))
    assert run.trace is not None
    cost = measure(build_diagram(run.trace, world.processes))
    join, welcome = members, 1
    assert cost.messages == 5 * (members - 1) + join + welcome
    assert (cost.delays, cost.forced_writes, cost.write_delays) == (5 + 1, 2 * members, 4)
