"""Worlds, properties and what actors may sign."""

from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Authenticated,
    Ballot,
    Context,
    GlobalState,
    Kind,
    Message,
    Output,
    Process,
    Signed,
    World,
    always,
    at_rest,
    eventually,
    sometimes,
)
from quorate.kernel.actor import plan_of


class Said(Output, frozen=True):
    word: str


class Other(Output, frozen=True):
    pass


class Speaker(Actor):
    pass


class Content(Message, frozen=True):
    value: int


def test_two_roles_of_one_name_are_rejected() -> None:
    with pytest.raises(UsageError, match=r"roles.*'a'"):
        World(processes=(Actor("a"), Process("n", (Actor("b"), Actor("a")))), properties=())


@pytest.mark.parametrize("faults", [{"crashable": frozenset("ab")}, {"byzantine": {"b": ()}}])
def test_a_node_that_may_fail_must_exist(faults: dict[str, Any]) -> None:
    with pytest.raises(UsageError, match=f"{next(iter(faults))}.*'b'"):
        World(processes=(Actor("a"),), properties=(), **faults)


def test_a_node_with_the_name_of_an_instance_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"instance.*'db'|'db'.*instance"):
        World(processes=(Actor("db"), Actor("db.example")), properties=())


def test_a_node_with_the_name_of_a_role_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"roles.*'b'"):
        World(processes=(Process("n", (Actor("a"), Actor("b"))), Actor("b")), properties=())
    with pytest.raises(UsageError, match=r"roles.*'n'"):
        World(processes=(Process("n", (Actor("a"),)), Process("n", (Actor("b"),))), properties=())


def test_a_world_knows_the_process_of_every_role() -> None:
    world = World(processes=(Actor("a"), Process("n", (Actor("b"), Actor("c")))), properties=())
    assert world.hosts() == {"a": 0, "b": 1, "c": 1}


def test_all_nodes_may_crash_unless_the_world_limits_them() -> None:
    a, b = Actor("a"), Actor("b")
    world = World(processes=(a, b), properties=())
    assert world.may_crash(a)
    assert not World(processes=(a, b), properties=(), crashable=frozenset({"b"})).may_crash(a)


def test_a_global_state_gives_facts_and_roles_by_kind() -> None:
    state = GlobalState({"s": Speaker("s"), "a": Actor("a")}, (("s", Said("x")), ("a", Other())))
    assert list(state.outputs(Said)) == [("s", Said("x"))]
    assert list(state.roles(Speaker)) == [Speaker("s")]


def test_each_kind_of_property_has_its_maker() -> None:
    made = [make("p", bool).kind for make in (always, sometimes, at_rest, eventually)]
    assert made == [Kind.ALWAYS, Kind.SOMETIMES, Kind.AT_REST, Kind.EVENTUALLY]


def test_an_actor_signs_and_authenticates_in_its_own_name_only() -> None:
    ctx = Context("n")
    assert ctx.sign(Content(1)) == Signed("n", Content(1))
    assert ctx.authenticate(Content(1), ("a",)) == Authenticated("n", Content(1), ("a",))


def test_a_mac_convinces_only_those_it_was_made_for() -> None:
    mac = Context("n").authenticate(Content(1), ("a", "b"))
    assert [mac.convinces(node) for node in ("a", "b", "c")] == [True, True, False]


def test_ballots_compare_by_round_and_then_by_proposer() -> None:
    ballots = [Ballot(2, "a"), Ballot(1, "b"), Ballot(1, "a"), Ballot()]
    assert sorted(ballots) == [Ballot(), Ballot(1, "a"), Ballot(1, "b"), Ballot(2, "a")]


class Idle(Actor):
    pass


@pytest.mark.parametrize(
    ("fields", "said"),
    [
        (
            {"processes": Idle("a")},
            r"processes .*Idle.*\(one,\)",
        ),
        ({"properties": always("p", bool)}, r"properties .*tuple.*Property"),
        ({"processes": (Idle(1),)}, r"str.* 1$"),  # type: ignore[arg-type]
        ({"properties": (bool,)}, r"always\(.*bool"),
        ({"properties": (always("", bool),)}, r"always\(.*name=''"),
        ({"properties": (always(bool, "p"),)}, r"always\(.*holds='p'"),  # type: ignore[arg-type]
        ({"network": "fifo"}, r"network .*Network\.FIFO.*'fifo'"),
        ({"crashes": "1"}, r"crashes .*'1'"),
        ({"properties": (always("p", bool), always("p", bool))}, r"properties .*'p'"),
    ],
)
def test_an_invalid_world_is_rejected(fields: dict[str, Any], said: str) -> None:
    with pytest.raises(UsageError, match=said):
        World(**{"processes": (Idle("a"),), "properties": (), **fields})


def test_a_handler_that_would_never_run_is_rejected() -> None:
    class Later(Actor):
        async def on_start(self, ctx: Context, recovered: bool) -> None:  # type: ignore[override]
            pass

    with pytest.raises(UsageError, match=r"Later\.on_start.*async"):
        plan_of(Later)
