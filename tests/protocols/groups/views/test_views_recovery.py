"""A group after a total failure, and what a member outside the group tells its program."""

from typing import Any

import msgspec
import pytest

from quorate.errors import StateLost, UsageError
from quorate.kernel import Ignore, Start, World
from quorate.properties.delivery import Delivered, Rejected, Unconfirmed, agreement
from quorate.properties.progress import Blocked
from quorate.properties.views import Installed, View, rising, view_agreement
from quorate.protocols import build_world
from quorate.protocols.groups import causal_multicast
from quorate.protocols.groups.views import Group, Join, Log, Say, Stateless, Talker, Wedge, Welcome
from quorate.protocols.groups.views.member import BLOCKED_BEATS, SILENCE
from quorate.protocols.replication import primary_backup
from quorate.workbench import Ballot, Faults, simulate
from quorate.workbench.sim.fault_script import Moment, Pause, run_scripted
from support.protocols.manual_network import Cast

NODES = ("n1", "n2", "n3")


def group_of(role: type = Talker) -> Cast:
    return Cast(World(processes=tuple(role(me, Group.of(NODES)) for me in NODES), properties=()))


def beat(group: Cast, times: int, down: str = "") -> None:
    for name in NODES * times:
        if name != down:
            group.ring(name, "beat")
        group.run(lambda src, to, _: down in (src, to))


def restart_all(group: Cast) -> None:
    for name in NODES:
        group.restart(name)


def test_after_each_restart_of_all_the_group_forms_a_later_view() -> None:
    group = group_of()
    for _ in range(3):
        restart_all(group)
        beat(group, 3)
    numbers = [output.view.number for name, output in group.outputs(Installed) if name == "n3"]
    assert numbers == [1, 2, 3, 4]


def test_without_one_node_the_others_wait_and_say_so() -> None:
    group = group_of()
    restart_all(group)
    group.run()
    beat(group, 2 * BLOCKED_BEATS, down="n3")
    assert [name for name, _ in group.outputs(Blocked)] == ["n1", "n2"]
    group.say("user", "n1", Say("hello"))
    assert [output.message for _, output in group.outputs(Rejected)] == ["hello"]


def test_announcements_of_different_incarnations_form_no_view() -> None:
    group = group_of()
    restart_all(group)
    for name, last in zip(NODES, (1, 1, 2), strict=True):
        group.say(name, "n1", Stateless((1, 1, last), 0))
    assert group.actors["n1"].view is None


def test_a_welcome_from_before_the_restart_of_its_sender_is_ignored() -> None:
    group = group_of()
    restart_all(group)
    group.run()
    group.say("n1", "n2", Welcome(View(2, NODES, (0, 1, 0), (1, 1, 1)), Log(())))
    assert group.actors["n2"].view is None


def test_a_replicated_counter_does_not_begin_again_at_zero() -> None:
    group = group_of(primary_backup.Replica)
    restart_all(group)
    with pytest.raises(StateLost):
        beat(group, 3)


def test_views_agree_when_all_nodes_crash_at_random() -> None:
    world = build_world("views", settings={"crashing": 3})
    world = msgspec.structs.replace(world, properties=(view_agreement, rising, agreement))
    for seed in range(5):
        faults = Faults(crash_rate=3.0, drop=0.1, duplicate=0.1, delay=0.2, unsafe_ms=6_000)
        assert simulate(world, seed=seed, faults=faults).verdict == "holds"


def test_each_message_of_an_excluded_member_is_reported() -> None:
    group = group_of()
    group.say("user", "n3", Say("sent"))
    group.say("n1", "n3", Wedge(1, Ballot(1, "n1")))
    group.say("user", "n3", Say("queued"))
    for name, silent in (("n1", "n3"), ("n3", "n1"), ("n3", "n2")):
        group.ring(name, ("silence", silent))
    group.say("user", "n3", Say("late"))
    beat(group, 1, down="n3")
    beat(group, 2)
    assert group.outputs(Unconfirmed) == [("n3", Unconfirmed("sent"))]
    assert [output.message for _, output in group.outputs(Rejected)] == ["late", "queued"]


def test_a_member_with_an_empty_disk_stops_in_a_view_change_and_hides_no_multicast() -> None:
    group = group_of()
    group.say("user", "n2", Say("stable"))
    beat(group, 2)
    group.say("user", "n2", Say("only in the flush"))
    group.actors["n3"] = group.initials["n3"]
    group.take("n3", Start())
    group.post.clear()

    group.ring("n1", (SILENCE, "n3"))
    group.post.reverse()  # the report of n3 arrives before the last one that n1 waits for
    with pytest.raises(StateLost):
        group.run()
    for member in ("n1", "n2"):
        delivered = [output.message for name, output in group.outputs(Delivered) if name == member]
        assert delivered == ["stable", "only in the flush"]

    group.restart("n3")
    beat(group, 3)
    assert group.actors["n3"].log == ("stable", "only in the flush")


def test_an_unknown_node_is_not_admitted() -> None:
    assert group_of().say("n4", "n1", Join(0, 0)) == (Ignore("an unknown node"),)


def test_a_node_with_another_first_view_is_reported_and_stops_nobody() -> None:
    lists = {"n1": (*NODES, "n4"), "n2": NODES, "n3": NODES}
    members = tuple(causal_multicast.Member(me, Group.of(nodes)) for me, nodes in lists.items())
    group = Cast(World(processes=members, properties=()))
    for name in ("n1", "n2"):
        group.say("user", name, Say(name))
    group.run()
    assert {name for name, _ in group.outputs(Blocked)} == {*NODES}
    assert [output.message for name, output in group.outputs(Delivered) if name == "n3"] == ["n2"]


@pytest.mark.parametrize(("options", "waits_ms"), [({}, 5_000), ({"timeout_ms": 30_000}, 30_000)])
def test_members_wait_for_the_timeout_of_the_group_before_they_suspect(
    options: dict[str, Any], waits_ms: int
) -> None:
    members = tuple(Talker(me, Group.of(NODES, **options)) for me in NODES)
    group = Cast(World(processes=members, properties=()))
    assert group.timers["n1", (SILENCE, "n3")][0] == waits_ms
    del group.timers["n1", (SILENCE, "n3")]
    beat(group, 1)
    assert group.timers["n1", (SILENCE, "n3")][0] == waits_ms


def test_a_timeout_as_short_as_a_heartbeat_is_rejected() -> None:
    with pytest.raises(UsageError, match="timeout_ms"):
        Group.of(NODES, timeout_ms=5)


def test_a_member_that_pauses_for_two_seconds_gets_every_multicast() -> None:
    texts = ("a", "b", "c")
    members = (
        Talker("n1", Group.of(NODES), messages=texts),
        *(Talker(me, Group.of(NODES)) for me in NODES[1:]),
    )
    pause = Pause(at=Moment(node="n3", event="Data"), pause_ms=2_000)
    run = run_scripted(World(processes=members, properties=()), [pause], until_ms=3_000)
    state = run.monitor.global_state()
    assert {output.view.number for _, output in state.outputs(Installed)} == {1}
    assert {out.message for node, out in state.outputs(Delivered) if node == "n3"} == set(texts)
