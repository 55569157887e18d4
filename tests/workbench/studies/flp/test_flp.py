"""Fischer, Lynch and Paterson: what each protocol gives up, and a run that shows it."""

import itertools

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import Actor, Context, World
from quorate.properties.consensus import Decided
from quorate.protocols import build_world
from quorate.workbench.sim import replay
from quorate.workbench.studies.flp.trilemma import (
    BLOCKS,
    DISAGREES,
    NEVER,
    VIOLATIONS,
    FlpResult,
    flp,
)
from support.meta.source import ROOT

VOTE = str(ROOT / "examples" / "majority_vote.py")
VOTES = ["".join(votes) for votes in itertools.product("01", repeat=3)]


def voting(votes: str) -> World:
    return build_world(VOTE, "main", {"votes": votes})


def found(result: FlpResult) -> list[str]:
    return [each.name for each in result.violations if each.result == "found"]


def assert_replays(world: World, result: FlpResult, violated: str) -> None:
    violation = result.given_up
    assert violation is not None
    assert violation.trace is not None
    again = replay(world, violation.trace)
    assert (again.violated, again.difference) == (violated, None)


def test_a_naive_vote_disagrees() -> None:
    result = flp({votes: voting(votes) for votes in VOTES})
    assert found(result) == [DISAGREES]
    assert result.given_up is not None
    assert [each.result for each in result.violations] == ["found", "excluded", "excluded"]
    assert_replays(voting(str(result.given_up.initial)), result, "agreement")


def test_initial_configurations_are_univalent_or_bivalent() -> None:
    """A node decides the lower of its own vote and a received one."""
    result = flp({votes: voting(votes) for votes in VOTES})
    for one in result.initials:
        pairs = itertools.combinations(one.name, 2)
        assert one.decisions == tuple(sorted({min(pair) for pair in pairs}))
        assert one.complete
    assert result.bivalent == ("011", "101", "110")


def test_a_vote_that_waits_for_everyone_blocks() -> None:
    world = voting("011")
    # The name of a missing node adds a vote to wait for.
    patient = tuple(
        msgspec.structs.replace(voter, others=(*voter.others, "n0")) for voter in world.processes
    )
    result = flp({"011": msgspec.structs.replace(world, processes=patient)})
    assert found(result) == [BLOCKS]


@pytest.mark.parametrize(
    ("protocol", "world"), [("two_phase_commit", "main"), ("gray_lamport_commit", "tla")]
)
def test_two_phase_commit_blocks(protocol: str, world: str) -> None:
    built = build_world(protocol, world, {"participants": 2})
    result = flp({"begin": built})
    assert found(result) == [BLOCKS]
    assert [each.result for each in result.violations] == ["excluded", "found", "excluded"]
    assert result.bivalent == ("begin",)
    assert_replays(built, result, "AC5 termination")


@pytest.mark.nightly
def test_paxos_whose_proposers_duel_never_decides() -> None:
    world = build_world("paxos", "duel")
    result = flp({"begin": world})
    assert found(result) == [NEVER]
    assert result.violations[0].result == "not found"  # in the explored part, which is not complete
    assert result.bivalent == ("begin",)
    assert not result.initials[0].complete
    assert_replays(world, result, "termination")
    assert result.given_up is not None
    assert result.given_up.trace is not None
    assert result.given_up.trace.header.loop is not None


class Stubborn(Actor):
    """Always decides the same value, whatever others send."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Decided("0"))


def test_a_protocol_with_one_possible_decision_gives_up_nothing() -> None:
    world = World(processes=(Stubborn("a"), Stubborn("b")), properties=())
    result = flp({"begin": world})
    assert [(each.name, each.result) for each in result.violations] == [
        (each, "excluded") for each in VIOLATIONS
    ]
    assert (result.given_up, result.bivalent) == (None, ())


def test_an_incomplete_search_excludes_nothing() -> None:
    world = World(processes=(Stubborn("a"),), properties=(), bounds=("one decision",))
    assert {each.result for each in flp({"begin": world}).violations} == {"not found"}


def test_a_protocol_that_flips_coins_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"ctx\.choose"):
        flp({"begin": build_world("ben_or", "small")})
